//! Draws the ring together with the keys inside it, their labels, the legend and the headline.
//!
//! Its cost does not depend on the number of keys: it lists at most 600, and reads counts for the rest.

mod callouts;
mod center;
mod columns;
mod headline;
mod legend;
pub(crate) mod marks;
mod node_counts;
mod plot;
mod shards;
mod source;
pub(crate) mod wording;

use super::drawing::{self, Stage};
use super::label_layout::{Area, LabelLayout};
use super::layout::Ring;
use super::lesson_ring::RingOptions;
use super::node_text::LabelSource;
use super::node_text::NodeDetails;
use super::scene::Scene;
use super::{node_labels, ring, waiting};
use crate::app::Session;
use crate::app::simulation::run::Run;
use crate::protocol::internal::bar::{ControlTab, Section};
use crate::protocol::internal::data::{DataRing, DataView};
use crate::teach::part_view::Detail;
use columns::Columns;
use source::Source;

/// The size of the text that "Hash a key" writes in the centre, in pixels.
const CENTER_TEXT: (f64, f64) = (96.0, 20.0);

/// Draws the ring. Text is placed in the order of its importance.
pub(super) fn draw(
    session: &Session,
    run: &Run,
    scene: &Scene<'_>,
    options: &RingOptions<'_>,
) -> (Stage, LabelLayout, DataView) {
    let source = Source::new(session, run, scene, &options.named);
    let (mut stage, mut layout) = drawing::unlabelled(scene, &source.runs);
    options.apply(scene, &mut stage);
    // Without the client's sign, a line from it would begin nowhere.
    stage.rails.retain(|rail| !scene.client.name.is_empty() || rail.ends.0 != scene.client.at);
    let timers = if options.hides_keys { Vec::new() } else { waiting::timers(run, scene) };
    let mut waits = waiting::arcs(scene, &timers);
    let timer_of =
        |node| timers.iter().find(|it| it.0 == node).map(|it| waiting::label(scene, it.1));
    let labels = LabelSource {
        scene,
        runs: &source.runs,
        part: options.part,
        hides_counts: options.hides_keys,
        fullest: node_counts::fullest(&source).filter(|_| !options.hides_keys),
        details: &|node| NodeDetails {
            timer: timer_of(node),
            ..node_counts::details(&source, options, node)
        },
    };
    node_labels::draw(&labels, &mut stage, &mut layout);
    let mut ring = draw_inside(session, &source, options, &mut stage, &mut layout);
    waits.extend(waiting::pings(scene, &timers, &mut stage, &mut layout));
    ring.foreground.splice(..0, waits);
    if !labels.hides(Detail::Slots) {
        ring.background.extend(shards::hollow_arcs(&source));
        ring.background.extend(shards::planned_slots(&source, &mut stage, &mut layout));
        ring::label_slots(&labels, &mut stage, &mut layout);
        if session.sections().has(Section::MoveSlots) && scene.drawing.is_none() {
            ring.boundaries = shards::boundaries(&source);
        }
    }
    ring.foreground.extend(legend::draw(&source, &ring, &mut layout));
    // The captions of packets may cover keys.
    let Ring { center, radius, band, .. } = stage.ring;
    layout.avoid_ring(center, radius - band / 2.0, radius + band / 2.0);

    let mut data = DataView::default();
    if !options.hides_keys {
        let total = source.census.total();
        if !options.is_annotated() {
            data.headline = (!options.is_center_taken).then(|| headline::of(&source, &ring));
            data.status = wording::status(source.lang, total);
        }
        (data.totals, data.nodes) = (source::totals(total), source.nodes);
    }
    (stage, layout, DataView { ring: Some(ring), ..data })
}

/// The keys, their names, a lesson's votes, and the totals if the centre is free.
fn draw_inside(
    session: &Session,
    source: &Source<'_>,
    options: &RingOptions<'_>,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> DataRing {
    let Ring { center, radius, band, .. } = stage.ring;
    let columns = if options.hides_keys { Columns::EMPTY } else { Columns::of(source) };
    let mut ring = plot::draw(source, &columns);
    if options.is_center_taken {
        let (width, height) = CENTER_TEXT;
        layout.keep(Area { x: center.x - width / 2.0, y: center.y - height / 2.0, width, height });
    }
    callouts::number_spikes(&columns, &mut ring, layout);
    layout.avoid_ring(center, ring.radii.0, radius + band / 2.0);
    for named in &options.named {
        if options.hides_keys || !source.pins.iter().any(|pin| named.has_only(&pin.key)) {
            named.draw(source.scene, stage, layout);
        }
    }
    options.election.iter().for_each(|it| it.draw(source.lang, source.run, stage, layout));
    if options.hides_keys {
        return ring;
    }
    if options.named.is_empty() && options.election.is_none() {
        center::draw(session, source, &mut ring, layout);
    }
    stage.labels.extend(callouts::draw(source, &mut ring, layout));
    stage.keys.extend(callouts::selected_tick(source));
    let total = source.census.total();
    for disc in stage.discs.iter_mut().filter(|_| 0 < total.total()) {
        if let Some(keys) = wording::node_keys(source.lang, source.census.node(disc.ix)) {
            disc.spoken += &format!(", {keys}");
        }
    }
    let spoken = wording::spoken(source.lang, total, session.has_tab(ControlTab::Keys));
    DataRing { spoken, transfers: shards::transfers(source), ..ring }
}
