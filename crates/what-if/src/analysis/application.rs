//! Simulated applications that write through the chosen client library, and the measurement of their downtime after a
//! fault.

use super::Cluster;
use super::cluster::Member;
use crate::analysis::logins::logins;
use serde::{Deserialize, Serialize};
use slotlab_client_tools::client::{ClientConfig, WaitReason};
use slotlab_common::model::application::{ApplicationSpec, WorkloadKind};
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_engine::sim::{Action, ClientId, Place, World};

/// An application that cannot write for this long has not recovered.
pub(crate) const RECOVERY_LIMIT: Millis = Millis::from_s(120);
/// The minimum time from an application's start to the fault, and the random time added to it, as in the measurements
/// of the real libraries.
pub(super) const MAP_AGE: Millis = Millis::from_s(3);
const MAP_AGE_SPREAD: Millis = Millis(500);
/// The RNG stream from which the added time is drawn.
const MAP_AGE_STREAM: u64 = 102;

/// Why an application has not recovered.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum ClientCause {
    /// The cluster stays down, or is down for longer than [`RECOVERY_LIMIT`].
    ClusterDown,
    /// One call has waited for its reply throughout the outage.
    NoTimeout,
    /// One call has been queued for a disconnected node throughout the outage.
    Queued,
    /// One call has waited for a connection or for the slot map throughout the outage.
    Connecting,
    /// Its slot map names a node that is no longer the master.
    StaleMap,
    /// Its calls fail although its map is right.
    Errors,
    /// It recovered after [`RECOVERY_LIMIT`].
    TooLate,
    /// It was stopped with its container, or its calls are no longer in the history.
    Unknown,
}

impl ClientCause {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            ClientCause::ClusterDown => "cluster-down",
            ClientCause::NoTimeout => "no-timeout",
            ClientCause::Queued => "queued",
            ClientCause::Connecting => "connecting",
            ClientCause::StaleMap => "stale-map",
            ClientCause::Errors => "errors",
            ClientCause::TooLate => "too-late",
            ClientCause::Unknown => "unknown",
        }
    }
}

/// The result of one run for its applications.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ClientOutcome {
    pub downtime: Result<Millis, ClientCause>,
    /// The last error that a caller got, in the library's words.
    pub(crate) error: Option<String>,
    /// The number of writes that were applied more than once. Like `failed_but_applied`, it is `None` if the history is
    /// incomplete.
    pub(crate) duplicated: Option<u32>,
    pub(crate) failed_but_applied: Option<u32>,
}

/// How long applications write before the fault. A fixed time would hit the same point of their timers in every run.
pub(super) fn lead_in(seed: Seed) -> Millis {
    Millis(MAP_AGE.0 + Rng::new(seed, MAP_AGE_STREAM).below(MAP_AGE_SPREAD.0))
}

/// The pause after each call.
pub(super) fn interval(cluster: &Cluster) -> Millis {
    Millis((1000 + cluster.write_rate / 2) / cluster.write_rate)
}

/// The action that starts an application, which pushes to a list of its own on this master.
pub(super) fn start(
    cluster: &Cluster,
    client: &ClientConfig,
    master: &Member,
    at: Place,
) -> Action {
    let seeds = cluster.masters().map(|it| it.ix).collect();
    let number = 1 + u8::from(at == Place::Container(master.ix));
    let tag = master.hash_tag.as_deref().unwrap_or_default();
    let mut spec = ApplicationSpec::new(client.clone(), seeds);
    spec.workload = WorkloadKind::Push(format!("app{number}:{{{tag}}}"));
    (spec.interval, spec.wait) = (interval(cluster), cluster.wait_replicas);
    spec.credentials =
        cluster.config(master.ix).into_iter().flat_map(logins).next().unwrap_or_default();
    spec.start(at)
}

/// The calls of all applications.
pub(super) fn calls(world: &World) -> impl DoubleEndedIterator<Item = &Operation> {
    let all = world.history().operations();
    all.filter(|it| it.kind == ClientKind::Application && !it.is_auxiliary)
}

/// The applications whose downtime counts. One that is cut off with its master cannot recover, and is left out.
#[derive(Clone, Debug)]
pub(super) struct Applications {
    ids: Vec<ClientId>,
    includes_all: bool,
    since: Time,
}

impl Applications {
    /// The applications that run at `place`. Their downtime is measured from now on.
    pub(super) fn at(world: &World, place: Place) -> Applications {
        let (at_place, others): (Vec<_>, Vec<_>) =
            world.applications().partition(|it| it.place == place);
        let ids = at_place.iter().map(|it| it.id).collect();
        Applications { ids, includes_all: others.is_empty(), since: world.now() }
    }

    /// The applications' downtime, or `None` while it is still undecided. The cluster serves every slot from `settled`
    /// on.
    pub(super) fn downtime(
        &self,
        world: &World,
        settled: Time,
    ) -> Option<Result<Millis, ClientCause>> {
        let last_success = |id: &ClientId| {
            let call =
                calls(world).rfind(|it| it.client == *id && it.outcome == Outcome::Acknowledged);
            (call.and_then(|it| it.ended_at).unwrap_or(self.since).max(self.since), *id)
        };
        match self.ids.iter().map(last_success).min() {
            None => Some(Err(ClientCause::Unknown)),
            Some((at, id)) if RECOVERY_LIMIT <= world.now().since(at) => {
                Some(Err(cause(world, id)))
            }
            Some((at, _)) if at <= settled => None,
            // Calls that keep failing now and then must not keep the run going.
            Some(_) => self.total(world).or_else(|| {
                (RECOVERY_LIMIT <= world.now().since(settled)).then_some(Err(ClientCause::Errors))
            }),
        }
    }

    /// The longest total downtime of the applications, or `None` while an outage lasts.
    fn total(&self, world: &World) -> Option<Result<Millis, ClientCause>> {
        let clients = if self.includes_all {
            vec![None]
        } else {
            self.ids.iter().copied().map(Some).collect()
        };
        let mut longest = Millis(0);
        for client in clients {
            for outage in world.application_outages(client, self.since, None) {
                if RECOVERY_LIMIT < outage.to?.since(outage.from) {
                    return Some(Err(ClientCause::TooLate));
                }
            }
            match world.application_downtime(client, self.since, None) {
                Some(downtime) => longest = longest.max(downtime),
                None => return Some(Err(ClientCause::Unknown)),
            }
        }
        Some(Ok(longest))
    }

    pub(super) fn outcome(
        &self,
        world: &World,
        downtime: Result<Millis, ClientCause>,
    ) -> ClientOutcome {
        let count = |predicate: fn(&Operation) -> bool| {
            (world.history().dropped() == 0)
                .then(|| calls(world).filter(|it| predicate(it)).count() as u32)
        };
        let mut own_calls = calls(world).rev().filter(|it| self.ids.contains(&it.client));
        ClientOutcome {
            downtime,
            error: own_calls.find_map(Operation::caller_error).map(String::from),
            duplicated: count(Operation::is_duplicated),
            failed_but_applied: count(Operation::is_failed_but_applied),
        }
    }
}

/// Why an application still cannot write to a cluster that is up.
fn cause(world: &World, id: ClientId) -> ClientCause {
    let slot = calls(world).rfind(|it| it.client == id).and_then(Operation::slot);
    let Some((state, slot)) = world.application(id).zip(slot) else { return ClientCause::Unknown };
    // Other calls may have failed before the one that hangs.
    let hanging_call = state
        .waiting
        .as_ref()
        .filter(|it| RECOVERY_LIMIT.0 * 3 / 4 < world.now().since(it.since).0);
    let is_stale =
        state.range_of(slot).and_then(|it| it.node) != world.availability().of(slot).owner;
    match hanging_call.map(|call| call.reason) {
        Some(WaitReason::Reply) => ClientCause::NoTimeout,
        Some(WaitReason::Queued) => ClientCause::Queued,
        Some(WaitReason::Connecting | WaitReason::Refresh) => ClientCause::Connecting,
        _ if is_stale && state.has_slot_map => ClientCause::StaleMap,
        _ => ClientCause::Errors,
    }
}
