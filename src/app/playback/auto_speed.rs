//! The director: where virtual time is a frame later, while the speed is "Auto".
//!
//! A failure is told in beats. Each stands on the screen for its time, however short it was: while
//! packets decide, their microseconds last seconds; dead time between two beats passes quickly. A beat
//! that came too early (two at one moment, or a command that had to be answered first) waits its turn,
//! and time stands still until it is told.
//!
//! Invariants: no beat is left out, and none makes room for the next before it stood its time, unless a
//! person begins something new; time never runs backwards; how it moves within a beat depends on the
//! wall clock alone, not on the length of frames.
//! Absent: what a beat is (`run::story_steps`), how the next one is known (`lookahead`), and every word.

use crate::app::run::story_steps::{Beat, Pace};
use crate::words::Time;

/// What is known of the next beat.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Next {
    /// It comes at this moment.
    At(Time),
    /// None is in sight.
    Far,
    /// One is waited for, but nobody looks ahead: this world is too large for a copy.
    Hidden,
}

/// What passes between two beats in the air, in virtual microseconds: a packet takes 30 to 90.
const AIR_US: u64 = 120;
/// So long after it was sent a packet is on its way for sure.
const AFLOAT_US: u64 = 20;
/// So long a microsecond in the air lasts, in wall microseconds.
const AIR_LASTS_US: u64 = 20_000;
/// Dead time needs at most so long, in wall microseconds.
const LONGEST_WAY_US: u64 = 3_000_000;
/// How long a way lasts once the user has asked for the next beat, in wall microseconds.
const HURRIED_US: u64 = 200_000;
/// How long a way lasts during a brisk beat, unless the beat stays longer. In wall microseconds.
const BRISK_WAY_US: u64 = 400_000;
/// Within this time the speed changes, in wall microseconds.
const TURN_US: u64 = 240_000;
/// So much faster than real time it is between two beats if nobody knows when the next one comes.
const BLIND: u64 = 4;
/// What was typed is answered first: for so long, in wall microseconds,
const ANSWER_US: u64 = 600_000;
/// a virtual microsecond lasts no longer than this many wall microseconds.
const ANSWER_LASTS_US: u64 = 1_000;

/// A way from one moment to another, and the wall time it takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Leg {
    from: Time,
    to: Time,
    began: u64,
    lasts: u64,
    /// Whether it starts and stops softly; packets fly evenly.
    soft: bool,
    /// What was known of the next beat when it was planned.
    next: Next,
}

impl Leg {
    /// Where time is on it. Where nothing may move it stands in the middle, then at the end.
    fn at(&self, clock: u64, still: bool) -> Time {
        let way = self.to.micros_since(self.from);
        let done = clock.saturating_sub(self.began);
        let gone = match (self.lasts <= done, still, self.soft) {
            (true, ..) => way,
            (false, true, true) => way / 2,
            (false, true, false) => (way / 2).min(AFLOAT_US),
            (false, false, true) => eased(way, self.lasts, done),
            (false, false, false) => share(way, done, self.lasts),
        };
        self.from.plus_micros(gone)
    }
}

/// `way * part / whole`, without overflow.
fn share(way: u64, part: u64, whole: u64) -> u64 {
    (u128::from(way) * u128::from(part) / u128::from(whole.max(1))) as u64
}

/// How far one is who starts and stops softly and is even between.
fn eased(way: u64, lasts: u64, done: u64) -> u64 {
    let turn = TURN_US.min(lasts / 2).max(1);
    let even = lasts - turn;
    // At full speed the way would take `even`; a turn covers half of what it would at full speed.
    let ramp = |time: u64| share(share(way, time, even), time, 2 * turn);
    match done {
        _ if done < turn => ramp(done),
        _ if lasts - turn < done => way - ramp(lasts - done),
        _ => share(way, 2 * done - turn, 2 * even),
    }
}

/// How long dead time takes: 5 s of it 1.5 s, and 20 s twice as long.
fn passage(way: u64) -> u64 {
    (way.isqrt() * 670).min(LONGEST_WAY_US)
}

/// Who decides how time passes.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Director {
    /// Wall time while time runs, in microseconds.
    clock: u64,
    /// How many beats of this run were told.
    told: usize,
    /// The one that is on the screen,
    beat: Option<Beat>,
    /// and since when.
    since: u64,
    leg: Option<Leg>,
    /// Until when an answer goes first.
    answer: u64,
    /// A person did something: what begins with it does not wait for what was told before.
    begun: bool,
    /// How long the beat on the screen stays instead of its own time, in wall microseconds.
    duration: Option<u64>,
    /// Whether the user asked for the next beat while time ran.
    is_hurried: bool,
    /// Whether the beat on the screen passes without slow motion.
    is_brisk: bool,
}

impl Director {
    /// How many beats were told.
    pub fn told(&self) -> usize {
        self.told
    }
    /// The beat on the screen.
    pub fn beat(&self) -> Option<&Beat> {
        self.beat.as_ref()
    }
    /// Whether the beat on the screen has stood its time.
    pub fn has_stood(&self) -> bool {
        self.since + self.stands() <= self.clock
    }
    /// Whether nothing is known to follow the beat on the screen.
    pub fn is_done(&self) -> bool {
        self.leg.is_none() && self.has_stood()
    }
    /// Whether the beat on the screen has stood its time for so long already, and none is known to follow.
    pub fn rests_since(&self, long: u64) -> bool {
        self.leg.is_none() && self.since + self.stands() + long <= self.clock
    }
    /// How much of the time of the beat on the screen is over, and how much it has, in wall
    /// microseconds; None if it stays until something happens.
    pub fn bar(&self) -> Option<(u64, u64)> {
        self.beat?;
        let leg = self.leg?;
        let Next::At(next) = leg.next else { return None };
        let rest = if leg.to < next { passage(next.micros_since(leg.to)) } else { 0 };
        let whole = (leg.began + leg.lasts + rest).saturating_sub(self.since).max(self.stands());
        Some(((self.clock - self.since).min(whole), whole))
    }
    /// How long a virtual microsecond lasts where packets are seen flying, in wall microseconds.
    pub fn magnified(&self) -> Option<u64> {
        let leg = self.leg.filter(|leg| !leg.soft && self.clock < leg.began + leg.lasts)?;
        Some(leg.lasts / leg.to.micros_since(leg.from).max(1))
    }

    /// The cursor was put somewhere: so many of `beats` are told, the last of them is on the screen.
    pub(crate) fn cut(&mut self, beats: &[Beat], told: usize) {
        self.told = told.min(beats.len());
        self.beat = self.told.checked_sub(1).map(|place| beats[place]);
        self.restart();
    }
    /// Another beat is on the screen.
    fn restart(&mut self) {
        (self.since, self.leg, self.duration, self.is_hurried) = (self.clock, None, None, false);
        self.is_brisk = false;
    }
    /// The least time of the beat on the screen, in wall microseconds.
    fn stands(&self) -> u64 {
        self.beat.map_or(0, |beat| self.duration.unwrap_or(beat.stands))
    }
    /// The beat on the screen stays at least so long, in wall microseconds.
    pub(crate) fn hold_for(&mut self, duration: u64) {
        (self.duration, self.leg) = (Some(duration.max(self.stands())), None);
    }
    /// The beat on the screen stays only so long, in wall microseconds.
    pub(crate) fn play_briskly(&mut self, duration: u64) {
        (self.duration, self.leg, self.is_brisk) = (Some(duration), None, true);
    }
    pub(crate) fn is_brisk(&self) -> bool {
        self.is_brisk
    }
    /// The beat on the screen was read. If `is_hurried`, the way to the next one is cut short too.
    pub(crate) fn release(&mut self, is_hurried: bool) {
        (self.duration, self.leg, self.is_hurried) = (Some(0), None, is_hurried);
    }
    /// Somebody took something back, or went to another run: what is on the screen may never have happened.
    pub(crate) fn check(&mut self, beats: &[Beat]) {
        let here = self.told.checked_sub(1).and_then(|place| beats.get(place));
        if here != self.beat.as_ref() {
            let known = beats.iter().position(|beat| Some(beat) == self.beat.as_ref());
            match known {
                Some(place) => self.told = place + 1,
                None => self.cut(beats, beats.len()),
            }
        }
    }
    /// Time passes without a director, or was put somewhere: all beats up to now are told.
    pub(crate) fn follow(&mut self, elapsed: u64, beats: &[Beat]) {
        self.clock += elapsed;
        if self.told != beats.len() || self.beat != beats.last().copied() {
            self.cut(beats, beats.len());
        }
    }
    /// Somebody typed a line and waits for the answer.
    pub(crate) fn answer_first(&mut self) {
        self.answer = self.clock + ANSWER_US;
    }
    /// The line has begun a story: its answer comes when that is told.
    pub(crate) fn answer_in_turn(&mut self) {
        self.answer = 0;
    }
    /// Somebody did something to the cluster.
    pub(crate) fn begin(&mut self) {
        self.begun = true;
    }
    /// Whether somebody waits for an answer: then time does not stop for a beat.
    fn is_answering(&self) -> bool {
        self.clock < self.answer
    }

    /// Where time shall be after a frame that took `elapsed`. `beats` are those up to `now`.
    pub(crate) fn frame(
        &mut self,
        elapsed: u64,
        now: Time,
        beats: &[Beat],
        next: Next,
        still: bool,
    ) -> Time {
        self.clock += elapsed;
        self.tell(beats);
        let there = self.there(elapsed, now, beats, next, still);
        let answered = now.plus_micros(elapsed / ANSWER_LASTS_US);
        if self.is_answering() && there < answered {
            self.leg = None;
            return answered;
        }
        there
    }

    fn there(&mut self, elapsed: u64, now: Time, beats: &[Beat], next: Next, still: bool) -> Time {
        if self.told < beats.len() {
            return now;
        }
        if self.leg.is_none_or(|leg| leg.next != next || leg.to <= now) {
            self.leg = self.plan(now, next);
        }
        match (self.leg, next) {
            (Some(leg), _) => leg.at(self.clock, still).max(now),
            (None, Next::Hidden) => now.plus_micros(elapsed * BLIND),
            (None, _) => now.plus_micros(elapsed),
        }
    }

    /// The next beat comes on the screen when the one before it has stood its time; what a person began
    /// at once.
    fn tell(&mut self, beats: &[Beat]) {
        self.told = self.told.min(beats.len());
        let last = self.told.checked_sub(1).map(|last| beats[last].of);
        if let Some(beat) = self.beat.filter(|beat| Some(beat.of) != last) {
            // What was done since in the same moment stands before it, or in its place.
            let known = beats.iter().position(|other| other.of == beat.of);
            self.told = match known {
                Some(place) => place + 1,
                None => beats.partition_point(|other| other.at < beat.at),
            };
        }
        let waiting = &beats[self.told..];
        let begun = std::mem::take(&mut self.begun);
        let begun = waiting.iter().rposition(|beat| beat.begins).filter(|_| begun);
        let over = self.has_stood();
        let place = match begun {
            Some(place) => place,
            None if over && !waiting.is_empty() => 0,
            None => return,
        };
        self.beat = Some(waiting[place]);
        self.told += place + 1;
        self.restart();
    }

    /// The way on from `now`: first while packets fly, then over the dead time.
    fn plan(&self, now: Time, next: Next) -> Option<Leg> {
        let landed = self.beat.map_or(now, |beat| beat.at.plus_micros(AIR_US));
        let longest = match (self.is_hurried, self.is_brisk) {
            (true, _) => HURRIED_US,
            (false, true) => BRISK_WAY_US.max(self.stands()),
            (false, false) => u64::MAX,
        };
        let leg = |to, lasts: u64, soft| Leg {
            from: now,
            to,
            began: self.clock,
            lasts: lasts.min(longest),
            soft,
            next,
        };
        let left = self.stands().saturating_sub(self.clock - self.since);
        let flies = self.beat.is_some_and(|beat| beat.pace == Pace::Packets) && now < landed;
        match next {
            Next::At(at) if flies && at <= landed => {
                Some(leg(at, left.max(at.micros_since(now) * AIR_LASTS_US), false))
            }
            _ if flies => Some(leg(landed, landed.micros_since(now) * AIR_LASTS_US, false)),
            Next::At(at) => Some(leg(at, left.max(passage(at.micros_since(now))), true)),
            Next::Far | Next::Hidden => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_soft_way_starts_and_ends_where_it_should_and_never_turns_back() {
        for (way, lasts) in [(5_000_000, 1_500_000), (700_000, 560_000), (3, 1_200_000), (9, 100)] {
            let steps: Vec<u64> = (0..=100).map(|n| eased(way, lasts, lasts * n / 100)).collect();
            assert_eq!((steps[0], steps[100]), (0, way));
            assert!(steps.is_sorted(), "{steps:?}");
        }
    }

    #[test]
    fn five_seconds_of_silence_pass_in_one_and_a_half() {
        assert_eq!(passage(5_000_000) / 100_000, 14);
        assert_eq!(passage(3_600_000_000), LONGEST_WAY_US);
    }
}
