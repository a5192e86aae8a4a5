//! Applies the [`Pins`] of a transcript to `redis-cli` and to Compose projects.

pub mod addresses;

use crate::cli::pins::CreatePins;
use slotlab_common::model::Spec;
use slotlab_common::model::pins::Pins;
use std::sync::Arc;

/// The pins from a spec and a transcript that apply to a `redis-cli` with these arguments.
pub fn for_cli(spec: &Spec, transcript: Option<&Arc<Pins>>, argv: &[String]) -> CreatePins {
    let pins = CreatePins::of(spec);
    match transcript {
        Some(transcript) => pins.with_transcript(&transcript.pairs, order(transcript, argv)),
        None => pins,
    }
}

/// The node order of the most similar pinned command. Arguments can differ, because the shell expands them.
#[inline(never)]
fn order<'a>(pins: &'a Pins, argv: &[String]) -> &'a [String] {
    let subcommand = argv.iter().skip_while(|it| *it != "--cluster").nth(1);
    let distance = |words: &[String]| {
        words.iter().filter(|it| !argv.contains(it)).count()
            + argv.iter().filter(|it| !words.contains(it)).count()
    };
    let candidates = pins.orders.iter().filter(|(words, _)| words.first() == subcommand);
    candidates.min_by_key(|(words, _)| distance(words)).map_or(&[], |(_, order)| order)
}
