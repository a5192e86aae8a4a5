// `<slotlab-lab figure>`: shows the still, the caption and the buttons, and has a frame only while the reader needs one.
//
// The cover has the rows of www/css/figure.css, so that nothing moves when the frame takes its place.
{
  /** @typedef {import('./parts.js').FigureOptions} FigureOptions */
  /** @typedef {'still' | 'loading' | 'live' | 'failed'} State */

  /** crates/app/src/view/embed_snippets.rs has the same heights. */
  const HEIGHT_PX = { picture: 428, row: 52 };
  /** A figure that was used loads again within the first distance of the window, and is released beyond the second. */
  const MARGIN = { near: '50%', far: '100%' };
  /** A replay begins once this share of it is in view, so that the reader does not miss it. */
  const REPLAY_SHARE = 0.6;
  /** A pointer that leaves the buttons sooner has only passed over them. */
  const INTENT_MS = 150;
  const TEXTS = {
    en: { play: 'Play', loading: 'Loading the simulator…', failed: 'The simulator did not load.', retry: 'Try again' },
    ko: { play: '재생', loading: '시뮬레이터를 불러오는 중…', failed: '시뮬레이터를 불러오지 못했습니다.', retry: '다시 시도' },
  };
  const STYLE = `
    :host { position: relative; border: 0 }
    * { box-sizing: border-box }
    [hidden] { display: none !important }
    iframe { position: absolute; inset: 0 }
    .cover { position: absolute; inset: 0; z-index: 1; display: flex; flex-direction: column; color-scheme: light; background: #F5F6F2;
      --text: #404850; --label: #14181D; --button: #FFFFFF; --line: #B9BDB2; letter-spacing: normal; text-transform: none; word-break: keep-all;
      font: 400 15px/22px
        "Pretendard Variable", Pretendard, -apple-system, BlinkMacSystemFont, "Segoe UI Variable Text", "Segoe UI", "Noto Sans", "Apple SD Gothic Neo", "Noto Sans KR", "Noto Sans CJK KR", "Malgun Gothic", sans-serif }
    .cover[data-theme=dark] { color-scheme: dark; background: #0B0F14; --text: #B5C0CC; --label: #EAF0F6; --button: #161D26; --line: #3C4958 }
    .picture { position: relative; flex: 1; min-height: 0; overflow: hidden }
    .picture.is-outdated { opacity: .35 }
    ::slotted(img) { position: absolute !important; inset: 0; width: 100% !important; max-width: none !important; height: 100% !important;
      margin: 0 !important; color-scheme: inherit !important }
    ::slotted(p) { display: none !important }
    ::slotted(img:not([src*=".svg"], [src^="data:image/svg"])) { object-fit: contain }
    .caption { display: grid; flex: none; align-items: center; min-height: 48px; max-height: 40%; padding: 0 12px 4px; overflow: auto; color: var(--text); text-align: center }
    .caption p { grid-area: 1 / 1; min-width: 0; margin: 0; overflow-wrap: anywhere }
    .task:has(+ :not(:empty)) { visibility: hidden }
    .row { display: flex; flex: none; flex-wrap: wrap; justify-content: center; gap: 6px; padding: 0 8px 12px }
    button { min-width: 40px; min-height: 40px; padding: 0 12px; border: 1px solid var(--line); border-radius: 8px; background: var(--button);
      color: var(--label); font: inherit; font-size: 14px; font-weight: 500; line-height: 20px; cursor: pointer }
    button[aria-busy=true] { border-style: dashed; border-color: var(--label); cursor: progress }
    button:focus-visible { outline: 2px solid #5b82f0; outline-offset: 2px }
    .caption button { min-height: 32px; margin-inline-start: 8px }
    .again { width: 40px }
    .is-narrow .caption { min-height: 64px; font-size: 14px; line-height: 20px }
    @media print { :host { break-inside: avoid; -webkit-print-color-adjust: exact; print-color-adjust: exact }
      .row, .status { visibility: hidden } .task { visibility: visible !important } .picture.is-outdated { opacity: 1 } }`;
  /** Below this width, the frame's caption has three lines. */
  const NARROW_PX = 520;
  const parts = (globalThis.slotlabParts ??= {});

  /** Each button's label and script, by the rule of crates/app/src/labs/sharing/figure.rs. @param {string} [option] */
  const readButtons = (option = '') => (option.match(/(?: (["'])(?:\\[^]|(?!\1)[^\\])*\1(?![^;| \r\n])|[^|])+/g) ?? []).flatMap((piece) => {
    const [, label, script] = /^([^;]*?):(\s[^]*|)$/.exec(piece) ?? [];
    return label === undefined ? [] : [{ label: label.trim().replace(/\s+/g, ' '), script: script.trim() }];
  });

  /** @param {FigureOptions} options */
  const figureHeight = ({ buttons, at }) => HEIGHT_PX.picture + HEIGHT_PX.row * (Number(Boolean(buttons?.trim())) + Number(at === 'replay'));

  /**
   * @template {keyof HTMLElementTagNameMap} Tag
   * @param {Node} parent @param {Tag} tag @param {string} className
   */
  const add = (parent, tag, className, textContent = '') => parent.appendChild(Object.assign(document.createElement(tag), { className, textContent }));

  /** @param {ShadowRoot} root @param {string} rules */
  const addStyle = (root, rules) => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    root.adoptedStyleSheets = [...root.adoptedStyleSheets, sheet];
    return sheet;
  };

  /** @param {Element} element @param {string} margin @param {(isInside: boolean) => void} listener */
  const observe = (element, margin, listener) => {
    new IntersectionObserver((changes) => listener(Boolean(changes.at(-1)?.isIntersecting)), { rootMargin: `${margin} 0px` }).observe(element);
  };

  class Figure {
    /** @type {State} */
    #state = 'still';
    /** Whether the frame has its picture. It stays covered until the reader or a script uses it. */
    #isReady = false;
    #isSeen = false;
    #isMostlySeen = false;
    #isFar = false;
    /** Whether it has been released with presses or a position, which come back with it. */
    #hasWork = false;
    /** The presses that wait for the frame. `undefined` plays a replay. @type {(number | undefined)[]} */
    #presses = [];
    /** @type {import('./parts.js').FrameOwner} */
    #owner;
    #element; #root; #options; #texts; #cover; #picture; #status;

    /** @param {HTMLElement} element @param {ShadowRoot} root @param {FigureOptions} options @param {import('./parts.js').EmbedOwned} embed */
    constructor(element, root, options, embed) {
      this.#element = element;
      this.#root = root;
      this.#options = options;
      this.#texts = TEXTS[/^ko/i.test(options.lang ?? navigator.language) ? 'ko' : 'en'];
      addStyle(root, `${STYLE} :host { height: ${parseInt(options.height ?? '', 10) || figureHeight(options)}px }`);
      this.#cover = add(root, 'div', 'cover');
      this.#picture = add(this.#cover, 'div', 'picture');
      const caption = add(this.#cover, 'div', 'caption');
      const task = add(caption, 'p', 'task', options.task);
      add(this.#picture, 'slot', '').addEventListener('slotchange', () => {
        task.textContent = options.task || (element.querySelector('p')?.textContent ?? '');
        this.#loadIfDue();
      });
      this.#status = add(caption, 'p', 'status');
      this.#status.setAttribute('role', 'status');
      this.#addButtons();

      this.#owner = {
        onReady: () => this.#onReady(),
        onRequest: () => this.#state === 'live' || this.#show(),
        onFailure: (message) => this.#state === 'live' || this.#fail(message),
      };
      this.lab = embed(root, { ...options, height: undefined, start: undefined, title: options.title ?? options.task }, this.#owner);
      this.lab.frame.inert = true;
      this.#followTheme();
      this.#watch();
      if (options.start === 'now') this.#show();
    }

    #addButtons() {
      /** @param {HTMLElement} row @param {string} label @param {number} [index] */
      const addButton = (row, label, index) => {
        const button = add(row, 'button', '', label);
        button.onclick = () => {
          // A reader who presses the same button again while the simulator loads means it once.
          if (!this.#presses.length || this.#presses.at(-1) !== index) this.#presses.push(index);
          button.ariaBusy = 'true';
          this.#show();
        };
      };
      const [buttons, isReplay] = [readButtons(this.#options.buttons), this.#options.at === 'replay'];
      if (isReplay) addButton(this.#addRow(), this.#texts.play);
      if (!buttons.length) return;
      const row = this.#addRow();
      buttons.forEach(({ label }, index) => addButton(row, label, index));
      // The place of the frame's button Again.
      if (!isReplay && buttons.every(({ script }) => script !== 'again')) add(row, 'span', 'again');
      if (!this.#options.height) this.#growWith(row);
    }

    /** Adds the height of buttons that wrap to the element's, so that the picture keeps its room. @param {HTMLElement} row */
    #growWith(row) {
      const sheet = addStyle(this.#root, '');
      new ResizeObserver(() => {
        // The row is hidden while the frame is live.
        if (!row.offsetHeight) return;
        const extra = row.offsetHeight - HEIGHT_PX.row;
        sheet.replaceSync(extra > 0 ? `:host { box-sizing: content-box !important; padding-bottom: ${extra}px !important }` : '');
      }).observe(row);
    }

    /** Pointing at a row or moving the focus into it starts the download. */
    #addRow() {
      const row = add(this.#cover, 'div', 'row');
      const preload = () => this.#state === 'still' && this.#owner.load?.();
      let timer = 0;
      row.onpointermove = () => { timer ||= window.setTimeout(preload, INTENT_MS); };
      row.onpointerleave = () => {
        clearTimeout(timer);
        timer = 0;
      };
      row.addEventListener('focusin', preload);
      // A slide show would take the space for its own shortcut.
      row.addEventListener('keydown', (event) => event.key === ' ' && event.stopPropagation());
      return row;
    }

    #followTheme() {
      /** @param {string | undefined} name */
      const apply = (name) => { this.#cover.dataset.theme = name; };
      // An element that is never hidden, and inherits the site's text colour.
      const probe = add(this.#root, 'div', '');
      const theme = parts.followTheme?.(this.#element, probe, this.#options.theme, apply);
      const { setTheme } = this.lab;
      this.lab.setTheme = (choice) => {
        setTheme(choice);
        theme?.choose(choice);
      };
      apply(theme?.current);
      new ResizeObserver(() => this.#cover.classList.toggle('is-narrow', this.#element.clientWidth < NARROW_PX)).observe(probe);
    }

    #watch() {
      observe(this.#element, '0px', (isSeen) => {
        this.#isSeen = isSeen;
        this.#loadIfDue();
      });
      new IntersectionObserver((changes) => {
        this.#isMostlySeen = (changes.at(-1)?.intersectionRatio ?? 0) >= REPLAY_SHARE;
        this.#loadIfDue();
      }, { threshold: REPLAY_SHARE }).observe(this.#element);
      observe(this.#element, MARGIN.near, (isNear) => isNear && this.#hasWork && this.#state === 'still' && this.#show());
      observe(this.#element, MARGIN.far, (isInside) => {
        this.#isFar = !isInside;
        this.#releaseIfFar();
      });
      // The still may be missing, or may not have been parsed yet.
      this.#element.addEventListener('error', () => this.#loadIfDue(), true);
      document.addEventListener('DOMContentLoaded', () => this.#loadIfDue());
    }

    /** A figure loads when it is seen if it has no still, or if it is a replay that may move. */
    #loadIfDue() {
      const { start, at } = this.#options;
      const image = this.#element.querySelector('img');
      const isBroken = Boolean(image?.complete && !image.naturalWidth);
      const lacksStill = image ? isBroken : document.readyState !== 'loading';
      const plays = at === 'replay' && this.#isMostlySeen && start !== 'click' && !matchMedia('(prefers-reduced-motion)').matches;
      this.#picture.style.visibility = isBroken ? 'hidden' : '';
      if (this.#isSeen && this.#state === 'still' && (lacksStill || plays || start === 'seen' || start === 'now')) this.#show();
    }

    /** Loads the frame, and uncovers it once it is ready. */
    #show() {
      if (this.#isReady) return this.#uncover();
      if (this.#state === 'loading') return undefined;
      if (this.#state === 'failed') this.#owner.release?.();
      this.#setState('loading', this.#texts.loading);
      // This request fails if the frame does not answer.
      return this.lab.request('figure').then(() => this.#releaseIfFar(), () => this.#state === 'loading' && this.#fail());
    }

    #onReady() {
      this.#isReady = true;
      if (this.#state !== 'still') this.#uncover();
    }

    #uncover() {
      const focus = this.#cover.contains(this.#root.activeElement);
      this.#setState('live');
      if (focus) this.lab.frame.focus({ preventScroll: true });
      // The frame's caption says why a press was refused.
      for (const index of this.#presses.splice(0)) this.lab.request('press', { index, focus }).catch(() => {});
    }

    /** @param {string} [message] */
    #fail(message) {
      this.#isReady = false;
      // A download that only an intent has started is tried again by the first press.
      if (this.#state === 'still') return this.#owner.release?.();
      this.#setState('failed', message ?? this.#texts.failed);
      add(this.#status, 'button', '', this.#texts.retry).onclick = () => this.#show();
      return undefined;
    }

    async #releaseIfFar() {
      if (!this.#isFar || !this.#isReady || this.#options.start === 'now') return;
      const { work } = await this.lab.request('figure').catch(() => ({ work: undefined }));
      // Without `work`, a script has changed the run, and only the frame has it.
      if (!work || !this.#isFar || !this.#isReady) return;
      const options = new URLSearchParams(work);
      this.#hasWork = this.#state === 'live' && Boolean(options.get('pressed') || options.has('position'));
      this.#isReady = false;
      this.#setState('still');
      this.#owner.release?.(this.#hasWork ? work : 'pressed=');
    }

    /** @param {State} state */
    #setState(state, message = '') {
      this.#state = state;
      this.#cover.hidden = state === 'live';
      this.lab.frame.inert = state !== 'live';
      this.#status.textContent = message;
      this.#picture.classList.toggle('is-outdated', this.#hasWork && this.#options.at !== 'replay');
      if (state === 'live') for (const button of this.#cover.querySelectorAll('button')) button.ariaBusy = null;
    }
  }

  parts.figureHeight = figureHeight;
  parts.createFigure = (element, root, options, embed) => new Figure(element, root, options, embed).lab;

  // Any other element shows its still only in print, and only until it runs.
  parts.printStill = (element, root, lab) => {
    const slot = root.appendChild(document.createElement('slot'));
    addStyle(root, `slot { display: none } ::slotted(img) { max-width: 100%; height: auto; margin-inline: auto }
      @media print { .has-still { display: grid; place-items: center } iframe:has(~ .has-still) { display: none !important } }`);
    const update = () => slot.classList.toggle('has-still', element.querySelector('img') !== null);
    slot.addEventListener('slotchange', update);
    update();
    lab.on('ready', () => slot.remove());
  };
}
