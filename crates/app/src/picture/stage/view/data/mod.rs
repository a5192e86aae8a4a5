//! Draws the ring together with the keys inside it, their labels, the legend and the headline.
//!
//! Its cost does not depend on the number of keys: it lists at most 600, and reads counts for the rest.

mod callouts;
mod columns;
mod empty_ring;
mod headline;
mod legend;
pub(crate) mod marks;
mod node_counts;
mod plot;
mod shards;
mod source;
pub(crate) mod wording;

use super::drawing::{self};
use super::label_layout::LabelLayout;
use super::lesson_ring::RingOptions;
use super::node_text::LabelSource;
use super::node_text::NodeDetails;
use super::scene::Scene;
use super::{client, node_labels, ring, waiting};
use crate::Session;
use crate::formats::part_view::Detail;
use crate::simulation::current_client::CurrentClient;
use crate::simulation::run::Run;
use columns::Columns;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::data::{ClientDrawing, DataRing, DataView};
use slotlab_ui_protocol::view::labels::Area;
use slotlab_ui_protocol::view::stage::{Ring, Stage};
use source::Source;

/// The size of the text that "Hash a key" writes in the centre, in pixels.
const CENTER_TEXT: (f64, f64) = (96.0, 20.0);

/// Draws the ring. Text is placed in the order of its importance.
pub(super) fn draw(
    session: &Session,
    run: &Run,
    (scene, current): (&Scene<'_>, &CurrentClient),
    options: &RingOptions<'_>,
    involved: &[ContainerIx],
) -> (Stage, LabelLayout, DataView) {
    let source = Source::new(session, run, scene, current, &options.named);
    let (mut stage, mut layout) =
        drawing::unlabelled(scene, &source.slot_ranges, current.place, involved);
    options.apply(scene, &mut stage);
    let timers = if options.hides_keys { Vec::new() } else { waiting::timers(run, scene) };
    let mut wait_shapes = waiting::arcs(scene, &timers);
    let timer_of =
        |node| timers.iter().find(|it| it.0 == node).map(|it| waiting::label(scene, it.1));
    let labels = LabelSource {
        scene,
        slot_ranges: &source.slot_ranges,
        part: options.part,
        hides_counts: options.hides_keys,
        is_figure: options.is_figure,
        is_about_requests: node_counts::is_about_requests(&source, options),
        fullest: node_counts::fullest(&source).filter(|_| !options.hides_keys),
        details: &|node| NodeDetails {
            timer: timer_of(node),
            ..node_counts::details(&source, options, node)
        },
    };
    node_labels::draw(&labels, &mut stage, &mut layout);
    let client = client::draw(session, run, (scene, current), &mut stage, &mut layout);
    let mut ring = draw_inside(session, &source, options, client, &mut stage, &mut layout);
    wait_shapes.extend(waiting::pings(scene, &timers, &mut stage, &mut layout));
    ring.foreground.splice(..0, wait_shapes);
    if !labels.hides(Detail::Slots) {
        ring.background.extend(shards::hollow_arcs(&source));
        ring.background.extend(shards::planned_slots(&source, &mut stage, &mut layout));
        ring::label_slots(&labels, &mut stage, &mut layout);
        if session.sections().has(Section::MoveSlots) && scene.partition_draft.is_none() {
            ring.boundaries = shards::boundaries(&source);
        }
    }
    let keys = source.census.total();
    if !labels.is_about_requests || keys.served < keys.total() {
        ring.foreground.extend(legend::draw(&source, &ring, &mut layout));
    }
    // The captions of packets may cover keys, except in a figure, whose own caption says the same.
    if !options.is_figure {
        let Ring { center, radius, band_width, .. } = stage.ring;
        layout.avoid_ring(center, radius - band_width / 2.0, radius + band_width / 2.0);
    }

    let mut data = DataView { is_own_view: current.own_view.is_some(), ..DataView::default() };
    if !options.hides_keys {
        let total = source.census.total();
        if !options.is_annotated() {
            data.headline = (!options.is_center_taken).then(|| headline::of(&source, &ring));
            data.status = wording::status(source.lang, total, data.is_own_view);
        }
        (data.totals, data.nodes) = (source::totals(total), source.nodes);
    }
    (stage, layout, DataView { ring: Some(ring), ..data })
}

/// The keys, their names, a lesson's votes, and what an empty ring says.
fn draw_inside(
    session: &Session,
    source: &Source<'_>,
    options: &RingOptions<'_>,
    client: ClientDrawing,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> DataRing {
    let Ring { center, radius, band_width, .. } = stage.ring;
    let columns = if options.hides_keys { Columns::EMPTY } else { Columns::of(source) };
    let mut ring = DataRing { client, ..plot::draw(source, &columns) };
    if options.is_center_taken {
        let (width, height) = CENTER_TEXT;
        layout.reserve(Area {
            x: center.x - width / 2.0,
            y: center.y - height / 2.0,
            width,
            height,
        });
    }
    callouts::number_spikes(&columns, &mut ring, layout);
    layout.avoid_ring(center, ring.radii.0, radius + band_width / 2.0);
    for named_slot in &options.named {
        if options.hides_keys || !source.pins.iter().any(|pin| named_slot.has_only(&pin.key)) {
            named_slot.draw(source.scene, stage, layout);
        }
    }
    options.election.iter().for_each(|it| it.draw(source.scene, source.run, stage, layout));
    if options.hides_keys {
        return ring;
    }
    if options.named.is_empty() && options.election.is_none() {
        empty_ring::draw(session, source, &mut ring, layout);
    }
    stage.labels.extend(callouts::draw(source, options.is_figure, &mut ring, layout));
    stage.keys.extend(callouts::selected_tick(source));
    let total = source.census.total();
    for disc in stage.discs.iter_mut().filter(|_| 0 < total.total()) {
        if let Some(keys) = wording::node_keys(source.lang, source.census.node(disc.ix)) {
            disc.aria_label += &format!(", {keys}");
        }
    }
    let aria_label = wording::aria_label(source.lang, total, session.has_tab(ControlTab::Keys));
    DataRing { aria_label, transfers: shards::transfers(source), ..ring }
}
