//! `redis-cli --cluster check` and `fix`. The check covers agreement about slots, open slots, slot coverage and, on
//! request, multiple owners. `fix` is a check that repairs what it finds.
//!
//! In Redis: `clusterManagerCommandCheck`, `clusterManagerCommandFix`, `clusterManagerCheckCluster`.

use super::cluster::ManagedCluster;
use super::findings::{CheckFindings, Fix};
use super::info::show_masters;
use super::join::agree;
use super::load::load_cluster;
use super::node::ManagedNode;
use super::shell::ManagerIo;
use super::siphash_dict::order_after_replacing;
use super::{fix_coverage, fix_open, owners};
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::Slot;

/// Whether the check begins with a list of nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeListing {
    /// Print the list of nodes.
    Show,
    /// Omit the list of nodes.
    Hide,
}

/// `--cluster check` and `--cluster fix`.
pub fn command(io: &mut ManagerIo, fix: Fix) -> Flow<i32> {
    let (host, port) = io.entry_address(io.job.cluster_args())?;
    let cluster = load_cluster(io, &host, port)?;
    show_masters(io, &cluster)?;
    let findings = check_and_fix(io, cluster, NodeListing::Show, fix)?;
    Ok(i32::from(!findings.is_healthy))
}

/// Checks a cluster without changing it.
pub fn check(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    listing: NodeListing,
) -> Flow<CheckFindings> {
    io.run_cached(|io| check_and_fix(io, cluster.clone(), listing, Fix::No))
}

fn check_and_fix(
    io: &mut ManagerIo,
    mut cluster: ManagedCluster,
    listing: NodeListing,
    fix: Fix,
) -> Flow<CheckFindings> {
    let first = cluster.nodes[0].address();
    io.info(format!(">>> Performing Cluster Check (using node {first})\n"));
    if listing == NodeListing::Show {
        io.show_nodes(&cluster.nodes);
    }
    let mut findings = CheckFindings { is_healthy: true, errors: 0 };
    check_agreement(io, &cluster, &mut findings)?;
    let open = report_open_slots(io, &cluster.nodes, &mut findings);
    if fix == Fix::Yes && !open.is_empty() {
        findings.is_healthy = fix_open::fix_all(io, &mut cluster, &open)?;
    }
    let covered = report_coverage(io, &cluster, &mut findings);
    if fix == Fix::Yes && !covered && fix_coverage::fix(io, &cluster)? {
        findings.is_healthy = true;
    }
    if io.job.options.cluster_options.search_multiple_owners {
        owners::search(io, &cluster, fix, &mut findings)?;
    }
    Ok(findings)
}

fn check_agreement(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    findings: &mut CheckFindings,
) -> Flow<()> {
    if agree(io, &cluster.nodes)? {
        io.ok("[OK] All nodes agree about slots configuration.\n");
    } else {
        findings.record_problem(io, "[ERR] Nodes don't agree about configuration!\n");
    }
    Ok(())
}

/// Reports the open slots and returns them in the order of redis-cli's hash table.
fn report_open_slots(
    io: &mut ManagerIo,
    nodes: &[ManagedNode],
    findings: &mut CheckFindings,
) -> Vec<Slot> {
    io.info(">>> Check for open slots...\n");
    let mut open: Vec<String> = Vec::new();
    for node in nodes {
        for (state, slots) in [("migrating", &node.migrating), ("importing", &node.importing)] {
            if slots.is_empty() {
                continue;
            }
            let slots: Vec<String> = slots.iter().map(|(slot, _)| slot.to_string()).collect();
            let (address, list) = (node.address(), slots.join(","));
            findings.record_problem(
                io,
                &format!("[WARNING] Node {address} has slots in {state} state {list}.\n"),
            );
            open.extend(slots);
        }
    }
    let open = order_after_replacing(open.iter().map(String::as_str));
    if !open.is_empty() {
        let all = open.join(",");
        io.error(format!("[WARNING] The following slots are open: {all}.\n"));
    }
    open.iter().filter_map(|slot| Slot::new(slot.parse().ok()?)).collect()
}

/// Reports and returns whether every slot is claimed by some node.
fn report_coverage(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    findings: &mut CheckFindings,
) -> bool {
    io.info(">>> Check slots coverage...\n");
    let is_covered = cluster.covered().len() == Slot::COUNT;
    if is_covered {
        io.ok("[OK] All 16384 slots covered.\n");
    } else {
        // redis-cli prints two newlines: one in the message and one from its logger.
        findings.record_problem(io, "[ERR] Not all 16384 slots are covered by nodes.\n\n");
    }
    is_covered
}
