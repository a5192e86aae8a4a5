//! The roster: the table of all nodes that one node knows, itself included.
//!
//! A thousand nodes have a million rows in total, so each row is split by access pattern. Gossip touches `bits` (four
//! bytes per peer) and `directory`. Every packet updates its sender's entry in `activities` and checks the one in
//! `relations` (links, master and slots). The rest is in `records`, and data that few peers have is in separate maps.
//! Snapshots share the rarely changing tables whole, and `relations` and `records` page by page.
//!
//! Invariants: index 0 is the node itself; the marks in a peer's `bits` agree with its entry in `relations`; a master's list
//! of replicas holds exactly the nodes that have it as their master.
//! In Redis: `server.cluster->nodes`.

mod peer;

pub use peer::{FailureReport, Peer};

use super::activity::PeerActivity;
use super::bits::PeerBits;
use super::bits_table::BitsTable;
use super::directory::Directory;
use super::numbering::{Numbering, ShortCardNo};
use super::order::HashOrder;
use super::pages::Pages;
use super::peer_ix::PeerIx;
use super::record::{BusLink, PeerRecord};
use super::relations::{Inbound, Outbound, PeerRelations};
use super::stamp::Stamp;
use slotlab_common::model::message::Flags;
use slotlab_common::model::{Card, CardNo, Cards, Epoch};
use slotlab_common::primitives::{NodeId, SlotSet};
use std::collections::BTreeMap;
use std::sync::Arc;

/// All known nodes.
#[derive(Clone, Debug)]
pub(super) struct Roster {
    bits: BitsTable,
    activities: Vec<PeerActivity>,
    order: Arc<HashOrder>,
    numbering: Arc<Numbering>,
    directory: Directory,
    /// Whether a card number was recorded since `directory` was built.
    directory_is_stale: bool,
    relations: Pages<PeerRelations>,
    records: Pages<PeerRecord>,
    /// The empty slot set, shared by all peers without slots.
    empty_slots: Arc<SlotSet>,
    hostnames: BTreeMap<PeerIx, Arc<str>>,
    fail_times: BTreeMap<PeerIx, Stamp>,
    vacant: Vec<PeerIx>,
    /// The number of peers with an unanswered ping.
    pending_ping_count: usize,
    pings_sent: u64,
    /// Incremented by every change that can affect a packet header, except changes of flags.
    revision: u64,
}

impl Roster {
    /// A roster that knows only the node itself.
    pub(super) fn new(
        flags: Flags,
        myself: PeerRecord,
        no_slots: Arc<SlotSet>,
        hash_key: u64,
    ) -> Roster {
        let mut roster = Roster {
            bits: BitsTable::default(),
            activities: Vec::new(),
            order: Arc::new(HashOrder::new(hash_key)),
            numbering: Arc::default(),
            directory: Directory::default(),
            directory_is_stale: false,
            relations: Pages::new(),
            records: Pages::new(),
            empty_slots: no_slots,
            hostnames: BTreeMap::new(),
            fail_times: BTreeMap::new(),
            vacant: Vec::new(),
            pending_ping_count: 0,
            pings_sent: 0,
            revision: 0,
        };
        roster.add(flags, myself);
        roster
    }

    /// Panics if the redundant copies of a peer's data disagree.
    pub(super) fn check(&self, ix: PeerIx) {
        let (bits, relations) = (self.bits(ix), self.relations(ix));
        assert_eq!(
            bits.is_ping_pending(),
            self.activity(ix).ping_sent.is_set(),
            "the mark of a ping"
        );
        assert_eq!(bits.is_linked(), relations.outbound.is_some(), "the mark of a link");
        assert_eq!(bits.owns_slots(), !relations.slots.is_empty(), "the mark of slots");
        let listed = self.known_number(ix).and_then(|number| self.directory.peer_by_card(number));
        let may_be_missing = self.directory_is_stale || self.known_number(ix).is_none();
        assert!(listed.map_or(may_be_missing, |at| at == ix), "the directory has its card");
        let number = self.directory.number(ix);
        assert!(number.is_none_or(|it| self.known_number(ix) == Some(it)), "and no other");
        let follows = |replica| self.relations(replica).master == Some(ix);
        assert!(self.get(ix).replicas().all(follows), "a master's replicas follow it");
        let lists_this_replica = |master| self.get(master).replicas().any(|replica| replica == ix);
        assert!(relations.master.is_none_or(lists_this_replica), "a replica is among its master's");
    }

    /// How many nodes are known, the node itself and handshakes included.
    #[inline]
    pub(super) fn len(&self) -> usize {
        self.directory.len()
    }
    /// Whether the node limit is reached. It equals the number of slots, far below the limit of a `PeerIx`.
    pub(super) fn is_full(&self) -> bool {
        16_384 <= self.len()
    }
    /// The peer indices in use, in hash order.
    #[inline]
    pub(super) fn order(&self) -> &[PeerIx] {
        self.order.indices()
    }
    /// A read-only view of one peer.
    #[inline]
    pub(super) fn get(&self, ix: PeerIx) -> Peer<'_> {
        Peer::new(self, ix)
    }
    /// All nodes, in hash order.
    pub(super) fn iter(&self) -> impl Iterator<Item = (PeerIx, Peer<'_>)> {
        self.order().iter().map(|&ix| (ix, self.get(ix)))
    }
    /// The number of rows, including vacant ones.
    #[inline]
    pub(super) fn row_count(&self) -> usize {
        self.all_bits().len()
    }
    /// The `PeerBits` of every row, including vacant ones, by peer index.
    pub(super) fn all_bits(&self) -> &[PeerBits] {
        self.bits.rows()
    }
    /// The `PeerBits` of every row together with the pong times.
    #[inline]
    pub(super) fn bits_table(&self) -> &BitsTable {
        &self.bits
    }
    #[inline]
    pub(super) fn set_pong_received(&mut self, ix: PeerIx, at: Stamp) {
        self.bits.set_pong_received(ix, at);
    }
    pub(super) fn apply_gossiped_pong(&mut self, ix: PeerIx, seen_s: u32) {
        self.bits.merge_gossip_pong(ix, seen_s);
    }
    /// The `PeerActivity` of every row, including vacant ones, by peer index.
    #[inline]
    pub(super) fn all_activities(&self) -> &[PeerActivity] {
        &self.activities
    }
    /// Whether any peer has an unanswered ping.
    #[inline]
    pub(super) fn has_pending_ping(&self) -> bool {
        self.pending_ping_count != 0
    }
    /// Counts how often a `ping_sent` time was set. While it is unchanged, no new ping has become pending.
    pub(super) fn pings_sent(&self) -> u64 {
        self.pings_sent
    }
    /// The peers with an unanswered ping, by ascending index.
    pub(super) fn ping_pending_peers(&self) -> impl Iterator<Item = PeerIx> {
        const RUN: usize = 32;
        let runs = self.all_bits().chunks(RUN).enumerate();
        let pending =
            runs.filter(|(_, run)| PeerBits::any(run).is_ping_pending()).flat_map(|(nth, run)| {
                (nth * RUN..).zip(run).filter(|(_, bits)| bits.is_ping_pending())
            });
        pending.take(self.pending_ping_count).map(|(index, _)| PeerIx::from_index(index))
    }
    /// The index of the node with this ID.
    #[inline]
    pub(super) fn find(&self, id: &NodeId) -> Option<PeerIx> {
        self.order.find(id, |ix| self.record(ix).card.node == *id)
    }

    #[inline]
    pub(super) fn bits(&self, ix: PeerIx) -> PeerBits {
        self.bits.rows()[ix.index()]
    }
    #[inline]
    pub(super) fn bits_mut(&mut self, ix: PeerIx) -> &mut PeerBits {
        &mut self.bits.rows_mut()[ix.index()]
    }
    #[inline]
    pub(super) fn relations(&self, ix: PeerIx) -> &PeerRelations {
        self.relations.get(ix.index())
    }
    /// Mutable access to a peer's `PeerRelations`. Use it only for fields that no other table duplicates.
    pub(super) fn relations_mut(&mut self, ix: PeerIx) -> &mut PeerRelations {
        self.revision += 1;
        self.relations.get_mut(ix.index())
    }
    #[inline]
    pub(super) fn record(&self, ix: PeerIx) -> &PeerRecord {
        self.records.get(ix.index())
    }
    /// Mutable access to a peer's record. Use it only for fields that no other table duplicates.
    pub(super) fn record_mut(&mut self, ix: PeerIx) -> &mut PeerRecord {
        self.revision += 1;
        self.records.get_mut(ix.index())
    }
    /// A change counter. While it is unchanged, so are `relations`, `records`, the hostnames and the config epoch in this
    /// node's header.
    #[inline]
    pub(super) fn revision(&self) -> u64 {
        self.revision
    }
    #[inline]
    pub(super) fn activity(&self, ix: PeerIx) -> &PeerActivity {
        &self.activities[ix.index()]
    }
    #[inline]
    pub(super) fn set_data_received(&mut self, ix: PeerIx, at: Stamp) {
        self.activities[ix.index()].data_received = at;
    }
    #[inline]
    pub(super) fn set_offset(&mut self, ix: PeerIx, offset: u64) {
        self.activities[ix.index()].offset = offset;
    }
    pub(super) fn set_config_epoch(&mut self, ix: PeerIx, epoch: Epoch) {
        self.activities[ix.index()].config_epoch = epoch;
        let is_in_header =
            ix == PeerIx::MYSELF || self.relations(PeerIx::MYSELF).master == Some(ix);
        self.revision += u64::from(is_in_header);
    }
    #[inline]
    pub(super) fn set_ping_sent(&mut self, ix: PeerIx, at: Stamp) {
        let activity = &mut self.activities[ix.index()];
        (activity.ping_sent, activity.ping_sent_s) = (at, (at.ms() / 1000) as u32);
        self.pending_ping_count = self.pending_ping_count + usize::from(at.is_set())
            - usize::from(self.bits(ix).is_ping_pending());
        self.pings_sent += u64::from(at.is_set());
        self.bits_mut(ix).mark_ping_pending(at.is_set());
    }
    pub(super) fn set_link(&mut self, ix: PeerIx, link: Option<BusLink>) {
        self.relations_mut(ix).outbound =
            link.map(|BusLink { conn, up, .. }| Outbound { conn, up });
        if let Some(link) = link {
            self.record_mut(ix).outbound_created = link.created;
        }
        self.bits_mut(ix).mark_linked(link.is_some());
    }
    pub(super) fn set_inbound(&mut self, ix: PeerIx, link: BusLink, is_from_peer_ip: bool) {
        self.relations_mut(ix).inbound = Some(Inbound { conn: link.conn, is_from_peer_ip });
        self.record_mut(ix).inbound_created = link.created;
    }
    /// Records whether the peer's inbound connection, if any, is known to come from its stored IP address.
    pub(super) fn set_from_peer_ip(&mut self, ix: PeerIx, is_known: bool) {
        if let Some(inbound) = &mut self.relations_mut(ix).inbound {
            inbound.is_from_peer_ip = is_known;
        }
    }
    pub(super) fn set_slots(&mut self, ix: PeerIx, slots: Arc<SlotSet>) {
        self.bits_mut(ix).mark_slots(!slots.is_empty());
        self.relations_mut(ix).slots = slots;
    }
    pub(super) fn clear_slots(&mut self, ix: PeerIx) {
        self.set_slots(ix, self.empty_slots.clone());
    }

    #[inline]
    pub(super) fn hostname(&self, ix: PeerIx) -> Option<&Arc<str>> {
        if self.hostnames.is_empty() { None } else { self.hostnames.get(&ix) }
    }
    pub(super) fn set_hostname(&mut self, ix: PeerIx, hostname: Option<Arc<str>>) {
        self.revision += 1;
        match hostname {
            Some(hostname) => self.hostnames.insert(ix, hostname),
            None => self.hostnames.remove(&ix),
        };
    }
    pub(super) fn fail_time(&self, ix: PeerIx) -> Stamp {
        self.fail_times.get(&ix).copied().unwrap_or(Stamp::NEVER)
    }
    pub(super) fn set_fail_time(&mut self, ix: PeerIx, at: Stamp) {
        self.fail_times.insert(ix, at);
    }

    /// The peer with this card number, if the number has been recorded. Otherwise use `look_up`.
    #[inline]
    pub(super) fn peer_by_card(&self, number: CardNo) -> Option<PeerIx> {
        self.numbering.peer_ix(number)
    }
    /// The lookup tables for gossip.
    #[inline]
    pub(super) fn directory(&self) -> &Directory {
        &self.directory
    }
    /// The tables that processing received gossip reads and writes.
    #[inline]
    pub(super) fn gossip_tables_mut(&mut self) -> (&Directory, &mut BitsTable) {
        (&self.directory, &mut self.bits)
    }
    /// Adds the card numbers recorded since the last cron tick to the directory.
    #[inline]
    pub(super) fn complete_directory(&mut self) {
        if self.directory_is_stale {
            self.renew_directory();
        }
    }
    fn renew_directory(&mut self) {
        (self.directory, self.directory_is_stale) =
            (Directory::of(&self.order, &self.numbering), false);
    }
    /// Finds a peer by the ID in `card`, whatever its address. Records `number` for it if the address matches too.
    pub(super) fn look_up(&mut self, number: CardNo, card: &Arc<Card>) -> Option<PeerIx> {
        let ix = self.find(&card.node)?;
        if self.get(ix).card() == card {
            self.note_number(ix, number, card);
        }
        Some(ix)
    }
    /// The peer's card number, if one has been recorded.
    #[inline]
    pub(super) fn known_number(&self, ix: PeerIx) -> Option<CardNo> {
        self.numbering.card_number(ix).map(ShortCardNo::to_card_no)
    }
    /// The peer's card number. Interns its ID and address in `cards` if it has none yet.
    pub(super) fn number(&mut self, ix: PeerIx, cards: &mut Cards) -> CardNo {
        self.known_number(ix).unwrap_or_else(|| {
            let number = cards.number(self.get(ix).card());
            self.note_number(ix, number, cards.get(number));
            number
        })
    }
    /// Records a peer's card number and replaces its card with the shared copy `card`.
    fn note_number(&mut self, ix: PeerIx, number: CardNo, card: &Arc<Card>) {
        let Some(short) = ShortCardNo::of(number) else { return };
        Arc::make_mut(&mut self.numbering).insert(ix, short);
        self.directory_is_stale = true;
        self.record_mut(ix).card = card.clone();
    }
    /// Mutable access to a peer's ID and address. This discards its card number.
    pub(super) fn card_mut(&mut self, ix: PeerIx) -> &mut Card {
        if self.known_number(ix).is_some() {
            Arc::make_mut(&mut self.numbering).remove(ix);
            self.renew_directory();
        }
        Arc::make_mut(&mut self.record_mut(ix).card)
    }

    /// Adds a node with a new ID, reusing a vacant row if there is one.
    pub(super) fn add(&mut self, flags: Flags, record: PeerRecord) -> PeerIx {
        let id = record.card.node;
        debug_assert!(self.find(&id).is_none(), "a node has one place");
        let ix = match self.vacant.pop() {
            Some(ix) => {
                self.bits.add_peer(ix, flags);
                self.activities[ix.index()] = PeerActivity::default();
                *self.relations_mut(ix) = PeerRelations::empty(self.empty_slots.clone());
                *self.record_mut(ix) = record;
                ix
            }
            None => self.push(flags, record),
        };
        let order = Arc::make_mut(&mut self.order);
        if order.is_full() {
            order.grow(|ix| self.records.get(ix.index()).card.node);
        }
        order.insert(ix, &id);
        self.renew_directory();
        ix
    }
    /// Adds many nodes without flags. Their IDs must be new and distinct, and no row may be vacant.
    pub(super) fn add_all(&mut self, records: impl Iterator<Item = PeerRecord>) {
        debug_assert!(self.vacant.is_empty());
        let new: Vec<PeerIx> = records.map(|record| self.push(Flags::default(), record)).collect();
        self.activities.shrink_to_fit();
        Arc::make_mut(&mut self.order)
            .insert_all(&new, |ix| self.records.get(ix.index()).card.node);
        self.renew_directory();
    }
    /// Appends a row to every table.
    fn push(&mut self, flags: Flags, record: PeerRecord) -> PeerIx {
        let ix = PeerIx::from_index(self.row_count());
        self.bits.add_peer(ix, flags);
        self.activities.push(PeerActivity::default());
        self.relations.push(PeerRelations::empty(self.empty_slots.clone()));
        self.records.push(record);
        Arc::make_mut(&mut self.numbering).add_row();
        ix
    }
    /// Removes a node and marks its row as vacant.
    pub(super) fn remove(&mut self, ix: PeerIx) {
        let id = self.get(ix).id();
        Arc::make_mut(&mut self.order).remove(ix, &id);
        Arc::make_mut(&mut self.numbering).remove(ix);
        self.set_ping_sent(ix, Stamp::NEVER);
        self.hostnames.remove(&ix);
        self.fail_times.remove(&ix);
        self.vacant.push(ix);
        self.renew_directory();
    }
    /// Gives a node another id, and with it another bucket.
    pub(super) fn rename(&mut self, ix: PeerIx, id: NodeId) {
        let old = self.get(ix).id();
        self.card_mut(ix).node = id;
        let order = Arc::make_mut(&mut self.order);
        order.remove(ix, &old);
        order.insert(ix, &id);
        self.renew_directory();
    }

    /// Appends `replica` to the replicas of `master`.
    pub(super) fn add_replica(&mut self, master: PeerIx, replica: PeerIx) {
        debug_assert!(self.relations(replica).master.is_none(), "it follows nobody yet");
        match self.get(master).replicas().last() {
            Some(last) => self.record_mut(last).next_replica = Some(replica),
            None => self.record_mut(master).first_replica = Some(replica),
        }
        self.record_mut(replica).next_replica = None;
        self.relations_mut(replica).master = Some(master);
    }
    /// Detaches `replica` from its master and returns that master.
    pub(super) fn remove_replica(&mut self, replica: PeerIx) -> Option<PeerIx> {
        let master = self.relations_mut(replica).master.take()?;
        let next = self.record_mut(replica).next_replica.take();
        let before = self.get(master).replicas().take_while(|&ix| ix != replica).last();
        match before {
            Some(before) => self.record_mut(before).next_replica = next,
            None => self.record_mut(master).first_replica = next,
        }
        Some(master)
    }
}

#[cfg(test)]
mod check {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed, SlotSet};

    fn peer(rng: &mut Rng) -> PeerRecord {
        let card = Arc::new(Card::named(NodeId::random(rng)));
        PeerRecord::new(card, Stamp::new(1))
    }

    fn roster(nodes: usize, rng: &mut Rng) -> Roster {
        let mut roster =
            Roster::new(Flags::MASTER, peer(rng), Arc::new(SlotSet::EMPTY), rng.next_u64());
        for _ in 1..nodes {
            roster.add(Flags::MASTER, peer(rng));
        }
        roster
    }

    #[test]
    fn every_node_is_found_by_its_id_after_growth_and_removal() {
        let mut rng = Rng::new(Seed(7), 0);
        let mut roster = roster(100, &mut rng);
        let gone = roster.order()[50];
        let gone_id = roster.get(gone).id();
        roster.remove(gone);
        assert_eq!(roster.find(&gone_id), None);
        assert_eq!(roster.len(), 99);
        assert_eq!(roster.order.buckets(), 128);
        for (ix, peer) in roster.iter() {
            assert_eq!(roster.find(&peer.id()), Some(ix));
        }
        assert_eq!(roster.add(Flags::MASTER, peer(&mut rng)), gone, "a free place is used again");
    }

    #[test]
    fn a_card_whose_number_is_too_long_to_note_is_still_found() {
        let (mut rng, mut cards) = (Rng::new(Seed(9), 0), Cards::default());
        let mut roster = roster(3, &mut rng);
        for _ in 0..u16::MAX {
            cards.number(&Arc::new(Card::named(NodeId::random(&mut rng))));
        }
        let ix = roster.order()[1];
        let number = roster.number(ix, &mut cards);
        assert_eq!((number.index(), roster.peer_by_card(number)), (65_535, None));
        assert_eq!(roster.number(ix, &mut cards), number);
        assert_eq!(roster.look_up(number, cards.get(number)), Some(ix));
    }

    #[test]
    fn a_draw_reaches_every_node() {
        let mut rng = Rng::new(Seed(8), 0);
        let roster = roster(20, &mut rng);
        let mut seen = [false; 20];
        for _ in 0..2000 {
            seen[roster.directory().sampler().draw(&mut rng).index()] = true;
        }
        assert_eq!(seen, [true; 20]);
    }
}
