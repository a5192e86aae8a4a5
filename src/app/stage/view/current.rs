//! Draws the ring of the open run: with its keys, or as a lesson or the topic "Hash a key" needs it.

use super::drawing::Stage;
use super::label_layout::LabelLayout;
use super::layout::{Layout, RingStyle};
use super::scene::Scene;
use super::{client_sign, current_roles, data, lesson_ring};
use crate::app::lessons::view::lesson_panel;
use crate::app::narration::view::last_command;
use crate::app::run::view::blocked_links::Cuts;
use crate::app::run::view::server_state::Members;
use crate::app::run::view::slot_owners;
use crate::app::{Session, hashing};
use crate::protocol::internal::data::DataView;

/// The stage, the areas of it that are taken, and the keys.
pub(crate) fn draw(session: &Session, members: &Members) -> (Stage, LabelLayout, DataView) {
    styled(session, members, RingStyle::Data)
}

/// Like `draw`. A plain ring needs no `DataView` to be drawn.
pub(crate) fn styled(
    session: &Session,
    members: &Members,
    style: RingStyle,
) -> (Stage, LabelLayout, DataView) {
    let size = session.page.stage;
    let Some(run) = &session.run else {
        let stage = Stage { width: size.0, height: size.1, ..Stage::default() };
        return (stage, LabelLayout::default(), DataView::default());
    };
    let is_lesson = session.class.has_plain_ring();
    let is_plain = is_lesson || style == RingStyle::Plain;
    let pinned = hashing::view::ring_keys(session)
        .or_else(|| is_plain.then(|| last_command::pinned_keys(run, run.world().now())));
    let style = if pinned.is_some() { RingStyle::Plain } else { RingStyle::Data };
    let service = run.world().service();
    let shards = slot_owners::of_shards(run, members, &service);
    let parts =
        &lesson_ring::roles(session, members, current_roles::of(run, members, &service, &shards));
    let mut layout = Layout::styled(style, size, parts, &[]);
    if let Some(node) = members.0.iter().position(|it| Some(it.ix) == session.unfolded) {
        layout = layout.unfolded(node);
    }
    let mut client = last_command::client(session, &layout);
    if style == RingStyle::Data {
        client = client_sign::in_corner(client, size, &layout);
    }
    let scene = Scene {
        members,
        parts,
        layout: &layout,
        shards: &shards,
        service: &service,
        cuts: &Cuts::of(run),
        size,
        selected: session.selected,
        keys: &pinned.unwrap_or_default(),
        client: &client,
        drawing: session.drawing.as_ref(),
        hand: session.hand.as_ref(),
        trips: &slot_owners::trips(run, members),
        writing: session.is_writing(),
        lang: session.page.lang,
    };
    let (mut stage, taken, data) = match style {
        RingStyle::Data => match session.class.part_view() {
            Some(part) => lesson_ring::with_keys(session, run, &scene, part),
            None => data::draw(session, run, &scene),
        },
        RingStyle::Plain => {
            let (stage, taken) = lesson_ring::draw(session, &scene);
            (
                stage,
                taken,
                if is_lesson { DataView::default() } else { data::counts(session, run, &scene) },
            )
        }
    };
    stage.tools.retain(|tool| lesson_panel::screen::shows_tool(session, &tool.msg));
    (stage, taken, data)
}
