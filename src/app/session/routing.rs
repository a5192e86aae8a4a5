//! Sends each message to the feature that handles it.

use super::{
    bar, card, diagnosis, failures, figure, history, keys, navigation, nodes, pins, replay, teacher,
};
use crate::app::Session;
use crate::app::controls::handler::ControlsRequest;
use crate::app::effects::Effect;
use crate::app::labs::editor::FileChange;
use crate::app::labs::opening::Opening;
use crate::app::learning::flow::{challenges, controls, design, input as lesson_input};
use crate::app::learning::flow::{course_steps, feedback, screen};
use crate::app::simulation::client_side;
use crate::app::simulation::console::input;
use crate::app::simulation::console::queue::CommandQueue;
use crate::app::simulation::explanation;
use crate::app::simulation::run::pending_branches;
use crate::protocol::msg::Msg;
use crate::protocol::msg::builder::{BuildMsg, CreateStepsMsg};
use crate::protocol::msg::hashing::HashMsg;
use crate::protocol::msg::message::Message;
use crate::protocol::msg::partition::PartitionMsg;
use crate::protocol::msg::why::Question;
use crate::protocol::page::{Dialog, Panel, StageKind, Topic};
use crate::protocol::view::navigation::SideTab;

impl Session {
    /// Applies a message to the session.
    pub fn update(&mut self, msg: Msg) {
        self.dispatch(msg.into());
    }

    /// Handles a message, and records it for Undo and the browser's history.
    pub(crate) fn dispatch(&mut self, msg: Message) {
        if !super::screen::leaves_hosted_work(self, &msg) {
            history::record(self, msg, Session::handle);
        }
    }

    fn handle(&mut self, msg: Message) {
        replay::before(self, &msg);
        controls::before(self, &msg);
        let (before, is_frame) =
            (self.mark(&msg), matches!(msg, Message::Basic(Msg::Frame { .. })));
        // A refusal concerns the previous press, so a new press dismisses it.
        self.notice.take_if(|it| before.is_some() && it.is_refusal());
        let seeks = matches!(msg, Message::Basic(Msg::Seek(_)));
        let moves_client = matches!(msg, Message::Basic(Msg::ClientBehind(_)));
        let (panels, files) = (self.side_panels(), self.bench.revision());
        failures::close_list_on_menu(self, &msg);
        card::before(self, &msg);
        let had_files = self.page.open.files;
        self.route(msg);
        // On a phone the files and the console share the same space.
        self.page.open.console &= had_files || !self.page.open.files || !self.page.is_tight();
        keys::follow_client_side(self, before.as_ref(), moves_client);
        let before = self.run_queue(before);
        self.follow_shell_edits();
        self.follow_changes(&panels, files);
        self.console().enforce_limits(seeks);
        self.console().open_panel_for_long_reply();
        replay::after(self);
        let is_same_run = !std::mem::take(&mut self.design.has_replaced_run);
        self.record_run_change(before.filter(|_| is_same_run));
        self.apply_pending_options();
        figure::prepare(self);
        replay::follow_address(self);
        self.follow_what_if();
        nodes::follow(self);
        if let Some(run) = &mut self.run {
            if self.class.ignores_operations() {
                run.ignore_operations();
            }
            self.playback.director.check(run.beats());
        }
        self.sync_lessons();
        controls::follow(self);
        pins::follow(self);
        lesson_input::follow(self);
        challenges::follow(self);
        design::follow(self);
        self.classroom().sync_classroom();
        self.classroom().review_change(is_frame);
        if self.desk.feedback.is_active() {
            feedback::sync(self);
        }
        bar::sync(self);
        if !is_frame {
            diagnosis::sync(self);
        }
        self.console().update_fallback_node(is_frame);
        self.console().find_remark();
        self.navigation.sync(
            self.run.as_ref(),
            &self.playback,
            &self.page,
            &self.class,
            self.pins.selected().is_some(),
            self.figure.as_ref(),
        );
        figure::limit_time(self);
    }

    /// A panel that has just opened comes to the front, and edited hosts apply without a restart.
    fn follow_changes(&mut self, panels: &[SideTab], files: u64) {
        let opened = self.side_panels().into_iter().rfind(|panel| !panels.contains(panel));
        self.navigation.front = opened.unwrap_or(self.navigation.front);
        if files != self.bench.revision() && self.can_edit_hosts() {
            self.run.iter_mut().for_each(|run| run.declare_hosts(self.bench.files()));
        }
    }

    pub(crate) fn route(&mut self, msg: Message) {
        if self.must_wait(&msg) {
            return;
        }
        match msg {
            Message::Basic(msg) => self.route_basic(msg),
            Message::Navigate(msg) => navigation::update(self, msg),
            Message::UndoAction => history::undo_action(self),
            Message::CopyConf => self.copy_conf(),
            Message::Bar(msg) => bar::update(self, msg),
            Message::Card(msg) => card::update(self, msg),
            Message::ToggleEmbedTab(tab) => {
                self.omitted_embed_tabs = self.omitted_embed_tabs.toggled(tab)
            }
            Message::EmbedForm(msg) => self.on_embed_form(msg),
            Message::Figure(msg) => figure::update(self, msg),
            Message::Keys(msg) => keys::update(self, msg),
            Message::Pins(msg) => pins::update(self, msg),
            Message::Nodes(msg) => nodes::update(self, msg),
            Message::Failures(msg) => failures::update(self, msg),
            Message::Diagnosis(msg) => diagnosis::update(self, msg),
            Message::LessonControls(msg) => controls::update(self, msg),
            Message::LessonInput(msg) => lesson_input::update(self, msg),
            Message::Challenges(msg) => challenges::update(self, msg),
            Message::Design(msg) => _ = design::update(self, msg),
            Message::Application(msg) => replay::on_application(self, msg),
            Message::Replay(msg) => replay::on_replay(self, msg),
            Message::Lesson(msg) => screen::update(self, msg),
            Message::Answer(question, text) => self.lessons().submit_answer(question, &text),
            Message::DraftAnswer(question, text) => self.lessons().save_draft(question, &text),
            Message::Course(msg) => course_steps::on_course(self, msg),
            Message::TeacherTab(msg) => self.classroom().open_tab(msg),
            Message::AcceptWork(msg) => self.classroom().accept_work(&msg),
            Message::Presentation(msg) => {
                crate::app::learning::flow::presentation::update(self, msg)
            }
            Message::Classes(msg) => self.classroom().on_classes(msg),
            Message::Submitters(msg) => self.classroom().on_submitters(msg),
            Message::Feedback(msg) => feedback::update(self, msg),
        }
    }

    /// Routes a basic message to its handler.
    #[expect(clippy::too_many_lines, reason = "a table: one line says what a message does")]
    pub(crate) fn route_basic(&mut self, msg: Msg) {
        if let Some(step) = self.drawing.as_ref().and_then(|draft| draft.intercept(&msg)) {
            return self.on_partition(step);
        }
        if nodes::intercept(self, &msg) {
            return;
        }
        // These show the running cluster, which the builder's preview hides.
        if matches!(msg, Msg::Console(_) | Msg::Submit | Msg::Say(_) | Msg::Panel(Panel::Node)) {
            self.leave_builder();
        }
        match msg {
            Msg::Frame { elapsed } => {
                self.advance_frame(elapsed);
                self.advance_migration();
                nodes::advance(self);
            }
            Msg::TogglePlay => {
                self.waits = false;
                self.playback.set_playing(!self.playback.playing);
            }
            Msg::Next
            | Msg::Continue
            | Msg::Pace(_)
            | Msg::Back
            | Msg::Chapter(..)
            | Msg::Event(_)
            | Msg::Watch(_)
            | Msg::Hold(_)
            | Msg::Zoom(_)
            | Msg::Start
            | Msg::Now
            | Msg::Seek(_)
            | Msg::Nudge(_)
            | Msg::Tempo(_)
            | Msg::Faster(_) => self.on_playback_message(msg),
            Msg::Copy(text) => self.effects.push(Effect::Copy(text)),
            Msg::Lane(branch) => self.switch(branch),
            Msg::Boot => self.boot(),
            Msg::Server(name) => self.choose_server(&name),
            Msg::Files(FileChange::Take(files)) if self.page.dialog == Some(Dialog::Desk) => {
                self.upload_to_classroom(&files);
            }
            Msg::Files(change) => self.change(change),
            Msg::Shelf(ask) => self.on_lab_store_message(ask),
            Msg::Leave => self.save_open_lab(),
            Msg::Window => self.open_in_new_window(),
            Msg::Elsewhere { key, value } => {
                self.on_external_storage_change(&key, value.as_deref())
            }
            Msg::Storage(msg) => self.on_storage(msg),
            Msg::NotKept { wish: effect, full } => self.on_save_failed(&effect, full),
            Msg::OpenFile(file) => self.bench.open(&file),
            Msg::ShowRemark { file, line } => self.bench.show(&file, line),
            Msg::Edit { file, text } => self.write(&file, text),
            Msg::OpenLab(name) => self.open_lab(&name),
            Msg::Open(text) => self.open_recording(&text),
            Msg::Paste(text) => teacher::paste(self, text),
            Msg::PasteInPrompt { text, before } => self.paste_in_prompt(&text, before),
            Msg::Cluster(step) => self.paste_cluster(step),
            Msg::Fail(error) => self.opening = Some(Opening::Failed(error)),
            Msg::CloseOpening => self.close_opening(),
            Msg::Dialog(dialog) => self.show_dialog(dialog),
            Msg::Embed(pick) => self.choose_for_embed(pick),
            // Nothing to do here: a separate session renders the animation (`app::view::animation`).
            Msg::Shoot { .. } => {}
            Msg::Save => self.save(),
            Msg::Export => self.export(),
            Msg::Transcript => self.effects.push(Effect::Transcript),
            Msg::Undo => self.undo_step(),
            Msg::Redo => history::redo(self),
            Msg::Act(action) => {
                self.context().act(action);
            }
            Msg::Application(on) => {
                let front = self.foreground();
                self.controls().run_application(on, front);
            }
            Msg::AddServer | Msg::LoseDisk(_) | Msg::Keys(_) => {
                let request = self.controls().control(msg);
                self.on_controls(request);
            }
            Msg::MoveSlots { first, last, to } => nodes::move_slots(self, first, last, to),
            Msg::Slots(step) => {
                if let Some(migration) = self.controls().handle_slots(step) {
                    self.route_basic(migration);
                }
            }
            Msg::Isolate(ix) => self.controls().isolate(ix),
            Msg::Select(ix) => self.selected = Some(ix),
            Msg::Enter(ix) => self.route_basic(Msg::Pick(ix)),
            Msg::EnterShard(ix) => self.route_basic(Msg::Unfold(Some(ix))),
            Msg::Pick(ix) if self.page.open.has(Panel::Node) => {
                self.navigation.front = SideTab::Node;
                self.controls().open_menu(ix);
            }
            Msg::Pick(ix) => self.controls().open_menu(ix),
            Msg::Unfold(shard) => {
                (self.unfolded, self.selected) = (shard, shard.or(self.selected));
            }
            Msg::Deselect => self.selected = None,
            Msg::Menu(ix) => self.controls().open_menu(ix),
            Msg::CloseMenu => self.controls().close_menu(),
            Msg::OpenTerminal(ix) => {
                self.controls().close_menu();
                self.console().talk_to(ix);
            }
            Msg::Prompt => self.effects.push(Effect::Focus("cli")),
            Msg::Nodes => self.effects.push(Effect::Nodes),
            Msg::Partition(step) => self.on_partition(step),
            Msg::ClientBehind(is_behind) => self.move_client(is_behind),
            Msg::Drain(node) => nodes::drain(self, node),
            Msg::Input(line) => self.typing.set(line),
            Msg::Submit => {
                self.ensure_run();
                self.console().submit();
            }
            Msg::Steps(shown) => {
                let is_first_tour = self.lab_tour().is_none() && self.article.is_none();
                self.steps.show(shown, is_first_tour, &mut self.effects);
                self.navigation.open(Topic::Failover);
            }
            Msg::Topic(topic) => self.navigation.open(topic),
            Msg::Navigate(_) => self.route(msg.into()),
            Msg::Build(msg) => self.on_build(msg),
            Msg::WhatIf(msg) => self.on_what_if(msg),
            Msg::Host(msg) => self.on_host(msg),
            Msg::Why(question) => self.ask_why(question),
            Msg::Hash(msg) => self.on_hash(msg),
            Msg::Class(step) => self.on_lesson_message(step),
            Msg::Desk(step) => self.update_classroom(step),
            Msg::Drill(step) => self.practise(step),
            Msg::Author(draw) => self.update_exercise_draft(draw),
            Msg::Say(line) => self.console().run_line(&line),
            Msg::Press(press) => self.console().press(press),
            Msg::WatchBoot => self.console().watch_boot(),
            Msg::Follow(follow) => {
                (self.asked, self.follow) = (self.asked(), follow);
            }
            Msg::Dismiss => self.dismiss_warnings(),
            Msg::Uploads(uploads) => self.take_uploads(uploads),
            Msg::Greeted => self.guest.iter_mut().for_each(|guest| guest.greets = false),
            Msg::Lang(lang) => {
                self.has_chosen_language = true;
                self.page.lang = lang;
                self.bench.translate(lang);
                self.effects.persist("lang", lang.tag());
                self.effects.push(Effect::Dress);
            }
            Msg::Theme(theme) => {
                self.page.theme = theme;
                self.effects.persist("theme", theme.name());
                self.effects.push(Effect::Dress);
            }
            Msg::Panel(Panel::Node) | Msg::Show(Panel::Node)
                if self.is_behind_tab(SideTab::Node) =>
            {
                self.navigation.front = SideTab::Node;
            }
            Msg::Panel(Panel::Console) => self.console().toggle_panel(),
            Msg::ConsoleHeight(height) => {
                self.page.resize_console(height);
                self.effects.persist(input::HEIGHT, format!("{:.0}", self.page.console_height));
            }
            Msg::Console(tab) => self.console().show_tab(tab),
            Msg::LogsOf(_)
            | Msg::Inspector(_)
            | Msg::Panel(_)
            | Msg::Show(_)
            | Msg::LedgerWords(_)
            | Msg::LedgerState(_)
            | Msg::Explain(_)
            | Msg::CloseTerm(_)
            | Msg::Resized { .. } => self.page.update(msg),
        }
    }

    /// Handles a frame of `elapsed` wall-clock microseconds. While a recording opens, only that advances.
    fn advance_frame(&mut self, elapsed: u64) {
        self.shelf.advance_date(elapsed);
        self.past.expire_toast(self.shelf.date(), self.waits_for_play(), self.page.is_tight());
        if self.opening.is_some() {
            return self.advance_opening(elapsed);
        }
        if self.awaits_keys() {
            return keys::write_awaited(self);
        }
        if self.replays.is_computing() {
            return replay::advance(self);
        }
        self.catch_up(pending_branches::EVENTS_PER_FRAME);
        self.classroom().advance_grading();
        if self.what_if.needs_frames() {
            self.what_if.run_job();
        }
        if self.shelf.is_due() {
            self.save_open_lab();
        }
        self.lessons().add_time_spent(elapsed);
        self.builder.advance(elapsed);
        if self.design.task.is_some() {
            design::advance_frame(self, elapsed);
        }
        let can_wait = self.has_next_button();
        self.playback.hides_chapters = self.shows_application();
        if self.is_held() {
            self.playback.wall += elapsed;
        } else if let Some(percent) = nodes::speed_percent(self) {
            self.playback_handler().steady_frame(elapsed, percent);
        } else {
            self.playback_handler().frame(elapsed, can_wait);
            screen::hurry_command(self, elapsed);
        }
    }

    /// Handles a playback message, such as a seek or a change of speed.
    fn on_playback_message(&mut self, msg: Msg) {
        self.past.on_cursor_moved();
        let now = |session: &Session| session.run.as_ref().map(|run| run.world().now());
        let before = now(self);
        self.playback_handler().handle(msg);
        // After a rewind, the undo toast and the queued commands refer to the future, so drop them.
        if now(self) < before {
            self.past.hide_toast();
            self.queue = CommandQueue::default();
        }
    }

    fn on_controls(&mut self, request: Option<ControlsRequest>) {
        match request {
            Some(ControlsRequest::Type(line)) => self.console().run_line(&line),
            Some(ControlsRequest::Arrived(arrival)) => {
                self.past.arrived(arrival, self.shelf.date())
            }
            None => {}
        }
    }

    pub(super) fn advance_migration(&mut self) {
        let request = self.controls().advance_migration();
        self.on_controls(request);
        if let (Some(moving), Some(run)) = (&mut self.moving, &self.run) {
            moving.record_branch(run);
        }
    }

    fn on_partition(&mut self, step: PartitionMsg) {
        let has_client = self.drawing.as_ref().is_some_and(|draft| draft.has_client);
        let is_made = step == PartitionMsg::Cut;
        if matches!(step, PartitionMsg::Draw | PartitionMsg::Key) {
            // The controls that complete the partition are in the text column.
            self.leave_builder();
            self.navigation.front = SideTab::Text;
        }
        self.controls().partition(step);
        if has_client && is_made && self.drawing.is_none() {
            self.move_client(true);
        }
    }

    fn move_client(&mut self, is_behind: bool) {
        if let Some(draft) = &mut self.drawing {
            draft.has_client = is_behind;
            return;
        }
        let node = client_side::move_client(&mut self.context(), is_behind);
        self.asked = None;
        if let Some(node) = node.filter(|_| !is_behind) {
            // The prompt carries the client's side into links and saved runs.
            self.console().open(node);
        } else if is_behind {
            // The master accepts writes only until its node timeout ends.
            self.waits = false;
            self.playback.pause();
            self.console().await_prompt();
        }
    }

    fn on_hash(&mut self, msg: HashMsg) {
        match msg {
            HashMsg::OpenList(true) => self.navigation.front = SideTab::KeyList,
            HashMsg::Show(_) | HashMsg::OpenList(false) => self.navigation.front = SideTab::Text,
            _ => {}
        }
        (self.navigation.topic, self.navigation.slot) = (Topic::Hash, None);
        let (hashing, mut cx) = self.hashing();
        hashing.update(msg, &mut cx);
    }

    fn on_build(&mut self, msg: BuildMsg) {
        let creates = msg == BuildMsg::Create && self.builder.field_error().is_none();
        // The steps of the lab's own cluster lead back to it, and not to the builder's other layout.
        let returns = msg == BuildMsg::Steps(CreateStepsMsg::Close)
            && self.builder.steps().is_some_and(|it| it.is_of_lab());
        self.navigation.open(Topic::Build);
        if matches!(msg, BuildMsg::Steps(_)) {
            self.navigation.set_view(StageKind::Hosts);
        }
        let (builder, mut cx) = self.builder();
        builder.update(msg, &mut cx);
        if creates {
            self.create_cluster();
        } else if returns {
            self.leave_builder();
            self.page.open.console = std::mem::take(&mut self.card_state.left_console);
        }
    }

    /// Answers "Why?": a line of `--cluster create` output opens its step, and anything else opens a dialog.
    fn ask_why(&mut self, question: Option<Question>) {
        match question {
            Some(Question::Line(line, at))
                if explanation::is_of_create(self.run.as_ref(), &line, at) =>
            {
                self.card_state.left_console = std::mem::take(&mut self.page.open.console);
                self.on_build(BuildMsg::Steps(CreateStepsMsg::OfLab(line)));
            }
            question => self.question = question,
        }
    }

    /// Dismisses the notice and the warnings that are shown with it.
    fn dismiss_warnings(&mut self) {
        self.warnings.hides_unsaved |= self.warns_unsaved();
        (self.notice, self.warnings.skipped) = (None, None);
    }
}
