//! A run of a lab: its history, and what is known of it for as long as it lasts.

pub(crate) mod action_impact;
pub mod bootstrap;
pub(crate) mod branch_state;
pub(crate) mod branch_switch;
mod design;
mod diagnosis;
mod duplicate;
pub(crate) mod forecast;
pub mod host_access;
pub(crate) mod hosts;
pub(crate) mod incident;
pub(crate) mod keys;
pub mod log_importance;
pub mod log_index;
pub(crate) mod log_limit;
pub(crate) mod operations;
pub(crate) mod pending_branches;
pub mod placement;
pub(crate) mod removed;
pub mod replay;
pub mod story_steps;
pub(crate) mod view;

pub use slotlab_protocol::view::packets::{GHOST_US, LOUD_GHOST_US};

use crate::compose::hosts::DeclaredHost;
use crate::internal::action::SimAction;
use crate::server_names;
use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, ClientId, Done, Entry, PacketNote, Place, Refusal, World};
use crate::story::Stories;
use crate::timeline::{BranchId, BranchView, Timeline};
use crate::what_if::survival::SurvivalCache;
use crate::words::order::Gather;
use crate::words::{Millis, NodeId, Seed, Time};
use branch_state::{Book, ClientPlaces};
use forecast::FutureRole;
use log_importance::{Weight, weight};
use log_index::Index;
use pending_branches::PendingBranches;
use placement::Seats;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::net::SocketAddrV4;
use story_steps::Beat;

/// A run.
#[derive(Debug)]
pub struct Run {
    /// How often it is looked at on the way to a moment that nobody has seen.
    look_every: Millis,
    /// Whether joins and slot migrations get chapters.
    pub(crate) has_operations: bool,
    pub(crate) timeline: Timeline,
    start: Time,
    /// What it was built from; servers can be added later.
    built: Spec,
    /// What the clock counts from.
    zero: Time,
    warnings: Vec<String>,
    /// Those that exist at the cursor: one can be added to a running lab, and another branch has it not.
    servers: Vec<ContainerIx>,
    names: Vec<String>,
    /// Whether removed servers are hidden. A lesson shows them.
    hides_removed: bool,
    removed: removed::Removed,
    /// How many containers the file names: who comes later was added.
    given: usize,
    /// In which branch, and with how many containers and which revision of the spec, the servers were last looked up.
    looked_up: (BranchId, usize, u64),
    /// The ids that servers had when they were last seen running.
    pub(crate) ids: BTreeMap<ContainerIx, NodeId>,
    pub(crate) places: ClientPlaces,
    /// Where programs outside connected to.
    dialed: BTreeMap<ClientId, SocketAddrV4>,
    /// One for each branch.
    pub(crate) books: Vec<Book>,
    /// Packets that arrived a moment ago, and when that was on the wall.
    arrived: VecDeque<(u64, PacketNote)>,
    /// The last packet that was taken from the world.
    seen_until: Time,
    /// Branches that were undone: they are there for redo, and no run that somebody wanted.
    pub(crate) aside: BTreeSet<BranchId>,
    /// Where somebody was in a branch when they went to another one.
    left: BTreeMap<BranchId, Time>,
    /// What each branch is called, from 1: a run keeps its number for life.
    pub(crate) numbers: Vec<usize>,
    /// How many actions a person did in it.
    pub(crate) done: usize,
    /// Its number, which no other run has; 0 until it is on the page.
    pub(crate) life: u64,
    /// Branches that were kept and are not there yet.
    pub(crate) owed: PendingBranches,
    /// The `hosts` of its `lab.json`.
    declared_hosts: Option<Vec<DeclaredHost>>,
    /// The results of the lesson checks that run a report.
    pub(crate) survival: SurvivalCache,
    census: keys::CensusCache,
    diagnosis: diagnosis::DiagnosisCache,
}
const MAX_GHOSTS: usize = 512;
/// A container is not started again sooner: in between, its job can be seen.
const LOOK_EVERY: Millis = Millis(100);

impl Run {
    /// A run of `spec` from its first moment; `warnings` is what compose says before it.
    pub fn new(spec: &Spec, seed: Seed, warnings: Vec<String>) -> Run {
        let origin = World::new(spec, seed);
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let parts = forecast::parts(&origin, &servers);
        Run::with_parts(origin, parts, warnings)
    }
    /// A run from `origin` on, whose servers will be `parts` of a cluster.
    pub(crate) fn with_parts(
        mut origin: World,
        parts: Vec<FutureRole>,
        warnings: Vec<String>,
    ) -> Run {
        origin.watch_packets(true);
        Run { look_every: LOOK_EVERY, has_operations: true, ..Run::unseen(origin, parts, warnings) }
    }
    /// The same for nobody's eyes: no packet is noted, and nothing is looked at on the way to a moment.
    pub(crate) fn unseen(origin: World, parts: Vec<FutureRole>, warnings: Vec<String>) -> Run {
        let spec = origin.spec().clone();
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        // Servers that had failed before have ids already, and the others speak of them.
        let ids = servers.iter().filter_map(|&ix| Some((ix, origin.node_id(ix)?))).gather();
        Run {
            look_every: Millis::from_s(3600),
            has_operations: false,
            start: origin.now(),
            zero: origin.now(),
            names: server_names::of(&spec, &servers),
            given: spec.containers.len(),
            looked_up: (BranchId(0), spec.containers.len(), 0),
            timeline: Timeline::new(origin),
            built: spec.clone(),
            warnings,
            servers,
            hides_removed: false,
            removed: removed::Removed::default(),
            ids,
            places: ClientPlaces::new(),
            dialed: BTreeMap::new(),
            books: vec![Book::new(&spec, Seats::new(parts))],
            arrived: VecDeque::new(),
            seen_until: Time::default(),
            aside: BTreeSet::new(),
            left: BTreeMap::new(),
            numbers: vec![1],
            done: 0,
            life: 0,
            owed: PendingBranches::default(),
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
    /// The history.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }
    /// The branches of its history that somebody wanted, in the order they were made; those that were undone
    /// are left out.
    pub fn branch_views(&self) -> impl Iterator<Item = BranchView> {
        self.timeline.branch_views().filter(|branch| !self.aside.contains(&branch.id))
    }
    #[doc(hidden)]
    pub fn lanes(&self) -> impl Iterator<Item = BranchView> {
        self.branch_views()
    }
    /// The number of a branch, from 1.
    pub fn number_of(&self, branch: BranchId) -> usize {
        self.numbers.get(branch.0).copied().unwrap_or_default()
    }
    /// What became true up to the cursor.
    pub fn log(&self) -> &[Entry] {
        self.timeline.log()
    }
    /// When it began.
    pub fn start(&self) -> Time {
        self.start
    }
    /// The moment at which the clock shows 0: when it began, or when its cluster was whole. What was
    /// before has negative times.
    pub fn zero(&self) -> Time {
        self.zero
    }
    pub(crate) fn count_from(&mut self, zero: Time) {
        self.zero = zero;
    }
    /// How many things a person did in it.
    pub fn user_actions(&self) -> usize {
        self.done
    }
    #[doc(hidden)]
    pub fn deeds(&self) -> usize {
        self.user_actions()
    }
    /// Its number: marks of one run mean nothing in another.
    pub(crate) fn life(&self) -> u64 {
        self.life
    }
    pub(crate) fn begin_life(&mut self, life: impl FnOnce() -> u64) {
        if self.life == 0 {
            self.life = life();
        }
    }
    /// What it was built from.
    pub fn built(&self) -> &Spec {
        &self.built
    }
    /// What compose said before it began.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }
    /// Its servers, in the order of the file.
    pub fn servers(&self) -> &[ContainerIx] {
        &self.servers
    }
    /// Whether somebody added this server to the running lab.
    pub fn is_added(&self, ix: ContainerIx) -> bool {
        self.given <= usize::from(ix.0)
    }
    /// Where its servers belong, and of which shard they are.
    pub fn seats(&self) -> &Seats {
        &self.book().seats
    }
    /// The name of the server at this place of the list.
    pub fn name(&self, place: usize) -> &str {
        &self.names[place]
    }
    /// The name of whatever runs in a container.
    pub fn name_of(&self, ix: ContainerIx) -> String {
        match self.servers.iter().position(|&server| server == ix) {
            Some(place) => self.names[place].clone(),
            None => self.world().spec().container(ix).map(|c| c.name.clone()).unwrap_or_default(),
        }
    }
    /// The name of a container.
    pub fn container_name(&self, ix: ContainerIx) -> &str {
        self.world().spec().container(ix).map(|c| c.name.as_str()).unwrap_or_default()
    }
    /// Where what the page shows stands in the log of this branch.
    pub fn index(&self) -> &Index {
        &self.book().index
    }
    /// Where what the page shows stands in the log of another branch.
    pub fn index_of(&self, branch: BranchId) -> Option<&Index> {
        self.books.get(branch.0).map(|book| &book.index)
    }
    /// The stories of this branch, as far as it was seen.
    pub fn stories(&self) -> &Stories {
        &self.book().stories
    }
    /// The stories of another branch.
    pub fn stories_of(&self, branch: BranchId) -> Option<&Stories> {
        self.books.get(branch.0).map(|book| &book.stories)
    }
    /// The beats of this branch, as far as it was seen.
    pub fn all_beats(&self) -> &[Beat] {
        &self.book().beats
    }
    /// The beats up to the cursor.
    pub fn beats(&self) -> &[Beat] {
        let beats = self.all_beats();
        &beats[..beats.partition_point(|beat| beat.at <= self.world().now())]
    }
    /// Where a program outside connected to.
    pub fn dialed(&self, client: ClientId) -> Option<SocketAddrV4> {
        self.dialed.get(&client).copied()
    }
    /// The id that a server had when it was last seen running.
    pub fn last_id(&self, ix: ContainerIx) -> Option<NodeId> {
        self.ids.get(&ix).copied()
    }
    /// The name of the node with this id.
    pub fn node_name(&self, id: NodeId) -> String {
        match self.ids.iter().find(|&(_, &known)| known == id) {
            Some((&ix, _)) => self.name_of(ix),
            None => id.to_string()[..8].to_owned(),
        }
    }
    /// The first replica of the server in this container, as it believes.
    pub fn replica_of(&self, ix: ContainerIx) -> Option<ContainerIx> {
        let master = self.world().node(ix)?.cluster().myself();
        self.servers.iter().copied().find(|&server| {
            self.world().node(server).is_some_and(|node| {
                let cluster = node.cluster();
                cluster.me().master().is_some_and(|peer| cluster.peer(peer).id() == master)
            })
        })
    }
    /// Packets that arrived a moment ago, and when that was on the wall, in microseconds.
    pub fn arrived(&self) -> impl DoubleEndedIterator<Item = &(u64, PacketNote)> {
        self.arrived.iter()
    }

    pub(crate) fn book(&self) -> &Book {
        &self.books[self.timeline.current_branch().0]
    }
    pub(crate) fn book_mut(&mut self) -> &mut Book {
        &mut self.books[self.timeline.current_branch().0]
    }

    pub(crate) fn act(&mut self, action: Action) -> Result<Done, Refusal> {
        let done = self.do_it(action)?;
        self.look();
        Ok(done)
    }
    /// Goes on towards `to`, handling at most so many events; true when it is there.
    pub(crate) fn approach(&mut self, to: Time, events: &mut u64) -> bool {
        while self.timeline.horizon() + self.look_every < to {
            let next = self.timeline.horizon() + self.look_every;
            if !self.timeline.approach(next, events) {
                return false;
            }
            self.look();
        }
        self.timeline.approach(to, events)
    }
    /// Does what somebody did, at the cursor.
    pub(crate) fn repeat(&mut self, action: &Action) -> Result<(), Refusal> {
        // A server that this action removes keeps the colour of its last shard.
        let seats = &mut self.books[self.timeline.current_branch().0].seats;
        if seats.are_settled() {
            seats.look(self.timeline.world(), &self.servers);
        }
        self.read_operations();
        let done = self.do_it(action.clone())?;
        // A program that starts now may have ended by the next sample.
        self.read_operations();
        let place = action.container().map_or(Place::Host, Place::Container);
        self.places.extend(done.client.map(|client| (client, place)));
        if let (Action::Dial { to }, Some(client)) = (action, done.client) {
            self.dialed.insert(client, *to);
        }
        Ok(())
    }
    /// What was repeated is known now.
    pub(crate) fn repeated(&mut self) {
        self.seen_until = self.world().now();
        self.arrived.clear();
        self.look();
    }
    /// Acts, and keeps what follows from the action and this moment for those who look at the keyboard.
    /// Where that makes a new branch it gets a book of its own.
    fn do_it(&mut self, action: Action) -> Result<Done, Refusal> {
        let (from, keys) = (self.timeline.current_branch(), self.keys(&SimAction::decode(&action)));
        let done = self.timeline.act(action)?;
        self.done += 1;
        if self.timeline.current_branch() != from {
            let seats = self.books[from.0].seats.part(self.world().now());
            let book = self.books[from.0].part(&self.built, seats, done.entry);
            self.books.push(book);
            self.numbers.push(self.next_number());
        }
        let index = self.timeline.actions_played().len() - 1;
        let started = &mut self.book_mut().started_clients;
        started.resize(index, None);
        started.push(done.client);
        self.note_keys(keys, done);
        Ok(done)
    }
    /// Goes over to another branch, to where one was there last, or to its end; false if that is not possible.
    pub(crate) fn switch(&mut self, to: BranchId) -> bool {
        let (from, now) = (self.timeline.current_branch(), self.world().now());
        let goes = self.timeline.switch(to);
        if goes {
            self.left.insert(from, now);
            let there = self.left.get(&to).copied();
            self.seek(there.unwrap_or(self.timeline.horizon()));
        }
        goes
    }
    /// Moves the cursor; what was in the air is forgotten, for it is not this moment's.
    pub(crate) fn seek(&mut self, to: Time) {
        while self.look_on(to) {}
        self.timeline.seek(to.max(self.start));
        self.arrived.clear();
        self.seen_until = self.world().now();
        self.look();
    }
    /// One step beyond all that was seen, if `to` is farther than that.
    pub(crate) fn look_on(&mut self, to: Time) -> bool {
        let next = self.timeline.horizon() + self.look_every;
        if next < to {
            self.timeline.seek(next);
            self.look();
        }
        next < to
    }
    /// Lets time pass; what arrives is remembered with `wall`.
    pub(crate) fn advance(&mut self, to: Time, wall: u64) {
        self.timeline.seek(to);
        self.remember_arrived(wall);
    }
    /// Lets time pass to `to`, to the moment of the next beat, or until so many events were handled.
    pub(crate) fn advance_to_beat(&mut self, to: Time, wall: u64, events: u64) {
        let told = self.beats().len();
        let stop = self.world().events_handled() + events;
        while self.world().now() < to && self.world().events_handled() < stop {
            let next = self.world().next_event_time().map_or(to, |at| at.min(to));
            let known = self.known();
            self.timeline.seek(next);
            if known != self.known() {
                self.look();
            }
            if told < self.beats().len() {
                break;
            }
        }
        self.remember_arrived(wall);
    }
    /// To the next entry of at least this weight.
    pub(crate) fn next_event(&mut self, wall: u64, least: Weight) {
        self.timeline.next_event(|entry| least <= weight(entry));
        self.remember_arrived(wall);
    }
    /// To the entry of at least this weight before the cursor; to the start if there is none.
    pub(crate) fn previous_event(&mut self, least: Weight) {
        if !self.timeline.previous_event(|entry| least <= weight(entry)) {
            self.timeline.seek(self.start);
        }
        self.arrived.clear();
        self.seen_until = self.world().now();
        self.look();
    }
    fn remember_arrived(&mut self, wall: u64) {
        let fresh: Vec<PacketNote> = {
            let world = self.timeline.world();
            let since = self.seen_until;
            world.arrived().rev().take_while(|note| since < note.ended_at()).cloned().collect()
        };
        self.arrived.extend(fresh.into_iter().rev().map(|note| (wall, note)));
        while self.arrived.len() > MAX_GHOSTS {
            self.arrived.pop_front();
        }
        self.seen_until = self.world().now();
        self.look();
    }
    /// Forgets packets that arrived too long ago to be shown.
    pub(crate) fn fade(&mut self, wall: u64) {
        self.arrived.retain(|(at, _)| wall < at + LOUD_GHOST_US);
    }
    /// Within a branch the number of containers says which ones there are.
    fn look_up_servers(&mut self) {
        let spec = self.timeline.world().spec();
        let here = (
            self.timeline.current_branch(),
            spec.containers.len(),
            self.timeline.world().spec_revision(),
        );
        if self.looked_up == here {
            return;
        }
        self.servers = spec.servers().map(|(ix, _)| ix).collect();
        self.names = server_names::current(self.built(), spec, &self.servers);
        self.looked_up = here;
    }
    /// How much is known of this branch.
    fn known(&self) -> (usize, usize) {
        let services = self.timeline.services_of(self.timeline.current_branch());
        (self.timeline.whole_log().len(), services.len())
    }
    /// Reads what is new in the branch of the cursor.
    pub(crate) fn look(&mut self) {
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
        self.books[branch].seats.look(self.timeline.world(), &self.servers);
        self.read_operations();
        self.books[branch].read(&self.timeline, &self.places);
        self.find_removed();
    }
}
