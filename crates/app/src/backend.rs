//! The engine's end of the page protocol: owns the session, handles the page's requests, and decides how much of the
//! view to rebuild.
//!
//! A frame rebuilds only the moment (clock, playhead, packets). The rest is rebuilt after a user action or a new event
//! in the run, and periodically while the simulation plays.

#[cfg(test)]
mod round_trip;

use crate::api::ArticleConnection;
use crate::classroom::Classroom;
use crate::controls::view::node_actions;
use crate::labs::view::sidebar;
use crate::session::{diagnosis, newer_link};
use crate::simulation::console::view::transcript;
use crate::tools::builder::steps::Step;
use crate::view::View;
use crate::view::animation::{self};
use crate::view::{embed_figure, frame};
use crate::{Session, view};
use slotlab_common::i18n::Lang;
use slotlab_engine::export;
use slotlab_engine::timeline::RecordingError;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::{Message, Request, ShareMessage};
use slotlab_ui_protocol::update::{EmbedWork, Update, ViewChanges};
use slotlab_ui_protocol::view::animation::{PictureFrames, PictureOptions};
use slotlab_ui_protocol::view::packets::Traffic;
use slotlab_ui_protocol::{FrameCadence, Packed, UnloadEffects, UnloadUpdate, pack};
use slotlab_what_if::analysis::{Job, Output};
use std::mem::take;

/// Readings of the host machine. They affect how work is divided into frames, never what happens in a run.
#[derive(Clone, Copy, Debug)]
pub struct HostMetrics {
    /// A monotonic wall clock, in microseconds.
    pub wall_clock_us: fn() -> u64,
    /// The memory in use, in bytes.
    pub memory_bytes: fn() -> u64,
}

/// The session state that can change during a frame. Any difference requires a full rebuild of the view.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct ViewInputs {
    entries: usize,
    chapters: usize,
    /// The number of saved branches that have yet to be restored.
    pending_branches: usize,
    /// Whether the classroom has an exercise and has finished grading. A few submissions take less than a frame.
    graded: bool,
    /// The hop that the Requests view shows, and whether it is playing.
    hop: Option<(usize, bool)>,
    /// The step of `--cluster create` on the screen, which may be playing.
    create_step: Option<Step>,
    /// The revision of the "What if" results, which other workers deliver.
    what_if: u64,
    design: u64,
    is_program_partial: bool,
}

/// The session, and the record of what was last sent to the page.
#[derive(Debug)]
pub struct Backend {
    session: Session,
    metrics: HostMetrics,
    /// The connection to the article that embeds the page.
    article: Option<ArticleConnection>,
    /// The last full view, the state that it was built from, and the session's wall-clock time then.
    last_view: Option<(View, ViewInputs, u64)>,
    /// The time that building the last view took, in wall-clock microseconds.
    last_build_us: u64,
    /// The file revision and the language for which the files panel was last built.
    files_panel_key: Option<(u64, Lang)>,
    sent: ViewChanges,
    /// The session's wall-clock time until which every animation frame is requested.
    animate_until: u64,
    /// The changes that the page's unload snapshot does not include yet.
    unsaved: UnsavedChange,
    /// The earliest wall-clock times, in microseconds, for the next unload snapshot: after an action, and when only
    /// time has passed.
    next_snapshot_at: (u64, u64),
    /// See [`Update::embed_work`]. It is refreshed together with the unload snapshot.
    embed_work: Option<EmbedWork>,
}

/// The most significant change since the last unload snapshot, which is what the page saves when it closes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum UnsavedChange {
    Nothing,
    /// Time has passed.
    Time,
    /// The user acted, or the simulation stopped.
    Action,
}

/// The shortest interval between view rebuilds during playback, in wall-clock microseconds. Offsets and ages change
/// without any event.
const REFRESH_US: u64 = 150_000;
/// The interval between view rebuilds with reduced motion, in wall-clock microseconds.
const STEP_US: u64 = 1_000_000;
/// The time that one frame may spend replaying a recording or grading, in wall-clock microseconds. It bounds the input
/// delay.
const WORK_US: u64 = 80_000;
/// The time that one frame may spend trying remedies during playback, in wall-clock microseconds: for missing results,
/// and for refreshing them.
const TRIAL_US: (u64, u64) = (28_000, 3_000);
/// How long every frame is requested after something moved, in wall-clock microseconds.
const ANIMATION_LINGER_US: u64 = 500_000;
/// The most events that a small cluster's gossip causes in one frame.
const MAX_GOSSIP_EVENTS: u64 = 120;
/// With more servers than this, some gossip is always in flight.
const SMALL_CLUSTER_SERVERS: usize = 40;
/// Optional work, such as refreshing the view or the unload snapshot, gets at most the time divided by this.
const OPTIONAL_WORK_DIVISOR: u64 = 25;
/// The engine's memory limit in bytes, above which a replay fails.
const MAX_MEMORY: u64 = 1 << 30;
/// An unload snapshot that takes less than this is not noticeable and is not throttled, in wall-clock microseconds.
const QUICK_SNAPSHOT_US: u64 = 50_000;

impl Backend {
    /// Starts a session. The returned update has all parts of the view.
    pub fn new(session: Session, metrics: HostMetrics) -> (Backend, Update) {
        let mut backend = Backend {
            session,
            metrics,
            article: None,
            last_view: None,
            last_build_us: 0,
            files_panel_key: None,
            sent: ViewChanges::default(),
            animate_until: 0,
            unsaved: UnsavedChange::Action,
            next_snapshot_at: (0, 0),
            embed_work: None,
        };
        let update = backend.build_update(true);
        (backend, update)
    }

    /// The session.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// The classroom, for other threads that help to grade its submissions.
    pub fn classroom(&mut self) -> &mut Classroom {
        &mut self.session.classroom
    }

    /// Sets whether a worker pool runs the "What if" jobs. Returns whether there are jobs for it.
    pub fn set_pool(&mut self, has_pool: bool) -> bool {
        self.session.tools.what_if.set_pool(has_pool);
        self.session.tools.what_if.is_running()
    }

    /// Sets whether parts of the program have yet to be downloaded. Returns whether remedies wait for them.
    pub fn set_partial(&mut self, is_partial: bool) -> bool {
        self.session.is_program_partial = is_partial;
        is_partial && self.session.controls.diagnosis.awaits_download
    }

    /// A job for a worker of the pool, with its id.
    pub fn take_job(&mut self) -> Option<(u64, Job)> {
        self.session.tools.what_if.dispatch_job()
    }

    /// Accepts the output of the job with this id.
    pub fn accept_output(&mut self, id: u64, output: Output) {
        self.session.tools.what_if.accept_output(id, output);
    }

    /// Handles a request from the page and returns the resulting update.
    pub fn handle(&mut self, request: Request) -> Update {
        match request {
            Request::Message(Message::Frame { elapsed }) => {
                let began = (self.metrics.wall_clock_us)();
                let must_rebuild = self.frame(elapsed) | self.try_remedies(began);
                if must_rebuild {
                    self.unsaved = self.unsaved.max(if self.is_playing() {
                        UnsavedChange::Time
                    } else {
                        UnsavedChange::Action
                    });
                }
                return self.build_update(must_rebuild);
            }
            Request::Message(Message::Share(ShareMessage::ExportPicture { is_animated })) => {
                return self.send_frames(animation::of_session(&self.session, is_animated));
            }
            Request::Message(Message::Share(ShareMessage::SaveStill)) => {
                return self.send_frames(embed_figure::still(&self.session));
            }
            Request::Message(msg) => self.session.update(msg),
            Request::NodeKey { node, key } => {
                if let Some(message) = node_actions::for_key(&self.session, &node, &key) {
                    self.session.update(message);
                }
            }
            Request::ConnectArticle => self.article = Some(ArticleConnection::default()),
            Request::Article(text) => {
                if let Some(article) = &mut self.article {
                    article.receive(&text, &mut self.session);
                }
            }
            Request::ArticleWithZip(text, entries) => {
                if let Some(article) = &mut self.article {
                    article.receive_with_zip(&text, entries, &mut self.session);
                }
            }
        }
        self.animate_until = self.session.playback.wall_us + ANIMATION_LINGER_US;
        // Run an empty frame, so that the reply includes what the action starts. The state in between would flash for
        // one frame.
        if self.is_playing() {
            self.session.update(Message::Frame { elapsed: 0 });
        }
        self.unsaved = UnsavedChange::Action;
        self.build_update(true)
    }

    /// An update with the frames of a picture to export.
    fn send_frames(&mut self, frames: Option<PictureFrames>) -> Update {
        let mut update = self.build_update(false);
        update.changes.animation = Packed::of(&frames);
        // Forget that the frames were sent, so that the next view clears them.
        self.sent.animation = Packed::default();
        update
    }

    /// Advances the session by one frame. Returns whether more than the moment may have changed.
    fn frame(&mut self, elapsed: u64) -> bool {
        // Also rebuild the view in the frame in which background work ends, when playback stops however short it was,
        // and when a toast expires during a pause.
        let had_work = self.has_background_work();
        let before = (self.session.playback.playing, self.session.undo.history.toast());
        self.advance_playback(elapsed);
        let until = (self.metrics.wall_clock_us)() + WORK_US;
        while self.has_background_work() && (self.metrics.wall_clock_us)() < until {
            self.session.update(Message::Frame { elapsed: 0 });
            if MAX_MEMORY < (self.metrics.memory_bytes)() {
                self.session.update(ShareMessage::Fail(RecordingError::MemoryLimit));
            }
        }
        let (Session { playback, page, .. }, history) = (&self.session, &self.session.undo.history);
        // Refresh less often while grading: drawing a table of 200 rows takes as long as replaying several submissions.
        let is_grading = self.session.classroom.is_busy();
        let min_interval =
            if page.prefers_reduced_motion || is_grading { STEP_US } else { REFRESH_US };
        let interval = (OPTIONAL_WORK_DIVISOR * self.last_build_us).clamp(min_interval, STEP_US);
        let is_stale = |(_, inputs, at): &(View, ViewInputs, u64)| {
            let is_active = self.cadence() != FrameCadence::Idle;
            *inputs != self.view_inputs() || (is_active && at + interval <= playback.wall_us)
        };
        (had_work && !is_grading)
            || before != (playback.playing, history.toast())
            || self.last_view.as_ref().is_none_or(is_stale)
    }

    /// Tries remedies for the rest of the frame that started at `began`, and for at least one slice. Returns whether
    /// their list has changed.
    fn try_remedies(&mut self, began: u64) -> bool {
        let budget = match self.session.remedies() {
            _ if !self.is_playing() => WORK_US / 2,
            None => TRIAL_US.0,
            Some(_) => TRIAL_US.1,
        };
        let mut has_changed = false;
        while self.session.controls.diagnosis.is_trying() {
            has_changed |= diagnosis::advance(&mut self.session);
            if began + budget <= (self.metrics.wall_clock_us)() {
                break;
            }
        }
        has_changed
    }

    /// Advances playback, and requests every frame if it is slowed down, so that packets fly smoothly, or sped up or
    /// busy, so that each frame stays short.
    fn advance_playback(&mut self, elapsed: u64) {
        let time_and_events = |session: &Session| {
            let world = session.run.as_ref().map(|run| run.world());
            world.map_or((0, 0), |world| (world.now().0, world.events_handled()))
        };
        let (time_before, events_before) = time_and_events(&self.session);
        self.session.update(Message::Frame { elapsed });
        let (now, events) = time_and_events(&self.session);
        let is_normal_speed =
            (elapsed / 4..=elapsed * 2).contains(&now.saturating_sub(time_before));
        let is_large_cluster = self
            .session
            .run
            .as_ref()
            .is_some_and(|run| SMALL_CLUSTER_SERVERS < run.shown_servers().len());
        if !is_normal_speed
            || is_large_cluster
            || MAX_GOSSIP_EVENTS < events.saturating_sub(events_before)
        {
            self.animate_until = self.session.playback.wall_us + ANIMATION_LINGER_US;
        }
    }

    /// Whether background work, such as replaying or grading, needs more frames.
    fn has_background_work(&self) -> bool {
        self.session.is_opening()
            || self.session.awaits_keys()
            || self.session.learning.design.is_working()
            || self.session.learning.challenges.is_replaying()
            || self.session.classroom.is_busy()
            || self.session.simulation.replays.is_computing()
            || self.session.tools.what_if.needs_frames()
    }

    fn is_playing(&self) -> bool {
        self.session.playback.playing && !self.session.is_suspended()
    }

    fn cadence(&self) -> FrameCadence {
        let is_trying = self.session.controls.diagnosis.is_trying();
        let is_waiting = self.session.learning.design.has_timer()
            || self.session.controls.diagnosis.awaits_download;
        if self.has_background_work()
            || 0 < self.view_inputs().pending_branches
            || self.article.as_ref().is_some_and(ArticleConnection::is_busy)
        {
            FrameCadence::Immediate
        } else if is_waiting && !self.is_playing() {
            FrameCadence::Throttled
        } else if !self.is_playing() {
            if is_trying { FrameCadence::Immediate } else { FrameCadence::Idle }
        } else if is_trying || self.session.playback.wall_us <= self.animate_until {
            FrameCadence::EveryFrame
        } else {
            FrameCadence::Throttled
        }
    }

    fn view_inputs(&self) -> ViewInputs {
        let run = self.session.run.as_ref();
        let (entries, pending_branches) =
            run.map_or((0, 0), |run| (run.log().len(), run.pending_branch_count()));
        let Session { playback, classroom, .. } = &self.session;
        let graded =
            (classroom.chosen.is_some() || classroom.feedback.is_active()) && !classroom.is_busy();
        let create_step = self.session.tools.builder.steps().map(|steps| steps.step);
        ViewInputs {
            entries,
            chapters: playback.auto_speed.steps_shown(),
            pending_branches,
            graded,
            hop: self.session.navigation.requests.position(),
            create_step,
            what_if: self.session.tools.what_if.revision,
            design: self.session.learning.design.revision,
            is_program_partial: self.session.is_program_partial,
        }
    }

    /// Builds the update for the page. If `must_rebuild`, it rebuilds the whole view, and otherwise only the moment.
    fn build_update(&mut self, must_rebuild: bool) -> Update {
        let must_rebuild = self.session.sync_embed_work() || must_rebuild;
        let article = self.article.as_mut().filter(|_| must_rebuild);
        let replies =
            article.map(|article| article.take_outgoing(&mut self.session)).unwrap_or_default();
        if !replies.is_empty() {
            // The article does not repeat an answered request after a reload, so the embed's lab must include it.
            self.unsaved = UnsavedChange::Action;
        }
        // A request may have changed the lab.
        self.session.sync_embed_work();
        let effects = self
            .session
            .take_effects()
            .into_iter()
            .map(|effect| self.add_transcript(effect))
            .collect();
        let mut changes = if must_rebuild { self.draw() } else { ViewChanges::default() };
        if must_rebuild || !self.session.page.prefers_reduced_motion {
            self.draw_moment(&mut changes);
        }
        changes.omit_sent(&mut self.sent);
        let on_unload = self.unload_update(changes.moment.is_new());
        let embed_work = self.embed_work.take();
        let needs_update = newer_link::take_request(&mut self.session);
        let (cadence, needs_persistence) = (self.cadence(), self.session.storage.needs_persistence);
        Update {
            changes,
            effects,
            on_unload,
            embed_work,
            replies,
            cadence,
            needs_update,
            needs_persistence,
            has_unsaved_work: self.session.has_unsaved_work(),
        }
    }

    fn draw(&mut self) -> ViewChanges {
        let began = (self.metrics.wall_clock_us)();
        diagnosis::sync(&mut self.session);
        let session = &self.session;
        let view = view::of(session);
        let mut changes = view.pack();
        changes.animation = Packed::of(&None);
        self.last_build_us = (self.metrics.wall_clock_us)().saturating_sub(began);
        let panel_key = (session.editor.revision(), session.page.lang);
        if self.files_panel_key.replace(panel_key) != Some(panel_key) {
            changes.files_panel = Packed::of(&sidebar::draw(session));
        }
        self.last_view = Some((view, self.view_inputs(), session.playback.wall_us));
        changes
    }

    fn draw_moment(&self, changes: &mut ViewChanges) {
        let Some((view, ..)) = &self.last_view else { return };
        let mut moment = frame::draw(&self.session, &view.stage, &view.taken, &view.timeline);
        let mut packets = take(&mut moment.packets);
        let is_animated = self.is_playing() && !self.session.page.prefers_reduced_motion;
        let traffic = if is_animated { packets.take_traffic() } else { Traffic::default() };
        changes.moment = Packed::of(&moment);
        changes.packets = Packed::of(&packets);
        changes.traffic = Packed::of(&traffic);
    }

    /// Adds the run's transcript to the effects that need it.
    fn add_transcript(&self, effect: Effect) -> Effect {
        let text = || self.shared_transcript().unwrap_or_default();
        match effect {
            Effect::CopyTranscript => {
                Effect::CopyOrDownload { name: export::TRANSCRIPT.into(), text: text() }
            }
            // The builder's project has not run.
            Effect::DownloadArchive { name, mut files }
                if name != crate::tools::builder::ARCHIVE =>
            {
                files.push((export::TRANSCRIPT.into(), text()));
                Effect::DownloadArchive { name, files }
            }
            effect => effect,
        }
    }

    /// The transcript as others may get it. If the redaction changes the run, its commands are played again, because
    /// their output may quote what was taken out.
    fn shared_transcript(&self) -> Option<String> {
        let (session, lang) = (&self.session, self.session.page.lang);
        let shared = session.recording()?;
        if Some(&shared) == session.own_recording().as_ref() {
            return Some(transcript(lang, session.run.as_ref()?));
        }
        let options = PictureOptions { lang, theme: session.page.theme, is_animated: false };
        let replayed = animation::open(&shared.to_json(), options).ok()?;
        Some(transcript(lang, replayed.run.as_ref()?))
    }

    /// The data that lets a reload restore the shown moment: a full snapshot, or only the position. The position is not
    /// sent while an action is missing from the snapshot.
    fn unload_update(&mut self, has_moved: bool) -> Option<UnloadUpdate> {
        if let Some(snapshot) = self.unload_snapshot() {
            return Some(UnloadUpdate::ReplaceAll(snapshot));
        }
        let needs_position = has_moved && self.unsaved < UnsavedChange::Action;
        needs_position
            .then(|| self.session.save_cursor_effect())
            .flatten()
            .map(UnloadUpdate::ReplaceOne)
    }

    /// A new unload snapshot, if one is due. One follows each action, but slow ones get at most a tenth of the time. If
    /// only the clock advanced, it also waits one microsecond per byte: a lab of 100 nodes has a million bytes.
    fn unload_snapshot(&mut self) -> Option<UnloadEffects> {
        let due_at = match self.unsaved {
            UnsavedChange::Nothing => return None,
            // Do not save a branch that is only partly computed.
            _ if self.session.simulation.replays.branch.is_some() => return None,
            UnsavedChange::Action => self.next_snapshot_at.0,
            UnsavedChange::Time => self.next_snapshot_at.1,
        };
        let began = (self.metrics.wall_clock_us)();
        if began < due_at {
            return None;
        }
        let effects = self.session.last_effects();
        let unanswered = self.article.as_ref().and_then(ArticleConnection::work_before_request);
        self.embed_work = unanswered.cloned().or_else(|| self.session.embed_work());
        let took = (self.metrics.wall_clock_us)().saturating_sub(began);
        let soonest = began + if took < QUICK_SNAPSHOT_US { 0 } else { 10 * took };
        let bytes = pack(&effects).len() + pack(&self.embed_work).len();
        self.unsaved = UnsavedChange::Nothing;
        self.next_snapshot_at =
            (soonest, soonest + (OPTIONAL_WORK_DIVISOR * took).max(bytes as u64));
        Some(UnloadEffects(effects))
    }
}
