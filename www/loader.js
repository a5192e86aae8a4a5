// Starts the page and downloads its files: each once, with progress, and with a message for each kind of fault.
//
// A download's promise stays pending across faults and Retry, so whatever waits for it simply continues. If a deployment has
// deleted the file, the page reloads into the new version, and www/resume.js carries the work over.
// This is a classic ES2019 script that depends on no other file, because it reports on the modules, the styles and old browsers.

'use strict';

/**
 * @typedef {'stalled' | 'failed' | 'missing' | 'refused' | 'type' | 'old'} Fault
 * @typedef {'program' | 'course' | 'rest' | 'texts' | 'lessons' | 'file'} Label
 * @typedef {object} Options
 * @property {boolean} [background] Shows nothing until the file is also requested without this option.
 * @property {boolean} [cancellable] The page works without the file. Cancel rejects the promise.
 * @property {Label} [label]
 * @typedef {object} Task
 * @property {string} url
 * @property {Options} options
 * @property {'loading' | 'compiling' | 'done' | Fault} state
 * @property {string} detail What the server answered, for whoever hosts the page.
 * @property {number} received Bytes after decompression.
 * @property {number} retries
 * @property {AbortController} attempt
 * @property {(task: Task, signal: AbortSignal) => Promise<unknown>} load
 * @property {Promise<unknown>} promise
 * @property {(value: unknown) => void} resolve
 * @property {(error: unknown) => void} reject
 */
{
  /** English and Korean. The locale files are among the downloads. */
  const MESSAGES = {
    program: ['Loading the simulator…', '시뮬레이터를 불러오는 중…'],
    course: ['Loading the learning tools…', '학습 기능을 불러오는 중…'],
    rest: ['Loading more of the simulator…', '시뮬레이터의 나머지 기능을 불러오는 중…'],
    texts: ['Loading the interface text…', '화면 문구를 불러오는 중…'],
    lessons: ['Loading the lessons…', '학습 내용을 불러오는 중…'],
    file: ['Loading a file for this feature…', '이 기능에 필요한 파일을 불러오는 중…'],
    stalled: [
      'The download has stalled. You can keep waiting or retry.',
      '다운로드가 멈췄습니다. 더 기다리거나 다시 시도해 주세요.',
    ],
    failed: [
      'A file could not be downloaded. The connection or the server may be down. Retry to continue where you were.',
      '파일을 내려받지 못했습니다. 네트워크나 서버에 문제가 있을 수 있습니다. 다시 시도하면 하던 곳에서 이어집니다.',
    ],
    missing: [
      'A file is missing from the server. If the site was updated, reload the page to get the new version.',
      '필요한 파일이 서버에 없습니다. 사이트가 업데이트되었다면 새로 고침하여 새 버전을 받을 수 있습니다.',
    ],
    refused: [
      'The server refused to send a file. If the site was updated or your sign-in has expired, reload the page.',
      '서버가 파일 요청을 거부했습니다. 사이트가 업데이트되었거나 로그인이 만료되었다면 새로 고침해 주세요.',
    ],
    type: [
      'The server sent the wrong type of file. If this network needs a sign-in, sign in and retry. Otherwise reload, or tell the site’s owner.',
      '서버가 잘못된 형식의 파일을 보냈습니다. 로그인이 필요한 네트워크라면 로그인한 뒤 다시 시도해 주세요. 아니라면 새로 고침하거나 사이트 운영자에게 알려 주세요.',
    ],
    old: [
      'This browser is too old for Slotlab, or a feature is turned off. Use Safari 16.4, Firefox 121, Chrome or Edge 109, or a later version.',
      '브라우저가 너무 오래되었거나 필요한 기능이 꺼져 있습니다. Safari 16.4, Firefox 121, Chrome 또는 Edge 109 이상을 사용해 주세요.',
    ],
    updated: ['Slotlab was updated and has reloaded. Your work is kept.', 'Slotlab이 업데이트되어 새로 고침했습니다. 작업한 내용은 그대로입니다.'],
    retry: ['Retry', '다시 시도'],
    reload: ['Reload the page', '새로 고침'],
    cancel: ['Cancel', '취소'],
    ignore: ['Continue anyway', '그래도 계속'],
  };
  /** @type {Fault[]} Of several faults, the first in this order is shown. */
  const FAULTS = ['old', 'missing', 'refused', 'type', 'failed', 'stalled'];
  /** @type {Record<number, Fault>} */
  const STATUS_FAULTS = { 401: 'refused', 403: 'refused', 404: 'missing', 410: 'missing' };
  /** Counted in timer ticks, so that a busy or suspended page is not taken for a stall. */
  const STALL_SECONDS = 10;
  /** How long a failed download waits before it is tried once more without asking. */
  const RETRY_MS = 1000;
  const NOTICE_MS = 8000;
  /** Without these the layout is broken, but the simulator runs. */
  const CSS_FEATURES = ['selector(:has(a))', '(container-type: size)', '(height: 1dvh)'];
  /** A module with the type `(func (param externref))`. Reference types are the newest feature that the programs use. */
  const WASM_PROBE = [0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 96, 1, 111, 0];

  const root = document.documentElement;
  const element = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
  const links = (/** @type {string} */ selector) => [...document.querySelectorAll('link')].filter((link) => link.matches(selector));
  const absolute = (/** @type {string | URL} */ url) => new URL(url, location.href).href;

  /** @type {Map<string, Task>} */
  const tasks = new Map();
  /** @type {Set<Task>} What the progress counts: all that was requested since the page last waited for nothing. */
  const awaited = new Set();
  /** @type {Record<string, { url: string, size: number }>} The files of a published page, by their path without the hash. */
  const files = {};
  /** @type {Map<string, Response>} For the offline cache, which then need not download them again. */
  const responses = new Map();
  /** @type {(() => void)[]} */
  const idleCallbacks = [];
  let silentSeconds = 0;
  let stallTimer = 0;
  let isLeaving = false;
  let showsUpdate = false;
  /** @type {Element | null} What had the focus before Tab led into the message. */
  let previousFocus = null;

  const hasFault = (/** @type {Task} */ task) => FAULTS.some((fault) => fault === task.state);
  const inTransfer = () => [...tasks.values()].filter((task) => task.state === 'loading');
  const fileName = (/** @type {string} */ url) => url.slice(url.lastIndexOf('/') + 1);

  class DownloadError extends Error {
    /** @param {Fault} fault @param {string} url @param {string} [answer] */
    constructor(fault, url, answer) {
      super([fileName(url), answer].filter(Boolean).join(': '));
      this.fault = fault;
    }
  }

  /** @param {string | URL} address @param {Task['load']} load @param {Options} options */
  function request(address, load, options = {}) {
    const url = absolute(address);
    const known = tasks.get(url);
    const task = known || /** @type {Task} */ ({ url, load, options, retries: 0 });
    if (!known) {
      task.promise = new Promise((resolve, reject) => Object.assign(task, { resolve, reject }));
      tasks.set(url, task);
      start(task);
    }
    if (!options.background && task.state !== 'done' && !awaited.has(task)) {
      awaited.add(task);
      task.options = options;
      // Nobody saw this fault, and its cause may be gone.
      if (hasFault(task)) retry(task);
    }
    update();
    return task.promise;
  }

  /** @param {Task} task */
  async function start(task) {
    Object.assign(task, { state: 'loading', received: 0, detail: fileName(task.url), attempt: new AbortController() });
    const { signal } = task.attempt;
    silentSeconds = 0;
    try {
      const value = await task.load(task, signal);
      if (signal.aborted) return;
      task.state = 'done';
      task.resolve(value);
    } catch (error) {
      const isOutdated = !signal.aborted && error instanceof DownloadError && awaited.has(task) && mayBeDeleted(error.fault) && await isReplaced(signal);
      if (signal.aborted || (isOutdated && reloadUnasked())) return;
      if (error instanceof DownloadError) Object.assign(task, { state: error.fault, detail: error.message });
      else abandon(task, error);
    }
    update();
  }

  /** @param {Task} task */
  function retry(task) {
    task.attempt.abort();
    task.retries += 1;
    isLeaving = false;
    start(task);
  }

  /** @param {Task} task @param {unknown} error */
  function abandon(task, error) {
    task.attempt.abort();
    tasks.delete(task.url);
    awaited.delete(task);
    task.reject(error);
  }

  /** A server may send one file after another, so a file has stalled only if nothing at all arrives. */
  function tick() {
    silentSeconds += 1;
    if (silentSeconds < STALL_SECONDS) return;
    inTransfer().forEach((task) => { task.state = 'stalled'; });
    // A pending style sheet keeps the message from being painted, unless a script has inserted it.
    links('head > [rel=stylesheet]').filter((link) => !link.sheet).forEach((link) => document.body.append(link));
    update();
  }

  /** @param {string} url @param {AbortSignal} signal @param {boolean} skipsCache The cache may hold the faulty answer. */
  async function fetchOk(url, signal, skipsCache) {
    const response = await fetch(url, { signal, cache: skipsCache ? 'reload' : 'default' }).catch(() => null);
    if (!response) throw new DownloadError('failed', url);
    if (!response.ok) throw new DownloadError(STATUS_FAULTS[response.status] || 'failed', url, `HTTP ${response.status}`);
    return response;
  }

  const typeOf = (/** @type {Response} */ response) => response.headers.get('content-type') || '';

  /** Reads the body and counts it. @param {Task} task @param {Response} response */
  async function receive(task, response) {
    const chunks = [];
    try {
      const reader = /** @type {ReadableStream} */ (response.body).getReader();
      for (let part = await reader.read(); !part.done; part = await reader.read()) {
        chunks.push(part.value);
        task.received += part.value.length;
        task.state = 'loading';
        silentSeconds = 0;
        update();
      }
    } catch {
      throw new DownloadError('failed', task.url);
    }
    const bytes = new Uint8Array(task.received);
    let offset = 0;
    for (const chunk of chunks) {
      bytes.set(chunk, offset);
      offset += chunk.length;
    }
    // Single-page hosts and sign-in portals answer with HTML. Otherwise the declared type of data does not matter.
    const isHtml = /^\s*</.test(new TextDecoder().decode(bytes.subarray(0, 200)));
    if (isHtml && !task.url.endsWith('.html')) throw new DownloadError('type', task.url, typeOf(response));
    return bytes;
  }

  /** @param {Task} task @param {Uint8Array<ArrayBuffer>} bytes @param {string} type */
  function keepResponse(task, bytes, type) {
    if (top === self && task.url.startsWith('http')) responses.set(task.url, new Response(bytes, { headers: { 'content-type': type } }));
  }

  /** @type {Task['load']} */
  async function loadText(task, signal) {
    const response = await fetchOk(task.url, signal, task.retries > 0);
    const bytes = await receive(task, response);
    keepResponse(task, bytes, typeOf(response));
    return new TextDecoder().decode(bytes);
  }

  /** @type {Task['load']} */
  async function loadWasm(task, signal) {
    const response = await fetchOk(task.url, signal, task.retries > 0);
    const streams = typeOf(response) === 'application/wasm';
    // The browser caches compiled code only for a response of its own, so a copy is counted.
    const body = receive(task, streams ? response.clone() : response);
    const streamed = streams && WebAssembly.compileStreaming(response).catch(() => null);
    const bytes = await body;
    task.state = 'compiling';
    update();
    const module = await streamed || await WebAssembly.compile(bytes).catch((error) => {
      throw error instanceof WebAssembly.CompileError ? new DownloadError('failed', task.url, error.message) : error;
    });
    keepResponse(task, bytes, 'application/wasm');
    return module;
  }

  /** Tries once more if the first attempt fails in a way that may pass. @param {Task['load']} load @returns {Task['load']} */
  const withRetry = (load) => (task, signal) => load(task, signal).catch(async (error) => {
    if (error.fault !== 'failed' || task.retries > 0) throw error;
    await new Promise((resolve) => { setTimeout(resolve, RETRY_MS); });
    if (signal.aborted) throw error;
    Object.assign(task, { retries: 1, received: 0, state: 'loading' });
    return load(task, signal);
  });

  /**
   * Throws the fault of a script or style sheet, which the browser does not tell. It may lie in any script that this one imports.
   * @param {string} url @param {AbortSignal} signal
   */
  async function diagnose(url, signal) {
    const isScript = !url.endsWith('.css');
    const check = async (/** @type {string} */ address) => {
      const response = await fetchOk(address, signal, true);
      if (!(isScript ? /(java|ecma)script/i : /css/i).test(typeOf(response))) throw new DownloadError('type', address, typeOf(response));
      await response.text().catch(() => Promise.reject(new DownloadError('failed', address)));
    };
    await check(url);
    const others = Object.values(files).map((file) => file.url).filter((other) => other.endsWith('.js') && other !== url);
    if (isScript) await Promise.all(others.map(check));
  }

  /**
   * Watches a script that the browser loads in `run`, which can be repeated. Rejects if it fails although its files are in order.
   * @param {string | URL} url @param {(signal: AbortSignal) => Promise<unknown>} run @param {Options} [options]
   */
  function script(url, run, options) {
    /** @type {Task['load']} */
    const load = (task, signal) => run(signal).catch(() => diagnose(task.url, signal).then(() => run(signal)));
    return request(url, load, options).finally(() => tasks.delete(absolute(url)));
  }

  /**
   * The same for what loads before the simulator runs. A browser never asks twice for a module that failed, so Retry reloads
   * the page, but only once the server answers.
   * @param {string | URL} url @param {() => Promise<unknown>} run
   */
  function startup(url, run) {
    return request(url, async (task, signal) => {
      if (task.retries > 0) return diagnose(task.url, signal).then(() => new Promise(reload));
      return run().catch(() => diagnose(task.url, signal).then(() => Promise.reject(new DownloadError('failed', task.url))));
    });
  }

  function reload() {
    dispatchEvent(new Event('slotlab:reload'));
    location.reload();
  }

  /**
   * S3 answers 403 for a missing file, a single-page host answers with HTML, and a sandboxed frame cannot read an error page
   * without a CORS header.
   * @param {Fault | undefined} fault
   */
  function mayBeDeleted(fault) {
    return fault === 'missing' || fault === 'refused' || fault === 'type' || (fault === 'failed' && origin === 'null' && navigator.onLine);
  }

  /** Only a published page has a version. @param {Document} page */
  function versionOf(page) {
    const meta = page.querySelector('meta[name=slotlab-version]');
    return meta && meta.getAttribute('content');
  }

  /** Whether a reload would start another version. @param {AbortSignal} [signal] */
  async function isReplaced(signal) {
    if (!versionOf(document)) return false;
    try {
      const [head] = (await (await fetch(location.href, { signal, cache: 'no-cache' })).text()).split('</head>');
      const version = versionOf(new DOMParser().parseFromString(head, 'text/html'));
      return Boolean(version) && version !== versionOf(document);
    } catch {
      return false;
    }
  }

  /** Reloads, unless that would lose work, or a reload has already led back to this version. Returns whether it does. */
  function reloadUnasked() {
    if (isLeaving) return true;
    const key = `slotlab-left ${versionOf(document)}`;
    const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
    const wasReloaded = !navigation || navigation.type === 'reload';
    try {
      if (wasReloaded && sessionStorage.getItem(key)) return false;
      sessionStorage.setItem(key, 'yes');
    } catch {
      // Without storage, only an embed keeps its work.
      if (wasReloaded || !new URLSearchParams(location.search).has('embed')) return false;
    }
    isLeaving = dispatchEvent(new Event('slotlab:before-reload', { cancelable: true }));
    if (isLeaving) reload();
    return isLeaving;
  }

  function announceUpdate() {
    const show = (/** @type {boolean} */ isShown) => {
      showsUpdate = isShown;
      update();
    };
    show(true);
    setTimeout(show, NOTICE_MS, false);
  }

  function update() {
    if (inTransfer().length > 0) {
      stallTimer = stallTimer || window.setInterval(tick, 1000);
    } else {
      clearInterval(stallTimer);
      stallTimer = 0;
      idleCallbacks.splice(0).forEach((callback) => callback());
    }
    const pending = [...awaited].filter((task) => task.state !== 'done');
    if (pending.length === 0) awaited.clear();
    showProgress();
    showMessage(pending);
  }

  /** @param {Task} task */
  function sizeOf({ url }) {
    const file = Object.values(files).find((it) => it.url === url);
    return file && !url.endsWith('.js') ? file.size : 0;
  }

  /** Writes only a change, because a screen reader announces each write. @param {string} id @param {string} text */
  function setText(id, text) {
    if (element(id).textContent !== text) element(id).textContent = text;
  }

  function showProgress() {
    const total = [...awaited].reduce((sum, task) => sum + sizeOf(task), 0);
    const received = [...awaited].reduce((sum, task) => sum + Math.min(task.received, sizeOf(task)), 0);
    for (const bar of document.querySelectorAll('#wait-progress, #download progress')) {
      if (total) bar.setAttribute('value', String(received / total));
      else bar.removeAttribute('value');
    }
    for (const id of ['download-percent', 'first-percent'].filter(element)) setText(id, total ? `${Math.floor(100 * received / total)}%` : '');
  }

  /** @param {Task[]} pending */
  function showMessage(pending) {
    const say = (/** @type {keyof typeof MESSAGES} */ id) => MESSAGES[id][root.lang === 'ko' ? 1 : 0];
    const panel = element('download');
    const fault = FAULTS.find((it) => pending.some((task) => task.state === it));
    const [shown] = pending.filter((task) => !fault || task.state === fault).sort((a, b) => sizeOf(b) - sizeOf(a));
    if (!fault) {
      if (previousFocus instanceof HTMLElement && panel.contains(document.activeElement)) previousFocus.focus({ preventScroll: true });
      previousFocus = null;
    }
    const notice = showsUpdate && !shown ? say('updated') : '';
    panel.hidden = !shown && !notice;
    panel.dataset.state = fault || 'loading';
    panel.classList.toggle('is-notice', Boolean(notice));
    setText('download-status', shown && !fault ? say(shown.options.label || 'program') : notice);
    setText('download-fault', fault ? say(fault) : '');
    setText('download-detail', fault ? shown.detail : '');
    const offer = (/** @type {keyof typeof MESSAGES} */ name, /** @type {unknown} */ isOffered) => {
      setText(`download-${name}`, isOffered ? say(name) : '');
      element(`download-${name}`).hidden = !isOffered;
    };
    offer('retry', fault && fault !== 'old');
    offer('reload', mayBeDeleted(fault));
    offer('cancel', fault && shown.options.cancellable);
    offer('ignore', fault === 'old' && hasWasm());
  }

  function listen() {
    const panel = element('download');
    const forFaults = (/** @type {(task: Task) => unknown} */ act) => () => {
      [...tasks.values()].filter(hasFault).forEach(act);
      update();
    };
    element('download-retry').onclick = element('download-ignore').onclick = forFaults(retry);
    element('download-cancel').onclick = forFaults((task) => task.options.cancellable && abandon(task, new DOMException('Cancelled', 'AbortError')));
    element('download-reload').onclick = reload;
    addEventListener('online', forFaults((task) => task.state !== 'old' && retry(task)));
    // The focus stays in the field that is being typed in.
    panel.onmousedown = (event) => { if (event.target instanceof HTMLButtonElement) event.preventDefault(); };
    // A waiting page holds keys back, and dialogs and the prompt take Tab for themselves. This listener precedes theirs.
    addEventListener('keydown', (event) => {
      const button = panel.querySelector('button:not([hidden])');
      if (!(button instanceof HTMLElement)) return;
      const isInside = panel.contains(document.activeElement);
      // An embed must let the focus go on into the article.
      const enters = event.key === 'Tab' && !event.shiftKey && !isInside && !(previousFocus && top !== self);
      if (isInside || enters) event.stopImmediatePropagation();
      if (!enters) return;
      event.preventDefault();
      previousFocus = document.activeElement;
      button.focus();
    }, true);
  }

  function hasWasm() {
    try {
      return Boolean(new WebAssembly.Module(Uint8Array.from(WASM_PROBE)));
    } catch {
      return false;
    }
  }

  /** @param {Task} task Its retry is "Continue anyway". */
  async function checkBrowser({ retries }) {
    const lacking = hasWasm() ? CSS_FEATURES.filter((it) => retries === 0 && !CSS.supports(it)) : ['WebAssembly'];
    if (lacking.length > 0) throw new DownloadError('old', '', lacking.join(', '));
  }

  /** It must agree with `page` in crates/ui/kit/src/browser.rs, which cannot wait for another language's texts. */
  function language() {
    const query = new URLSearchParams(location.search);
    let chosen = query.get('lang');
    if (!query.has('embed')) chosen = /^(en|ko)([-_]|$)/i.test(chosen || '') ? String(chosen).toLowerCase() : null;
    try {
      if (chosen === null) chosen = localStorage.getItem('slotlab.lang');
    } catch {
      // Storage is forbidden.
    }
    return /^ko([-_]|$)/.test(chosen === null ? navigator.language : chosen) ? 'ko' : 'en';
  }

  async function loadStyles() {
    await Promise.all(links('[rel=stylesheet]').map((link) => link.sheet || document.readyState === 'complete' || new Promise((resolve) => {
      link.onload = link.onerror = resolve;
      // It may have failed before this script ran.
      addEventListener('load', resolve);
    })));
    if (getComputedStyle(element('first')).position !== 'fixed') throw new Error('The styles were not applied');
  }

  /** @param {HTMLLinkElement} link */
  function runScript({ href, rel }) {
    return startup(href, () => new Promise((onload, onerror) => {
      // A script that arrived damaged still fires `load`.
      addEventListener('error', ({ error, filename }) => error instanceof SyntaxError && filename.startsWith(absolute('www/')) && onerror(error));
      document.head.append(Object.assign(document.createElement('script'), { type: rel === 'modulepreload' ? 'module' : '', src: href, onload, onerror }));
    }));
  }

  /** Decodes the separators of a query that a mail or chat program has encoded, before any other script reads it. */
  function repairQuery() {
    const { search, hash } = location;
    const pairs = search.includes('=') ? search : search.replace(/%(?:25)?26(?=[\w-]+%(?:25)?3D)/gi, '&');
    let repaired = pairs.replace(/([?&][\w-]+)%(?:25)?3D/gi, '$1=');
    if (!hash) repaired = repaired.replace(/%(?:25)?23(?=[a-z]+(?:=|%(?:25)?3D)\d+\.e[\w-]{16})/i, '#');
    if (repaired !== search) history.replaceState(history.state, '', repaired + hash);
  }

  /** slotlab.html has neither linked styles nor linked scripts, and runs the scripts itself. */
  async function startPage() {
    repairQuery();
    root.lang = language();
    if (document.readyState === 'loading') await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve));
    for (const [path, [url, size]] of Object.entries(JSON.parse(element('file-list').textContent || ''))) files[path] = { url: absolute(url), size };
    listen();
    element('no-loader').remove();
    element('first').hidden = true;
    const [styles] = links('[rel=stylesheet]');
    if (styles) await startup(styles.href, loadStyles);
    await request('#browser', checkBrowser);
    element('first').hidden = false;
    for (const link of links('[data-run]')) await runScript(link);
  }

  Object.assign(window, {
    slotlabLoader: {
      files,
      responses,
      script,
      startup,
      reload,
      announceUpdate,
      language,
      text: (/** @type {string | URL} */ url, /** @type {Options} */ options) => request(url, withRetry(loadText), options),
      wasm: (/** @type {string | URL} */ url, /** @type {Options} */ options) => request(url, withRetry(loadWasm), options),
      /** @returns {Promise<void>} Resolves when every download has arrived, failed or stalled. */
      idle: () => new Promise((resolve) => { if (inTransfer().length > 0) idleCallbacks.push(resolve); else resolve(); }),
      started: startPage(),
    },
  });
}
