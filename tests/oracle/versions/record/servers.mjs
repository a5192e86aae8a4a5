// Real servers on 127.0.0.1, and connections to them.

import { spawn } from 'node:child_process';
import fs from 'node:fs';
import net from 'node:net';
import os from 'node:os';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** The first reply in `text` from `at` on, as [value, end]; null if it is incomplete. */
function parse(text, at = 0) {
  const end = text.indexOf('\r\n', at);
  if (end < 0) return null;
  const [mark, line] = [text[at], text.slice(at + 1, end)];
  const count = Number(line);
  let next = end + 2;
  if ('$='.includes(mark) && count >= 0) {
    return text.length < next + count + 2 ? null : [text.slice(next, next + count), next + count + 2];
  }
  if (!'*~>%'.includes(mark) || count < 0) return [mark + line, next];
  const items = [];
  while (items.length < (mark === '%' ? 2 * count : count)) {
    const item = parse(text, next);
    if (!item) return null;
    items.push(item[0]);
    next = item[1];
  }
  return [items, next];
}

class Connection {
  buffer = '';
  closed = false;
  wake = () => {};

  constructor(port) {
    this.socket = net.connect(port, '127.0.0.1').setEncoding('latin1').setNoDelay();
    this.socket.on('data', (data) => { this.buffer += data; this.wake(); });
    this.socket.on('error', () => {});
    this.socket.on('close', () => { this.closed = true; this.wake(); });
  }

  send(words) {
    this.socket.write(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`, 'latin1');
  }

  /** The next reply as { raw, value }; both are empty if none comes. */
  async read() {
    const deadline = Date.now() + 10_000;
    for (;;) {
      const parsed = parse(this.buffer);
      if (parsed) {
        const raw = this.buffer.slice(0, parsed[1]);
        this.buffer = this.buffer.slice(parsed[1]);
        return { raw, value: parsed[0] };
      }
      if (this.closed || deadline < Date.now()) return { raw: '', value: '' };
      await Promise.race([new Promise((resolve) => { this.wake = resolve; }), sleep(200)]);
    }
  }
}

export class Server {
  connections = new Map();
  logRead = 0;

  constructor(program, name, port, options) {
    Object.assign(this, { program, name, port, options, address: `127.0.0.1:${port}` });
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'slotlab-record-'));
    process.on('exit', () => {
      this.child.kill('SIGKILL');
      fs.rmSync(this.folder, { recursive: true, force: true, maxRetries: 3 });
    });
  }

  async start() {
    const log = fs.openSync(path.join(this.folder, 'log'), 'a');
    const options = { port: this.port, bind: '127.0.0.1', 'bind-source-addr': '127.0.0.1', ...this.options };
    const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
    this.child = spawn(this.program, flags, { cwd: this.folder, stdio: ['ignore', log, log] });
    this.connections.clear();
    await until(async () => await this.ask('PING') === '+PONG');
    this.id = await this.ask('CLUSTER MYID');
  }

  connection(name) {
    if (this.connections.get(name)?.closed !== false) this.connections.set(name, new Connection(this.port));
    return this.connections.get(name);
  }

  async ask(line) {
    const connection = this.connection('stage');
    connection.send(line.split(' '));
    return (await connection.read()).value;
  }

  file(name) {
    return fs.readFileSync(path.join(this.folder, name), 'utf8');
  }

  /** What it has logged since the last call. */
  newLog() {
    const all = this.file('log');
    const added = all.slice(this.logRead);
    this.logRead = all.length;
    return added;
  }
}

export async function until(holds) {
  const deadline = Date.now() + 40_000;
  while (!await holds()) {
    if (deadline < Date.now()) throw new Error(`timed out: ${holds}`);
    await sleep(20);
  }
}

async function untilAll(servers, holds) {
  for (const server of servers) await until(() => holds(server));
}

/** Forms a cluster by hand: equal slot ranges, config epochs from 1, MEET to the first, REPLICATE. */
export async function join(masters, replicas) {
  const all = [...masters, ...replicas.map(([replica]) => replica)];
  const bound = (nth) => Math.round(16_384 * nth / masters.length);
  for (const [nth, master] of masters.entries()) await master.ask(`CLUSTER ADDSLOTSRANGE ${bound(nth)} ${bound(nth + 1) - 1}`);
  for (const [nth, server] of all.entries()) await server.ask(`CLUSTER SET-CONFIG-EPOCH ${nth + 1}`);
  for (const server of all.slice(1)) await server.ask(`CLUSTER MEET 127.0.0.1 ${all[0].port}`);
  const count = async (server, word) => (await server.ask('CLUSTER NODES')).split(word).length - 1;
  await untilAll(all, async (server) => await count(server, ' connected') === all.length && await count(server, 'handshake') === 0);
  for (const [replica, master] of replicas) await replica.ask(`CLUSTER REPLICATE ${master.id}`);
  await untilAll(all, async (server) => await count(server, 'slave') === replicas.length
    && (await server.ask('CLUSTER INFO')).includes('cluster_state:ok')
    && !(await server.ask('INFO replication')).includes('master_link_status:down'));
  await sleep(1500);
}

/** Joins servers by their names: A to M are masters, A1 is a replica of A, and the others stay outside. */
export function joinByName(servers) {
  const masterOf = (replica) => servers.find(({ name }) => name === replica.name[0]);
  const replicas = servers.filter(({ name }) => /^[A-M]\d$/.test(name)).map((replica) => [replica, masterOf(replica)]);
  return join(servers.filter(({ name }) => /^[A-M]$/.test(name)), replicas);
}

export const DEFAULTS = { 'cluster-enabled': 'yes', 'cluster-node-timeout': 2000, 'repl-diskless-sync-delay': 0, save: '' };

/** Bytes as the recordings write them. */
export function escape(text) {
  const known = { '\\': '\\\\', '\r': '\\r', '\n': '\\n' };
  return text.replace(/[^ -[\]-~]/g, (byte) => known[byte] ?? `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
}

export function unescape(text) {
  const known = { '\\': '\\', r: '\r', n: '\n' };
  return text.replace(/\\(x..|.)/g, (_, code) => known[code] ?? String.fromCharCode(parseInt(code.slice(1), 16)));
}
