// Words that explain themselves: by pointer, tap and keyboard, in every window.

import { check, phone, test } from './harness.mjs';
import { press } from './learner.mjs';

test.use({ realTime: true });

const card = (page) => page.locator('.term-card');

/** Whether the open card lies in the window and beside its word. */
const place = (page) => page.evaluate(() => {
  const area = (selector) => document.querySelector(selector).getBoundingClientRect();
  const [card, word] = [area('.term-card'), area('.term[aria-expanded=true]')];
  const apart = card.right <= word.left || word.right <= card.left || card.bottom <= word.top || word.bottom <= card.top;
  const inside = 0 <= card.left && 0 <= card.top && card.right <= innerWidth && card.bottom <= innerHeight;
  return { apart, inside };
});

async function help(page) {
  await page.locator('.app').waitFor();
  await page.keyboard.press('Escape'); // out of the prompt, if that has the focus
  await page.keyboard.press('?');
  await page.locator('.help .words').waitFor();
}

test('a word opens its card under the pointer, and the card stays while the pointer is on it', async ({ open }) => {
  const page = await open();
  await help(page);
  await page.locator('.words .term', { hasText: 'quorum' }).hover();
  await card(page).getByText('more than half').waitFor();
  await card(page).hover();
  await page.waitForTimeout(600);
  check(await card(page).isVisible(), 'the card closed under the pointer');
  await page.mouse.move(2, 2);
  await card(page).waitFor({ state: 'detached' });
});

test('a word that comes under a pointer at rest opens nothing', async ({ open }) => {
  const page = await open();
  await page.locator('.app').waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('?');
  const word = page.locator('.words .term', { hasText: 'quorum' });
  await word.scrollIntoViewIfNeeded();
  const { x, y, width, height } = await word.boundingBox();
  await page.keyboard.press('Escape');
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.keyboard.press('?');
  await word.scrollIntoViewIfNeeded();
  await page.waitForTimeout(900);
  check(await card(page).count() === 0, 'a card opened by itself');
});

test('Esc closes a card alone and gives the focus back to its word', async ({ open }) => {
  const page = await open();
  await help(page);
  const word = page.locator('.words .term', { hasText: /^FAIL$/ });
  await page.getByRole('searchbox').focus();
  for (let i = 0; i < 60 && !(await word.evaluate((e) => e === document.activeElement)); i += 1) {
    await page.keyboard.press('Tab');
  }
  await card(page).waitFor();
  await page.keyboard.press('Enter');
  check(await page.evaluate(() => !!document.activeElement.closest('.term-card')), 'Enter does not lead into the card');
  await page.keyboard.press('Escape');
  await card(page).waitFor({ state: 'detached' });
  check(await word.evaluate((e) => e === document.activeElement), 'the focus is lost');
  check(await page.locator('.help').isVisible(), 'Esc closed the help as well');
});

test('a card lies in every window, beside its word', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true });
  await help(page);
  for (const viewport of [phone, { width: 480, height: 360 }, { width: 360, height: 400 }]) {
    await page.setViewportSize(viewport);
    for (const name of ['key', 'quorum', 'restart policy']) {
      await page.locator('.words .term', { hasText: new RegExp(`^${name}$`) }).tap();
      await card(page).getByText(name, { exact: true }).waitFor();
      const { apart, inside } = await place(page);
      check(apart && inside, `${name} at ${viewport.width}x${viewport.height}: apart ${apart}, inside ${inside}`);
      await page.keyboard.press('Escape');
    }
  }
});

test('“See it happen” makes a failure, and afterwards leads to it', async ({ open }) => {
  const page = await open();
  await help(page);
  await page.locator('.words .term', { hasText: /^PFAIL$/ }).click();
  await card(page).getByRole('button', { name: /Kill 7001/ }).click();
  await page.locator('.help').waitFor({ state: 'detached' });
  await page.locator('#card-title', { hasText: '7001' }).waitFor();
});

test('a word that the focus only passes leaves no card behind', async ({ open }) => {
  const page = await open({ pace: 'step' });
  await press(page, '7001', 'k');
  await page.locator('.lead .term').first().waitFor();
  await page.keyboard.press('Shift+Tab');
  // Sooner than the engine answers.
  await page.evaluate(() => ['.lead .term', '#cli'].forEach((one) => document.querySelector(one).focus()));
  await page.keyboard.press('End');
  check(await page.locator('.term-card').count() === 0, 'it stays open');
});
