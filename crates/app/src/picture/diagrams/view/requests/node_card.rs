//! Draws the nodes of the Requests view: as a card with keys, as a disc, or as one line for a collapsed shard.

use super::drawing::{CODE, Drawing, HEADING, NOTE, Rect, STRONG, STRONG_CODE, WARNING, wrapped};
use super::keys::{self, KeyRow, MAX_KEYS};
use super::scene::Scene;
use super::shards::Shard;
use crate::formats::part_view::Detail;
use crate::picture::diagrams::view::canvas::{NodeMark, at, described, line};
use crate::picture::stage::view::node_facts::{self, NEW_MASTER_DURATION};
use crate::simulation::requests::text;
use crate::text_width::fit;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The heights of a card's header and of a key, in pixels.
pub(super) const HEADER: f64 = 48.0;
pub(super) const KEY_ROW: f64 = 26.0;
/// The maximum number of nodes drawn as discs. Further ones only appear as a count.
const MAX_DISCS: usize = 2;
/// When a node was promoted, unless that is long ago or it has restarted or changed its role since.
fn promoted_at(scene: &Scene, node: ContainerIx) -> Option<Time> {
    node_facts::promoted_at(scene.cluster.run, node, scene.world.now()).filter(|at| {
        scene.world.now() < *at + NEW_MASTER_DURATION
            || scene.state.index.since.is_some_and(|it| it < *at)
    })
}

/// The message ID of the condition that keeps a node from working, and the CSS class for its disc.
fn fault_message(scene: &Scene, node: ContainerIx) -> Option<(&'static str, &'static str)> {
    match scene.world.local_slot_status(node) {
        SlotStatus::Silent(NoReplyReason::NotRunning) => Some(("tag-off", "off")),
        SlotStatus::Silent(NoReplyReason::Loading) => Some(("tag-loading", "paused")),
        _ if scene.is_frozen(node) => Some(("tag-paused", "paused")),
        _ if scene.service.cut_off.contains(&node) => Some(("cut-off", "cutoff")),
        _ => None,
    }
}

/// Returns a node's role, a status note, and whether the note is a warning.
pub(super) fn describe(scene: &Scene, node: ContainerIx) -> (String, String, bool) {
    let (master, claim) = scene.role(node);
    let promoted = promoted_at(scene, node);
    let role = scene.word(match master {
        _ if scene.hides(Detail::Roles) => "picture-server",
        Some(_) => "requests-replica",
        None if claim.is_some() && !scene.owns_slots(node) && !scene.state.is_question_open => {
            "requests-old-master"
        }
        None if promoted.is_some() => "requests-new-master",
        None => "role-master",
    });
    if let Some((id, _)) = fault_message(scene, node) {
        return (role, scene.word(id), true);
    }
    if claim.is_some()
        && let status @ SlotStatus::Refused(_) = scene.world.local_slot_status(node)
    {
        let id = if status.is_read_only() { "master-read-only" } else { "picture-rejects" };
        return (role, scene.word(id), true);
    }
    let cluster = scene.world.node(node).map(|it| it.cluster());
    let open_slot = cluster.zip(scene.slot).and_then(|(cluster, slot)| {
        let is_owner = scene.owner() == Some(node);
        let id = cluster.migrating(slot).filter(|_| is_owner).map(|_| "requests-migrating");
        let id = id.or(cluster.importing(slot).map(|_| "requests-importing"))?;
        Some(scene.text(id, &[("slot", slot.to_string().into())]))
    });
    // A lesson shows no clock, so omit the time of the promotion.
    let promoted = promoted.filter(|_| !scene.cluster.frame.is_lesson);
    let note = open_slot.or_else(|| promoted.map(|at| scene.text_with_time("requests-since", at)));
    (role, note.unwrap_or_else(|| key_count(scene, node)), false)
}

fn key_count(scene: &Scene, node: ContainerIx) -> String {
    scene
        .keyspace(node)
        .map(|it| scene.text_with_count("requests-key-count", it.len()))
        .unwrap_or_default()
}

/// Shortens a name to fit. It keeps the end, because that is where container names differ.
pub(super) fn short_name(name: &str, max: f64) -> String {
    let reversed = |text: &str| text.chars().rev().collect::<String>();
    reversed(&fit(&reversed(name), Typeface::MonoSmall, max))
}

/// Draws a node's disc at the left of a row, and returns the rest of the row.
fn disc(scene: &Scene, out: &mut Drawing, node: ContainerIx, row: Rect, size: f64) -> Rect {
    let (name, (role, note, _)) = (scene.name(node), describe(scene, node));
    let mark = NodeMark {
        name: short_name(&name, (0.4 * row.w).clamp(44.0, 110.0)),
        role: if scene.role(node).0.is_some() { "replica" } else { "master" },
        hue: scene.hue(node),
        state: fault_message(scene, node).map_or("", |(_, class)| class),
        note: String::new(),
        aria_label: format!("{name}: {role}, {note}"),
        msg: Message::Selection(SelectionMessage::Pick(node)),
        is_selected: scene.cluster.selected.is_some()
            && scene.cluster.selected == scene.cluster.index(node),
        is_live: true,
    };
    let w = mark.width(size);
    let mut target = mark.target(at(row.x + w / 2.0, row.center().y), size);
    target.node = Some(name);
    out.targets.push(target);
    row.starting_at(row.x + w + 7.0)
}

/// The card's height when it shows the maximum number of rows.
pub(super) fn full_height(scene: &Scene, node: ContainerIx) -> f64 {
    // Count the keys at the playhead, so that the card keeps its size from hop to hop.
    let count = scene.cluster.run.world().node(node).map_or(0, |it| it.keyspace().len());
    HEADER + 4.0 + KEY_ROW * (count + 1).clamp(2, MAX_KEYS + 1) as f64
}

pub(super) fn card(scene: &Scene, out: &mut Drawing, node: ContainerIx, area: Rect) {
    let is_down =
        scene.world.local_slot_status(node) == SlotStatus::Silent(NoReplyReason::NotRunning);
    let state = if is_down {
        "down"
    } else if scene.is_frozen(node) {
        "dashed"
    } else {
        ""
    };
    out.rect(&format!("node-card {} {state}", scene.hue(node)), area, 12.0);
    out.cards.push((node, area));
    let is_narrow = area.w < 130.0 || scene.cluster.frame.is_lesson && area.w < 180.0;
    let mut body = area.inset(if is_narrow { 5.0 } else { 12.0 }, 2.0);
    let mut header = disc(scene, out, node, body.split_top(HEADER), 39.0).inset(0.0, 7.0);
    header.w += if is_narrow { 3.0 } else { 8.0 };
    let (role, note, is_bad) = describe(scene, node);
    out.left(STRONG, header.split_top(17.0), &role);
    if body.h < KEY_ROW - 4.0 {
        return out.left(if is_bad { WARNING } else { NOTE }, header, &note);
    }
    if is_down {
        down_rows(scene, out, node, body);
    } else if let Some(hidden) = key_rows(scene, out, node, body) {
        return more_keys(scene, out, node, header, (hidden, is_bad.then_some(&*note)));
    }
    out.left(if is_bad { WARNING } else { NOTE }, header, &note);
}

/// Draws the body of a stopped node's card: the write that was lost with it, or else what its absence means for the
/// client.
fn down_rows(scene: &Scene, out: &mut Drawing, node: ContainerIx, mut body: Rect) {
    if let Some(value) = keys::lost_value(scene, node) {
        return lost_row(scene, out, node, &value, body.split_top(KEY_ROW));
    }
    let is_plain =
        scene.cluster.frame.is_lesson && (scene.client.is_none() || scene.state.is_question_open);
    let id = if is_plain { "picture-keys-unavailable" } else { "requests-no-process" };
    for part in wrapped(&scene.word(id), NOTE.0, body.w + 8.0) {
        out.centered(NOTE, body.split_top(14.0).inset(-8.0, 0.0), part);
    }
}

fn lost_row(scene: &Scene, out: &mut Drawing, node: ContainerIx, value: &str, area: Rect) {
    let (row, lost) = (area.inset(6.0, 0.0), scene.word("requests-lost"));
    let (value, y) = (fit(value, CODE.0, row.w - 40.0), row.center().y);
    let is_large = 1.6 * width(&value, CODE.0) <= row.w - 40.0;
    let (style, scale) = if is_large { ((CODE.0, "b large"), 1.5) } else { (CODE, 1.0) };
    out.pair(row, (style, &value), (WARNING, &lost));
    out.shapes.push(line("strike", at(row.x, y), at(row.x + scale * width(&value, CODE.0), y)));
    out.targets.push(described(
        format!("{}: {value} {lost}", scene.name(node)),
        vec![row.shape("hit", 0.0)],
    ));
}

/// Draws a card's keys. Returns the number of hidden keys if no row is left to show that number.
fn key_rows(scene: &Scene, out: &mut Drawing, node: ContainerIx, mut body: Rect) -> Option<usize> {
    let total = scene.keyspace(node)?.len();
    let lost = keys::lost_value(scene, node);
    let capacity = ((body.h / KEY_ROW) as usize).saturating_sub(usize::from(lost.is_some())).max(1);
    // A lesson has no key list to open, so it fills the card with keys.
    let is_lesson = scene.cluster.frame.is_lesson;
    let columns = if is_lesson && capacity < total && 280.0 <= body.w { 2 } else { 1 };
    let capacity = capacity * columns;
    let mut rows =
        keys::rows(scene, node, if is_lesson { capacity } else { capacity.min(MAX_KEYS) });
    let hidden = |rows: &[KeyRow]| total - rows.iter().filter(|row| row.exists).count();
    if 0 < hidden(&rows) && rows.len() == capacity && 1 < capacity && !is_lesson {
        rows.pop();
    }
    // The only key of a card gets the space of two.
    let is_large = rows.len() == 1
        && hidden(&rows) == 0
        && 1 < capacity
        && Some(&rows[0].key) == scene.key.as_ref();
    for cells in rows.chunks(columns) {
        let area = body.split_top(if is_large { 2.0 * KEY_ROW } else { KEY_ROW });
        let pitch = (area.w + 6.0) / columns as f64;
        for (nth, row) in cells.iter().enumerate() {
            key_row(
                scene,
                out,
                node,
                row,
                Rect { x: area.x + pitch * nth as f64, w: pitch - 6.0, ..area },
            );
        }
    }
    if let Some(value) = lost.filter(|_| KEY_ROW <= body.h) {
        lost_row(scene, out, node, &value, body.split_top(KEY_ROW));
    }
    let hidden = Some(hidden(&rows)).filter(|count| 0 < *count && !is_lesson)?;
    if body.h < KEY_ROW {
        return Some(hidden);
    }
    more_keys(scene, out, node, body.split_top(KEY_ROW).inset(6.0, 0.0), (hidden, None));
    None
}

/// The button that opens a node's key list. A warning takes the place of its text.
fn more_keys(
    scene: &Scene,
    out: &mut Drawing,
    node: ContainerIx,
    row: Rect,
    (count, warning): (usize, Option<&str>),
) {
    let more = scene.text_with_count("requests-more-keys", count);
    out.left(
        if warning.is_some() { WARNING } else { (NOTE.0, "sec underlined") },
        row,
        warning.unwrap_or(&more),
    );
    let area = Rect { y: row.bottom() - KEY_ROW, h: KEY_ROW, ..row };
    out.button(area, format!("{}: {more}", scene.name(node)), RequestsMessage::ListKeys(node));
}

fn key_row(scene: &Scene, out: &mut Drawing, node: ContainerIx, row: &KeyRow, area: Rect) {
    let is_followed = Some(&row.key) == scene.key.as_ref();
    let kind = match (row.exists, is_followed) {
        (false, _) => "absent",
        (true, true) => "followed",
        (true, false) => "",
    };
    let (sign, class) = if row.differs { ("≠ ", "differs") } else { ("", "") };
    // A lesson draws both values side by side, so it needs no sign.
    let sign = if scene.cluster.frame.is_lesson { "" } else { sign };
    let frame = Rect { h: area.h - 4.0, ..area };
    out.rect(&format!("key-row {kind} {class}"), frame, 5.0);
    let (key, value) = (text::argument(&row.key), format!("{sign}{}", row.value));
    let style = if is_followed && row.exists { STRONG_CODE } else { CODE };
    let mut inner = frame.inset(6.0, 2.0);
    if KEY_ROW < area.h {
        out.centered((CODE.0, "sec"), inner.split_top(20.0), &key);
        let is_short = 1.6 * width(&value, CODE.0) <= inner.w;
        let large = (CODE.0, if is_short { "b large" } else { "b" });
        out.centered(if row.exists { large } else { NOTE }, inner, &value);
    } else if inner.w < 110.0
        && row.exists
        && inner.w < width(&format!("{key}{value}"), style.0) + 4.0
    {
        out.left(style, inner.inset(-3.0, 0.0), &key);
    } else {
        out.pair(inner, (style, &key), (if row.exists { style } else { NOTE }, &value));
    }
    if row.exists {
        let mut name = format!("{}: {key} {}", scene.name(node), row.value);
        if row.differs {
            name = format!("{name}, {}", scene.word("requests-differs"));
        }
        out.button(
            frame.inset(0.0, -2.0),
            name,
            RequestsMessage::ShowValue(node, row.key.to_vec()),
        );
    }
}

/// Draws a small card for a master that the request does not involve, with its newest key.
pub(super) fn small_card(scene: &Scene, out: &mut Drawing, node: ContainerIx, area: Rect) {
    out.rect("node-card idle", area, 12.0);
    let mut rest = disc(scene, out, node, area.inset(8.0, 1.0), 39.0);
    let (role, note, is_bad) = describe(scene, node);
    let (header, rows) = (rest.split_top(21.0), keys::rows(scene, node, 1));
    let hidden = scene.keyspace(node).map_or(0, |it| it.len()).saturating_sub(1);
    if 0 < hidden {
        more_keys(scene, out, node, header, (hidden, is_bad.then_some(&*note)));
    } else {
        out.pair(header, (NOTE, &role), (WARNING, if is_bad { &note } else { "" }));
    }
    match rows.first() {
        Some(row) => key_row(scene, out, node, row, rest.split_top(KEY_ROW)),
        None => out.left(NOTE, rest.split_top(18.0), &key_count(scene, node)),
    }
}

/// Draws nodes as discs with their key counts: stacked, or side by side in a low area.
pub(super) fn discs(scene: &Scene, out: &mut Drawing, nodes: &[ContainerIx], mut area: Rect) {
    let is_low = area.h < HEADER;
    let shown = nodes.len().min(if is_low && area.w < 240.0 { 1 } else { MAX_DISCS });
    if shown < nodes.len() {
        out.right(HEADING, area, &format!("+{}", nodes.len() - shown));
        area.w -= 24.0;
    }
    for (index, &node) in nodes[..shown].iter().enumerate() {
        let (index, w, h) = (index as f64, area.w / shown as f64, area.h / shown as f64);
        let row = if is_low {
            Rect { x: area.x + index * w, w, ..area }
        } else {
            Rect { y: area.y + index * h, h, ..area }
        };
        let (role, note, is_bad) = describe(scene, node);
        let differs = scene.has_diverged(node, scene.shard_of(node));
        let note = if differs { format!("≠ {note}") } else { note };
        let mut rest = disc(scene, out, node, row, if row.h < HEADER { 18.0 } else { 39.0 });
        if HEADER <= row.h {
            rest = rest.inset(0.0, (row.h - 32.0) / 2.0);
            out.left(NOTE, rest.split_top(16.0), &role);
        }
        out.left(if is_bad || differs { WARNING } else { NOTE }, rest, &note);
    }
}

/// Draws a collapsed shard on one line.
pub(super) fn shard_line(scene: &Scene, out: &mut Drawing, shard: &Shard, row: Rect) {
    let rest = disc(scene, out, shard.master, row.inset(10.0, 0.0), 18.0);
    let faulty = shard.nodes().find_map(|it| Some((it, fault_message(scene, it)?.0)));
    let (title, count) = (shard.title(scene), key_count(scene, shard.master));
    let note = match faulty {
        Some((node, id)) => format!("{} {}", scene.name(node), scene.word(id)),
        None if shard.replicas.is_empty() => count.clone(),
        None => format!(
            "{count} · {}",
            scene.text(
                "requests-with-replicas",
                &[
                    ("names", scene.names(&shard.replicas).into()),
                    ("count", shard.replicas.len().into())
                ]
            )
        ),
    };
    let fits = width(&title, HEADING.0) + width(&note, NOTE.0) + 4.0 <= rest.w;
    let note = if fits || faulty.is_some() { note } else { count };
    out.pair(rest, (HEADING, &title), (if faulty.is_some() { WARNING } else { NOTE }, &note));
    if scene.keyspace(shard.master).is_some_and(|it| !it.is_empty()) {
        out.button(rest, format!("{title}: {note}"), RequestsMessage::ListKeys(shard.master));
    }
}

/// Draws one row with the number of collapsed shards.
pub(super) fn shard_count(scene: &Scene, out: &mut Drawing, folded: &[&Shard], row: Rect) {
    let faulty_count = folded
        .iter()
        .flat_map(|it| it.nodes())
        .filter(|it| fault_message(scene, *it).is_some())
        .count();
    let warning = if faulty_count == 0 {
        String::new()
    } else {
        scene.text_with_count("requests-unavailable", faulty_count)
    };
    out.rect("shard-band sh-none", row, 10.0);
    out.pair(
        row.inset(12.0, 0.0),
        (HEADING, &scene.text_with_count("requests-more-shards", folded.len())),
        (WARNING, &warning),
    );
}
