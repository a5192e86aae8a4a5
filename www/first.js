// Before anything is painted: the theme and the first screen.
//
// A published page holds its first screens as the program drew them when the page was built (xtask/src/build/prerender/).
// One is shown only to those who will see that very screen; all others wait before a logo.

/**
 * @typedef {object} Control Identifies an element both on a first screen and in the running page.
 * @property {string} [id] Absent for a button, which may keep its id and change its meaning.
 * @property {string} name
 * @property {string} selector
 * @property {number} index Among the matches of `selector`.
 * @property {string} lang The language of `name`.
 * @property {boolean} addsKeys
 * @property {string} [pattern] What the tour's button adds, whatever has been typed.
 * @property {string} [sample] What a sample's button adds.
 *
 * @typedef {{ pressed: Control, opens?: string } | { field: string, text: string } | { line: string }} Input
 */
{
  const INPUT_KEY = 'slotlab.early-input';
  /** Narrower windows get shorter labels (`Page::is_tight`). */
  const TIGHT_PX = 640;
  const PRESSABLE = 'button, [role=button]';
  const root = document.documentElement;
  const first = document.getElementById('first');
  const coming = first.querySelector('.coming');
  const asked = new URLSearchParams(location.search);
  const framed = asked.has('embed');
  let kept = {};
  try {
    kept = { ...localStorage, ...sessionStorage };
    if (!framed) sessionStorage.removeItem(INPUT_KEY);
  } catch {
    // Forbidden storage: what the browser prefers will do.
  }
  const chosen = (name) => (framed && asked.get(name)) || kept[`slotlab.${name}`];
  root.toggleAttribute('data-framed', framed);
  root.toggleAttribute('data-figure', framed && !['no', 'false', null].includes(asked.get('figure')));
  root.dataset.theme = chosen('theme') ?? (matchMedia('(prefers-color-scheme: light)').matches ? 'light' : 'dark');
  const { lang } = root;

  /** @param {string} name */
  const template = (name) => document.getElementById(`screen-${name}-${lang}`);

  /** @returns {string | undefined} The screen that the program will show, if that is certain. */
  const entrance = () => {
    const hasOptions = ['embed', 'lab', 'topic', 'view', 'client', 'replay', 'server', 'seed', 'lesson', 'incident', 'runbook', 'keys', 'traffic', 'pin', 'teachers', 'present'].some((name) => asked.has(name));
    const hasState = Object.keys(kept).some((key) => key !== INPUT_KEY && /^slotlab\.(?!(lang|theme|pace|speed)$)/.test(key));
    if (location.hash || hasOptions || hasState) return undefined;
    if (asked.get('course')) return asked.get('course') === template('step')?.dataset.course ? 'step' : undefined;
    if (asked.has('course')) return 'course';
    if (asked.has('challenges')) return asked.get('challenges') ? undefined : 'challenges';
    return 'home';
  };

  /** @param {string} name A screen with a stage. */
  const showLayout = (name) => {
    const layout = (innerWidth < TIGHT_PX && template(`${name}-phone`)) || template(name);
    first.querySelector('.wait, .app').replaceWith(layout.content);
    const stage = first.querySelector('.stage');
    const { clientWidth: width, clientHeight: height } = stage;
    // The ring is laid out for its room: the drawing that was made for the nearest one is scaled to fit.
    const off = ({ dataset }) => Math.abs(Math.log(dataset.width / width)) + 2 * Math.abs(Math.log(dataset.height / height));
    const [drawn] = [...document.querySelectorAll(`template.stage-${name}-${lang}`)].sort((a, b) => off(a) - off(b));
    stage.append(drawn.content);
  };

  /** @param {string} name The Learn page and its challenges cover the home screen. */
  const show = (name) => {
    if (name === 'step') {
      showLayout(name);
    } else {
      if (first.querySelector('.wait')) showLayout('home');
      const home = first.querySelector('.app');
      home.querySelector('.dialog')?.remove();
      for (const part of home.children) part.inert = name !== 'home';
      if (name !== 'home') home.append(template(name).content.cloneNode(true));
    }
    first.dataset.screen = name;
    // Where it covers nothing.
    (first.querySelector('.learn') ?? first.querySelector('.card-body, .lesson-text')).append(coming);
    // The policy allows no style attribute, but a script may set a style.
    for (const placed of first.querySelectorAll('[data-style]')) placed.style.cssText = placed.dataset.style;
    // So that a letter can start a command.
    if (top === self || document.hasFocus()) (first.querySelector('[data-focus]') ?? first).focus({ preventScroll: true });
  };

  const nameOf = (element) => element.getAttribute('aria-label') ?? element.textContent;
  const idOf = (element) => element.id.replace(/-first$/, '');

  /** @param {Element} element @returns {Control} */
  first.describe = (element) => {
    const kind = [element.localName, ...[...element.classList].filter((name) => name !== 'noted')].join('.');
    const selector = element.closest('.dialog') ? `.dialog ${kind}` : kind;
    return {
      id: element.matches(PRESSABLE) ? undefined : idOf(element),
      name: nameOf(element),
      selector,
      index: [...first.querySelectorAll(selector)].indexOf(element),
      lang,
      addsKeys: element.matches('textarea + button, .main-action'),
      pattern: element.matches('.main-action') ? first.querySelector('textarea')?.defaultValue : undefined,
      sample: element.closest('[data-sample]')?.dataset.sample,
    };
  };

  /** @param {Control} control @param {Element} within @returns {Element | undefined} */
  first.find = (control, within) => {
    if (control.id) return within.querySelector(`#${control.id}, #${control.id}-first`) ?? undefined;
    const similar = within.querySelectorAll(control.selector);
    // An earlier press may have changed a button's classes.
    const candidates = [...similar, ...within.querySelectorAll(PRESSABLE)];
    const same = control.lang === root.lang ? candidates.find((other) => nameOf(other) === control.name) : similar[control.index];
    // Add is named after the typed keys, and the tour's first button is gone once there is a key.
    return same ?? (control.addsKeys && within.querySelector('.add-section textarea + button') || undefined);
  };

  // Noted here, since modules come later than the screen; www/early.js does them in this order.
  first.owed = [];

  /** Queues an input and shows it. @param {Input} act */
  const note = (act) => {
    const edited = act.line === undefined ? act.field : 'cli';
    if (edited && first.owed.at(-1)?.field === edited) first.owed.pop();
    first.owed.push(act);
    const field = edited && first.find({ id: edited }, first);
    if (field) {
      // Assigning to a field would end a composition.
      if (field.value !== (act.text ?? '')) field.value = act.text ?? '';
      if (field.rows) field.rows = field.value.split('\n', 4).length;
      // With another text, Add is another request.
      field.closest('.key-row')?.querySelector('button').classList.remove('noted');
    }
    if (act.opens) {
      if (first.dataset.screen) show(act.opens);
    } else if (!act.field) {
      first.classList.add('asked');
      if (act.pressed) first.find(act.pressed, first)?.classList.add('noted');
      else coming.querySelector('samp').append(`${act.line}\n`);
    }
  };

  first.addEventListener('click', (click) => {
    first.lastClick = click;
    const pressed = click.target.closest(`.app :is(${PRESSABLE})`);
    // Who presses again is impatient, and means it once.
    if (!pressed || pressed.matches('.noted, [aria-disabled=true]')) return;
    // After a queued press, only the program knows what the next screen looks like.
    note({ pressed: first.describe(pressed), opens: first.matches('.asked') ? undefined : pressed.dataset.opens });
  });
  first.addEventListener('submit', (event) => event.preventDefault());
  first.addEventListener('input', ({ target }) => target.id && note({ field: idOf(target), text: target.value }));
  first.addEventListener('compositionstart', () => { first.isComposing = true; });
  for (const end of ['compositionend', 'focusout']) first.addEventListener(end, () => { first.isComposing = false; });
  first.addEventListener('keydown', (event) => {
    const { target, key, isComposing, ctrlKey, metaKey, shiftKey } = event;
    if (!first.dataset.screen) return;
    // The program may already run behind this screen.
    event.stopPropagation();
    if (isComposing) return;
    const prompt = first.querySelector('#cli-first');
    if (key === 'Escape') {
      first.querySelector('.ib[data-opens=home]')?.click();
    } else if (target.matches('textarea')) {
      if (key !== 'Enter' || shiftKey) return;
      event.preventDefault();
      target.nextElementSibling.click();
    } else if (key === 'Enter' && target === prompt) {
      note({ line: target.value });
    } else if (/^[a-z]$/i.test(key) && !ctrlKey && !metaKey) {
      // As on the living page (`begins_a_command` in ui/kit/src/keyboard.rs).
      prompt?.focus();
    }
  });

  const screen = entrance();
  first.classList.toggle('other', screen !== 'home');
  if (template(screen)) {
    // Otherwise the program would take the focus while it starts.
    document.getElementById('app').inert = true;
    const { program } = document.getElementById(`key-preview-${lang}`).dataset;
    first.hashing = slotlabLoader.wasm(new URL(program, document.baseURI), { background: true });
    show(screen);
  }

  // Retry may reload the page.
  addEventListener('pagehide', () => {
    try {
      if (first.isConnected && first.owed.length) sessionStorage[INPUT_KEY] = JSON.stringify({ address: location.href, acts: first.owed });
    } catch {
      // Storage is forbidden or full.
    }
  });
  addEventListener('pageshow', ({ persisted }) => {
    try {
      if (persisted && !framed) sessionStorage.removeItem(INPUT_KEY);
    } catch {
      // Nothing was stored.
    }
  });
  try {
    const { address, acts } = JSON.parse(kept[INPUT_KEY] ?? '{}');
    if (address === location.href) acts.forEach(note);
  } catch {
    // Unreadable input must not keep the page from starting.
    first.owed = [];
  }
}
