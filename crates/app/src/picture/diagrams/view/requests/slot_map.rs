//! Compares the client's cached slot map with the actual slot owners, for the Requests view.

use super::scene::Scene;
use super::shards::range;
use crate::formats::part_view::Detail;
use crate::simulation::current_client::cached_map::{ComparedRange, compare};
use crate::simulation::requests::index::is_typed;
use slotlab_client_tools::client::CachedRange;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::history::ClientKind;

/// A slot range that has a single cached owner and a single actual owner.
pub(super) struct MapRow {
    first: Slot,
    pub(super) slots: String,
    /// The cached node's name, or else its address.
    pub(super) cached: String,
    pub(super) owner: Option<ContainerIx>,
    pub(super) is_stale: bool,
    pub(super) is_followed: bool,
}

/// Returns the comparison as rows. Empty if the client has no slot map.
pub(super) fn rows(scene: &Scene) -> Vec<MapRow> {
    let map = scene.client.as_ref().map_or(&[][..], |client| &client.map);
    if map.is_empty() || scene.hides(Detail::Slots) {
        return Vec::new();
    }
    let name =
        |it: &CachedRange| it.node.map_or_else(|| it.address.to_string(), |ix| scene.name(ix));
    let row = |it: ComparedRange<'_>| MapRow {
        first: it.first,
        slots: range(it.first, it.last),
        cached: it.cached.map_or_else(|| "–".into(), name),
        owner: it.owner,
        is_stale: it.is_stale(),
        is_followed: scene.slot.is_some_and(|slot| (it.first..=it.last).contains(&slot)),
    };
    compare(map, &scene.service).into_iter().map(row).collect()
}

/// Truncates to `max` rows, preferring the followed and the stale ones. Returns a text that counts the removed rows.
pub(super) fn fold(scene: &Scene, rows: &mut Vec<MapRow>, max: usize) -> Option<String> {
    if rows.len() <= max {
        return None;
    }
    rows.arrange_by(|row| (!row.is_followed, !row.is_stale, row.first));
    let rest = rows.split_off(max);
    let stale = rest.iter().filter(|row| row.is_stale).count();
    Some(
        scene
            .text("requests-more-ranges", &[("count", rest.len().into()), ("stale", stale.into())]),
    )
}

/// Two notes: when the map was loaded and when it will be reloaded, or why no map is shown and what that means.
pub(super) fn notes(scene: &Scene) -> [String; 2] {
    let id = match (&scene.client, scene.operation) {
        _ if scene.hides(Detail::Slots) => return Default::default(),
        // A lesson's text is about clients in general, which "No slot map" would contradict.
        (None, _) if scene.cluster.frame.is_lesson && scene.operation.is_none_or(is_typed) => {
            return Default::default();
        }
        (Some(client), _) if client.has_slot_map => {
            let loaded = match client.loaded_at {
                None => scene.word("requests-not-loaded"),
                Some(_) if client.loads == 1 => scene.word("requests-loaded-once"),
                Some(at) => scene.text_with_time("requests-loaded", at),
            };
            if scene.state.is_question_open {
                return [loaded, String::new()];
            }
            // A lesson's clock starts again at each failure, so the time would not match it.
            let next = client.next_reload.map(|at| {
                if scene.cluster.frame.is_lesson {
                    let seconds = at.0.saturating_sub(scene.world.now().0).div_ceil(1_000_000);
                    scene.text_with_count("requests-reload-in", seconds as usize)
                } else {
                    scene.text_with_time("requests-next-reload", at)
                }
            });
            return [loaded, next.unwrap_or_else(|| scene.word("requests-no-reload"))];
        }
        (None, Some(it)) if matches!(it.kind, ClientKind::External | ClientKind::Load) => {
            "requests-unknown-map"
        }
        (None, Some(it)) if !is_typed(it) => "requests-stopped",
        _ => "requests-no-map",
    };
    [scene.word(id), scene.word(&format!("{id}.says"))]
}
