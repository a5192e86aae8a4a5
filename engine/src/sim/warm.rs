//! Reading ahead what the packets of one round will need, only so that it is in the cache.
//!
//! A tick pings many. Each packet needs its connection, and its receiver the rows of its sender: misses of the cache, one
//! waiting for the other. In a short loop those of all packets are under way at once. It changes nothing but the time.

use super::World;
use super::connection::{End, side};
use super::runtime::RuntimeState;
use crate::node::io::{ConnId, Effect};
use std::hint::black_box;

impl World {
    pub(in crate::sim) fn warm_for_packets(&self, effects: &[Effect]) {
        let packets = effects.iter().filter_map(|effect| match effect {
            Effect::SendBus { conn, message } => Some((conn.other(), message)),
            _ => None,
        });
        let receiver = |to: ConnId| match self.connections.get(to).map(|own| own.ends[side(to)]) {
            Some(End::Process(pid)) => Some(pid.ix),
            _ => None,
        };
        for (to, _) in packets.clone() {
            black_box(self.connections.get(to).map(|own| (own.ends, own.wired)));
        }
        for (to, message) in packets {
            if let Some(RuntimeState::Serving(process)) =
                receiver(to).map(|ix| &self.runtime(ix).state)
            {
                black_box((process.mode, process.node.is_unique()));
                process.node.cluster().warm_for(message);
            }
        }
    }
}
