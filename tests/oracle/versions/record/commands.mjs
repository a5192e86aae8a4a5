// Sends the requests of a scene in tests/oracle/commands to another version. The cluster is that of the oracle test's stage.rs.

import { setTimeout as sleep } from 'node:timers/promises';
import { DEFAULTS, Server, escape, join, unescape } from './servers.mjs';

async function build({ layout, scene }, program) {
  const { masters, replicas, spare, ALONE, DBG } = layout;
  const special = { ALONE: { 'cluster-enabled': 'no' }, DBG: { 'enable-debug-command': 'yes' } };
  const servers = {};
  for (const [name, at] of Object.entries({ ...masters, ...replicas, ...spare, ALONE, DBG })) {
    servers[name] = new Server(program, name, Number((at.addr ?? at).split(':')[1]), { ...DEFAULTS, ...special[name] });
    await servers[name].start();
  }
  await sleep(11_000);
  const pairs = Object.entries(replicas).map(([name, { of }]) => [servers[name], servers[of]]);
  await join(Object.keys(masters).map((name) => servers[name]), pairs);
  if (scene >= '06') {
    for (const name of Object.keys(masters).filter((name) => scene < '16' || name !== 'M1')) await servers[name].ask('FLUSHALL');
    await sleep(2000);
  }
  return servers;
}

export async function record(scene, programs) {
  const servers = await build(scene, programs.server);
  const members = Object.values(servers).filter(({ name }) => name !== 'ALONE');
  const ids = Object.fromEntries(members.map(({ address, id }) => [address, id]));
  const known = members.map(({ address, id }) => [id, `<id:${address}>`]);
  const rows = [];
  for (const { n, node, conn, cmd, compare, sleep_s, event } of scene.rows) {
    if (sleep_s || event) {
      event?.match(/\b[MR]\d\b/g).forEach((name) => servers[name].child.kill('SIGKILL'));
      await sleep(1000 * (sleep_s ?? 0));
      rows.push({ sleep_s, event });
      continue;
    }
    const server = servers[node];
    const withIds = (word) => members.reduce((text, { address, id }) => text.replaceAll(`<id:${address}>`, id), word);
    if (cmd) server.connection(conn).send(cmd.map((word) => unescape(withIds(word))));
    const { raw } = await server.connection(conn).read();
    if (/^cluster reset/i.test(cmd?.join(' '))) {
      server.id = await server.ask('CLUSTER MYID');
      if (server.id.length === 40) known.push([server.id, `<id:${server.address}>`]);
    }
    rows.push({ n, node, conn, cmd, compare, reply: escape(known.reduce((text, [id, name]) => text.replaceAll(id, name), raw)) });
  }
  return { scene: scene.scene, layout: scene.layout, ids, rows };
}
