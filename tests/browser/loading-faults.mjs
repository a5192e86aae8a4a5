// Downloads from a server that misbehaves: each fault has its own message, and the learner's work survives it.

import { expect as baseExpect } from '@playwright/test';
import { address, laptop, patience, phone, screenshot, test } from './harness.mjs';
import { button, more, say } from './learner.mjs';
import { startServer, underTest } from './server.mjs';

test.use({ realTime: true });

const expect = baseExpect.configure({ timeout: patience });
const PUBLISHED = { tag: '@published' };
/** A command outside the engine's earlier parts, and its reply. */
const [RARE_COMMAND, RARE_REPLY] = ['zincrby board 4711 ada', '"4711"'];

const MESSAGES = {
  stalled: { en: 'has stalled', ko: '다운로드가 멈췄습니다' },
  failed: { en: 'could not be downloaded', ko: '내려받지 못했습니다' },
  missing: { en: 'missing from the server', ko: '서버에 없습니다' },
  refused: { en: 'refused to send', ko: '거부했습니다' },
  type: { en: 'wrong type of file', ko: '잘못된 형식' },
  old: { en: 'too old', ko: '오래되었거나' },
};

/** Runs in the page: lets a test advance the loader's stall timer. */
function exposeTimer() {
  const { setInterval } = window;
  window.setInterval = (callback, delay) => {
    if (delay === 1000) window.skipSeconds = () => Array.from({ length: 10 }, callback);
    return setInterval(callback, delay);
  };
}

/** Opens a page that waits for nothing. Failed requests are expected; an uncaught error still fails the test. */
async function visit(open, url, options = {}) {
  const page = await open({ path: 'about:blank', viewport: laptop, init: exposeTimer, expected: /Failed to load|request failed|MIME type|was preloaded/, ...options });
  page.hasty = true;
  await page.goto(url, { waitUntil: 'commit' });
  return page;
}

const runs = (page) => page.locator('body:not(:has(#first)) #app:not([data-awaits]) > *').first().waitFor({ state: 'attached' });
const retry = (page) => page.locator('#download-retry').click();
const reloadWith = (page, id) => Promise.all([page.waitForEvent('domcontentloaded'), page.locator(id).click()]);

async function shows(page, fault, file, lang = 'en') {
  await expect.poll(async () => {
    if (fault === 'stalled') await page.evaluate(() => window.skipSeconds?.());
    return page.locator('#download').innerText();
  }).toMatch(new RegExp(`${MESSAGES[fault][lang]}[^]*${file}`));
  await expect(page.locator('#download-fault')).toBeVisible();
  await expect(page.locator('#broken')).toBeHidden();
}

/** The next release: the engine's last part has another name, and the old file is deleted. */
async function nextRelease(path) {
  if (path === 'index.html') return String(await underTest(path)).replace(/engine_rest\.(?=\w+\.wasm)/, 'engine_rest.next');
  return /engine_rest\.(?!next)/.test(path) ? undefined : underTest(path.replace('.next', '.'));
}

test('a command waits through each fault of a download, and then runs', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  let end = server.fault(/engine_rest/, 'stall');
  const page = await visit(open, server.address);
  await runs(page);
  await say(page, 'set mine precious', 'OK');
  await expect(page.locator('#download')).toBeHidden();
  await say(page, RARE_COMMAND);
  await page.keyboard.type('get mi');
  await expect(page.locator('#download-percent')).toHaveText(/^[1-9]\d%$/);
  await shows(page, 'stalled', 'engine_rest');
  for (const [kind, fault] of [['cut', 'failed'], ['missing', 'missing'], ['error', 'failed'], ['hold', 'stalled'], ['drop', 'failed'], ['fallback', 'type']]) {
    // Ending a stall would complete its download, so the next fault applies only once Retry has aborted it.
    server.offline = true;
    await retry(page);
    await shows(page, 'failed', 'engine_rest.\\w+.wasm\\n');
    end();
    [end, server.offline] = [server.fault(/engine_rest/, kind), false];
    await retry(page);
    await shows(page, fault, 'engine_rest');
  }
  await screenshot(page, 'download-wrong-type');
  end();
  // For wasm, a wrong type with the right content is no fault.
  server.fault(/engine_rest/, 'wrong-type');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(page.locator('#app')).toContainText(RARE_REPLY);
  await expect(page.locator('#cli')).toHaveValue('get mi');
  await expect(page.locator('#download')).toBeHidden();
  await say(page, 'get mine', '"precious"');
});

for (const [where, query] of [['the page', ''], ['an embed', '?embed']]) {
  test(`${where} keeps its keys and typed text when a release has deleted a file`, PUBLISHED, async ({ open }) => {
    const server = await startServer();
    const end = server.fault(/engine_rest/, 'drop');
    const page = await visit(open, server.address + query, { locale: 'ko-KR', viewport: phone });
    await runs(page);
    await say(page, 'set user:1 precious', 'OK');
    server.site = nextRelease;
    end();
    await say(page, RARE_COMMAND);
    await page.keyboard.type('get mi');
    await shows(page, 'missing', 'engine_rest', 'ko');
    await screenshot(page, `download-missing${query && '-embed'}`);
    await reloadWith(page, '#download-reload');
    await expect(page.locator('#app')).toContainText(RARE_REPLY);
    await expect(page.locator('#cli')).toHaveValue('get mi');
    await say(page, 'get user:1', '"precious"');
  });
}

/** A page whose rare command waits for a missing file. `end` brings the file back. */
async function withWaitingCommand(open) {
  const server = await startServer();
  const end = server.fault(/engine_rest/, 'missing');
  const page = await visit(open, server.address);
  await runs(page);
  await say(page, RARE_COMMAND);
  await shows(page, 'missing', 'engine_rest');
  return { server, page, end };
}

test('an action that waits for a file can be cancelled, and the run goes on without it', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const end = server.fault(/engine_rest|texts\/ko/, 'drop');
  const page = await visit(open, server.address);
  await runs(page);
  await say(page, 'set mine precious', 'OK');
  for (const [act, file] of [[() => button(page, '한국어').click(), 'ko\\.'], [() => say(page, RARE_COMMAND), 'engine_rest']]) {
    await act();
    await shows(page, 'failed', file);
    await page.locator('#download-cancel').click();
    await runs(page);
    await expect(page.locator('#download')).toBeHidden();
  }
  await say(page, 'get mine', '"precious"');
  end();
  // The score would be twice as high if the cancelled command had run.
  await say(page, RARE_COMMAND, RARE_REPLY);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test('Cancel is not offered while a call of the embedding page waits', PUBLISHED, async ({ open }) => {
  const server = await startServer({ site: (path) => (path === 'article.html' ? '<!doctype html><title>Article</title>' : underTest(path)) });
  const end = server.fault(/engine_rest/, 'drop');
  const page = await visit(open, `${server.address}article.html`);
  await page.evaluate(async () => {
    window.lab = (await import('./embed.mjs')).embed(document.body, { height: 'auto' });
  });
  const frame = page.frameLocator('iframe');
  await runs(frame);
  // The reader acts directly after the call, before the engine reports the missing file.
  await frame.locator('#app .node').first().evaluate((node) => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function post(message, ...rest) {
      const isCall = message.said && new TextDecoder().decode(message.said).includes('zincrby');
      postMessage.call(this, message, ...rest);
      if (isCall) node.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    };
  });
  const reply = page.evaluate((command) => window.lab.run(command), RARE_COMMAND);
  await expect(frame.locator('#download-retry')).toBeVisible();
  await expect(frame.locator('#download-cancel')).toBeHidden();
  end();
  await retry(frame);
  expect(JSON.stringify(await reply)).toContain('4711');
});

test('each button adds the keys that it names, even before the hashing program', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const end = server.fault(/\.wasm/, 'hold');
  const page = await visit(open, server.address, { returning: false });
  await page.locator('#add-keys-first').fill('bus:7');
  const buttons = page.locator('#add-keys-first + button, #first .main-action');
  await expect(buttons).toHaveText(['Add', 'Add 300 keys']);
  for (const add of await buttons.all()) await add.click();
  end();
  await expect(page.locator('#app .state')).toContainText('301 keys');
  await expect(page.locator('#add-keys')).toHaveValue('bus:7');
});

test('a waiting command does not run at another address', PUBLISHED, async ({ open }) => {
  const { server, page, end } = await withWaitingCommand(open);
  end();
  await page.goto(`${server.address}?seed=7`);
  await runs(page);
  await say(page, 'zincrby board 1234 ada', '"1234"');
});

test('a waiting command runs once, after two reloads and during a third', PUBLISHED, async ({ open }) => {
  const { page, end } = await withWaitingCommand(open);
  await page.keyboard.type('get mi');
  for (let count = 0; count < 2; count += 1) {
    await reloadWith(page, '#download-reload');
    await shows(page, 'missing', 'engine_rest');
  }
  // The old page keeps running until the server has answered a reload.
  await page.evaluate(() => dispatchEvent(new Event('slotlab:reload')));
  end();
  await retry(page);
  await expect(page.locator('#app')).toContainText(RARE_REPLY);
  await expect.soft(page.locator('#cli')).toHaveValue('get mi');
  await page.reload();
  await runs(page);
  await expect.soft(page.locator('#cli')).toHaveValue('get mi');
  await say(page, 'zincrby board 1000 ada', '"5711"');
});

test('a download that fails once is repeated without a question', async ({ open }) => {
  const prepare = (context) => context.route(/engine_bg/, (route) => route.fulfill({ status: 503 }), { times: 1 });
  const page = await open({ prepare, expected: /503/ });
  await say(page, 'set score 42', 'OK');
});

test('a refused file offers a reload', async ({ open }) => {
  const page = await visit(open, 'about:blank');
  await page.route(/_bg.*\.wasm/, (route) => route.fulfill({ status: 403 }));
  await page.goto(address);
  await shows(page, 'refused', 'HTTP 403');
  await expect(page.locator('#download-reload')).toBeVisible();
});

test('an embed with an empty or unknown language has English texts', async ({ open }) => {
  const page = await visit(open, 'about:blank', { locale: 'ko-KR' });
  for (const lang of ['', 'kor']) {
    await page.goto(`${address}?embed&lang=${lang}`);
    await runs(page);
    await expect(page).toHaveTitle(/in your browser/);
  }
});

test('a reloaded embed does not repeat its keys and its script', async ({ open }) => {
  const page = await visit(open, `${address}?embed&keys=user:1..3&script=incr+visits`);
  await expect(page.locator('#app')).toContainText('4 keys');
  await runs(page);
  await say(page, 'set user:1 precious', 'OK');
  await Promise.all([page.waitForEvent('domcontentloaded'), page.evaluate(() => window.slotlabLoader.reload())]);
  await runs(page);
  await say(page, 'get user:1', '"precious"');
  await say(page, 'get visits', '"1"');
});

test('faults of scripts and styles are reported although no module runs', PUBLISHED, async ({ open }) => {
  const page = await visit(open, 'about:blank');
  for (const [files, kind, fault, name] of [
    [/\.css/, 'hold', 'stalled', 'css'],
    [/\.css/, 'missing', 'missing', 'css'],
    [/\.css/, 'wrong-type', 'type', 'css'],
    [/www\/first\./, 'drop', 'failed', 'first'],
    [/wire\./, 'missing', 'missing', 'wire'],
    [/boot\./, 'hold', 'stalled', 'boot'],
    [/\.js/, 'wrong-type', 'type', 'text/plain'],
  ]) {
    const server = await startServer();
    server.fault(files, kind);
    server.fault(/\.wasm/, 'hold');
    await page.goto(`${server.address}?topic=build`, { waitUntil: 'commit' });
    await expect.poll(() => server.requests(files).length).toBeGreaterThan(0);
    await shows(page, fault, name);
    // Only a page that is painted gets a frame.
    await page.evaluate(() => new Promise(requestAnimationFrame));
  }
  const server = await startServer();
  server.fault(/loader\./, 'missing');
  await page.goto(server.address);
  await page.evaluate(() => document.getAnimations().forEach((animation) => animation.finish()));
  await expect(page.getByText('startup script has not run')).toBeVisible();
});

test('what was typed on the first screen runs after faults of a module, the worker, a text and a program', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const endModule = server.fault(/wire\./, 'wrong-type');
  const faults = [['pkg/engine\\.', 'missing', 'missing'], ['texts/en\\.', 'fallback', 'type'], ['pkg/page_bg', 'cut', 'failed']];
  const page = await visit(open, server.address, { returning: false });
  await shows(page, 'type', 'wire');
  await page.locator('#first input').fill('set mine precious');
  await page.keyboard.press('Enter');
  endModule();
  let ends;
  // Retry first checks that the scripts can be had again.
  await page.route(server.address, (route) => {
    // The page also fetches this address after a fault, to see whether the site was replaced.
    if (route.request().isNavigationRequest()) ends = faults.map(([path, kind]) => server.fault(new RegExp(path), kind));
    return route.continue();
  });
  await reloadWith(page, '#download-retry');
  for (const [index, [path, , fault]] of faults.entries()) {
    await shows(page, fault, path.split('/')[1]);
    ends[index]();
    await retry(page);
  }
  await runs(page);
  expect(page.workers().length).toBeGreaterThan(0);
  await say(page, 'get mine', '"precious"');
});

test('the lessons, the ledger and the other language arrive after Retry', PUBLISHED, async ({ open }) => {
  const server = await startServer();
  const [endLessons, endLedger, endKorean] = [/lessons\//, /ledger/, /texts\/ko/].map((files) => server.fault(files, 'error'));
  const page = await visit(open, server.address);
  const recover = async (file, end) => {
    await shows(page, 'failed', file);
    end();
    await retry(page);
  };
  await runs(page);
  await say(page, 'set mine precious', 'OK');
  await button(page, 'Learn').click();
  await page.locator('#download-cancel').click();
  await button(page, 'Try again').click();
  await recover('en', endLessons);
  await page.locator('.learn-link').first().waitFor();
  await page.keyboard.press('Escape');
  await more(page, 'Help');
  await page.locator('.help .btn').last().click();
  await recover('ledger', endLedger);
  await page.locator('.claim').first().waitFor();
  await page.keyboard.press('Escape');
  await more(page, '한국어');
  await recover('ko', endKorean);
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await page.keyboard.press('Escape');
  await runs(page);
  await say(page, 'get mine', '"precious"');
});

test('the course starts before the rest is requested, and no file is sent twice', PUBLISHED, async ({ open }) => {
  const server = await startServer({ cacheControl: 'no-store' });
  const [endCourse, endRest] = [/engine_course/, /engine_rest/].map((file) => server.fault(file, 'hold'));
  const page = await visit(open, `${server.address}?course=shop-servers.store-all`);
  await expect(page.locator('#download-percent')).toHaveText(/^[1-9]\d%$/);
  await expect(page.locator('#download')).toBeVisible();
  await screenshot(page, 'download-progress');
  expect(server.requests(/engine_rest/)).toEqual([]);
  endCourse();
  await runs(page);
  await page.locator('#app .has-step').waitFor();
  endRest();
  await expect.poll(() => server.requests(/lessons\/ko/).some(({ done }) => done)).toBe(true);
  expect(server.repeated()).toEqual([]);
});

test('an old browser is told so, and may continue if only its layout suffers', async ({ open }) => {
  const server = await startServer();
  server.fault(/\.wasm/, 'hold');
  const withoutWasm = await visit(open, server.address, { locale: 'ko-KR', init: () => delete window.WebAssembly });
  await shows(withoutWasm, 'old', 'WebAssembly', 'ko');
  await expect(withoutWasm.getByRole('button')).toHaveCount(0);
  const page = await visit(open, server.address, { init: () => { CSS.supports = (feature) => !feature.includes(':has'); } });
  await shows(page, 'old', ':has');
  expect(server.requests(/_bg/)).toEqual([]);
  await button(page, 'Continue anyway').click();
  await expect.poll(() => server.requests(/engine_bg/).length).toBe(1);
});

test('Start over in a stopped embed restarts that embed, and leaves the site’s storage alone', async ({ open }) => {
  const server = await startServer();
  const url = `${server.address}?embed&lab=tutorial-6&start=click`;
  const page = await visit(open, url);
  await button(page, 'Start the cluster').waitFor();
  await page.evaluate(() => {
    sessionStorage['slotlab.open'] = 'of the site';
    dispatchEvent(new CustomEvent('slotlab:panic', { detail: 'a test' }));
  });
  await reloadWith(page, '#broken-reset');
  expect(page.url()).toBe(url);
  expect(await page.evaluate(() => ({ ...sessionStorage }))).toEqual({ 'slotlab.open': 'of the site' });
});
