//! A change of the layout that a press asks for. It waits in a queue while an earlier one runs.

use super::cluster::{self, Blocker};
use super::removal::needs_drain;
use crate::app::Session;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::nodes::Role;
use crate::shapes::spec::ContainerIx;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Add(Role),
    Join(ContainerIx, Role),
    Rebalance,
    Remove(ContainerIx),
}

impl Request {
    /// Why it cannot start now. A lesson's controls do not work around a node that cannot be reached.
    pub(crate) fn blocker(self, session: &Session) -> Option<Blocker> {
        let Some(run) = &session.run else { return Some(Blocker::NoCluster) };
        let (world, in_lesson) = (run.world(), session.class.at.is_some());
        match self {
            Request::Remove(_) if in_lesson && !session.has_tab(ControlTab::Nodes) => {
                run.busy().map(|_| Blocker::Busy)
            }
            _ if in_lesson || self == Request::Rebalance => session.layout_blocker(),
            Request::Remove(node) if needs_drain(world, node) => session.layout_blocker(),
            Request::Add(Role::Replica(Some(master))) if !cluster::is_connected(world, master) => {
                Some(Blocker::Unreachable(master))
            }
            _ => cluster::membership_blocker(run, session.moving.is_some()),
        }
    }
}
