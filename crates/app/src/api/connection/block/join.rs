//! Detects that a node has started to join a cluster, and when the nodes agree again, so that an article's next command
//! can wait for that.

use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::node::Node;
use slotlab_engine::sim::{ContainerState, Entry, EntryKind, World};

/// Whether a node has begun to join a cluster or a shard. `log` has the entries from `since` on.
pub(super) fn has_join_since(world: &World, log: &[Entry], since: Time) -> bool {
    if log
        .iter()
        .any(|it| matches!(it.kind, EntryKind::Server(ServerEvent::HandshakeStarted { .. })))
    {
        return true;
    }
    let mut recent = world.history().operations().rev().take_while(|it| since <= it.started_at);
    recent.any(|operation| {
        let has = |at: usize, word: &[u8]| {
            operation.command.get(at).is_some_and(|it| it.eq_ignore_ascii_case(word))
        };
        has(0, b"cluster") && has(1, b"replicate") && operation.error_code().is_none()
    })
}

/// Whether the nodes that know each other agree. Unlike [`World::is_settled`], it allows servers that have not joined
/// yet, and unassigned slots. A handshake with an address at which nothing answers does not count.
pub(super) fn has_settled(world: &World) -> bool {
    let unpaused = world.nodes().filter(|(ix, _)| world.state(*ix) != ContainerState::Paused);
    let nodes: Vec<&Node> = unpaused.map(|(_, node)| node).collect();
    let known_by = |node: &&Node| -> Vec<bool> {
        nodes.iter().map(|it| node.cluster().find(&it.cluster().myself()).is_some()).collect()
    };
    let known: Vec<_> = nodes.iter().map(known_by).collect();
    nodes.iter().enumerate().all(|(observer, node)| {
        let mut peers =
            (0..nodes.len()).filter(|peer| known[observer][*peer] && known[*peer][observer]);
        !is_about_to_serve(node)
            && peers.all(|peer| known[observer] == known[peer] && node.agrees_with(nodes[peer]))
    })
}

/// Whether the node is about to become `ok`: a master that has just learnt of all slots reports `cluster_state:fail`
/// for a few more seconds.
fn is_about_to_serve(node: &Node) -> bool {
    let view = node.cluster();
    !view.state_ok()
        && view.assigned_count() == Slot::COUNT
        && view.peers().all(|(_, it)| !it.has_failed() || !it.owns_slots())
}
