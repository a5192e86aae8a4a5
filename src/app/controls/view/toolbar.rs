//! The buttons on the stage for the lab as a whole: a fresh node, an application that keeps writing, and a cut
//! through the network, which heals it while it is there.
//!
//! Invariants: they cover no node and nothing of the ring; where their words have no room beside their signs a
//! shorter one stands below, for a finger knows no tip; what one of them does moves none of them. In a window
//! that has no room for one it is left out, the cut last: its key and the nodes' cards still do it.

pub use slotlab_protocol::view::tool::{Tool, ToolSign};

use crate::app::controls::partition_draft::PartitionMsg;
use crate::app::stage::view::geometry::Point;
use crate::app::stage::view::label_layout::Area;
use crate::app::stage::view::scene::Scene;
use crate::app::view::text_width::{Typeface, width};
use crate::protocol::msg::Msg;
use crate::say::word;

/// As large as a finger, in pixels.
const SIDE: f64 = 44.0;
/// From the stage's edge, and from one to the next, in pixels.
const EDGE: f64 = 8.0;
/// The words that stand below their signs.
const SHORT: [&str; 3] = ["lab-add-node-short", "lab-writes-short", "line-cut"];
/// What a button has beside its word, in pixels: air, and its sign.
const AIR: f64 = 26.0;
const ICON: f64 = 24.0;

/// The buttons, from left to right.
pub(crate) fn draw(scene: &Scene<'_>) -> Vec<Tool> {
    if scene.members.0.is_empty() {
        return Vec::new();
    }
    let (lang, drawing) = (scene.lang, scene.drawing.is_some());
    let heals = !drawing && scene.cuts.line().is_some();
    let (sign, cut, says) = if heals {
        (ToolSign::Heal, "line-heal", "line-heal")
    } else {
        (ToolSign::Cut, "line-name", "line-tool")
    };
    let tools = [
        (ToolSign::Add, SHORT[0], "lab-add-node", "lab-add-node-says", None, Msg::AddServer),
        (
            ToolSign::Write,
            SHORT[1],
            "lab-writes",
            "lab-writes-says",
            Some(scene.writing),
            Msg::Application(!scene.writing),
        ),
        (
            sign,
            if heals { cut } else { SHORT[2] },
            cut,
            says,
            (!heals).then_some(drawing),
            Msg::Partition(if heals { PartitionMsg::Heal } else { PartitionMsg::Draw }),
        ),
    ];
    let (areas, worded) = places(scene);
    let tool = |((sign, short, text, says, on, msg), area): (_, Area)| {
        let (short, text, says) = (word(lang, short), word(lang, text), word(lang, says));
        // Whoever speaks to the page says what they see.
        let says = if says.starts_with(&text) { says } else { format!("{text}: {says}") };
        let room = width(&short, Typeface::Bold) + AIR + ICON <= area.width;
        let below = !worded && !room && sign != ToolSign::Heal;
        Tool { sign, text: if worded { text } else { short }, below, says, on, msg, area }
    };
    // Alone nobody can be cut off.
    let count = if scene.members.0.len() < 2 { 2 } else { 3 };
    let placed = tools.into_iter().zip(areas).take(count);
    placed.filter_map(|(it, area)| Some(tool((it, area?)))).collect()
}

/// What each takes, and whether there is room for words: the first of these ways that covers nothing.
fn places(scene: &Scene<'_>) -> ([Option<Area>; 3], bool) {
    let wide = |ids: &[&str], icon: f64| {
        let widths = ids.iter().map(|id| width(&word(scene.lang, id), Typeface::Bold) + AIR + icon);
        widths.fold(SIDE, f64::max).ceil()
    };
    // The last one is as wide as what it becomes.
    let words = [
        wide(&["lab-add-node"], ICON),
        wide(&["lab-writes"], ICON),
        wide(&["line-name"], ICON).max(wide(&["line-heal"], 0.0)),
    ];
    let short = |id: &str| (width(&word(scene.lang, id), Typeface::Small) + EDGE).max(SIDE).ceil();
    let signs = [short(SHORT[0]), short(SHORT[1]), short(SHORT[2]).max(wide(&["line-heal"], 0.0))];
    let widest = words.into_iter().fold(0.0, f64::max);
    let to_corner = |area: Area| Area {
        x: scene.size.0 - 2.0 * EDGE - area.width,
        y: area.y + scene.size.1 - 3.0 * (SIDE + EDGE) - 2.0 * EDGE,
        ..area
    };
    let ways = [
        (column([widest; 3]).map(to_corner), true),
        (row(words), true),
        (column(words), true),
        (column(words).map(|area| Area { x: scene.size.0 - EDGE - area.width, ..area }), true),
        (row(signs), false),
        (column(signs), false),
    ];
    let free = |(areas, _): &([Area; 3], bool)| areas.iter().all(|area| is_free(scene, area));
    match ways.into_iter().find(free) {
        Some((areas, worded)) => (areas.map(Some), worded),
        None => (around(signs, scene), false),
    }
}

const fn at(x: f64, y: f64, width: f64) -> Area {
    Area { x, y, width, height: SIDE }
}

fn row([a, b, c]: [f64; 3]) -> [Area; 3] {
    let second = EDGE + a + EDGE;
    [at(EDGE, EDGE, a), at(second, EDGE, b), at(second + b + EDGE, EDGE, c)]
}

fn column(widths: [f64; 3]) -> [Area; 3] {
    [0.0, 1.0, 2.0].map(|nth| at(EDGE, EDGE + nth * (SIDE + EDGE), widths[nth as usize]))
}

/// Each by itself where there is room at the stage's edge, the last one first.
fn around(widths: [f64; 3], scene: &Scene<'_>) -> [Option<Area>; 3] {
    const STEP: usize = 8;
    let (right, below) = (scene.size.0 - EDGE, scene.size.1 - EDGE - SIDE);
    let mut areas: [Option<Area>; 3] = [None; 3];
    for nth in [2, 0, 1] {
        let width = widths[nth];
        let steps = |most: f64| (EDGE as usize..=most.max(0.0) as usize).step_by(STEP);
        let along = steps(right - width).flat_map(|x| [(x as f64, EDGE), (x as f64, below)]);
        let down = steps(below).flat_map(|y| [(EDGE, y as f64), (right - width, y as f64)]);
        let free = |area: &Area| {
            let taken = areas.iter().flatten().any(|other| other.meets(area));
            !taken && is_free(scene, area)
        };
        areas[nth] = along.chain(down).map(|(x, y)| at(x, y, width)).find(free);
    }
    areas
}

/// Whether neither the ring nor a node, with all that may be drawn around it, is there.
fn is_free(scene: &Scene<'_>, area: &Area) -> bool {
    /// Around a node, in pixels.
    const AROUND: f64 = 14.0;
    let ring = &scene.layout.ring;
    let inside = |at: Point| at.x <= scene.size.0 && at.y <= scene.size.1;
    let [x, y, width, height] = scene.client.frame;
    0.0 <= area.y
        && inside(Point { x: area.x + area.width, y: area.y + area.height })
        && ring.radius + ring.band / 2.0 + EDGE < area.distance(ring.center)
        && scene.layout.seats.iter().all(|seat| seat.radius + AROUND < area.distance(seat.at))
        && !area.meets(&Area { x, y, width, height })
}
