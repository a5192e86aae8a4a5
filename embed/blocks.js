// Adds Run, Edit and Reset below the marked code blocks of an article:
//   <script src="https://…/blocks.js" async></script>
// A block is marked by the first line `# redis-cluster`, with options such as `lab=empty`, or by that language.
(() => {
  /** @typedef {import('./parts/parts.js').Block} Block */
  /** @typedef {import('./parts/parts.js').Cluster} Cluster */
  /** @typedef {import('./parts/parts.js').Sdk} Sdk */

  const parts = /** @type {import('./parts/parts.js').BlockParts} */ (globalThis.slotlabParts);
  delete globalThis.slotlabParts;
  // Some sites run their scripts again after each navigation.
  if (!globalThis.document || globalThis.slotlabHasBlocks) return;
  globalThis.slotlabHasBlocks = true;

  /** `slotlab test` has the same limits (crates/app/src/article/). */
  const MAX = { blocks: 500, clusters: 50 };
  /** When the simulator is preloaded. A press that follows the pointer at once needs no second frame. */
  const DELAY_MS = { intent: 300, inView: 2000 };
  const { src = '', dataset } = /** @type {HTMLScriptElement | null} */ (document.currentScript) ?? {};
  const sdkAddress = src.replace(/blocks(?=[^/]*$)/, 'embed');
  const globals = /** @type {{ slotlab?: Sdk }} */ (/** @type {unknown} */ (globalThis));
  /** Each `pre` with the content that it had when it was read. @type {WeakMap<Element, { content: unknown, block?: Block }>} */
  const known = new WeakMap();
  /** In page order. @type {Block[]} */
  let blocks = [];
  /** @type {Cluster[]} */
  let clusters = [];
  let hasPreloaded = false;
  /** @type {Promise<Sdk | undefined> | undefined} */
  let sdk = globals.slotlab?.hasRequests ? Promise.resolve(globals.slotlab) : undefined;

  /** The page's embed.js, or the one beside this script if that is absent or too old. */
  async function findSdk() {
    const existing = globals.slotlab;
    if (existing?.hasRequests) return existing;
    const script = Object.assign(document.createElement('script'), { src: sdkAddress });
    await new Promise((ended) => {
      script.onload = script.onerror = ended;
      document.head.append(script);
    });
    const loaded = globals.slotlab;
    if (existing) globals.slotlab = existing;
    return loaded?.hasRequests ? loaded : undefined;
  }

  /** This script's folder, if `slotlab.home` came from a script and not from the author: it may be another version's. */
  function home() {
    /** @param {string} address */
    const folder = (address) => address && new URL('.', address).href;
    return [...document.scripts].some((one) => folder(one.src) === globals.slotlab?.home) ? folder(src) : undefined;
  }

  /** @type {import('./parts/parts.js').LoadSdk} */
  async function loadSdk({ panel }, options) {
    if (blocks.length > MAX.blocks) throw new Error(panel.text('tooManyBlocks', MAX.blocks));
    if (clusters.length > MAX.clusters) throw new Error(panel.text('tooManyClusters', MAX.clusters));
    const foreign = [options.src, options.lab].find((file) => file && new URL(file, document.baseURI).origin !== location.origin);
    if (foreign) throw new Error(panel.text('foreignFile', foreign));
    const loaded = await (sdk ??= findSdk());
    if (loaded) return (place, wanted) => loaded.embed(place, { home: home(), ...wanted });
    sdk = undefined;
    throw new Error(panel.text('noScript', sdkAddress));
  }

  /**
   * Downloads the simulator before the first Run, in a hidden frame, which shares the browser's cache with the later ones.
   * @param {Block} block
   */
  async function preload(block) {
    if (hasPreloaded || /** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData) return;
    hasPreloaded = true;
    if (blocks.some(({ panel }) => panel.host.dataset.state !== 'idle')) return;
    // Run reports what is wrong.
    const embed = await loadSdk(block, {}).catch(() => {});
    if (!embed || clusters.some((cluster) => cluster.lab)) return;
    const place = Object.assign(document.createElement('div'), { inert: true });
    Object.assign(place.style, { position: 'fixed', top: 0, width: '1px', height: '1px', visibility: 'hidden' });
    // Outside the document's tree, where the site's styles and scripts would find the frame.
    const host = document.body.appendChild(document.createElement('slotlab-preload'));
    host.attachShadow({ mode: 'closed' }).append(place);
    embed(place, { lang: block.options.lang ?? block.lang, start: 'preload' });
  }

  /** Preloads when the reader points at a block's buttons, focuses one, or keeps them in view. @param {Block} block */
  function watchForInterest(block) {
    const { bar } = block.panel;
    for (const type of ['pointerenter', 'focusin']) bar.addEventListener(type, () => setTimeout(preload, DELAY_MS.intent, block));
    let timer = 0;
    const observer = new IntersectionObserver((changes) => {
      clearTimeout(timer);
      if (hasPreloaded) observer.disconnect();
      else if (changes.at(-1)?.isIntersecting) timer = window.setTimeout(() => preload(block), DELAY_MS.inView);
    });
    observer.observe(bar);
  }

  /** Hides the author's text while the panel shows it, with the bare `output` blocks that the results include. @param {Block} block */
  function replace(block) {
    const { pre, panel } = block;
    parts.setReplaced(pre, panel.host, panel.isReplacing);
    for (const next of blocks.slice(blocks.indexOf(block) + 1)) {
      if (next.options.output !== '') break;
      parts.setReplaced(next.pre, next.panel.host, panel.hasResults);
    }
  }

  /** @param {HTMLElement} pre @param {Block[]} earlier */
  function createBlock(pre, earlier) {
    const source = parts.readBlock(pre);
    if (!source) return undefined;
    const lang = pre.parentElement?.closest('[lang]')?.getAttribute('lang') || navigator.language;
    const occurrence = earlier.filter(({ body }) => body === source.body).length;
    const cluster = () => clusters.find((it) => it.blocks.includes(block));
    const panel = new parts.Panel(source, lang, parts.editStore(source.body, occurrence), {
      run: () => cluster()?.run(block),
      loadEditor: () => cluster()?.loadEditor(block),
      reset: () => cluster()?.reset(block),
    }, () => replace(block));
    /** @type {Block} */
    const block = { ...source, pre, lang, panel };
    Object.defineProperty(panel.host, 'lab', { get: () => cluster()?.lab });
    parts.hideMarker(pre, source);
    watchForInterest(block);
    return block;
  }

  /** Follows a site that adds, removes or redraws blocks without loading the page. */
  function update() {
    const previous = blocks;
    blocks = [];
    for (const pre of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('pre, marp-pre'))) {
      const content = (pre.querySelector('code') ?? pre).textContent;
      if (known.get(pre)?.content !== content) known.set(pre, { content, block: createBlock(pre, blocks) });
      const block = known.get(pre)?.block;
      if (block) blocks.push(block);
      if (blocks.length > MAX.blocks) break;
    }
    if (blocks.length === previous.length && blocks.every((block, index) => block === previous[index])) return;

    for (const { pre, panel: { host } } of previous.filter((block) => !blocks.includes(block))) {
      parts.setReplaced(pre, host, false);
      host.remove();
    }
    for (const block of blocks) {
      // The previous block's results include what a bare `output` block shows.
      if (block.panel.host.isConnected || block.options.output === '') continue;
      parts.insertBelow(block.pre, block.panel.host);
      replace(block);
    }
    const unused = new Map(clusters.map((cluster) => [cluster.blocks[0], cluster]));
    clusters = parts.groupBlocks(blocks, dataset?.cluster).map((group) => {
      const cluster = unused.get(group[0]) ?? new parts.Cluster(loadSdk);
      unused.delete(group[0]);
      cluster.setBlocks(group);
      return cluster;
    });
    unused.forEach((cluster) => cluster.setBlocks([]));
  }

  const start = () => parts.afterHydration(() => {
    update();
    new MutationObserver(update).observe(document.documentElement, { childList: true, characterData: true, subtree: true });
  });
  if (document.readyState === 'complete') start();
  else addEventListener('load', start);
})();
