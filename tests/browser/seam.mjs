// The engine is a program apart: it may be slow, panic, or have no worker, and the page goes on.

import { check, test } from './harness.mjs';
import { button, clock, more, node, nodeIs, press, say, speed } from './learner.mjs';

test.use({ realTime: true });

const skipWithoutWorker = (title, body) => test.skip(title, { annotation: { type: 'skip', description: 'SLOTLAB_WORKER=no' } }, body);
const withWorker = process.env.SLOTLAB_WORKER === 'no' ? skipWithoutWorker : test;

/**
 * Lets a test come between page and worker: `lag` in milliseconds, and `garble` for the next message.
 * `snapshotSeconds` is the clock of the last snapshot that the worker has sent.
 */
function tap() {
  if (!globalThis.Worker) return;
  const { postMessage } = Worker.prototype;
  const noteSnapshot = ({ data }) => {
    const clock = data.answer && new TextDecoder().decode(data.answer).match(/"clock\\*":(\d+)/);
    if (clock) globalThis.snapshotSeconds = clock[1] / 1e6;
  };
  Worker.prototype.postMessage = function late(message) {
    this.addEventListener('message', noteSnapshot);
    const sent = globalThis.garble && message.said ? { said: new Uint8Array([255]) } : message;
    if (message.said) globalThis.garble = false;
    setTimeout(() => postMessage.call(this, sent), globalThis.lag ?? 0);
  };
}

withWorker('who types ahead of a slow engine loses no letter and kills no node', async ({ open }) => {
  const page = await open({ init: tap });
  check(page.workers().length === 1, 'the engine is in no worker');
  await node(page, '7002').click();
  await button(page.locator('.node-menu'), /^More/).click();
  await page.evaluate(() => { globalThis.lag = 400; });
  page.hasty = true;
  await page.getByRole('button', { name: /^Open a terminal/ }).click();
  await page.keyboard.type('set kirk pike\nget kirk\nkeys', { delay: 30 });
  await page.getByText('"pike"').first().waitFor();
  await page.waitForFunction(() => !document.querySelector('[data-awaits]') && document.getElementById('cli').value === 'keys');
  check(await page.locator('.node:is(.off, .paused, .cutoff)').count() === 0, 'a letter went to a node');
});

withWorker('a task that is typed while the preview changes keeps all its letters', async ({ open }) => {
  const page = await open({ init: tap });
  await more(page, 'Share');
  await button(page, 'Embed, or save a picture').click();
  await page.evaluate(() => { globalThis.lag = 300; });
  await button(page, 'Dark').click();
  await page.getByLabel('Caption').focus();
  const task = 'Watch 7002 die, and guess who takes over';
  await page.keyboard.type(task, { delay: 30 });
  check(await page.getByLabel('Caption').inputValue() === task, await page.getByLabel('Caption').inputValue());
});

withWorker('after a panic of the engine the page stands, and goes on from the last moment', async ({ open }) => {
  const page = await open({ init: tap });
  await say(page, 'set score 42', 'OK');
  await press(page, '7005', 'k');
  await page.locator('.transport .play').click();
  const then = await clock(page);
  // After a slow snapshot, the engine postpones the next one.
  await page.waitForFunction((seconds) => Math.abs(globalThis.snapshotSeconds - seconds) < 0.001, parseFloat(then));
  await page.evaluate(() => { globalThis.garble = true; });
  const goOn = page.getByRole('button', { name: /^Continue from the last moment/ });
  await goOn.waitFor();
  check((await page.locator('#broken-report').inputValue()).includes('of one build'), 'the report does not say why');
  check(await node(page, '7001').isVisible(), 'the page is gone');
  await goOn.click();
  await nodeIs(page, '7005', 'off');
  check(await clock(page) === then, `${await clock(page)}, and before ${then}`);
  await say(page, 'get score', '"42"');
});

test('a run comes to the same moment with a worker and without', async ({ open }) => {
  const page = await open();
  await press(page, '7001', 'k');
  await speed(page, '5×');
  await nodeIs(page, '7004', 'master');
  await more(page, 'Share');
  const path = await page.getByLabel('Link to this moment').inputValue();
  await page.close();
  const other = await open({ path, init: () => delete globalThis.Worker });
  await other.locator('.guest', { hasText: 'This is the recorded moment, b' }).waitFor({ state: 'attached' });
  check(other.workers().length === 0, 'it has one');
});

test('packets are painted while they move, and are elements when time stands still', async ({ open }) => {
  const page = await open();
  const painted = (wanted) => page.waitForFunction((it) => {
    const canvas = document.querySelector('.traffic');
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
    copy.drawImage(canvas, 0, 0);
    return copy.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean) === it;
  }, wanted, { polling: 200 });
  await press(page, '7001', 'k');
  await painted(true);
  check(await page.locator('.stage :is(.flight, .trail)').count() === 0, 'they are elements, too');
  for (let chapter = 0; chapter < 8 && !await page.locator('.flight.resting').count(); chapter += 1) {
    await page.locator('.transport .next').click();
  }
  check(await page.locator('.flight.resting').count() > 0, 'no packet can be reached');
  await painted(false);
});
