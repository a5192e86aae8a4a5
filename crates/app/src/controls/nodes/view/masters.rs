//! Builds the list of masters with their key counts: bars, or a sortable table for a large cluster.

use super::percent;
use crate::Session;
use crate::controls::nodes::cluster::is_balanced;
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::operations::progress::MoveProgress;
use crate::simulation::run::view::server_state::{Member, Members};
use slotlab_common::i18n::word;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::SlotSet;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::slot::hash_tag;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_ui_protocol::view::key_layout::crowded_slots;
use slotlab_ui_protocol::view::nodes_panel::{Column, MasterRow, MastersView};

/// The maximum number of masters shown as bars. A larger cluster gets a table.
const MAX_BARS: usize = 8;

struct Master {
    node: ContainerIx,
    slots: SlotSet,
    /// The number of keys. It is `None` while the master is down, and in a cluster that was rebuilt from pasted text,
    /// which does not show the data.
    keys: Option<usize>,
    replicas: usize,
}

pub(super) fn draw(
    session: &Session,
    run: &Run,
    members: &Members,
    progress: Option<&MoveProgress<'_>>,
    hue: &dyn Fn(ContainerIx) -> String,
) -> MastersView {
    let (lang, census) = (session.page.lang, run.key_census());
    let mut masters: Vec<Master> =
        members.0.iter().filter_map(|it| master(&census, members, it)).collect();
    let no_count_id =
        if run.has_unknown_keys() { "data-keys-unknown" } else { "nodes-keys-unknown" };
    if run.has_unknown_keys() {
        masters.iter_mut().for_each(|master| master.keys = None);
    }
    let active = progress.filter(|it| it.is_active());
    let final_owners = active.and_then(|it| Some(it.baseline.owners_after(it.planned.as_ref()?)));
    if let Some(owners) = &final_owners {
        masters.iter_mut().for_each(|master| project(&census, owners, master));
    }
    // Only the table has a sort order, so `None` means that bars are drawn.
    let order = (MAX_BARS < masters.len()).then_some(session.controls.nodes.order);
    order.into_iter().for_each(|order| sort(&mut masters, order));
    let max_keys = masters.iter().filter_map(|it| it.keys).max().unwrap_or(0);
    let row = |master: &Master| MasterRow {
        node: master.node,
        name: run.name_of(master.node),
        hue: hue(master.node),
        slots: with_separators(master.slots.len().into()),
        keys: master.keys.map_or_else(|| word(lang, no_count_id), with_separators),
        replicas: master.replicas,
        percent: percent(master.keys.unwrap_or(0), max_keys),
        crowded: master.keys.filter(|_| order.is_none()).and_then(|master_keys| {
            let (label, keys) = crowded(run, &census, &master.slots)?;
            Some((label, percent(keys.min(master_keys), max_keys)))
        }),
    };
    // The keys are skewed if the slots are balanced but a master has less than 80% of the fullest master's keys.
    let is_skewed = is_balanced(masters.iter().map(|it| it.slots.len()))
        && masters.iter().filter_map(|it| it.keys).any(|keys| keys * 5 < max_keys * 4);
    MastersView {
        title: word(lang, if is_skewed { "nodes-unequal-keys" } else { "nodes-keys-per-master" }),
        subtitle: final_owners.map(|_| word(lang, "nodes-when-it-ends")).unwrap_or_default(),
        rows: masters.iter().map(row).collect(),
        order,
    }
}

/// Returns the member as a master, or `None` if it is a replica or has no known node table entry. A server that has no
/// slots and has not met any other node is left out too.
fn master(census: &KeyCensus, members: &Members, member: &Member) -> Option<Master> {
    // This is the most current node table entry for the member: its own while it is up, or else usually a peer's.
    let entry = members.current_entry(member).filter(|entry| entry.master.is_none())?;
    let is_its_replica =
        |other: &&Member| other.own_entry().is_some_and(|me| me.master == Some(entry.id));
    (!entry.slots.is_empty() || member.has_met()).then(|| Master {
        node: member.ix,
        slots: SlotSet::clone(&entry.slots),
        keys: census.node(member.ix).dbsize.map(|keys| keys as usize),
        replicas: members.0.iter().filter(is_its_replica).count(),
    })
}

/// Gives a master the slots and keys that it has when the migration ends.
fn project(census: &KeyCensus, owners: &[(ContainerIx, SlotSet)], master: &mut Master) {
    let final_entry = owners.iter().find(|(ix, _)| *ix == master.node);
    master.slots = final_entry.map_or(SlotSet::EMPTY, |(_, slots)| slots.clone());
    let ranges = master.slots.ranges().into_iter();
    let keys = ranges.map(|(first, last)| census.range(first, last).existing() as usize).sum();
    master.keys = master.keys.and(Some(keys));
}

fn sort(masters: &mut [Master], (column, descends): (Column, bool)) {
    masters.arrange_by(|master| match column {
        Column::Name => Some(master.node.0.into()),
        Column::Slots => Some(master.slots.len().into()),
        Column::Keys => master.keys,
        Column::Replicas => Some(master.replicas),
    });
    if descends {
        masters.reverse();
    }
}

/// The label and the key count of the fullest of these slots, if it is crowded.
fn crowded(run: &Run, census: &KeyCensus, slots: &SlotSet) -> Option<(String, usize)> {
    // `KeyCounts::total` includes the lost keys, while `existing` counts only the keys that still have a copy.
    let crowded =
        crowded_slots(census.total().total(), |first, last| census.range(first, last).total());
    let owned = crowded.into_iter().filter(|slot| slots.contains(*slot));
    let (keys, slot) = owned.map(|slot| (census.slot(slot).existing() as usize, slot)).max()?;
    let key = run.list_keys(slot, slot, 1).pop()?.name;
    let (tag, mut label) = (hash_tag(&key), with_separators(keys));
    if tag.len() < key.len() {
        label += &format!(" {{{}}}", String::from_utf8_lossy(tag));
    }
    (0 < keys).then_some((label, keys))
}
