//! Builds the stage's view data for the open run at its cursor.

use super::drawing::Stage;
use super::label_layout::LabelLayout;
use super::layout::Layout;
use super::lesson_ring::RingOptions;
use super::scene::Scene;
use super::{client_sign, current_roles, data, lesson_ring};
use crate::app::Session;
use crate::app::picture::stage::view::last_command;
use crate::app::simulation::run::view::blocked_links::BlockedLinks;
use crate::app::simulation::run::view::server_state::Members;
use crate::app::simulation::run::view::slot_owners;
use crate::protocol::internal::data::DataView;

/// Returns the stage, the areas that its labels occupy, and the key data.
pub(crate) fn draw(session: &Session, members: &Members) -> (Stage, LabelLayout, DataView) {
    let size = session.page.stage;
    let Some(run) = &session.run else {
        let stage = Stage { width: size.0, height: size.1, ..Stage::default() };
        return (stage, LabelLayout::default(), DataView::default());
    };
    let service = run.world().service();
    let shards = slot_owners::shard_numbers(run, members, &service);
    let parts =
        &lesson_ring::roles(session, members, current_roles::of(run, members, &service, &shards));
    let mut layout = Layout::new(size.0, size.1, parts, &[]);
    if let Some(node) = members.0.iter().position(|it| Some(it.ix) == session.unfolded) {
        layout = layout.unfolded(node);
    }
    let client = client_sign::in_corner(last_command::client(session, &layout), size, &layout);
    let scene = Scene {
        members,
        parts,
        layout: &layout,
        shards: &shards,
        service: &service,
        cuts: &BlockedLinks::of(run),
        size,
        selected: session.selected,
        keys: &[],
        client: &client,
        drawing: session.drawing.as_ref(),
        hand: session.hand.as_ref(),
        trips: &slot_owners::migrating_ranges(run, members),
        writing: session.is_writing(),
        lang: session.page.lang,
    };
    let options = RingOptions::of(session, run);
    let draw = |scene: &Scene<'_>| data::draw(session, run, scene, &options);
    match options.part {
        Some(part) => lesson_ring::draw_shown_nodes(&scene, part, draw),
        None => draw(&scene),
    }
}
