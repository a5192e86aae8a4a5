// Downloads the .xlsx reader (crates/workbook-reader) when it is first needed.

/** @typedef {{ default: () => Promise<unknown>, readSheets: (bytes: Uint8Array) => Uint8Array }} Reader */

const READER = '../pkg/workbook.js';

/** Rejects if the download fails. @param {Uint8Array} bytes @returns {Promise<Uint8Array>} */
export async function readSheets(bytes) {
  /** @type {Reader} */
  const reader = await import(READER);
  await reader.default();
  return reader.readSheets(bytes);
}
