//! Predicts from the current state whether a failed master can be replaced, and if not, why.
//!
//! Redis reveals these reasons late, in one line of a replica's log, or not at all. In Redis:
//! `clusterHandleSlaveFailover` (a replica that never synchronized finds its data too old), `markNodeAsFailingIfNeeded`
//! and `clusterSendFailoverAuthIfNeeded` (a majority of the masters with slots).

use super::reader::config;
use super::server_states::ServerStates;
use super::{Fault, Hindrance, Story, StoryOutcome};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use crate::sim::{Service, World};

impl Story {
    /// Reassesses an open or stuck story. Returns the new outcome if it differs. A final outcome never changes.
    pub(super) fn reassess(
        &self,
        at: Time,
        servers: &ServerStates,
        service: &Service,
        world: &World,
    ) -> Option<StoryOutcome> {
        if !matches!(self.outcome, StoryOutcome::Open | StoryOutcome::Stuck { .. }) || self.over {
            return None;
        }
        let why = match self.fault {
            Fault::Handover => return None,
            Fault::Unreached if servers.is_active(self.of) => Some(Hindrance::NotMissed),
            _ if servers.is_active(self.of) && servers.get(self.of).has_stale_addresses => {
                Some(Hindrance::FewMasters {
                    needed: self.masters / 2 + 1,
                    of: self.masters,
                    left: 1,
                })
            }
            _ if servers.is_active(self.of) || servers.get(self.of).restarts => None,
            _ => hindrance(at, self.of, servers, service, world),
        };
        match (why, &self.outcome) {
            (None, StoryOutcome::Open) => None,
            (None, _) => Some(StoryOutcome::Open),
            (Some(why), StoryOutcome::Stuck { why: known, .. }) if why == *known => None,
            (Some(why), _) => Some(StoryOutcome::Stuck { why, since: at }),
        }
    }

    /// Whether its master is marked FAIL and a replica can be elected, even if the master is back.
    pub(super) fn is_election_due(
        &self,
        at: Time,
        servers: &ServerStates,
        service: &Service,
        world: &World,
    ) -> bool {
        self.outcome == StoryOutcome::Open
            && servers.get(self.of).failed_by.is_some()
            && hindrance(at, self.of, servers, service, world).is_none()
    }
}

fn hindrance(
    at: Time,
    of: ContainerIx,
    servers: &ServerStates,
    service: &Service,
    world: &World,
) -> Option<Hindrance> {
    let replicas = servers.replicas(of);
    if replicas.is_empty() {
        return Some(Hindrance::NoReplica);
    }
    let masters = service.owners();
    let needed = masters.len() as u32 / 2 + 1;
    let left = masters.iter().filter(|&&master| servers.is_active(master)).count() as u32;
    if left < needed {
        return Some(Hindrance::FewMasters { needed, of: masters.len() as u32, left });
    }
    let (able, gone): (Vec<_>, Vec<_>) =
        replicas.into_iter().partition(|&ix| servers.is_active(ix));
    if able.is_empty() {
        return Some(Hindrance::ReplicasGone(gone));
    }
    let mut reasons = able.into_iter().map(|ix| unfit(at, ix, servers, world));
    // One eligible replica is enough.
    reasons.clone().all(|why| why.is_some()).then(|| reasons.next().flatten())?
}

/// Why a running replica is not eligible for promotion. `None` if it is.
fn unfit(at: Time, ix: ContainerIx, servers: &ServerStates, world: &World) -> Option<Hindrance> {
    let server = servers.get(ix);
    let config = config(world, ix)?;
    let (timeout, factor) =
        (config.cluster_node_timeout.0, u64::from(config.replica_validity_factor));
    let limit = config.oldest_data().0;
    let age = server.link_down_since.map_or(0, |since| at.micros_since(since) / 1000);
    if config.replica_no_failover {
        Some(Hindrance::Forbidden(ix))
    } else if factor == 0 {
        None
    } else if !server.is_synced {
        Some(Hindrance::NoCopyYet(ix))
    } else if server.too_old || limit.saturating_add(timeout) < age {
        Some(Hindrance::DataTooOld(ix))
    } else {
        None
    }
}
