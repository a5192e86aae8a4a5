//! Which part of the run the track shows: all of it, or a stretch that the learner looks at closely.
//!
//! While time runs the stretch follows the playhead, a page at a time. Invariant: it lies within the run.

pub use slotlab_protocol::msg::zoom::Zoom;

use crate::app::simulation::run::Run;
use crate::words::Time;

/// A stretch of the run: from when on, and how long, in virtual microseconds. None: all of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimelineZoom(Option<(Time, u64)>);

#[doc(hidden)]
pub use self::TimelineZoom as Lens;

/// The minimum length of the track when it shows the whole run, in virtual microseconds.
const SHORTEST_RUN: u64 = 20_000_000;
/// The shortest stretch: packets can be told apart.
const SHORTEST: u64 = 200;

impl TimelineZoom {
    /// Whether the timeline is zoomed in.
    pub fn is_near(self) -> bool {
        self.0.is_some()
    }
    /// From when on the track shows the run, and how much of it, in virtual microseconds.
    pub fn window(self, run: &Run) -> (Time, u64) {
        self.0.unwrap_or_else(|| whole(run))
    }
    /// Turns the page when the playhead has left it.
    pub(crate) fn follow(&mut self, now: Time) {
        if let Some((from, span)) = &mut self.0
            && (now < *from || *span * 19 / 20 < now.micros_since(*from))
        {
            *from = Time(now.0.saturating_sub(*span / 10));
        }
    }
}

/// The whole run; it grows in steps, so that the axis stands still most of the time.
fn whole(run: &Run) -> (Time, u64) {
    let from = run.zero().min(run.world().now());
    let last =
        run.branch_views().map(|branch| branch.horizon).fold(run.timeline().horizon(), Time::max);
    let mut span = SHORTEST_RUN;
    while span * 19 / 20 < last.micros_since(from) {
        span = span * 3 / 2;
    }
    (from, span)
}

impl TimelineZoom {
    pub(super) fn zoom(&mut self, run: &Run, zoom: Zoom) {
        let (first, all) = whole(run);
        let (from, span) = self.window(run);
        let (from, span) = match zoom {
            Zoom::By(factor, around) => {
                let near = (span as f64 * factor).clamp(SHORTEST as f64, all as f64) as u64;
                let before = around.micros_since(from) as f64 / span as f64 * near as f64;
                (Time(around.0.saturating_sub(before as u64)), near)
            }
            Zoom::Pan(micros) => (Time(from.0.saturating_add_signed(micros)), span),
            Zoom::Toggle if self.is_near() => (first, all),
            Zoom::Toggle => failure(run),
        };
        let from = from.clamp(first, first.plus_micros(all - span.min(all)));
        *self = TimelineZoom((span < all).then_some((from, span)));
    }
}

/// The last failure with a little before and after it; without one, a few seconds around now.
fn failure(run: &Run) -> (Time, u64) {
    let now = run.world().now();
    let ends = run.stories().all().rev().find(|story| story.began <= now);
    let ends = ends.and_then(|story| Some((story.began, story.chapters.last()?.at)));
    let (from, to) = ends.unwrap_or((Time(now.0.saturating_sub(2_000_000)), now));
    let span = to.micros_since(from).max(2_000_000);
    (Time(from.0.saturating_sub(span / 10)), span * 5 / 4)
}
