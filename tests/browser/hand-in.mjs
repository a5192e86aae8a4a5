// A hand-in as whoever forges one reads and writes it.

import { deflateSync, inflateSync } from 'node:zlib';

const MARK = 'handin=1.';

/**
 * The first hand-in of a link of any version, without its recorded answers.
 * @param {string} text
 */
export function read(text) {
  const json = JSON.parse(inflateSync(Buffer.from(text.split(/handin=\d+\./)[1], 'base64url')));
  return json.hand_ins?.[0] ?? json;
}

export const written = (hand) => MARK + deflateSync(JSON.stringify(hand)).toString('base64url');
