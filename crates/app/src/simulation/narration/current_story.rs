//! Decides what the narration beside the stage shows: the current chapter of a failure's story, or the summary card of
//! a finished story.
//!
//! The card appears once the last chapter has been shown long enough. It stays until it is closed, even if the user
//! seeks to other moments from it, but seeking to a chapter shows that chapter. The texts are in `view`.

use crate::simulation::playback::state::Playback;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::story::{ChapterKind, Story, StoryOutcome};
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;

/// Identifies a story independently of its index in a branch: its node and its start time.
type StoryId = (ContainerIx, Time);

/// Tracks the story that was narrated last, and the state of its summary card.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NarrationState {
    last_story: Option<StoryId>,
    /// Whether the story's card is still open.
    is_card_open: bool,
    /// Whether the user has gone to a chapter in order to read it.
    is_reading_chapter: bool,
    /// Whether the user has moved the cursor since closing the card.
    has_moved_cursor: bool,
    /// Whether the current moment was reached by seeking instead of by playback.
    was_seek: bool,
    /// The story and chapter that were shown when the user chose this card. That chapter does not replace the card.
    suppressed_chapter: Option<(usize, usize)>,
}

/// The narration shown beside the stage. Stories and chapters are identified by their indexes in the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NarrationItem {
    /// A chapter, given as story index and chapter index.
    Chapter(usize, usize),
    /// The summary card of the story with this index.
    Card(usize),
}

impl NarrationState {
    /// Whether the user opened this card from another card.
    pub fn is_chosen(&self) -> bool {
        self.suppressed_chapter.is_some()
    }
    /// Records that the user went to a chapter.
    pub(crate) fn on_chapter_opened(&mut self) {
        self.is_reading_chapter = true;
    }
    /// Records that the user moved the cursor to some other moment.
    pub(crate) fn on_cursor_moved(&mut self) {
        (self.is_reading_chapter, self.has_moved_cursor, self.was_seek) = (false, true, true);
    }
    /// Resets the state, so that a story is narrated again from its beginning.
    pub(crate) fn restart(&mut self) {
        *self = NarrationState::default();
    }
    fn finish_story(&mut self, name: StoryId) {
        *self = NarrationState {
            last_story: Some(name),
            is_card_open: true,
            ..NarrationState::default()
        };
    }
}

fn name(story: &Story) -> StoryId {
    (story.node, story.began)
}

/// The identifier of an operation, if it has ended at the cursor.
fn ended_operation(run: &Run, story: usize) -> Option<StoryId> {
    let operation = run.operations().get(story)?;
    (operation.end()?.0 <= run.world().now()).then(|| (operation.node, operation.started_at()))
}

/// Whether a story continues after `now`. It ends when service is restored, so later chapters about the old master's
/// return or a replica's migration do not count.
pub fn continues_after(story: &Story, now: Time) -> bool {
    story.chapters.iter().any(|chapter| now < chapter.at && !chapter.kind.is_after_recovery())
}

impl NarrationState {
    /// The chapter or card to show beside the stage, if any.
    pub(crate) fn side_item(&self, run: &Run, playback: &Playback) -> Option<NarrationItem> {
        self.latest(run, playback).filter(
            |&(NarrationItem::Chapter(story, _) | NarrationItem::Card(story))| {
                let failed = run.stories().all().nth(story).map(|it| it.node);
                let node = failed.or_else(|| Some(run.operations().get(story)?.node));
                node.is_none_or(|ix| !run.is_removed(ix))
            },
        )
    }

    fn latest(&self, run: &Run, playback: &Playback) -> Option<NarrationItem> {
        let stories = run.stories();
        let now = run.world().now();
        // If the cursor is before the story was known, the earlier narration is shown instead.
        let is_last_story =
            |story: &Story| Some(name(story)) == self.last_story && story.until(now).is_some();
        let card_story = stories.all().position(is_last_story).or_else(|| {
            let mut all = run.operations().all().map(|(story, _)| story);
            all.find(|story| {
                self.last_story.is_some() && ended_operation(run, *story) == self.last_story
            })
        });
        let card = card_story.filter(|_| self.is_card_open).map(NarrationItem::Card);
        let step = playback.auto_speed.step().filter(|step| step.at <= now);
        let chapter =
            step.map(|step| NarrationItem::Chapter(step.chapter_index.0, step.chapter_index.1));
        if self.is_reading_chapter {
            return chapter.or(card);
        }
        let replaces_card = |story_index: usize, chapter_nth| {
            let is_new = Some(story_index) != card_story
                && !yields_to_card(run, playback, story_index, chapter_nth, card_story);
            let is_new = is_new || is_return(run, playback, story_index, chapter_nth);
            is_new && self.suppressed_chapter != Some((story_index, chapter_nth))
        };
        match step.is_some_and(|step| replaces_card(step.chapter_index.0, step.chapter_index.1)) {
            true if playback.playing || !self.was_seek || card.is_none() => chapter,
            // Seeking back into a story whose card was closed shows its chapters again.
            _ if card.is_none() && self.has_moved_cursor => {
                let story = step.and_then(|step| stories.all().nth(step.chapter_index.0));
                chapter.filter(|_| story.is_some_and(|story| continues_after(story, now)))
            }
            _ => card,
        }
    }

    /// Keeps the current chapter from being shown as news if it only reports the old master's return. Used after an
    /// undo.
    pub(crate) fn suppress_return_chapter(&mut self, run: &Run, playback: &Playback) {
        let Some(step) = playback.auto_speed.step() else { return };
        let story = run.stories().all().nth(step.chapter_index.0);
        let is_return_chapter = story.is_some_and(|story| {
            let chapter = story.chapters.get(step.chapter_index.1);
            story.is_resolved() && chapter.is_some_and(|chapter| chapter.kind.is_after_recovery())
        });
        if is_return_chapter {
            self.suppressed_chapter = Some(step.chapter_index);
        }
    }

    /// Restores the narration when a run is reopened at the moment at which it was left.
    pub(crate) fn restore(&mut self, run: &Run, playback: &mut Playback) {
        playback.auto_speed.mark_all_shown(0, run.narration_steps());
        let step = playback.auto_speed.step();
        let story = step.and_then(|step| run.stories().all().nth(step.chapter_index.0));
        if let Some(story) = story.filter(|story| story.is_resolved()) {
            self.finish_story(name(story));
            self.suppress_return_chapter(run, playback);
        } else if let Some(name) = step.and_then(|step| ended_operation(run, step.chapter_index.0))
        {
            self.finish_story(name);
        }
    }

    /// Replaces the open card with that of another failure.
    pub(crate) fn open_card(&mut self, run: &Run, playback: &Playback, story: usize) {
        let story = run.stories().all().nth(story);
        if let Some(name) = story.map(name) {
            self.finish_story(name);
            self.suppressed_chapter = playback.auto_speed.step().map(|step| step.chapter_index);
        }
    }

    /// Opens the card once the narration of the current story has finished.
    pub(crate) fn update(&mut self, run: &Run, playback: &Playback) {
        self.was_seek &= !playback.playing;
        let Some(step) = playback.auto_speed.step() else { return };
        if let Some(operation) = run.operations().get(step.chapter_index.0) {
            let is_last = operation.chapters.len() == step.chapter_index.1 + 1;
            let is_new = |name: &StoryId| {
                is_last && (self.is_reading_chapter || self.last_story != Some(*name))
            };
            if let Some(name) = ended_operation(run, step.chapter_index.0).filter(is_new) {
                self.finish_story(name);
            }
            return;
        }
        let Some(story) = run.stories().all().nth(step.chapter_index.0) else { return };
        let Some(chapter) = story.chapters.get(step.chapter_index.1) else { return };
        let auto_speed = &playback.auto_speed;
        let is_at_end = match playback.speed {
            _ if chapter.kind == ChapterKind::ServedAgain => true,
            PlaybackSpeed::Auto => auto_speed.is_done(),
            PlaybackSpeed::Fixed(_) => story.chapters.len() == step.chapter_index.1 + 1,
        };
        let is_already_finished = self.last_story == Some(name(story)) && !self.is_reading_chapter
            || self.suppressed_chapter == Some(step.chapter_index);
        // The old master's return opens no card while a later failure is being narrated.
        let now = run.world().now();
        let mut later = run.stories().all().skip(step.chapter_index.0 + 1);
        if chapter.kind.is_after_recovery() && later.any(|other| other.began <= now) {
            return;
        }
        if is_at_end
            && auto_speed.has_min_time_passed()
            && story.is_resolved()
            && !is_already_finished
        {
            self.finish_story(name(story));
        }
    }
}

/// Whether this chapter should yield to the card of `card_story`. It does if it only reports an old master's return
/// and has been shown long enough, while the failover in `card_story` is stuck, which matters more.
fn yields_to_card(
    run: &Run,
    playback: &Playback,
    story_index: usize,
    chapter_nth: usize,
    card_story: Option<usize>,
) -> bool {
    let Some(card_story) = card_story else { return false };
    let (story, card_story) =
        (run.stories().all().nth(story_index), run.stories().all().nth(card_story));
    let return_chapter = story.and_then(|story| story.chapters.get(chapter_nth));
    let known_story = card_story.and_then(|card_story| card_story.until(run.world().now()));
    return_chapter.is_some_and(|chapter| chapter.kind.is_after_recovery())
        && known_story
            .is_some_and(|card_story| matches!(card_story.outcome, StoryOutcome::Stuck { .. }))
        && playback.auto_speed.has_min_time_passed()
}

/// Whether this chapter reports the old master's return and has not been shown long enough. It is shown even though its
/// story has already finished.
fn is_return(run: &Run, playback: &Playback, story_index: usize, chapter_nth: usize) -> bool {
    let story = run.stories().all().nth(story_index);
    let chapter = story.and_then(|story| story.chapters.get(chapter_nth));
    chapter.is_some_and(|chapter| chapter.kind.is_after_recovery())
        && !playback.auto_speed.has_min_time_passed()
}
