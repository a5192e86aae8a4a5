//! Waits until all nodes agree about the slot configuration, as `--cluster create` and `add-node` do.
//!
//! In Redis: `clusterManagerWaitForClusterJoin`, `clusterManagerIsConfigConsistent`,
//! `clusterManagerGetConfigSignature`, `clusterManagerGetLinkStatus`.

use crate::cli::io::Request;
use crate::cli::replay_log::Flow;
use crate::manager::node::ManagedNode;
use crate::manager::shell::ManagerIo;
use crate::manager::siphash_dict::order_after_replacing;
use slotlab_common::primitives::Millis;
use slotlab_common::primitives::order::Arrange;
use std::sync::Arc;

/// The interval between polls. Each poll prints a dot.
const POLL_INTERVAL: Millis = Millis(1000);
/// The number of polls before possibly unreachable nodes are reported.
const MAX_DOTS: usize = 20;
/// The additional polls allowed for each node.
const MAX_DOTS_PER_NODE: f32 = 0.15;

/// Polls the nodes once a second until they agree.
pub fn wait_until_joined(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<()> {
    io.plain("Waiting for the cluster to join\n");
    let timeout = MAX_DOTS + (nodes.len() as f32 * MAX_DOTS_PER_NODE) as usize;
    let mut dots = 0;
    while !agree(io, nodes)? {
        io.run_cached(|io| {
            io.plain(".");
            io.replay_log.request(Request::Sleep(POLL_INTERVAL))
        })?;
        dots += 1;
        if dots > timeout {
            io.run_cached(|io| report_unreachable(io, nodes))?;
            dots = 0;
        }
    }
    io.plain("\n");
    Ok(())
}

/// Whether all nodes agree about slot ownership. Stops at the first node that differs.
pub fn agree(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<bool> {
    // One node always agrees with itself.
    let [first, others @ ..] = nodes else { return Ok(true) };
    if others.is_empty() {
        return Ok(true);
    }
    io.run_cached(|io| {
        let Some(expected) = io.run_cached(|io| ask_signature(io, first))? else {
            return Ok(false);
        };
        for node in others {
            let same = io.run_cached(|io| Ok(ask_signature(io, node)?.as_ref() == Some(&expected)));
            if !same? {
                return Ok(false);
            }
        }
        Ok(true)
    })
}

fn ask_signature(io: &mut ManagerIo, node: &ManagedNode) -> Flow<Option<Arc<str>>> {
    let text = io.call_for_text(node, "CLUSTER NODES")?.ok();
    Ok(text.and_then(|text| signature(&text)).map(Arc::from))
}

/// A node's view of slot ownership as a comparable string. Nodes without slots are left out.
fn signature(cluster_nodes: &str) -> Option<String> {
    let mut owners: Vec<String> = cluster_nodes.lines().filter_map(owner_and_slots).collect();
    owners.arrange(Ord::cmp);
    (!owners.is_empty()).then(|| owners.join("|"))
}

fn owner_and_slots(line: &str) -> Option<String> {
    let mut words = line.split(' ');
    let id = words.next()?;
    let mut slots: Vec<&str> =
        words.skip(7).filter(|word| !word.is_empty() && !word.starts_with('[')).collect();
    slots.arrange(Ord::cmp);
    (!slots.is_empty()).then(|| format!("{id}:{}", slots.join(",")))
}

/// Asks every node which peers it cannot reach, and prints a warning.
fn report_unreachable(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<()> {
    let mut unreachable: Vec<(String, Vec<String>)> = Vec::new();
    for node in nodes {
        let text = match io.call_for_text(node, "CLUSTER NODES")? {
            Ok(text) => text,
            Err(failure) => {
                io.report(node, failure);
                continue;
            }
        };
        for address in text.lines().filter_map(unreachable_address) {
            match unreachable.iter_mut().find(|(known, _)| known == address) {
                Some((_, reporters)) => reporters.push(node.address()),
                None => unreachable.push((address.to_owned(), vec![node.address()])),
            }
        }
    }
    warn(io, &unreachable);
    Ok(())
}

/// The address in a `CLUSTER NODES` line, if the reporting node has no link to that node.
fn unreachable_address(line: &str) -> Option<&str> {
    let words: Vec<&str> = line.split(' ').collect();
    let (address, flags, link) = (words.get(1)?, words.get(2)?, words.get(7)?);
    let lost = flags.contains("noaddr") || flags.contains("handshake") || *link == "disconnected";
    (lost && !flags.contains("myself")).then_some(*address)
}

fn warn(io: &mut ManagerIo, unreachable: &[(String, Vec<String>)]) {
    if unreachable.is_empty() {
        return;
    }
    io.plain("\n");
    io.error(format!("Warning: {} node(s) may be unreachable\n", unreachable.len()));
    for address in order_after_replacing(unreachable.iter().map(|(address, _)| address.as_str())) {
        io.error(match bus_port(address) {
            Some((ip, port)) => {
                format!(" - The port {port} of node {ip} may be unreachable from:\n")
            }
            None => format!(" - Node {address} may be unreachable from:\n"),
        });
        let reporters = unreachable.iter().find(|(known, _)| known == address);
        for reporter in reporters.into_iter().flat_map(|(_, reporters)| reporters) {
            io.error(format!("   {reporter}\n"));
        }
        io.error(
            "Cluster bus ports must be reachable by every node.\n\
             Remember that cluster bus ports are different from standard instance ports.\n",
        );
    }
}

fn bus_port(address: &str) -> Option<(&str, i32)> {
    let (client, port) = address.rsplit_once('@')?;
    let (ip, _) = client.rsplit_once(':')?;
    let port = crate::cli::args::atoi(port);
    (port != 0).then_some((ip, port))
}
