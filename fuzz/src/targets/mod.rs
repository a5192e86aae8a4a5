//! The fuzz targets, one for each kind of external input.
//!
//! Invariant: every input finishes quickly and without a panic. The targets use only public entry points, so that
//! anything found here could really be sent.

mod project;
mod seeds;
mod server;
mod shared;

use slotlab_common::primitives::Time;
use slotlab_engine::sim::World;
use std::fs;
use std::path::Path;

/// A list of fuzz inputs.
pub(crate) type Inputs = Vec<Vec<u8>>;

/// A fuzz target: its name, the function that runs an input, and its seeds.
#[derive(Clone, Copy)]
pub struct Target {
    pub(crate) name: &'static str,
    pub(crate) play: fn(&[u8]),
    /// Builds valid inputs from the transcripts and test cases under the repository's root.
    pub(crate) seeds: fn(&Path) -> Inputs,
}

/// All fuzz targets.
pub(crate) const TARGETS: &[Target] = &[
    Target { name: "compose", play: project::compose, seeds: seeds::projects },
    Target { name: "yaml", play: project::yaml, seeds: seeds::yaml },
    Target { name: "env", play: project::env, seeds: seeds::env },
    Target { name: "conf", play: project::conf, seeds: seeds::conf },
    Target { name: "shell", play: project::shell, seeds: seeds::scripts },
    Target { name: "terminal", play: project::terminal, seeds: seeds::typed_lines },
    Target { name: "pasted", play: project::pasted, seeds: seeds::states },
    Target { name: "zip", play: project::zip, seeds: seeds::zips },
    Target { name: "nodes_conf", play: server::nodes_conf, seeds: seeds::nodes_confs },
    Target { name: "resp", play: server::resp, seeds: seeds::requests },
    Target { name: "commands", play: server::commands, seeds: seeds::command_sequences },
    Target { name: "restore", play: server::restore, seeds: server::dumps },
    Target { name: "link", play: shared::link, seeds: seeds::links },
    Target { name: "recording", play: shared::recording, seeds: seeds::recordings },
    Target { name: "page", play: shared::page, seeds: seeds::messages },
    Target { name: "lesson", play: shared::lesson, seeds: seeds::lessons },
    Target { name: "hand_in", play: shared::hand_in, seeds: seeds::hand_ins },
];

/// The most events simulated for one input. Needing more indicates a slow run, not an endless one.
const MAX_EVENTS: u64 = 1500;

impl Target {
    /// Finds a target by name. Evaluated at compile time, this keeps the other targets out of the fuzzer, which scans a
    /// counter for every branch in its program after each input.
    pub const fn named(name: &str) -> Target {
        let mut nth = 0;
        while !same(TARGETS[nth].name.as_bytes(), name.as_bytes()) {
            nth += 1;
        }
        TARGETS[nth]
    }

    /// The target's committed inputs in `fuzz/kept`, one per file.
    pub(crate) fn kept(&self, root: &Path) -> Inputs {
        let files = seeds::files_under(&root.join("fuzz/kept").join(self.name));
        files.iter().map(|path| fs::read(path).expect("a file")).collect()
    }
}

fn run_bounded(world: &mut World, until: Time) {
    while world.events_handled() < MAX_EVENTS && world.step_event(until, &mut ()) {}
}

const fn same(a: &[u8], b: &[u8]) -> bool {
    match (a, b) {
        ([x, a @ ..], [y, b @ ..]) => *x == *y && same(a, b),
        _ => a.len() == b.len(),
    }
}
