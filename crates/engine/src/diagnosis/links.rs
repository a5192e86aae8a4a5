//! Computes which running nodes can reach each other on the cluster bus, once gossip has spread their addresses.

use super::nodes::{FAILING, container_with_id, running_node};
use crate::node::io::Port;
use crate::sim::World;
use slotlab_common::model::action::Place;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Host, HostPort};

/// The bus links between running nodes.
#[derive(Default)]
pub(super) struct Links {
    /// By container: nodes have the same number if a chain of links joins them. Empty if nothing hints at a fault.
    groups: Vec<u16>,
    /// Whether some nodes of one group cannot connect to each other, so that their views may differ.
    pub(super) is_partial: bool,
    /// The running nodes that a running node flags PFAIL or FAIL.
    pub(super) suspected: Vec<ContainerIx>,
}

impl Links {
    pub(super) fn of(world: &World, running: &[ContainerIx]) -> Links {
        let mut links = Links { suspected: suspected(world, running), ..Links::default() };
        // Trying every pair is slow in a large cluster, so each address is first tried from one node.
        let mut ring = running.iter().zip(running.iter().cycle().skip(1));
        let has_addresses = ring.all(|(a, b)| has_address(world, *a, *b));
        if has_addresses && links.suspected.is_empty() && world.rules().next().is_none() {
            return links;
        }
        links.groups = world.container_ixs().map(|ix| ix.0).collect();
        let mut broken = Vec::new();
        for (n, &a) in running.iter().enumerate() {
            for &b in &running[..n] {
                let is_open = allows_connection(world, a, b, Port::Bus);
                let a_reaches_b = is_open && has_address(world, a, b);
                let b_reaches_a = is_open && has_address(world, b, a);
                // Nodes that have lost each other's address never suspect each other.
                if a_reaches_b
                    || b_reaches_a
                    || is_open && is_unaddressed(world, a, b) && is_unaddressed(world, b, a)
                {
                    links.join(a, b);
                }
                if !(a_reaches_b && b_reaches_a) {
                    broken.push((a, b));
                }
            }
        }
        links.is_partial = broken.iter().any(|(a, b)| links.are_joined(*a, *b));
        links
    }

    /// Whether a chain of links joins two running nodes.
    pub(super) fn are_joined(&self, a: ContainerIx, b: ContainerIx) -> bool {
        self.groups.get(usize::from(a.0)) == self.groups.get(usize::from(b.0))
    }

    fn join(&mut self, a: ContainerIx, b: ContainerIx) {
        let [old, new] = [a, b].map(|ix| self.groups[usize::from(ix.0)]);
        if old != new {
            self.groups.iter_mut().filter(|group| **group == old).for_each(|group| *group = new);
        }
    }
}

fn suspected(world: &World, running: &[ContainerIx]) -> Vec<ContainerIx> {
    let mut is_suspected = vec![false; world.spec().containers.len()];
    for view in running.iter().filter_map(|ix| Some(world.node(*ix)?.cluster())) {
        for ix in
            view.failing_peers().filter_map(|peer| container_with_id(world, view.peer(peer).id()))
        {
            is_suspected[usize::from(ix.0)] = true;
        }
    }
    running.iter().copied().filter(|ix| is_suspected[usize::from(ix.0)]).collect()
}

/// Whether `observer` flags `ix` as `noaddr`, and neither as PFAIL nor as FAIL.
fn is_unaddressed(world: &World, observer: ContainerIx, ix: ContainerIx) -> bool {
    let flags = world
        .node(observer)
        .zip(world.node_id(ix))
        .and_then(|(node, id)| Some(node.cluster().peer(node.cluster().find(&id)?).flags()));
    flags.is_some_and(|flags| flags.has(Flags::NOADDR) && !flags.has(FAILING))
}

/// Whether the network rules allow a connection between two nodes.
pub(super) fn allows_connection(world: &World, a: ContainerIx, b: ContainerIx, port: Port) -> bool {
    a == b || world.allows_both_ways(Place::Container(a), Place::Container(b), port)
}

/// Whether the network rules allow clients on the host to connect to a node.
pub(super) fn admits_clients(world: &World, ix: ContainerIx) -> bool {
    world.allows_both_ways(Place::Host, Place::Container(ix), Port::Client)
}

/// Whether the bus address that `from` has for `to` leads there. A node that it does not know has no wrong address.
pub(super) fn has_address(world: &World, from: ContainerIx, to: ContainerIx) -> bool {
    let Some((node, id)) = world.node(from).zip(world.node_id(to)) else { return false };
    let leads_there = |at| world.listener_for(Place::Container(from), at) == Some((to, Port::Bus));
    from == to
        || node.cluster().find(&id).is_none()
        || node.cluster().bus_address(&id).is_some_and(leads_there)
}

/// An address that a node is configured to announce, but at which no peer or client can reach it.
pub fn wrong_announcement(
    world: &World,
    running: &[ContainerIx],
    ix: ContainerIx,
) -> Option<(HostPort, Port)> {
    let node = running_node(world, ix)?;
    let (config, me) = (node.config(), node.cluster().me());
    let host = config.announce_ip.as_deref().and_then(Host::read).or(me.ip())?;
    let ports = [
        (Port::Client, config.announce_port, config.port),
        (Port::Bus, config.announce_bus_port, config.bus_port()),
    ];
    ports.into_iter().find_map(|(port, announced, listening)| {
        let at = HostPort::new(host, if announced == 0 { listening } else { announced });
        let peers = running.iter().filter(|peer| **peer != ix).map(|peer| Place::Container(*peer));
        let mut callers = peers.chain((port == Port::Client).then_some(Place::Host));
        let is_wrong = (announced != 0 || config.announce_ip.is_some())
            && 1 < running.len()
            && !callers.any(|from| world.listener_for(from, at) == Some((ix, port)));
        is_wrong.then_some((at, port))
    })
}
