// One journey, unchanged, in everything that configures the screen.

import { expect as baseExpect } from '@playwright/test';
import { laptop, patience, screenshot, test } from './harness.mjs';
import { button, controlTab, nodeIs, toggleConsole, withTimeline } from './learner.mjs';
import { faults } from './look.mjs';
import { loseWrite } from './lost-write.mjs';
import { embedScript, html, serve } from './site.mjs';

const expect = baseExpect.configure({ timeout: patience });

const EXERCISE = `---
title: Lose a write
---
## Lose a write

\`\`\`view
controls: keys-panel nodes-panel failures-panel timeline
\`\`\`

\`\`\`check
- The order is shipped => value("order:pen") == "shipped"
\`\`\`
`;

async function openEmbed(open, width, attributes) {
  const element = `<style>body { margin: 0 }</style>${embedScript}<slotlab-lab start="now" ${attributes}></slotlab-lab>`;
  const page = await open({ path: await serve({ 'index.html': html(element), 'task.md': EXERCISE }), viewport: { width, height: 800 } });
  return [page, page.frameLocator('iframe')];
}

const PLACES = {
  'the playground': async (open) => Array(2).fill(await open({ viewport: laptop })),
  'a 720 px embed': (open) => openEmbed(open, 720, 'height="480" steps="no"'),
  'a 360 px embed': (open) => openEmbed(open, 360, 'height="520" steps="no"'),
  "a teacher's exercise": async (open) => {
    const [page, screen] = await openEmbed(open, laptop.width, 'height="720" src="task.md"');
    await page.evaluate(() => document.querySelector('slotlab-lab').lab.begin('Ada'));
    return [page, screen];
  },
};

for (const [name, openPlace] of Object.entries(PLACES)) {
  test(`a confirmed write is lost with the controls alone in ${name}`, async ({ open }) => {
    const [page, screen] = await openPlace(open);
    await loseWrite(screen);
    await expect(screen.locator('.pin-strip')).toBeInViewport({ ratio: 0.99 });
    await screenshot(page, `one-screen-${name}`);
  });
}

for (const viewport of [laptop, { width: 390, height: 664 }]) {
  test(`a step's goal and the result of a press are both in view at ${viewport.width} px`, async ({ open }) => {
    const page = await open({ path: '?course=shop-slots.grow', viewport });
    await button(page, 'Add a master').click();
    await page.locator('.is-working .step-event', { hasText: 'joined' }).waitFor();
    for (const part of ['#checks .is-current', '.step-event h3']) await expect(page.locator(part).first()).toBeInViewport({ ratio: 0.95 });
  });
}

test('in a frame of 300 pixels a tab opens its panel over the picture, the clock opens the timeline, and More the console', async ({ open }) => {
  const page = await open({ path: '?embed&tabs=keys,failures', viewport: { width: 360, height: 300 } });
  await expect(page.getByRole('tab', { name: 'Nodes' })).toHaveCount(0);
  const failNode = button(page, 'Fail a node…');
  await controlTab(page, 'failures');
  await expect(failNode).toBeInViewport({ ratio: 0.99 });
  await page.locator('#tab-failures').click();
  await expect(failNode).toBeHidden();
  await expect.poll(() => faults(page)).toEqual([]);
  await withTimeline(page, () => expect(page.locator('.track')).toBeInViewport({ ratio: 0.9 }));
  await toggleConsole(page);
  for (const part of ['#cli', '.control-bar']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.9 });
});

test('time passes in a low window that is scrolled down', async ({ open }) => {
  const page = await open({ path: '?keys=user:1..10', viewport: { width: 320, height: 180 } });
  await page.locator('#app .main-action.danger').click();
  await expect(page.locator('#app')).not.toBeInViewport();
  await nodeIs(page, '7004', 'master');
});
