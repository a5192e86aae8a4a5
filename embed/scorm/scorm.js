// An exercise in a learning management system (LMS) that speaks SCORM 1.2. It reports the score, saves the hand-in in
// `suspend_data` after each step, and resumes from it.
//
// A student can send any score from the browser's console. The hand-in holds what was done and no result, so a teacher
// can check the score by grading it in Slotlab ("In a class").
// Invariants: the score never falls, and `suspend_data` never holds a hand-in that earns less than the score.
{
  /** SCORM 1.2's limit for `suspend_data`. */
  const MAX_SUSPEND_DATA = 4096;
  const MESSAGES = {
    en: {
      noSystem: 'No learning management system was found, so your work and score are not saved. Open this exercise from your course, or use Hand in.',
      readOnly: 'This is a review or preview. Changes are not saved.',
      refused: 'The learning management system did not save your work. Check your connection, or use Hand in and send the link to your teacher.',
      tooLong: 'Your score is saved, but your work is too long for the learning management system. Use Hand in and send the link to your teacher.',
      behind: 'Your earlier score stays. New work is saved once it reaches that score.',
      notResumed: 'Your earlier work could not be restored, so the exercise starts from the beginning.',
    },
    ko: {
      noSystem: '학습 관리 시스템을 찾지 못해 풀이와 점수가 저장되지 않습니다. 강의 페이지에서 이 과제를 열거나 ‘제출하기’를 이용하세요.',
      readOnly: '검토 또는 미리 보기 모드입니다. 바꾼 내용은 저장되지 않습니다.',
      refused: '학습 관리 시스템에 풀이가 저장되지 않았습니다. 연결을 확인하거나, ‘제출하기’를 눌러 링크를 선생님께 보내세요.',
      tooLong: '점수는 저장되었지만 풀이가 너무 길어 학습 관리 시스템에 저장할 수 없습니다. ‘제출하기’를 눌러 링크를 선생님께 보내세요.',
      behind: '이전 점수는 유지됩니다. 새 풀이는 그 점수에 도달하면 저장됩니다.',
      notResumed: '이전 풀이를 불러오지 못해 처음부터 시작합니다.',
    },
  };

  /** The LMS's API object: in this window or one around it, then in the windows that opened those. */
  const findApi = () => {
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
  };
  const api = findApi();
  api?.LMSInitialize('');
  const get = (name) => String(api?.LMSGetValue(`cmi.${name}`) ?? '');
  const canWrite = api && !['review', 'browse'].includes(get('core.lesson_mode'));
  /** Whether the LMS took all values. Some answer with a boolean instead of the standard's string. */
  const commit = (values) => {
    try {
      const results = Object.entries(values).map(([name, value]) => api.LMSSetValue(`cmi.${name}`, String(value)));
      return [...results, api.LMSCommit('')].every((result) => String(result) !== 'false');
    } catch {
      return false;
    }
  };

  const lang = navigator.language.startsWith('ko') ? 'ko' : 'en';
  document.documentElement.lang = lang;
  let isRestarted = false;
  /** Shows why work is not saved, or nothing. */
  const warn = (problem) => {
    const text = [isRestarted && 'notResumed', problem].filter(Boolean).map((id) => MESSAGES[lang][id]).join(' ');
    const status = document.getElementById('status');
    // A screen reader repeats an alert whenever its text is set.
    if (status.textContent !== text) status.textContent = text;
  };

  /** Saves a step; returns the problem, if there is one. */
  const save = ({ solved, of, handIn }) => {
    const [score, stored] = [Math.round((100 * solved) / of), Number(get('core.score.raw')) || 0];
    if (score < stored) return 'behind';
    const fits = handIn.length <= MAX_SUSPEND_DATA;
    const values = {};
    if (fits) values.suspend_data = handIn;
    if (stored < score) {
      // The teacher reads this in the LMS's report of the attempt.
      values.suspend_data ??= `Slotlab: the hand-in has ${handIn.length} characters, over SCORM's limit of ${MAX_SUSPEND_DATA}. Ask the student for the link.`;
      Object.assign(values, { 'core.score.min': 0, 'core.score.max': 100, 'core.score.raw': score });
    }
    if (solved === of) values['core.lesson_status'] = 'passed';
    if (!commit(values)) return 'refused';
    return fits ? null : 'tooLong';
  };

  const began = Date.now();
  const lab = slotlab.embed(document.getElementById('lab'), { home: new URL('slotlab.html', location.href).href, run: document.body.dataset.run, timeout: 0 });
  let problem = api ? 'readOnly' : 'noSystem';
  if (canWrite) {
    const isDone = ['passed', 'completed'].includes(get('core.lesson_status'));
    // Set at launch, because a closing tab may not get to send it.
    problem = commit({ 'core.exit': 'suspend', ...(!isDone && { 'core.lesson_status': 'incomplete' }) }) ? null : 'refused';
    lab.on('save', (work) => warn(problem = save(work)));
  }
  for (const event of ['predicted', 'passed']) {
    lab.on(event, () => {
      isRestarted = false;
      warn(problem);
    });
  }
  warn(problem);
  const name = get('core.student_name');
  lab.resume(name, get('suspend_data')).catch(() => {
    isRestarted = true;
    warn(problem);
    return lab.resume(name);
  });

  addEventListener('pagehide', () => {
    const seconds = Math.round((Date.now() - began) / 1000);
    const two = (number) => String(Math.floor(number)).padStart(2, '0');
    if (canWrite) commit({ 'core.session_time': `${two(seconds / 3600)}:${two((seconds / 60) % 60)}:${two(seconds % 60)}` });
    api?.LMSFinish('');
  });
}
