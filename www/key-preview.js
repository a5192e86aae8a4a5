// Where typed keys would go on a first screen, and where added ones are. crates/hash-widget parses and hashes them with
// the engine's code, and the sentences are those of `preview_text` in crates/app/src/controls/keys/view/add.rs.
//
// The build ships the locale messages whose ids appear here in single quotes (xtask/src/build/prerender/mod.rs).

import { addedTexts, drawKeys } from './first-keys.js';

/** @typedef {import('./first-keys.js').Program} Program */
/** @typedef {import('./first-keys.js').SlotRange} SlotRange */

const messages = document.getElementById(`key-preview-${document.documentElement.lang}`)?.textContent ?? '';
const patterns = new Map([...messages.matchAll(/^(\S+) = (.*)$/gm)].map(([, id, pattern]) => [id, pattern]));

/** @param {string} id @param {Record<string, string | number>} variables */
const message = (id, variables = {}) => (patterns.get(id) ?? '').replace(/\{ \$(\w+) \}/g, (_, name) => String(variables[name]));

/** @param {string} id @param {number} count @param {Record<string, string>} [variables] */
const counted = (id, count, variables) => message(count === 1 && patterns.has(`${id}.one`) ? `${id}.one` : id, { ...variables, number: count.toLocaleString('en') });

/** Returns the number of keys, or 0 for a text that is left to the engine. @param {Program} program @param {string} text */
function parse(program, text) {
  program.clear_key();
  for (const byte of new TextEncoder().encode(text)) program.push_key_byte(byte);
  return program.parse_key_set();
}

/** The parsed keys of each master; nothing if a slot has none. @param {Program} program @param {SlotRange[]} owners */
function keysByMaster(program, owners) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (let index = 0; index < program.used_slots(); index += 1) {
    const slot = program.used_slot(index);
    const master = owners.find(({ first, last }) => first <= slot && slot <= last)?.name;
    if (!master) return undefined;
    counts.set(master, (counts.get(master) ?? 0) + program.keys_in_used_slot(index));
  }
  return counts;
}

/** @param {Program} program With a parsed key set. @param {SlotRange[]} owners */
function previewText(program, owners) {
  const [counts, slots] = [keysByMaster(program, owners), program.used_slots()];
  if (!counts) return '';
  const [master] = counts.keys();
  const shares = [...counts].map(([name, count]) => counted('add-keys-share', count, { master: name })).join(', ');
  let range = '';
  while (program.intended_range_byte(range.length)) range += String.fromCharCode(program.intended_range_byte(range.length));
  return [
    slots === 1 ? message('add-keys-one-slot', { slot: program.used_slot(0), master }) : message('add-keys-shares', { shares }),
    range && message('add-keys-range-hint', { range }),
    program.duplicates() && counted('add-keys-duplicates', program.duplicates()),
    program.skipped_lines() && counted('add-keys-skipped', program.skipped_lines()),
  ].filter(Boolean).join(' ');
}

/** Returns the number of keys. Invalid text and pasted prompts are left to the engine. @param {Program} program @param {HTMLInputElement} field */
function preview(program, field) {
  const count = parse(program, field.value);
  const note = document.createElement('p');
  note.className = 'panel-note key-preview';
  note.textContent = count ? previewText(program, JSON.parse(field.dataset.owners ?? '[]')) : '';
  document.getElementById(field.getAttribute('aria-describedby') ?? '')?.replaceChildren(note.textContent && note);
  return count;
}

/**
 * Draws the keys that the queued presses will add.
 * @param {Program} program @param {HTMLElement & { owed?: import('./first-keys.js').Input[] }} screen
 */
function drawAdded(program, screen) {
  const field = /** @type {HTMLTextAreaElement | null} */ (screen.querySelector('[data-owners]'));
  const stage = /** @type {SVGSVGElement | null} */ (screen.querySelector('.stage-svg:has([data-master])'));
  if (!field || !stage) return;
  const text = addedTexts(screen.owed ?? [], field.defaultValue).filter((it) => parse(program, it)).join('\n');
  const owners = JSON.parse(field.dataset.owners ?? '[]');
  const counts = text !== stage.dataset.added && parse(program, text) && keysByMaster(program, owners);
  if (!counts) return;
  stage.dataset.added = text;
  drawKeys(stage, program, owners, counts, (count) => counted('data-keys', count));
}

/** @param {HTMLElement} screen @param {Promise<WebAssembly.Module>} module */
export async function previewKeys(screen, module) {
  /** @type {Program | null} */
  let program = null;
  /** @param {Event} [event] */
  const update = (event) => {
    const field = /** @type {HTMLInputElement | null} */ (screen.querySelector('[data-owners]'));
    if (!field || (event ? event.target !== field : field.value === field.defaultValue)) return;
    const count = program && preview(program, field);
    field.nextElementSibling?.replaceChildren(count ? counted('add-keys-count', count) : message('add-keys-button'));
  };
  screen.addEventListener('input', update);
  update();
  program = /** @type {Program} */ ((await WebAssembly.instantiate(await module)).exports);
  update();
  const draw = drawAdded.bind(null, program, screen);
  // www/first.js has queued the press by now.
  screen.addEventListener('click', draw);
  draw();
}
