// Adding, failing and removing nodes with the controls alone.

import { expect } from '@playwright/test';
import { laptop, phone, test } from './harness.mjs';
import { button, controlTab, node, nodeIs, ready, speed } from './learner.mjs';

test.use({ realTime: true });

for (const [name, viewport, rows] of [['laptop', laptop, 2], ['phone', phone, 1]]) {
  test(`a failed server is replaced on a ${name}`, async ({ open }) => {
    const page = await open({ viewport, hasTouch: true, path: '?keys=user:1..30' });
    await ready(page);
    await controlTab(page, 'failures');
    await expect(button(page, 'Restore all')).toHaveAttribute('aria-description', 'No fault is active.');
    const tops = await page.locator('.tab-buttons > *').evaluateAll((all) => all.map((it) => it.offsetTop));
    expect([tops.length, new Set(tops).size]).toEqual([4, rows]);
    for (const label of ['Fail a node…', '7001 master', 'Kill']) await button(page, label).tap();
    await speed(page, '5×');
    await nodeIs(page, '7004', 'master');
    await page.locator('.top').getByText('Cluster ok').waitFor();
    await node(page, '7001').tap();
    await button(page, 'Remove').tap();
    await expect(node(page, '7001')).toHaveCount(0);
    await expect(page.locator('#nodes-panel')).toBeFocused();
    await button(page, 'Add a replica').tap();
    await nodeIs(page, '7007', 'replica');
  });
}

test('quick presses of Master and Rebalance all take effect', async ({ open }) => {
  const page = await open();
  await ready(page);
  await controlTab(page, 'nodes');
  await button(page, 'Add a master').click({ clickCount: 5 });
  await button(page, 'Rebalance').click();
  await button(page, 'Stop moving').waitFor();
  await expect(page.locator('[data-node]')).toHaveCount(11);
});
