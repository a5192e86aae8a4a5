//! Runs the traffic generator: samples the keys that it requests, and counts which nodes serve the requests.
//!
//! A real application knows its keys. The generator is given the existing keys directly, so that it needs no `SCAN`.

use super::process::Process;
use crate::sim::World;
use crate::sim::client::ClientKind;
use crate::sim::entry::Trace;
use crate::sim::ids::ClientId;
use slotlab_client_tools::client::CachedRange;
use slotlab_client_tools::client::NodeAddress;
use slotlab_client_tools::client::machine::CallId;
use slotlab_client_tools::workload::keys::KeyProcess;
use slotlab_client_tools::workload::keys::traffic::{MAX_SAMPLED_KEYS, SampledKey};
use slotlab_common::model::action::Place;
use slotlab_common::model::key_workload::{Access, SetTraffic, Traffic};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_keyspace::{Keyspace, Value};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The number of recent requests that are counted.
pub const REQUEST_WINDOW: usize = 3000;

/// How long single requests are kept after they began.
pub const SAMPLE_PERIOD: Millis = Millis(1000);

/// One request of the traffic.
#[derive(Clone, Copy, Debug)]
pub struct SampledRequest {
    call: CallId,
    /// When the client chose its node.
    pub at: Time,
    /// The node that served it, or else the one that the slot map named.
    pub node: ContainerIx,
    /// When it ended, and whether it was served. `None` while the client waits.
    pub end: Option<(Time, bool)>,
}

/// Counts, by serving node, of the last [`REQUEST_WINDOW`] traffic requests.
#[derive(Clone, Debug, Default)]
pub struct RequestCounts {
    /// The node that served each request, oldest first. `None` for a request that failed.
    window: VecDeque<Option<ContainerIx>>,
    counts: BTreeMap<Option<ContainerIx>, u32>,
}

impl RequestCounts {
    /// The number of requests in the window, including failed ones.
    pub fn total(&self) -> u32 {
        self.window.len() as u32
    }

    /// The number of requests that `node` served. A redirection does not count.
    pub fn of(&self, node: ContainerIx) -> u32 {
        self.counts.get(&Some(node)).copied().unwrap_or(0)
    }

    /// The number of requests that got an error or no reply.
    pub fn failed(&self) -> u32 {
        self.counts.get(&None).copied().unwrap_or(0)
    }

    fn push(&mut self, node: Option<ContainerIx>) {
        if self.window.len() == REQUEST_WINDOW
            && let Some(oldest) = self.window.pop_front()
        {
            self.counts.entry(oldest).and_modify(|count| *count -= 1);
        }
        self.window.push_back(node);
        *self.counts.entry(node).or_default() += 1;
    }
}

#[derive(Clone, Debug)]
pub(in crate::sim) struct RunningTraffic {
    pub(super) client: ClientId,
    settings: Traffic,
    access: Access,
    counts: RequestCounts,
    /// The requests of the last [`SAMPLE_PERIOD`], oldest first.
    recent: VecDeque<SampledRequest>,
    /// The total number of keys on all running nodes when the last sample was taken.
    key_count: Option<usize>,
    samples: usize,
}

/// The settings of the traffic; `None` if it is off.
pub fn traffic(world: &World) -> Option<&Traffic> {
    world.clients.traffic.as_ref().map(|it| &it.settings)
}

/// The latest requests since the traffic was last set; `None` if it is off.
pub fn request_counts(world: &World) -> Option<&RequestCounts> {
    world.clients.traffic.as_ref().map(|it| &it.counts)
}

/// The traffic's requests of the last [`SAMPLE_PERIOD`], oldest first.
pub fn recent_requests(world: &World) -> impl Iterator<Item = &SampledRequest> {
    let all = world.clients.traffic.iter().flat_map(|it| &it.recent);
    all.filter(|it| world.now < it.at + SAMPLE_PERIOD)
}

/// Where the traffic's client runs, and its cached slot map; `None` if the traffic is off.
pub fn traffic_client(world: &World) -> Option<(Place, Vec<CachedRange>)> {
    let id = world.clients.traffic.as_ref()?.client;
    let client = world.clients.all.get(&id)?;
    let ClientKind::Application(application) = &client.kind else { return None };
    let Process::Keys(process) = &application.process else { return None };
    Some((client.place, process.cached_map(&|address| world.node_at(id, address))))
}

impl World {
    #[inline(never)]
    pub(in crate::sim) fn set_traffic(
        &mut self,
        at: Place,
        spec: &SetTraffic,
        trace: &mut Trace<'_>,
    ) -> Option<ClientId> {
        if let Some(old) = self.clients.traffic.take() {
            self.end_client(old.client, trace.log);
        }
        let (settings, access) = (spec.traffic.clone()?, spec.access.clone());
        let seeds = self.seed_addresses(at, &access.seeds);
        let process = KeyProcess::traffic(settings.clone(), &access, &seeds, self.seed);
        self.clients.traffic = Some(RunningTraffic {
            client: ClientId(self.clients.next_id()),
            settings,
            access,
            counts: RequestCounts::default(),
            recent: VecDeque::new(),
            key_count: None,
            samples: 0,
        });
        Some(self.add_application(at, Process::Keys(Box::new(process)), trace))
    }

    /// Adds a request to the sample, if `client` sends the traffic.
    pub(super) fn sample_request(&mut self, client: ClientId, call: CallId, address: &NodeAddress) {
        if self.clients.traffic.as_ref().is_none_or(|it| it.client != client) {
            return;
        }
        let at = self.now;
        let Some(node) = self.node_at(client, address) else { return };
        let Some(traffic) = &mut self.clients.traffic else { return };
        let recent = &mut traffic.recent;
        recent.drain(..recent.partition_point(|it| it.at + SAMPLE_PERIOD <= at));
        recent.push_back(SampledRequest { call, at, node, end: None });
    }

    /// Counts a request that `node` has served, or that has failed.
    pub(super) fn count_request(
        &mut self,
        client: ClientId,
        call: CallId,
        node: Option<ContainerIx>,
    ) {
        if let Some(traffic) = self.clients.traffic.as_mut().filter(|it| it.client == client) {
            traffic.counts.push(node);
            if let Some(request) = traffic.recent.iter_mut().rfind(|it| it.call == call) {
                (request.node, request.end) =
                    (node.unwrap_or(request.node), Some((self.now, node.is_some())));
            }
        }
    }

    /// Gives the traffic new keys once it has used its sample, or the number of keys has changed.
    pub(super) fn update_traffic_keys(&mut self, client: ClientId) {
        let Some(generator) = self.key_process_mut(client).and_then(|it| it.generator()) else {
            return;
        };
        if !generator.take_check() {
            return;
        }
        let is_used_up = generator.is_sample_used();
        let count = self.nodes().map(|(_, node)| node.keyspace().len()).sum();
        let Some(traffic) = &mut self.clients.traffic else { return };
        if traffic.key_count.replace(count) != Some(count) || is_used_up {
            traffic.samples += 1;
            let Some(traffic) = &self.clients.traffic else { return };
            let (hot_key, sample) = self.sample_keys(traffic);
            let Some(generator) = self.key_process_mut(client).and_then(|it| it.generator()) else {
                return;
            };
            generator.set_keys(hot_key, sample);
        }
    }

    /// Returns the hot key, and an evenly spaced sample of the other keys.
    fn sample_keys(&self, traffic: &RunningTraffic) -> (Option<SampledKey>, Vec<SampledKey>) {
        let datasets = self.master_datasets(&traffic.access);
        let is_string = |value: &Value| matches!(value, Value::Text(_));
        let hot_key = traffic.settings.hot_key.as_ref().map(|name| SampledKey {
            name: name.clone().into(),
            is_string: datasets.iter().filter_map(|it| it.get(name)).all(|it| is_string(&it.value)),
        });
        let count: usize = datasets.iter().map(|it| it.len()).sum();
        let step = count.div_ceil(MAX_SAMPLED_KEYS).max(1);
        let all = datasets.iter().flat_map(|it| it.entries());
        let sample = all
            .skip(traffic.samples % step)
            .step_by(step)
            .filter(|(name, _)| hot_key.as_ref().is_none_or(|hot| hot.name != **name))
            .map(|(name, it)| SampledKey { name: name.clone(), is_string: is_string(&it.value) })
            .collect();
        (hot_key, sample)
    }

    /// The data of the masters that a workload uses. One that is down counts with the keys that it had.
    pub(super) fn master_datasets(&self, access: &Access) -> Vec<&Keyspace> {
        let mut masters = BTreeSet::new();
        if access.is_cluster {
            let importing =
                self.nodes().filter(|(_, it)| it.cluster().all_importing().next().is_some());
            masters.extend(importing.map(|(ix, _)| ix));
            masters.extend(self.slot_owners().filter_map(|(.., owner)| owner));
        } else {
            masters.extend(access.seeds.first().copied());
        }
        masters.into_iter().filter_map(|ix| self.last_dataset(ix)).collect()
    }
}
