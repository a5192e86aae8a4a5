//! The lesson checks `survives_any_node`, `survives_any_host` and `survives_any_zone`, which run a short report.

use super::{Analysis, Case, Cluster, Report, Scope};
use crate::hosts::{self, Host};
use slotlab_engine::sim::World;
use slotlab_engine::sim::key_census::KeyCensus;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::{Arc, Mutex, PoisonError};

const SEEDS: Range<u64> = 0..3;
const MAX_CACHED: usize = 64;

/// A shared cache of the results of the `survives_any_*` checks, which are slow to compute.
pub type SurvivalCache = Arc<Cache>;

/// Cached results. A check is evaluated after every event, but the layout and the keys rarely change.
#[derive(Debug, Default)]
pub struct Cache {
    /// Verdicts by cluster signature and scope.
    verdicts: Mutex<BTreeMap<(u64, Scope), Verdict>>,
    census: Mutex<Arc<KeyCensus>>,
}

/// An error has the nodes, hosts or zones whose loss is fatal. It has none if the report could not run.
type Verdict = Result<(), Vec<String>>;

struct Context {
    /// `None` if the hosts are derived from the world's spec.
    hosts: Option<Vec<Host>>,
    cache: SurvivalCache,
}

/// Gives the checks on this world their hosts and a cache.
pub fn attach(world: &mut World, hosts: Option<Vec<Host>>, cache: SurvivalCache) {
    world.annotate(Arc::new(Context { hosts, cache }));
}

/// The counts of keys, updated from those that the last check saw.
pub(crate) fn census_of(world: &World) -> Arc<KeyCensus> {
    let cache = world.annotation::<Context>().map(|it| it.cache.clone()).unwrap_or_default();
    let mut census = cache.census.lock().unwrap_or_else(PoisonError::into_inner);
    Arc::make_mut(&mut census).update(world);
    census.clone()
}

/// The attached hosts, or else the hosts derived from the world's spec.
pub fn hosts_of(world: &World) -> Vec<Host> {
    let attached = world.annotation::<Context>().and_then(|it| it.hosts.clone());
    attached.unwrap_or_else(|| hosts::group(world.spec(), None, &|_| None))
}

/// Whether the cluster is up, its replicas are in sync, and it recovers from the loss of each node, host or zone.
/// An error for zones if there are none.
#[inline(never)] // Keeps the report out of the page's first download.
pub(crate) fn survives(world: &World, scope: Scope) -> Verdict {
    let context = world.annotation::<Context>();
    let hosts = hosts_of(world);
    let Some(cluster) = Cluster::capture(world, &hosts)
        .ok()
        .filter(|it| !world.is_syncing() && it.check_timeout().is_ok())
    else {
        return Err(Vec::new());
    };
    let cache = context.map(|it| it.cache.clone()).unwrap_or_default();
    let mut cache = cache.verdicts.lock().unwrap_or_else(PoisonError::into_inner);
    if MAX_CACHED <= cache.len() {
        cache.clear();
    }
    let verdict = cache.entry((cluster.signature(), scope)).or_insert_with(|| {
        let mut cases = Case::losses(&cluster);
        cases.retain(|case| case.scope == scope);
        let mut report =
            Report::of_cases(Cluster { is_layout_only: true, ..cluster }, SEEDS, cases);
        report.run();
        let fatal = report.cases.iter().zip(&report.tallies).filter(|(_, it)| it.is_fatal());
        let targets: BTreeSet<_> = fatal.map(|(case, _)| case.target.clone()).collect();
        if report.passes() { Ok(()) } else { Err(targets.into_iter().collect()) }
    });
    verdict.clone()
}
