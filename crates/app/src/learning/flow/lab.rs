//! Opens and closes a lesson's lab. Such a lab is not shown in the list of labs, and is saved only while a part is
//! unfinished. The browser's Back and Forward open the snapshot that was taken when a part was left.

use crate::Session;
use crate::formats::{Handout, Lesson};
use crate::labs::storage::lab_format::Lab;
use crate::labs::undo::history::UndoHistory;
use crate::simulation::run::Run;
use crate::simulation::run::replay::replay_at_once;
use slotlab_client_tools::compose::print;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::Seed;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::page::Dialog;
use slotlab_what_if::checks::LessonError;

/// Opens a lesson in its unfinished part, or else at the start of its next part.
pub(crate) fn open(session: &mut Session, id: &str) {
    let Some(lesson) = session.lessons.named(id) else { return };
    let title = lesson.title.clone();
    session.update_lab_store();
    let furthest = |session: &Session| session.labs.last_run(unfinished(session, id).pop()?);
    let Some(run_ref) = furthest(session) else { return session.start_lesson(id, None, None) };
    let return_run = leave_for_lesson(session);
    resolve_copies(session, id, &title);
    let run_ref = furthest(session).unwrap_or(run_ref);
    session.lesson_handler().touch_progress(id);
    resume(session, run_ref, return_run);
}

/// Saves the open part for Back and Forward, before another part continues in its lab.
pub(crate) fn save_snapshot(session: &mut Session) {
    if session.lesson_visit().is_some_and(|visit| visit.is_self_study()) {
        session.update_lab_store();
        session.labs.save_snapshot(session.labs.open().lab, &mut session.effects);
    }
}

/// Opens a part as it was left in this tab; false if it is open, is saved as unfinished, or has no usable snapshot.
pub(crate) fn return_to(session: &mut Session, id: &str, part: usize) -> bool {
    session.update_lab_store();
    let Some(lesson) = session.lessons.named(id) else { return false };
    let is_library = !lesson.is_excerpt();
    let open = session.lessons.active.as_ref().filter(|at| at.id == id && at.presented.is_none());
    let is_open = open.is_some_and(|at| at.part == part);
    let is_saved =
        session.labs.unfinished(id).iter().any(|lab| unfinished_part(session, *lab) == Some(part));
    // An open lesson of the library does not switch to another tab's lab.
    let prefers_saved = is_saved && (!is_library || open.is_none());
    if is_open || prefers_saved || (!is_library && session.open_attempt().is_some()) {
        return false;
    }
    let Some(mut lab) = session.labs.snapshots.get(id, part) else { return false };
    let Some(run) = lab.runs.last().filter(|run| !run.has_crashed) else { return false };
    let run_number = run.number;
    let Some(bookmark) = lab.lesson.as_mut().and_then(|it| it.bookmark.as_mut()) else {
        return false;
    };
    if bookmark.digest != lesson.digest || bookmark.active.run_instance_id != run.instance_id {
        return false;
    }
    if is_library {
        // Parts that were reached since stay unlocked.
        let saved = session.lessons.progress.of(id).map_or(0, |saved_progress| saved_progress.part);
        bookmark.active.parts_passed =
            bookmark.active.parts_passed.max(saved).max(open.map_or(0, |at| at.parts_passed));
    }
    let original = bookmark.active.lab;
    let return_run = leave_for_lesson(session);
    if is_library {
        discard_own_unfinished(session, id);
        session.lesson_handler().touch_progress(id);
    }
    let lab = add_snapshot(session, lab, original);
    resume(session, RunRef { lab, run: run_number }, return_run);
    true
}

/// Removes this browser tab's unfinished lab for a library lesson, because a tab has only one. Forward can still
/// restore the removed work from its snapshot.
fn discard_own_unfinished(session: &mut Session, id: &str) {
    for lab in session.labs.unfinished(id) {
        if session.labs.get(lab).is_some_and(|it| session.labs.snapshots.contains(it)) {
            remove(session, lab);
        }
    }
}

/// Makes a lab of a snapshot, unless the original is still there unchanged.
fn add_snapshot(session: &mut Session, lab: Lab, original: LabId) -> LabId {
    if session.labs.get(original) == Some(&lab) {
        return original;
    }
    let (id, mut history) = (session.labs.allocate_id(), UndoHistory::read(&lab.undo_history));
    history.renumber(original, id);
    session.labs.put(id, Some(Lab { undo_history: history.to_text(), ..lab }));
    id
}

fn unfinished_part(session: &Session, lab: LabId) -> Option<usize> {
    session.labs.get(lab)?.lesson.as_ref()?.unfinished_part()
}

fn resume(session: &mut Session, run_ref: RunRef, return_run: Option<RunRef>) {
    session.navigation.overrides_bookmark = false;
    if let Some(visit) = session.labs.get_mut(run_ref.lab).and_then(|lab| lab.lesson.as_mut()) {
        visit.set_return_to(return_run);
    }
    session.show_dialog(None);
    session.go_to(run_ref);
    session.replay_immediately();
    session.lessons.script_error = None;
    session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, run_ref.lab.0));
    session.effects.push(Effect::ResetTextScroll);
    session.effects.push(Effect::Focus("lesson-title"));
    session.sync_open_lesson();
}

/// The labs in which a lesson can be continued, the furthest last. Each step of the course has its own.
pub(crate) fn unfinished(session: &Session, id: &str) -> Vec<LabId> {
    let mut labs = session.labs.unfinished(id);
    if let Some(excerpt) = session.lessons.named(id).filter(|lesson| lesson.is_excerpt()) {
        let part = session.lessons.part_to_continue(excerpt);
        labs.retain(|lab| unfinished_part(session, *lab) == Some(part));
    }
    labs
}

/// Leaves one unfinished copy of a lesson. Another tab's copy with work of its own becomes an ordinary lab.
fn resolve_copies(session: &mut Session, id: &str, title: &str) {
    // Removing a copy can change the id of another, so they are listed again each time.
    while let [behind, .., furthest] = unfinished(session, id)[..] {
        let actions = |lab| {
            let run = session.labs.get(lab)?.runs.last()?;
            Recording::read(&run.link).ok().map(|recording| recording.actions)
        };
        if actions(furthest).zip(actions(behind)).is_some_and(
            |(furthest_actions, behind_actions)| furthest_actions.starts_with(&behind_actions),
        ) {
            remove(session, behind);
        } else if let Some(lab) = session.labs.get_mut(behind) {
            lab.lesson = None;
            session.labs.rename(behind, title.to_owned());
            session.persist_lab(behind);
        }
    }
}

/// Leaves the open lab, and returns the one to come back to after the lesson.
pub(crate) fn leave_for_lesson(session: &mut Session) -> Option<RunRef> {
    if let Some(return_run) = session.lesson_visit().map(|visit| visit.return_to) {
        close(session);
        return return_run;
    }
    // The learner comes back to the cluster's present, even after rewinding.
    if let Some(run) = &mut session.run {
        run.seek(run.timeline().horizon());
    }
    session.leave_run()
}

/// Sets the exercise file that is about to start. An open one ends first, or its work would meet the new one's checks.
pub(super) fn replace_custom_exercise(session: &mut Session, exercise: Lesson) {
    if session.lessons.is_custom_exercise_open() {
        session.lesson_handler().save_attempt();
        session.lessons.active = None;
    }
    session.lessons.custom_exercise = Some(exercise);
}

/// Closes the open lesson's lab.
pub(crate) fn close(session: &mut Session) {
    session.lesson_handler().save_attempt();
    if session.lesson_visit().is_some_and(|visit| visit.is_self_study()) {
        session.leave_run();
    }
    (session.run, session.lessons.active) = (None, None);
    if session.lesson_visit().and_then(|visit| visit.unfinished_part()).is_none() {
        remove(session, session.labs.open().lab);
    }
}

/// Removes unfinished work that cannot be continued, as the lesson starts again.
pub(crate) fn discard_unfinished(session: &mut Session, id: &str) {
    while let Some(lab) = unfinished(session, id).pop() {
        remove(session, lab);
    }
}

fn remove(session: &mut Session, lab: LabId) {
    session.labs.parked_runs.retain(|parked| parked.run_ref.lab != lab);
    session.labs.put(lab, None);
    session.persist_lab(lab);
}

/// Creates the run with which a lesson begins.
pub(crate) fn first_run(session: &mut Session, lesson: &Lesson, seed: Seed) -> Option<Run> {
    if let Some(recording) = &lesson.run {
        let mut run = replay_at_once((**recording).clone())?;
        run.set_clock_zero(run.world().now());
        return Some(run);
    }
    if lesson.starts_empty() {
        let lab = &session.editor.parsed().lab;
        let spec = Spec::loopback(lab.start_time(), &Config::default(), &[]);
        return Some(Run::new(&Spec { project: lab.project.clone(), ..spec }, seed, Vec::new()));
    }
    let spec = session.editor.spec()?;
    let warnings = print::warnings(session.editor.parsed(), &spec);
    Some(match lesson.from_boot {
        true => Run::new(&spec, seed, warnings),
        false if session.lessons.is_headless => Run::formed_headless(&spec, seed),
        false => Run::formed(&spec, seed, warnings),
    })
}

/// Shows the error from generating an individual exercise with this learner's values.
pub(crate) fn report_error(session: &mut Session, error: LessonError) {
    // As for a damaged link, the dialog shows the error and offers nothing to start.
    (session.lessons.offered, session.lessons.offered_file) =
        (Some(Handout::File(String::new())), None);
    session.lessons.exercise_error = Some(error);
    session.show_dialog(Some(Dialog::Exercise));
}
