// The standalone hashing widget: fills index.html on each keystroke.
//
// The build ships the locale messages whose ids appear here in single quotes (xtask/src/build/hash_widget.rs).

import { loadCalculator } from './calculator.js';

/** @typedef {import('./calculator.js').Calculator} Calculator */
/** @typedef {import('./calculator.js').HashedKey} HashedKey */

const DEFAULT_KEY = '{user42}:cart';
const DEFAULT_MASTERS = 3;
const MAX_MASTERS = 1000;
/** Masters are named by their ports, as in the simulator. */
const FIRST_PORT = 7001;
const MAX_SHOWN_BYTES = 48;
const CHECKSUM_BITS = 16;
/** A screen reader announces the result once typing pauses for this long. */
const ANNOUNCE_DELAY_MS = 400;
const TEXTS = { en: new URL('./en.txt', import.meta.url), ko: new URL('./ko.txt', import.meta.url) };
/** The title and the note of each step. */
const STEPS = [
  ['hash-step-tag'],
  ['hash-step-bytes', 'hash-step-bytes-note'],
  ['hash-step-checksum', 'hash-step-checksum-note'],
  ['hash-step-modulo', 'hash-step-modulo-note'],
  ['hash-step-slot', 'hash-step-slot-note'],
  ['hash-step-master', 'hash-step-master-note'],
];

const options = new URLSearchParams(location.search);
const lang = /^ko\b/i.test(options.get('lang') || navigator.language) ? 'ko' : 'en';
const isFigure = !['null', 'no', 'false'].includes(String(options.get('figure')));
/** A figure for a text that has not introduced masters yet. */
const isSlotOnly = isFigure && options.get('masters')?.trim() === '0';
/** @type {Map<string, string>} */
const messages = new Map();

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const field = /** @type {HTMLInputElement} */ (byId('key'));

/** @param {Record<string, string | number>} texts By element id. */
function fill(texts) {
  for (const [id, text] of Object.entries(texts)) byId(id).textContent = String(text);
}

/** @param {string} tag @param {string} text */
function create(tag, text, className = '') {
  return Object.assign(document.createElement(tag), { textContent: text, className });
}

async function loadMessages() {
  const response = await fetch(TEXTS[lang]);
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  for (const [, id, value] of (await response.text()).matchAll(/^(\S+) = (.*)$/gm)) messages.set(id, value);
}

/** @param {string} id @param {Record<string, string | number>} variables */
function message(id, variables = {}) {
  return (messages.get(id) ?? '').replace(/\{"(.*)"\}|\{ \$(\w+) \}/g, (_, literal, name) => literal ?? variables[name]);
}

/** @param {number} number @param {number} digits */
const hex = (number, digits) => number.toString(16).toUpperCase().padStart(digits, '0');

/** The class of a master's colour in tokens.css. @param {number} master */
const hue = (master) => `sh-${'abcdefgh'[master % 8]}`;

/** The same cases as in crates/app/src/controls/hashing/view/steps.rs. @param {string[]} parts */
function tagNote([before, hashed, after]) {
  const brace = hashed.indexOf('{');
  if (!hashed) return 'hash-key-empty';
  if (before && brace >= 0) return 'hash-tag-nested';
  if (before) return after.includes('{') ? 'hash-tag-first' : 'hash-tag-found';
  if (brace < 0) return 'hash-tag-none';
  return hashed[brace + 1] === '}' ? 'hash-tag-empty' : 'hash-tag-unclosed';
}

/** @param {HashedKey} key */
function bytesNote({ parts: [, hashed], bytes }) {
  const letter = hashed.match(/\P{ASCII}/u)?.[0];
  return [
    letter && message('hash-multibyte', { letter, count: new TextEncoder().encode(letter).length }),
    hashed.trim() !== hashed && message('hash-spaces'),
    bytes.length > MAX_SHOWN_BYTES && message('hash-more-bytes', { shown: MAX_SHOWN_BYTES, count: bytes.length }),
  ].filter(Boolean).join(' ');
}

/** A cell for each byte, with its character above the character's first byte. @param {HashedKey} key */
function byteCells({ parts: [, hashed], bytes }) {
  const characters = hashed[Symbol.iterator]();
  return [...bytes.subarray(0, MAX_SHOWN_BYTES)].map((byte) => {
    const isContinuation = (byte & 0xc0) === 0x80;
    const cell = create('span', '');
    cell.append(create('span', isContinuation ? '' : characters.next().value ?? ''), ' ', create('b', hex(byte, 2)), ' ');
    return cell;
  });
}

/** @param {number} checksum @param {number} slotCount */
function bitCells(checksum, slotCount) {
  const dropped = CHECKSUM_BITS - Math.log2(slotCount);
  const bits = [...checksum.toString(2).padStart(CHECKSUM_BITS, '0')];
  return bits.map((bit, index) => create('span', bit, index < dropped ? 'dropped' : ''));
}

/** Draws the steps for the field's key, and returns the result as a sentence. @param {Calculator} calculator */
function drawKey({ hash, ranges, slotCount }) {
  const key = hash(field.value);
  const { parts: [before, hashed, after], checksum, slot, master } = key;
  const range = message('hash-serves', ranges[master]);
  const result = message(isSlotOnly ? 'hash-widget-slot' : 'hash-widget-result', { slot, master: FIRST_PORT + master });
  fill({
    before, hashed, after, checksum, slot, range,
    'tag-note': message(tagNote(key.parts)),
    'bytes-note': bytesNote(key),
    'checksum-hex': `0x${hex(checksum, 4)}`,
    'modulo': `${checksum} mod ${slotCount} = ${slot}`,
    'master': FIRST_PORT + master,
    'argument': hashed,
    'result': slot,
    'caption': `${result} ${before ? message('hash-tag-found') : ''}`,
  });
  byId('bytes').replaceChildren(...byteCells(key));
  byId('bits').replaceChildren(...bitCells(checksum, slotCount));
  byId('master').className = hue(master);
  byId('marker').style.left = `${(100 * (slot + 0.5)) / slotCount}%`;
  byId('open').setAttribute('href', `../?${new URLSearchParams({ topic: 'hash', key: field.value })}`);
  return isSlotOnly ? result : `${message('hash-slot-number', { slot })}: ${FIRST_PORT + master} ${range}`;
}

/** Draws what does not depend on the key. @param {Calculator} calculator */
function drawLabels({ ranges, slotCount }) {
  document.title = message(isSlotOnly ? 'hash-widget-slot-title' : 'hash-title');
  fill({
    'title': document.title,
    'try': message('hash-try'),
    'last-slot': slotCount - 1,
    'slot-count': slotCount,
    'split': message('hash-widget-split', { slots: slotCount, masters: ranges.length }),
    'open': message('hash-widget-open'),
  });
  STEPS.forEach((ids, step) => ids.forEach((id, child) => {
    byId('steps').children[step].children[child].textContent = message(id);
  }));
  byId('bar').append(...ranges.map(({ first, last }, master) => {
    const segment = create('div', '', isSlotOnly ? 'sh-none' : hue(master));
    segment.style.flexGrow = String(last - first + 1);
    if (!isSlotOnly) segment.append(create('span', String(FIRST_PORT + master)));
    return segment;
  }));
}

/** @param {Calculator} calculator */
function listenForKeys(calculator) {
  let announcement = 0;
  const update = () => {
    const status = drawKey(calculator);
    clearTimeout(announcement);
    announcement = window.setTimeout(() => fill({ status }), ANNOUNCE_DELAY_MS);
  };
  field.addEventListener('input', update);
  for (const example of message('hash-examples').split(' ')) {
    byId('examples').appendChild(create('button', example)).addEventListener('click', () => {
      field.value = example;
      update();
    });
  }
}

/** Follows the theme that the article's script sends, and tells it the widget's height. */
function connectToArticle() {
  const systemIsLight = matchMedia('(prefers-color-scheme: light)');
  let choice = options.get('theme');
  const applyTheme = () => {
    const system = systemIsLight.matches ? 'light' : 'dark';
    document.documentElement.dataset.theme = choice === 'light' || choice === 'dark' ? choice : system;
  };
  applyTheme();
  systemIsLight.addEventListener('change', applyTheme);
  addEventListener('message', ({ source, data }) => {
    if (source !== parent || !data?.slotlabTheme) return;
    choice = data.slotlabTheme;
    applyTheme();
  });
  new ResizeObserver(() => {
    const slotlabHeight = Math.ceil(document.body.getBoundingClientRect().height);
    if (slotlabHeight > 0 && parent !== window) parent.postMessage({ slotlabHeight }, '*');
  }).observe(document.body);
}

async function start() {
  document.documentElement.lang = lang;
  connectToArticle();
  const wanted = isSlotOnly ? 1 : Number(options.get('masters') || DEFAULT_MASTERS);
  const masters = Number.isInteger(wanted) && wanted >= 1 && wanted <= MAX_MASTERS ? wanted : DEFAULT_MASTERS;
  const loadingMessages = loadMessages();
  // The messages are awaited even if the program fails, since one of them says so.
  const [calculator] = await Promise.all([loadCalculator(masters), loadingMessages]).finally(() => loadingMessages);
  if (masters !== wanted) fill({ error: message('hash-widget-bad-masters', { max: MAX_MASTERS, masters }) });
  field.value = options.get('key') ?? DEFAULT_KEY;
  drawLabels(calculator);
  drawKey(calculator);
  const task = options.get('task');
  if (task) fill({ caption: task });
  listenForKeys(calculator);
  document.body.classList.toggle('is-figure', isFigure);
  byId('widget').hidden = false;
}

start().catch((error) => fill({ error: message('hash-widget-failed') || String(error) }));
