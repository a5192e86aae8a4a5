//! Sends each message to the feature that handles it.

use super::{
    bar, card, diagnosis, failures, figure, history, keys, navigation, nodes, pins, replay,
};
use crate::Session;
use crate::learning::flow::{challenges, controls, design, input as lesson_input};
use crate::learning::flow::{course_steps, feedback, screen};
use crate::simulation::explanation;
use crate::simulation::run::pending_branches;
use slotlab_ui_protocol::messages::builder::{BuildMessage, CreateStepsMessage};
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::messages::why::Question;
use slotlab_ui_protocol::messages::{Message, UndoMessage};
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::navigation::SideTab;

impl Session {
    /// Passes a message to its feature.
    #[expect(clippy::too_many_lines, reason = "a table: one line for each feature")]
    pub(crate) fn route(&mut self, msg: Message) {
        if self.defer_if_pending(&msg) || self.intercept(&msg) {
            return;
        }
        match msg {
            Message::Frame { elapsed } => {
                self.advance_frame(elapsed);
                self.advance_migration();
                nodes::advance(self);
            }
            Message::Playback(msg) => self.on_playback(msg),
            Message::Undo(UndoMessage::Undo) => self.undo_step(),
            Message::Undo(UndoMessage::Redo) => history::redo(self),
            Message::Undo(UndoMessage::UndoAction) => history::undo_action(self),
            Message::Project(msg) => self.on_project(msg),
            Message::Browser(msg) => self.on_browser(msg),
            Message::Share(msg) => self.on_share(msg),
            Message::Operation(msg) => self.on_operation(msg),
            Message::Selection(msg) => self.on_selection(msg),
            Message::Console(msg) => self.on_console(msg),
            Message::Page(msg) => self.on_page(msg),
            Message::LabStore(msg) => self.on_lab_store_message(msg),
            Message::Storage(msg) => self.on_storage(msg),
            Message::Act(action) => _ = self.context().act(action),
            Message::Slots(step) => {
                if let Some(migration) = self.controls_handler().handle_slots(step) {
                    self.on_operation(migration);
                }
            }
            Message::Partition(step) => self.on_partition(step),
            Message::Topic(topic) => self.navigation.open(topic),
            Message::Navigate(msg) => navigation::update(self, msg),
            Message::Hash(msg) => self.on_hash(msg),
            Message::Build(msg) => self.on_build(msg),
            Message::WhatIf(msg) => self.on_what_if(msg),
            Message::Host(msg) => self.on_host(msg),
            Message::Why(question) => self.ask_why(question),
            Message::Lessons(msg) => self.on_lesson_message(msg),
            Message::Classroom(msg) => self.update_classroom(msg),
            Message::Drill(msg) => self.on_practice(msg),
            Message::Author(msg) => self.update_exercise_draft(msg),
            Message::Bar(msg) => bar::update(self, msg),
            Message::Card(msg) => card::update(self, msg),
            Message::Figure(msg) => figure::update(self, msg),
            Message::Keys(msg) => keys::update(self, msg),
            Message::Pins(msg) => pins::update(self, msg),
            Message::Nodes(msg) => nodes::update(self, msg),
            Message::Failures(msg) => failures::update(self, msg),
            Message::Diagnosis(msg) => diagnosis::update(self, msg),
            Message::LessonControls(msg) => controls::update(self, msg),
            Message::LessonInput(msg) => lesson_input::update(self, msg),
            Message::Challenges(msg) => challenges::update(self, msg),
            Message::Design(msg) => design::update(self, msg),
            Message::Application(msg) => replay::on_application(self, msg),
            Message::Replay(msg) => replay::on_replay(self, msg),
            Message::LessonScreen(msg) => screen::update(self, msg),
            Message::Answer(question, text) => self.lesson_handler().submit_answer(question, &text),
            Message::DraftAnswer(question, text) => {
                self.lesson_handler().save_draft(question, &text)
            }
            Message::Course(msg) => course_steps::on_course(self, msg),
            Message::TeacherTab(msg) => self.classroom_handler().open_tab(msg),
            Message::AcceptWork(msg) => self.classroom_handler().accept_work(&msg),
            Message::Presentation(msg) => crate::learning::flow::presentation::update(self, msg),
            Message::Classes(msg) => self.classroom_handler().on_classes(msg),
            Message::Submitters(msg) => self.classroom_handler().on_submitters(msg),
            Message::Feedback(msg) => feedback::update(self, msg),
        }
    }

    /// While a partition is drawn or a replica is held, a press on the ring continues that. Returns whether it did.
    fn intercept(&mut self, msg: &Message) -> bool {
        if let Some(step) =
            self.controls.partition_draft.as_ref().and_then(|draft| draft.intercept(msg))
        {
            self.on_partition(step);
            return true;
        }
        nodes::intercept(self, msg)
    }

    /// Handles a frame of `elapsed` wall-clock microseconds. While a recording opens, only that advances.
    fn advance_frame(&mut self, elapsed: u64) {
        self.labs.advance_date(elapsed);
        self.undo.history.expire_toast(
            self.labs.date(),
            self.waits_for_play(),
            self.page.is_narrow(),
        );
        if self.opening.is_some() {
            return self.advance_opening(elapsed);
        }
        if self.awaits_keys() {
            return keys::write_awaited(self);
        }
        if self.simulation.replays.is_computing() {
            return replay::advance(self);
        }
        self.catch_up(pending_branches::EVENTS_PER_FRAME);
        self.classroom_handler().advance_grading();
        if self.tools.what_if.needs_frames() {
            self.tools.what_if.run_job();
        }
        if self.labs.take_due_save() {
            self.save_open_lab();
        }
        self.lesson_handler().add_time_spent(elapsed);
        self.tools.builder.advance(elapsed);
        if self.learning.design.task.is_some() {
            design::advance_frame(self, elapsed);
        }
        let can_wait = self.has_next_button();
        self.playback.hides_chapters = self.shows_application();
        if self.is_suspended() {
            self.playback.wall_us += elapsed;
        } else if let Some(percent) = nodes::speed_percent(self) {
            self.playback_handler().steady_frame(elapsed, percent);
        } else {
            self.playback_handler().frame(elapsed, can_wait);
            screen::advance_for_command(self, elapsed);
        }
    }

    fn on_hash(&mut self, msg: HashMessage) {
        match msg {
            HashMessage::OpenList(true) => self.navigation.front_tab = SideTab::KeyList,
            HashMessage::Show(_) | HashMessage::OpenList(false) => {
                self.navigation.front_tab = SideTab::Text
            }
            _ => {}
        }
        (self.navigation.topic, self.navigation.slot) = (Topic::Hash, None);
        let (hashing, mut cx) = self.hashing();
        hashing.update(msg, &mut cx);
    }

    fn on_build(&mut self, msg: BuildMessage) {
        let creates_cluster =
            msg == BuildMessage::Create && self.tools.builder.field_error().is_none();
        // The steps of the lab's own cluster lead back to it, and not to the builder's other layout.
        let returns_to_lab = msg == BuildMessage::Steps(CreateStepsMessage::Close)
            && self.tools.builder.steps().is_some_and(|it| it.is_of_lab());
        self.navigation.open(Topic::Build);
        if matches!(msg, BuildMessage::Steps(_)) {
            self.navigation.set_view(StageKind::Hosts);
        }
        let (builder, mut cx) = self.builder();
        builder.update(msg, &mut cx);
        if creates_cluster {
            self.create_cluster();
        } else if returns_to_lab {
            self.leave_builder();
            self.page.open.console = std::mem::take(&mut self.controls.card.left_console);
        }
    }

    /// Answers "Why?": a line of `--cluster create` output opens its step, and anything else opens a dialog.
    fn ask_why(&mut self, question: Option<Question>) {
        match question {
            Some(Question::Line(line, at))
                if explanation::is_of_create(self.run.as_ref(), &line, at) =>
            {
                self.controls.card.left_console = std::mem::take(&mut self.page.open.console);
                self.on_build(BuildMessage::Steps(CreateStepsMessage::OpenForLab(line)));
            }
            question => self.simulation.why_question = question,
        }
    }
}
