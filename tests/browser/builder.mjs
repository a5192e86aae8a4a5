// The topic "Build a cluster": the fields, moving a node, the steps of create, and "Why?".

import { readFileSync } from 'node:fs';
import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { button, controlTab, inFocus, node, ready, say, tab, toggleDetails } from './learner.mjs';

const heading = (page, name) => page.getByRole('heading', { name }).waitFor();
const planned = (page, name) => page.getByRole('button', { name: `${name}:` });

test('a layout is changed, linked to, created and found again', async ({ open }) => {
  const page = await open();
  await controlTab(page, 'nodes');
  await button(page, 'New…').click();
  await page.getByRole('spinbutton', { name: 'Masters', exact: true }).fill('5');
  await heading(page, '10 nodes on 3 hosts');
  await page.getByRole('spinbutton', { name: 'Replicas per master' }).press('ArrowUp');
  await heading(page, '15 nodes on 3 hosts');
  check(await becomes(() => page.url().endsWith('?topic=build&masters=5&replicas=2&hosts=3')), page.url());
  await page.reload();
  await planned(page, '7006').click();
  await page.getByText('7006 replicates').waitFor();
  await screenshot(page, 'builder');
  await button(page, 'Create cluster').click();
  await node(page, '7015').waitFor();
  await page.reload();
  await node(page, '7015').waitFor();
});

test('a node is moved to another host by dragging, and back with the keyboard', async ({ open }) => {
  const page = await open({ path: '?topic=build&masters=3&replicas=1&hosts=3' });
  const [from, to] = [await planned(page, '7005').boundingBox(), await planned(page, '7001').boundingBox()];
  await page.mouse.move(from.x + from.width / 2, from.y + from.height / 2);
  await page.mouse.down();
  await page.mouse.move(to.x - to.width, to.y + to.height / 2, { steps: 5 });
  await page.mouse.up();
  await page.getByText('7005 and its master 7001 both run on host-1.').waitFor();
  await page.keyboard.press('Enter');
  check(await becomes(() => inFocus(button(page, 'Move to host-2'))), 'the first target lacks the focus');
  await page.keyboard.press('Escape');
  check(await becomes(() => inFocus(planned(page, '7005'))), 'Esc does not return to the node');
  for (const key of ['Enter', 'ArrowRight', 'Enter']) await page.keyboard.press(key);
  check(await becomes(() => page.url().endsWith('moved=7005:3')), page.url());
  await page.getByText('Replicas are on other hosts').waitFor();
});

test('“Why?” beside a line of create leads to its step, and keys go through the steps', async ({ open }) => {
  const page = await open();
  await ready(page);
  await tab(page, 'docker compose');
  await page.getByRole('button', { name: /^Why\? Adding replica 127.0.0.1:7005/ }).click();
  await heading(page, 'Each master gets a draft replica');
  await page.keyboard.press('.');
  await heading(page, '7004 replicates 7001, although the output first said 7005');
  await screenshot(page, 'create-steps');
});

test('a pasted transcript is explained on a phone in Korean', async ({ open }) => {
  const page = await open({ path: '?topic=build', viewport: phone, locale: 'ko-KR', hasTouch: true });
  await button(page, '내 create 출력 붙여 넣기').tap();
  await page.locator('#create-output').fill(readFileSync(new URL('../testdata/create/tutorial.txt', import.meta.url), 'utf8'));
  await button(page, '설명 보기').tap();
  await page.locator('.step-bar select').selectOption({ label: '4 안티 어피니티' });
  await toggleDetails(page);
  await page.getByText('그 사이의 교환은 알 수 없습니다').waitFor();
  await screenshot(page, 'create-steps-phone');
});

test('“Why?” explains an error while the lessons are loading', async ({ open }) => {
  const { promise: held, resolve: release } = Promise.withResolvers();
  const prepare = (context) => context.route(/\/lessons\//, (route) => held.then(() => route.continue()));
  const page = await open({ prepare });
  await ready(page);
  await say(page, 'mget foo bar', 'CROSSSLOT');
  await page.getByRole('button', { name: /^Why\?/ }).click();

  await test.step('a link of “Why?” keeps its place and the focus when the lessons arrive', async () => {
    const link = button(page, 'See how the key is hashed');
    await link.focus();
    const before = await link.boundingBox();
    release();
    await page.getByRole('dialog').getByRole('button', { name: /lesson/i }).waitFor();
    check(await inFocus(link), 'another link has the focus');
    check(JSON.stringify(await link.boundingBox()) === JSON.stringify(before), 'the link has moved');
  });

  await test.step('“Why?” explains an error, and leads to the hashing of its key', async () => {
    await page.getByRole('dialog').getByText('hashes to slot 12182').waitFor();
    await screenshot(page, 'why');
    await button(page, 'See how the key is hashed').click();
    await page.locator('#hash-slot', { hasText: '12182' }).waitFor();
  });
});
