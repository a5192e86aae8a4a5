//! Whether the network lets a place reach another, or a client the address that a server announces.

use super::World;
use super::route::NetworkRoute;
use crate::node::Node;
use crate::node::io::Port;
use slotlab_common::model::action::{Place, RuleEffect};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Host;
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};

impl World {
    /// Whether the network rules let packets pass in both directions between `a` and `b`.
    pub(crate) fn allows_both_ways(&self, a: Place, b: Place, port: Port) -> bool {
        self.network.rules.is_empty()
            || self.allows_one_way(a, b, port) && self.allows_one_way(b, a, port)
    }

    /// Whether the rules let packets through in one direction.
    pub(crate) fn allows_one_way(&self, from: Place, to: Place, port: Port) -> bool {
        match self.network.verdict(from, to, port) {
            RuleEffect::Drop | RuleEffect::Reject | RuleEffect::Reset => false,
            RuleEffect::Slow(_) | RuleEffect::Lossy(_) | RuleEffect::Pass => true,
        }
    }

    /// Whether a connection from the host to this server's announced address reaches it.
    pub(super) fn is_reachable(&self, ix: ContainerIx, node: &Node) -> bool {
        let host = self.namespace_ref(Place::Host);
        match self.route(host, None, self.announced_address(ix, node)) {
            NetworkRoute::Reachable { namespace, address, .. } => {
                self.listener(namespace, address) == Some((ix, Port::Client))
            }
            NetworkRoute::NoRoute | NetworkRoute::Unreachable | NetworkRoute::Dropped => false,
        }
    }

    /// The address that the cluster gives clients for a server. Until the server knows its own IP, the address at which
    /// the host reaches it.
    pub(super) fn announced_address(&self, ix: ContainerIx, node: &Node) -> SocketAddrV4 {
        let port = node.config().port;
        let me = node.cluster().me();
        if let Some(IpAddr::V4(ip)) = me.ip().and_then(Host::ip) {
            // After an address change the server still announces the old address, but its peers report the new one.
            let ip = self.current_ip(ix, ip);
            return SocketAddrV4::new(ip, if me.port() == 0 { port } else { me.port() });
        }
        let namespace_ix = self.spec.containers[usize::from(ix.0)].namespace;
        let namespace = self.spec.namespaces.get(usize::from(namespace_ix.0));
        let published = namespace.and_then(|ns| {
            let publish = ns.published.iter().find(|publish| publish.container_port == port)?;
            Some(SocketAddrV4::new(Ipv4Addr::LOCALHOST, publish.host_port))
        });
        let address = || namespace.and_then(|ns| ns.addresses.first()).map(|(_, ip)| *ip);
        published
            .unwrap_or_else(|| SocketAddrV4::new(address().unwrap_or(Ipv4Addr::LOCALHOST), port))
    }
}
