//! Applies drag-and-drop edits to a cluster design: adding, moving, pairing and removing nodes.

use slotlab_ui_protocol::view::design::{Item, Target};
use slotlab_what_if::design::{Design, Role};

/// Returns the design after `item` is dropped on `target`, or `None` if it cannot go there.
pub(crate) fn after_drop(design: &Design, item: Item, target: Target) -> Option<Design> {
    let host = match target {
        Target::Host(host) => Some((host < design.hosts).then_some(host)?),
        Target::Master(port) => Some(design.masters().find(|it| it.port == port)?.host),
        Target::Tray => None,
    };
    let mut next = design.clone();
    let port = match item {
        Item::NewMaster => next.add(host?, Role::Master),
        Item::NewReplica => next.add(host?, Role::Replica(master_with_fewest_replicas(design))),
        Item::Node(port) => port,
    };
    let node = next.nodes.iter_mut().find(|it| it.port == port)?;
    match target {
        Target::Host(host) => node.host = host,
        Target::Master(_) if node.role == Role::Master => return None,
        Target::Master(master) => node.role = Role::Replica(Some(master)),
        Target::Tray => next.remove(port),
    }
    Some(next)
}

/// The first master with the fewest replicas. Like `--cluster add-node --cluster-slave`, it ignores hosts.
pub(crate) fn master_with_fewest_replicas(design: &Design) -> Option<u16> {
    let replicas =
        |port: &u16| design.nodes.iter().filter(|it| it.role == Role::Replica(Some(*port))).count();
    design.masters().map(|it| it.port).min_by_key(replicas)
}
