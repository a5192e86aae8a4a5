// Where typed keys would go, on a first screen. crates/hash-widget parses and hashes them with the engine's code, and the
// sentences are those of `preview_text` in src/app/keys/view/add.rs.
//
// The build ships the locale messages whose ids appear here in single quotes (xtask/src/build/first/mod.rs).

/** @typedef {Record<string, (argument?: number) => number>} Program */
/** @typedef {{ name: string, first: number, last: number }} SlotRange */

const messages = document.getElementById(`key-preview-${document.documentElement.lang}`)?.textContent ?? '';
const patterns = new Map([...messages.matchAll(/^(\S+) = (.*)$/gm)].map(([, id, pattern]) => [id, pattern]));

/** @param {string} id @param {Record<string, string | number>} variables */
const message = (id, variables = {}) => (patterns.get(id) ?? '').replace(/\{ \$(\w+) \}/g, (_, name) => String(variables[name]));

/** @param {string} id @param {number} count @param {Record<string, string>} [variables] */
const counted = (id, count, variables) => message(id, { ...variables, number: count.toLocaleString('en') });

/** @param {Program} program With a parsed key set. @param {SlotRange[]} owners */
function previewText(program, owners) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  const slots = program.used_slots();
  for (let index = 0; index < slots; index += 1) {
    const slot = program.used_slot(index);
    const master = owners.find(({ first, last }) => first <= slot && slot <= last)?.name;
    if (!master) return '';
    counts.set(master, (counts.get(master) ?? 0) + program.keys_in_used_slot(index));
  }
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
  const isInLesson = field.form !== null;
  program.clear_key();
  for (const byte of new TextEncoder().encode(field.value)) program.push_key_byte(byte);
  const count = program.parse_key_set(Number(isInLesson));
  const note = document.createElement('p');
  note.className = 'panel-note key-preview';
  note.textContent = count ? previewText(program, JSON.parse(field.dataset.owners ?? '[]')) : '';
  document.getElementById(field.getAttribute('aria-describedby') ?? '')?.replaceChildren(note.textContent && note);
  return count;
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
    if (!field.form) field.nextElementSibling?.replaceChildren(count ? counted('add-keys-count', count) : message('add-keys-button'));
  };
  screen.addEventListener('input', update);
  update();
  program = /** @type {Program} */ ((await WebAssembly.instantiate(await module)).exports);
  update();
}
