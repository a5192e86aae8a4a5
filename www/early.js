// Until the programs are there: what somebody presses or types on the first screen is done when they are.
// In an article they are not even fetched before they are wanted.

import { holdKeys, inTurn, press } from './ahead.js';
import { coverUntilAdded } from './first-keys.js';
import { previewKeys } from './key-preview.js';
import { savedLab } from './resume.js';

const first = document.getElementById('first');
const app = document.getElementById('app');
const asked = new URLSearchParams(location.search);

const prompt = () => document.getElementById('cli');
/** The same element of the living page; none if an act before has taken it away. */
const twin = (control) => first.find(control, app);

if (first.hashing) previewKeys(first, first.hashing);

/** Does what www/first.js has noted: a line that was entered, a text that was typed, or an element that was pressed. */
function makeUpFor({ pressed, line, field, text }) {
  if (pressed) {
    const button = twin(pressed);
    button?.focus({ preventScroll: true });
    button?.dispatchEvent(new PointerEvent('click', { bubbles: true, cancelable: true, detail: 1 }));
  } else if (field) {
    type(text, document.getElementById(field));
    // Add stays disabled for the previous text until this one is answered.
    if (app.matches('[data-awaits]')) holdKeys(true);
  } else if (prompt()) {
    prompt().focus({ preventScroll: true });
    type(line);
    press({ key: 'Enter' });
  }
}

/** An earlier press may have closed the tab of "Add keys". @param {{ field?: string }} act */
function revealField({ field }) {
  if (field === 'add-keys' && !document.getElementById(field)) document.getElementById('tab-keys')?.click();
}

/**
 * Where Add stands in for the tour's button, its field holds that button's pattern during the press.
 * @param {{ field?: string, pressed?: { pattern?: string } }} act
 */
function stepsOf(act) {
  let restore;
  const prepare = () => {
    const [field, pattern] = [document.getElementById('add-keys'), act.pressed?.pattern];
    if (!pattern || !field || field.value === pattern || twin(act.pressed) !== field.nextElementSibling) return;
    const typed = field.value;
    restore = () => type(typed, field);
    type(pattern, field);
  };
  return [() => revealField(act), prepare, () => makeUpFor(act), () => restore?.()];
}

/**
 * Does the noted acts in turn, and then `end`. While many keys are being added, Add is Cancel, so a further Add waits.
 * @param {{ field?: string, pressed?: { addsKeys: boolean } }[]} acts @param {() => void} end
 */
function replay(acts, end) {
  const POLL_MS = 50;
  const [firstAdd, secondAdd] = acts.flatMap((act, nth) => (act.pressed?.addsKeys ? [nth] : []));
  const now = secondAdd ? acts.slice(0, firstAdd + 1) : acts;
  const goOn = () => (app.querySelector('.keys-panel progress') ? setTimeout(goOn, POLL_MS) : replay(acts.slice(now.length), end));
  inTurn([...now.flatMap(stepsOf), secondAdd ? goOn : end]);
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

function type(line, into = prompt()) {
  if (!into) return;
  into.value = line;
  into.dispatchEvent(new InputEvent('input', { bubbles: true }));
}

let isPressing = false;
first.addEventListener('pointerdown', () => { isPressing = true; });
for (const end of ['pointerup', 'pointercancel', 'contextmenu']) addEventListener(end, () => { isPressing = false; }, true);

/**
 * Takes the hidden page to the screen that is shown, and waits until replacing it would interrupt no press or composition.
 * @returns {Promise<number>} How many of the noted acts that took.
 */
async function catchUp() {
  const POLL_MS = 25;
  let [done, wasFree] = [0, false];
  for (;;) {
    // The Learn page has neither its main button nor a button to try again.
    const awaitsLessons = app.querySelector('.learn #learn-search') && !app.querySelector('.learn-top > :is(.pri, .learn-retry)');
    const isLoading = awaitsLessons || app.matches('[data-awaits]') || app.querySelector('.opening');
    const isBehind = first.owed.slice(done).some((act) => act.opens);
    const isFree = !(isLoading || isBehind || isPressing || first.isComposing);
    // Twice, because a tap's click follows its release, and one syllable's composition follows another's.
    if (isFree && wasFree) return done;
    wasFree = isFree;
    if (isBehind && !isLoading) makeUpFor(first.owed[done++]);
    await new Promise((resolve) => { setTimeout(resolve, POLL_MS); });
  }
}

/** @returns {() => void} Puts the focus and the selection where they are on the first screen. */
function saveFocus() {
  const { activeElement } = document;
  const isInside = first.contains(activeElement);
  if (!first.dataset.screen) return () => isInside && document.getElementById('stage')?.focus({ preventScroll: true });
  const focused = isInside && activeElement !== first ? activeElement : top === self && first.querySelector('[data-focus]');
  if (!focused) return () => {};
  const control = first.describe(focused);
  const { selectionStart, selectionEnd, selectionDirection } = focused;
  return () => {
    twin(control)?.focus({ preventScroll: true });
    if (typeof selectionStart === 'number') twin(control)?.setSelectionRange(selectionStart, selectionEnd, selectionDirection);
  };
}

function copyScrollPositions() {
  if (first.scrollTop) scrollTo(0, first.scrollTop);
  for (const scrolled of [...first.querySelectorAll('[class]')].filter((element) => element.scrollTop)) {
    const { selector, index } = first.describe(scrolled);
    app.querySelectorAll(selector)[index]?.scrollTo(0, scrolled.scrollTop);
  }
}

/** Passes on the file of "Load progress", whose picker may still be open. @param {HTMLInputElement | null} picker */
function forwardFile(picker) {
  if (!picker) return;
  const forward = () => {
    const own = app.querySelector('.dialog [type=file]');
    if (!own || !picker.files.length) return;
    own.files = picker.files;
    own.dispatchEvent(new Event('change', { bubbles: true }));
  };
  picker.addEventListener('change', forward);
  forward();
}

/** The living page takes the place of the first screen. */
export async function handOver() {
  const done = first.dataset.screen || first.owed.length ? await catchUp() : 0;
  const acts = first.owed.slice(done);
  const restoreFocus = saveFocus();
  // What was pressed decides for itself where the focus goes.
  const keepsFocus = !document.activeElement.matches('body, #first, .noted, [data-focus]');
  app.inert = false;
  copyScrollPositions();
  // Before the old field is removed, so that an on-screen keyboard stays open.
  restoreFocus();
  coverUntilAdded(first, app);
  first.remove();
  // A question that was open before a reload could not take the focus while the page was inert.
  app.querySelector('[role=alertdialog] [role=region]')?.focus();
  forwardFile(first.querySelector('[type=file]'));
  if (acts.some((act) => act.pressed)) ignoreDrumming();
  replay(acts, () => keepsFocus && restoreFocus());
}

/** Until the lab is wanted: at once, when it is seen, or by its button; the article's script may want it, too. */
export async function wanted() {
  if (!asked.has('embed')) return;
  // Without a picture the logo stays.
  import('./poster.js').then(({ show }) => show(first.querySelector('.sign'), asked)).catch(() => {});
  // The picture does not show what the reader has done.
  const when = asked.get('start') === 'click' && savedLab() ? 'seen' : asked.get('start');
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
