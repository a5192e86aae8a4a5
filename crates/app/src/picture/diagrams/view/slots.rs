//! Builds the Slots view from the open run: slot owners, key counts and migrating slots.

use super::live::LiveCluster;
use super::slot_map::SlotMap;
use slotlab_common::i18n::text;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::hashing::HashMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::Diagram;

/// The maximum number of keys of the selected slot that get a button.
const MAX_NAMED_KEYS: usize = 2;

/// Draws the view. If `list_counts` is given, these per-slot counts of a key list are shown instead of the stored keys.
pub(super) fn draw(
    cluster: &LiveCluster<'_>,
    selected: Slot,
    list_counts: Option<&[usize]>,
) -> Diagram {
    let map = SlotMap { selected: selected.number(), ..map(cluster, list_counts) };
    let mut diagram = map.draw(cluster.frame);
    if list_counts.is_some() {
        return Diagram { title: text(cluster.frame.lang, "slots-title-list", &[]), ..diagram };
    }
    diagram.tables.extend(cluster.key_table());
    let owner = cluster.service.of(selected).owner.and_then(|ix| cluster.run.world().node(ix));
    let keys = owner.into_iter().flat_map(|node| node.keyspace().slot_keys(selected));
    let button = |key: &str| {
        let label = key.chars().take(24).collect();
        Button::new(label, Message::Hash(HashMessage::Show(key.into())))
    };
    let buttons = keys.take(MAX_NAMED_KEYS).filter_map(|key| str::from_utf8(key).ok()).map(button);
    Diagram { buttons: buttons.collect(), ..diagram }
}

pub(super) fn map(cluster: &LiveCluster<'_>, list_counts: Option<&[usize]>) -> SlotMap {
    let counts = list_counts.map_or_else(|| stored_keys(cluster), <[usize]>::to_vec);
    SlotMap { ranges: cluster.ranges(), counts, open: open_slots(cluster), ..SlotMap::default() }
}

/// Counts the keys in each slot. In a lesson, only those on the slot's running master count.
fn stored_keys(cluster: &LiveCluster<'_>) -> Vec<usize> {
    let mut counts = vec![0; Slot::COUNT.into()];
    if let Some(census) = &cluster.keys {
        census.slots().for_each(|(slot, keys)| counts[slot.index()] = keys.existing() as usize);
        return counts;
    }
    for span in &cluster.service.spans {
        let Some(node) = span.owner.and_then(|ix| cluster.run.world().node(ix)) else { continue };
        let mut from = Some(span.first);
        while let Some(slot) =
            from.and_then(|it| node.keyspace().next_slot(it)).filter(|it| *it <= span.last)
        {
            counts[slot.index()] = node.keyspace().count_in_slot(slot);
            from = Slot::new(slot.number() + 1);
        }
    }
    counts
}

fn open_slots(cluster: &LiveCluster<'_>) -> Vec<(u16, String)> {
    let mut open = Vec::new();
    for (ix, node) in cluster.run.world().nodes() {
        let state = node.cluster();
        let migrating = state.all_migrating().map(|it| ("slots-migrating", it));
        for (id, (slot, peer)) in
            migrating.chain(state.all_importing().map(|it| ("slots-importing", it)))
        {
            let peer = cluster.members.name(state.peer(peer).id());
            let args = [("who", cluster.run.name_of(ix).into()), ("peer", peer.into())];
            open.push((slot.number(), text(cluster.frame.lang, id, &args)));
        }
    }
    for migration in crate::simulation::run::view::atomic_migrations::all(cluster.run)
        .iter()
        .filter(|it| it.ended().is_none())
    {
        let args = [
            ("who", cluster.run.name_of(migration.source).into()),
            ("peer", cluster.run.name_of(migration.target).into()),
        ];
        let description = text(cluster.frame.lang, "slots-atomic", &args);
        open.extend(migration.job.slots.iter().map(|slot| (slot.number(), description.clone())));
    }
    open
}
