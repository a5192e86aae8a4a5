//! Why running nodes cannot be reached: network rules, addresses and shared namespaces.

use super::links::{admits_clients, allows_connection, has_address, wrong_announcement};
use super::nodes::{FAILING, flagged_peers, listed, select};
use super::{Cause, CheckResults, ClusterSurvey, SelfRecovery};
use crate::node::io::Port;
use slotlab_common::model::action::Place;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;

impl ClusterSurvey<'_> {
    /// Each available node, with each peer that it lists as `noaddr`.
    pub fn missing_addresses(&self) -> Vec<(ContainerIx, ContainerIx)> {
        let mut pairs = Vec::new();
        for &ix in &self.available {
            let peers = flagged_peers(self.world, self.node(ix), Flags::NOADDR);
            pairs.extend(peers.into_iter().map(|peer| (ix, peer)));
        }
        pairs
    }
}

/// Finds the masters that clients cannot reach, although no failover replaces them.
pub(super) fn check(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    let world = survey.world;
    let masters = select(&survey.available_masters(), &|ix| !admits_clients(world, ix));
    if !masters.is_empty() {
        let is_in_doubt = masters.iter().all(|ix| survey.may_be_replaced(*ix));
        results.add(Cause::ClientsCutOff { masters }, SelfRecovery::No.uncertain_if(is_in_doubt));
    }
    let mut reported_peers = Vec::new();
    for (node, peer) in survey.missing_addresses() {
        if survey.is_running(peer)
            && survey.masters.contains(&peer)
            && !reported_peers.contains(&peer)
        {
            reported_peers.push(peer);
            // The peer's own PING brings its address back, and gossip that of a suspected peer.
            let may_learn = has_address(world, peer, node)
                || survey.links.suspected.contains(&peer)
                || survey.has_flag(peer, node, FAILING);
            let is_in_doubt = may_learn || !survey.starting.is_empty();
            results
                .add(Cause::NoAddress { node, peer }, SelfRecovery::No.uncertain_if(is_in_doubt));
            // The node redirects clients to `:0`.
            results.is_down = true;
        }
    }
    for &node in survey.running.iter().rev() {
        let Some((at, port)) = wrong_announcement(world, &survey.running, node) else { continue };
        let cause = Cause::WrongAddress { node, announced: at.to_string() };
        let misleads_clients = port == Port::Client && survey.masters.contains(&node);
        results.is_down |= misleads_clients;
        if misleads_clients {
            let is_in_doubt = !survey.available_replicas(node).is_empty();
            results.outages.insert(0, (cause, SelfRecovery::No.uncertain_if(is_in_doubt)));
        } else if results.is_down {
            results.outages.insert(0, (cause, SelfRecovery::Uncertain));
        } else {
            results.warnings.insert(0, cause);
        }
    }
}

/// Prepends the network or identity faults that explain why the nodes in the findings are lost. Nodes that are simply
/// stopped or frozen need none.
pub(super) fn explain(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    if !results.is_down && results.outages.is_empty() {
        return;
    }
    let world = survey.world;
    let mut affected = survey.lost_masters();
    results.outages.iter().for_each(|(cause, _)| affected.extend(cause.nodes()));
    affected.extend(select(&survey.masters, &|ix| is_failed_for_some(survey, ix)));
    let mut causes = shared_networks(survey);
    causes.extend([partition(survey, results), changed_addresses(survey)]);
    causes.retain(|cause| cause.parts().1.iter().any(|ix| affected.contains(ix)));
    causes.extend(survey.former_ids.iter().map(|&(node, id)| Cause::IdentityLost { node, id }));
    let stays_offline = |ix| world.has_lost_network(ix) && !world.will_start(ix);
    let recovery = if survey.is_majority_offline(&stays_offline) {
        SelfRecovery::No
    } else {
        results.self_recovery().unwrap_or(SelfRecovery::Uncertain)
    };
    for cause in causes.into_iter().rev() {
        results.outages.insert(0, (cause, recovery));
    }
}

fn shared_networks(survey: &ClusterSurvey<'_>) -> Vec<Cause> {
    let (world, spec) = (survey.world, survey.world.spec());
    let offline: Vec<ContainerIx> =
        world.nodes().map(|(ix, _)| ix).filter(|ix| world.has_lost_network(*ix)).collect();
    let namespace_of = |ix| spec.container(ix).map(|container| container.namespace);
    let owners = spec.namespaces.iter().filter_map(|namespace| namespace.owner);
    owners
        .map(|owner| Cause::SharedNetwork {
            owner,
            nodes: select(&offline, &|ix| namespace_of(ix) == namespace_of(owner)),
        })
        .collect()
}

/// The nodes that rules keep from the available ones, or from the master that waits for them.
fn partition(survey: &ClusterSurvey<'_>, results: &CheckResults) -> Cause {
    let world = survey.world;
    let is_awaited = |ix| {
        let mut causes = results.outages.iter().map(|(cause, _)| cause);
        causes.any(|it| matches!(it, Cause::TooFewReplicas { lost, .. } if lost.contains(&ix)))
    };
    let (mut nodes, mut is_one_way) = (Vec::new(), true);
    for ix in select(&survey.running, &|ix| {
        !survey.is_available(ix) || is_awaited(ix) || is_failed_for_some(survey, ix)
    }) {
        let port = if survey.is_available(ix) && is_awaited(ix) { Port::Client } else { Port::Bus };
        if let Some(&other) =
            survey.available.iter().find(|it| !allows_connection(world, ix, **it, port))
        {
            let (a, b) = (Place::Container(ix), Place::Container(other));
            is_one_way &= world.allows_one_way(a, b, port) || world.allows_one_way(b, a, port);
            nodes.push(ix);
        }
    }
    Cause::Partition { nodes, is_one_way }
}

/// The nodes that no node of another group has a working address for, although no rule is in the way.
fn changed_addresses(survey: &ClusterSurvey<'_>) -> Cause {
    let (world, running) = (survey.world, &survey.running);
    let is_apart =
        |a, b| !survey.links.are_joined(a, b) && allows_connection(world, a, b, Port::Bus);
    let nodes = select(running, &|ix| {
        running.iter().any(|other| is_apart(ix, *other))
            && wrong_announcement(world, running, ix).is_none()
    });
    if nodes.iter().any(|ix| listed(world, *ix).is_some_and(|it| it.is_cut_off)) {
        return Cause::Unreachable { nodes };
    }
    // A node that has left its network has working addresses for nobody, but the others have not moved.
    let is_known = |ix| survey.available.iter().any(|it| *it != ix && has_address(world, *it, ix));
    Cause::AddressesChanged { nodes: select(&nodes, &|ix| !is_known(ix)) }
}

/// Whether a master marks this one FAIL, and a rule keeps it from ever clearing that.
fn is_failed_for_some(survey: &ClusterSurvey<'_>, ix: ContainerIx) -> bool {
    let is_stuck = |&other: &ContainerIx| {
        survey.is_available(other)
            && survey.has_flag(other, ix, Flags::FAIL)
            && !allows_connection(survey.world, other, ix, Port::Bus)
    };
    survey.links.is_partial && survey.masters.contains(&ix) && survey.masters.iter().any(is_stuck)
}
