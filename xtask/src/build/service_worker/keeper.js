// The service worker. The build writes VERSION, and FILES with the SHA-256 of each, above this line.
//
// Each version has its own cache, and takes over once that is complete. Open tabs keep running their version, whose
// files have other names and stay cached. The manual and the hash page join that cache only as they are read.

const HOME = registration.scope;
/** Alone, this is the cache of releases before there was one for each version. */
const PREFIX = `slotlab ${HOME}`;
const CACHE = `${PREFIX} ${VERSION}`;
/** What the page has downloaded itself (www/update.js). It is not verified yet, so it is never served. */
const DOWNLOADS = `slotlab-downloads ${HOME}`;
/** The entry of a replaced version's cache that lists the tabs that were open then. */
const TABS = `${HOME}?tabs`;
const HASHED = /\.[0-9a-f]{8}\.\w+$/;
/** The manual, the hash page, and the scripts of the manual's figures and blocks. */
const KEPT_WHEN_READ = /^(manual\/|hash\/|(embed|blocks)\.js$)/;
const OFFLINE_TEXTS = {
  en: ['This page is not available offline', 'You are offline, or the site is unavailable. Reload this page when you are connected.', 'Open the playground'],
  ko: ['오프라인에서는 볼 수 없는 페이지입니다', '오프라인 상태이거나 사이트에 연결할 수 없습니다. 연결되면 이 페이지를 새로 고치세요.', '실습 화면 열기'],
};
/** Browsers refuse these files under another type. */
const TYPES = { js: /javascript|ecmascript/i, css: /css/i };
const STALL_MS = 20_000;
const EMBED_TIMEOUT_MS = 3000;

const inCache = (cacheName, url) => caches.match(url, { cacheName, ignoreVary: true });
const otherCaches = async () => (await caches.keys()).filter((name) => name !== CACHE && `${name} `.startsWith(`${PREFIX} `));

async function inAnyVersion(url) {
  let response = await inCache(CACHE, url);
  for (const name of response ? [] : await otherCaches()) response ??= await inCache(name, url);
  return response;
}

/** Fails on a stall, which would otherwise block every later update for minutes. */
async function download(url, cache) {
  const stall = new AbortController();
  const startTimer = () => setTimeout(() => stall.abort(), STALL_MS);
  let timer = startTimer();
  try {
    const response = await fetch(url, { cache, signal: stall.signal });
    for (const reader = response.clone().body.getReader(); !(await reader.read()).done;) {
      clearTimeout(timer);
      timer = startTimer();
    }
    return response;
  } finally {
    clearTimeout(timer);
  }
}

/** A half-deployed site may answer with a part of a file, an error page or the previous index.html. */
async function isIntact(name, response) {
  if (!response?.ok) return false;
  // Hosts add to HTML, so its bytes are not compared.
  if (!name) return new RegExp(`${VERSION}.*</html>`, 's').test(await response.clone().text());
  const digest = await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer());
  const hasType = TYPES[name.split('.').pop()]?.test(response.headers.get('content-type')) ?? true;
  return hasType && btoa(String.fromCharCode(...new Uint8Array(digest))) === FILES[name];
}

/** A file, or the page for the empty name, from the cheapest source that has it. */
async function obtain(name) {
  const url = HOME + name;
  const sources = [() => inAnyVersion(url), () => inCache(DOWNLOADS, url), () => download(url, 'force-cache'), () => download(url, 'reload')];
  for (const source of sources) {
    const response = await source();
    // A redirected response cannot answer a navigation.
    if (await isIntact(name, response)) return response.redirected ? new Response(response.body, response) : response;
  }
  throw new Error(`${url} does not belong to version ${VERSION}`);
}

/** One file at a time, which leaves bandwidth to the page. The next attempt continues where this one fails. */
async function install() {
  const page = await obtain('');
  const cache = await caches.open(CACHE);
  await cache.delete(TABS);
  for (const name of Object.keys(FILES)) {
    if (!await inCache(CACHE, HOME + name)) await cache.put(HOME + name, await obtain(name));
  }
  await cache.put(HOME, page);
}

/** The version that is replaced now always stays: a tab that is just opening it is not listed yet. */
async function deleteUnusedVersions() {
  const open = (await clients.matchAll({ includeUncontrolled: true })).filter(({ url }) => url.startsWith(HOME)).map(({ id }) => id);
  for (const name of await otherCaches()) {
    const tabs = await (await inCache(name, TABS))?.json();
    if (!tabs) await (await caches.open(name)).put(TABS, new Response(JSON.stringify(open)));
    else if (!tabs.some((id) => open.includes(id))) await caches.delete(name);
  }
}

/** Another application of this origin may have deleted the cache. */
async function repair() {
  if (!await inCache(CACHE, HOME)) await install();
}

const page = async (request) => (await inCache(CACHE, HOME).catch(() => {})) ?? fetch(request);

/** An embed must match the article's embed.js, which comes from the network. */
async function embed(request) {
  const fresh = fetch(request);
  const timeout = new Promise((resolve) => { setTimeout(resolve, EMBED_TIMEOUT_MS); });
  const response = await Promise.race([fresh.catch(() => {}), timeout]);
  return response?.ok ? response : (await inCache(CACHE, HOME)) ?? fresh;
}

const file = async (request) => (await inAnyVersion(request.url).catch(() => {})) ?? fetch(request);

/**
 * What stands in for a page that is not cached, in the language of its address or else of the browser.
 * @param {Request} request
 * @param {string} name
 */
function offlinePage(request, name) {
  const asked = name.startsWith('manual/ko/') ? 'ko' : new URL(request.url).searchParams.get('lang') ?? navigator.language;
  const lang = /^ko\b/.test(asked) ? 'ko' : 'en';
  const [title, advice, link] = OFFLINE_TEXTS[lang];
  const html = `<!doctype html><html lang="${lang}"><meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark"><link rel="icon" href="data:,"><title>${title}</title>
    <style>body { max-width: 36em; margin: 2em auto; padding: 0 1em; font: 1rem/1.5 system-ui, sans-serif; word-break: keep-all } h1 { font-size: 1.4em }</style>
    <main><h1>${title}</h1><p>${advice}</p><p><a href="${HOME}" target="_top">${link}</a></p></main></html>`;
  return new Response(html, { status: 503, headers: { 'content-type': 'text/html; charset=utf-8' } });
}

/**
 * These files are not verified, so their copy answers only when the network does not.
 * @param {{ request: Request, waitUntil: (work: Promise<unknown>) => void }} event
 * @param {string} name
 */
async function keepWhenRead(event, name) {
  const { request } = event;
  const url = HOME + name.replace(/\/index\.html$/, '/');
  try {
    const response = await fetch(request);
    if (response.status === 200 && !response.redirected) {
      const copy = response.clone();
      event.waitUntil(caches.open(CACHE).then((cache) => cache.put(url, copy)).catch(() => {}));
    }
    return response;
  } catch {
    return (await inCache(CACHE, url).catch(() => {})) ?? (request.mode === 'navigate' ? offlinePage(request, name) : Response.error());
  }
}

addEventListener('install', (event) => event.waitUntil(install().then(() => { skipWaiting(); })));
addEventListener('message', (event) => event.data === 'repair' && event.waitUntil(repair()));
addEventListener('activate', (event) => event.waitUntil(Promise.all([clients.claim(), deleteUnusedVersions(), caches.delete(DOWNLOADS)])));
addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || !request.url.startsWith(HOME)) return;
  const [name] = request.url.slice(HOME.length).split(/[?#]/);
  if (name === '' || name === 'index.html') event.respondWith(new URL(request.url).searchParams.has('embed') ? embed(request) : page(request));
  else if (KEPT_WHEN_READ.test(name)) event.respondWith(keepWhenRead(event, name));
  else if (HASHED.test(name)) event.respondWith(file(request));
});
