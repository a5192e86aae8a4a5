//! Runs the commands of an `evidence` block in a session of their own, and marks the lines that show the cause.

use crate::Session;
use crate::formats::lesson::Evidence;
use crate::labs::store::LabStore;
use crate::simulation::console::view::partial_output;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::page::Page;

/// How long an `evidence` command may take, and how often its end is looked for, in microseconds.
const EVIDENCE_US: u64 = 5_000_000;
const EVIDENCE_STEP_US: u64 = 100_000;
/// A longer output is shortened to its marked lines and their neighbours.
const MAX_OUTPUT_LINES: usize = 3;

/// Runs the open part's `evidence` commands on a copy of the run at the part's start.
pub(crate) fn outputs(session: &Session) -> Vec<Vec<(String, bool)>> {
    let begin = session.lessons.active.as_ref().and_then(|at| at.part_start());
    let (Some(begin), Some(run), Some(part)) = (begin, &session.run, session.lesson_state().part())
    else {
        return Vec::new();
    };
    let mut copy = Session::empty(Page::default(), LabStore::default());
    (copy.page.lang, copy.editor) = (session.page.lang, session.editor.clone());
    let run = copy.run.insert(run.duplicate());
    run.rewind_to_mark(&begin.mark);
    run.refresh_derived_state();
    part.evidence.iter().map(|it| output(&mut copy, it)).collect()
}

fn output(session: &mut Session, evidence: &Evidence) -> Vec<(String, bool)> {
    session.perform_all(&[LessonLine::Type(evidence.command.clone())]);
    for _ in 0..EVIDENCE_US / EVIDENCE_STEP_US {
        if session.is_busy() {
            session.perform_all(&[LessonLine::Wait(EVIDENCE_STEP_US)]);
        }
    }
    let is_marked = |line: &String| evidence.words.iter().all(|word| line.contains(word));
    let lines = partial_output(session);
    let mut shown = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        let around = &lines[index.saturating_sub(1)..lines.len().min(index + 2)];
        let is_shown = lines.len() <= MAX_OUTPUT_LINES || around.iter().any(is_marked);
        shown.push(if is_shown { (line.clone(), is_marked(line)) } else { ("…".into(), false) });
    }
    shown.dedup();
    shown
}
