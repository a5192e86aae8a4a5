//! Starts the servers of a pasted cluster as fast as this machine can. In real time, Docker would take half a minute to
//! create 600 containers.

use super::Simulation;
use crate::clock::PacedClock;
use slotlab::shapes::spec::{Container, Program};
use slotlab::sim::World;
use slotlab::words::{Millis, Time};
use std::time::{Duration, Instant};

/// How long the servers may take to listen once their containers exist.
const START_TIMEOUT: Millis = Millis(10_000);
/// A master that has just started refuses commands for two seconds.
const WRITABLE_DELAY: Millis = Millis(2500);
const STEP: Millis = Millis(10);
const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);

impl Simulation {
    /// Runs until all servers that are not down answer, and asks for their ports to be opened.
    pub(crate) fn start_servers(&mut self) {
        let spec = self.world.spec();
        let starts = |it: &&Container| !it.down && matches!(it.program, Program::Server(_));
        let total = spec.containers.iter().filter(starts).count();
        let limit = self.world.now() + World::made_within(spec) + START_TIMEOUT;
        self.run_until_all(total, "started", limit, |world| world.nodes().count());
        self.run_until_all(total, "ready", self.world.now() + WRITABLE_DELAY, |world| {
            world.nodes().filter(|(_, node)| node.cluster().state_ok()).count()
        });
        self.turn_doors();
        self.clock = PacedClock::start(self.world.now(), self.clock.speed());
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
            while self.world.step_event(until, &mut self.ears) {
                if PROGRESS_INTERVAL < printed_at.elapsed() {
                    eprintln!("slotlab: {} of {total} servers {state}", count(&self.world));
                    printed_at = Instant::now();
                }
            }
            self.world.run_until(until, &mut self.ears);
        }
    }
}
