//! Draws the hops of one request: numbered arrows between the client and the nodes, and from a master to its replicas.

use super::Source;
use super::side_label::{self, offset_right};
use crate::picture::diagrams::view::canvas::{arrow_path, at, label, line, pill};
use crate::picture::stage::view::label_layout::{LabelLayout, meets_ring};
use crate::picture::stage::view::layout::{DiscPosition, is_narrow};
use crate::simulation::requests::hops::{Hop, HopKind};
use crate::simulation::requests::wording::RequestText;
use crate::text_width::fit;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::data::{ClientDrawing, DrawnHop, HopAnimation};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Ring;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The diameter of a hop's number, in pixels.
const BADGE: f64 = 17.0;
/// The diameter of the dot that travels along an arrow, in pixels. It passes the labels beside the arrow.
const DOT: f64 = 9.0;
/// The distance between two arrows to the same node, in pixels.
const ARROW_SPACING: f64 = 9.0;
/// A shorter gap between two discs gets a curved arrow beside it. In pixels.
const MIN_STRAIGHT: f64 = 44.0;
/// The least gaps between an arrow and its label, in pixels: the usual one, and one that passes a disc.
const LABEL_GAPS: f64 = 4.0;
const BEYOND_DISC: f64 = 36.0;

type Line = (Point, Point);

/// The arrows of one hop, before its label is placed.
#[derive(Default)]
struct Arrows {
    nodes: Vec<ContainerIx>,
    shapes: Vec<Shape>,
    lines: Vec<Line>,
}

#[inline(never)]
pub(super) fn draw(source: &Source<'_>, drawing: &mut ClientDrawing, layout: &mut LabelLayout) {
    let (run, requests) = (source.run, &source.session.navigation.requests);
    let Some(request) = RequestText::of(source.scene.lang, run, requests) else { return };
    let hops = &request.hops;
    let arrows: Vec<Arrows> =
        (0..hops.len()).map(|index| arrows(source, &request, index, layout)).collect();
    arrows.iter().flat_map(|it| &it.lines).for_each(|it| layout.avoid_arrow(it.0, it.1));
    // All labels are placed at once, so that none moves when a later hop appears. A lost write comes first.
    let mut order: Vec<usize> = (0..hops.len()).collect();
    order.arrange_by(|it| !matches!(hops[*it].kind, HopKind::Lost | HopKind::NotReplicated));
    let mut places = vec![None; hops.len()];
    for index in order {
        let texts = texts(source, &request, index);
        places[index] = arrows[index].lines.first().and_then(|line| place(*line, &texts, layout));
    }
    for (index, (hop, Arrows { nodes, shapes, lines })) in hops.iter().zip(arrows).enumerate() {
        let (texts, tone) = (texts(source, &request, index), request.tone(hop).class());
        let placed = places[index].take();
        if requests.position() == Some((index, true)) {
            // On a narrow stage a moving label would cover the others, so a dot travels instead.
            let moves_label = !is_narrow(source.scene.size);
            let (shapes, width) = if moves_label {
                (token(index, &texts[1], tone), size(&texts[1]).0)
            } else {
                (vec![pill(&format!("hop-badge {tone}"), Point::default(), DOT, DOT)], DOT)
            };
            drawing.hop_animation = Some(HopAnimation {
                id: (request.operation.id.number(), index),
                shapes,
                moves_label,
                paths: lines.into_iter().map(|it| inside_stage(source, it, width)).collect(),
                is_slow: !hop.replicas.is_empty(),
                is_fast: requests.is_fast(),
            });
        }
        let label = placed.iter().flat_map(|(area, text)| {
            label_background(source, *area)
                .into_iter()
                .chain(numbered(index, text, tone, *area, "halo"))
        });
        let label = label.collect();
        let [text, _] = texts;
        drawing.hops.push(DrawnHop {
            nodes,
            text,
            arrows: shapes,
            label,
            label_area: placed.map(|it| it.0),
        });
    }
    drawing.hops.truncate(requests.position().map_or(hops.len(), |it| it.0 + 1));
    drawing.aria_label = request.sentences();
}

/// The line, with its ends moved so that something of this width stays inside the stage as it travels.
fn inside_stage(source: &Source<'_>, (from, to): Line, width: f64) -> Line {
    let margin = width / 2.0 + 7.0;
    let clamp = |it: Point| at(it.x.min(source.scene.size.0 - margin).max(margin), it.y);
    (clamp(from), clamp(to))
}

/// A long and a short text. They name the node if its disc does not.
fn texts(source: &Source<'_>, request: &RequestText<'_>, index: usize) -> [String; 2] {
    let hop = &request.hops[index];
    let [long, short] = request.labels(index).map(|it| fit(&it, Typeface::SmallBold, 150.0));
    let target = hop.replicas.first().copied().or(hop.node.filter(|_| hop.kind.is_request()));
    let is_unnamed = |node: &ContainerIx| {
        source.position(*node).is_some_and(|it| {
            2.0 * it.radius < width(&source.run.name_of(*node), Typeface::MonoSmall)
        })
    };
    match target.filter(is_unnamed) {
        Some(node) => [format!("{short} → {}", source.run.name_of(node)), short],
        None => [long, short],
    }
}

fn arrows(
    source: &Source<'_>,
    request: &RequestText<'_>,
    index: usize,
    layout: &LabelLayout,
) -> Arrows {
    let (hop, mut hop_arrows) = (&request.hops[index], Arrows::default());
    let class = format!("hop {}", request.tone(hop).class());
    let disc = hop.node.and_then(|it| source.position(it));
    match (hop.kind, disc) {
        (HopKind::Replicate | HopKind::NotReplicated, Some(master)) => {
            for (node, replica) in
                hop.replicas.iter().filter_map(|it| Some((*it, source.position(*it)?)))
            {
                hop_arrows.nodes.push(node);
                hop_arrows.add_copy(
                    source,
                    &class,
                    [master, replica],
                    hop.kind == HopKind::Replicate,
                    layout,
                );
            }
        }
        (HopKind::Lost | HopKind::LateWrite, Some(disc)) => {
            hop_arrows.shapes.push(pill(
                &format!("{class} reply"),
                disc.center,
                2.0 * disc.radius + 9.0,
                2.0 * disc.radius + 9.0,
            ));
            hop_arrows.lines.push(perpendicular(
                source.center,
                disc.center.step_to(source.center, disc.radius + 4.0),
            ));
        }
        (_, Some(disc)) => hop_arrows.add_exchange(source, request, index, disc),
        // It concerns the client alone, or a node that is not drawn.
        (_, None) => hop_arrows.lines.push(perpendicular(
            at(source.center.x, source.center.y + 999.0),
            at(source.center.x, source.center.y - source.radius),
        )),
    }
    hop_arrows.nodes.extend(hop.node.filter(|_| hop.replicas.is_empty()));
    hop_arrows
}

/// A short line through `point`, whose right side faces `toward`.
fn perpendicular(toward: Point, point: Point) -> Line {
    let direction = (point, toward);
    (offset_right(point, direction, 30.0), offset_right(point, direction, -30.0))
}

fn cross(point: Point) -> Shape {
    Shape::Path("cross".into(), format!("M{}m-5-5l10 10m0-10l-10 10", point.svg()))
}

impl Arrows {
    /// A command or its reply. Each keeps to its right, and a later one runs farther out.
    fn add_exchange(
        &mut self,
        source: &Source<'_>,
        request: &RequestText<'_>,
        index: usize,
        disc: DiscPosition,
    ) {
        let (hop, center) = (&request.hops[index], source.center);
        let is_reply = |it: &Hop| it.kind.is_response() || it.kind == HopKind::WaitReply;
        let is_sent = |it: &Hop| it.kind.is_request() || it.kind == HopKind::Wait;
        let is_parallel = |it: &&Hop| {
            it.node == hop.node && if is_reply(hop) { is_reply(it) } else { is_sent(it) }
        };
        let offset =
            ARROW_SPACING * (0.7 + request.hops[..index].iter().filter(is_parallel).count() as f64);
        let has_reply =
            request.operation.attempts.get(hop.attempt).is_some_and(|it| it.reply().is_some());
        let is_blocked = !has_reply
            && hop.node.is_some_and(|it| source.is_blocked(it))
            && hop.kind != HopKind::Wait
            && hop.kind != HopKind::WaitReply;
        let near = center.step_to(disc.center, source.radius + 3.0);
        let far = if is_blocked || hop.kind == HopKind::Unsent {
            center.step_to(disc.center, source.blocked_at())
        } else {
            disc.center.step_to(center, disc.radius + 5.0)
        };
        let direction = if is_reply(hop) { (far, near) } else { (near, far) };
        let (from, to) = (
            offset_right(direction.0, direction, offset),
            offset_right(direction.1, direction, offset),
        );
        let class = format!(
            "hop {} {}",
            if is_reply(hop) { "reply" } else { "" },
            request.tone(hop).class()
        );
        match hop.kind {
            HopKind::ConnectionFailed | HopKind::NoReply => {
                self.shapes.push(cross(from.step_to(to, 6.0)))
            }
            _ if is_blocked => self.shapes.extend([line(&class, from, to), cross(to)]),
            _ => self
                .shapes
                .extend([line(&class, from, to), head(request.tone(hop).class(), from, to)]),
        }
        self.lines.push((from, to));
    }

    /// The copy to a replica. One that has not arrived ends halfway.
    fn add_copy(
        &mut self,
        source: &Source<'_>,
        class: &str,
        [master, replica]: [DiscPosition; 2],
        has_arrived: bool,
        layout: &LabelLayout,
    ) {
        let (direction, (width, height)) = ((master.center, replica.center), source.scene.size);
        let middle = master.center.lerp(replica.center, 0.5);
        let is_straight =
            MIN_STRAIGHT <= master.center.distance(replica.center) - master.radius - replica.radius;
        let bulge = if is_straight { 0.0 } else { master.radius.max(replica.radius) + 30.0 };
        let is_inside = |it: Point| (0.0..width).contains(&it.x) && (0.0..height).contains(&it.y);
        let side_score = |side: f64| {
            let point = offset_right(middle, direction, side * 36.0);
            let is_clear =
                [master.center, replica.center].iter().all(|it| !layout.crosses_text((*it, point)));
            (is_inside(point), is_clear, point.distance(source.center) as u32)
        };
        let side = if side_score(1.0) < side_score(-1.0) { -1.0 } else { 1.0 };
        let bend = offset_right(middle, direction, side * bulge);
        let (from, to) = (
            master.center.step_to(bend, master.radius + 2.0),
            replica.center.step_to(bend, replica.radius + 3.0),
        );
        let bend = if is_straight { from.lerp(to, 0.5) } else { bend };
        let top = from.lerp(to, 0.5).lerp(bend, 0.5);
        if has_arrived {
            let tip = arrow_path(to.step_to(bend, 7.0), to);
            self.shapes.push(Shape::Path(
                class.into(),
                format!("M{}Q{} {}{tip}", from.svg(), bend.svg(), to.svg()),
            ));
        } else {
            let half = format!("M{}Q{} {}", from.svg(), from.lerp(bend, 0.5).svg(), top.svg());
            self.shapes.extend([Shape::Path(class.into(), half), pill("ping-end", top, 8.0, 8.0)]);
        }
        let shift = |it: Point| at(it.x + top.x - middle.x, it.y + top.y - middle.y);
        self.lines
            .push((shift(master.center), shift(if has_arrived { replica.center } else { middle })));
    }
}

/// An arrowhead, which stays solid on a dashed line.
fn head(tone: &str, from: Point, to: Point) -> Shape {
    Shape::Path(format!("hop {tone}"), arrow_path(to.step_to(from, 7.0), to))
}

fn size(text: &str) -> (f64, f64) {
    (if text.is_empty() { BADGE } else { BADGE + 4.0 + width(text, Typeface::SmallBold) }, BADGE)
}

/// Reserves room for the longest text that fits beside the line, or else for the number alone.
fn place(
    line: Line,
    [long, short]: &[String; 2],
    layout: &mut LabelLayout,
) -> Option<(Area, String)> {
    let find = |text: &str, side: f64, gap: f64, is_clear: bool| {
        let (width, height) = size(text);
        let candidates = side_label::label_positions(line, side, gap, (width, height)).into_iter();
        let mut areas = candidates.map(|it| Area {
            x: it.at.x - width / 2.0,
            y: it.at.y - height / 2.0,
            width,
            height,
        });
        let fits =
            |area: &Area| if is_clear { layout.is_clear(area) } else { layout.is_free(area) };
        Some((areas.find(fits)?, text.to_owned()))
    };
    let attempts = [
        (&long[..], 1.0, LABEL_GAPS, true),
        (short, 1.0, LABEL_GAPS, true),
        (short, 1.0, LABEL_GAPS, false),
        (short, -1.0, LABEL_GAPS, true),
        (short, -1.0, LABEL_GAPS, false),
        (short, 1.0, BEYOND_DISC, false),
        (short, -1.0, BEYOND_DISC, false),
        ("", 1.0, LABEL_GAPS, false),
        ("", -1.0, LABEL_GAPS, false),
    ];
    let placed = attempts
        .into_iter()
        .find_map(|(text, side, gap, is_clear)| find(text, side, gap, is_clear))?;
    layout.reserve(placed.0);
    Some(placed)
}

/// A background for a label that lies on the ring's band, where it could not be read otherwise.
fn label_background(source: &Source<'_>, area: Area) -> Option<Shape> {
    let Ring { center, radius, band_width, .. } = source.scene.layout.ring;
    let is_on_band =
        meets_ring(&area, (center, radius - band_width / 2.0, radius + band_width / 2.0));
    is_on_band.then(|| pill("hop-backing", area.middle(), area.width + 6.0, area.height + 4.0))
}

fn numbered(index: usize, text: &str, tone: &str, area: Area, class: &str) -> Vec<Shape> {
    let center = at(area.x + BADGE / 2.0, area.middle().y);
    vec![
        pill(&format!("hop-badge {tone}"), center, BADGE, BADGE),
        label("hop-number b mid", at(center.x, center.y + 4.2), (index + 1).to_string()),
        label(
            &format!("hop-text b {class} {tone}"),
            at(area.x + BADGE + 4.0, center.y + 4.2),
            text,
        ),
    ]
}

/// The label that travels along a hop.
fn token(index: usize, text: &str, tone: &str) -> Vec<Shape> {
    let (width, height) = size(text);
    let area = Area { x: -width / 2.0, y: -height / 2.0, width, height };
    let background = pill(&format!("hop-token {tone}"), at(1.0, 0.0), width + 10.0, height + 8.0);
    [vec![background], numbered(index, text, tone, area, "")].concat()
}
