//! The `CLUSTER` command: the table of its subcommands, the check for cluster mode, and shared argument parsing.
//!
//! The handlers are in submodules: `read` for reports, `slots` and `setslot` for slot ownership, and `nodes` for
//! membership and roles. In Redis: `clusterCommand`. Spec: commands 1 to 3.

mod nodes;
mod read;
mod setslot;
mod slot_stats;
mod slots;

use super::table::node;
use super::{Call, Command, Outcome, help};
use crate::node::Node;
use crate::node::cluster::PeerIx;
use slotlab_common::primitives::{NodeId, Slot};
use slotlab_keyspace::arguments::{int, text};
use slotlab_keyspace::row::{CommandFlags, group};
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};

pub(in crate::node) const ADMIN: CommandFlags =
    CommandFlags::ADMIN.or(CommandFlags::STALE).or(CommandFlags::NO_ASYNC_LOADING);
/// [`ADMIN`] without `NO_ASYNC_LOADING`, for subcommands that may run while a replica loads a dataset with `swapdb`.
const ADMIN_ASYNC_LOADING: CommandFlags = CommandFlags::ADMIN.or(CommandFlags::STALE);
const REPORT: CommandFlags = CommandFlags::STALE;

pub(super) const COMMANDS: &[Command] = &[group("cluster", -2, SUBCOMMANDS)];

const SUBCOMMANDS: &[Command] = &[
    row("cluster|addslots", -3, ADMIN, |node, call| in_cluster_mode(node, call, slots::addslots)),
    row("cluster|addslotsrange", -4, ADMIN, |node, call| {
        in_cluster_mode(node, call, slots::addslotsrange)
    }),
    row("cluster|bumpepoch", 2, ADMIN, |node, call| in_cluster_mode(node, call, nodes::bumpepoch)),
    row("cluster|count-failure-reports", 3, ADMIN_ASYNC_LOADING, |node, call| {
        in_cluster_mode(node, call, read::reports)
    }),
    row("cluster|countkeysinslot", 3, REPORT, |node, call| {
        in_cluster_mode(node, call, read::countkeysinslot)
    }),
    row("cluster|delslots", -3, ADMIN, |node, call| in_cluster_mode(node, call, slots::delslots)),
    row("cluster|delslotsrange", -4, ADMIN, |node, call| {
        in_cluster_mode(node, call, slots::delslotsrange)
    }),
    row("cluster|failover", -2, ADMIN, |node, call| in_cluster_mode(node, call, nodes::failover)),
    row("cluster|flushslots", 2, ADMIN, |node, call| {
        in_cluster_mode(node, call, slots::flushslots)
    }),
    row("cluster|forget", 3, ADMIN, |node, call| in_cluster_mode(node, call, nodes::forget)),
    row("cluster|getkeysinslot", 4, REPORT, |node, call| {
        in_cluster_mode(node, call, read::getkeysinslot)
    }),
    row("cluster|help", 2, REPORT.or(CommandFlags::LOADING), |node, call| {
        in_cluster_mode(node, call, |node, call| Ok(help::text(node.profile, call)))
    }),
    row("cluster|info", 2, REPORT, |node, call| in_cluster_mode(node, call, read::info)),
    row("cluster|keyslot", 3, REPORT, |node, call| in_cluster_mode(node, call, read::keyslot)),
    row("cluster|links", 2, REPORT, |node, call| in_cluster_mode(node, call, read::links)),
    row("cluster|meet", -4, ADMIN, |node, call| in_cluster_mode(node, call, nodes::meet)),
    row("cluster|myid", 2, REPORT, |node, call| in_cluster_mode(node, call, read::myid)),
    row("cluster|nodes", 2, REPORT, |node, call| in_cluster_mode(node, call, read::nodes)),
    row("cluster|replicas", 3, ADMIN_ASYNC_LOADING, |node, call| {
        in_cluster_mode(node, call, read::replicas)
    }),
    row("cluster|replicate", 3, ADMIN, |node, call| in_cluster_mode(node, call, nodes::replicate)),
    row("cluster|reset", -2, ADMIN_ASYNC_LOADING.or(CommandFlags::NOSCRIPT), |node, call| {
        in_cluster_mode(node, call, nodes::reset)
    }),
    row("cluster|saveconfig", 2, ADMIN, |node, call| {
        in_cluster_mode(node, call, nodes::saveconfig)
    }),
    row("cluster|set-config-epoch", 3, ADMIN, |node, call| {
        in_cluster_mode(node, call, nodes::set_epoch)
    }),
    row("cluster|setslot", -4, ADMIN, |node, call| {
        in_cluster_mode(node, call, |node, call| {
            setslot::apply(node, &call.argv.clone(), call.now, call.out)
        })
    }),
    row("cluster|shards", 2, REPORT, |node, call| in_cluster_mode(node, call, read::shards)),
    row("cluster|slaves", 3, ADMIN_ASYNC_LOADING, |node, call| {
        in_cluster_mode(node, call, read::replicas)
    }),
    row("cluster|slots", 2, REPORT, |node, call| in_cluster_mode(node, call, read::slots)),
];

pub(super) const REDIS_7_4: &[Command] = &[row("cluster|myshardid", 2, REPORT, |node, call| {
    in_cluster_mode(node, call, |node, _| {
        Ok(slotlab_common::primitives::Reply::bulk(node.cluster.shard(PeerIx::MYSELF).to_string()))
    })
})];

pub(super) const SLOT_STATS: &[Command] = &[row("cluster|slot-stats", -4, REPORT, |node, call| {
    in_cluster_mode(node, call, slot_stats::slot_stats)
})];

pub(super) const VALKEY_9_1: &[Command] = &[
    row("cluster|keyslot", 3, REPORT, |node, call| read::keyslot(node, call).into()),
    row("cluster|replicate", -3, ADMIN, |node, call| {
        in_cluster_mode(node, call, nodes::replicate_or_leave)
    }),
    row("cluster|setslot", -4, ADMIN, setslot::replicated),
];

pub(in crate::node) const fn row(
    name: &'static str,
    arity: i32,
    flags: CommandFlags,
    handler: fn(&mut Node, &mut Call<'_>) -> Outcome,
) -> Command {
    node(name, arity, flags, KeyPositions::None, handler)
}

/// Runs a subcommand, or rejects it if cluster mode is off. Fills the requesting client into log lines that contain
/// `from ''`.
pub(in crate::node) fn in_cluster_mode(
    node: &mut Node,
    call: &mut Call<'_>,
    handler: fn(&mut Node, &mut Call<'_>) -> CommandResult,
) -> Outcome {
    if !node.config.cluster_enabled {
        return CommandError::ClusterOff.into();
    }
    let first_new_line = call.out.log.lines.len();
    let outcome = handler(node, call).into();
    if node.profile.rules().logs_requests {
        for line in call.out.log.lines[first_new_line..]
            .iter_mut()
            .filter(|line| line.text.contains(" from '')"))
        {
            line.text =
                line.text.replace(" from '')", &format!(" from '{}')", node.requester(call.conn)));
        }
    }
    outcome
}

/// Parses a slot number as `ADDSLOTS` and `SETSLOT` do.
pub(in crate::node) fn slot(word: &[u8]) -> Result<Slot, CommandError> {
    let number = int(word).ok().and_then(|number| u16::try_from(number).ok());
    number.and_then(Slot::new).ok_or_else(|| CommandError::text("ERR Invalid or out of range slot"))
}

/// Finds the known node whose ID is `word`.
pub(super) fn find(node: &Node, word: &[u8]) -> Option<PeerIx> {
    NodeId::from_hex(word).and_then(|id| node.cluster.find(&id))
}

/// Like `find`, but returns the `Unknown node` error that most subcommands give.
pub(super) fn require_node(node: &Node, word: &[u8]) -> Result<PeerIx, CommandError> {
    find(node, word).ok_or_else(|| CommandError::text(format!("ERR Unknown node {}", text(word))))
}
