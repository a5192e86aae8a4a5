// An article's code blocks become labs, however its site prints them.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { expect as baseExpect } from '@playwright/test';
import { article, home } from './elsewhere.mjs';
import { check, patience, phone, screenshot, test } from './harness.mjs';
import { startServer } from './server.mjs';
import { html, project, runBlock, serve, snippets } from './site.mjs';

const expect = baseExpect.configure({ timeout: patience });
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
const marked = (options, text) => `<pre># redis-cluster ${options}\n${text}</pre>`;
const blockOf = (page, nth = 0) => page.locator('.slotlab-block').nth(nth);
const script = `<script src="${home}blocks.js" async></script>`;

const saveData = () => Object.defineProperty(navigator, 'connection', { value: { saveData: true } });

/** The same two lines as sites print them; those that know no such language keep the first line. */
const SITES = {
  'Hugo, Jekyll': '<pre tabindex="0"><code class="language-redis-cluster" data-lang="redis-cluster">set score 42\nget score\n</code></pre>',
  'Hugo that guesses': `<div class="highlight"><pre tabindex="0"><code class="language-fallback" data-lang="fallback"><span><span># redis-cluster
</span></span><span><span>set score 42
</span></span><span><span>get score
</span></span></code></pre></div>`,
  Docusaurus: `<div class="language-redis-cluster codeBlockContainer_a theme-code-block"><div class="codeBlockContent_a"><pre tabindex="0"
    class="prism-code language-redis-cluster codeBlock_a"><code class="codeBlockLines_a"><span class="token-line"><span class="token plain">set score 42</span><br></span><span class="token-line"><span class="token plain">get score</span><br></span></code></pre><div><button type="button">Copy</button></div></div></div>`,
  'MkDocs Material': `<div class="language-text highlight"><pre><span></span><code><span id="__span-0-1"><a id="__codelineno-0-1" name="__codelineno-0-1" href="#__codelineno-0-1"></a># redis-cluster
</span><span id="__span-0-2"><a id="__codelineno-0-2" name="__codelineno-0-2" href="#__codelineno-0-2"></a>set score 42
</span><span id="__span-0-3"><a id="__codelineno-0-3" name="__codelineno-0-3" href="#__codelineno-0-3"></a>get score
</span></code></pre></div>`,
  'Jekyll with rouge': `<div class="language-redis-cluster highlighter-rouge"><div class="highlight"><pre class="highlight"><code>set score 42
get score
</code></pre></div></div>`,
  Starlight: `<div class="expressive-code"><figure><pre><code>${['# redis-cluster', 'set score 42', 'get score'].map((line) => (
    `<div class="ec-line"><div class="code"><span>${line}</span></div></div>`)).join('')}</code></pre></figure></div>`,
  Sphinx: `<div class="highlight-console"><div class="highlight"><pre><span># </span>redis-cluster\nset score 42\nget score</pre></div></div>`,
};

test('marked blocks stay and get buttons below them, and others are not touched', async ({ open }) => {
  const others = ['.yml', '-7001.conf', ' setup script'].map((rest) => `<pre># redis-cluster${rest}\n  a: 1</pre>`).join('')
    + '<pre><code class="language-redis-cluster-conf">set other 1</code></pre>';
  const page = await article(open, `<main>${Object.values(SITES).join('')}</main><aside>${others}</aside>${script}${script}`);
  const { length } = Object.keys(SITES);
  await expect(page.locator('main > .slotlab-block').getByRole('button', { name: 'Run: set score 42', exact: true })).toHaveCount(length);
  expect((await page.locator('main pre:visible').allInnerTexts()).map((it) => it.trimEnd())).toEqual(Array(length).fill('set score 42\nget score'));
  await expect(page.getByRole('button', { name: 'Copy' })).toBeVisible();
  expect(await page.locator('aside').innerHTML()).toBe(others);

  await page.locator('.theme-code-block').evaluate((it) => it.replaceWith(it.cloneNode(true)));
  await expect(page.locator('.slotlab-block')).toHaveCount(length);
  await page.locator('aside').evaluate((it, many) => { it.innerHTML = many; }, marked('', 'ping').repeat(51 - length));
  await expect(runBlock(blockOf(page))).rejects.toThrow('limit of 50 clusters');
});

test('a block is run, edited and reset, and an edit survives a reload', async ({ open }) => {
  const text = '# Who has the key?\n7001> set score 42\nOK\n7001> kill 7001\n7002> cluster dance';
  const page = await article(open, script + marked('lab=tutorial-6 height=500 home=/elsewhere/', text), '', { expected: /unknown option "home"/ });
  const [block, field] = [blockOf(page), page.getByRole('textbox')];
  expect(await runBlock(block)).toEqual(['OK', '', expect.stringMatching(/ERR Unknown subcommand/i)]);
  await expect(block.locator('.failed code')).toHaveText('7002> cluster dance');
  check(page.frames()[1].url().startsWith(home.href), 'a block has chosen its home');
  expect((await page.locator('iframe').boundingBox()).height).toBe(500);
  expect((await block.evaluate(({ lab }) => lab.state())).nodes).toHaveLength(6);

  await block.locator('.edit').click();
  await expect(field).toHaveValue(/set score 42\n7001> kill/);
  await field.fill('7002> ping "<b>"');
  await field.press('Control+Enter');
  await expect(block.locator('samp')).toHaveText(['"<b>"']);
  await screenshot(page, 'article-blocks');
  await page.evaluate(axe);
  expect(await block.evaluate(async (it) => (await window.axe.run(it, { iframes: false })).violations)).toEqual([]);

  await block.locator('.reset').click();
  await expect(page.locator('iframe, samp, textarea:visible')).toHaveCount(0);
  await page.getByRole('button', { name: 'Restore my edit' }).click();
  await page.reload();
  await expect(field).toHaveValue('7002> ping "<b>"');
  await block.locator('.reset').click();
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('slotlab.edit');
});

test('an edited block never shows the author\'s text, and its editor wraps on a phone', async ({ open }) => {
  const page = await article(open, script + marked('lab=tutorial-6', '7001> set fruit apple') + marked('', '7001> get fruit'), '', { viewport: phone });
  const [first, second] = [blockOf(page), blockOf(page, 1)];
  const edit = `7001> set fruit "${'banana '.repeat(12)}"`;
  await first.locator('.edit').click();
  await first.getByRole('textbox').fill(edit);
  expect(await first.getByRole('textbox').evaluate((it) => [it.scrollWidth - it.clientWidth, it.scrollHeight - it.clientHeight])).toEqual([0, 0]);
  const showsEdit = async () => {
    await expect(first.getByText(edit)).toBeVisible();
    await expect(page.locator('pre').first()).toBeHidden();
  };
  await first.locator('.edit').click();
  await showsEdit();
  await runBlock(first);
  await second.locator('.reset').click();
  await showsEdit();
});

test('an edited file starts the cluster again, and without storage the page asks before it is left', async ({ open }) => {
  const body = marked('file=a.conf', 'port 7000\nmaxclients 50') + marked('', '$ redis-server a.conf --daemonize yes')
    + marked('', '$ redis-cli -p 7000 config get maxclients') + marked('output', '1) "maxclients"\n2) "50"');
  const page = await article(open, script + body, 'Storage.prototype.setItem = () => { throw new Error("full"); };');
  expect((await runBlock(blockOf(page, 2)))[0]).toContain('"50"');
  await expect(page.locator('.run')).toHaveCount(2);
  await page.getByRole('button', { name: 'Edit: a.conf' }).click();
  await page.getByRole('textbox').fill('port 7000\nmaxclients 60');
  expect((await runBlock(blockOf(page, 2)))[0]).toContain('"60"');
  expect(await page.evaluate(() => dispatchEvent(new Event('beforeunload', { cancelable: true })))).toBe(false);
});

test('a failed download names its addresses, and can be tried again', async ({ open }) => {
  const files = { 'index.html': html(script + marked('src=./docker-compose.yml', 'ping')) };
  const site = await serve(files);
  const prepare = (context) => context.route('**/embed.js', (route) => route.abort(), { times: 1 });
  const page = await open({ path: `${site}article/`, prepare, init: saveData, expected: /ERR_FAILED/ });
  await expect(runBlock(blockOf(page))).rejects.toThrow(`${home}embed.js`);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.getByRole('alert')).toContainText(`${site}article/docker-compose.yml, ${site}docker-compose.yml`);
  await expect(page.locator('iframe')).toHaveCount(0);
  await screenshot(page, 'article-blocks-error');
  Object.assign(files, project);
  await page.getByRole('button', { name: 'Try again' }).click();
  await expect(page.locator('samp')).toHaveText('PONG');
});

test('an unknown lab is reported instead of running the default', async ({ open }) => {
  await expect(runBlock(blockOf(await article(open, script + marked('lab=nope', 'ping'))))).rejects.toThrow('nope');
});

for (const canMove of [true, false]) {
  test(`blocks with one name share a cluster that follows the reader, ${canMove ? 'with' : 'without'} moveBefore`, async ({ open }) => {
    // `slowlog` begins like the fault `slow`.
    const blocks = [marked('lab=three-masters', 'set score 42'), marked('cluster=a', 'get score\nslowlog len'), marked('cluster=b', 'exists score')];
    const body = script.replace('async', 'data-cluster="a"') + blocks.join('<svg height="900"></svg>');
    const page = await article(open, body, canMove ? '' : 'delete Element.prototype.moveBefore;');
    for (const [nth, replies] of [['OK'], ['"42"', expect.stringMatching(/^\(integer\)|ERR/)]].entries()) {
      const block = blockOf(page, nth);
      await block.evaluate((it) => scrollBy(0, it.getBoundingClientRect().top - 200));
      const before = (await block.locator('.run').boundingBox()).y;
      expect(await runBlock(block)).toEqual(replies);
      const { y } = await block.locator('.run').boundingBox();
      check(Math.abs(y - before) < 2, `the button moved from ${before} to ${y}`);
      await expect(block.locator('iframe')).toBeInViewport();
    }
    check(await page.locator('iframe').count() === 1, 'one cluster is enough');
    if (canMove) expect(await runBlock(blockOf(page, 2))).toEqual(['(integer) 0']);
  });
}

test('on a phone long output folds, and the figure is in view with its caption', async ({ open }) => {
  const body = `${script}<center lang="ko">${marked('', `${'#\n'.repeat(80)}kill 7001\nseq 2000`)}</center>`;
  const page = await article(open, body, '', { viewport: phone, hasTouch: true });
  await runBlock(blockOf(page));
  const [lab, output] = [page.frameLocator('iframe'), page.locator('samp').last()];
  await expect(page.locator('iframe')).toBeInViewport({ ratio: 0.99 });
  await expect(output).toBeInViewport();
  await expect(output).toHaveCSS('text-align', 'start');
  await expect(output).toHaveText('1 2 3 4 1997 1998 1999 2000 1,992줄 더 보기', { useInnerText: true });
  await lab.locator('.node.off').waitFor();
  const [stage, text] = [await lab.locator('.stage').boundingBox(), await lab.locator('.figure-caption').boundingBox()];
  await screenshot(page, 'article-blocks-phone');
  check(stage.y + stage.height <= text.y + 1 && text.width > 340 && stage.height > 180, JSON.stringify({ stage, text }));
  await output.getByRole('button').click();
  await expect(output).toContainText('1000', { useInnerText: true });
});

test('Run replaces the output in place, keeps the quoted lines, and leaves the controls to blocks that ask for them', async ({ open }) => {
  const quoted = '$ redis-cli -p 7005 info replication\nrole:slave\nmaster_link_status:up';
  const page = await article(open, script + marked('', quoted) + marked('tabs=failures', 'ping'));
  await runBlock(blockOf(page));
  await expect(page.locator('pre').first()).toBeHidden();
  await expect(page.locator('samp')).toHaveText(/^role:slave\s+master_link_status:up\s+Show \d+ more lines$/, { useInnerText: true });
  await blockOf(page).locator('iframe').contentFrame().locator('.app.figure').waitFor();
  await screenshot(page, 'article-blocks-in-place');
  await blockOf(page).getByRole('button', { name: /^Reset/ }).click();
  await expect(page.locator('pre').first()).toBeVisible();
  await runBlock(blockOf(page, 1));
  await blockOf(page, 1).locator('iframe').contentFrame().locator('.tab-panel').waitFor();
});

/** An article whose block is far below its top, and the requests for the engine's program. */
async function longArticle(open, init) {
  const server = await startServer();
  const body = `<p style="height: 3000px">Text</p>${marked('', 'ping')}<script src="${server.address}blocks.js"></script>`;
  const page = await open({ path: await serve({ 'index.html': html(body) }), init });
  await page.clock.install();
  await blockOf(page).waitFor();
  return { page, server, downloads: () => server.requests(/engine_bg/).length };
}

for (const [name, showInterest] of [
  ['stays in view', (page) => blockOf(page).scrollIntoViewIfNeeded()],
  ['gets the focus', (page) => page.locator('.run').evaluate((it) => it.focus({ preventScroll: true }))],
]) {
  test(`a block that ${name} downloads the simulator before Run, and only once @published`, async ({ open }) => {
    const { page, server, downloads } = await longArticle(open);
    await page.clock.runFor(10_000);
    expect(page.frames()).toHaveLength(1);
    await showInterest(page);
    await expect.poll(downloads).toBe(1);
    expect(await runBlock(blockOf(page))).toEqual(['PONG']);
    expect(server.repeated().filter((path) => path.endsWith('.wasm'))).toEqual([]);
  });
}

test('a browser that asks to save data downloads nothing before Run', async ({ open }) => {
  const { page, server } = await longArticle(open, saveData);
  await page.locator('.run').hover();
  await page.clock.runFor(10_000);
  expect(server.log.map(({ path }) => path)).toEqual(['blocks.js']);
  expect(await runBlock(blockOf(page))).toEqual(['PONG']);
});

/** Runs in a figure's frame. In every frame of an animation, notes the texts that an arrow or a travelling shape covers. */
function watchCoveredTexts() {
  globalThis.covered = new Set();
  const look = () => {
    const shapes = [...document.querySelectorAll('.hop-travel, .stage-svg .hop')].map((it) => [it, it.getBoundingClientRect()]);
    // Only for an upright arrow is the rectangle as thin as the arrow.
    const covering = shapes.filter(([it, box]) => it.matches('.hop-travel') || box.width < 16);
    for (const text of document.querySelectorAll('.stage-svg text:not(.hop-travel *)')) {
      const { left, right, top, bottom } = text.getBoundingClientRect();
      const covers = ([, box]) => box.left < right && left < box.right && box.top < bottom - 3 && top + 3 < box.bottom;
      if (covering.some(covers)) globalThis.covered.add(text.textContent);
    }
    requestAnimationFrame(look);
  };
  look();
}

test("on a phone, the hops of the manual's hash tag example cover no label", async ({ open }) => {
  const [first, second] = snippets('console', 'learn/hashing.md').map((it) => `<pre>${it}</pre>`);
  const path = await serve({ 'index.html': html(`<main style="margin: 16px; overflow: auto">${first}${second}</main>${script}`) });
  const page = await open({ path, viewport: phone, realTime: true, reducedMotion: 'no-preference', init: watchCoveredTexts });
  await runBlock(blockOf(page));
  await runBlock(blockOf(page, 1));
  await page.locator('iframe').scrollIntoViewIfNeeded();
  const stage = page.frameLocator('iframe').locator('.stage-svg');
  await stage.filter({ hasText: '"book"', hasNot: page.frameLocator('iframe').locator('.hop-travel') }).waitFor();
  await screenshot(page, 'block-hash-tag');
  expect.soft(await stage.evaluate(() => [...globalThis.covered])).toEqual([]);
  await expect(stage).toContainText('{user:1}:cart');
});
