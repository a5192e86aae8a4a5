//! The arguments of the fault "restart at a new address".

use super::spec::ContainerIx;
use crate::primitives::Millis;
use serde::{Deserialize, Serialize};

/// The arguments of [`Action::NewAddress`](super::action::Action::NewAddress).
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct NewAddress {
    /// The servers that restart.
    pub nodes: Vec<ContainerIx>,
    /// Whether they keep `nodes.conf` and their data files.
    pub keeps_disk: bool,
}

impl NewAddress {
    /// The time from the kill to the start.
    pub const DELAY: Millis = Millis::from_s(3);

    /// The directive that injects it.
    pub fn directive(&self, name: impl Fn(ContainerIx) -> String) -> String {
        let names: Vec<String> = self.nodes.iter().copied().map(name).collect();
        format!("new-address {}{}", names.join(" "), if self.keeps_disk { "" } else { " no-disk" })
    }
}
