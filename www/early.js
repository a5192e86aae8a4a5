// Until the programs are there: what somebody presses or types on the first screen is noted, and done when they are.
// In an article they are not even fetched before they are wanted.

import { inTurn, press } from './ahead.js';

const first = document.getElementById('first');
const app = document.getElementById('app');
const asked = new URLSearchParams(location.search);
const PRESSABLE = 'button, [role=button]';

const field = first.querySelector('input');
const lines = [];
let pressed = null;

first.querySelector('.app')?.addEventListener('click', ({ target }) => {
  if (!target.closest(PRESSABLE)) return;
  pressed?.classList.remove('noted');
  pressed = target.closest(PRESSABLE);
  pressed.classList.add('noted');
  first.classList.add('asked');
});
field?.addEventListener('keydown', ({ key, isComposing }) => {
  if (key !== 'Enter' || isComposing) return;
  lines.push(field.value);
  field.value = '';
  first.querySelector('.coming samp').textContent = lines.join('\n');
  first.classList.add('asked');
});

/** The same element of the living page. */
function twin(of) {
  const name = (element) => element.getAttribute('aria-label') ?? element.textContent;
  return [...app.querySelectorAll(PRESSABLE)].find((other) => name(other) === name(of));
}

function type(line) {
  const prompt = document.getElementById('cli');
  prompt.value = line;
  prompt.focus();
  prompt.dispatchEvent(new InputEvent('input', { bubbles: true }));
}

function enter(line) {
  type(line);
  press({ key: 'Enter' });
}

/** The living page takes the place of the first screen. */
export function handOver() {
  const focused = first.contains(document.activeElement) && document.activeElement;
  first.remove();
  inTurn([...lines.map((line) => () => enter(line)), () => {
    if (field?.value) type(field.value);
    else if (focused === field) document.getElementById('cli').focus();
    if (focused && focused !== field) (twin(focused) ?? document.getElementById('stage')).focus({ preventScroll: true });
    if (pressed) twin(pressed)?.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 1 }));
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
