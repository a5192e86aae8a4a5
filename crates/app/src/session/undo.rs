//! Records the user's actions, and undoes and redoes them across the run, the files and the list of labs.

use crate::Session;
use crate::controls::slot_migration::SlotMigration;
use crate::labs::editor::Editor;
use crate::labs::undo::history::{Transition, UndoStep, UndoToast};
use crate::labs::undo::user_action::UserAction;
use crate::simulation::run::branch_switch::RunMark;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, PlaybackMessage, UndoMessage,
};

impl Session {
    /// Marks the run's position before a message. `None` for messages that are not user actions, such as frames.
    pub(crate) fn mark(&self, msg: &Message) -> Option<RunMark> {
        let is_undoable = match msg {
            Message::Frame { .. }
            | Message::Browser(BrowserMessage::Resized { .. })
            | Message::Undo(_)
            | Message::Presentation(_)
            | Message::LessonScreen(
                LessonScreenMessage::PresentNext | LessonScreenMessage::PresentBack,
            )
            | Message::Navigate(Navigation::Return(..)) => false,
            Message::Lessons(lesson_msg) => lesson_msg.is_user_action(),
            _ => true,
        };
        self.run.as_ref().filter(|_| is_undoable).map(|run| run.mark())
    }

    /// Records what a message did to the run since the mark `before`, so that it can be undone.
    pub(super) fn record_run_change(&mut self, before: Option<RunMark>) {
        let (Some(mark), Some(run)) = (before, &self.run) else { return };
        let Some((entry, forked_from)) = run.change_since(&mark) else { return };
        let run_instance_id = run.instance_id();
        let switch_back =
            |to| Transition::SwitchBranch { run_instance_id, to, hides_previous: true };
        let transition = forked_from.map_or(Transition::RevertSince(mark), switch_back);
        let entry = entry.map(|entry| UserAction::RunAction(Box::new(entry.clone())));
        let started_move = self.controls.migration.as_mut().and_then(SlotMigration::take_start);
        match entry.map(|entry| {
            started_move.map_or(entry, |(slots, to)| UserAction::MovedSlots { slots, to })
        }) {
            Some(action) => self.record_undo_step(action, transition),
            // Read-only commands leave nothing to undo.
            None => {
                if self.lessons.active.is_some() {
                    crate::learning::flow::undo::record_read(self, mark, transition);
                }
                // After another read in the past, keep the toast that leads out of the past.
                let kept_toast =
                    self.undo.history.toast().filter(|_| self.undo.history.sent_command_in_past());
                let waiting_toast = self.is_busy().then_some(UndoToast::SentWhilePaused);
                let toast = forked_from.map(UndoToast::Forked).or(kept_toast).or(waiting_toast);
                self.undo.history.toast = toast.map(|toast| (toast, self.labs.date()));
                self.labs.schedule_save();
            }
        }
        // The first action starts playback.
        self.playback.play_if(std::mem::take(&mut self.simulation.awaits_first_action));
        crate::learning::flow::controls::pause_after_fault(self, &mark);
        crate::learning::flow::incident::show_reply(self, &mark);
        // Save a link to the run, so that `www/broken.js` can find it if the page crashes. An embed keeps no notes.
        if self.embed.article.is_none() {
            let value = self.bug_report_link();
            self.effects.push(Effect::SetTabValue { key: "report".into(), value });
        }
    }

    /// Records an undo step: the action, and the transition that reverts it.
    pub(super) fn record_undo_step(&mut self, action: UserAction, transition: Transition) {
        self.simulation.deferred_message = None;
        // Undo reverts a replay first, so close the replay before a later step is recorded.
        super::replay::close(self);
        self.simulation.replays.undone.clear();
        if let Some(shared) =
            self.sharing.shared_run.as_mut().filter(|_| action != UserAction::OpenedLab)
        {
            shared.shows_notice = false;
        }
        self.undo.history.record(
            UndoStep { action, transition },
            self.run.as_mut(),
            self.labs.date(),
        );
        self.labs.schedule_save();
    }

    pub(super) fn switch_branch(&mut self, branch: BranchId) {
        let Some(run) = &mut self.run else { return };
        let (from, run_id) = (run.timeline().current_branch(), run.instance_id());
        if from != branch && run.switch(branch) {
            self.playback.pause();
            self.record_branch_switch(branch, from, run_id);
            self.refresh_after_history_change();
        }
    }

    /// Records a switch between branches as an undo step; otherwise undo would revert an action in a branch that is not
    /// on the screen. Consecutive switches are merged into one step.
    fn record_branch_switch(&mut self, to: BranchId, from: BranchId, run_instance_id: u64) {
        let before = match self.undo.history.done.last() {
            Some(UndoStep {
                action: UserAction::SwitchedBranch(_),
                transition: Transition::SwitchBranch { to, .. },
            }) if self.undo.history.can_extend() => Some(*to),
            _ => None,
        };
        if before.is_some() {
            self.undo.history.done.pop();
        }
        let from = before.unwrap_or(from);
        if from != to {
            self.record_undo_step(
                UserAction::SwitchedBranch(to),
                Transition::SwitchBranch { run_instance_id, to: from, hides_previous: false },
            );
        }
        // The toast was about the other branch.
        if self.undo.history.undone_branch().is_none() {
            self.undo.history.hide_toast();
        }
    }

    /// Records a change of the files from `before`. Consecutive edits of one file are merged into one undo step.
    pub(super) fn record_file_change(&mut self, action: UserAction, before: Editor) {
        let edits_same_file = matches!(action, UserAction::EditedFile(_))
            && self.undo.history.last() == Some(&action);
        if edits_same_file && self.undo.history.can_extend() {
            return self.labs.schedule_save();
        }
        self.record_undo_step(action, Transition::RestoreFiles(Box::new(before.snapshot())));
    }

    pub(crate) fn undo(&mut self) {
        if super::replay::undo(self) {
            return;
        }
        let Some(UndoStep { action, transition }) = self.undo.history.done.pop() else { return };
        let was_playing = self.playback.playing;
        let Some((transition, is_behind)) = self.apply_transition(transition) else {
            return self.undo.history.done.clear();
        };
        self.playback.play_if(was_playing);
        self.undo.history.undone.push(UndoStep { action, transition });
        self.undo.history.toast = Some((UndoToast::Undone { is_behind }, self.labs.date()));
        self.refresh_after_history_change();
    }

    pub(super) fn redo(&mut self) {
        if super::replay::redo(self) {
            return;
        }
        let Some(UndoStep { action, transition }) = self.undo.history.undone.pop() else { return };
        let was_playing = self.playback.playing;
        let Some((transition, _)) = self.apply_transition(transition) else {
            return self.undo.history.undone.clear();
        };
        self.playback.play_if(was_playing);
        self.undo.history.done.push(UndoStep { action, transition });
        self.undo.history.toast = Some((UndoToast::Redone, self.labs.date()));
        self.refresh_after_history_change();
    }

    /// Refreshes playback, the card and "What if" after the run's history has changed through undo, redo or a switch.
    fn refresh_after_history_change(&mut self) {
        self.playback_handler().follow_cursor();
        self.run
            .iter()
            .for_each(|run| self.simulation.narration.suppress_return_chapter(run, &self.playback));
        self.simulation.narration.on_cursor_moved();
        self.tools.what_if.refresh();
        self.labs.schedule_save();
        self.effects.push(Effect::ResetTextScroll);
    }

    /// Applies a transition. Returns its inverse, and whether the run could not reach the same time again. `None` if it
    /// cannot be applied: the run had too many branches to be saved, or another version of Slotlab saved it.
    fn apply_transition(&mut self, transition: Transition) -> Option<(Transition, bool)> {
        let open = self.labs.open();
        Some(match transition {
            Transition::RevertSince(mark) => {
                let run =
                    self.run.as_mut().filter(|run| run.instance_id() == mark.run_instance_id())?;
                let (run_instance_id, to) = (run.instance_id(), run.timeline().current_branch());
                let has_reached_time = run.undo_since(&mark);
                (
                    Transition::SwitchBranch { run_instance_id, to, hides_previous: true },
                    !has_reached_time,
                )
            }
            Transition::SwitchBranch { run_instance_id, to, hides_previous } => {
                let run = self.run.as_mut().filter(|run| run.instance_id() == run_instance_id)?;
                let previous_branch = run.timeline().current_branch();
                if !hides_previous && !run.undone_branches.contains(&to) {
                    run.switch(to);
                    return Some((
                        Transition::SwitchBranch {
                            run_instance_id,
                            to: previous_branch,
                            hides_previous,
                        },
                        false,
                    ));
                }
                let (has_reached_time, hides_previous) =
                    run.switch_at_current_time(to, hides_previous);
                (
                    Transition::SwitchBranch {
                        run_instance_id,
                        to: previous_branch,
                        hides_previous,
                    },
                    !has_reached_time,
                )
            }
            Transition::OpenRun(run_ref) => {
                self.go_back_to(run_ref);
                (Transition::OpenRun(open), false)
            }
            Transition::RestoreFiles(snapshot) => {
                let current_files = self.editor.snapshot();
                self.editor = self.editor.replaced_by(Editor::of(*snapshot));
                (Transition::RestoreFiles(Box::new(current_files)), false)
            }
            Transition::RestoreName(id, name) => {
                (Transition::RestoreName(id, self.rename_lab(id, name)?), false)
            }
            Transition::RestoreLab { id, lab, open: to } => {
                let before = self.replace_lab(id, lab.map(|lab| *lab), to);
                (Transition::RestoreLab { id, lab: before.map(Box::new), open }, false)
            }
        })
    }

    /// Makes this lab's undo history the current one.
    pub(crate) fn switch_undo_history(&mut self, lab: LabId) {
        let saved = self.labs.get(lab).map_or("", |lab| &lab.undo_history);
        if self.undo.other_labs.switch(&mut self.undo.history, lab, saved) {
            self.simulation.deferred_message = None;
        }
    }

    /// Records a switch from the lab `before` as an undo step, unless the opened lab has steps of its own. In that case
    /// the browser's Back and the list of labs lead back.
    pub(super) fn record_lab_switch(&mut self, before: RunRef) {
        if !self.undo.history.has_work() {
            self.undo.history.done.clear();
            self.undo.history.page_steps.done.clear();
            self.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(before));
        }
    }

    /// Returns to a run that was open before. A lab that is gone was unused, so a fresh one opens instead.
    fn go_back_to(&mut self, run_ref: RunRef) {
        match self.labs.get(run_ref.lab) {
            Some(_) => self.go_to(run_ref),
            None => _ = self.begin_built_in_lab(&LABS[0]),
        }
    }

    /// Replays up to `events` events of the branches that are not restored yet, then retries the deferred message.
    pub(super) fn catch_up(&mut self, events: u64) {
        if let Some(run) = &mut self.run {
            run.catch_up(events);
        }
        if let Some(msg) = self.simulation.deferred_message.take() {
            self.update(msg);
        }
    }

    /// Defers a message that leads to a branch that is not restored yet. Returns whether it was deferred.
    pub(super) fn defer_if_pending(&mut self, msg: &Message) -> bool {
        let branch = match msg {
            Message::Playback(PlaybackMessage::SwitchBranch(branch)) => Some(*branch),
            Message::Undo(UndoMessage::Undo | UndoMessage::UndoAction) => {
                self.undo.history.undo_transition().and_then(Transition::branch_id)
            }
            Message::Undo(UndoMessage::Redo) => {
                self.undo.history.redo_transition().and_then(Transition::branch_id)
            }
            _ => return false,
        };
        let is_pending = self.run.as_mut().is_some_and(|run| run.request_branch(branch));
        if is_pending {
            self.simulation.deferred_message = Some(msg.clone());
        }
        is_pending
    }
}
