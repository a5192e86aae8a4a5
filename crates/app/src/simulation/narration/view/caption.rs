//! Builds the caption: one sentence about the most important recent event, which is also what a screen reader
//! announces.
//!
//! During a failure the caption is the current chapter, and afterwards the summary of the whole story. Urgent events
//! (the cluster is down, it is up again, an acknowledged write is lost) are announced separately.

use super::chapter_text::{StoryProgress, story_progress};
use super::narrator::with_narrator;
use super::{initial_caption, log_sentence, operation, outage};
use crate::Session;
use crate::simulation::application::view::outcomes;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::narration::operation_text;
use crate::simulation::run::Run;
use crate::simulation::run::log_importance::{Importance, importance};
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::{moment, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::{Entry, SlotAvailability};
use slotlab_ui_protocol::view::caption::Caption;

/// How long a minor event stays in the caption before the last major one returns, in virtual microseconds.
const MINOR_EVENT_US: u64 = 400_000;
/// For how long a lost write is the urgent message, in virtual microseconds.
const LOSS_ANNOUNCED_US: u64 = 2_000_000;

/// Builds the caption.
pub fn draw(session: &Session) -> Caption {
    let Some(run) = &session.run else { return Caption::default() };
    let initial = initial_caption::description(session).map(|text| (run.zero(), text));
    let caption = initial.or_else(|| of_story(session, run)).or_else(|| of_log(session, run));
    let beginning = || (run.start(), word(session.page.lang, "caption-beginning"));
    let urgent = urgent_message(session, run);
    match caption.or_else(|| run.log().is_empty().then(beginning)) {
        Some((at, text)) => Caption { at: moment(session.page.lang, run.zero(), at), text, urgent },
        None => Caption { urgent, ..Caption::default() },
    }
}

/// The caption for the chapter on the screen, or the summary of the story whose card is open.
fn of_story(session: &Session, run: &Run) -> Option<(Time, String)> {
    let item = session.side_card()?;
    let (NarrationItem::Chapter(story, _) | NarrationItem::Card(story)) = item;
    if let Some(it) = run.operations().get(story) {
        let lang = session.page.lang;
        let NarrationItem::Chapter(_, nth) = item else {
            return Some((it.started_at(), operation::summary(lang, run, story)?.plain_text));
        };
        let &(at, phase) = it.chapters.get(nth)?;
        let [title, _] = operation_text::chapter(lang, run, it, phase);
        return Some((at, title));
    }
    with_narrator(session, run, |narrator| match item {
        NarrationItem::Chapter(story_index, nth) => {
            let story = run.stories().all().nth(story_index)?.until(narrator.now)?;
            let chapter = *story.chapters.get(nth)?;
            Some((chapter.at, narrator.chapter(&story, &chapter).summary))
        }
        NarrationItem::Card(story_index) => Some(match story_progress(run, story_index)? {
            StoryProgress::Chapter(story, chapter) => {
                (chapter.at, narrator.chapter(&story, &chapter).summary)
            }
            StoryProgress::Ended(story) => (
                story.began,
                outage::summary(narrator, run, &story)
                    + &outcomes::summary_text(narrator.lang, run, &story),
            ),
        }),
    })
}

/// The caption for the most important recent log entry, or else the last major one. Entries before the run's zero are
/// ignored once the cursor has passed it.
fn of_log(session: &Session, run: &Run) -> Option<(Time, String)> {
    let (now, log) = (run.world().now(), run.log());
    let newest_first = |min_importance: Importance| {
        let indexes = until(run.index().at_least(min_importance), log.len()).iter().rev();
        indexes.map(|&log_index| &log[log_index])
    };
    let is_news = |entry: &&Entry| run.zero() <= entry.at || now < run.zero();
    let sentence_of =
        |entry: &Entry| Some((entry.at, log_sentence::of(session.page.lang, run, entry)?));
    let mut recent: Vec<&Entry> = newest_first(Importance::Minor)
        .take_while(|entry| now.micros_since(entry.at) < MINOR_EVENT_US)
        .collect();
    recent.arrange_by(|entry| std::cmp::Reverse(importance(entry)));
    let latest = recent
        .into_iter()
        .chain(newest_first(Importance::Major))
        .filter(is_news)
        .find_map(sentence_of);
    // The commands of a removal would read like a failure.
    let Some((at, node)) = run.removal_since(latest.as_ref().map_or(run.start(), |it| it.0)) else {
        return latest;
    };
    Some((at, text(session.page.lang, "nodes-you-removed", &[("who", run.name_of(node).into())])))
}

/// The urgent message. It stays the same while its condition holds, so that it is announced only once.
fn urgent_message(session: &Session, run: &Run) -> String {
    let samples = run.timeline().availability();
    let slot_count = u32::from(Slot::COUNT);
    let served_all = samples.iter().any(|(_, sample)| sample.served() == slot_count);
    let serves_reads = || {
        samples.last().is_some_and(|(_, it)| it.spans.iter().any(|span| span.status.is_read_only()))
    };
    let id = match samples.last().map(|(_, sample)| sample.up()) {
        _ if lost_a_write(run) => "urgent-lost",
        Some(0) if served_all && !serves_reads() => "urgent-down",
        Some(up_count) if up_count == slot_count && was_down(samples) => "urgent-ok",
        _ => return String::new(),
    };
    word(session.page.lang, id)
}

/// Whether no slot was served after all had been once.
fn was_down(samples: &[(Time, SlotAvailability)]) -> bool {
    let mut after = samples.iter().skip_while(|(_, s)| s.served() != u32::from(Slot::COUNT));
    after.any(|(_, sample)| sample.up() == 0)
}

/// Whether a write was lost a moment ago.
fn lost_a_write(run: &Run) -> bool {
    let last = run.world().history().lost_writes().next_back().and_then(|write| write.lost_at());
    last.is_some_and(|at| run.world().now().micros_since(at) < LOSS_ANNOUNCED_US)
}
