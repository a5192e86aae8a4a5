// Keeps the page for visits without a network. The build writes FILES above this line.
//
// A file's name has the hash of its content, so what is kept is never old. The page itself is asked for anew where
// there is a network; the copy here is always the one that came with the files. Each address that a Slotlab has, and so
// each version, has a store of its own.

const HOME = registration.scope;
const KEPT = [HOME, ...FILES.map((name) => HOME + name)];
/** A classroom's network may be there and not answer; in milliseconds. */
const PATIENCE = 3000;

const store = () => caches.open(`slotlab ${HOME}`);

async function keepAll() {
  // All or nothing.
  await (await store()).addAll([new Request(HOME, { cache: 'no-cache' }), ...KEPT.slice(1)]);
}

/** Once no window has the build before open. */
async function forgetOlder() {
  const kept = await store();
  const older = (await kept.keys()).filter(({ url }) => !KEPT.includes(url));
  await Promise.all([clients.claim(), ...older.map((request) => kept.delete(request))]);
}

const copyOf = async (address) => (await store()).match(address, { ignoreVary: true });

async function page(request) {
  const fresh = fetch(request);
  const late = new Promise((resolve) => { setTimeout(resolve, PATIENCE); });
  const answer = await Promise.race([fresh.catch(() => {}), late]);
  return answer?.ok ? answer : (await copyOf(HOME)) ?? fresh;
}

addEventListener('install', (event) => event.waitUntil(keepAll()));
addEventListener('activate', (event) => event.waitUntil(forgetOlder()));
addEventListener('fetch', (event) => {
  const { request } = event;
  const address = request.url.split(/[?#]/)[0];
  if (address === HOME || address === `${HOME}index.html`) event.respondWith(page(request));
  else if (address.startsWith(HOME)) event.respondWith(copyOf(address).then((copy) => copy ?? fetch(request)));
});
