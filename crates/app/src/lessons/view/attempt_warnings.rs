//! Warnings about a student's work: it cannot be graded, or it is not being saved.

use crate::Session;
use crate::formats::hand_in::MAX_PART_US;
use crate::formats::limits::{MAX_PART_ACTIONS, MAX_PART_DATA, MAX_PART_EVENTS, MAX_PART_TEXT};
use crate::formats::{Lesson, PartError};
use crate::lessons::StudentAttempt;
use slotlab_common::i18n::{Arg, Lang, text, word};

/// Why a part cannot be graded, in a sentence for the student or the teacher.
pub(crate) fn part_error(lang: Lang, error: PartError) -> String {
    const HOUR_US: u64 = 3_600_000_000;
    let id = match error {
        PartError::TooLong => "part-too-long",
        PartError::TooManyEvents => "part-too-many-events",
        PartError::TooLarge => "part-too-large",
        PartError::TooMuchData => "part-too-much-data",
        PartError::NotReplayable => "part-impossible",
        PartError::Omitted => "scorm-part-omitted",
    };
    let limits = [
        ("hours", Arg::from(MAX_PART_US / HOUR_US)),
        ("millions", (MAX_PART_EVENTS / 1_000_000).into()),
        ("actions", MAX_PART_ACTIONS.into()),
        ("kilobytes", (MAX_PART_TEXT / 1_000).into()),
        ("megabytes", (MAX_PART_DATA / 1_000_000).into()),
    ];
    text(lang, id, &limits)
}

/// The warnings for the exercise that a student has open.
pub(crate) fn for_exercise(session: &Session) -> Vec<String> {
    if session.open_attempt().is_none() {
        return Vec::new();
    }
    ungradable(session).into_iter().chain(omitted(session)).chain(unsaved(session)).collect()
}

/// The warning that the open part was resumed without some of its work.
fn omitted(session: &Session) -> Option<String> {
    let is_omitted =
        session.open_attempt()?.log.omitted.affects(session.lessons.active.as_ref()?.part);
    is_omitted.then(|| word(session.page.lang, "scorm-part-restored"))
}

/// A message for each unsolved part with an answer that handing in could not read.
pub(super) fn unreadable(lang: Lang, attempt: &StudentAttempt, lesson: &Lesson) -> Vec<String> {
    let parts = attempt.parts_with_drafts(lesson.steps()).into_iter();
    let titles = parts.map(|part| lesson.parts[part].title.as_str());
    titles.map(|title| text(lang, "hand-in-unreadable", &[("part", title.into())])).collect()
}

/// The warning that the browser refuses to save, if it does.
pub(crate) fn unsaved(session: &Session) -> Option<String> {
    let storage = &session.storage;
    let id = if storage.is_forbidden { "work-unsaved-forbidden" } else { "work-unsaved-full" };
    storage.has_unsaved().then(|| word(session.page.lang, id))
}

/// Why the open part cannot be graded, and how to fix that.
fn ungradable(session: &Session) -> Option<String> {
    let (lang, error) = (session.page.lang, session.lessons.active.as_ref()?.error?);
    let fix = match error {
        PartError::TooLong | PartError::TooManyEvents => "part-fix-rewind",
        PartError::TooLarge | PartError::TooMuchData => "part-fix-undo",
        PartError::NotReplayable | PartError::Omitted => "part-fix-restart",
    };
    Some(format!("{} {}", part_error(lang, error), word(lang, fix)))
}
