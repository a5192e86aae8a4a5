// What can be done on the stage and on the timeline: nodes, packets, lines through the network, forks.

import { expect } from '@playwright/test';
import { check, laptop, phone, screenshot, test } from './harness.mjs';
import { button, clock, controlTab, details, inFocus, node, nodeIs, playButton, press, ready, speed, tab } from './learner.mjs';

test.use({ realTime: true });

const card = (page) => page.locator('.stage .menu');

test('the menu of a node is opened by keyboard and by pointer', async ({ open }) => {
  const page = await open();
  await ready(page);

  await test.step('the card of a node opens by keyboard, stops time and gives it and the focus back', async () => {
    await page.locator('.transport .play').click();
    await node(page, '7002').focus();
    await page.getByRole('tooltip').waitFor();
    await page.keyboard.press('Shift+F10');
    await card(page).waitFor();
    const before = await clock(page);
    await page.keyboard.press('ArrowDown');
    check(await inFocus(card(page).locator('button').first()), 'the first button has no focus');
    await screenshot(page, 'stage-card-1440x900');
    check(await clock(page) === before, 'time runs under an open card');
    await page.keyboard.press('Escape');
    await card(page).waitFor({ state: 'detached' });
    check(await inFocus(node(page, '7002')), 'the focus is not back on the node');
    await page.waitForFunction((then) => document.querySelector('.clock b').textContent !== then, before);
  });

  await test.step('whoever clicks a master and kills it has killed that master, also after a second click', async () => {
    for (const _ of [1, 2]) {
      await node(page, '7001').click();
      await card(page).getByRole('heading', { name: '7001' }).waitFor();
    }
    await card(page).getByRole('button', { name: /^Kill/ }).first().click();
    await nodeIs(page, '7001', 'off');
    check(await page.locator('[data-node].off').count() === 1, 'another one died as well');
  });
});

test('a kill by the steps closes the card of the node, and time goes on', async ({ open }) => {
  const page = await open();
  await ready(page);
  await button(page, 'Add 300 keys').last().click();
  await button(page, 'Kill 7001').waitFor();
  await node(page, '7001').click();
  await card(page).waitFor();
  await button(page, 'Kill 7001').click();
  await card(page).waitFor({ state: 'detached' });
  await page.locator('.is-chapter').getByText('suspects 7001').waitFor();
});

test('who types a command after a kill, or with a card open, types it at the prompt', async ({ open }) => {
  const page = await open();
  await ready(page);
  for (const [kills, word] of [[false, 'kirk'], [true, 'kirkuk']]) {
    await node(page, '7002').click();
    await card(page).waitFor();
    if (kills) await card(page).getByRole('button', { name: /^Kill/ }).first().click();
    await page.keyboard.type(`echo ${word}\n`);
    await page.locator('.answer').getByText(`"${word}"`).waitFor();
    await card(page).waitFor({ state: 'detached' });
    check(await page.locator('[data-node].off').count() === Number(kills), 'a letter was taken for a key of the node');
  }
});

test('an isolated node loses packets with a cross, and the page goes on', async ({ open }) => {
  // Where nothing may move, packets are elements all the time.
  const page = await open({ reducedMotion: 'reduce' });
  await ready(page);
  await press(page, '7001', 'i');
  await page.locator('.ghost .cross').first().waitFor({ state: 'attached' });
  await screenshot(page, 'stage-isolated-1440x900');
  await speed(page, '5×');
  await nodeIs(page, '7004', 'master');
});

test('a line drawn around two nodes parts them from the others, and one press heals it at any time', async ({ open }) => {
  const page = await open();
  await ready(page);
  await controlTab(page, 'failures');
  await button(page, 'Cut network…').click();
  const at = async (name) => {
    const { x, y, width, height } = await node(page, name).locator('.disc').boundingBox();
    return { x: x + width / 2, y: y + height / 2 };
  };
  const [inner, outer] = [await at('7003'), await at('7006')];
  const [left, right] = [Math.min(inner.x, outer.x) - 60, Math.max(inner.x, outer.x) + 60];
  const [top, bottom] = [Math.min(inner.y, outer.y) - 60, Math.max(inner.y, outer.y) + 60];
  await page.mouse.move(left, top);
  await page.mouse.down();
  for (const [x, y] of [[right, top], [right, bottom], [left, bottom], [left, top]]) {
    await page.mouse.move(x, y, { steps: 8 });
  }
  await page.mouse.up();
  check(await page.evaluate(() => getSelection().isCollapsed), 'drawing selects text');
  await screenshot(page, 'stage-line-1440x900');
  await page.locator('.is-editor .main-action').click();
  for (const name of ['7003', '7006']) await nodeIs(page, name, 'cutoff');
  check(await page.locator('[data-node].cutoff').count() === 2, 'others are cut off as well');
  await screenshot(page, 'stage-parted-1440x900');
  await button(page, 'Restore all').click();
  await page.locator('.cutoff').first().waitFor({ state: 'detached' });
});

test('a line is drawn by keyboard, too: L leads to a node, arrows to others, Space marks, Enter cuts', async ({ open }) => {
  const page = await open();
  await ready(page);
  await page.locator('.explained', { has: page.locator('.arc') }).first().focus();
  await page.keyboard.press('Alt+l');
  const focused = page.locator('[data-node]:focus');
  const first = await focused.getAttribute('data-node');
  check(await page.locator('.explained[tabindex]').count() === 0, 'the focus can still reach what the line is drawn across');
  await page.keyboard.press('Space');
  await page.locator('.partition .who').filter({ hasText: first }).waitFor();
  await page.keyboard.press('ArrowRight');
  const second = await focused.getAttribute('data-node');
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  for (const name of [first, second]) await nodeIs(page, name, 'cutoff');
  await button(page, 'Restore all').click();
  await page.locator('.cutoff').first().waitFor({ state: 'detached' });
});

test('acting in the past leaves the old run below, and one can go back to it', async ({ open }) => {
  const page = await open();
  await ready(page);
  await press(page, '7003', 'k');
  await page.locator('.is-chapter').waitFor();
  await page.locator('.transport .play').click();
  await page.keyboard.press('Home');
  await press(page, '7002', 'p');
  await page.locator('.fork').waitFor({ state: 'attached' });
  await page.getByRole('button', { name: /^Run 2: choose/ }).waitFor();
  await screenshot(page, 'stage-fork-1440x900');
  await page.locator('.fork').focus();
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^Run 1: choose/ }).waitFor();
  await page.keyboard.press('Alt+b');
  await page.getByRole('button', { name: /^Run 2: choose/ }).waitFor();
});

test('while time stands still the focus reaches a packet, which says what it is and can be lost', async ({ open }) => {
  const page = await open();
  await ready(page);
  await press(page, '7001', 'k');
  await page.locator('.is-chapter').waitFor();
  await page.locator('.transport .play').click();
  for (let step = 0; step < 3; step += 1) await page.locator('.transport .next').click();
  await page.getByRole('heading', { name: '7004 asks for votes' }).waitFor();
  const packet = page.locator('.flight.resting').first();
  await packet.focus();
  const tip = await page.getByRole('tooltip').textContent();
  check(tip.includes(await packet.getAttribute('aria-label')), `the tip says ${tip}`);
  await page.keyboard.press('Enter');
  await page.locator('.menu.packet button').first().waitFor();
  await screenshot(page, 'stage-packet-1440x900');
});

test('the client, the arcs and the log answer the pointer', async ({ open }) => {
  const page = await open();
  await ready(page);

  await test.step('the client opens redis-cli; arcs and ways say what they are; dragging selects no text', async () => {
    await page.keyboard.press('Escape');
    await page.locator('.client').click();
    check(await inFocus(page.locator('#cli')), 'the cursor is not in the prompt');
    const at = await page.locator('.arc').first().evaluate((arc) => {
      const { x, y } = arc.getPointAtLength(arc.getTotalLength() / 4);
      const { left, top } = arc.ownerSVGElement.getBoundingClientRect();
      return { x: left + x, y: top + y };
    });
    await page.mouse.move(at.x, at.y);
    await page.getByRole('tooltip').filter({ hasText: /slots/i }).waitFor();
    const { x, y } = await node(page, '7003').boundingBox();
    await page.mouse.move(x + 20, y + 20);
    await page.mouse.down();
    await page.mouse.move(x + 300, y + 200, { steps: 6 });
    await page.mouse.up();
    check(await page.evaluate(() => getSelection().isCollapsed), 'dragging a node selects text');
    await page.keyboard.press('Escape');
  });

  await test.step('a line of the log leads to its moment, and time stands still there', async () => {
    await page.locator('.transport .play').click();
    await tab(page, 'Log');
    await page.locator('.panel-con button.row').first().click();
    const moment = await clock(page);
    await page.locator('.transport .play[aria-label^="Play"]').waitFor();
    check(await clock(page) === moment, 'time went on');
  });
});

test('the wheel and the lens zoom the timeline; a click on it goes to that moment and stays', async ({ open }) => {
  const page = await open();
  await ready(page);
  await press(page, '7001', 'k');
  await page.locator('.is-chapter').waitFor();
  const ticks = () => page.locator('.track .tick').allTextContents();
  const before = (await ticks()).join();
  await page.locator('.track').hover();
  await page.mouse.wheel(0, -400);
  await page.waitForFunction((before) => [...document.querySelectorAll('.track .tick')]
    .map((tick) => tick.textContent).join() !== before, before);
  await page.locator('.track').click({ position: { x: 5, y: 36 } });
  await page.locator('.transport .play[aria-label^="Play"]').waitFor();
});

test('on a phone everything is reachable: speed, play, files with Boot, labs, sharing; and Tab stays inside', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await ready(page);
  await playButton(page).tap({ trial: true });
  await page.locator('.to-timeline').tap();
  await page.locator('.speed > button').tap();
  await page.getByRole('menuitemradio', { name: '0.1×' }).tap();
  const more = page.locator('.to-more');
  await more.tap();
  await page.getByRole('dialog', { name: 'More' }).waitFor();
  await screenshot(page, 'stage-more-390x844');
  await page.locator('.all-speeds select').selectOption({ label: '0.5×' });
  await page.locator('.speed > button', { hasText: '0.5×' }).waitFor();
  const inside = () => page.evaluate(() => document.activeElement.closest('[aria-modal=true]') !== null);
  for (const key of [...Array(9).fill('Tab'), 'Shift+Tab']) {
    await page.keyboard.press(key);
    check(await inside(), `${key} left the dialog`);
  }
  await button(page, 'Share').tap();
  await page.getByRole('dialog', { name: 'Share this moment' }).waitFor();
  await page.keyboard.press('Escape');
  check(await inFocus(more), 'the focus did not come back');
  await more.tap();
  await button(page, 'Files').tap();
  await page.locator('#boot').scrollIntoViewIfNeeded();
  await page.locator('#boot').tap({ trial: true });
  await page.locator('.remarks').tap({ trial: true });
  await screenshot(page, 'stage-files-390x844');
  await page.locator('#labs').tap();
  await page.getByRole('button', { name: /Three hosts/ }).tap({ trial: true });
});

test('a long press opens the card of a node without a contextmenu event, and its click is dropped', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await ready(page);
  // Events as Safari on iOS sends them: a real touch would make Chromium fire `contextmenu`.
  const finger = (name, type, clientX = 0) => node(page, name).dispatchEvent(type, { pointerType: 'touch', isPrimary: true, clientX });
  await finger('7002', 'pointerdown');
  await finger('7002', 'pointermove', 3);
  await card(page).filter({ hasText: '7002' }).waitFor();
  const isDropped = await node(page, '7002').evaluate((node) => {
    node.dispatchEvent(new PointerEvent('pointerup', { bubbles: true }));
    return !node.dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }));
  });
  check(isDropped, 'the release counts as a tap');
  await page.keyboard.press('Escape');
  await card(page).waitFor({ state: 'detached' });
  await node(page, '7001').tap();
  await card(page).filter({ hasText: '7001' }).waitFor();
});

test('Show commands previews the hovered or focused button, and gives the prompt back', async ({ open }) => {
  const page = await open({ viewport: laptop });
  await ready(page);
  const preview = page.locator('.prompt-row .command-preview');
  await node(page, '7002').click();
  await button(page, 'Add a replica').hover();
  await expect(preview).toHaveCount(0);
  await button(page, 'Show commands').click();
  await button(page, 'Add a replica').hover();
  await expect(preview).toContainText('--cluster add-node');
  await button(page, 'Freeze').focus();
  await expect(preview).toContainText('-STOP');
  await preview.getByRole('button', { name: 'Copy' }).click({ trial: true });
  await controlTab(page, 'nodes');
  await button(page, 'Add a master').hover();
  await expect(preview).toContainText('--cluster add-node');
  await page.locator('#cli').focus();
  await expect(preview).toHaveCount(0);
});

test('by touch a command is previewed before it runs, and a disabled button gives its reason', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await ready(page);
  await node(page, '7002').tap();
  await button(page, 'Show commands').tap();
  await button(page, 'Freeze').tap();
  await expect(card(page).locator('code')).toContainText('-STOP');
  await expect(page.locator('[data-node].paused')).toHaveCount(0);
  await button(page, 'Freeze').tap();
  await nodeIs(page, '7002', 'paused');
  await controlTab(page, 'nodes');
  await button(page, 'Rebalance').tap({ force: true });
  const reason = await button(page, 'Rebalance').getAttribute('aria-description');
  await expect.poll(() => button(page, 'Rebalance').evaluate((it) => getComputedStyle(it, '::after').content)).toContain(reason);
});

test('the whole menu of every node is in the window', async ({ open }) => {
  for (const viewport of [laptop, phone]) {
    const page = await open({ viewport, hasTouch: true });
    await ready(page);
    for (const name of ['7001', '7002', '7003', '7004', '7005', '7006']) {
      await node(page, name).tap();
      await expect(button(page, 'Show commands')).toBeInViewport({ ratio: 0.99 });
      if (name >= '7004') await button(page, 'Promote…').tap();
      await expect(card(page)).toBeInViewport({ ratio: 0.99 });
      await page.keyboard.press('Escape');
      await card(page).waitFor({ state: 'detached' });
    }
  }
});

test('a double click does not press the button that takes the place of the first', async ({ open }) => {
  const page = await open();
  await ready(page);
  for (const name of ['7004', '7005', '7006']) await press(page, name, 'p');
  await controlTab(page, 'failures');
  await details(page);
  await button(page, 'Resume 7004').click();
  await button(page, 'Resume 7004').waitFor({ state: 'detached' });
  await details(page);
  await button(page, 'Resume 7005').dispatchEvent('click', { detail: 2 });
  await button(page, 'Resume 7006').click();
  await details(page);
  await expect(page.locator('.active-faults li > span')).toHaveText(['7005 is frozen']);
});
