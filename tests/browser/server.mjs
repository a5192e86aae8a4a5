// A static host for tests and measurements: gzip, a request log, a slow line, faults and releases.
// They are in the server because a browser's throttling and interception miss workers, and differ between browsers.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFile, readdir } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';

/**
 * @typedef {Buffer | string | undefined} Content
 * @typedef {(path: string) => Content | Promise<Content>} Site The content of a path such as `www/icon.svg`.
 * @typedef {'hold' | 'stall' | 'drop' | 'cut' | 'missing' | 'error' | 'wrong-type' | 'fallback'} Fault
 * @typedef {{ path: string, status: number, bytes: number, done: boolean, fault?: Fault }} Entry
 * @typedef {import('node:http').ServerResponse} Response
 */

/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.mjs': 'text/javascript',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
};
/** The slow line: 1.6 Mbps, shared by all requests. */
const BYTES_PER_MS = 200;
const ROUND_TRIP_MS = 150;
const CHUNK_BYTES = 4000;

/** @param {string} root @returns {Site} */
export const folder = (root) => (path) => readFile(join(root, path)).catch(() => undefined);

/** The site at SLOTLAB_URL. @type {Site} */
export async function underTest(path) {
  const response = await fetch((process.env.SLOTLAB_URL ?? 'http://127.0.0.1:8080/') + path);
  return response.ok ? Buffer.from(await response.arrayBuffer()) : undefined;
}

/** By ETag, for all servers of the process. @type {Map<string, Promise<Buffer>>} */
const compressed = new Map();

/** @param {Buffer | string} content */
async function compress(content) {
  const etag = `"${createHash('sha1').update(content).digest('hex')}"`;
  const body = compressed.get(etag) ?? promisify(gzip)(content);
  compressed.set(etag, body);
  return { etag, body: await body };
}

/** So that a measurement does not wait for the compressor. @param {string} root */
export async function precompress(root) {
  for (const path of await readdir(root, { recursive: true })) await compress(await folder(root)(path) ?? '');
}

export class Server {
  address = '';
  site = underTest;
  slow = false;
  /** Drops every request. */
  offline = false;
  /** As on GitHub Pages. */
  cacheControl = 'max-age=600';
  /** @type {Record<string, string>} */
  headers = {};
  /** @type {Entry[]} */
  log = [];
  /** @type {Set<{ pattern: RegExp, kind: Fault, ended: Promise<unknown> }>} */
  #faults = new Set();
  #lineFreeAt = 0;
  #http = createServer((request, response) => { this.#answer(request, response).catch(() => response.destroy()); });

  async listen() {
    await once(this.#http.listen(0, '127.0.0.1').unref(), 'listening');
    this.address = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (this.#http.address()).port}/`;
    return this;
  }

  close() {
    this.#http.close().closeAllConnections();
  }

  /** The body bytes sent so far. */
  get bytes() {
    return this.log.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** @param {RegExp} pattern */
  requests(pattern) {
    return this.log.filter(({ path }) => pattern.test(path));
  }

  /** The paths whose content was sent more than once, not counting faulty responses. */
  repeated() {
    const paths = this.log.filter(({ status, fault = 'hold' }) => status === 200 && fault === 'hold').map(({ path }) => path);
    return paths.filter((path, nth) => paths.indexOf(path) !== nth);
  }

  /** Misbehaves for the matching paths, until the returned function is called. @param {RegExp} pattern @param {Fault} kind */
  fault(pattern, kind) {
    const end = new AbortController();
    const fault = { pattern, kind, ended: once(end.signal, 'abort') };
    this.#faults.add(fault);
    return () => {
      this.#faults.delete(fault);
      end.abort();
    };
  }

  /** @param {import('node:http').IncomingMessage} request @param {Response} response */
  async #answer(request, response) {
    const path = new URL(request.url ?? '/', this.address).pathname.replace(/\/$/, '/index.html').slice(1);
    const rule = [...this.#faults].find(({ pattern }) => pattern.test(path));
    const fault = this.offline ? 'drop' : rule?.kind;
    /** @type {Entry} */
    const entry = { path, status: 0, bytes: 0, done: false, fault };
    this.log.push(entry);
    response.on('close', () => { entry.done = true; });
    if (fault === 'hold') await rule?.ended;
    if (fault === 'drop' || response.destroyed) return response.destroy();

    const name = fault === 'fallback' ? 'index.html' : path;
    const latency = this.slow && sleep(ROUND_TRIP_MS);
    const content = fault === 'missing' || fault === 'error' ? undefined : await this.site(name);
    const { etag, body } = await compress(content ?? '');
    await latency;
    if (content === undefined) {
      entry.status = fault === 'error' ? 503 : 404;
      return response.writeHead(entry.status).end();
    }
    const type = (fault !== 'wrong-type' && TYPES[extname(name)]) || 'text/plain; charset=utf-8';
    const headers = { etag, 'content-type': type, 'cache-control': this.cacheControl, 'access-control-allow-origin': '*', ...this.headers };
    entry.status = request.headers['if-none-match'] === etag ? 304 : 200;
    if (entry.status === 304) return response.writeHead(304, headers).end();

    response.writeHead(200, { ...headers, 'content-encoding': 'gzip', 'content-length': body.length });
    const half = fault === 'stall' || fault === 'cut' ? body.length >> 1 : body.length;
    await this.#send(response, body.subarray(0, half), entry);
    if (fault === 'cut') return response.socket?.end();
    if (fault === 'stall') await rule?.ended;
    await this.#send(response, body.subarray(half), entry);
    return response.end();
  }

  /** @param {Response} response @param {Buffer} body @param {Entry} entry */
  async #send(response, body, entry) {
    for (let rest = body; rest.length && !response.destroyed;) {
      const chunk = this.slow ? rest.subarray(0, CHUNK_BYTES) : rest;
      if (this.slow) {
        // A timer that fires a little late must not slow the line down.
        this.#lineFreeAt = Math.max(this.#lineFreeAt, performance.now() - 10) + chunk.length / BYTES_PER_MS;
        await sleep(Math.max(0, this.#lineFreeAt - performance.now()));
      }
      response.write(chunk);
      entry.bytes += chunk.length;
      rest = rest.subarray(chunk.length);
    }
  }
}

/** @param {Partial<Pick<Server, 'site' | 'slow' | 'cacheControl' | 'headers'>>} [options] */
export const startServer = (options) => Object.assign(new Server(), options).listen();
