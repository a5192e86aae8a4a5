//! One change to a cluster's layout.

use crate::hosts::Host;
use crate::shapes::spec::ContainerIx;
use serde::{Deserialize, Serialize};

/// An added node gets the next container index, by which later steps name it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum Step {
    /// `CLUSTER FAILOVER` on a replica of `master`.
    Failover { node: ContainerIx, master: ContainerIx },
    /// `CLUSTER REPLICATE`.
    Replicate { node: ContainerIx, master: ContainerIx },
    /// A new replica, on a new host or else beside its master.
    Add { host: Option<Host>, master: ContainerIx },
    /// A replica is stopped and forgotten.
    Remove { node: ContainerIx },
}
