//! Fingerprints: a hash that tells whether two runs reached the same state.
//!
//! Links, recordings and exercise submissions store fingerprints, so the hashed text is a stored format. This is
//! version 1. Its names are spelled out in `disk` and `packets`, so renaming or adding a Rust field does not change a
//! fingerprint. The values of keys are not hashed, only the number of keys in each saved file.

mod disk;
mod encoder;
mod packets;

use crate::sim::{Entry, World};
use encoder::Encoder;

/// A hash for checking that two runs reached the same state.
///
/// It covers `log`, the time, the packets in flight, and each running server's topology and files.
/// It does not cover the values of keys.
///
/// Only fingerprints with an empty `log` are stable across releases, and only those are stored. Log
/// entries are hashed in their `Debug` format, for comparing two runs of one build.
pub fn fingerprint(world: &World, log: &[Entry]) -> u64 {
    let mut out = Encoder::new();
    for entry in log {
        out.display(&format_args!("{entry:?}\n"));
    }
    for (ix, node) in world.nodes() {
        // The topology is the text of CLUSTER NODES, which Redis defines.
        out.display(&format_args!("{} {}\n", ix.0, node.cluster().topology()));
        out.line(&[&node.disk()]);
    }
    for (packet, message) in world.packets() {
        out.line(&[&packet, &message]);
    }
    out.line(&[&world.now().0, &world.packets_sent()]);
    out.finish()
}
