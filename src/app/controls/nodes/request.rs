//! A change of the layout that a press asks for. It waits in a queue while an earlier one runs.

use crate::protocol::internal::nodes::Role;
use crate::shapes::spec::ContainerIx;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Request {
    Add(Role),
    Join(ContainerIx, Role),
    Rebalance,
    Remove(ContainerIx),
}
