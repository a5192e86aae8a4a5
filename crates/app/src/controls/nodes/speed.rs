//! How fast a change of the layout plays at the speed Auto.

use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::{open_transfers, running_manager, slot_count};
use slotlab_engine::story::StoryOutcome;

/// How long a rebalance plays, in wall microseconds.
const MOVE_US: u64 = 4_000_000;
/// A typed command that moves fewer slots is narrated chapter by chapter.
const MIN_TYPED_SLOTS: usize = 500;
/// The speed while gossip spreads, in percent of real time.
const GOSSIP_SPEED_PERCENT: u64 = 400;
/// The speed while a slot range moves in separate steps, in percent of real time.
const STEPWISE_SPEED_PERCENT: u64 = 150;

/// The playback speed in percent of real time, or `None` if the narration sets it. `is_from_control` is true if a control
/// started the change.
pub(crate) fn percent(run: &Run, is_from_control: bool, is_moving_range: bool) -> Option<u64> {
    let now = run.world().now();
    if run.stories().visible().any(|(_, story)| story.outcome == StoryOutcome::Open) {
        return None;
    }
    let progress = running_manager(run.world()).and_then(|_| run.move_progress());
    let Some(progress) = progress.filter(|it| it.is_active()) else {
        // Open slots wait for the user, so there is no next chapter to look ahead for.
        let is_idle = run.stories().visible().all(|(_, story)| story.settled_at().is_some());
        let awaits_user = is_idle
            && running_manager(run.world()).is_none()
            && !open_transfers(run.world()).is_empty();
        let control_speed = is_from_control.then_some(if is_moving_range {
            STEPWISE_SPEED_PERCENT
        } else {
            GOSSIP_SPEED_PERCENT
        });
        return control_speed.or(awaits_user.then_some(100));
    };
    let moved = slot_count(&progress.moved);
    let total = progress.planned.as_deref().map_or(moved, slot_count);
    let duration_us = now.micros_since(progress.started_at) * total as u64 / moved.max(1) as u64;
    (is_from_control || MIN_TYPED_SLOTS <= total)
        .then_some((duration_us * 100 / MOVE_US).clamp(25, 5_000))
}
