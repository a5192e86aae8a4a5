//! `nodes.conf`: the cluster's memory on disk.
//!
//! The text is made only when somebody reads the file (a person, or the next start). Saving is
//! cheap: the file is this node's view, without what it learnt since. Who became known or suspected
//! after the last save carries the number of saves at that time; ping and pong times are kept.
//!
//! Invariant: a vote, an epoch and a claim are saved before the packet that tells of them leaves.
//! In Redis: `clusterSaveConfig`. Spec: bus 9. How it is read: `recall`.
//! Absent: other changes without a save of their own, since there are none.

use super::Cluster;
use super::bits_table::BitsTable;
use super::peer_ix::PeerIx;
use super::roster::Peer;
use super::stamp::Stamp;
use crate::shapes::Epoch;
use crate::shapes::message::Flags;
use crate::shapes::topology::{NodeLine, Topology};
use std::sync::Arc;

/// What is on disk beside the view itself.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    saves: u32,
    current_epoch: Epoch,
    last_vote_epoch: Epoch,
    /// Whether the node knew its own ports: the first save at a first start is too early for that.
    ports_known: bool,
    /// When each had answered, by place. Bits are one copy: a node saves for the first packet of every replica.
    bits: triomphe::Arc<BitsTable>,
    /// When those were pinged who had not, by place; and perhaps some who had.
    pings: Vec<(PeerIx, Stamp)>,
    /// What the roster counted when those were listed.
    pings_sent: u64,
}

impl File {
    pub(super) fn saves(&self) -> u32 {
        self.saves
    }
}

impl Cluster {
    /// In Redis: `clusterSaveConfigOrDie`.
    pub(super) fn write_conf(&mut self) {
        self.todo.save = false;
        let ports_known = self.last_header().map_or_else(|| self.me().port(), |it| it.port) != 0;
        let (file, roster) = (&mut self.file, &self.roster);
        file.saves += 1;
        (file.current_epoch, file.last_vote_epoch) = (self.current_epoch, self.last_vote_epoch);
        file.ports_known = ports_known;
        match triomphe::Arc::get_mut(&mut file.bits) {
            Some(bits) => bits.copy_from(roster.bits_table()),
            None => file.bits = roster.bits_table().clone().into(),
        }
        if std::mem::replace(&mut file.pings_sent, roster.pings_sent()) != roster.pings_sent() {
            file.pings.clear();
            file.pings.extend(roster.awaited().map(|ix| (ix, roster.activity(ix).ping_sent)));
        }
    }

    /// The text of `nodes.conf` as last saved, or `None` before the first save.
    pub fn saved_conf(&self) -> Option<Arc<str>> {
        if self.file.saves == 0 {
            return None;
        }
        let saved = |peer: Peer<'_>| peer.added() < self.file.saves && !peer.in_handshake();
        let lines =
            self.peers().filter(|(_, peer)| saved(*peer)).map(|(ix, _)| self.saved_line(ix));
        let nodes = lines.collect();
        let (current_epoch, last_vote_epoch) = (self.file.current_epoch, self.file.last_vote_epoch);
        let vars = format!("vars currentEpoch {current_epoch} lastVoteEpoch {last_vote_epoch}\n");
        Some(format!("{}{vars}", Topology { nodes }).into())
    }

    fn saved_line(&self, ix: PeerIx) -> NodeLine {
        let mut line = self.node_line(ix);
        if let Some(bits) = self.file.bits.rows().get(ix.index()) {
            let ping = self.file.pings.binary_search_by_key(&ix, |ping| ping.0);
            let ping = ping.ok().filter(|_| bits.is_awaited());
            line.ping_sent = ping.map_or(0, |at| self.file.pings[at].1.ms());
            line.pong_received = self.file.bits.pong_received(ix).ms();
        }
        if self.suspected.get(&ix).is_some_and(|&saves| saves >= self.file.saves) {
            line.flags.remove(Flags::PFAIL);
        }
        if self.rules.shard_ids {
            line.address.hostname = Some(self.nodes_conf_extensions(ix));
        }
        if ix == PeerIx::MYSELF && self.rules.own_pong_is_zero {
            line.pong_received = 0;
        }
        if ix == PeerIx::MYSELF && !self.file.ports_known {
            (line.address.port, line.address.bus_port) = (0, 0);
        }
        line
    }
}
