//! Predicts from the current state whether a failed master can be replaced, and if not, why.
//!
//! Redis reveals these reasons late, in one line of a replica's log, or not at all. In Redis:
//! `clusterHandleSlaveFailover` (a replica that never synchronized finds its data too old), `markNodeAsFailingIfNeeded`
//! and `clusterSendFailoverAuthIfNeeded` (a majority of the masters with slots).

use super::reader::config;
use super::server_states::ServerStates;
use super::{FailoverObstacle, Fault, Story, StoryOutcome};
use crate::sim::{SlotAvailability, World};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;

impl Story {
    /// Reassesses an open or stuck story. Returns the new outcome if it differs. A final outcome never changes.
    pub(super) fn reassess(
        &self,
        at: Time,
        servers: &ServerStates,
        availability: &SlotAvailability,
        world: &World,
    ) -> Option<StoryOutcome> {
        if !matches!(self.outcome, StoryOutcome::Open | StoryOutcome::Stuck { .. })
            || self.is_complete
        {
            return None;
        }
        let obstacle = match self.fault {
            Fault::ManualFailover => return None,
            Fault::Unreachable if servers.is_active(self.node) => {
                Some(FailoverObstacle::NotDetected)
            }
            _ if servers.is_active(self.node) && servers.get(self.node).has_stale_addresses => {
                Some(FailoverObstacle::NoMajority {
                    needed: self.masters / 2 + 1,
                    total: self.masters,
                    available: 1,
                })
            }
            _ if servers.is_active(self.node) || servers.get(self.node).will_restart => None,
            _ => find_obstacle(at, self.node, servers, availability, world),
        };
        match (obstacle, &self.outcome) {
            (None, StoryOutcome::Open) => None,
            (None, _) => Some(StoryOutcome::Open),
            (Some(obstacle), StoryOutcome::Stuck { obstacle: known, .. }) if obstacle == *known => {
                None
            }
            (Some(obstacle), _) => Some(StoryOutcome::Stuck { obstacle, since: at }),
        }
    }

    /// Whether its master is marked FAIL and a replica can be elected, even if the master is back.
    pub(super) fn is_election_due(
        &self,
        at: Time,
        servers: &ServerStates,
        availability: &SlotAvailability,
        world: &World,
    ) -> bool {
        self.outcome == StoryOutcome::Open
            && servers.get(self.node).failed_by.is_some()
            && find_obstacle(at, self.node, servers, availability, world).is_none()
    }
}

fn find_obstacle(
    at: Time,
    failed: ContainerIx,
    servers: &ServerStates,
    availability: &SlotAvailability,
    world: &World,
) -> Option<FailoverObstacle> {
    let replicas = servers.replicas(failed);
    if replicas.is_empty() {
        return Some(FailoverObstacle::NoReplica);
    }
    let masters = availability.owners();
    let needed = masters.len() as u32 / 2 + 1;
    let available = masters.iter().filter(|&&master| servers.is_active(master)).count() as u32;
    if available < needed {
        return Some(FailoverObstacle::NoMajority {
            needed,
            total: masters.len() as u32,
            available,
        });
    }
    let (active, inactive): (Vec<_>, Vec<_>) =
        replicas.into_iter().partition(|&ix| servers.is_active(ix));
    if active.is_empty() {
        return Some(FailoverObstacle::ReplicasUnavailable(inactive));
    }
    let mut reasons = active.into_iter().map(|ix| replica_obstacle(at, ix, servers, world));
    // One eligible replica is enough.
    reasons.clone().all(|why| why.is_some()).then(|| reasons.next().flatten())?
}

/// Why a running replica is not eligible for promotion. `None` if it is.
fn replica_obstacle(
    at: Time,
    ix: ContainerIx,
    servers: &ServerStates,
    world: &World,
) -> Option<FailoverObstacle> {
    let server = servers.get(ix);
    let config = config(world, ix)?;
    let (timeout, factor) =
        (config.cluster_node_timeout.0, u64::from(config.replica_validity_factor));
    let limit = config.max_data_age().0;
    let age = server.link_down_since.map_or(0, |since| at.micros_since(since) / 1000);
    if config.replica_no_failover {
        Some(FailoverObstacle::FailoverDisabled(ix))
    } else if factor == 0 {
        None
    } else if !server.is_synced {
        Some(FailoverObstacle::NeverSynced(ix))
    } else if server.is_data_too_old || limit.saturating_add(timeout) < age {
        Some(FailoverObstacle::DataTooOld(ix))
    } else {
        None
    }
}
