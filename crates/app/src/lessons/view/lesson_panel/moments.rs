//! Builds the list of moments that explains the outcome of a prediction. Each moment is a link that seeks to its time.

use super::Rich;
use crate::Session;
use crate::lessons::PredictionRun;
use crate::lessons::moments::{self, RunMoment};
use crate::simulation::console::view::strip_ansi;
use crate::simulation::narration::view::narrator::with_narrator;
use crate::simulation::narration::view::outage;
use crate::simulation::playback::view::time_format::row;
use slotlab_common::primitives::Time;
use slotlab_engine::diagnosis::DiagnosisFormatter;
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::view::lesson_part::{BlockView, MomentLink, TaskView};

/// Returns the moments of a prediction's run, and the reason why the cluster stays down, if it does.
pub(super) fn draw(session: &Session, prediction: &PredictionRun) -> (Vec<MomentLink>, String) {
    last(session, prediction, prediction.end, moments::MAX_MOMENTS)
}

/// Like `draw`, but limited to the last `count` moments up to `end`.
pub(super) fn last(
    session: &Session,
    prediction: &PredictionRun,
    end: Time,
    count: usize,
) -> (Vec<MomentLink>, String) {
    let Some(run) = &session.run else { return Default::default() };
    let until_end =
        moments::of(session.lesson_state(), prediction).into_iter().filter(|it| it.0 <= end);
    let mut rows: Vec<(Time, String, bool)> = with_narrator(session, run, |narrator| {
        until_end
            .map(|(at, moment)| match moment {
                RunMoment::Chapter(story, index) => {
                    (at, narrator.chapter(&story, &story.chapters[index]).title, false)
                }
                RunMoment::Command(text) => {
                    (at, text.lines().map(strip_ansi).collect::<Vec<_>>().join("\n"), true)
                }
            })
            .collect()
    });
    rows.dedup();
    let extra = rows.len().saturating_sub(count);
    rows.drain(..extra);
    let now = run.world().now();
    let last = rows.iter().rposition(|(at, ..)| *at <= now);
    let times: Vec<Time> = rows.iter().map(|(at, ..)| *at).collect();
    let times = row(session.page.lang, run.zero(), &times);
    let moments =
        rows.into_iter().zip(times).enumerate().map(|(nth, ((at, text, is_code), time))| {
            MomentLink {
                at,
                time,
                text,
                is_code,
                msg: Message::Playback(PlaybackMessage::Seek(at)),
                is_current: last == Some(nth) && now < prediction.end,
            }
        });
    let cause = outage::cause(session.page.lang, run).filter(|_| !session.lessons.hides_replicas());
    (moments.collect(), cause.unwrap_or_default())
}

/// Adds why the cluster stays down unless the part explains its result, and the commands unless it shows output.
pub(super) fn append_evidence(text: &mut Vec<BlockView>, task: &TaskView) {
    let TaskView::Outcome { moments, cause, .. } = task else { return };
    if !cause.is_empty() && !text.iter().any(|it| matches!(it, BlockView::Text(_))) {
        text.push(BlockView::Text(Rich::from_markup(cause)));
    }
    let commands: Vec<String> =
        moments.iter().filter(|it| it.is_code).map(|it| format!("> {}", it.text)).collect();
    if !commands.is_empty() && !text.iter().any(|it| matches!(it, BlockView::Output(_))) {
        text.push(BlockView::Output(commands));
    }
}

/// The result of a step that has no text for it: why the cluster that the learner has broken stays down.
pub(super) fn outage_cause(session: &Session) -> Option<BlockView> {
    let (lang, run) = (session.page.lang, session.run.as_ref()?);
    let (diagnosis, formatter) =
        (run.diagnosis(), DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) });
    let cause = diagnosis.causes().next().filter(|_| diagnosis.is_down)?;
    let description =
        format!("{}. {}", formatter.title(cause), outage::cause_text(formatter, run, cause));
    Some(BlockView::Text(Rich::of(&description)))
}
