// A hand-in as whoever forges one reads and writes it.

import { deflateSync, inflateSync } from 'node:zlib';

const MARK = 'handin=1.';

export const read = (text) => JSON.parse(inflateSync(Buffer.from(text.split(MARK)[1], 'base64url')));
export const written = (hand) => MARK + deflateSync(JSON.stringify(hand)).toString('base64url');
