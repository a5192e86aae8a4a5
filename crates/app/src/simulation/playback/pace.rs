//! How long a chapter stays at the speed Auto: for the time that its text takes to read, or until Next if the user chose
//! that. A chapter that was narrated before passes briskly, unless the user went back to watch it.

use super::state::Playback;
use crate::effects::Effects;
use crate::simulation::narration::operation_text;
use crate::simulation::run::Run;
use crate::simulation::run::story_steps::Beat;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::page::NarrationPace;
use slotlab_engine::story::ChapterKind;
use slotlab_engine::story::tell::Teller;
use crate::formats::part_view::Pace;

/// The time to read one letter, in microseconds: about 230 English words a minute.
const LETTER_US: u64 = 45_000;
/// The number of letters that one Hangul syllable counts as.
const LETTERS_PER_SYLLABLE: u64 = 2;
/// How long a repeated chapter stays, in microseconds.
const BRISK_US: u64 = 400_000;
/// How long a repeated first chapter stays, in microseconds. It leaves time to see the keys become unavailable, or to
/// cause a second failure.
const BRISK_FIRST_US: u64 = 2_500_000;

impl Playback {
    pub(crate) fn set_pace(&mut self, pace: NarrationPace, effects: &mut Effects) {
        self.pace = pace;
        effects.persist(NarrationPace::STORAGE_KEY, pace.name());
    }

    /// Handles the Next button: releases the current chapter and resumes playback.
    pub(crate) fn go_on(&mut self) {
        self.director.release(self.playing);
        self.play();
    }

    /// Updates the narration after time was advanced for a reply. An operation that began meanwhile is narrated from
    /// its first chapter.
    pub(crate) fn follow_reply(&mut self, run: &Run, lang: Lang) {
        let begins = |beat: &Beat| beat.begins && run.operations().get(beat.of.0).is_some();
        match run.beats().iter().rposition(begins).filter(|it| self.director.told() <= *it) {
            Some(first) => {
                self.director.jump_to_beat(run.beats(), first + 1);
                self.pace_beat(run, lang, None, false);
            }
            None => self.director.follow(0, run.beats()),
        }
    }

    /// Sets how long the beat that has just appeared stays on the screen. `can_wait` is whether there is a Next button.
    pub(super) fn pace_beat(
        &mut self,
        run: &Run,
        lang: Lang,
        before: Option<Beat>,
        can_wait: bool,
    ) {
        let Some(beat) = self.director.beat().copied() else { return };
        let kind =
            |beat: Beat| Some(run.stories().all().nth(beat.of.0)?.chapters.get(beat.of.1)?.kind);
        let chapter = run.operations().get(beat.of.0).and_then(|it| it.chapters.get(beat.of.1));
        let ends_operation = chapter.is_some_and(|(_, phase)| phase.is_last());
        // All votes of an election play at one speed.
        let continues = kind(beat).is_some()
            && before.filter(|it| it.of.0 == beat.of.0).and_then(kind) == kind(beat);
        if !continues {
            self.is_repeat = self.seen.note_repeat(run, beat);
        }
        let is_live = run.timeline().horizon() <= run.world().now();
        let brisk = if beat.begins { BRISK_FIRST_US } else { BRISK_US };
        match self.pace {
            _ if self.lesson_pace.is_some_and(|it| !it.is_narrated()) => {
                self.director.play_briskly(brisk)
            }
            _ if self.lesson_pace == Some(Pace::Step) => self.pause(),
            NarrationPace::Read | NarrationPace::Quick if self.is_repeat && is_live => {
                self.director.play_briskly(brisk);
            }
            NarrationPace::Quick => {}
            _ if self.hides_chapters => {}
            // The summary of an operation repeats its last chapter, and stays.
            _ if ends_operation => {}
            // The card shows the outcome in place of this chapter, and keeps it.
            _ if can_wait && kind(beat) == Some(ChapterKind::ServedAgain) => {}
            // A second vote has the text of the first.
            _ if kind(beat).is_some() && before.and_then(kind) == kind(beat) => {}
            NarrationPace::Step if can_wait => self.pause(),
            _ => self.director.hold_for(reading_time(run, lang, beat).unwrap_or(0)),
        }
    }
}

fn reading_time(run: &Run, lang: Lang, beat: Beat) -> Option<u64> {
    let letters = |letter: char| if letter.is_ascii() { 1 } else { LETTERS_PER_SYLLABLE };
    Some(chapter_text(run, lang, beat)?.chars().map(letters).sum::<u64>() * LETTER_US)
}

fn chapter_text(run: &Run, lang: Lang, beat: Beat) -> Option<String> {
    if let Some(it) = run.operations().get(beat.of.0) {
        return Some(
            operation_text::chapter(lang, run, it, it.chapters.get(beat.of.1)?.1).concat(),
        );
    }
    let (now, name) = (run.world().now(), |ix| run.name_of(ix));
    let story = run.stories().all().nth(beat.of.0)?.until(now)?;
    let teller = Teller { lang, zero: run.zero(), now, name: &name };
    let told = teller.chapter(&story, story.chapters.get(beat.of.1)?);
    Some(told.title + &told.says)
}
