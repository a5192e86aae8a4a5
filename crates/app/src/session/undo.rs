//! Records the user's actions, and undoes and redoes them across the run, the files and the list of labs.

use crate::Session;
use crate::controls::slot_migration::SlotMigration;
use crate::effects::Effect;
use crate::labs::editor::Workbench;
use crate::labs::undo::history::{Transition, UndoStep, UndoToast};
use crate::labs::undo::user_action::UserAction;
use crate::simulation::ids::{LabId, RunRef};
use crate::simulation::run::branch_switch::RunMark;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_ui_protocol::msg::lesson::LessonMsg;
use slotlab_ui_protocol::msg::{BrowserMessage, Message, Navigation, PlaybackMessage, UndoMessage};
use slotlab_engine::timeline::BranchId;

impl Session {
    /// Marks the run's position before a message. `None` for messages that are not user actions, such as frames.
    pub(crate) fn mark(&self, msg: &Message) -> Option<RunMark> {
        let may = match msg {
            Message::Frame { .. }
            | Message::Browser(BrowserMessage::Resized { .. })
            | Message::Undo(_)
            | Message::Presentation(_)
            | Message::Lesson(LessonMsg::PresentNext | LessonMsg::PresentBack)
            | Message::Navigate(Navigation::Return(..)) => false,
            Message::Class(step) => step.is_user_action(),
            _ => true,
        };
        self.run.as_ref().filter(|_| may).map(|run| run.mark())
    }

    /// Records what a message did to the run since the mark `before`, so that it can be undone.
    pub(super) fn record_run_change(&mut self, before: Option<RunMark>) {
        let (Some(mark), Some(run)) = (before, &self.run) else { return };
        let Some((entry, parted)) = run.change_since(&mark) else { return };
        let life = run.instance_id();
        let back = |to| Transition::Lane { life, to, aside: true };
        let way = parted.map_or(Transition::Without(mark), back);
        let entry = entry.map(|entry| UserAction::Acted(Box::new(entry.clone())));
        let begun = self.moving.as_mut().and_then(SlotMigration::take_start);
        match entry.map(|entry| begun.map_or(entry, |(slots, to)| UserAction::Slots { slots, to }))
        {
            Some(action) => self.record_undo_step(action, way),
            // Read-only commands leave nothing to undo.
            None => {
                if self.class.at.is_some() {
                    crate::learning::flow::undo::record_read(self, mark, way);
                }
                // After another read in the past, keep the toast that leads out of the past.
                let stays = self.past.toast().filter(|_| self.past.sent_command_in_past());
                let waits = self.is_busy().then_some(UndoToast::Asked);
                let toast = parted.map(UndoToast::Parted).or(stays).or(waits);
                self.past.toast = toast.map(|toast| (toast, self.shelf.date()));
                self.shelf.schedule_save();
            }
        }
        // The first action starts playback.
        self.playback.play_if(std::mem::take(&mut self.waits));
        crate::learning::flow::controls::pause_after_fault(self, &mark);
        // Save a link to the run, so that `www/broken.js` can find it if the page crashes. An embed keeps no notes.
        if self.article.is_none() {
            let value = self.report();
            self.effects.push(Effect::Note { key: "report".into(), value });
        }
    }

    /// Records an undo step: the action, and the transition that reverts it.
    pub(super) fn record_undo_step(&mut self, action: UserAction, way: Transition) {
        self.deferred_message = None;
        // Undo reverts a replay first, so close the replay before a later step is recorded.
        super::replay::close(self);
        self.replays.undone.clear();
        if let Some(guest) = self.guest.as_mut().filter(|_| action != UserAction::Opened) {
            guest.greets = false;
        }
        self.past.record(UndoStep { deed: action, way }, self.run.as_mut(), self.shelf.date());
        self.shelf.schedule_save();
    }

    pub(super) fn switch(&mut self, branch: BranchId) {
        let Some(run) = &mut self.run else { return };
        let (from, life) = (run.timeline().current_branch(), run.instance_id());
        if from != branch && run.switch(branch) {
            self.playback.pause();
            self.switched(branch, from, life);
            self.refresh_after_history_change();
        }
    }

    /// Records a switch between branches as an undo step; otherwise undo would revert an action in a branch that is not
    /// on the screen. Consecutive switches are merged into one step.
    fn switched(&mut self, to: BranchId, from: BranchId, life: u64) {
        let before = match self.past.done.last() {
            Some(UndoStep { deed: UserAction::Switched(_), way: Transition::Lane { to, .. } })
                if self.past.can_extend() =>
            {
                Some(*to)
            }
            _ => None,
        };
        if before.is_some() {
            self.past.done.pop();
        }
        let from = before.unwrap_or(from);
        if from != to {
            self.record_undo_step(
                UserAction::Switched(to),
                Transition::Lane { life, to: from, aside: false },
            );
        }
        // The toast was about the other branch.
        if self.past.kept().is_none() {
            self.past.hide_toast();
        }
    }

    /// Records a change of the files from `before`. Consecutive edits of one file are merged into one undo step.
    pub(super) fn changed_files(&mut self, action: UserAction, before: Workbench) {
        let goes_on = matches!(action, UserAction::Edited(_)) && self.past.last() == Some(&action);
        if goes_on && self.past.can_extend() {
            return self.shelf.schedule_save();
        }
        self.record_undo_step(action, Transition::Files(Box::new(before.snapshot())));
    }

    pub(crate) fn undo(&mut self) {
        if super::replay::undo(self) {
            return;
        }
        let Some(UndoStep { deed: action, way }) = self.past.done.pop() else { return };
        let ran = self.playback.playing;
        let Some((way, stays)) = self.apply_transition(way) else { return self.past.done.clear() };
        self.playback.play_if(ran);
        self.past.undone.push(UndoStep { deed: action, way });
        self.past.toast = Some((UndoToast::Undone { stays }, self.shelf.date()));
        self.refresh_after_history_change();
    }

    pub(super) fn redo(&mut self) {
        if super::replay::redo(self) {
            return;
        }
        let Some(UndoStep { deed: action, way }) = self.past.undone.pop() else { return };
        let ran = self.playback.playing;
        let Some((way, _)) = self.apply_transition(way) else { return self.past.undone.clear() };
        self.playback.play_if(ran);
        self.past.done.push(UndoStep { deed: action, way });
        self.past.toast = Some((UndoToast::Redone, self.shelf.date()));
        self.refresh_after_history_change();
    }

    /// Refreshes playback, the card and "What if" after the run's history has changed through undo, redo or a switch.
    fn refresh_after_history_change(&mut self) {
        self.playback_handler().follow_cursor();
        self.run.iter().for_each(|run| self.card.suppress_return_chapter(run, &self.playback));
        self.card.leave();
        self.what_if.refresh();
        self.shelf.schedule_save();
        self.effects.push(Effect::Top);
    }

    /// Applies a transition. Returns its inverse, and whether the run could not reach the same time again. `None` if it
    /// cannot be applied: the run had too many branches to be saved, or another version of Slotlab saved it.
    fn apply_transition(&mut self, way: Transition) -> Option<(Transition, bool)> {
        let open = self.shelf.open();
        Some(match way {
            Transition::Without(mark) => {
                let run = self.run.as_mut().filter(|run| run.instance_id() == mark.life())?;
                let (life, to) = (run.instance_id(), run.timeline().current_branch());
                let arrived = run.undo_since(&mark);
                (Transition::Lane { life, to, aside: true }, !arrived)
            }
            Transition::Lane { life, to, aside } => {
                let run = self.run.as_mut().filter(|run| run.instance_id() == life)?;
                let here = run.timeline().current_branch();
                if !aside && !run.undone_branches.contains(&to) {
                    run.switch(to);
                    return Some((Transition::Lane { life, to: here, aside }, false));
                }
                let (arrived, aside) = run.switch_at_current_time(to, aside);
                (Transition::Lane { life, to: here, aside }, !arrived)
            }
            Transition::Spot(spot) => {
                self.go_back_to(spot);
                (Transition::Spot(open), false)
            }
            Transition::Files(snapshot) => {
                let now = self.bench.snapshot();
                self.bench = self.bench.replaced_by(Workbench::of(*snapshot));
                (Transition::Files(Box::new(now)), false)
            }
            Transition::Name(id, name) => (Transition::Name(id, self.rename_lab(id, name)?), false),
            Transition::Lab { id, lab, open: to } => {
                let before = self.replace_lab(id, lab.map(|lab| *lab), to);
                (Transition::Lab { id, lab: before.map(Box::new), open }, false)
            }
        })
    }

    /// Makes this lab's undo history the current one.
    pub(crate) fn switch_undo_history(&mut self, lab: LabId) {
        let saved = self.shelf.get(lab).map_or("", |lab| &lab.past);
        if self.histories.switch(&mut self.past, lab, saved) {
            self.deferred_message = None;
        }
    }

    /// Records a switch from the lab `before` as an undo step, unless the opened lab has steps of its own. In that case
    /// the browser's Back and the list of labs lead back.
    pub(super) fn came_from(&mut self, before: RunRef) {
        if !self.past.has_work() {
            self.past.done.clear();
            self.past.page.done.clear();
            self.record_undo_step(UserAction::Opened, Transition::Spot(before));
        }
    }

    /// Returns to a run that was open before. A lab that is gone was unused, so a fresh one opens instead.
    fn go_back_to(&mut self, spot: RunRef) {
        match self.shelf.get(spot.lab) {
            Some(_) => self.go_to(spot),
            None => _ = self.begin_built_in_lab(&LABS[0]),
        }
    }

    /// Replays up to `events` events of the branches that are not restored yet, then retries the deferred message.
    pub(super) fn catch_up(&mut self, events: u64) {
        if let Some(run) = &mut self.run {
            run.catch_up(events);
        }
        if let Some(msg) = self.deferred_message.take() {
            self.update(msg);
        }
    }

    /// Defers a message that leads to a branch that is not restored yet. Returns whether it was deferred.
    pub(super) fn must_wait(&mut self, msg: &Message) -> bool {
        let branch = match msg {
            Message::Playback(PlaybackMessage::Lane(branch)) => Some(*branch),
            Message::Undo(UndoMessage::Undo | UndoMessage::UndoAction) => {
                self.past.undo_transition().and_then(Transition::branch_id)
            }
            Message::Undo(UndoMessage::Redo) => {
                self.past.redo_transition().and_then(Transition::branch_id)
            }
            _ => return false,
        };
        let waits = self.run.as_mut().is_some_and(|run| run.request_branch(branch));
        if waits {
            self.deferred_message = Some(msg.clone());
        }
        waits
    }
}
