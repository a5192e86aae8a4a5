// Solves each task of the course with its controls. No hint is opened.

import { expect as strictExpect } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { patience } from './harness.mjs';
import { button, controlTab, node, nodeIs, readPinned, writePinned } from './learner.mjs';
import { outOfView } from './lesson-screen.mjs';
import { expectRoom } from './room.mjs';

const expect = strictExpect.configure({ timeout: patience });

/** Types into a field. On a phone a keyboard takes half the height meanwhile. */
async function type(page, field, text) {
  const size = page.viewportSize();
  if (size.width > size.height) return field.fill(text);
  await field.focus();
  await page.setViewportSize({ ...size, height: size.height / 2 });
  await field.fill(text);
  await expect(field).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => outOfView(page, '.mistake p, .class:not(:has(.mistake p)) .task-brief .prose'), `${page.url()}: the task above a keyboard`).toEqual([]);
  await page.setViewportSize(size);
}

export async function submit(page, name, values = {}) {
  for (const [id, value] of Object.entries(values)) {
    const field = page.locator(`#input-${id}`);
    const isChoice = await field.evaluate((element) => element.tagName === 'SELECT');
    await (isChoice ? field.selectOption(value) : type(page, field, value));
  }
  await page.locator(`#submit-${name}`).click();
}

export async function fromMenu(page, name, ...items) {
  await node(page, name).click();
  for (const item of items) await button(page, item).last().click();
}

export async function fail(page, fault, target) {
  const kind = button(page, new RegExp(`^(${fault})$`));
  await button(page, /^(Fail a node|노드 장애)…$/).click();
  await button(page.locator('.fault-picker'), new RegExp(`^${target} `)).click();
  await kind.click();
  await kind.waitFor({ state: 'detached' });
}

export const designItem = (page, name) => page.locator(`#design-${name}`);
const CUT_REPLICATION = /^(Cut replication|복제 끊기)/;
const KILL = /^(Kill|강제 종료)/;

/** Waits until this many of the step's goals are reached. */
function reach(page, goals) {
  return fastForward(page, () => expect(page.locator('#checks .holds')).toHaveCount(goals, { timeout: 3 * patience }));
}

/** Copies a command from the step's text to the prompt, and runs it. */
async function tapCommand(page, line, reply) {
  await page.locator('.task-brief code.command', { hasText: line }).click();
  await expect(page.locator('#cli')).toHaveValue(`${line} `);
  await page.locator('#cli').press('Enter');
  await expect(page.locator('.answer')).toContainText(reply);
}

async function addMaster(page) {
  await button(page, /^(Add a master|마스터 추가)/).click();
}

async function rebalance(page) {
  await page.getByRole('button', { name: /^(Rebalance|리밸런)/ }).last().click();
}

async function chooseTraffic(page, item) {
  await page.locator('.traffic-menu > :first-child').click();
  await button(page.locator('.traffic-menu'), item).click();
}

/** Drags the boundary after a master to this share of the ring. */
async function dragBoundary(page, master, share) {
  const grip = await page.getByRole('slider', { name: new RegExp(`${master}\\D+${master + 1}`) }).boundingBox();
  const ring = await page.locator('.stage-svg .band').first().boundingBox();
  const [x, y] = [grip.x + grip.width / 2, grip.y + grip.height / 2];
  const center = [ring.x + ring.width / 2, ring.y + ring.height / 2];
  const [radius, angle] = [Math.hypot(x - center[0], y - center[1]), 2 * Math.PI * share];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(center[0] + radius * Math.sin(angle), center[1] - radius * Math.cos(angle), { steps: 8 });
  await page.mouse.up();
}

async function payWhileCutOff(page) {
  await fromMenu(page, '7001', /^(Cut off|격리)/);
  await page.locator('#step-play').waitFor();
  await writePinned(page, 'paid');
  await reach(page, 1);
  await page.locator('#step-play').click();
}

/** Adds a node to each of these hosts of a design. Ports up to 7003 are masters. */
export async function addNodes(page, firstPort, hosts) {
  for (const [nth, host] of hosts.entries()) {
    await designItem(page, firstPort + nth <= 7003 ? 'master' : 'replica').click();
    await page.locator(`[data-host="${host}"] .design-drop`).click();
    await designItem(page, firstPort + nth).waitFor();
  }
}

/** By the name of the step. */
export const tasks = {
  'shop-servers.store-all': async (page) => {
    await page.locator('#add-keys + button').click();
    await fastForward(page, () => expect(page.locator('.step-event')).toContainText(/OOM|memory|메모리/));
    await controlTab(page, 'nodes');
    await addMaster(page);
    await addMaster(page);
    await rebalance(page);
    await fastForward(page, () => expect(page.locator('.step-event')).toContainText(/Rebalanced|moved|옮겼|마쳤/, { timeout: 5 * patience }));
    await controlTab(page, 'keys');
    await page.locator('#add-keys + button').click();
  },
  'shop-hashing.each-master': async (page) => {
    await tapCommand(page, 'set order:pen paid', 'OK');
    await tapCommand(page, 'get order:pen', '"paid"');
    for (const product of ['hat', 'book']) {
      await page.locator('#cli').fill(`set order:${product} paid`);
      await page.locator('#cli').press('Enter');
      await expect(page.locator('.stage')).toContainText(`order:${product}`);
    }
  },
  'shop-hashing.tag': async (page) => {
    await submit(page, 'write', { receipt: 'order:{pen}:receipt', address: 'order:{pen}:address' });
    await expect(page.locator('#input-result')).toContainText('CROSSSLOT');
    await page.locator('.mistake p').waitFor();
    await expect.poll(() => outOfView(page, '.input-controls input'), 'the fields below a mistake').toEqual([]);
    await submit(page, 'write', { receipt: '{order:pen}:receipt', address: '{order:pen}:address' });
  },
  'shop-hashing.checkout': (page) => submit(page, 'rename', { carts: 'cart:{1..100}', orders: 'order:{1..100}' }),
  'shop-slots.divide': async (page) => {
    await dragBoundary(page, 7002, 0.75);
    await fastForward(page, () => expect(page.locator('.step-event')).toContainText(/moved|옮겼/i, { timeout: 5 * patience }));
    await dragBoundary(page, 7001, 0.5);
  },
  'shop-slots.grow': async (page) => {
    await addMaster(page);
    await rebalance(page);
  },
  'shop-slots.one-too-many': (page) => fromMenu(page, '7004', /Drain and remove|슬롯을 옮기고 제거/),
  'shop-redirects.slot-map': async (page) => {
    await tapCommand(page, 'set order:hat paid', 'OK');
    await tapCommand(page, 'get order:hat', '"paid"');
    await reach(page, 1);
    await page.locator('.before .do button').click();
  },
  'shop-placement.bad-neighbours': async (page) => {
    for (const [replica, master] of [[7006, 7001], [7004, 7003]]) {
      await designItem(page, replica).click();
      await designItem(page, master).click();
      await expect(designItem(page, replica)).toHaveAccessibleName(new RegExp(master));
    }
    await designItem(page, 'test').click();
  },
  'shop-replicas.old-news': async (page) => {
    await fromMenu(page, '7004', CUT_REPLICATION);
    await writePinned(page, 'paid');
    await readPinned(page, '7004');
  },
  'shop-failover.timeout': async (page) => {
    await fromMenu(page, '7002', KILL);
    await page.locator('.step-event.is-running').waitFor();
    await expectRoom(page, 'during a failover');
    await fastForward(page, () => page.locator('.mistake p').waitFor({ timeout: 3 * patience }));
    await expect(page.locator('#input-seconds')).toHaveValue('15');
    await expectRoom(page, 'after a mistake');
    await submit(page, 'kill', { seconds: '3' });
  },
  'shop-failover.no-majority': async (page) => {
    for (const name of ['7004', '7005']) await fromMenu(page, name, /Promote…|승격…/, /Without a vote|투표 없이 승격/);
  },
  'shop-writes.broken-promise': async (page) => {
    await payWhileCutOff(page);
    await fastForward(page, () => nodeIs(page, '7004', 'master'));
    await button(page, /Restore all|모두 복구/).click();
    await fastForward(page, () => nodeIs(page, '7001', 'replica'));
    await readPinned(page);
  },
  'shop-writes.defaults': async (page) => {
    await fail(page, 'Kill|강제 종료', '7002');
    await reach(page, 1);
    await controlTab(page, 'keys');
    await chooseTraffic(page, /Topology refresh|토폴로지 갱신/);
  },
  'shop-design.bad-day': async (page) => {
    await addNodes(page, 7001, [0, 1, 2, 1, 2, 0]);
    await designItem(page, 'test').click();
  },
  'shop-design.break': async (page) => {
    for (const name of ['7003', '7001']) await fail(page, 'Kill|강제 종료', name);
    await page.locator('#step-play').click();
  },
};
