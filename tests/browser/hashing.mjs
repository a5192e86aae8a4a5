// The topic "Hashing steps": the steps, the address, and the key list.

import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { controlTab, more, panel, toggleDetails, topic } from './learner.mjs';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const slot = (page, number) => page.locator('#hash-slot', { hasText: new RegExp(`^${number}$`) }).waitFor();

test('a key is hashed as it is typed, and the address brings it back', async ({ open }) => {
  const page = await open();
  await topic(page, 'hash');
  await slot(page, 12182);
  await page.getByLabel('Key 1', { exact: true }).fill('');
  await page.keyboard.type('foo{bar}&');
  await slot(page, 5061);
  await toggleDetails(page);
  await page.locator('.bytes button').first().click();
  await page.getByText('CRC16 up to byte 1: 0x4CE4').waitFor();
  await page.reload();
  await slot(page, 5061);
  check(await page.locator('#hash-key').inputValue() === 'foo{bar}&', page.url());

  await button(page, 'Compare with another key').click();
  await page.keyboard.type('foo');
  await page.getByText('fails with CROSSSLOT').waitFor();
  await controlTab(page, 'keys');
  check(await becomes(() => !page.url().includes('topic')), page.url());
});

test('a list of keys shows its distribution and is written to the cluster', async ({ open }) => {
  const page = await open({ path: '?topic=hash' });
  await button(page, 'Paste keys').click();
  await button(page, 'Use sample keys').click();
  await page.getByText('192 keys move').waitFor();
  await screenshot(page, 'hashing');

  const buffer = Buffer.from('\ufeff1) "foo"\r\n2) "bar"\r\n', 'utf16le');
  await page.locator('.key-list input[type=file]').setInputFiles({ name: 'keys.txt', mimeType: 'text/plain', buffer });
  await button(page, 'Write 2 keys to the cluster').click();
  await panel(page, 'Node');
  await page.locator('.nodes button', { hasText: '7001' }).first().click();
  await page.locator('.insp').getByRole('tab', { name: /^Keys/ }).click();
  await page.locator('.insp .keys button', { hasText: 'bar' }).click();
  await button(page, 'Show how it is hashed').click();
  await slot(page, 5061);
});

test('on a phone in Korean the steps and the list fit the width', async ({ open }) => {
  const page = await open({ viewport: phone, locale: 'ko-KR', path: '?topic=hash&key=%EC%82%AC%EC%9A%A9%EC%9E%90:1' });
  await toggleDetails(page);
  await page.getByText('한 글자는 3바이트입니다').waitFor();
  const fits = (selector) => page.locator(selector).evaluate((it) => it.scrollWidth <= it.clientWidth);
  check(await fits('.lead'), 'the steps are too wide');
  await screenshot(page, 'hashing-phone');
  await button(page, '키 목록 붙여 넣기').click();
  await button(page, '예시 키 넣기').click();
  await page.getByText('192개 이동').waitFor();
  check(await fits('.key-list'), 'the list is too wide');
  await screenshot(page, 'hashing-phone-list');
});

test('an embedded page opens on the key that its article names', async ({ open }) => {
  const page = await open({ path: '?embed&topic=hash&key=foo' });
  await slot(page, 12182);
  await page.locator('#tab-nodes').click();
  await more(page, 'Hashing steps');
  await slot(page, 12182);
});
