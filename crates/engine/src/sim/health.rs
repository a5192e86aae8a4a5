//! Checks of cluster health, based on the servers' own views.
//!
//! `World::availability` computes what a client would get.

use super::World;
use crate::node::Node;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;

impl World {
    /// Whether each of `servers` is running and has `cluster_state:ok`. True for an empty list.
    ///
    /// See [Cluster health](World#cluster-health) for a comparison with the other checks.
    pub fn is_ok_for(&self, servers: &[ContainerIx]) -> bool {
        self.all_servers_match(servers, |node| node.cluster().state_ok())
    }

    /// Whether [`World::is_ok_for`] holds, and each of `servers` owns slots or is a replica.
    ///
    /// Replicas may still be waiting for their first synchronization.
    pub fn has_formed(&self, servers: &[ContainerIx]) -> bool {
        let has_role = |node: &Node| {
            let me = node.cluster().me();
            me.is_replica() || !me.slots().is_empty()
        };
        self.is_ok_for(servers) && self.all_servers_match(servers, has_role)
    }

    /// Whether [`World::has_formed`] holds, and each replica among `servers` has synchronized with
    /// its master (`master_link_status:up`). It may still lack the latest writes.
    pub fn is_fully_synced(&self, servers: &[ContainerIx]) -> bool {
        self.has_formed(servers) && self.all_servers_match(servers, is_master_or_synced)
    }

    /// Whether all running servers have `cluster_state:ok` and agree on the nodes, their masters
    /// and their slots, and each running replica has `master_link_status:up`.
    ///
    /// Unlike [`World::is_fully_synced`], this ignores stopped servers and allows masters without slots,
    /// so it becomes true again after a failover. It is false if no server is running.
    pub fn is_settled(&self) -> bool {
        let mut views = self.nodes().map(|(_, node)| {
            let known = node.cluster().topology().nodes.into_iter();
            let mut rows: Vec<_> =
                known.map(|it| (it.id, it.master, it.slots.to_string())).collect();
            rows.arrange(Ord::cmp);
            (node.cluster().state_ok() && is_master_or_synced(node)).then_some(rows)
        });
        let Some(Some(first)) = views.next() else { return false };
        views.all(|view| view.as_ref() == Some(&first))
    }

    /// Whether any running replica has `master_link_status:down` although its master is running, as
    /// during the first synchronization.
    pub fn is_syncing(&self) -> bool {
        self.nodes().any(|(_, node)| {
            let master = node.cluster().my_master().and_then(|id| self.container_of_any_id(id));
            master.is_some_and(|ix| self.node(ix).is_some()) && !is_master_or_synced(node)
        })
    }

    fn all_servers_match(&self, servers: &[ContainerIx], predicate: fn(&Node) -> bool) -> bool {
        servers.iter().all(|&ix| self.node(ix).is_some_and(predicate))
    }
}

fn is_master_or_synced(node: &Node) -> bool {
    !node.cluster().is_replica() || node.replication().link_is_up()
}
