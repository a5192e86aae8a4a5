//! What an article wants to have happened before its reader comes: a script, a moment, a lesson.
//!
//! It is done once, as soon as the run is there. What does not work is said on the page, where its author sees it.

use crate::app::lessons::ClassMsg;
use crate::app::{Notice, Session};
use crate::say::text;
use crate::seam::article::Article;
use crate::teach::LessonLine;
use crate::words::Time;

/// An address can ask for no more lines, and for no more virtual microseconds, than these.
const MOST_LINES: usize = 100;
const LONGEST_US: u64 = 600_000_000;
/// So long a line that is typed has for its answer, in virtual microseconds.
const ANSWER_US: u64 = 20_000;

/// So long before a failure its replay begins, in virtual microseconds.
const CALM_US: u64 = 2_000_000;
/// What `at` says instead of a moment.
pub(crate) const REPLAY: &str = "replay";

impl Session {
    /// Whether the article's lab is still on its way.
    pub fn is_cued(&self) -> bool {
        self.cue.is_some() && (self.is_opening() || self.opening.is_none())
    }

    pub(crate) fn take_cue(&mut self) {
        let has_book = !self.class.lessons().is_empty() || self.class.failed;
        let can = |cue: &mut Article| self.opening.is_none() && (cue.lesson.is_empty() || has_book);
        let Some(cue) = self.cue.take_if(can) else { return };
        let done = match cue.lesson.as_str() {
            "" => self.play_script(&cue.script).and_then(|()| self.stand_at(&cue.at)),
            lesson => self.open_lesson(lesson),
        };
        self.page.show_panels(&cue.panels);
        self.steps.look(self.run.as_ref());
        if let Err(why) = done {
            self.notice = Some(Notice::Miscued(why));
        }
    }

    fn open_lesson(&mut self, name: &str) -> Result<(), String> {
        if self.class.find(name).is_none() {
            let all: Vec<&str> = self.class.lessons().iter().map(|own| own.id.as_str()).collect();
            let args = [("name", name.into()), ("all", all.join(", ").into())];
            return Err(text(self.page.lang, "cue-no-lesson", &args));
        }
        self.learn(ClassMsg::Enter(name.to_owned()));
        Ok(())
    }

    fn play_script(&mut self, script: &str) -> Result<(), String> {
        let lang = self.page.lang;
        let lines = script.split([';', '\n']).map(str::trim).filter(|line| !line.is_empty());
        let lines: Vec<LessonLine> = lines.map(crate::teach::loose_line).collect();
        let waits =
            lines.iter().map(|line| if let LessonLine::Wait(span) = line { *span } else { 0 });
        if MOST_LINES < lines.len() || LONGEST_US < waits.fold(0, u64::saturating_add) {
            let args = [("lines", MOST_LINES.into()), ("seconds", (LONGEST_US / 1_000_000).into())];
            return Err(text(lang, "cue-too-long", &args));
        }
        for (line, nth) in lines.iter().zip(1usize..) {
            if let Some(why) = self.perform(line) {
                return Err(text(lang, "cue-line", &[("nth", nth.into()), ("why", why.into())]));
            }
            if matches!(line, LessonLine::Type(_)) {
                self.perform(&LessonLine::Wait(ANSWER_US));
            }
        }
        if let Some(run) = self.run.as_ref().filter(|_| !lines.is_empty()) {
            // What the last line began is what the reader came to see.
            self.seek(run.world().now());
            (self.playback.playing, self.waits) = (true, false);
        }
        Ok(())
    }

    /// Plays the run from a moment before its first failure, as if for the first time, and without the idle time
    /// at its end.
    fn replay(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (beats, acts) = (run.all_beats(), run.timeline().actions());
        let first =
            beats.first().map_or(run.zero(), |beat| Time(beat.at.0.saturating_sub(CALM_US)));
        let last = beats.last().map(|beat| beat.at).max(acts.last().map(|(at, _)| *at));
        run.seek(last.unwrap_or(first).plus_micros(ANSWER_US));
        run.again(&run.mark());
        run.look();
        let first = first.max(run.zero());
        self.seek(first);
        self.card.again();
        (self.playback.playing, self.waits, self.steps.shown) = (true, false, false);
    }

    fn stand_at(&mut self, at: &str) -> Result<(), String> {
        if at == REPLAY {
            self.replay();
            return Ok(());
        }
        let Some(run) = self.run.as_mut().filter(|_| !at.is_empty()) else { return Ok(()) };
        let micros = at.trim_end_matches(['s', ' ']).parse::<f64>().map(|seconds| seconds * 1e6);
        let Some(micros) = micros.ok().filter(|it| (0.0..=LONGEST_US as f64).contains(it)) else {
            let args = [("at", at.into()), ("seconds", (LONGEST_US / 1_000_000).into())];
            return Err(text(self.page.lang, "cue-moment", &args));
        };
        let moment = run.zero().plus_micros(micros as u64);
        run.seek(moment);
        self.seek(moment);
        // How it ends is not told before it is seen.
        self.card.again();
        self.waits = true;
        Ok(())
    }
}
