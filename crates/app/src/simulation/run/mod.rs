//! `Run`: one simulation of a lab, with its branching timeline and the data that the page derives from it.
//!
//! The cursor is the moment of the timeline that is shown. The horizon is the latest moment simulated in a branch.

pub(crate) mod action_impact;
pub mod bootstrap;
pub(crate) mod branch_state;
pub(crate) mod branch_switch;
pub(crate) mod changes;
mod design;
mod diagnosis;
mod duplicate;
pub mod forecast;
pub(crate) mod formation;
pub mod host_access;
pub(crate) mod hosts;
pub(crate) mod incident;
pub(crate) mod keys;
pub mod log_importance;
pub mod log_index;
pub(crate) mod log_limit;
mod names;
pub(crate) mod operations;
pub(crate) mod pending_branches;
pub mod placement;
pub(crate) mod removed;
pub mod replay;
pub(crate) mod seed;
pub mod story_steps;
pub mod view;

use branch_state::{BranchData, ClientPlaces};
use forecast::FutureRole;
use log_importance::{Importance, importance};
use log_index::Index;
use pending_branches::PendingBranches;
use placement::ServerPlacement;
use slotlab_client_tools::compose::hosts::DeclaredHost;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Millis, NodeId, Seed, Time};
use slotlab_engine::sim::{
    Action, ActionResult, ClientId, Entry, PacketInfo, Place, Refusal, World,
};
use slotlab_engine::story::Stories;
use slotlab_engine::timeline::{BranchId, BranchView, Timeline};
use slotlab_ui_protocol::view::packets::IMPORTANT_FADE_OUT_US;
use slotlab_what_if::analysis::survival::SurvivalCache;
use slotlab_what_if::server_names;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::SocketAddrV4;
use story_steps::NarrationStep;

/// A simulation of a lab: its timeline, the names of its servers, and the derived state of each branch.
#[derive(Debug)]
pub struct Run {
    /// The interval at which the world is sampled while simulating beyond the horizon.
    sample_interval: Millis,
    /// Whether joins and slot migrations get chapters.
    pub(crate) has_operations: bool,
    pub(crate) timeline: Timeline,
    start: Time,
    /// The spec that the run was built from. Servers can be added later.
    initial_spec: Spec,
    /// The time at which the displayed clock shows 0.
    zero: Time,
    warnings: Vec<String>,
    /// The servers that exist at the cursor. A server added to a running lab may be missing from another branch.
    servers: Vec<ContainerIx>,
    names: Vec<String>,
    /// Whether removed servers are hidden. A lesson shows them.
    hides_removed: bool,
    removed: removed::Removed,
    /// The number of containers in the original spec. Containers with a higher index were added later.
    initial_container_count: usize,
    /// The branch, container count and spec revision for which `servers` and `names` were last computed.
    servers_cache_key: (BranchId, usize, u64),
    /// The ids that servers had when they were last seen running.
    pub(crate) ids: BTreeMap<ContainerIx, NodeId>,
    pub(crate) places: ClientPlaces,
    /// The address that each external client connected to.
    dialed: BTreeMap<ClientId, SocketAddrV4>,
    /// The derived state of each branch, indexed by branch ID.
    pub(crate) all_branch_data: Vec<BranchData>,
    /// Recently arrived packets, each with the wall-clock time of its arrival in microseconds.
    arrived_packets: VecDeque<(u64, PacketInfo)>,
    /// The simulated time up to which packets have been copied into `arrived_packets`.
    seen_until: Time,
    /// Undone branches. They are kept for redo but not listed.
    pub(crate) undone_branches: BTreeSet<BranchId>,
    /// For each branch, where the cursor was when the user switched away from it.
    last_cursors: BTreeMap<BranchId, Time>,
    /// The number shown for each branch, from 1, indexed by branch ID.
    pub(crate) branch_numbers: Vec<usize>,
    /// The number of user actions in this run.
    pub(crate) user_action_count: usize,
    /// The unique ID of this run; 0 until the run is shown on the page.
    pub(crate) instance_id: u64,
    /// Saved branches that have not been replayed yet.
    pub(crate) pending_branches: PendingBranches,
    /// The `hosts` of its `lab.json`.
    declared_hosts: Option<Vec<DeclaredHost>>,
    /// The results of the lesson checks that run a report.
    pub(crate) survival: SurvivalCache,
    census: keys::CensusCache,
    diagnosis: diagnosis::DiagnosisCache,
}
/// The maximum number of arrived packets that are kept so that the page can fade them out.
const MAX_ARRIVED_PACKETS: usize = 512;
/// The sampling interval. A container does not restart faster than this, so each of its jobs is sampled.
const SAMPLE_INTERVAL: Millis = Millis(100);

impl Run {
    /// Creates a run of `spec` at its first moment. `warnings` are the messages that Compose prints before it starts.
    pub fn new(spec: &Spec, seed: Seed, warnings: Vec<String>) -> Run {
        let origin = World::new(spec, seed);
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let roles = forecast::future_roles(&origin, &servers);
        Run::with_roles(origin, roles, warnings)
    }
    /// Creates a run that starts at `origin`. `roles` gives the role of each server once the cluster has formed.
    pub(crate) fn with_roles(
        mut origin: World,
        roles: Vec<FutureRole>,
        warnings: Vec<String>,
    ) -> Run {
        origin.watch_packets(true);
        Run {
            sample_interval: SAMPLE_INTERVAL,
            has_operations: true,
            ..Run::headless(origin, roles, warnings)
        }
    }
    /// Creates a run that is not displayed: it records no packets and samples the world only once per simulated hour.
    pub(crate) fn headless(origin: World, roles: Vec<FutureRole>, warnings: Vec<String>) -> Run {
        let spec = origin.spec().clone();
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        // Servers that start out failed already have IDs, which the other nodes refer to.
        let ids = servers.iter().filter_map(|&ix| Some((ix, origin.node_id(ix)?))).gather();
        Run {
            sample_interval: Millis::from_s(3600),
            has_operations: false,
            start: origin.now(),
            zero: origin.now(),
            names: server_names::of(&spec, &servers),
            initial_container_count: spec.containers.len(),
            servers_cache_key: (BranchId(0), spec.containers.len(), 0),
            timeline: Timeline::new(origin),
            initial_spec: spec.clone(),
            warnings,
            servers,
            hides_removed: false,
            removed: removed::Removed::default(),
            ids,
            places: ClientPlaces::new(),
            dialed: BTreeMap::new(),
            all_branch_data: vec![BranchData::new(&spec, ServerPlacement::new(roles))],
            arrived_packets: VecDeque::new(),
            seen_until: Time::default(),
            undone_branches: BTreeSet::new(),
            last_cursors: BTreeMap::new(),
            branch_numbers: vec![1],
            user_action_count: 0,
            instance_id: 0,
            pending_branches: PendingBranches::default(),
            declared_hosts: None,
            survival: SurvivalCache::default(),
            census: keys::CensusCache::default(),
            diagnosis: diagnosis::DiagnosisCache::default(),
        }
    }
    /// The world at the cursor.
    pub fn world(&self) -> &World {
        self.timeline.world()
    }
    /// The timeline, with all its branches.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }
    /// The branches in order of creation, without those that were undone.
    pub fn branch_views(&self) -> impl Iterator<Item = BranchView> {
        self.timeline.branch_views().filter(|branch| !self.undone_branches.contains(&branch.id))
    }
    /// The number of a branch, from 1.
    pub(crate) fn number_of(&self, branch: BranchId) -> usize {
        self.branch_numbers.get(branch.0).copied().unwrap_or_default()
    }
    /// The log entries up to the cursor.
    pub fn log(&self) -> &[Entry] {
        self.timeline.log()
    }
    /// The time at which the run began.
    pub fn start(&self) -> Time {
        self.start
    }
    /// The moment at which the displayed clock shows 0: the start of the run, or the moment its cluster had formed.
    /// Earlier moments are shown as negative times.
    pub fn zero(&self) -> Time {
        self.zero
    }
    pub(crate) fn set_clock_zero(&mut self, zero: Time) {
        self.zero = zero;
    }
    /// The number of user actions in this run.
    pub(crate) fn user_actions(&self) -> usize {
        self.user_action_count
    }
    /// The unique ID of this run. A `RunMark` is valid only in the run with the same ID.
    pub(crate) fn instance_id(&self) -> u64 {
        self.instance_id
    }
    /// Assigns the run's unique ID, unless it has one.
    pub(crate) fn assign_instance_id(&mut self, new_id: impl FnOnce() -> u64) {
        if self.instance_id == 0 {
            self.instance_id = new_id();
        }
    }
    /// The spec that the run was built from.
    pub fn initial_spec(&self) -> &Spec {
        &self.initial_spec
    }
    /// The warnings that Compose printed before the run began.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }
    /// Its servers, in the order of the file.
    pub fn servers(&self) -> &[ContainerIx] {
        &self.servers
    }
    /// Whether this server was added to the running lab, rather than declared in its files.
    pub(crate) fn is_added(&self, ix: ContainerIx) -> bool {
        self.initial_container_count <= usize::from(ix.0)
    }
    /// The layout position and shard of each server.
    pub fn placement(&self) -> &ServerPlacement {
        &self.branch_data().placement
    }
    /// The name of the server at this index of `servers`.
    pub fn name(&self, index: usize) -> &str {
        &self.names[index]
    }
    /// The index of this branch's log, which locates the entries that the page shows.
    pub fn index(&self) -> &Index {
        &self.branch_data().index
    }
    /// The log index of the given branch.
    pub fn index_of(&self, branch: BranchId) -> Option<&Index> {
        self.all_branch_data.get(branch.0).map(|data| &data.index)
    }
    /// The stories of this branch, up to its horizon. A story describes one server failure and its consequences.
    pub fn stories(&self) -> &Stories {
        &self.branch_data().stories
    }
    /// The stories of another branch.
    pub(crate) fn stories_of(&self, branch: BranchId) -> Option<&Stories> {
        self.all_branch_data.get(branch.0).map(|data| &data.stories)
    }
    /// The narration steps of this branch's stories and operations, up to its horizon.
    pub fn all_narration_steps(&self) -> &[NarrationStep] {
        &self.branch_data().narration_steps
    }
    /// The narration steps up to the cursor.
    pub fn narration_steps(&self) -> &[NarrationStep] {
        let steps = self.all_narration_steps();
        &steps[..steps.partition_point(|step| step.at <= self.world().now())]
    }
    /// The address that an external client connected to.
    pub fn dialed(&self, client: ClientId) -> Option<SocketAddrV4> {
        self.dialed.get(&client).copied()
    }
    /// The id that a server had when it was last seen running.
    pub fn last_id(&self, ix: ContainerIx) -> Option<NodeId> {
        self.ids.get(&ix).copied()
    }
    /// The name of the node with this id.
    pub(crate) fn node_name(&self, id: NodeId) -> String {
        match self.ids.iter().find(|&(_, &known)| known == id) {
            Some((&ix, _)) => self.name_of(ix),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The first running server that considers itself a replica of the server in this container.
    pub fn replica_of(&self, ix: ContainerIx) -> Option<ContainerIx> {
        let master = self.world().node(ix)?.cluster().myself();
        self.servers.iter().copied().find(|&server| {
            self.world().node(server).is_some_and(|node| {
                let cluster = node.cluster();
                cluster.me().master().is_some_and(|peer| cluster.peer(peer).id() == master)
            })
        })
    }
    /// Recently arrived packets, each with the wall-clock time of its arrival in microseconds.
    pub fn arrived_packets(&self) -> impl DoubleEndedIterator<Item = &(u64, PacketInfo)> {
        self.arrived_packets.iter()
    }

    pub(crate) fn branch_data(&self) -> &BranchData {
        &self.all_branch_data[self.timeline.current_branch().0]
    }
    pub(crate) fn branch_data_mut(&mut self) -> &mut BranchData {
        &mut self.all_branch_data[self.timeline.current_branch().0]
    }

    /// Applies an action at the cursor and updates the derived state.
    pub(crate) fn act(&mut self, action: Action) -> Result<ActionResult, Refusal> {
        let result = self.apply_and_record(action)?;
        self.refresh_derived_state();
        Ok(result)
    }
    /// Simulates towards `to`, deducting handled events from the budget `events`. Returns true on reaching `to`.
    pub(crate) fn advance_towards(&mut self, to: Time, events: &mut u64) -> bool {
        while self.timeline.horizon() + self.sample_interval < to {
            let next = self.timeline.horizon() + self.sample_interval;
            if !self.timeline.advance_towards(next, events) {
                return false;
            }
            self.refresh_derived_state();
        }
        self.timeline.advance_towards(to, events)
    }
    /// Replays a recorded action at the cursor.
    pub(crate) fn replay_action(&mut self, action: &Action) -> Result<(), Refusal> {
        // A server that this action removes keeps the colour of its last shard.
        let server_placement =
            &mut self.all_branch_data[self.timeline.current_branch().0].placement;
        if server_placement.are_settled() {
            server_placement.update(self.timeline.world(), &self.servers);
        }
        self.read_operations();
        let result = self.apply_and_record(action.clone())?;
        // A program that starts now may have ended by the next sample.
        self.read_operations();
        let place = action.container().map_or(Place::Host, Place::Container);
        self.places.extend(result.client.map(|client| (client, place)));
        if let (Action::Dial { to }, Some(client)) = (action, result.client) {
            self.dialed.insert(client, *to);
        }
        Ok(())
    }
    /// Finishes a replay: discards its packets and updates the derived state.
    pub(crate) fn finish_replay(&mut self) {
        self.seen_until = self.world().now();
        self.arrived_packets.clear();
        self.refresh_derived_state();
    }
    /// Applies an action and records its effect on the terminals. If it starts a branch, creates its `BranchData`.
    fn apply_and_record(&mut self, action: Action) -> Result<ActionResult, Refusal> {
        let from = self.timeline.current_branch();
        let change = self.foreground_change(&action);
        let baseline = action_impact::changes(&action).then(|| changes::Baseline::of(self.world()));
        let result = self.timeline.act(action)?;
        self.user_action_count += 1;
        if self.timeline.current_branch() != from {
            let server_placement = self.all_branch_data[from.0].placement.fork(self.world().now());
            let data = self.all_branch_data[from.0].fork(
                &self.initial_spec,
                server_placement,
                result.entry,
            );
            self.all_branch_data.push(data);
            self.branch_numbers.push(self.next_number());
        }
        let index = self.timeline.applied_actions().len() - 1;
        self.branch_data_mut().record_action(index, result.client, baseline);
        self.record_foreground_change(change, result);
        Ok(result)
    }
    /// Switches to another branch, at its last cursor position or else its horizon. Returns false if that is not
    /// possible.
    pub(crate) fn switch(&mut self, to: BranchId) -> bool {
        let (from, now) = (self.timeline.current_branch(), self.world().now());
        let has_switched = self.timeline.switch(to);
        if has_switched {
            self.last_cursors.insert(from, now);
            let last_cursor = self.last_cursors.get(&to).copied();
            self.seek(last_cursor.unwrap_or(self.timeline.horizon()));
        }
        has_switched
    }
    /// Moves the cursor, and discards the recently arrived packets, which belong to another moment.
    pub(crate) fn seek(&mut self, to: Time) {
        while self.step_beyond_horizon(to) {}
        self.timeline.seek(to.max(self.start));
        self.arrived_packets.clear();
        self.seen_until = self.world().now();
        self.refresh_derived_state();
    }
    /// Simulates one sampling interval beyond the horizon if `to` lies beyond that. Returns whether it did.
    pub(crate) fn step_beyond_horizon(&mut self, to: Time) -> bool {
        let next = self.timeline.horizon() + self.sample_interval;
        if next < to {
            self.timeline.seek(next);
            self.refresh_derived_state();
        }
        next < to
    }
    /// Advances to `to`, and stamps the packets that arrive with the wall-clock time `wall_us`.
    pub(crate) fn advance(&mut self, to: Time, wall_us: u64) {
        self.timeline.seek(to);
        self.remember_arrived(wall_us);
    }
    /// Advances to `to`, but stops at the next narration step or after `events` events.
    pub(crate) fn advance_to_step(&mut self, to: Time, wall_us: u64, events: u64) {
        let step_count = self.narration_steps().len();
        let stop = self.world().events_handled() + events;
        while self.world().now() < to && self.world().events_handled() < stop {
            let next = self.world().next_event_time().map_or(to, |at| at.min(to));
            let lengths_before = self.history_lengths();
            self.timeline.seek(next);
            if lengths_before != self.history_lengths() {
                self.refresh_derived_state();
            }
            if step_count < self.narration_steps().len() {
                break;
            }
        }
        self.remember_arrived(wall_us);
    }
    /// Advances to the next log entry of at least `min_importance`.
    pub(crate) fn next_event(&mut self, wall_us: u64, min_importance: Importance) {
        self.timeline.next_event(|entry| min_importance <= importance(entry));
        self.remember_arrived(wall_us);
    }
    /// Goes back to the previous log entry of at least `min_importance`, or to the start if there is none.
    pub(crate) fn previous_event(&mut self, min_importance: Importance) {
        if !self.timeline.previous_event(|entry| min_importance <= importance(entry)) {
            self.timeline.seek(self.start);
        }
        self.arrived_packets.clear();
        self.seen_until = self.world().now();
        self.refresh_derived_state();
    }
    fn remember_arrived(&mut self, wall_us: u64) {
        let new_packets: Vec<PacketInfo> = {
            let world = self.timeline.world();
            let since = self.seen_until;
            world
                .recent_packets()
                .rev()
                .take_while(|packet| since < packet.ended_at())
                .cloned()
                .collect()
        };
        self.arrived_packets.extend(new_packets.into_iter().rev().map(|packet| (wall_us, packet)));
        while self.arrived_packets.len() > MAX_ARRIVED_PACKETS {
            self.arrived_packets.pop_front();
        }
        self.seen_until = self.world().now();
        self.refresh_derived_state();
    }
    /// Forgets packets that arrived too long ago to be shown.
    pub(crate) fn expire_arrived_packets(&mut self, wall_us: u64) {
        self.arrived_packets.retain(|(at, _)| wall_us < at + IMPORTANT_FADE_OUT_US);
    }
    /// Refreshes `servers` and `names` if the branch, the container count or the spec revision has changed.
    fn look_up_servers(&mut self) {
        let spec = self.timeline.world().spec();
        let cache_key = (
            self.timeline.current_branch(),
            spec.containers.len(),
            self.timeline.world().spec_revision(),
        );
        if self.servers_cache_key == cache_key {
            return;
        }
        self.servers = spec.servers().map(|(ix, _)| ix).collect();
        self.names = server_names::current(self.initial_spec(), spec, &self.servers);
        self.servers_cache_key = cache_key;
    }
    /// The lengths of this branch's log and availability history, used to detect new entries.
    fn history_lengths(&self) -> (usize, usize) {
        let samples = self.timeline.availability_of(self.timeline.current_branch());
        (self.timeline.whole_log().len(), samples.len())
    }
    /// Samples the world at the cursor and updates the derived state of its branch.
    pub(crate) fn refresh_derived_state(&mut self) {
        self.look_up_servers();
        for &ix in &self.servers {
            if let Some(node) = self.timeline.world().node(ix) {
                self.ids.insert(ix, node.cluster().myself());
            }
        }
        for client in self.timeline.world().clients() {
            self.places.insert(client.id, client.place);
        }
        for ix in self.timeline.world().container_ixs() {
            if let Some(job) = self.timeline.world().job_of(ix) {
                self.places.insert(job, Place::Container(ix));
            }
        }
        let branch = self.timeline.current_branch().0;
        self.all_branch_data[branch].placement.update(self.timeline.world(), &self.servers);
        self.read_operations();
        self.all_branch_data[branch].index_new_entries(&self.timeline, &self.places);
        self.find_removed();
    }
}
