//! A change of the cluster's layout that the user has requested. It is queued while an earlier one runs.

use crate::protocol::internal::nodes::Role;
use crate::shapes::spec::ContainerIx;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Add(Role),
    Join(ContainerIx, Role),
    Rebalance,
    Remove(ContainerIx),
}
