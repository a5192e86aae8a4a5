// Typing ahead. The engine answers later, and its answer may move the focus: who opens a terminal and types "keys" at
// once must not lose its first letters. So keys that follow an act wait, and then go where the focus is.

const waiting = [];
let held = false;

/** A presentation that takes longer to answer a press shows that it is busy, and ignores further presses. */
const BUSY_MS = 400;
let busyTimer = 0;

/** Whether an act is not answered yet. */
export function holdKeys(hold) {
  held = hold;
  if (!held && busyTimer) {
    clearTimeout(busyTimer);
    busyTimer = 0;
    document.body.classList.remove('is-presenter-busy');
  }
  // After the answer is drawn.
  if (!held && waiting.length) queueMicrotask(release);
}

/** What only the browser can do cannot wait: its shortcuts, a syllable that is composed, the way of Tab. */
function canWait({ key = '', ctrlKey, metaKey, altKey, isComposing, target }) {
  if (ctrlKey || metaKey || altKey || isComposing || document.body.matches('.is-broken')) return false;
  // A first screen keeps its own input.
  if (target.closest?.('#first[data-screen]')) return false;
  if (key === 'Tab') return target.id === 'cli' && waiting.length > 0;
  if (key.startsWith('Arrow')) return !target.matches?.('input, textarea, select');
  return key.length === 1 || ['Enter', 'Escape', 'Backspace'].includes(key);
}

/** @param {Event} event A press of the remote, or of a button that does the same. */
function onPresenterPress(event) {
  const { classList } = document.body;
  if (classList.contains('is-presenter-busy')) {
    event.preventDefault();
    event.stopImmediatePropagation();
    return;
  }
  clearTimeout(busyTimer);
  busyTimer = setTimeout(() => classList.toggle('is-presenter-busy', held), BUSY_MS);
}

addEventListener('keydown', (event) => /^(Page|Arrow)/.test(event.key) && document.querySelector('.on-wall') && onPresenterPress(event), true);
addEventListener('click', (event) => event.target.closest?.('.on-wall :is(#next-step, .slide-buttons)') && onPresenterPress(event), true);

addEventListener('keydown', (event) => {
  if (!event.isTrusted || !held || !canWait(event)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (!event.repeat) waiting.push(Object.assign(() => press(event), { key: event.key }));
}, true);

/** @returns {string} The text of the keys that wait, with a line break for Enter. */
export function heldText() {
  return waiting.reduce((text, { key = '' }) => {
    if (key === 'Backspace') return text.replace(/.$/, '');
    if (key === 'Enter') return `${text}\n`;
    return key.length === 1 ? text + key : text;
  }, '');
}

function release() {
  while (!held && waiting.length) waiting.shift()();
}

/** Does each of these when all before it is answered, and before any key that is pressed meanwhile. */
export function inTurn(acts) {
  waiting.push(...acts);
  release();
}

/** Presses a key where the focus is, and does what the browser would if nobody takes it. */
export function press({ key, code, shiftKey }) {
  const pressed = document.activeElement;
  const event = new KeyboardEvent('keydown', { key, code, shiftKey, bubbles: true, cancelable: true });
  if (!pressed.dispatchEvent(event)) return;
  // A letter may have taken the focus to the prompt.
  const target = /^[a-z]$/i.test(key) ? document.activeElement : pressed;
  if (!target.matches(':read-write')) {
    if (key === 'Enter' || (key === ' ' && !target.matches('a'))) target.click?.();
  } else if (key === 'Backspace') {
    document.execCommand('delete');
  } else if (key === 'Enter' && target.matches('input')) {
    target.form?.requestSubmit();
  } else if (key === 'Enter' || key.length === 1) {
    document.execCommand('insertText', false, key === 'Enter' ? '\n' : key);
  }
}
