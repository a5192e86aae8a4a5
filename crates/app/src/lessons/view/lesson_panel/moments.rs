//! Builds the list of moments that explains the outcome of a prediction. Each moment is a link that seeks to its time.

pub use slotlab_ui_protocol::view::class::MomentLink;

use super::{PieceView, Rich, TaskView};
use crate::Session;
use crate::lessons::PredictionRun;
use crate::lessons::moments::{self, RunMoment};
use crate::simulation::console::view::plain;
use crate::simulation::narration::view::narrator::with_teller;
use crate::simulation::narration::view::outage;
use crate::simulation::playback::view::time_format::row;
use slotlab_engine::diagnosis::Wording;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::msg::{Message, PlaybackMessage};

/// Returns the moments of a prediction's run, and the reason why the cluster stays down, if it does.
pub(super) fn draw(session: &Session, seeing: &PredictionRun) -> (Vec<MomentLink>, String) {
    last(session, seeing, seeing.end, moments::MAX)
}

/// Like `draw`, but limited to the last `count` moments up to `end`.
pub(super) fn last(
    session: &Session,
    seeing: &PredictionRun,
    end: Time,
    count: usize,
) -> (Vec<MomentLink>, String) {
    let Some(run) = &session.run else { return Default::default() };
    let all = moments::of(session.lesson_state(), seeing).into_iter().filter(|it| it.0 <= end);
    let mut found: Vec<(Time, String, bool)> = with_teller(session, run, |teller| {
        all.map(|(at, moment)| match moment {
            RunMoment::Chapter(story, index) => {
                (at, teller.chapter(&story, &story.chapters[index]).title, false)
            }
            RunMoment::Command(text) => {
                (at, text.lines().map(plain).collect::<Vec<_>>().join("\n"), true)
            }
        })
        .collect()
    });
    found.dedup();
    let extra = found.len().saturating_sub(count);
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
                msg: Message::Playback(PlaybackMessage::Seek(at)),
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

/// The result of a step that has no text for it: why the cluster that the learner has broken stays down.
pub(super) fn outage_cause(session: &Session) -> Option<PieceView> {
    let (lang, run) = (session.page.lang, session.run.as_ref()?);
    let (diagnosis, wording) = (run.diagnosis(), Wording { lang, name: &|ix| run.name_of(ix) });
    let cause = diagnosis.causes().next().filter(|_| diagnosis.is_down)?;
    let says = format!("{}. {}", wording.title(cause), outage::cause_text(wording, run, cause));
    Some(PieceView::Text(Rich::of(&says)))
}
