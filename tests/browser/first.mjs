// The first second, and the visits after it. Only a page that `cargo xtask` has built has all this.

import { mirror } from './elsewhere.mjs';
import { address, check, desktop, inFirefox, phone, screenshot, test } from './harness.mjs';
import { nodeIs, press, ready, say, told } from './learner.mjs';
import { NO_BROWSER, findBrowser } from './programs.mjs';

test.beforeAll(async () => {
  test.skip(!findBrowser(), NO_BROWSER);
  const isBuilt = (await (await fetch(address)).text()).includes('id="screen-en"');
  check(isBuilt || !process.env.CI, 'the page has no first screen');
  test.skip(!isBuilt, 'the development server has no prerendered first screen');
});

/** A page whose modules and programs come when `arrive` is called. */
async function waiting(open, options) {
  let come;
  const coming = new Promise((resolve) => { come = resolve; });
  const prepare = (context) => context.route(/\.wasm$|\/early\./, (route) => coming.then(() => route.continue()));
  const page = await open({ returning: false, ...options, prepare, waitUntil: 'commit' });
  await page.locator('html[data-theme]').waitFor({ state: 'attached' });
  return [page, () => { come(); return page.locator('#first').waitFor({ state: 'detached' }); }];
}

const looks = (page) => page.evaluate(() => [
  document.querySelector('.app').innerText.split('\n').filter((line) => line.length > 25),
  ...[...document.querySelectorAll('.stage .node, .tour-button, .course-offer, .add-section textarea, .hashing-steps, .line input')].map((part) => {
    const { x, y, width } = part.getBoundingClientRect();
    return [x, y, width];
  }),
].flat());

for (const [viewport, locale] of [[desktop, 'en-US'], [phone, 'ko-KR']]) {
  test(`before any program the first screen is what it will be, in ${locale}`, async ({ open }) => {
    const [page, arrive] = await waiting(open, { viewport, locale });
    check(await page.locator('#first .node').count() === 6, 'no six nodes');
    const before = await looks(page);
    await screenshot(page, `first-${locale}`);
    await arrive();
    const after = await looks(page);
    const stays = (one, nth) => one === before[nth] || Math.abs(one - before[nth]) <= 1;
    check(after.length === before.length && after.every(stays), `it jumped:\n${before}\n${after}`);
  });
}

test('the first tour waits for no text that comes later', async ({ open }) => {
  for (const [viewport, locale] of [[desktop, 'en-US'], [phone, 'ko-KR']]) {
    const prepare = (context) => context.route('**/*-later.*', () => {});
    const page = await open({ viewport, locale, prepare, returning: false, waitUntil: 'commit' });
    await page.locator('#app .stage .node').first().waitFor();
    await page.locator('#first').waitFor({ state: 'detached' });
    await page.locator('.tour-button').first().click();
    await page.locator('.tour-button.danger').click();
    await told(page);
  }
});

test('what is pressed or typed before the engine is there is done when it is', async ({ open }) => {
  for (const act of [
    (page) => page.getByRole('button', { name: 'Add 300 keys' }).click(),
    (page) => page.locator('.line input').pressSequentially('set score 42\n'),
    (page) => page.getByRole('textbox', { name: 'Add keys' }).press('Enter'),
  ]) {
    const [page, arrive] = await waiting(open);
    await act(page);
    await page.getByText('Slotlab is loading').waitFor();
    await arrive();
    await page.locator('.tour-button.danger').waitFor();
  }
});

test('a second press before the engine is there takes nothing from the first', async ({ open }) => {
  const [page, arrive] = await waiting(open, { viewport: phone, hasTouch: true });
  const run = page.getByRole('button', { name: 'Add 300 keys' });
  for (const pressed of [run, run, page.locator('#first .node').first()]) await pressed.tap();
  await screenshot(page, 'first-pressed');
  await arrive();
  await page.locator('.menu').waitFor();
  // An open menu stops time, and with it the writes.
  await page.keyboard.press('Escape');
  await page.locator('.tour-button.danger').waitFor({ state: 'attached' });
});

test('who keeps tapping the first step until it answers kills nothing', async ({ open }) => {
  const [page, arrive] = await waiting(open, { viewport: phone, hasTouch: true });
  const { x, y, width, height } = await page.getByRole('button', { name: 'Add 300 keys' }).boundingBox();
  // All taps are of one moment: a busy machine would leave pauses between them that no finger does.
  await page.evaluate(() => Object.defineProperty(MouseEvent.prototype, 'timeStamp', { value: 0 }));
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await arrive();
  const kill = page.getByRole('button', { name: 'Kill 7001' });
  await kill.waitFor();
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await say(page, 'get user:3', '"value-');
  await page.locator('#cli').blur();
  await kill.tap({ position: { x: 20, y: 20 } });
  await nodeIs(page, '7001', 'off');
});

test('a line, a step and another line are all done, wherever the focus was', async ({ open }) => {
  const [page, arrive] = await waiting(open);
  await page.keyboard.type('set name bob\n');
  await page.getByRole('button', { name: 'Add 300 keys' }).click();
  await page.keyboard.type('get name\n');
  await arrive();
  await page.locator('.answer').getByText('"bob"').waitFor({ state: 'attached' });
  await page.locator('.state', { hasText: '301 keys' }).waitFor();
});

test('patterns that are entered or half typed while loading are kept', async ({ open }) => {
  const [page, arrive] = await waiting(open);
  const field = page.getByRole('textbox', { name: 'Add keys' });
  check(await field.inputValue() === 'user:1..300', 'the field lacks its pattern');
  for (const text of ['cart:1..20\n', 'order:1.']) {
    await field.selectText();
    await page.keyboard.type(text);
  }
  await arrive();
  await page.locator('.state', { hasText: '20 keys' }).waitFor();
  await page.keyboard.type('.5\n');
  await page.locator('.state', { hasText: '25 keys' }).waitFor();
});

test('an address with keys or traffic is not shown the empty cluster meanwhile', async ({ open }) => {
  for (const path of ['?keys=a:1..9', '?traffic=even']) {
    const [page, arrive] = await waiting(open, { path });
    await page.getByText('Loading the cluster').waitFor();
    check(await page.locator('#first .app').count() === 0, `${path} shows the first screen`);
    await arrive();
  }
});

test('with a keyboard one types at once, in every window, and no line or half of one is lost', async ({ open }) => {
  for (const viewport of [desktop, { width: 720, height: 480 }]) {
    const [page, arrive] = await waiting(open, { viewport });
    await page.keyboard.type('set user:1 kirk\nappend user:1 "!"\nget us');
    await page.locator('.coming', { hasText: 'set user:1 kirk' }).waitFor();
    await screenshot(page, `first-typed-${viewport.width}`);
    await arrive();
    await page.keyboard.type('er:1\n');
    await page.locator('.answer').getByText('"kirk!"').waitFor();
  }
});

test('who comes for another cluster is not shown the first one meanwhile', async ({ open }) => {
  const [page, arrive] = await waiting(open, { path: '#exercise=two-masters' });
  check(await page.getByText('7001').isHidden() && await page.getByRole('progressbar').isVisible(), 'it is');
  check(await page.getByText('Loading the cluster').isVisible(), 'nothing says what one waits for');
  await arrive();
});

test('a returning visitor is not shown a layout that would then shift', async ({ open }) => {
  const [page, arrive] = await waiting(open, { returning: true });
  await page.getByText('Loading the cluster').waitFor();
  check(await page.locator('#first .app').count() === 0, 'the screen without tools is shown');
  await arrive();
  await page.locator('.transport').waitFor();
});

test('a frame shows the true picture of its lab before it is wanted', async ({ open }) => {
  const page = await open({ path: '?embed&lab=three-masters&start=click', viewport: { width: 480, height: 360 }, waitUntil: 'commit' });
  await page.locator('#first .stage-svg').waitFor();
  check(await page.locator('#first .node').count() === 3, 'it is another lab');
  await screenshot(page, 'first-poster');
});

test('after one visit the page opens without a network, with lessons and both languages', async ({ open }) => {
  const { path, leave } = await mirror();
  const page = await open({ path, installs: true });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  if (!inFirefox) {
    const { installabilityErrors } = await (await page.context().newCDPSession(page)).send('Page.getInstallabilityErrors');
    check(installabilityErrors.every(({ errorId }) => errorId === 'in-incognito'), JSON.stringify(installabilityErrors));
  }
  leave();
  await page.reload();
  await ready(page);
  await say(page, 'set score 42', 'OK');
  await press(page, '7001', 'k');
  await told(page);
  await page.getByRole('button', { name: '한국어' }).click();
  await page.getByRole('button', { name: '학습', exact: true }).click();
  await page.locator('.lesson-card').first().waitFor();
});

test('the site and the hashing widget have their licence notices', async () => {
  for (const path of ['LICENSES.txt', 'hash/LICENSES.txt']) {
    check((await (await fetch(new URL(path, address))).text()).includes('Valkey contributors'), path);
  }
});
