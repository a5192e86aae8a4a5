// Runs a failure of ../timing.txt once, and reads from the logs when each step happened.

import { setTimeout as sleep } from 'node:timers/promises';
import { DEFAULTS, Server, joinByName, until } from './servers.mjs';

/** The keys that crates/fidelity writes: one in each master's range. */
async function writeKeys(masters) {
  for (const master of masters) {
    for (let n = 0; await master.ask(`SET key:${n} v1`) !== '+OK'; n += 1);
  }
}

function measure(servers, start) {
  const lines = servers.flatMap((server) => server.newLog().split('\n').flatMap((line) => {
    const [, date, text] = line.match(/^\d+:\w (\d+ \w+ \d+ [\d:.]+) . (.*)/) ?? [];
    return date ? [{ at: new Date(date) - start, who: server.name, text }] : [];
  })).sort((a, b) => a.at - b.at);
  const all = (pattern) => lines.filter(({ text }) => pattern.test(text));
  const first = (pattern) => all(pattern)[0]?.at;
  const [scheduled, started, won] = [/^Start of election/, /^Starting a failover election/, /^Failover election won/];
  return {
    winner: all(won)[0]?.who,
    values: {
      fail_quorum: first(/^Marking node/),
      election_scheduled: first(scheduled),
      election_delay_logged: Number(all(scheduled)[0]?.text.match(/\d+/)[0]),
      election_started: first(started),
      election_wait_real: first(started) - first(scheduled),
      won: first(won),
      state_ok_last: all(/^Cluster state changed: ok/).at(-1)?.at,
      elections_started_count: all(started).length,
      votes_granted_count: all(/^Failover auth granted/).length,
    },
  };
}

export async function record(line, programs) {
  const [, timeout, names, script] = line.split(' | ');
  const options = { ...DEFAULTS, 'cluster-node-timeout': timeout };
  const servers = names.split(' ').map((name, nth) => new Server(programs.server, name, 7001 + nth, options));
  for (const server of servers) await server.start();
  await sleep(2000);
  await joinByName(servers);
  await sleep(Math.random() * Math.max(timeout, 2000));
  await writeKeys(servers.filter(({ name }) => name.length === 1));
  await sleep(1500);
  // Connecting is no part of what is timed.
  for (const server of servers) await server.ask('PING');
  servers.forEach((server) => server.newLog());
  const start = Date.now();
  const wins = () => servers.filter((server) => server.file('log').includes('Failover election won')).length;
  let promotions = 0;
  for (const [verb, name, ...words] of script.split('; ').map((step) => step.split(' '))) {
    const server = servers.find((server) => server.name === name);
    if (verb === 'wait') await sleep(Number(name));
    else if (verb === 'do') await server.ask(words.join(' '));
    else if (verb === 'promoted') await until(((wanted) => () => wins() >= wanted)(promotions += 1));
    else server.child.kill({ kill: 'SIGKILL', pause: 'SIGSTOP' }[verb]);
  }
  return measure(servers, start);
}
