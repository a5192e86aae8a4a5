// Before anything is painted: language, theme, and the first screen.
//
// A published page holds the first moment of the first lab as the program drew it when the page was built
// (xtask/src/build/first/). It is shown only to those who will see that very moment; all others wait before a logo.
{
  const root = document.documentElement;
  const first = document.getElementById('first');
  const asked = new URLSearchParams(location.search);
  const framed = asked.has('embed');
  let kept = {};
  try {
    kept = { ...localStorage, ...sessionStorage };
  } catch {
    // Forbidden storage: what the browser prefers will do.
  }
  const chosen = (name) => (framed && asked.get(name)) || kept[`slotlab.${name}`];
  root.toggleAttribute('data-framed', framed);
  root.lang = (chosen('lang') ?? navigator.language).startsWith('ko') ? 'ko' : 'en';
  root.dataset.theme = chosen('theme') ?? (matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');

  const isNew = !framed && !location.hash && !['topic', 'view', 'client', 'server', 'course', 'challenges', 'lesson', 'keys', 'traffic'].some((name) => asked.has(name))
    && !Object.keys(kept).some((key) => /^slotlab\.(saved\.(lab|progress)\.|lab\.|open|files|tools|tab$|tour$|add-keys$)/.test(key));
  const screen = document.getElementById(`screen-${root.lang}`);
  first.classList.toggle('other', !isNew);
  // Noted here, since modules come later than the screen; www/early.js does them in this order.
  first.owed = [];
  const note = (act) => {
    first.owed.push(act);
    first.classList.add('asked');
  };
  first.addEventListener('click', (click) => {
    first.lastClick = click;
    const pressed = click.target.closest('.app :is(button, [role=button])');
    // Who presses again is impatient, and means it once.
    if (!pressed || pressed.matches('.noted')) return;
    pressed.classList.add('noted');
    note({ pressed });
  });
  first.addEventListener('input', ({ target }) => {
    if (!target.matches('textarea')) return;
    if (first.owed.at(-1)?.keys !== undefined) first.owed.pop();
    first.owed.push({ keys: target.value });
    // With another text, Add is another request.
    target.nextElementSibling.classList.remove('noted');
  });
  first.addEventListener('keydown', (event) => {
    const { target, key, isComposing, ctrlKey, metaKey, shiftKey } = event;
    if (target.matches('textarea')) {
      if (key !== 'Enter' || shiftKey || isComposing) return;
      event.preventDefault();
      target.nextElementSibling.click();
      return;
    }
    // As on the living page (`begins_a_command` in ui/kit/src/keyboard.rs).
    if (/^[a-z]$/i.test(key) && !ctrlKey && !metaKey) first.querySelector('input')?.focus();
    if (key !== 'Enter' || isComposing || !target.matches('input')) return;
    note({ line: target.value });
    first.querySelector('.coming samp').append(`${target.value}\n`);
    target.value = '';
  });

  if (isNew && screen) {
    first.querySelector('.wait').replaceWith(screen.content);
    const stage = first.querySelector('.stage');
    const { clientWidth: width, clientHeight: height } = stage;
    // The ring is laid out for its room: the drawing that was made for the nearest one is scaled to fit.
    const off = ({ dataset }) => Math.abs(Math.log(dataset.width / width)) + 2 * Math.abs(Math.log(dataset.height / height));
    const [drawn] = [...document.querySelectorAll(`template.stage-${root.lang}`)].sort((a, b) => off(a) - off(b));
    stage.append(drawn.content);
    // The policy allows no style attribute, but a script may set a style.
    for (const placed of first.querySelectorAll('[data-style]')) placed.style.cssText = placed.dataset.style;
    // So that a letter can start a command.
    if (top === self) first.focus({ preventScroll: true });
  }
}
