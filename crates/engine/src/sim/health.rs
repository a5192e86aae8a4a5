//! "The cluster is well", in each of its senses, from the weakest to the strongest.
//!
//! These ask what nodes believe. Absent: what a client would be answered (`service`).

use super::World;
use crate::node::Node;
use crate::shapes::spec::ContainerIx;
use crate::words::order::Arrange;

impl World {
    /// Whether each of these servers runs and sees the cluster as ok.
    pub fn is_ok_for(&self, servers: &[ContainerIx]) -> bool {
        self.each(servers, |node| node.cluster().state_ok())
    }

    /// Whether each also has a part in it: slots, or a master.
    pub fn has_formed(&self, servers: &[ContainerIx]) -> bool {
        let has_part = |node: &Node| {
            let me = node.cluster().me();
            me.is_replica() || !me.slots().is_empty()
        };
        self.is_ok_for(servers) && self.each(servers, has_part)
    }

    /// Whether the replicas among them also have copied their masters' keys.
    pub fn is_whole(&self, servers: &[ContainerIx]) -> bool {
        self.has_formed(servers) && self.each(servers, has_its_keys)
    }

    /// Whether all nodes that run see the cluster as ok, have their keys, and agree on masters and slots.
    pub fn is_settled(&self) -> bool {
        let mut views = self.nodes().map(|(_, node)| {
            let known = node.cluster().topology().nodes.into_iter();
            let mut parts: Vec<_> =
                known.map(|it| (it.id, it.master, it.slots.to_string())).collect();
            parts.arrange(Ord::cmp);
            (node.cluster().state_ok() && has_its_keys(node)).then_some(parts)
        });
        let Some(Some(first)) = views.next() else { return false };
        views.all(|view| view.as_ref() == Some(&first))
    }

    /// Whether a replica still waits for the keys of a master that runs.
    pub fn is_copying(&self) -> bool {
        self.nodes().any(|(_, node)| {
            let master = node.cluster().my_master().and_then(|id| self.had_id(id));
            master.is_some_and(|ix| self.node(ix).is_some()) && !has_its_keys(node)
        })
    }

    fn each(&self, servers: &[ContainerIx], holds: fn(&Node) -> bool) -> bool {
        servers.iter().all(|&ix| self.node(ix).is_some_and(holds))
    }
}

fn has_its_keys(node: &Node) -> bool {
    !node.cluster().is_replica() || node.replication().link_is_up()
}
