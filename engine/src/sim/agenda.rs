//! What happens when.
//!
//! Invariants: the agenda never runs backwards; equal times come in the order they were scheduled.

use super::ids::{ClientId, Pid};
use crate::node::io::ConnId;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// Something that will happen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum Event {
    /// A packet arrives: its place among those in flight, and the low bits of its id.
    Deliver { slot: u32, tag: u32 },
    /// A server that was up before the world began has its links again.
    Reunion { ix: ContainerIx },
    /// `serverCron` is due.
    Cron(Pid),
    /// DEBUG SLEEP is over.
    Wake(Pid),
    /// A server has read its files.
    Ready(Pid),
    /// Ten seconds after SIGTERM.
    KillStopped(Pid),
    /// Docker makes a container.
    Create { ix: ContainerIx },
    /// Docker begins to start a container.
    Start(Pid),
    /// Compose starts whatever waits for nothing any more.
    StartWaiting,
    /// A health check is due.
    HealthCheck(Pid),
    /// The shell in a container has slept and runs `redis-cli`.
    JobStarts(Pid),
    /// Docker has started it.
    Started(Pid),
    /// A kernel sends again what a network swallowed on the way to this end.
    Retransmit { to: ConnId, round: u32 },
    /// A delayed acknowledgement of what was sent to this end comes back.
    Acknowledged { to: ConnId },
    /// What was sent to this end got through; there may be room for more.
    Room { to: ConnId },
    /// A connection attempt fails: nobody has the address.
    Unreachable { conn: ConnId },
    /// A program's sleep is over.
    ProgramWakes { client: ClientId, turn: u32 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Due {
    at: Time,
    seq: u64,
    event: Event,
}

impl Ord for Due {
    /// The earliest is the greatest: a heap gives the greatest first.
    fn cmp(&self, other: &Due) -> Ordering {
        // One number is compared without a branch.
        let key = |due: &Due| u128::from(due.at.0) << 64 | u128::from(due.seq);
        key(other).cmp(&key(self))
    }
}

impl PartialOrd for Due {
    fn partial_cmp(&self, other: &Due) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// All that is scheduled.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Agenda {
    /// Packets are most of what happens, and few are in the air at a time; each process has a timer that is far away.
    packets: BinaryHeap<Due>,
    others: BinaryHeap<Due>,
    scheduled: u64,
}

impl Agenda {
    /// Adds `event` at `at`.
    #[inline]
    pub(in crate::sim) fn add(&mut self, at: Time, event: Event) {
        self.scheduled += 1;
        let is_packet = matches!(event, Event::Deliver { .. });
        let heap = if is_packet { &mut self.packets } else { &mut self.others };
        heap.push(Due { at, seq: self.scheduled, event });
    }
    /// When the next event is due.
    pub(in crate::sim) fn next_time(&self) -> Option<Time> {
        self.packets.peek().max(self.others.peek()).map(|due| due.at)
    }
    /// Takes the next event, unless it is due later than `until`.
    #[inline]
    pub(in crate::sim) fn take(&mut self, until: Time) -> Option<(Time, Event)> {
        let is_packet = self.others.peek() < self.packets.peek();
        let heap = if is_packet { &mut self.packets } else { &mut self.others };
        if heap.peek()?.at > until {
            return None;
        }
        heap.pop().map(|due| (due.at, due.event))
    }
}
