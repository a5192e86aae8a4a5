// Renders the Markdown file that <main data-source> names. Its HTML is kept as it is, so it must be your own text.

/** @param {string} source */
async function download(source) {
  const response = await fetch(source, { cache: 'no-cache' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.text();
}

/** The site's build puts the library beside this file. @returns {Promise<typeof import('marked')>} */
const loadMarked = () => import(new URL('marked.js', import.meta.url).href);

/**
 * A snippet from Share may name its author's computer, which readers cannot reach. It then uses this page's Slotlab.
 * @param {DocumentFragment} content
 */
function removeLocalAddresses(content) {
  for (const lab of content.querySelectorAll('slotlab-lab[home]')) {
    if (!/^https?:\/\/(127\.0\.0\.1|localhost|\[::1\])[:/]/.test(lab.getAttribute('home') ?? '')) continue;
    lab.removeAttribute('home');
    if (lab.previousElementSibling?.matches('script[src]')) lab.previousElementSibling.remove();
  }
}

/** @param {HTMLElement} main @param {string} source */
async function render(main, source) {
  const [{ marked }, markdown] = await Promise.all([loadMarked(), download(source)]);
  const template = document.createElement('template');
  template.innerHTML = await marked.parse(markdown);
  removeLocalAddresses(template.content);
  main.replaceChildren(template.content);
  document.title = main.querySelector('h1')?.textContent ?? document.title;
  // A block that scrolls sideways must be reachable by keyboard.
  for (const block of main.querySelectorAll('pre')) block.tabIndex = 0;
}

const main = document.querySelector('main');
const source = main?.dataset.source;
if (main && source) {
  render(main, source).catch((error) => {
    const alert = Object.assign(document.createElement('p'), { role: 'alert', textContent: `${source}: ${error.message}` });
    main.replaceChildren(alert);
  });
}
