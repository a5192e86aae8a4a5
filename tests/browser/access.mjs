// axe-core finds nothing to mend: on the first screen, during a failure and after it, in every panel and dialog.

import { createRequire } from 'node:module';
import { readFileSync } from 'node:fs';
import { check, laptop, phone, test } from './harness.mjs';
import { button, controlTab, details, findLesson, more, node, nodeIs, panel, pin, press, ready, speed, told, topic, traffic, view } from './learner.mjs';
import { faults } from './look.mjs';

test.use({ realTime: true });

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** What is wrong in this state, in the theme that is chosen and, as far as colours go, in the other. */
async function wrong(page, state) {
  const found = await page.evaluate(async () => {
    const look = async (options) => {
      const { violations } = await window.axe.run(document, { iframes: false, resultTypes: ['violations'], ...options });
      return violations;
    };
    const root = document.documentElement;
    const theme = root.dataset.theme;
    const all = await look({});
    root.dataset.theme = theme === 'dark' ? 'light' : 'dark';
    // Colours that are still on their way are nobody's choice.
    document.getAnimations().filter((it) => it instanceof CSSTransition).forEach((it) => it.finish());
    const colours = await look({ runOnly: ['color-contrast'] });
    root.dataset.theme = theme;
    return [...all, ...colours].flatMap(({ id, nodes }) => nodes.map(({ target, failureSummary }) =>
      `${id}: ${target} ${failureSummary.split('\n').slice(1, 2)}`));
  });
  return found.map((fault) => `${state}: ${fault}`);
}

const open = async (opener, options) => {
  const page = await opener(options);
  await ready(page);
  // The page's policy allows no script of ours in it; the browser itself may run one.
  await page.evaluate(axe);
  return page;
};

test('a screen reader finds its way in every panel and dialog', async ({ open: opener }) => {
  const page = await open(opener);
  const found = await wrong(page, 'first screen');
  for (const [name, close] of Object.entries({
    Files: () => page.locator('#stage').press('Alt+['),
    Log: () => page.locator('.type .ib').click(),
    Node: () => page.locator('#stage').press('Alt+]'),
  })) {
    await panel(page, name);
    found.push(...await wrong(page, `panel ${name}`));
    await close();
  }
  for (const [name, way] of Object.entries({
    more: () => page.locator('.to-more').click(),
    help: () => more(page, 'Help'),
    ledger: () => page.locator('.help .btn').last().click(),
    share: () => more(page, 'Share'),
    embed: () => button(page, 'Embed, or save a picture').click(),
    labs: () => page.locator('#labs').click(),
    node: () => node(page, '7002').click(),
  })) {
    await way();
    await page.getByRole('dialog').waitFor();
    found.push(...await wrong(page, `dialog ${name}`));
    found.push(...(await faults(page)).map((fault) => `dialog ${name}: ${fault}`));
    if (name !== 'help' && name !== 'share') await page.keyboard.press('Escape');
  }
  check(found.length === 0, found.join('\n'));
});

test('a screen reader finds its way through a failure, and in every topic and view', async ({ open: opener }) => {
  const page = await open(opener);
  await press(page, '7001', 'k');
  await page.locator('.is-chapter').waitFor();
  const found = await wrong(page, 'during a failure');
  await speed(page, '5×');
  await nodeIs(page, '7004', 'master');
  await told(page);
  await button(page, 'Pause (Space)').click();
  found.push(...await wrong(page, 'the card of a failure'));
  for (const name of ['Hosts', 'Slots', 'Beliefs', 'Sequence', 'Requests', 'Show as a table', 'Show as a table']) {
    await view(page, name);
    found.push(...await wrong(page, name));
  }
  await page.locator('.views [aria-haspopup]').click();
  found.push(...await wrong(page, 'the views menu'));
  await page.keyboard.press('Escape');
  for (const name of ['hash', 'build']) {
    await topic(page, name);
    found.push(...await wrong(page, name));
  }
  await button(page, 'Create step by step').click();
  found.push(...await wrong(page, 'Create step by step'));
  check(found.length === 0, found.join('\n'));
});

for (const viewport of [laptop, phone]) {
  test(`a screen reader finds its way in Keys, Nodes and Failures at ${viewport.width} px`, async ({ open: opener }) => {
    const page = await open(opener, { viewport, reducedMotion: 'reduce' });
    const controls = page.locator('.lead');
    const found = [];
    const look = async (state, selector) => {
      await page.locator(selector).first().waitFor();
      found.push(...await wrong(page, state));
    };
    await button(controls, 'Add 300').click();
    await controls.getByText('Added 300 keys').waitFor();
    await traffic(page, 'One hot key');
    await pin(page, 'user:46');
    await page.locator('#add-keys').fill('user:9..1');
    await button(controls, 'Traffic: hot key').click();
    await look('a pinned key, traffic and a bad pattern', '.keys-panel:has(.dropdown-items) .panel-error');
    await button(controls, 'Off').click();
    await page.locator('#add-keys').fill('');
    await button(controls, 'One big tenant').click();
    await page.locator('.key-area').press('Enter');
    await look('a list of keys', '.is-editor .chip');

    await controlTab(page, 'nodes');
    await details(page);
    await look('keys per master', '.master-keys .crowded');
    await button(controls, 'Move slots…').click();
    await page.locator('#move-first').fill('0');
    await page.locator('#move-last').fill('399');
    await look('the form', '.move-form');
    await button(controls, 'Move').click();
    await controls.getByText('400 slots moved, with').waitFor();
    await look('a finished move', '.is-move');

    await controlTab(page, 'failures');
    await button(controls, 'Fail a node…').click();
    await look('the choice of a node', '.fault-picker');
    await button(controls, 'Cut network…').click();
    await look('cutting the network', '.quick-cuts');
    await controls.locator('.quick-cuts button').first().click();
    await details(page);
    await look('an active fault', '.active-faults');
    check(found.length === 0, found.join('\n'));
  });
}

test('a screen reader finds its way on a phone', async ({ open: opener }) => {
  const page = await open(opener, { viewport: phone, hasTouch: true, isMobile: true });
  const found = await wrong(page, 'first screen');
  await page.locator('.to-more').tap();
  found.push(...await wrong(page, 'dialog more'));
  await button(page, 'Files').tap();
  found.push(...await wrong(page, 'panel files'));
  check(found.length === 0, found.join('\n'));
});

test('a screen reader finds its way in lessons', async ({ open: opener }) => {
  const page = await open(opener);
  const found = [];
  const look = async (state) => {
    found.push(...await wrong(page, state));
    found.push(...(await faults(page)).map((fault) => `${state}: ${fault}`));
  };
  await page.locator('.top').getByRole('button', { name: 'Learn', exact: true }).click();
  await page.locator('.learn-link').first().waitFor();
  await look('the Learn page');
  await page.getByRole('button', { name: 'Practice', exact: true }).click();
  await look('a drill');
  await page.locator('.drill-choices button').first().click();
  await look('an answered drill');
  await page.keyboard.press('Escape');
  await page.locator('.top').getByRole('button', { name: 'Learn', exact: true }).click();
  await findLesson(page, 'Two masters down at once');
  await page.getByRole('radio').first().waitFor();
  await look('a question');
  await page.getByRole('button', { name: 'Just watch' }).click();
  await page.getByRole('button', { name: 'To the end' }).click();
  await page.locator('.was').waitFor();
  await look('what happened');
  await page.getByRole('button', { name: 'Skip for now' }).click();
  await page.getByRole('button', { name: 'Show a hint' }).click();
  await look('an exercise');
  check(!found.length, found.join('\n'));
});
