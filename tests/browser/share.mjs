// A run as a link: shared, opened elsewhere, broken on its way, and recorded by the real `slotlab serve`.

import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { becomes, check, desktop, phone, screenshot, test } from './harness.mjs';
import { button, clock, inFocus, more, nodeIs, panel, press, ready, say, tab } from './learner.mjs';
import { onPath } from './programs.mjs';

const field = (page) => page.getByLabel('Link to this moment');
const exact = async (page) => {
  await page.locator('.guest summary').click();
  await page.getByText('This is the recorded moment, bit for bit.').waitFor();
};

/** The facts that the log shows. */
async function facts(page) {
  await tab(page, 'Log');
  return page.locator('.panel-con .say').allTextContents();
}

/** The link in the dialog, without the address of the page. */
async function link(page) {
  await more(page, 'Share');
  const whole = await field(page).inputValue();
  return whole.slice(whole.indexOf('#'));
}

test('a moment after a kill is shared as a link and as a file', async ({ open }) => {
  const page = await open({ realTime: true });
  await ready(page);
  await say(page, 'set hello world', 'OK');
  await press(page, '7002', 'k');
  await page.locator('.is-chapter').waitFor();
  await page.locator('.transport .play').click();

  await test.step('a moment after a kill is the same moment for whoever opens its link', async () => {
    const [before, run] = [await clock(page), await link(page)];
    await screenshot(page, 'share-dialog-1440x900');
    await page.keyboard.press('Escape');
    const known = await facts(page);
    check(run.startsWith('#run=2.') && run.length < 600, `the link has ${run.length} characters`);

    const other = await open({ path: run });
    await nodeIs(other, '7002', 'off');
    check(await link(other) === run, 'sharing it again gives another link');
    await other.keyboard.press('Escape');
    await panel(other, 'Files');
    await other.getByRole('heading', { name: 'A shared run is open' }).waitFor();
    await exact(other);
    check(await clock(other) === before, `${await clock(other)} is not ${before}`);
    const told = await facts(other);
    check(JSON.stringify(told) === JSON.stringify(known), `other facts:\n${told.join('\n')}`);
    await tab(other, 'Console');
    await other.locator('.panel-con .cmd', { hasText: 'set hello world' }).waitFor();
    await screenshot(other, 'share-opened-1440x900');
    await say(other, 'redis-cli -p 7001 cluster myid', '1bf0696c178451cb38576a5df8a9e551a1fa1cf6');
    await other.close();
  });

  await test.step('a run can be kept as a file, and opened or dropped on the page again', async () => {
    const before = await clock(page);
    await more(page, 'Share');
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      button(page, 'Download as a file').click(),
    ]);
    const path = `${await download.path()}-${download.suggestedFilename()}`;
    await download.saveAs(path);
    check(JSON.parse(readFileSync(path, 'utf8')).spec.project !== undefined, 'it is no recording');

    const other = await open();
    await ready(other);
    await more(other, 'Share');
    await other.locator('.share input[type=file]').setInputFiles(path);
    await nodeIs(other, '7002', 'off');
    check(await clock(other) === before, `${await clock(other)} is not ${before}`);

    await panel(other, 'Files');
    await button(other, 'Back to your own lab').click();
    await other.locator('[data-node].off').waitFor({ state: 'detached' });
    const taken = await other.evaluate((text) => {
      const carried = new DataTransfer();
      carried.items.add(new File([text], 'run.json', { type: 'application/json' }));
      const over = (type) => new DragEvent(type, { dataTransfer: carried, bubbles: true, cancelable: true });
      // A browser lets go only where somebody wants what is carried.
      return ['dragover', 'drop'].map((type) => !document.body.dispatchEvent(over(type)));
    }, readFileSync(path, 'utf8'));
    check(taken.every(Boolean), `the page leaves the file to the browser: ${taken}`);
    await nodeIs(other, '7002', 'off');
    check(await clock(other) === before, `dropped, ${await clock(other)} is not ${before}`);
  });
});

test('a link brings its compose files, and the files of whoever opens it are kept', async ({ open }) => {
  const page = await open();
  await ready(page);
  await panel(page, 'Files');
  const editor = page.locator('.ed textarea');
  const theirs = (await editor.inputValue()).replace(/^services:/m, 'name: by-ada\nservices:');
  await editor.fill(theirs);
  await page.locator('#boot').click();
  await page.locator('.state', { hasText: 'Cluster ok' }).waitFor();
  const run = await link(page);
  await page.close();

  const other = await open();
  await ready(other);
  await panel(other, 'Files');
  const mine = 'services:\n  mine: {image: "redis:7.0", command: redis-server}\n';
  await other.locator('.ed textarea').fill(mine);
  await other.evaluate((run) => { location.hash = run; }, run);
  await other.locator('.guest').waitFor();
  const came = await other.locator('.ed textarea').inputValue();
  check(came.includes('name: by-ada'), 'the files did not come with the link');
  await button(other, 'Back to your own lab').click();
  await other.locator('.guest').waitFor({ state: 'detached' });
  check(await other.locator('.ed textarea').inputValue() === mine, 'the own files are gone');
  check(!other.url().includes('#run'), 'the link stays in the address');
});

test('a link that was cut off says so, and the page goes on', async ({ open }) => {
  const run = readFileSync(new URL('../samples/run-2.txt', import.meta.url), 'utf8').trim();
  for (const viewport of [desktop, phone]) {
    const other = await open({ viewport, path: run.slice(0, -9) });
    const error = other.getByRole('alertdialog', { name: 'This recording cannot be opened' });
    await error.waitFor();
    check((await error.textContent()).includes('Copy it again'), 'it does not say what to do');
    check(await becomes(() => inFocus(error.getByRole('button'))), 'no focus');
    await screenshot(other, `share-error-${viewport.width}x${viewport.height}`);
    await other.keyboard.press('Escape');
    await ready(other);
    check(!other.url().includes('#run'), 'the broken link stays in the address');
  }
});

test('the dialog fits a phone, in both languages, and gives the focus back', async ({ open }) => {
  const page = await open({ viewport: phone, locale: 'ko-KR' });
  await ready(page);
  for (const [lang, title, other] of [['ko', '공유', 'English'], ['en', 'Share', '한국어']]) {
    const more = page.locator('.to-more');
    await more.click();
    await button(page, title).click();
    await page.locator('.share').waitFor();
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    check(wide <= 0, `the page is ${wide} px wider than the window`);
    await screenshot(page, `share-dialog-${lang}-390x664`);
    await page.keyboard.press('Escape');
    await page.locator('.share').waitFor({ state: 'detached' });
    check(await inFocus(more), 'the focus is not back where it was');
    await more.click();
    await button(page, other).click();
    await page.keyboard.press('Escape');
  }
});

test('a recording of slotlab serve with redis-cli opens in the page', async ({ open }) => {
  const target = process.env.CARGO_TARGET_DIR ?? fileURLToPath(new URL('../../target', import.meta.url));
  const slotlab = `${target}/debug/slotlab${process.platform === 'win32' ? '.exe' : ''}`;
  const redisCli = onPath(['redis-cli', 'valkey-cli']);
  test.skip(!existsSync(slotlab), 'no slotlab binary; run: cargo build');
  test.skip(!redisCli, 'no redis-cli; run: sudo apt-get install redis-tools (or brew install redis)');
  // Above the ports of the native tests, and below those that Linux gives to outgoing connections (32768 and up).
  const port = 30_000 + (process.pid % 2_700);
  const serve = spawn(slotlab, ['serve', '--quiet', '--nodes', '6', '--replicas', '1', '--port', String(port)]);
  let errors = '';
  serve.stderr.on('data', (text) => { errors += text; });
  const cli = (...words) => spawnSync(redisCli, ['-c', '-p', String(port), ...words], { encoding: 'utf8' }).stdout;
  try {
    check(await becomes(() => cli('ping') === 'PONG\n'), `it does not answer: ${errors}`);
    check(cli('set', '{user}:1', 'Ada Lovelace') === 'OK\n', 'it is not served');
    check(cli('get', '{user}:1') === 'Ada Lovelace\n', 'it is not served');
    cli('slotlab', 'kill', String(port + 1));
    const address = cli('slotlab', 'record', 'link').trim();
    check(address.startsWith('http://127.0.0.1:8080/#run=1.'), address);
    const page = await open({ path: address.slice(address.indexOf('#')) });
    await nodeIs(page, port + 1, 'off');
    await panel(page, 'Files');
    await exact(page);
    await tab(page, 'Console');
    await page.locator('.panel-con .cmd', { hasText: 'set {user}:1 "Ada Lovelace"' }).first().waitFor();
    await page.locator('.panel-con .out', { hasText: '"Ada Lovelace"' }).waitFor();
    await screenshot(page, 'share-served-1440x900');
    await page.locator('.transport .play').click();
    await nodeIs(page, port + 1, 'fail');
  } finally {
    serve.kill();
  }
});
