//! Builds the content of one line of the timeline: marks for the chapters of failures, and the periods in which clients
//! were not served.
//!
//! Invariant: marks never overlap. Where there is no room, the most important one stays and names the others, which
//! reappear when the user zooms in.

use crate::simulation::narration::chapter_symbols;
use crate::simulation::narration::view::operation;
use crate::simulation::run::Run;
use crate::simulation::run::branch_state::BranchData;
use slotlab_common::i18n::{Arg, Lang, seconds, text};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::SlotAvailability;
use slotlab_ui_protocol::view::marks::{DisruptionKind, DisruptionSpan, TrackMark};
use slotlab_ui_protocol::view::timeline::TimelineView;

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
    let mark = |at, (symbol, name): (_, String), chapter_index| {
        let args = [("name", Arg::from(name)), ("at", seconds(run.zero(), at).into())];
        TrackMark {
            x: view.x(at),
            at,
            phase: symbol,
            chapter: chapter_index,
            text: text(lang, "chapter-go", &args),
        }
    };
    let mut candidates: Vec<TrackMark> = Vec::new();
    for (story, source) in data.stories.visible() {
        for (chapter_nth, chapter) in source.chapters.iter().enumerate() {
            let symbol = chapter_symbols::of(chapter.kind, source.fault);
            let chapter_index = (story, chapter_nth);
            let repeats_phase = candidates
                .last()
                .is_some_and(|last| last.chapter.0 == story && last.phase == symbol);
            if !repeats_phase && since <= chapter.at && view.shows(chapter.at) {
                candidates.push(mark(chapter.at, (symbol, symbol.name(lang)), chapter_index));
            }
        }
    }
    for (story, source) in data.operations.all() {
        for (nth, &(at, phase)) in source.chapters.iter().enumerate() {
            if since <= at && view.shows(at) {
                candidates.push(mark(at, operation::label(lang, phase), (story, nth)));
            }
        }
    }
    candidates.arrange_by(|mark| {
        (data.operations.get(mark.chapter.0).is_some(), mark.phase.rank(), mark.at)
    });
    let mut spaced: Vec<TrackMark> = Vec::new();
    for mark in candidates {
        match spaced.iter_mut().find(|other| (other.x - mark.x).abs() < MIN_MARK_DISTANCE) {
            Some(other) => other.text = format!("{}. {}", other.text, mark.text),
            None => spaced.push(mark),
        }
    }
    // Sort by time, which is the order for keyboard navigation.
    spaced.arrange_by(|mark| mark.at);
    spaced
}

/// The periods of reduced service after the cluster first served all slots. `until` is the end of the branch's
/// simulated time.
pub(super) fn disruptions(
    view: &TimelineView,
    all_samples: &[(Time, SlotAvailability)],
    until: Time,
) -> Vec<DisruptionSpan> {
    let first_served = all_samples
        .iter()
        .position(|(_, availability)| availability.served() == u32::from(Slot::COUNT));
    let samples = &all_samples[first_served.unwrap_or(all_samples.len())..];
    let ends = samples.iter().skip(1).map(|(at, _)| *at).chain([until]);
    let mut windows: Vec<DisruptionSpan> = Vec::new();
    for ((from, availability), to) in samples.iter().zip(ends) {
        let Some(kind) = disruption_kind(availability) else { continue };
        let (from, to) = (view.x(*from), view.x(to));
        match windows.last_mut() {
            Some(last) if last.kind == kind && from - last.to < 1.0 => last.to = to,
            _ if from < to => windows.push(DisruptionSpan { from, to, kind }),
            _ => {}
        }
    }
    windows
}

fn disruption_kind(availability: &SlotAvailability) -> Option<DisruptionKind> {
    match availability.served() {
        0 => Some(DisruptionKind::FullOutage),
        all if all == u32::from(Slot::COUNT) => {
            (!availability.cut_off.is_empty()).then_some(DisruptionKind::Partition)
        }
        _ => Some(DisruptionKind::PartialOutage),
    }
}
