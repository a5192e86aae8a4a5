// An exercise or an assignment in a learning management system (LMS) that speaks SCORM 1.2. It reports the score, saves
// the work in `suspend_data` after each step, and resumes from it. This browser keeps a copy until a later launch shows that the LMS
// has the work: Moodle answers "true" to a commit whose request has failed.
//
// A student can send any score from the browser's console, so a teacher can check it by grading `suspend_data` in Slotlab.
// Invariants: the rounded score never falls, and a local copy is only merged into an attempt of the student who made it.
(async () => {
  /** SCORM 1.2's limit for `suspend_data`, less the space that `nearValue` appends. */
  const MAX_SUSPEND_DATA = 4096 - 1;
  const RETRY_MS = { first: 2000, max: 10_000 };
  /** A browser may never answer a request to open a database. */
  const STORAGE_TIMEOUT_MS = 10_000;
  /** A longer name would be cut off before the student's ID (crates/app/src/formats/hand_in.rs). */
  const MAX_NAME_CHARS = 80;
  const [DATA, SCORE, STATUS, ATTEMPT] = ['suspend_data', 'core.score.raw', 'core.lesson_status', 'core.lesson_location'];
  const MESSAGES = {
    en: {
      noSystem: 'No learning management system was found, so your score is not sent to your teacher. Open this exercise from your course, or use Hand in.',
      review: 'This is a review. Changes are not saved.',
      browse: 'This is a preview with sample values. Changes are not saved. To do the work, leave and enter the activity.',
      previewName: 'Preview',
      refused: 'The learning management system did not save your work. Retrying…',
      keptLocally: 'If you leave now, reopen it in this browser.',
      notKept: 'Keep this page open, or use Hand in and send the link to your teacher.',
      behind: 'Your earlier score stays. New work is saved once it reaches that score.',
      notResumed: 'Some of your earlier work could not be restored.',
      omitted: 'Points are kept, but not every action',
      omittedTasks: 'The learning management system has no room for what you did in these tasks. In another browser they keep their points and used tries, but show their starting state. To send your teacher the actions, use Hand in where you did them.',
    },
    ko: {
      noSystem: '학습 관리 시스템을 찾지 못해 점수가 선생님께 전달되지 않습니다. 강의 페이지에서 이 과제를 열거나 ‘제출하기’를 이용하세요.',
      review: '검토 모드입니다. 바꾼 내용은 저장되지 않습니다.',
      browse: '예시 값으로 보는 미리 보기입니다. 바꾼 내용은 저장되지 않습니다. 과제를 풀려면 나갔다가 활동에 입장하세요.',
      previewName: '미리 보기',
      refused: '학습 관리 시스템에 풀이가 저장되지 않아 다시 시도하고 있습니다.',
      keptLocally: '지금 나가면 이 브라우저에서 다시 여세요.',
      notKept: '이 페이지를 열어 두거나, ‘제출하기’를 눌러 링크를 선생님께 보내세요.',
      behind: '이전 점수는 유지됩니다. 새 풀이는 그 점수에 도달하면 저장됩니다.',
      notResumed: '이전 풀이 중 불러오지 못한 것이 있습니다.',
      omitted: '점수는 유지되지만 일부 풀이는 저장되지 않습니다',
      omittedTasks: '학습 관리 시스템의 공간이 부족해 아래 문제의 풀이 과정은 저장되지 않습니다. 다른 브라우저에서도 점수와 시도 횟수는 유지되지만 화면은 처음 상태로 열립니다. 풀이 과정을 선생님께 보내려면 문제를 푼 브라우저에서 ‘제출하기’를 누르세요.',
    },
  };

  /**
   * @typedef {Record<string, string | number>} Values By their name after `cmi.`.
   * @typedef {object} LocalCopy
   * @property {string} attempt A random id, which the LMS keeps too. SCORM 1.2 does not say which attempt is open.
   * @property {string} owner The student and the package.
   * @property {string} confirmed The `suspend_data` that the LMS had at the last launch.
   * @property {Values} pending What the LMS has not confirmed.
   * @property {string} work The work with nothing omitted.
   * @property {boolean} [isFinished] Whether the LMS has accepted the attempt's completion.
   */

  /** The LMS's API object: in this window or one around it, then in the windows that opened those. */
  function findApi() {
    const windows = [window];
    for (const candidate of windows) {
      try {
        if (candidate.API?.LMSInitialize) return candidate.API;
      } catch {
        // A window of another origin hides its API, but not its parent or opener.
      }
      for (const next of [candidate.parent, candidate.opener]) {
        if (next && !windows.includes(next)) windows.push(next);
      }
    }
    return null;
  }

  /** @param {string} name */
  const get = (name) => String(api?.LMSGetValue(`cmi.${name}`) ?? '').trim();

  /**
   * Whether the LMS took all values. Some answer with a boolean instead of the standard's string.
   * @param {Values} values
   */
  function commit(values) {
    try {
      const results = Object.entries(values).map(([name, value]) => api.LMSSetValue(`cmi.${name}`, String(value)));
      return [...results, api.LMSCommit('')].every((result) => String(result) !== 'false');
    } catch {
      return false;
    }
  }

  /**
   * A different value that does no harm if it stays. Moodle compares scores as numbers, so `50.0` would not do.
   * @param {[string, string | number]} entry
   */
  function nearValue([name, value]) {
    if (typeof value === 'number') return [name, Math.abs(value - 0.001).toFixed(3)];
    return [name, { completed: 'incomplete', incomplete: 'browsed', suspend: '' }[value] ?? `${value} `];
  }

  /** Sends the pending values; returns whether the LMS took them. */
  function send() {
    // Moodle sends only what differs from the last commit, even if that one failed.
    if (failures) commit(Object.fromEntries(Object.entries(copy.pending).map(nearValue)));
    if (!commit(copy.pending)) return false;
    // Moodle checks its completion rule only when the score changes, and stores a commit's score before its status.
    const score = get(SCORE);
    if (copy.pending[STATUS] !== 'completed' || !score) return true;
    copy.pending[SCORE] ??= Math.round(Number(score));
    return [nearValue([SCORE, copy.pending[SCORE]]), [SCORE, copy.pending[SCORE]]].map(([name, value]) => commit({ [name]: value })).every(Boolean);
  }

  /** Whether the LMS's server answers. It also serves this package. */
  const probe = async () => navigator.onLine !== false && Boolean(await fetch(location.href, { method: 'HEAD', cache: 'no-store' }).catch(() => {}));

  /** Sends the pending values until the LMS takes them. */
  async function flush() {
    clearTimeout(retryTimer);
    const [own, failuresBefore] = [++flushes, failures];
    const isTaken = send() && navigator.onLine !== false && await (lastProbe = lastProbe.then(async () => !await canProbe || probe()));
    if (own !== flushes) {
      // The later flush must fail too, because the LMS has skipped these values in it as unchanged.
      failures += Number(!isTaken);
      return;
    }
    if (isTaken && failures === failuresBefore) {
      Object.assign(copy, { pending: {}, isFinished: get(STATUS) === 'completed' });
      failures = 0;
    } else {
      retryTimer = setTimeout(flush, Math.min(RETRY_MS.first * 2 ** failures++, RETRY_MS.max));
    }
    keepCopy();
    warn();
  }

  /**
   * The database of local copies, if the browser allows one. Moodle clears `localStorage` along with its caches.
   * @returns {Promise<IDBDatabase | undefined>}
   */
  function openDatabase() {
    return new Promise((resolve, reject) => {
      const request = indexedDB.open('slotlab-scorm', 1);
      request.onupgradeneeded = () => request.result.createObjectStore('copies', { keyPath: 'attempt' });
      request.onsuccess = () => resolve(request.result);
      request.onerror = reject;
      setTimeout(reject, STORAGE_TIMEOUT_MS);
    }).catch(() => undefined);
  }

  /**
   * The result of a request to the local copies; undefined if it failed.
   * @param {(store: IDBObjectStore) => IDBRequest} makeRequest
   */
  function withCopies(makeRequest) {
    return new Promise((resolve, reject) => {
      const transaction = database.transaction('copies', 'readwrite');
      const request = makeRequest(transaction.objectStore('copies'));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = reject;
      transaction.commit();
    }).catch(() => undefined);
  }

  /** @returns {Promise<LocalCopy>} The local copy of the open attempt, or an empty one. */
  async function loadCopy() {
    const student = get('core.student_id');
    const [owner, attempt, confirmed] = [JSON.stringify([student || get('core.student_name'), run]), get(ATTEMPT), get(DATA)];
    // Without the attempt's id, either nothing has arrived, or a new attempt follows a finished one. A name may be a classmate's too.
    const isOfAttempt = (it) => (attempt ? it.attempt === attempt : student && it.confirmed === confirmed && !it.isFinished);
    const found = (await withCopies((store) => store.getAll()))?.find((it) => it.owner === owner && isOfAttempt(it));
    const newAttempt = crypto.getRandomValues(new Uint32Array(2)).join('-');
    return { attempt: attempt || newAttempt, owner, pending: {}, work: '', ...found, ...(isFreshLaunch || !found) && { confirmed } };
  }

  /** Keeps the local copy for as long as it has something that the LMS did not show at its launch. */
  async function keepCopy() {
    if (!copy.work) return;
    if (isFreshLaunch && !hasSavedMore && copy.work === copy.confirmed) return withCopies((store) => store.delete(copy.attempt));
    canKeep = Boolean(await withCopies((store) => store.put(copy)));
    warn();
  }

  /** Shows why work is not saved, or nothing. */
  function warn() {
    const problems = [isRestarted && 'notResumed', isBehind && 'behind', !canWrite && (api ? mode : 'noSystem')];
    if (failures) problems.push('refused', canKeep ? 'keptLocally' : 'notKept');
    const text = problems.filter(Boolean).map((id) => MESSAGES[lang][id]).join(' ');
    const status = document.getElementById('status');
    // A screen reader repeats an alert whenever its text is set.
    if (status.textContent === text) return;
    status.textContent = text;
    // The course page may have scrolled it under a fixed header.
    if (failures) status.scrollIntoView({ block: 'center' });
  }

  /** @param {string[]} tasks Those whose actions are not in `suspend_data`. */
  function showOmitted(tasks) {
    document.getElementById('omitted').hidden = tasks.length === 0;
    document.getElementById('omitted-summary').textContent = MESSAGES[lang].omitted;
    document.getElementById('omitted-tasks').textContent = [MESSAGES[lang].omittedTasks, ...tasks].join('\n• ');
  }

  /** @param {import('../embed.js').Events['save']} step */
  function save({ finished, score, state, fullState, omitted }) {
    copy.work = fullState;
    hasSavedMore ||= fullState !== copy.confirmed;
    // Unreadable data may be all that proves the stored score.
    isBehind = hasUnreadData && (score ?? 0) < best;
    if (!isBehind) {
      hasUnreadData = false;
      best = Math.max(best, score ?? -1);
      const values = { [DATA]: state, [ATTEMPT]: copy.attempt };
      if (0 <= best) Object.assign(values, { 'core.score.min': 0, 'core.score.max': 100, [SCORE]: best });
      // Moodle's default completion rule does not accept `passed`, which earlier packages reported.
      if (finished && get(STATUS) !== 'passed') values[STATUS] = 'completed';
      const changed = Object.entries(values).filter(([name, value]) => name in copy.pending || get(name) !== String(value));
      Object.assign(copy.pending, Object.fromEntries(changed));
      showOmitted(omitted);
    }
    // A commit can block until the student gives up and closes the tab.
    keepCopy();
    flush();
  }

  /** Opens the attempt for writing. */
  function launch() {
    // If only this frame was reloaded, the API shows unsent values as stored. Others may be outdated by now.
    const unsent = Object.entries(copy.pending).filter(([name, value]) => name !== 'core.exit' && get(name) === String(value));
    failures = Math.min(unsent.length, 1);
    // Set now, because a closing tab may not get to send it.
    copy.pending = { ...Object.fromEntries(unsent), 'core.exit': 'suspend', [ATTEMPT]: copy.attempt };
    if (!['passed', 'completed'].includes(get(STATUS))) copy.pending[STATUS] = 'incomplete';
    flush();
    lab.on('save', save);
    addEventListener('online', () => failures && flush());
  }

  /** The name from which values are drawn, unless stored work has one. The ID tells namesakes apart. */
  function studentName() {
    if (mode === 'browse') return MESSAGES[lang].previewName;
    const [name, id] = [get('core.student_name'), get('core.student_id').slice(-MAX_NAME_CHARS / 2)];
    return name && id ? `${name.slice(0, MAX_NAME_CHARS - id.length - 3)} (${id})` : name || id;
  }

  /** Resumes from the LMS's data merged with the local copy, or from whichever can be read. */
  async function resume() {
    // With the student's own values, a preview would give unlimited tries.
    const [stored, work] = [mode === 'browse' ? '' : get(DATA), canWrite ? copy.work : ''];
    for (const [data, localCopy] of [[stored, work], [stored, ''], ['', work], ['', '']]) {
      hasUnreadData = data !== stored;
      try {
        return await lab.resume(studentName(), data, { attempt: copy.attempt, localCopy, maxLength: MAX_SUSPEND_DATA, readOnly: !canWrite });
      } catch {
        isRestarted = true;
        warn();
      }
    }
  }

  /** Ends the session. The local copy stays, because a closing page does not learn whether a request arrived. */
  function finish() {
    const seconds = Math.round((Date.now() - began) / 1000);
    const time = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((it) => String(Math.floor(it)).padStart(2, '0'));
    clearTimeout(retryTimer);
    if (failures) {
      send();
    } else if (canWrite && !copy.isFinished && get(STATUS) === 'completed') {
      // The answers that were checked on leaving have completed the attempt, so the next one must not continue it.
      copy.isFinished = true;
      keepCopy();
    }
    if (canWrite) commit({ 'core.session_time': time.join(':') });
    // Moodle completes an attempt that is finished without a status, even in a preview.
    if (!['', 'not attempted'].includes(get(STATUS))) api.LMSFinish('');
  }

  const lang = navigator.language.startsWith('ko') ? 'ko' : 'en';
  document.documentElement.lang = lang;
  const [began, { run }] = [Date.now(), document.body.dataset];
  const api = findApi();
  api?.LMSInitialize('');
  const mode = get('core.lesson_mode');
  const canWrite = api && !['review', 'browse'].includes(mode);
  /** If only this frame was reloaded, the API shows values that the server may never have received. */
  const isFreshLaunch = api && !api.slotlabHasLaunched;
  if (api) Reflect.set(api, 'slotlabHasLaunched', true);
  /** A host that forbids the request says nothing about later ones. */
  const canProbe = canWrite && probe().catch(() => false);
  /** Probes answer in the order of their commits. */
  let lastProbe = Promise.resolve(true);
  const database = api && mode !== 'browse' ? await openDatabase() : undefined;
  const copy = await loadCopy();
  /** The highest score so far; -1 before the first answer. */
  let best = Math.max(get(SCORE) ? Math.round(Number(get(SCORE))) || 0 : -1, copy.pending[SCORE] ?? -1);
  let [failures, flushes, retryTimer, canKeep] = [0, 0, undefined, Boolean(database)];
  let [isRestarted, hasUnreadData, isBehind, hasSavedMore] = [false, false, false, false];

  const lab = slotlab.embed(document.getElementById('lab'), { home: new URL('slotlab.html', location.href).href, run, timeout: 0 });
  for (const event of ['predicted', 'passed']) {
    lab.on(event, () => {
      isRestarted = false;
      warn();
    });
  }
  // It follows the lab's listener, which saves the entered answers.
  addEventListener('pagehide', finish);
  addEventListener('beforeunload', (event) => failures && event.preventDefault());
  if (canWrite) launch();
  keepCopy();
  warn();
  // Without a system, the frame asks for the name and saves the work in this browser.
  if (api) await resume();
})();
