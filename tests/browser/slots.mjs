// What a learner does with slots, keys and the lab on the stage itself: with a mouse, a finger and the keyboard.

import { check, phone, test } from './harness.mjs';
import { button, controlTab, details, inFocus, node, nodeIs, press, ready, say } from './learner.mjs';

test.use({ realTime: true });

/** A place on the ring, by its share of the way around from the top. */
const onRing = (page, share) => page.locator('.stage-svg').evaluate((svg, share) => {
  const band = svg.querySelector('.band');
  const { x, y } = band.getPointAtLength(band.getTotalLength() * share);
  const { left, top } = svg.getBoundingClientRect();
  return { x: left + x, y: top + y };
}, share);
const middle = async (page, name) => {
  const { x, y, width, height } = await node(page, name).locator('.disc').boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
};

test('a part of an arc is dragged onto another master, and undone', async ({ open }) => {
  const page = await open();
  await ready(page);
  const [from, to] = [await onRing(page, 0.29), await middle(page, '7003')];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(from.x + 20, from.y + 10);
  check(await page.locator('.node .takes').count() === 2, 'the masters that can have them are not marked');
  await page.mouse.move(to.x, to.y, { steps: 5 });
  check(/^Slots \d+–\d+ → 7003$/.test(await page.locator('.carried').textContent()), 'it does not say where');
  await page.mouse.up();
  await page.locator('.is-move', { hasText: /7003 (takes|took)/ }).waitFor();
  check(await page.locator('.menu').count() === 0, 'the end of a drag is taken for a click');
  await page.locator('.on-the-way').first().waitFor({ state: 'attached' });
  await page.waitForFunction(() => document.querySelectorAll('.arc').length === 5);
  await page.keyboard.press('Control+z');
  await page.waitForFunction(() => document.querySelectorAll('.arc').length === 3);
});

test('what is dropped elsewhere, or while Esc is pressed, stays', async ({ open }) => {
  const page = await open();
  await ready(page);
  const [from, to] = [await onRing(page, 0.29), await middle(page, '7003')];
  const drag = async (end) => {
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(end.x, end.y, { steps: 5 });
    await page.locator('.carried').waitFor();
  };
  await drag({ x: from.x + 200, y: from.y - 100 });
  await page.mouse.up();
  await page.locator('.carried').waitFor({ state: 'detached' });
  await drag(to);
  await page.keyboard.press('Escape');
  await page.locator('.carried').waitFor({ state: 'detached' });
  await page.mouse.up();
  check(await page.locator('.is-move').count() === 0, 'something was moved');
});

test('by keyboard slots go to another master, too, and what came of it is said', async ({ open }) => {
  const page = await open({ reducedMotion: 'reduce' });
  await ready(page);
  await say(page, 'set user:16 42', 'OK');
  const key = page.locator('.explained', { has: page.locator('.arc') }).first();
  await key.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog', { name: 'Slots 0–499' }).waitFor();
  await page.keyboard.press('Escape');
  check(await inFocus(key), 'the focus did not come back');
  check(await page.getByRole('tooltip').count() === 0, 'a tip lies over the ring');
  await page.keyboard.press('Enter');
  await button(page, 'Move to 7002').press('Enter');
  await page.locator('#announcement', { hasText: '7002 took 500 slots. 500 slots moved, with 1 key.' }).waitFor();
  check(await page.locator('.answer').getByText(/ASK|MOVED/).count() === 0, 'the prompt answers what nobody typed');
});

test('a boundary moves by arrow keys and by dragging', async ({ open }) => {
  const page = await open();
  await ready(page);
  const selected = (hasText) => page.locator('.carried').filter({ hasText }).waitFor();
  await page.getByRole('slider', { name: 'Slot boundary between 7001 and 7002' }).focus();
  for (const key of ['ArrowLeft', 'Escape', 'ArrowRight', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await selected('Slots 5461–5561 → 7001');
  await page.keyboard.press('Enter');
  await page.getByLabel('Slots 0 to 5561: served by 7001').waitFor();
  await page.locator('.is-move').getByText('7001 took 101 slots').waitFor();
  const [from, to] = [await onRing(page, 0), await onRing(page, 0.98)];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 3 });
  await selected('Slots 16084–16383 → 7001');
  await page.mouse.up();
  await page.getByLabel('Slots 16084 to 16383: served by 7001').waitFor();
});

test('a finger drags slots on a phone', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await ready(page);
  const [from, to] = [await onRing(page, 0.29), await middle(page, '7003')];
  const finger = await page.context().newCDPSession(page);
  const touch = (type, at) => finger.send('Input.dispatchTouchEvent', { type, touchPoints: at ? [at] : [] });
  await touch('touchStart', from);
  for (const share of [0.2, 0.5, 0.8, 1]) {
    await touch('touchMove', { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share });
  }
  await page.locator('.carried').filter({ hasText: '→ 7003' }).waitFor();
  await touch('touchEnd');
  await page.locator('.on-the-way').first().waitFor({ state: 'attached' });
});

test('a replica gets another master by dragging, by two presses and by keyboard', async ({ open }) => {
  const page = await open();
  await ready(page);
  const [from, to] = [await middle(page, '7004'), await middle(page, '7002')];
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 5 });
  await page.locator('.carried').filter({ hasText: '7004 → 7002' }).waitFor();
  await page.mouse.up();
  await nodeIs(page, '7004', 'sh-b');
  const verb = page.locator('.menu').getByText('Move to another master…');
  await node(page, '7005').click();
  await verb.click();
  await page.locator('.carried').waitFor();
  await node(page, '7001').click();
  await nodeIs(page, '7005', 'sh-a');
  for (const key of ['Escape', 'Enter']) {
    await press(page, '7006', 'Enter');
    await verb.click();
    await page.locator('.carried').waitFor();
    await press(page, '7001', key);
    await page.locator('.carried').waitFor({ state: 'detached' });
    await nodeIs(page, '7006', key === 'Enter' ? 'sh-a' : 'sh-c');
  }
});

test('a slot that is typed into the form moves key by key', async ({ open }) => {
  const page = await open();
  await ready(page);
  await say(page, 'mset {score}1 a {score}2 b', 'OK');
  await controlTab(page, 'nodes');
  await details(page);
  await button(page, 'Move slots…').click();
  await page.getByLabel('First slot').fill('5176');
  await page.locator('.panel-error').getByText('lower than the first').waitFor();
  await page.getByLabel('Last slot').fill('5176');
  await page.getByRole('combobox', { name: 'Move to' }).selectOption({ label: '7002' });
  await page.getByRole('switch', { name: 'Key by key' }).click();
  await page.getByLabel('Last slot').press('Enter');
  await button(page, 'Move the next key').click();
  await page.locator('#card').getByText(': 1 of 2. Next is').waitFor();
  await say(page, 'mget {score}1 {score}2', 'TRYAGAIN');
  await button(page, 'Finish').click();
  await page.locator('.is-move').getByText('7002 took 1 slot').waitFor();
});

test('no tip stays over the ring after a kill by keyboard', async ({ open }) => {
  const page = await open();
  await ready(page);
  await node(page, '7001').focus();
  await page.getByRole('tooltip').waitFor();
  await press(page, '7001', 'k');
  await nodeIs(page, '7001', 'off');
  check(await page.getByRole('tooltip').count() === 0, 'the tip stayed');
  await node(page, '7002').focus();
  await page.keyboard.press('Enter');
  await button(page.locator('#stage'), 'Details').waitFor();
  await page.keyboard.press('Alt+k');
  await nodeIs(page, '7002', 'off');
  check(await page.getByRole('tooltip').count() === 0, 'it came back with the focus');
});

test('a shard that is drawn as one disc opens into its nodes', async ({ open }) => {
  const page = await open({ reducedMotion: 'reduce' });
  await ready(page);
  await page.evaluate(() => {
    const service = (nth) => `  r${nth}: {image: "redis:7.0", command: "redis-server --cluster-enabled yes"}\n`;
    const all = Array.from({ length: 48 }, (_, nth) => service(nth + 1)).join('');
    const carried = new DataTransfer();
    carried.items.add(new File([`services:\n${all}`], 'docker-compose.yml'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: carried, bubbles: true, cancelable: true }));
  });
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 48);
  await page.waitForFunction(() => 4 < parseFloat(document.querySelector('.clock b').textContent));
  const servers = Array.from({ length: 48 }, (_, nth) => `172.18.0.${nth + 2}:6379`).join(' ');
  await say(page, `redis-cli --cluster create ${servers} --cluster-replicas 2 --cluster-yes`);
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 16);
  const first = page.locator('[data-node]').first();
  await first.click();
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 18);
  await first.click();
  await page.locator('.menu').waitFor();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 16);
});
