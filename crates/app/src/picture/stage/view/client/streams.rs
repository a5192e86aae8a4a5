//! Draws the client's recent attempts as a stream to each node. Its width is their share, and crosses are failures.

use super::{Source, side_label};
use crate::picture::stage::view::label_layout::{LabelLayout, LabelText};
use crate::simulation::current_client::streams::{Stream, percent};
use crate::simulation::run::view::slot_owners::hue;
use slotlab_common::i18n::text;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::data::StreamBand;
use slotlab_ui_protocol::view::labels::{Area, LabelLine};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::stage::Stage;
use slotlab_ui_protocol::view::width::{Typeface, width};
use std::cmp::Reverse;

/// With more shards, only the failing and the busiest streams are drawn, and this many at most.
const MAX_STREAMS: usize = 6;
const BUSIEST_COUNT: usize = 3;
/// The least width of a stream, in pixels.
const MIN_WIDTH: f64 = 4.0;

#[inline(never)]
pub(super) fn draw(
    source: &Source<'_>,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) -> Vec<StreamBand> {
    let total = source.client.streams.iter().map(Stream::attempts).sum::<u32>();
    let full_width = (source.scene.layout.ring.radius * 0.24).clamp(20.0, 46.0);
    // Whole pixels keep a steady stream from changing with every sample.
    let width_of =
        |count: u32| (full_width * f64::from(count) / f64::from(total)).round().max(MIN_WIDTH);
    let (mut bands, mut failing) = (Vec::new(), Vec::new());
    for stream in shown_streams(source) {
        let Some(disc) = source.position(stream.node) else { continue };
        let (is_blocked, center) =
            (stream.is_failing() && source.is_blocked(stream.node), source.center);
        let length = if is_blocked { source.blocked_at() } else { center.distance(disc.center) };
        let degrees = (disc.center.y - center.y).atan2(disc.center.x - center.x).to_degrees();
        let parts =
            [(stream.served, false), (stream.failed, true)].into_iter().filter(|it| 0 < it.0);
        let total_width: f64 = parts.clone().map(|it| width_of(it.0)).sum();
        let mut edge = -total_width / 2.0;
        for (count, is_failing) in parts {
            let width = width_of(count);
            bands.push(StreamBand {
                node: stream.node,
                is_failing,
                hue: hue(source.index(stream.node).and_then(|it| source.scene.shards[it])),
                transform: format!(
                    "{} rotate({degrees:.1}) translate(0 {:.1})",
                    center.translate(),
                    edge + width / 2.0
                ),
                length,
                width,
                marks: marks(length, width, is_failing),
            });
            edge += width;
        }
        let line = (
            center.step_to(disc.center, source.radius),
            center.step_to(disc.center, length.min(source.scene.layout.ring.radius)),
        );
        for side in [-0.5, 0.0, 0.5] {
            layout.avoid(
                side_label::offset_right(line.0, line, side * total_width),
                side_label::offset_right(line.1, line, side * total_width),
            );
        }
        failing.extend(
            percent(stream.failed, total)
                .filter(|it| 0 < *it)
                .map(|it| (stream.node, it, line, total_width)),
        );
    }
    label_failures(source, failing, stage, layout);
    bands
}

/// Names the share of each failing stream beside it. A stream is its node, that percentage, its line and its width.
fn label_failures(
    source: &Source<'_>,
    failing: Vec<(ContainerIx, u8, (Point, Point), f64)>,
    stage: &mut Stage,
    layout: &mut LabelLayout,
) {
    let is_only = source.client.streams.iter().filter(|it| 0 < it.failed).count() == 1;
    for (node, share, line, stream_width) in failing {
        let args = [("share", u64::from(share).into()), ("who", source.run.name_of(node).into())];
        // The long form reads as the total, so it needs the other streams to be served. It also needs a clear place.
        let layout_before = layout.clone();
        let mut place = |id: &str, fits: &dyn Fn(&Area) -> bool| {
            let description = text(source.scene.lang, id, &args);
            let size = (width(&description, Typeface::SmallBold), Typeface::SmallBold.height());
            let candidates = [1.0, -1.0]
                .map(|it| side_label::label_positions(line, it, stream_width / 2.0 + 4.0, size));
            let label_text =
                LabelText::new(vec![LabelLine::new(description, Typeface::SmallBold, "bad")]);
            layout.place_where(&label_text, &candidates.concat(), fits)
        };
        let label = place("stream-fails.long", &|it| is_only && layout_before.is_clear(it));
        stage.labels.extend(label.or_else(|| place("stream-fails", &|_| true)));
        stage.client.tooltip +=
            &format!(" {}", text(source.scene.lang, "stream-fails.says", &args));
    }
}

fn shown_streams(source: &Source<'_>) -> Vec<Stream> {
    let mut streams = source.client.streams.clone();
    if MAX_STREAMS < source.scene.service.owners().len() {
        streams.arrange_by(|it| (!it.is_failing(), Reverse(it.attempts())));
        let failing = streams.iter().filter(|it| it.is_failing()).count();
        streams.truncate((failing + BUSIEST_COUNT).min(MAX_STREAMS));
        streams.arrange_by(|it| it.node);
    }
    streams
}

/// The marks begin under the client and end under the node, so that none appears or vanishes in the open.
fn marks(length: f64, width: f64, is_failing: bool) -> String {
    let half = (width * 0.3).clamp(2.5, 5.0);
    let mark = |nth: u32| {
        let x = f64::from(nth) * StreamBand::PITCH - half;
        let (size, depth) = (2.0 * half, half);
        if is_failing {
            format!("M{x:.1} -{half:.1}l{size:.1} {size:.1}m0 -{size:.1}l-{size:.1} {size:.1}")
        } else {
            format!("M{x:.1} -{half:.1}l{depth:.1} {half:.1} -{depth:.1} {half:.1}")
        }
    };
    (0..(length / StreamBand::PITCH) as u32).map(mark).collect()
}
