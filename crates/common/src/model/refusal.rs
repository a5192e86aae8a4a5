//! Why the world does not apply an action.

use super::action::{ClientId, PacketId};
use super::spec::ContainerIx;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Why an [`Action`](super::action::Action) cannot be applied.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Refusal {
    /// There is no container with this index.
    NoSuchContainer(ContainerIx),
    /// The container is already running.
    AlreadyRunning(ContainerIx),
    /// The container is not running.
    NotRunning(ContainerIx),
    /// The container is already paused.
    AlreadyPaused(ContainerIx),
    /// The container is not paused.
    NotPaused(ContainerIx),
    /// The container's files are in use. Stop it first.
    DiskInUse(ContainerIx),
    /// The container does not run `redis-server`.
    NotAServer(ContainerIx),
    /// There is no such packet in flight.
    NoSuchPacket(PacketId),
    /// There is no such client, or it has ended.
    NoSuchClient(ClientId),
    /// The command is empty.
    EmptyCommand,
    /// The workload has zero keys.
    NoKeys,
    /// The network has no such rule.
    NoSuchRule,
    /// No port or address is free for another server.
    #[serde(rename = "NoRoom")]
    NoFreeAddress,
    /// The server cannot change its address: its container was removed, or its network is down.
    AddressUnavailable(ContainerIx),
    /// The server cannot leave an address or name that also belongs to the host or to other servers.
    AddressShared(ContainerIx),
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Refusal::NoSuchContainer(ix) => write!(f, "there is no container {}", ix.0),
            Refusal::AlreadyRunning(_) => f.write_str("it runs already"),
            Refusal::NotRunning(_) => f.write_str("it does not run"),
            Refusal::AlreadyPaused(_) => f.write_str("it is paused already"),
            Refusal::NotPaused(_) => f.write_str("it is not paused"),
            Refusal::DiskInUse(_) => f.write_str("its files are in use; stop it first"),
            Refusal::NotAServer(_) => f.write_str("it runs no redis-server"),
            Refusal::NoSuchPacket(id) => write!(f, "packet {} is not in flight", id.0),
            Refusal::NoSuchClient(id) => write!(f, "there is no client {}", id.0),
            Refusal::EmptyCommand => f.write_str("a command has at least one word"),
            Refusal::NoKeys => f.write_str("a workload has at least one list"),
            Refusal::NoSuchRule => f.write_str("the network has no such rule"),
            Refusal::NoFreeAddress => {
                f.write_str("there is no port or address left for another server")
            }
            Refusal::AddressUnavailable(_) => {
                f.write_str("it has no container, or its network is down")
            }
            Refusal::AddressShared(_) => {
                f.write_str("its address also belongs to the host or to other servers")
            }
        }
    }
}

impl std::error::Error for Refusal {}
