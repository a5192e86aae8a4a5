// Fetches and starts the two programs: the page, and the engine behind it.

import { showBroken } from './broken.js';
import { handOver, wanted } from './early.js';
import { fetchAllTexts, fetchText, file, isKept } from './host.js';
import { settled, shareTexts, startEngine } from './wire.js';

const bar = document.getElementById('wait-progress');
const asked = new URLSearchParams(location.search);
/** An embed downloads the later parts of the programs and texts only when it needs them, unless they cost nothing. */
const onDemand = asked.has('embed') && !isKept && !import.meta.url.startsWith('blob:');
/** These screens are in the later parts, and a download on demand would block the frame. */
const opensLaterScreen = ['lesson', 'panels', 'client', 'replay', 'keys', 'traffic'].some((name) => asked.get(name))
  || ['topic', 'view'].some((name) => !['', 'failover', 'ring', 'story'].includes(asked.get(name) ?? ''))
  || /^#(?!run=)/.test(location.hash);
/** Whoever comes back, or comes by a link, needs more than a first minute does. */
const needsAll = onDemand ? opensLaterScreen : isKept || document.querySelector('#first.other');

/** A program, compiled while it comes. A published page knows how long both are, and its bar moves. */
async function compiled(address) {
  const answer = await file(address);
  // A copy is counted: a program compiled from a stream of ours is now and then reported as an aborted
  // request by Chromium, although all of it came. What fails there fails here, too.
  if (bar.max > 1) count(answer.clone().body.getReader()).catch(() => {});
  const streams = answer.headers.get('content-type') === 'application/wasm';
  return streams ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer());
}

async function count(reader) {
  for (let part = await reader.read(); !part.done; part = await reader.read()) bar.value += part.value.length;
  // The rest of the programs is not counted, and a full bar would say that nothing more is to come.
  if (needsAll && bar.position === 1) bar.removeAttribute('value');
}

/** A published page keeps itself for visits without a network; a frame in an article keeps nothing. */
async function install() {
  const keeper = document.querySelector('meta[name=keeper]');
  if (keeper && top === self) await navigator.serviceWorker?.register(`${keeper.content}.js`);
}

/** What is read comes first: programs that are fetched and compiled meanwhile make it wait. */
const painted = () => new Promise((done) => {
  // A frame or a tab that nobody sees is not painted.
  setTimeout(done, 500);
  new PerformanceObserver(done).observe({ type: 'paint', buffered: true });
});

/**
 * Tells the style sheets what an on-screen keyboard leaves visible. iOS shrinks only the visual viewport.
 * @param {VisualViewport} viewport
 */
function followKeyboard(viewport) {
  const root = document.documentElement;
  let full = { width: innerWidth, height: innerHeight };
  const update = () => {
    if (full.width !== innerWidth || full.height < innerHeight) full = { width: innerWidth, height: innerHeight };
    const field = document.querySelector('.lesson-screen :is(input, textarea):focus');
    const height = viewport.height * viewport.scale;
    // The layout outlasts the focus: otherwise a button would move while it is being pressed.
    const isOpen = height < 0.75 * full.height && (field !== null || root.classList.contains('has-keyboard'));
    if (!root.classList.toggle('has-keyboard', isOpen)) return null;
    root.style.setProperty('--visible-height', `${height}px`);
    root.style.setProperty('--visible-top', `${viewport.scale > 1.01 ? 0 : viewport.offsetTop}px`);
    return field;
  };
  viewport.addEventListener('resize', () => update()?.scrollIntoView({ block: 'nearest' }));
  viewport.addEventListener('scroll', update);
}

async function boot() {
  if (visualViewport && top === self) followKeyboard(visualViewport);
  await Promise.all([wanted(), painted()]);
  const language = isKept ? fetchAllTexts() : Promise.all([document.documentElement.lang, 'rehearsal'].map(fetchText));
  const withWords = async (module) => (await Promise.all([module, language]))[0];
  const engine = startEngine(withWords(compiled(new URL('../pkg/engine_bg.wasm', import.meta.url))), onDemand);
  const module = withWords(compiled(new URL('../pkg/page_bg.wasm', import.meta.url)));
  const page = await import('../pkg/page.js');
  if (needsAll) await page.compileRest?.();
  // The page is the smaller one, and makes ready while the engine is still on its way.
  await Promise.all([page.default({ module_or_path: module }), engine]);
  await settled;
  handOver();
  if (onDemand) return;
  await Promise.all([page.fetchRest?.(), shareTexts()]);
  install().catch(() => {}); // A browser that refuses has the page while it has a network.
}

boot().catch((error) => {
  console.error(error);
  showBroken(error?.stack ?? String(error));
});
