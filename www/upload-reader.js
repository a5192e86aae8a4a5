// Downloads the reader of uploads (crates/upload-reader) when a file is first chosen.

import { loader } from './host.js';

/** @typedef {{ default: (options: object) => Promise<unknown>, Batch: new () => object }} Reader */

const SCRIPT = new URL('../pkg/upload_reader.js', import.meta.url);
const PROGRAM = new URL('../pkg/upload_reader_bg.wasm', import.meta.url);
const OPTIONS = { label: 'file', cancellable: true };

/** @type {Reader | undefined} */
let imported;
/** @type {Promise<Reader> | undefined} All batches share it, because a second start would replace their memory. */
let started;
let attempts = 0;

/** A browser remembers that an import failed, so each further attempt has its own address. */
async function importReader() {
  attempts += 1;
  imported ??= await import(attempts === 1 ? SCRIPT.href : `${SCRIPT}?attempt=${attempts}`);
  return imported;
}

/** @returns {Promise<Reader>} */
async function startReader() {
  /** @type {[Reader, WebAssembly.Module]} */
  const [reader, module] = await Promise.all([loader.script(SCRIPT, importReader, OPTIONS), loader.wasm(PROGRAM, OPTIONS)]);
  await reader.default({ module_or_path: module });
  return reader;
}

/** An empty batch of uploads. Rejects if the user cancels the download. @returns {Promise<object>} */
export async function newBatch() {
  started ??= startReader().catch((error) => {
    started = undefined;
    throw error;
  });
  return new (await started).Batch();
}

/**
 * The zip in an article's `load` request, if it has one. The engine validates the request.
 * @param {string} request
 * @returns {File | undefined}
 */
export function sourceZip(request) {
  // "UEs" is how a zip begins in base64. Other requests are not parsed.
  if (!request.includes('"UEs')) return undefined;
  try {
    /** @type {{ do: string, files: { path: string, data: string }[] }} */
    const { do: command, files: [{ path, data }] } = JSON.parse(request);
    if (command !== 'load' || !data.startsWith('UEs')) return undefined;
    return new File([Uint8Array.from(atob(data), (letter) => letter.charCodeAt(0))], path);
  } catch {
    return undefined;
  }
}
