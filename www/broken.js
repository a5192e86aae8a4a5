// A report and a way back, when a program cannot start or panics.
//
// The Rust side keeps the moment as a link (`#run=...`: spec, seed and actions) in sessionStorage under
// `slotlab.report`, so that the report's address opens the run in the page, and dispatches `slotlab:panic`
// with the panic's message. Everything of ours in localStorage and sessionStorage has a key that begins with
// `slotlab.`. The learner's labs are in localStorage, and nothing here touches them: `slotlab.trial` tells the
// next load that the page stopped in the open run, `slotlab.fresh` that it shall begin with the tutorial.

const REPORT_KEY = 'slotlab.report';
const TRIAL_KEY = 'slotlab.trial';
/** Set while a run is replayed (crates/app/src/session/opening.rs). */
const REPLAYING_KEY = 'slotlab.replaying';
const FRESH_KEY = 'slotlab.fresh';
const OURS = 'slotlab.';

/** An embed shares its storage with the site, and its address holds what it shows. */
const isEmbed = new URLSearchParams(location.search).has('embed');

const element = (id) => document.getElementById(id);

function stored(key) {
  try {
    return sessionStorage.getItem(key);
  } catch {
    return null; // Storage may be forbidden; the report is then only shorter.
  }
}

function note(key) {
  try {
    sessionStorage.setItem(key, '');
  } catch {
    // Without storage there is no run either that could be opened again.
  }
}

/** The page's address, without a run. */
const address = () => location.href.split('#')[0];

function report(what) {
  const run = stored(REPORT_KEY);
  return [
    what,
    '',
    `page: ${address()}`,
    `browser: ${navigator.userAgent}`,
    '',
    run ? `the run: ${address()}${run}` : '(no run was saved)',
    '',
  ].join('\n');
}

export function showBroken(what) {
  const panel = element('broken');
  if (!panel.hidden) {
    return; // The first message says why; what follows is fallout.
  }
  element('broken-report').value = report(what);
  panel.hidden = false;
  element('app').inert = true;
  document.body.classList.add('is-broken');
  element('broken-copy').focus();
}

async function copyReport() {
  const text = element('broken-report');
  text.select();
  try {
    await navigator.clipboard.writeText(text.value);
  } catch {
    document.execCommand('copy'); // No clipboard permission: the old way still works on a selection.
  }
}

function startOver() {
  if (isEmbed) {
    location.reload();
    return;
  }
  try {
    Object.keys(sessionStorage).filter((key) => key.startsWith(OURS)).forEach((key) => sessionStorage.removeItem(key));
  } catch {
    // Nothing is kept that could come back.
  }
  note(FRESH_KEY);
  location.replace(location.pathname);
}

// A run that stopped the page would stop it again.
function loadAgain() {
  if (location.hash) {
    location.replace(address());
  } else {
    location.reload();
  }
}

function isWasmTrap(error) {
  return error instanceof WebAssembly.RuntimeError;
}

element('broken-copy').addEventListener('click', copyReport);
element('broken-reload').addEventListener('click', loadAgain);
element('broken-reset').addEventListener('click', startOver);

function stopped(what) {
  if (!isEmbed) note(TRIAL_KEY);
  showBroken(what);
}

/** The page stands, and has kept the moment before; `goOn` starts another engine there, if there was such a moment. */
export function engineStopped(what, goOn) {
  stopped(what);
  const button = element('broken-go-on');
  button.hidden = !goOn;
  button.focus();
  button.onclick = () => {
    if (stored(TRIAL_KEY) !== null) sessionStorage.removeItem(TRIAL_KEY);
    button.hidden = element('broken').hidden = true;
    element('app').inert = false;
    document.body.classList.remove('is-broken');
    element('stage').focus();
    goOn();
  };
}

// A page that can still hear that it is left has not crashed. This listens before the programs do, and needs no answer from them.
function endReplaying() {
  if (!isEmbed && stored(REPLAYING_KEY) !== null) sessionStorage.removeItem(REPLAYING_KEY);
}
addEventListener('pagehide', endReplaying);
document.addEventListener('visibilitychange', () => document.hidden && endReplaying());

addEventListener('slotlab:panic', (event) => stopped(String(event.detail)));
addEventListener('error', (event) => {
  if (isWasmTrap(event.error)) {
    stopped(event.error.stack ?? String(event.error));
  }
});
addEventListener('unhandledrejection', (event) => {
  if (isWasmTrap(event.reason)) {
    stopped(event.reason.stack ?? String(event.reason));
  }
});
