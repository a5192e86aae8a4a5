//! Extracts node ids, replica assignments and other random outcomes from an article's output, and pins them so that the
//! simulation repeats them.
//!
//! Nothing is verified here. The engine ignores an impossible pin, and the output then differs from the article's.

mod addresses;
mod ids;
mod listing;
mod step;

use super::Command;
use crate::Session;
use crate::session::article_pins;
use ids::KnownIds;
use listing::{ListedNode, Role};
use slotlab_client_tools::cli::pins::{CreatePins, OTHER_NODES};
use slotlab_common::model::pins::server_name::ServerName;
use slotlab_common::model::pins::{IdEvent, Pins};
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::World;
use std::collections::{BTreeMap, BTreeSet};
use step::{Step, is_same_server};

/// Pins the outcomes that the commands' output shows. Call it before the first command runs.
#[inline(never)]
pub(crate) fn apply(session: &mut Session, commands: &[&Command]) -> Result<(), String> {
    let Some(world) = session.run.as_ref().map(|run| run.world()) else { return Ok(()) };
    let steps = step::read(commands);
    let ids = KnownIds::read(&steps, world);
    let listings: Vec<_> = steps.iter().map(|step| listing::read(step, &ids)).collect();
    let mut pins = Pins {
        ids: id_events(&steps, &listings, &ids, world),
        addresses: addresses::read(&steps, &listings, world.spec()),
        host: super::host::read(commands, world.spec().containers.is_empty()),
        ..Pins::default()
    };
    if ids.shown.is_empty() {
        pins.ids.clear();
    }
    // If all ids are those that this seed generates, the output was copied from this very run.
    let is_generated = |id: NodeId| world.container_of_any_id(id).is_some();
    let has_generated_ids = pins.ids.iter().filter_map(|it| it.1.id()).all(is_generated);
    let is_preset = CreatePins::of(world.spec()).is_pinned();
    if is_preset || !has_generated_ids || ids.shown.is_empty() {
        pins.orders = steps.iter().filter_map(order).collect();
        add_roles(&mut pins, &steps, &listings);
    } else {
        pins.ids.clear();
    }
    if pins == Pins::default() { Ok(()) } else { article_pins::restart(session, &pins) }
}

/// The events that assign each node id, where it first appears. An id gets one server name, so that no second server
/// can take it.
fn id_events(
    steps: &[Step],
    listings: &[Vec<ListedNode>],
    ids: &KnownIds,
    world: &World,
) -> Vec<(ServerName, IdEvent)> {
    let nodes = || listings.iter().flatten().rev();
    let mut names = BTreeMap::new();
    names.extend(nodes().filter_map(|it| Some((it.id, it.queried_server.as_ref()?))));
    names.extend(nodes().filter_map(|it| Some((it.id, it.address.as_ref()?))));
    let mut events = Vec::new();
    for &id in &ids.shown {
        if let Some(container) =
            world.container_of_any_id(id).and_then(|ix| world.spec().container(ix))
        {
            names.remove(&id);
            events.push((
                ServerName { host: container.name.clone(), port: None },
                IdEvent::Shown(id),
            ));
        }
    }
    let mut make_event: fn(NodeId) -> IdEvent = IdEvent::Shown;
    let mut has_started = world.nodes().next().is_some();
    for (step, listing) in steps.iter().zip(listings) {
        // Before the cluster has started, a removal only cleans up after an earlier attempt.
        if has_started {
            events.extend(removals(step));
        }
        has_started |= ["--cluster", "meet", "up"].iter().any(|it| step.has(it));
        if step.has("rm") || step.has("down") {
            make_event = IdEvent::ShownAfterRemoval;
        }
        if step.has("reset") && step.has("hard") && !step.is_refused() {
            events.push((step.server.clone().unwrap_or_default(), IdEvent::Reset));
        }
        events.extend(
            listing
                .iter()
                .filter_map(|it| Some((names.remove(&it.id)?.clone(), make_event(it.id)))),
        );
    }
    events
}

/// The servers whose container or files a command removes. Other words of the command match no server.
fn removals(step: &Step) -> Vec<(ServerName, IdEvent)> {
    let server_name = |word: &&str| match word.parse() {
        Ok(port) => step::name("", port),
        Err(_) => ServerName { host: (*word).into(), port: None },
    };
    let operands =
        |verb: &str| step.after(verb).iter().filter(|it| !it.is_empty()).map(server_name);
    let mut lost: Vec<_> = operands("lose-disk").collect();
    if step.after("rm").iter().any(|it| it.ends_with(".conf") || it.ends_with('*')) {
        lost.extend(step.server.clone());
    }
    let removed =
        operands("rm").filter(|_| step.words[0] != "rm").map(|it| (it, IdEvent::ContainerRemoved));
    lost.into_iter().map(|it| (it, IdEvent::FilesRemoved)).chain(removed).collect()
}

/// Pins the replica assignments that `CLUSTER REPLICATE` did not make, and the promotions.
fn add_roles(pins: &mut Pins, steps: &[Step], listings: &[Vec<ListedNode>]) {
    let (mut masters, mut paired, mut moved) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    let ids_of = |server: &ServerName| {
        let named = pins.ids.iter().filter(|it| is_same_server(&it.0, server));
        named.filter_map(|it| it.1.id()).collect::<Vec<_>>()
    };
    for (step, listing) in steps.iter().zip(listings) {
        if step.has("replicate") && !step.is_refused() {
            moved.extend(step.server.iter().flat_map(ids_of));
        }
        let serving = step.shown_masters();
        let serving = serving.iter().flat_map(ids_of).map(|id| (id, Role::Master));
        for (id, role) in listing.iter().map(|it| (it.id, it.role)).chain(serving) {
            match role {
                Role::Master => pins.masters.extend(masters.insert(id).then_some(id)),
                Role::ReplicaOf(master) => {
                    // A node is a master before it first becomes a replica. That is no promotion.
                    if masters.remove(&id) && pins.pairs.iter().all(|it| it.1 != id) {
                        pins.masters.retain(|it| *it != id);
                    }
                    if !moved.contains(&id) && paired.insert(id) {
                        pins.pairs.push((id, master));
                    }
                }
                Role::Unknown => {}
            }
        }
    }
}

/// An entry of [`Pins::orders`], for a command whose result depends on the order of nodes.
fn order(step: &Step) -> Option<(Vec<String>, Vec<String>)> {
    let arguments = step.after("--cluster");
    let (mut first, mut last, mut listed) = (Vec::new(), Vec::new(), Vec::new());
    for line in &step.lines {
        match (*arguments.first()?, line.as_slice()) {
            ("add-node", [.., "Automatically", "selected", _, master]) => first.push(*master),
            ("reshard", [.., "M:", _, node] | [.., "slot", _, "from", node, "to", _])
                if !listed.contains(node) =>
            {
                listed.push(*node)
            }
            // Rebalance sorts the nodes, and takes its sources from the end.
            ("rebalance", [.., "slots", "from", source, "to", target]) => {
                first.push(*target);
                last.insert(0, *source);
            }
            _ => {}
        }
    }
    let nodes = if first.is_empty() { listed } else { [first, vec![OTHER_NODES], last].concat() };
    let owned = |words: &[&str]| words.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>();
    (!nodes.is_empty()).then(|| (owned(arguments), owned(&nodes)))
}
