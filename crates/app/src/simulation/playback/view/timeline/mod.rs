//! Builds the timeline: the whole run or a zoomed part of it, with its chapters and the periods in which clients were
//! not served.
//!
//! Invariant: everything on the timeline lies within its measured width, whatever that is.

pub mod branches;
pub mod marks;
mod run_names;
pub mod writes;

use crate::Session;
use crate::simulation::run::Run;
use slotlab_common::i18n::word;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::view::timeline::TimelineView;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// Builds the timeline.
pub fn draw(session: &Session) -> TimelineView {
    let Some(run) = &session.run else { return TimelineView::default() };
    let lang = session.page.lang;
    let (start, span) = session.simulation.zoom.window(run);
    let is_zoomed = session.simulation.zoom.is_zoomed_in();
    let mut view = TimelineView {
        width: session.page.track_width,
        start,
        span,
        label: branches::label(session, run),
        is_zoomed,
        zoom_label: word(lang, if is_zoomed { "lens-all" } else { "lens-near" }),
        ..TimelineView::default()
    };
    let horizon = run.timeline().horizon();
    view.ticks = ticks(&view, run);
    (view.latest_x, view.until) = (view.x(horizon), horizon);
    // While a pre-simulated prediction plays, show nothing beyond the cursor, which would reveal the outcome.
    let (samples, until) = if session.is_watching_prediction() {
        (run.timeline().availability(), run.world().now())
    } else {
        (run.timeline().availability_of(run.timeline().current_branch()), horizon)
    };
    view.disruptions = marks::disruptions(&view, samples, until);
    view.marks = marks::marks(&view, lang, run, run.branch_data(), run.start());
    view.marks.retain(|mark| mark.at <= until);
    view.writes = writes::draw(&view, session, run);
    view.branches = branches::draw(&view, session, run);
    let has_no_marks = view.marks.is_empty() && view.writes.ticks.is_empty() && !is_zoomed;
    if has_no_marks
        && run.index().key_workloads().is_empty()
        && is_clear(&view, run, &word(lang, "timeline-empty"))
    {
        view.placeholder = word(lang, "timeline-empty");
        view.ticks.truncate(1);
    }
    view
}

/// Whether the playhead is still left of a text centred on the track.
fn is_clear(view: &TimelineView, run: &Run, text: &str) -> bool {
    /// The margin beside the text, in pixels.
    const TEXT_MARGIN: f64 = 16.0;
    view.x(run.world().now()) + TEXT_MARGIN < (view.width - width(text, Typeface::Small)) / 2.0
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

/// The number of decimals needed for ticks that are `step` microseconds apart.
fn decimals(step: u64) -> usize {
    (0..6).find(|&n| step.is_multiple_of(10u64.pow(6 - n))).unwrap_or(6) as usize
}

/// Formats an axis label, such as `16` or `16.78`. Only zero has a unit: `0 s`.
fn axis(since: i64, step: u64) -> String {
    match since {
        0 => "0 s".into(),
        _ => format!("{:.*}", decimals(step), since as f64 / 1e6).replace('-', "−"),
    }
}
