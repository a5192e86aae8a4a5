//! Collects the evidence for the findings about a pasted cluster. It comes from the pasted text, since the nodes of a
//! copy have only just started.

use crate::analysis::listing;
use slotlab_common::model::Spec;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::topology::Topology;
use slotlab_common::model::variables::listed::{ListedLink, ListedServer};
use slotlab_engine::diagnosis::{Cause, Evidence, Finding, Statement};
use slotlab_engine::sim::World;

/// A node whose own `CLUSTER NODES` was pasted, with that view.
pub(super) type View = (ContainerIx, Topology);

/// A node's display name: `host:port` as listed, the start of its ID if it has no address, or else the name of its
/// service.
pub(crate) fn name(spec: &Spec, ix: ContainerIx) -> String {
    if listed_server(spec, ix).has_no_address
        && let Some(id) = initial_view(spec, ix).myself().map(|it| it.id.to_string())
    {
        return id[..8].to_owned();
    }
    match listing::address(spec, ix) {
        Some((host, port)) => format!("{host}:{port}"),
        None => spec.container(ix).map(|it| it.service.clone()).unwrap_or_default(),
    }
}

/// The evidence for a finding that the text shows.
pub(super) fn evidence(world: &World, views: &[View], finding: &Finding) -> Vec<Evidence> {
    let mut evidence = flags(world, views, finding);
    evidence.extend(finding.evidence.iter().filter_map(|it| confirmed(world.spec(), views, it)));
    evidence
}

pub(super) fn listed_server(spec: &Spec, ix: ContainerIx) -> ListedServer {
    spec.container(ix).map(ListedServer::of).unwrap_or_default()
}

/// The `nodes.conf` that a server starts with, parsed: its own, or else the shared one.
pub(super) fn initial_view(spec: &Spec, ix: ContainerIx) -> Topology {
    let own_conf = spec.servers().find(|it| it.0 == ix).and_then(|it| it.1.nodes_conf.as_deref());
    let lines = own_conf.or(spec.shared_nodes_conf.as_deref()).unwrap_or_default().lines();
    Topology { nodes: lines.filter_map(|line| line.parse().ok()).collect() }
}

/// For each failure flag, evidence from the first pasted view that sets the flag on nodes of the finding.
fn flags(world: &World, views: &[View], finding: &Finding) -> Vec<Evidence> {
    let mut concerned = finding.cause.nodes();
    if let Cause::Partition { .. } = finding.cause {
        // An isolated node suspects the nodes on the other side, so include those.
        let others = views.iter().map(|it| it.0).filter(|ix| !concerned.contains(ix));
        concerned.extend(Vec::from_iter(others));
    }
    let first_with = |flag: Flags, statement: fn(Vec<ContainerIx>) -> Statement| {
        let own_view = views.iter().filter(|(node, _)| concerned.first() == Some(node));
        own_view.chain(views).find_map(|(node, view)| {
            let line = |ix: ContainerIx| view.node(world.node_id(ix)?);
            let has_flag = |ix: &ContainerIx| line(*ix).is_some_and(|it| it.flags.has(flag));
            let peers: Vec<ContainerIx> = concerned.iter().copied().filter(has_flag).collect();
            (!peers.is_empty()).then(|| Evidence { node: *node, statement: statement(peers) })
        })
    };
    let evidence = [
        first_with(Flags::FAIL, Statement::MarksFailed),
        first_with(Flags::PFAIL, Statement::Suspects),
        first_with(Flags::NOADDR, Statement::HasNoAddress),
    ];
    evidence.into_iter().flatten().collect()
}

/// Keeps a piece of evidence from the copy only if the pasted text confirms it, and attributes it to a node whose
/// output shows it.
fn confirmed(
    spec: &Spec,
    views: &[View],
    Evidence { node, statement }: &Evidence,
) -> Option<Evidence> {
    let (own, mut statement) = (listed_server(spec, *node), statement.clone());
    let node = match statement {
        Statement::ListsNoReplica(_) => views.first()?.0,
        Statement::Reports(_) => *node,
        Statement::SlotsAssigned(count) | Statement::ListsSlots(count) => {
            statement = Statement::ListsSlots(count);
            let assigned = |view: &Topology| -> usize {
                view.nodes.iter().map(|it| usize::from(it.slots.len())).sum()
            };
            views.iter().find(|(_, view)| assigned(view) == usize::from(count))?.0
        }
        Statement::NoFailover => {
            initial_view(spec, *node).myself()?.flags.has(Flags::NOFAILOVER).then_some(*node)?
        }
        Statement::Migrating(_) | Statement::Importing(_) => own.has_view.then_some(*node)?,
        Statement::LinkDown | Statement::NeverSynced => {
            statement = match own.link? {
                ListedLink::DownFor(_) => Statement::LinkDown,
                ListedLink::NeverUp => Statement::NeverSynced,
                ListedLink::AssumedDownFor(_) | ListedLink::Unexplained => return None,
            };
            *node
        }
        Statement::Suspects(_)
        | Statement::MarksFailed(_)
        | Statement::HasNoAddress(_)
        | Statement::ListsAt(..)
        | Statement::StateFail
        | Statement::GoodReplicas(_) => return None,
    };
    Some(Evidence { node, statement })
}
