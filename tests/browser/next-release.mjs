// Derives further releases from the build under test, without compiling.

import { createHash } from 'node:crypto';
import { runInNewContext } from 'node:vm';
import { underTest } from './server.mjs';

const digest = (content, encoding) => createHash('sha256').update(content).digest(encoding);

/**
 * A release in which a script, a part of the engine and the English lessons have new names, as has every file that names
 * them. The old names are gone. It has one more lesson, `only-in-VERSION`.
 * @param {string} version
 * @param {{ base?: import('./server.mjs').Site, renamesAll?: boolean }} [options] With `renamesAll`, every other cached file gets a new name too.
 * @returns {Promise<{ version: string, names: string[], site: import('./server.mjs').Site }>} `names` are the cached files.
 */
export async function release(version, { base = underTest, renamesAll = false } = {}) {
  const [versionLine, filesLine, ...script] = String(await base('keeper.js')).split('\n');
  const built = runInNewContext(`${versionLine} ${filesLine} ({ VERSION, FILES })`);
  const files = new Map(await Promise.all(Object.keys(built.FILES).map(async (name) => [name, await base(name)])));
  let page = String(await base('index.html')).replace(built.VERSION, version);

  const change = (pattern, edit) => {
    const name = [...files.keys()].find((it) => it.match(pattern));
    const [content, old] = [edit(files.get(name)), name.split('.').at(-2)];
    const rename = (text) => String(text).replaceAll(old, digest(old + version, 'hex').slice(0, 8));
    files.delete(name);
    files.set(rename(name), content);
    page = rename(page);
    for (const [other, text] of files) {
      if (/\.(js|css|webmanifest)$/.test(other) && text.includes(old)) change(other, rename);
    }
  };
  change(/www\/wire\./, (code) => `${code}\nglobalThis.scriptVersion = '${version}';`);
  change(/engine_course\./, (bytes) => bytes);
  change(/lessons\/en\./, (book) => `${book}\n=== only-in-${version}\n${String(book).match(/^=== crossslot\n(.*?)^=== /ms)[1]}`);
  for (const name of renamesAll ? Object.keys(built.FILES) : []) {
    if (files.has(name)) change(name, (content) => content);
  }

  const digests = Object.fromEntries([...files].map(([name, content]) => [name, digest(content, 'base64')]));
  files.set('keeper.js', [`const VERSION = '${version}';`, `const FILES = ${JSON.stringify(digests)};`, ...script].join('\n'));
  files.set('index.html', page);
  return { version, names: Object.keys(digests), site: (path) => files.get(path) ?? (path in built.FILES ? undefined : underTest(path)) };
}
