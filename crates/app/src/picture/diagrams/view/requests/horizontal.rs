//! The Requests view's layout for a wide stage: the client on the left, and the shards stacked on the right. All
//! lengths are in pixels.

use super::drawing::{Drawing, HEADING, NOTE, Rect, WARNING, wrapped};
use super::node_card::{self, HEADER, KEY_ROW};
use super::scene::Scene;
use super::shards::{self, MAX_LISTED, MAX_OPEN, NodeGroup, Shard};
use super::{arrows, client_card};
use crate::picture::diagrams::view::canvas::{MARGIN, at};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::diagram::Shape;

const MAX_WIDTH: f64 = 1120.0;
/// The client's card needs this height; a lower stage scrolls.
const MIN_HEIGHT: f64 = 210.0;
pub(super) const TITLE: f64 = 22.0;
pub(super) const PADDING: f64 = 7.0;
/// The vertical gap between two shards.
pub(super) const GAP: f64 = 6.0;
/// The gap between two cards that are side by side. `STACK` is the gap between stacked cards.
pub(super) const LINK: f64 = 32.0;
const STACK: f64 = 22.0;
const LINE: f64 = 24.0;
/// The height of an arrow with its label. `NOTED_ARROW` includes a note as well.
const ARROW: f64 = 26.0;
const NOTED_ARROW: f64 = 38.0;

/// How to draw the shards that the request does not involve.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Folding {
    Cards,
    Lines,
    Count,
}

struct Layout<'a> {
    scene: &'a Scene<'a>,
    shards: Vec<Shard>,
    folding: Folding,
    /// How many rows a card has in addition to its first.
    extra_rows: u8,
}

impl<'a> Layout<'a> {
    /// The most detailed layout that fits.
    fn new(scene: &'a Scene<'a>, height: f64) -> Layout<'a> {
        use Folding::{Cards, Count, Lines};
        let min_shard_height = TITLE + HEADER + 4.0 + KEY_ROW + PADDING + GAP;
        let open_if_idle =
            if MAX_OPEN as f64 * min_shard_height <= height + GAP { MAX_OPEN } else { 1 };
        let mut layout = Layout {
            scene,
            shards: shards::of(scene, open_if_idle),
            folding: Count,
            extra_rows: 0,
        };
        let candidates = [
            (Cards, 3),
            (Cards, 2),
            (Cards, 1),
            (Lines, 3),
            (Lines, 2),
            (Lines, 1),
            (Lines, 0),
            (Count, 3),
            (Count, 2),
            (Count, 1),
            (Count, 0),
        ];
        let folded_count = layout.shards.iter().filter(|it| !it.is_open()).count();
        for (folding, extra_rows) in candidates {
            let is_allowed = match folding {
                Cards => layout.shards.len() <= MAX_OPEN,
                Lines => layout.shards.len() <= MAX_LISTED,
                Count => 1 < folded_count,
            };
            if is_allowed {
                (layout.folding, layout.extra_rows) = (folding, extra_rows);
                if layout.height() <= height {
                    break;
                }
            }
        }
        layout
    }

    fn card_height(&self, group: &NodeGroup) -> f64 {
        let arrows = arrows::hops_between(self.scene, Some(group.node)).len() as f64;
        let full = node_card::full_height(self.scene, group.node).max(arrows.max(2.0) * 65.0);
        let allowed = HEADER + 4.0 + KEY_ROW * f64::from(1 + self.extra_rows);
        allowed.min(full).max(arrows * ARROW)
    }

    fn group_height(&self, group: &NodeGroup) -> f64 {
        let has_line = group.partner.is_some() && !group.others.is_empty();
        self.card_height(group) + if has_line { LINE } else { 0.0 }
    }

    fn shard_height(&self, shard: &Shard) -> Option<f64> {
        let groups: f64 = shard.groups.iter().map(|it| self.group_height(it) + STACK).sum();
        match self.folding {
            _ if shard.is_open() => Some(TITLE + groups - STACK + PADDING),
            Folding::Cards => Some(TITLE + HEADER + 2.0 + PADDING),
            Folding::Lines => Some(LINE),
            Folding::Count => None,
        }
    }

    /// The height of the arrows to an address that belongs to no node.
    fn unknown_height(&self) -> f64 {
        NOTED_ARROW * arrows::hops_between(self.scene, None).len() as f64
    }

    fn height(&self) -> f64 {
        let shards: f64 =
            self.shards.iter().filter_map(|it| self.shard_height(it)).map(|it| it + GAP).sum();
        let count = if self.folding == Folding::Count { LINE + GAP } else { 0.0 };
        let migration = self.scene.migration().map_or(0.0, |_| STACK - GAP);
        shards + count + migration + self.unknown_height() - GAP
    }

    /// Draws the shards, and returns the area of each.
    fn draw(&self, out: &mut Drawing, mut column: Rect) -> Vec<(&Shard, Rect)> {
        let (scene, mut bands) = (self.scene, Vec::new());
        let mut migration = scene.migration().zip(arrows::migration_labels(scene));
        for shard in &self.shards {
            let Some(height) = self.shard_height(shard) else { continue };
            let band = column.split_top(height);
            self.draw_shard(out, shard, band);
            bands.push((shard, band));
            match migration
                .take_if(|((source, target), _)| [*source, *target].contains(&shard.master))
            {
                Some((_, (title, progress))) => {
                    let (row, x) = (column.split_top(STACK), band.x + self.card_width(band) - 18.0);
                    out.right((HEADING.0, ""), Rect { x: x - 192.0, w: 180.0, ..row }, &title);
                    out.left(NOTE, row.starting_at(x + 14.0), &progress);
                }
                None => _ = column.split_top(GAP),
            }
        }
        if self.folding == Folding::Count {
            let folded: Vec<&Shard> = self.shards.iter().filter(|it| !it.is_open()).collect();
            node_card::shard_count(scene, out, &folded, column.split_top(LINE));
        }
        bands
    }

    fn card_width(&self, band: Rect) -> f64 {
        let has_pair = self.shards.iter().flat_map(|it| &it.groups).any(|it| it.partner.is_some());
        (band.w - 20.0 - LINK) * if has_pair { 0.5 } else { 0.62 }
    }

    fn draw_shard(&self, out: &mut Drawing, shard: &Shard, band: Rect) {
        let (scene, w) = (self.scene, self.card_width(band));
        out.background.push(band.shape(&format!("shard-band {}", scene.hue(shard.master)), 12.0));
        if !shard.is_open() && self.folding == Folding::Lines {
            return node_card::shard_line(scene, out, shard, band);
        }
        let mut body = band.inset(10.0, 0.0);
        out.left(HEADING, body.split_top(TITLE).inset(3.0, 0.0), &shard.title(scene));
        let draw_beside = |out: &mut Drawing,
                           node,
                           partner: Option<ContainerIx>,
                           others: &[ContainerIx],
                           row: Rect| {
            let right = row.starting_at(row.x + w + LINK);
            if let Some(partner) = partner {
                node_card::card(scene, out, partner, right);
                node_card::discs(
                    scene,
                    out,
                    others,
                    Rect { y: row.bottom() + 3.0, h: LINE, ..row },
                );
            } else {
                node_card::discs(scene, out, others, Rect { h: HEADER + 4.0, ..right });
            }
            if let Some(other) = partner.or(others.first().copied()) {
                arrows::link(scene, out, (node, other), at(row.x + w, row.y + 26.0), LINK);
            }
        };
        if !shard.is_open() {
            let row = body.split_top(HEADER + 2.0);
            node_card::small_card(scene, out, shard.master, Rect { w, ..row });
            draw_beside(out, shard.master, None, &shard.replicas, row);
        }
        for group in &shard.groups {
            let row = Rect {
                h: self.card_height(group),
                ..body.split_top(self.group_height(group) + STACK)
            };
            node_card::card(scene, out, group.node, Rect { w, ..row });
            draw_beside(out, group.node, group.partner, &group.others, row);
        }
    }
}

/// Draws the view and returns its height.
pub(super) fn draw(scene: &Scene, out: &mut Drawing) -> f64 {
    let frame = scene.cluster.frame;
    let w = (frame.width - MARGIN - 4.0).min(MAX_WIDTH);
    let mut area =
        Rect { x: (frame.width + MARGIN - 4.0 - w) / 2.0, y: 3.0, w, h: frame.height - 12.0 };
    let partition = arrows::partition_label(scene);
    partition.iter().for_each(|it| out.left(WARNING, area.split_top(20.0), it));
    let layout = Layout::new(scene, area.h.max(MIN_HEIGHT));
    area.h = layout.height().max(area.h.clamp(MIN_HEIGHT, 350.0));
    let client_width =
        if scene.client.is_some() { (0.31 * w).max(236.0) } else { (0.24 * w).max(190.0) };
    let client = Rect { w: client_width, ..area };
    client_card::draw_tall(scene, out, client);
    let mut column = area.starting_at(area.right() - 0.48 * w);
    let unknown = column.split_top(layout.unknown_height());
    if 0.0 < unknown.h {
        out.rect("key-row absent", unknown.inset(0.0, 4.0), 12.0);
        out.centered(NOTE, unknown, &scene.word("requests-no-node"));
    }
    let layer = out.shapes.len();
    let bands = layout.draw(out, column);
    match partition.and_then(|_| partition_line(scene, &bands, layout.card_width(column))) {
        Some(line) => out.shapes.insert(layer, line),
        None => arrows::enclose_unreachable(scene, out),
    }
    draw_arrows(scene, out, None, client, unknown);
    for (node, card) in out.cards.clone() {
        draw_arrows(scene, out, Some(node), client, card);
    }
    arrows::other_hops(scene, out, client);
    area.bottom() + 4.0
}

pub(super) fn draw_arrows(
    scene: &Scene,
    out: &mut Drawing,
    node: Option<ContainerIx>,
    client: Rect,
    card: Rect,
) {
    let hops = arrows::hops_between(scene, node);
    let pitch = card.h / hops.len().max(if node.is_some() { 2 } else { 1 }) as f64;
    for (nth, &(index, hop)) in
        hops.iter().enumerate().filter(|(_, it)| it.0 < scene.shown_hops().len())
    {
        let y = card.y + (nth as f64 + 0.5) * pitch;
        arrows::arrow(out, (index, hop), at(client.right(), y), at(card.x, y));
        let row = Rect { x: client.right(), y: y - 19.0, w: card.x - client.right(), h: 16.0 }
            .inset(11.0, 0.0);
        let (style, main, note) = arrows::labels(scene, hop);
        if pitch < NOTED_ARROW {
            out.centered(style, row, &main);
            continue;
        }
        let lines = wrapped(&main, style.0, row.w);
        out.centered(style, row, lines[0]);
        let (style, second) = lines.get(1).map_or((NOTE, &*note), |rest| (style, *rest));
        out.centered(style, Rect { y: y + 3.0, ..row }, second);
    }
}

/// Draws the partition as one line with the client's side on its left. Returns `None` if no single line separates the
/// sides.
pub(super) fn partition_line(
    scene: &Scene,
    bands: &[(&Shard, Rect)],
    card_width: f64,
) -> Option<Shape> {
    let is_unreachable = |node| scene.is_unreachable(node);
    let mut corners = Vec::new();
    for (shard, band) in bands {
        let is_left = |node| shard.groups.iter().any(|it| it.node == node);
        let x = if shard.nodes().all(is_unreachable) {
            band.x - 6.0
        } else if !shard.nodes().any(is_unreachable) {
            band.right() + 2.0
        } else if shard.nodes().all(|it| is_unreachable(it) != is_left(it)) {
            band.x + 10.0 + card_width + LINK / 2.0
        } else {
            return None;
        };
        corners.extend([band.y - GAP / 2.0, band.bottom() + GAP / 2.0].map(|y| at(x, y).svg()));
    }
    (!corners.is_empty())
        .then(|| Shape::Path("partition-line".into(), format!("M{}", corners.join("L"))))
}
