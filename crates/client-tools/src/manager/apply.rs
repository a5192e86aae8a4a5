//! Applies the plan of `--cluster create`: assigns slots and config epochs, sends `CLUSTER MEET`, and attaches the
//! replicas.
//!
//! In Redis: the last third of `clusterManagerCommandCreate`, `clusterManagerFlushNodeConfig`,
//! `clusterManagerAddSlots`.

use crate::cli::io::{CliAnswer, Request};
use crate::cli::replay_log::Flow;
use crate::manager::node::ManagedNode;
use crate::manager::shell::{Failure, ManagerIo};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Slot};
use std::sync::LazyLock;

/// The default offset of a bus port from its client port.
const BUS_PORT_OFFSET: i32 = 10_000;
/// The pause after `CLUSTER MEET`, so that the nodes do not appear to agree before the join has begun.
const MEET_DELAY: Millis = Millis(1000);

/// Sends each node its slots or its master, then a config epoch: its position in the list, so that no two collide.
/// Returns the nodes, with `dirty` set where a step is still pending.
///
/// Errors are not reported: a master that refuses its slots (it had some already) shows only in the
/// final check.
pub fn configure(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<Vec<ManagedNode>> {
    let nodes = io.for_each_cached(nodes, |io, node| flush_node_config(io, node).map(Some))?;
    io.info(">>> Nodes configuration updated\n");
    io.info(">>> Assign a different config epoch to each node\n");
    for (node, epoch) in nodes.iter().zip(1..) {
        // The reply is ignored: a node that already has an epoch keeps it.
        io.run_cached(|io| {
            io.call(node, format!("cluster set-config-epoch {epoch}").as_str()).map(|_| ())
        })?;
    }
    Ok(nodes)
}

/// Sends `CLUSTER REPLICATE` to the pending replicas, once the nodes know each other.
pub fn replicate(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<()> {
    io.for_each_cached(nodes, |io, node| flush_node_config(io, node).map(Some)).map(|_| ())
}

/// Sends a dirty node its planned slots or master. A replica that does not know its master yet refuses, and stays
/// dirty.
fn flush_node_config(io: &mut ManagerIo, node: &ManagedNode) -> Flow<ManagedNode> {
    let mut node = node.clone();
    if !node.dirty {
        return Ok(node);
    }
    match node.replicates {
        Some(master) => {
            let reply = io.call(&node, format!("CLUSTER REPLICATE {master}").as_str())?;
            node.dirty = reply.is_err();
        }
        None => {
            // An error is ignored, as in redis-cli.
            let _ = io.call(&node, add_slots(&node))?;
            node.dirty = false;
        }
    }
    Ok(node)
}

fn add_slots(node: &ManagedNode) -> Argv {
    let words = [Bytes::from_static(b"CLUSTER"), Bytes::from_static(b"ADDSLOTS")];
    // Every new cluster needs thousands of slot numbers, so each is a slice of one static buffer.
    static NUMBERS: LazyLock<Vec<u8>> = LazyLock::new(|| {
        let digits = |slot: Slot| {
            [10_000, 1_000, 100, 10, 1].map(|place| b'0' + (slot.number() / place % 10) as u8)
        };
        Slot::all().flat_map(digits).collect()
    });
    let slots = node.slots.iter().map(|slot| {
        let (end, digits) = (5 * (slot.index() + 1), slot.number().max(1).ilog10() as usize + 1);
        Bytes::from_static(&NUMBERS[end - digits..end])
    });
    Argv::new(words.into_iter().chain(slots))
}

/// Makes all nodes meet the first one, then sleeps for a second.
pub fn meet_first_node(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<()> {
    io.info(">>> Sending CLUSTER MEET messages to join the cluster\n");
    for node in &nodes[1..] {
        io.run_cached(|io| match meet(io, node, &nodes[0], "cluster meet")? {
            Ok(()) => Ok(()),
            Err(failure) => {
                match failure {
                    Some(error) => io.node_error(node, &error),
                    None => io.replay_log.print_stderr("Failed to send CLUSTER MEET command.\n"),
                }
                io.exit(1)
            }
        })?;
    }
    io.replay_log.request(Request::Sleep(MEET_DELAY)).map(|_| ())
}

/// Sends `CLUSTER MEET` to `node` with the IP address of `first`, since hostnames are not accepted, and its bus port if
/// that is not the default. `verb` is the command name in the case that redis-cli uses.
pub fn meet(
    io: &mut ManagerIo,
    node: &ManagedNode,
    first: &ManagedNode,
    verb: &str,
) -> Flow<Result<(), Failure>> {
    let CliAnswer::Resolved(Some(ip)) =
        io.replay_log.request(Request::Resolve { host: first.host.to_string() })?
    else {
        io.replay_log
            .print_stderr(format!("Invalid IP address or hostname specified: {}\n", first.host));
        return io.exit(1);
    };
    let mut command = format!("{verb} {ip} {}", first.port);
    if first.bus_port != 0 && first.bus_port != first.port + BUS_PORT_OFFSET {
        command += &format!(" {}", first.bus_port);
    }
    Ok(io.call(node, command.as_str())?.map(|_| ()))
}
