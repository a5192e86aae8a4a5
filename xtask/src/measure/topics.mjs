// Measures the topics and views: a list of 100,000 keys, a report, creating 100 nodes, and each view during their failover.

import { button, controlTab, speed, traffic, view } from '../../../tests/browser/learner.mjs';

export const VIEWS = ['Ring', 'Hosts', 'Slots', 'Beliefs', 'Sequence'];

/** @typedef {import('@playwright/test').Page} Page */

/**
 * @param {() => Promise<unknown>} action
 * @returns {Promise<number>} how long it takes, in seconds
 */
export async function seconds(action) {
  const began = performance.now();
  await action();
  return (performance.now() - began) / 1000;
}

/**
 * @param {Page} page
 * @param {string} address where the built page is served
 * @returns {Promise<number>} how long the builder takes, in seconds
 */
export async function createHundredNodes(page, address) {
  await page.goto(`${address}?topic=build&masters=50&replicas=1&hosts=10`);
  await page.getByRole('heading', { name: '100 nodes on 10 hosts' }).waitFor();
  return seconds(async () => {
    await button(page, 'Create cluster').click();
    await page.locator('.builder').waitFor({ state: 'detached', timeout: 300_000 });
  });
}

/**
 * @param {Page} page
 * @param {string} address where the built page is served
 * @param {(page: Page) => Promise<number[]>} frames gives the frames per second first
 * @returns {Promise<Record<string, number>>} the figures by their descriptions
 */
export async function topics(page, address, frames) {
  /** @param {string} name */
  const press = (name) => page.getByRole('button', { name, exact: true }).click();
  /** @type {Record<string, number>} */
  const figures = {};

  await page.goto(`${address}?topic=hash`);
  await press('Paste keys');
  const keys = Array.from({ length: 100_000 }, (_, nth) => `{user:${nth % 5000}}:order:${nth}`).join('\n');
  const file = { name: 'keys.txt', mimeType: 'text/plain', buffer: Buffer.from(keys) };
  figures['100,000 keys: distribution shown after, s'] = await seconds(async () => {
    await page.locator('.key-list input[type=file]').setInputFiles(file);
    await page.locator('.key-list .growth').waitFor();
  });

  await page.goto(`${address}?topic=build&masters=3&replicas=1&hosts=3`);
  await press('Create cluster');
  await page.locator('.builder').waitFor({ state: 'detached' });
  await controlTab(page, 'failures');
  const firstRow = await seconds(async () => {
    await press('What if…');
    await page.locator('.cases .result em:not(:empty)').first().waitFor();
  });
  const rest = await seconds(() => page.getByRole('heading', { name: /failure cases|cases tried/ }).waitFor());
  figures['What if, 6 nodes: first row after, s'] = firstRow;
  figures['What if, 6 nodes: all rows after, s'] = firstRow + rest;

  figures['100 nodes: created by the builder after, s'] = await createHundredNodes(page, address);
  await page.locator('.diagram-foot select').first().selectOption({ label: '7001' });
  await speed(page, '1×');
  await press('Power off host-1');
  await page.locator('.is-chapter, .is-diagnosis').waitFor();
  for (const name of VIEWS) {
    await view(page, name);
    [figures[`100 nodes losing a host, ${name}: frames a second`]] = await frames(page);
  }
  await page.close();
  return figures;
}

/**
 * The view Requests with 100 nodes and 5,000 keys, while an application writes.
 * @param {Page} page
 * @param {string} address where the built page is served
 * @param {(page: Page) => Promise<number[]>} frames gives the frames per second, and those with a new moment
 * @returns {Promise<Record<string, number>>} the figures by their descriptions
 */
export async function requests(page, address, frames) {
  /** @param {string} name */
  const press = (name) => page.getByRole('button', { name, exact: true }).first().click();
  page.setDefaultTimeout(300_000);
  await createHundredNodes(page, address);
  await view(page, 'Requests');
  await speed(page, '1×');
  const commands = 'for i in $(seq 5000); do echo "SET key:$i $i"; done';
  await page.locator('#cli').fill(`${commands} | docker compose exec -T redis-7001 redis-cli -c -p 7001 > /dev/null`);
  await page.locator('#cli').press('Enter');
  await page.getByRole('button', { name: 'SET key:5000 5000: done' }).waitFor();
  await traffic(page, 'Client settings');
  await page.getByRole('combobox', { name: 'Client library' }).selectOption({ label: 'Slotlab’s client' });
  await press('Close the application panel');
  await page.locator('.diagram-svg', { hasText: 'Cached map' }).waitFor();
  const [drawn, moments] = await frames(page);
  await press('Again');
  const [playing] = await frames(page);
  await page.close();
  return {
    'Requests, 100 nodes and 5,000 keys: frames a second': drawn,
    'Requests: those with a new moment': moments,
    'Requests: frames a second while hops play': playing,
  };
}
