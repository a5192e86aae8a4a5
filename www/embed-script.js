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
}
