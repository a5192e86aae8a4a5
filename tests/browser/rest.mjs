// The loader of a published program's second part, against a server that answers with an error. It needs no page.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { check, test } from './harness.mjs';

const source = readFileSync(new URL('../../xtask/src/build/split/rest.js', import.meta.url), 'utf8')
  .replaceAll('export ', '')
  .replace('import.meta.url', '"https://example.org/"');

test('an HTTP error for the rest of the program is reported, not compiled', async () => {
  const page = '<h1>Not found</h1>';
  const loader = runInNewContext(`${source}; ({ compileRest, loadRest })`, {
    URL,
    Event,
    dispatchEvent() {},
    fetch: async () => new Response(page, { status: 404 }),
    XMLHttpRequest: class {
      status = 404;
      responseText = page;
      open() {}
      overrideMimeType() {}
      send() {}
    },
  });
  for (const load of [loader.compileRest, loader.loadRest]) {
    const error = await Promise.resolve().then(load).catch(String);
    check(error?.includes('HTTP 404'), `${load.name}: ${error}`);
  }
});
