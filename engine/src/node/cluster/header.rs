//! What every packet says of its sender.
//!
//! A replica speaks for its master: it presents the master's slots and config epoch, with its own
//! flags and offset. In Redis: `clusterBuildMessageHdr`. Spec: bus 3.

use super::{BusTurn, Cluster};
use crate::shapes::message::Header;
use crate::words::Host;

impl Cluster {
    pub(super) fn header(&self, turn: &BusTurn<'_>) -> Header {
        let me = self.me();
        let master = me.master().filter(|_| me.is_replica()).map(|ix| self.peer(ix));
        let claim = master.unwrap_or(me);
        Header {
            sender: me.id(),
            current_epoch: self.current_epoch,
            config_epoch: claim.config_epoch(),
            offset: turn.beside.offset(),
            slots: claim.slots().clone(),
            master: master.map(|master| master.id()),
            announced_ip: self.announced_ip(turn),
            port: me.port(),
            bus_port: me.bus_port(),
            flags: me.flags(),
            state_ok: self.state.ok,
            paused: me.is_master() && self.manual.is_pending(),
            force_ack: false,
            hostname: me.hostname().cloned(),
        }
    }

    /// `cluster-announce-ip`, as it is written: nobody asks whether it is an address.
    pub(super) fn announced_ip(&self, turn: &BusTurn<'_>) -> Option<Host> {
        turn.config.announce_ip.as_deref().and_then(Host::read)
    }
}
