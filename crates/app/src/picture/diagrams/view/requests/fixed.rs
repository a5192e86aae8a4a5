//! The Requests view's layout for lessons. It does not depend on the request, so the nodes stay in place and their
//! positions reveal no answer. All lengths are in pixels.

use super::drawing::{Drawing, HEADING, NOTE, Rect, WARNING};
use super::horizontal::{GAP, LINK, PADDING, TITLE};
use super::node_card::{self, HEADER, KEY_ROW};
use super::scene::Scene;
use super::shards::{self, MAX_OPEN, NodeGroup, Shard};
use super::{arrows, client_card, horizontal, vertical};
use crate::formats::part_view::Detail;
use crate::picture::diagrams::view::canvas::{MARGIN, at};
use crate::simulation::run::forecast::FutureRole;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;

/// The height of a card with one key. `SMALL_SHARD` is that of a shard with such a card.
const SMALL_CARD: f64 = HEADER + 4.0 + KEY_ROW;
const SMALL_SHARD: f64 = TITLE + SMALL_CARD + PADDING;
const MAX_SHARD: f64 = 330.0;
const LINE: f64 = 20.0;
/// The height of a flat client card with a slot map.
const APPLICATION_CARD: f64 = 96.0;

/// Draws the view and returns its height. Returns `None` without drawing if the cluster or the request needs another
/// layout.
pub(super) fn draw(scene: &Scene, out: &mut Drawing) -> Option<f64> {
    let (frame, shards) = (scene.cluster.frame, shards(scene));
    if !(1..=MAX_OPEN).contains(&shards.len()) || !arrows::hops_between(scene, None).is_empty() {
        return None;
    }
    let area = Rect { x: MARGIN, y: 3.0, w: frame.width - MARGIN - 4.0, h: frame.height - 7.0 };
    let draw = if frame.width < super::MIN_HORIZONTAL { draw_narrow } else { draw_wide };
    Some(draw(scene, out, &shards, area)? + 4.0)
}

/// One group for each shard, led by the node that was its master when the part began.
/// The followed key's shard has a card for its replica too.
fn shards(scene: &Scene) -> Vec<Shard> {
    let rank = |node: &ContainerIx| {
        let role = scene.cluster.index(*node).and_then(|it| scene.cluster.part_start.roles.get(it));
        // A replaced master that does not know about its successor still accepts writes.
        let is_replaced = scene.cluster.part_start.replaced.contains(node);
        (!is_replaced, !matches!(role, Some(FutureRole::Master { .. })), *node)
    };
    let slot = scene.state.index.key.as_deref().map(Slot::of);
    let is_paired = scene.migration().is_none() && !scene.hides(Detail::Result);
    let followed = slot.filter(|_| is_paired).and_then(|slot| scene.service.of(slot).owner);
    let mut shards = shards::of(scene, 0);
    for shard in &mut shards {
        let mut others: Vec<ContainerIx> = shard.nodes().collect();
        others.arrange_by(rank);
        let node = others.remove(0);
        let partner =
            (followed == Some(shard.master) && !others.is_empty()).then(|| others.remove(0));
        shard.groups = vec![NodeGroup { node, partner, others }];
    }
    shards
}

fn cards(shard: &Shard) -> impl Iterator<Item = ContainerIx> {
    [shard.groups[0].node].into_iter().chain(shard.groups[0].partner)
}

fn is_paired(shard: &Shard) -> bool {
    shard.groups[0].partner.is_some()
}

/// Whether every arrow of the request ends at one of these nodes.
fn holds_request(scene: &Scene, nodes: &[ContainerIx]) -> bool {
    shards::contacted_nodes(scene).iter().all(|node| nodes.contains(node))
}

/// Draws the client on the left and the shards stacked on the right. Returns the bottom edge.
fn draw_wide(scene: &Scene, out: &mut Drawing, shards: &[Shard], mut area: Rect) -> Option<f64> {
    holds_request(scene, &shards.iter().flat_map(cards).collect::<Vec<_>>()).then_some(())?;
    let (count, has_pair) = (shards.len() as f64, shards.iter().any(is_paired));
    let min_height = |small_height: f64| {
        (count - 1.0) * (small_height + GAP)
            + if has_pair { SMALL_SHARD + 60.0 } else { small_height }
    };
    // On a low stage the other shards show no key.
    let small_height = if min_height(SMALL_SHARD) + KEY_ROW <= area.h {
        SMALL_SHARD
    } else {
        SMALL_SHARD - KEY_ROW
    };
    area.h = area.h.clamp(min_height(small_height), count * MAX_SHARD);
    let client_width = if scene.client.is_some() { 238.0 } else { 176.0 };
    let client = Rect { w: client_width, ..area };
    client_card::draw_tall(scene, out, client);
    let mut column = area.starting_at(area.right() - 0.48 * area.w);
    let card_width = if shards.iter().any(|shard| !shard.replicas.is_empty()) {
        (column.w - 20.0 - LINK) * if has_pair { 0.5 } else { 0.64 }
    } else {
        column.w - 20.0
    };
    let (first_shape, mut bands) = (out.shapes.len(), Vec::new());
    for shard in shards {
        let band = column.split_top(match (has_pair, is_paired(shard)) {
            (true, true) => area.h - (count - 1.0) * (small_height + GAP),
            (true, false) => small_height,
            (false, _) => (area.h + GAP) / count - GAP,
        });
        column.split_top(GAP);
        wide_shard(scene, out, shard, (band, card_width), client);
        bands.push((shard, band));
    }
    if arrows::partition_label(scene).is_some() {
        let row = Rect { x: client.right(), w: column.x - client.right() - 14.0, h: LINE, ..area };
        out.right(WARNING, row, &scene.word("picture-partition"));
        match horizontal::partition_line(scene, &bands, card_width) {
            Some(line) => out.shapes.insert(first_shape, line),
            None => arrows::enclose_unreachable(scene, out),
        }
    }
    if let Some(((source, target), (title, _))) =
        scene.migration().zip(arrows::migration_labels(scene))
        && let Some((_, band)) = bands.iter().rfind(|it| [source, target].contains(&it.0.master))
    {
        // The label goes beside the arrow, which is at the right end of the cards.
        let (row, x) = (Rect { h: TITLE, ..*band }, band.x + card_width - 18.0);
        if card_width < 0.7 * band.w {
            out.left((HEADING.0, ""), row.starting_at(x + 12.0), &title)
        } else {
            out.right((HEADING.0, ""), Rect { w: card_width - 30.0, ..row }, &title)
        }
    }
    arrows::other_hops(scene, out, client);
    Some(area.bottom())
}

fn wide_shard(
    scene: &Scene,
    out: &mut Drawing,
    shard: &Shard,
    (band, w): (Rect, f64),
    client: Rect,
) {
    let NodeGroup { node, partner, others } = &shard.groups[0];
    let (mut body, title) = (band.inset(10.0, 0.0), shard.title(scene));
    if !title.is_empty() {
        out.background.push(band.shape(&format!("shard-band {}", scene.hue(shard.master)), 12.0));
        out.left(HEADING, body.split_top(TITLE).inset(3.0, 0.0), &title);
        body.h -= PADDING;
    }
    let (mut card, mut right) = (Rect { w, ..body }, body.starting_at(body.x + w + LINK));
    if let Some(partner) = *partner {
        if !others.is_empty() {
            right.h -= LINE + 4.0;
            node_card::discs(
                scene,
                out,
                others,
                Rect { y: right.bottom() + 4.0, h: LINE, ..right },
            );
        }
        node_card::card(scene, out, partner, right);
        // Arrows to the second card pass below the first.
        let hop_count = |node| arrows::hops_between(scene, Some(node)).len() as f64;
        if 0.0 < hop_count(partner) {
            card.h = (right.h - 34.0 * hop_count(partner).max(2.0) - 6.0).max(SMALL_CARD);
            right.split_top(card.h + 6.0);
            horizontal::draw_arrows(scene, out, Some(partner), client, right);
        }
    } else {
        node_card::discs(scene, out, others, Rect { h: HEADER + 4.0, ..right });
    }
    node_card::card(scene, out, *node, card);
    if let Some(other) = partner.or(others.first().copied()) {
        arrows::link(scene, out, (*node, other), at(card.right(), card.y + 26.0), LINK);
    }
    horizontal::draw_arrows(scene, out, Some(*node), client, card);
}

/// Chooses the nodes that get a card on a narrow stage: both ends of a migration, the followed key's shard, or all
/// masters. A highlighted master gets one even before a request reaches it.
fn narrow_cards(scene: &Scene, shards: &[Shard]) -> Vec<ContainerIx> {
    let masters = shards.iter().map(|shard| shard.groups[0].node);
    let mut preferred: Vec<ContainerIx> = match scene.migration() {
        Some((source, target)) => {
            masters.clone().filter(|it| [source, target].contains(it)).collect()
        }
        None => shards.iter().filter(|it| is_paired(it)).flat_map(cards).collect(),
    };
    if preferred.is_empty() {
        return masters.collect();
    }
    let highlighted = masters.filter(|node| scene.cluster.part.highlights(&scene.name(*node)));
    for node in shards::contacted_nodes(scene).into_iter().chain(highlighted) {
        if preferred.len() < MAX_OPEN && !preferred.contains(&node) {
            preferred.push(node);
        }
    }
    preferred
}

/// Whether `nodes` are two masters that together hold several keys of one slot, as they do before, during and after its
/// migration.
fn has_keys_in_one_slot(scene: &Scene, nodes: &[ContainerIx]) -> bool {
    let keyspaces = || nodes.iter().filter_map(|node| scene.keyspace(*node));
    let any_slot = || keyspaces().find_map(|it| it.entries().next().map(|(key, _)| Slot::of(key)));
    let has_several = |slot| 1 < keyspaces().flat_map(|it| it.slot_keys(slot)).take(2).count();
    matches!(*nodes, [a, b] if scene.shard_of(a) != scene.shard_of(b))
        && scene.slot.or_else(any_slot).is_some_and(has_several)
}

/// Draws the client on top and the cards side by side below it. Returns the bottom edge.
fn draw_narrow(scene: &Scene, out: &mut Drawing, shards: &[Shard], mut area: Rect) -> Option<f64> {
    let nodes = narrow_cards(scene, shards);
    holds_request(scene, &nodes).then_some(())?;
    let client = client_card::draw_flat(scene, out, area);
    // The card alternates between an application and redis-cli, which has no slot map.
    let has_map = scene.world.applications().next().is_some() && !scene.hides(Detail::Slots);
    area.split_top(if has_map { client.h.max(APPLICATION_CARD) } else { client.h });
    area.split_top((area.h - SMALL_CARD - KEY_ROW - LINE).clamp(58.0, 100.0));
    let (partition, migration) = (arrows::partition_label(scene), arrows::migration_labels(scene));
    // On a low stage a slot's second key takes the place of the footer.
    let has_footer = SMALL_CARD + KEY_ROW + LINE <= area.h
        || partition.is_some()
        || !has_keys_in_one_slot(scene, &nodes);
    let (min_height, footer) =
        if has_footer { (SMALL_CARD, LINE) } else { (SMALL_CARD + KEY_ROW, 0.0) };
    let row = area.split_top((area.h - LINE).clamp(min_height, SMALL_CARD + 5.0 * KEY_ROW));
    let (footer, gap) = (area.split_top(footer), if nodes.len() < MAX_OPEN { 24.0 } else { 6.0 });
    let pitch = (row.w + gap) / nodes.len() as f64;
    let footer = Rect { y: footer.y + 4.0, ..footer };
    for (nth, &node) in nodes.iter().enumerate() {
        let card = Rect { x: row.x + pitch * nth as f64, w: pitch - gap, ..row };
        node_card::card(scene, out, node, card);
        vertical::draw_arrows(scene, out, Some(node), client, card);
        let shard = shards.iter().find(|shard| has_footer && shard.master == node);
        if let Some(shard) = shard.filter(|_| partition.is_none() && migration.is_none()) {
            out.centered(
                NOTE,
                Rect { x: card.x - 3.0, w: card.w + 6.0, ..footer },
                &shard.title(scene),
            );
        }
        if let Some(&previous) =
            nodes[..nth].last().filter(|it| scene.shard_of(**it) == scene.shard_of(node))
        {
            arrows::link(scene, out, (previous, node), at(card.x - gap, card.y + 26.0), gap);
        }
    }
    match (partition, migration.filter(|_| has_footer)) {
        (Some(partition), _) => out.centered(WARNING, footer, &partition),
        (None, Some((title, progress))) => out.pair(footer, (HEADING, &title), (NOTE, &progress)),
        (None, None) => {}
    }
    arrows::enclose_unreachable(scene, out);
    arrows::other_hops(scene, out, client);
    Some(area.y)
}
