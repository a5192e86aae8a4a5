// Until the programs are there: what somebody presses or types on the first screen is noted, and done when they are.
// In an article they are not even fetched before they are wanted.

import { press } from './ahead.js';

const first = document.getElementById('first');
const app = document.getElementById('app');
const asked = new URLSearchParams(location.search);
const PRESSABLE = 'button, [role=button]';

const field = first.querySelector('input');
let pressed = null;
let typed = false;

function note(target) {
  pressed?.classList.remove('noted');
  pressed = target;
  pressed.classList.add('noted');
  first.classList.add('asked');
}

first.querySelector('.app')?.addEventListener('click', ({ target }) => {
  if (target.closest(PRESSABLE)) note(target.closest(PRESSABLE));
});
field?.addEventListener('focus', () => { typed = true; });
field?.addEventListener('keydown', ({ key }) => key === 'Enter' && note(field));

/** The same element of the living page. */
function twin(of) {
  const name = (element) => element.getAttribute('aria-label') ?? element.textContent;
  return [...app.querySelectorAll(PRESSABLE)].find((other) => name(other) === name(of));
}

/** The living page takes the place of the first screen. */
export function handOver() {
  const focused = first.contains(document.activeElement) && document.activeElement;
  first.remove();
  if (typed || field?.value) {
    const prompt = document.getElementById('cli');
    // A desk gives the living prompt the focus a moment before it is seen.
    prompt.value = field.value + prompt.value;
    prompt.focus();
    prompt.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }
  if (focused && focused !== field) (twin(focused) ?? document.getElementById('stage')).focus({ preventScroll: true });
  if (pressed && pressed === field) press({ key: 'Enter' });
  else if (pressed) twin(pressed)?.dispatchEvent(new PointerEvent('click', { bubbles: true, detail: 1 }));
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
