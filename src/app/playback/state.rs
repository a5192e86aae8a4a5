//! Time: playing, going from chapter to chapter, scrubbing.
//!
//! Whoever goes to a moment stays there: time stands still until it is played again.

use super::auto_speed::Director;
use super::lookahead::Scout;
use crate::app::run::Run;
use crate::app::run::log_importance::Weight;
use crate::app::run::story_steps::{Beat, view_of};
use crate::app::{Notice, Session};
use crate::seam::msg::Msg;
use crate::seam::msg::speed::{LADDER, Tempo};
use crate::sim::Action;
use crate::words::{Millis, Time};

/// A frame longer than this (a hidden tab) counts as this, in wall microseconds.
const LONGEST_FRAME_US: u64 = 100_000;
/// At 1× so much time that was lost to work is made up for, in microseconds: nodes that began together ping in waves,
/// and between two of them the engine has time to spare. After a longer frame nobody was looking.
const MOST_BEHIND_US: u64 = 4_000_000;
/// A frame that took longer makes the next one do less; in wall microseconds.
const SLOW_FRAME_US: u64 = 40_000;
/// Bounds of the events that one frame may handle. Frames are also slow for reasons that fewer events do not mend (a
/// busy machine, much to draw): with a lower bound of 200 it took minutes to move a thousand slots, at any speed.
const BUDGET: std::ops::RangeInclusive<u64> = 1_000..=40_000;
/// A seek goes so far beyond what was seen and no farther.
const HORIZON: Millis = Millis::from_s(120);

/// Whether and how fast time runs.
#[derive(Debug)]
pub struct Playback {
    /// Whether it runs.
    pub playing: bool,
    /// How fast.
    pub tempo: Tempo,
    /// Wall time since the page was opened, in microseconds.
    pub wall: u64,
    /// Who decides while the speed is Auto.
    pub director: Director,
    /// Something is being read that holds time: an explained word, the menu of speeds.
    pub(crate) held: bool,
    /// Time stood still when the learner left the last moment.
    rests: bool,
    scout: Option<Scout>,
    /// How many actions had been done when the last frame was drawn.
    done: usize,
    carry: u64,
    /// By how much real time is ahead at 1×, in microseconds.
    behind: u64,
    budget: u64,
}

impl Playback {
    pub(crate) fn new(tempo: Tempo) -> Playback {
        Playback {
            playing: true,
            tempo,
            wall: 0,
            director: Director::default(),
            held: false,
            rests: false,
            scout: None,
            done: 0,
            carry: 0,
            behind: 0,
            budget: *BUDGET.end(),
        }
    }
    /// Another run is on the page, and stands still; the wall's clock goes on.
    pub(crate) fn renew(&mut self) {
        *self = Playback { playing: false, wall: self.wall, ..Playback::new(self.tempo) };
    }
    /// Takes in how long the last frame was.
    fn lap(&mut self, elapsed: u64) -> u64 {
        let elapsed = elapsed.min(LONGEST_FRAME_US);
        self.wall += elapsed;
        self.budget = match elapsed {
            // While time stands still frames are rare, not slow.
            _ if !self.playing => self.budget,
            SLOW_FRAME_US.. => self.budget / 2,
            _ => self.budget + self.budget / 8,
        }
        .clamp(*BUDGET.start(), *BUDGET.end());
        elapsed
    }
}

impl Session {
    /// A frame of the screen: virtual time advances, but never for so long that the page freezes.
    pub(crate) fn frame(&mut self, really: u64) {
        let playback = &mut self.playback;
        let (elapsed, behind) = (playback.lap(really), std::mem::take(&mut playback.behind));
        let Some(run) = &mut self.run else { return };
        run.fade(playback.wall);
        if !playback.playing {
            return;
        }
        match playback.tempo {
            Tempo::Auto => direct(run, playback, elapsed, self.page.still),
            Tempo::Fixed(rung) => {
                let (step, carry) = LADDER[rung].advance(elapsed, playback.carry);
                playback.carry = carry;
                let from = run.world().now();
                // Never more than twice as fast.
                let target = from.plus_micros(step + behind.min(step));
                advance_within(run, target, playback.wall, playback.budget);
                if step == elapsed && really < MOST_BEHIND_US {
                    let done = run.world().now().micros_since(from);
                    playback.behind = (behind + really).saturating_sub(done).min(MOST_BEHIND_US);
                }
                playback.director.follow(elapsed, run.beats());
            }
        }
        self.lens.follow(run.world().now());
        self.look_at_card();
    }

    /// A message about time: where to, and how fast.
    pub(crate) fn travel(&mut self, msg: Msg) {
        self.past.travelled();
        let now = |session: &Session| session.run.as_ref().map(|run| run.world().now());
        let before = now(self);
        if before == self.run.as_ref().map(|run| run.timeline().horizon()) {
            self.playback.rests = !self.playback.playing;
        }
        self.turn_to(msg);
        // What was done later has not happened there.
        if now(self) < before {
            self.past.hush();
        }
    }

    fn turn_to(&mut self, msg: Msg) {
        match msg {
            Msg::Next => self.next_chapter(),
            Msg::Back => self.last_chapter(),
            Msg::Chapter(story, chapter) => self.go_to_chapter(story, chapter),
            Msg::Now => self.go_to_now(),
            Msg::Event(true) => self.next_event(),
            Msg::Event(false) => self.last_event(),
            Msg::Watch(story) => self.watch(story),
            Msg::Hold(held) => self.playback.held = held,
            Msg::Zoom(zoom) => self.zoom(zoom),
            Msg::Start => self.back_to_start(),
            Msg::Seek(to) => self.seek(to),
            Msg::Nudge(micros) => self.nudge(micros),
            Msg::Tempo(tempo) => self.set_tempo(tempo),
            Msg::Faster(faster) => self.set_tempo(self.playback.tempo.step(faster)),
            _ => {}
        }
    }

    fn back_to_start(&mut self) {
        if let Some(run) = &self.run {
            self.seek(run.zero());
        }
    }

    /// Another speed; it is there again at the next visit.
    pub(crate) fn set_tempo(&mut self, tempo: Tempo) {
        (self.playback.tempo, self.playback.carry, self.playback.behind) = (tempo, 0, 0);
        self.keep("speed", tempo.kept());
    }

    /// To the next chapter. If none is in sight, time stays where it is and the page says so.
    pub(crate) fn next_chapter(&mut self) {
        self.playback.playing = false;
        let wall = self.playback.wall;
        let Some(run) = &mut self.run else { return };
        let place = self.playback.director.told().min(run.beats().len());
        if run.all_beats().len() <= place {
            // Nothing comes in what was seen: first to where that ends, and only from there into the new.
            let horizon = run.timeline().horizon();
            if run.world().now() < horizon {
                return self.seek(horizon);
            }
            match Scout::search(run) {
                Some(at) => run.advance(at, wall),
                None => {
                    self.notice = Some(Notice::NothingAhead);
                    return;
                }
            }
        }
        self.go_to_beat(place);
    }

    /// To where what was seen ends, and on from there.
    /// Time goes on there, unless the learner had stopped it before they looked back.
    fn go_to_now(&mut self) {
        let horizon = self.run.as_ref().map(|run| run.timeline().horizon());
        if let Some(horizon) = horizon {
            self.seek(horizon);
            self.playback.playing = !self.playback.rests;
        }
    }

    /// To the beginning of this chapter; from there to the one before; at last to the start.
    pub(crate) fn last_chapter(&mut self) {
        self.playback.playing = false;
        let Some(run) = &mut self.run else { return };
        let (beats, now) = (run.all_beats(), run.world().now());
        let told = self.playback.director.told().min(run.beats().len());
        let place = match told.checked_sub(1) {
            Some(current) if view_of(beats, current) < now => Some(current),
            Some(current) => current.checked_sub(1),
            None => None,
        };
        match place {
            Some(place) => self.go_to_beat(place),
            None => self.seek(self.run.as_ref().map(Run::zero).unwrap_or_default()),
        }
    }

    /// To a chapter of a story, if it was seen.
    pub(crate) fn go_to_chapter(&mut self, story: usize, chapter: usize) {
        let Some(run) = &self.run else { return };
        let place = run.all_beats().iter().rposition(|b| b.of.0 == story && b.of.1 <= chapter);
        if let Some(place) = place {
            self.go_to_beat(place);
        }
    }

    fn go_to_beat(&mut self, place: usize) {
        let wall = self.playback.wall;
        let Some(run) = &mut self.run else { return };
        if run.all_beats().len() <= place {
            return;
        }
        self.playback.playing = false;
        let to = view_of(run.all_beats(), place);
        if run.world().now() <= to {
            run.advance(to, wall)
        } else {
            run.seek(to)
        }
        self.playback.director.cut(run.all_beats(), place + 1);
        self.lens.follow(run.world().now());
        self.card.read();
    }

    /// Plays the whole of a story again, at Auto.
    pub(crate) fn watch(&mut self, story: usize) {
        self.go_to_chapter(story, 0);
        self.card.again();
        self.playback.tempo = Tempo::Auto;
        self.playback.playing = true;
    }

    /// To the next entry of the log.
    pub(crate) fn next_event(&mut self) {
        self.playback.playing = false;
        let wall = self.playback.wall;
        if let Some(run) = &mut self.run {
            run.next_event(wall, Weight::Plain);
            self.playback.director.follow(0, run.beats());
        }
    }

    /// To the entry before this moment; to the start if there is none.
    pub(crate) fn last_event(&mut self) {
        self.playback.playing = false;
        if let Some(run) = &mut self.run {
            run.previous_event(Weight::Plain);
            self.playback.director.follow(0, run.beats());
        }
    }

    /// Goes to a moment, and stays there.
    pub(crate) fn seek(&mut self, to: Time) {
        self.playback.playing = false;
        if let Some(run) = &mut self.run {
            let latest = run.world().now().max(run.timeline().horizon());
            run.seek_before_flood(to.min(latest + HORIZON));
            self.playback.director.follow(0, run.beats());
            self.card.leave();
        }
    }

    pub(crate) fn nudge(&mut self, micros: i64) {
        self.playback.playing = false;
        let wall = self.playback.wall;
        let Some(run) = &mut self.run else { return };
        let now = run.world().now();
        match u64::try_from(micros) {
            Ok(forward) => run.advance(now.plus_micros(forward), wall),
            Err(_) => run.seek(Time(now.0.saturating_sub(micros.unsigned_abs()))),
        }
        self.playback.director.follow(0, run.beats());
    }
}

/// A frame as the director wants it: on to the next beat at most, and exactly to that.
fn direct(run: &mut Run, playback: &mut Playback, elapsed: u64, still: bool) {
    let next = Scout::ask(&mut playback.scout, run);
    let director = &mut playback.director;
    let done = run.timeline().actions_played();
    match done.last().filter(|_| playback.done < done.len()) {
        Some((_, action)) if is_asked(action) => director.answer_first(),
        Some(_) => director.begin(),
        None => {}
    }
    playback.done = done.len();
    // CLUSTER FAILOVER is over sooner than an answer is waited for: the stage would be ahead of what is told.
    let since = |beat: &&Beat| done.last().is_some_and(|(at, _)| *at < beat.at);
    if run.beats().iter().rev().take_while(since).any(|beat| beat.begins) {
        director.answer_in_turn();
    }
    let target = director.frame(elapsed, run.world().now(), run.beats(), next, still);
    run.advance_to_beat(target, playback.wall, playback.budget)
}

/// Whether somebody waits for an answer to it.
fn is_asked(action: &Action) -> bool {
    matches!(
        action,
        Action::Type { .. }
            | Action::Command { .. }
            | Action::OpenClient { .. }
            | Action::RunJob { .. }
            | Action::Shell { .. }
    )
}

/// Runs towards `target` in slices until it is reached or so many events were handled.
fn advance_within(run: &mut Run, target: Time, wall: u64, budget: u64) {
    const SLICE_US: u64 = 20_000;
    let handled = run.world().events_handled();
    while run.world().now() < target && run.world().events_handled() < handled + budget {
        let stop = run.world().now().plus_micros(SLICE_US).min(target);
        run.advance(stop, wall);
    }
}
