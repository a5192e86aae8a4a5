// Carries what is not saved otherwise across a reload during a download: typed text, a waiting press, and the run of an embed.

import { heldText, inTurn, press } from './ahead.js';
import { loader } from './host.js';

/** The options that prepare an embed's run. Its link already holds their result. */
const SETUP_OPTIONS = ['script', 'at', 'keys', 'traffic', 'src', 'pressed', 'position'];

const isEmbed = new URLSearchParams(location.search).has('embed');
const loadedUrl = location.href;
/** The frames of an article share their storage. */
const storageKey = () => `slotlab-typed ${isEmbed ? location.search : ''}`;

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */
/** @typedef {{ label: string, index: number }} Press A button, by its position among those with its label. */
/** @type {Set<Field>} */
const edited = new Set();
let runLink = '';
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

/** @param {string} link The run of an embed, as `#run=…`. It is empty if the reader has done nothing. */
export function rememberRun(link) {
  [runLink, figureOptions, hasUnlinkableWork] = [link, '', false];
}

/** @param {string} query */
export function rememberOptions(query) {
  [runLink, figureOptions, hasUnlinkableWork] = ['', query, false];
}

let resolveUnlinkable = () => {};
/** Resolves once an embed has work that a reload would lose. @type {Promise<void>} */
export const unlinkableWork = new Promise((resolve) => { resolveUnlinkable = resolve; });

export function noteUnlinkableWork() {
  [runLink, hasUnlinkableWork] = ['', true];
  resolveUnlinkable();
}

const nameOf = (/** @type {Element} */ field) => field.id || field.getAttribute('aria-label') || field.closest('label')?.textContent;

const labelOf = (/** @type {Element} */ button) => `${button.className} ${button.getAttribute('aria-label') ?? button.textContent}`;
const buttonsWith = (/** @type {string} */ label) => [...document.querySelectorAll('#app button')].filter((button) => labelOf(button) === label);

/** Makes an embed's address lead to what it shows now. */
function updateEmbedAddress() {
  const url = new URL(location.href);
  const options = url.searchParams;
  // A reader who has started the embed is not asked to start it again.
  if (options.get('start') !== 'preload' && !document.querySelector('#first.unwanted')) options.delete('start');
  new URLSearchParams(figureOptions).forEach((value, name) => options.set(name, value));
  // The other topics do not show this run.
  if (runLink && (options.get('topic') || 'failover') === 'failover') {
    SETUP_OPTIONS.forEach((name) => options.delete(name));
    options.set('resumed', '');
    url.hash = runLink;
  }
  history.replaceState(history.state, '', url);
}

function saveText() {
  const fields = [...edited].filter((field) => field.isConnected && nameOf(field));
  const texts = fields.map((field) => {
    if (field.id === 'cli' && pendingCommand) return [field.id, pendingCommand, `\n${field.value}${heldText()}`];
    return [nameOf(field), field.value + (field === document.activeElement ? heldText() : ''), ''];
  });
  try {
    const saved = { url: location.href, texts, pressed: isReloading && wasWaiting ? pendingPress : undefined, isUpdating };
    if (texts.length > 0 || saved.pressed || isUpdating) sessionStorage.setItem(storageKey(), JSON.stringify(saved));
  } catch {
    // Storage is forbidden or full.
  }
}

/** @returns {{ texts?: [name: string, value: string, keys: string][], pressed?: Press, isUpdating?: boolean }} */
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

/** Puts the saved text back. A field appears only when its lab or lesson has opened, so this waits until the user types. */
export function restoreText() {
  const app = /** @type {HTMLElement} */ (document.getElementById('app'));
  const { texts, pressed, isUpdating: wasUpdated } = takeSavedText();
  if (wasUpdated) loader.announceUpdate();
  if (pressed) inTurn([() => /** @type {HTMLElement | undefined} */ (buttonsWith(pressed.label)[pressed.index])?.click()]);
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
  isUpdating = !hasUnlinkableWork;
  if (hasUnlinkableWork) event.preventDefault();
});
addEventListener('pagehide', () => {
  // The command may have run since the reload began.
  if (!isEmbed && (isReloading || document.querySelector('#download:not([hidden])'))) saveText();
});
// A page from the back/forward cache still has its text and its command.
addEventListener('pageshow', ({ persisted }) => persisted && takeSavedText());
// The article's script must not prepare this run a second time (embed/embed.js).
if (isEmbed && new URLSearchParams(location.search).has('resumed')) parent.postMessage('slotlab:resumed', '*');
