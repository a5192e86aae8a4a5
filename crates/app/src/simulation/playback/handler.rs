//! Advances the run with each frame, and handles the messages that seek to chapters and moments.
//!
//! Seeking pauses playback until the user starts it again.

use crate::Notice;
use crate::simulation::context::Context;
use crate::simulation::narration::current_story::NarrationState;
use crate::simulation::playback::auto_speed::NextStep;
use crate::simulation::playback::lookahead::Lookahead;
use crate::simulation::playback::state::Playback;
use crate::simulation::playback::zoom::TimelineZoom;
use crate::simulation::run::Run;
use crate::simulation::run::incident::{Downtime, Incident, RECOVERY_LIMIT};
use crate::simulation::run::log_importance::Importance;
use crate::simulation::run::story_steps::{NarrationStep, cursor_for_step};
use slotlab_client_tools::client::Library;
use slotlab_common::model::action::ActionCategory;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::Action;
use slotlab_engine::sim::client::application::keys::is_adding_keys;
use slotlab_ui_protocol::messages::speed::{FIXED_SPEEDS, PlaybackSpeed};
use slotlab_ui_protocol::messages::zoom::Zoom;
use slotlab_ui_protocol::page::NarrationPace;

/// The furthest that a seek may go beyond the time simulated so far.
const MAX_SEEK_AHEAD: Millis = Millis::from_s(120);

/// The maximum lag that is caught up at 1×, in microseconds. Nodes that started together ping in waves, and the engine
/// has spare time between two of them. A frame longer than this means that the page was hidden.
const MAX_BEHIND_US: u64 = 4_000_000;

/// At the speed Auto, time passes this much faster while only the application is still down.
const CLIENT_WAIT_SPEED: u64 = 20;

/// A frame may handle this many events while keys are added, so that drawing does not take most of the time.
const ADDING_BUDGET: u64 = 6_000;

/// Handles the playback messages: frames, seeking, speed and zoom.
pub struct PlaybackHandler<'a> {
    pub(crate) zoom: &'a mut TimelineZoom,
    pub(crate) narration: &'a mut NarrationState,
    pub(crate) cx: Context<'a>,
}

impl PlaybackHandler<'_> {
    /// Opens the summary of the failure with this index.
    pub fn open_card(&mut self, story: usize) {
        self.cx.run.iter().for_each(|run| self.narration.open_card(run, self.cx.playback, story));
    }

    /// Advances virtual time for a frame that took `wall_us` microseconds of real time, within a budget that keeps the page
    /// responsive. With `can_wait`, a chapter may wait for the Next button.
    pub(crate) fn frame(&mut self, wall_us: u64, can_wait: bool) {
        let playback = &mut *self.cx.playback;
        let (elapsed, lag) = (playback.record_frame(wall_us), std::mem::take(&mut playback.lag_us));
        playback.seen_chapters.is_enabled = can_wait;
        let Some(run) = &mut self.cx.run else { return };
        run.expire_arrived_packets(playback.wall_us);
        if !playback.playing {
            return;
        }
        match playback.speed {
            PlaybackSpeed::Auto => {
                let before = playback.auto_speed.step().copied();
                advance_at_auto_speed(run, playback, elapsed, self.cx.page.prefers_reduced_motion);
                if playback.auto_speed.step().map(|it| it.chapter_index)
                    != before.map(|it| it.chapter_index)
                {
                    playback.pace_step(run, self.cx.page.lang, before, can_wait);
                }
            }
            PlaybackSpeed::Fixed(index) => {
                let (step, carry) = FIXED_SPEEDS[index].advance(elapsed, playback.carry);
                playback.carry = carry;
                let from = run.world().now();
                // Catch up at no more than twice the normal speed.
                let target = from.plus_micros(step + lag.min(step));
                advance_within(run, target, playback.wall_us, playback.event_budget);
                if step == elapsed && wall_us < MAX_BEHIND_US {
                    let done = run.world().now().micros_since(from);
                    playback.lag_us = (lag + wall_us).saturating_sub(done).min(MAX_BEHIND_US);
                }
                playback.auto_speed.mark_all_shown(elapsed, run.narration_steps());
            }
        }
        self.zoom.follow(run.world().now());
        self.narration.update(run, playback);
        playback.seen_chapters.store(self.cx.effects);
    }

    /// Records whether playback is paused at the end of the timeline, so that returning there restores that state.
    pub(crate) fn note_pause(&mut self) {
        if self.cx.run.as_ref().is_none_or(|run| run.world().now() == run.timeline().horizon()) {
            self.cx.playback.was_paused_at_end = !self.cx.playback.playing;
        }
    }

    pub(crate) fn set_pace(&mut self, pace: NarrationPace) {
        self.cx.playback.set_pace(pace, self.cx.effects);
        match pace {
            NarrationPace::Quick => self.cx.playback.continue_narration(),
            _ => self.cx.playback.play(),
        }
    }

    pub(crate) fn set_zoom(&mut self, zoom: Zoom) {
        self.cx.run.iter().for_each(|run| self.zoom.zoom(run, zoom));
    }

    pub(crate) fn back_to_start(&mut self) {
        if let Some(run) = &self.cx.run {
            self.seek(run.zero());
        }
    }

    /// Sets the speed and saves it for the next visit.
    pub(crate) fn set_speed(&mut self, speed: PlaybackSpeed) {
        (self.cx.playback.speed, self.cx.playback.carry, self.cx.playback.lag_us) = (speed, 0, 0);
        self.cx.effects.persist("speed", speed.to_stored());
    }

    /// Goes to the next chapter, or one second forward if none is found.
    pub(crate) fn step_forward(&mut self) {
        const STEP_US: i64 = 1_000_000;
        self.note_pause();
        if !self.next_chapter() {
            self.seek_by(STEP_US);
        }
    }

    pub(crate) fn next_chapter_or_notice(&mut self) {
        if self.next_chapter() {
            return;
        }
        match &self.cx.run {
            // Not every recovery has a chapter.
            Some(run) if run.may_recover() => self.cx.playback.play(),
            Some(_) => *self.cx.notice = Some(Notice::NoNextChapter),
            None => {}
        }
    }

    /// Pauses at the next chapter. Returns false, and leaves time where it is, if none is in sight.
    fn next_chapter(&mut self) -> bool {
        self.cx.playback.pause();
        let wall_time = self.cx.playback.wall_us;
        let Some(run) = &mut self.cx.run else { return false };
        let step_index = self.cx.playback.auto_speed.steps_shown().min(run.narration_steps().len());
        if run.all_narration_steps().len() <= step_index {
            // No narration step remains in the simulated time. Go to its end first, and only from there simulate further.
            let horizon = run.timeline().horizon();
            if run.world().now() < horizon {
                self.seek(horizon);
                return true;
            }
            let Some(at) = Lookahead::search(run) else { return false };
            run.advance(at, wall_time);
        }
        self.go_to_step(step_index);
        true
    }

    /// Goes to the end of the simulated time, and resumes playback unless it was paused when the learner left from
    /// there.
    pub(crate) fn go_to_now(&mut self) {
        let horizon = self.cx.run.as_ref().map(|run| run.timeline().horizon());
        if let Some(horizon) = horizon {
            self.seek(horizon);
            self.cx.playback.set_playing(!self.cx.playback.was_paused_at_end);
        }
    }

    /// Goes to the beginning of the current chapter, from there to the previous one, and finally to the run's zero.
    pub(crate) fn previous_chapter(&mut self) {
        self.cx.playback.pause();
        let Some(run) = &mut self.cx.run else { return };
        let (steps, now) = (run.all_narration_steps(), run.world().now());
        let shown_count =
            self.cx.playback.auto_speed.steps_shown().min(run.narration_steps().len());
        let step_index = match shown_count.checked_sub(1) {
            Some(current) if cursor_for_step(steps, current) < now => Some(current),
            Some(current) => current.checked_sub(1),
            None => None,
        };
        match step_index {
            Some(step_index) => self.go_to_step(step_index),
            None => self.seek(self.cx.run.as_ref().map(Run::zero).unwrap_or_default()),
        }
    }

    /// Goes to a chapter of a story, if it has been simulated.
    pub(crate) fn go_to_chapter(&mut self, story: usize, chapter: usize) {
        let Some(run) = &self.cx.run else { return };
        let step_index = run
            .all_narration_steps()
            .iter()
            .rposition(|b| b.chapter_index.0 == story && b.chapter_index.1 <= chapter);
        if let Some(step_index) = step_index {
            self.go_to_step(step_index);
        }
    }

    fn go_to_step(&mut self, step_index: usize) {
        let wall_time = self.cx.playback.wall_us;
        let Some(run) = &mut self.cx.run else { return };
        if run.all_narration_steps().len() <= step_index {
            return;
        }
        self.cx.playback.pause();
        let to = cursor_for_step(run.all_narration_steps(), step_index);
        if run.world().now() <= to {
            run.advance(to, wall_time)
        } else {
            run.seek(to)
        }
        self.cx.playback.auto_speed.jump_to_step(run.all_narration_steps(), step_index + 1);
        self.zoom.follow(run.world().now());
        self.narration.on_chapter_opened();
    }

    /// Plays the whole of a story again, at Auto.
    pub(crate) fn watch(&mut self, story: usize) {
        self.go_to_chapter(story, 0);
        self.narration.restart();
        self.cx.playback.speed = PlaybackSpeed::Auto;
        self.cx.playback.play();
        if let Some(run) = &self.cx.run {
            self.cx.playback.pace_step(run, self.cx.page.lang, None, false);
        }
    }

    /// Goes to the next log entry.
    pub(crate) fn next_event(&mut self) {
        self.cx.playback.pause();
        let wall_time = self.cx.playback.wall_us;
        if let Some(run) = &mut self.cx.run {
            run.next_event(wall_time, Importance::Minor);
            self.cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
        }
    }

    /// Goes to the previous log entry, or to the start if there is none.
    pub(crate) fn previous_event(&mut self) {
        self.cx.playback.pause();
        if let Some(run) = &mut self.cx.run {
            run.previous_event(Importance::Minor);
            self.cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
        }
    }

    /// Goes to a moment and pauses there.
    pub(crate) fn seek(&mut self, to: Time) {
        self.cx.playback.pause();
        if let Some(run) = &mut self.cx.run {
            let latest = run.world().now().max(run.timeline().horizon());
            run.seek_before_flood(to.min(latest + MAX_SEEK_AHEAD));
            self.cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
            self.narration.on_cursor_moved();
        }
    }

    pub(crate) fn seek_by(&mut self, micros: i64) {
        self.cx.playback.pause();
        let wall_time = self.cx.playback.wall_us;
        let Some(run) = &mut self.cx.run else { return };
        let now = run.world().now();
        match u64::try_from(micros) {
            Ok(forward) => run.advance(now.plus_micros(forward), wall_time),
            Err(_) => run.seek(Time(now.0.saturating_sub(micros.unsigned_abs()))),
        }
        self.cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
    }

    /// Brings the narration and the timeline's zoom to the cursor, after a jump.
    pub(crate) fn follow_cursor(&mut self) {
        if let Some(run) = &self.cx.run {
            self.cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
            self.zoom.follow(run.world().now());
        }
    }

    /// Restores the narration when a run is reopened at the moment at which it was left.
    pub(crate) fn restore_narration(&mut self) {
        self.cx.run.iter().for_each(|run| self.narration.restore(run, self.cx.playback));
    }
}

/// Advances the run for one frame at the Auto speed, stopping exactly at the next step if it is reached.
fn advance_at_auto_speed(
    run: &mut Run,
    playback: &mut Playback,
    elapsed: u64,
    reduces_motion: bool,
) {
    // Keys arrive in real time, also during a chapter. Looking ahead would write them all a second time.
    let is_adding = is_adding_keys(run.world());
    let next = if is_adding {
        NextStep::BeyondLookahead
    } else {
        Lookahead::next_step(&mut playback.lookahead, run)
    };
    // The idle time before the limit passes as quickly as that before a narration step.
    let next = match (next, playback.limit.filter(|it| run.world().now() < *it)) {
        (NextStep::At(at), Some(limit)) => NextStep::At(at.min(limit)),
        (_, Some(limit)) => NextStep::At(limit),
        (next, None) => next,
    };
    let auto_speed = &mut playback.auto_speed;
    let applied = run.timeline().applied_actions();
    match applied.last().filter(|_| playback.action_count < applied.len()) {
        Some((_, action)) if awaits_reply(action) => auto_speed.prioritize_reply(),
        Some(_) => auto_speed.on_user_action(),
        None => {}
    }
    playback.action_count = applied.len();
    // `CLUSTER FAILOVER` finishes within the time given to a reply, so the stage would run ahead of the narration.
    let is_after_action =
        |step: &&NarrationStep| applied.last().is_some_and(|(at, _)| *at < step.at);
    if run.narration_steps().iter().rev().take_while(is_after_action).any(|step| step.is_first) {
        auto_speed.clear_reply_priority();
    }
    let now = run.world().now();
    let mut target = auto_speed.frame(elapsed, now, run.narration_steps(), next, reduces_motion);
    if next == NextStep::BeyondLookahead
        && now < target
        && auto_speed.is_done()
        && let Some(limit) = client_wait_limit(run)
    {
        target = target.max(now.plus_micros(elapsed * CLIENT_WAIT_SPEED).min(limit));
    }
    let mut budget = playback.event_budget;
    if is_adding {
        target = target.max(now.plus_micros(elapsed));
        budget = budget.max(ADDING_BUDGET);
    }
    run.advance_to_step(playback.limited(now, target), playback.wall_us, budget)
}

/// The time until which to wait for a client library that is still down after the cluster has recovered.
fn client_wait_limit(run: &Run) -> Option<Time> {
    let incident = Incident::latest(run)?;
    let limit = Some(incident.at + RECOVERY_LIMIT).filter(|limit| run.world().now() < *limit)?;
    incident.application(run).filter(|it| it.config.preset().library != Library::Slotlab)?;
    incident.story(run)?.settled_at()?;
    matches!(incident.impact(run)?.downtime, Downtime::Ongoing(_)).then_some(limit)
}

/// Whether the action is a command whose reply the user waits for.
fn awaits_reply(action: &Action) -> bool {
    action.category() == ActionCategory::Command
}

/// Runs towards `target` in slices until it is reached or `budget` events have been handled.
fn advance_within(run: &mut Run, target: Time, wall_time: u64, budget: u64) {
    const SLICE_US: u64 = 20_000;
    let handled = run.world().events_handled();
    while run.world().now() < target && run.world().events_handled() < handled + budget {
        let stop = run.world().now().plus_micros(SLICE_US).min(target);
        run.advance(stop, wall_time);
    }
}
