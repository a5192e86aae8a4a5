//! Reads from a session what its view does not show, for `slotlab test` and the session tests.

use crate::Session;
use crate::controls::nodes;
use crate::picture::stage::view::drawing::{self};
use crate::picture::stage::view::node_text::{LabelSource, NodeDetails};
use crate::picture::stage::view::scene::Scene;
use crate::picture::stage::view::{node_labels, ring, slot_labels};
use crate::session::block_command::is_redis;
use crate::session::diagnosis;
use crate::simulation::console::failure::{Failure, failures};
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners;
use crate::view;
use slotlab_client_tools::client::CachedRange;
use slotlab_engine::sim::Place;
use slotlab_ui_protocol::view::card::Card;
use slotlab_ui_protocol::view::nodes_panel::MigrationView;
use slotlab_ui_protocol::view::stage::Stage;

/// Tries the remedies of the card "Why is it down?" to the end, as `Backend` does over several frames.
pub fn try_remedies(session: &mut Session) {
    diagnosis::sync(session);
    while session.controls.diagnosis.is_trying() {
        diagnosis::advance(session);
    }
}

/// The latest slot migration, even while the card shows another subject.
pub fn migration(session: &Session) -> Option<MigrationView> {
    nodes::view::migration(session, &Members::of(session.run.as_ref()?))
}

/// The card as it is after a press on Details.
pub fn card_with_details(session: &Session) -> Option<Card> {
    let members = session.run.as_ref().map(Members::of).unwrap_or_default();
    view::card::view::draw(session, &members, &view::of(session), true)
}

/// Where the client in the centre of the ring runs, and its cached slot map.
pub fn drawn_client(session: &Session) -> Option<(Place, Vec<CachedRange>)> {
    let client = session.current_client(session.run.as_ref()?);
    Some((client.place, client.map))
}

/// The labelled ring of a scene that has no run behind it.
pub fn ring_of(scene: &Scene<'_>) -> Stage {
    let slot_ranges = &slot_owners::slot_ranges(scene.members, scene.service);
    let (mut stage, mut layout) = drawing::unlabelled(scene, slot_ranges, Place::Host, &[]);
    let details = &|_| NodeDetails::default();
    let labels = LabelSource {
        scene,
        slot_ranges,
        part: None,
        hides_counts: false,
        is_figure: false,
        is_about_requests: false,
        fullest: None,
        details,
    };
    node_labels::draw(&labels, &mut stage, &mut layout);
    for key_label in slot_labels::of_keys(scene.keys) {
        key_label.draw(scene, &mut stage, &mut layout);
    }
    ring::label_slots(&labels, &mut stage, &mut layout);
    stage
}

/// The typed lines that neither the shell nor Redis could run, such as a misspelt fault.
pub fn mistyped_lines(session: &Session) -> Vec<String> {
    let failed = session.run.iter().flat_map(|run| failures(run, 0));
    let is_mistyped = |(line, failure): &(&str, Failure<'_>)| match failure {
        Failure::ExitStatus => true,
        // A script's `wait` without a unit reaches Redis as `WAIT`.
        Failure::Rejected(Some("ERR")) if line.split_whitespace().next() == Some("wait") => true,
        Failure::Rejected(_) => !line.split_whitespace().next().is_some_and(is_redis),
    };
    failed.filter(is_mistyped).map(|(line, _)| line.to_owned()).collect()
}
