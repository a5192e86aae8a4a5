//! Starts a copy of a cluster, and records the actions applied to it so that the run can be replayed.

use super::preconditions::{check_client, check_endpoints, check_layout, check_writes};
use super::service::DowntimeMeter;
use super::{Cluster, Error, Host, clients, data};
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Rng, Seed, Slot, Time};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, ActionResult, Log, World};
use slotlab_engine::timeline::Recording;

/// How often a condition is checked while time passes.
pub(super) const TICK: Millis = Millis(100);
/// The time allowed for servers that already know each other to start serving, not counting the delay of their first
/// sync.
const RESTART_TIMEOUT: Millis = Millis::from_s(15);
/// How long a project may take to create its cluster.
const CREATE_TIMEOUT: Millis = Millis::from_s(120);
/// The time until a replica acknowledges its first sync, after which its master sends it the replication stream.
const FIRST_ACK_DELAY: Millis = Millis(1100);
/// The RNG stream of the time at which a run begins.
const PHASE_STREAM: u64 = 101;
/// Enough for about 800,000 writes in one run. With more, the number of lost ones is unknown.
const HISTORY_BYTES: usize = 512 << 20;

/// A copy of the cluster, and the actions that were applied to it.
#[derive(Clone, Debug)]
pub(super) struct Simulation {
    pub(super) world: World,
    /// The keys that it had before the run.
    pub(super) keys: Vec<String>,
    actions: Vec<(u64, Action)>,
}

impl Simulation {
    pub(super) fn new(world: World) -> Simulation {
        Simulation { world, keys: Vec::new(), actions: Vec::new() }
    }

    /// A settled copy that meets the preconditions of a verdict.
    pub(super) fn boot(cluster: &Cluster, seed: u64) -> Result<Simulation, Error> {
        let copy = Simulation::settled(cluster, seed);
        match DowntimeMeter::new(&copy.world, 0).unserved_slots {
            0 => {}
            slots => return Err(Error::DownWithSettings(slots)),
        }
        if !cluster.is_layout_only {
            check_writes(cluster, copy.world.clone())?;
            check_layout(cluster, &copy.world)?;
            check_endpoints(cluster, &copy.world)?;
            check_client(cluster, &copy.world)?;
        }
        Ok(copy)
    }

    /// A copy that has settled, with a key in each shard, at a random moment of its cycle of pings.
    pub(super) fn settled(cluster: &Cluster, seed: u64) -> Simulation {
        let world = World::new(&cluster.runtime_settings.startup_spec(&cluster.spec), Seed(seed));
        let mut copy = Simulation::new(world);
        for rule in &cluster.rules {
            copy.apply_action(Action::Rule(rule.clone()), &mut ());
        }
        for (ix, words) in cluster.runtime_settings.commands(&cluster.spec) {
            wait_for_start(&mut copy.world, &[ix], RESTART_TIMEOUT);
            let words: Vec<&str> = words.iter().map(String::as_str).collect();
            copy.apply_action(super::clients::command(&copy.world, ix, &words), &mut ());
        }
        let world = &mut copy.world;
        world.set_history_limit(HISTORY_BYTES);
        settle(world, &cluster.members.iter().map(|member| member.ix).collect::<Vec<_>>());
        let cycle = cluster.node_timeout().clamp(Millis::from_s(1), Millis::from_s(60));
        let phase = Rng::new(Seed(seed), PHASE_STREAM).below(cycle.micros());
        copy.advance(FIRST_ACK_DELAY, &mut ());
        copy.store(
            cluster,
            cluster.masters().filter_map(|it| it.hash_tag.as_deref()).map(data::key).collect(),
        );
        copy.world.run_until(copy.world.now().plus_micros(phase), &mut ());
        copy
    }

    /// Writes these keys. One in a migrating slot is redirected, and left out.
    pub(super) fn store(&mut self, cluster: &Cluster, mut keys: Vec<String>) {
        let availability = self.world.availability();
        let owner = |key: &String| availability.of(Slot::of(key.as_bytes())).owner;
        for (key, ix) in keys.iter().filter_map(|key| Some((key, owner(key)?))) {
            self.apply_action(clients::command(&self.world, ix, &["RPUSH", key, "1"]), &mut ());
        }
        self.advance(clients::connect_time(cluster), &mut ());
        keys.retain(|key| owner(key).is_some_and(|ix| data::has_key(&self.world, ix, key)));
        self.keys.extend(keys);
    }

    /// Applies an action as a replay will; None if the world refuses it.
    pub(super) fn apply_action(
        &mut self,
        action: Action,
        log: &mut dyn Log,
    ) -> Option<ActionResult> {
        let now = self.world.now();
        self.world.run_until(now, log);
        let result = self.world.apply(&action, log).ok();
        self.world.run_until(now, log);
        self.actions
            .extend(result.is_some().then(|| (now.micros_since(self.world.spec().start), action)));
        result
    }

    pub(super) fn advance(&mut self, span: Millis, log: &mut dyn Log) {
        self.world.run_until(self.world.now() + span, log);
    }

    pub(super) fn timed_actions(&self) -> Vec<(Time, Action)> {
        let start = self.world.spec().start;
        self.actions.iter().map(|(at, action)| (start.plus_micros(*at), action.clone())).collect()
    }

    /// A redacted recording of the run so far. Its displayed clock reads 0 at the time `zero`.
    pub(super) fn recording(self, cluster: &Cluster, zero: Time) -> Recording {
        let start = cluster.spec.start;
        let recording = Recording {
            at: self.world.now().micros_since(start),
            clock_origin: zero.micros_since(start),
            fingerprint: Some(fingerprint(&self.world, &[])),
            actions: self.actions,
            ..Recording::new(
                cluster.runtime_settings.startup_spec(&cluster.spec),
                self.world.seed(),
            )
        };
        crate::redact::redact(recording).0
    }
}

impl Cluster {
    /// Captures a cluster as [`Cluster::capture`] does, and assumes these settings.
    ///
    /// # Errors
    /// Those of [`Cluster::capture`] and [`Cluster::assume`]. [`Error::Down`] counts the slots that
    /// are down with the settings.
    pub fn capture_with(
        world: &World,
        hosts: &[Host],
        settings: &[(String, String)],
    ) -> Result<Cluster, Error> {
        let mut cluster = Cluster::capture_in_any_state(world, hosts)?;
        cluster.assume_all(settings)?;
        let down = DowntimeMeter::new(world, 0).unserved_slots;
        if down == 0 {
            return Ok(cluster);
        }
        let with_settings = (!settings.is_empty())
            .then(|| DowntimeMeter::new(&Simulation::settled(&cluster, 0).world, 0).unserved_slots);
        Err(Error::Down(with_settings.filter(|slots| 0 < *slots).unwrap_or(down)))
    }
}

/// Runs the world until `holds` is true or the timeout passes. Returns whether it is true.
pub(super) fn wait_for(world: &mut World, timeout: Millis, holds: impl Fn(&World) -> bool) -> bool {
    let deadline = world.now() + timeout;
    while !holds(world) && world.now() < deadline {
        world.run_until(world.now() + TICK, &mut ());
    }
    holds(world)
}

fn wait_for_start(world: &mut World, servers: &[ContainerIx], timeout: Millis) {
    let timeout = Millis(World::creation_deadline(world.spec()).0 + timeout.0);
    wait_for(world, timeout, |world| servers.iter().all(|ix| world.node(*ix).is_some()));
}

/// Runs until these servers serve and their replicas are in sync. A replica that cannot sync is left as it is.
fn settle(world: &mut World, servers: &[ContainerIx]) {
    wait_for_start(world, servers, RESTART_TIMEOUT);
    let sync_delay =
        world.nodes().map(|(_, node)| node.config().repl_diskless_sync_delay).max().unwrap_or(0);
    let timeout = Millis(RESTART_TIMEOUT.0 + sync_delay.min(600) * 1000);
    wait_for(world, timeout, |world| world.is_ok_for(servers) && !world.is_syncing());
}

/// Starts `spec` with seed 1 and runs it until the cluster is ready for [`Cluster::capture`].
///
/// If the servers start without a cluster, `create` is applied once they are running. It is
/// typically a job that runs `redis-cli --cluster create`; pass `None` if the project creates the
/// cluster itself. An existing cluster that lacks a master is returned before any failover.
///
/// Waiting is limited in simulated time, and the world is returned even if no cluster has formed.
pub fn start_cluster(spec: &Spec, create: Option<&Action>) -> World {
    let mut world = World::new(spec, Seed(1));
    let is_started =
        |ix: &ContainerIx| spec.container(*ix).is_some_and(|container| !container.starts_stopped);
    let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).filter(is_started).collect();
    wait_for_start(&mut world, &servers, CREATE_TIMEOUT);
    if spec.is_fresh() {
        create.map(|action| world.apply(action, &mut ()));
        wait_for(&mut world, CREATE_TIMEOUT, |world| world.is_fully_synced(&servers));
    } else if world
        .availability()
        .spans
        .iter()
        .all(|span| span.owner.is_some_and(|ix| is_started(&ix)))
    {
        settle(&mut world, &servers);
    } else {
        return world;
    }
    world.run_until(world.now() + FIRST_ACK_DELAY, &mut ());
    world
}
