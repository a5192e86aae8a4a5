//! Finds disagreements between several views of one cluster: about slot owners, roles, failures, epochs and membership.
//!
//! Each note names the subject and then lists which nodes see what, such as `7001, 7002 → master`.

use super::address_map::names;
use super::note::{PasteNote, list};
use super::{ParsedPaste, PastedView};
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Slot};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of views that are compared.
const MAX_VIEWS: usize = 60;
/// The maximum number of notes.
const MAX_NOTES: usize = 40;

/// Returns a note for each point on which the views disagree.
pub fn disagreements(pasted: &ParsedPaste) -> Vec<PasteNote> {
    let views = &pasted.views[..pasted.views.len().min(MAX_VIEWS)];
    if views.len() < 2 {
        return Vec::new();
    }
    let names = names(pasted);
    let name = |id: &NodeId| match names.get(id) {
        Some(name) if !name.is_empty() => name.clone(),
        _ => id.to_string()[..8].into(),
    };
    let reporters: Vec<String> = views
        .iter()
        .map(|view| match view.reporting_node() {
            Some(reporter) => name(&reporter.id),
            None => format!("#{}", view.line),
        })
        .collect();
    let nodes_by_view: Vec<BTreeMap<NodeId, &NodeLine>> = views
        .iter()
        .map(|view| view.topology.nodes.iter().map(|node| (node.id, node)).gather())
        .collect();
    let mut notes = Vec::new();
    let all: BTreeSet<NodeId> = nodes_by_view.iter().flat_map(|view| view.keys().copied()).gather();
    for id in all {
        let mut compare =
            |message_id: &'static str, value_of: &dyn Fn(&NodeLine) -> Option<String>| {
                let values =
                    nodes_by_view.iter().map(|view| view.get(&id).and_then(|node| value_of(node)));
                if let Some(sides) = group_by_value(&reporters, values) {
                    let args = [("node", name(&id)), ("sides", sides)];
                    notes.push(PasteNote::new(0, message_id, args));
                }
            };
        compare("conflict-role", &|node| {
            let master = node.master.map(|master| format!("slave {}", name(&master)));
            let role = if node.flags.has(Flags::REPLICA) { "slave" } else { "master" };
            Some(master.unwrap_or_else(|| role.into()))
        });
        compare("conflict-state", &|node| {
            let failed = [(Flags::FAIL, "fail"), (Flags::PFAIL, "fail?")];
            let failed = failed.iter().find(|(flag, _)| node.flags.has(*flag));
            Some(failed.map_or("ok", |(_, state)| state).into())
        });
        // Compare only masters, because a replica shows its master's epoch.
        compare("conflict-epoch", &|node| {
            node.master.is_none().then(|| node.config_epoch.to_string())
        });
        let unaware =
            nodes_by_view.iter().zip(&reporters).filter(|(view, _)| !view.contains_key(&id));
        let unaware: Vec<String> = unaware.map(|(_, reporter)| reporter.clone()).collect();
        if !unaware.is_empty() {
            let args = [("node", name(&id)), ("sides", list(unaware))];
            notes.push(PasteNote::new(0, "conflict-unknown", args));
        }
        if MAX_NOTES <= notes.len() {
            break;
        }
    }
    notes.extend(slots(views, &reporters, &name));
    notes.truncate(MAX_NOTES);
    notes
}

/// Groups the reporting nodes by the value that they report, skipping those without one. `None` if all agree.
fn group_by_value(
    reporters: &[String],
    reported: impl Iterator<Item = Option<String>>,
) -> Option<String> {
    let mut groups: Vec<(String, Vec<String>)> = Vec::new();
    for (reporter, reported) in reporters.iter().zip(reported) {
        let Some(reported) = reported else { continue };
        match groups.iter_mut().find(|(known, _)| *known == reported) {
            Some((_, members)) => members.push(reporter.clone()),
            None => groups.push((reported, vec![reporter.clone()])),
        }
    }
    let side = |(reported, members): &(String, Vec<String>)| {
        format!("{} → {reported}", list(members.clone()))
    };
    (1 < groups.len()).then(|| groups.iter().map(side).collect::<Vec<_>>().join("; "))
}

/// Runs of slots whose owner is disputed.
fn slots(
    views: &[PastedView],
    reporters: &[String],
    name: &dyn Fn(&NodeId) -> String,
) -> Vec<PasteNote> {
    let owners: Vec<Vec<Option<NodeId>>> = views.iter().map(owners).collect();
    let owners_at =
        |slot: usize| owners.iter().map(|view_owners| view_owners[slot]).collect::<Vec<_>>();
    let mut runs: Vec<(usize, usize, Vec<Option<NodeId>>)> = Vec::new();
    for slot in 0..usize::from(Slot::COUNT) {
        if owners.iter().all(|view_owners| view_owners[slot] == owners[0][slot]) {
            continue;
        }
        let (slot_owners, is_full) = (owners_at(slot), MAX_NOTES <= runs.len());
        match runs.last_mut() {
            Some((_, last, same)) if *last + 1 == slot && *same == slot_owners => *last = slot,
            _ if is_full => break,
            _ => runs.push((slot, slot, slot_owners)),
        }
    }
    let note = |(first, last, slot_owners): (usize, usize, Vec<Option<NodeId>>)| {
        let owner_names = slot_owners.iter().map(|id| Some(id.as_ref().map_or("-".into(), name)));
        let slots = if first == last { first.to_string() } else { format!("{first}-{last}") };
        let count = (last - first + 1).to_string();
        let args = [
            ("count", count),
            ("slots", slots),
            ("sides", group_by_value(reporters, owner_names)?),
        ];
        Some(PasteNote::new(0, "conflict-slots", args))
    };
    runs.into_iter().filter_map(note).collect()
}

/// The owner of each slot in this view, indexed by slot.
fn owners(view: &PastedView) -> Vec<Option<NodeId>> {
    let mut owners = vec![None; usize::from(Slot::COUNT)];
    // Bound the work, because a text may assign every slot to every node.
    let mut work = 4 * owners.len();
    for node in &view.topology.nodes {
        work = work.saturating_sub(usize::from(node.slots.len()));
        if work == 0 {
            break;
        }
        for (first, last) in node.slots.ranges() {
            owners[first.index()..=last.index()].fill(Some(node.id));
        }
    }
    owners
}
