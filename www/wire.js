// Carries bytes between the page's program (ui/kit/src/wire.rs) and the engine's, and says when it is time for a frame.

import { holdKeys } from './ahead.js';
import { engineStopped } from './broken.js';
import { fetchAllTexts, isKept, texts } from './host.js';

const app = document.getElementById('app');
let page; // Whom to tell of answers and frames.
let worker;
let engine; // A promise of the function that tells it something.
let program; // A promise of its compiled module.
let onDemand; // Whether the rest of that program waits until it is needed.

/** Starts an engine. What is sent before its program has come waits. */
export function startEngine(module, isOnDemand) {
  [program, onDemand] = [module, isOnDemand];
  engine = Promise.all([inWorker().catch(inPage), module]).then(([tell, compiled]) => {
    tell({ module: compiled, texts, whole: isKept, onDemand });
    return tell;
  });
  return engine;
}

function inWorker() {
  return new Promise((ready, failed) => {
    // The page as one file has no address from which a worker could load its parts.
    if (import.meta.url.startsWith('blob:')) throw new Error('one file');
    const own = new Worker(new URL('./engine.js', import.meta.url), { type: 'module' });
    own.onerror = failed;
    own.onmessage = () => {
      worker = own;
      own.onmessage = ({ data }) => hear(data);
      ready((message) => own.postMessage(message, message.said ? [message.said.buffer] : []));
    };
  });
}

async function inPage() {
  const { open } = await import('./engine.js');
  // Apart from the engine's turn: what goes wrong in the page is not the engine's fault.
  return open((message) => queueMicrotask(() => hear(message)));
}

function hear({ answer, stopped, late }) {
  document.querySelector('#late p').hidden = !late;
  if (late) return;
  if (answer) {
    page.answered(answer);
    return;
  }
  dispatchEvent(new Event('slotlab:engine-stopped'));
  // Within the page a program can be started once only.
  engineStopped(stopped, app.firstElementChild && (worker ? startAgain : () => location.reload()));
}

function startAgain() {
  worker.terminate();
  startEngine(program, onDemand);
  dispatchEvent(new Event('slotlab:new-engine'));
}

/** Both programs get the texts that were not needed so far. */
export async function shareTexts() {
  await fetchAllTexts();
  (await engine)({ texts });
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

/** Whether anything that the learner did is not answered yet, and whether that is more than a letter. */
export function awaits(anything, act) {
  app.toggleAttribute('data-awaits', anything);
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
  seen = changes.at(-1).isIntersecting;
  page?.frame();
}).observe(app);
document.addEventListener('visibilitychange', () => page?.frame());
