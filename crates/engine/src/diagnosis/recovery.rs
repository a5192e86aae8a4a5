//! Diagnoses outages that end by themselves, such as restarts and pauses, and those that no other check explains.

use super::links::admits_clients;
use super::nodes::{container_with_id, select};
use super::replication::needed_replicas;
use super::{Cause, CheckResults, ClusterSurvey, SelfRecovery};
use crate::node::clients::PausePurpose;
use crate::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;

pub(super) fn check(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    let (world, masters) = (survey.world, survey.available_masters());
    if results.is_down && !survey.starting.is_empty() {
        // A server may fail to start, or start without its files.
        results.add(Cause::Restarting { nodes: survey.starting.clone() }, SelfRecovery::Uncertain);
    }
    let paused = select(&masters, &|ix| {
        world.local_slot_status(ix) == SlotStatus::Silent(NoReplyReason::Busy)
            || survey.node(ix).clients().pause_for(world.now(), PausePurpose::Command).is_some()
    });
    results.is_down |= !paused.is_empty();
    if !results.is_down || Some(SelfRecovery::Yes) < results.self_recovery() && paused.is_empty() {
        return;
    }
    let is_in_doubt =
        masters.iter().any(|ix| has_ineligible_replica(survey, *ix) && survey.may_be_replaced(*ix));
    if !paused.is_empty() {
        results.add(
            Cause::WritesPaused { masters: paused },
            SelfRecovery::Yes.uncertain_if(is_in_doubt),
        );
    }
    let nodes =
        select(&masters, &|ix| matches!(world.local_slot_status(ix), SlotStatus::Refused(_)));
    let is_stuck = nodes.iter().any(|ix| awaits_former_owner(survey, *ix));
    if results.outages.is_empty() && !nodes.is_empty() && !is_stuck && !survey.is_disturbed() {
        results.add(
            Cause::Recovering { nodes },
            SelfRecovery::Yes.uncertain_if(is_in_doubt || survey.is_unstable()),
        );
    } else if results.outages.is_empty() {
        results.add(Cause::Unknown, SelfRecovery::Uncertain);
    } else if is_stuck || is_in_doubt || !nodes.is_empty() && survey.is_disturbed() {
        for (_, recovery) in &mut results.outages {
            *recovery = SelfRecovery::Uncertain.max(*recovery);
        }
    }
}

/// Whether a master has a replica that might not serve clients if it took over.
fn has_ineligible_replica(survey: &ClusterSurvey<'_>, master: ContainerIx) -> bool {
    let is_unfit = |ix| {
        !admits_clients(survey.world, ix)
            || 0 < needed_replicas(survey.node(ix))
            || survey.node(ix).cluster().assigned_count() < Slot::COUNT
    };
    survey.available_replicas(master).into_iter().any(is_unfit)
}

/// Whether a node credits slots to a failed peer, by a claim that their true owner does not outrank.
fn awaits_former_owner(survey: &ClusterSurvey<'_>, ix: ContainerIx) -> bool {
    let (world, view) = (survey.world, survey.node(ix).cluster());
    view.failing_peers().map(|peer| view.peer(peer)).any(|peer| {
        let Some(slot) = peer.slots().iter().next() else { return false };
        let owner = survey.service.of(slot).owner;
        let epoch = owner.and_then(|it| world.node(it)).map(|it| it.cluster().me().config_epoch());
        owner != container_with_id(world, peer.id()) && epoch <= Some(peer.config_epoch())
    })
}
