//! The timeline's zoom: whether the track shows the whole run or a part of it.
//!
//! During playback the visible window follows the playhead, a page at a time. Invariant: the window lies within the
//! run.

use crate::simulation::run::Run;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::zoom::Zoom;

/// The timeline's zoom window, as start time and length in virtual microseconds. `None` shows the whole run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TimelineZoom(Option<(Time, u64)>);

/// The minimum length of the track when it shows the whole run, in virtual microseconds.
const MIN_RUN_US: u64 = 20_000_000;
/// The minimum length of the zoom window, in virtual microseconds. It is short enough to tell packets apart.
const MIN_WINDOW_US: u64 = 200;

impl TimelineZoom {
    /// Whether the timeline is zoomed in.
    pub fn is_zoomed_in(self) -> bool {
        self.0.is_some()
    }
    /// The start and the length of the visible window, in virtual microseconds.
    pub fn window(self, run: &Run) -> (Time, u64) {
        self.0.unwrap_or_else(|| full_window(run))
    }
    /// Moves the window by a page when the playhead has left it.
    pub(crate) fn follow(&mut self, now: Time) {
        if let Some((from, span)) = &mut self.0
            && (now < *from || *span * 19 / 20 < now.micros_since(*from))
        {
            *from = Time(now.0.saturating_sub(*span / 10));
        }
    }
}

/// The window that shows the whole run. It grows in steps, so that the axis rarely changes.
fn full_window(run: &Run) -> (Time, u64) {
    let from = run.zero().min(run.world().now());
    let last =
        run.branch_views().map(|branch| branch.horizon).fold(run.timeline().horizon(), Time::max);
    let mut span = MIN_RUN_US;
    while span * 19 / 20 < last.micros_since(from) {
        span = span * 3 / 2;
    }
    (from, span)
}

impl TimelineZoom {
    pub(super) fn zoom(&mut self, run: &Run, zoom: Zoom) {
        let (run_start, run_span) = full_window(run);
        let (from, span) = self.window(run);
        let (from, span) = match zoom {
            Zoom::By(factor, around) => {
                let new_span =
                    (span as f64 * factor).clamp(MIN_WINDOW_US as f64, run_span as f64) as u64;
                let before = around.micros_since(from) as f64 / span as f64 * new_span as f64;
                (Time(around.0.saturating_sub(before as u64)), new_span)
            }
            Zoom::Pan(micros) => (Time(from.0.saturating_add_signed(micros)), span),
            Zoom::Toggle if self.is_zoomed_in() => (run_start, run_span),
            Zoom::Toggle => failure_window(run),
        };
        let from = from.clamp(run_start, run_start.plus_micros(run_span - span.min(run_span)));
        *self = TimelineZoom((span < run_span).then_some((from, span)));
    }
}

/// The window around the last failure, or around the last few seconds if there is none.
fn failure_window(run: &Run) -> (Time, u64) {
    let now = run.world().now();
    let ends = run.stories().all().rev().find(|story| story.began <= now);
    let ends = ends.and_then(|story| Some((story.began, story.chapters.last()?.at)));
    let (from, to) = ends.unwrap_or((Time(now.0.saturating_sub(2_000_000)), now));
    let span = to.micros_since(from).max(2_000_000);
    (Time(from.0.saturating_sub(span / 10)), span * 5 / 4)
}
