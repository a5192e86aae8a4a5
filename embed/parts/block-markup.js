// Finds and reads the marked code blocks in the HTML of any site generator.
//
// Only a block's first line is interpreted here. The frame reads the rest (crates/app/src/article/).
{
  const LANGUAGE = 'pre.redis-cluster, .language-redis-cluster, .lang-redis-cluster, [data-language="redis-cluster"]';
  /** What sites put around a block, with its title and copy button. */
  const WRAPPERS = `pre, .highlight, .codehilite, .highlighter-rouge, .theme-code-block, .expressive-code, .code-toolbar,
    div[class^="language-"], div[class^="highlight-"]`;
  const LINE_NUMBERS = '.ln, .lnt, .lineno, .linenos, .gutter, .line-numbers-wrapper, .line-numbers-rows, [data-linenos]';
  const HYDRATION_POLL_MS = 50;
  const parts = /** @type {import('./parts.js').BlockParts} */ (globalThis.slotlabParts);
  const grammar = parts.blockGrammar;

  /** @param {RegExp} pattern */
  const every = (pattern) => new RegExp(pattern, 'g');
  /** @param {Element} pre */
  const codeOf = (pre) => pre.querySelector('code') ?? pre;
  /** Some sites put the line numbers into a `pre` of their own, or both into another. @param {Element} pre */
  const isCode = (pre) => !pre.querySelector('pre') && /[^\d\s]/.test(pre.textContent ?? '');

  /** @param {Node} node @returns {string} */
  const textOf = (node) => {
    if (node instanceof Text) return node.data;
    if (!(node instanceof HTMLElement) || node.matches(`button, ${LINE_NUMBERS}`)) return '';
    // Hugo's inline line numbers have no class.
    if (/user-select:none/.test(node.getAttribute('style') ?? '') && /^\s*\d+$/.test(node.textContent ?? '')) return '';
    const text = [...node.childNodes].map(textOf).join('');
    return node.matches('br, div, .token-line') ? `${text.replace(/\n\n?$/, '')}\n` : text;
  };

  /** The outermost element that holds only this block. @param {HTMLElement} pre */
  const wrapperOf = (pre) => {
    let wrapper = pre;
    for (let parent = pre.parentElement; parent && parent !== document.body; parent = parent.parentElement) {
      if (!parent.matches(WRAPPERS)) continue;
      if (parent.querySelector(':scope > p, h1, h2') || [...parent.querySelectorAll('pre')].filter(isCode).length > 1) break;
      wrapper = parent;
    }
    return wrapper;
  };

  /** Hides the first line and its line break. The element's `textContent` stays the same. @param {Node} parent */
  const hideFirstLine = (parent) => {
    for (let child of [...parent.childNodes]) {
      const text = textOf(child);
      const end = text.indexOf('\n') + 1;
      const hasMore = end > 0 && end < text.length;
      if (child instanceof Text) {
        // React fails if a text node of its own has moved.
        if (Object.keys(parent).some((key) => key.startsWith('__react'))) return;
        if (hasMore) child.splitText(end);
        const span = document.createElement('span');
        child.replaceWith(span);
        span.append(child);
        child = span;
      } else if (hasMore) {
        hideFirstLine(child);
        return;
      }
      if (text && child instanceof HTMLElement) {
        child.style.setProperty('display', 'none', 'important');
        // VitePress would copy it although it is hidden.
        child.classList.add('vp-copy-ignore');
      }
      if (end) return;
    }
  };

  parts.readBlock = (pre) => {
    if (!isCode(pre)) return undefined;
    const text = textOf(codeOf(pre)).trimEnd();
    const firstLine = /^\s*.*\n?/.exec(text)?.[0] ?? '';
    const line = firstLine.replace(every(grammar.space), ' ').replace(every(grammar.invisible), '').trim();
    const header = grammar.header.test(line) ? firstLine : '';
    if (!header && !codeOf(pre).closest(LANGUAGE)) {
      if (grammar.nearHeader.test(line)) console.warn(`Slotlab ignores a code block, because this is not a valid marker: ${line}`);
      return undefined;
    }
    /** @type {Record<string, string>} */
    const options = {};
    for (const [, name, ...values] of header ? line.matchAll(every(grammar.option)) : []) {
      if (grammar.optionName.test(name)) options[name] = values.join('');
      else console.warn(`Slotlab ignores the unknown option "${name}" in: ${line}`);
    }
    const file = options.topic || options.tool ? undefined : options.file;
    return { header: header && `${header.trimEnd()}\n`, body: text.slice(header.length), options, file };
  };

  parts.hideMarker = (pre, { header, body }) => {
    const isNumbered = wrapperOf(pre).querySelector(`table, ${LINE_NUMBERS}`);
    if (/^.+\n$/.test(header) && body && !isNumbered) hideFirstLine(codeOf(pre));
  };

  parts.insertBelow = (pre, host) => {
    const wrapper = wrapperOf(pre);
    // VitePress shows one child of a code group, which it finds by its position.
    if (wrapper.matches('.vp-code-group > .blocks > *')) {
      host.style.margin = '0 12px 12px';
      wrapper.append(host);
      return;
    }
    host.style.margin = '0 0 20px';
    wrapper.after(host);
    // The block's own margin would separate it from its buttons.
    const gap = host.offsetTop - wrapper.offsetTop - wrapper.offsetHeight;
    host.style.setProperty('--gap', `${gap > 8 ? 8 - Math.min(gap, 32) : 8}px`);
    host.style.marginTop = 'var(--replaced-gap, var(--gap))';
  };

  parts.setReplaced = (pre, host, isReplaced) => {
    const wrapper = wrapperOf(pre);
    const { style } = wrapper.contains(host) ? pre : wrapper;
    if (isReplaced) {
      style.setProperty('display', 'none', 'important');
      host.style.setProperty('--replaced-gap', getComputedStyle(wrapper).marginTop);
    } else {
      style.removeProperty('display');
      host.style.removeProperty('--replaced-gap');
    }
  };

  // These sites may hydrate their page after the load event, and would then find our elements in it.
  parts.afterHydration = function afterHydration(start) {
    const app = document.getElementById('app');
    const awaitsVitePress = '__VP_HASH_MAP__' in globalThis && app && !('__vue_app__' in app);
    const awaitsDocusaurus = document.documentElement.dataset.hasHydrated === 'false';
    if (awaitsVitePress || awaitsDocusaurus) setTimeout(afterHydration, HYDRATION_POLL_MS, start);
    else start();
  };
}
