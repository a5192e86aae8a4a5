//! Builds the Requests view as tables for text mode. They list all shards, ranges and attempts, including those that
//! the diagram collapses.

use super::keys::{self, KeyRow, MAX_KEYS};
use super::scene::Scene;
use super::shards::{self, Shard};
use super::{arrows, captions, client_card, node_card, slot_map};
use crate::formats::part_view::Detail;
use crate::simulation::requests::hops::Hop;
use crate::simulation::requests::text;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::history::{Attempt, Response};
use slotlab_ui_protocol::view::diagram::Table;

pub(super) fn draw(scene: &Scene) -> Vec<Table> {
    let mut tables = vec![hops(scene), client(scene), map(scene), nodes(scene)];
    tables.extend((!scene.hides(Detail::Slots)).then(|| attempts(scene)));
    tables.into_iter().filter(|table| !table.rows.is_empty()).collect()
}

fn hops(scene: &Scene) -> Table {
    let row = |(index, hop): (usize, &Hop)| {
        let message =
            if hop.kind.has_arrow() { arrows::labels(scene, hop).1 } else { String::new() };
        let event =
            ["", ".says"].map(|attribute| captions::phrase(scene, hop, attribute)).join(" ");
        vec![format!("{}. {}", index + 1, captions::name(scene, hop)), message, event]
    };
    let rows = scene.hops.iter().enumerate().map(row).collect();
    scene.cluster.frame.table(
        "requests-hops",
        &["requests-hop", "table-message", "table-event"],
        rows,
    )
}

fn client(scene: &Scene) -> Table {
    let (kind, name) = client_card::title(scene);
    let mut rows = vec![vec![kind, name], slot_map::notes(scene).into()];
    rows.retain(|row| !row[0].is_empty());
    rows.extend(client_card::hash(scene).map(|(key, slot)| vec![key, slot]));
    if let Some(operation) = scene.operation {
        let (outcome, _) = captions::outcome(scene, scene.cluster.run.world(), operation);
        rows.push(vec![text::command(&operation.command), outcome]);
        rows.push(vec![scene.word("requests-result"), captions::result(scene, operation)]);
    }
    rows.extend(arrows::migration_labels(scene).map(|(title, progress)| vec![title, progress]));
    rows.extend(arrows::partition_label(scene).map(|it| vec![scene.word("requests-network"), it]));
    scene.cluster.frame.table("requests-client", &["requests-subject", "table-state"], rows)
}

fn map(scene: &Scene) -> Table {
    let row = |row: slot_map::MapRow| {
        let state = scene.word(if row.is_stale { "requests-stale" } else { "requests-current" });
        vec![
            row.slots,
            row.cached,
            row.owner.map_or_else(|| "–".into(), |it| scene.name(it)),
            state,
        ]
    };
    let columns = ["requests-column-slots", "requests-cached", "requests-true", "table-state"];
    scene.cluster.frame.table(
        "requests-map",
        &columns,
        slot_map::rows(scene).into_iter().map(row).collect(),
    )
}

fn nodes(scene: &Scene) -> Table {
    let key = |row: &KeyRow| {
        let mark = if row.differs {
            format!(" ({})", scene.word("requests-differs"))
        } else {
            String::new()
        };
        format!("{} {}{mark}", text::argument(&row.key), row.value)
    };
    let row = |shard: &Shard, node: ContainerIx| {
        let ((role, note, _), shown) =
            (node_card::describe(scene, node), keys::rows(scene, node, MAX_KEYS));
        let hidden = scene.keyspace(node).map_or(0, |it| it.len())
            - shown.iter().filter(|it| it.exists).count();
        let mut keys: Vec<String> = shown.iter().map(key).collect();
        keys.extend((0 < hidden).then(|| scene.text_with_count("requests-more-keys", hidden)));
        keys.extend(
            keys::lost_value(scene, node).map(|it| format!("{it} {}", scene.word("requests-lost"))),
        );
        vec![scene.name(node), shard.title(scene), role, note, keys.join("; ")]
    };
    let shards = shards::of(scene, 0);
    let rows =
        shards.iter().flat_map(|shard| shard.nodes().map(move |node| row(shard, node))).collect();
    let columns = ["table-nodes", "requests-shard", "table-role", "table-state", "requests-keys"];
    scene.cluster.frame.table("table-nodes", &columns, rows)
}

fn attempts(scene: &Scene) -> Table {
    let row = |attempt: &Attempt| {
        let is_large = matches!(attempt.response, Some((_, Response::LargeReply)));
        let missing =
            || scene.word(if is_large { "requests-large-reply" } else { "requests-no-reply" });
        vec![
            scene.time(attempt.started_at),
            attempt.node.map_or_else(|| "–".into(), |it| scene.name(it)),
            text::response(attempt).unwrap_or_else(missing),
            attempt.applied.as_ref().map_or_else(|| "–".into(), |it| scene.time(it.at)),
        ]
    };
    let rows = scene.operation.iter().flat_map(|it| &it.attempts).map(row).collect();
    let columns = ["requests-started", "table-nodes", "requests-result", "requests-applied-at"];
    scene.cluster.frame.table("requests-attempts", &columns, rows)
}
