//! The Requests view's layout for a narrow stage: the client on top, and the request's nodes side by side below it. All
//! lengths are in pixels.

use super::drawing::{Drawing, HEADING, NOTE, Rect, Style, WARNING, lines};
use super::node_card::{self, HEADER, KEY_ROW};
use super::scene::Scene;
use super::shards::{self, MAX_LISTED, NodeGroup, Shard};
use super::{arrows, client_card};
use crate::picture::diagrams::view::canvas::{MARGIN, at};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::width::width;

/// The gap between two cards.
const GAP: f64 = 22.0;
const LINE: f64 = 24.0;
/// The height of a line of text beside an arrow. A message takes at most `MAX_LINES` of them.
const TEXT_LINE: f64 = 14.0;
const MAX_LINES: usize = 4;

/// Draws the view and returns its height.
pub(super) fn draw(scene: &Scene, out: &mut Drawing) -> f64 {
    let frame = scene.cluster.frame;
    let mut area =
        Rect { x: MARGIN, y: 2.0, w: frame.width - MARGIN - 5.0, h: frame.height - 24.0 };
    arrows::partition_label(scene)
        .iter()
        .for_each(|it| out.left(WARNING, area.split_top(18.0), it));
    let client = client_card::draw_flat(scene, out, area);
    area.split_top(client.h);
    let (mut shards, contacted) = (shards::of(scene, 2), shards::contacted_nodes(scene));
    // None stands for an address that belongs to no node.
    let has_unknown = !arrows::hops_between(scene, None).is_empty();
    let ends = shards.iter().flat_map(|it| &it.groups).map(|it| Some(it.node));
    let ends: Vec<_> = ends.chain(has_unknown.then_some(None)).collect();
    let max_hops = ends.iter().map(|it| arrows::hops_between(scene, *it).len()).max();
    area.split_top(
        max_hops
            .filter(|it| 0 < *it)
            .map_or(10.0, |it| 15.0 + TEXT_LINE * (2 * it.max(2) + 1) as f64),
    );
    // Without the height for two cards, a partner below its node is drawn as a disc.
    if 1 < ends.len() && area.h < 2.0 * (HEADER + KEY_ROW) + GAP + LINE && !frame.is_lesson {
        for group in shards.iter_mut().flat_map(|it| &mut it.groups) {
            group.others.splice(..0, group.partner.take());
        }
    }
    let mut groups: Vec<Option<&NodeGroup>> =
        shards.iter().flat_map(|it| &it.groups).map(Some).collect();
    groups.arrange_by(|group| {
        contacted.iter().position(|it| Some(*it) == group.map(|it| it.node)).unwrap_or(usize::MAX)
    });
    if has_unknown {
        groups.insert(0, None);
    }
    let is_stacked = 1 < groups.len() && groups.iter().flatten().any(|it| it.partner.is_some());
    let below = if is_stacked { GAP + HEADER + KEY_ROW } else { 2.0 * LINE };
    let min_rows = if !is_stacked && HEADER + 2.0 * KEY_ROW + LINE <= area.h { 2.0 } else { 1.0 };
    let key_rows = ((area.h - HEADER - below) / KEY_ROW).floor().clamp(min_rows, 4.0);
    for row in groups.chunks((contacted.len() + usize::from(has_unknown)).max(2)) {
        let tallest = row
            .iter()
            .flatten()
            .map(|it| node_card::full_height(scene, it.node))
            .fold(HEADER, f64::max);
        let h = tallest.min(HEADER + 4.0 + KEY_ROW * key_rows);
        let bottom = draw_row(scene, out, row, Rect { h, ..area }, client);
        area.split_top(bottom + 6.0 - area.y);
    }
    if let Some((title, progress)) = arrows::migration_labels(scene) {
        out.pair(area.split_top(20.0), (HEADING, &title), (NOTE, &progress));
    }
    let folded: Vec<&Shard> = shards.iter().filter(|it| !it.is_open()).collect();
    // The shards that the request does not touch give way first: to a count, and then altogether.
    let lines = ((frame.height - 12.0 - area.y) / (LINE + 2.0)).max(0.0) as usize;
    if shards.len() <= MAX_LISTED && folded.len() <= lines {
        for shard in &folded {
            node_card::shard_line(scene, out, shard, area.split_top(LINE + 2.0));
        }
    } else if 0 < lines {
        node_card::shard_count(scene, out, &folded, area.split_top(LINE));
    }
    arrows::enclose_unreachable(scene, out);
    arrows::other_hops(scene, out, client);
    area.y + 2.0
}

/// Draws groups side by side and returns the bottom edge. A group's second card goes below its first, unless the group
/// is alone in the row.
fn draw_row(
    scene: &Scene,
    out: &mut Drawing,
    groups: &[Option<&NodeGroup>],
    row: Rect,
    client: Rect,
) -> f64 {
    let (w, mut bottom) = ((row.w + GAP) / groups.len() as f64 - GAP, row.bottom());
    for (index, group) in groups.iter().enumerate() {
        let mut band = Rect { x: row.x + index as f64 * (w + GAP), w, ..row };
        let Some(group) = group else {
            out.rect("key-row absent", band, 12.0);
            out.centered(NOTE, band, &scene.word("requests-no-node"));
            draw_arrows(scene, out, None, client, band);
            continue;
        };
        let is_beside = groups.len() == 1 && group.partner.is_some();
        let card = Rect { w: if is_beside { (w - GAP) / 2.0 } else { w }, ..band };
        node_card::card(scene, out, group.node, card);
        match group.partner {
            Some(partner) if is_beside => {
                node_card::card(scene, out, partner, band.starting_at(card.right() + GAP));
                arrows::link(
                    scene,
                    out,
                    (group.node, partner),
                    at(card.right(), card.y + 26.0),
                    GAP,
                );
            }
            Some(partner) => {
                let below = Rect { y: card.bottom() + GAP, h: HEADER + 4.0 + KEY_ROW, ..card };
                node_card::card(scene, out, partner, below);
                band.h += GAP + below.h;
            }
            None => {}
        }
        if !group.others.is_empty() {
            let line = Rect { y: band.bottom(), h: LINE + 4.0, ..band };
            node_card::discs(scene, out, &group.others, line.inset(10.0, 0.0));
            band.h += line.h;
        }
        out.background.push(band.shape(&format!("shard-band {}", scene.hue(group.node)), 12.0));
        draw_arrows(scene, out, Some(group.node), client, card);
        bottom = bottom.max(band.bottom());
    }
    bottom
}

/// Requests run down the left edge of a card and responses up its right edge, with their labels between them.
pub(super) fn draw_arrows(
    scene: &Scene,
    out: &mut Drawing,
    node: Option<ContainerIx>,
    client: Rect,
    card: Rect,
) {
    let hops = arrows::hops_between(scene, node);
    let inset = |pair: usize| 10.0 + 21.0 * pair as f64;
    // With a retry, the last label reaches down to the numbers of the replies.
    let margin = if 2 < hops.len() { 12.0 } else { 5.0 };
    let mut labels = Rect { y: client.bottom() + 8.0, h: card.y - client.bottom() - 14.0, ..card }
        .inset(inset(hops.len().saturating_sub(1) / 2) + margin, 0.0);
    let texts = arrow_texts(scene, node, labels.w, (labels.h / TEXT_LINE) as usize);
    for (nth, (&(index, hop), lines)) in hops.iter().zip(texts).enumerate() {
        if scene.shown_hops().len() <= index {
            break;
        }
        let is_request = hop.kind.is_request();
        let x = if is_request { card.x + inset(nth / 2) } else { card.right() - inset(nth / 2) };
        arrows::arrow(out, (index, hop), at(x, client.bottom()), at(x, card.y));
        let write = if is_request { Drawing::left } else { Drawing::right };
        lines
            .iter()
            .for_each(|(style, text)| write(out, *style, labels.split_top(TEXT_LINE), text));
    }
}

/// Lays out the labels of the arrows to a node in `room` lines in total. Messages are wrapped, and a note appears only
/// if it fits in full.
fn arrow_texts(
    scene: &Scene,
    node: Option<ContainerIx>,
    w: f64,
    room: usize,
) -> Vec<Vec<(Style, String)>> {
    let labels: Vec<_> =
        arrows::hops_between(scene, node).iter().map(|it| arrows::labels(scene, it.1)).collect();
    let wrap = |max: usize| -> Vec<Vec<(Style, String)>> {
        let wrap_label = |(style, main, _): &(Style, String, String)| {
            lines(main, style.0, w, max).into_iter().map(|it| (*style, it.to_owned())).collect()
        };
        labels.iter().map(wrap_label).collect()
    };
    let count = |texts: &[Vec<(Style, String)>]| texts.iter().map(Vec::len).sum::<usize>();
    let mut texts =
        (2..=MAX_LINES).rev().map(wrap).find(|it| count(it) <= room).unwrap_or_else(|| wrap(1));
    for (index, (.., note)) in labels.into_iter().enumerate() {
        if count(&texts) < room && width(&note, NOTE.0) <= w {
            texts[index].push((NOTE, note));
        }
    }
    texts
}
