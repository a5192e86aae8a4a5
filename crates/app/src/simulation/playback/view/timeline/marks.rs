//! Builds the content of one line of the timeline: marks for the chapters of failures, and the periods in which clients
//! were not served.
//!
//! Invariant: marks never overlap. Where there is no room, the most important one stays and names the others, which
//! reappear when the user zooms in.

pub use slotlab_ui_protocol::view::marks::{DisruptionKind, DisruptionSpan, TrackMark};

use super::TimelineView;
use crate::simulation::narration::chapter_symbols;
use crate::simulation::narration::view::operation;
use crate::simulation::playback::view::time_format::seconds;
use crate::simulation::run::Run;
use crate::simulation::run::branch_state::BranchData;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::SlotAvailability;

/// The minimum distance between two marks, in pixels.
const MIN_MARK_DISTANCE: f64 = 20.0;

/// The marks of a branch's stories from `since` on that are within the visible window.
pub(super) fn marks(
    view: &TimelineView,
    lang: Lang,
    run: &Run,
    data: &BranchData,
    since: Time,
) -> Vec<TrackMark> {
    let mark = |at, (part, name): (_, String), of| {
        let args = [("name", Arg::from(name)), ("at", seconds(run.zero(), at).into())];
        TrackMark {
            x: view.x(at),
            at,
            phase: part,
            chapter: of,
            text: text(lang, "chapter-go", &args),
        }
    };
    let mut all: Vec<TrackMark> = Vec::new();
    for (story, told) in data.stories.visible() {
        for (place, chapter) in told.chapters.iter().enumerate() {
            let part = chapter_symbols::of(chapter.kind, told.fault);
            let of = (story, place);
            let goes_on =
                all.last().is_some_and(|last| last.chapter.0 == story && last.phase == part);
            if !goes_on && since <= chapter.at && view.shows(chapter.at) {
                all.push(mark(chapter.at, (part, part.name(lang)), of));
            }
        }
    }
    for (story, told) in data.operations.all() {
        for (nth, &(at, phase)) in told.chapters.iter().enumerate() {
            if since <= at && view.shows(at) {
                all.push(mark(at, operation::label(lang, phase), (story, nth)));
            }
        }
    }
    all.arrange_by(|mark| {
        (data.operations.get(mark.chapter.0).is_some(), mark.phase.rank(), mark.at)
    });
    let mut kept: Vec<TrackMark> = Vec::new();
    for mark in all {
        match kept.iter_mut().find(|other| (other.x - mark.x).abs() < MIN_MARK_DISTANCE) {
            Some(other) => other.text = format!("{}. {}", other.text, mark.text),
            None => kept.push(mark),
        }
    }
    // Sort by time, which is the order for keyboard navigation.
    kept.arrange_by(|mark| mark.at);
    kept
}

/// The periods of reduced service after the cluster first served all slots. `until` is the end of the branch's
/// simulated time.
pub(super) fn disruptions(
    view: &TimelineView,
    services: &[(Time, SlotAvailability)],
    until: Time,
) -> Vec<DisruptionSpan> {
    let whole = services.iter().position(|(_, service)| service.served() == u32::from(Slot::COUNT));
    let samples = &services[whole.unwrap_or(services.len())..];
    let ends = samples.iter().skip(1).map(|(at, _)| *at).chain([until]);
    let mut windows: Vec<DisruptionSpan> = Vec::new();
    for ((from, service), to) in samples.iter().zip(ends) {
        let Some(kind) = disruption_kind(service) else { continue };
        let (from, to) = (view.x(*from), view.x(to));
        match windows.last_mut() {
            Some(last) if last.kind == kind && from - last.to < 1.0 => last.to = to,
            _ if from < to => windows.push(DisruptionSpan { from, to, kind }),
            _ => {}
        }
    }
    windows
}

fn disruption_kind(service: &SlotAvailability) -> Option<DisruptionKind> {
    match service.served() {
        0 => Some(DisruptionKind::FullOutage),
        all if all == u32::from(Slot::COUNT) => {
            (!service.cut_off.is_empty()).then_some(DisruptionKind::Partition)
        }
        _ => Some(DisruptionKind::PartialOutage),
    }
}
