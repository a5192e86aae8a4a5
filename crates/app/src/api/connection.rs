//! The page's end of the embed API: queues an article's requests, runs them in order, and collects the replies and
//! events to send.
//!
//! A console command is answered when its prompt returns, which takes several frames. Later requests wait, so that an
//! article's commands run in the order in which they were sent.

pub mod article;
pub mod block;
mod figure;
mod request;
mod saved_work;

pub use request::ApiRequest;

use super::source::{LoadError, LoadRequest};
use super::{ApiAnswer, ApiEvent, ApiOutcome, ClusterStatus, help};
use crate::labs::sharing::view::share_dialog;
use crate::lessons::PartPhase;
use crate::lessons::resume::WorkRevision;
use crate::lessons::view::first_steps;
use crate::session::figure::{release_time, sync_request};
use crate::simulation::console;
use crate::simulation::run::view::server_state::Members;
use crate::{Session, view};
use article::{ArticleRequest, BlockRunner, RunBlockRequest};
use block::RunningCommand;
use figure::WorkReply;
use request::{ApiCommand, RunLine};
use saved_work::{ResumeRequest, ResumedWork, SaveEvent};
use serde::Serialize;
use slotlab_common::model::files::Upload;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::script::ScriptRequest;
use slotlab_engine::sim::access::lacks_writes;
use slotlab_ui_protocol::article::VERSION;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, UndoMessage,
};
use slotlab_ui_protocol::page::Theme;
use slotlab_ui_protocol::update::EmbedWork;
use slotlab_ui_protocol::view::steps::StepStatus;
use std::collections::VecDeque;

/// The maximum length of the request queue.
const MAX_WAITING: usize = 100;
/// The furthest that a seek may go into the future, because everything up to then is simulated at once.
const MAX_SEEK_AHEAD: Millis = Millis::from_s(600);
/// After this many wall-clock microseconds, a running command is answered with its output so far.
const TIMEOUT_US: u64 = 10_000_000;

/// The page's end of the connection to an embedding article.
#[derive(Debug, Default)]
pub struct ArticleConnection {
    queue: VecDeque<ApiRequest>,
    /// The command of a code block that is running, with its request's id.
    running: Option<(u64, RunningCommand)>,
    /// The code blocks of the last `article` request.
    blocks: Option<BlockRunner>,
    /// The `block` request that is running.
    block_request: Option<u64>,
    /// The id of the `run` request whose command is executing, and the wall-clock time at which it started.
    console_request: Option<(u64, u64)>,
    /// The reader's work before the latest request that can take several frames.
    work_before_request: Option<EmbedWork>,
    /// The cluster state last sent to the article.
    reported_status: Option<ClusterStatus>,
    /// The number of completed tour steps already reported.
    reported_steps: usize,
    /// The solved and total task counts last reported.
    reported_tasks: Option<(usize, usize)>,
    /// The state of the work that the last `save` event reported.
    saved_revision: Option<WorkRevision>,
    resumed: Option<ResumedWork>,
    /// The lesson and error events that were sent and still apply, so that they are not sent again.
    reported_events: Vec<ApiEvent>,
    /// The fields of the last `lost` event.
    reported_lost: (usize, bool),
    outgoing: Vec<String>,
}

impl ArticleConnection {
    /// Receives a JSON request from the article, and runs or queues it.
    pub fn receive(&mut self, text: &str, session: &mut Session) {
        self.receive_with_zip(text, Vec::new(), session);
    }

    /// Like [`ArticleConnection::receive`], with the entries of the zip in a `load` request, which the host has read.
    pub fn receive_with_zip(&mut self, text: &str, entries: Vec<Upload>, session: &mut Session) {
        let mut request = ApiRequest::read(text);
        if let Ok(ApiRequest { command: ApiCommand::Load(load), .. }) = &mut request {
            load.zip_entries = entries;
        }
        match request {
            Err((id, error)) => self.answer(id, ApiOutcome::Error { error }),
            Ok(request) if request.command.bypasses_queue() => return self.start(request, session),
            Ok(request) if MAX_WAITING <= self.queue.len() => {
                let error = format!("{MAX_WAITING} requests wait already");
                self.answer(request.id, ApiOutcome::Error { error });
            }
            Ok(request) => self.queue.push_back(request),
        }
        self.process_queue(session);
    }

    /// Whether a request is waiting for a command's output.
    pub fn is_busy(&self) -> bool {
        self.console_request.is_some() || self.running.is_some() || self.block_request.is_some()
    }

    /// While a request is running, the work without it. The article repeats unanswered requests after a reload of the
    /// frame, so a run that included the request's first commands would get them twice.
    pub(crate) fn work_before_request(&self) -> Option<&EmbedWork> {
        self.work_before_request.as_ref().filter(|_| self.is_busy())
    }

    /// Continues the queued requests, and returns the replies and events to send, as JSON.
    pub fn take_outgoing(&mut self, session: &mut Session) -> Vec<String> {
        self.process_queue(session);
        self.report_work(session);
        self.report_changes(session);
        std::mem::take(&mut self.outgoing)
    }

    fn process_queue(&mut self, session: &mut Session) {
        while !session.is_preparing_article() {
            if let Some((id, since)) = self.console_request {
                let printed = console::view::finished_output(session);
                let open = printed.is_none();
                if open && session.playback.wall_us < since + TIMEOUT_US {
                    return;
                }
                let lines = printed.unwrap_or_else(|| console::view::partial_output(session));
                self.console_request = None;
                self.answer(id, ApiOutcome::Printed { lines, open });
            }
            if let Some((id, command)) = &mut self.running {
                let Some(reply) = command.poll(*id, session) else { return };
                self.running = None;
                sync_request(session);
                self.send(&reply);
            }
            if let (Some(id), Some(blocks)) = (self.block_request, &mut self.blocks) {
                let Some(reply) = blocks.poll_request(id, session) else { return };
                self.block_request = None;
                sync_request(session);
                self.send(&reply);
            }
            let Some(request) = self.queue.pop_front() else { return };
            if matches!(request.command, ApiCommand::Begin { .. } | ApiCommand::Resume(_))
                && is_loading_lessons(session)
            {
                return self.queue.push_front(request);
            }
            self.start(request, session);
        }
    }

    fn start(&mut self, ApiRequest { id, command }: ApiRequest, session: &mut Session) {
        self.prepare(&command, session);
        let done = |()| ApiOutcome::Done {};
        let outcome = match command {
            ApiCommand::Run { line: RunLine::Text(line) } => {
                session.update(ConsoleMessage::RunLine(line));
                return self.console_request = Some((id, session.playback.wall_us));
            }
            ApiCommand::Run { line: RunLine::Block(command) } => match command.start(session) {
                Ok(command) => return self.running = Some((id, command)),
                Err(error) => Err(error),
            },
            ApiCommand::Act { directive: what } => act(&what, session),
            ApiCommand::Seek { to } => seek(to, session).map(done),
            ApiCommand::Play => Ok(set_playing(true, session)),
            ApiCommand::Pause => Ok(set_playing(false, session)),
            ApiCommand::Undo => {
                session.update(Message::Undo(UndoMessage::UndoAction));
                Ok(ApiOutcome::Done {})
            }
            ApiCommand::State => state(session),
            ApiCommand::Share => share(session),
            ApiCommand::Begin { name } => begin(name, session),
            ApiCommand::Resume(request) => return self.resume(id, request, session),
            ApiCommand::Article(request) => return self.open_article(id, request, session),
            ApiCommand::Block(request) => return self.start_block(id, &request, session),
            ApiCommand::Press(request) => request.apply(session).map(done),
            ApiCommand::Figure => return self.send(&WorkReply::of(id, session)),
            ApiCommand::Theme { theme } => set_theme(&theme, session).map(done),
            ApiCommand::Load(request) => Ok(self.load(request, session)),
        };
        self.answer(id, outcome.unwrap_or_else(|error| ApiOutcome::Error { error }));
    }

    /// Tells the embed and its figure that `command` is about to change the run.
    fn prepare(&mut self, command: &ApiCommand, session: &mut Session) {
        if let ApiCommand::Article(_) | ApiCommand::Run { .. } | ApiCommand::Act { .. } = command {
            session.embed.frame.note_command();
        }
        match command {
            ApiCommand::Run { .. } | ApiCommand::Block(_) => {
                // An earlier request of this frame may have been the first change.
                session.sync_embed_work();
                self.work_before_request = session.embed_work();
                sync_request(session);
            }
            ApiCommand::Act { .. } | ApiCommand::Undo => sync_request(session),
            ApiCommand::Play | ApiCommand::Seek { .. } => release_time(session),
            _ => {}
        }
    }

    fn load(&mut self, request: LoadRequest, session: &mut Session) -> ApiOutcome {
        match request.apply(session) {
            Ok(()) => {
                // The article gets a `ready` event for the lab that it asked for.
                (self.reported_status, self.reported_steps, self.reported_events, self.resumed) =
                    (None, 0, Vec::new(), None);
                ApiOutcome::Done {}
            }
            Err(LoadError::NeedsFiles(missing)) => ApiOutcome::Missing { missing },
            Err(LoadError::Failed(error)) => ApiOutcome::Error { error },
        }
    }

    fn open_article(&mut self, id: u64, request: ArticleRequest, session: &mut Session) {
        match request.open(id, session) {
            Ok((blocks, reply)) => {
                self.blocks = Some(blocks);
                self.send(&reply);
            }
            Err(error) => self.answer(id, ApiOutcome::Error { error }),
        }
    }

    fn start_block(&mut self, id: u64, request: &RunBlockRequest, session: &mut Session) {
        let blocks = self.blocks.as_mut().ok_or_else(|| "send `article` first".to_owned());
        match blocks.and_then(|it| it.start(session, request.index, request.text.as_deref())) {
            Ok(()) => self.block_request = Some(id),
            Err(error) => self.answer(id, ApiOutcome::Error { error }),
        }
    }

    fn answer(&mut self, id: u64, outcome: ApiOutcome) {
        self.send(&ApiAnswer { id, outcome });
    }

    /// Queues an event for each change since the last report.
    fn report_changes(&mut self, session: &Session) {
        let events: Vec<ApiEvent> =
            [lesson_event(session), error_event(session)].into_iter().flatten().collect();
        let reported = std::mem::replace(&mut self.reported_events, events.clone());
        events.iter().filter(|event| !reported.contains(event)).for_each(|event| self.send(event));
        let Some(state) = ClusterStatus::of(session).filter(|_| !session.is_preparing_article())
        else {
            return;
        };
        match &self.reported_status {
            None => self.send(&ApiEvent::Ready { version: VERSION, state: state.clone() }),
            Some(reported) if !state.differs(reported) => {}
            Some(_) => self.send(&ApiEvent::Change { state: state.clone() }),
        }
        self.reported_status = Some(state);
        let Some(run) = &session.run else { return };
        let history = run.world().history();
        let (count, partial) = (history.lost_writes().count(), lacks_writes(history));
        if std::mem::replace(&mut self.reported_lost, (count, partial)) != (count, partial) {
            self.send(&ApiEvent::Lost { count, partial });
        }
        let steps = first_steps::draw(session, &Members::of(run))
            .map(|view| view.steps)
            .unwrap_or_default();
        let done = steps.iter().take_while(|step| step.status == StepStatus::Done).count();
        for (nth, step) in steps.iter().enumerate().take(done).skip(self.reported_steps) {
            self.send(&ApiEvent::Step { nth: nth + 1, title: step.title.clone() });
        }
        self.reported_steps = done;
    }

    fn report_work(&mut self, session: &mut Session) {
        let revision = session.work_revision();
        let has_changed = self.saved_revision != revision;
        self.saved_revision = revision;
        if has_changed && self.saved_revision.is_some() {
            self.save(session);
        }
        if let Some(event) =
            self.resumed.as_mut().and_then(|it| it.leaving_event(session, has_changed))
        {
            self.send(&event);
        }
    }

    #[inline(never)]
    fn save(&mut self, session: &mut Session) {
        let Some(save) = SaveEvent::of(session, self.resumed.as_ref()) else { return };
        // Recording the work may have changed its points.
        self.saved_revision = session.work_revision();
        let (solved, total) = (save.solved, save.total);
        if self.reported_tasks.replace((solved, total)) != Some((solved, total)) {
            self.send(&ApiEvent::Work { solved, total, hand_in: save.hand_in.clone() });
        }
        self.send(&save);
    }

    #[inline(never)]
    fn resume(&mut self, id: u64, request: ResumeRequest, session: &mut Session) {
        session.warnings.is_read_only = request.read_only;
        match request.apply(session, true) {
            Ok(resumed) => self.resumed = Some(resumed),
            Err(error) => return self.answer(id, ApiOutcome::Error { error: error.into() }),
        }
        self.answer(id, ApiOutcome::Done {});
    }

    fn send(&mut self, message: &impl Serialize) {
        // Serialising cannot fail: the values are only numbers, strings and lists.
        self.outgoing.extend(serde_json::to_string(message).ok());
    }
}

/// The event for the result of the lesson part on the screen, if it has one.
fn lesson_event(session: &Session) -> Option<ApiEvent> {
    let active = session.lessons.active.as_ref()?;
    let (lesson, part, nth) = (active.id.clone(), active.part + 1, |choice: usize| choice + 1);
    match active.phase {
        PartPhase::Watched(watched) => Some(ApiEvent::Predicted {
            lesson,
            part,
            guess: watched.guess.map(nth),
            happened: watched.outcome.map(nth),
        }),
        PartPhase::Solved => Some(ApiEvent::Passed { lesson, part, hints: active.hints }),
        PartPhase::Reading
        | PartPhase::Predicting { .. }
        | PartPhase::Watching(_)
        | PartPhase::Working => None,
    }
}

/// The event for the error that the page currently shows, if any.
fn error_event(session: &Session) -> Option<ApiEvent> {
    let failed_opening = share_dialog::opening(session).filter(|opening| opening.percent.is_none());
    let message = failed_opening.map(|opening| opening.status).or_else(|| view::notice(session))?;
    Some(ApiEvent::Error { message })
}

/// Whether the exercise in the URL is known only by name, because the lessons are still loading.
fn is_loading_lessons(session: &Session) -> bool {
    let lessons = &session.lessons;
    (lessons.offered.is_some() && lessons.library().is_empty()
        || lessons.assignment_lacks_lessons())
        && !lessons.has_load_failed
}

fn seek(seconds: f64, session: &mut Session) -> Result<(), String> {
    let to = seek_target(session, seconds).ok_or("nothing runs")?;
    session.update(PlaybackMessage::Seek(to));
    Ok(())
}

fn set_playing(is_playing: bool, session: &mut Session) -> ApiOutcome {
    if session.playback.playing != is_playing {
        session.update(PlaybackMessage::TogglePlay);
    }
    ApiOutcome::Done {}
}

fn state(session: &Session) -> Result<ApiOutcome, String> {
    Ok(ApiOutcome::State { state: ClusterStatus::of(session).ok_or("nothing runs")? })
}

fn share(session: &Session) -> Result<ApiOutcome, String> {
    let recording = session.recording().ok_or("nothing runs")?;
    Ok(ApiOutcome::Link { link: format!("{}{}", session.page.address, recording.to_short_link()) })
}

fn begin(name: String, session: &mut Session) -> Result<ApiOutcome, String> {
    ResumeRequest { name, ..ResumeRequest::default() }.apply(session, false)?;
    Ok(ApiOutcome::Done {})
}

fn set_theme(name: &str, session: &mut Session) -> Result<(), String> {
    let theme = Theme::named(name).ok_or("the theme must be light or dark")?;
    session.update(PageMessage::Theme(theme));
    Ok(())
}

/// The time `seconds` after the run's zero, clamped between its start and `MAX_SEEK_AHEAD` past the current time.
fn seek_target(session: &Session, seconds: f64) -> Option<Time> {
    let run = session.run.as_ref()?;
    let millis = Millis((seconds.abs().min(1e9) * 1000.0) as u64);
    let wanted = if seconds < 0.0 {
        Time(run.zero().0.saturating_sub(millis.micros()))
    } else {
        run.zero() + millis
    };
    Some(wanted.clamp(run.start(), run.world().now() + MAX_SEEK_AHEAD))
}

/// Applies a fault directive such as `kill 7001`, and returns the lines that it prints.
fn fault_output(script_line: &str, session: &mut Session) -> Result<Vec<String>, String> {
    Ok(if let ApiOutcome::Printed { lines, .. } = act(script_line, session)? {
        lines
    } else {
        Vec::new()
    })
}

fn act(script_line: &str, session: &mut Session) -> Result<ApiOutcome, String> {
    if script_line.trim().eq_ignore_ascii_case("help") {
        return Ok(ApiOutcome::Printed { lines: help::lines(), open: false });
    }
    let run = session.run.as_ref().ok_or("nothing runs")?;
    match run.directive(script_line)? {
        ScriptRequest::Output(text) => {
            let lines = text.lines().map(str::to_owned).collect();
            return Ok(ApiOutcome::Printed { lines, open: false });
        }
        ScriptRequest::WaitForPacket(_) => {
            return Err("a packet is caught by hand: pause, and press on it".to_owned());
        }
        ScriptRequest::Apply(actions) => {
            for action in actions {
                session.update(Message::Act(action));
            }
        }
    }
    Ok(ApiOutcome::Done {})
}
