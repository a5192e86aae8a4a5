//! Opens a lab, one of its runs or a shared recording, and saves the lab that was open before.
//!
//! A run that is not in memory is replayed over several frames. The previous run stays on the page meanwhile, and
//! remains if the replay fails. A reopened run is paused.

use crate::effects::{Effect, HistoryUpdate};
use crate::labs::editor::Workbench;
use crate::labs::incoming_files;
use crate::labs::opening::{Opening, Playing, RecordingOrigin};
use crate::labs::sharing::guest::Guest;
use crate::labs::storage::lab_format::Lab;
use crate::labs::store::ParkedRun;
use crate::labs::undo::history::Transition;
use crate::labs::undo::user_action::UserAction;
use crate::simulation::console::queue::CommandQueue;
use crate::simulation::console::shell::direct::is_plain_up;
use crate::simulation::ids::RunRef;
use crate::simulation::narration::current_story::NarrationState;
use crate::simulation::playback::zoom::TimelineZoom;
use crate::simulation::run::branch_switch::RunMark;
use crate::simulation::run::hosts::guess_matters;
use crate::simulation::run::{Run, action_impact, replay};
use crate::simulation::server_version;
use crate::tools::what_if::Watching;
use crate::{Notice, Session};
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::labs::{LABS, ReadyLab};
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{Files, hosts, labs, print};
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Config, Spec};
use slotlab_ui_protocol::msg::lab::EMPTY_LAB;
use slotlab_ui_protocol::page::{ConsoleTab, Panel, StageKind, Topic};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, Place};

use slotlab_engine::timeline::{Recording, Setting};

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
        let (spec, warnings) = match self.bench.spec() {
            Some(spec) => (Some(spec.clone()), print::warnings(self.bench.reading(), &spec)),
            None if self.bench.is_blank() => (self.own_spec(), Vec::new()),
            None => (None, Vec::new()),
        };
        let Some(spec) = spec else {
            (self.menu, self.notice) = (None, Some(Notice::NothingToRun));
            return;
        };
        if self.run.as_ref().is_none_or(|run| !guess_matters(run.built())) {
            self.make_hosts_explicit();
        }
        let spot = self.shelf.next_run();
        let before = self.leave_run();
        self.enter_run(spot, Run::new(&spec, self.seed, warnings));
        self.playback.play();
        if let Some(before) = before {
            self.record_undo_step(UserAction::Booted, Transition::Spot(before));
        }
        self.effects.push(Effect::Address(HistoryUpdate::Same, spot.lab.0));
    }

    /// Writes an empty host list into a new lab, so that hosts are not guessed as they are for older labs.
    pub(super) fn make_hosts_explicit(&mut self) {
        let files = self.bench.files();
        let is_guessed =
            hosts::read(files).is_none() && self.bench.reading().spec.iter().any(guess_matters);
        if let Some(text) = is_guessed.then(|| hosts::write(files, &[])).flatten() {
            self.bench.edit(LAB_FILE, text);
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
            let lab = &self.bench.reading().lab;
            let spec = Spec {
                project: lab.project.clone(),
                ..Spec::loopback(lab.starts(), &Config::default(), &[])
            };
            self.enter_run(self.shelf.open(), Run::new(&spec, self.seed, Vec::new()));
            self.waits = true;
        }
    }

    /// Runs the queued console commands that are ready. Returns the mark to which undo reverts them.
    pub(super) fn run_queue(&mut self, mut mark: Option<RunMark>) -> Option<RunMark> {
        while let Some(command) = self.console().next_command() {
            if !self.needs_new_run(&command.text) {
                mark = mark.or_else(|| self.run.as_ref().map(Run::mark));
                self.console().run_command(command);
                continue;
            }
            let queue = std::mem::take(&mut self.queue);
            self.boot();
            // The new run starts its containers itself; the line only shows their progress.
            self.context().act(Action::Shell { at: Place::Host, line: command.text });
            (self.queue, mark) = (queue, None);
        }
        mark
    }

    /// Whether `line` is the `docker compose up` that begins the user's work. It then needs a new run, so that a
    /// cluster started by the page or from other files is not in its way.
    fn needs_new_run(&self, line: &str) -> bool {
        let (Some(run), Some(spec)) = (&self.run, &self.bench.reading().spec) else { return false };
        let is_own_lab = self.class.at.is_none() && self.article.is_none();
        let did_something = |(_, action): &(_, Action)| {
            action_impact::changes(action)
                || matches!(action, Action::Shell { line, .. } if is_plain_up(line))
        };
        let running = &run.world().spec().containers;
        let is_other_project = !running.is_empty()
            && running.iter().all(|old| spec.containers.iter().all(|new| new.name != old.name));
        let is_replaced = is_other_project && run.world().spec_revision() == 0;
        is_plain_up(line)
            && is_own_lab
            && (is_replaced || !run.timeline().actions_played().iter().any(did_something))
    }

    /// Opens imported files as a new lab and boots it.
    pub(super) fn open_files(&mut self, files: Files) {
        let files = incoming_files::with_loose(files, &std::mem::take(&mut self.loose_files));
        let before = self.leave_run();
        self.new_lab(server_version::for_new_project(files));
        self.boot();
        self.record_lab_opened(before);
    }

    /// Opens a built-in lab with its cluster formed and playback waiting. Returns the run that was open.
    pub(crate) fn begin_built_in_lab(&mut self, project: &ReadyLab) -> Option<RunRef> {
        let before = self.leave_run();
        self.new_lab(project.files_in(self.page.lang));
        self.start_formed_cluster(self.shelf.open());
        before
    }

    /// Creates a lab with these files in the lab store and makes it the open one.
    pub(crate) fn new_lab(&mut self, files: Files) {
        let ready =
            labs::find_unmodified(&files).map(|ready| ready.name.to_owned()).unwrap_or_default();
        let mut lab = Lab { ready, files: files.clone(), ..Lab::default() };
        let id = self.shelf.allocate_id();
        lab.nth = self.shelf.name_ordinal(id, &lab);
        self.shelf.put(id, Some(lab));
        self.shelf.spot = RunRef { lab: id, run: 0 };
        self.switch_undo_history(id);
        self.bench = self.bench.replaced_by(Workbench::new(files));
    }

    /// Starts the cluster that the files describe, at the moment when it has formed.
    pub(super) fn start_formed_cluster(&mut self, spot: RunRef) {
        self.shelf.spot = spot;
        let Some(spec) = self.bench.spec() else {
            self.notice = Some(Notice::NothingToRun);
            return;
        };
        let warnings = print::warnings(self.bench.reading(), &spec);
        self.enter_run(spot, Run::whole(&spec, self.seed, warnings));
        self.waits = true;
    }

    /// Records that another lab was opened, so that undo and the browser's Back return to the previous one.
    fn record_lab_opened(&mut self, before: Option<RunRef>) {
        self.leave_builder();
        if let Some(before) = before {
            self.record_undo_step(UserAction::Opened, Transition::Spot(before));
        }
        self.effects.push(Effect::Address(HistoryUpdate::Step, self.shelf.open().lab.0));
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
        self.lessons().save_attempt();
        self.update_lab_store();
        let spot = self.shelf.open();
        self.persist_lab(spot.lab);
        let run = self.run.take()?;
        self.shelf.save_snapshot(spot.lab, &mut self.effects);
        let (bench, guest, asked) = (self.bench.clone(), self.guest.take(), self.asked.take());
        self.shelf.park_run(ParkedRun { spot, bench, run, guest, asked });
        Some(spot)
    }

    /// Makes `run` the open run, with playback paused.
    pub(crate) fn enter_run(&mut self, spot: RunRef, mut run: Run) {
        run.assign_instance_id(|| self.shelf.allocate_id().0);
        run.declare_hosts(self.bench.files());
        self.application.is_open &=
            self.shelf.parked_runs.last().is_some_and(|it| it.spot.lab == spot.lab);
        self.shelf.spot = spot;
        self.shelf.listed = false;
        (self.guest, self.replays) = (None, Default::default());
        self.reset_for_run();
        self.run = Some(run);
        self.shelf.schedule_save();
    }

    /// Clears the state that refers to the previous run.
    pub(super) fn reset_for_run(&mut self) {
        (self.question, self.navigation.event) = (None, None);
        self.controls().reset_controls();
        (self.notice, self.asked, self.queue) = (None, None, CommandQueue::default());
        (self.waits, self.page.logs_of, self.wiped) = (false, None, None);
        (self.card, self.lens) = (NarrationState::default(), TimelineZoom::default());
        self.remarks = Default::default();
        self.playback.renew();
    }

    /// Opens a saved run as it was left: from memory if it is still there, otherwise by replaying it.
    pub(crate) fn go_to(&mut self, spot: RunRef) {
        if self.shelf.get(spot.lab).is_none() {
            return;
        }
        self.switch_undo_history(spot.lab);
        if let Some(parked) = self.shelf.take_parked_run(spot) {
            let ParkedRun { spot, bench, run, guest, asked } = parked;
            self.leave_run();
            self.bench = self.bench.replaced_by(bench);
            self.enter_run(spot, run);
            (self.guest, self.asked) = (guest, asked);
            self.playback_handler().recall();
            return;
        }
        let Some(lab) = self.shelf.get(spot.lab) else { return };
        let told = lab.runs.iter().find(|run| run.nth == spot.run).or(lab.runs.last());
        let Some(told) = told else {
            let files = lab.files.clone();
            self.leave_run();
            self.bench = self.bench.replaced_by(Workbench::new(files));
            return self.start_formed_cluster(spot);
        };
        let (spot, told) = (RunRef { run: told.nth, ..spot }, Box::new(told.clone()));
        self.opening = Some(match Recording::read(&told.link) {
            Ok(recording) => Opening::playing(recording, RecordingOrigin::Saved { spot, told }),
            Err(error) => Opening::Failed(error),
        });
    }

    /// Cancels the opening of a recording, or dismisses its error.
    pub(super) fn close_opening(&mut self) {
        self.opening = None;
        self.effects.push(Effect::Note { key: REPLAYING_KEY.into(), value: None });
        self.switch_undo_history(self.shelf.open().lab);
        if self.run.is_none() {
            self.begin_built_in_lab(&LABS[0]);
        }
        self.effects.push(Effect::Address(HistoryUpdate::Same, self.shelf.open().lab.0));
    }

    /// Replays the next piece of the recording that is being opened.
    pub(super) fn advance_opening(&mut self, elapsed: u64) {
        let Some(Opening::Playing(playing)) = &mut self.opening else { return };
        playing.waited += elapsed;
        match playing.replay.play() {
            Ok(None) => {}
            Ok(Some(run)) => {
                if let Some(Opening::Playing(playing)) = self.opening.take() {
                    self.finish_opening(*run, *playing);
                }
            }
            Err(error) => self.opening = Some(Opening::Failed(error)),
        }
    }

    /// Replays the run that is being opened without waiting for frames, so that a short one is ready at once.
    pub(crate) fn play_at_once(&mut self) {
        for _ in 0..MAX_INITIAL_PIECES {
            match self.opening {
                Some(_) => self.advance_opening(0),
                None => self.catch_up(replay::EVENTS_PER_BATCH),
            }
        }
        if self.is_opening() {
            // If the page hangs or crashes during the replay, this flag keeps the run from reopening automatically.
            self.effects
                .push(Effect::Note { key: REPLAYING_KEY.into(), value: Some(String::new()) });
        }
    }

    /// Replaces the open run with the one whose replay has finished.
    fn finish_opening(&mut self, mut run: Run, playing: Playing) {
        self.effects.push(Effect::Note { key: REPLAYING_KEY.into(), value: None });
        match playing.origin {
            RecordingOrigin::Pasted(files) => self.open_pasted_lab(files, Some(run)),
            RecordingOrigin::Copy(title) => self.watch_copy(run, title),
            RecordingOrigin::Saved { spot, told } => {
                self.leave_run();
                run.restore_branches(&told);
                let files = self.shelf.get(spot.lab).map(|lab| lab.files.clone());
                self.bench = self.bench.replaced_by(Workbench::new(files.unwrap_or_default()));
                self.enter_run(spot, run);
                if let Some(run) = &mut self.run {
                    run.seek(run.start().plus_micros(told.at));
                }
                // As on a first visit, the first action starts playback so that its consequences are seen.
                self.waits = told.acts == 0;
                self.guest = self.restored_guest.take_if(|(own, _)| *own == spot).map(|own| own.1);
                self.playback_handler().recall();
            }
            RecordingOrigin::Shared { text, setting } => {
                let before = self.leave_run();
                self.new_lab_from_setting(setting.as_deref());
                self.enter_run(self.shelf.open(), run);
                self.mark_as_shared(playing.replay.fingerprint(), before);
                self.playback_handler().recall();
                self.watch_from_start();
                if let Some(before) = before {
                    self.record_undo_step(UserAction::Opened, Transition::Spot(before));
                }
                self.effects
                    .push(Effect::Address(HistoryUpdate::Opened(text), self.shelf.open().lab.0));
            }
        }
    }

    /// Creates a lab from the files, name and panels that came with a shared run, if any.
    pub(crate) fn new_lab_from_setting(&mut self, setting: Option<&Setting>) {
        let ready = setting.and_then(|setting| labs::find(&setting.ready));
        let own = || setting.map(|setting| setting.files.clone()).unwrap_or_default();
        let files = ready.map_or_else(own, |ready| ready.files_in(self.page.lang));
        self.new_lab(files);
        let Some(setting) = setting else { return };
        let open = self.shelf.open().lab;
        self.shelf.rename(open, setting.name.clone());
        self.page.show_panels(&setting.panels);
        // A visitor keeps their own language. An embed without `lang` has that of its author's run.
        if self.article.is_some() && !self.has_chosen_language && !setting.lang.is_empty() {
            self.page.lang = Lang::of_tag(&setting.lang);
            self.effects.push(Effect::Dress);
        }
    }

    /// Marks the open run as shared by another user, and checks that its replay matches the recorded fingerprint.
    fn mark_as_shared(&mut self, recorded: Option<u64>, before: Option<RunRef>) {
        let last = || self.shelf.used().into_iter().map(|(id, _)| id).next();
        let before = before.map(|spot| spot.lab).or_else(last);
        let Some(run) = &self.run else { return };
        let same = recorded.map(|recorded| recorded == fingerprint(run.world(), &[]));
        self.navigation.needs_update |= same == Some(false);
        self.guest = Some(Guest {
            actions: run.timeline().actions_played().len(),
            at: run.world().now(),
            same,
            before,
            // An embed needs no banner, because the article around it introduces the lab.
            greets: self.article.is_none(),
            student: None,
        });
        let typed = run.index().typed().is_empty();
        self.page.console = if typed { ConsoleTab::Log } else { ConsoleTab::Cli };
        self.update_lab_store();
        if let Some(duplicate) = self.shelf.drop_duplicate() {
            self.persist_lab(duplicate);
            let open = self.shelf.open().lab;
            let name = self.shelf.get(open).map(|lab| lab.name.clone()).unwrap_or_default();
            self.shelf.rename(open, name);
        }
    }

    /// Plays a remedy or a run of the topic "What if" from its beginning, in a lab that is in no list.
    fn watch_copy(&mut self, mut run: Run, title: String) {
        let Some(back) = self.leave_run() else { return };
        self.new_lab(Files::new());
        let spot = self.shelf.open();
        self.shelf.rename(spot.lab, title.clone());
        self.shelf.get_mut(spot.lab).into_iter().for_each(|lab| lab.is_hand_in = true);
        let (actions, at) = (run.timeline().actions_played().len(), run.world().now());
        let has_client = self.diagnosis.copy_start.is_none() && run.last_application(at).is_some();
        run.seek(self.diagnosis.copy_start.unwrap_or(run.zero()));
        self.enter_run(spot, run);

        self.guest = Some(Guest {
            actions,
            at,
            same: None,
            before: Some(back.lab),
            greets: true,
            student: None,
        });
        self.what_if.watching = Some(Watching { title, copy: spot.lab, back });
        self.navigation.open(Topic::Failover);
        if has_client {
            self.navigation.show_cluster(StageKind::Requests);
        }
        self.effects.push(Effect::Address(HistoryUpdate::Step, spot.lab.0));
        self.play_from_cursor();
    }

    /// Leaves a watched copy when "What if" is opened again, and removes the copy once another lab is open.
    pub(super) fn follow_what_if(&mut self) {
        if let Some(&Watching { copy, back, .. }) =
            self.what_if.watching.as_ref().filter(|_| self.opening.is_none())
        {
            if self.shelf.open().lab == copy && self.navigation.topic == Topic::WhatIf {
                self.go_to(back);
                self.effects.push(Effect::Address(HistoryUpdate::Same, back.lab.0));
            }
            if self.shelf.open().lab == back.lab {
                self.waits = true;
                if self.diagnosis.copy_start.is_some() && self.navigation.topic != Topic::WhatIf {
                    super::diagnosis::open(self);
                } else {
                    self.navigation.open(Topic::WhatIf);
                    self.effects.push(Effect::Focus(self.what_if.focus()));
                }
            }
            if self.shelf.open().lab != copy {
                self.what_if.watching = None;
                if self.shelf.get(copy).is_some_and(|lab| lab.is_hand_in) {
                    self.shelf.put(copy, None);
                }
            }
        }
        let is_open = self.navigation.topic == Topic::WhatIf && self.what_if.watching.is_none();
        let run = self.run.as_ref().filter(|_| is_open && self.opening.is_none());
        self.what_if.follow(run, self.bench.files());
    }

    /// If the opened run is a student's, rewinds it and plays it from the start.
    fn watch_from_start(&mut self) {
        let (Some(student), Some(run), Some(guest)) =
            (self.desk.watched_student.take(), &mut self.run, &mut self.guest)
        else {
            return;
        };
        if let Some(lab) = self.shelf.get_mut(self.shelf.open().lab) {
            lab.is_hand_in = true;
        }
        guest.student = Some(student);
        guest.before = self.desk.lab_before_watching.or(guest.before);
        run.seek(run.zero());
        self.play_from_cursor();
    }

    fn play_from_cursor(&mut self) {
        self.playback_handler().follow_cursor();
        // Narrate the events as they happen, because a summary would reveal the outcome.
        self.card.again();
        self.playback.play();
        self.effects.push(Effect::Focus("stage"));
    }
}
