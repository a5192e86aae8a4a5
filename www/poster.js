// What a frame in an article shows of its lab before any program has come.

import { followContent } from './auto-height.js';
import { connect } from './embed-script.js';
import { loader } from './host.js';

/** Puts the picture that the address asks for in the place of `sign`, if there is one. */
export async function show(sign, asked) {
  if (asked.has('sdk')) connect();
  // A figure has a fixed height, and its still is in the article.
  if (document.documentElement.hasAttribute('data-figure')) return;
  if (asked.get('height') === 'auto') followContent();
  const isRing = ['ring', 'story', null].includes(asked.get('view'));
  const hasData = asked.has('traffic') || (asked.has('keys') && asked.get('topic') !== 'hash');
  if (asked.has('sketch')) {
    draw(sign, asked.get('sketch'));
  } else if (isRing && !location.hash && !hasData && !['script', 'at', 'lesson', 'src', 'seed'].some((name) => asked.has(name))) {
    // A ready lab looks the same for everybody: this is markup of our own build, chosen by name.
    const posters = JSON.parse(await loader.text(new URL('./texts/posters.txt', import.meta.url), { background: true }));
    const poster = posters[`${document.documentElement.lang} ${asked.get('lab') ?? ''}`];
    if (poster) sign.outerHTML = poster;
  }
}

/** A sketch (crates/app/src/sharing/view/poster.rs) comes from outside: it gives values to attributes of our choice, and text. */
function draw(svg, sketch) {
  const add = (to, name, attributes) => {
    const element = to.appendChild(document.createElementNS(svg.namespaceURI, name));
    Object.entries(attributes).forEach((pair) => element.setAttribute(...pair));
    return element;
  };
  svg.replaceChildren();
  svg.setAttribute('class', 'stage-svg');
  for (const thing of sketch.split('_', 40)) {
    const [classes, size, where, name] = thing.split(',');
    if (name === undefined) {
      add(svg, 'path', { class: classes, 'stroke-width': size, d: where });
      continue;
    }
    const node = add(svg, 'g', { class: classes, transform: `translate(${where})` });
    add(node, 'circle', { class: 'cut', r: Number(size) + 4 });
    add(node, 'circle', { class: 'disc', r: size });
    if (classes.includes('fail')) {
      // Not by colour alone.
      const far = size * Math.SQRT1_2;
      add(node, 'path', { class: 'x', d: `M-${far}-${far} ${far} ${far}M${far}-${far}-${far} ${far}` });
      add(node, 'rect', { class: 'plate', x: -18, y: -9, width: 36, height: 18, rx: 4 });
    }
    add(node, 'text', { class: 'port t13 mono b', y: 4.5 }).textContent = name;
  }
  // A frame on a slide that is not shown yet has no sizes.
  new ResizeObserver(() => {
    const { x, y, width, height } = svg.getBBox();
    svg.setAttribute('viewBox', `${x - 16} ${y - 16} ${width + 32} ${height + 32}`);
  }).observe(svg);
}
