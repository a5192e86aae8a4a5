// The texts and the parts of the engine, by name. www/loader.js downloads them.

export const loader = globalThis.slotlabLoader;

const LOCALES = {
  en: './texts/en.txt',
  ko: './texts/ko.txt',
  'en-later': './texts/en-later.txt',
  'ko-later': './texts/ko-later.txt',
};

const TEXTS = {
  ...LOCALES,
  rehearsal: './texts/rehearsal.txt',
  ledger: './texts/ledger.txt',
  'lessons-en': './lessons/en.txt',
  'lessons-ko': './lessons/ko.txt',
};

/** Only a published engine has parts. @param {string} name */
const part = (name) => loader.files[`pkg/engine_${name}.wasm`];

/** All that the engine can ask for. */
export const ENGINE_FILES = [...Object.keys(LOCALES), ...['course', 'rest'].filter(part)];

/** @type {Record<string, string | WebAssembly.Module>} The files that have arrived. */
export const loaded = {};

/**
 * Resolves to a text or a compiled part. Rejects only if the user cancels, which the lessons and the ledger always allow.
 * @param {string} name
 * @param {{ background?: boolean, cancellable?: boolean }} [options]
 */
export async function load(name, { background, cancellable } = {}) {
  if (name in TEXTS) {
    const isLessons = name.startsWith('lessons-');
    const options = { background, label: isLessons ? 'lessons' : 'texts', cancellable: cancellable || isLessons || name === 'ledger' };
    loaded[name] = await loader.text(new URL(TEXTS[name], import.meta.url), options);
  } else if (part(name)) {
    loaded[name] = await loader.wasm(part(name).url, { background, cancellable, label: name });
  }
  return loaded[name];
}

/** @returns {string | undefined} The address of a copy of slotlab.html, if that is what runs. */
export const singleFileUrl = () => globalThis.slotlabSingleFile;

/** A file beside index.html, of which slotlab.html has only itself. Rejects if the user cancels. @param {string} path */
export async function loadSibling(path) {
  if (!singleFileUrl()) return loader.text(path, { label: 'file', cancellable: true });
  if (path !== 'slotlab.html') throw new Error('slotlab.html cannot download files');
  return (await fetch(singleFileUrl())).text();
}

/** Lets the browser save such a file, unless the site lacks it. @param {string} path @returns {Promise<boolean>} */
export async function saveSibling(path) {
  if (!singleFileUrl()) {
    const { status, headers } = await fetch(path, { method: 'HEAD' });
    // Single-page hosts answer with their page in place of a missing file.
    if ([403, 404, 410].includes(status) || (!path.endsWith('.html') && /html/.test(headers.get('content-type')))) return false;
  }
  Object.assign(document.createElement('a'), { href: singleFileUrl() ?? path, download: path }).click();
  return true;
}

/**
 * A text for the page's program, or nothing if it has not arrived. A language's first file has all messages of that program
 * (xtask/src/build/texts.rs), and the engine waits for that file before it answers in the language.
 * @param {string} name
 */
export const text = (name) => loaded[name] ?? '';
