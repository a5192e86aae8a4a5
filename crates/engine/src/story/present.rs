//! Combines the stories of past failures with the diagnosis of the current state, to report whether and since when the
//! cluster is down.

use super::{Stories, Story};
use crate::diagnosis::{Cause, Diagnosis};
use crate::sim::World;
use crate::story::narrator::{Audience, Narrator};
use slotlab_common::primitives::{Slot, Time};

/// A story's summary, without the reason why its outage continues, which the diagnosis gives.
pub fn event_summary(narrator: &Narrator<'_>, story: &Story) -> String {
    narrator.summary_for(Audience::Page, story).into_iter().map(|piece| piece.text).collect()
}

/// Whether something is wrong with a cluster. Servers that never formed one have not failed.
pub fn has_failure(stories: &Stories, diagnosis: &Diagnosis, now: Time) -> bool {
    let was_up = 1 < edges_until(stories, now).len()
        || stories.first_sample.as_ref().is_some_and(|availability| 0 < availability.up());
    diagnosis.causes().any(|cause| was_up || *cause != Cause::NotCreated)
}

/// A sentence that says how many slots reject writes, and since when. `None` if all accept them.
pub fn ongoing_outage_text(
    narrator: &Narrator<'_>,
    stories: &Stories,
    world: &World,
) -> Option<String> {
    let count = u32::from(Slot::COUNT) - world.availability().up();
    // A story's outage includes moments of service that could not last.
    let known = stories.all().filter_map(|story| story.until(narrator.now));
    let outages = known.filter(|story| !story.is_complete).filter_map(|story| story.outage);
    let starts = outages.filter(|it| it.to.is_none()).map(|it| it.from);
    let since = starts.chain(edges_until(stories, narrator.now).last().copied()).min();
    let since = since.filter(|at| narrator.zero < *at);
    let mut args = vec![("count", u64::from(count).into())];
    args.extend(since.map(|at| ("at", narrator.moment(at).into())));
    let id = if since.is_some() { "story-still-down" } else { "story-down-from-start" };
    (0 < count).then(|| narrator.text(id, &args))
}

/// The times up to `now` at which an outage began or ended, alternately.
fn edges_until(stories: &Stories, now: Time) -> &[Time] {
    &stories.outage_edges[..stories.outage_edges.partition_point(|at| *at <= now)]
}
