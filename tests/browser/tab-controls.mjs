// Presses every everyday control of the three tabs, the pins and the node menus. The controls are taken from the page, so a
// new one is pressed too. The build traces this for the engine's first part, and budgets.mjs withholds the later parts.

import { readFileSync, readdirSync } from 'node:fs';

/** The messages of the controls that may wait for a download: What if, the builder, the client's settings, the inspector and a terminal. */
const MAY_WAIT = ['failures-what-if', 'nodes-new', 'more-client', 'deeds-details', 'act-terminal'];

/** @param {string} lang @returns {string[]} */
function labelsThatMayWait(lang) {
  const folder = new URL(`../../www/locales/${lang}/`, import.meta.url);
  const fluent = readdirSync(folder).filter((name) => name.endsWith('.ftl')).map((name) => readFileSync(new URL(name, folder), 'utf8')).join('\n');
  return MAY_WAIT.map((id) => {
    const label = fluent.match(RegExp(`^${id} = (.*)$`, 'm'))?.[1];
    if (!label) throw new Error(`www/locales/${lang} has no message ${id}`);
    return label;
  });
}

/**
 * Runs in the page. From each place it follows every path of presses, lets the cluster react, restores it, and undoes all that.
 * @param {{ skipped: string[], frames: number }} options `frames`, a multiple of 4, is how long the cluster may react to a press.
 * @returns {Promise<string[]>} The paths.
 */
async function pressAll({ skipped, frames }) {
  const OPENED = '.menu, .dropdown-items, #card.is-editor';
  const MAX_WAIT_MS = 20_000;
  /** @type {(selector: string) => HTMLElement[]} */
  const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(`#app :is(${selector})`)]).filter((it) => it.getClientRects().length);
  const [paths, known] = [/** @type {string[]} */ ([]), new Set()];

  /** @param {() => boolean} isDone */
  const answered = async (isDone = () => true) => {
    for (const end = Date.now() + MAX_WAIT_MS; ;) {
      await new Promise(requestAnimationFrame);
      if (isDone() && !document.querySelector('[data-awaits]')) return;
      if (end < Date.now() && !document.getElementById('download')?.hidden) throw new Error(`This waits for a download: ${paths.at(-1)}`);
    }
  };
  /** With `useManualFrames` (clock.mjs), time passes only here. */
  const nextFrame = () => {
    let isPending = Boolean(globalThis.passFrame);
    globalThis.passFrame?.().then(() => { isPending = false; });
    return answered(() => !isPending);
  };
  /** @param {Element | undefined} element */
  const press = async (element) => {
    element?.dispatchEvent(new PointerEvent('click', { bubbles: true, cancelable: true }));
    await answered();
  };
  /** @param {string} selector @param {string} text */
  const type = async (selector, text) => {
    for (const field of all(selector)) Object.assign(field, { value: text }).dispatchEvent(new InputEvent('input', { bubbles: true }));
    await answered();
  };
  const escape = async () => {
    (all('.menu')[0] ?? document.activeElement)?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
    await answered();
  };
  /** @param {Element} button */
  const nameOf = (button) => (button.getAttribute('aria-label') ?? button.textContent ?? '').trim();
  /** A node's number does not make another control. @param {string} name */
  const kindOf = (name) => name.replace(/\d+/g, '#');
  /** @param {string} within */
  const controls = (within) => all(`:is(${within}) :is(button, [type=checkbox]):not([aria-disabled=true], .term, .back, .show-commands)`)
    .filter((it) => !skipped.includes(nameOf(it)));

  /** Time passes until a story or a change of the layout has ended. */
  const react = async () => {
    for (let frame = 0; frame < frames && !all('#card:is(.is-summary, .is-loss, .is-move)').length; frame += 4) {
      // Some faults stop the time, and a chapter waits to be read.
      await press(all('.is-chapter .main-action, .play[data-paused]')[0]);
      for (let nth = 0; nth < 3; nth += 1) await nextFrame();
    }
  };
  /** @param {string} tab */
  const openTab = (tab) => press(all(`#tab-${tab}:not([aria-selected=true])`)[0]);
  const pin = async () => {
    await openTab('keys');
    await type('#add-keys', 'order:pen');
    all('#add-keys')[0].dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await answered();
  };
  const undoState = () => all('.undo')[0]?.title;

  await type('#add-keys', 'user:1..300 {shop}:1..40');
  await press(all('#add-keys + button')[0]);
  await react();
  await press(all('.tour-close')[0]);
  await pin();
  await press(controls('.pin-write')[0]);
  await press(all('.pin-strip input + button')[0]);
  await react();
  const start = undoState();

  /** Returns to the cluster with its keys and its pin. */
  const reset = async () => {
    for (let tries = 0; tries < 4 && all(`${OPENED}, .dialog, .diagram`).length; tries += 1) await escape();
    for (let tries = 0; tries < 20 && undoState() !== start; tries += 1) await press(all('.undo')[0]);
    if (!all('.pin-key').length) await pin();
  };

  /** Ends a path: confirms an open form, writes and reads, restores, and rebalances if that is possible. */
  const finish = async () => {
    if (all('.partition').length) await press(all('[data-node]')[0]);
    await press(controls('#card.is-editor .card-actions').find((it) => it.matches('.main-action')));
    if (undoState() === start) return;
    await react();
    for (const [tab, selector] of [['failures', '#failures-panel .tab-buttons > :last-child'], ['nodes', '#nodes-panel .tab-buttons > :nth-child(3)']]) {
      await openTab(tab);
      const [button] = all(`${selector}:not([aria-disabled=true])`);
      if (!button) continue;
      await press(button);
      await react();
      return;
    }
  };

  /** @param {string} place @param {() => Promise<unknown>} enter @param {string} within @param {string[]} path */
  const explore = async (place, enter, within, path) => {
    paths.push([place, ...path].join(' > '));
    await reset();
    await enter();
    let offered = controls(within);
    for (const name of path) {
      const before = controls(OPENED).map(nameOf);
      await press(offered.find((it) => nameOf(it) === name));
      offered = controls(OPENED);
      if (name !== path.at(-1)) continue;
      // `finish` confirms a form, and a node's menu has its own turn.
      offered = offered.filter((it) => !before.includes(nameOf(it)) && !it.closest(within === '.menu' ? '.card-actions' : '.card-actions, .menu'));
    }
    const next = offered.map(nameOf).filter((name) => !known.has(`${place} ${kindOf(name)}`) && known.add(`${place} ${kindOf(name)}`));
    if (path.length) await finish();
    for (const name of next) await explore(place, enter, within, [...path, name]);
  };

  for (const tab of ['keys', 'nodes', 'failures']) await explore(tab, () => openTab(tab), '#tab-panel', []);
  for (const role of ['master', 'replica']) await explore(role, () => press(all(`.node.${role}`)[0]), '.menu', []);
  await explore('pin', () => answered(), '.pin-strip', []);
  return paths;
}

/**
 * Needs a running page on a cluster without keys. Rejects if a control waits for a download.
 * @param {import('@playwright/test').Page | import('@playwright/test').Frame} screen
 * @param {number} frames How long the cluster may react to each press.
 */
export async function pressEveryControl(screen, frames) {
  const lang = await screen.evaluate(() => document.documentElement.lang);
  return screen.evaluate(pressAll, { skipped: labelsThatMayWait(lang), frames });
}
