//! The playground's ring with its keys. A lesson has it with `view: data`.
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
use super::label_layout::LabelLayout;
use super::ring;
use super::scene::Scene;
use crate::app::Session;
use crate::app::run::Run;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::data::{DataRing, DataView};
use columns::Columns;
use source::Source;

/// The counts without a drawing.
pub(super) fn counts(session: &Session, run: &Run, scene: &Scene<'_>) -> DataView {
    summary(Source::new(session, run, scene))
}

fn summary(source: Source<'_>) -> DataView {
    let total = source.census.total();
    DataView {
        status: wording::status(source.lang, total),
        totals: source::totals(total),
        nodes: source.nodes,
        ..DataView::default()
    }
}

/// Draws the ring. Text is placed in the order of its importance.
pub(super) fn draw(
    session: &Session,
    run: &Run,
    scene: &Scene<'_>,
) -> (Stage, LabelLayout, DataView) {
    let source = Source::new(session, run, scene);
    let (mut stage, mut layout) = drawing::unlabelled(scene, &source.runs);
    let (geometry, columns) = (stage.ring, Columns::of(&source));
    let mut ring = DataRing {
        spoken: wording::spoken(
            source.lang,
            source.census.total(),
            session.has_tab(ControlTab::Keys),
        ),
        transfers: shards::transfers(&source),
        ..plot::draw(&source, &columns)
    };
    ring.background.extend(shards::hollow_arcs(&source));
    shards::add_ticks(&source, &mut stage);
    // Without the client's sign, a line from it would begin nowhere.
    stage.rails.retain(|rail| !scene.client.name.is_empty() || rail.ends.0 != scene.client.at);

    let half = geometry.band / 2.0;
    callouts::number_spikes(&columns, &mut ring, &mut layout);
    center::draw(session, &source, &mut ring, &mut layout);
    layout.avoid_ring(geometry.center, 0.0, geometry.radius + half);
    ring.foreground.extend(node_counts::draw(&source, &mut stage, &mut layout));
    layout.avoid_ring(geometry.center, ring.radii.0, geometry.radius + half);
    stage.labels.extend(callouts::draw(&source, &mut ring, &mut layout));
    stage.keys.extend(callouts::selected_tick(&source));
    let (on_the_way, targets) = ring::on_the_way(scene, &mut layout);
    stage.on_the_way = on_the_way;
    stage.labels.extend(targets);
    ring.background.extend(shards::planned_slots(&source, &mut stage, &mut layout));
    ring.foreground.extend(legend::draw(&source, &ring, &mut layout));
    shards::label_ranges(&source, &mut stage, &mut layout);
    // The captions of packets may cover keys.
    layout.avoid_ring(geometry.center, geometry.radius - half, geometry.radius + half);

    let headline = Some(headline::of(&source, &ring));
    (stage, layout, DataView { headline, ring: Some(ring), ..summary(source) })
}
