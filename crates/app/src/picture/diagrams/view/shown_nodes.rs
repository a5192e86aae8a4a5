//! Decides which nodes the diagram of a lesson part shows.

use crate::formats::part_view::{Detail, PartView};
use crate::simulation::run::view::server_state::Members;
use slotlab_common::model::message::Flags;

pub(crate) fn is_replica(members: &Members, node: usize) -> bool {
    members.current_entry(&members.0[node]).is_some_and(|entry| entry.flags.has(Flags::REPLICA))
}

pub(crate) fn is_shown(part: &PartView, members: &Members, node: usize) -> bool {
    part.includes(&members.0[node].name)
        && !(part.hides(Detail::Replicas) && is_replica(members, node))
}
