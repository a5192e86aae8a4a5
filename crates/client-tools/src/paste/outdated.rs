//! Removes views and replies that later ones in the pasted text supersede, so that two moments are not read as one
//! state.

use super::address_map::is_local;
use super::members::reporting_node_id;
use super::origin::DEFAULT_PORT;
use super::replies::Reply;
use super::{PLAUSIBLE_UNIX_MS, PastedView};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;

/// A field of `INFO replication`, and one of `CLUSTER INFO`.
const REPLY_KINDS: [&str; 2] = ["role", "cluster_state"];

/// Keeps each node's newest view, unless the node has failed since. A filtered view replaces no other.
pub(super) fn remove_views(views: &mut Vec<PastedView>, is_filtered: &dyn Fn(&PastedView) -> bool) {
    let mut newest: BTreeMap<NodeId, usize> = BTreeMap::new();
    for (index, view) in views.iter().enumerate().filter(|(_, view)| !is_filtered(view)) {
        if let Some(node) = reporting_node_id(view) {
            let kept = newest.entry(node).or_insert(index);
            if time(view).is_none() || time(&views[*kept]) <= time(view) {
                *kept = index;
            }
        }
    }
    let is_current = |(index, view): (usize, &PastedView)| {
        let Some(node) = reporting_node_id(view).filter(|_| !is_filtered(view)) else {
            return true;
        };
        let mut listed = view.topology.nodes.iter().filter(|peer| !is_failing(peer));
        let shows_later_failure = |peer: &NodeLine| {
            let line = newest.get(&peer.id).and_then(|other| views[*other].topology.node(node));
            line.zip(time(view)).is_some_and(|(it, time)| is_failing(it) && time < it.ping_sent)
        };
        newest[&node] == index && !listed.any(shows_later_failure)
    };
    let mut kept = Vec::from_iter(views.iter().enumerate().map(is_current)).into_iter();
    views.retain(|_| kept.next() == Some(true));
}

/// The latest ping or pong in a view, in Unix milliseconds.
fn time(view: &PastedView) -> Option<u64> {
    let times = view.topology.nodes.iter().flat_map(|node| [node.ping_sent, node.pong_received]);
    times.filter(|ms| PLAUSIBLE_UNIX_MS.contains(ms)).max()
}

pub(super) fn is_failing(node: &NodeLine) -> bool {
    node.flags.has(Flags::FAIL.with(Flags::PFAIL))
}

/// Removes the status from each reply that the same server gave again later. Returns the indices of its lines.
pub(super) fn remove_replies(replies: &mut [Reply]) -> Vec<usize> {
    let mut lines = Vec::new();
    for index in 0..replies.len() {
        if replies[index + 1..].iter().any(|later| replaces(later, &replies[index])) {
            lines.extend(replies[index].remove_fields());
        }
    }
    lines
}

fn replaces(later: &Reply, earlier: &Reply) -> bool {
    let origin = &earlier.origin;
    let is_one_server = || {
        origin.names().any(|name| !is_local(name))
            || origin.port.is_some_and(|port| port != DEFAULT_PORT)
    };
    let kinds = || REPLY_KINDS.iter().filter(|name| earlier.field(name).is_some());
    later.origin == *origin
        && !(earlier.is_from_loop || later.is_from_loop)
        && is_one_server()
        && kinds().next().is_some()
        && kinds().all(|name| later.field(name).is_some())
}
