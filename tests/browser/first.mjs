// The first second, and the visits after it. Only a page that `cargo xtask` has built has all this.

import { expect } from '@playwright/test';
import { address, check, desktop, patience, phone, screenshot, test } from './harness.mjs';
import { nodeIs, press, ready, say, told } from './learner.mjs';
import { NO_BROWSER, findBrowser } from './programs.mjs';
import { startServer } from './server.mjs';

test.beforeAll(async () => {
  test.skip(!findBrowser(), NO_BROWSER);
  const isBuilt = (await (await fetch(address)).text()).includes('id="screen-home-en"');
  check(isBuilt || !process.env.CI, 'the page has no first screen');
  test.skip(!isBuilt, 'the development server has no prerendered first screen');
});

const PROGRAMS = /_bg\..*wasm$/;
const FIRST_STEP = '?course=shop-servers.store-all';

/** A page whose modules and programs come when `arrive` is called. */
async function waiting(open, { held = /\.wasm$|\/early\./, ...options } = {}) {
  let come;
  const coming = new Promise((resolve) => { come = resolve; });
  const prepare = (context) => context.route(held, (route) => coming.then(() => route.continue()));
  // On a busy machine, the loader's timer would report a stall over the screen.
  const init = () => { globalThis.setInterval = () => 0; };
  const page = await open({ realTime: true, returning: false, ...options, init, prepare, waitUntil: 'commit' });
  await page.locator('html[data-theme]').waitFor({ state: 'attached' });
  return [page, () => { come(); return page.locator('#first').waitFor({ state: 'detached' }); }];
}

const looks = (page) => page.evaluate(() => [
  document.querySelector('.app').innerText.split('\n').filter((line) => line.length > 25),
  ...[...document.querySelectorAll('.stage .node, .main-action, .course-offer, .add-section textarea, .traffic-menu, .line input')].map((part) => {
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

/** The ring's counts, and every number in the outlines of its keys. */
const keysOnRing = (page, root) => page.locator(`${root} .stage-svg`).evaluate((ring) => ({
  counts: [...ring.querySelectorAll('.labels text.b:not(.spike-count, .sec)')].filter((it) => /\d/.test(it.textContent))
    .map((it) => it.textContent).sort(),
  outlines: ['a', 'b', 'c'].flatMap((hue) => (ring.querySelector(`.key-dots.sh-${hue}`)?.getAttribute('d') ?? '').split('M').slice(1))
    .map((outline) => outline.match(/[\d.]+/g).map(Number))
    // A bar may be drawn from either side.
    .map((numbers) => (numbers.length === 8 ? [0, 1].map((axis) => (numbers[axis] + numbers[4 + axis]) / 2) : numbers.slice(0, 3))),
}));

for (const [viewport, locale, patterns] of [
  [phone, 'ko-KR', []],
  [desktop, 'en-US', ['cart:{1..50} {shop}:1..40', 'a:9..1', 'cart:{40..90}']],
  [phone, 'en-US', ['item:1..5000', 'more:1..2000']],
]) {
  test(`before the engine, adding ${patterns.join(' and ') || 'the first keys'} draws what the engine will`, async ({ open }) => {
    const [page, arrive] = await waiting(open, { viewport, locale, held: PROGRAMS });
    if (!patterns.length) await page.locator('#first .main-action').click();
    for (const pattern of patterns) {
      await page.locator('#add-keys-first').fill(pattern);
      await page.locator('#add-keys-first + button').click();
    }
    await page.locator('#first .key-dots').first().waitFor({ state: 'attached' });
    const early = await keysOnRing(page, '#first');
    const covered = await page.locator('.coming').evaluate((note) => {
      const own = note.getBoundingClientRect();
      const overlaps = ({ left, right, top, bottom }) => left < own.right && own.left < right && top < own.bottom && own.top < bottom;
      return [...document.querySelectorAll('#first :is(button, textarea, .card-text, .stage)')].filter((it) => overlaps(it.getBoundingClientRect())).length;
    });
    expect(covered).toBe(0);
    await screenshot(page, `first-keys-${locale}-${viewport.width}`);
    await arrive();
    await expect.poll(async () => (await keysOnRing(page, '#app')).counts, { timeout: patience }).toEqual(early.counts);
    const { outlines } = await keysOnRing(page, '#app');
    expect(outlines).toHaveLength(early.outlines.length);
    expect(outlines.filter((numbers, nth) => numbers.some((it, at) => 0.5 < Math.abs(it - early.outlines[nth][at])))).toEqual([]);
    await page.locator('#first-keys').waitFor({ state: 'detached' });
  });
}

test('?lang chooses the language of any address, and a later choice outlasts a reload', async ({ open }) => {
  const [page, arrive] = await waiting(open, { path: '?course&lang=ko', locale: 'en-US' });
  await expect(page.locator('#first .learn .lang')).toHaveText('English');
  await arrive();
  await page.locator('.learn-top > .pri').click();
  await page.locator('#app .has-step').waitFor();
  await page.reload();
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  expect(await page.evaluate(() => localStorage.getItem('slotlab.lang'))).toBeNull();
  await page.locator('#app .top .lang').click();
  await page.reload();
  await expect(page.locator('#app .top .lang')).toHaveText('한국어');
});

/** The text, the focus and the places of the controls, on the first screen or in the running page. */
const appearance = (page) => page.evaluate(() => {
  const root = document.querySelector('#first') ?? document.querySelector('#app');
  // The first screen has no skip links and no closed panels.
  const screen = [...root.querySelectorAll(root.querySelector('.dialog') ? '.dialog' : '.top, .lead, .stage')];
  const places = screen.flatMap((it) => [...it.querySelectorAll('button, input, .machine')]).map((part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    return [x, y, width, height].map(Math.round).join();
  });
  return { text: screen.map((it) => it.innerText), focus: document.activeElement.textContent, places };
});

for (const [path, viewport, locale, presses] of [
  ['?course', phone, 'ko-KR', []],
  ['?challenges', phone, 'en-US', []],
  [FIRST_STEP, phone, 'ko-KR', []],
  ['?course', desktop, 'en-US', ['Start the course']],
  ['', desktop, 'en-US', ['Learn$', 'Close', 'Learn$', 'All challenges', 'Back to the playground', 'Learn$', 'All challenges', 'Close', 'Learn$', 'All challenges', 'All chapters']],
]) {
  test(`/${path} shows at once what the program will, after ${presses.length} presses, in ${locale}`, async ({ open }) => {
    const [page, arrive] = await waiting(open, { path, viewport, locale });
    for (const name of presses) await page.getByRole('button', { name: new RegExp(`^${name}`) }).last().click();
    await page.locator('#first :is(.learn-body, .lesson-text)').evaluate((list) => list.scrollTo(0, 40));
    const before = await appearance(page);
    await screenshot(page, `first-${path.slice(1)}-${locale}`);
    await arrive();
    await expect.poll(() => appearance(page), { timeout: patience }).toEqual(before);
  });
}

const NAMES = ['name', '{user}:1', 'a{}{b}', '사용자:{김}', ' two words ', '"two words"', '"\\xff"', 'a b a', 'user:01-20', '<b>x', 'a@b $c', 'user:1..4000', '{shop}:1..40'];
const INVALID = ['', 'user:1..', '"open', 'a:1..250001'];

for (const [path, locale, id, valid, invalid] of [
  ['', 'ko-KR', 'add-keys', [...NAMES, 'two words\nb:1..9\n', '1) "a"\n2) "b"\n(0.52s)'], INVALID],
  [FIRST_STEP, 'en-US', 'add-keys', NAMES, INVALID],
]) {
  test(`keys typed on /${path} get the engine's preview before it has loaded`, async ({ open }) => {
    const [page, arrive] = await waiting(open, { path, locale, held: PROGRAMS });
    const previews = async (field) => {
      const all = [];
      for (const text of [...valid, ...invalid]) {
        await field.fill(text);
        all.push(await field.evaluate((it) => ({
          note: document.querySelector(`#${it.getAttribute('aria-describedby')} .panel-note`)?.textContent,
          button: it.nextElementSibling?.textContent,
          rows: it.rows,
        })));
      }
      return all;
    };
    await page.locator(`#${id}-first`).fill('name');
    await page.locator('.key-preview', { hasText: path ? '5798 (7001)' : '5798(7002)' }).waitFor();
    await screenshot(page, `first-preview-${locale}`);
    const early = await previews(page.locator(`#${id}-first`));
    expect(early.filter(({ note }) => note)).toHaveLength(valid.length);
    await page.locator(`#${id}-first`).fill('127.0.0.1:7001> keys *');
    expect(await page.locator('.key-preview').count(), 'a prompt is no key').toBe(0);
    await arrive();
    expect(await previews(page.locator(`#${id}`))).toEqual(early);
  });
}

test('input in the first step outlasts a reload, and a composition outlasts the start', async ({ open }) => {
  const [page, arrive] = await waiting(open, { held: PROGRAMS });
  await page.locator('.course-offer').click();
  const field = page.locator('#add-keys-first');
  for (const text of ['a:1..20', 'b:1..5']) {
    await field.fill(text);
    await field.press('Enter');
  }
  await field.fill(':1..3');
  await page.reload({ waitUntil: 'commit' });
  await field.press('Home');
  const ime = await page.context().newCDPSession(page);
  const compose = (text) => ime.send('Input.imeSetComposition', { text, selectionStart: 1, selectionEnd: 1 });
  await compose('하');
  const arrived = arrive();
  await page.locator('#app:not([data-awaits]) #add-keys').waitFor({ state: 'attached' });
  await compose('한');
  await ime.send('Input.insertText', { text: '한' });
  await arrived;
  await page.locator('.stage').getByText('25 keys').first().waitFor();
  await page.keyboard.type('x');
  expect(await page.locator('#add-keys').inputValue()).toBe('한x:1..3');
});

test('the Learn page stays until the lessons have loaded, and keeps a search', async ({ open }) => {
  const [page, arrive] = await waiting(open, { path: '?course', held: /\/lessons\// });
  page.hasty = true;
  await page.locator('#learn-search-first').fill('CROSS');
  await page.locator('#app .learn').waitFor({ state: 'attached' });
  await page.keyboard.type('SL');
  expect(await page.locator('#learn-search-first').inputValue()).toBe('CROSSSL');
  await arrive();
  await page.keyboard.type('OT');
  await page.locator('.learn-found .learn-link', { hasText: 'CROSSSLOT' }).first().waitFor();
  await expect.poll(() => page.locator('#learn-search').inputValue(), { timeout: patience }).toBe('CROSSSLOT');
});

test('a challenge that is pressed while loading opens, and its learner then gets no prerendered screen', async ({ open }) => {
  const [page, arrive] = await waiting(open, { path: '?challenges' });
  await page.getByRole('button', { name: 'Pile-up' }).click();
  await arrive();
  await page.locator('.has-step', { hasText: 'Pile-up' }).waitFor();
  await page.waitForFunction(() => Object.keys(localStorage).some((key) => key.startsWith('slotlab.saved.')));
  const storageState = await page.context().storageState();
  for (const path of ['', '?course', '?challenges', FIRST_STEP]) {
    const [later] = await waiting(open, { path, storageState });
    expect(await later.locator('#first .stage').count(), path).toBe(0);
  }
});

test('More can be pressed on a phone while the page loads', async ({ open }) => {
  const [page, arrive] = await waiting(open, { viewport: phone, locale: 'ko-KR' });
  await page.locator('#first .to-more').click();
  await arrive();
  await page.getByRole('button', { name: '선생님용 도구' }).click();
  await page.getByRole('tabpanel', { name: '수업' }).waitFor();
});

test('a press that follows a change of language is kept', async ({ open }) => {
  const [page, arrive] = await waiting(open);
  for (const name of ['한국어', 'One big tenant']) await page.getByRole('button', { name }).click();
  await arrive();
  await page.locator('.state', { hasText: '40개' }).waitFor();
});

test('what is pressed or typed before the engine is there is done when it is', async ({ open }) => {
  for (const act of [
    (page) => page.getByRole('button', { name: 'Add 300 keys' }).click(),
    (page) => page.locator('.line input').pressSequentially('set score 42\n'),
    (page) => page.getByRole('textbox', { name: 'Key or pattern' }).press('Enter'),
  ]) {
    const [page, arrive] = await waiting(open);
    await act(page);
    await page.getByText('Slotlab is loading').waitFor();
    await arrive();
    await page.locator('.main-action.danger').waitFor();
    await page.close();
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
  await page.locator('.main-action.danger').waitFor({ state: 'attached' });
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
  // The card changes with each hop of that request, and its button with it.
  await page.getByRole('heading', { name: /replied "value-3"/ }).waitFor();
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
  const field = page.getByRole('textbox', { name: 'Key or pattern' });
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

test('an address of another screen is not shown the empty cluster meanwhile', async ({ open }) => {
  for (const path of ['?keys=a:1..9', '?traffic=even', '?pin=a', '?seed=2', '?course=ask.finish', '?challenges=shared']) {
    const [page] = await waiting(open, { path });
    await page.getByText('Loading the simulator').waitFor();
    check(await page.locator('#first .stage').count() === 0, `${path} shows the first screen`);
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
    await page.close();
  }
});

test('who comes for another cluster is not shown the first one meanwhile', async ({ open }) => {
  const [page, arrive] = await waiting(open, { path: '#exercise=two-masters' });
  check(await page.getByText('7001').isHidden() && await page.locator('#wait-progress').isVisible(), 'it is');
  await page.getByText('Loading the simulator').waitFor();
  await arrive();
});

test('a returning visitor is not shown a layout that would then shift', async ({ open }) => {
  const [page, arrive] = await waiting(open, { returning: true });
  await page.getByText('Loading the simulator').waitFor();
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
  const server = await startServer({ cacheControl: 'no-store' });
  const page = await open({ path: server.address, installs: true });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  const { installabilityErrors } = await (await page.context().newCDPSession(page)).send('Page.getInstallabilityErrors');
  check(installabilityErrors.every(({ errorId }) => errorId === 'in-incognito'), JSON.stringify(installabilityErrors));
  server.close();
  await page.reload();
  await ready(page);
  await say(page, 'set score 42', 'OK');
  await press(page, '7001', 'k');
  await told(page);
  await page.getByRole('button', { name: '한국어' }).click();
  await page.getByRole('button', { name: '학습', exact: true }).click();
  await page.locator('.learn-link').first().waitFor();
});

test('the site and the hashing widget have their licence notices', async () => {
  for (const path of ['LICENSES.txt', 'hash/LICENSES.txt']) {
    check((await (await fetch(new URL(path, address))).text()).includes('Valkey contributors'), path);
  }
});
