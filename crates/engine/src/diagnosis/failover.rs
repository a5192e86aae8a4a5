//! Whether each lost master can be replaced, and what prevents it.
//!
//! In Redis: the conditions of `markNodeAsFailingIfNeeded` and `clusterHandleSlaveFailover`.

use super::links::admits_clients;
use super::nodes::{FAILING, has_never_synced, listed, select};
use super::replication::{can_sync, has_spare_replica, may_get_replica, needed_replicas};
use super::{Cause, CheckResults, ClusterSurvey, SelfRecovery};
use crate::sim::{ContainerState, World};
use slotlab_common::model::message::{Flags, MessageKind};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::listed::ListedLink;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Slot, Time};

/// More elections at once may split the votes until the replicas' data is too old.
const MAX_CERTAIN_ELECTIONS: usize = 2;

impl ClusterSurvey<'_> {
    /// Whether enough masters are left to mark one FAIL and to elect its replica.
    pub fn has_majority(&self) -> bool {
        self.masters.is_empty() || self.is_majority(self.masters.len() - self.lost_masters().len())
    }

    /// Whether a majority of the masters has only a shared loopback left. They keep their slots, and lack only clients.
    pub fn is_majority_offline(&self, is_offline: &dyn Fn(ContainerIx) -> bool) -> bool {
        self.is_majority(select(&self.masters, is_offline).len())
    }

    /// The causes that keep a lost master's replicas from standing for election, root cause first. Empty if one can
    /// stand.
    pub fn obstacles(&self, master: ContainerIx) -> Vec<Cause> {
        let available = self.available_replicas(master);
        if available.is_empty() {
            return vec![Cause::NoReplica { master, lost: self.lost_replicas(master) }];
        }
        if available.iter().any(|ix| self.is_candidate(*ix, 0)) {
            return Vec::new();
        }
        let disabled = select(&available, &|ix| self.node(ix).config().replica_no_failover);
        let stale = select(&available, &|ix| self.is_stale(ix, 0));
        let never_synced = |ix| has_never_synced(self.world, ix);
        let mut causes = self.sync_obstacles(master, &stale);
        causes.push(Cause::UnsyncedReplica { master, replicas: select(&stale, &never_synced) });
        causes.push(Cause::StaleReplica {
            master,
            replicas: select(&stale, &|ix| !never_synced(ix)),
        });
        // Every replica that does not take over becomes stale in the end.
        let position = if disabled == available { 0 } else { causes.len() };
        causes.insert(position, Cause::FailoverDisabled { master, replicas: disabled });
        causes.retain(|cause| !cause.parts().1.is_empty());
        causes
    }

    /// Whether a replica may stand for election after this much more time; 0 means now.
    fn is_candidate(&self, replica: ContainerIx, after_ms: u64) -> bool {
        !self.node(replica).config().replica_no_failover && !self.is_stale(replica, after_ms)
    }

    /// Whether a replica's data is too old after this much more time.
    fn is_stale(&self, replica: ContainerIx, after_ms: u64) -> bool {
        let (node, config) = (self.node(replica), self.node(replica).config());
        let now = Time(self.world.now().0.saturating_add_signed(self.world.clock_offset(replica)));
        let age = node.replication().data_age_ms(now).saturating_add(after_ms);
        config.replica_validity_factor != 0
            && config.max_data_age().0 < age.saturating_sub(config.cluster_node_timeout.0)
    }
}

pub(super) fn check(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    let (world, lost) = (survey.world, survey.lost_masters());
    if lost.is_empty() || survey.is_majority_offline(&|ix| world.has_lost_network(ix)) {
        return;
    }
    let (has_majority, is_cluster_unstable) = (survey.has_majority(), survey.is_unstable());
    if !has_majority {
        let is_in_doubt = is_cluster_unstable && survey.is_majority(survey.voters().len())
            || is_vote_in_flight(world)
            || lost.iter().any(|ix| survey.is_disputed(*ix));
        let cause = Cause::NoMajority { lost: lost.clone(), masters: survey.masters.len() };
        results.add(cause, SelfRecovery::No.uncertain_if(is_in_doubt));
    }
    for &master in &lost {
        let obstacles = survey.obstacles(master);
        // A shard that runs apart from the others has its master, and lacks only the majority.
        if !has_majority
            && survey.is_running(master)
            && survey.available_replicas(master).is_empty()
        {
            continue;
        }
        if !obstacles.is_empty() {
            let recovery = SelfRecovery::No.uncertain_if(may_resolve_itself(
                survey,
                master,
                is_cluster_unstable,
            ));
            let causes: Vec<Cause> =
                obstacles.into_iter().map(|it| cause_from_listing(world, it)).collect();
            // One replica that may yet be elected is enough.
            let has_electable_replica =
                causes.iter().any(|it| matches!(it, Cause::NotReplaced { .. }));
            results.outages.extend(
                causes.into_iter().map(|it| (it, recovery.uncertain_if(has_electable_replica))),
            );
        } else if has_majority {
            check_election(
                survey,
                master,
                is_cluster_unstable || MAX_CERTAIN_ELECTIONS < lost.len(),
                results,
            );
        }
    }
    // What blocks a recovery matters more than a failover that succeeds.
    results.outages.arrange_by(|(cause, _)| matches!(cause, Cause::FailingOver { .. }));
    let nodes = select(&lost, &|ix| world.state(ix) == ContainerState::Paused);
    if !nodes.is_empty() && results.self_recovery() == Some(SelfRecovery::No) {
        results.add(Cause::Frozen { nodes }, SelfRecovery::No);
    }
}

/// A master that fails now may have voted already.
fn is_vote_in_flight(world: &World) -> bool {
    let mut messages = world.packets().into_iter().filter_map(|(_, message)| message);
    messages.any(|message| message.kind() == MessageKind::AuthAck)
}

/// Whether the obstacles to a failover might end by themselves, or the master return.
fn may_resolve_itself(
    survey: &ClusterSurvey<'_>,
    master: ContainerIx,
    is_cluster_unstable: bool,
) -> bool {
    let may_become_candidate = |&ix: &ContainerIx| {
        let node = survey.node(ix);
        // When a silent link times out, the age of the data starts again from zero.
        let may_be_fresh = node.replication().link_is_up()
            || node.replication().is_loading()
            || can_sync(survey, ix, master);
        node.cluster().in_manual_failover() || may_be_fresh && !node.config().replica_no_failover
    };
    let may_return = |ix: &ContainerIx| {
        is_cluster_unstable && survey.is_running(*ix) || survey.starting.contains(ix)
    };
    survey.available_replicas(master).iter().any(may_become_candidate)
        || survey.lost_replicas(master).iter().chain([&master]).any(may_return)
        || survey.is_disputed(master)
        || may_get_replica(survey, master)
}

/// A pasted replica is simulated as unsynced if its listing does not show why it has not taken over.
fn cause_from_listing(world: &World, cause: Cause) -> Cause {
    let is_unexplained = |ix: &ContainerIx| {
        matches!(listed(world, *ix).and_then(|it| it.link), Some(ListedLink::Unexplained))
    };
    match cause {
        Cause::UnsyncedReplica { master, replicas } if replicas.iter().any(is_unexplained) => {
            Cause::NotReplaced { master, replicas }
        }
        cause => cause,
    }
}

/// Given a majority and an eligible replica, checks whether the replica will win the election and then serve.
fn check_election(
    survey: &ClusterSurvey<'_>,
    master: ContainerIx,
    is_cluster_unstable: bool,
    results: &mut CheckResults,
) {
    let available = survey.available_replicas(master);
    let replicas = select(&available, &|ix| survey.is_candidate(ix, 0));
    let voters = survey.available_masters();
    // A node does not ping a peer that has no address, and so never suspects it.
    let may_report = |ix| {
        let flags = survey.peer(ix, master).map(|peer| peer.flags());
        flags.is_some_and(|flags| flags.has(FAILING) || !flags.has(Flags::NOADDR))
    };
    if !survey.is_majority(select(&voters, &may_report).len() + survey.starting.len()) {
        let is_in_doubt = is_cluster_unstable
            || survey.is_disputed(master)
            || voters.iter().any(|ix| may_report(*ix));
        return results.add(
            Cause::NotDetected { master, replicas },
            SelfRecovery::No.uncertain_if(is_in_doubt),
        );
    }
    let configs = voters.iter().chain(&replicas).map(|ix| survey.node(*ix).config());
    let voting_ms = configs.map(|config| config.election_timeout().0).max().unwrap_or(0);
    // Detection takes up to one voting time, and a lost election is repeated after two.
    let has_time = |ix: &ContainerIx| {
        survey.is_candidate(*ix, voting_ms.saturating_mul(3).saturating_add(2000))
    };
    let would_serve = |&ix: &ContainerIx| {
        let followers = select(&available, &|other| {
            other != ix && survey.sync_obstacles(ix, &[other]).is_empty()
        });
        admits_clients(survey.world, ix)
            && survey.node(ix).cluster().assigned_count() == Slot::COUNT
            && needed_replicas(survey.node(ix)) as usize <= followers.len()
            && voters.iter().all(|voter| survey.peer(*voter, ix).is_some())
    };
    let is_certain = !is_cluster_unstable
        && !survey.is_disputed(master)
        && survey.former_id(master).is_none()
        && replicas.iter().any(has_time)
        && replicas.iter().all(would_serve);
    results
        .add(Cause::FailingOver { master, replicas }, SelfRecovery::Yes.uncertain_if(!is_certain));
    if let [only] = available[..]
        && let needed @ 1.. = needed_replicas(survey.node(only))
    {
        let is_in_doubt = is_cluster_unstable
            || survey.is_running(master)
            || survey.is_disputed(master)
            || has_spare_replica(survey);
        let lost = [vec![master], survey.lost_replicas(master)].concat();
        results.add(
            Cause::TooFewReplicas { master: only, needed, lost },
            SelfRecovery::No.uncertain_if(is_in_doubt),
        );
    }
}
