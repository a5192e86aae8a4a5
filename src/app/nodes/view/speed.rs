//! How fast a change of the layout plays at the speed Auto.

use crate::app::Session;
use crate::app::run::operations::sample::{running_manager, slot_count};
use crate::protocol::msg::speed::Tempo;
use crate::story::StoryOutcome;

/// How long a rebalance plays, in wall microseconds.
const MOVE_US: u64 = 4_000_000;
/// A typed command that moves fewer slots is narrated chapter by chapter.
const MIN_TYPED_SLOTS: usize = 500;
/// While gossip spreads, in percent of real time.
const WAITING: u64 = 400;
/// While a range of slots moves in separate steps.
const STEPWISE: u64 = 150;

/// In percent of real time; None if the narration sets the speed.
pub(crate) fn percent(session: &Session) -> Option<u64> {
    let is_auto = session.playback.playing && session.playback.tempo == Tempo::Auto;
    let run = session.run.as_ref().filter(|_| is_auto && session.class.at.is_none())?;
    let (now, is_own) = (run.world().now(), session.nodes_panel.is_changing());
    if run.stories().told().any(|(_, story)| story.outcome == StoryOutcome::Open) {
        return None;
    }
    let progress = running_manager(run.world()).and_then(|_| run.move_progress());
    let Some(progress) = progress.filter(|it| it.is_active()) else {
        return is_own.then_some(if session.moving.is_some() { STEPWISE } else { WAITING });
    };
    let moved = slot_count(&progress.moved);
    let total = progress.planned.as_deref().map_or(moved, slot_count);
    let duration_us = now.micros_since(progress.began) * total as u64 / moved.max(1) as u64;
    (is_own || MIN_TYPED_SLOTS <= total).then_some((duration_us * 100 / MOVE_US).clamp(25, 5_000))
}
