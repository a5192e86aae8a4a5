//! Builds the stage's view data for the open run at its cursor.

use super::label_layout::LabelLayout;
use super::layout::Layout;
use super::lesson_ring::RingOptions;
use super::scene::Scene;
use super::{client, current_roles, data, lesson_ring};
use crate::Session;
use crate::simulation::current_client::CurrentClient;
use crate::simulation::run::Run;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::SlotAvailability;
use slotlab_ui_protocol::view::data::DataView;
use slotlab_ui_protocol::view::stage::Stage;

/// Returns the stage, the areas that its labels occupy, and the key data. The votes for `promotion` are drawn.
pub(crate) fn draw(
    session: &Session,
    members: &Members,
    promotion: Option<(ContainerIx, Time)>,
) -> (Stage, LabelLayout, DataView) {
    let size = session.page.stage_size;
    let Some(run) = &session.run else {
        let stage = Stage { width: size.0, height: size.1, ..Stage::default() };
        return (stage, LabelLayout::default(), DataView::default());
    };
    let current = session.current_client(run);
    let availability = service_on_ring(run, &current);
    let shards = slot_owners::shard_numbers(run, members, &availability);
    let roles = &lesson_ring::roles(
        session,
        members,
        current_roles::of(run, members, &availability, &shards),
    );
    // A figure needs the upper corners for the masters' labels, unless a pin's label needs the sides.
    let mut layout = if session.embed.figure.is_some() && session.controls.pins.selected().is_none()
    {
        Layout::with_replicas_aside(size, roles, members.0.iter().map(|it| it.name.as_str()))
    } else {
        Layout::new(size.0, size.1, roles, &current_roles::slotless_pairs(members, roles))
    };
    let involved = client::request_nodes(session, run);
    let index = |ix: &_| members.0.iter().position(|it| it.ix == *ix);
    if let Some(node) = session.controls.expanded_shard.as_ref().and_then(index) {
        layout = layout.expanded(node);
    }
    for node in involved.iter().filter_map(index) {
        if layout.representative[node] != node {
            // The way from the client to the master stays free.
            layout = layout.expanded_aside(node, Some(1.5));
        }
    }
    let options = RingOptions::of(session, run, promotion);
    let client = client::client_disc(session, &current, &layout, &options);
    let scene = Scene {
        members,
        roles,
        layout: &layout,
        shards: &shards,
        service: &availability,
        blocked_links: &BlockedLinks::of(run),
        size,
        selected: session.controls.selected,
        keys: &[],
        client: &client,
        partition_draft: session.controls.partition_draft.as_ref(),
        slot_selection: session.controls.slot_selection.as_ref(),
        migrating: &slot_owners::migrating_ranges(run, members),
        is_writing: session.is_writing(),
        lang: session.page.lang,
    };
    let draw = |scene: &Scene<'_>| data::draw(session, run, (scene, &current), &options, &involved);
    match options.part {
        Some(part) => lesson_ring::draw_shown_nodes(&scene, part, draw),
        None => draw(&scene),
    }
}

/// The owners and their answers. For a client behind a partition the outline shows whom it reaches, so the arcs show
/// only whether their masters serve.
fn service_on_ring(run: &Run, client: &CurrentClient) -> SlotAvailability {
    let mut availability = run.world().availability();
    if !client.is_behind_partition() {
        return availability;
    }
    for span in &mut availability.spans {
        span.status = span.owner.map_or(span.status, |it| run.world().local_slot_status(it));
    }
    SlotAvailability::new(availability.spans, availability.cut_off)
}
