//! Changes to a cluster's layout: a fix for the cases that stay down, or another number of replicas.
//!
//! A change is planned on paper, carried out with real commands on a copy, and captured as a new [`Cluster`].

mod add_host;
pub(super) mod apply;
mod plan;
pub(super) mod step;

pub(super) use add_host::can_add_host;
pub(crate) use step::Step;

use super::simulation::Simulation;
use super::{Cluster, Error};
use crate::hosts::{Host, free_name};
use serde::{Deserialize, Serialize};

/// A cluster after some steps.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Changed {
    pub(super) steps: Vec<Step>,
    pub(super) cluster: Cluster,
}

/// Steps after which fewer single failures take the cluster down; None if there are none.
pub(super) fn find(cluster: &Cluster, settled: &Simulation) -> Result<Option<Changed>, Error> {
    let steps = plan::plan(cluster, &settled.world);
    (!steps.is_empty()).then(|| change(cluster, settled, steps)).transpose()
}

/// The cluster with this many replicas for each master. New ones get hosts of their own where the network allows it.
pub(super) fn with_replicas(
    cluster: &Cluster,
    settled: &Simulation,
    count: usize,
) -> Result<Changed, Error> {
    let (mut steps, mut hosts) = (Vec::new(), cluster.hosts.clone());
    let has_network = can_add_host(cluster);
    for master in cluster.masters().map(|master| master.ix) {
        steps.extend(cluster.replicas(master).skip(count).map(|node| Step::Remove { node }));
        for _ in cluster.replicas(master).count()..count {
            let host = Host::new(free_name(&hosts), Vec::new());
            hosts.push(host.clone());
            steps.push(Step::Add { host: has_network.then_some(host), master });
        }
    }
    change(cluster, settled, steps)
}

fn change(cluster: &Cluster, settled: &Simulation, steps: Vec<Step>) -> Result<Changed, Error> {
    let mut copy = settled.clone();
    apply::apply(cluster, &steps, &mut copy)?;
    Ok(Changed { cluster: cluster.recapture(&copy.world)?, steps })
}
