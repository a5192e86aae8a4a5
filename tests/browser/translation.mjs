// A browser's translator replaces the page's text nodes. Every text must stay current, and literal text must be left alone.

import { expect } from '@playwright/test';
import { test } from './harness.mjs';
import { controlTab, press, say, told } from './learner.mjs';

/** Each replaces a text node as one kind of translator does. The words stay the same, so that an outdated one shows. */
const TRANSLATORS = {
  'font elements': (text) => {
    const [outer, inner] = [document.createElement('font'), document.createElement('font')];
    inner.textContent = text.data;
    outer.append(inner);
    text.replaceWith(outer);
  },
  'new text nodes': (text) => text.replaceWith(Object.assign(new Text(text.data), { isTranslated: true })),
};

const translate = (page, replace) => page.evaluate(`(() => {
  const run = () => {
    const [walker, found] = [document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), []];
    while (walker.nextNode()) found.push(walker.currentNode);
    found.filter((it) => it.data.trim() && !it.isTranslated && !it.parentElement.closest('script, textarea, font, [translate=no]')).forEach(${replace});
  };
  run();
  setInterval(run, 100);
})()`);

/** Runs in the page: the monospaced words that a translator would change. */
function translatableLiterals() {
  const [walker, found] = [document.createTreeWalker(document.getElementById('app'), NodeFilter.SHOW_TEXT), []];
  while (walker.nextNode()) {
    const { parentElement: element, data } = walker.currentNode;
    const isLiteral = /mono/i.test(getComputedStyle(element).fontFamily) && /\p{L}{2}/u.test(data);
    if (isLiteral && element.checkVisibility() && !element.closest('[translate=no]')) found.push(`${element.className}: ${data}`);
  }
  return found;
}

for (const [kind, replace] of Object.entries(TRANSLATORS)) {
  test(`an outage and its end are shown under a translator that makes ${kind}`, async ({ open }) => {
    const page = await open({ path: '?keys=user:1..300', pace: 'step' });
    await expect(page.locator('.state')).toContainText('300 keys');
    await translate(page, replace);
    await page.locator('.card-body, #card').first().waitFor();
    await press(page, '7001', 'k');
    await expect(page.locator('.state')).toContainText('slots down');
    await expect(page.locator('.state')).not.toContainText('Cluster ok');
    await page.keyboard.press('Control+z');
    await expect(page.locator('.state')).toContainText('Cluster ok');
    await expect(page.locator('.state')).not.toContainText('slots down');
  });
}

test('a translated step of the course reads like one that is not translated', async ({ open }) => {
  const texts = [];
  for (const isTranslated of [true, false]) {
    const page = await open({ path: '?course=shop-servers.fill' });
    await page.locator('#app .has-step').waitFor();
    await page.locator('#first').waitFor({ state: 'detached' });
    if (isTranslated) await translate(page, TRANSLATORS['font elements']);
    await page.locator('#add-keys').fill('user:1..300');
    await page.locator('#add-keys + button').click();
    await page.locator('.is-solved #lesson-main').click();
    await page.locator('.is-working').waitFor();
    texts.push(await page.locator('.top').textContent() + await page.locator('.lesson-text').textContent());
  }
  expect(texts[0]).toBe(texts[1]);
});

test('commands, replies, keys and node names are not translated, and prose is', async ({ open }) => {
  const page = await open({ path: '?keys=user:1..30&pin=user:1' });
  const found = [];
  const look = async () => found.push(...await page.evaluate(translatableLiterals));
  await say(page, 'set greeting hello', 'OK');
  await look();
  await say(page, 'cluster info');
  await look();
  for (const tab of ['nodes', 'failures']) await controlTab(page, tab).then(look);
  await press(page, '7001', 'k');
  await told(page);
  await look();
  expect([...new Set(found)]).toEqual([]);
  expect(await page.locator('#card-title').evaluate((it) => it.translate)).toBe(true);
});
