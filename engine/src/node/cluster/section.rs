//! The gossip section of a packet: whom it names.
//!
//! A tenth of the cluster, drawn at random, and all whom its sender suspects.
//!
//! Invariant: no packet names its sender, nor a node in handshake, nor anybody twice.
//! In Redis: `clusterSendPing`. Spec: bus 7. What is made of it: `gossip`.

use super::bits::PeerBits;
use super::peer_ix::PeerIx;
use super::roster::Roster;
use super::warm::warm;
use super::{BusTurn, Cluster};
use crate::node::io::Outbox;
use crate::node::scratch::Sample;
use crate::shapes::message::{Flags, Gossip};
use crate::shapes::{CardNo, Cards};
use std::hint::select_unpredictable;

/// However small the cluster, three nodes are named, so that failure reports spread.
const LEAST_WANTED: usize = 3;
/// So many are drawn at most for each who is wanted.
const DRAWS: usize = 3;
/// So many are drawn before any of them is looked at.
const AT_ONCE: usize = 64;
/// A packet's header speaks of its sender, and suspects are appended.
const NEVER_DRAWN: Flags = Flags::MYSELF.with(Flags::PFAIL);
/// Nobody could reach these by what a packet would say.
const NAMELESS: Flags = Flags::HANDSHAKE.with(Flags::NOADDR);
/// What stands where nobody is named yet.
const BLANK: Gossip = PeerBits::new(Flags(0)).tell(CardNo::FIRST, 0);

impl Cluster {
    /// Makes `section` that of the next packet, whatever it held.
    #[inline(always)]
    pub(super) fn build_gossip(&mut self, section: &mut Vec<Gossip>, turn: &mut BusTurn<'_>) {
        let (Outbox { scratch, cards, .. }, roster) = (&mut *turn.out, &mut self.roster);
        // Each who is drawn in vain leaves one fewer to hope for.
        let mut hoped_for = roster.len().saturating_sub(2);
        let wanted = (roster.len() / 10).max(LEAST_WANTED).min(hoped_for);
        if section.len() != wanted {
            section.resize(wanted, BLANK);
        }
        roster.urn().warm();
        warm(roster.all_bits());
        warm(roster.numbers());
        let (mut sample, mut drawn) = (scratch.sample(roster.places()), [PeerIx::MYSELF; AT_ONCE]);
        let (mut filled, mut draws) = (0, wanted * DRAWS);
        while filled < wanted.min(hoped_for) && draws > 0 {
            let drawn = &mut drawn[..(wanted - filled).min(draws).min(AT_ONCE)];
            draws -= drawn.len();
            roster.urn().draw_all(turn.rng, drawn);
            let mut rest = &*drawn;
            loop {
                let room = wanted.min(hoped_for);
                (filled, rest) =
                    name_the_usual(roster, rest, &mut sample, &mut section[..room], filled);
                let Some((&ix, behind)) = rest.split_first().filter(|_| filled < room) else {
                    break;
                };
                rest = behind;
                if !is_worth_telling(roster.bits(ix)) {
                    hoped_for -= usize::from(!roster.bits(ix).flags().has(NEVER_DRAWN));
                } else if sample.names_first(ix.index()) {
                    section[filled] = entry(roster, ix, cards);
                    filled += 1;
                }
            }
        }
        section.truncate(filled);
        if self.pfail_count != 0 {
            self.append_suspects(section, cards);
        }
    }

    /// Whoever is suspected is in every packet: that is how a majority forms.
    #[inline(never)]
    fn append_suspects(&mut self, section: &mut Vec<Gossip>, cards: &mut Cards) {
        let suspects = self
            .roster
            .iter()
            .filter(|(_, peer)| peer.flags().has(Flags::PFAIL) && !peer.flags().has(NAMELESS));
        let suspects: Vec<PeerIx> = suspects.map(|(ix, _)| ix).take(self.pfail_count).collect();
        section.extend(suspects.into_iter().map(|ix| entry(&mut self.roster, ix, cards)));
    }
}

/// Names those who were drawn, behind the `filled` entries of a section, as long as they are linked, well and numbered:
/// nearly all are. Gives how many entries there are then, and who is left. It has no branch on who was named already
/// or is awaited, which nobody can foretell.
#[inline(never)]
fn name_the_usual<'a>(
    roster: &Roster,
    mut drawn: &'a [PeerIx],
    sample: &mut Sample<'_>,
    section: &mut [Gossip],
    mut filled: usize,
) -> (usize, &'a [PeerIx]) {
    let all_bits = roster.all_bits();
    let (numbers, pulses) =
        (&roster.numbers()[..all_bits.len()], &roster.all_pulses()[..all_bits.len()]);
    let mut sample = sample.of(all_bits.len());
    while let [ix, behind @ ..] = drawn {
        let (bits, number) = (all_bits[ix.index()], numbers[ix.index()]);
        let is_usual = bits.is_linked_without(NEVER_DRAWN.with(NAMELESS));
        let (true, Some(number), Some(entry)) = (is_usual, number, section.get_mut(filled)) else {
            break;
        };
        let ping_sent_s =
            select_unpredictable(bits.is_awaited(), &pulses[ix.index()].ping_sent_s, &0);
        *entry = bits.tell(number.long(), *ping_sent_s);
        filled += usize::from(sample.names_first(ix.index()));
        drawn = behind;
    }
    (filled, drawn)
}

#[cold]
fn entry(roster: &mut Roster, ix: PeerIx, cards: &mut Cards) -> Gossip {
    roster.bits(ix).tell(roster.number(ix, cards), roster.pulse(ix).ping_sent_s)
}

fn is_worth_telling(bits: PeerBits) -> bool {
    !bits.flags().has(NEVER_DRAWN.with(NAMELESS)) && (bits.is_linked() || bits.owns_slots())
}

impl PeerBits {
    /// What a packet says of it.
    #[inline(always)]
    const fn tell(self, card: CardNo, ping_sent_s: u32) -> Gossip {
        Gossip { card, ping_sent_s, pong_received_s: self.pong_received_s(), flags: self.flags() }
    }
}
