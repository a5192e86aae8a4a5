// A living Redis Cluster in an article:
//   <script src="https://…/embed.js" async></script><slotlab-lab lab="tutorial-6"></slotlab-lab>
// A picture first; the cluster when it is wanted. It lives in a frame of its own and can do nothing to the article.
(() => {
  const VERSION = 1;
  const parts = globalThis.slotlabParts ?? {};
  delete globalThis.slotlabParts;
  const here = globalThis.document?.currentScript?.src;
  const OPTIONS = `lab server seed lesson script at view panels controls tabs task steps lang theme start sketch topic key keys traffic pin buttons
    masters replicas hosts zones moved roles create step client client-option replay
    tool seeds pairs vary directive values case pause goal check faults runs node-timeout latency rate wait conf
    also max-downtime max-lost-writes host zone example file no-failures omitted`.split(/\s+/);
  /** Of a frame that sizes itself. */
  const HEIGHT_PX = { initial: 480, max: 5000 };
  /** A longer query has its longer values in the fragment, as in crates/ui-protocol/src/links.rs: a server would refuse it. */
  const MAX_BYTES = { query: 2000, value: 40 };
  const EVENTS = 'ready step change lost predicted passed work save error'.split(' ');
  const NO_HOME = "Slotlab's address is unknown: set `home`, or call setHome('https://YOUR-SLOTLAB/').";
  /** How long requests wait for a frame that has shown no sign of Slotlab, and for one that is loading it. */
  const TIMEOUT_S = { silent: 20, loading: 120 };

  /** The frames of each page and address, by their number. */
  const equalFrames = new Map();

  /** A name that the frame has again after a reload, and under which it stores its reader's lab (www/resume.js). */
  function frameName(frame, options) {
    const place = `${location.pathname} ${options.src ?? ''}`;
    const key = `${place} ${address({ ...options, theme: '', start: '', height: '' })}`;
    const frames = equalFrames.get(key) ?? [];
    const number = [...frames, frame].findIndex((other) => other === frame || !other.isConnected);
    frames[number] = frame;
    equalFrames.set(key, frames);
    return `slotlab ${number} ${place}`;
  }

  function homeUrl(home) {
    if (!globalThis.document) throw new Error('Slotlab needs a DOM: embed it in the browser, not during server rendering.');
    if (!(home || slotlab.home)) throw new Error(NO_HOME);
    return new URL(home || slotlab.home, document.baseURI);
  }

  /** The file to open, if any. No built-in lab has a dot or a slash in its name. */
  const sourceOf = ({ src, lab }) => src || (/[./]/.test(lab ?? '') ? lab : undefined);

  const isFigure = ({ figure }) => ![undefined, null, false, 'false', 'no'].includes(figure);

  /** The frame's address. What is not set is left to the page. */
  function address({ home, run = '', work, ...options }) {
    const url = homeUrl(home);
    url.searchParams.set('embed', '');
    url.searchParams.set('sdk', '');
    if (options.src) {
      // The file replaces these, or takes them along in the `load` request.
      url.searchParams.set('src', '');
      run = options.lab = options.lesson = options.script = options.at = '';
    }
    for (const name of OPTIONS) {
      if (options[name] || options[name] === 0) url.searchParams.set(name, options[name]);
    }
    if (isFigure(options)) url.searchParams.set('figure', '');
    new URLSearchParams(work).forEach((value, name) => url.searchParams.set(name, value));
    if (options.key === '') url.searchParams.set('key', '');
    if (options.topic === 'build' && options['node-timeout']) url.searchParams.set('timeout', options['node-timeout']);
    if (options.height === 'auto') url.searchParams.set('height', 'auto');
    const link = run && run.split('#').pop().replace(/^\?.*?&(?=run=)/s, '');
    const moved = new URLSearchParams();
    for (const [name, value] of url.search.length > MAX_BYTES.query ? [...url.searchParams] : []) {
      if (name === 'sketch' || encodeURIComponent(value).length <= MAX_BYTES.value) continue;
      moved.set(name, value);
      url.searchParams.set(name, '');
    }
    const fragment = [String(moved) && `?${moved}`, link].filter(Boolean).join('&');
    return url.href + (fragment && `#${fragment}`);
  }

  /** What a frame said; nothing, unless it is an object in JSON of a sane size. */
  function read(text) {
    try {
      return text.length < 2 ** 24 ? { ...JSON.parse(text) } : {};
    } catch {
      return {};
    }
  }

  /**
   * Puts a lab into an element; what it returns drives it: see embed.d.ts.
   * With an `owner` (parts/figure-element.js), the frame is added only when it is wanted, and can be released again.
   */
  function embed(element, options = {}, owner = undefined) {
    homeUrl(options.home);
    const src = sourceOf(options);
    const frame = document.createElement('iframe');
    const asked = new Map();
    const hearers = new Map();
    let port = null;
    let count = 0;
    let [hasLoaded, isSlotlab, isLoadingSource, themeHasChanged] = [false, false, false, false];
    let timer, failure, alert;
    /** Whether the frame that is loading, and the one that is connected, reopened the reader's run after a reload. */
    let [willResume, hasResumed] = [false, false];
    /** The code blocks that the frame has accepted, which it forgets in a reload. */
    let article;
    /** The options that give a released figure its reader's presses back. */
    let work;
    /** A resumed student's work with the entered answers checked, until a step replaces it. */
    let leaving;
    const theme = parts.followTheme?.(element.nodeType === Node.ELEMENT_NODE ? element : element.host, frame, options.theme, () => {
      themeHasChanged = true;
      sendTheme();
    });

    function sendTheme() {
      if (!themeHasChanged) return;
      if (port) send('theme', { theme: theme.current }).catch(() => {});
      else frame.contentWindow?.postMessage({ slotlabTheme: theme.current }, '*');
    }
    /** A request that overtakes the waiting ones, and is not repeated after a reload. */
    function send(order, more) {
      const id = (count += 1);
      port.postMessage(JSON.stringify({ id, do: order, ...more }));
      return new Promise((done, failed) => asked.set(id, { done, failed }));
    }
    function sendWaiting() {
      if (article) send('article', { ...article, resumed: article.resumed || hasResumed }).catch(() => {});
      asked.forEach(({ text }) => text && port.postMessage(text));
    }
    function rejectAll(error) {
      asked.forEach(({ failed }) => failed(error));
      asked.clear();
    }
    async function loadSource() {
      const ownPort = port;
      [isLoadingSource, frame.style.opacity] = [true, 0];
      try {
        if (!parts.loadSource) throw new Error('`src` needs the embed.js of a Slotlab site, or an import of the npm package.');
        await parts.loadSource({ ...options, src }, send);
        if (port !== ownPort) return;
        [isLoadingSource, frame.style.opacity] = [false, ''];
        sendWaiting();
      } catch (error) {
        if (failure) return;
        rejectAll(failure = error);
        frame.style.display = 'none';
        frame.after(alert = showError(error.message));
        owner?.onFailure(error.message);
        hearers.get('error')?.forEach((hearer) => hearer({ message: error.message }));
      }
    }
    function startTimeout() {
      const seconds = Number(options.timeout ?? TIMEOUT_S[isSlotlab ? 'loading' : 'silent']);
      if (timer || port || !hasLoaded || !asked.size || !(seconds > 0 && seconds < 1e6)) return;
      timer = setTimeout(() => {
        timer = undefined;
        // A browser may suspend the frames of a background tab.
        if (document.hidden) startTimeout();
        else rejectAll(new Error(`Slotlab did not answer within ${seconds} s. Check that \`home\` is right: ${homeUrl(options.home)}`));
      }, 1000 * seconds);
    }

    /** Leaving hands the work in. A closing page cannot wait for the frame, which has therefore sent the result ahead. */
    function handIn() {
      if (leaving) hearers.get('save')?.forEach((hearer) => hearer(leaving));
    }
    function hear({ data }) {
      const { id, event, error, ...rest } = read(data);
      if (event) {
        if (event === 'save' || event === 'leaving') leaving = event === 'leaving' ? rest : undefined;
        if (event === 'ready' && !isLoadingSource) owner?.onReady();
        if (!isLoadingSource && !((hasResumed || work) && event === 'ready')) hearers.get(event)?.forEach((hearer) => hearer(rest));
      } else if (asked.has(id)) {
        const { done, failed } = asked.get(id);
        asked.delete(id);
        // Moving a code block's frame hides a switch at that moment, and a request follows each move.
        theme?.update();
        if (error) failed(new Error(error));
        else done(rest);
      }
    }
    // The page says that it is there, also after a reload; then it gets its end of a channel.
    function meet({ source, origin, data }) {
      if (source === frame.contentWindow && data === 'slotlab:loading') {
        [isSlotlab, timer] = [true, clearTimeout(timer)];
        startTimeout();
        sendTheme();
      }
      if (source === frame.contentWindow && data === 'slotlab:failed') owner?.onFailure();
      if (source === frame.contentWindow && data?.slotlabKey) turnPage(frame, data.slotlabKey);
      if (source === frame.contentWindow && data === 'slotlab:resumed') willResume = true;
      if (source !== frame.contentWindow || data?.slotlab !== VERSION) return;
      // The frame may have been led elsewhere. A file from a disk has no origin.
      if (origin !== 'null' && origin !== new URL(frame.src).origin) return;
      const { port1, port2 } = new MessageChannel();
      port = port1;
      port.onmessage = hear;
      source.postMessage({ slotlab: VERSION }, '*', [port2]);
      clearTimeout(timer);
      sendTheme();
      [hasResumed, willResume] = [willResume, false];
      if (src && !hasResumed) loadSource();
      else sendWaiting();
    }
    function resize({ source, data }) {
      if (source !== frame.contentWindow || !Number.isFinite(data?.slotlabHeight)) return;
      const { top, bottom, height } = frame.getBoundingClientRect();
      frame.style.height = `${Math.min(data.slotlabHeight, HEIGHT_PX.max)}px`;
      // A button at the end of a long report must not leave its reader below the shrunken frame.
      const isInUse = frame.getRootNode().activeElement === frame && bottom > 0;
      if (isInUse && data.slotlabHeight < height && top + data.slotlabHeight / 2 < 0) frame.scrollIntoView();
    }
    // Whoever asks wants the lab, whatever `start` says.
    function wake() {
      if (!frame.parentNode) attach();
      frame.loading = 'eager';
      frame.contentWindow?.postMessage('slotlab:start', '*');
    }
    function ask(order, more) {
      if (failure) return Promise.reject(failure);
      if (order !== 'figure') owner?.onRequest();
      const id = (count += 1);
      const text = JSON.stringify({ id, do: order, ...more });
      if (!port) wake();
      else if (!isLoadingSource) port.postMessage(text);
      const answer = new Promise((done, failed) => asked.set(id, { text, done, failed }));
      startTimeout();
      return answer;
    }

    function attach() {
      theme?.update();
      frame.src = address({ ...options, src, work, theme: theme ? theme.current : options.theme });
      frame.name = frameName(frame, { ...options, src });
      element.append(frame);
    }

    addEventListener('message', meet);
    addEventListener('pagehide', handIn);
    frame.onload = () => {
      hasLoaded = true;
      if (asked.size) wake();
      startTimeout();
    };
    if (['click', 'seen'].includes(options.start)) frame.loading = 'lazy';
    frame.title = options.title ?? 'Redis Cluster';
    frame.allow = 'clipboard-write';
    Object.assign(frame.style, { width: '100%', height: '100%', border: 0, display: 'block' });
    if (options.height === 'auto' && isFigure(options)) {
      frame.style.height = `${parts.figureHeight?.(options) ?? HEIGHT_PX.initial}px`;
    } else if (options.height === 'auto') {
      // The percentages count only if a style sheet gives the container a height after all.
      Object.assign(frame.style, { height: `${HEIGHT_PX.initial}px`, minHeight: '100%', maxHeight: '100%' });
      addEventListener('message', resize);
    }
    if (owner) {
      owner.load = wake;
      owner.release = (ownWork = work) => {
        port?.close();
        frame.remove();
        alert?.remove();
        rejectAll(new Error('the figure was released'));
        [port, work, failure, timer, hasLoaded, isSlotlab, isLoadingSource] = [null, ownWork, undefined, clearTimeout(timer), false, false, false];
        Object.assign(frame.style, { display: 'block', opacity: '' });
      };
    } else {
      attach();
    }
    return {
      frame,
      // For blocks.js, which checks `hasRequests`. Neither is public.
      request: (order, more) => ask(order, more).then((reply) => {
        if (order === 'article') article = more;
        return reply;
      }),
      run: (line) => ask('run', { line }).then(({ lines }) => lines),
      act: (what) => ask('act', { what }).then(({ lines = [] }) => lines),
      press: (index) => ask('press', { index }).then(() => {}),
      seek: (to) => ask('seek', { to }).then(() => {}),
      play: () => ask('play').then(() => {}),
      pause: () => ask('pause').then(() => {}),
      undo: () => ask('undo').then(() => {}),
      state: () => ask('state').then(({ state }) => state),
      share: () => ask('share').then(({ link }) => link),
      begin: (name) => ask('begin', { name }).then(() => {}),
      resume: (name, handIn, { attempt, localCopy, maxLength, readOnly } = {}) => ask('resume', { name, handIn: handIn ?? '', attempt, localCopy, maxLength, readOnly }).then(() => {}),
      setTheme: (choice) => theme?.choose(choice),
      on(event, hearer) {
        hearers.set(event, [...(hearers.get(event) ?? []), hearer]);
        return () => hearers.set(event, hearers.get(event).filter((one) => one !== hearer));
      },
      destroy() {
        handIn();
        removeEventListener('pagehide', handIn);
        removeEventListener('message', meet);
        removeEventListener('message', resize);
        port?.close();
        frame.remove();
        alert?.remove();
        theme?.stop();
        clearTimeout(timer);
        rejectAll(failure = new Error('the lab was taken away'));
      },
    };
  }

  /** Repeats a key of a presenter's remote outside the frame, where a slide show listens for it. */
  function turnPage(frame, key) {
    const keyCode = { PageUp: 33, PageDown: 34 }[key];
    if (!keyCode || frame.getRootNode().activeElement !== frame) return;
    const event = new KeyboardEvent('keydown', { key, code: key, keyCode, bubbles: true, composed: true, cancelable: true });
    // The slide show has taken the key, and its next keys must not go to a hidden slide.
    if (frame.dispatchEvent(event)) return;
    frame.blur();
    window.focus();
  }

  /** The folder of the script right before an element, since snippets of several versions share `slotlab.home`. */
  function snippetHome({ previousElementSibling: script }) {
    const folder = ({ src }) => src && new URL('.', src).href;
    const isSetByAuthor = ![...document.scripts].some((one) => folder(one) === slotlab.home);
    return !isSetByAuthor && script?.matches('script[src$="embed.js"]') ? folder(script) : undefined;
  }

  function showError(message) {
    const alert = Object.assign(document.createElement('p'), { textContent: message });
    alert.setAttribute('role', 'alert');
    Object.assign(alert.style, { margin: 0, padding: '16px', overflowWrap: 'anywhere' });
    return alert;
  }

  /** An element's options and its empty shadow root; nothing while no home is known. */
  function prepare(element, height) {
    const attributes = Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
    // Vue and React keep an attribute named `key` for themselves.
    const options = { lang: element.closest('[lang]')?.lang, home: snippetHome(element), key: element.dataset.key, ...attributes };
    const root = element.shadowRoot ?? element.attachShadow({ mode: 'open' });
    const style = new CSSStyleSheet();
    style.replaceSync(`:host{display:block;height:${height};border:1px solid #8886;border-radius:12px;overflow:hidden}`);
    root.adoptedStyleSheets = [style];
    root.replaceChildren();
    if (options.home || slotlab.home) return { root, options };
    root.append(showError(NO_HOME));
  }

  /** Takes the default height from a prepared element, unless the site's styles have replaced it. */
  function releaseHeight(element) {
    if (Math.round(parseFloat(getComputedStyle(element).height)) !== HEIGHT_PX.initial) return false;
    element.shadowRoot.adoptedStyleSheets[0].cssRules[0].style.height = 'auto';
    return true;
  }

  function setHome(home) {
    slotlab.home = home;
    globalThis.document?.querySelectorAll('slotlab-lab, slotlab-hash').forEach((element) => element.connectedCallback?.());
  }

  class SlotlabLab extends (globalThis.HTMLElement ?? Object) {
    static observedAttributes = ['theme'];
    #lab;

    get lab() {
      return this.#lab;
    }
    // Vue and React assign to a property instead of the attribute of the same name.
    set lab(name) {
      if (typeof name === 'string') this.setAttribute('lab', name);
    }
    attributeChangedCallback() {
      this.#lab?.setTheme(this.getAttribute('theme'));
    }
    connectedCallback() {
      if (this.lab) return;
      const height = parseInt(this.getAttribute('height'), 10);
      const { root, options } = prepare(this, `${height || HEIGHT_PX.initial}px`) ?? {};
      if (!root) return;
      if (isFigure(options) && parts.createFigure) {
        this.#lab = parts.createFigure(this, root, options, embed);
      } else {
        options.height = !height && releaseHeight(this) ? 'auto' : height;
        const hasData = options.traffic || (options.keys && options.topic !== 'hash');
        // What has no picture before the engine has drawn one does not wait for a click.
        const start = !options.sketch && (options.run || options.script || options.lesson || options.at || options.seed || hasData || sourceOf(options)) ? 'seen' : 'click';
        this.#lab = embed(root, { start, ...options });
        parts.printStill?.(this, root, this.#lab);
      }
      for (const event of EVENTS) {
        this.lab.on(event, (detail) => this.dispatchEvent(new CustomEvent(event, { detail })));
      }
    }
  }

  const home = parts.isPackage ? globalThis.slotlab?.home : here && new URL('.', here).href;
  globalThis.slotlab = { embed, setHome, home, hasRequests: true };
  slotlab.embedHash = parts.defineHashElement?.({ homeUrl, prepare });
  if (globalThis.customElements && !customElements.get('slotlab-lab')) customElements.define('slotlab-lab', SlotlabLab);
})();
