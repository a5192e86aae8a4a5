//! A change of the cluster's layout that the user has requested. It is queued while an earlier one runs.

use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::nodes_panel::Role;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Add(Role),
    Join(ContainerIx, Role),
    Rebalance,
    Remove(ContainerIx),
}
