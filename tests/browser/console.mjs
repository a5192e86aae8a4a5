// The console: the cursor is where one types, Ctrl-C ends what runs, and a long answer reads well.

import { expect } from '@playwright/test';
import { becomes, check, phone, screenshot, test } from './harness.mjs';
import { press, speed, toggleConsole } from './learner.mjs';

const prompt = '#cli';
const focused = (page) => page.evaluate(() => document.activeElement?.id);
const shown = (page) => page.locator('.panel-con').innerText();

async function say(page, line) {
  await page.locator(prompt).fill(line);
  await page.keyboard.press('Enter');
}

test('the console takes the focus and pasted text, and is resized', async ({ open }) => {
  const page = await open();

  await test.step('whatever is typed after a click into the console goes to the prompt', async () => {
    await page.locator('.prompt-row').click({ position: { x: 4, y: 4 } });
    check(await focused(page) === 'cli', 'a click beside the line does not put the cursor into it');
    await page.keyboard.type('set kakao world');
    check(await page.locator(prompt).inputValue() === 'set kakao world', 'letters went elsewhere');
    await page.keyboard.press('Enter');
    await page.waitForFunction(() => document.querySelector('.answer')?.innerText.includes('OK'));
    await page.keyboard.press('Escape');
    check(await focused(page) === 'stage', 'Esc does not lead to the stage');
    await page.keyboard.press('`');
    check(await focused(page) === 'cli', 'the backtick does not lead back');
  });

  await test.step('a long answer opens the panel, which can be made as high as one likes', async () => {
    await say(page, 'info');
    const panel = page.locator('.panel-con');
    await panel.waitFor();
    const height = async () => (await panel.boundingBox()).height;
    await page.locator('.splitter').press('Home');
    const before = await height();
    const edge = await page.locator('.splitter').boundingBox();
    await page.mouse.move(edge.x + 100, edge.y + 5);
    await page.mouse.down();
    await page.mouse.move(edge.x + 120, edge.y - 195, { steps: 5 });
    await page.mouse.up();
    check(await becomes(async () => Math.abs(await height() - before - 200) < 4), `dragged by 200: ${before} -> ${await height()}`);
    check(await page.evaluate(() => getSelection().isCollapsed), 'dragging selects text');
    await page.locator('.splitter').focus();
    await page.keyboard.press('End');
    check(await becomes(async () => await height() > 480), `the highest is ${await height()}`);
    const bottom = (await page.locator('.prompt-row').boundingBox());
    check(bottom.y + bottom.height <= 900.5, 'the prompt left the window');
  });

  await test.step('a cluster that is pasted into the prompt opens its dialog, and a command stays', async () => {
    const paste = (text) => page.locator('#cli').evaluate((field, pasted) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text', pasted);
      const inserts = field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      if (inserts) document.execCommand('insertText', false, pasted.replaceAll('\n', ' '));
    }, text);
    const id = (digit) => digit.repeat(40);
    const command = `cluster replicate ${id('a')}`;
    await page.locator('#first').waitFor({ state: 'detached' });
    await page.focus('#cli');
    await paste(command);
    await page.evaluate(() => new Promise((later) => { setTimeout(later); }));
    await paste([
      `${id('a')} 10.0.0.2:6379@16379 myself,master - 0 0 1 connected 0-16383`,
      `${id('b')} 10.0.0.3:6379@16379 slave ${id('a')} 0 0 1 connected`,
    ].join('\n'));
    await page.locator('.dialog', { hasText: 'CLUSTER NODES: 2 nodes' }).waitFor();
    check(await page.inputValue('#cli') === command, await page.inputValue('#cli'));
  });
});

test('Ctrl-C ends monitor, and the node answers again', async ({ open }) => {
  const page = await open();
  await say(page, 'monitor');
  await page.waitForFunction(() => document.querySelector('.answer')?.innerText.includes('OK'));
  await page.keyboard.press('Control+c');
  await say(page, 'ping');
  await page.waitForFunction(() => document.querySelector('.con').innerText.includes('PONG'));
});

test('a thousand lines scroll, and stay where one reads until one types again', async ({ open }) => {
  const page = await open({ reducedMotion: 'reduce' });
  for (let nth = 0; nth < 6; nth += 1) {
    await say(page, 'info everything');
  }
  await page.waitForFunction(() => document.querySelectorAll('.con .l').length > 1000);
  const body = page.locator('.con .body');
  await say(page, 'echo done');
  await body.getByText('"done"').waitFor();
  await body.evaluate((node) => { node.scrollTop = 400; });
  await page.locator('.to-end').waitFor();
  await page.locator('.to-end').click();
  await page.locator('.to-end').waitFor({ state: 'detached' });
  await say(page, 'monitor');
  await body.getByText('OK', { exact: true }).waitFor();
  // New lines may come before the scroll event.
  await body.evaluate((node) => {
    addEventListener('scroll', (event) => event.stopImmediatePropagation(), { capture: true });
    node.scrollTop = 400;
  });
  const count = () => page.locator('.con .l').count();
  const before = await count();
  await page.getByRole('button', { name: 'Add 300', exact: true }).click();
  await page.waitForFunction((before) => document.querySelectorAll('.con .l').length > before, before);
  check(await body.evaluate((node) => node.scrollTop) === 400, 'the reader was moved');
  await page.locator('.state', { hasText: '300 keys' }).waitFor();
  const heightError = await page.locator('.con .block').last().evaluate((block) => (
    block.getBoundingClientRect().bottom - block.lastElementChild.getBoundingClientRect().bottom
  ));
  check(Math.abs(heightError) < 2, `a jump to the end would miss it by ${heightError} px`);
  await page.locator('#cli').press('Control+c');
  await say(page, 'ping');
  await body.getByText('PONG', { exact: true }).waitFor();
  const rest = await body.evaluate((node) => node.scrollHeight - node.scrollTop - node.clientHeight);
  check(rest < 24, `the end is ${rest} px away`);
  check((await shown(page)).includes('PONG'), 'the end is not the end');
});

test('on a phone the letters are large enough not to zoom, and keys that are missing are there', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await toggleConsole(page);
  await page.locator(prompt).tap();
  const size = await page.locator(prompt).evaluate((node) => getComputedStyle(node).fontSize);
  check(parseFloat(size) >= 16, size);
  await page.locator('.touch-keys button').first().waitFor();
  await page.keyboard.type('getr');
  await page.locator('.touch-keys button').first().tap();
  check(await page.locator(prompt).inputValue() === 'getrange', 'Tab completes nothing');
  check(await focused(page) === 'cli', 'the key took the focus');
  await screenshot(page, 'console-phone');
  // They cover the button that plays.
  await page.locator('.touch-keys').getByRole('button', { name: /^Play/ }).tap();
  await page.locator('.touch-keys').getByRole('button', { name: /^Pause/ }).waitFor();
});

test('who asks for a key while time stands and its master is dead lets time run, and Enter asks again', async ({ open }) => {
  const page = await open({ realTime: true });
  await say(page, 'set score 42');
  await page.getByRole('button', { name: 'Kill 7001' }).click();
  await page.locator('.choice').waitFor();
  await page.locator('.transport .play').click();
  await speed(page, '5×');
  await say(page, 'get score');
  await page.getByRole('button', { name: 'Keep playing' }).click();
  await page.locator('.is-summary').waitFor({ timeout: 120_000 });
  await page.keyboard.press('Enter');
  await page.locator('.answer').getByText('"42"').waitFor();
});

test('past a node that is down one goes after the prompt, and nothing is asked again by itself', async ({ open }) => {
  const page = await open({ realTime: true });
  await say(page, 'set score 42');
  await page.waitForFunction(() => document.querySelector('.answer')?.innerText.includes('OK'));
  await page.locator('[data-node="7001"]').focus();
  await page.keyboard.press('Alt+k');
  await page.locator('.choice').waitFor();
  await page.locator(prompt).focus();
  await page.keyboard.press('Tab');
  while (!await page.evaluate(() => document.activeElement.closest('.choice') || document.activeElement === document.body)) {
    await page.keyboard.press('Tab');
  }
  check(await page.evaluate(() => !!document.activeElement.closest('.choice')), 'Tab does not lead from the prompt to the way on');
  await page.keyboard.press('Enter');
  await page.locator('.type', { hasText: '7002>' }).waitFor();
  check(await focused(page) === 'cli', 'the cursor is not in the prompt');
});

for (const viewport of [phone, { width: 650, height: 500 }]) {
  test(`a reply stays readable with the buttons for an unreachable node at ${viewport.width} px`, async ({ open }) => {
    for (const locale of ['en-US', 'ko-KR']) {
      const page = await open({ realTime: true, viewport, locale, pace: 'step' });
      await say(page, 'set score 42');
      await page.locator('.answer', { hasText: 'OK' }).waitFor();
      await press(page, '7001', 'i');
      await page.locator(prompt).focus();
      await expect(page.locator('.choice .btn')).toHaveCount(2);
      for (const part of await page.locator('.answer > div, .choice .btn, #cli').all()) await expect(part).toBeInViewport({ ratio: 0.99 });
      expect((await page.locator('.answer > div').boundingBox()).width, locale).toBeGreaterThan(160);
      expect(await page.locator('.prompt-row').evaluate((it) => it.scrollWidth - it.clientWidth), 'the overflow').toBe(0);
      await page.close();
    }
  });
}

test('on a phone every node is one tap away in the panel of nodes', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await page.locator('[data-node="7001"]').waitFor({ state: 'attached' });
  await page.locator('.to-more').tap();
  await page.getByRole('button', { name: 'Node details', exact: true }).tap();
  const nodes = page.locator('.nodes button');
  check(await nodes.count() === 6, `${await nodes.count()} nodes are listed`);
  await nodes.nth(3).tap();
  await page.locator('.insp h2', { hasText: '7004' }).waitFor();
  await page.getByRole('button', { name: 'All nodes' }).tap();
  check(await nodes.count() === 6, 'there is no way back to the others');
});
