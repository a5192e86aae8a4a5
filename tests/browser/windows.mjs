// Every window: nothing is covered, cut off or too small to read, and nothing moves by itself.

import { check, desktop, evidence, laptop, phone, screenshot, test } from './harness.mjs';
import { node, press, ready, say, toggleConsole, told, topic } from './learner.mjs';
import { faults } from './look.mjs';
import { inMatrix } from './matrix.mjs';

const windows = [
  [360, 400], [390, 664], [390, 844], [844, 390], [480, 360], [720, 480], [768, 1024], [900, 600], [1280, 720], [1440, 900],
  [2560, 1440], [720, 450], // the last is a desk at 200 % zoom
].filter(([width, height]) => inMatrix({ width, height }));

/** The drawing has the size of its stage. */
const drawn = (page) => page.waitForFunction(() => {
  if (document.querySelector('.diagram, .design-stage')) return !document.querySelector('[data-awaits]');
  const area = (part) => document.querySelector(part).getBoundingClientRect();
  const [stage, drawing] = [area('main.stage'), area('.stage-svg')];
  // A panel may leave next to nothing of the stage: no drawing is smaller than this.
  if (stage.height < 121 || stage.width < 161) {
    return drawing.height < Math.max(stage.height, 121) + 1.5 && drawing.width < Math.max(stage.width, 161) + 1.5;
  }
  return Math.abs(stage.width - drawing.width) < 1.5 && Math.abs(stage.height - drawing.height) < 1.5;
});

/** Runs through all windows; `look(when)` notes what is wrong in one, with a picture. */
async function inEvery(page, language, states) {
  const wrong = [];
  for (const [width, height] of windows) {
    await page.setViewportSize({ width, height });
    await drawn(page);
    await states(async (when) => {
      await drawn(page);
      const found = await faults(page);
      wrong.push(...found.map((fault) => `${width}x${height} ${language} ${when}: ${fault}`));
      await (found.length ? evidence : screenshot)(page, `window-${width}x${height}-${language}-${when}`);
    });
  }
  check(wrong.length === 0, wrong.join('\n'));
}

/** What opens over or beside the stage: the key that opens it from a node, and the one that closes it. */
const openings = {
  files: ['[', 'Alt+['], node: [']', 'Alt+]'], card: ['Enter', 'Escape'], line: ['l', 'Escape'], help: ['?', 'Escape'],
};
/** The same with a press. */
const presses = { labs: '#labs', more: '.to-more', views: '.views .btn', speeds: '.speed > button' };

for (const [language, locale] of [['en', 'en-US'], ['ko', 'ko-KR']]) {
  test(`in every window all controls can be pressed and all words read, also after a kill: ${language}`, async ({ open }) => {
    const page = await open({ realTime: true, locale });
    await ready(page);
    await inEvery(page, language, async (look) => {
      await look('first');
      await press(page, '7001', 'k');
      await page.locator('.is-chapter').waitFor();
      await look('killed');
      await page.keyboard.press('Control+z');
      await node(page, '7001').and(page.locator(':not(.off)')).waitFor({ state: 'attached' });
    });
  });

  test(`in every window panels, dialogs and cards can be read and used: ${language}`, async ({ open }) => {
    const page = await open({ locale });
    await ready(page);
    await inEvery(page, language, async (look) => {
      for (const [name, [opens, closes]] of Object.entries(openings)) {
        await press(page, '7002', opens);
        await look(name);
        await page.keyboard.press(closes);
      }
      for (const [name, button] of Object.entries(presses)) {
        if (!await page.locator(button).isVisible()) continue;
        await page.locator(button).click();
        await look(name);
        await page.keyboard.press('Escape');
      }
      await toggleConsole(page);
      await look('console');
      await toggleConsole(page);
    });
  });

  test(`in every window the topics and views can be read and used: ${language}`, async ({ open }) => {
    const page = await open({ locale, path: '?view=hosts' });
    for (const [index, name] of ['hosts', 'slots', 'beliefs', 'sequence', 'requests'].entries()) {
      await page.locator('#stage').press(String(index + 2));
      await page.waitForURL((url) => url.searchParams.get('view') === name);
      await page.locator('.navigated').waitFor();
      await inEvery(page, language, (look) => look(`view=${name}`));
    }
    for (const name of ['hash', 'build']) {
      await topic(page, name);
      await inEvery(page, language, (look) => look(`topic=${name}`));
    }
  });
}

/** Adds up what moved without having been pushed. */
const count = () => {
  window.shift = 0;
  new PerformanceObserver((list) => {
    for (const { hadRecentInput, value } of list.getEntries()) {
      window.shift += hadRecentInput ? 0 : value;
    }
  }).observe({ type: 'layout-shift', buffered: true });
};
const places = (page) => page.evaluate(() => ['main.stage', '.transport', '.track', '.speed', '.control-bar'].map((part) => {
  const { x, y, width, height } = document.querySelector(part).getBoundingClientRect();
  return `${part} ${[x, y, width, height].map(Math.round).join(' ')}`;
}).join('\n'));

test('the console opens above the prompt, with one line for each node of CLUSTER NODES', async ({ open }) => {
  const page = await open({ viewport: laptop });
  await ready(page);
  await say(page, 'cluster nodes');
  const lines = page.locator('.panel-con .l', { hasText: ' connected' });
  await lines.nth(5).waitFor();
  const [output, prompt] = [await page.locator('.panel-con').boundingBox(), await page.locator('.prompt-row').boundingBox()];
  check(output.width === laptop.width && output.y + output.height === prompt.y, JSON.stringify({ output, prompt }));
  for (const line of await lines.all()) {
    const { y, height } = await line.boundingBox();
    check(height < 30 && output.y < y && y + height <= prompt.y, `a line of ${height} px at ${y}`);
  }
});

for (const [name, viewport] of Object.entries({ desktop, phone })) {
  test(`on a ${name} nothing moves while the page starts, keys are added, a master dies and is replaced`, async ({ open }) => {
    const page = await open({ viewport, init: count });
    await ready(page);
    const before = await places(page);
    await page.locator('.main-action').click();
    await page.locator('.main-action.danger').waitFor({ state: 'attached' });
    check(await places(page) === before, `after a write:\n${before}\n${await places(page)}`);
    await press(page, '7001', 'k');
    await told(page);
    check(await places(page) === before, `after a failure:\n${before}\n${await places(page)}`);
    const shift = await page.evaluate(() => window.shift);
    check(shift <= 0.02, `layout shift ${shift}`);
  });
}
