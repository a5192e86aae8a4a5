// Text that is typed outside the prompt starts a command. Shortcuts need Alt, and work on any keyboard layout.

import { expect } from '@playwright/test';
import { test } from './harness.mjs';
import { node, nodeIs, ready, say } from './learner.mjs';

const keyDown = (target, init) => target.dispatchEvent('keydown', { bubbles: true, cancelable: true, ...init });

test('a command that is typed on a node, in its menu or on the stage reaches the prompt whole', async ({ open }) => {
  const page = await open({ path: '?keys=user:1..30' });
  await ready(page);
  const places = [() => node(page, '7002').click(), () => node(page, '7002').focus(), () => page.locator('#stage').focus()];
  for (const [nth, line] of ['keys *', 'KEYS *', 'lpush l 1', 'ping', 'info', 'role'].entries()) {
    await places[nth % places.length]();
    await page.keyboard.type(line);
    await expect(page.locator('#cli')).toHaveValue(line);
    await page.locator('#cli').fill('');
    for (const key of ['Escape', 'Escape']) await page.keyboard.press(key);
  }
  await page.locator('#stage').press('[');
  await expect(page.locator('.state')).toContainText('Cluster ok');
  await expect(page.locator('.node.off, .has-files')).toHaveCount(0);
});

test('Ctrl-C and Alt-K work with Korean, Cyrillic and Mac characters', async ({ open }) => {
  const page = await open();
  for (const key of ['ㅊ', 'с']) {
    await say(page, 'monitor');
    await keyDown(page.locator('#cli'), { key, code: 'KeyC', ctrlKey: true });
    await say(page, `redis-cli -p 7001 echo after-${key.codePointAt(0)}`, `"after-${key.codePointAt(0)}"`);
  }
  for (const [name, key] of [['7004', 'ㅏ'], ['7005', 'л'], ['7006', '˚']]) {
    await node(page, name).focus();
    await keyDown(node(page, name), { key, code: 'KeyK', altKey: true });
    await nodeIs(page, name, 'off');
  }
});
