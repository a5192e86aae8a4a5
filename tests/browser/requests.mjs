// The view Requests: hops, lists and values, by keyboard and on a phone.

import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { button, inFocus, ready, say } from './learner.mjs';

test.use({ realTime: true });

for (const viewport of [{ width: 1280, height: 720 }, phone]) {
  test(`a typed command is followed hop by hop at ${viewport.width} px`, async ({ open }) => {
    const page = await open({ path: '?view=requests', viewport });
    /** @param {string} hasText */
    const announced = (hasText) => page.locator('.hop-caption[aria-live=polite]', { hasText }).waitFor();
    await ready(page);
    await say(page, 'set user:1 ada');
    await announced('The write is replicated to 7005');
    await screenshot(page, `requests-${viewport.width}`);
    await page.locator('.hop', { hasText: 'MOVED' }).click();
    await announced('7001 replies MOVED');
    const value = button(page, '7002: user:1 "ada"');
    check(await value.count() === 0, 'the key is not written yet');
    await page.keyboard.press('.');
    await page.keyboard.press('.');
    await value.press('Enter');
    await page.getByRole('dialog', { name: 'user:1 on 7002' }).getByText('ada').waitFor();
    await page.keyboard.press('Escape');
    check(await becomes(() => inFocus(value)), 'the focus returns to the key');

    await say(page, 'get user:1');
    await page.locator('.hop', { hasText: 'GET to 7002' }).waitFor();
    await button(page, 'History').click();
    await page.getByRole('searchbox').pressSequentially('set user');
    await page.getByText('1–1 of 1').waitFor();
    await page.locator('.search-row').click();
    await announced('The write is replicated to 7005');
  });
}
