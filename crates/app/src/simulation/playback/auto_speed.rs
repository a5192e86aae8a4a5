//! The Auto speed: decides how far virtual time advances in each frame.
//!
//! A failure is told in narration steps. Each stays on the screen for a minimum wall time, however short it was in
//! virtual time. While packets are decisive, microseconds are stretched to seconds. Idle time between two steps passes
//! quickly. A step that comes too early (two at one moment, or after a command that had to be answered first) is
//! queued, and time stops until it has been shown.
//!
//! Invariants: no step is skipped or replaced before its minimum time, unless the user starts something new; time never
//! runs backwards; and progress within a step depends only on the wall clock, not on the length of frames.
//!
//! Steps are defined in `run::story_steps`, and `lookahead` finds the next one.

use crate::simulation::run::story_steps::{NarrationStep, Pace};
use slotlab_common::primitives::Time;

/// The known timing of the next step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// The next step is at this time.
    At(Time),
    /// No further step is expected within the lookahead.
    BeyondLookahead,
    /// A step is expected, but its time is unknown because the world is too large to copy for a lookahead.
    Unknown,
}

/// The virtual microseconds after a packet step that are shown in slow motion. A packet takes 30 to 90.
const SLOW_MOTION_SPAN_US: u64 = 120;
/// The virtual microseconds after sending at which a packet is certain to be in flight.
const IN_FLIGHT_AFTER_US: u64 = 20;
/// The wall microseconds that one virtual microsecond lasts in slow motion.
const SLOW_MOTION_FACTOR: u64 = 20_000;
/// The maximum wall time for passing the idle time between two steps, in microseconds.
const MAX_IDLE_WALL_US: u64 = 3_000_000;
/// The maximum wall time of a segment once the user has asked for the next step, in microseconds.
const SKIP_SEGMENT_US: u64 = 200_000;
/// The maximum wall time of a segment during a fast step, in microseconds, unless the step itself stays longer.
const FAST_SEGMENT_US: u64 = 400_000;
/// The wall time for accelerating or decelerating, in microseconds.
const RAMP_US: u64 = 240_000;
/// The multiple of real time used between two steps when the time of the next one is unknown.
const SPEED_WITHOUT_LOOKAHEAD: u64 = 4;
/// How long the reply to a typed command takes priority over the narration, in wall microseconds.
const REPLY_PRIORITY_US: u64 = 600_000;
/// While a reply has priority, the most wall microseconds that one virtual microsecond may last.
const REPLY_DURATION_US: u64 = 1_000;

/// A segment of playback from one virtual time to another, and the wall time that it takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Segment {
    from: Time,
    to: Time,
    started_at: u64,
    duration: u64,
    /// Whether the segment eases in and out. Packets in flight move at a constant speed.
    is_eased: bool,
    /// The timing of the next step as it was known when the segment was planned.
    next: NextStep,
}

impl Segment {
    /// The virtual time at the wall time `clock`. With `reduces_motion` it jumps to a point partway, then to
    /// the end.
    fn at(&self, clock: u64, reduces_motion: bool) -> Time {
        let distance = self.to.micros_since(self.from);
        let wall_elapsed = clock.saturating_sub(self.started_at);
        let covered = match (self.duration <= wall_elapsed, reduces_motion, self.is_eased) {
            (true, ..) => distance,
            (false, true, true) => distance / 2,
            (false, true, false) => (distance / 2).min(IN_FLIGHT_AFTER_US),
            (false, false, true) => eased(distance, self.duration, wall_elapsed),
            (false, false, false) => mul_div(distance, wall_elapsed, self.duration),
        };
        self.from.plus_micros(covered)
    }
}

/// `distance * part / whole`, without overflow.
fn mul_div(distance: u64, part: u64, whole: u64) -> u64 {
    (u128::from(distance) * u128::from(part) / u128::from(whole.max(1))) as u64
}

/// The distance covered after `done` of `wall_duration`: accelerating first, decelerating last, and at a constant
/// speed between.
fn eased(distance: u64, wall_duration: u64, done: u64) -> u64 {
    let ramp_time = RAMP_US.min(wall_duration / 2).max(1);
    let full_speed_time = wall_duration - ramp_time;
    // At full speed the distance would take `full_speed_time`. A ramp covers half as much in its time.
    let ramp = |time: u64| mul_div(mul_div(distance, time, full_speed_time), time, 2 * ramp_time);
    match done {
        _ if done < ramp_time => ramp(done),
        _ if wall_duration - ramp_time < done => distance - ramp(wall_duration - done),
        _ => mul_div(distance, 2 * done - ramp_time, 2 * full_speed_time),
    }
}

/// The wall time for passing `distance` microseconds of idle time. 5 s take 1.5 s, and 20 s twice as long.
fn idle_wall_time(distance: u64) -> u64 {
    (distance.isqrt() * 670).min(MAX_IDLE_WALL_US)
}

/// Controls the progress of virtual time at the Auto speed, and tracks which step is on the screen.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct AutoSpeed {
    /// The wall time spent playing, in microseconds.
    clock: u64,
    /// The number of this run's steps that have been shown.
    steps_shown: usize,
    /// The step on the screen.
    step: Option<NarrationStep>,
    /// The value of `clock` when that step appeared.
    step_since: u64,
    segment: Option<Segment>,
    /// The value of `clock` until which the reply to a command has priority.
    reply_priority_until: u64,
    /// Whether the user has just acted, so that the step which the action starts need not wait for earlier ones.
    has_user_acted: bool,
    /// Overrides the minimum time of the step on the screen, in wall microseconds.
    duration: Option<u64>,
    /// Whether the user asked for the next step while time ran.
    is_skipping: bool,
    /// Whether the step on the screen passes without slow motion.
    is_fast: bool,
}

impl AutoSpeed {
    /// The number of steps that have been shown.
    pub fn steps_shown(&self) -> usize {
        self.steps_shown
    }
    /// The beat on the screen.
    pub fn step(&self) -> Option<&NarrationStep> {
        self.step.as_ref()
    }
    /// Whether the step on the screen has been shown for its minimum time.
    pub(crate) fn has_min_time_passed(&self) -> bool {
        self.step_since + self.min_duration() <= self.clock
    }
    /// Whether the step on the screen has had its minimum time, and no other is known to follow.
    pub fn is_done(&self) -> bool {
        self.segment.is_none() && self.has_min_time_passed()
    }
    /// Whether the minimum time of the step on the screen ended at least `idle_us` of wall time ago, and no other is
    /// known to follow.
    pub(crate) fn is_idle_for(&self, idle_us: u64) -> bool {
        self.segment.is_none() && self.step_since + self.min_duration() + idle_us <= self.clock
    }
    /// The wall microseconds per virtual microsecond, while packets are shown in slow motion.
    pub fn slowdown(&self) -> Option<u64> {
        let segment = self.segment.filter(|segment| {
            !segment.is_eased && self.clock < segment.started_at + segment.duration
        })?;
        Some(segment.duration / segment.to.micros_since(segment.from).max(1))
    }

    /// Marks the first `count` of `narration_steps` as shown and puts the last of them on the screen, after the cursor has jumped.
    pub(crate) fn jump_to_step(&mut self, steps: &[NarrationStep], count: usize) {
        self.steps_shown = count.min(steps.len());
        self.step = self.steps_shown.checked_sub(1).map(|index| steps[index]);
        self.restart();
    }
    /// Resets the timing for a new step on the screen.
    fn restart(&mut self) {
        (self.step_since, self.segment, self.duration, self.is_skipping) =
            (self.clock, None, None, false);
        self.is_fast = false;
    }
    /// The minimum time of the step on the screen, in wall microseconds.
    fn min_duration(&self) -> u64 {
        self.step.map_or(0, |step| self.duration.unwrap_or(step.min_duration_us))
    }
    /// Keeps the step on the screen for at least `duration` wall microseconds.
    pub(crate) fn hold_for(&mut self, duration: u64) {
        (self.duration, self.segment) = (Some(duration.max(self.min_duration())), None);
    }
    /// Shortens the step on the screen to `duration` wall microseconds.
    pub(crate) fn play_fast(&mut self, duration: u64) {
        (self.duration, self.segment, self.is_fast) = (Some(duration), None, true);
    }
    pub(crate) fn is_fast(&self) -> bool {
        self.is_fast
    }
    /// Ends the minimum time of the step on the screen. With `skips_idle`, the time to the next one is shortened too.
    pub(crate) fn release(&mut self, skips_idle: bool) {
        (self.duration, self.segment, self.is_skipping) = (Some(0), None, skips_idle);
    }
    /// Resynchronises with `narration_steps` after an undo or a change of run, when the beat on the screen may not exist in them.
    pub(crate) fn resync(&mut self, steps: &[NarrationStep]) {
        let here = self.steps_shown.checked_sub(1).and_then(|index| steps.get(index));
        if here != self.step.as_ref() {
            let known = steps.iter().position(|step| Some(step) == self.step.as_ref());
            match known {
                Some(index) => self.steps_shown = index + 1,
                None => self.jump_to_step(steps, steps.len()),
            }
        }
    }
    /// Marks all of `narration_steps` as shown. Used when time advances at a fixed speed or jumps.
    pub(crate) fn mark_all_shown(&mut self, elapsed: u64, steps: &[NarrationStep]) {
        self.clock += elapsed;
        if self.steps_shown != steps.len() || self.step != steps.last().copied() {
            self.jump_to_step(steps, steps.len());
        }
    }
    /// Gives priority to the reply to a line that the user has just typed.
    pub(crate) fn prioritize_reply(&mut self) {
        self.reply_priority_until = self.clock + REPLY_PRIORITY_US;
    }
    /// Withdraws that priority, because the typed line has started a story that must be narrated first.
    pub(crate) fn clear_reply_priority(&mut self) {
        self.reply_priority_until = 0;
    }
    /// Records that the user has acted on the cluster.
    pub(crate) fn on_user_action(&mut self) {
        self.has_user_acted = true;
    }
    /// Whether a reply has priority, in which case time does not stop for a step.
    fn has_reply_priority(&self) -> bool {
        self.clock < self.reply_priority_until
    }

    /// Returns the virtual time to reach after a frame that took `elapsed`. `narration_steps` are those up to `now`.
    pub(crate) fn frame(
        &mut self,
        elapsed: u64,
        now: Time,
        steps: &[NarrationStep],
        next: NextStep,
        reduces_motion: bool,
    ) -> Time {
        self.clock += elapsed;
        self.show_next_step(steps);
        let target = self.target_time(elapsed, now, steps, next, reduces_motion);
        let reply_target = now.plus_micros(elapsed / REPLY_DURATION_US);
        if self.has_reply_priority() && target < reply_target {
            self.segment = None;
            return reply_target;
        }
        target
    }

    fn target_time(
        &mut self,
        elapsed: u64,
        now: Time,
        steps: &[NarrationStep],
        next: NextStep,
        reduces_motion: bool,
    ) -> Time {
        if self.steps_shown < steps.len() {
            return now;
        }
        if self.segment.is_none_or(|segment| segment.next != next || segment.to <= now) {
            self.segment = self.plan(now, next);
        }
        match (self.segment, next) {
            (Some(segment), _) => segment.at(self.clock, reduces_motion).max(now),
            (None, NextStep::Unknown) => now.plus_micros(elapsed * SPEED_WITHOUT_LOOKAHEAD),
            (None, _) => now.plus_micros(elapsed),
        }
    }

    /// Puts the next step on the screen once the current one has had its minimum time. A step that the user started
    /// appears at once.
    fn show_next_step(&mut self, steps: &[NarrationStep]) {
        self.steps_shown = self.steps_shown.min(steps.len());
        let last = self.steps_shown.checked_sub(1).map(|last| steps[last].chapter_index);
        if let Some(step) = self.step.filter(|step| Some(step.chapter_index) != last) {
            // A later action at the same moment has inserted a step before the current one, or replaced it.
            let known = steps.iter().position(|other| other.chapter_index == step.chapter_index);
            self.steps_shown = match known {
                Some(index) => index + 1,
                None => steps.partition_point(|other| other.at < step.at),
            };
        }
        let waiting = &steps[self.steps_shown..];
        let user_step = std::mem::take(&mut self.has_user_acted);
        let user_step = waiting.iter().rposition(|step| step.is_first).filter(|_| user_step);
        let is_over = self.has_min_time_passed();
        let index = match user_step {
            Some(index) => index,
            None if is_over && !waiting.is_empty() => 0,
            None => return,
        };
        self.step = Some(waiting[index]);
        self.steps_shown += index + 1;
        self.restart();
    }

    /// Plans the next segment from `now`: first the slow motion while packets are in flight, then the idle time.
    fn plan(&self, now: Time, next: NextStep) -> Option<Segment> {
        let slow_motion_end =
            self.step.map_or(now, |step| step.at.plus_micros(SLOW_MOTION_SPAN_US));
        let longest = match (self.is_skipping, self.is_fast) {
            (true, _) => SKIP_SEGMENT_US,
            (false, true) => FAST_SEGMENT_US.max(self.min_duration()),
            (false, false) => u64::MAX,
        };
        let segment = |to, wall_duration: u64, is_eased| Segment {
            from: now,
            to,
            started_at: self.clock,
            duration: wall_duration.min(longest),
            is_eased,
            next,
        };
        let min_time_left = self.min_duration().saturating_sub(self.clock - self.step_since);
        let are_packets_flying =
            self.step.is_some_and(|step| step.pace == Pace::Packets) && now < slow_motion_end;
        match next {
            NextStep::At(at) if are_packets_flying && at <= slow_motion_end => Some(segment(
                at,
                min_time_left.max(at.micros_since(now) * SLOW_MOTION_FACTOR),
                false,
            )),
            _ if are_packets_flying => Some(segment(
                slow_motion_end,
                slow_motion_end.micros_since(now) * SLOW_MOTION_FACTOR,
                false,
            )),
            NextStep::At(at) => {
                Some(segment(at, min_time_left.max(idle_wall_time(at.micros_since(now))), true))
            }
            NextStep::BeyondLookahead | NextStep::Unknown => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_eased_segment_starts_and_ends_exactly_and_never_runs_backwards() {
        for (distance, lasts) in
            [(5_000_000, 1_500_000), (700_000, 560_000), (3, 1_200_000), (9, 100)]
        {
            let steps: Vec<u64> =
                (0..=100).map(|n| eased(distance, lasts, lasts * n / 100)).collect();
            assert_eq!((steps[0], steps[100]), (0, distance));
            assert!(steps.is_sorted(), "{steps:?}");
        }
    }

    #[test]
    fn five_seconds_of_silence_pass_in_one_and_a_half() {
        assert_eq!(idle_wall_time(5_000_000) / 100_000, 14);
        assert_eq!(idle_wall_time(3_600_000_000), MAX_IDLE_WALL_US);
    }
}
