// A web server behind a slow line. The line is here and not in the browser, whose throttle a worker would escape.

import { readFileSync, readdirSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync, gzipSync } from 'node:zlib';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css', '.wasm': 'application/wasm', '.svg': 'image/svg+xml' };
/** 1.6 Mbps in bytes a millisecond, and the way there and back in milliseconds. */
const [RATE, TRIP] = [200, 150];
const PIECE = 4000;

/** Serves a folder. `slow` and `encoding` of what it returns can be set; `sent` counts the bytes of whole files. */
export async function host(folder) {
  const names = readdirSync(folder, { recursive: true }).filter((name) => statSync(join(folder, name)).isFile());
  const files = new Map(names.filter((name) => name !== 'slotlab.html').map((name) => {
    const bytes = readFileSync(join(folder, name));
    return [name, { br: brotliCompressSync(bytes), gzip: gzipSync(bytes) }];
  }));
  const line = { slow: false, encoding: 'br', sent: 0 };
  let free = 0;
  const server = createServer(async (request, response) => {
    const name = request.url.split('?')[0].slice(1) || 'index.html';
    const bytes = files.get(name)?.[line.encoding];
    if (!bytes) return response.writeHead(404).end();
    if (line.slow) await sleep(TRIP);
    const type = TYPES[extname(name)] ?? 'text/plain';
    response.writeHead(200, { 'content-type': type, 'content-encoding': line.encoding, 'cache-control': 'max-age=600' });
    for (let at = 0; at < bytes.length && !response.destroyed; at += PIECE) {
      const piece = bytes.subarray(at, at + PIECE);
      if (line.slow) {
        free = Math.max(free, performance.now() - 2) + piece.length / RATE;
        await sleep(free - performance.now());
      }
      response.write(piece);
    }
    if (!response.destroyed) line.sent += bytes.length;
    return response.end();
  });
  await new Promise((listening) => { server.listen(0, '127.0.0.1', listening); });
  server.unref();
  return Object.assign(line, { address: `http://127.0.0.1:${server.address().port}/` });
}
