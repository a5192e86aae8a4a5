// Fetches and starts the two programs: the page, and the engine behind it.

import { showBroken } from './broken.js';
import { handOver, wanted } from './early.js';
import { load, loader } from './host.js';
import { restoreText, unlinkableWork } from './resume.js';
import './translation.js';
import { install } from './update.js';
import { provide, settled, startEngine } from './wire.js';

const asked = new URLSearchParams(location.search);
/** How long the programs leave the line to the small files of the first screen. */
const HEAD_START_MS = 2000;

/**
 * What this address is known to need besides the two programs. The engine asks for anything else when it gets there.
 * @param {string} lang
 */
function entranceFiles(lang) {
  const needsLessons = ['course', 'challenges', 'teachers', 'incident', 'runbook'].some((name) => asked.has(name)) || asked.get('lesson');
  const needsRest = ['hash', 'build', 'what-if'].includes(asked.get('topic')) || asked.get('replay') || asked.get('lesson') || asked.has('teachers') || asked.has('incident');
  if (!needsLessons && !needsRest) return [];
  return [`${lang}-later`, 'course', needsLessons && `lessons-${lang}`, needsRest && 'rest'].filter(Boolean);
}

/**
 * Downloads everything else, in the order in which a learner needs it, and keeps it for offline use.
 * A file that fails does not hold up the others.
 * @param {string} lang
 */
async function prefetch(lang) {
  const ofLanguage = (tag) => [tag, `${tag}-later`, `lessons-${tag}`];
  const all = [];
  for (const names of [[...ofLanguage(lang), 'course'], ['rest'], ['ledger', ...['en', 'ko'].flatMap(ofLanguage)]]) {
    await loader.idle();
    all.push(Promise.allSettled(names.map((name) => provide(name, { background: true }))));
  }
  await Promise.all(all);
  await install(loader.responses);
  loader.responses.clear();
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
    const field = document.querySelector('.has-step :is(input, textarea):focus');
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
  await Promise.race([loader.idle(), new Promise((done) => { setTimeout(done, HEAD_START_MS); })]);
  const { lang } = document.documentElement;
  const script = loader.startup(new URL('../pkg/page.js', import.meta.url), () => import('../pkg/page.js'));
  const engine = startEngine(loader.wasm(new URL('../pkg/engine_bg.wasm', import.meta.url)));
  const program = loader.wasm(new URL('../pkg/page_bg.wasm', import.meta.url));
  const texts = Promise.all([provide(lang), load('rehearsal')]);
  const entrance = Promise.allSettled(entranceFiles(lang).map((name) => provide(name)));
  const [page, module] = await Promise.all([script, program, texts]);
  if (asked.get('start') === 'preload') {
    // embed/blocks.js only wants the files in the browser's cache. Leaving frees the memory.
    await engine;
    location.replace('about:blank');
    return;
  }
  // Another tab may have changed the language meanwhile.
  await provide(loader.language());
  // The page is the smaller one, and makes ready while the engine is still on its way.
  await Promise.all([page.default({ module_or_path: module }), engine, entrance]);
  await settled;
  const shown = handOver().then(restoreText);
  // An embed downloads only what its reader uses, until it has work that would not survive the reload after a deployment.
  await Promise.all([shown, asked.has('embed') ? unlinkableWork.then(() => prefetch(lang)) : prefetch(lang)]);
}

boot().catch((error) => {
  console.error(error);
  showBroken(error?.stack ?? String(error));
});
