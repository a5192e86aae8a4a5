//! Request routing: whether a node executes a command, redirects it or rejects it.
//!
//! Describe the request in a [`Query`] and call [`route()`], which changes nothing.
//!
//! A command without keys always runs locally. Otherwise the checks are, in order: the first key's
//! slot is assigned, all keys share that slot, the cluster is up, and this node serves the slot.
//! Some later server versions swap the first two.
//!
//! In Redis: `getNodeByQuery`, `clusterRedirectClient` (cluster.c 7.0.15). Spec: redirections 2.

use crate::node::cluster::{Cluster, PeerIx};
use bytes::Bytes;
use slotlab_common::model::Config;
use slotlab_common::model::config::EndpointType;
use slotlab_common::primitives::Slot;
use std::fmt;

/// The properties of a command or transaction, and of its client, that routing depends on.
#[derive(Clone, Debug, Default)]
pub struct Query<'a> {
    /// Keys (or shard channels) in the order of the commands.
    pub keys: Vec<&'a Bytes>,
    /// Whether any of the commands may write. A replica then redirects even a `READONLY` client.
    pub writes: bool,
    /// Whether the command itself is a write. False for `EXEC`, whatever is queued.
    pub is_write_command: bool,
    /// Whether `keys` holds shard channels, which never count as missing.
    pub is_shard_pubsub: bool,
    /// Whether the command is `MIGRATE`, which runs locally on a migrating or importing slot even
    /// if keys are missing.
    pub is_migrate: bool,
    /// Whether the client sent `ASKING`, or the command implies it.
    pub asking: bool,
    /// Whether the client is in `READONLY` mode.
    pub readonly: bool,
}

/// A routing decision. `Display` gives the text of the error reply, or `OK` for [`Route::Here`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Route {
    /// This node executes the command.
    Here,
    /// `CROSSSLOT`: the keys hash to different slots.
    CrossSlot,
    /// `TRYAGAIN`: the slot is being migrated, and this node lacks some of the command's keys.
    TryAgain,
    /// `CLUSTERDOWN`: no node owns the slot.
    NotServed,
    /// `CLUSTERDOWN`: the cluster state is `fail`.
    Down,
    /// `CLUSTERDOWN`: the cluster state is `fail`, and `cluster-allow-reads-when-down` permits only
    /// reads.
    DownForWrites,
    /// `MOVED`: another node owns the slot.
    Moved {
        /// The slot.
        slot: Slot,
        /// The endpoint of the slot's owner.
        to: Endpoint,
    },
    /// `ASK`: the slot is migrating to another node, and this node has none of the keys.
    Ask {
        /// The slot.
        slot: Slot,
        /// The endpoint of the migration's target.
        to: Endpoint,
    },
}

/// A node's address in a redirection. Displays as `127.0.0.1:7000`, without brackets for IPv6.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Endpoint {
    /// An IP address or hostname. It is `?` if hostnames are preferred and the node has none, and
    /// empty if the client should reuse the host that it connected to.
    pub host: String,
    /// Client port.
    pub port: u16,
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host, self.port)
    }
}

impl Route {
    /// The `Display` text as a constant. `None` for `MOVED` and `ASK`, whose text varies.
    pub const fn static_text(&self) -> Option<&'static str> {
        Some(match self {
            Route::Here => "OK",
            Route::CrossSlot => "CROSSSLOT Keys in request don't hash to the same slot",
            Route::TryAgain => "TRYAGAIN Multiple keys request during rehashing of slot",
            Route::NotServed => "CLUSTERDOWN Hash slot not served",
            Route::Down => "CLUSTERDOWN The cluster is down",
            Route::DownForWrites => {
                "CLUSTERDOWN The cluster is down and only accepts read commands"
            }
            Route::Moved { .. } | Route::Ask { .. } => return None,
        })
    }
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Route::Moved { slot, to } => write!(f, "MOVED {slot} {to}"),
            Route::Ask { slot, to } => write!(f, "ASK {slot} {to}"),
            other => f.write_str(other.static_text().unwrap_or_default()),
        }
    }
}

/// The slot that a query's keys share, its state, and how many of the keys this node has.
struct Keys {
    slot: Slot,
    owner: PeerIx,
    migrating: Option<PeerIx>,
    importing: bool,
    has_multiple_keys: bool,
    present: usize,
    missing: usize,
}

/// Decides where `query` runs. `is_here` tells whether a key is in the keyspace (and not expired).
pub fn route(
    query: &Query<'_>,
    cluster: &Cluster,
    config: &Config,
    is_here: impl FnMut(&Bytes) -> bool,
) -> Route {
    let keys = match inspect_keys(query, cluster, is_here) {
        Err(Route::NotServed)
            if config.profile().rules().crossslot_first
                && query.keys.iter().any(|key| Slot::of(key) != Slot::of(query.keys[0])) =>
        {
            return Route::CrossSlot;
        }
        Ok(Some(keys)) => keys,
        Ok(None) => return Route::Here,
        Err(route) => return route,
    };
    if let Some(down) = refused_while_down(query, cluster, config) {
        return down;
    }
    let is_open = keys.migrating.is_some() || keys.importing;
    // With a replicated SETSLOT a replica has open slots too.
    let is_replica = || cluster.is_replica() && config.profile().rules().replicated_setslot;
    if is_open && query.is_migrate && !is_replica() {
        return Route::Here;
    }
    let slot = keys.slot;
    if let Some(target) = keys.migrating.filter(|_| 0 < keys.missing) {
        return match keys.present {
            // A slot may be migrating to its own owner, in which case there is no other node to redirect to.
            0 if target == PeerIx::MYSELF => Route::Here,
            0 => Route::Ask { slot, to: endpoint(cluster, config, target) },
            _ => Route::TryAgain,
        };
    }
    if keys.importing && query.asking && (!is_replica() || query.readonly && !query.writes) {
        let is_split = keys.has_multiple_keys && 0 < keys.missing;
        return if is_split { Route::TryAgain } else { Route::Here };
    }
    let me = cluster.me();
    let may_read = (query.readonly || query.is_shard_pubsub) && !query.writes;
    if may_read && me.is_replica() && me.master() == Some(keys.owner) {
        return Route::Here;
    }
    match keys.owner {
        PeerIx::MYSELF => Route::Here,
        owner => Route::Moved { slot, to: endpoint(cluster, config, owner) },
    }
}

/// `Ok(None)` if the query has no keys. `Err` if the slot is unassigned or the keys span slots.
fn inspect_keys(
    query: &Query<'_>,
    cluster: &Cluster,
    mut is_here: impl FnMut(&Bytes) -> bool,
) -> Result<Option<Keys>, Route> {
    let Some((&first, _)) = query.keys.split_first() else { return Ok(None) };
    let slot = Slot::of(first);
    let owner = cluster.owner(slot).ok_or(Route::NotServed)?;
    let migrating = cluster.migrating(slot).filter(|_| {
        owner == PeerIx::MYSELF || query.readonly && cluster.me().master() == Some(owner)
    });
    let importing = migrating.is_none() && cluster.importing(slot).is_some();
    let counts_keys = (migrating.is_some() || importing) && !query.is_shard_pubsub;
    let mut keys = Keys {
        slot,
        owner,
        migrating,
        importing,
        has_multiple_keys: false,
        present: 0,
        missing: 0,
    };
    for &key in &query.keys {
        if key != first {
            if Slot::of(key) != slot {
                return Err(Route::CrossSlot);
            }
            keys.has_multiple_keys = true;
        }
        if counts_keys {
            *(if is_here(key) { &mut keys.present } else { &mut keys.missing }) += 1;
        }
    }
    Ok(Some(keys))
}

fn refused_while_down(query: &Query<'_>, cluster: &Cluster, config: &Config) -> Option<Route> {
    if cluster.state_ok() {
        return None;
    }
    let (allowed, writes) = if query.is_shard_pubsub {
        (config.allow_pubsubshard_when_down, false)
    } else {
        (config.allow_reads_when_down, query.is_write_command)
    };
    match (allowed, writes) {
        (false, _) => Some(Route::Down),
        (true, true) => Some(Route::DownForWrites),
        (true, false) => None,
    }
}

/// The endpoint that clients are given for node `ix`, following `cluster-preferred-endpoint-type`.
pub fn endpoint(cluster: &Cluster, config: &Config, ix: PeerIx) -> Endpoint {
    let peer = cluster.peer(ix);
    let host = match config.preferred_endpoint_type {
        EndpointType::Ip => peer.ip().map(|ip| ip.to_string()).unwrap_or_default(),
        EndpointType::Hostname => peer.hostname().map_or("?", |name| name).into(),
        EndpointType::UnknownEndpoint => String::new(),
    };
    Endpoint { host, port: peer.port() }
}
