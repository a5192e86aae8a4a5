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
pub(crate) fn of(state: LessonState<'_>, seeing: &PredictionRun) -> Vec<(Time, RunMoment)> {
    let (Some(run), Some(begin)) =
        (state.run, state.lessons.active.as_ref().and_then(|at| at.part_start()))
    else {
        return Vec::new();
    };
    let within = |at: Time| begin.at < at && at <= seeing.end;
    let mut found = Vec::new();
    let stories = run.stories_of(seeing.branch_id()).filter(|_| !state.lessons.hides_replicas());
    for story in stories.into_iter().flat_map(|all| all.all()) {
        let Some(story) = story.until(seeing.end).filter(|it| within(it.began)).map(Rc::new) else {
            continue;
        };
        for (index, chapter) in story.chapters.iter().enumerate() {
            let is_vote = matches!(chapter.kind, ChapterKind::Vote | ChapterKind::VoteDenied(_));
            if !is_vote && within(chapter.at) {
                found.push((chapter.at, RunMoment::Chapter(story.clone(), index)));
            }
        }
    }
    found.extend(
        typed_commands(run, seeing, within)
            .into_iter()
            .map(|(at, text)| (at, RunMoment::Command(text))),
    );
    found.arrange_by(|(at, _)| *at);
    found
}

/// The typed lines, each with the beginning of its reply.
fn typed_commands(
    run: &Run,
    seeing: &PredictionRun,
    within: impl Fn(Time) -> bool,
) -> Vec<(Time, String)> {
    let log = run.timeline().log_of(seeing.branch_id());
    let mut found: Vec<(Time, String)> = Vec::new();
    let mut waits = false;
    for entry in log.iter().filter(|entry| within(entry.at)) {
        match (&entry.kind, entry.source) {
            (EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }), _) => {
                waits = true;
                found.push((entry.at, line.clone()));
            }
            (EntryKind::Output(output), EntrySource::Client(_)) if waits => {
                let Some((at, said)) = found.last_mut() else { continue };
                let text = String::from_utf8_lossy(&output.bytes);
                // Skip blank lines and the prompt.
                let description = |line: &&str| !line.trim().is_empty() && !line.ends_with("> ");
                for line in text.lines().filter(description) {
                    // Use the time of the command's last output, when its effect is visible.
                    *at = entry.at;
                    match said.lines().count() {
                        ..=MAX_REPLY_LINES => *said = format!("{said}\n{line}"),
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
