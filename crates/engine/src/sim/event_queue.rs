//! What happens when.
//!
//! Invariants: the agenda never runs backwards; equal times come in the order they were scheduled.

use super::ids::{ClientId, Pid};
use super::wheel::Wheel;
use crate::node::io::ConnId;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// Something that will happen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum Event {
    /// A server that was already running before the simulation began gets its bus links restored.
    RestoreLinks { ix: ContainerIx },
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
    /// Data sent to the endpoint `to` was acknowledged, so the sender's buffer may have space again.
    SendBufferSpace { to: ConnId },
    /// A connection attempt fails because its address is unreachable.
    Unreachable { conn: ConnId },
    /// A program's sleep is over.
    ProgramWakes { client: ClientId, turn: u32 },
}

/// What comes next.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) enum QueueItem {
    /// The packet in this slot of `PacketsInFlight` arrives. Ignored if the slot has been reused since.
    Arrival(u32),
    Event(Event),
}

/// A time, and a turn among all that has that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) struct QueuePosition {
    pub(in crate::sim) at: Time,
    pub(in crate::sim) turn: u64,
}

/// An event, or an arrival that the wheel does not take.
#[derive(Clone, Copy, Debug)]
struct HeapItem {
    when: QueuePosition,
    what: QueueItem,
}

impl Ord for HeapItem {
    /// Reverses the order, so that the max-heap yields the earliest item. Compares one `u128` to avoid a branch.
    fn cmp(&self, other: &HeapItem) -> Ordering {
        let number = |QueuePosition { at, turn }| u128::from(at.0) << 64 | u128::from(turn);
        number(other.when).cmp(&number(self.when))
    }
}

impl PartialOrd for HeapItem {
    fn partial_cmp(&self, other: &HeapItem) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for HeapItem {
    fn eq(&self, other: &HeapItem) -> bool {
        self.when == other.when
    }
}

impl Eq for HeapItem {}

/// All that is scheduled.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct EventQueue {
    /// Packet arrivals in the near future, which are most of the items. Timers are further away and go into the heap.
    wheel: Wheel,
    others: BinaryHeap<HeapItem>,
    /// The number of items scheduled so far, used as the sequence number of each new one.
    turns: u64,
}

impl EventQueue {
    /// Adds `event` at `at`.
    pub(in crate::sim) fn add(&mut self, at: Time, event: Event) {
        self.turns += 1;
        self.add_other(at, QueueItem::Event(event));
    }
    /// The packet at this place among those in flight arrives at `at`.
    #[inline]
    pub(in crate::sim) fn add_arrival(&mut self, at: Time, slot: u32) {
        self.turns += 1;
        if !self.wheel.add(at, self.turns, slot) {
            self.add_other(at, QueueItem::Arrival(slot));
        }
    }
    #[inline(never)]
    fn add_other(&mut self, at: Time, what: QueueItem) {
        self.others.push(HeapItem { when: QueuePosition { at, turn: self.turns }, what });
    }
    /// The turn of what is added next.
    #[inline]
    pub(in crate::sim) fn next_turn(&self) -> u64 {
        self.turns + 1
    }
    /// When the next is due.
    pub(in crate::sim) fn next_time(&self) -> Option<Time> {
        let near = self.wheel.first().map(|(at, _)| at);
        near.into_iter().chain(self.others.peek().map(|due| due.when.at)).min()
    }
    /// Whose timer is the next of all that is no arrival, if that is a server's.
    #[inline]
    pub(in crate::sim) fn next_to_wake(&self) -> Option<Pid> {
        match self.others.peek()?.what {
            QueueItem::Event(Event::Cron(pid) | Event::Wake(pid)) => Some(pid),
            _ => None,
        }
    }
    /// Takes the next, unless it is due later than `until`.
    #[inline]
    pub(in crate::sim) fn take(&mut self, until: Time) -> Option<(QueuePosition, QueueItem)> {
        if let Some((at, arrival)) = self.wheel.first()
            && let when = (QueuePosition { at, turn: arrival.turn })
            && self.others.peek().is_none_or(|due| when < due.when)
        {
            return (at <= until).then(|| {
                self.wheel.remove(at, arrival);
                (when, QueueItem::Arrival(arrival.slot))
            });
        }
        let HeapItem { when, what } = *self.others.peek().filter(|due| due.when.at <= until)?;
        self.others.pop();
        self.wheel.turn_to(when.at);
        Some((when, what))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::{Rng, Seed};

    #[test]
    fn all_comes_by_time_and_then_by_turn_however_much_is_in_the_air() {
        let (mut rng, mut agenda, mut now) = (Rng::new(Seed(3), 0), EventQueue::default(), Time(0));
        let mut expected = std::collections::BTreeSet::new();
        for turn in 1..20_000_u32 {
            let longest_us = if turn / 3000 % 2 == 0 { 50 } else { 300 };
            let at = now.plus_micros(rng.below(longest_us));
            expected.insert((at, turn));
            match rng.below(5) {
                0 => agenda.add(at, Event::SendBufferSpace { to: ConnId(turn) }),
                _ => agenda.add_arrival(at, turn),
            }
            while (turn as usize / 2500 % 4).pow(2) * 8 < expected.len() {
                let (QueuePosition { at, .. }, next) =
                    agenda.take(Time(u64::MAX)).expect("there are some");
                let which = match next {
                    QueueItem::Arrival(slot) => slot,
                    QueueItem::Event(Event::SendBufferSpace { to }) => to.0,
                    QueueItem::Event(other) => panic!("nobody planned {other:?}"),
                };
                assert_eq!(Some((at, which)), expected.pop_first());
                now = at;
            }
        }
    }
}
