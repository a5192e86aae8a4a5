// The panel Keys: adding and pinning keys, traffic, and the address options.

import { expect } from '@playwright/test';
import { laptop, patience, phone, test } from './harness.mjs';
import { button, controlTab, hops, pin, readPinned, ready, say, writePinned } from './learner.mjs';

test.use({ realTime: true });

const soon = expect.configure({ timeout: patience });
const status = (page) => page.locator('#add-keys-status');
const hasDots = (page, state, count) => soon.poll(() => page.locator(`.stage-svg .key-dots.${state}`)
  .evaluateAll((paths) => paths.reduce((sum, path) => sum + Number(path.dataset.count), 0))).toBe(count);

test('keys are previewed, added, found, edited and deleted by keyboard', async ({ open }) => {
  const page = await open();
  await ready(page);
  const field = page.locator('#app #add-keys');
  await field.fill('user:50..1');
  await soon(field).toHaveAttribute('aria-invalid', 'true');
  await field.fill('user:1..50');
  await hasDots(page, 'preview', 50);
  await field.press('Enter');
  await hasDots(page, 'served', 50);
  await field.press('Tab');
  await page.keyboard.press('/');
  await soon(field).toBeFocused();
  await page.keyboard.type('user:46');
  await soon(status(page)).toContainText('slot 16012');
  await page.keyboard.press('Enter');
  const strip = page.locator('.pin-strip');
  await button(strip, 'Write…').press('Enter');
  await strip.getByLabel('Value').fill('hello');
  await page.keyboard.press('Enter');
  await soon(strip.locator('li code')).toHaveText(['hello', 'hello']);
  await button(strip, /user:46/).press('Enter');
  await soon(button(strip, 'Hashing steps')).toBeFocused();
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await hasDots(page, 'served', 49);
  await soon(button(strip, /user:46/)).toBeFocused();

  await say(page, 'hset user:46 name Ann', '(integer) 1');
  await button(strip, 'Write…').press('Enter');
  const reason = strip.getByText('Type: hash');
  expect(await reason.evaluate((it) => it.scrollWidth - it.clientWidth), 'the reason is whole').toBe(0);
});

test('pinned keys are written and read in a wide and a narrow strip, and survive a reload', async ({ open }) => {
  for (const viewport of [laptop, phone]) {
    const page = await open({ viewport, path: '?keys=user:1..9&pin=order:pen' });
    const strip = page.locator('.pin-strip');
    await pin(page, 'order:hat');
    await soon(strip.locator('.pin-key:visible')).toHaveCount(1);
    await writePinned(page, '<b>unpaid');
    await soon(hops(page)).toContainText(['SET', 'MOVED', 'SET', 'OK', 'copy']);
    await readPinned(page, '7005');
    await soon(hops(page)).toContainText(['GET', '<b>unpaid']);
    await page.reload();
    await soon(page.locator('.stage-svg')).toContainText('order:hat');
    await controlTab(page, 'failures');
    for (const name of ['Cut network…', /Cut off.*7002/]) await button(page, name).click();
    await soon(strip.locator('.selected')).toContainText('order:hat');
    await writePinned(page, 'paid');
    await soon(strip.locator('.selected li')).toHaveText([/7002paid/, /7005<b>unpaidstale/]);
    await soon(strip).toBeInViewport({ ratio: 0.99 });
    for (const name of [/^order:hat slot/, 'Unpin', /^order:pen slot/, 'Unpin']) await button(strip, name).click();
    await soon(strip).toHaveCount(0);
    await page.close();
  }
});

test('an address starts keys and traffic once, and a pasted list adds to them on a phone', async ({ open }) => {
  const page = await open({ viewport: phone, locale: 'ko-KR', path: '?keys=user:1..40&traffic=hot' });
  await hasDots(page, 'served', 40);
  await page.locator('#add-keys').fill('1) "a b"\n2) "사용자"\n3) "user:1"');
  await button(page, '3개 추가').click();
  await soon(page.locator('#card-title')).toContainText('키 2개를 추가했습니다');
  await page.reload();
  await hasDots(page, 'served', 42);
  await button(page, '트래픽: 핫 키').click();
  await soon(button(page, '핫 키 하나')).toHaveAttribute('aria-pressed', 'true');
});

test('the progress of adding keys has a name', async ({ open }) => {
  const page = await open({ realTime: true });
  await ready(page);
  await page.locator('#first').waitFor({ state: 'detached' });
  await page.locator('#add-keys').fill('user:1..200000');
  await button(page, 'Add 200,000').click();
  await expect(page.locator('.keys-panel progress')).toHaveAccessibleName('Progress');
});
