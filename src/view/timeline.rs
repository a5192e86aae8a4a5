//! The timeline: the run from left to right, or a stretch of it, with its chapters, and when clients did
//! not get what they asked for.
//!
//! Invariant: everything on it lies within its width, however wide that was measured.

pub mod lanes;
pub mod marks;
pub mod writes;

use super::width::{Typeface, width};
use crate::say::word;
use crate::session::Session;
use crate::session::run::Run;
use crate::words::Time;
use lanes::LanesLabel;
use lanes::OtherLane;
use marks::TrackMark;
use marks::Window;
use serde::{Deserialize, Serialize};
use writes::WritesLane;

/// The track.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TimelineView {
    /// Pixels.
    pub width: f64,
    /// The first moment on it.
    pub start: Time,
    /// How long the track is, in virtual microseconds.
    pub span: u64,
    /// Ticks of the axis: x and text.
    pub ticks: Vec<(f64, String)>,
    /// Where what was seen ends, in pixels,
    pub seen: f64,
    /// and when.
    pub until: Time,
    /// When clients lacked something.
    pub windows: Vec<Window>,
    /// What happened.
    pub marks: Vec<TrackMark>,
    /// What came of an application's writes.
    pub writes: WritesLane,
    /// Other lanes of history.
    pub lanes: Vec<OtherLane>,
    /// What stands beside the track.
    pub label: LanesLabel,
    /// What it says until something happens, or the playhead comes there.
    pub empty: String,
    /// Whether it shows a stretch only.
    pub is_near: bool,
    /// What its button does: look closer, or see all again.
    pub lens: String,
}

impl TimelineView {
    /// The moment under a place of the track; near the end of what was seen, that end.
    pub fn time_at(&self, x: f64) -> Time {
        /// Nobody aims better, in pixels.
        const NEAR: f64 = 6.0;
        if (x - self.seen).abs() < NEAR {
            return self.until;
        }
        let share = (x / self.width.max(1.0)).clamp(0.0, 1.0);
        self.start.plus_micros((share * self.span as f64) as u64)
    }
    /// Where a moment is on the track; at its nearest end if it is not on it.
    pub fn x(&self, at: Time) -> f64 {
        let share = at.micros_since(self.start) as f64 / self.span.max(1) as f64;
        (share * self.width).min(self.width)
    }
    /// Whether a moment is on the track.
    pub fn shows(&self, at: Time) -> bool {
        self.start <= at && at.micros_since(self.start) <= self.span
    }
}

/// The timeline of a session.
pub fn draw(session: &Session) -> TimelineView {
    let Some(run) = &session.run else { return TimelineView::default() };
    let lang = session.page.lang;
    let (start, span) = session.lens.window(run);
    let is_near = session.lens.is_near();
    let mut view = TimelineView {
        width: session.page.track,
        start,
        span,
        label: lanes::label(session, run),
        is_near,
        lens: word(lang, if is_near { "lens-all" } else { "lens-near" }),
        ..TimelineView::default()
    };
    let horizon = run.timeline().horizon();
    view.ticks = ticks(&view, run);
    (view.seen, view.until) = (view.x(horizon), horizon);
    // Whoever watches what was played ahead is not told how it ends.
    let (services, until) = if session.is_foreseen() {
        (run.timeline().services(), run.world().now())
    } else {
        (run.timeline().services_of(run.timeline().current_lane()), horizon)
    };
    view.windows = marks::windows(&view, services, until);
    view.marks = marks::marks(&view, lang, run, run.stories(), run.start());
    view.marks.retain(|mark| mark.at <= until);
    view.writes = writes::draw(&view, session, run);
    view.lanes = lanes::draw(&view, session, run);
    let quiet = view.marks.is_empty() && view.writes.ticks.is_empty() && !is_near;
    if quiet && is_clear(&view, run, &word(lang, "timeline-empty")) {
        view.empty = word(lang, "timeline-empty");
        view.ticks.truncate(1);
    }
    view
}

/// Whether a text in the middle of the track has not met the playhead yet.
fn is_clear(view: &TimelineView, run: &Run, text: &str) -> bool {
    /// Beside the text, in pixels.
    const AIR: f64 = 16.0;
    view.x(run.world().now()) + AIR < (view.width - width(text, Typeface::Small)) / 2.0
}

/// Steps of the axis, in microseconds.
const STEPS: [u64; 21] = [
    20,
    50,
    100,
    200,
    500,
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    1_000_000,
    2_000_000,
    5_000_000,
    10_000_000,
    30_000_000,
    60_000_000,
    300_000_000,
];

/// Ticks at round times since the run's zero, as many as have room for their texts.
fn ticks(view: &TimelineView, run: &Run) -> Vec<(f64, String)> {
    let zero = run.zero().0 as i64;
    let room = |step: u64| view.width * step as f64 / view.span.max(1) as f64;
    let fits = |step: &u64| 50.0 + 8.0 * decimals(*step) as f64 <= room(*step);
    let step = STEPS.into_iter().find(fits).unwrap_or(3_600_000_000) as i64;
    let first = (view.start.0 as i64 - zero).div_euclid(step);
    let last = first + view.span as i64 / step + 1;
    (first..=last)
        .map(|nth| nth * step)
        .filter(|since| view.shows(Time((zero + since) as u64)))
        .map(|since| (view.x(Time((zero + since) as u64)), axis(since, step as u64)))
        .filter(|(x, _)| *x < view.width - 12.0)
        .collect()
}

/// How many decimals tell steps of so many microseconds apart.
fn decimals(step: u64) -> usize {
    (0..6).find(|&n| step.is_multiple_of(10u64.pow(6 - n))).unwrap_or(6) as usize
}

/// `16`, `16.78`, and `0 s` for the first of all.
fn axis(since: i64, step: u64) -> String {
    match since {
        0 => "0 s".into(),
        _ => format!("{:.*}", decimals(step), since as f64 / 1e6).replace('-', "−"),
    }
}
