// Prints the first screen of the page as templates, and writes the picture of each ready lab into its folder.

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { browser, visit } from '../visit.mjs';

const [folder] = process.argv.slice(2);
const LANGUAGES = ['en', 'ko'];
/** A phone, the same with a browser's bars, a low window, two laptops, a desk. */
const WINDOWS = [[390, 844], [390, 664], [720, 480], [1366, 650], [1280, 720], [1440, 900]];
const labs = readdirSync(new URL('../../../../www/labs', import.meta.url), { withFileTypes: true });

/** The screen without its stage, and the stage. */
async function copy(page) {
  await page.waitForFunction(() => {
    const { clientWidth, clientHeight, firstElementChild: drawn } = document.querySelector('.stage');
    return drawn.querySelector('.node') && drawn.width.baseVal.value === clientWidth && drawn.height.baseVal.value === clientHeight;
  });
  return page.evaluate(() => {
    const app = document.querySelector('.app').cloneNode(true);
    // What is closed is not sent, and only the living page has what is looked for by name.
    app.querySelectorAll('.rail, .insp, .skip, .time > *, .views, canvas, pattern').forEach((closed) => closed.remove());
    for (const element of app.querySelectorAll('*')) {
      if (element.style.length) element.dataset.style = element.getAttribute('style');
      for (const name of ['style', 'data-node', 'aria-describedby']) element.removeAttribute(name);
      if (element.id) element.id += '-first';
      for (const name of ['aria-labelledby', 'aria-controls'].filter((it) => element.hasAttribute(it))) {
        element.setAttribute(name, `${element.getAttribute(name)}-first`);
      }
      if (element.matches('textarea')) element.textContent = element.value;
      if (element.matches('textPath')) element.setAttribute('href', `${element.getAttribute('href')}-first`);
    }
    const stage = app.querySelector('.stage');
    const drawn = stage.firstElementChild;
    const [width, height] = ['width', 'height'].map((side) => drawn.getAttribute(side));
    drawn.setAttribute('viewBox', `0 0 ${width} ${height}`);
    const inside = stage.innerHTML;
    stage.replaceChildren();
    drawn.setAttribute('role', 'img');
    const picture = drawn.outerHTML.replace(/ (tabindex|aria-pressed|aria-haspopup)="[^"]*"| role="button"/g, '');
    return { screen: app.outerHTML, inside, picture, width, height };
  });
}

const pages = await Promise.all(LANGUAGES.map((locale) => visit({ locale })));
// The languages of one drawing follow each other, where a compressor finds what they share.
let copies;
for (const [width, height] of WINDOWS) {
  copies = await Promise.all(pages.map((page) => page.setViewportSize({ width, height }).then(() => copy(page))));
  copies.forEach((one, nth) => console.log(
    `<template class="stage-${LANGUAGES[nth]}" data-width="${one.width}" data-height="${one.height}">${one.inside}</template>`,
  ));
}
copies.forEach(({ screen }, nth) => console.log(`<template id="screen-${LANGUAGES[nth]}">${screen}</template>`));

const posters = {};
for (const lab of ['', ...labs.filter((entry) => entry.isDirectory()).map(({ name }) => name)]) {
  for (const locale of LANGUAGES) {
    const page = await visit({ locale, viewport: { width: 480, height: 400 } }, `?embed&view=ring&controls=none&lab=${lab}`);
    posters[`${locale} ${lab}`] = (await copy(page)).picture;
    await page.close();
  }
}
writeFileSync(join(folder, 'www/texts/posters.txt'), JSON.stringify(posters));
writeFileSync(join(folder, 'www/texts/rehearsal.txt'), await pages[0].evaluate(() => globalThis.firstAnswer));
await browser.close();
