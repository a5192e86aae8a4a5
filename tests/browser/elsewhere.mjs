// An article on a server of its own, as strict as a careful site is.

import { createServer } from 'node:http';

/** Where Slotlab is. */
export const home = new URL(process.env.SLOTLAB_URL ?? 'http://127.0.0.1:8080/');

/** Opens an article with this body; its policy allows no inline script or style, and nothing of others but ours. */
export async function article(open, body, script = '', options = {}) {
  const policy = `default-src 'none'; script-src 'self' ${home.origin}; frame-src ${home.origin}; style-src 'none'`;
  const html = `<!doctype html><html lang="en"><title>An article</title><link rel="icon" href="data:,"><p>Some text.</p>${body}`
    + '<p>More text.</p><script type="module" src="/article.js"></script></html>';
  const server = createServer((request, response) => {
    const isScript = request.url === '/article.js';
    response.writeHead(200, {
      'content-type': isScript ? 'text/javascript' : 'text/html; charset=utf-8',
      'content-security-policy': `${policy}; img-src data:`,
    });
    response.end(isScript ? script : html);
  });
  return open({ ...options, path: await listening(server) });
}

/** The address of a server, once it listens. The tests end the process; until then it holds nothing up. */
export async function listening(server) {
  await new Promise((listens) => { server.listen(0, '127.0.0.1', listens); });
  server.unref();
  return `http://127.0.0.1:${server.address().port}/`;
}
