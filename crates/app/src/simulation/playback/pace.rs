//! How long a chapter stays at the speed Auto: for the time that its text takes to read, or until Next if the user chose
//! that. A chapter that was narrated before passes briskly, unless the user went back to watch it.

use super::state::Playback;
use crate::effects::Effects;
use crate::formats::part_view::Pace;
use crate::simulation::narration::operation_text;
use crate::simulation::run::Run;
use crate::simulation::run::story_steps::NarrationStep;
use slotlab_common::i18n::Lang;
use slotlab_engine::story::ChapterKind;
use slotlab_engine::story::narrator::Narrator;
use slotlab_ui_protocol::page::NarrationPace;

/// The time to read one letter, in microseconds: about 230 English words a minute.
const LETTER_US: u64 = 45_000;
/// The number of letters that one Hangul syllable counts as.
const LETTERS_PER_SYLLABLE: u64 = 2;
/// How long a repeated chapter stays, in microseconds.
const REPEAT_US: u64 = 400_000;
/// How long a repeated first chapter stays, in microseconds. It leaves time to see the keys become unavailable, or to
/// cause a second failure.
const REPEAT_FIRST_US: u64 = 2_500_000;

impl Playback {
    pub(crate) fn set_pace(&mut self, pace: NarrationPace, effects: &mut Effects) {
        self.pace = pace;
        effects.persist(NarrationPace::STORAGE_KEY, pace.name());
    }

    /// Handles the Next button: releases the current chapter and resumes playback.
    pub(crate) fn continue_narration(&mut self) {
        self.auto_speed.release(self.playing);
        self.play();
    }

    /// Updates the narration after time was advanced for a reply. An operation that began meanwhile is narrated from
    /// its first chapter.
    pub(crate) fn sync_after_reply(&mut self, run: &Run, lang: Lang) {
        let begins_operation = |step: &NarrationStep| {
            step.is_first && run.operations().get(step.chapter_index.0).is_some()
        };
        match run
            .narration_steps()
            .iter()
            .rposition(begins_operation)
            .filter(|it| self.auto_speed.steps_shown() <= *it)
        {
            Some(first) => {
                self.auto_speed.jump_to_step(run.narration_steps(), first + 1);
                self.pace_step(run, lang, None, false);
            }
            None => self.auto_speed.mark_all_shown(0, run.narration_steps()),
        }
    }

    /// Sets how long the step that has just appeared stays on the screen. `can_wait` is whether there is a Next button.
    pub(super) fn pace_step(
        &mut self,
        run: &Run,
        lang: Lang,
        before: Option<NarrationStep>,
        can_wait: bool,
    ) {
        let Some(step) = self.auto_speed.step().copied() else { return };
        let kind = |step: NarrationStep| {
            Some(
                run.stories()
                    .all()
                    .nth(step.chapter_index.0)?
                    .chapters
                    .get(step.chapter_index.1)?
                    .kind,
            )
        };
        let chapter = run
            .operations()
            .get(step.chapter_index.0)
            .and_then(|it| it.chapters.get(step.chapter_index.1));
        let ends_operation = chapter.is_some_and(|(_, phase)| phase.is_last());
        // All votes of an election play at one speed.
        let is_same_kind = kind(step).is_some()
            && before.filter(|it| it.chapter_index.0 == step.chapter_index.0).and_then(kind)
                == kind(step);
        if !is_same_kind {
            self.is_repeat = self.seen_chapters.note_repeat(run, step);
        }
        let is_live = run.timeline().horizon() <= run.world().now();
        let repeat_us = if step.is_first { REPEAT_FIRST_US } else { REPEAT_US };
        match self.pace {
            _ if self.lesson_pace.is_some_and(|it| !it.is_narrated()) => {
                self.auto_speed.play_fast(repeat_us)
            }
            _ if self.lesson_pace == Some(Pace::Step) => self.pause(),
            NarrationPace::Read | NarrationPace::Quick if self.is_repeat && is_live => {
                self.auto_speed.play_fast(repeat_us);
            }
            NarrationPace::Quick => {}
            _ if self.hides_chapters => {}
            // The summary of an operation repeats its last chapter, and stays.
            _ if ends_operation => {}
            // The card shows the outcome in place of this chapter, and keeps it.
            _ if can_wait && kind(step) == Some(ChapterKind::ServedAgain) => {}
            // A second vote has the text of the first.
            _ if kind(step).is_some() && before.and_then(kind) == kind(step) => {}
            NarrationPace::Step if can_wait => self.pause(),
            _ => self.auto_speed.hold_for(reading_time(run, lang, step).unwrap_or(0)),
        }
    }
}

fn reading_time(run: &Run, lang: Lang, step: NarrationStep) -> Option<u64> {
    let letters = |letter: char| if letter.is_ascii() { 1 } else { LETTERS_PER_SYLLABLE };
    Some(chapter_text(run, lang, step)?.chars().map(letters).sum::<u64>() * LETTER_US)
}

fn chapter_text(run: &Run, lang: Lang, step: NarrationStep) -> Option<String> {
    if let Some(it) = run.operations().get(step.chapter_index.0) {
        return Some(
            operation_text::chapter(lang, run, it, it.chapters.get(step.chapter_index.1)?.1)
                .concat(),
        );
    }
    let (now, name) = (run.world().now(), |ix| run.name_of(ix));
    let story = run.stories().all().nth(step.chapter_index.0)?.until(now)?;
    let narrator = Narrator { lang, zero: run.zero(), now, name: &name };
    let worded = narrator.chapter(&story, story.chapters.get(step.chapter_index.1)?);
    Some(worded.title + &worded.description)
}
