//! Diagnoses replicas that cannot synchronize, and masters that refuse writes because they have too few replicas.

use super::links::allows_connection;
use super::nodes::select;
use super::{Cause, CheckResults, ClusterSurvey, SelfRecovery};
use crate::node::Node;
use crate::node::commands::accepts_replica;
use crate::node::io::Port;
use slotlab_common::model::action::Place;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;

impl ClusterSurvey<'_> {
    /// Whether a running master refuses writes because of `min-replicas-to-write`.
    pub fn lacks_good_replicas(&self, master: ContainerIx) -> bool {
        let node = self.world.node(master);
        node.is_some_and(|node| node.replication().good_replicas() < needed_replicas(node))
    }

    /// The settings that keep these replicas from a new synchronization. A stopped master is judged by its files.
    pub(super) fn sync_obstacles(
        &self,
        master: ContainerIx,
        replicas: &[ContainerIx],
    ) -> Vec<Cause> {
        let Some(master_config) = self.world.config_of(master) else { return Vec::new() };
        let config = |ix| self.node(ix).config();
        let rejected = select(replicas, &|ix| {
            !accepts_replica(self.world.node(master), master_config, config(ix))
        });
        let incompatible =
            select(replicas, &|ix| !config(ix).profile().can_load(master_config.profile()));
        let causes = [
            Cause::WrongCredentials { master, replicas: rejected },
            Cause::SnapshotVersion { master, replicas: incompatible },
        ];
        causes.into_iter().filter(|cause| !cause.parts().1.is_empty()).collect()
    }
}

pub(super) fn check(survey: &ClusterSurvey<'_>, results: &mut CheckResults) {
    for master in survey.available_masters() {
        let replicas = select(survey.replicas(master), &|ix| survey.is_running(ix));
        let unlinked = select(&replicas, &|ix| !survey.node(ix).replication().link_is_up());
        let obstacles = survey.sync_obstacles(master, &unlinked);
        let needed = needed_replicas(survey.node(master));
        let usable = replicas.iter().filter(|ix| can_sync(survey, **ix, master));
        let has_enough = usable.take(needed as usize).count() == needed as usize;
        if has_enough && !survey.lacks_good_replicas(master) {
            results.warnings.extend(obstacles);
            continue;
        }
        let is_in_doubt = survey.is_unstable()
            || survey.may_be_replaced(master)
            || !has_enough && (survey.is_disputed(master) || may_get_replica(survey, master));
        let recovery =
            if has_enough { SelfRecovery::Yes } else { SelfRecovery::No }.uncertain_if(is_in_doubt);
        if has_enough {
            results.warnings.extend(obstacles);
        } else {
            results.outages.extend(obstacles.into_iter().map(|cause| (cause, recovery)));
        }
        let mut lost = select(&survey.lost_replicas(master), &|ix| !survey.is_running(ix));
        lost.extend(select(&replicas, &|ix| !reaches(survey, ix, master)));
        results.add(Cause::TooFewReplicas { master, needed, lost }, recovery);
    }
}

/// `min-replicas-to-write`, if it is in effect.
pub(super) fn needed_replicas(node: &Node) -> u32 {
    if node.config().min_replicas_max_lag == 0 { 0 } else { node.config().min_replicas_to_write }
}

/// Whether a running replica gets its master's writes, or is going to.
pub(super) fn can_sync(
    survey: &ClusterSurvey<'_>,
    replica: ContainerIx,
    master: ContainerIx,
) -> bool {
    reaches(survey, replica, master)
        && (survey.node(replica).replication().link_is_up()
            || survey.sync_obstacles(master, &[replica]).is_empty())
}

/// Whether the master is running and the replica can connect to its client port at the address that it has for it.
fn reaches(survey: &ClusterSurvey<'_>, replica: ContainerIx, master: ContainerIx) -> bool {
    let world = survey.world;
    let leads_there =
        |at| world.listener_for(Place::Container(replica), at) == Some((master, Port::Client));
    survey.is_running(master)
        && allows_connection(world, replica, master, Port::Client)
        && survey.node(replica).replication().master().is_none_or(leads_there)
}

/// Whether replica migration may bring a master a replica. In Redis: `clusterHandleSlaveMigration`.
pub(super) fn may_get_replica(survey: &ClusterSurvey<'_>, master: ContainerIx) -> bool {
    let is_target = |ix| {
        survey.has_flag(ix, master, Flags::MIGRATE_TO)
            && (survey.is_available(master) || !survey.has_flag(ix, master, Flags::FAIL))
    };
    survey.available_replicas(master).is_empty()
        && survey.available.iter().any(|ix| is_spare(survey, *ix) && is_target(*ix))
}

pub(super) fn has_spare_replica(survey: &ClusterSurvey<'_>) -> bool {
    survey.available.iter().any(|ix| is_spare(survey, *ix))
}

/// Whether, in this replica's view, its master has more working replicas than `cluster-migration-barrier`, so that the
/// replica may migrate.
fn is_spare(survey: &ClusterSurvey<'_>, ix: ContainerIx) -> bool {
    let (view, config) = (survey.node(ix).cluster(), survey.node(ix).config());
    let Some(master) = view.me().master().map(|master| view.peer(master)) else { return false };
    let is_running =
        |id| survey.world.container_of_any_id(id).is_some_and(|ix| survey.is_available(ix));
    let siblings = master.replicas().map(|it| view.peer(it));
    let working = siblings.filter(|it| !it.has_failed() || is_running(it.id())).count();
    config.allow_replica_migration && (config.migration_barrier.max(1) as usize) < working
}
