//! Saves a node's cluster view as `nodes.conf`.
//!
//! To make saving cheap, the text is generated only when the file is read, by the user or by the next start. It is the
//! current view minus what the node has learnt since the last save: a node that was added or flagged `PFAIL` records
//! the save count at that time, and ping and pong times are copied at each save. All other changes trigger a save of
//! their own.
//!
//! Invariant: a vote, an epoch and a slot claim are saved before the packet that announces them is sent.
//!
//! In Redis: `clusterSaveConfig`. Spec: bus 9. The file is parsed in `parse_conf`.

use super::Cluster;
use super::bits_table::BitsTable;
use super::peer_ix::PeerIx;
use super::roster::Peer;
use super::stamp::Stamp;
use slotlab_common::model::Epoch;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, Topology};
use std::sync::Arc;

/// The saved state that cannot be derived from the current view.
#[derive(Clone, Debug, Default)]
pub(super) struct File {
    saves: u32,
    current_epoch: Epoch,
    last_vote_epoch: Epoch,
    /// Whether the node knew its own ports at the save. On a first start, the first save is too early for that.
    ports_known: bool,
    /// The pong times at the save, by peer index. This is one cheap copy, since a node saves on the first packet of
    /// every replica.
    bits: triomphe::Arc<BitsTable>,
    /// The times of the unanswered pings, sorted by peer index. It may include some that have been answered since.
    pings: Vec<(PeerIx, Stamp)>,
    /// The number of pings sent when `pings` was last rebuilt.
    pings_sent: u64,
}

impl File {
    pub(super) fn saves(&self) -> u32 {
        self.saves
    }
}

impl Cluster {
    /// Writes `nodes.conf`. In Redis: `clusterSaveConfigOrDie`.
    pub fn save_config(&mut self) {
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
            file.pings
                .extend(roster.ping_pending_peers().map(|ix| (ix, roster.activity(ix).ping_sent)));
        }
    }

    /// The text of `nodes.conf` as last saved, or `None` before the first save.
    pub fn saved_conf(&self) -> Option<Arc<str>> {
        if self.file.saves == 0 {
            return None;
        }
        let was_saved =
            |peer: Peer<'_>| peer.saves_when_added() < self.file.saves && !peer.in_handshake();
        let lines =
            self.peers().filter(|(_, peer)| was_saved(*peer)).map(|(ix, _)| self.saved_line(ix));
        let nodes = lines.collect();
        let (current_epoch, last_vote_epoch) = (self.file.current_epoch, self.file.last_vote_epoch);
        let vars = format!("vars currentEpoch {current_epoch} lastVoteEpoch {last_vote_epoch}\n");
        Some(format!("{}{vars}", Topology { nodes }).into())
    }

    fn saved_line(&self, ix: PeerIx) -> NodeLine {
        let mut line = self.node_line(ix);
        if let Some(bits) = self.file.bits.rows().get(ix.index()) {
            let ping = self.file.pings.binary_search_by_key(&ix, |ping| ping.0);
            let ping = ping.ok().filter(|_| bits.is_ping_pending());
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
