//! Checks that no acknowledged write is lost while a client writes during manual failovers or slot migrations.
//!
//! One run never has both. Redis 7.0.15 does not clear `owner_not_claiming_slot` in `clusterAddSlot`, so a replica
//! promoted soon after a reshard can permanently lose a slot to its former master's last claim. No replica is asked to
//! fail over twice either: within two retry periods it still counts its earlier votes, wins with the old epoch, and
//! serves until it is corrected, as a real 7.0.15 does.
//!
//! A second kind of run kills nodes one at a time, each after its replicas have caught up. That must lose nothing
//! either.

use crate::properties::rules::{Rules, converged};
use slotlab_common::model::{Config, ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Rng, Seed, Slot, Time};
use slotlab_engine::sim::{
    Action, ContainerState, Entry, EntryKind, EntrySource, Load, Place, Report, World,
};
use std::collections::BTreeSet;

const START: Time = Time::from_unix_s(1_726_896_960);
const MASTERS: u64 = 3;
/// How long the cluster has to settle after each disruption.
const SETTLE_TIMEOUT: Millis = Millis(60_000);

/// The kind of disruption in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Disruption {
    /// Manual failovers, or reshards, under load.
    FailoversOrReshards,
    /// A node is killed and comes back, between two loads.
    Kills,
    /// Atomic slot migrations, some of them cancelled.
    Migrations,
}

/// Runs one seed. Returns the lost writes and the steps that led to them, if there are any.
pub(crate) fn run(profile: Profile, seed: u64, disruption: Disruption) -> Option<String> {
    let mut rng = Rng::new(Seed(seed), 777);
    let mut config = Config { cluster_enabled: true, ..Config::default() }.with_profile(profile);
    config.cluster_node_timeout = Millis([500, 1000, 2000][rng.below(3) as usize]);
    config.appendonly = rng.below(2) == 0;
    config.repl_diskless_sync_delay = 0;
    let (timeout, yes) =
        (config.cluster_node_timeout, if config.appendonly { "yes" } else { "no" });
    let script = vec![format!(
        "ready 3+3 seed {seed} server {} appendonly {yes} cluster-node-timeout {} repl-diskless-sync-delay 0",
        profile.name(),
        timeout.0
    )];
    let world = World::ready(START, MASTERS as u16, MASTERS as u16, &config, Seed(seed));
    let mut run =
        Run { world, rules: Rules::default(), script, log: Vec::new(), asked: BTreeSet::new() };
    let played = match disruption {
        Disruption::FailoversOrReshards => run.play_failovers_or_reshards(&mut rng),
        Disruption::Kills => run.play_kills(&mut rng),
        Disruption::Migrations => run.play_migrations(&mut rng, profile),
    };
    played.err().map(|broken| format!("seed {seed}: {broken}\n{}\n", run.script.join("\n\n")))
}

struct Run {
    world: World,
    rules: Rules,
    script: Vec<String>,
    /// The log since the last load began.
    log: Vec<Entry>,
    /// The replicas that were already asked to fail over.
    asked: BTreeSet<ContainerIx>,
}

impl Run {
    fn play_migrations(&mut self, rng: &mut Rng, profile: Profile) -> Result<(), String> {
        self.settle()?;
        let load = self.begin_load(rng, 1500, 1)?;
        let mut owner = 0;
        for _ in 0..5 {
            self.pass(rng.below(200_000))?;
            let target = (owner + 1 + rng.below(2) as u16) % MASTERS as u16;
            let id = self.world.node_id(ContainerIx(target)).ok_or("no id")?;
            let (node, start, cancel) = match profile {
                Profile::Redis88 => (
                    target,
                    "CLUSTER MIGRATION IMPORT 0 4000".into(),
                    "CLUSTER MIGRATION CANCEL ALL",
                ),
                _ => (
                    owner,
                    format!("CLUSTER MIGRATESLOTS SLOTSRANGE 0 4000 NODE {id}"),
                    "CLUSTER CANCELSLOTMIGRATIONS",
                ),
            };
            let is_cancelled = rng.below(3) == 0;
            for line in [Some(&*start), is_cancelled.then_some(cancel)].into_iter().flatten() {
                let (node, argv) =
                    (ContainerIx(node), line.split(' ').map(str::to_owned).collect());
                self.act(
                    &Action::Command { node, argv },
                    format!("cli {} {line}", self.world.name(node)),
                )?;
                self.pass(rng.below(1500))?;
            }
            self.pass(300_000)?;
            // After a cancellation during the handover, the source waits 10 s for a claim before it takes another task.
            let deadline = self.world.now() + Millis(if is_cancelled { 0 } else { 12_000 });
            let has_moved = |world: &World| {
                world
                    .node(ContainerIx(target))
                    .is_some_and(|node| node.cluster().me().slots().iter().next() == Slot::new(0))
            };
            while !has_moved(&self.world) && self.world.now() < deadline {
                self.pass(300_000)?;
            }
            let has_moved = has_moved(&self.world);
            if has_moved {
                owner = target;
            } else if !is_cancelled {
                return Err(format!("{start} moved nothing"));
            }
        }
        self.check(load)
    }

    fn play_failovers_or_reshards(&mut self, rng: &mut Rng) -> Result<(), String> {
        self.settle()?;
        let (writes, every) = (400 + rng.below(800) as u32, 1 + rng.below(4));
        let load = self.begin_load(rng, writes, every)?;
        let moves_slots = rng.below(2) == 0;
        for _ in 0..2 + rng.below(4) {
            self.pass(rng.below(600_000))?;
            if !moves_slots { self.hand_over(rng)? } else { self.reshard(rng)? }
        }
        self.check(load)
    }

    fn play_kills(&mut self, rng: &mut Rng) -> Result<(), String> {
        self.settle()?;
        for _ in 0..2 + rng.below(3) {
            let load = self.begin_load(rng, 100, 1)?;
            self.check(load)?;
            // Let the replicas catch up.
            self.pass(1_200_000)?;
            let ix = ContainerIx(rng.below(MASTERS * 2) as u16);
            let name = self.world.name(ix).to_owned();
            self.act(&Action::Kill(ix), format!("kill {name}"))?;
            self.pass(8_000_000)?;
            self.check(load)?;
            self.act(&Action::Start(ix), format!("start {name}"))?;
            self.pass(500_000)?;
            self.settle()?;
            self.check(load)?;
        }
        Ok(())
    }

    fn begin_load(
        &mut self,
        rng: &mut Rng,
        writes: u32,
        every: u64,
    ) -> Result<slotlab_engine::sim::ClientId, String> {
        self.log.clear();
        let (keys, seed) = (200, rng.below(1000));
        let load = Load { writes, keys, interval: Millis(every), seed: Seed(seed) };
        let entry_node = ContainerIx(rng.below(MASTERS * 2) as u16);
        let via = self.world.name(entry_node).to_owned();
        let line = format!("load {writes} keys {keys} every {every}ms seed {seed} via {via}");
        let action = Action::StartLoad { at: Place::Host, entry_node, load };
        self.act(&action, line)?.ok_or_else(|| "a load is a client".into())
    }

    /// Waits for a load to end and reads its values back. Fails if an acknowledged value is missing or there is an
    /// extra one.
    fn check(&mut self, client: slotlab_engine::sim::ClientId) -> Result<(), String> {
        while !self.reports().any(|report| matches!(report, Report::Written { .. })) {
            self.pass_quietly(100_000)?;
        }
        let seen = self.reports().count();
        let check = Action::Type { client, line: "check".into() };
        self.act(&check, "check".into())?;
        let deadline = self.world.now() + SETTLE_TIMEOUT;
        while self.reports().count() == seen {
            if deadline < self.world.now() {
                return Err("the lists cannot be read".into());
            }
            self.pass_quietly(100_000)?;
        }
        match self.reports().last() {
            Some(Report::Checked(found))
                if found.lost.is_empty() && found.unexpected == 0 && found.unreadable == 0 =>
            {
                Ok(())
            }
            other => Err(format!("{other:?}")),
        }
    }

    fn reports(&self) -> impl Iterator<Item = &Report> {
        self.log.iter().filter_map(|entry| match &entry.kind {
            EntryKind::Load(report) => Some(report),
            _ => None,
        })
    }

    fn hand_over(&mut self, rng: &mut Rng) -> Result<(), String> {
        let ix = ContainerIx(rng.below(MASTERS * 2) as u16);
        if !self.asked.insert(ix) {
            return Ok(());
        }
        let name = self.world.name(ix).to_owned();
        self.command(
            ix,
            vec!["CLUSTER".into(), "FAILOVER".into()],
            format!("begin {name} CLUSTER FAILOVER"),
        )
    }

    fn reshard(&mut self, rng: &mut Rng) -> Result<(), String> {
        let masters: Vec<ContainerIx> = self
            .world
            .nodes()
            .filter(|(_, n)| !n.cluster().is_replica())
            .map(|(ix, _)| ix)
            .collect();
        let to = masters[rng.below(masters.len() as u64) as usize];
        let id = self.world.node_id(to).map(|id| id.to_string()).unwrap_or_default();
        let (slots, entry_node) = (1 + rng.below(40), self.world.local_address(to));
        let line = format!(
            "--cluster reshard {entry_node} --cluster-from all --cluster-to {id} --cluster-slots {slots} \
             --cluster-yes"
        );
        let argv = line.split(' ').map(str::to_owned).collect();
        let job = Action::RunJob { at: Place::Host, argv, stdin: None };
        let job = self.act(&job, format!("redis-cli {line}"))?.ok_or("a job is a client")?;
        let is_end = |entry: &Entry| {
            entry.source == EntrySource::Client(job) && matches!(entry.kind, EntryKind::Ended(_))
        };
        while !self.log.iter().any(is_end) {
            self.pass_quietly(50_000)?;
        }
        Ok(())
    }

    fn command(
        &mut self,
        node: ContainerIx,
        words: Vec<String>,
        directive: String,
    ) -> Result<(), String> {
        let entry_node = self.world.local_address(node);
        let mut argv = vec![
            "-h".to_owned(),
            entry_node.ip().to_string(),
            "-p".into(),
            entry_node.port().to_string(),
        ];
        argv.extend(words);
        let job = Action::RunJob { at: Place::Container(node), argv, stdin: None };
        self.act(&job, directive).map(|_| ())
    }

    fn settle(&mut self) -> Result<(), String> {
        self.script.push("settle".into());
        let deadline = self.world.now() + SETTLE_TIMEOUT;
        while !converged(&self.world) {
            if deadline < self.world.now() {
                return Err("it does not converge".into());
            }
            self.pass_quietly(100_000)?;
        }
        Ok(())
    }

    fn pass(&mut self, us: u64) -> Result<(), String> {
        self.script.push(format!("run {us}us quiet"));
        self.pass_quietly(us)
    }

    fn pass_quietly(&mut self, us: u64) -> Result<(), String> {
        let until = self.world.now().plus_micros(us);
        let seen = self.log.len();
        self.world.run_until(until, &mut self.log);
        self.rules.check_entries(&self.world, &self.log[seen..])
    }

    fn act(
        &mut self,
        action: &Action,
        directive: String,
    ) -> Result<Option<slotlab_engine::sim::ClientId>, String> {
        if let Action::Start(ix) = action
            && self.world.state(*ix) == ContainerState::Running
        {
            return Ok(None);
        }
        self.script.push(directive);
        let done = self.world.apply(action, &mut self.log);
        done.map(|done| done.client).map_err(|refusal| format!("refused: {refusal}"))
    }
}
