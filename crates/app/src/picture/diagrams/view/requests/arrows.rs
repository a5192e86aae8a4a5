//! Draws the lines of the Requests view: the numbered arrows of a request's hops, replication links, slot migrations
//! and partitions.

use super::captions;
use super::drawing::{Drawing, Rect, STRONG_CODE, Style};
use super::scene::Scene;
use crate::picture::diagrams::view::canvas::{at, label, line, pill};
use crate::simulation::requests::hops::{Hop, HopKind};
use crate::simulation::requests::text;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::point::Point;

/// The hops between the client and a node, with their indexes.
pub(super) fn hops_between<'a>(
    scene: &'a Scene,
    node: Option<ContainerIx>,
) -> Vec<(usize, &'a Hop)> {
    scene
        .hops
        .iter()
        .enumerate()
        .filter(|(_, hop)| hop.kind.has_arrow() && hop.node == node)
        .collect()
}

fn is_failure(hop: &Hop) -> bool {
    use HopKind::{Ask, Moved, Replicate, Reply};
    !hop.kind.is_request() && !matches!(hop.kind, Moved | Ask | Reply | Replicate)
}

/// Returns the style and text of an arrow's label, and a secondary note.
pub(super) fn labels(scene: &Scene, hop: &Hop) -> (Style, String, String) {
    let command = scene.operation.map(|it| text::command(&it.command)).unwrap_or_default();
    let main = match hop.kind {
        HopKind::Send if captions::previous_error(scene, hop) == Some("ASK") => {
            format!("ASKING + {command}")
        }
        HopKind::Send | HopKind::Unsent => command,
        HopKind::Connect => captions::phrase(scene, hop, ".name"),
        _ => captions::response(scene, hop),
    };
    let main = if 1 < hop.count && hop.kind.is_request() {
        format!("×{} {main}", hop.count)
    } else {
        main
    };
    (
        (STRONG_CODE.0, if is_failure(hop) { "bad" } else { "" }),
        main,
        captions::phrase(scene, hop, ".note"),
    )
}

/// A filled arrowhead with its tip at `to`.
fn head(class: &str, from: Point, to: Point, size: f64) -> Shape {
    let base = to.step_to(from, size);
    let (x, y) = ((to.y - base.y) * 0.55, (base.x - to.x) * 0.55);
    let [left, right] = [1.0, -1.0].map(|side| at(base.x + side * x, base.y + side * y).svg());
    Shape::Path(class.into(), format!("M{left}L{}L{right}z", to.svg()))
}

fn badge(out: &mut Drawing, center: Point, text: String, is_bad: bool) {
    out.shapes.push(pill(if is_bad { "hop-ink failure" } else { "hop-ink" }, center, 20.0, 20.0));
    out.shapes.push(label("hop-number b mid", at(center.x, center.y + 4.0), text));
}

/// Draws a hop's arrow with its number. A reply that never arrives has no arrowhead.
pub(super) fn arrow(out: &mut Drawing, (index, hop): (usize, &Hop), from: Point, to: Point) {
    let (from, to) = if hop.kind.is_response() { (to, from) } else { (from, to) };
    let pattern = match hop.kind {
        HopKind::Moved => "moved",
        HopKind::Ask => "ask",
        HopKind::Connect | HopKind::Unsent | HopKind::NoReply => "unsent",
        HopKind::Replicate => "replication",
        _ => "",
    };
    let failure = if is_failure(hop) { "failure" } else { "" };
    out.shapes.push(line(&format!("hop-line {pattern} {failure}"), from, to.step_to(from, 8.0)));
    if hop.kind != HopKind::NoReply {
        out.shapes.push(head(&format!("hop-ink {failure}"), from, to.step_to(from, 1.0), 10.0));
    }
    badge(out, from, (index + 1).to_string(), is_failure(hop));
}

/// The ends of a straight line between two neighbouring cards.
fn ends(from: Rect, to: Rect) -> (Point, Point) {
    let (x, y) = (from.right() - 28.0, from.y + from.h.min(to.h) - 18.0);
    if from.bottom() <= to.y {
        (at(x, from.bottom()), at(to.right() - 28.0, to.y))
    } else if to.bottom() <= from.y {
        (at(x, from.y), at(to.right() - 28.0, to.bottom()))
    } else if from.x < to.x {
        (at(from.right(), y), at(to.x, y))
    } else {
        (at(from.x, y), at(to.right(), y))
    }
}

/// The replication link between two nodes that are side by side, if they have or had one.
pub(super) fn link(
    scene: &Scene,
    out: &mut Drawing,
    (a, b): (ContainerIx, ContainerIx),
    from: Point,
    length: f64,
) {
    let is_blocked = scene.is_blocked(a, b);
    if is_blocked || scene.role(a).0 == Some(b) || scene.role(b).0 == Some(a) {
        let class = if scene.is_linked(a, b) { "rails" } else { "rails cut" };
        let rail = |y: f64| line(class, at(from.x + 3.0, y), at(from.x + length - 3.0, y));
        out.shapes.extend([from.y - 2.5, from.y + 2.5].map(rail));
    }
    if is_blocked {
        badge(out, at(from.x + length / 2.0, from.y), "×".into(), true);
    }
}

/// Draws the hops that are not between the client and a node, and the migration of the followed slot.
pub(super) fn other_hops(scene: &Scene, out: &mut Drawing, client: Rect) {
    let migration = scene
        .migration()
        .and_then(|(source, target)| Some((out.card(source)?, out.card(target)?, target)));
    if let Some((source, target, node)) = migration {
        let ((from, to), hue) = (ends(source, target), scene.hue(node));
        out.shapes.push(line(
            &format!("migration {hue}"),
            from.step_to(to, 2.0),
            to.step_to(from, 13.0),
        ));
        out.shapes.push(head(&format!("solid {hue}"), from, to, 15.0));
    }
    for (index, hop) in scene.shown_hops().iter().enumerate().filter(|(_, it)| !it.kind.has_arrow())
    {
        let Some(card) = hop.node.map_or(Some(client), |it| out.card(it)) else { continue };
        let replica = hop.replicas.iter().find_map(|it| out.card(*it));
        let center = match (hop.kind, replica.map(|it| ends(card, it))) {
            (HopKind::Replicate, Some((from, to))) => {
                arrow(out, (index, hop), from, to);
                continue;
            }
            (_, Some((from, _))) => from,
            (HopKind::GiveUp, _) => at(card.right() - 2.0, card.bottom() - 6.0),
            (HopKind::Lost, _) => at(card.right() - 6.0, card.y + 4.0),
            _ => at(card.center().x, card.bottom()),
        };
        badge(out, center, (index + 1).to_string(), is_failure(hop));
    }
}

/// The labels that name the migrating slot and give its progress.
pub(super) fn migration_labels(scene: &Scene) -> Option<(String, String)> {
    let ((source, target), slot) = scene.migration().zip(scene.slot)?;
    let count = |node| scene.keyspace(node).map(|it| it.count_in_slot(slot));
    let progress = count(source).zip(count(target)).map(|(left, moved)| {
        scene.text(
            "requests-keys-moved",
            &[("count", moved.into()), ("total", (left + moved).into())],
        )
    });
    Some((
        scene.text("requests-migration", &[("slot", slot.to_string().into())]),
        progress.unwrap_or_default(),
    ))
}

/// The label that lists the nodes which the client can or cannot reach, or `None` if it reaches all.
pub(super) fn partition_label(scene: &Scene) -> Option<String> {
    let (unreachable, mut reachable): (Vec<_>, Vec<_>) =
        scene.nodes().partition(|it| scene.is_unreachable(*it));
    reachable.retain(|it| scene.keyspace(*it).is_some() && !scene.is_frozen(*it));
    let (id, nodes) = if (1..unreachable.len()).contains(&reachable.len()) {
        ("requests-reaches", &reachable)
    } else {
        ("requests-misses", &unreachable)
    };
    (!unreachable.is_empty()).then(|| scene.text(id, &[("names", scene.names(nodes).into())]))
}

/// A partition line around each card that the client cannot reach.
pub(super) fn enclose_unreachable(scene: &Scene, out: &mut Drawing) {
    let cards = out.cards.iter().filter(|(node, _)| scene.is_unreachable(*node));
    out.shapes.extend(cards.map(|(_, card)| card.inset(-4.0, -4.0).shape("partition-line", 15.0)));
}
