//! CLUSTER SETSLOT. In Valkey the replicas execute it first, so that an open slot survives a failover.
//!
//! In Redis: `clusterCommand`. In Valkey: `clusterCommandSetSlot`.

use super::{find, require_node, slot};
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::node::commands::waits::{Wait, timeout};
use crate::node::commands::{Call, Outcome};
use crate::node::io::Outbox;
use slotlab_common::primitives::{Argv, Reply, Slot, Time};
use slotlab_keyspace::arguments::{is_keyword, lower, text};
use slotlab_keyspace::{CommandError, CommandResult};

/// How long Valkey waits for its replicas unless TIMEOUT says otherwise, in milliseconds.
const DEFAULT_TIMEOUT: u64 = 2000;

enum Change {
    Migrating(PeerIx),
    Importing(PeerIx),
    Stable,
    Node(PeerIx),
}

/// Checks the command and executes it here.
pub(super) fn apply(node: &mut Node, argv: &Argv, now: Time, out: &mut Outbox) -> CommandResult {
    let (slot, change) = check(node, argv)?;
    execute(node, slot, change, now, out);
    Ok(Reply::OK)
}

fn check(node: &Node, argv: &Argv) -> Result<(Slot, Change), CommandError> {
    if node.cluster.is_replica() {
        return Err(CommandError::text("ERR Please use SETSLOT only with masters."));
    }
    let slot = slot(&argv[2])?;
    node.check_no_atomic_migration(slot)?;
    let is_mine = node.cluster.owner(slot) == Some(PeerIx::MYSELF);
    let change = match (lower(&argv[3]).as_str(), &argv[4..]) {
        ("migrating", [_]) if !is_mine => {
            return Err(CommandError::text(format!("ERR I'm not the owner of hash slot {slot}")));
        }
        ("importing", [_]) if is_mine => {
            return Err(CommandError::text(format!(
                "ERR I'm already the owner of hash slot {slot}"
            )));
        }
        ("migrating", [id]) => Change::Migrating(other_master(node, id)?),
        ("importing", [id]) => Change::Importing(other_master(node, id)?),
        ("stable", more) if more.is_empty() || node.profile.rules().replicated_setslot => {
            Change::Stable
        }
        ("node", [id]) => Change::Node(new_owner(node, slot, id)?),
        _ => {
            return Err(CommandError::text(
                "ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP",
            ));
        }
    };
    let is_to_myself =
        matches!(change, Change::Migrating(PeerIx::MYSELF) | Change::Importing(PeerIx::MYSELF));
    if is_to_myself && node.profile.rules().replicated_setslot {
        return Err(CommandError::text("ERR Target node is myself"));
    }
    Ok((slot, change))
}

fn execute(node: &mut Node, slot: Slot, change: Change, now: Time, out: &mut Outbox) {
    match change {
        Change::Migrating(to) => {
            node.cluster.log_open_slot(format_args!("Migrating slot {slot} to"), to, out);
            node.cluster.set_migrating(slot, to);
        }
        Change::Importing(from) => {
            node.cluster.log_open_slot(format_args!("Importing slot {slot} from"), from, out);
            node.cluster.set_importing(slot, from);
        }
        Change::Stable => node.cluster.set_stable(slot),
        Change::Node(to) => {
            node.in_cluster(now, out, |cluster, cx| cluster.set_slot_owner(slot, to, cx))
        }
    }
}

/// Valkey's `CLUSTER SETSLOT … [TIMEOUT ms]`, which waits until all replicas have executed it.
pub(super) fn replicated(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    start(node, call).unwrap_or_else(Outcome::from)
}

fn start(node: &mut Node, call: &mut Call<'_>) -> Result<Outcome, CommandError> {
    if !node.config.cluster_enabled {
        return Err(CommandError::ClusterOff);
    }
    let end = call
        .argv
        .iter()
        .skip(4)
        .position(|word| is_keyword(word, "timeout"))
        .map_or(call.argv.len(), |at| at + 4);
    let ms = match &call.argv[end..] {
        [] => DEFAULT_TIMEOUT,
        [_] => return Err(CommandError::text("ERR Missing timeout value")),
        [_, ms, ..] => timeout(ms)?,
    };
    let argv = Argv::new(call.argv[..end].iter().cloned());
    check(node, &argv)?;
    let replicas = node.replication.acked_count(0);
    node.append_to_stream(call.now, argv.clone(), call.out);
    if replicas == 0 || !call.may_block {
        return Ok(apply(node, &argv, call.now, call.out).into());
    }
    Ok(node.wait_for_replicas(
        call,
        node.replication.offset(),
        ms,
        Wait::SetSlot { argv, replicas },
    ))
}

impl Node {
    /// Executes a `SETSLOT` on the master after its replicas have acknowledged it.
    pub(in crate::node::commands) fn finish_setslot(
        &mut self,
        now: Time,
        argv: &Argv,
        out: &mut Outbox,
    ) -> Reply {
        apply(self, argv, now, out).unwrap_or_else(|failure| Reply::error(failure.to_string()))
    }

    /// Executes, on a replica, a `SETSLOT` that its master has already validated.
    pub(in crate::node) fn follow_setslot(&mut self, now: Time, argv: &Argv, out: &mut Outbox) {
        let named_peer = argv.get(4).and_then(|id| find(self, id));
        let change = match (lower(&argv[3]).as_str(), named_peer) {
            _ if !self.profile.rules().replicated_setslot => return,
            ("stable", _) => Change::Stable,
            ("migrating", Some(to)) => Change::Migrating(to),
            ("importing", Some(from)) => Change::Importing(from),
            ("node", Some(to)) if !self.cluster.peer(to).is_replica() => Change::Node(to),
            _ => return,
        };
        if let Ok(slot) = slot(&argv[2]) {
            execute(self, slot, change, now, out);
        }
    }
}

fn other_master(node: &Node, id: &[u8]) -> Result<PeerIx, CommandError> {
    let unknown = || CommandError::text(format!("ERR I don't know about node {}", text(id)));
    must_be_master(node, find(node, id).ok_or_else(unknown)?)
}

fn must_be_master(node: &Node, ix: PeerIx) -> Result<PeerIx, CommandError> {
    if node.cluster.peer(ix).is_replica() {
        Err(CommandError::text("ERR Target node is not a master"))
    } else {
        Ok(ix)
    }
}

fn new_owner(node: &Node, slot: Slot, id: &[u8]) -> Result<PeerIx, CommandError> {
    let to = must_be_master(node, require_node(node, id)?)?;
    let is_mine = node.cluster.owner(slot) == Some(PeerIx::MYSELF);
    if is_mine && to != PeerIx::MYSELF && node.keyspace.has_keys_in(slot) {
        return Err(CommandError::text(format!(
            "ERR Can't assign hashslot {slot} to a different node while I still hold keys for this \
             hash slot."
        )));
    }
    Ok(to)
}
