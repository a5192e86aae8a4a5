//! The fault "restart at a new address". It is stored as a job, so [`Action`] needs no variant for it.

use super::action::{Action, Place};
use super::spec::ContainerIx;
use crate::primitives::{Millis, from_json};
use serde::{Deserialize, Serialize};

/// The job's first word. Its second is the [`NewAddress`] as JSON.
const PROGRAM: &str = "slotlab-new-address";

/// The arguments of [`Action::new_address`].
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NewAddress {
    /// The servers that restart.
    pub nodes: Vec<ContainerIx>,
    /// Whether they keep `nodes.conf` and their data files.
    pub keeps_disk: bool,
}

impl Action {
    /// Kills these servers, and starts each at an unused IP address three seconds later.
    ///
    /// The old address stops answering. DNS names, published ports and settings that name the
    /// server's own IP address follow it. Without `keeps_disk` it returns as a new, empty node.
    /// `World::can_change_address` says whether this is possible for a server.
    #[inline(never)]
    pub fn new_address(nodes: &[ContainerIx], keeps_disk: bool) -> Action {
        let fault = NewAddress { nodes: nodes.to_vec(), keeps_disk };
        let argv = vec![PROGRAM.to_owned(), serde_json::to_string(&fault).unwrap_or_default()];
        Action::RunJob { at: Place::Host, argv, stdin: None }
    }
}

impl NewAddress {
    /// The time from the kill to the start.
    pub const DELAY: Millis = Millis::from_s(3);

    /// The arguments of an action made by [`Action::new_address`].
    pub fn of(action: &Action) -> Option<NewAddress> {
        match action {
            Action::RunJob { argv, .. } if argv.len() == 2 && argv[0] == PROGRAM => {
                NewAddress::parse(&argv[1])
            }
            _ => None,
        }
    }

    /// The directive that injects it.
    pub fn directive(&self, name: impl Fn(ContainerIx) -> String) -> String {
        let names: Vec<String> = self.nodes.iter().copied().map(name).collect();
        format!("new-address {}{}", names.join(" "), if self.keeps_disk { "" } else { " no-disk" })
    }

    #[inline(never)] // Keeps the parser out of the page's first download.
    fn parse(json: &str) -> Option<NewAddress> {
        from_json(json).ok()
    }
}
