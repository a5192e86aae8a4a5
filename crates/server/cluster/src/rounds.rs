//! Which peers a tick may pass over.
//!
//! Ten times a second every node looks at every peer: with a thousand nodes, ten million looks a
//! second that find nothing to do. So now and then it lists those who may be due before long, each with the
//! moment before which nothing can be, and a tick reads only that list.
//!
//! Invariant: a moment may be too early, never too late. No list lasts longer than half a node timeout, so a ping that
//! is sent meanwhile is in time for the next. Whatever else could make a peer due earlier has the list made anew: a new
//! link, a new address, the end of a handshake, another node timeout, another order. After a clock was set back that is
//! done at every tick, until it shows again what it showed before.
//! In Redis: nothing; `clusterCron` looks at everybody.

use super::directory::PeerSeat;
use super::peer_ix::PeerIx;
use super::picks::Picks;
use super::roster::{Peer, Roster};
use super::stamp::Stamp;
use super::warm::warm;
use crate::shapes::message::Flags;
use crate::words::Millis;

/// Of fewer nodes all are listed.
const FEW: usize = 32;
/// Of more, those who may be due within this part of half a node timeout: gossip tells of most others in time.
const PART: u64 = 8;

/// Who has one of these is neither pinged nor suspected.
pub(super) const PASSIVE: Flags = Flags::MYSELF.with(Flags::NOADDR).with(Flags::HANDSHAKE);

/// A peer, and when to look at it.
#[derive(Clone, Copy, Debug)]
pub(super) struct Watch {
    pub(super) ix: PeerIx,
    /// In Unix milliseconds.
    due: u64,
}

/// When to look at whom.
#[derive(Clone, Debug, Default)]
pub(super) struct Rounds {
    /// In hash order.
    soon: Vec<Watch>,
    /// None of them is due before this moment, in Unix milliseconds.
    earliest: u64,
    /// Nobody else is due before this moment.
    until: Stamp,
    timeout: Millis,
    /// Moments up to this one may come twice.
    twice_until: Stamp,
    /// Whether everybody has a link and nobody is in handshake or suspected.
    pub(super) settled: bool,
}

impl Rounds {
    /// A tick begins: who may be due, in hash order, unless nobody is. `hurried` is in any case. The list is to be
    /// given back.
    #[inline]
    pub(super) fn begin(
        &mut self,
        now: Stamp,
        timeout: Millis,
        roster: &Roster,
        hurried: Option<PeerIx>,
    ) -> Option<Vec<Watch>> {
        if self.until <= now
            || now < self.twice_until
            || self.timeout != timeout
            || hurried.is_some()
        {
            self.timeout = timeout;
            self.list(now, roster, hurried);
        }
        (self.earliest <= now.ms()).then(|| std::mem::take(&mut self.soon))
    }
    /// The tick is over.
    #[inline]
    pub(super) fn end(&mut self, soon: Vec<Watch>) {
        self.earliest = soon.iter().map(|watch| watch.due).min().unwrap_or(u64::MAX);
        self.soon = soon;
    }
    /// Something changed: the next tick makes its list anew.
    pub(super) fn wake(&mut self) {
        self.until = Stamp::NEVER;
    }
    /// The machine's clock was set; it has never shown a later moment than this.
    pub(super) fn clock_was_set(&mut self, latest: Stamp) {
        self.twice_until = self.twice_until.max(latest);
        self.wake();
    }

    fn list(&mut self, now: Stamp, roster: &Roster, hurried: Option<PeerIx>) {
        let half = self.timeout.0 / 2;
        let ahead = if roster.len() < FEW { half } else { half / PART };
        self.until = Stamp::new(now.ms().saturating_add(ahead));
        let lately = Stamp::new(now.ms().saturating_sub(half - ahead));
        let lately = roster.bits_table().surely_since(lately);
        self.soon.clear();
        self.earliest = 0;
        warm(roster.all_bits());
        for seats in roster.directory().seats().chunks(Picks::MAX) {
            let is_listed = |&word: &u16| {
                let index = PeerSeat(word).index();
                !roster.all_bits()[index].has_answered_since(lately)
                    | (index == PeerIx::index_or_none(hurried))
            };
            for ix in Picks::of(seats, is_listed).map(|at| PeerSeat(seats[at]).ix()) {
                let watch = Watch::at(ix, roster.get(ix), self.timeout);
                self.soon.push(if Some(ix) == hurried { Watch { ix, due: 0 } } else { watch });
            }
        }
    }
}

impl Watch {
    /// Nothing can be due before a half timeout of silence is over.
    #[inline]
    pub(super) fn at(ix: PeerIx, peer: Peer<'_>, timeout: Millis) -> Watch {
        let silent_since = if peer.is_awaited() { peer.ping_sent() } else { peer.pong_received() };
        let never = peer.flags().has(PASSIVE) || !(peer.is_awaited() || peer.is_linked());
        Watch { ix, due: if never { u64::MAX } else { silent_since.ms() + timeout.0 / 2 + 1 } }
    }
    #[inline]
    pub(super) fn is_due(&self, now: Stamp) -> bool {
        self.due <= now.ms()
    }
}

#[cfg(test)]
mod tests {
    use crate::context::io::{ConnId, Outbox};
    use crate::context::step::StepContext;
    use crate::shapes::Config;
    use crate::words::{Millis, NodeId, Rng, Seed, Slot, Time};
    use crate::{Cluster, Consequence, DataSide};

    /// A process without data.
    struct Empty;

    impl DataSide for Empty {
        fn offset(&self) -> u64 {
            0
        }
        fn data_age_ms(&self, _: Time) -> u64 {
            0
        }
        fn is_replicating(&self) -> bool {
            false
        }
        fn has_keys_in(&self, _: Slot) -> bool {
            false
        }
        fn draw(&mut self, _: Consequence<'_>, _: &mut StepContext<'_>) {}
    }

    const NODES_CONF: &str = "\
aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191
bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 127.0.0.1:7001@17001 master - 0 0 2 connected 8192-16383
";

    #[test]
    fn a_link_stalls_in_time_though_gossip_told_of_a_pong_in_the_future() {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(2000),
            ..Config::default()
        };
        let now = Time::from_unix_s(1_700_000_000);
        let (rng, out) = (&mut Rng::new(Seed(1), 0), &mut Outbox::default());
        let mut cluster = Cluster::boot(now, &config, Some(NODES_CONF), None, None, rng, out);
        let beside: &mut dyn DataSide = &mut Empty;
        let cx = &mut StepContext { now, config: &config, rng, out, beside };
        let other =
            cluster.find(&"b".repeat(40).parse::<NodeId>().expect("an id")).expect("it is known");
        cluster.cron(cx);
        cluster.connected(ConnId(0), cx);

        cx.now = now + Millis(5000);
        cluster.roster.set_ping_sent(other, super::Stamp::NEVER);
        cluster.roster.set_pong_received(other, (cx.now + Millis(500)).into());
        cluster.rounds.wake();
        cluster.cron(cx);
        cluster.send_ping(other, cx);

        let link = cluster.peer(other).link();
        let ticks = (1..20).find(|_| {
            cx.now += Millis(100);
            cluster.cron(cx);
            cluster.peer(other).link() != link
        });
        assert_eq!(ticks, Some(11), "half a timeout and a tick");
    }
}
