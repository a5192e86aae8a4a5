// Carries what is not saved otherwise across a reload: the lab of an embed, and during a download typed text and a waiting press.

import { heldText, inTurn, press } from './ahead.js';
import { loader } from './host.js';

/** The options that may differ between two loads of the same embed. */
const VARYING_OPTIONS = ['theme', 'start', 'height'];

const isEmbed = new URLSearchParams(location.search).has('embed');
const loadedUrl = location.href;
/** The frames of an article share their storage. */
const storageKey = () => `slotlab-typed ${isEmbed ? location.search : ''}`;

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/** @typedef {{ label: string, index: number }} Press A button, by its position among those with its label. */
/** @type {Set<Field>} */
const edited = new Set();
/** The lab that the frame has carried across its own reload. That works without storage too. @type {string | undefined} */
const carriedLab = isEmbed ? history.state?.lab : undefined;
let lab = carriedLab ?? '';
let isStartingOver = false;
let hasUnsavedWork = false;
/** The options that repeat the presses in a figure. */
let figureOptions = '';
let hasUnlinkableWork = false;
/** A command that has left the prompt and has no answer yet. */
let pendingCommand = '';
/** A pressed button that has no answer yet. @type {Press | undefined} */
let pendingPress;
let isUpdating = false;
let wasWaiting = false;
let isReloading = false;

/** @param {boolean} isWaiting Whether an action of the user waits for its answer. */
export function noteWaiting(isWaiting) {
  if (wasWaiting && !isWaiting) [pendingCommand, pendingPress] = ['', undefined];
  wasWaiting = isWaiting;
}

/** @param {boolean} hasUnsaved */
export function noteUnsavedWork(hasUnsaved) {
  hasUnsavedWork = hasUnsaved;
}

/** The key of an embed's lab. A changed address has another, and so have equal embeds on one page: embed.js names its frames. */
function labKey() {
  const url = new URL(loadedUrl);
  VARYING_OPTIONS.forEach((name) => url.searchParams.delete(name));
  const position = Array.from({ length: parent.length }, (_, index) => parent[index]).indexOf(window);
  return `slotlab-lab ${window.name || position} ${url}`;
}

export const resumedLab = () => carriedLab;

/** @returns {string | undefined} */
export function savedLab() {
  try {
    return (isEmbed && sessionStorage.getItem(labKey())) || undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} text An embed's lab in its saved form. It is empty if the reader has done nothing.
 * @param {boolean} isScripted Whether the page's script prepares the lab again on its next visit.
 * @returns {boolean} False if the browser refuses to store it.
 */
export function rememberLab(text, isScripted) {
  [lab, figureOptions, hasUnlinkableWork] = [text, '', false];
  const isKept = text && !isScripted && !isStartingOver;
  try {
    if (isKept) sessionStorage.setItem(labKey(), text);
    else sessionStorage.removeItem(labKey());
    return true;
  } catch {
    return !isKept;
  }
}

function discardLab() {
  isStartingOver = true;
  rememberLab('', false);
}

export function startOver() {
  discardLab();
  const url = new URL(location.href);
  url.searchParams.delete('start');
  history.replaceState(null, '', url);
  location.reload();
}

/** @param {string} query */
export function rememberOptions(query) {
  [lab, figureOptions, hasUnlinkableWork] = ['', query, false];
}

let resolveUnlinkable = () => {};
/** Resolves once an embed has work that a reload would lose. @type {Promise<void>} */
export const unlinkableWork = new Promise((resolve) => { resolveUnlinkable = resolve; });

export function noteUnlinkableWork() {
  [lab, hasUnlinkableWork] = ['', true];
  resolveUnlinkable();
}

const nameOf = (/** @type {Element} */ field) => field.id || field.getAttribute('aria-label') || field.closest('label')?.textContent;

const labelOf = (/** @type {Element} */ button) => `${button.className} ${button.getAttribute('aria-label') ?? button.textContent}`;
const buttonsWith = (/** @type {string} */ label) => [...document.querySelectorAll('#app button')].filter((button) => labelOf(button) === label);

const hasConsole = () => Boolean(document.querySelector('#app .has-console'));

/** Makes an embed's history entry lead to what it shows now. */
function updateEmbedAddress() {
  const url = new URL(location.href);
  const options = url.searchParams;
  // A reader who has started the embed is not asked to start it again.
  if (options.get('start') !== 'preload' && !document.querySelector('#first.unwanted')) options.delete('start');
  new URLSearchParams(figureOptions).forEach((value, name) => options.set(name, value));
  // The lab holds the result of a figure's presses.
  if (lab) ['pressed', 'position'].forEach((name) => options.delete(name));
  history.replaceState(lab ? { lab } : null, '', url);
}

function saveText() {
  const fields = [...edited].filter((field) => field.isConnected && nameOf(field));
  const texts = fields.map((field) => {
    if (field.id === 'cli' && pendingCommand) return [field.id, pendingCommand, `\n${field.value}${heldText()}`];
    return [nameOf(field), field.value + (field === document.activeElement ? heldText() : ''), ''];
  });
  try {
    const saved = { url: location.href, texts, pressed: isReloading && wasWaiting ? pendingPress : undefined, isUpdating, hadConsole: hasConsole() };
    if (texts.length > 0 || saved.pressed || isUpdating) sessionStorage.setItem(storageKey(), JSON.stringify(saved));
  } catch {
    // Storage is forbidden or full.
  }
}

/** @returns {{ texts?: [name: string, value: string, keys: string][], pressed?: Press, isUpdating?: boolean, hadConsole?: boolean }} */
function takeSavedText() {
  try {
    const text = sessionStorage.getItem(storageKey());
    if (text) sessionStorage.removeItem(storageKey());
    const saved = JSON.parse(text ?? '{}');
    // Another address may open another run, for which the command was not meant.
    return saved.url === loadedUrl ? saved : {};
  } catch {
    return {};
  }
}

/**
 * Presses the button once it is drawn, unless the user has done something else by then.
 * @param {HTMLElement} app
 * @param {Press} pressed
 */
function repeatPress(app, { label, index }) {
  let isDue = true;
  const cancel = () => {
    isDue = false;
    observer.disconnect();
  };
  const attempt = () => {
    const button = /** @type {HTMLElement | undefined} */ (buttonsWith(label)[index]);
    if (!isDue || !button) return;
    cancel();
    button.click();
  };
  const observer = new MutationObserver(() => inTurn([attempt]));
  observer.observe(app, { subtree: true, childList: true });
  for (const type of ['pointerdown', 'keydown']) app.addEventListener(type, cancel, { once: true });
  inTurn([attempt]);
}

/** Puts the saved text back. A field appears only when its lab or lesson has opened, so this waits until the user types. */
export function restoreText() {
  const app = /** @type {HTMLElement} */ (document.getElementById('app'));
  const { texts, pressed, isUpdating: wasUpdated, hadConsole } = takeSavedText();
  if (wasUpdated) loader.announceUpdate();
  // An embed's saved lab has no panels, and the waiting press may be in the console.
  if (isEmbed && hadConsole) inTurn([() => hasConsole() || /** @type {HTMLElement | null} */ (app.querySelector('.type > .ib'))?.click()]);
  if (pressed) repeatPress(app, pressed);
  const saved = new Set(texts);
  if (saved.size === 0) return;
  const fill = () => {
    const fields = /** @type {Field[]} */ ([...app.querySelectorAll(':is(input, textarea):read-write')]);
    for (const entry of saved) {
      const [name, value, keys] = entry;
      const field = fields.find((it) => nameOf(it) === name);
      if (!field) continue;
      saved.delete(entry);
      if (field.value !== value) {
        field.value = value;
        field.dispatchEvent(new InputEvent('input', { bubbles: true }));
      }
      if (keys) field.focus({ preventScroll: true });
      const presses = [...keys].map((key) => ({ key: key === '\n' ? 'Enter' : key, code: '', shiftKey: false }));
      // With its `key`, a press that still waits survives another reload.
      inTurn(presses.map((it) => Object.assign(() => press(it), { key: it.key })));
    }
    if (saved.size === 0) observer.disconnect();
  };
  const observer = new MutationObserver(() => inTurn([fill]));
  observer.observe(app, { subtree: true, childList: true, attributeFilter: ['disabled'] });
  app.addEventListener('beforeinput', () => saved.clear(), { once: true });
  inTurn([fill]);
}

addEventListener('input', ({ target }) => {
  const field = /** @type {Field} */ (target);
  if (!field.matches('#app :is(input, textarea):read-write')) return;
  edited.forEach((other) => other.isConnected || edited.delete(other));
  edited.add(field);
}, true);
addEventListener('keydown', ({ key, target, isComposing }) => {
  if (!wasWaiting) pendingPress = undefined;
  const field = /** @type {Field} */ (target);
  if (key !== 'Enter' || isComposing || field.id !== 'cli') return;
  pendingCommand = field.value;
  edited.add(field);
}, true);
addEventListener('click', ({ target }) => {
  const button = /** @type {Element} */ (target).closest('#app button');
  if (button && !wasWaiting) pendingPress = { label: labelOf(button), index: buttonsWith(labelOf(button)).indexOf(button) };
}, true);
addEventListener('slotlab:reload', () => {
  isReloading = true;
  if (isEmbed) updateEmbedAddress();
  saveText();
});
addEventListener('slotlab:before-reload', (event) => {
  isUpdating = !hasUnlinkableWork && !hasUnsavedWork;
  if (!isUpdating) event.preventDefault();
});
addEventListener('pagehide', () => {
  // The command may have run since the reload began.
  if (!isEmbed && (isReloading || document.querySelector('#download:not([hidden])'))) saveText();
});
// A page from the back/forward cache still has its text and its command.
addEventListener('pageshow', ({ persisted }) => persisted && takeSavedText());
if (isEmbed) document.getElementById('broken-reset')?.addEventListener('click', discardLab);
if (carriedLab) {
  history.replaceState(null, '');
  // The article's script must not prepare this run a second time (embed/embed.js).
  parent.postMessage('slotlab:resumed', '*');
}
