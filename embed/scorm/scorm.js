// An exercise in a learning management system that speaks SCORM 1.2: it tells how much is solved.
//
// Whoever can open a browser's console can tell the system anything. So the hand-in goes along: it holds what was done
// and no result, and whoever plays it again in Slotlab ("In a class") knows.
{
  /** The system's own object, in a window around this one or in the one that opened it. */
  const find = (own) => {
    for (let around = own, far = 0; far < 10; around = around.parent, far += 1) {
      if (around.API) return around.API;
      if (around.parent === around) break;
    }
    return own.opener && find(own.opener);
  };
  const api = find(window);
  const get = (name) => api?.LMSGetValue(`cmi.core.${name}`) ?? '';
  const isReadOnly = () => ['review', 'browse'].includes(get('lesson_mode'));
  const set = (name, value) => isReadOnly() || api?.LMSSetValue(`cmi.${name}`, String(value));
  const began = Date.now();
  /** The most letters that such a system keeps. */
  const ROOM = 4096;

  api?.LMSInitialize('');
  const isDone = ['passed', 'completed'].includes(get('lesson_status'));
  if (!isDone) set('core.lesson_status', 'incomplete');

  const { run } = document.body.dataset;
  const lab = slotlab.embed(document.body, { home: new URL('slotlab.html', location.href).href, run });
  lab.begin(get('student_name'));
  lab.on('work', ({ solved, of, handIn }) => {
    const score = Math.round((100 * solved) / of);
    // Every visit begins with nothing solved. The best score stays, with the hand-in that earned it.
    if (isReadOnly() || score <= Number(get('score.raw'))) return;
    set('core.score.min', 0);
    set('core.score.max', 100);
    set('core.score.raw', score);
    if (solved === of) set('core.lesson_status', 'passed');
    if (handIn.length <= ROOM) set('suspend_data', handIn);
    api?.LMSCommit('');
  });

  addEventListener('pagehide', () => {
    const seconds = Math.round((Date.now() - began) / 1000);
    const two = (number) => String(Math.floor(number)).padStart(2, '0');
    set('core.session_time', `${two(seconds / 3600)}:${two((seconds / 60) % 60)}:${two(seconds % 60)}`);
    api?.LMSFinish('');
  });
}
