// Nothing of one's own is lost: reload, Back, a browser that keeps nothing, one that is full, dropped files.

import { check, phone, test } from './harness.mjs';

test.use({ realTime: true });

const minute = { timeout: 60_000 };
const node = (page, name) => page.locator(`[data-node="${name}"]`);
const clock = async (page) => page.getByRole('timer').locator('b').first().textContent();
const lab = (page) => page.locator('#labs');

async function ready(page) {
  await node(page, '7001').waitFor({ state: 'attached', ...minute });
}

/** Kills 7001 by keyboard. */
async function kill(page) {
  await node(page, '7001').focus();
  await page.keyboard.press('Alt+k');
  await page.locator('[data-node="7001"].off').waitFor(minute);
}

test('a reload comes back to the same moment of the same run', async ({ open }) => {
  const page = await open();
  await ready(page);
  check(await clock(page) === '0.000 s', `the clock shows ${await clock(page)}`);
  await kill(page);
  await page.waitForFunction(() => 1 < parseFloat(document.querySelector('.clock b').textContent));
  await page.keyboard.press('Space');
  await page.locator('.transport .play[aria-label^="Play"]').waitFor();
  const before = await clock(page);
  await page.reload();
  await page.locator('[data-node="7001"]:is(.off, .fail)').waitFor({ state: 'attached', ...minute });
  check(await clock(page) === before, `${await clock(page)} is not ${before}`);
});

test('who leaves while the page is slow loses no moment that was shown', async ({ open }) => {
  const page = await open();
  await ready(page);
  await kill(page);
  await page.waitForFunction(() => 1 < parseFloat(document.querySelector('.clock b').textContent));
  const slow = await page.context().newCDPSession(page);
  await slow.send('Emulation.setCPUThrottlingRate', { rate: 10 });
  await page.waitForTimeout(4000);
  const before = await clock(page);
  await page.reload({ waitUntil: 'commit' });
  await slow.send('Emulation.setCPUThrottlingRate', { rate: 1 });
  // By then the other masters may have marked the node as failed.
  await page.locator('body:not(:has(#first, [data-awaits])) [data-node="7001"]:is(.off, .fail)').waitFor({ state: 'attached' });
  const after = await clock(page);
  // The clock goes on between the look and the reload.
  check(parseFloat(before) <= parseFloat(after), `the clock went back from ${before} to ${after}`);
});

test('a reload keeps the other runs of the timeline, and what can be undone', async ({ open }) => {
  const page = await open();
  await ready(page);
  await kill(page);
  await page.waitForFunction(() => 2 < parseFloat(document.querySelector('.clock b').textContent));
  await page.keyboard.press('Space');
  await page.keyboard.press('Home');
  await node(page, '7002').focus();
  await page.keyboard.press('Alt+k');
  const off = (name, state) => page.locator(`[data-node="${name}"].off`).waitFor({ state, ...minute });
  await off('7002', 'attached');
  const run = page.getByRole('button', { name: /^Run 2: choose/ });
  await run.waitFor(minute);
  await page.reload();
  await run.waitFor(minute);
  await off('7002', 'attached');
  await page.keyboard.press('Control+z');
  await off('7002', 'detached');
  await page.keyboard.press('Control+Shift+z');
  await off('7002', 'attached');
  await node(page, '7002').focus();
  await page.keyboard.press('Alt+b');
  await page.getByRole('button', { name: /^Run 1: choose/ }).waitFor(minute);
  await off('7002', 'detached');
});

for (const [name, options] of Object.entries({
  'a window': {},
  'a phone': { viewport: phone, hasTouch: true, isMobile: true },
})) {
  test(`in ${name} the editor has room, indents, and can be left`, async ({ open }) => {
    const page = await open(options);
    await ready(page);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Alt+[');
    const editor = page.locator('.ed textarea');
    await editor.waitFor(minute);
    const { height } = await page.locator('.ed').boundingBox();
    const room = (await page.locator('.rail').boundingBox()).height;
    check(room * 0.45 < height, `the editor has ${height} of ${room} pixels`);
    const before = await editor.inputValue();
    await editor.fill('services:');
    await page.keyboard.press('End');
    for (const key of ['Enter', 'a', ':', 'Enter', 'Shift+Tab', 'b', ':', 'Tab']) {
      await page.keyboard.press(key);
    }
    const wanted = 'services:\n  a:\n  b:  ';
    check(await editor.inputValue() === wanted, JSON.stringify(await editor.inputValue()));
    for (let n = 0; n < 20 && await editor.inputValue() !== before; n += 1) {
      await page.keyboard.press('Control+z');
    }
    check(await editor.inputValue() === before, 'the browser has no undo of it');
    await page.keyboard.press('Escape');
    check(await page.evaluate(() => document.activeElement.id) === 'remarks', 'Esc does not leave it');
    await page.keyboard.press('Enter');
    await page.locator('.remarks[open]').waitFor(minute);
  });
}

test('Back and Forward go from lab to lab', async ({ open }) => {
  const page = await open();
  await ready(page);
  const first = await lab(page).textContent();
  await lab(page).click();
  await page.getByRole('button', { name: /Three hosts/ }).click();
  await page.waitForFunction((first) => document.querySelector('#labs').textContent !== first, first);
  await page.goBack();
  await page.waitForFunction((first) => document.querySelector('#labs').textContent === first, first);
  await page.goForward();
  await page.waitForFunction((first) => document.querySelector('#labs').textContent !== first, first);
});

for (const [name, forbid] of Object.entries({
  'throws where it is looked at': () => {
    for (const storage of ['localStorage', 'sessionStorage']) {
      Object.defineProperty(window, storage, { get() { throw new DOMException('no', 'SecurityError'); } });
    }
  },
  'is full': () => {
    Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError'); };
  },
})) {
  test(`a storage that ${name} is told of once, and all works`, async ({ open }) => {
    const page = await open({ init: forbid });
    await ready(page);
    await kill(page);
    const told = page.locator('[role=alert]', { hasText: 'Export everything' });
    await told.waitFor(minute);
    await told.getByRole('button').click();
    await page.keyboard.press('Control+z');
    await page.locator('[data-node="7001"].off').waitFor({ state: 'detached', ...minute });
    check(await told.count() === 0, 'it is said again');
  });
}

test('a dropped compose file is a project, and the lab before is still there', async ({ open }) => {
  const page = await open();
  await ready(page);
  await kill(page);
  await page.evaluate(() => {
    const carried = new DataTransfer();
    const text = 'services:\n  mine: {image: "redis:7.0", command: redis-server}\n';
    carried.items.add(new File([text], 'docker-compose.yml'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer: carried, bubbles: true, cancelable: true }));
  });
  await page.waitForFunction(() => document.querySelectorAll('[data-node]').length === 1);
  await lab(page).click();
  await page.locator('.labs-list .lab', { hasText: '1 action' }).click();
  await page.locator('[data-node="7001"]:is(.off, .fail)').waitFor({ state: 'attached', ...minute });
});

const NODES = `127.0.0.1:7001> cluster nodes
07c37dfeb235213a872192d90877d0cd55635b91 10.0.1.5:7001@17001 myself,master - 0 0 1 connected 0-8191 [8191->-67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1]
67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 10.0.1.6:7002@17002 master - 0 1426238316232 2 connected 8192-16383
e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca 10.0.1.7:7003@17003 slave,fail 67ed2db8d677e59ec4a4cefb06858cf2a1a89fa1 1 1 2 disconnected
`;

test('a cluster that is pasted opens as a lab of one\'s own', async ({ open }) => {
  const page = await open({ viewport: phone, hasTouch: true, isMobile: true });
  await ready(page);
  await lab(page).click();
  await page.getByRole('button', { name: /^Paste a cluster/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Paste a cluster' });
  await dialog.getByRole('textbox').fill(NODES);
  await dialog.getByText('3 nodes, 2 masters. Failed: 7003. Slot 8191 is being migrated.').waitFor();
  await dialog.getByRole('button', { name: 'Open as a lab' }).click();
  await page.locator('[data-node="7003"].fail').waitFor({ state: 'attached', ...minute });
  check(await lab(page).textContent() === 'Pasted cluster', await lab(page).textContent());
});
