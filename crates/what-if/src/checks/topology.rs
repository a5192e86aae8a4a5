//! The lesson checks on the cluster's topology: which masters have replicas, which nodes know each other, and their
//! hosts and addresses.

use crate::analysis::survival::hosts_of;
use crate::checks::check_value::{CheckValue, NO_VALUE};
use crate::checks::context::{CheckContext, number, text};
use crate::checks::memory::is_short_of_memory;
use crate::hosts::{Host, is_placed_by_network};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::diagnosis::wrong_announcement;
use slotlab_engine::node::Node;
use slotlab_engine::sim::ContainerState;

/// The kind of thing that a name in a check refers to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum NameKind {
    /// One server of the cluster.
    Node,
    /// A machine, which may run several nodes.
    Host,
    /// A group of hosts that can fail together, such as an availability zone.
    Zone,
}

impl NameKind {
    /// Its selector in the locale files.
    pub fn key(self) -> &'static str {
        match self {
            NameKind::Node => "node",
            NameKind::Host => "host",
            NameKind::Zone => "zone",
        }
    }
}

impl<'a> CheckContext<'a> {
    /// The names of all nodes, hosts and zones, running or not.
    pub fn names(&self) -> Vec<(NameKind, String)> {
        let mut names = Vec::new();
        for host in hosts_of(self.world) {
            names.extend(host.servers.iter().map(|ix| (NameKind::Node, (self.name)(*ix))));
            names.extend([(NameKind::Host, host.name), (NameKind::Zone, host.zone)]);
        }
        names.retain(|(_, name)| !name.is_empty());
        names
    }

    /// The servers on the same host as `server`. A host label takes precedence over the guess from its network.
    pub(super) fn servers_beside(&self, server: ContainerIx) -> Vec<ContainerIx> {
        if is_placed_by_network(self.world.spec(), server) {
            return self.world.servers_on_host(server);
        }
        let mut hosts = hosts_of(self.world).into_iter().map(|host| host.servers);
        hosts.find(|servers| servers.contains(&server)).unwrap_or_default()
    }

    fn host_of(&self, args: &[CheckValue]) -> Option<Host> {
        let server = self.find(text(args, 0))?;
        hosts_of(self.world).into_iter().find(|host| host.servers.contains(&server))
    }

    pub(super) fn host(&self, args: &[CheckValue]) -> CheckValue {
        CheckValue::Text(self.host_of(args).map(|host| host.name).unwrap_or_default())
    }

    pub(super) fn zone(&self, args: &[CheckValue]) -> CheckValue {
        CheckValue::Text(self.host_of(args).map(|host| host.zone).unwrap_or_default())
    }

    pub(super) fn replica_of(&self, args: &[CheckValue]) -> CheckValue {
        let master = self.find(text(args, 0));
        let master_of = |node: &Node| {
            node.cluster().my_master().and_then(|id| self.world.container_of_any_id(id))
        };
        let replica =
            self.world.nodes().find(|(_, node)| master.is_some() && master_of(node) == master);
        self.name_value(replica.map(|(ix, _)| ix))
    }

    /// The running servers that are set to replicate `master`, synced or not.
    fn replicas_of(&self, master: ContainerIx) -> impl Iterator<Item = (ContainerIx, &'a Node)> {
        let id = self.world.node_id(master);
        self.world.nodes().filter(move |(_, node)| id.is_some() && node.cluster().my_master() == id)
    }

    pub(super) fn servers_short_of_memory(&self, args: &[CheckValue]) -> CheckValue {
        let Some(CheckValue::Number(harmless_bytes)) = args.first() else { return NO_VALUE };
        let is_short = |node: &&Node| is_short_of_memory(node, harmless_bytes.unsigned_abs());
        let shard = |ix| self.replicas_of(ix).map(|it| it.1).chain(self.world.node(ix));
        number(self.owners().into_iter().flat_map(shard).filter(is_short).count())
    }

    pub(super) fn masters_with_replica(&self) -> CheckValue {
        number(self.owners().iter().filter(|ix| self.replicas_of(**ix).next().is_some()).count())
    }

    pub(super) fn masters_with_remote_replica(&self) -> CheckValue {
        let has_remote_replica = |master: &ContainerIx| {
            let host = self.servers_beside(*master);
            self.replicas_of(*master)
                .any(|(ix, node)| !host.contains(&ix) && node.replication().link_is_up())
        };
        number(self.owners().into_iter().filter(has_remote_replica).count())
    }

    /// How many slot owners have a replica that could take over, on any host or only on another one.
    pub(super) fn masters_with_eligible_replica(&self, must_be_remote: bool) -> CheckValue {
        let has_eligible_replica = |master: &ContainerIx| {
            let host = self.servers_beside(*master);
            self.replicas_of(*master).any(|(ix, node)| {
                node.replication().link_is_up()
                    && self.world.state(ix) != ContainerState::Paused
                    && !node.config().replica_no_failover
                    && !self.has_wrong_address(ix)
                    && !(must_be_remote && host.contains(&ix))
            })
        };
        number(self.owners().into_iter().filter(has_eligible_replica).count())
    }

    pub(super) fn wrong_addresses(&self) -> CheckValue {
        number(self.world.nodes().filter(|(ix, _)| self.has_wrong_address(*ix)).count())
    }

    fn has_wrong_address(&self, server: ContainerIx) -> bool {
        let running: Vec<_> = self.world.nodes().map(|(ix, _)| ix).collect();
        wrong_announcement(self.world, &running, server).is_some()
    }

    pub(super) fn known_by(&self, args: &[CheckValue]) -> CheckValue {
        let Some(server) = self.find(text(args, 0)) else { return number(0) };
        let address = self.node(args).and_then(|node| node.cluster().me().client_addr());
        let knows = |node: &Node| {
            node.cluster().peers().any(|(_, peer)| {
                // During a handshake, the entry has a random ID.
                self.world.container_of_any_id(peer.id()) == Some(server)
                    || (peer.in_handshake() && address.is_some() && peer.client_addr() == address)
            })
        };
        number(self.world.nodes().filter(|(ix, node)| *ix != server && knows(node)).count())
    }

    pub(super) fn address(&self, args: &[CheckValue]) -> CheckValue {
        let me = self.node(args).map(|node| node.cluster().me());
        let address = me.and_then(|me| Some(format!("{}@{}", me.client_addr()?, me.bus_port())));
        CheckValue::Text(address.unwrap_or_default())
    }
}
