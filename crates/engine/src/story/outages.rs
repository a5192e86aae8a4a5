//! Tracks the outages that a failure causes: of the failed server's own slots, and of the whole cluster.

use super::reader::EntryRef;
use super::{ChapterKind, Outage, Story, StoryOutcome};
use crate::sim::availability::{SlotAvailability, SlotSpan, SlotStatus};
use slotlab_common::primitives::Time;

impl Story {
    /// Updates the story's outages from a new sample of slot availability. `is_temporary` means that service now would
    /// not last.
    pub(super) fn apply_sample(
        &mut self,
        availability: &SlotAvailability,
        is_temporary: bool,
        cause: EntryRef,
    ) {
        if self.first_chapter(|kind| kind == ChapterKind::ServedAgain).is_some() {
            return;
        }
        let is_affected = |span: &&SlotSpan| {
            self.slots.iter().any(|(first, last)| *first <= span.last && span.first <= *last)
        };
        let (own_spans, others): (Vec<&SlotSpan>, Vec<&SlotSpan>) =
            availability.spans.iter().partition(is_affected);
        let is_served = |span: &&SlotSpan| span.status == SlotStatus::Served;
        let are_served = own_spans.iter().all(is_served);
        let refuses =
            |span: &&SlotSpan| is_down(span.status) && !availability.is_cut_off(span.owner);
        // A cluster-wide outage begins when no other slot is served, and ends when no master refuses any more. If
        // clients cannot reach the other masters at all, none refuses, but that also counts as down.
        let is_cluster_down = self.cluster_outage.is_some_and(|down| down.to.is_none());
        let none_served = !others.iter().any(is_served);
        let is_refused = others.iter().any(refuses) && (is_cluster_down || none_served)
            || !are_served && none_served && !others.is_empty();
        let owner = own_spans.first().and_then(|span| span.owner);
        let before = [self.outage, self.cluster_outage];
        update_outage(&mut self.outage, !are_served, cause.at);
        update_outage(&mut self.cluster_outage, is_refused, cause.at);
        if before != [self.outage, self.cluster_outage] {
            self.outage_history.push((cause.at, [self.outage, self.cluster_outage]));
        }
        // A master that returns just after being marked `FAIL` is still replaced, or must wait until the flag is
        // cleared.
        let is_flagged = self.requires_full_coverage
            && self.cluster_outage.is_none()
            && self.outcome == StoryOutcome::Open
            && others.iter().any(refuses);
        if self.outage.is_some() && are_served && !is_refused && !is_flagged && !is_temporary {
            self.add(ChapterKind::ServedAgain, owner.unwrap_or(self.node), cause);
            // The story is complete if the replaced master has already rejoined as a replica.
            self.is_complete = match self.outcome {
                StoryOutcome::TookOver { at, .. } => self
                    .chapters
                    .iter()
                    .any(|chapter| chapter.kind == ChapterKind::Returned && at <= chapter.at),
                _ => {
                    self.set_outcome(StoryOutcome::Recovered { at: cause.at }, cause.at);
                    true
                }
            };
        }
    }
}

/// Whether a master refuses with `CLUSTERDOWN`, rather than for a reason of its own.
fn is_down(status: SlotStatus) -> bool {
    matches!(status, SlotStatus::Refused(error) if error.starts_with("CLUSTERDOWN"))
}

/// Opens or closes an outage. One that resumes is treated as never having ended.
fn update_outage(outage: &mut Option<Outage>, is_out: bool, at: Time) {
    match outage {
        None if is_out => *outage = Some(Outage { from: at, to: None }),
        Some(outage) if is_out => outage.to = None,
        Some(outage) => _ = outage.to.get_or_insert(at),
        None => {}
    }
}
