// Solves each task of the course with its controls. No hint is opened and no command is typed.

import { expect as strictExpect } from '@playwright/test';
import { fastForward } from './clock.mjs';
import { patience } from './harness.mjs';
import { button, node, nodeIs, writePinned } from './learner.mjs';
import { outOfView } from './lesson-screen.mjs';

const expect = strictExpect.configure({ timeout: patience });

/** Types into a field. On a phone a keyboard takes half the height meanwhile. */
async function type(page, field, text) {
  const size = page.viewportSize();
  if (size.width > size.height) return field.fill(text);
  await field.focus();
  await page.setViewportSize({ ...size, height: size.height / 2 });
  await field.fill(text);
  await expect(field).toBeInViewport({ ratio: 0.99 });
  await expect.poll(() => outOfView(page, '.task-brief .prose'), `${page.url()}: the task above a keyboard`).toEqual([]);
  await page.setViewportSize(size);
}

async function submit(page, name, values = {}) {
  for (const [id, value] of Object.entries(values)) {
    const field = page.locator(`#input-${id}`);
    const isChoice = await field.evaluate((element) => element.tagName === 'SELECT');
    await (isChoice ? field.selectOption(value) : type(page, field, value));
  }
  await page.locator(`#submit-${name}`).click();
}

async function fromMenu(page, name, ...items) {
  await node(page, name).click();
  for (const item of items) await button(page, item).last().click();
}

async function fail(page, fault, target) {
  const kind = button(page, new RegExp(`^(${fault})$`));
  await button(page, /^(Fail a node|노드 장애)…$/).click();
  await button(page.locator('.fault-picker'), new RegExp(`^${target} `)).click();
  await kind.click();
  await kind.waitFor({ state: 'detached' });
}

const designItem = (page, name) => page.locator(`#design-${name}`);

/** By the name of the step. */
export const tasks = {
  'course-servers.fill': (page) => submit(page, 'add', { keys: 'cart:1..200' }),
  'course-servers.add-masters': (page) => submit(page, 'store', { masters: '4' }),
  'course-hashing.each-master': async (page) => {
    for (const name of ['a', 'b', 'c']) await submit(page, 'store', { name });
  },
  'course-hashing.tag': async (page) => {
    await submit(page, 'write');
    await expect(page.locator('#input-result')).toContainText('CROSSSLOT');
    await submit(page, 'write', { cart: '{ada}:cart', city: '{ada}:city' });
  },
  'challenge-checkout.solve': (page) => submit(page, 'rename', { carts: 'cart:{1..100}', orders: 'order:{1..100}' }),
  'course-hashing.hot-key': async (page) => {
    await submit(page, 'heat', { name: 'user:1' });
    await submit(page, 'move', { target: '7001' });
  },
  'course-slots.divide': (page) => submit(page, 'assign', { first: '8192', second: '4096', third: '4096' }),
  'course-slots.grow': async (page) => {
    await button(page, /^(Add a master|마스터 추가)/).click();
    await page.getByRole('button', { name: /^(Rebalance|리밸런)/ }).last().click();
  },
  'challenge-one-too-many.solve': (page) => fromMenu(page, 'node-2', /Drain and remove|슬롯을 옮기고 제거/),
  'course-redirects.stale-map': async (page) => {
    await submit(page, 'move', { slot: '10778', target: '7003' });
    await submit(page, 'write');
  },
  'course-migration.key-by-key': async (page) => {
    await submit(page, 'move');
    await submit(page, 'read');
    await submit(page, 'move', { name: '{user:1}:cart' });
    await submit(page, 'finish');
    await submit(page, 'read');
  },
  'course-replicas.pair': async (page) => {
    for (const host of [1, 2, 3]) await submit(page, 'pair', { replica: `host-${host}b`, master: `host-${host % 3 + 1}a` });
  },
  'challenge-bad-neighbours.solve': async (page) => {
    for (const [replica, master] of [[7006, 7001], [7004, 7003]]) {
      await designItem(page, replica).click();
      await designItem(page, master).click();
      await expect(designItem(page, replica)).toHaveAccessibleName(new RegExp(master));
    }
    await designItem(page, 'test').click();
  },
  'challenge-old-news.solve': async (page) => {
    await fail(page, 'Cut replication|복제 끊기', '7004');
    await submit(page, 'write');
    await submit(page, 'read', { reader: { index: 2 } });
  },
  'course-spare.migrate': async (page) => {
    await fromMenu(page, '7001', /^(Add a replica|레플리카 추가)/);
    // If a node dies while the new one joins, add-node never ends.
    await fastForward(page, () => nodeIs(page, '7007', 'replica'));
    await fromMenu(page, '7005', /^(Kill|강제 종료)/);
  },
  'course-failover.timeout': async (page) => {
    await submit(page, 'kill', { seconds: '3' });
    // The button goes once the task is solved, so finding and pressing it are one step.
    await expect.poll(() => page.evaluate(() => {
      document.querySelector('.is-working .step-event .main-action')?.click();
      return Boolean(document.querySelector('.is-solved'));
    })).toBe(true);
  },
  'course-failover.rank': (page) => submit(page, 'kill', { replica: '7005', writes: '3' }),
  'challenge-no-majority.solve': async (page) => {
    for (const name of ['7004', '7005']) await fromMenu(page, name, /Promote…|승격…/, /Without a vote|투표 없이 승격/);
  },
  'challenge-broken-promise.solve': async (page) => {
    await fromMenu(page, '7001', /^(Cut off|격리)/);
    await writePinned(page, 'paid');
    // The write is lost once 7004 has taken over.
    await fastForward(page, () => page.locator('#checks .holds').first().waitFor({ state: 'attached' }));
    await button(page, /Restore all|모두 복구/).click();
  },
  'course-writes.remedies': (page) => submit(page, 'cut', { copies: '1', connected: '1' }),
  'challenge-bad-day.solve': async (page) => {
    for (const [nth, host] of [0, 1, 2, 1, 2, 0, 2].entries()) {
      await designItem(page, nth < 3 ? 'master' : 'replica').click();
      await page.locator(`[data-host="${host}"] .design-drop`).click();
      await designItem(page, 7001 + nth).waitFor();
    }
    await designItem(page, 'test').click();
  },
  'challenge-bad-day.break': async (page) => {
    // This leaves one master, however far the first failover has got.
    for (const name of ['7003', '7001']) await fail(page, 'Power off the host|호스트 전원.*', name);
  },
};
