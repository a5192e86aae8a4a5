// Draws the keys that a visitor adds on the first screen, where the engine will draw them once it has arrived.

/**
 * @typedef {Record<string, (...values: number[]) => number>} Program The exports of crates/hash-widget.
 * @typedef {{ name: string, first: number, last: number }} SlotRange
 * @typedef {{ pressed?: { addsKeys: boolean, pattern?: string, sample?: string }, field?: string, text?: string }} Input
 */

/** How long the drawing may wait for the engine to add the same keys. */
const MAX_COVER_MS = 4000;

/**
 * The texts that the queued inputs will add.
 * @param {Input[]} inputs @param {string} initial The text of the field before them.
 */
export function addedTexts(inputs, initial) {
  const texts = [];
  let typed = initial;
  for (const { pressed, field, text = '' } of inputs) {
    if (field === 'add-keys') typed = text;
    else if (pressed?.addsKeys) texts.push(pressed.pattern ?? typed);
    // The running page offers the samples only while it has no key.
    else if (pressed?.sample && !texts.length) texts.push(pressed.sample);
  }
  return texts;
}

/** @param {Program} program @param {number} index @param {{ x: number, y: number }} center */
function pathOf(program, index, center) {
  const radians = program.mark_angle(index) * Math.PI / 180;
  const [sin, cos, half] = [Math.sin(radians), Math.cos(radians), program.mark_width(index) / 2];
  const [outer, length] = [program.mark_distance(index), program.mark_length(index)];
  /** @param {number} distance @param {number} aside */
  const at = (distance, aside) => `${(center.x + distance * sin + aside * cos).toFixed(1)} ${(center.y - distance * cos + aside * sin).toFixed(1)}`;
  if (length) return `M${at(outer, half)} ${at(outer - length, half)} ${at(outer - length, -half)} ${at(outer, -half)}z`;
  const radius = Math.round(10 * half) / 10;
  return `M${at(outer, 0)}m-${radius} 0a${radius} ${radius} 0 1 0 ${2 * radius} 0a${radius} ${radius} 0 1 0-${2 * radius} 0`;
}

/**
 * Draws the program's parsed keys. xtask/src/build/prerender/draw.mjs has marked the ring and each master's count.
 * @param {SVGSVGElement} stage @param {Program} program @param {SlotRange[]} owners
 * @param {Map<string, number>} counts The keys of each master.
 * @param {(count: number) => string} keysText
 */
export function drawKeys(stage, program, owners, counts, keysText) {
  const band = /** @type {SVGElement} */ (stage.querySelector('.band'));
  const { x, y, radius } = JSON.parse(band.dataset.circle ?? '');
  for (const { first, last } of [...owners].sort((a, b) => a.first - b.first)) program.push_range(first, last);
  const marks = Array.from({ length: program.lay_out_keys(radius, Number(band.getAttribute('stroke-width'))) }, (_, index) => index);
  stage.querySelectorAll('.key-dots').forEach((old) => old.remove());
  for (const label of /** @type {NodeListOf<SVGElement>} */ (stage.querySelectorAll('[data-master]'))) {
    const { master = '', hue } = label.dataset;
    const count = counts.get(master) ?? 0;
    /** @param {number} slot */
    const isOwn = (slot) => owners.some(({ name, first, last }) => name === master && first <= slot && slot <= last);
    const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    path.setAttribute('class', `key-mark key-dots served ${hue}`);
    path.setAttribute('d', marks.filter((index) => isOwn(program.mark_slot(index))).map((index) => pathOf(program, index, { x, y })).join(''));
    path.dataset.count = String(count);
    band.before(path);
    label.textContent = keysText(count);
  }
  stage.querySelectorAll('.ring-title + .sec, .ring-title').forEach((line) => line.remove());
}

/** @param {Element} within */
const countKeys = (within) => [...within.querySelectorAll('.key-dots')].reduce((sum, path) => sum + Number(path.getAttribute('data-count')), 0);

/**
 * Keeps that drawing over the running page's ring, which begins without keys, until the engine has added them.
 * Call it before the first screen is removed.
 * @param {HTMLElement} first @param {HTMLElement} app
 */
export function coverUntilAdded(first, app) {
  const drawing = first.querySelector('.stage-svg:has(.key-dots)');
  if (!drawing || first.dataset.screen !== 'home') return;
  const [count, end] = [countKeys(drawing), performance.now() + MAX_COVER_MS];
  const { left, top, width, height } = drawing.getBoundingClientRect();
  const cover = Object.assign(document.createElement('div'), { id: 'first-keys', inert: true });
  Object.assign(cover.style, { left: `${left}px`, top: `${top}px`, width: `${width}px` });
  drawing.setAttribute('width', String(width));
  drawing.setAttribute('height', String(height));
  cover.append(drawing);
  document.body.append(cover);
  for (const type of ['pointerdown', 'keydown', 'resize']) addEventListener(type, () => cover.remove(), { capture: true, once: true });
  const follow = () => {
    const isAdded = count <= countKeys(app) && !app.querySelector('.key-motion');
    const stage = app.querySelector('.stage > .stage-svg');
    if (isAdded || end < performance.now() || !stage || app.querySelector('.dialog, .menu, .has-step')) cover.remove();
    // The timeline appears below the ring.
    cover.style.height = `${stage?.parentElement?.clientHeight}px`;
    if (cover.isConnected) requestAnimationFrame(follow);
  };
  follow();
}
