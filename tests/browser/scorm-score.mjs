// The score that the SCORM package reports, against the scorm-again runtime. The lab is replaced by its `work` events.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { Scorm12API } from 'scorm-again';
import { check, test } from './harness.mjs';

const script = readFileSync(new URL('../../embed/scorm/scorm.js', import.meta.url), 'utf8');

/** Opens the package on a stored attempt, solves so many of two parts in turn, and leaves. */
function visit(stored, solved) {
  const API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON({ cmi: stored });
  const written = [];
  const setValue = API.LMSSetValue.bind(API);
  API.LMSSetValue = (name, value) => {
    written.push(name);
    check(setValue(name, value) === 'true', `${name} was refused`);
  };
  const listeners = {};
  const on = (name, listener) => { listeners[name] = listener; };
  runInNewContext(script, {
    window: { API },
    document: { body: { dataset: { run: '#exercise=two-masters' } } },
    location: { href: 'http://127.0.0.1/' },
    slotlab: { embed: () => ({ begin: () => {}, on }) },
    addEventListener: on,
    URL,
  });
  solved.forEach((count) => listeners.work({ solved: count, of: 2, handIn: `new ${count}` }));
  listeners.pagehide();
  const { core, suspend_data: handIn } = API.renderCMIToJSONObject().cmi;
  return { state: `${core.lesson_status}, ${core.score.raw}, ${handIn}`, written };
}

const attempt = (status, raw, mode = 'normal') => ({ core: { lesson_status: status, lesson_mode: mode, score: { raw } }, suspend_data: 'old' });

test('a SCORM score is not sent at launch, and only ever rises', () => {
  for (const [stored, solved, expected] of [
    [{}, [0], 'incomplete, , '],
    [{}, [0, 1, 2], 'passed, 100, new 2'],
    [attempt('passed', '100'), [0, 1], 'passed, 100, old'],
    [attempt('incomplete', '50'), [0, 1], 'incomplete, 50, old'],
    [attempt('incomplete', '50'), [0, 1, 2], 'passed, 100, new 2'],
  ]) {
    const { state } = visit(stored, solved);
    check(state === expected, `${state} instead of ${expected}`);
  }
});

test('SCORM review and browse modes write nothing', () => {
  for (const mode of ['review', 'browse']) {
    const { written } = visit(attempt('incomplete', '50', mode), [0, 1, 2]);
    check(written.length === 0, `${mode} wrote ${written}`);
  }
});
