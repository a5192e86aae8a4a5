// Installs the service worker (xtask/src/build/service_worker/), and updates at once when a link may need a newer version.

/** @typedef {'checking' | 'downloading' | 'ready' | 'newest' | 'unreachable' | 'failed'} State */

/** English and Korean. */
const TEXTS = {
  title: ['This may need a newer Slotlab', '새 버전의 Slotlab이 필요할 수 있습니다'],
  checking: ['Checking for an update…', '업데이트를 확인하는 중…'],
  downloading: ['Downloading the update… Your work is kept.', '업데이트를 내려받는 중… 작업한 내용은 그대로 유지됩니다.'],
  ready: ['The update is ready. Reload, then open the link or file again.', '업데이트가 준비되었습니다. 새로 고친 뒤 링크나 파일을 다시 여세요.'],
  newest: ['This site has no newer version.', '이 사이트에는 더 새로운 버전이 없습니다.'],
  unreachable: ['Could not check for an update. You are offline, or the site is unavailable.', '업데이트를 확인하지 못했습니다. 오프라인 상태이거나 사이트에 연결할 수 없습니다.'],
  failed: ['There is an update, but it could not be downloaded. This version still works.', '업데이트가 있지만 내려받지 못했습니다. 지금 버전은 계속 사용할 수 있습니다.'],
  retry: ['Retry', '다시 시도'],
  reload: ['Reload', '새로 고침'],
  close: ['Close', '닫기'],
};
/** The version that this tab has left by itself. It does so only once, whatever a server or a cache answers. */
const RELOADED_KEY = 'slotlab.updated-from';
/** A quicker check that finds nothing is not shown. */
const QUIET_MS = 1500;
const CHECK_TIMEOUT_MS = 20_000;

const version = document.querySelector('meta[name=slotlab-version]')?.getAttribute('content') ?? '';
const loadedUrl = location.href;
// A sandboxed frame throws on access to `serviceWorker`.
const workers = version && origin !== 'null' && !new URLSearchParams(location.search).has('embed') ? navigator.serviceWorker : undefined;

/** The history entry as it was opened, which the program rewrites; none once the learner has done something there. */
let link = /** @type {{ url: string, state: unknown } | undefined} */ ({ url: loadedUrl, state: history.state });
/** Of the check in progress, also before it is shown. @type {HTMLDialogElement | undefined} */
let dialog;
let wasDismissed = false;

/**
 * Caches the page for later visits, or looks for an update in the background.
 * @param {Map<string, Response>} downloads The files that the page has, by URL.
 */
export async function install(downloads) {
  if (!workers || top !== self) return;
  try {
    const home = new URL('./', loadedUrl).href;
    const registration = await workers.getRegistration();
    if (registration?.scope === home && registration.active) {
      registration.active.postMessage('repair');
      await registration.update();
      return;
    }
    // The HTTP cache may be off, or refuse large files. It has the page itself under the address with the query.
    await caches.delete(`slotlab-downloads ${home}`);
    const cache = await caches.open(`slotlab-downloads ${home}`);
    await Promise.allSettled([
      ...[...downloads].map(([url, response]) => cache.put(url, response.clone())),
      fetch(loadedUrl, { cache: 'force-cache' }).then((page) => cache.put(home, page)),
    ]);
    await workers.register(`${home}keeper.js`);
  } catch {
    // Offline, or storage is refused. The next visit tries again.
  }
}

/** Whether a reload would start another version. The service worker answers this from its cache. */
async function isReplaced() {
  const page = await fetch('./');
  return page.ok && !(await page.text()).includes(version);
}

/** @param {() => void} onDownload @returns {Promise<State>} */
async function update(onDownload) {
  const registration = await workers?.getRegistration();
  if (!registration || await isReplaced()) return 'ready';
  const next = () => registration.installing ?? registration.waiting;
  // The browser may have begun an update by itself, and would answer ours only after it.
  const isReachable = Boolean(next()) || await new Promise((resolve) => {
    registration.onupdatefound = () => resolve(true);
    registration.update().then(() => resolve(true), () => resolve(false));
    setTimeout(resolve, CHECK_TIMEOUT_MS, false);
  });
  const worker = next();
  if (worker) onDownload();
  while (worker && !['activated', 'redundant'].includes(worker.state)) {
    await new Promise((resolve) => { worker.addEventListener('statechange', resolve, { once: true }); });
  }
  if (await isReplaced()) return 'ready';
  if (worker?.state === 'redundant') return 'failed';
  return isReachable ? 'newest' : 'unreachable';
}

/** @param {keyof typeof TEXTS} id */
const text = (id) => TEXTS[id][document.documentElement.lang === 'ko' ? 1 : 0];

function createDialog() {
  const element = Object.assign(document.createElement('dialog'), { id: 'update' });
  element.setAttribute('aria-labelledby', 'update-title');
  element.setAttribute('aria-describedby', 'update-status');
  element.innerHTML = `<h2 id="update-title">${text('title')}</h2><p id="update-status" role="status"></p>
    <progress aria-labelledby="update-status"></progress><button class="btn pri"></button><button class="btn">${text('close')}</button>`;
  element.lastElementChild?.addEventListener('click', () => element.close());
  // Keeps the page's shortcuts from acting behind it.
  element.addEventListener('keydown', (event) => event.stopPropagation());
  element.addEventListener('close', () => {
    wasDismissed = true;
    cancel();
  });
  return element;
}

/** @param {HTMLDialogElement} element @param {State} state */
function show(element, state) {
  if (element !== dialog) return;
  const [, status, progress, action, close] = /** @type {HTMLElement[]} */ ([...element.children]);
  element.dataset.state = state;
  status.textContent = text(state);
  progress.hidden = state !== 'checking' && state !== 'downloading';
  action.hidden = !progress.hidden || state === 'newest';
  action.textContent = text(state === 'ready' ? 'reload' : 'retry');
  action.onclick = state === 'ready' ? reload : () => check(element);
  if (!element.open) document.body.appendChild(element).showModal();
  (action.hidden ? close : action).focus();
}

/** The download goes on, and the next visit gets its version. */
function cancel() {
  dialog?.remove();
  dialog = link = undefined;
}

function reload() {
  dispatchEvent(new Event('slotlab:reload'));
  if (link) history.replaceState(link.state, '', link.url);
  location.reload();
}

function mayReloadUnasked() {
  try {
    if (sessionStorage.getItem(RELOADED_KEY) === version) return false;
    sessionStorage.setItem(RELOADED_KEY, version);
    return true;
  } catch {
    return false;
  }
}

/** @param {HTMLDialogElement} element */
async function check(element) {
  if (element.open) show(element, 'checking');
  const timer = setTimeout(() => element.open || show(element, 'checking'), QUIET_MS);
  const state = await update(() => show(element, 'downloading')).catch(() => /** @type {State} */ ('unreachable'));
  clearTimeout(timer);
  if (element !== dialog) return;
  if (state === 'newest' && !element.open) cancel();
  else if (state === 'ready' && link && mayReloadUnasked()) reload();
  else show(element, state);
}

if (workers) {
  addEventListener('slotlab:needs-update', () => {
    if (!workers.controller || dialog || wasDismissed) return;
    dialog = createDialog();
    check(dialog);
  });
  addEventListener('hashchange', () => {
    cancel();
    [link, wasDismissed] = [{ url: location.href, state: history.state }, false];
  });
  // A learner who has started to work is not interrupted.
  for (const name of ['click', 'keydown', 'paste', 'drop']) {
    addEventListener(name, ({ isTrusted }) => isTrusted && !dialog?.open && !document.getElementById('first') && cancel(), true);
  }
}
