//! Chooses the diagram of the open run. The builder draws its preview with the same parts.

mod beliefs;
pub(crate) mod builder;
pub(crate) mod canvas;
mod events;
mod failure_timeline;
pub(crate) mod grid;
mod hash_steps;
mod host_picture;
pub(crate) mod hosts;
pub(crate) mod lesson;
pub(crate) mod lesson_hosts;
mod live;
mod memory;
mod migration_rows;
mod requests;
mod sequence;
pub(crate) mod shown_nodes;
pub(crate) mod slot_map;
pub(crate) mod slot_ring;
mod slots;

use crate::Session;
use crate::controls::hashing::view::list_counts;
use crate::formats::part_view::{Detail, PartView};
use crate::simulation::run::view::server_state::Members;
use crate::tools::what_if::view::{declared_hosts, preview};
use canvas::Frame;
use live::LiveCluster;
use slotlab_common::i18n::word;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::page::{StageKind, Topic};
use slotlab_ui_protocol::view::diagram::Diagram;

/// A stage up to this height shows the slot bar, in pixels.
const MAX_BAR_STAGE: f64 = 120.0;

/// Whether the stage is too low for any view. A partition can only be drawn on the ring.
pub(crate) fn is_bar(session: &Session) -> bool {
    (1.0..=MAX_BAR_STAGE).contains(&session.page.stage_size.1)
        && session.controls.partition_draft.is_none()
}

pub(crate) fn frame(session: &Session) -> Frame {
    let (width, height) = session.page.stage_size;
    // A figure shows neither the diagram's title nor its status line.
    let height =
        if session.embed.figure.is_some() { height + canvas::CHROME_HEIGHT } else { height };
    Frame::new(session.page.lang, (width, height), session.navigation.is_text)
}

/// Builds the current diagram. Returns `None` while the stage shows the ring.
pub(crate) fn draw(session: &Session, members: &Members) -> Option<Diagram> {
    let is_text = session.navigation.is_text && session.controls.partition_draft.is_none();
    let is_wanted = session.stage_kind() != StageKind::Ring || is_text || is_bar(session);
    let run = session.run.as_ref()?;
    match lesson::part(session)
        .filter(|_| !is_bar(session) && session.controls.partition_draft.is_none())
    {
        Some(part) => {
            (is_wanted || part.picture.is_some()).then(|| lesson::draw(session, run, members, part))
        }
        None => is_wanted.then(|| {
            let default_part = PartView::default();
            let part = lesson::part(session).filter(|_| is_bar(session)).unwrap_or(&default_part);
            of_cluster(session, &LiveCluster::new(frame(session), session, run, members, part))
        }),
    }
}

/// Builds the diagram for the chosen view. It is not inlined, so that it stays out of the code that the first lab
/// needs.
#[inline(never)]
fn of_cluster(session: &Session, cluster: &LiveCluster<'_>) -> Diagram {
    let (frame, state, kind) = (cluster.frame, &session.navigation, session.stage_kind());
    match kind {
        _ if is_bar(session) => {
            let is_shown = |it: &usize| shown_nodes::is_shown(cluster.part, cluster.members, *it);
            let mut nodes: Vec<usize> = (0..cluster.len()).filter(is_shown).collect();
            nodes.arrange_by(|node| (cluster.shards[*node].is_none(), cluster.shards[*node]));
            let marks: Vec<_> = nodes.into_iter().map(|node| cluster.mark(node)).collect();
            let hides_slots = cluster.part.hides(Detail::Slots);
            slot_map::bar(frame, &if hides_slots { Vec::new() } else { cluster.ranges() }, &marks)
        }
        StageKind::Hosts => hosts::draw(
            cluster,
            session.can_edit_hosts(),
            declared_hosts(session),
            preview(session),
        ),
        StageKind::Slots => {
            let hashed = (state.topic == Topic::Hash).then(|| session.controls.hashing.key());
            let slot =
                state.slot.unwrap_or_else(|| Slot::of(hashed.unwrap_or_default().as_bytes()));
            slots::draw(cluster, slot, list_counts(session))
        }
        StageKind::Beliefs | StageKind::Sequence if !cluster.is_created() => {
            not_created(frame, kind)
        }
        StageKind::Requests => requests::draw(cluster, &state.requests),
        StageKind::Beliefs => beliefs::draw(cluster),
        StageKind::Sequence => sequence::draw(cluster, state.event),
        _ => {
            let grid = hosts::grid(cluster, &cluster.run.hosts(), false);
            let mut tables =
                [slots::map(cluster, None).tables(frame).tables, grid.draw(frame).tables].concat();
            tables.extend(cluster.key_table());
            Diagram { title: word(frame.lang, kind.label()), tables, ..Diagram::default() }
        }
    }
}

pub(crate) fn not_created(frame: Frame, kind: StageKind) -> Diagram {
    canvas::empty(word(frame.lang, kind.label()), word(frame.lang, "view-not-created"))
}
