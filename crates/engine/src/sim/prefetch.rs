//! Prefetches the data that the next packets or the next cron tick will need into the CPU cache.
//!
//! One tick pings many nodes. Each packet needs its connection, and its receiver needs its table rows for the sender,
//! which would be a chain of dependent cache misses. Reading them for all packets in a tight loop overlaps the misses.
//! This affects only speed.

use super::World;
use super::connection::{EndpointOwner, side};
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
    /// Prefetches the node whose timer is next, because a tick touches all of its subsystems. Does nothing on wasm,
    /// which has no prefetch instruction.
    #[inline]
    pub(in crate::sim) fn prefetch_next_to_wake(&self) {
        if !cfg!(target_arch = "wasm32")
            && PREFETCH_MIN_NODES <= self.containers.len()
            && let Some(pid) = self.event_queue.next_to_wake()
            && let RuntimeState::Serving(process) = &self.runtime(pid.ix).state
        {
            let node = process.node.as_ptr().cast::<u8>();
            for at in (0..size_of::<Node>()).step_by(CACHE_LINE_BYTES) {
                branches::prefetch_read_data::<u8, 0>(node.wrapping_add(at));
            }
        }
    }

    #[inline]
    pub(in crate::sim) fn prefetch_for_packets(&self, effects: &[Effect]) {
        if 1 < effects.len() {
            effects.chunks(BATCH_SIZE).for_each(|effects| self.prefetch_batch(effects));
        }
    }

    /// Prefetches for one batch. For each kind of data, it first locates it for every packet, then reads all of it.
    #[inline(never)]
    fn prefetch_batch(&self, effects: &[Effect]) {
        let (mut ends, mut rows) = ([None; BATCH_SIZE], [None; BATCH_SIZE]);
        for (effect, end) in effects.iter().zip(&mut ends) {
            if let Effect::SendBus { conn, .. } = effect {
                *end = self.connections.get(*conn).map(|it| &it.ends[side(conn.other())]);
            }
        }
        for end in ends[..effects.len()].iter().flatten() {
            black_box(matches!(end, EndpointOwner::Unowned));
        }
        for ((effect, end), rows) in effects.iter().zip(ends).zip(&mut rows) {
            if let (Effect::SendBus { message, .. }, Some(EndpointOwner::Process(pid))) =
                (effect, end)
                && let RuntimeState::Serving(process) = &self.runtime(pid.ix).state
            {
                black_box(process.node.is_unique());
                *rows = process.node.cluster().rows_for(message);
            }
        }
        for rows in rows[..effects.len()].iter().flatten() {
            rows.prefetch();
        }
    }
}
