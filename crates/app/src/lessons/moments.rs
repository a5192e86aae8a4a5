//! Collects the key moments that explain the outcome of a prediction: the chapters of its failures, and its commands.

use super::PredictionRun;
use super::query::LessonState;
use crate::simulation::run::Run;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::{Action, EntryKind, EntrySource};
use slotlab_engine::story::{ChapterKind, Story};
use std::rc::Rc;

/// The maximum number of moments shown. A longer run shows only its last ones.
pub(crate) const MAX_MOMENTS: usize = 12;
const MAX_REPLY_LINES: usize = 2;

pub(crate) enum RunMoment {
    /// A failure's story and the index of one of its chapters.
    Chapter(Rc<Story>, usize),
    /// A typed line, and the beginning of its raw reply.
    Command(String),
}

/// Returns the moments of a prediction's run in chronological order.
pub(crate) fn of(state: LessonState<'_>, prediction: &PredictionRun) -> Vec<(Time, RunMoment)> {
    let (Some(run), Some(begin)) =
        (state.run, state.lessons.active.as_ref().and_then(|at| at.part_start()))
    else {
        return Vec::new();
    };
    let is_within = |at: Time| begin.at < at && at <= prediction.end;
    let mut moments = Vec::new();
    let stories =
        run.stories_of(prediction.branch_id()).filter(|_| !state.lessons.hides_replicas());
    for story in stories.into_iter().flat_map(|all| all.all()) {
        let Some(story) = story.until(prediction.end).filter(|it| is_within(it.began)).map(Rc::new)
        else {
            continue;
        };
        for (index, chapter) in story.chapters.iter().enumerate() {
            let is_vote = matches!(chapter.kind, ChapterKind::Vote | ChapterKind::VoteDenied(_));
            if !is_vote && is_within(chapter.at) {
                moments.push((chapter.at, RunMoment::Chapter(story.clone(), index)));
            }
        }
    }
    moments.extend(
        typed_commands(run, prediction, is_within)
            .into_iter()
            .map(|(at, text)| (at, RunMoment::Command(text))),
    );
    moments.arrange_by(|(at, _)| *at);
    moments
}

/// The typed lines, each with the beginning of its reply.
fn typed_commands(
    run: &Run,
    prediction: &PredictionRun,
    is_within: impl Fn(Time) -> bool,
) -> Vec<(Time, String)> {
    let log = run.timeline().log_of(prediction.branch_id());
    let mut commands: Vec<(Time, String)> = Vec::new();
    let mut has_command = false;
    for entry in log.iter().filter(|entry| is_within(entry.at)) {
        match (&entry.kind, entry.source) {
            (EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }), _) => {
                has_command = true;
                commands.push((entry.at, line.clone()));
            }
            (EntryKind::Output(output), EntrySource::Client(_)) if has_command => {
                let Some((at, transcript)) = commands.last_mut() else { continue };
                let text = String::from_utf8_lossy(&output.bytes);
                for line in text.lines().filter(|line| !line.trim().is_empty()) {
                    // Use the time of the command's last output, when its effect is visible.
                    *at = entry.at;
                    match transcript.lines().count() {
                        ..=MAX_REPLY_LINES => *transcript = format!("{transcript}\n{line}"),
                        _ if transcript.ends_with('…') => {}
                        _ => transcript.push_str(" …"),
                    }
                }
            }
            _ => {}
        }
    }
    commands
}
