// Downloads the .xlsx reader (crates/workbook-reader) when it is first needed.

import { loader } from './host.js';

/** @typedef {{ default: (options: object) => Promise<unknown>, readSheets: (bytes: Uint8Array) => Uint8Array }} Reader */

const SCRIPT = new URL('../pkg/workbook.js', import.meta.url);
const PROGRAM = new URL('../pkg/workbook_bg.wasm', import.meta.url);
const OPTIONS = { label: 'file', cancellable: true };

/** @type {Reader | undefined} */
let imported;
let attempts = 0;

/** A browser remembers that an import failed, so each further attempt has its own address. */
async function importReader() {
  attempts += 1;
  imported ??= await import(attempts === 1 ? SCRIPT.href : `${SCRIPT}?attempt=${attempts}`);
  return imported;
}

/** Rejects if the user cancels the download. @param {Uint8Array} bytes @returns {Promise<Uint8Array>} */
export async function readSheets(bytes) {
  /** @type {[Reader, WebAssembly.Module]} */
  const [reader, module] = await Promise.all([loader.script(SCRIPT, importReader, OPTIONS), loader.wasm(PROGRAM, OPTIONS)]);
  await reader.default({ module_or_path: module });
  return reader.readSheets(bytes);
}
