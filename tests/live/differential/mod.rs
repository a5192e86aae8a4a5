//! Random clients of a real cluster and of ours: the answers are the same, but for `mask` and `known`.
//!
//! Three masters and a replica with the same ids, two connections to each; open slots, transactions,
//! redirections and wrong words in any order. `SLOTLAB_COMMANDS=100000 SLOTLAB_SEED=1 cargo test --test
//! live differential` plays more. A difference is shrunk and told as a transcript; with `SHOW_ALL=1` all are
//! told as they are, and what follows may follow from them; `SLOTLAB_SKIP=41000` leaves so many out.

mod clients;
mod every;
mod fields;
mod grammar;
mod known;
mod mask;
mod moments;
mod order;
mod ours;
mod pair;
mod patterns;
mod randomness;
mod real;
mod said;
mod shrink;
mod socket;
mod traffic;
mod value;

use crate::asked::{number, seed};
use crate::support::needs::{Need, skipped};
use grammar::Places;
use pair::Pair;
use slotlab::words::{Rng, Seed};

/// How many commands unless somebody says otherwise.
const COMMANDS: u64 = 5000;
/// A sequence starts anew after so many, so that what fails is short to begin with.
const SEQUENCE: u64 = 1000;

/// A busy machine may hold up a real server at any moment: one in so many commands may be answered
/// otherwise, as long as it is not when the same sequence is played again.
const RARELY: u64 = 2500;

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
        let places = Places { ids: &pair.ids, first_port: pair.first_port, node: 0 };
        let ops = grammar::ops(&mut rng, places, length as usize);
        if played < skipped {
            played += length;
            continue;
        }
        if everything {
            different += pair.tell_all(&ops, played);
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
    assert!(once <= played / RARELY, "seed {seed}: {once} sequences differed once");
    if COMMANDS <= commands && skipped == 0 {
        let unseen = pair.known.unseen(seed);
        assert!(unseen.is_empty(), "these no longer differ; remove their rows: {unseen:?}");
    }
    eprintln!(
        "differential: {played} commands, seed {seed}: {} known differences",
        pair.known.count
    );
}
