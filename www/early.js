// Until the programs are there: what somebody presses or types on the first screen is done when they are.
// In an article they are not even fetched before they are wanted.

import { inTurn, press } from './ahead.js';

const first = document.getElementById('first');
const app = document.getElementById('app');
const asked = new URLSearchParams(location.search);
const PRESSABLE = 'button, [role=button]';

const field = first.querySelector('input');
const prompt = () => document.getElementById('cli');
const keysField = first.querySelector('textarea');
const addKeys = () => document.getElementById('add-keys');

/** Does what www/first.js has noted: a line that was entered, or an element that was pressed. */
function makeUpFor({ pressed, line }) {
  const button = pressed && twin(pressed);
  if (button) {
    follow(pressed);
    button.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 1 }));
  } else if (line !== undefined) {
    follow(field);
    type(line);
    press({ key: 'Enter' });
  }
}

/**
 * The steps that put a text into the field "Add keys", whose tab an earlier press may have closed.
 * @param {string} text
 */
function typeKeys(text) {
  return [() => addKeys() || document.getElementById('tab-keys')?.click(), () => addKeys() && type(text, addKeys())];
}

/** Who presses one spot again and again while waiting does not mean what takes its place: the next step kills a master. */
function ignoreDrumming() {
  const [PAUSE_MS, AT_MOST_MS, FINGER_PX] = [1200, 3000, 24];
  const until = performance.now() + AT_MOST_MS;
  let last = first.lastClick;
  addEventListener('click', function hear(click) {
    if (!click.isTrusted) return;
    const isSoon = last?.detail && click.timeStamp < Math.min(last.timeStamp + PAUSE_MS, until);
    if (isSoon && Math.hypot(click.x - last.x, click.y - last.y) < FINGER_PX) click.stopImmediatePropagation();
    else removeEventListener('click', hear, true);
    last = click;
  }, true);
}

/** The same element of the living page; none if an act before has taken it away. */
function twin(of) {
  if (of === field) return prompt();
  if (of === keysField) return addKeys();
  const name = (element) => element.getAttribute('aria-label') ?? element.textContent;
  const same = [...app.querySelectorAll(PRESSABLE)].find((other) => name(other) === name(of));
  // Add is named after the typed keys, and the tour's first button is gone once there is a key.
  return same ?? (of.matches('textarea + button, .tour-button') ? addKeys()?.nextElementSibling : undefined);
}

/** The focus goes where it was on the first screen. */
function follow(was) {
  (twin(was) ?? document.getElementById('stage')).focus({ preventScroll: true });
}

function type(line, into = prompt()) {
  into.value = line;
  into.dispatchEvent(new InputEvent('input', { bubbles: true }));
}

/** The living page takes the place of the first screen. */
export function handOver() {
  const { activeElement } = document;
  // What was pressed decides for itself where the focus goes.
  const focused = first.contains(activeElement) && !activeElement.matches(field ? '.noted, #first' : '.noted') && activeElement;
  first.remove();
  if (first.owed.length) ignoreDrumming();
  inTurn([...first.owed.flatMap((act) => (act.keys === undefined ? () => makeUpFor(act) : typeKeys(act.keys))), () => {
    if (field?.value) type(field.value);
    if (focused) follow(focused);
    if (focused === keysField) addKeys()?.setSelectionRange(keysField.selectionStart, keysField.selectionEnd);
  }]);
}

/** Until the lab is wanted: at once, when it is seen, or by its button; the article's script may want it, too. */
export async function wanted() {
  if (!asked.has('embed')) return;
  // Without a picture the logo stays.
  import('./poster.js').then(({ show }) => show(first.querySelector('.sign'), asked)).catch(() => {});
  const when = asked.get('start');
  if (when !== 'click' && when !== 'seen') return;
  first.classList.add('unwanted');
  await new Promise((start) => {
    first.addEventListener('click', start);
    addEventListener('message', ({ source, data }) => source === parent && data === 'slotlab:start' && start());
    new IntersectionObserver((all) => when === 'seen' && all.at(-1).isIntersecting && start()).observe(first);
  });
  if (first.contains(document.activeElement)) first.focus({ preventScroll: true });
  first.classList.remove('unwanted');
}
