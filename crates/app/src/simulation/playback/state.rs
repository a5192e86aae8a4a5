//! Whether and how fast simulated time runs. Only [`Playback`] starts and stops it.

use super::auto_speed::AutoSpeed;
use super::lookahead::Lookahead;
use crate::formats::part_view::Pace;
use crate::simulation::narration::seen::SeenChapters;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::NarrationPace;

/// The most wall time counted for one frame, in microseconds. Longer frames occur in a hidden tab.
const MAX_FRAME_US: u64 = 100_000;
/// A frame that takes at least this many wall microseconds halves the event budget.
const SLOW_FRAME_US: u64 = 40_000;
/// The bounds on the number of events per frame. The lower one is high because frames can be slow for reasons that
/// fewer events do not fix, such as a busy machine or much drawing. At 200, moving a thousand slots takes minutes at
/// any speed.
const BUDGET: std::ops::RangeInclusive<u64> = 1_000..=40_000;
/// Whether and how fast time runs.
#[derive(Debug)]
pub struct Playback {
    /// Whether simulated time is running.
    pub playing: bool,
    /// The playback speed.
    pub speed: PlaybackSpeed,
    /// Wall time since the page was opened, in microseconds.
    pub wall_us: u64,
    /// Controls time while the speed is Auto.
    pub auto_speed: AutoSpeed,
    /// How long a chapter stays at the speed Auto.
    pub(crate) pace: NarrationPace,
    /// The pace of the open lesson's part, which comes before the user's.
    pub(crate) lesson_pace: Option<Pace>,
    pub(crate) seen_chapters: SeenChapters,
    /// Whether the last narration step that was paced repeated a chapter that was seen before.
    pub(super) is_repeat: bool,
    /// Whether something that is being read holds time, such as a glossary card or the speed menu.
    pub(crate) is_suspended: bool,
    /// Whether a panel covers the chapters' text, which then needs no reading time.
    pub(crate) hides_chapters: bool,
    /// The moment beyond which playback at the speed Auto does not go.
    pub(crate) limit: Option<Time>,
    /// Whether playback was paused when the learner left the end of the timeline.
    pub(super) was_paused_at_end: bool,
    pub(super) lookahead: Option<Lookahead>,
    /// How many actions had been done when the last frame was drawn.
    pub(super) action_count: usize,
    pub(super) carry: u64,
    /// How far the simulation lags behind real time at 1×, in microseconds.
    pub(super) lag_us: u64,
    pub(super) event_budget: u64,
    /// For each [`Interaction`], whether time ran when it began.
    was_playing: [bool; 3],
}

/// Something that stops time while it lasts.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Interaction {
    Menu,
    SlotSelection,
    PartitionDraft,
}

impl Playback {
    pub(crate) fn new(speed: PlaybackSpeed) -> Playback {
        Playback {
            playing: true,
            speed,
            wall_us: 0,
            auto_speed: AutoSpeed::default(),
            pace: NarrationPace::default(),
            lesson_pace: None,
            seen_chapters: SeenChapters::default(),
            is_repeat: false,
            is_suspended: false,
            hides_chapters: false,
            limit: None,
            was_paused_at_end: false,
            lookahead: None,
            action_count: 0,
            carry: 0,
            lag_us: 0,
            event_budget: *BUDGET.end(),
            was_playing: [false; 3],
        }
    }
    /// Resets the state for another run, paused. The wall clock and the user's preferences are kept.
    pub(crate) fn reset(&mut self) {
        *self = Playback {
            playing: false,
            wall_us: self.wall_us,
            pace: self.pace,
            seen_chapters: std::mem::take(&mut self.seen_chapters),
            ..Playback::new(self.speed)
        };
    }
    /// `target`, or the limit if that comes first. Time never goes back before `now`.
    pub(super) fn limited(&self, now: Time, target: Time) -> Time {
        self.limit.map_or(target, |limit| target.min(limit).max(now))
    }
    pub(crate) fn play(&mut self) {
        self.playing = true;
    }
    pub(crate) fn pause(&mut self) {
        self.playing = false;
    }
    pub(crate) fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
    }
    /// Plays if the condition holds; never pauses.
    pub(crate) fn play_if(&mut self, condition: bool) {
        self.playing |= condition;
    }
    /// Pauses until [`Playback::resume`] is called for the same interaction.
    pub(crate) fn suspend(&mut self, interaction: Interaction) {
        self.was_playing[interaction as usize] = std::mem::take(&mut self.playing);
    }
    /// Plays again if time ran when the interaction began.
    pub(crate) fn resume(&mut self, interaction: Interaction) {
        self.playing |= std::mem::take(&mut self.was_playing[interaction as usize]);
    }
    /// Adds a frame's duration to the wall clock and adapts the event budget to it. Returns the duration, capped at
    /// `MAX_FRAME_US`.
    pub(super) fn record_frame(&mut self, elapsed: u64) -> u64 {
        let elapsed = elapsed.min(MAX_FRAME_US);
        self.wall_us += elapsed;
        self.event_budget = match elapsed {
            // While paused, long gaps between frames do not mean that they are slow.
            _ if !self.playing => self.event_budget,
            SLOW_FRAME_US.. => self.event_budget / 2,
            _ => self.event_budget + self.event_budget / 8,
        }
        .clamp(*BUDGET.start(), *BUDGET.end());
        elapsed
    }
}
