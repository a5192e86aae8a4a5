//! The ring in a lesson: nodes keep their places, and the part decides what is named, highlighted and hidden.

use super::drawing::{self, Stage};
use super::label_layout::{Area, LabelLayout, LabelLine, LabelWords, around};
use super::node_facts::NodeFacts;
use super::ring::KeyTick;
use super::scene::Scene;
use super::{data, node_labels, slot_labels, votes};
use crate::app::Session;
use crate::app::controls::view::node_menu::what_it_is;
use crate::app::diagrams::view::lesson;
use crate::app::diagrams::view::shown_nodes::{is_replica, is_shown};
use crate::app::run::Run;
use crate::app::run::forecast::FutureRole;
use crate::app::run::view::server_state::Members;
use crate::app::view::text_width::Typeface;
use crate::node::cluster::Counters;
use crate::protocol::internal::data::DataView;
use crate::say::word;
use crate::shapes::message::MessageKind;
use crate::teach::part_view::{Detail, PartView};
use crate::words::Slot;

/// The roles by which the nodes are placed: `current`, or in a lesson those at the beginning of the part.
pub(crate) fn roles(
    session: &Session,
    members: &Members,
    current: Vec<FutureRole>,
) -> Vec<FutureRole> {
    match session.class.open_lesson().filter(|_| session.class.has_plain_ring()) {
        Some((lesson, at)) => fixed_roles(session, members, &lesson.parts[at.part].view, current),
        None => current,
    }
}

#[inline(never)]
fn fixed_roles(
    session: &Session,
    members: &Members,
    part: &PartView,
    mut roles: Vec<FutureRole>,
) -> Vec<FutureRole> {
    let has_master =
        |roles: &[FutureRole]| roles.iter().any(|it| matches!(it, FutureRole::Master { .. }));
    let first = &session.navigation.picture.roles;
    if has_master(first) && first.len() <= roles.len() {
        roles.fill(FutureRole::Joined);
        roles[..first.len()].copy_from_slice(first);
    }
    let has_slots = |it| members.line(it).is_some_and(|line| !line.slots.is_empty());
    if part.hides(Detail::Roles) && !members.0.iter().any(has_slots) {
        roles.fill(FutureRole::Alone);
    }
    let shown: Vec<usize> =
        (0..roles.len()).filter(|node| is_shown(part, members, *node)).collect();
    if !has_master(&roles) {
        // Where create will put them, if they all become masters.
        let bound = |nth: usize| (usize::from(Slot::COUNT) * nth / shown.len()) as u16;
        for (nth, node) in shown.iter().enumerate() {
            roles[*node] = FutureRole::Master { first: bound(nth), last: bound(nth + 1) - 1 };
        }
    }
    for (node, role) in roles.iter_mut().enumerate() {
        match role {
            FutureRole::Alone if !shown.contains(&node) => *role = FutureRole::Joined,
            FutureRole::ReplicaOf(_) if part.hides(Detail::Replication) => {
                *role = FutureRole::Alone
            }
            _ => {}
        }
    }
    roles
}

/// Draws the ring, as the open part of a lesson wants it if there is one.
pub(crate) fn draw(session: &Session, scene: &Scene<'_>) -> (Stage, LabelLayout) {
    match lesson::part(session).zip(session.run.as_ref()) {
        Some((part, run)) => draw_part(session, run, scene, part),
        None => drawing::draw(scene),
    }
}

#[inline(never)]
fn draw_part(
    session: &Session,
    run: &Run,
    scene: &Scene<'_>,
    part: &PartView,
) -> (Stage, LabelLayout) {
    let named = slot_labels::of_part(session, run, part);
    let mut keys = scene.keys.to_vec();
    keys.retain(|(_, slot)| {
        part.keys.is_empty()
            && part.followed_key.is_none()
            && named.iter().all(|it| it.slot.number() != *slot)
    });
    let mut stage = without_hidden(&Scene { keys: &keys, ..*scene }, part);
    let since = session.class.at.as_ref().and_then(|at| at.begin()).map_or(0, |begin| begin.log);
    let election = votes::last(run, since);
    if part.fact.is_some() {
        // The facts take the place of the two-line descriptions.
        stage.labels.retain(|label| label.lines.len() < 2);
    }
    if election.is_some() {
        stage.labels.retain(|label| 0.0 < label.area.distance(stage.ring.center));
    }
    let mut layout = occupied(&stage);
    add_facts(&NodeFacts::new(session, run, part), &mut stage, &mut layout);
    election.iter().for_each(|it| it.draw(scene.lang, run, &mut stage, &mut layout));
    if !part.hides(Detail::Slots) && !part.hides(Detail::Roles) {
        add_notes(run, scene, part, &mut stage, &mut layout);
    }
    for it in named {
        let (path, label) = it.place(scene.lang, &stage.ring, &mut layout);
        let tip_at =
            scene.tip_at(label.as_ref().map_or(stage.ring.center, |it| it.area.middle()), 16.0);
        let (name, says) = (it.first_key().to_owned(), it.spoken(scene.lang));
        stage.keys.push(KeyTick { name, slot: it.slot.number(), path, says, tip_at });
        stage.labels.extend(label);
    }
    (stage, layout)
}

/// The playground's ring, with the nodes that the part shows.
#[inline(never)]
pub(super) fn with_keys(
    session: &Session,
    run: &Run,
    scene: &Scene<'_>,
    part: &PartView,
) -> (Stage, LabelLayout, DataView) {
    let mut drawn = draw_shown_nodes(scene, part, |scene| data::draw(session, run, scene));
    mark_nodes(&mut drawn.0, scene, part);
    drawn
}

fn mark_nodes(stage: &mut Stage, scene: &Scene<'_>, part: &PartView) {
    let mut shown = (0..scene.members.0.len()).map(|node| is_shown(part, scene.members, node));
    stage.seats.retain(|_| shown.next() == Some(true));
    for disc in stage.discs.iter_mut().filter(|disc| part.highlights(&disc.name)) {
        disc.class += " highlighted";
        disc.spoken += &format!(", {}", word(scene.lang, "picture-highlighted"));
    }
}

fn draw_shown_nodes<T>(
    scene: &Scene<'_>,
    part: &PartView,
    draw: impl FnOnce(&Scene<'_>) -> T,
) -> T {
    let (mut members, mut layout) = (scene.members.clone(), scene.layout.clone());
    let mut shards = scene.shards.to_vec();
    let is_shown = |node| is_shown(part, scene.members, node);
    for (node, member) in members.0.iter_mut().enumerate() {
        let is_unpaired = part.hides(Detail::Replication)
            || !is_shown(node)
            || scene.members.master_of(member).is_some_and(|master| !is_shown(master));
        if is_unpaired && is_replica(scene.members, node) {
            let lines = [&mut member.me, &mut member.theirs, &mut member.last];
            lines.into_iter().flatten().for_each(|line| line.master = None);
            shards[node] = None;
        }
        if !is_shown(node) {
            // A node is drawn only if it has its own seat.
            layout.host[node] = usize::MAX;
        }
    }
    draw(&Scene { members: &members, layout: &layout, shards: &shards, ..*scene })
}

fn without_hidden(scene: &Scene<'_>, part: &PartView) -> Stage {
    let (mut stage, _) = draw_shown_nodes(scene, part, drawing::draw);
    if part.hides(Detail::Slots) {
        (stage.arcs, stage.bounds, stage.ranges, stage.keys) = Default::default();
        (stage.stems, stage.on_the_way) = Default::default();
        stage.spoken = word(scene.lang, "table-nodes");
    }
    if part.hides(Detail::Slots) || part.hides(Detail::Roles) {
        stage.labels.retain(|label| label.pill.is_some());
        let names = node_labels::names(&stage.discs, &stage.ring, &mut occupied(&stage));
        stage.labels.extend(names);
        for disc in &mut stage.discs {
            disc.spoken = if scene.members.get(disc.ix).is_some_and(|it| it.answers()) {
                disc.name.clone()
            } else {
                format!("{}, {}", disc.name, word(scene.lang, "tag-off"))
            };
        }
    }
    mark_nodes(&mut stage, scene, part);
    stage
}

fn add_facts(facts: &NodeFacts<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
    for disc in &mut stage.discs {
        let Some(fact) = facts.of(disc.ix) else { continue };
        disc.spoken += &format!(", {fact}");
        let spots =
            [6.0, 24.0].map(|gap| around(disc.at, disc.reach() + gap, stage.ring.center)).concat();
        let words = LabelWords::pill(fact, "plain", "");
        let beside = layout.place(&words.clone().beside(disc.at), &spots);
        stage.labels.extend(beside.or_else(|| layout.place(&words, &spots)));
    }
}

/// Labels the Pub/Sub messages of each node, and the role of one that is highlighted or has no slots.
fn add_notes(
    run: &Run,
    scene: &Scene<'_>,
    part: &PartView,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) {
    /// A label this near to a node is its own, in pixels.
    const NEAR: f64 = 16.0;
    for disc in &mut stage.discs {
        let Some(member) = scene.members.get(disc.ix).filter(|it| it.answers()) else { continue };
        let is_labelled = disc.face.is_some()
            && stage.labels.iter().any(|it| it.area.distance(disc.at) < disc.reach() + NEAR);
        let is_empty = member.myself().is_some_and(|it| it.slots.is_empty() && it.master.is_none());
        let is_notable = is_empty && !scene.service.owners().is_empty()
            || part.highlights(&disc.name) && !part.hides(Detail::Replication);
        let is_refusing = member.cluster_ok == Some(false)
            && member.myself().is_some_and(|it| !it.slots.is_empty());
        let messages = run.world().node(disc.ix).and_then(|it| published(it.cluster().counters()));
        let words = match messages.map(|id| word(scene.lang, id)) {
            Some(note) => {
                disc.spoken += &format!(", {note}");
                LabelWords::pill(note, "plain", "")
            }
            // A small ring has no room for a node's description, without which it would look healthy.
            None if is_refusing && !is_labelled => LabelWords::new(vec![LabelLine::new(
                word(scene.lang, "master-refuses"),
                Typeface::SmallBold,
                "bad",
            )])
            .only_where_nothing_is(),
            None if is_notable && !is_labelled => {
                let role = what_it_is(scene.lang, scene.members, member, false);
                LabelWords::new(vec![LabelLine::new(role, Typeface::SmallBold, "")])
                    .only_where_nothing_is()
            }
            None => continue,
        };
        let spots = around(disc.at, disc.reach() + 6.0, stage.ring.center);
        stage.labels.extend(layout.place(&words.beside(disc.at), &spots));
    }
}

/// The id of the note for a node that sent or received Pub/Sub messages on the cluster bus.
fn published(counters: &Counters) -> Option<&'static str> {
    let kinds = [MessageKind::Publish, MessageKind::PublishShard];
    let sent = kinds.iter().any(|it| 0 < counters.sent(*it)).then_some("picture-published");
    sent.or(kinds.iter().any(|it| 0 < counters.received(*it)).then_some("picture-received"))
}

/// What further labels have to avoid.
fn occupied(stage: &Stage) -> LabelLayout {
    let (mut layout, ring) = (LabelLayout::new(stage.width, stage.height), stage.ring);
    let [x, y, width, height] = stage.client.frame;
    layout.keep(Area { x, y, width, height });
    stage.discs.iter().for_each(|disc| layout.keep_disc(disc.at, disc.reach()));
    stage.labels.iter().for_each(|label| layout.keep(label.area));
    stage.ranges.iter().flat_map(|it| &it.areas).for_each(|area| layout.keep(*area));
    stage.rails.iter().for_each(|rail| layout.avoid(rail.ends.0, rail.ends.1));
    layout.avoid_ring(ring.center, ring.radius - ring.band / 2.0, ring.radius + ring.band / 2.0);
    layout
}
