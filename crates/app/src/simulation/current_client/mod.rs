//! The client in the centre of the ring: which one it is, where it runs, and what it gets for each slot.

pub(crate) mod cached_map;
pub(crate) mod streams;

use super::client_side;
use super::console::terminal::Foreground;
use super::requests::Requests;
use super::requests::index::is_typed;
use super::run::Run;
use super::run::formation::has_cluster;
use cached_map::ComparedRange;
use slotlab_client_tools::client::{CachedRange, ClientState, Library};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::node::Node;
use slotlab_engine::sim::availability::{NoReplyReason, SlotSpan, SlotStatus};
use slotlab_engine::sim::client::application::traffic::traffic_client;
use slotlab_engine::sim::key_census::Viewpoint;
use slotlab_engine::sim::{Place, SlotAvailability, World};
use streams::Stream;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Program {
    RedisCli,
    /// An application that writes through this library.
    Application(Library),
    /// The generator of traffic for the user's keys.
    Traffic,
}

/// Why the client gets other answers than one on the host with a current slot map.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Obstacle {
    Partition,
    /// Its map names a replaced master, which cannot reply `MOVED`.
    StaleMap,
}

#[derive(Debug)]
pub(crate) struct CurrentClient {
    pub(crate) program: Program,
    pub(crate) place: Place,
    /// Its cached slot map. redis-cli has none.
    pub(crate) map: Vec<CachedRange>,
    pub(crate) streams: Vec<Stream>,
    /// What it gets, if that differs from `World::availability`.
    pub(crate) own_view: Option<(Obstacle, Viewpoint)>,
}

impl CurrentClient {
    /// The client of the drawn request. Without one, it is an application, the traffic or the prompt, in this order.
    pub(crate) fn of(
        run: &Run,
        requests: &Requests,
        foreground: Option<Foreground>,
    ) -> CurrentClient {
        let (world, request) = (run.world(), requests.drawn(run));
        let prompt_place =
            || client_side::node_beside(run, foreground).map_or(Place::Host, Place::Container);
        let without_streams = |program, place, map| CurrentClient {
            program,
            place,
            map,
            streams: Vec::new(),
            own_view: None,
        };
        let application = |it: ClientState| {
            without_streams(Program::Application(it.config.preset().library), it.place, it.map)
        };
        let client = if let Some(request) = request {
            let state_then = requests
                .arrived_world(run)
                .application(request.client)
                .filter(|_| !is_typed(request));
            state_then.map_or_else(
                || {
                    without_streams(
                        Program::RedisCli,
                        run.places.get(&request.client).copied().unwrap_or_else(prompt_place),
                        Vec::new(),
                    )
                },
                application,
            )
        } else if let Some(state) = world.applications().next_back() {
            CurrentClient { streams: streams::of_application(world, &state), ..application(state) }
        } else if let Some((place, map)) = traffic_client(world) {
            CurrentClient {
                streams: streams::of_traffic(world),
                ..without_streams(Program::Traffic, place, map)
            }
        } else {
            without_streams(Program::RedisCli, prompt_place(), Vec::new())
        };
        CurrentClient { own_view: client.find_own_view(run), ..client }
    }

    pub(crate) fn viewpoint(&self) -> Option<&Viewpoint> {
        self.own_view.as_ref().map(|it| &it.1)
    }

    pub(crate) fn is_behind_partition(&self) -> bool {
        matches!(self.own_view, Some((Obstacle::Partition, _)))
    }

    /// What this client gets for each slot, and why. `None` unless a partition or a stale map is in its way.
    fn find_own_view(&self, run: &Run) -> Option<(Obstacle, Viewpoint)> {
        let world = run.world();
        let is_cut = |place, node| {
            world.slot_status_from(place, node) == SlotStatus::Silent(NoReplyReason::Partitioned)
        };
        let differs = |node| is_cut(self.place, node) != is_cut(Place::Host, node);
        let is_behind = matches!(self.place, Place::Container(ix)
            if client_side::is_cut_off(run, ix) || world.nodes().any(|it| differs(it.0)));
        let is_failing = |node| self.streams.iter().any(|it| it.node == node && it.is_failing());
        if !is_behind && !self.streams.iter().any(Stream::is_failing) || !has_cluster(run) {
            return None;
        }
        let (service, mut is_stale) = (world.availability(), false);
        let span = |range: ComparedRange<'_>| {
            let cached = range.cached.and_then(|it| it.node).filter(|_| range.is_stale());
            let silent_owner = cached
                .filter(|it| is_failing(*it) && !replies(world.slot_status_from(self.place, *it)));
            is_stale |= silent_owner.is_some();
            let host_span = *service.of(range.first);
            let owner = silent_owner.or_else(|| {
                reached_owner(world, self.place, SlotSpan { first: range.first, ..host_span })
            });
            let status =
                owner.map_or(host_span.status, |it| world.slot_status_from(self.place, it));
            SlotSpan { first: range.first, last: range.last, owner, status }
        };
        let spans = cached_map::compare(&self.map, &service).into_iter().map(span).collect();
        let obstacle =
            is_behind.then_some(Obstacle::Partition).or(is_stale.then_some(Obstacle::StaleMap))?;
        Some((
            obstacle,
            Viewpoint { place: self.place, service: SlotAvailability::new(spans, service.cut_off) },
        ))
    }
}

/// Whether the node sends any reply, now or after a pause of its writes.
pub(crate) fn replies(status: SlotStatus) -> bool {
    !matches!(status, SlotStatus::Silent(_)) || status == SlotStatus::HELD
}

/// The owner of these slots for a client at `place`. On its side of a partition, a replaced master may still claim them.
fn reached_owner(world: &World, place: Place, span: SlotSpan) -> Option<ContainerIx> {
    let is_reached = |ix: &ContainerIx| replies(world.slot_status_from(place, *ix));
    let claims =
        |(_, node): &(ContainerIx, &Node)| node.cluster().me().slots().contains(span.first);
    let former_owner = || world.nodes().filter(claims).map(|(ix, _)| ix).find(is_reached);
    span.owner.filter(is_reached).or_else(former_owner).or(span.owner)
}
