// Downloads the file in `src` and those that it refers to, and sends them to the frame.
//
// The frame decodes and validates them, and words every error (crates/app/src/api/source.rs, which names the same limits).
{
  /** @typedef {import('./parts.js').Download} Download */

  const MAX_FILE_BYTES = 1 << 20;
  const MAX_TOTAL_BYTES = 4 << 20;
  const MAX_FILES = 200;
  const TIMEOUT_MS = 60_000;
  const STATUS = { noResponse: 0, ok: 200, notFound: 404, tooLarge: 413 };

  /**
   * A response's body in base64; nothing if it is over the limits.
   * @param {Response} response
   * @param {{ bytes: number }} budget What is left for the project.
   */
  const readBody = async (response, budget) => {
    const reader = response.body?.getReader();
    let binary = '';
    for (let chunk = await reader?.read(); chunk?.value; chunk = await reader?.read()) {
      budget.bytes -= chunk.value.length;
      if (budget.bytes < 0 || binary.length + chunk.value.length > MAX_FILE_BYTES) {
        await reader?.cancel();
        return undefined;
      }
      for (const byte of chunk.value) binary += String.fromCharCode(byte);
    }
    return btoa(binary);
  };

  /** @param {string} path @param {URL} url @param {{ bytes: number }} budget @returns {Promise<Download>} */
  const download = async (path, url, budget) => {
    /** @param {number} status */
    const failed = (status) => ({ path, status, tried: decoded(url.href) });
    try {
      const response = await fetch(url, { signal: AbortSignal.timeout(TIMEOUT_MS) });
      if (!response.ok) return failed(response.status);
      const data = await readBody(response, budget);
      if (data === undefined) return { path, status: STATUS.tooLarge };
      // Single-page sites answer every unknown path with their index.html.
      const isFallback = /^\s*<(!doctype )?html/i.test(atob(data.slice(0, 200)));
      return isFallback ? failed(STATUS.notFound) : { path, status: STATUS.ok, data };
    } catch {
      return failed(STATUS.noResponse);
    }
  };

  /** @param {string} text */
  const decoded = (text) => {
    try {
      return decodeURIComponent(text);
    } catch {
      return text;
    }
  };

  /**
   * A relative `src` starts at the Markdown file's folder, but many sites publish article.md one level lower, as article/.
   * @param {string} src @param {{ bytes: number }} budget @returns {Promise<[URL, Download]>}
   */
  const downloadSource = async (src, budget) => {
    const url = new URL(src, document.baseURI);
    const first = await download(decoded(url.pathname.split('/').pop() || url.pathname), url, budget);
    if (first.status !== STATUS.notFound || !/\/(index\.html)?$/.test(location.pathname)) return [url, first];
    const above = new URL(src, new URL('..', document.baseURI));
    if (above.href === url.href) return [url, first];
    const second = await download(first.path, above, budget);
    return [above, { ...second, tried: second.tried && `${first.tried}, ${second.tried}` }];
  };

  (globalThis.slotlabParts ??= {}).loadSource = async ({ src, files: listed = '', script, at }, send) => {
    const budget = { bytes: MAX_TOTAL_BYTES };
    const [url, main] = await downloadSource(src, budget);
    const files = [main];
    /** @type {(path: string, index: number) => Download | Promise<Download>} */
    const downloadSibling = (path, index) => {
      if (files.length + index >= MAX_FILES) return { path, status: STATUS.tooLarge };
      return download(path, new URL(`./${path.split('/').map(encodeURIComponent).join('/')}`, url), budget);
    };
    /** @type {string[] | undefined} */
    let missing = listed.split(',').map((path) => path.trim().replace(/^\.\//, '')).filter(Boolean);
    while (missing) {
      files.push(...await Promise.all(missing.map(downloadSibling)));
      ({ missing } = await send('load', { files, script: script ?? '', at: String(at ?? '') }));
    }
  };
}
