//! How what was predicted came about: its moments, each of which one can go to.

pub use slotlab_protocol::view::class::MomentLink;

use super::{PieceView, Rich, TaskView};
use crate::app::Session;
use crate::app::console::view::plain;
use crate::app::lessons::Seeing;
use crate::app::narration::view::narrator::with_teller;
use crate::app::narration::view::outage;
use crate::app::playback::view::time_format::row;
use crate::app::run::Run;
use crate::protocol::msg::Msg;
use crate::sim::{Action, What, Who};
use crate::story::ChapterKind;
use crate::words::Time;
use crate::words::order::Arrange;

/// More moments are no explanation.
const MAX: usize = 12;
const MAX_REPLY_LINES: usize = 2;

/// The moments of what was watched, and why the cluster stays down, if it does.
pub(super) fn draw(session: &Session, seeing: &Seeing) -> (Vec<MomentLink>, String) {
    let (Some(run), Some(begin)) =
        (&session.run, session.class.at.as_ref().and_then(|at| at.begin()))
    else {
        return Default::default();
    };
    let within = |at: Time| begin.at < at && at <= seeing.end;
    let mut found: Vec<(Time, String, bool)> = Vec::new();
    with_teller(session, run, |teller| {
        if session.class.hides_replicas() {
            return;
        }
        for story in run.stories_of(seeing.branch_id()).into_iter().flat_map(|all| all.all()) {
            let Some(story) = story.until(seeing.end).filter(|own| within(own.began)) else {
                continue;
            };
            for chapter in &story.chapters {
                let is_vote = matches!(chapter.kind, ChapterKind::Vote | ChapterKind::Refusal(_));
                if !is_vote && within(chapter.at) {
                    found.push((chapter.at, teller.chapter(&story, chapter).title, false));
                }
            }
        }
    });
    found.extend(typed(run, seeing, within));
    found.arrange_by(|(at, ..)| *at);
    found.dedup();
    let extra = found.len().saturating_sub(MAX);
    found.drain(..extra);
    let now = run.world().now();
    let last = found.iter().rposition(|(at, ..)| *at <= now);
    let times: Vec<Time> = found.iter().map(|(at, ..)| *at).collect();
    let times = row(session.page.lang, run.zero(), &times);
    let moments =
        found.into_iter().zip(times).enumerate().map(|(nth, ((at, text, is_code), time))| {
            MomentLink {
                at,
                time,
                text,
                is_code,
                msg: Msg::Seek(at),
                is_current: last == Some(nth) && now < seeing.end,
            }
        });
    let cause = outage::cause(session.page.lang, run).filter(|_| !session.class.hides_replicas());
    (moments.collect(), cause.unwrap_or_default())
}

/// Adds why the cluster stays down unless the part explains its result, and the commands unless it shows output.
pub(super) fn append_evidence(text: &mut Vec<PieceView>, task: &TaskView) {
    let TaskView::Seen { moments, cause, .. } = task else { return };
    if !cause.is_empty() && !text.iter().any(|it| matches!(it, PieceView::Text(_))) {
        text.push(PieceView::Text(Rich::marked(cause)));
    }
    let commands: Vec<String> =
        moments.iter().filter(|it| it.is_code).map(|it| format!("> {}", it.text)).collect();
    if !commands.is_empty() && !text.iter().any(|it| matches!(it, PieceView::Output(_))) {
        text.push(PieceView::Output(commands));
    }
}

/// What was typed, with what was answered.
fn typed(run: &Run, seeing: &Seeing, within: impl Fn(Time) -> bool) -> Vec<(Time, String, bool)> {
    let log = run.timeline().log_of(seeing.branch_id());
    let mut found: Vec<(Time, String, bool)> = Vec::new();
    let mut waits = false;
    for entry in log.iter().filter(|entry| within(entry.at)) {
        match (&entry.what, entry.who) {
            (What::Action(Action::Type { line, .. } | Action::Shell { line, .. }), _) => {
                waits = true;
                found.push((entry.at, line.clone(), true));
            }
            (What::Output(output), Who::Client(_)) if waits => {
                let Some((at, said, _)) = found.last_mut() else { continue };
                let text = String::from_utf8_lossy(&output.bytes);
                // The prompt comes by itself, and says nothing.
                let says = |line: &&str| !line.trim().is_empty() && !line.ends_with("> ");
                for line in text.lines().filter(says) {
                    // At its last output, a command's effect is visible.
                    *at = entry.at;
                    match said.lines().count() {
                        ..=MAX_REPLY_LINES => *said = format!("{said}\n{}", plain(line)),
                        _ if said.ends_with('…') => {}
                        _ => said.push_str(" …"),
                    }
                }
            }
            _ => {}
        }
    }
    found
}
