//! Undoes a mistake in a lesson's task without starting the task again.

use crate::Session;
use crate::formats::Task;
use crate::labs::undo::history::{Transition, UndoStep};
use crate::labs::undo::user_action::UserAction;
use crate::simulation::run::action_impact::most_significant_action;
use crate::simulation::run::branch_switch::RunMark;

const REPLAY_EVENTS: u64 = 100_000;

/// Records a read command as an undo step if the task has rules or known mistakes. A read changes nothing, but its
/// reply can break a rule.
pub(crate) fn record_read(session: &mut Session, mark: RunMark, transition: Transition) {
    let can_fail = session.lesson_state().part().is_some_and(|part| {
        !part.mistakes.is_empty()
            || matches!(&part.task, Task::Exercise(it) if !it.rules.is_empty())
    });
    let Some(run) = session.run.as_mut().filter(|_| can_fail) else { return };
    let Some(entry) = most_significant_action(&run.actions_since(&mark)).cloned() else { return };
    let step = UndoStep { action: UserAction::RunAction(Box::new(entry)), transition };
    let toast = session.undo.history.toast.take();
    session.undo.history.record(step, Some(run), session.labs.date());
    session.undo.history.toast = toast;
}

/// Undoes the last actions until the mistake is gone. If none of them caused it, the part starts again.
pub(crate) fn undo_mistake(session: &mut Session) {
    // Design edits are recorded in the page's undo history, not the lab's.
    if session.lessons.active.iter().any(|at| at.design.is_some()) {
        return session.undo_step();
    }
    while session.lesson_state().has_mistake() && !session.lesson_state().shows_progress() {
        match session.undo.history.undo_transition() {
            Some(transition @ (Transition::RevertSince(_) | Transition::SwitchBranch { .. })) => {
                let branch = transition.branch_id();
                // After a reload, other branches are replayed only on request.
                while let Some(run) = &mut session.run
                    && run.request_branch(branch)
                {
                    run.catch_up(REPLAY_EVENTS);
                }
                session.undo();
            }
            _ => {
                return session.go_to_part(session.lessons.active.as_ref().map_or(0, |at| at.part));
            }
        }
    }
}
