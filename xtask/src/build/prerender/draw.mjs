// Prints the first screens of the page as templates, and writes the picture of each ready lab into its folder.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { browser, visit } from '../visit.mjs';

const [folder] = process.argv.slice(2);
const LANGUAGES = ['en', 'ko'];
/** A phone, the same with a browser's bars, a low window, two laptops, a desk. */
const WINDOWS = [[390, 844], [390, 664], [720, 480], [1366, 650], [1280, 720], [1440, 900]];
/** For each screen, the buttons of the others that open it. */
const LINKS = {
  home: '.learn-header :is(.to-playground, .ib)',
  course: '.to-lessons, .to-chapters',
  challenges: '.to-challenges',
  step: '.course-offer, .learn-top > .pri, .learn-chapter.is-current > .learn-list > :first-child > .learn-link',
};
const KEY_FIELD = '#add-keys';
const labs = readdirSync(new URL('../../../../www/labs', import.meta.url), { withFileTypes: true });

/** Runs in the page, until it has drawn for its present size. A resize is reported between two frames. */
async function settled() {
  for (let idleFrames = 0; idleFrames < 3;) {
    await new Promise(requestAnimationFrame);
    idleFrames = document.querySelector('[data-awaits]') ? 0 : idleFrames + 1;
  }
}

/** Runs in the page. Notes for www/first-keys.js where the ring is, and which label counts each master's keys. */
function markRing() {
  const band = document.querySelector('.stage .band');
  if (!band) return;
  const { x, y, width } = band.getBBox();
  band.dataset.circle = JSON.stringify({ x: x + width / 2, y: y + width / 2, radius: width / 2 });
  const center = (element) => {
    const box = element.getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  };
  const labels = [...document.querySelectorAll('.stage .labels text.b:not(.ring-title, .sec)')];
  // The page uses the same elements for other labels at another size.
  document.querySelectorAll('[data-master]').forEach((label) => label.removeAttribute('data-master'));
  for (const master of document.querySelectorAll('.stage .node.master')) {
    const distance = (label) => Math.hypot(...center(label).map((value, axis) => value - center(master)[axis]));
    const [nearest] = labels.toSorted((a, b) => distance(a) - distance(b));
    if (nearest) Object.assign(nearest.dataset, { master: master.dataset.node, hue: master.className.baseVal.match(/sh-\w+/)[0] });
  }
}

/** The screen without its stage, the stage, and the open dialog. */
async function copy(page, marksRing) {
  await page.waitForFunction(() => {
    const { clientWidth, clientHeight, firstElementChild: drawn } = document.querySelector('.stage');
    return drawn.matches('.diagram')
      || (drawn.querySelector('.node') && drawn.width.baseVal.value === clientWidth && drawn.height.baseVal.value === clientHeight);
  });
  await page.evaluate(settled);
  if (marksRing) await page.evaluate(markRing);
  return page.evaluate((links) => {
    document.activeElement.toggleAttribute('data-focus', true);
    const app = document.querySelector('.app').cloneNode(true);
    document.activeElement.removeAttribute('data-focus');
    // What is closed is not sent, and only the living page has what is looked for by name.
    app.querySelectorAll('.rail, .insp, .skip, .time > *, .views, canvas, pattern').forEach((closed) => closed.remove());
    for (const [name, buttons] of Object.entries(links)) {
      for (const button of app.querySelectorAll(buttons)) button.dataset.opens = name;
    }
    for (const element of app.querySelectorAll('*')) {
      if (element.style.length) element.dataset.style = element.getAttribute('style');
      for (const name of ['style', 'data-node']) element.removeAttribute(name);
      for (const name of ['id', 'for', 'aria-labelledby', 'aria-describedby', 'aria-controls'].filter((it) => element.hasAttribute(it))) {
        element.setAttribute(name, `${element.getAttribute(name)}-first`);
      }
      if (element.matches('input, textarea')) element.defaultValue = element.value;
      if (element.matches('textPath')) element.setAttribute('href', `${element.getAttribute('href')}-first`);
    }
    const stage = app.querySelector('.stage');
    const drawn = stage.firstElementChild;
    const { clientWidth: width, clientHeight: height } = document.querySelector('.stage');
    if (drawn.matches('svg')) drawn.setAttribute('viewBox', `0 0 ${width} ${height}`);
    const inside = stage.innerHTML;
    stage.replaceChildren();
    drawn.setAttribute('role', 'img');
    const picture = drawn.outerHTML.replace(/ (tabindex|aria-pressed|aria-haspopup)="[^"]*"| role="button"/g, '');
    return { screen: app.outerHTML, dialog: app.querySelector('.dialog')?.outerHTML, inside, picture, width, height };
  }, LINKS);
}

const pages = await Promise.all(LANGUAGES.map((locale) => visit({ locale })));
const inAll = (act) => Promise.all(pages.map(act));

/**
 * Asks an embed who owns which slots, and notes that on the key field for www/key-preview.js.
 * @param {import('../../../../embed/embed.js').Options} options
 * @param {string} shown What the embed shows once its cluster is set up.
 */
async function noteOwners(options, shown) {
  const lab = await pages[0].evaluateHandle(async (given) => {
    const { embed } = await import(new URL('embed.mjs', location.href));
    const made = embed(document.body, given);
    made.frame.style.cssText = 'position: fixed; inset: 0; width: 480px; height: 400px';
    await made.state();
    return made;
  }, options);
  await pages[0].frameLocator('iframe').locator(shown).waitFor({ state: 'attached' });
  const { nodes } = await lab.evaluate((it) => it.state().finally(() => it.destroy()));
  const owners = nodes.filter(({ slots }) => slots).flatMap(({ name, slots }) => slots.split(' ').map((range) => {
    const [first, last = first] = range.split('-').map(Number);
    return { name, first, last };
  }));
  await inAll((page) => page.locator(KEY_FIELD).evaluate((field, json) => { field.dataset.owners = json; }, JSON.stringify(owners)));
}

/** @param {string} name @param {string} [attributes] */
async function printLayout(name, attributes = '') {
  // The languages of one drawing follow each other, where a compressor finds what they share.
  const screens = [];
  for (const [width, height] of WINDOWS) {
    const copies = await inAll((page) => page.setViewportSize({ width, height }).then(() => copy(page, true)));
    screens.push(copies.map(({ screen }) => screen));
    copies.forEach((one, nth) => console.log(
      `<template class="stage-${name}-${LANGUAGES[nth]}" data-width="${one.width}" data-height="${one.height}">${one.inside}</template>`,
    ));
  }
  LANGUAGES.forEach((lang, nth) => {
    const [phone, wide] = [screens[0][nth], screens.at(-1)[nth]];
    console.log(`<template id="screen-${name}-${lang}"${attributes}>${wide}</template>`);
    if (phone !== wide) console.log(`<template id="screen-${name}-phone-${lang}">${phone}</template>`);
  });
}

/** @param {keyof LINKS} name @param {string} shown */
const open = (name, shown) => inAll(async (page) => {
  await page.locator(LINKS[name]).last().dispatchEvent('click');
  await page.locator(shown).waitFor();
});

await noteOwners({}, '#app .stage');
await printLayout('home');
for (const [name, shown] of [['course', '.learn-top > .pri'], ['challenges', '.to-chapters']]) {
  await open(name, shown);
  (await inAll((page) => copy(page))).forEach(({ dialog }, nth) => console.log(`<template id="screen-${name}-${LANGUAGES[nth]}">${dialog}</template>`));
}
await open('course', '.learn-top > .pri');
await open('step', '.has-step #add-keys');
const step = await pages[0].evaluate(() => new URLSearchParams(location.search).get('course'));
await noteOwners({ lesson: step.split('.')[0] }, '.has-step');
await printLayout('step', ` data-course="${step}"`);
writeFileSync(join(folder, 'www/texts/rehearsal.txt'), await pages[0].evaluate(() => globalThis.firstAnswer));
await inAll((page) => page.close());

const posters = {};
for (const lab of ['', ...labs.filter((entry) => entry.isDirectory()).map(({ name }) => name)]) {
  const pictures = await Promise.all(LANGUAGES.map(async (locale) => {
    const page = await visit({ locale, viewport: { width: 480, height: 400 } }, `?embed&view=ring&controls=none&lab=${lab}`);
    return [`${locale} ${lab}`, (await copy(page).finally(() => page.close())).picture];
  }));
  Object.assign(posters, Object.fromEntries(pictures));
}
writeFileSync(join(folder, 'www/texts/posters.txt'), JSON.stringify(posters));
await browser.close();
