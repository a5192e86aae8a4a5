// The client in the centre of the ring: the hops of a request, and the streams of the traffic.

import { expect as baseExpect } from '@playwright/test';
import { laptop, patience, phone, test } from './harness.mjs';
import { card, hops, ready, say, traffic, writePinned } from './learner.mjs';
import { expectRoom } from './room.mjs';

test.use({ realTime: true });

const expect = baseExpect.configure({ timeout: patience });
const SHOP = '?lab=tutorial-6&keys=user:1..300&pin=order:hat';
const REDIRECTED = ['SET', 'MOVED', 'SET', 'OK', 'copy'];

/** Notes the text of each label that begins to travel. */
const watchTravel = (page) => page.evaluate(() => {
  globalThis.travelled = [];
  addEventListener('animationstart', ({ animationName, target }) => {
    if (animationName === 'hop-travel') globalThis.travelled.push(target.textContent);
  }, true);
});

test('a typed write travels hop by hop, and the card selects a moment by keyboard', async ({ open }) => {
  const page = await open({ viewport: laptop, path: SHOP, reducedMotion: 'no-preference' });
  await expect(page.locator('#app .state')).toContainText('300 keys');
  await watchTravel(page);
  await say(page, 'set order:hat paid', 'OK');
  await expect(hops(page)).toContainText(REDIRECTED);
  await expect(page.locator('.hop-travel')).toHaveCount(0);
  expect(await page.evaluate(() => globalThis.travelled.length)).toBeGreaterThan(0);
  await expect(page.getByRole('img', { name: /7001 replies MOVED.*replicated to 7005/ })).toBeAttached();

  await card(page).getByRole('button', { name: '7001 replies MOVED.' }).press('Enter');
  await expect(hops(page)).toHaveCount(2);
  await expect(page.locator('.pin-strip')).not.toContainText('7002 paid');
  await page.reload();
  await expect(hops(page)).toContainText(REDIRECTED);
});

test('with reduced motion the hops are finished and the streams stand still', async ({ open }) => {
  const page = await open({ viewport: phone, path: SHOP, reducedMotion: 'reduce' });
  await ready(page);
  await expect(page.locator('#app .state')).toContainText('300 keys');
  await watchTravel(page);
  await writePinned(page, 'paid');
  await expect(hops(page)).toContainText(REDIRECTED);
  await expectRoom(page, 'with the hops of a write');
  await traffic(page, 'Even');
  await expect(page.locator('.stream')).toHaveCount(3);
  await expect(page.locator('.flowing')).toHaveCount(0);
  expect(await page.evaluate(() => globalThis.travelled)).toEqual([]);
});
