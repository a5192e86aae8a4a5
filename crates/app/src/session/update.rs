//! What happens for every message, in four phases: prepare, apply, record and sync.

use super::{bar, card, diagnosis, failures, figure, history, keys, nodes, pins, replay};
use crate::Session;
use crate::learning::flow::{
    challenges, controls, design, feedback, incident, input as lesson_input,
};
use crate::simulation::run::branch_switch::RunMark;
use slotlab_ui_protocol::messages::{Message, OperationMessage, PlaybackMessage};
use slotlab_ui_protocol::view::navigation::SideTab;

/// The state before a message was applied, with which the later phases compare.
struct Before {
    /// The run's position, to which Undo returns. `None` if the message is no user action.
    mark: Option<RunMark>,
    side_panels: Vec<SideTab>,
    files_revision: u64,
    shows_files: bool,
}

impl Session {
    /// Handles a message, and records it for Undo and the browser's history.
    pub fn update(&mut self, msg: impl Into<Message>) {
        let msg = msg.into();
        if !super::screen::leaves_hosted_work(self, &msg) && !incident::reveals_cause(self, &msg) {
            history::record(self, msg, Session::handle);
        }
    }

    fn handle(&mut self, msg: Message) {
        let is_frame = matches!(msg, Message::Frame { .. });
        // First, because the message must act on a run whose pending work is complete, and Undo returns to that run.
        let before = self.prepare_for(&msg);
        // Before recording, because the commands that a message sets off belong to its undo step.
        let mark = self.apply_message(msg, before);
        // Before syncing, because a lesson or an embed may then act on the run, which is not the user's to undo.
        let is_same_run = !std::mem::take(&mut self.learning.design.has_replaced_run);
        self.record_run_change(mark.filter(|_| is_same_run));
        // Last, because every feature reads the run as the message has left it.
        self.sync_features(is_frame);
    }

    /// Completes pending work that the message could act on, and closes what it replaces.
    fn prepare_for(&mut self, msg: &Message) -> Before {
        replay::before_message(self, msg);
        controls::before_message(self, msg);
        let mark = self.mark(msg);
        // A refusal concerns the previous press, so a new press dismisses it.
        self.notice.take_if(|it| mark.is_some() && it.is_refusal());
        let (side_panels, files_revision) = (self.side_panels(), self.editor.revision());
        failures::close_list_on_menu(self, msg);
        card::before_message(self, msg);
        Before { mark, side_panels, files_revision, shows_files: self.page.open.files }
    }

    /// Routes the message, and carries out what follows from it. Returns the position to which Undo reverts all that.
    fn apply_message(&mut self, msg: Message, before: Before) -> Option<RunMark> {
        let is_seek = matches!(msg, Message::Playback(PlaybackMessage::Seek(_)));
        let moves_client = matches!(msg, Message::Operation(OperationMessage::ClientBehind(_)));
        self.route(msg);
        // On a phone the files and the console share the same space.
        self.page.open.console &=
            before.shows_files || !self.page.open.files || !self.page.is_narrow();
        keys::sync_client_side(self, before.mark.as_ref(), moves_client);
        let mark = self.run_queue(before.mark);
        self.sync_shell_edits();
        // A panel that has just opened comes to the front.
        let opened = self.side_panels().into_iter().rfind(|it| !before.side_panels.contains(it));
        self.navigation.front_tab = opened.unwrap_or(self.navigation.front_tab);
        // Edited hosts apply without a restart.
        if before.files_revision != self.editor.revision() && self.can_edit_hosts() {
            self.run.iter_mut().for_each(|run| run.declare_hosts(self.editor.files()));
        }
        self.console_handler().enforce_limits(is_seek);
        self.console_handler().open_panel_for_long_reply();
        replay::after_message(self);
        mark
    }

    /// Brings each feature up to date. Those that can change the run or open a lesson precede those that only read.
    fn sync_features(&mut self, is_frame: bool) {
        // Options that waited for the run to open.
        self.apply_pending_options();
        figure::prepare(self);
        replay::apply_address(self);

        // State that refers to the run.
        self.sync_what_if();
        nodes::sync(self);
        if let Some(run) = &mut self.run {
            if self.lessons.ignores_operations() {
                run.ignore_operations();
            }
            self.playback.auto_speed.resync(run.narration_steps());
        }

        // The lesson, and then what depends on its open part.
        self.sync_lessons();
        incident::sync(self);
        controls::sync(self);
        pins::sync(self);
        lesson_input::sync(self);
        challenges::sync(self);
        design::sync(self);

        // The teacher's side.
        self.classroom_handler().sync_classroom();
        self.classroom_handler().review_change(is_frame);
        self.classroom_handler().save_results();
        if self.classroom.feedback.is_active() {
            feedback::sync(self);
        }

        // What the screen offers, which depends on all of the above.
        bar::sync(self);
        if !is_frame {
            diagnosis::sync(self);
        }
        self.console_handler().update_fallback_node(is_frame);
        self.console_handler().find_tip();
        self.navigation.sync(
            self.run.as_ref(),
            &self.playback,
            &self.page,
            &self.lessons,
            self.controls.pins.selected().is_some(),
            self.embed.figure.as_ref(),
        );
        figure::limit_time(self);
    }
}
