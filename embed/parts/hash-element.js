// `<slotlab-hash>` and `embedHash`: the hashing widget (hash/) in a frame that is as high as its content.
{
  /** The height for a short key, so that the article hardly moves when the widget loads. */
  const INITIAL_HEIGHT_PX = { steps: 480, figure: 240 };
  const MAX_HEIGHT_PX = 4000;
  const parts = (globalThis.slotlabParts ??= {});

  /** @param {import('../embed.js').HashOptions} options */
  const isFigure = ({ figure }) => !['undefined', 'null', 'false', 'no'].includes(String(figure));

  /** @param {URL} home @param {import('../embed.js').HashOptions} options */
  const widgetUrl = (home, { key, masters, lang, theme, task, figure }) => {
    const folder = /(\/|\.html)$/.test(home.pathname) ? home : new URL(`${home.pathname}/`, home);
    const url = new URL('hash/', folder);
    for (const [name, value] of Object.entries({ key, masters, lang, theme, task })) {
      if (value !== undefined) url.searchParams.set(name, String(value));
    }
    if (isFigure({ figure })) url.searchParams.set('figure', '');
    return url.href;
  };

  /** @param {Element | ShadowRoot} container @param {URL} home @param {import('../embed.js').HashOptions} options */
  const createWidget = (container, home, options) => {
    const frame = document.createElement('iframe');
    const sendTheme = () => frame.contentWindow?.postMessage({ slotlabTheme: theme?.current }, '*');
    const theme = parts.followTheme?.(container instanceof ShadowRoot ? container.host : container, frame, options.theme, sendTheme);
    /** @param {MessageEvent} event */
    const resize = ({ source, data }) => {
      if (source !== frame.contentWindow || !Number.isFinite(data?.slotlabHeight)) return;
      frame.style.height = `${Math.min(data.slotlabHeight, MAX_HEIGHT_PX)}px`;
    };
    addEventListener('message', resize);
    frame.addEventListener('load', sendTheme);
    // A figure has no still, so it must be there when the article is printed.
    frame.loading = isFigure(options) ? 'eager' : 'lazy';
    frame.src = widgetUrl(home, { ...options, theme: theme?.current });
    frame.title = options.title ?? (options.lang?.startsWith('ko') ? '해시 슬롯 계산기' : 'Hash slot calculator');
    Object.assign(frame.style, { width: '100%', height: `${INITIAL_HEIGHT_PX[isFigure(options) ? 'figure' : 'steps']}px`, border: 0, display: 'block' });
    container.append(frame);
    return {
      frame,
      /** @param {string | null} [choice] */
      setTheme: (choice) => theme?.choose(choice),
      destroy() {
        removeEventListener('message', resize);
        theme?.stop();
        frame.remove();
      },
    };
  };

  parts.defineHashElement = ({ homeUrl, prepare }) => {
    /** @type {typeof import('../embed.js').embedHash} */
    const embedHash = (container, options = {}) => createWidget(container, homeUrl(options.home), options);
    if (!globalThis.customElements || customElements.get('slotlab-hash')) return embedHash;
    customElements.define('slotlab-hash', class extends HTMLElement {
      static observedAttributes = ['theme'];
      /** @type {import('../embed.js').HashWidget | undefined} */
      #widget;

      connectedCallback() {
        const prepared = !this.#widget && prepare(this, 'auto');
        if (prepared) this.#widget = embedHash(prepared.root, prepared.options);
      }

      attributeChangedCallback() {
        this.#widget?.setTheme(/** @type {import('../embed.js').ThemeChoice | null} */ (this.getAttribute('theme')));
      }
    });
    return embedHash;
  };
}
