// What the SCORM package writes and says, against the scorm-again runtime. The lab is replaced by its `save` events.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { Scorm12API } from 'scorm-again';
import { check, test } from './harness.mjs';

const script = readFileSync(new URL('../../embed/scorm/scorm.js', import.meta.url), 'utf8');

/** A window of another origin: only its parent and opener can be read. */
const foreign = (links) => ({ ...links, get API() { throw new Error('SecurityError'); } });

/** Opens the package on a stored attempt, saves steps with so many of two parts solved, and leaves. */
async function visit(stored, steps, { window = (API) => ({ API }), language = 'en-US', isOffline = false } = {}) {
  const API = new Scorm12API({ logLevel: 5 });
  API.loadFromJSON({ cmi: stored });
  const [written, resumed, listeners, status] = [[], [], {}, { textContent: '' }];
  const setValue = API.LMSSetValue.bind(API);
  API.LMSSetValue = (name, value) => {
    const result = setValue(name, value);
    written.push(result === 'true' ? name : `refused ${name}`);
    return result;
  };
  if (isOffline) API.LMSCommit = () => 'false';
  const on = (name, listener) => { listeners[name] = listener; };
  const resume = async (_, handIn = '') => {
    resumed.push(handIn);
    if (handIn === 'damaged') throw new Error('the hand-in is damaged');
  };
  runInNewContext(script, {
    window: window(API),
    document: { body: { dataset: { run: '#exercise=two-masters' } }, documentElement: {}, getElementById: () => status },
    location: { href: 'http://127.0.0.1/' },
    navigator: { language },
    slotlab: { embed: () => ({ resume, on }) },
    addEventListener: on,
    URL,
  });
  await new Promise(setImmediate);
  for (const step of steps) {
    const [solved, handIn = `new ${solved}`] = [step].flat();
    listeners.save?.({ solved, of: 2, handIn });
  }
  listeners.pagehide();
  check(!written.some((name) => name.startsWith('refused')), `${written}`);
  const { core, suspend_data: handIn } = API.renderCMIToJSONObject().cmi;
  return { state: `${core.lesson_status}, ${core.score.raw}, ${handIn}`, exit: core.exit, says: status.textContent, written, resumed };
}

const attempt = (status, raw, mode = 'normal') => ({ core: { lesson_status: status, lesson_mode: mode, score: { raw } }, suspend_data: 'old' });

test('every SCORM step is saved, and the score is not sent at launch and only ever rises', async () => {
  for (const [stored, steps, expected, warning] of [
    [{}, [0], 'incomplete, , new 0', /^$/],
    [{}, [0, 1, [1, 'a hint later']], 'incomplete, 50, a hint later', /^$/],
    [{}, [0, 1, 2], 'passed, 100, new 2', /^$/],
    [attempt('passed', '100'), [0, 1], 'passed, 100, old', /earlier score stays/],
    [attempt('incomplete', '50'), [0], 'incomplete, 50, old', /earlier score stays/],
    [attempt('incomplete', '50'), [0, 1, 2], 'passed, 100, new 2', /^$/],
  ]) {
    const { state, exit, says, resumed } = await visit(stored, steps);
    check(state === expected, `${state} instead of ${expected}`);
    check(exit === 'suspend' && warning.test(says), `${expected}: exit is ${exit}, and it says: ${says}`);
    check(resumed.join() === (stored.suspend_data ?? ''), `it resumed from ${resumed}`);
  }
});

test('SCORM review and browse modes show the work and write nothing', async () => {
  for (const mode of ['review', 'browse']) {
    const { written, resumed, says } = await visit(attempt('incomplete', '50', mode), [0, 1, 2]);
    check(written.length === 0, `${mode} wrote ${written}`);
    check(resumed[0] === 'old' && says.includes('not saved'), `${mode} resumed from ${resumed} and says: ${says}`);
  }
});

test('a hand-in over the SCORM limit is reported, and an older one never stands beside a newer score', async () => {
  const [longest, tooLong] = ['x'.repeat(4096), 'x'.repeat(4097)];
  for (const [steps, expected, warning] of [
    [[[2, longest]], /^passed, 100, x{4096}$/, /^$/],
    [[1, [1, tooLong]], /^incomplete, 50, new 1$/, /too long/],
    [[1, [2, tooLong]], /^passed, 100, Slotlab: the hand-in has 4097 characters/, /too long/],
    [[[1, tooLong], 1], /^incomplete, 50, new 1$/, /^$/],
  ]) {
    const { state, says } = await visit({}, steps);
    check(expected.test(state) && warning.test(says), `${state.slice(0, 80)}: ${says}`);
  }
});

test('SCORM says when work cannot be restored or saved', async () => {
  const damaged = await visit({ ...attempt('incomplete', '50'), suspend_data: 'damaged' }, [0]);
  check(damaged.resumed.join() === 'damaged,' && damaged.state === 'incomplete, 50, damaged', damaged.state);
  check(damaged.says.includes('could not be restored'), damaged.says);
  const { says } = await visit({}, [1], { isOffline: true });
  check(says.includes('did not save'), says);
});

test('the SCORM API is found past windows of other origins, and its absence is said in both languages', async () => {
  for (const window of [
    (API) => ({ parent: foreign({ parent: { API } }) }),
    (API) => ({ parent: foreign({ opener: foreign({ parent: { API } }) }) }),
  ]) {
    const { state } = await visit({}, [2], { window });
    check(state === 'passed, 100, new 2', state);
  }
  const window = () => {
    const top = foreign({});
    return { parent: Object.assign(top, { parent: top, opener: top }) };
  };
  for (const [language, expected] of [['en-US', 'No learning management system'], ['ko-KR', '학습 관리 시스템을 찾지 못해']]) {
    const { says } = await visit({}, [2], { window, language });
    check(says.includes(expected), says);
  }
});
