//! Diagnoses slots without an owner, and slot migrations that were left unfinished.

use super::nodes::{container_with_id, running_node, select};
use super::{Cause, CheckResults, ClusterSurvey, SelfRecovery};
use crate::sim::availability::SlotStatus;
use crate::sim::{SlotAvailability, World};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, SlotSet};

impl ClusterSurvey<'_> {
    /// A slot that the lost `master` owns but that an available node is still migrating: neither the migration's source
    /// nor the promoted replica has learnt that it finished.
    pub fn interrupted_import(&self, master: ContainerIx) -> Option<Slot> {
        let migrating =
            self.available.iter().flat_map(|ix| self.node(*ix).cluster().all_migrating());
        migrating.map(|(slot, _)| slot).find(|slot| self.service.of(*slot).owner == Some(master))
    }
}

/// The migrating or importing slots whose moved keys are unreachable for clients: `ASK` points to a lost node, or the
/// slot's new owner does not send `ASK`. Nodes in `gone` count as lost.
pub fn broken_migrations(
    world: &World,
    slot_availability: &SlotAvailability,
    gone: &[ContainerIx],
) -> SlotSet {
    let is_master = |ix: ContainerIx| {
        !gone.contains(&ix)
            && running_node(world, ix).is_some_and(|node| node.cluster().me().is_master())
    };
    let mut slots = SlotSet::EMPTY;
    for (ix, node) in world.nodes() {
        let view = node.cluster();
        let owns = |slot| slot_availability.of(slot).owner == Some(ix);
        let migrating = view.all_migrating().filter(|(slot, _)| owns(*slot));
        for (slot, peer) in migrating.chain(view.all_importing().filter(|(slot, _)| !owns(*slot))) {
            if is_master(ix)
                && !container_with_id(world, view.peer(peer).id()).is_some_and(is_master)
            {
                slots.insert(slot);
            }
        }
    }
    slots
}

/// Whether no slot is assigned, or a job is still introducing the masters to each other.
pub(super) fn is_not_created(survey: &ClusterSurvey<'_>) -> bool {
    let (world, masters) = (survey.world, &survey.masters);
    let is_new = |&ix: &ContainerIx| {
        let knows_slots =
            |other: &ContainerIx| survey.peer(ix, *other).is_some_and(|it| it.owns_slots());
        survey.node(ix).cluster().known_count() == 1 || !masters.iter().all(knows_slots)
    };
    masters.is_empty() && world.nodes().all(|(_, node)| node.cluster().assigned_count() == 0)
        || world.is_job_running()
            && survey.lost_masters().is_empty()
            && survey.available_masters().iter().any(is_new)
}

pub(super) fn check(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    if results.is_down {
        check_coverage(survey, results);
    }
    check_migrations(survey, results);
}

fn check_coverage(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    let unowned = survey.service.spans.iter().filter(|span| span.status == SlotStatus::Unowned);
    let ranges: Vec<(Slot, Slot)> = unowned.map(|span| (span.first, span.last)).collect();
    let views = || survey.available.iter().map(|ix| survey.node(*ix).cluster());
    if !ranges.is_empty() {
        // `DELSLOTS` is not propagated to other nodes, so a promoted replica claims the slots again.
        let may_be_claimed = |&(slot, _): &(Slot, Slot)| {
            let owner = views().find_map(|view| Some(view.peer(view.owner(slot)?).id()));
            let owner = owner.and_then(|id| container_with_id(survey.world, id));
            owner.is_some_and(|ix| {
                running_node(survey.world, ix).is_none()
                    || survey.is_running(ix) && !survey.is_available(ix)
                    || survey.may_be_replaced(ix)
            }) || views().any(|view| view.importing(slot).is_some())
        };
        let is_in_doubt = survey.world.is_job_running()
            || !survey.starting.is_empty()
            || ranges.iter().all(may_be_claimed);
        return results
            .add(Cause::UncoveredSlots { ranges }, SelfRecovery::No.uncertain_if(is_in_doubt));
    }
    let mut refusing = views().filter(|view| view.me().owns_slots() && !view.state_ok());
    if let Some(view) = refusing.find(|view| view.assigned_count() < Slot::COUNT) {
        let missing: SlotSet = Slot::all().filter(|slot| view.owner(*slot).is_none()).collect();
        // The slots have owners, and this master may still receive their claims.
        results.add(Cause::UncoveredSlots { ranges: missing.ranges() }, SelfRecovery::Uncertain);
    }
}

fn check_migrations(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    let world = survey.world;
    let cut_off = select(&survey.running, &|ix| !survey.is_available(ix));
    let broken = broken_migrations(world, &survey.service, &cut_off);
    let mut checked_slots = SlotSet::EMPTY;
    for ix in select(&survey.available, &|ix| !survey.node(ix).cluster().is_replica()) {
        let (view, rules) = (survey.node(ix).cluster(), survey.node(ix).config().profile().rules());
        let container_of = |peer| container_with_id(world, view.peer(peer).id());
        let outgoing =
            view.all_migrating().map(|(slot, peer)| (slot, Some(ix), container_of(peer)));
        let incoming =
            view.all_importing().map(|(slot, peer)| (slot, container_of(peer), Some(ix)));
        for (slot, source, target) in outgoing.chain(incoming) {
            let has_job = world.is_job_running();
            if checked_slots.contains(slot) || has_job && !broken.contains(slot) {
                continue;
            }
            checked_slots.insert(slot);
            let stops_target = target.is_some_and(|it| awaits_failed_owner(survey, it, slot));
            let cause = Cause::OpenSlot { slot, source, target, stops_target };
            if broken.contains(slot) || redirects_back(survey, slot) {
                let may_follow = rules.replicated_setslot && broken.contains(slot);
                let is_in_doubt =
                    has_job || may_follow || survey.is_unstable() || survey.may_be_replaced(ix);
                results.add(cause, SelfRecovery::No.uncertain_if(is_in_doubt));
                results.is_down = true;
            } else {
                results.warnings.push(cause);
            }
        }
    }
}

/// Whether a master refuses commands because it has missed the slot's failover: it ignores claims to a slot that it imports.
fn awaits_failed_owner(survey: &ClusterSurvey<'_>, master: ContainerIx, slot: Slot) -> bool {
    let Some(view) = running_node(survey.world, master).map(|it| it.cluster()) else {
        return false;
    };
    let is_replaced = survey.service.of(slot).owner.is_some_and(|it| survey.is_available(it));
    let has_failed = view.owner(slot).is_some_and(|it| view.peer(it).has_failed());
    is_replaced && has_failed && view.importing(slot).is_some() && !view.state_ok()
}

/// Whether clients are redirected in a loop: the owner answers `ASK`, but the target is not importing the slot and
/// answers `MOVED`.
fn redirects_back(survey: &ClusterSurvey<'_>, slot: Slot) -> bool {
    let world = survey.world;
    let target = survey.service.of(slot).owner.and_then(|owner| {
        let view = world.node(owner)?.cluster();
        world.node(container_with_id(world, view.peer(view.migrating(slot)?).id())?)
    });
    target.is_some_and(|node| node.cluster().importing(slot).is_none())
}
