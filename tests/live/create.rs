//! Runs the real `redis-cli --cluster create` against real servers, and compares its output with the simulated one.
//!
//! The topologies are random, with 127.0.0.x as host x. The node IDs are read from the servers, and the second that
//! seeds the plan is known within a range, which leaves only the progress dots and hash table order random. Cheap runs
//! against scripted servers find that second, and the engine then runs in it.

use crate::env_vars;
use crate::server::{Server, redis_cli, say, simulated_cli, unix_second};
use crate::support::drive::Transcript;
use crate::support::engine::{Engine, ServerSpec};
use crate::support::needs::{Need, skipped};
use crate::support::scripted::Scripted;
use crate::support::transcript::{canonical, compare};
use crate::support::{parallel, programs};
use slotlab_common::model::Profile;
use slotlab_common::primitives::{Millis, Rng, Seed, Time};
use std::fmt;
use std::process::Output;

const TOPOLOGIES: usize = 10;
const CLUSTERS_AT_ONCE: usize = 2;
/// The offset within its second at which the simulated run starts, so that the plan is made in the same second.
const INTO_THE_SECOND: Millis = Millis(50);

#[test]
fn fresh_runs_of_the_real_redis_cli_say_what_ours_says() {
    if skipped(&[Need::ExactServer, Need::LoopbackAddresses]) {
        return;
    }
    let seed = env_vars::seed();
    let mut rng = Rng::new(Seed(seed), 0);
    let topologies: Vec<Topology> = (0..TOPOLOGIES).map(|_| Topology::random(&mut rng)).collect();
    parallel::map_on(CLUSTERS_AT_ONCE, &topologies, |topology| {
        same_as_the_real_one(topology)
            .unwrap_or_else(|why| panic!("seed {seed}, {topology}: {why}"));
        say(&format!("live: {topology}: the same"));
    });
}

/// Nodes, in the order of the arguments, and how many replicas each master is to have.
struct Topology {
    /// The host of each node: x of 127.0.0.x.
    hosts: Vec<u8>,
    replicas: usize,
}

impl Topology {
    /// 3 to 5 masters with 0 to 2 replicas, sometimes a spare node, on 1 to 4 hosts in any order.
    fn random(rng: &mut Rng) -> Topology {
        let masters = 3 + rng.below(3) as usize;
        let replicas = rng.below(3) as usize;
        let spares = if replicas > 0 && rng.below(3) == 0 { 1 } else { 0 };
        let host_count = 1 + rng.below(4);
        let nodes = masters * (replicas + 1) + spares;
        Topology { hosts: (0..nodes).map(|_| 1 + rng.below(host_count) as u8).collect(), replicas }
    }
}

impl fmt::Display for Topology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let hosts = self.hosts.iter().map(u8::to_string).collect::<Vec<_>>().join("");
        write!(f, "nodes on hosts {hosts}, {} replicas", self.replicas)
    }
}

/// Runs the real redis-cli on fresh servers and the simulated one on servers with the same IDs, and compares them.
fn same_as_the_real_one(topology: &Topology) -> Result<(), String> {
    let servers: Vec<Server> = topology.hosts.iter().map(|host| Server::start(*host)).collect();
    let ours: Vec<ServerSpec> = servers.iter().map(Server::planned).collect::<Result<_, _>>()?;
    let mut argv = vec!["--cluster".to_owned(), "create".to_owned()];
    argv.extend(servers.iter().map(Server::address));
    argv.extend(["--cluster-replicas".to_owned(), topology.replicas.to_string()]);
    argv.push("--cluster-yes".to_owned());

    let before = unix_second();
    let theirs = redis_cli(&argv, "dumb").map_err(|error| error.to_string())?;
    let after = unix_second();
    let second =
        (before..=after).find(|second| same(&theirs, &run_scripted(&argv, &ours, *second)).is_ok());
    let at = Time::from_unix_s(second.unwrap_or(before)) + INTO_THE_SECOND;
    same(&theirs, &simulated_cli(&argv, &mut Engine::boot(&ours, at)))
}

fn run_scripted(argv: &[String], servers: &[ServerSpec], second: u64) -> Transcript {
    let mut cluster = Scripted::default();
    for server in servers {
        cluster.add(&server.address, server.id);
    }
    simulated_cli(argv, &mut cluster.at(Time::from_unix_s(second)))
}

fn same(theirs: &Output, ours: &Transcript) -> Result<(), String> {
    if theirs.status.code() != Some(ours.code) {
        return Err(format!("exit code {:?}, ours {}", theirs.status.code(), ours.code));
    }
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    compare("stdout", &comparable(&text(&theirs.stdout)), &comparable(&ours.stdout))?;
    compare("stderr", &text(&theirs.stderr), &ours.stderr)
}

/// The swaps of valkey-cli differ even within one second, so its final pairs cannot be repeated.
fn comparable(output: &str) -> String {
    let is_random =
        |line: &&str| programs::profile() == Profile::Valkey91 && line.contains("replicates ");
    canonical(&output.split_inclusive('\n').filter(|line| !is_random(line)).collect::<String>())
}
