//! The simulation's event queue: timers and packet arrivals, ordered by time.
//!
//! Invariants: time never runs backwards; events with equal times run in the order in which they were scheduled.

use super::ids::{ClientId, Pid};
use super::wheel::Wheel;
use crate::node::io::ConnId;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// A scheduled event other than a packet arrival.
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
    /// The grace period after `SIGTERM` (ten seconds) has ended, so the process is killed.
    KillStopped(Pid),
    /// Docker creates a container.
    Create { ix: ContainerIx },
    /// Docker begins to start a container.
    Start(Pid),
    /// Compose starts the containers whose dependencies are now met.
    StartWaiting,
    /// A health check is due.
    HealthCheck(Pid),
    /// A container's initial sleep is over, and it runs its `redis-cli` or shell command.
    StartJob(Pid),
    /// Docker has finished starting a container.
    Started(Pid),
    /// The sender's kernel retransmits lost packets to the endpoint `to`. `attempt` counts the earlier retransmissions.
    Retransmit { to: ConnId, attempt: u32 },
    /// The delayed ACK for data sent to the endpoint `to` reaches the sender.
    Acknowledged { to: ConnId },
    /// Data sent to the endpoint `to` was acknowledged, so the sender's buffer may have space again.
    SendBufferSpace { to: ConnId },
    /// A connection attempt fails because its address is unreachable.
    Unreachable { conn: ConnId },
    /// A program's sleep is over.
    WakeProgram { client: ClientId, wake_seq: u32 },
}

/// An item of the event queue.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) enum QueueItem {
    /// The packet in this slot of `PacketsInFlight` arrives. Ignored if the slot has been reused since.
    Arrival(u32),
    Event(Event),
}

/// An item's position in the queue: its time, then `seq`, a sequence number that orders items with equal times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::sim) struct QueuePosition {
    pub(in crate::sim) at: Time,
    pub(in crate::sim) seq: u64,
}

/// An item of the heap: an event, or an arrival that does not fit in the timing wheel.
#[derive(Clone, Copy, Debug)]
struct HeapItem {
    position: QueuePosition,
    item: QueueItem,
}

impl Ord for HeapItem {
    /// Reverses the order, so that the max-heap yields the earliest item. Compares one `u128` to avoid a branch.
    fn cmp(&self, other: &HeapItem) -> Ordering {
        let number = |QueuePosition { at, seq }| u128::from(at.0) << 64 | u128::from(seq);
        number(other.position).cmp(&number(self.position))
    }
}

impl PartialOrd for HeapItem {
    fn partial_cmp(&self, other: &HeapItem) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for HeapItem {
    fn eq(&self, other: &HeapItem) -> bool {
        self.position == other.position
    }
}

impl Eq for HeapItem {}

/// The queue of all scheduled events and packet arrivals.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct EventQueue {
    /// Packet arrivals in the near future, which are most of the items. Timers are further away and go into the heap.
    wheel: Wheel,
    others: BinaryHeap<HeapItem>,
    /// The number of items scheduled so far, used as the sequence number of each new one.
    scheduled_count: u64,
}

impl EventQueue {
    /// Adds `event` at `at`.
    pub(in crate::sim) fn add(&mut self, at: Time, event: Event) {
        self.scheduled_count += 1;
        self.add_other(at, QueueItem::Event(event));
    }
    /// Schedules the arrival of the packet in `slot` at `at`.
    #[inline]
    pub(in crate::sim) fn add_arrival(&mut self, at: Time, slot: u32) {
        self.scheduled_count += 1;
        if !self.wheel.add(at, self.scheduled_count, slot) {
            self.add_other(at, QueueItem::Arrival(slot));
        }
    }
    #[inline(never)]
    fn add_other(&mut self, at: Time, item: QueueItem) {
        self.others
            .push(HeapItem { position: QueuePosition { at, seq: self.scheduled_count }, item });
    }
    /// The sequence number that the next scheduled item will get.
    #[inline]
    pub(in crate::sim) fn next_seq(&self) -> u64 {
        self.scheduled_count + 1
    }
    /// The time of the earliest item.
    pub(in crate::sim) fn next_time(&self) -> Option<Time> {
        let near = self.wheel.first().map(|(at, _)| at);
        near.into_iter().chain(self.others.peek().map(|due| due.position.at)).min()
    }
    /// The server process whose timer is the earliest item of the heap, if that item is such a timer.
    #[inline]
    pub(in crate::sim) fn next_to_wake(&self) -> Option<Pid> {
        match self.others.peek()?.item {
            QueueItem::Event(Event::Cron(pid) | Event::Wake(pid)) => Some(pid),
            _ => None,
        }
    }
    /// Removes and returns the earliest item, unless it is due after `until`.
    #[inline]
    pub(in crate::sim) fn take(&mut self, until: Time) -> Option<(QueuePosition, QueueItem)> {
        if let Some((at, arrival)) = self.wheel.first()
            && let position = (QueuePosition { at, seq: arrival.seq })
            && self.others.peek().is_none_or(|due| position < due.position)
        {
            return (at <= until).then(|| {
                self.wheel.remove(at, arrival);
                (position, QueueItem::Arrival(arrival.slot))
            });
        }
        let HeapItem { position, item } =
            *self.others.peek().filter(|due| due.position.at <= until)?;
        self.others.pop();
        self.wheel.advance_to(position.at);
        Some((position, item))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed};

    #[test]
    fn items_come_in_order_of_time_then_insertion_at_any_queue_length() {
        let (mut rng, mut queue, mut now) = (Rng::new(Seed(3), 0), EventQueue::default(), Time(0));
        let mut expected = std::collections::BTreeSet::new();
        for turn in 1..20_000_u32 {
            let longest_us = if turn / 3000 % 2 == 0 { 50 } else { 300 };
            let at = now.plus_micros(rng.below(longest_us));
            expected.insert((at, turn));
            match rng.below(5) {
                0 => queue.add(at, Event::SendBufferSpace { to: ConnId(turn) }),
                _ => queue.add_arrival(at, turn),
            }
            while (turn as usize / 2500 % 4).pow(2) * 8 < expected.len() {
                let (QueuePosition { at, .. }, next) =
                    queue.take(Time(u64::MAX)).expect("there are some");
                let which = match next {
                    QueueItem::Arrival(slot) => slot,
                    QueueItem::Event(Event::SendBufferSpace { to }) => to.0,
                    QueueItem::Event(other) => panic!("{other:?} was not scheduled"),
                };
                assert_eq!(Some((at, which)), expected.pop_first());
                now = at;
            }
        }
    }
}
