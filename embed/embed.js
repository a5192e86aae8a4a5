// A living Redis Cluster in an article:
//   <script src="https://…/embed.js" async></script><slotlab-lab lab="tutorial-6" height="480"></slotlab-lab>
// A picture first; the cluster when it is wanted. It lives in a frame of its own and can do nothing to the article.
(() => {
  const VERSION = 1;
  const here = document.currentScript?.src;
  const OPTIONS = 'lab lesson script at view panels controls task steps lang theme start sketch topic key'.split(' ');
  const EVENTS = 'ready step change predicted passed work save error'.split(' ');

  /** The frame's address. What is not set is left to the page. */
  function address({ home, run = '', ...options }) {
    const url = new URL(home ?? slotlab.home);
    url.searchParams.set('embed', '');
    for (const name of OPTIONS) {
      if (options[name] || options[name] === 0) url.searchParams.set(name, options[name]);
    }
    return url.href + (run && '#' + run.split('#').pop());
  }

  /** What a frame said; nothing, unless it is an object in JSON of a sane size. */
  function read(text) {
    try {
      return text.length < 2 ** 24 ? { ...JSON.parse(text) } : {};
    } catch {
      return {};
    }
  }

  /** Puts a lab into an element; what it returns drives it: see embed.d.ts. */
  function embed(element, options = {}) {
    const frame = document.createElement('iframe');
    const asked = new Map();
    const hearers = new Map();
    let port = null;
    let count = 0;

    function hear({ data }) {
      const { id, event, error, ...rest } = read(data);
      if (event) {
        hearers.get(event)?.forEach((hearer) => hearer(rest));
      } else if (asked.has(id)) {
        const { done, failed } = asked.get(id);
        asked.delete(id);
        if (error) failed(new Error(error));
        else done(rest);
      }
    }
    // The page says that it is there, also after a reload; then it gets its end of a channel.
    function meet({ source, origin, data }) {
      if (source !== frame.contentWindow || data?.slotlab !== VERSION) return;
      // The frame may have been led elsewhere. A file from a disk has no origin.
      if (origin !== 'null' && origin !== new URL(frame.src).origin) return;
      const { port1, port2 } = new MessageChannel();
      port = port1;
      port.onmessage = hear;
      source.postMessage({ slotlab: VERSION }, '*', [port2]);
      asked.forEach(({ text }) => port.postMessage(text));
    }
    // Whoever asks wants the lab, whatever `start` says.
    function wake() {
      frame.loading = 'eager';
      frame.contentWindow?.postMessage('slotlab:start', '*');
    }
    function ask(order, more) {
      const id = (count += 1);
      const text = JSON.stringify({ id, do: order, ...more });
      if (port) port.postMessage(text);
      else wake();
      return new Promise((done, failed) => asked.set(id, { text, done, failed }));
    }

    addEventListener('message', meet);
    frame.onload = () => asked.size && wake();
    if (['click', 'seen'].includes(options.start)) frame.loading = 'lazy';
    frame.src = address(options);
    frame.title = options.title ?? 'Redis Cluster';
    frame.allow = 'clipboard-write';
    Object.assign(frame.style, { width: '100%', height: '100%', border: 0, display: 'block' });
    element.append(frame);
    return {
      frame,
      run: (line) => ask('run', { line }).then(({ lines }) => lines),
      act: (what) => ask('act', { what }).then(({ lines = [] }) => lines),
      seek: (to) => ask('seek', { to }).then(() => {}),
      play: () => ask('play').then(() => {}),
      pause: () => ask('pause').then(() => {}),
      undo: () => ask('undo').then(() => {}),
      state: () => ask('state').then(({ state }) => state),
      share: () => ask('share').then(({ link }) => link),
      begin: (name) => ask('begin', { name }).then(() => {}),
      resume: (name, handIn) => ask('resume', { name, handIn: handIn ?? '' }).then(() => {}),
      on(event, hearer) {
        hearers.set(event, [...(hearers.get(event) ?? []), hearer]);
        return () => hearers.set(event, hearers.get(event).filter((one) => one !== hearer));
      },
      destroy() {
        removeEventListener('message', meet);
        port?.close();
        frame.remove();
        asked.forEach(({ failed }) => failed(new Error('the lab was taken away')));
      },
    };
  }

  /** The folder of the script right before an element, since snippets of several versions share `slotlab.home`. */
  function snippetHome({ previousElementSibling: script }) {
    const folder = ({ src }) => src && new URL('.', src).href;
    const isSetByAuthor = ![...document.scripts].some((one) => folder(one) === slotlab.home);
    return !isSetByAuthor && script?.matches('script[src$="embed.js"]') ? folder(script) : undefined;
  }

  class SlotlabLab extends HTMLElement {
    connectedCallback() {
      if (this.lab) return;
      const options = Object.fromEntries([...this.attributes].map(({ name, value }) => [name, value]));
      const root = this.attachShadow({ mode: 'open' });
      const style = new CSSStyleSheet();
      style.replaceSync(`:host{display:block;height:${parseInt(options.height, 10) || 480}px;
        border:1px solid #8886;border-radius:12px;overflow:hidden}`);
      root.adoptedStyleSheets = [style];
      // What has no picture before the engine has drawn one does not wait for a click.
      const start = !options.sketch && (options.run || options.script || options.lesson || options.at) ? 'seen' : 'click';
      this.lab = embed(root, { lang: this.closest('[lang]')?.lang, home: snippetHome(this), start, ...options });
      for (const event of EVENTS) {
        this.lab.on(event, (detail) => this.dispatchEvent(new CustomEvent(event, { detail })));
      }
    }
  }

  globalThis.slotlab = { embed, home: here && new URL('.', here).href };
  if (!customElements.get('slotlab-lab')) customElements.define('slotlab-lab', SlotlabLab);
})();
