//! A snapshot of a running application: its cached slot map and the call that it waits for.

use super::address::NodeAddress;
use super::config::ClientConfig;
use slotlab_common::model::action::{ClientId, Place};
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};

/// A running application, as returned by `World::application`.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct ClientState {
    /// The client's ID.
    pub id: ClientId,
    /// Where it runs.
    pub place: Place,
    /// How it was started.
    pub spec: ApplicationSpec,
    /// Its client library and options.
    pub config: ClientConfig,
    /// Whether this kind of client keeps a slot map.
    pub has_slot_map: bool,
    /// The cached slot map in slot order, including what `MOVED` replies have changed.
    pub map: Vec<CachedRange>,
    /// When the map was last loaded; `None` before the first load.
    pub loaded_at: Option<Time>,
    /// How often the map was loaded. 1 means only at startup.
    pub loads: u32,
    /// When the next periodic reload is due or the map expires; `None` if neither happens.
    pub next_reload: Option<Time>,
    /// The call that the application waits for.
    pub waiting: Option<PendingCall>,
    /// Whether it has made all the calls of [`ApplicationSpec::count`].
    pub is_finished: bool,
}

/// Consecutive slots that a client maps to one address.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct CachedRange {
    /// The first slot.
    pub first: Slot,
    /// The last slot.
    pub last: Slot,
    /// The master's address.
    pub address: NodeAddress,
    /// The server at that address, running or not; `None` if there is none.
    pub node: Option<ContainerIx>,
}

/// A call that has not returned.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PendingCall {
    /// When the call began.
    pub since: Time,
    /// What it waits for.
    pub reason: WaitReason,
    /// The node of its current or last try.
    pub node: Option<ContainerIx>,
}

/// What a call waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum WaitReason {
    /// The command was sent, and the reply has not come.
    Reply,
    /// A new connection or its handshake.
    Connecting,
    /// It is queued for a disconnected node, to which the client keeps reconnecting.
    Queued,
    /// The pause before a retry.
    Backoff,
    /// The slot map is being loaded.
    Refresh,
    /// The call's timeout, because the client has discarded the command.
    Dropped,
}

impl ClientState {
    /// The entry of the cached map for a slot.
    pub fn range_of(&self, slot: Slot) -> Option<&CachedRange> {
        self.map.iter().find(|range| (range.first..=range.last).contains(&slot))
    }
}
