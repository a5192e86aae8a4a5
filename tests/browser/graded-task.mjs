// On a phone, a student sees the whole task of graded work, and the output that answers it.

import { deflateSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { phone, test } from './harness.mjs';
import { more, say } from './learner.mjs';
import { outOfView } from './lesson-screen.mjs';

const OWN = `---
title: Survive a failure
lab: tutorial-6
---

## Survive a failure

The shop has one important key. Store it, and then make a replica take over from its master without losing it.

You may use any control, but the third master must keep its slots all the time.

\`\`\`check
- The key harbour can be read => value("harbour") == "busan"
- A replica has taken over => promotions >= 1
! 7003 keeps its slots => slots("7003") > 0
\`\`\`
`;
const TASK = '#app :is(.class .prose, .checks li, .answer-form > input, #lesson-main)';

async function begin(open, exercise, locale = 'en-US') {
  const page = await open({ viewport: phone, locale, path: `#exercise=${exercise}` });
  await page.locator('#student').fill('Ada');
  await page.keyboard.press('Enter');
  await page.locator('.is-working').waitFor();
  return page;
}

test('every paragraph, goal and rule of an exercise is in view before the first press', async ({ open }) => {
  const page = await begin(open, `1.${deflateSync(OWN).toString('base64url')}`);
  await expect(page.locator('#app .checks li')).toHaveCount(3);
  await expect.poll(() => outOfView(page, TASK)).toEqual([]);
});

test('the three slot ranges and the question about them are in view together', async ({ open }) => {
  const page = await begin(open, 'exercise-missing-slots');
  await say(page, 'cluster nodes', 'myself');
  await expect(page.locator('#app .answer p', { hasText: 'connected' })).toHaveCount(3);
  await expect.poll(() => outOfView(page, `${TASK}, #app .answer p`)).toEqual([]);
});

for (const locale of ['en-US', 'ko-KR']) {
  test(`after a wrong try, its message and the form are in view, and no hint is covered: ${locale}`, async ({ open }) => {
    const page = await begin(open, 'challenge-checkout', locale);
    const fields = page.locator('#app .input-form input');
    const nextTry = '#app :is(.checks li, .mistake p, .input-form :is(input, .btn), #lesson-main)';
    await fields.first().fill('{shop}cart:1..100');
    await fields.last().fill('{shop}order:1..100');
    await page.locator('#app .input-form .btn').click();
    await page.locator('#app .mistake p').waitFor();
    await expect.poll(() => outOfView(page, nextTry)).toEqual([]);

    const hints = page.locator('#app .hints > li');
    for (const count of [1, 2]) {
      await page.locator('#lesson-main').click();
      await expect(hints).toHaveCount(count);
      await expect.configure({ soft: true }).poll(() => outOfView(page, '#app :is(.hints > li, #lesson-main)'), `hint ${count}`).toEqual([]);
    }
    await page.reload();
    await expect(hints).toHaveCount(2);
    await page.locator('#app .mistake p').waitFor();
    await expect.poll(() => outOfView(page, nextTry), 'after a reload').toEqual([]);
  });
}

test('a closed console gives its room back after a redirection', async ({ open }) => {
  const page = await open({ viewport: phone, path: '?keys=user:1..30&pin=order:hat' });
  await more(page, /^Console/);
  await say(page, 'set order:hat paid', 'Redirected');
  await page.getByRole('button', { name: 'Close the console', exact: true }).click();
  await page.locator('#app #tab-keys').click();
  await expect.poll(() => page.locator('#app .prompt-row').evaluate((row) => row.offsetHeight)).toBe(0);
});
