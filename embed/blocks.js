// Code blocks of an article become living labs; without this script they stay text:
//   <script src="https://…/blocks.js" async></script>
// Each command of a ```redis-cluster block gets a button that runs it in a cluster below. Sites that drop a language
// they do not know keep the block's first line: `# redis-cluster`, with options behind it: `lab=three-hosts`.
(() => {
  const parts = globalThis.slotlabParts ?? {};
  delete globalThis.slotlabParts;
  if (!globalThis.document) return;
  const { src, dataset } = document.currentScript ?? {};
  const NAME = 'redis-cluster';
  const MARK = parts.blockGrammar.header;
  const BLOCKS = `pre.${NAME}, [class*="language-${NAME}"], [class*="lang-${NAME}"]`;
  /** What Markdown sites put around a block, with their buttons for copying. */
  const AROUND = ['pre', '.highlight', '.codehilite', '.highlighter-rouge', '.theme-code-block'];
  const WORDS = { en: ['Run', 'in the cluster below'], ko: ['실행', '아래 클러스터에서'] };
  const STYLE = `:host{display:block;margin:1em 0;font:14px/1.5 ui-monospace,monospace;border:1px solid #8886;
    border-radius:12px;overflow:hidden}p,samp{margin:0;padding:4px 12px;white-space:pre-wrap;overflow-wrap:anywhere}
    p{display:flex;gap:12px;align-items:baseline}p.says,samp,code span{opacity:.8}samp{display:block;padding-left:76px}
    samp:empty{display:none}button{all:unset;box-sizing:border-box;flex:none;min-width:52px;text-align:center;
    padding:2px 8px;border-radius:6px;background:#15171c;color:#fff;font:13px/1.6 system-ui,sans-serif;cursor:pointer}
    button:focus-visible{outline:3px solid #3b66e3;outline-offset:2px}button.done{background:#5a6068}
    button.busy{opacity:.6;cursor:progress}
    div{border-top:1px solid #8886;margin-top:8px}div:empty{display:none}
    @media(max-width:479px){.stacked{min-height:480px}samp{padding-left:12px}}`;

  // The script that knows frames lies beside this one, and is loaded when somebody runs the first line.
  let frames;
  const embed = () => (frames ??= globalThis.slotlab ? Promise.resolve() : new Promise((done, failed) => {
    const script = document.createElement('script');
    script.src = src.replace(/blocks(?=[^/]*$)/, 'embed');
    script.onload = done;
    script.onerror = () => failed(new Error(`${script.src} cannot be loaded`));
    document.head.append(script);
  }));

  /** This script's folder, if `slotlab.home` came from a script and not from the author: it may be another version's. */
  function home() {
    const folder = (address) => address && new URL('.', address).href;
    return [...document.scripts].some((one) => folder(one.src) === globalThis.slotlab.home) ? folder(src) : undefined;
  }

  /** The block's text: some sites end a line by an element alone, some number them. */
  function textOf(code) {
    const copy = code.cloneNode(true);
    copy.querySelectorAll('.ln, .lineno, .linenos, button').forEach((one) => one.remove());
    copy.querySelectorAll('br').forEach((one) => one.replaceWith('\n'));
    return copy.textContent.replace(/\s+$/, '');
  }

  /** Light letters stand on a dark page. */
  function themeOf(element) {
    const colour = getComputedStyle(element).color.match(/^rgba?\((\d+), (\d+), (\d+)/);
    return colour && (+colour[1] + +colour[2] + +colour[3] > 382 ? 'dark' : 'light');
  }

  function enliven(block, text) {
    const lang = block.closest('[lang]')?.lang || navigator.language;
    const [run, where] = lang.startsWith('ko') ? WORDS.ko : WORDS.en;
    const { options: chosen, items } = parts.readBlock(text);
    const options = { lang, steps: 'no', height: 420, cluster: dataset?.cluster, ...chosen };
    const host = document.createElement('div');
    const root = host.attachShadow({ mode: 'open' });
    const style = new CSSStyleSheet();
    style.replaceSync(STYLE);
    root.adoptedStyleSheets = [style];
    const make = (name, parent, words = '') => {
      const element = document.createElement(name);
      element.textContent = words;
      parent.append(element);
      return element;
    };
    const place = document.createElement('div');
    const createLab = (wanted) => {
      const isForeign = (file) => file && new URL(file, document.baseURI).origin !== location.origin;
      if ([wanted.src, wanted.lab].some(isForeign)) throw new Error('A code block can load files only from its own site.');
      // On a phone the text is below the ring, which needs the extra height to stay visible between its nodes.
      place.classList.toggle('stacked', wanted.view !== 'ring' && !wanted.controls);
      // An embed.js without setHome is too old to follow the site's theme by itself.
      const theme = globalThis.slotlab.setHome ? undefined : themeOf(block);
      return globalThis.slotlab.embed(place, { home: home(), theme, ...wanted });
    };
    const rows = [];
    const runUpTo = parts.joinCluster(options.cluster, { host, place, options, rows, loadSdk: embed, createLab });
    for (const item of items) {
      if (typeof item === 'string') {
        make('p', root, item).className = 'says';
        continue;
      }
      const line = make('p', root);
      const row = { command: item, button: make('button', line, run), output: make('samp', root, item.output.join('\n')) };
      Object.assign(row.button, { type: 'button', title: where, onclick: () => runUpTo(row) });
      row.button.setAttribute('aria-label', `${run}: ${item.text}`);
      row.output.setAttribute('role', 'status');
      make('span', make('code', line), item.prompt.trimStart()).after(item.text);
      rows.push(row);
    }
    root.append(place);
    // A site may draw its blocks again, and looks for them where they were: they are hidden, not taken away.
    block.style.setProperty('display', 'none', 'important');
    block.after(host);
  }

  const known = new WeakSet();
  function find() {
    for (const pre of document.querySelectorAll('pre')) {
      const code = pre.querySelector('code') ?? pre;
      if (known.has(pre) || !(pre.closest(BLOCKS) || code.matches(BLOCKS) || MARK.test(code.textContent.trim()))) continue;
      known.add(pre);
      const around = AROUND.map((name) => pre.closest(name)).filter(Boolean);
      enliven(around.reduce((one, other) => (other.contains(one) ? other : one)), textOf(code));
    }
  }
  function begin() {
    find();
    // Sites that change their pages without loading them bring new blocks.
    new MutationObserver(find).observe(document.documentElement, { childList: true, subtree: true });
  }
  // Not before all is there: what a site's own script still compares with its text must be as it was sent.
  const whenReady = () => parts.afterHydration(begin);
  if (document.readyState === 'complete') whenReady();
  else addEventListener('load', whenReady);
})();
