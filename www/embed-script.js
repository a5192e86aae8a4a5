// Talks with an article's script (embed/embed.js) while the programs are not loaded yet.

/** Says that this frame is Slotlab, and follows the site's theme until the API channel takes over. */
export function connect() {
  addEventListener('message', ({ source, data }) => {
    const theme = data?.slotlabTheme;
    if (source !== parent || (theme !== 'light' && theme !== 'dark')) return;
    document.documentElement.dataset.theme = theme;
    // The page's program reads the theme from the address when it starts.
    const url = new URL(location.href);
    url.searchParams.set('theme', theme);
    history.replaceState(history.state, '', url);
  });
  parent.postMessage('slotlab:loading', '*');
  reportFailures();
  addEventListener('keydown', forwardPageKey);
}

/** A figure's still covers the frame, and with it the panels that report a failed download or start. */
function reportFailures() {
  const report = () => {
    if (document.querySelector('#download:not([hidden], [data-state=loading]), #broken:not([hidden])')) parent.postMessage('slotlab:failed', '*');
  };
  for (const panel of document.querySelectorAll('#download, #broken')) new MutationObserver(report).observe(panel, { attributeFilter: ['hidden', 'data-state'] });
  report();
}

/** Lets a presenter's remote turn the slide around the frame. @param {KeyboardEvent} event */
function forwardPageKey(event) {
  const target = /** @type {Element} */ (event.target);
  if (!['PageDown', 'PageUp'].includes(event.key) || target.matches('textarea, select')) return;
  // These keys would also move a replay's scrubber.
  if (target instanceof HTMLInputElement && target.type === 'range') target.blur();
  // The page's own listener may run after this one.
  setTimeout(() => event.defaultPrevented || parent.postMessage({ slotlabKey: event.key }, '*'));
}
