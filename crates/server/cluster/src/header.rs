//! Builds and caches the header of a bus packet, which describes the sender.
//!
//! A replica sends its master's slots and config epoch, with its own flags and replication offset. In Redis:
//! `clusterBuildMessageHdr`. Spec: bus 3.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster};
use slotlab_common::model::message::{Header, HeaderCards};
use slotlab_common::primitives::Host;
use std::sync::Arc;

/// A cached header that packets share until one of its fields changes, because building one reads five tables.
#[derive(Clone, Debug)]
pub(super) struct SharedHeader {
    header: Arc<Header>,
    cards: HeaderCards,
    /// The roster's `revision` when the header was built. A configuration change also increments it.
    revision: u64,
    knows_own_ip: bool,
}

impl Cluster {
    /// The header of the next packet.
    #[inline]
    pub(super) fn next_header(&mut self, cx: &BusContext<'_>) -> (Arc<Header>, HeaderCards) {
        let me = self.me();
        let is_current = |SharedHeader { header, .. }: &&SharedHeader| {
            (header.flags == me.flags())
                & (header.current_epoch == self.current_epoch)
                & (header.offset == cx.others.offset())
                & (header.state_ok == self.state.ok)
                & (header.paused == (self.manual.is_pending() && me.is_master()))
        };
        match self.cached_header().filter(is_current) {
            Some(SharedHeader { header, cards, .. }) => {
                debug_assert_eq!(**header, self.header(cx), "a header is never out of date");
                (header.clone(), *cards)
            }
            None => self.rebuild_shared_header(cx),
        }
    }

    /// Whether the cached header shows that this node knows its own IP. False if there is no valid cached header.
    #[inline]
    pub(super) fn header_has_own_ip(&self) -> bool {
        self.cached_header().is_some_and(|shared| shared.knows_own_ip)
    }

    /// The cached header, if its ID and address are still current. It is cheaper to read than this node's roster entry.
    pub(super) fn last_header(&self) -> Option<&Header> {
        self.cached_header().map(|shared| &*shared.header)
    }

    #[inline]
    fn cached_header(&self) -> Option<&SharedHeader> {
        self.shared_header.as_ref().filter(|shared| shared.revision == self.roster.revision())
    }

    #[inline(never)]
    fn rebuild_shared_header(&mut self, cx: &BusContext<'_>) -> (Arc<Header>, HeaderCards) {
        let header = Arc::new(self.header(cx));
        let (me, roster) = (self.me(), &self.roster);
        let is_as_announced = header.announced_ip.is_none_or(|ip| me.ip() == Some(ip));
        let cards = HeaderCards {
            sender: roster.known_number(PeerIx::MYSELF).filter(|_| is_as_announced),
            owner: roster.known_number(self.advertised_master().unwrap_or(PeerIx::MYSELF)),
        };
        let (revision, knows_own_ip) = (roster.revision(), me.ip().is_some());
        self.shared_header =
            Some(SharedHeader { header: header.clone(), cards, revision, knows_own_ip });
        (header, cards)
    }

    /// This replica's master, whose slots and config epoch go into the header.
    fn advertised_master(&self) -> Option<PeerIx> {
        self.me().master().filter(|_| self.me().is_replica())
    }

    pub(super) fn header(&self, cx: &BusContext<'_>) -> Header {
        let me = self.me();
        let master = self.advertised_master().map(|ix| self.peer(ix));
        let slot_owner = master.unwrap_or(me);
        Header {
            sender: me.id(),
            current_epoch: self.current_epoch,
            config_epoch: slot_owner.config_epoch(),
            offset: cx.others.offset(),
            slots: slot_owner.slots().clone(),
            master: master.map(|master| master.id()),
            announced_ip: self.announced_ip(cx),
            port: me.port(),
            bus_port: me.bus_port(),
            flags: me.flags(),
            state_ok: self.state.ok,
            paused: me.is_master() && self.manual.is_pending(),
            force_ack: false,
            hostname: self.own_extensions(),
        }
    }

    /// The value of `cluster-announce-ip`. It need not be a valid IP address.
    pub(super) fn announced_ip(&self, cx: &BusContext<'_>) -> Option<Host> {
        cx.config.announce_ip.as_deref().and_then(Host::read)
    }
}
