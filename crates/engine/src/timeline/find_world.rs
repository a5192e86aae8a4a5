//! Earlier states of the world, replayed from a snapshot without moving the cursor.

use super::Timeline;
use super::branch::BranchPoint;
use crate::sim::World;
use slotlab_common::primitives::Time;

impl Timeline {
    /// Finds the first state between `from` and `to`, inclusive, for which `holds` is true. It may miss one for which
    /// `holds` is false again by the next snapshot. The search stops at the cursor.
    pub fn find_world(
        &self,
        from: Time,
        to: Time,
        holds: &dyn Fn(&World) -> bool,
    ) -> Option<World> {
        let (branch, to) = (self.branch_state(), to.min(self.now()));
        let is_before = |world: &World| world.now() < from || world.now() <= to && !holds(world);
        let start = branch.snapshots.iter().take_while(|point| is_before(&point.world)).last();
        let BranchPoint { mut world, applied } = start.map_or(branch.origin(), |it| &**it).clone();
        let mut actions = self.applied_actions().iter().skip(applied).peekable();
        let mut next = from.max(world.now());
        while next <= to {
            while let Some((at, action)) = actions.next_if(|(at, _)| *at <= next) {
                world.run_until(*at, &mut ());
                // A later action at the same time is not part of the first such state.
                if from <= *at && holds(&world) {
                    return Some(world);
                }
                world.apply(action, &mut ()).ok()?;
            }
            world.run_until(next, &mut ());
            if holds(&world) {
                return Some(world);
            }
            let action = actions.peek().map(|(at, _)| *at);
            next =
                world.next_event_time().into_iter().chain(action).min()?.max(next.plus_micros(1));
        }
        None
    }
}
