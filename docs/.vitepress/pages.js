// The manual's pages: the Markdown files of docs/, and every file of the repository that they link to.

import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { marked } from 'marked';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** Where the pages are gathered for VitePress. */
export const STAGING = `${ROOT}target/manual-pages/`;

const TOP_LEVEL = ['ARCHITECTURE.md', 'CONTRIBUTING.md', 'CHANGELOG.md'];
/** Recorded output of Redis is not published: see THIRD-PARTY.md. */
const UNPUBLISHED = /^tests\/oracle(\/|$)/;

/** @param {string} file */
const read = (file) => readFileSync(ROOT + file, 'utf8');
/** Other Markdown files, such as lessons, are shown as source. @param {string} file */
const isDocument = (file) => /^docs\/.*\.md$|(^|\/)[A-Z-]+\.md$/.test(file);
/** @param {string} file */
const isFolder = (file) => statSync(ROOT + file).isDirectory();
/** Other files are copied as plain text, which keeps the build quick. @param {string} file */
const isRendered = (file) => isDocument(file) || /^(crates|src)\/.*\.rs$/.test(file) || isFolder(file);
/** @param {string} file */
const isImage = (file) => /\.(png|gif|svg)$/.test(file);
/** @param {string} file */
export const titleOf = (file) => read(file).match(/^# (.*)/m)?.[1].replaceAll('`', '') ?? file;
/** A heading's anchor, as on GitHub. @param {string} heading */
export const slugify = (heading) => heading.trim().toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-');

/** The path in the manual of a file or folder of the repository. @param {string} file */
export function pageOf(file) {
  if (TOP_LEVEL.includes(file)) return `contribute/${file.toLowerCase()}`;
  if (file.startsWith('docs/') && (isDocument(file) || isImage(file))) return file.slice('docs/'.length);
  // Web servers hide names that begin with a dot, and some take a type from every extension.
  return isImage(file) ? `source/${file}` : `source/${file.replaceAll('.', '-')}.${isRendered(file) ? 'md' : 'txt'}`;
}

/**
 * What a link in the file `from` refers to.
 * @param {string} from
 * @param {string} href
 * @returns {{ kind: 'external' | 'playground' | 'unpublished' | 'file', path: string, anchor?: string }}
 */
export function targetOf(from, href) {
  if (/^[a-z]+:/.test(href)) return { kind: 'external', path: href };
  if (href.startsWith('/play/')) return { kind: 'playground', path: href.slice('/play/'.length) };
  const [name, anchor] = decodeURI(href).split('#');
  const path = name ? posix.join(posix.dirname(from), name).replace(/\/$/, '') : from;
  return { kind: UNPUBLISHED.test(path) ? 'unpublished' : 'file', path, anchor };
}

/** @param {string} file */
function markdownOf(file) {
  if (isDocument(file)) return read(file);
  const title = `# \`${file}\`\n\n`;
  if (isFolder(file)) {
    // Examples are there to be copied. Other folders are only listed, which keeps the manual small.
    const item = (/** @type {string} */ name) => (file.startsWith('examples/') ? `- [${name}](${posix.basename(file)}/${name})` : `- \`${name}\``);
    return `${title}${readdirSync(ROOT + file).map(item).join('\n')}\n\nThese files are in the [source archive](/play/slotlab-source.tar.gz).`;
  }
  const fence = '`'.repeat(8);
  return `${title}${fence}rust\n${read(file)}\n${fence}\n`;
}

/** @param {string} markdown */
function parse(markdown) {
  const page = { markdown, links: /** @type {string[]} */ ([]), anchors: new Set() };
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'link' || token.type === 'image') page.links.push(token.href);
    // The still of a figure.
    if (token.type === 'html') page.links.push(...[...token.text.matchAll(/<img src="([^"]+)"/g)].map((found) => found[1]));
    if (token.type === 'heading') page.anchors.add(slugify(token.text));
  });
  return page;
}

/** Every published file by its path in the repository, and the links that lead nowhere. */
export function collect() {
  const inDocs = readdirSync(`${ROOT}docs`, { recursive: true }).map((name) => `docs/${name}`.replaceAll('\\', '/'));
  const pages = new Map([...inDocs.filter(isDocument), ...TOP_LEVEL].map((file) => [file, parse(read(file))]));
  const deadLinks = [];
  // The loop also visits the pages that it adds.
  for (const [file, { links }] of pages) {
    for (const href of links) {
      const { kind, path, anchor } = targetOf(file, href);
      if (kind !== 'file') continue;
      if (!pages.has(path) && !path.startsWith('..') && existsSync(ROOT + path)) pages.set(path, parse(isRendered(path) ? markdownOf(path) : ''));
      const target = pages.get(path);
      if (!target || (anchor && !target.anchors.has(anchor))) deadLinks.push(`${file}: ${href} leads nowhere`);
    }
  }
  return { pages, deadLinks };
}
