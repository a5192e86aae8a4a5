//! Records whether a host is known to be a separate machine, or was only guessed to be one.

use serde::{Deserialize, Serialize};

/// Whether a host is known to be a machine of its own, or else why it was taken for one.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Placement {
    /// The user declared it, or the input shows it.
    #[default]
    Known,
    /// It only has an address of its own, as pods and containers on one machine do too.
    OwnAddress,
    /// It is listed under the address that the client used, such as 127.0.0.1, and may be any of the other hosts.
    EntryNode,
    /// It is a container of a Compose project without declared hosts, which runs on one machine.
    OneProject,
}

impl Placement {
    /// Its name in JSON, such as `own-address`.
    pub const fn name(self) -> &'static str {
        match self {
            Placement::Known => "known",
            Placement::OwnAddress => "own-address",
            Placement::EntryNode => "entry-node",
            Placement::OneProject => "one-project",
        }
    }

    /// The placement with this [`name`](Placement::name).
    pub fn named(name: &str) -> Option<Placement> {
        [Placement::Known, Placement::OwnAddress, Placement::EntryNode, Placement::OneProject]
            .into_iter()
            .find(|placement| placement.name() == name)
    }
}
