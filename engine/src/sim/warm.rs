//! Reading ahead what the packets of one round will need, only so that it is in the cache.
//!
//! A tick pings many. Each packet needs its connection, and its receiver the rows of its sender: misses of the cache, one
//! waiting for the other. In a short loop those of all packets are under way at once. It changes nothing but the time.

use super::World;
use super::connection::{End, side};
use super::runtime::RuntimeState;
use crate::node::io::Effect;
use std::hint::black_box;

/// So many packets are read ahead for at once.
const AT_ONCE: usize = 16;

impl World {
    #[inline]
    pub(in crate::sim) fn warm_for_packets(&self, effects: &[Effect]) {
        if 1 < effects.len() {
            effects.chunks(AT_ONCE).for_each(|effects| self.warm_for_some(effects));
        }
    }

    /// First it is found out where a kind of row is for each packet, then all those are read.
    #[inline(never)]
    fn warm_for_some(&self, effects: &[Effect]) {
        let (mut ends, mut rows) = ([None; AT_ONCE], [None; AT_ONCE]);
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
