//! Compares a cluster that was started from a pasted listing, such as `CLUSTER NODES` output, with that listing.
//!
//! Each server's initial `nodes.conf` has its listed role and slots. What such a file cannot hold is in [`paste::gaps`].

use slotlab_client_tools::paste;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::Spec;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Millis, NodeId};
use slotlab_engine::sim::World;
use std::collections::{BTreeMap, BTreeSet};

/// Whether a project was made from a pasted listing.
pub fn is_pasted(spec: &Spec) -> bool {
    spec.containers.iter().any(|container| container.listed_address().is_some())
}

/// A replica without keys has synced this long after its start and its master's sync delay.
const SYNC_TIME: Millis = Millis::from_s(5);

/// A server's host and port as listed; `None` if it was not pasted. The host is user text.
pub(crate) fn address(spec: &Spec, ix: ContainerIx) -> Option<(String, u16)> {
    spec.container(ix)?.listed_address().map(|(host, port)| (host.to_owned(), port))
}

/// One sentence for each difference between a settled, undisturbed world and its listing.
pub(crate) fn differences(world: &World, lang: Lang) -> Vec<String> {
    let spec = world.spec();
    let gaps = paste::gaps(spec);
    if !gaps.is_empty() {
        // Any other difference would follow from these.
        return gaps.iter().map(|gap| gap.message(lang)).collect();
    }
    let listed = listed_lines(spec);
    let running: BTreeSet<NodeId> = listed.iter().map(|(_, line)| line.id).gather();
    let delay_s = world.nodes().map(|(_, node)| node.config().repl_diskless_sync_delay).max();
    let delay = Millis::from_s(delay_s.unwrap_or(0));
    let is_sync_due =
        spec.start + World::creation_deadline(spec) + delay + SYNC_TIME <= world.now();
    let mut names_by_message: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (ix, line) in &listed {
        let message = difference(world, *ix, line, &running, is_sync_due);
        if let Some((id, (host, port))) = message.zip(address(spec, *ix)) {
            names_by_message.entry(id).or_default().push(format!("{host}:{port}"));
        }
    }
    let sentence = |(id, names)| text(lang, id, &[("names", paste::list(names).into())]);
    names_by_message.into_iter().map(sentence).collect()
}

/// The pasted servers that were running, each with its own line.
fn listed_lines(spec: &Spec) -> Vec<(ContainerIx, NodeLine)> {
    fn lines(conf: Option<&str>) -> impl Iterator<Item = NodeLine> {
        conf.unwrap_or_default().lines().filter_map(|line| line.parse().ok())
    }
    let mut shared: BTreeMap<NodeId, NodeLine> =
        lines(spec.shared_nodes_conf.as_deref()).map(|line| (line.id, line)).gather();
    let listed = spec.servers().filter_map(|(ix, server)| {
        spec.container(ix).filter(|container| !container.starts_stopped)?.listed_address()?;
        let own_line =
            lines(server.nodes_conf.as_deref()).find(|line| line.flags.has(Flags::MYSELF));
        Some((ix, own_line.or_else(|| shared.remove(&server.node_id?))?))
    });
    listed.collect()
}

/// The message for the first way in which a server differs from its line.
fn difference(
    world: &World,
    ix: ContainerIx,
    listed: &NodeLine,
    running: &BTreeSet<NodeId>,
    is_sync_due: bool,
) -> Option<&'static str> {
    let Some(node) = world.node(ix) else { return Some("listing-copy-stopped") };
    let cluster = node.cluster();
    let Some(me) = cluster.find(&listed.id) else { return Some("listing-copy-role") };
    let line = cluster.node_line(me);
    let failing = Flags::FAIL.with(Flags::PFAIL);
    let should_be_synced = is_sync_due && listed.master.is_some_and(|id| running.contains(&id));
    if line.master != listed.master {
        Some("listing-copy-role")
    } else if line.slots != listed.slots {
        Some("listing-copy-slots")
    } else if listed.open_slots.iter().any(|open| !line.open_slots.contains(open)) {
        Some("listing-copy-open")
    } else if cluster.peers().any(|(_, it)| it.flags().has(failing) && running.contains(&it.id())) {
        Some("listing-copy-unreachable")
    } else if should_be_synced && !node.replication().link_is_up() {
        Some("listing-copy-sync")
    } else {
        None
    }
}
