//! Starts and prepares the cluster before clients can connect, as fast as this machine can. In real time, Docker would
//! take half a minute to create 600 containers.

use super::{Collector, Simulation};
use crate::boot::PortMap;
use crate::clock::PacedClock;
use crate::setup::Setup;
use crate::terminal;
use slotlab_common::model::spec::{Container, Program};
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::{Action, Entry, EntryKind, Log, World};
use std::time::{Duration, Instant};

/// How long the servers may take to listen once their containers exist.
const START_TIMEOUT: Millis = Millis(10_000);
/// A master that has just started refuses commands for two seconds.
const WRITABLE_DELAY: Millis = Millis(2500);
/// The simulated time that the servers may take to form a cluster.
const CREATE_TIMEOUT: Millis = Millis(600_000);
const STEP: Millis = Millis(10);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);

impl Simulation {
    /// Runs `redis-cli --cluster create` to its end, and until all nodes see the cluster as ok.
    pub(super) fn join(&mut self, create: &Action) -> Result<(), String> {
        // Wait until the servers have read their files.
        let server_count = self.ports.len() as u64;
        let ready = self.world.spec().start.plus_micros(server_count * 10_000 + 50_000);
        self.world.run_until(ready, &mut self.collector);
        let limit = self.world.now() + CREATE_TIMEOUT;
        let mut captured =
            CapturedOutput { text: String::new(), code: None, collector: &mut self.collector };
        self.recorder
            .apply_action(&mut self.world, create, &mut captured)
            .map_err(|refusal| refusal.to_string())?;
        while captured.code.is_none() && self.world.step_event(limit, &mut captured) {}
        let (code, text) = (captured.code, captured.text);
        if code != Some(0) {
            return Err(text.trim_end().to_owned());
        }
        while !self.world.is_settled() && self.world.now() < limit {
            let next = self.world.now() + Millis(50);
            self.world.run_until(next, &mut self.collector);
        }
        Ok(())
    }

    /// Runs until all servers that are not down answer, and asks for their ports to be opened.
    pub(crate) fn start_servers(&mut self) {
        let spec = self.world.spec();
        let starts =
            |it: &&Container| !it.starts_stopped && matches!(it.program, Program::Server(_));
        let total = spec.containers.iter().filter(starts).count();
        let limit = self.world.now() + World::creation_deadline(spec) + START_TIMEOUT;
        self.run_until_all(total, "started", limit, |world| world.nodes().count());
        self.run_until_all(total, "ready", self.world.now() + WRITABLE_DELAY, |world| {
            world.nodes().filter(|(_, node)| node.cluster().state_ok()).count()
        });
        self.sync_ports();
        self.clock = PacedClock::start(self.world.now(), self.clock.speed());
    }

    /// Runs and records a setup script. Returns the ports, with those of the servers that it added.
    pub(crate) fn set_up(&mut self, setup: &Setup) -> Result<Vec<PortMap>, String> {
        setup.run(&mut self.world, &mut self.collector, |world, action, log| {
            self.recorder.apply_action(world, action, log)
        })?;
        self.sync_ports();
        self.clock = PacedClock::start(self.world.now(), self.clock.speed());
        Ok(self.ports.iter().map(|(port, _)| *port).collect())
    }

    /// Runs until `count` reaches `total`, and prints the progress if that takes a while.
    fn run_until_all(
        &mut self,
        total: usize,
        state: &str,
        limit: Time,
        count: fn(&World) -> usize,
    ) {
        let mut printed_at = Instant::now();
        while count(&self.world) < total && self.world.now() < limit {
            let until = self.world.now() + STEP;
            while self.world.step_event(until, &mut self.collector) {
                if PROGRESS_INTERVAL < printed_at.elapsed() {
                    terminal::log_line(format_args!(
                        "slotlab: {} of {total} servers {state}",
                        count(&self.world)
                    ));
                    printed_at = Instant::now();
                }
            }
            self.world.run_until(until, &mut self.collector);
        }
    }
}

/// A log sink that captures the output and exit code of the `redis-cli` that creates the cluster.
struct CapturedOutput<'a> {
    text: String,
    code: Option<i32>,
    collector: &'a mut Collector,
}

impl Log for CapturedOutput<'_> {
    fn entry(&mut self, entry: Entry) {
        match &entry.kind {
            EntryKind::Output(output) => self.text += &String::from_utf8_lossy(&output.bytes),
            EntryKind::Ended(code) => self.code = Some(*code),
            _ => {}
        }
        self.collector.entry(entry);
    }
}
