// A static site for the embedding tests, and the snippets of the guide.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname } from 'node:path';
import { home, listening } from './elsewhere.mjs';
import { say, told } from './learner.mjs';

const TYPES = { '.html': 'text/html; charset=utf-8', '.js': 'text/javascript', '.css': 'text/css', '.svg': 'image/svg+xml' };

export const embedScript = `<script src="${home}embed.js"></script>`;

/** @param {string} body */
export const html = (body) => `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
  <title>An article</title><link rel="icon" href="data:,"><body>${body}</body></html>`;

/**
 * Serves files and returns the site's address. Like a single-page site, it answers unknown paths with index.html.
 * @param {Record<string, string | Buffer>} files By path.
 */
export function serve(files) {
  return listening(createServer((request, response) => {
    const wanted = decodeURIComponent(new URL(request.url, home).pathname.slice(1));
    const path = Object.hasOwn(files, wanted) ? wanted : 'index.html';
    response.writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'application/octet-stream' });
    response.end(files[path]);
  }));
}

/** The Compose file and configuration of a built-in lab, as an author's own files. */
export const project = Object.fromEntries(['docker-compose.yml', 'redis.conf'].map((name) => (
  [name, readFileSync(new URL(`../../www/labs/three-masters/${name}`, import.meta.url), 'utf8')]
)));

/** A guide's code blocks in a language, with the address of the Slotlab under test. @param {string} language */
export function snippets(language, name = 'write/embed.md') {
  const guide = readFileSync(new URL(`../../docs/${name}`, import.meta.url), 'utf8');
  const blocks = [...guide.matchAll(/^(`{3,})(\S+)\n(.*?)\n\1$/gms)].filter((block) => block[2] === language);
  return blocks.map((block) => block[3].replaceAll('https://YOUR-SLOTLAB/', home.href));
}

/** The root element of a frame, once it has this theme. @param {import('@playwright/test').Locator} frame */
export const hasTheme = (frame, theme) => frame.contentFrame().locator(`html[data-theme=${theme}]`).waitFor({ state: 'attached' });

/** Presses a live block's Run, and returns the output of each command. @param {import('@playwright/test').Locator} block */
export async function runBlock(block) {
  await block.locator('.run').click();
  await block.and(block.page().locator(':not([data-state=busy])')).waitFor();
  const [error] = await block.getByRole('alert').allTextContents();
  if (error) throw new Error(error);
  return block.locator('samp').allTextContents();
}

/** Serves an article with the default lab. @param {string} lang */
export const labArticle = (lang) => serve({
  'index.html': html(`${embedScript}<slotlab-lab lab="tutorial-6" lang="${lang}" style="max-width: 700px"></slotlab-lab>`),
});

/**
 * Starts that lab, adds keys, kills a master, and after the failover reads one of its keys and the cluster's state.
 * @param {import('@playwright/test').Page} page
 */
export async function firstStepsInArticle(page) {
  const frame = page.frameLocator('iframe');
  await frame.locator('.unwanted .btn').click();
  await frame.locator('#first').waitFor({ state: 'detached' });
  await frame.locator('.main-action').click();
  await frame.locator('.main-action.danger').click();
  // Each chapter stays long enough to be read.
  await frame.locator('.is-summary', { hasText: /Tour complete|둘러보기 완료/ }).waitFor({ timeout: 240_000 });
  const enter = (line) => frame.locator('#cli').pressSequentially(`${line}\n`);
  await enter('get user:3');
  await frame.locator('.answer', { hasText: '"value-' }).waitFor();
  await enter('cluster nodes');
  await frame.locator('.answer > .btn').dispatchEvent('click');
  await enter('cluster info');
  await enter('cluster slots');
  await frame.locator('.panel-con .body', { hasText: /myself.*cluster_state:ok.*\(integer\) 16383/s }).waitFor({ state: 'attached' });
}

/**
 * Takes the tour with two commands in between.
 * @param {import('@playwright/test').Page} page
 */
export async function firstStep(page) {
  await page.locator('#app .main-action').click();
  await page.locator('.main-action.danger').waitFor();
  await say(page, 'set score 42', 'OK');
  await page.keyboard.type('set cart apples\n', { delay: 100 });
  await page.locator('.answer').getByText('Redirected').waitFor();
  await page.locator('.main-action.danger').click();
  await told(page);
}

/** Runs in the page, and collects in `requests` what it sends to the engine's worker. */
export function keepRequests() {
  const { postMessage } = Worker.prototype;
  globalThis.requests = [];
  Worker.prototype.postMessage = function post(message) {
    if (message.said) globalThis.requests.push(message.said);
    postMessage.call(this, message);
  };
}

/** Serves an article with the README's live block. @param {string} lang @param {string} site Slotlab's address. */
export function readmeArticle(lang, site = home.href) {
  const [block] = snippets('console', '../README.md').filter((it) => it.startsWith('# redis-cluster'));
  return serve({ 'index.html': html(`<div lang="${lang}"><pre><code>${block}</code></pre></div><script src="${site}blocks.js"></script>`) });
}

/** Runs that block to its last reply. @param {import('@playwright/test').Page} page */
export async function runReadmeBlock(page) {
  const outputs = await runBlock(page.locator('.slotlab-block'));
  if (!outputs.at(-1)?.includes('"Ada"')) throw new Error(`the block printed ${outputs}`);
}
