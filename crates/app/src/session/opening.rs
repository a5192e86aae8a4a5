//! Opens a lab, one of its runs or a shared recording, and saves the lab that was open before.
//!
//! A run that is not in memory is replayed over several frames. The previous run stays on the page meanwhile, and
//! remains if the replay fails. A reopened run is paused.

use crate::labs::editor::Editor;
use crate::labs::incoming_files;
use crate::labs::opening::{Opening, OpeningReplay, RecordingOrigin};
use crate::labs::sharing::shared_run::SharedRun;
use crate::labs::storage::lab_format::Lab;
use crate::labs::store::ParkedRun;
use crate::labs::undo::history::Transition;
use crate::labs::undo::user_action::UserAction;
use crate::simulation::console::queue::CommandQueue;
use crate::simulation::console::shell::direct::is_plain_up;
use crate::simulation::narration::current_story::NarrationState;
use crate::simulation::playback::zoom::TimelineZoom;
use crate::simulation::run::branch_switch::RunMark;
use crate::simulation::run::hosts::guess_matters;
use crate::simulation::run::{Run, action_impact, replay};
use crate::simulation::server_version;
use crate::{Notice, Session};
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::labs::{BuiltInLab, LABS};
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{Files, hosts, labs, print};
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Config, Spec};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::lab::EMPTY_LAB;
use slotlab_ui_protocol::page::{ConsoleTab, Panel, Topic};

use slotlab_engine::timeline::{Recording, RecordingContext};
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lab_store::RunRef;

/// The maximum number of pieces of a run that are replayed before the page is first drawn.
const MAX_INITIAL_PIECES: usize = 120;

/// The note that a run is being replayed. `www/broken.js` removes it whenever the page is left in an orderly way, so only
/// a tab that has crashed finds it at its next start.
pub(super) const REPLAYING_KEY: &str = "replaying";

impl Session {
    /// Builds the cluster that the files describe and starts it as a new run, saving the previous run. Without files,
    /// it restarts the open run.
    pub(super) fn boot(&mut self) {
        super::replay::close(self);
        let (spec, warnings) = match self.editor.spec() {
            Some(spec) => (Some(spec.clone()), print::warnings(self.editor.parsed(), &spec)),
            None if self.editor.is_blank() => (self.own_spec(), Vec::new()),
            None => (None, Vec::new()),
        };
        let Some(spec) = spec else {
            (self.controls.menu, self.notice) = (None, Some(Notice::NothingToRun));
            return;
        };
        if self.run.as_ref().is_none_or(|run| !guess_matters(run.initial_spec())) {
            self.make_hosts_explicit();
        }
        let run_ref = self.labs.next_run();
        let previous_run = self.leave_run();
        self.enter_run(run_ref, Run::new(&spec, self.seed, warnings));
        self.playback.play();
        if let Some(previous_run) = previous_run {
            self.record_undo_step(UserAction::Booted, Transition::OpenRun(previous_run));
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, run_ref.lab.0));
    }

    /// Writes an empty host list into a new lab, so that hosts are not guessed as they are for older labs.
    pub(super) fn make_hosts_explicit(&mut self) {
        let files = self.editor.files();
        let is_guessed =
            hosts::read(files).is_none() && self.editor.parsed().spec.iter().any(guess_matters);
        if let Some(text) = is_guessed.then(|| hosts::write(files, &[])).flatten() {
            self.editor.edit(LAB_FILE, text);
        }
    }

    fn own_spec(&self) -> Option<Spec> {
        self.run.as_ref().map(|run| run.world().spec().clone())
    }

    /// Opens a copy of the built-in lab `name` as a new lab.
    pub(super) fn open_lab(&mut self, name: &str) {
        if name == EMPTY_LAB {
            return self.open_empty_lab();
        }
        let Some(project) = labs::find(name) else { return };
        self.effects.push(Effect::Focus("stage"));
        let before = self.begin_built_in_lab(project);
        self.record_lab_opened(before);
    }

    /// A lab without files or servers, for following a tutorial from its first step.
    fn open_empty_lab(&mut self) {
        let before = self.begin_empty(ServerChoice::Image);
        self.navigation.open(Topic::Failover);
        if self.page.has_room_beside() {
            self.page.show(Panel::Files, true);
        }
        self.effects.push(Effect::Focus("cli"));
        self.record_lab_opened(before);
    }

    /// Opens a lab without files or servers. Returns the one that was open.
    pub(super) fn begin_empty(&mut self, server: ServerChoice) -> Option<RunRef> {
        let before = self.leave_run();
        // Without this field, `docker run` and `redis-server` ignore a fixed version.
        let lab = if server == ServerChoice::Image { "{}" } else { r#"{"all-servers":true}"# };
        self.new_lab(server_choice::write(&Files::new().with(LAB_FILE, lab), server));
        self.ensure_run();
        before
    }

    /// Gives the console a run without containers, if there is none.
    pub(super) fn ensure_run(&mut self) {
        if self.run.is_none() && self.opening.is_none() {
            let lab = &self.editor.parsed().lab;
            let spec = Spec {
                project: lab.project.clone(),
                ..Spec::loopback(lab.start_time(), &Config::default(), &[])
            };
            self.enter_run(self.labs.open(), Run::new(&spec, self.seed, Vec::new()));
            self.simulation.awaits_first_action = true;
        }
    }

    /// Runs the queued console commands that are ready. Returns the mark to which undo reverts them.
    pub(super) fn run_queue(&mut self, mut mark: Option<RunMark>) -> Option<RunMark> {
        while let Some(command) = self.console_handler().next_command() {
            if !self.needs_new_run(&command.text) {
                mark = mark.or_else(|| self.run.as_ref().map(Run::mark));
                self.console_handler().run_command(command);
                continue;
            }
            let queue = std::mem::take(&mut self.console.queue);
            self.boot();
            // The new run starts its containers itself; the line only shows their progress.
            self.context().act(Action::Shell { at: Place::Host, line: command.text });
            (self.console.queue, mark) = (queue, None);
        }
        mark
    }

    /// Whether `line` is the `docker compose up` that begins the user's work. It then needs a new run, so that a
    /// cluster started by the page or from other files is not in its way.
    fn needs_new_run(&self, line: &str) -> bool {
        let (Some(run), Some(spec)) = (&self.run, &self.editor.parsed().spec) else { return false };
        let is_own_lab = self.lessons.active.is_none() && self.embed.article.is_none();
        let did_something = |(_, action): &(_, Action)| {
            action_impact::changes(action)
                || matches!(action, Action::Shell { line, .. } if is_plain_up(line))
        };
        let containers = &run.world().spec().containers;
        let is_other_project = !containers.is_empty()
            && containers.iter().all(|old| spec.containers.iter().all(|new| new.name != old.name));
        let is_replaced = is_other_project && run.world().spec_revision() == 0;
        is_plain_up(line)
            && is_own_lab
            && (is_replaced || !run.timeline().applied_actions().iter().any(did_something))
    }

    /// Opens imported files as a new lab and boots it.
    pub(super) fn open_files(&mut self, files: Files) {
        let files =
            incoming_files::with_loose_files(files, &std::mem::take(&mut self.import.loose_files));
        let before = self.leave_run();
        self.new_lab(server_version::for_new_project(files));
        self.boot();
        self.record_lab_opened(before);
    }

    /// Opens a built-in lab with its cluster formed and playback waiting. Returns the run that was open.
    pub(crate) fn begin_built_in_lab(&mut self, project: &BuiltInLab) -> Option<RunRef> {
        let before = self.leave_run();
        self.new_lab(project.files_in(self.page.lang));
        self.start_formed_cluster(self.labs.open());
        before
    }

    /// Creates a lab with these files in the lab store and makes it the open one.
    pub(crate) fn new_lab(&mut self, files: Files) {
        let built_in_name = labs::find_unmodified(&files)
            .map(|built_in_name| built_in_name.name.to_owned())
            .unwrap_or_default();
        let mut lab = Lab { built_in_name, files: files.clone(), ..Lab::default() };
        let id = self.labs.allocate_id();
        lab.name_ordinal = self.labs.name_ordinal(id, &lab);
        self.labs.put(id, Some(lab));
        self.labs.open_run = RunRef { lab: id, run: 0 };
        self.switch_undo_history(id);
        self.editor = self.editor.replaced_by(Editor::new(files));
    }

    /// Starts the cluster that the files describe, at the moment when it has formed.
    pub(super) fn start_formed_cluster(&mut self, run_ref: RunRef) {
        self.labs.open_run = run_ref;
        let Some(spec) = self.editor.spec() else {
            self.notice = Some(Notice::NothingToRun);
            return;
        };
        let warnings = print::warnings(self.editor.parsed(), &spec);
        self.enter_run(run_ref, Run::formed(&spec, self.seed, warnings));
        self.simulation.awaits_first_action = true;
    }

    /// Records that another lab was opened, so that undo and the browser's Back return to the previous one.
    fn record_lab_opened(&mut self, before: Option<RunRef>) {
        self.leave_builder();
        if let Some(before) = before {
            self.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(before));
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, self.labs.open().lab.0));
    }

    /// Leaves the builder, whose preview would hide the lab that was just opened.
    pub(super) fn leave_builder(&mut self) {
        if self.navigation.topic == Topic::Build {
            self.navigation.open(Topic::Failover);
        }
    }

    /// Saves the open run and keeps it in memory for a quick return. Returns its place in the lab store.
    pub(crate) fn leave_run(&mut self) -> Option<RunRef> {
        super::replay::close(self);
        self.lesson_handler().save_attempt();
        self.update_lab_store();
        let run_ref = self.labs.open();
        self.persist_lab(run_ref.lab);
        let run = self.run.take()?;
        self.labs.save_snapshot(run_ref.lab, &mut self.effects);
        let (editor, shared_run, console_node) =
            (self.editor.clone(), self.sharing.shared_run.take(), self.console.node.take());
        self.labs.park_run(ParkedRun { run_ref, editor, run, shared_run, console_node });
        Some(run_ref)
    }

    /// Makes `run` the open run, with playback paused.
    pub(crate) fn enter_run(&mut self, target: RunRef, mut run: Run) {
        run.assign_instance_id(|| self.labs.allocate_id().0);
        run.declare_hosts(self.editor.files());
        self.simulation.application.is_open &=
            self.labs.parked_runs.last().is_some_and(|it| it.run_ref.lab == target.lab);
        self.labs.open_run = target;
        self.labs.is_list_open = false;
        (self.sharing.shared_run, self.simulation.replays) = (None, Default::default());
        self.reset_for_run();
        self.run = Some(run);
        self.labs.schedule_save();
    }

    /// Clears the state that refers to the previous run.
    pub(super) fn reset_for_run(&mut self) {
        (self.simulation.why_question, self.navigation.event) = (None, None);
        self.controls_handler().reset_controls();
        (self.notice, self.console.node, self.console.queue) =
            (None, None, CommandQueue::default());
        (
            self.simulation.awaits_first_action,
            self.page.log_container,
            self.console.cleared_until,
        ) = (false, None, None);
        (self.simulation.narration, self.simulation.zoom) =
            (NarrationState::default(), TimelineZoom::default());
        self.console.tips = Default::default();
        self.playback.reset();
    }

    /// Opens a saved run as it was left: from memory if it is still there, otherwise by replaying it.
    pub(crate) fn go_to(&mut self, run_ref: RunRef) {
        if self.labs.get(run_ref.lab).is_none() {
            return;
        }
        self.switch_undo_history(run_ref.lab);
        if let Some(parked) = self.labs.take_parked_run(run_ref) {
            let ParkedRun { run_ref, editor, run, shared_run, console_node } = parked;
            self.leave_run();
            self.editor = self.editor.replaced_by(editor);
            self.enter_run(run_ref, run);
            (self.sharing.shared_run, self.console.node) = (shared_run, console_node);
            self.playback_handler().restore_narration();
            return;
        }
        let Some(lab) = self.labs.get(run_ref.lab) else { return };
        let saved_run = lab.runs.iter().find(|run| run.number == run_ref.run).or(lab.runs.last());
        let Some(saved_run) = saved_run else {
            let files = lab.files.clone();
            self.leave_run();
            self.editor = self.editor.replaced_by(Editor::new(files));
            return self.start_formed_cluster(run_ref);
        };
        let (run_ref, saved_run) =
            (RunRef { run: saved_run.number, ..run_ref }, Box::new(saved_run.clone()));
        self.opening = Some(match Recording::read(&saved_run.link) {
            Ok(recording) => {
                Opening::replaying(recording, RecordingOrigin::Saved { run_ref, saved_run })
            }
            Err(error) => Opening::Failed(error),
        });
    }

    /// Cancels the opening of a recording, or dismisses its error.
    pub(super) fn close_opening(&mut self) {
        self.opening = None;
        self.effects.push(Effect::SetTabValue { key: REPLAYING_KEY.into(), value: None });
        self.switch_undo_history(self.labs.open().lab);
        if self.run.is_none() {
            self.begin_built_in_lab(&LABS[0]);
        }
        self.effects.push(Effect::UpdateHistory(HistoryUpdate::Replace, self.labs.open().lab.0));
    }

    /// Replays the next piece of the recording that is being opened.
    pub(super) fn advance_opening(&mut self, elapsed: u64) {
        let Some(Opening::Replaying(replaying)) = &mut self.opening else { return };
        replaying.elapsed_us += elapsed;
        match replaying.replay.play() {
            Ok(None) => {}
            Ok(Some(run)) => {
                if let Some(Opening::Replaying(replaying)) = self.opening.take() {
                    self.finish_opening(*run, *replaying);
                }
            }
            Err(error) => self.opening = Some(Opening::Failed(error)),
        }
    }

    /// Replays the run that is being opened without waiting for frames, so that a short one is ready at once.
    pub(crate) fn replay_immediately(&mut self) {
        for _ in 0..MAX_INITIAL_PIECES {
            match self.opening {
                Some(_) => self.advance_opening(0),
                None => self.catch_up(replay::EVENTS_PER_BATCH),
            }
        }
        if self.is_opening() {
            // If the page hangs or crashes during the replay, this flag keeps the run from reopening automatically.
            self.effects.push(Effect::SetTabValue {
                key: REPLAYING_KEY.into(),
                value: Some(String::new()),
            });
        }
    }

    /// Replaces the open run with the one whose replay has finished.
    fn finish_opening(&mut self, mut run: Run, replaying: OpeningReplay) {
        self.effects.push(Effect::SetTabValue { key: REPLAYING_KEY.into(), value: None });
        match replaying.origin {
            RecordingOrigin::Pasted(files) => self.open_pasted_lab(files, Some(run)),
            RecordingOrigin::Copy(title) => self.watch_copy(run, title),
            RecordingOrigin::Saved { run_ref, saved_run } => {
                self.leave_run();
                run.restore_branches(&saved_run);
                let files = self.labs.get(run_ref.lab).map(|lab| lab.files.clone());
                self.editor = self.editor.replaced_by(Editor::new(files.unwrap_or_default()));
                self.enter_run(run_ref, run);
                if let Some(run) = &mut self.run {
                    run.seek(run.start().plus_micros(saved_run.at));
                }
                // As on a first visit, the first action starts playback so that its consequences are seen.
                self.simulation.awaits_first_action = saved_run.action_count == 0;
                self.sharing.shared_run = self
                    .sharing
                    .restored_shared_run
                    .take_if(|(restored, _)| *restored == run_ref)
                    .map(|restored| restored.1);
                self.playback_handler().restore_narration();
            }
            RecordingOrigin::Shared { text, setting } => {
                let before = self.leave_run();
                self.new_lab_from_setting(setting.as_deref());
                self.enter_run(self.labs.open(), run);
                self.mark_as_shared(replaying.replay.fingerprint(), before);
                self.playback_handler().restore_narration();
                self.watch_from_start();
                if let Some(before) = before {
                    self.record_undo_step(UserAction::OpenedLab, Transition::OpenRun(before));
                }
                self.effects.push(Effect::UpdateHistory(
                    HistoryUpdate::LinkOpened(text),
                    self.labs.open().lab.0,
                ));
            }
        }
    }

    /// Creates a lab from the files, name and panels that came with a shared run, if any.
    pub(crate) fn new_lab_from_setting(&mut self, context: Option<&RecordingContext>) {
        let built_in = context.and_then(|context| labs::find(&context.built_in_lab));
        let shared_files = || context.map(|context| context.files.clone()).unwrap_or_default();
        let files =
            built_in.map_or_else(shared_files, |built_in| built_in.files_in(self.page.lang));
        self.new_lab(files);
        let Some(context) = context else { return };
        let open = self.labs.open().lab;
        self.labs.rename(open, context.name.clone());
        self.page.show_panels(&context.panels);
        // A visitor keeps their own language. An embed without `lang` has that of its author's run.
        if self.embed.article.is_some() && !self.has_chosen_language && !context.lang.is_empty() {
            self.page.lang = Lang::of_tag(&context.lang);
            self.effects.push(Effect::ApplyTheme);
        }
    }

    /// Marks the open run as shared by another user, and checks that its replay matches the recorded fingerprint.
    fn mark_as_shared(&mut self, recorded: Option<u64>, previous_lab: Option<RunRef>) {
        let last_used_lab = || self.labs.used_labs().into_iter().map(|(id, _)| id).next();
        let previous_lab = previous_lab.map(|run_ref| run_ref.lab).or_else(last_used_lab);
        let Some(run) = &self.run else { return };
        let matches_fingerprint =
            recorded.map(|recorded| recorded == fingerprint(run.world(), &[]));
        self.navigation.needs_update |= matches_fingerprint == Some(false);
        self.sharing.shared_run = Some(SharedRun {
            action_count: run.timeline().applied_actions().len(),
            at: run.world().now(),
            matches_fingerprint,
            previous_lab,
            // An embed needs no banner, because the article around it introduces the lab.
            shows_notice: self.embed.article.is_none(),
            student: None,
        });
        let has_no_typed_lines = run.index().typed().is_empty();
        self.page.console = if has_no_typed_lines { ConsoleTab::Log } else { ConsoleTab::Cli };
        self.update_lab_store();
        if let Some(duplicate) = self.labs.drop_duplicate() {
            self.persist_lab(duplicate);
            let open = self.labs.open().lab;
            let name = self.labs.get(open).map(|lab| lab.name.clone()).unwrap_or_default();
            self.labs.rename(open, name);
        }
    }
}
