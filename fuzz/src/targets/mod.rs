//! Every kind of text and byte that comes from outside, and what is done with it.
//!
//! Invariant: whatever the input, playing it comes back soon and without a panic. Only public doors are used, so
//! that what is found here is what somebody could really send.

mod project;
mod seeds;
mod server;
mod shared;

use slotlab::sim::World;
use slotlab::words::Time;
use std::fs;
use std::path::Path;

/// Texts or bytes.
pub(crate) type Inputs = Vec<Vec<u8>>;

/// One kind of input.
#[derive(Clone, Copy)]
pub struct Target {
    pub(crate) name: &'static str,
    pub(crate) play: fn(&[u8]),
    /// Makes sound inputs of the transcripts and cases under the repository's root.
    pub(crate) seeds: fn(&Path) -> Inputs,
}

/// All kinds.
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

/// More events than these are no sign of an end that does not come, only slow.
const MAX_EVENTS: u64 = 1500;

impl Target {
    /// Asked while compiling, this leaves the other targets out of a fuzzer, which looks at a counter for each
    /// branch of its program after each input.
    pub const fn named(name: &str) -> Target {
        let mut nth = 0;
        while !same(TARGETS[nth].name.as_bytes(), name.as_bytes()) {
            nth += 1;
        }
        TARGETS[nth]
    }

    /// Its committed inputs, a file each.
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
