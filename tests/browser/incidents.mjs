// On call: an incident from its alert to the runbook, with the buttons and the prompt.

import { expect } from '@playwright/test';
import { laptop, phone, screenshot, test } from './harness.mjs';
import { button } from './learner.mjs';

// A master filled by a big key. `links_keep_their_incidents` pins the number.
const PATH = '?incident=999999';

/** Presses a tab, if the window is small enough to have them. */
async function show(page, name) {
  await expect(page.locator('.error-rate')).toBeVisible();
  const tab = page.locator('.incident-tabs').getByRole('button', { name });
  if (await tab.isVisible()) await tab.click();
}

/** Runs `--bigkeys` on each master until it finds a big key. */
async function findBigKey(page) {
  const [output, nodes] = [page.locator('.panel-con'), page.getByLabel('Node for the commands')];
  await button(page, 'cluster nodes').click();
  await expect(output).toContainText('myself');
  for (const [, address] of (await output.innerText()).matchAll(/(\S+)@\d+ (?:myself,)?master/g)) {
    const summaries = await output.getByText('zsets with').count();
    await nodes.selectOption({ label: address });
    await button(page, '--bigkeys').click();
    await expect(output.getByText('zsets with')).toHaveCount(summaries + 1);
    const key = /cache:\w+:\d+/.exec(await output.innerText())?.[0];
    if (key) return { address, key };
  }
  throw new Error('no master has a big key');
}

for (const [name, viewport] of Object.entries({ laptop, phone })) {
  test(`an incident is diagnosed, repaired and replayed on a ${name}`, async ({ open }) => {
    const page = await open({ path: PATH, viewport, hasTouch: name === 'phone' });
    await expect(page.locator('#lesson-title')).toHaveText(/^\d+% of checkouts fail$/);
    await expect(page.locator('.lesson-text')).toContainText('OOM');
    await expect(page.locator('#app :is([data-node], .state, .time-area, #card)')).toHaveCount(0);
    await screenshot(page, `incident-alert-${name}`);

    await show(page, 'Console');
    const { address, key } = await findBigKey(page);
    expect(new URL(page.url()).search).toBe(PATH);
    await page.reload();
    await show(page, 'Console');
    await expect(page.locator('.panel-con')).not.toContainText('setrange');
    await page.getByLabel('Node for the commands').selectOption({ label: address });
    await button(page, 'redis-cli…').click();
    await expect(page.locator('#cli')).toHaveValue(/^redis-cli -h/);
    await page.locator('#cli').pressSequentially(`unlink ${key}`);
    await page.locator('#cli').press('Enter');
    await expect(page.locator('.panel-con')).toContainText('(integer) 1');
    // The prompt still has the focus.
    await button(page, 'docker ps')[name === 'phone' ? 'tap' : 'click']();
    await expect(page.locator('.panel-con')).toContainText('Up ');
    await button(page, 'Wait 10 s').click();
    await button(page, 'Wait 10 s').click();
    await expect(page.locator('.error-rate > b')).toHaveText('0% fail');

    await show(page, 'Now name the cause');
    const [cause, node] = await page.locator('.answer-form').all();
    await cause.getByText('A master filled by a big key').click();
    await cause.getByRole('button').click();
    await node.getByRole('textbox').fill(address);
    await node.getByRole('button').click();
    await expect(page.locator('.lesson-text mark')).toContainText(key);
    await expect(page.locator('[data-node]')).toHaveCount(7);
    await screenshot(page, `incident-debrief-${name}`);

    await button(page, 'Runbook').click();
    await expect(page.locator('.runbook dl')).toHaveText([/A master filled by a big key.*--bigkeys/]);
    await button(page.getByRole('dialog'), 'Next incident').click();
    await expect(page.locator('.error-rate.is-failing')).toBeVisible();
    await expect(page).toHaveURL(/\?incident=\d+$/);
  });
}

test("the runbook's address stays, so that it can be reloaded", async ({ open }) => {
  const page = await open({ path: '?runbook', viewport: laptop });
  await expect(page.getByRole('dialog')).toContainText('Runbook');
  expect(new URL(page.url()).search).toBe('?runbook');
});

test('an embed opens an incident by its lesson name', async ({ open }) => {
  const page = await open({ path: '?embed&lesson=incident-7', viewport: laptop });
  await expect(page.locator('#first')).toHaveCount(0);
  await expect(page.locator('#lesson-title')).toHaveText('100% of checkouts fail');
  await button(page, 'Give up').click();
  await expect(page.locator('#lesson-title')).toHaveText('A master lost with its replica');
});
