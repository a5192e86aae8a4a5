//! Draws the lesson diagram that shows how much of each server's memory its keys use.

use super::canvas::{Frame, MARGIN, NodeMark, at, described, label, rounded};
use super::live::LiveCluster;
use crate::numbers::count_args;
use slotlab_client_tools::client::machine::pipeline::FailureCause;
use slotlab_common::i18n::{text, word};
use slotlab_engine::sim::client::application::keys::add_progress;
use slotlab_ui_protocol::view::diagram::{Diagram, Target};
use slotlab_what_if::checks::memory::percent_used;

/// The width of a server's column, and the height of its name and key count. In pixels.
const MIN_COLUMN: f64 = 56.0;
const MAX_COLUMN: f64 = 220.0;
const FOOTER: f64 = 52.0;

struct Gauge {
    mark: NodeMark,
    keys: String,
    /// The memory used, in percent. `None` if the server is down, has no slots or has no limit.
    percent: Option<u64>,
    usage: String,
}

#[inline(never)]
pub(super) fn draw(cluster: &LiveCluster) -> Diagram {
    let frame = cluster.frame;
    let shown = (0..cluster.len()).filter(|node| cluster.is_shown(*node));
    let gauges: Vec<Gauge> = shown.map(|node| Gauge::new(cluster, node)).collect();
    let progress = add_progress(cluster.run.world());
    let title = match progress.and_then(|it| it.failed.get(&FailureCause::OutOfMemory)) {
        Some(&refused) => text(frame.lang, "picture-memory-refused", &count_args(refused)),
        None => word(frame.lang, "picture-memory"),
    };
    if frame.is_text {
        let rows = gauges.into_iter().map(|it| vec![it.mark.name, it.keys, it.usage]).collect();
        let columns = ["column-node", "table-keys", "picture-memory"];
        let tables = vec![frame.table("picture-memory", &columns, rows)];
        return Diagram { title, tables, ..Diagram::default() };
    }
    let (count, room) = (gauges.len().max(1) as f64, frame.width - MARGIN);
    let column = (room / count).clamp(MIN_COLUMN, MAX_COLUMN);
    let left = MARGIN + (room - column * count).max(0.0) / 2.0;
    let target = |(nth, gauge): (usize, &Gauge)| {
        gauge.target(frame, left + column * (nth as f64 + 0.5), 0.8 * column)
    };
    let targets = gauges.iter().enumerate().map(target).collect();
    Diagram { title, size: (left + column * count, frame.height), targets, ..Diagram::default() }
}

impl Gauge {
    fn new(cluster: &LiveCluster, index: usize) -> Gauge {
        let (lang, mark) = (cluster.frame.lang, cluster.mark(index));
        let running = cluster.run.world().node(cluster.members.0[index].ix);
        let node = running.filter(|_| mark.role != "none");
        let percent = node.and_then(percent_used);
        let usage = match percent {
            Some(100) => word(lang, "picture-memory-full"),
            Some(percent) => format!("{percent}%"),
            None if running.is_none() => word(lang, "tag-off"),
            None if node.is_none() => word(lang, "picture-memory-unused"),
            None => word(lang, "picture-memory-unlimited"),
        };
        let count = node.map(|it| count_args(it.keyspace().len() as u32));
        let keys = count.map(|it| text(lang, "picture-memory-keys", &it)).unwrap_or_default();
        Gauge { mark, keys, percent, usage }
    }

    fn target(&self, frame: Frame, middle: f64, width: f64) -> Target {
        let (left, top, bottom) = (middle - width / 2.0, 22.0, frame.height - FOOTER);
        let (outline, tone) = match self.percent {
            Some(100) => ("machine down", "b bad"),
            Some(_) => ("machine", "b"),
            None => ("fold", "sec"),
        };
        let mut shapes = vec![
            rounded(outline, at(left, top), (width, bottom - top), 10.0),
            label(&format!("t13 mid {tone}"), at(middle, top - 7.0), &self.usage),
            label("mid", at(middle, bottom + 46.0), &self.keys),
        ];
        if let Some(percent @ 1..) = self.percent {
            let height = (bottom - top - 8.0) * percent as f64 / 100.0;
            let (corner, size) = (at(left + 4.0, bottom - 4.0 - height), (width - 8.0, height));
            shapes.push(rounded(&format!("solid {}", self.mark.hue), corner, size, 7.0));
        }
        shapes.extend(self.mark.disc(at(middle, bottom + 18.0), 26.0));
        described(format!("{}: {} {}", self.mark.name, self.keys, self.usage), shapes)
    }
}
