// The engine waits for a part or a text that it lacks, and goes on as if it had always had it.

import { expect } from '@playwright/test';
import { Program } from '../../crates/worker/glue.js';
import { address, test } from './harness.mjs';
import { button, nodeIs, press, say, topic } from './learner.mjs';
import { startServer, underTest } from './server.mjs';
import { firstStep, keepRequests } from './site.mjs';
import { migrateReplica } from './spare-replica.mjs';

const LATER = /engine_(course|rest)|-later/;

/** Opens the page on a server that holds back these files until `release` is called. */
async function openWithout(open, files, options) {
  const server = await startServer();
  const release = server.fault(files, 'hold');
  return { page: await open({ path: server.address, ...options }), server, release };
}

/** Enters a command of the last part, and returns once the page says that it waits. */
async function waitForRest(page) {
  page.hasty = true;
  await page.locator('#cli').fill('hincrby cart apples 21');
  await page.keyboard.press('Enter');
  await page.locator('#download').waitFor();
}

/** The published engine's parts and texts, by name. */
async function engineFiles() {
  const [index, files] = [await (await fetch(address)).text(), {}];
  for (const [path, part, text] of index.matchAll(/pkg\/engine_(\w+)\.\w+\.wasm|www\/texts\/((?:en|ko)(?:-later)?)\.\w+\.txt/g)) {
    const bytes = await underTest(path);
    files[part ?? text] = part ? await WebAssembly.compile(bytes) : String(bytes);
  }
  return files;
}

/** Runs the requests on an engine that begins with `files`. Its clock stands still while it waits. */
async function replay(requests, { bg: module, ...all }, files) {
  const [answers, waits] = [[], []];
  let readings = 0;
  const load = (name) => {
    if (!files[name]) waits.push({ name, hasCheckpoint: Boolean(program.checkpoint) });
    files[name] = all[name];
    readings = 0;
  };
  const clock = () => 100 * answers.length + 3 * readings++;
  const program = new Program({ module, files, names: Object.keys(all), load, clock });
  for (const request of requests) {
    readings = 0;
    answers.push(await program.call('hear', request));
  }
  return { answers: Buffer.concat(answers), memory: Buffer.from(program.instance.memory()), waits };
}

test('an engine that waits for each file has the same answers and memory, bit for bit @published', async ({ open }) => {
  test.skip(process.env.SLOTLAB_WORKER === 'no', 'it records the messages to the worker');
  const page = await open({ realTime: true, init: keepRequests, returning: false });
  await page.locator('#cli').pressSequentially('set score 42\nget score\nget user:1\n');
  await page.locator('.answer').getByText('(nil)').waitFor();
  await button(page, 'Learn').click();
  await page.locator('.learn-related').first().waitFor();
  await page.keyboard.press('Escape');
  await say(page, 'hincrby cart apples 21', '(integer) 21');
  await press(page, '7001', 'k');
  await nodeIs(page, '7001', 'off');
  const [requests, files] = [await page.evaluate('requests'), await engineFiles()];
  await page.close();

  const [whole, late] = [await replay(requests, files, files), await replay(requests, files, {})];
  expect(whole.waits).toEqual([]);
  expect(late.waits.map(({ name }) => name)).toEqual(expect.arrayContaining(['en', 'en-later', 'course', 'rest']));
  expect(late.waits.some(({ hasCheckpoint }) => hasCheckpoint)).toBe(true);
  expect(late.answers.equals(whole.answers), 'the answers').toBe(true);
  expect(late.memory.equals(whole.memory), 'the memory').toBe(true);
});

test('remedies wait for the last part while the controls go on, also in an embed @published', async ({ open }) => {
  const server = await startServer();
  const release = server.fault(/engine_rest/, 'hold');
  const page = await open({ path: `${server.address}?embed&keys=user:1..30` });
  for (const name of ['7001', '7002']) await press(page, name, 'k');
  await expect(page.locator('#card')).toContainText('once the rest of the simulator has loaded');
  await expect(page.locator('#download')).toBeVisible();
  await press(page, '7006', 'k');
  await nodeIs(page, '7006', 'off');
  release();
  await expect(button(page, 'Apply')).toBeEnabled();
});

test('a spare replica migrates without a later file @published', async ({ open }) => {
  const { page } = await openWithout(open, LATER, { returning: false });
  await migrateReplica(page);
  await expect(page.locator('#download')).toBeHidden();
});

test('the tour needs no later file, and a tab that is closed while the engine waits keeps its work @published', async ({ open }) => {
  const { page, server, release } = await openWithout(open, RegExp(`${LATER.source}|/ko\\.`), { returning: false });
  await firstStep(page);
  await say(page, 'set score 43');
  await say(page, 'get score', '"43"');
  await waitForRest(page);
  await Promise.all([page.waitForEvent('close'), page.close({ runBeforeUnload: true })]);
  release();
  const next = await page.context().newPage();
  await next.goto(server.address);
  await next.locator('#first').waitFor({ state: 'detached' });
  await nodeIs(next, '7004', 'master');
  await say(next, 'get score', '"43"');
});

test('without a worker the page says that it waits, and then runs each command once and in order @published', async ({ open }) => {
  const { page, release } = await openWithout(open, LATER, { realTime: true, returning: false, init: () => delete globalThis.Worker });
  await expect(page.locator('#download')).toBeHidden();
  await waitForRest(page);
  await page.keyboard.type('hincrby cart apples 100\n');
  release();
  await page.locator('.answer').getByText('(integer) 121').waitFor();
  await page.locator('#download').waitFor({ state: 'hidden' });
});

/** Runs in the engine's worker: the workers that it starts get no file in advance. */
function greetWithoutFiles() {
  const { postMessage } = Worker.prototype;
  globalThis.hasOutput = new Promise((resolve) => {
    Worker.prototype.postMessage = function post(message) {
      if (message.module) this.addEventListener('message', ({ data }) => (data.output || data.stopped) && resolve(data.stopped ?? true));
      postMessage.call(this, message.module ? { ...message, files: {} } : message);
    };
  });
}

test('a worker of the pool gets the files that it lacks through the engine @published', async ({ open }) => {
  test.skip(process.env.SLOTLAB_WORKER === 'no', 'there is no pool');
  const page = await open();
  const [engine] = page.workers();
  await engine.evaluate(greetWithoutFiles);
  await topic(page, 'what-if');
  expect(await engine.evaluate('hasOutput')).toBe(true);
});
