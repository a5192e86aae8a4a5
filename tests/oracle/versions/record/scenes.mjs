// Plays a file of ../scenes on real servers. Its steps are described in ../README.md.

import { spawnSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { DEFAULTS, Server, joinByName, unescape, until } from './servers.mjs';

const SIGNALS = { kill: 'SIGKILL', stop: 'SIGTERM', pause: 'SIGSTOP', resume: 'SIGCONT' };

class Scene {
  options = { ...DEFAULTS };
  servers = [];
  ids = {};
  pending = {};

  constructor(programs) {
    this.programs = programs;
  }

  server(name) {
    return this.servers.find((server) => server.name === name);
  }

  words(text) {
    const value = (all, at, name) => this.server(name)?.[at ? 'address' : 'id'] ?? all;
    return text.replace(/\{(@?)([A-Z]\d?)\}/g, value).split(' ').map((word) => (word === '""' ? '' : unescape(word)));
  }

  connection(label) {
    const [name, conn = ''] = label.split('/');
    return this.server(name).connection(conn);
  }

  send(step) {
    const [, label, line] = step.match(/^(\S+)> (.*)/);
    this.pending[label] = this.connection(label);
    this.pending[label].send(this.words(line));
    return label;
  }

  async read(label) {
    return (await this.pending[label].read()).raw;
  }

  request(step) {
    return this.read(this.send(step));
  }

  async play(step) {
    const [verb, ...rest] = step.split(' ');
    const named = () => rest.map((name) => this.server(name));
    if (verb in SIGNALS) return named().forEach(({ child }) => child.kill(SIGNALS[verb]));
    switch (verb) {
      case 'option': this.options[rest[0]] = rest.slice(1).join(' '); break;
      case 'servers':
        this.servers = rest.map((name, nth) => new Server(this.programs.server, name, 7001 + nth, this.options));
        for (const server of this.servers) await server.start();
        this.ids = Object.fromEntries(this.servers.map(({ name, id }) => [name, id]));
        return sleep(2500);
      case 'join': return joinByName(this.servers);
      case 'start': for (const server of named()) await server.start(); break;
      case 'wait': return sleep(Number(rest[0]));
      case 'until': {
        const [, request, not, text] = step.match(/^until (.*) (!?)~ (.*)/);
        return until(async () => (await this.request(request)).includes(this.words(text).join(' ')) === !not);
      }
      case 'send': this.send(rest.join(' ')); return sleep(200);
      case 'read': return this.read(rest[0]);
      case 'mark': return this.servers.forEach((server) => server.newLog());
      case 'log': return this.server(rest[0]).newLog();
      case 'file': return this.server(rest[0]).file('nodes.conf');
      case 'cli': {
        const { stdout, stderr, status } = spawnSync(this.programs.cli, this.words(rest.join(' ')), { encoding: 'utf8', env: {}, timeout: 30_000 });
        return `${stdout}${stderr}exit ${status}\n`;
      }
      default: return this.request(step);
    }
  }
}

export async function record(text, programs, version) {
  const scene = new Scene(programs);
  const steps = [];
  for (const line of text.split('\n').filter((line) => line && !line.startsWith('#'))) {
    const [, only, step] = line.match(/^(?:\[(.*?)\] )?(.*)/);
    if (only && !only.split(' ').some((name) => version.startsWith(name))) continue;
    steps.push({ step, result: await scene.play(step).catch((error) => { throw new Error(`${step}: ${error}`); }) });
  }
  return steps.length ? { ids: scene.ids, steps } : null;
}
