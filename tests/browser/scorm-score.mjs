// What the SCORM package writes and says, against the scorm-again runtime. The lab is replaced by its `save` events.

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { expect } from '@playwright/test';
import { Scorm12API } from 'scorm-again';
import { check, test } from './harness.mjs';

const script = readFileSync(new URL('../../embed/scorm/scorm.js', import.meta.url), 'utf8');

/** A window of another origin: only its parent and opener can be read. */
const foreign = (links) => ({ ...links, get API() { throw new Error('SecurityError'); } });

const settle = () => new Promise(setImmediate);

/** As much of IndexedDB as the package uses. The test in scorm.mjs has the real one. */
function database(records) {
  const store = {
    getAll: () => ({ result: structuredClone([...records.values()]) }),
    put: (record) => ({ result: records.set(record.attempt, structuredClone(record)) }),
    delete: (key) => ({ result: records.delete(key) }),
  };
  const transaction = () => ({ objectStore: () => store, commit() { this.oncomplete(); } });
  return { open: () => ({ result: { transaction }, set onsuccess(listener) { listener(); } }) };
}

/** The server's side of one attempt. `outcome` decides each request: 'ok', 'refused', 'unanswered' though stored, or 'dropped' though answered with true. */
function attempt(status = '', raw = '', core = {}) {
  const values = { 'core.lesson_status': status, 'core.score.raw': raw, 'suspend_data': status && 'old', 'core.lesson_location': '' };
  const state = () => `${values['core.lesson_status']}, ${values['core.score.raw']}, ${values.suspend_data}`;
  return { values, state, core: { student_id: 'ada', ...core }, written: [], outcome: () => 'ok' };
}

/**
 * scorm-again with Moodle's behaviour. A commit posts what differs from the last one, failed or not, and scores as numbers.
 * Finishing without a status completes the attempt, in any mode. The activity's completion is checked only when the score
 * changes, with the status from before that commit.
 */
function runtime(server) {
  const { values } = server;
  const API = new Scorm12API({ logLevel: 5 });
  const core = { lesson_status: values['core.lesson_status'], lesson_location: values['core.lesson_location'], score: { raw: values['core.score.raw'] } };
  API.loadFromJSON({ cmi: { suspend_data: values.suspend_data, core: { ...core, ...server.core } } });
  const [setValue, current, sent] = [API.LMSSetValue.bind(API), { ...values }, { ...values }];
  API.LMSSetValue = (name, value) => {
    const result = setValue(name, value);
    server.written.push(result === 'true' ? name : `invalid ${name}`);
    current[name.slice('cmi.'.length)] = name.includes('score') ? String(Number(value)) : value;
    return result;
  };
  API.LMSCommit = () => {
    const [changed, outcome, before] = [Object.entries(current).filter(([name, value]) => sent[name] !== value), server.outcome(), values['core.score.raw']];
    Object.assign(sent, current);
    if (outcome === 'ok' || outcome === 'unanswered') {
      if (changed.some(([name]) => name === 'core.score.raw')) server.isComplete = values['core.lesson_status'] === 'completed';
      Object.assign(values, Object.fromEntries(changed));
    }
    if (Math.round(values['core.score.raw']) < Math.round(before)) server.written.push('invalid fall of the score');
    return String(outcome === 'ok' || outcome === 'dropped');
  };
  API.LMSFinish = () => {
    current['core.lesson_status'] ||= 'completed';
    return API.LMSCommit();
  };
  return API;
}

/** Opens the package. `browser` holds the local copies; null forbids them. */
async function launch(server, { window = (API) => ({ API }), API = runtime(server), language = 'en-US', browser = new Map(), run = '#exercise=two-masters' } = {}) {
  const [resumed, listeners, elements, timers, options] = [[], {}, {}, new Set(), {}];
  const on = (name, listener) => { listeners[name] = listener; };
  const resume = async (name, data, { attempt: attemptId, localCopy, readOnly }) => {
    Object.assign(options, { name, attemptId, readOnly });
    resumed.push([data, localCopy].filter(Boolean).join(' + '));
    if ([data, localCopy].includes('damaged')) throw new Error('the hand-in is damaged');
  };
  await runInNewContext(script, {
    window: window(API),
    document: { body: { dataset: { run } }, documentElement: {}, getElementById: (id) => (elements[id] ??= { textContent: '', scrollIntoView() {} }) },
    location: { href: 'http://127.0.0.1/' },
    navigator: { language },
    fetch: async () => (server.isUnreachable ? Promise.reject(new Error('offline')) : {}),
    slotlab: { embed: () => ({ resume, on }) },
    addEventListener: on,
    indexedDB: browser && database(browser),
    setTimeout: (callback) => timers.add(callback) && callback,
    clearTimeout: (callback) => timers.delete(callback),
    crypto,
    URL,
  });
  await settle();
  return {
    resumed,
    options,
    elements,
    says: () => elements.status.textContent,
    /** A step is a score, or that with other fields of the event. */
    async save(step) {
      const [score, fields] = [step].flat();
      const state = fields?.state ?? `new ${score}`;
      listeners.save?.({ finished: score === 100, score, state, fullState: state, omitted: [], ...fields });
      await settle();
    },
    async runTimers() {
      for (const callback of [...timers]) if (timers.delete(callback)) callback();
      await settle();
    },
    asksBeforeLeaving() {
      let asks = false;
      listeners.beforeunload({ preventDefault() { asks = true; } });
      return asks;
    },
    /** @param {object} [checked] The `save` event with which the lab reports the entered answers. */
    leave(checked) {
      if (checked) listeners.save(checked);
      listeners.pagehide();
      check(!server.written.some((name) => name.startsWith('invalid')), `${server.written}`);
    },
  };
}

/** Opens the package, saves these steps, and leaves. */
async function visit(server, steps, options) {
  const page = await launch(server, options);
  for (const step of steps) await page.save(step);
  page.leave();
  return { state: server.state(), says: page.says(), resumed: page.resumed.join(), elements: page.elements, ...page.options };
}

test('every SCORM step is saved, and the score is 0 after the first answer and only ever rises', async () => {
  for (const { server, steps, expected } of [
    { server: attempt(), steps: [null], expected: 'incomplete, , new null' },
    { server: attempt(), steps: [null, 0], expected: 'incomplete, 0, new 0' },
    { server: attempt(), steps: [0, 50, [50, { state: 'a hint later' }]], expected: 'incomplete, 50, a hint later' },
    { server: attempt(), steps: [0, 50, 100], expected: 'completed, 100, new 100' },
    { server: attempt(), steps: [50, [75, { finished: true }]], expected: 'completed, 75, new 75' },
    // Tries that are used after a broken rule has cost points must be saved too.
    { server: attempt(), steps: [67, 33], expected: 'incomplete, 67, new 33' },
    { server: attempt('passed', '100'), steps: [0, 50], expected: 'passed, 100, new 50' },
    { server: attempt('incomplete', '50'), steps: [50, 100], expected: 'completed, 100, new 100' },
  ]) {
    const [stored, browser] = [server.values.suspend_data, new Map()];
    const { state, says, resumed } = await visit(server, steps, { browser });
    expect([state, says, resumed, server.values['core.exit'], browser.size]).toEqual([expected, '', stored, 'suspend', 1]);
    await visit(server, [], { browser });
    await settle();
    expect(browser.size, 'a later launch has shown the work').toBe(0);
  }
});

test('a SCORM review shows the work, a preview shows none, and neither writes', async () => {
  for (const [lesson_mode, shown] of [['review', 'old'], ['browse', '']]) {
    const [server, browser] = [attempt('incomplete', '50', { lesson_mode }), new Map()];
    const { resumed, says, readOnly } = await visit(server, [0, 50, 100], { browser });
    expect([server.written, browser.size, resumed, readOnly]).toEqual([[], 0, shown, true]);
    expect(says).toContain('not saved');
  }
});

test('work over the SCORM limit is named, and stays whole in its browser', async () => {
  const [server, browser] = [attempt(), new Map()];
  const { state, elements } = await visit(server, [[50, { state: 'short', fullState: 'long', omitted: ['A bad day'] }]], { browser });
  expect([state, elements.omitted.hidden]).toEqual(['incomplete, 50, short', false]);
  expect(elements['omitted-tasks'].textContent).toContain('A bad day');
  expect((await visit(server, [], { browser })).resumed).toBe('short + long');
});

test('unreadable SCORM data is reported, and stays until new work reaches its score', async () => {
  const server = attempt('incomplete', '50');
  server.values.suspend_data = 'damaged';
  const { state, says } = await visit(server, [0]);
  expect(state).toBe('incomplete, 50, damaged');
  expect(says).toMatch(/could not be restored.*earlier score stays/);
  expect((await visit(server, [0, 50])).state).toBe('incomplete, 50, new 50');
});

test('whichever SCORM requests fail, the warning shows until the server has everything', async () => {
  const [outcomes, requests, longest] = [['ok', 'refused', 'unanswered'], 5, 'x'.repeat(4095)];
  for (let pattern = 0; pattern < outcomes.length ** requests; pattern++) {
    const [server, digits] = [attempt(), [...pattern.toString(outcomes.length)]];
    server.outcome = () => outcomes[digits.pop() ?? 0];
    const page = await launch(server);
    for (const [score, state] of [[0, 'a'], [0, 'b'], [100, longest]]) {
      await page.save([score, { state }]);
      const isStored = server.state() === `${score ? 'completed' : 'incomplete'}, ${score}, ${state}`;
      check(isStored || page.says().includes('did not save'), `pattern ${pattern}: ${server.state()}`);
    }
    await page.runTimers();
    check(!page.says() && server.state() === `completed, 100, ${longest}` && server.values['core.exit'] === 'suspend', `pattern ${pattern}`);
    page.leave();
  }
});

/** Saves 50, and then 100 while the server refuses. */
async function withFailedSave(server, options) {
  const page = await launch(server, options);
  await page.save(50);
  server.outcome = () => 'refused';
  await page.save(100);
  await page.runTimers();
  return page;
}

test('a failed SCORM save is retried by a timer, on leaving, and after a reload of the frame alone', async () => {
  for (const retry of [(page) => page.runTimers(), (page) => page.leave(), (_, server, options) => visit(server, [100], options)]) {
    const server = attempt();
    const options = { browser: new Map(), API: runtime(server) };
    const page = await withFailedSave(server, options);
    expect(page.says()).toMatch(/did not save.*this browser/);
    server.outcome = () => 'ok';
    await retry(page, server, options);
    expect(server.state()).toBe('completed, 100, new 100');
  }
  expect((await withFailedSave(attempt(), { browser: null })).says()).toContain('Keep this page open');
});

test('a local SCORM copy is merged with what another device has saved', async () => {
  const [server, browser] = [attempt(), new Map()];
  (await withFailedSave(server, { browser })).leave();
  server.outcome = () => 'ok';
  await visit(server, [[75, { state: 'from a phone' }]]);
  expect(await visit(server, [], { browser })).toMatchObject({ resumed: 'from a phone + new 100', state: 'incomplete, 75, from a phone' });
  expect((await visit(server, [100], { browser })).state).toBe('completed, 100, new 100');
});

test('a new SCORM attempt does not get the work of a finished or an earlier seen one', async () => {
  for (const visits of [[[50, 100]], [[0], [50]]]) {
    const [server, browser] = [attempt(), new Map()];
    for (const steps of visits) await visit(server, steps, { browser });
    expect(await visit(attempt(), [0], { browser })).toMatchObject({ resumed: '', state: 'incomplete, 0, new 0' });
  }
});

test('each SCORM attempt has its own values, also after one that was completed by leaving', async () => {
  const [server, browser] = [attempt(), new Map()];
  const first = await launch(server, { browser });
  await first.save(null);
  first.leave({ finished: true, score: 50, state: 'checked', fullState: 'checked', omitted: [] });
  expect(server.state()).toBe('completed, 50, checked');
  const [second, resumed] = [await visit(attempt(), [], { browser }), await visit(server, [])];
  expect(second.resumed).toBe('');
  expect([second, resumed].map((it) => it.attemptId === first.options.attemptId)).toEqual([false, true]);
});

test('a SCORM package asks before it is left only while a save is failing', async () => {
  const server = attempt();
  const page = await launch(server);
  for (const [outcome, score, asks] of [['ok', 0, false], ['refused', 50, true], ['ok', 75, false]]) {
    server.outcome = () => outcome;
    await page.save(score);
    expect(page.asksBeforeLeaving()).toBe(asks);
  }
});

test('a preview leaves the attempt unused, and has values of its own', async () => {
  const server = attempt('', '', { lesson_mode: 'browse', student_name: 'Same, Sam' });
  expect(await visit(server, [50])).toMatchObject({ state: ', , ', name: 'Preview' });
});

test('namesakes get different names to draw their tasks from', async () => {
  const nameOf = async (student_id, student_name) => (await visit(attempt('', '', { student_id, student_name }), [])).name;
  expect([await nameOf('s4', 'Sam Same'), await nameOf('s5', 'Sam Same')]).toEqual(['Sam Same (s4)', 'Sam Same (s5)']);
  expect(await nameOf('s4', 'x'.repeat(100))).toMatch(/^x{75} \(s4\)$/);
});

test('work that the system answers with true and drops is sent again at the next launch', async () => {
  for (const okAtFirst of [0, 2]) {
    const [server, browser] = [attempt(), new Map()];
    let requests = 0;
    server.outcome = () => (requests++ < okAtFirst ? 'ok' : 'dropped');
    await visit(server, [22, 56], { browser });
    server.outcome = () => 'ok';
    expect(await visit(server, [56], { browser })).toMatchObject({ resumed: expect.stringContaining('new 56'), state: 'incomplete, 56, new 56' });
  }
});

test('a network drop is noticed although the system answers with true, and the work follows in the same visit', async () => {
  const server = attempt();
  const page = await launch(server);
  await page.save(22);
  Object.assign(server, { isUnreachable: true, outcome: () => 'dropped' });
  await Promise.all([page.save(56), page.save([56, { state: 'a hint later' }])]);
  expect(page.says()).toContain('did not save');
  Object.assign(server, { isUnreachable: false, outcome: () => 'ok' });
  await page.runTimers();
  expect([page.says(), server.state()]).toEqual(['', 'incomplete, 56, a hint later']);
});

test('a student without an ID never gets the copy of a namesake', async () => {
  const [browser, core] = [new Map(), { student_id: '', student_name: 'Sam Same' }];
  await visit({ ...attempt('', '', core), outcome: () => 'refused' }, [50], { browser });
  expect((await visit(attempt('', '', core), [0], { browser })).resumed).toBe('');
});

test('work that SCORM never saved waits for its student and its package', async () => {
  const browser = new Map();
  await visit({ ...attempt(), outcome: () => 'refused' }, [50], { browser });
  expect((await visit(attempt('', '', { student_id: 'bo' }), [0], { browser })).resumed).toBe('');
  expect((await visit(attempt(), [0], { browser, run: '#exercise=moved' })).resumed).toBe('');
  expect(await visit(attempt(), [50], { browser })).toMatchObject({ resumed: 'new 50', state: 'incomplete, 50, new 50' });
});

test('the local SCORM copy of d2e998d6 is resumed for its student', async () => {
  const database = JSON.parse(readFileSync(new URL('../stored/d2e998d6/scorm-local-copy.json', import.meta.url), 'utf8'));
  const [{ key, value }] = database['slotlab-scorm'].stores.copies;
  const [student_id, run] = JSON.parse(value.owner);
  const { resumed } = await visit(attempt('', '', { student_id }), [], { browser: new Map([[key, value]]), run });
  expect(resumed).toBe(value.work);
});

test('the SCORM API is found past windows of other origins, and its absence is said in both languages', async () => {
  for (const window of [
    (API) => ({ parent: foreign({ parent: { API } }) }),
    (API) => ({ parent: foreign({ opener: foreign({ parent: { API } }) }) }),
  ]) {
    const { state } = await visit(attempt(), [100], { window });
    check(state === 'completed, 100, new 100', state);
  }
  const window = () => {
    const top = foreign({});
    return { parent: Object.assign(top, { parent: top, opener: top }) };
  };
  for (const [language, expected] of [['en-US', 'No learning management system'], ['ko-KR', '학습 관리 시스템을 찾지 못해']]) {
    const { says } = await visit(attempt(), [100], { window, language });
    check(says.includes(expected), says);
  }
});

test('Moodle shows a finished student as complete, also after a failed save', async () => {
  for (const outcome of ['ok', 'refused']) {
    const server = attempt();
    const page = await launch(server);
    await page.save(50);
    expect(server.isComplete).toBe(false);
    server.outcome = () => outcome;
    await page.save(100);
    server.outcome = () => 'ok';
    await page.runTimers();
    expect([server.isComplete, server.state()]).toEqual([true, 'completed, 100, new 100']);
  }
});
