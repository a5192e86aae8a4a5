// What a learner does with slots, keys and the lab on the stage itself: with a mouse, a finger and the keyboard.

import { check, needsChromium, phone, test } from './harness.mjs';
import { button, inFocus, node, nodeIs, press, ready, say } from './learner.mjs';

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
const toast = (page) => page.locator('.did-toast span').first();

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
  await toast(page).filter({ hasText: /You started moving slots \d+–\d+ to 7003/ }).waitFor();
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
  check(await toast(page).count() === 0, 'something was moved');
});

test('by keyboard a key goes to another master, too, and what came of it is said', async ({ open }) => {
  const page = await open();
  await ready(page);
  await say(page, 'set score 42', 'OK');
  const key = page.locator('.explained', { has: page.locator('.keytick') });
  await key.focus();
  await page.keyboard.press('Enter');
  await page.getByRole('dialog', { name: 'score' }).waitFor();
  await page.keyboard.press('Escape');
  check(await inFocus(key), 'the focus did not come back');
  check(await page.getByRole('tooltip').count() === 0, 'a tip lies over the ring');
  await page.keyboard.press('Enter');
  // The first button leads to the key's hashing.
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await toast(page).filter({ hasText: /You started moving slot 5176 to 7002|Slot 5176 is now on 7002/ }).waitFor();
  const came = 'Slot 5176 is now on 7002, with 1 key. 7001 redirects clients with MOVED';
  await toast(page).filter({ hasText: came }).waitFor();
  check(await page.locator('.answer').getByText(/ASK|MOVED/).count() === 0, 'the prompt answers what nobody typed');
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

test('the stage has the buttons for a fresh node and for an application that writes', async ({ open }) => {
  const page = await open();
  await ready(page);
  await page.locator('.write-tool').click();
  await page.locator('.write-tool[aria-pressed=true]').waitFor();
  await page.locator('.legend-of-writes').waitFor();
  await page.locator('.add-tool').click();
  await node(page, '7007').waitFor({ state: 'attached' });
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
  await button(page, 'Details').waitFor();
  await page.keyboard.press('k');
  await nodeIs(page, '7002', 'off');
  check(await page.getByRole('tooltip').count() === 0, 'it came back with the focus');
});

test('a shard that is drawn as one disc opens into its nodes', async ({ open }) => {
  needsChromium('to fill in a long text at once');
  const page = await open();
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
