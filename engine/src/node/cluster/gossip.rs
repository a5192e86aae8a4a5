//! Gossip: what a packet says of third nodes, and what its receiver makes of it.
//!
//! A packet names a few nodes drawn at random, and all that its sender suspects. So news reach
//! everybody without anybody telling everybody.
//!
//! Invariants: no packet names its sender, nor a node in handshake; times travel in whole seconds.
//! In Redis: `clusterSendPing`, `clusterProcessGossipSection`. Spec: bus 7.

use super::bits::PeerBits;
use super::peer_ix::PeerIx;
use super::record::PeerRecord;
use super::roster::Roster;
use super::stamp::Stamp;
use super::warm::warm;
use super::{BusTurn, Cluster};
use crate::node::io::Outbox;
use crate::node::scratch::{Sample, Scratch};
use crate::shapes::message::{Flags, Gossip};
use crate::shapes::{Card, CardNo, Cards, Fact};
use crate::words::{Millis, Rng, Time};

/// However small the cluster, three nodes are named, so that failure reports spread.
const LEAST_WANTED: usize = 3;
/// Clocks may differ a little: a pong from so far in the future is believed.
const FUTURE_TOLERANCE: Millis = Millis(500);
/// A packet's header speaks of its sender, and suspects are appended.
const NEVER_DRAWN: Flags = Flags::MYSELF.with(Flags::PFAIL);
/// Either kind of failure.
const FAILING: Flags = Flags::PFAIL.with(Flags::FAIL);

impl Cluster {
    /// The gossip section of the next packet.
    pub(super) fn build_gossip(&mut self, turn: &mut BusTurn<'_>) -> Vec<Gossip> {
        let Outbox { scratch, cards, .. } = turn.out;
        let known = self.roster.len();
        let wanted = (known / 10).max(LEAST_WANTED).min(known.saturating_sub(2));
        let mut section = scratch.section(wanted + self.pfail_count);
        let unfinished = draw(&self.roster, wanted, turn.rng, scratch, &mut section);
        for &(nth, place) in unfinished {
            section[nth] = self.entry(PeerIx::from_index(place), cards);
        }
        self.append_suspects(&mut section, cards);
        section
    }

    /// Takes in what a packet says of others. A MEET from a stranger has no `sender`: nothing in it
    /// is trusted, but news of life are taken.
    pub(super) fn process_gossip(
        &mut self,
        sender: Option<PeerIx>,
        section: &[Gossip],
        turn: &mut BusTurn<'_>,
    ) {
        let judge = sender.filter(|&ix| self.peer(ix).is_master());
        let latest = Stamp::new(turn.now.unix_ms() + FUTURE_TOLERANCE.0);
        let (places, all_bits) = self.roster.bits_by_card();
        warm(places);
        warm(all_bits);
        let mut rest = section;
        loop {
            if self.reports.is_empty() {
                rest = self.hear_of_the_well(rest, latest);
            }
            let Some((said, behind)) = rest.split_first() else { return };
            rest = behind;
            let roster = &mut self.roster;
            let known = roster.named(said.card);
            let known = known.or_else(|| roster.look_up(said.card, turn.out.cards.get(said.card)));
            match (known, sender) {
                (Some(node), _) => self.hear_of(judge, node, said, turn),
                (None, Some(_)) => self.learn_of(turn.now, said, turn.out),
                (None, None) => {}
            }
        }
    }

    /// Of a node that is well in everybody's eyes there are only news of its life to hear, and nearly all are such.
    /// Gives what is left from the first other one on.
    fn hear_of_the_well<'a>(&mut self, mut section: &'a [Gossip], latest: Stamp) -> &'a [Gossip] {
        let (places, all_bits) = self.roster.bits_by_card();
        while let [said, behind @ ..] = section {
            let Some(&Some(node)) = places.get(said.card.index()) else { break };
            let bits = &mut all_bits[node.index()];
            if bits.flags().with(said.flags).has(FAILING) {
                break;
            }
            bits.hear_pong(said.pong_received_s, latest);
            section = behind;
        }
        section
    }

    fn hear_of(
        &mut self,
        judge: Option<PeerIx>,
        node: PeerIx,
        said: &Gossip,
        turn: &mut BusTurn<'_>,
    ) {
        let failing = said.flags.has(FAILING);
        if let Some(judge) = judge.filter(|_| node != PeerIx::MYSELF) {
            if failing {
                self.hear_report(node, judge, turn);
            } else if self.is_reported(node) {
                self.drop_report(node, judge, turn);
            }
        }
        if !failing {
            let timeout = turn.config.cluster_node_timeout;
            if !self.is_reported(node) || self.valid_reports(turn.now, node, timeout) == 0 {
                let latest = Stamp::new(turn.now.unix_ms() + FUTURE_TOLERANCE.0);
                self.roster.bits_mut(node).hear_pong(said.pong_received_s, latest);
            }
            self.hear_address(node, said, turn.out);
        }
    }

    /// Whoever is suspected is in every packet: that is how a majority forms.
    fn append_suspects(&mut self, section: &mut Vec<Gossip>, cards: &mut Cards) {
        if self.pfail_count == 0 {
            return;
        }
        let suspects = self.roster.iter().filter(|(_, peer)| {
            peer.flags().has(Flags::PFAIL)
                && !peer.flags().has(Flags::HANDSHAKE.with(Flags::NOADDR))
        });
        let suspects: Vec<PeerIx> = suspects.map(|(ix, _)| ix).take(self.pfail_count).collect();
        section.extend(suspects.into_iter().map(|ix| self.entry(ix, cards)));
    }

    fn entry(&mut self, ix: PeerIx, cards: &mut Cards) -> Gossip {
        let card = self.roster.number(ix, cards);
        self.roster.bits(ix).tell(card, self.peer(ix).ping_sent())
    }

    /// A node that does not answer here, but answers somebody else at another address, has moved.
    #[inline]
    fn hear_address(&mut self, node: PeerIx, said: &Gossip, out: &mut Outbox) {
        let peer = self.roster.get(node);
        if !peer.flags().has(FAILING) || said.flags.has(Flags::NOADDR) {
            return;
        }
        let Card { ip, port, bus_port, .. } = **out.cards.get(said.card);
        if (peer.ip(), peer.port(), peer.bus_port()) == (ip, port, bus_port) {
            return;
        }
        self.free_link(node, out);
        self.set_address(node, ip, port, bus_port, out);
    }

    /// A node that a trusted node knows is trusted: no handshake, its flags as they are told.
    fn learn_of(&mut self, now: Time, said: &Gossip, out: &mut Outbox) {
        if said.flags.has(Flags::NOADDR) || self.is_banned(now, &out.cards.get(said.card).node) {
            return;
        }
        if self.roster.is_full() {
            return;
        }
        let nothing = self.slots.nothing.clone();
        let card = out.cards.get(said.card).clone();
        let peer = card.node;
        self.add_peer(said.flags, PeerRecord::new(card, Stamp::from(now), nothing));
        out.note(Fact::NodeJoined { peer });
    }
}

/// Draws up to `wanted` nodes into a section. It reads their bits and numbers and nothing else, so that no draw waits
/// for the one before: the entries that need more are returned, by their place in the section.
fn draw<'a>(
    roster: &Roster,
    wanted: usize,
    rng: &mut Rng,
    scratch: &'a mut Scratch,
    section: &mut Vec<Gossip>,
) -> &'a [(usize, usize)] {
    let (urn, all_bits, numbers) = (roster.urn(), roster.all_bits(), roster.numbers());
    urn.warm();
    warm(all_bits);
    warm(numbers);
    let Sample { packet, named, unfinished } = scratch.sample(all_bits.len());
    let (mut luck, mut entries) = (rng.clone(), std::mem::take(section));
    let (mut fresh, mut draws) = (roster.len().saturating_sub(2), wanted * 3);
    while fresh > 0 && entries.len() < wanted && draws > 0 {
        let missing = (wanted - entries.len()).min(draws);
        draws -= missing;
        for _ in 0..missing {
            let ix = urn.draw(&mut luck);
            let (bits, named) = (all_bits[ix.index()], &mut named[ix.index()]);
            if fresh == 0 || *named == packet || bits.flags().has(NEVER_DRAWN) {
                continue;
            }
            fresh -= 1;
            if is_worth_telling(bits) {
                *named = packet;
                let number = numbers.get(ix.index()).copied().flatten();
                if number.is_none() || bits.is_awaited() {
                    unfinished.push((entries.len(), ix.index()));
                }
                entries.push(bits.tell(number.unwrap_or(CardNo::FIRST), Stamp::NEVER));
            }
        }
    }
    (*rng, *section) = (luck, entries);
    unfinished
}

impl PeerBits {
    /// What a packet says of it.
    #[inline(always)]
    fn tell(self, card: CardNo, ping_sent: Stamp) -> Gossip {
        Gossip {
            card,
            ping_sent_s: (ping_sent.ms() / 1000) as u32,
            pong_received_s: (self.pong_received().ms() / 1000) as u32,
            flags: self.flags(),
        }
    }
}

#[inline(always)]
fn is_worth_telling(bits: PeerBits) -> bool {
    let named = !bits.flags().has(Flags::HANDSHAKE.with(Flags::NOADDR));
    named && (bits.is_linked() || bits.owns_slots())
}
