//! Applies the options of an embed that need an open run: its keys, lesson, script and first moment.

use crate::controls::keys::actions::progress;
use crate::labs::sharing::article_script;
use crate::labs::sharing::article_script::{REPLAY, REPLAY_LEAD_IN_US, REPLY_TIMEOUT_US};
use crate::simulation::run::Run;
use crate::{Notice, Session};
use slotlab_common::i18n::text;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::article::Article;
use slotlab_ui_protocol::messages::builder::CreateStepsMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::page::Topic;

impl Session {
    /// Applies the address's options that had to wait until the run was open.
    pub(super) fn apply_pending_options(&mut self) {
        super::keys::apply_address(self);
        self.prepare_article();
        let is_ready = self.opening.is_none() && self.embed.pending_article.is_none();
        let Some(request) = self.tools.builder.requested_steps.take_if(|_| is_ready) else {
            return;
        };
        self.navigation.open(Topic::Build);
        if request.is_of_lab() {
            self.undo.recorder.create_steps = Some(CreateStepsMessage::OpenForLab(String::new()));
        }
        if let Err(why) =
            self.tools.builder.open_requested(&request, self.run.as_ref(), self.page.lang)
        {
            self.notice = Some(Notice::InvalidOption(why));
        }
    }

    /// Whether an embed's `script` or `at` waits for keys that are being written.
    pub(crate) fn awaits_keys(&self) -> bool {
        self.embed.pending_article.as_ref().is_some_and(super::keys::needs_keys)
            && self.run.as_ref().and_then(progress).is_some_and(|it| it.is_running())
    }

    fn prepare_article(&mut self) {
        let has_library = !self.lessons.library().is_empty() || self.lessons.has_load_failed;
        let is_ready = self.opening.is_none() && !self.awaits_keys();
        let can_start =
            |article: &mut Article| is_ready && (article.lesson.is_empty() || has_library);
        let Some(article) = self.embed.pending_article.take_if(can_start) else { return };
        let notice = self.notice.take_if(|it| matches!(it, Notice::InvalidOption(_)));
        let result = match article.lesson.as_str() {
            "" => self
                .play_script(&article.script)
                .and_then(|()| self.seek_to_article_start(&article.at)),
            lesson => self.open_lesson(lesson),
        };
        self.page.show_panels(&article.panels);
        self.notice = result.err().map(Notice::InvalidOption).or(notice).or(self.notice.take());
    }

    fn open_lesson(&mut self, name: &str) -> Result<(), String> {
        if self.lessons.named(name).is_none() {
            let lesson_ids: Vec<&str> =
                self.lessons.library().iter().map(|lesson| lesson.id.as_str()).collect();
            let args = [("name", name.into()), ("all", lesson_ids.join(", ").into())];
            return Err(text(self.page.lang, "cue-no-lesson", &args));
        }
        self.on_lesson_message(LessonsMessage::Enter(name.to_owned()));
        Ok(())
    }

    fn play_script(&mut self, script: &str) -> Result<(), String> {
        let lang = self.page.lang;
        let lines = article_script::lines(script, lang)?;
        for (line, nth) in lines.iter().zip(1usize..) {
            let mark = self.run.as_ref().map(Run::mark);
            if let Some(why) = self.perform(line) {
                return Err(text(lang, "cue-line", &[("nth", nth.into()), ("why", why.into())]));
            }
            // The script may run before `self.figure` is set.
            if super::figure::is_requested(&self.navigation.embed_address) {
                super::figure::place_client(self, line, mark.as_ref());
            }
            if matches!(line, LessonLine::Type(_)) {
                self.perform(&LessonLine::Wait(REPLY_TIMEOUT_US));
            }
        }
        if let Some(now) =
            self.run.as_ref().filter(|_| !lines.is_empty()).map(|run| run.world().now())
        {
            // Keep playing, so that the reader sees the effects of the script's last line.
            self.playback_handler().seek(now);
            self.playback.play();
            self.simulation.awaits_first_action = false;
        }
        Ok(())
    }

    /// Plays the run from just before its first failure, as if for the first time, and without the idle time at its
    /// end.
    pub(super) fn replay(&mut self) {
        let Some(run) = &mut self.run else { return };
        let (steps, actions) = (run.all_narration_steps(), run.timeline().actions());
        let first = steps
            .first()
            .map_or(run.zero(), |step| Time(step.at.0.saturating_sub(REPLAY_LEAD_IN_US)));
        let last = steps.last().map(|step| step.at).max(actions.last().map(|(at, _)| *at));
        run.seek(last.unwrap_or(first).plus_micros(REPLY_TIMEOUT_US));
        run.rewind_to_mark(&run.mark());
        run.refresh_derived_state();
        let first = first.max(run.zero());
        self.playback_handler().seek(first);
        self.simulation.narration.restart();
        self.playback.play();
        (self.simulation.awaits_first_action, self.learning.tour.is_shown) = (false, false);
    }

    fn seek_to_article_start(&mut self, at: &str) -> Result<(), String> {
        if at == REPLAY {
            self.replay();
            return Ok(());
        }
        let Some(run) = self.run.as_mut().filter(|_| !at.is_empty()) else { return Ok(()) };
        let moment = run.zero().plus_micros(article_script::parse_time(at, self.page.lang)?);
        run.seek(moment);
        self.playback_handler().seek(moment);
        // Narrate from here, because a summary would reveal the outcome.
        self.simulation.narration.restart();
        self.simulation.awaits_first_action = true;
        Ok(())
    }
}
