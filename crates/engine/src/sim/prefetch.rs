//! Reading ahead what the packets of one round or the next tick will need, only so that it is in the cache.
//!
//! A tick pings many. Each packet needs its connection, and its receiver the rows of its sender: misses of the cache, one
//! waiting for the other. In a short loop those of all packets are under way at once. It changes nothing but the time.

use super::World;
use super::connection::{End, side};
use super::runtime::RuntimeState;
use crate::node::Node;
use crate::node::io::Effect;
use std::hint::black_box;

/// The number of packets prefetched in one batch.
const BATCH_SIZE: usize = 16;
/// From this many nodes on, their state does not fit in the CPU's fast caches.
const PREFETCH_MIN_NODES: usize = 200;
/// The size of a cache line in bytes.
const CACHE_LINE_BYTES: usize = 64;

impl World {
    /// A tick looks into every room of its node. The processor is asked for the next one, and need not wait for it; wasm
    /// has no way to ask.
    #[inline]
    pub(in crate::sim) fn warm_next_to_wake(&self) {
        if !cfg!(target_arch = "wasm32")
            && PREFETCH_MIN_NODES <= self.containers.len()
            && let Some(pid) = self.agenda.next_to_wake()
            && let RuntimeState::Serving(process) = &self.runtime(pid.ix).state
        {
            let node = process.node.as_ptr().cast::<u8>();
            for at in (0..size_of::<Node>()).step_by(CACHE_LINE_BYTES) {
                branches::prefetch_read_data::<u8, 0>(node.wrapping_add(at));
            }
        }
    }

    #[inline]
    pub(in crate::sim) fn warm_for_packets(&self, effects: &[Effect]) {
        if 1 < effects.len() {
            effects.chunks(BATCH_SIZE).for_each(|effects| self.warm_for_some(effects));
        }
    }

    /// First it is found out where a kind of row is for each packet, then all those are read.
    #[inline(never)]
    fn warm_for_some(&self, effects: &[Effect]) {
        let (mut ends, mut rows) = ([None; BATCH_SIZE], [None; BATCH_SIZE]);
        for (effect, end) in effects.iter().zip(&mut ends) {
            if let Effect::SendBus { conn, .. } = effect {
                *end = self.connections.get(*conn).map(|own| &own.ends[side(conn.other())]);
            }
        }
        for end in ends[..effects.len()].iter().flatten() {
            black_box(matches!(end, End::Nobody));
        }
        for ((effect, end), rows) in effects.iter().zip(ends).zip(&mut rows) {
            if let (Effect::SendBus { message, .. }, Some(End::Process(pid))) = (effect, end)
                && let RuntimeState::Serving(process) = &self.runtime(pid.ix).state
            {
                black_box(process.node.is_unique());
                *rows = process.node.cluster().rows_for(message);
            }
        }
        for rows in rows[..effects.len()].iter().flatten() {
            rows.warm();
        }
    }
}
