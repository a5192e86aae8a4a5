// Carries bytes between the page's program (ui/kit/src/wire.rs) and the engine's, and says when it is time for a frame.

import { holdKeys } from './ahead.js';
import { engineStopped } from './broken.js';
import { ENGINE_FILES, load, loaded, loader } from './host.js';
import { noteWaiting } from './resume.js';

const app = document.getElementById('app');
let page; // Whom to tell of answers and frames.
let worker;
let engine; // A promise of the function that tells it something.
let program; // A promise of its compiled module.
let mayCancel = false;

const ENGINE_SCRIPT = new URL('./engine.js', import.meta.url);

/** Starts an engine. What is sent before its program has come waits. */
export function startEngine(module) {
  program = module;
  // The page as one file, and a sandboxed frame, have no origin from which a worker could load its scripts.
  const hasWorker = globalThis.Worker && origin !== 'null' && ENGINE_SCRIPT.protocol !== 'blob:';
  const started = hasWorker ? loader.script(ENGINE_SCRIPT, inWorker).catch(inPage) : inPage();
  engine = Promise.all([started, module]).then(([tell, compiled]) => {
    const files = Object.fromEntries(Object.entries(loaded).filter(([name]) => ENGINE_FILES.includes(name)));
    tell({ module: compiled, files, names: ENGINE_FILES });
    return tell;
  });
  return engine;
}

function inWorker(signal) {
  return new Promise((ready, failed) => {
    const own = new Worker(ENGINE_SCRIPT, { type: 'module' });
    signal.addEventListener('abort', () => own.terminate());
    own.onerror = failed;
    own.onmessage = () => {
      worker = own;
      own.onmessage = ({ data }) => hear(data);
      ready((message) => own.postMessage(message, message.said ? [message.said.buffer] : []));
    };
  });
}

async function inPage() {
  const { open } = await loader.startup(ENGINE_SCRIPT, () => import('./engine.js'));
  // Apart from the engine's turn: what goes wrong in the page is not the engine's fault.
  return open((message) => queueMicrotask(() => hear(message)));
}

function hear({ answer, stopped, needs }) {
  if (needs) {
    provide(needs, { cancellable: mayCancel && !document.getElementById('first') }).catch((error) => {
      if (error.name === 'AbortError') engine.then((tell) => tell({ cancel: true }));
      else hear({ stopped: String(error) });
    });
  } else if (answer) {
    page.answered(answer);
    setTimeout(noteSlide);
  } else {
    dispatchEvent(new Event('slotlab:engine-stopped'));
    engineStopped(stopped, app.firstElementChild && startAgain);
  }
}

function startAgain() {
  worker?.terminate();
  startEngine(program);
  dispatchEvent(new Event('slotlab:new-engine'));
}

/**
 * Downloads a file of www/host.js, and hands it to the engine if that uses it.
 * @param {string} name
 * @param {{ background?: boolean, cancellable?: boolean }} [options]
 */
export async function provide(name, options) {
  if (name in loaded) return;
  const value = await load(name, options);
  if (ENGINE_FILES.includes(name)) engine.then((tell) => tell({ files: { [name]: value } }));
}

export function connect(answered, frame) {
  page = { answered, frame };
}

export function send(said) {
  engine.then((tell) => tell({ said }));
}

let settle;
/** The first view is drawn, and fits the window. */
export const settled = new Promise((resolve) => { settle = resolve; });

let isActing = false;

/** A slide has no stage whose size the page could report, so there it waits only for acts. */
function noteSlide() {
  if (app.hasAttribute('data-awaits') && app.querySelector('.slide')) awaits(isActing, isActing, mayCancel);
}

/** Whether anything that the learner did is not answered yet, whether that is more than a letter, and whether Cancel may drop it. */
export function awaits(anything, act, cancellable) {
  app.toggleAttribute('data-awaits', anything);
  [mayCancel, isActing] = [cancellable, act];
  noteWaiting(act);
  holdKeys(act);
  if (!anything && app.firstElementChild) settle();
}

let seen = true;
let timer;
let drawing;
/** Whether the engine `rests`, `waits` for the screen's next frame, `works` at one, or has `missed` one meanwhile. */
let pace = 'rests';

/** One frame, in place of any that was asked for: after so many milliseconds, or with the screen's next one. */
export function askForFrame(after, unseenToo) {
  clearTimeout(timer);
  if (after || !seen) {
    pace = 'rests';
    if (after) timer = setTimeout(() => (unseenToo || (seen && !document.hidden)) && page.frame(), after);
  } else if (pace === 'missed' && worker) {
    // To wait for the next one would halve the frames of an engine that is a little late.
    queueMicrotask(beginFrame);
  } else {
    pace = 'waits';
    drawing ??= requestAnimationFrame(screenDraws);
  }
}

function beginFrame() {
  pace = 'works';
  drawing ??= requestAnimationFrame(screenDraws);
  page.frame();
}

function screenDraws() {
  drawing = null;
  if (pace === 'waits') beginFrame();
  else if (pace === 'works') pace = 'missed';
}

new IntersectionObserver((changes) => {
  // In a low window the page scrolls past its own root element.
  seen = window === top || changes.at(-1).isIntersecting;
  page?.frame();
}).observe(app);
document.addEventListener('visibilitychange', () => page?.frame());
