// The panel Keys: adding, finding and editing keys, traffic, and the address options.

import { expect } from '@playwright/test';
import { patience, phone, test } from './harness.mjs';
import { button, ready } from './learner.mjs';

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
  await soon(page.locator('#find-key')).toBeFocused();
  await page.keyboard.type('user:46');
  const card = page.locator('.key-card');
  await soon(card).toContainText('slot 16012');
  await card.getByLabel('Value').fill('hello');
  await card.getByLabel('Value').press('Enter');
  await button(card, 'Delete').waitFor();
  await soon(card.getByLabel('Value')).toHaveValue('hello');
  await button(card, 'Delete').press('Enter');
  await soon(card).toContainText('does not exist');
  await hasDots(page, 'served', 49);
});

test('an address starts keys and traffic once, and a pasted list adds to them on a phone', async ({ open }) => {
  const page = await open({ viewport: phone, locale: 'ko-KR', path: '?keys=user:1..40&traffic=hot' });
  await hasDots(page, 'served', 40);
  await page.locator('#add-keys').fill('1) "a b"\n2) "사용자"\n3) "user:1"');
  await button(page, '3개 추가').click();
  await soon(status(page)).toContainText('키 2개를 추가했습니다');
  await page.reload();
  await hasDots(page, 'served', 42);
  await soon(button(page, '핫 키 하나')).toHaveAttribute('aria-pressed', 'true');
});
