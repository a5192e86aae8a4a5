//! A differential test: sends the same random commands to a real cluster and a simulated one. The replies must match,
//! except as allowed by `mask` and `known`.
//!
//! Each cluster has three masters and a replica with the same IDs, and two connections to each node. The commands mix
//! open slots, transactions, redirections and invalid arguments. `SLOTLAB_COMMANDS=100000 SLOTLAB_SEED=1 cargo test
//! --test live differential` runs more.
//!
//! A difference is shrunk and printed as a transcript. `SHOW_ALL=1` prints all differences unshrunk, although later
//! ones may result from earlier ones. `SLOTLAB_SKIP=41000` skips that many commands.

mod classify;
mod clients;
mod fields;
mod generated_ids;
mod grammar;
mod known;
mod mask;
mod order;
mod pair;
mod patterns;
mod randomness;
mod real;
mod shrink;
mod simulated;
mod socket;
mod traffic;
mod value;
mod wrong_arity;

use crate::env_vars::{number, seed};
use crate::support::needs::{Need, skipped};
use grammar::TargetContext;
use pair::Pair;
use slotlab_common::primitives::{Rng, Seed};

/// The default number of commands.
const COMMANDS: u64 = 5000;
/// The clusters are reset after this many commands, so that a failing sequence is short even before shrinking.
const SEQUENCE: u64 = 1000;

/// A busy machine can stall a real server at any time. One in this many commands may therefore differ, provided that it
/// matches when the sequence is repeated.
const COMMANDS_PER_FLAKE: u64 = 2500;

#[test]
fn random_clients_of_a_cluster_get_the_answers_of_a_real_one() {
    if skipped(&[Need::ExactServer]) {
        return;
    }
    let mut pair = Pair::start();
    let (seed, commands) = (seed(), number("SLOTLAB_COMMANDS", COMMANDS));
    let mut rng = Rng::new(Seed(seed), 0);
    let everything = std::env::var("SHOW_ALL").is_ok();
    let skipped = number("SLOTLAB_SKIP", 0);
    let (mut played, mut different, mut once) = (0, 0, 0);
    while played < commands {
        let length = SEQUENCE.min(commands - played);
        let places = TargetContext { ids: &pair.ids, first_port: pair.first_port, node: 0 };
        let ops = grammar::ops(&mut rng, places, length as usize);
        if played < skipped {
            played += length;
            continue;
        }
        if everything {
            different += pair.print_all_differences(&ops, played);
        } else if let Some(first) = pair.play(&ops) {
            let Some((ops, difference)) = shrink::shrink(&mut pair, ops) else {
                eprintln!("differential: this did not differ again: {first:#?}");
                once += 1;
                played += length;
                continue;
            };
            let told = shrink::transcript(&pair, &ops, &difference);
            panic!("seed {seed}, after {played} commands or more:\n\n{told}");
        }
        played += length;
    }
    assert_eq!(different, 0, "seed {seed}: unlisted differences in {played} commands");
    assert!(once <= played / COMMANDS_PER_FLAKE, "seed {seed}: {once} sequences differed once");
    if COMMANDS <= commands && skipped == 0 {
        let unseen = pair.known.unseen(seed);
        assert!(unseen.is_empty(), "these no longer differ; remove their rows: {unseen:?}");
    }
    eprintln!(
        "differential: {played} commands, seed {seed}: {} known differences",
        pair.known.count
    );
}
