//! Runs the script of a figure's button. A press takes effect as a whole, or not at all.

use super::skip_to_end;
use crate::controls::keys::requests;
use crate::controls::nodes::cluster::needs_rebalance;
use crate::formats::data_line::DataLine;
use crate::formats::node_line::NodeLine;
use crate::labs::sharing::article_script::REPLY_TIMEOUT_US;
use crate::labs::sharing::figure::{Press, Start, Timing};
use crate::learning::flow::node_line;
use crate::session::keys::sync_client_side;
use crate::simulation::console;
use crate::simulation::run::Run;
use crate::simulation::run::branch_switch::RunMark;
use crate::simulation::run::changes::Baseline;
use crate::simulation::run::operations::sample::open_transfers;
use crate::{Notice, Session};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::fault::FaultKind;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::script::{Directive, ScriptRequest};
use slotlab_engine::sim::{Action, EntryKind};
use slotlab_ui_protocol::messages::OperationMessage;
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_ui_protocol::page::Topic;

/// The number of presses after which a figure has to start again.
pub(super) const MAX_PRESSES: usize = 100;
/// The time between two presses, which tells their results apart.
const GAP: Millis = Millis(1);
/// A shorter press without a failure or a change of the layout is not played, so that its last request is drawn at once.
const MIN_PLAYED: Millis = Millis(1000);
/// How long a refusal interrupts the press that is playing, in wall microseconds.
const BRIEF_REFUSAL_US: u64 = 2_000_000;

/// What a line asks for in the present state of the run.
enum ParsedLine {
    Nodes(NodeLine),
    Actions(Vec<Action>),
    /// The actions of a line that starts or kills several nodes, of which some are in that state already.
    Remaining(Vec<Action>),
    Other,
}

pub(super) fn press(session: &mut Session, index: usize) {
    let Some(button) = session.embed.figure.as_ref().and_then(|it| it.buttons.get(index)) else {
        return;
    };
    let lines = button.lines.clone();
    let interrupted_at = playing_at(session, index);
    skip_to_end(session);
    start_after_requests(session);
    let restart_line = lines.iter().rposition(|it| *it == LessonLine::Restart);
    if restart_line.is_some() {
        rewind(session);
    }
    let lines = &lines[restart_line.map_or(0, |it| it + 1)..];
    if lines.is_empty() {
        return super::play_from_start(session);
    }
    let Some(run) = &mut session.run else { return };
    let (mark, at) = (run.mark(), run.world().now() + GAP);
    run.seek(at);
    let before = Baseline::of(run.world());
    let reply = match run_lines(session, lines) {
        Ok(reply) => reply,
        Err(why) => {
            let Some(run) = &mut session.run else { return };
            run.rewind_to_mark(&mark);
            run.refresh_derived_state();
            skip_to_end(session);
            session.notice = Some(why);
            // A double press would otherwise skip what the first one shows.
            if let Some(moment) = interrupted_at.filter(|_| restart_line.is_none()) {
                session.playback_handler().seek(moment);
                session.playback.play();
                let Some(figure) = &mut session.embed.figure else { return };
                figure.paused_until = session.playback.wall_us + BRIEF_REFUSAL_US;
                figure.is_refusal_brief = true;
            }
            return;
        }
    };
    let (Some(figure), Some(run)) = (&mut session.embed.figure, &session.run) else { return };
    let end = run.world().now();
    figure.presses.push(index);
    (figure.timing, figure.last_press) = (Timing::Until(end), Some(Press { before, reply }));
    show(session, at, end);
}

/// The moment that is shown, if the last press was of this button and has not been played to its end.
fn playing_at(session: &Session, index: usize) -> Option<Time> {
    let (figure, now) = (session.embed.figure.as_ref()?, session.run.as_ref()?.world().now());
    (figure.presses.last() == Some(&index) && now < figure.end()?).then_some(now)
}

/// Returns to the end of the figure's script, and takes back every press.
pub(super) fn rewind(session: &mut Session) {
    start_after_requests(session);
    let (Some(figure), Some(run)) = (&mut session.embed.figure, &mut session.run) else { return };
    let Some(start) = figure.start else { return };
    if !std::mem::take(&mut figure.presses).is_empty() {
        run.rewind_to_mark(&start.mark);
        run.refresh_derived_state();
    }
    (figure.timing, figure.last_press, session.console.node) =
        (Timing::Until(start.end), None, None);
    skip_to_end(session);
}

/// Makes the result of the article's requests, such as its code blocks, the state to which Again returns.
fn start_after_requests(session: &mut Session) {
    let Some(figure) =
        session.embed.figure.as_mut().filter(|it| it.is_script_driven && it.end().is_none())
    else {
        return;
    };
    let Some(run) = &session.run else { return };
    let end = run.world().now();
    let Some(start) = figure.start else { return };
    figure.start = Some(Start { at: start.at.min(end), end, mark: run.mark() });
    figure.timing = Timing::Until(end);
    figure.presses.clear();
}

/// Plays what a press has done between these moments.
fn show(session: &mut Session, at: Time, end: Time) {
    let Some(run) = &session.run else { return };
    let has_narration = run.narration_steps().last().is_some_and(|it| at < it.at);
    let is_played =
        (has_narration || at + MIN_PLAYED < end) && !session.page.prefers_reduced_motion;
    // The hops of a write hide the election that loses it, so the press begins at the loss.
    let drawn_request = session.navigation.requests.drawn(run).filter(|it| it.started_at < at);
    let first = drawn_request.and_then(|it| it.lost_at()).unwrap_or(at).max(at);
    session.playback_handler().seek(if is_played { first } else { end });
    session.playback.play();
}

/// Returns the last command with its reply, or the reason why a line was refused.
fn run_lines(session: &mut Session, lines: &[LessonLine]) -> Result<Option<[String; 2]>, Notice> {
    if session.embed.figure.iter().any(|it| MAX_PRESSES <= it.presses.len()) {
        let limit = [("limit", MAX_PRESSES.into())];
        return Err(Notice::InvalidOption(text(
            session.page.lang,
            "figure-too-many-presses",
            &limit,
        )));
    }
    let mut reply = None;
    for line in lines {
        let log_len = session.run.as_ref().map_or(0, |run| run.log().len());
        run_line(session, line)?;
        if let (Some(DataLine::Send(request)), Some(run)) = (DataLine::of(line), &session.run) {
            reply =
                request.commands.last().map(|it| [requests::line(it), printed_since(run, log_len)]);
        }
        if let LessonLine::Type(typed) = line {
            session.perform(&LessonLine::Wait(REPLY_TIMEOUT_US));
            reply = Some([typed.clone(), console::view::partial_output(session).join(" ")]);
        }
    }
    Ok(reply)
}

/// The last line that a program has printed after this many entries of the log.
fn printed_since(run: &Run, log_len: usize) -> String {
    let outputs = run.log().iter().skip(log_len).filter_map(|it| match &it.kind {
        EntryKind::Output(output) => Some(String::from_utf8_lossy(&output.bytes)),
        _ => None,
    });
    outputs.collect::<String>().trim().lines().last().unwrap_or_default().to_owned()
}

fn parse(run: &Run, line: &LessonLine) -> ParsedLine {
    let LessonLine::Directive(text) = line else { return ParsedLine::Other };
    if let Ok(Some(line)) = NodeLine::parse(0, text) {
        return ParsedLine::Nodes(line);
    }
    let Ok(ScriptRequest::Apply(actions)) = run.directive(text) else { return ParsedLine::Other };
    let remaining = for_remaining_nodes(run, &actions, injects(line, FaultKind::Kill));
    if (1..actions.len()).contains(&remaining.len()) {
        ParsedLine::Remaining(remaining)
    } else {
        ParsedLine::Actions(actions)
    }
}

/// The actions without those that start a running node or, if `is_kill`, kill one that is down.
fn for_remaining_nodes(run: &Run, actions: &[Action], is_kill: bool) -> Vec<Action> {
    let is_running = |ix| run.shown_servers().contains(&ix).then(|| run.world().node(ix).is_some());
    let is_done = |action: &Action| match *action {
        Action::Start(ix) => is_running(ix) == Some(true),
        Action::KillProcess(ix) | Action::Kill(ix) => is_kill && is_running(ix) == Some(false),
        _ => false,
    };
    actions.iter().filter(|it| !is_done(it)).cloned().collect()
}

fn run_line(session: &mut Session, line: &LessonLine) -> Result<(), Notice> {
    let parsed = session.run.as_ref().map_or(ParsedLine::Other, |run| parse(run, line));
    if let Some(id) = session.run.as_ref().and_then(|run| no_op_reason(run, &parsed)) {
        return Err(Notice::InvalidOption(word(session.page.lang, id)));
    }
    // A typed line waits for its reply only while playback is paused.
    session.playback.pause();
    let mark = session.run.as_ref().map(Run::mark);
    let error = match parsed {
        // Not `session.perform`: a lesson's errors begin with script words that a reader does not know.
        ParsedLine::Nodes(line) => node_line::perform(session, line).err(),
        ParsedLine::Remaining(actions) => {
            for action in actions {
                session.context().act(action);
            }
            None
        }
        ParsedLine::Actions(_) | ParsedLine::Other => session.perform(line),
    };
    session.navigation.open(Topic::Failover);
    if let Some(why) = session.notice.take().or(error.map(Notice::InvalidOption)) {
        return Err(why);
    }
    place_client(session, line, mark.as_ref());
    Ok(())
}

/// Runs after a line of a figure's script or button. `cut-off` keeps the client with the nodes that it names.
pub(crate) fn place_client(session: &mut Session, line: &LessonLine, before: Option<&RunMark>) {
    if cuts_off(line) {
        session.route(OperationMessage::ClientBehind(true).into());
    }
    sync_client_side(session, before, cuts_off(line));
}

pub(super) fn cuts_off(line: &LessonLine) -> bool {
    injects(line, FaultKind::CutOff)
}

fn injects(line: &LessonLine, fault: FaultKind) -> bool {
    let LessonLine::Directive(text) = line else { return false };
    Directive::of(text).is_some_and(|it| it.name == fault.names().name)
}

/// The id of the reason, if the simulation would accept this line although it changes nothing.
fn no_op_reason(run: &Run, parsed: &ParsedLine) -> Option<&'static str> {
    let world = run.world();
    if let ParsedLine::Nodes(line) = parsed {
        return match line {
            NodeLine::Remove { node }
                if run
                    .servers()
                    .iter()
                    .any(|it| run.is_removed(*it) && run.name_of(*it) == *node) =>
            {
                Some("figure-removed")
            }
            NodeLine::Rebalance if !needs_rebalance(world) => Some("figure-balanced"),
            NodeLine::MoveNextKey | NodeLine::FinishMove if open_transfers(world).is_empty() => {
                Some("figure-no-open-slot")
            }
            _ => None,
        };
    }
    let ParsedLine::Actions(actions) = parsed else { return None };
    match &actions[..] {
        [Action::Rule(rule)] if world.rules().any(|it| it == rule) => Some("figure-fault-exists"),
        [Action::Heal] if world.rules().next().is_none() => Some("figure-no-fault"),
        _ => None,
    }
}
