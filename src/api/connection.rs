//! The page's end of the embed API: queues an article's requests, runs them in order, and collects the replies and
//! events to send.
//!
//! A console command is answered when its prompt returns, which takes several frames. Later requests wait, so that an
//! article's commands run in the order in which they were sent.

#[doc(hidden)]
pub mod article;
#[doc(hidden)]
pub mod block;
mod figure;
mod saved_work;

use super::{ApiAnswer, ApiCommand, ApiEvent, ApiOutcome, ApiRequest, ClusterStatus, VERSION};
use super::{help, setup, source};
use crate::app::labs::sharing::view::share_dialog;
use crate::app::lessons::PartPhase;
use crate::app::lessons::resume::WorkRevision;
use crate::app::lessons::view::first_steps;
use crate::app::lessons::view::first_steps::StepStatus;
use crate::app::session::figure::{follow_request, release_time};
use crate::app::simulation::console;
use crate::app::simulation::run::view::server_state::Members;
use crate::app::{Session, view};
use crate::primitives::{Millis, Time, from_json};
use crate::protocol::msg::{ConsoleMessage, Message, PlaybackMessage, UndoMessage};
use crate::protocol::update::EmbedWork;
use crate::script::ScriptRequest;
use crate::sim::access::lacks_writes;
use article::{ArticleRequest, BlockRunner, RunBlockRequest};
use block::{BlockCommand, RunningCommand};
use figure::{PressRequest, WorkReply};
use saved_work::{ResumeRequest, Resumed, SaveEvent};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// The maximum length of the request queue.
const MAX_WAITING: usize = 100;
/// The furthest that a seek may go into the future, because everything up to then is simulated at once.
const MAX_SEEK_AHEAD: Millis = Millis::from_s(600);
/// After this many wall-clock microseconds, a running command is answered with its output so far.
const TIMEOUT_US: u64 = 10_000_000;
/// The size limit of a request. It is large because a code block's command includes the article's output, and `resume`
/// has two submissions.
const MAX_REQUEST_BYTES: usize = 1 << 20;

/// The page's end of the connection to an embedding article.
#[derive(Debug, Default)]
pub struct ArticleConnection {
    waiting: VecDeque<(u64, Order)>,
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
    steps: usize,
    /// The solved and total task counts last reported.
    work: Option<(usize, usize)>,
    /// The state of the work that the last `save` event reported.
    saved: Option<WorkRevision>,
    resumed: Option<Resumed>,
    /// The lesson and error events that were sent and still apply, so that they are not sent again.
    reported_events: Vec<ApiEvent>,
    /// The fields of the last `lost` event.
    lost: (usize, bool),
    out: Vec<String>,
}

/// A parsed request. The kinds other than `Api` are here because [`ApiCommand`] is exhaustive and cannot get new
/// variants.
#[derive(Debug)]
enum Order {
    Api(ApiCommand),
    Block(BlockCommand),
    Article(ArticleRequest),
    RunBlock(RunBlockRequest),
    Resume(ResumeRequest),
    Press(PressRequest),
    FigureWork,
}

#[derive(Deserialize)]
struct RequestHeader {
    id: u64,
    #[serde(rename = "do")]
    action: String,
}

/// A `run` request whose `line` is the command of a code block instead of a string.
#[derive(Deserialize)]
struct BlockRequest {
    line: BlockCommand,
}

/// The events that are not variants of [`ApiEvent`], which is exhaustive.
#[derive(Serialize)]
#[serde(tag = "event", rename_all = "lowercase")]
enum HistoryEvent {
    /// The number of acknowledged writes that are lost at the cursor has changed. If `partial`, it is a lower bound.
    Lost { count: usize, partial: bool },
}

impl ArticleConnection {
    /// Receives a JSON request from the article, and runs or queues it.
    pub fn receive(&mut self, text: &str, session: &mut Session) {
        if let Some(reply) = setup::handle(text, session) {
            if reply.has_loaded {
                // The article gets a `ready` event for the lab that it asked for.
                (self.reported_status, self.steps, self.reported_events, self.resumed) =
                    (None, 0, Vec::new(), None);
            }
            return self.send(&reply);
        }
        match read_request(text) {
            Err((id, error)) => self.answer(id, ApiOutcome::Error { error }),
            Ok((id, _)) if MAX_WAITING <= self.waiting.len() => {
                let error = format!("{MAX_WAITING} requests wait already");
                self.answer(id, ApiOutcome::Error { error });
            }
            Ok(request) => self.waiting.push_back(request),
        }
        self.work(session);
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
        self.work(session);
        self.report_work(session);
        self.report_changes(session);
        std::mem::take(&mut self.out)
    }

    fn work(&mut self, session: &mut Session) {
        while !session.is_preparing_article() {
            if let Some((id, since)) = self.console_request {
                let printed = console::view::printed(session);
                let open = printed.is_none();
                if open && session.playback.wall < since + TIMEOUT_US {
                    return;
                }
                let lines = printed.unwrap_or_else(|| console::view::so_far(session));
                self.console_request = None;
                self.answer(id, ApiOutcome::Printed { lines, open });
            }
            if let Some((id, command)) = &mut self.running {
                let Some(reply) = command.poll(*id, session) else { return };
                self.running = None;
                follow_request(session);
                self.send(&reply);
            }
            if let (Some(id), Some(blocks)) = (self.block_request, &mut self.blocks) {
                let Some(reply) = blocks.poll_request(id, session) else { return };
                self.block_request = None;
                follow_request(session);
                self.send(&reply);
            }
            let Some((id, order)) = self.waiting.pop_front() else { return };
            if matches!(order, Order::Api(ApiCommand::Begin { .. }) | Order::Resume(_))
                && is_loading_lessons(session)
            {
                return self.waiting.push_front((id, order));
            }
            self.start(id, order, session);
        }
    }

    fn start(&mut self, id: u64, order: Order, session: &mut Session) {
        if let Order::Article(_)
        | Order::Block(_)
        | Order::Api(ApiCommand::Run { .. } | ApiCommand::Act { .. }) = order
        {
            session.frame.note_command();
        }
        match order {
            Order::Block(_) | Order::RunBlock(_) | Order::Api(ApiCommand::Run { .. }) => {
                // An earlier request of this frame may have been the first change.
                session.follow_embed_work();
                self.work_before_request = session.embed_work();
                follow_request(session);
            }
            Order::Api(ApiCommand::Act { .. } | ApiCommand::Undo) => _ = follow_request(session),
            Order::Api(ApiCommand::Play | ApiCommand::Seek { .. }) => release_time(session),
            _ => {}
        }
        let outcome = match order {
            Order::Block(command) => match command.start(session) {
                Ok(command) => return self.running = Some((id, command)),
                Err(error) => Err(error),
            },
            Order::Article(request) => return self.open_article(id, request, session),
            Order::RunBlock(request) => return self.start_block(id, &request, session),
            Order::Resume(request) => return self.resume(id, request, session),
            Order::FigureWork => return self.send(&WorkReply::of(id, session)),
            Order::Press(request) => request.apply(session).map(|()| ApiOutcome::Done {}),
            Order::Api(ApiCommand::Run { line }) => {
                session.update(ConsoleMessage::Say(line));
                return self.console_request = Some((id, session.playback.wall));
            }
            Order::Api(order) => execute_order(order, session),
        };
        self.answer(id, outcome.unwrap_or_else(|error| ApiOutcome::Error { error }));
    }

    #[inline(never)]
    fn open_article(&mut self, id: u64, request: ArticleRequest, session: &mut Session) {
        match request.open(id, session) {
            Ok((blocks, reply)) => {
                self.blocks = Some(blocks);
                self.send(&reply);
            }
            Err(error) => self.answer(id, ApiOutcome::Error { error }),
        }
    }

    #[inline(never)]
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
        let news: Vec<ApiEvent> =
            [lesson_event(session), error_event(session)].into_iter().flatten().collect();
        let known = std::mem::replace(&mut self.reported_events, news.clone());
        news.iter().filter(|event| !known.contains(event)).for_each(|event| self.send(event));
        let Some(state) = ClusterStatus::of(session).filter(|_| !session.is_preparing_article())
        else {
            return;
        };
        match &self.reported_status {
            None => self.send(&ApiEvent::Ready { version: VERSION, state: state.clone() }),
            Some(known) if !state.differs(known) => {}
            Some(_) => self.send(&ApiEvent::Change { state: state.clone() }),
        }
        self.reported_status = Some(state);
        let Some(run) = &session.run else { return };
        let history = run.world().history();
        let (count, partial) = (history.lost_writes().count(), lacks_writes(history));
        if std::mem::replace(&mut self.lost, (count, partial)) != (count, partial) {
            self.send(&HistoryEvent::Lost { count, partial });
        }
        let steps = first_steps::draw(session, &Members::of(run))
            .map(|view| view.steps)
            .unwrap_or_default();
        let done = steps.iter().take_while(|step| step.stands == StepStatus::Done).count();
        for (nth, step) in steps.iter().enumerate().take(done).skip(self.steps) {
            self.send(&ApiEvent::Step { nth: nth + 1, title: step.title.clone() });
        }
        self.steps = done;
    }

    fn report_work(&mut self, session: &mut Session) {
        let revision = session.work_revision();
        let has_changed = self.saved != revision;
        self.saved = revision;
        if has_changed && self.saved.is_some() {
            self.save(session);
        }
        if let Some(event) = self.resumed.as_mut().and_then(|it| it.leaving(session, has_changed)) {
            self.send(&event);
        }
    }

    #[inline(never)]
    fn save(&mut self, session: &mut Session) {
        let Some(save) = SaveEvent::of(session, self.resumed.as_ref()) else { return };
        // Recording the work may have changed its points.
        self.saved = session.work_revision();
        let (solved, of) = (save.solved, save.of);
        if self.work.replace((solved, of)) != Some((solved, of)) {
            self.send(&ApiEvent::Work { solved, of, hand_in: save.hand_in.clone() });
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

    fn send(&mut self, what: &impl Serialize) {
        // Serialising cannot fail: the values are only numbers, strings and lists.
        self.out.extend(serde_json::to_string(what).ok());
    }
}

fn read_request(text: &str) -> Result<(u64, Order), (u64, String)> {
    let released = ApiRequest::read(text).map(|it| (it.id, Order::Api(it.order)));
    let header = (text.len() <= source::MAX_REQUEST_BYTES).then(|| from_json(text));
    let Some(Ok(RequestHeader { id, action })) = header else { return released };
    match action.as_str() {
        "article" => read_order(id, text, Order::Article),
        _ if MAX_REQUEST_BYTES < text.len() => released,
        "block" => read_order(id, text, Order::RunBlock),
        "press" => read_order(id, text, Order::Press),
        "figure" => Ok((id, Order::FigureWork)),
        "resume" => read_order(id, text, Order::Resume),
        "run" if released.is_err() => {
            from_json(text).map(|BlockRequest { line }| (id, Order::Block(line))).or(released)
        }
        _ => released,
    }
}

#[inline(never)]
fn read_order<T: DeserializeOwned>(
    id: u64,
    text: &str,
    order: fn(T) -> Order,
) -> Result<(u64, Order), (u64, String)> {
    from_json(text).map(|it| (id, order(it))).map_err(|error| (id, error.to_string()))
}

/// The event for the result of the lesson part on the screen, if it has one.
fn lesson_event(session: &Session) -> Option<ApiEvent> {
    let at = session.class.at.as_ref()?;
    let (lesson, part, nth) = (at.id.clone(), at.part + 1, |choice: usize| choice + 1);
    match at.stage {
        PartPhase::Seen(seen) => Some(ApiEvent::Predicted {
            lesson,
            part,
            guess: seen.guess.map(nth),
            happened: seen.happened.map(nth),
        }),
        PartPhase::Solved => Some(ApiEvent::Passed { lesson, part, hints: at.hints }),
        PartPhase::Read | PartPhase::Ask { .. } | PartPhase::Watch(_) | PartPhase::Work => None,
    }
}

/// The event for the error that the page currently shows, if any.
fn error_event(session: &Session) -> Option<ApiEvent> {
    let unopened = share_dialog::opening(session).filter(|opening| opening.percent.is_none());
    let message = unopened.map(|opening| opening.says).or_else(|| view::notice(session))?;
    Some(ApiEvent::Error { message })
}

/// Whether the exercise in the URL is known only by name, because the lessons are still loading.
fn is_loading_lessons(session: &Session) -> bool {
    let class = &session.class;
    (class.offered.is_some() && class.library().is_empty() || class.assignment_lacks_lessons())
        && !class.failed
}

fn execute_order(order: ApiCommand, session: &mut Session) -> Result<ApiOutcome, String> {
    let nothing = || "nothing runs".to_owned();
    match order {
        ApiCommand::Run { .. } | ApiCommand::Resume { .. } => {}
        ApiCommand::Act { what } => return act(&what, session),
        ApiCommand::Seek { to } => {
            let to = moment(session, to).ok_or_else(nothing)?;
            session.update(PlaybackMessage::Seek(to));
        }
        ApiCommand::Play | ApiCommand::Pause => {
            if session.playback.playing != (order == ApiCommand::Play) {
                session.update(PlaybackMessage::TogglePlay);
            }
        }
        ApiCommand::Undo => session.update(Message::Undo(UndoMessage::UndoAction)),
        ApiCommand::Begin { name } => {
            ResumeRequest { name, ..ResumeRequest::default() }.apply(session, false)?;
        }
        ApiCommand::State => {
            let state = ClusterStatus::of(session).ok_or_else(nothing)?;
            return Ok(ApiOutcome::State { state });
        }
        ApiCommand::Share => {
            let recording = session.recording().ok_or_else(nothing)?;
            let link = format!("{}{}", session.page.address, recording.to_short_link());
            return Ok(ApiOutcome::Link { link });
        }
    }
    Ok(ApiOutcome::Done {})
}

/// The time `seconds` after the run's zero, clamped between its start and `MAX_SEEK_AHEAD` past the current time.
fn moment(session: &Session, seconds: f64) -> Option<Time> {
    let run = session.run.as_ref()?;
    let millis = Millis((seconds.abs().min(1e9) * 1000.0) as u64);
    let wanted = if seconds < 0.0 {
        Time(run.zero().0.saturating_sub(millis.micros()))
    } else {
        run.zero() + millis
    };
    Some(wanted.clamp(run.start(), run.world().now() + MAX_SEEK_AHEAD))
}

fn fault_output(what: &str, session: &mut Session) -> Result<Vec<String>, String> {
    Ok(if let ApiOutcome::Printed { lines, .. } = act(what, session)? { lines } else { Vec::new() })
}

fn act(what: &str, session: &mut Session) -> Result<ApiOutcome, String> {
    if what.trim().eq_ignore_ascii_case("help") {
        return Ok(ApiOutcome::Printed { lines: help::lines(), open: false });
    }
    let run = session.run.as_ref().ok_or("nothing runs")?;
    match run.directive(what)? {
        ScriptRequest::Said(text) => {
            let lines = text.lines().map(str::to_owned).collect();
            return Ok(ApiOutcome::Printed { lines, open: false });
        }
        ScriptRequest::Catch(_) => {
            return Err("a packet is caught by hand: pause, and press on it".to_owned());
        }
        ScriptRequest::Act(actions) => {
            for action in actions {
                session.update(Message::Act(action));
            }
        }
    }
    Ok(ApiOutcome::Done {})
}
