// Renders the Markdown file that <main data-source> names. Its HTML is kept as it is, so it must be your own text.

/** @param {string} source */
async function download(source) {
  const response = await fetch(source, { cache: 'no-cache' });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return response.text();
}

/** The site's build puts the library beside this file. @returns {Promise<typeof import('marked')>} */
const loadMarked = () => import(new URL('marked.js', import.meta.url).href);

/** @param {HTMLElement} main @param {string} source */
async function render(main, source) {
  const [{ marked }, markdown] = await Promise.all([loadMarked(), download(source)]);
  main.innerHTML = await marked.parse(markdown);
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
