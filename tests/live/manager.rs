//! Runs the same `redis-cli --cluster` commands on a real cluster and a simulated one, and compares their output.
//!
//! Both clusters have the same IDs, slots and keys. Before each command, the hash table order in which the real entry
//! node lists the others is copied to the simulated one. The output, the order in which slots move, and the exit code
//! must then match, apart from the progress dots of a join.

use crate::env_vars;
use crate::pair::Pair;
use crate::server::say;
use crate::support::needs::{Need, skipped};
use slotlab_common::primitives::{Rng, Seed};

/// The commands to run. `{0}` is the address of node 0, `<0>` its ID, and `#` a random number of slots. Nodes 0 to 2
/// are masters, 3 to 5 their replicas, and 6 and 7 are spares (a forgotten node cannot rejoin for a minute).
const COMMAND_LINES: &[&str] = &[
    "--cluster check {0}",
    "--cluster info {4}",
    "--cluster call {1} DBSIZE",
    "--cluster reshard {0} --cluster-from <1> --cluster-to <2> --cluster-slots # --cluster-yes",
    "--cluster reshard {3} --cluster-from all --cluster-to <0> --cluster-slots # --cluster-yes",
    "--cluster rebalance {1} --cluster-threshold 0.1 --cluster-pipeline 2",
    "--cluster rebalance {1}",
    "--cluster add-node {6} {0}",
    "--cluster rebalance {0} --cluster-simulate --cluster-use-empty-masters --verbose",
    "--cluster rebalance {0} --cluster-simulate --cluster-weight <0>=0 <1>=2.5",
    "--cluster reshard {6} --cluster-from <0>,<2> --cluster-to <6> --cluster-slots # --cluster-yes",
    "{1} CLUSTER SETSLOT 8000 MIGRATING <0>",
    "{0} CLUSTER SETSLOT 8000 IMPORTING <1>",
    "--cluster check {2}",
    "--cluster reshard {0} --cluster-from <0> --cluster-to <1> --cluster-slots 1 --cluster-yes",
    "--cluster fix {2}",
    "{2} CLUSTER SETSLOT 7 IMPORTING <0>",
    "{6} CLUSTER SETSLOT 7 IMPORTING <0>",
    "--cluster fix {0}",
    "{1} CLUSTER SETSLOT 9000 MIGRATING <2>",
    "--cluster fix {0}",
    "--cluster del-node {0} <6>",
    "--cluster reshard {0} --cluster-from <6> --cluster-to <1> --cluster-slots 100 --cluster-yes",
    "--cluster del-node {0} <6>",
    "--cluster add-node {7} {0} --cluster-slave --cluster-master-id <2>",
    "--cluster del-node {3} <7>",
    "--cluster set-timeout {0} 3000",
    "--cluster check {0}",
];
/// How many slots are moved at once, at most.
const MAX_SLOTS: u64 = 40;
/// Keys in the cluster: enough for several in some slots.
const KEYS: usize = 3000;

#[test]
fn a_day_of_the_real_redis_cli_is_a_day_of_ours() {
    if skipped(&[Need::Server]) {
        return;
    }
    let seed = env_vars::seed();
    let mut rng = Rng::new(Seed(seed), 0);
    let mut pair = Pair::of_clusters(3, 8, KEYS);
    for line in COMMAND_LINES {
        let line = line.replace('#', &(1 + rng.below(MAX_SLOTS)).to_string());
        let outcome = pair.play(&line);
        let said = if outcome.is_ok() { "the same" } else { "different" };
        say(&format!("live: {line}: {said}"));
        outcome.unwrap_or_else(|why| panic!("seed {seed}, {line}: {why}"));
    }
}
