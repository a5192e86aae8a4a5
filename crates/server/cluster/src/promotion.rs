//! Promotion: a replica takes its master's place.
//!
//! In Redis: `clusterFailoverReplaceYourMaster`. Spec: failover 4.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster, ClusterEffect};
use slotlab_common::model::ServerEvent;

impl Cluster {
    /// Makes this replica a master, gives it its old master's slots, and broadcasts a PONG.
    pub(super) fn replace_master(&mut self, cx: &mut BusContext<'_>) {
        let Some(old) = self.me().master().filter(|_| self.me().is_replica()) else {
            return;
        };
        self.log_topology(cx.out, |it| {
            format!(
                "Setting myself to primary in shard {} after failover; my old primary is {}",
                it.shard(PeerIx::MYSELF),
                it.label(old)
            )
        });
        self.promote_peer(PeerIx::MYSELF, cx.out);
        self.reset_election();
        ClusterEffect::BecomeMaster.apply(cx);
        let slots = self.peer(old).slots().clone();
        for slot in slots.iter() {
            self.slots.reassign(&mut self.roster, slot, PeerIx::MYSELF);
        }
        let (epoch, slots) = (self.me().config_epoch(), u32::from(slots.len()));
        cx.out.record_event(ServerEvent::Promoted { epoch, slots });
        self.update_state(cx);
        self.save_config();
        cx.out.disk_syncs += 1;
        self.broadcast_pong(cx);
        self.manual.reset();
    }
}
