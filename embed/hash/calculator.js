// The widget's numbers. All of them come from the engine's code in crates/hash-widget.

/**
 * @typedef {object} HashedKey
 * @property {string[]} parts The key before, in and after the hashed part.
 * @property {Uint8Array} bytes The hashed part.
 * @property {number} checksum
 * @property {number} slot
 * @property {number} master An index into the calculator's `ranges`.
 */

/** @typedef {Awaited<ReturnType<typeof loadCalculator>>} Calculator */

/** @param {number} masters */
export async function loadCalculator(masters) {
  const response = await fetch(new URL('./calculator.wasm', import.meta.url));
  if (!response.ok) throw new Error(`${response.url}: ${response.status}`);
  const { instance } = await WebAssembly.instantiate(await response.arrayBuffer());
  const wasm = /** @type {Record<string, (argument?: number) => number>} */ (instance.exports);
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  wasm.set_masters(masters);
  return {
    slotCount: wasm.slot_count(),
    ranges: Array.from({ length: masters }, (_, index) => ({ first: wasm.first_slot(index), last: wasm.last_slot(index) })),
    /** @param {string} key @returns {HashedKey} */
    hash(key) {
      const all = new TextEncoder().encode(key);
      wasm.clear_key();
      for (const byte of all) wasm.push_key_byte(byte);
      const start = wasm.hashed_start();
      const bytes = all.subarray(start, start + wasm.hashed_length());
      const parts = [all.subarray(0, start), bytes, all.subarray(start + bytes.length)].map((part) => decoder.decode(part));
      return { parts, bytes, checksum: wasm.key_checksum(), slot: wasm.key_slot(), master: wasm.key_master() };
    },
  };
}
