//! Raises this node's config epoch without an election: on request, or when two masters have the same config epoch.
//! Epochs are the cluster's logical clock.
//!
//! In Redis: `clusterBumpConfigEpochWithoutConsensus`, `clusterHandleConfigEpochCollision`.
//! Spec: epochs 1 to 3.

use super::Cluster;
use super::peer_ix::PeerIx;
use slotlab_common::model::message::Header;
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_context::io::Outbox;

impl Cluster {
    /// The greatest epoch that this node knows of.
    fn greatest_epoch(&self) -> Epoch {
        self.peers().map(|(_, peer)| peer.config_epoch()).fold(self.current_epoch, Ord::max)
    }

    /// Increments the current epoch and makes it this node's config epoch.
    fn take_next_epoch(&mut self) -> Epoch {
        self.current_epoch = self.current_epoch.next();
        self.roster.set_config_epoch(PeerIx::MYSELF, self.current_epoch);
        self.save_and_fsync();
        self.current_epoch
    }

    /// Takes a new config epoch, unless this node's is the greatest already.
    pub(super) fn bump_epoch(&mut self, out: &mut Outbox) -> Option<Epoch> {
        let my_epoch = self.me().config_epoch();
        if my_epoch != Epoch(0) && my_epoch == self.greatest_epoch() {
            return None;
        }
        let epoch = self.take_next_epoch();
        out.record_event(ServerEvent::EpochBumped { epoch });
        Some(epoch)
    }

    /// Resolves a config epoch collision between two masters: the one with the smaller ID takes a new epoch.
    pub(super) fn resolve_collision(&mut self, sender: PeerIx, header: &Header, out: &mut Outbox) {
        let (me, peer) = (self.me(), self.peer(sender));
        let must_bump = me.is_master()
            && peer.is_master()
            && header.config_epoch == me.config_epoch()
            && peer.id() > me.id();
        if must_bump {
            let epoch = self.take_next_epoch();
            out.record_event(ServerEvent::EpochCollision { peer: header.sender, epoch });
        }
    }
}
