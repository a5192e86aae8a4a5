//! What happens when.
//!
//! Invariants: the agenda never runs backwards; equal times come in the order they were scheduled.

use super::ids::{ClientId, Pid};
use crate::node::io::ConnId;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;
use std::cmp::{Ordering, Reverse};
use std::collections::BinaryHeap;

/// Something that will happen.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) enum Event {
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

/// What comes next.
pub(in crate::sim) enum Upcoming {
    /// The packet at this place among those in flight arrives, unless it came there after this turn.
    Arrival {
        slot: u32,
        turn: u64,
    },
    Event(Event),
}

/// A time, a turn and a packet's place as one number, which is compared without a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct When(u128);

/// Bits of a place. So many packets would not fit into memory, and the 40 bits that are left for turns last for days
/// of computing.
const SLOT_BITS: u32 = 24;

impl When {
    const NEVER: When = When(u128::MAX);

    #[inline]
    fn new(at: Time, turn: u64, slot: u32) -> When {
        When(u128::from(at.0) << 64 | u128::from(turn << SLOT_BITS | u64::from(slot)))
    }
    #[inline]
    fn at(self) -> Time {
        Time((self.0 >> 64) as u64)
    }
    #[inline]
    fn arrival(self) -> Upcoming {
        let low = self.0 as u64;
        Upcoming::Arrival { slot: (low % (1 << SLOT_BITS)) as u32, turn: low >> SLOT_BITS }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Due {
    when: When,
    event: Event,
}

impl Ord for Due {
    /// The earliest is the greatest: a heap gives the greatest first.
    fn cmp(&self, other: &Due) -> Ordering {
        other.when.cmp(&self.when)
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
    arrivals: BinaryHeap<Reverse<When>>,
    events: BinaryHeap<Due>,
    /// How many were scheduled: each has its turn among those of the same time.
    turns: u64,
}

impl Agenda {
    /// Adds `event` at `at`.
    pub(in crate::sim) fn add(&mut self, at: Time, event: Event) {
        self.turns += 1;
        self.events.push(Due { when: When::new(at, self.turns, 0), event });
    }
    /// The packet at this place among those in flight arrives at `at`.
    #[inline]
    pub(in crate::sim) fn add_arrival(&mut self, at: Time, slot: u32) {
        assert!(slot >> SLOT_BITS == 0, "fewer than 16 million packets are in flight");
        self.turns += 1;
        self.arrivals.push(Reverse(When::new(at, self.turns, slot)));
    }
    /// The turn of what is added next.
    #[inline]
    pub(in crate::sim) fn next_turn(&self) -> u64 {
        self.turns + 1
    }
    /// When the next is due.
    pub(in crate::sim) fn next_time(&self) -> Option<Time> {
        let (arrival, event) = self.firsts();
        Some(arrival.min(event)).filter(|first| *first != When::NEVER).map(When::at)
    }
    /// Takes the next, unless it is due later than `until`.
    #[inline]
    pub(in crate::sim) fn take(&mut self, until: Time) -> Option<(Time, Upcoming)> {
        let (arrival, event) = self.firsts();
        if until < arrival.min(event).at() {
            None
        } else if arrival < event {
            self.arrivals.pop();
            Some((arrival.at(), arrival.arrival()))
        } else {
            self.events.pop().map(|due| (event.at(), Upcoming::Event(due.event)))
        }
    }
    #[inline]
    fn firsts(&self) -> (When, When) {
        let arrival = self.arrivals.peek().map_or(When::NEVER, |first| first.0);
        (arrival, self.events.peek().map_or(When::NEVER, |due| due.when))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::{Rng, Seed};

    #[test]
    fn all_comes_by_time_and_then_by_turn_however_much_is_in_the_air() {
        let (mut rng, mut agenda, mut now) = (Rng::new(Seed(3), 0), Agenda::default(), Time(0));
        let mut expected = std::collections::BTreeSet::new();
        for turn in 1..20_000_u32 {
            let at = now.plus_micros(rng.below(50));
            expected.insert((at, turn));
            match rng.below(5) {
                0 => agenda.add(at, Event::Room { to: ConnId(turn) }),
                _ => agenda.add_arrival(at, turn),
            }
            while (turn as usize / 500 % 4) * 32 < expected.len() {
                let (at, next) = agenda.take(Time(u64::MAX)).expect("there are some");
                let which = match next {
                    Upcoming::Arrival { slot, .. } => slot,
                    Upcoming::Event(Event::Room { to }) => to.0,
                    Upcoming::Event(other) => panic!("nobody planned {other:?}"),
                };
                assert_eq!(Some((at, which)), expected.pop_first());
                now = at;
            }
        }
    }
}
