// The files that the page gives to its user.

import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { check } from './harness.mjs';

/** The files of a zip, by name. */
export function unpacked(zip) {
  const files = new Map();
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const [packed, name, more] = [zip.readUInt32LE(at + 18), zip.readUInt16LE(at + 26), zip.readUInt16LE(at + 28)];
    const from = at + 30 + name + more;
    files.set(zip.toString('utf8', at + 30, at + 30 + name), inflateRawSync(zip.subarray(from, from + packed)));
    at = from + packed;
  }
  return files;
}

/** The file that a button gives. */
export async function saved(page, button, name) {
  const [download] = await Promise.all([page.waitForEvent('download', { timeout: 120_000 }), button.click()]);
  check(download.suggestedFilename() === name, download.suggestedFilename());
  return readFileSync(await download.path());
}
