//! Draws the client's card in the Requests view: the key's slot, the cached slot map, and the result of the call.

use super::captions;
use super::drawing::{
    CODE, Drawing, HEADING, NOTE, Rect, STRONG, STRONG_CODE, Style, WARNING, wrapped,
};
use super::node_card::short_name;
use super::scene::Scene;
use super::slot_map::{self, MapRow};
use crate::formats::part_view::Detail;
use crate::picture::diagrams::view::canvas::{at, line};
use crate::simulation::requests::hops::HopKind;
use crate::simulation::requests::index::is_typed;
use crate::simulation::requests::text;
use slotlab_client_tools::client::Library;
use slotlab_engine::sim::history::{ClientKind, Operation, Outcome};
use slotlab_ui_protocol::messages::requests::RequestsMessage;
use slotlab_ui_protocol::view::width::{Typeface, width};

const MAX_RANGES: usize = 5;
/// The heights of a line of text and of a row of the map, in pixels.
const LINE: f64 = 16.0;
const MAP_ROW: f64 = 24.0;
const ERROR: Style = (Typeface::Mono, "bad");

/// A call at the bottom of the card.
struct Call {
    number: u64,
    command: String,
    outcome: String,
    is_failure: bool,
    result: String,
    has_failed: bool,
    may_split: bool,
}

impl Call {
    fn new(scene: &Scene, operation: &Operation) -> Call {
        let (outcome, is_failure) = captions::outcome(scene, scene.world, operation);
        Call {
            number: operation.id.number(),
            command: text::command(&operation.command),
            outcome,
            is_failure,
            result: captions::result(scene, operation),
            may_split: scene.cluster.frame.is_lesson,
            has_failed: operation.outcome != Outcome::Acknowledged,
        }
    }

    fn lines(&self, w: f64) -> Vec<&str> {
        if self.result.is_empty() { Vec::new() } else { wrapped(&self.result, CODE.0, w) }
    }

    /// Whether the outcome needs a line of its own.
    fn is_split(&self, w: f64) -> bool {
        self.may_split && w < width(&self.command, CODE.0) + width(&self.outcome, HEADING.0) + 4.0
    }

    fn height(&self, w: f64) -> f64 {
        (20.0 + LINE * (self.lines(w).len() + usize::from(self.is_split(w))) as f64).max(24.0)
    }

    fn draw(&self, out: &mut Drawing, mut area: Rect) {
        let name = format!("{}: {} {}", self.command, self.outcome, self.result);
        out.button(area.inset(-4.0, 0.0), name, RequestsMessage::Follow(self.number));
        let style = if self.is_failure { WARNING } else { HEADING };
        if self.is_split(area.w) {
            out.left(CODE, area.split_top(20.0), &self.command);
            out.left(style, area.split_top(LINE), &self.outcome);
        } else {
            out.pair(area.split_top(20.0), (CODE, &self.command), (style, &self.outcome));
        }
        for part in self.lines(area.w) {
            out.left(if self.has_failed { ERROR } else { STRONG_CODE }, area.split_top(LINE), part);
        }
    }
}

/// The calls to list: the application's last failed call, if it was recent, and the followed call.
fn calls(scene: &Scene) -> Vec<Call> {
    let Some((at_hop, latest)) = scene.operation_at_hop().zip(scene.operation) else {
        return Vec::new();
    };
    let earlier_failure = scene.state.index.calls(scene.world.history()).find(|it| {
        let went_wrong = matches!(it.outcome, Outcome::Rejected | Outcome::Unknown)
            || it.is_duplicated()
            || it.lost_at().is_some();
        it.client == at_hop.client && it.id < at_hop.id && went_wrong
    });
    let mut call = Call::new(scene, at_hop);
    // At a reply's hop the world is shown as the reply is sent, so the call is still pending there. Show its final
    // result instead.
    let is_answered = scene.shown_hops().iter().any(|hop| hop.kind == HopKind::Reply);
    if is_answered && at_hop.outcome == Outcome::Waiting && latest.outcome == Outcome::Acknowledged
    {
        let id = if at_hop.is_duplicated() { "requests-duplicated" } else { "requests-succeeded" };
        let outcome = scene.text_with_count(id, at_hop.times_applied());
        call = Call { outcome, is_failure: at_hop.is_duplicated(), ..Call::new(scene, latest) };
    }
    earlier_failure
        .filter(|_| !call.is_failure)
        .map(|it| Call::new(scene, it))
        .into_iter()
        .chain([call])
        .collect()
}

/// The kind of client and its name.
pub(super) fn title(scene: &Scene) -> (String, String) {
    let is_application = scene.client.is_some() || scene.operation.is_some_and(|it| !is_typed(it));
    let name = match (&scene.client, scene.operation.map(|it| it.kind)) {
        // Lessons use this library for any client that stays with one node, so its name is omitted.
        (Some(client), _)
            if scene.cluster.frame.is_lesson
                && client.config.preset().library == Library::Standalone =>
        {
            return (scene.word("requests-client"), String::new());
        }
        (Some(client), _) => client.config.preset().title().to_owned(),
        (None, None | Some(ClientKind::RedisCli | ClientKind::ClusterManager)) => {
            "redis-cli".into()
        }
        _ => String::new(),
    };
    (scene.word(if is_application { "requests-application" } else { "requests-client" }), name)
}

/// The followed key and its slot.
pub(super) fn hash(scene: &Scene) -> Option<(String, String)> {
    let slot = scene
        .slot
        .filter(|_| !scene.hides(Detail::Slots) && !scene.hides(Detail::Result))?
        .to_string();
    Some((
        text::argument(scene.key.as_ref()?),
        scene.text("requests-hashes", &[("slot", slot.into())]),
    ))
}

fn divider(out: &mut Drawing, card: Rect, y: f64) {
    out.shapes.push(line("rule", at(card.x, y), at(card.right(), y)));
}

/// Draws the tall card, which goes beside the shards.
pub(super) fn draw_tall(scene: &Scene, out: &mut Drawing, area: Rect) {
    out.rect("client-card", area, 12.0);
    let (mut body, is_roomy) = (area.inset(14.0, 2.0), 300.0 <= area.h);
    let ((kind, name), calls) = (title(scene), calls(scene));
    out.pair(
        body.split_top(if is_roomy { 38.0 } else { 26.0 }),
        ((Typeface::Title, ""), &kind),
        (NOTE, &name),
    );
    divider(out, area, body.y);
    let height: f64 = calls.iter().map(|call| call.height(body.w)).sum();
    body.h -= height + 8.0;
    let mut foot = Rect { y: body.bottom() + 4.0, h: height, ..body };
    if !calls.is_empty() {
        divider(out, area, body.bottom());
    }
    calls.iter().for_each(|call| call.draw(out, foot.split_top(call.height(body.w))));
    body.split_top(if is_roomy { 8.0 } else { 2.0 });
    let rows = slot_map::rows(scene);
    match hash(scene) {
        Some((key, slot)) if is_roomy || rows.is_empty() => {
            out.left((Typeface::MonoBold, ""), body.split_top(18.0), &key);
            out.left(NOTE, body.split_top(18.0), &slot);
            body.split_top(8.0);
        }
        Some((key, slot)) => out.pair(body.split_top(20.0), (STRONG_CODE, &key), (NOTE, &slot)),
        None => {}
    }
    let [first, second] = slot_map::notes(scene);
    if rows.is_empty() {
        out.left(HEADING, body.split_top(20.0), &first);
        return wrapped(&second, NOTE.0, body.w)
            .into_iter()
            .for_each(|it| out.left(NOTE, body.split_top(LINE), it));
    }
    map_table(scene, out, rows, &mut body);
    let room = (body.h / LINE) as usize;
    [first, second]
        .iter()
        .skip(2 - room.min(2))
        .for_each(|it| out.left(NOTE, body.split_top(LINE), it));
}

fn map_table(scene: &Scene, out: &mut Drawing, mut rows: Vec<MapRow>, body: &mut Rect) {
    let (header, left) = (body.split_top(18.0), body.x + 86.0);
    let [cached, _, owner] = columns(header.starting_at(left));
    out.left(HEADING, header, &scene.word("requests-column-slots"));
    out.centered(HEADING, cached.inset(-16.0, 0.0), &scene.word("requests-cached"));
    out.centered(HEADING, owner.inset(-12.0, 0.0), &scene.word("requests-true"));
    let rows_that_fit =
        |lines: f64| (((body.h - lines * LINE) / MAP_ROW) as usize).clamp(1, MAX_RANGES);
    let max = if rows.len() <= rows_that_fit(0.0) { rows.len() } else { rows_that_fit(2.0) };
    let folded_note = slot_map::fold(scene, &mut rows, max);
    let pitch = ((body.h - 3.0 * LINE) / rows.len() as f64).clamp(MAP_ROW, 34.0);
    for row in &rows {
        let area = body.split_top(pitch);
        highlight(out, row, area.inset(-5.0, 0.5));
        out.left(if row.is_followed { STRONG_CODE } else { (CODE.0, "sec") }, area, &row.slots);
        entries(scene, out, row, area.starting_at(left));
    }
    folded_note.iter().for_each(|it| out.left(HEADING, body.split_top(LINE), it));
}

fn highlight(out: &mut Drawing, row: &MapRow, area: Rect) {
    if row.is_stale || row.is_followed {
        out.rect(if row.is_stale { "key-row differs" } else { "key-row followed" }, area, 6.0);
    }
}

/// The areas of a slot map row: the cached owner, the comparison sign and the actual owner.
fn columns(area: Rect) -> [Rect; 3] {
    let w = (area.w - 16.0) / 2.0;
    [Rect { w, ..area }, area.inset(w, 0.0), area.starting_at(area.right() - w)]
}

fn entries(scene: &Scene, out: &mut Drawing, row: &MapRow, area: Rect) {
    let [cached, sign, owner] = columns(area);
    let hue = row.owner.map_or("sh-none", |it| scene.hue(it));
    let mut entry = |area: Rect, name: &str, is_stale: bool| {
        let name = short_name(name, area.w - 6.0);
        let w = (width(&name, STRONG_CODE.0) + 16.0).min(area.w);
        let class = if is_stale { "stale-entry".into() } else { format!("solid {hue}") };
        out.rect(&class, area.inset((area.w - w) / 2.0, (area.h - 18.0) / 2.0), 9.0);
        out.centered(
            (STRONG_CODE.0, if is_stale { "bad" } else { "mark-name master" }),
            area,
            &name,
        );
    };
    entry(cached, &row.cached, row.is_stale);
    entry(owner, &row.owner.map_or_else(|| "–".into(), |it| scene.name(it)), false);
    let (style, text) = if row.is_stale { (WARNING, "≠") } else { (NOTE, "=") };
    out.centered(style, sign, text);
}

/// Draws the flat card, which goes above the shards, and returns its area.
pub(super) fn draw_flat(scene: &Scene, out: &mut Drawing, area: Rect) -> Rect {
    let (first_shape, mut body) = (out.shapes.len(), area.inset(10.0, 2.0));
    let ((kind, name), (key, slot)) = (title(scene), hash(scene).unwrap_or_default());
    let header = body.split_top(24.0);
    let name = if name.is_empty() || scene.cluster.frame.is_lesson && scene.client.is_none() {
        kind
    } else {
        name
    };
    let key = short_name(&key, 0.3 * header.w);
    out.pair(header, (STRONG, &name), (NOTE, &format!("{key} {slot}")));
    let (mut rows, [first, second]) = (slot_map::rows(scene), slot_map::notes(scene));
    let is_lesson = scene.cluster.frame.is_lesson;
    if rows.is_empty() && !is_lesson {
        out.left(HEADING, body.split_top(LINE), &first);
    } else if !rows.is_empty() {
        let folded_note =
            slot_map::fold(scene, &mut rows, ((body.w / 104.0) as usize).min(MAX_RANGES));
        let (cells, w) = (body.split_top(42.0), body.w / rows.len() as f64);
        for (index, row) in rows.iter().enumerate() {
            let mut cell = Rect { x: cells.x + index as f64 * w, w, ..cells }.inset(2.0, 0.0);
            out.rect("key-row", cell, 6.0);
            highlight(out, row, cell);
            out.centered(
                if row.is_followed { STRONG_CODE } else { CODE },
                cell.split_top(19.0),
                &row.slots,
            );
            entries(scene, out, row, cell.split_top(20.0).inset(4.0, 0.0));
        }
        let legend = format!("{} / {}", scene.word("requests-cached"), scene.word("requests-true"));
        out.pair(body.split_top(18.0), (NOTE, &legend), (NOTE, &folded_note.unwrap_or(second)));
    }
    // Space for a result is kept from the first hop on, so that the nodes stay in place.
    let result = scene.operation.filter(|_| !is_lesson).map(|it| Call::new(scene, it));
    let reserved = body.y + result.map_or(0.0, |it| it.height(body.w).max(20.0 + LINE));
    // A lesson has less room, and the arrows and the caption say the same.
    for call in calls(scene).into_iter().filter(|_| !is_lesson) {
        let height = call.height(body.w);
        call.draw(out, body.split_top(height));
    }
    let card = Rect { h: body.y.max(reserved) + 10.0 - area.y, ..area };
    out.shapes.insert(first_shape, card.shape("client-card", 12.0));
    card
}
