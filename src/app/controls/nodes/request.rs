//! A change of the cluster's layout that the user has requested. It is queued while an earlier one runs.

use crate::model::spec::ContainerIx;
use crate::protocol::view::nodes_panel::Role;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Add(Role),
    Join(ContainerIx, Role),
    Rebalance,
    Remove(ContainerIx),
}
