//! Draws the Beliefs view: a matrix of how each node sees every other node, with failure reports counted against the
//! quorum.

use super::canvas::{MARGIN, MAX_DETAILED_NODES, NodeMark, at, label, line, rounded};
use super::failure_timeline;
use super::live::LiveCluster;
use crate::simulation::run::view::server_state::NodeTableEntry;
use crate::text_width::fit;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::message::Flags;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Table};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::Typeface;

const HEADER_HEIGHT: f64 = 28.0;
const DISC: f64 = 26.0;
/// The minimum cell width and height for full text, in pixels. A narrower cell shows a single character.
const MIN_TEXT_CELL: (f64, f64) = (44.0, 34.0);
const MIN_COLUMN_WIDTH: f64 = 30.0;
/// The minimum height of a row, which then has one line of text.
const MIN_ROW: f64 = 24.0;

/// The minimum cell width for showing the role, in pixels.
const MIN_ROLE_WIDTH: f64 = 52.0;

/// One node's view of another.
struct Belief {
    /// The kind of cell: `ok`, `pfail`, `fail`, `own` or `none`.
    class: &'static str,
    word: String,
    detail: String,
}

pub(super) fn draw(cluster: &LiveCluster<'_>) -> Diagram {
    let (frame, masters) = (cluster.frame, cluster.service.owners().len());
    let is_large = MAX_DETAILED_NODES < cluster.len();
    let diagram = match (is_large, frame.is_text) {
        (true, _) => summary(cluster),
        (false, true) => Diagram { tables: vec![table(cluster)], ..Diagram::default() },
        (false, false) => matrix(cluster),
    };
    let args = [("needed", (masters / 2 + 1).into()), ("masters", masters.into())];
    let title = word(frame.lang, if is_large { "beliefs-title-large" } else { "beliefs-title" });
    Diagram { title, status: text(frame.lang, "beliefs-quorum", &args), ..diagram }
}

fn belief(cluster: &LiveCluster<'_>, observer: usize, subject: usize) -> Belief {
    let (lang, member) = (cluster.frame.lang, &cluster.members.0[observer]);
    let without_detail =
        |class, id: &str| Belief { class, word: word(lang, id), detail: String::new() };
    let Some(node) = cluster.run.world().node(member.ix) else {
        return without_detail("none", "beliefs-no-view");
    };
    let Some(line) = cluster.members.0[subject].id.and_then(|id| member.entry_for(id)) else {
        return without_detail("none", "beliefs-unknown");
    };
    let args = [
        ("count", u64::from(line.reports).into()),
        ("needed", u64::from(node.cluster().size() / 2 + 1).into()),
    ];
    let role =
        word(lang, if line.flags.has(Flags::REPLICA) { "role-replica" } else { "role-master" });
    let belief = match line.flags {
        flags if flags.has(Flags::FAIL) => Belief {
            class: "fail",
            word: "FAIL".into(),
            detail: text(lang, "beliefs-reports", &args),
        },
        flags if flags.has(Flags::PFAIL) => Belief {
            class: "pfail",
            word: "PFAIL".into(),
            detail: text(lang, "beliefs-of-quorum", &args),
        },
        _ if observer == subject => {
            Belief { detail: role, ..without_detail("own", "beliefs-itself") }
        }
        _ => Belief { detail: role, ..without_detail("ok", "beliefs-ok") },
    };
    match cluster.facts.of_entry(member.ix, line.id) {
        Some(detail) => Belief { detail, ..belief },
        None => belief,
    }
}

fn shown_nodes(cluster: &LiveCluster<'_>) -> Vec<usize> {
    (0..cluster.len()).filter(|node| cluster.is_shown(*node)).collect()
}

fn table(cluster: &LiveCluster<'_>) -> Table {
    let nodes = shown_nodes(cluster);
    let names = || nodes.iter().map(|node| cluster.members.0[*node].name.clone());
    let row = |(observer, name): (usize, String)| {
        let cells = nodes.iter().map(|subject| belief(cluster, nodes[observer], *subject));
        let cell = |it: Belief| {
            if it.detail.is_empty() { it.word } else { format!("{}, {}", it.word, it.detail) }
        };
        std::iter::once(name).chain(cells.map(cell)).collect()
    };
    let mut table = cluster.frame.table(
        "beliefs-title",
        &["beliefs-observer"],
        names().enumerate().map(row).collect(),
    );
    table.columns.extend(names());
    table
}

fn matrix(cluster: &LiveCluster<'_>) -> Diagram {
    let nodes = shown_nodes(cluster);
    let (frame, count) = (cluster.frame, nodes.len());
    let marks: Vec<_> = nodes.iter().map(|node| cluster.mark(*node)).collect();
    let name_width = marks.iter().map(|mark| mark.width(DISC)).fold(0.0, f64::max);
    let left = MARGIN + name_width + 8.0;
    let width = ((frame.width - left) / count as f64).clamp(MIN_COLUMN_WIDTH, 128.0);
    // A narrow column is headed by the end of its name, without what all names begin with.
    let prefix_len = if width < name_width - 10.0 { shared_prefix(&marks) } else { 0 };
    // On a phone the status line below has a third line.
    let room = frame.height - HEADER_HEIGHT - if frame.width < 400.0 { 18.0 } else { 2.0 };
    let height = (room / count as f64).clamp(MIN_ROW, 44.0);
    let disc_size = DISC.min(height - 3.0);
    let (right, mut diagram) = (left + width * count as f64, Diagram::default());
    for (node, mut mark) in marks.into_iter().enumerate() {
        let (x, y) = (left + width * node as f64, HEADER_HEIGHT + height * node as f64);
        diagram.shapes.push(label(
            "mono b mid",
            at(x + width / 2.0, 16.0),
            fit(
                &mark.name.chars().skip(prefix_len).collect::<String>(),
                Typeface::MonoSmall,
                width + 4.0,
            ),
        ));
        diagram.shapes.push(rounded(
            &format!("solid {}", mark.hue),
            at(x + 6.0, 21.0),
            (width - 12.0, 3.0),
            1.5,
        ));
        if mark.is_selected {
            diagram.shapes.push(rounded("selected-row", at(left, y), (right - left, height), 0.0));
        }
        diagram.shapes.push(line("rule", at(MARGIN, y), at(right, y)));
        for (column, subject) in nodes.iter().enumerate() {
            diagram.shapes.extend(cell(
                &belief(cluster, nodes[node], *subject),
                at(left + width * column as f64, y),
                (width, height),
            ));
        }
        mark.note.clear();
        diagram
            .targets
            .push(mark.target(at(MARGIN + name_width / 2.0, y + height / 2.0), disc_size));
    }
    let bottom = HEADER_HEIGHT + height * count as f64;
    let (timeline, end) = failure_timeline::draw(cluster, (left, right), bottom + 12.0)
        .filter(|(_, end)| !frame.is_lesson || *end < frame.height)
        .unwrap_or((Vec::new(), bottom));
    diagram.shapes.extend(timeline);
    Diagram { size: (right + 1.0, end + 2.0), ..diagram }
}

/// The number of characters that all names begin with. Every name has at least one more.
fn shared_prefix(marks: &[NodeMark]) -> usize {
    let Some(first) = marks.first() else { return 0 };
    let shared = |mark: &NodeMark| {
        let same = mark.name.chars().zip(first.name.chars()).take_while(|(a, b)| a == b).count();
        same.min(mark.name.chars().count().saturating_sub(1))
    };
    marks.iter().map(shared).min().unwrap_or(0)
}

fn cell(belief: &Belief, corner: Point, (width, height): (f64, f64)) -> Vec<Shape> {
    let frame = |class: &str| {
        rounded(class, at(corner.x + 1.5, corner.y + 2.0), (width - 3.0, height - 4.0), 6.0)
    };
    let (background, class) = match belief.class {
        "fail" => (Some(frame("tag-fail")), "mid b bad"),
        "pfail" => (Some(frame("tag-warn dashed")), "mid b wrn"),
        "ok" => (None, "mid"),
        _ => (None, "mid mut"),
    };
    let (x, y) = (corner.x + width / 2.0, corner.y + height / 2.0);
    let mut shapes: Vec<Shape> = background.into_iter().collect();
    if width < MIN_TEXT_CELL.0 {
        let is_failure = !shapes.is_empty();
        let sign = if is_failure {
            &belief.word[..1]
        } else if belief.class == "none" {
            "–"
        } else {
            "·"
        };
        shapes.push(label(class, at(x, y + 4.0), sign));
    } else if belief.detail.is_empty()
        || height < MIN_TEXT_CELL.1 - 4.0
        || shapes.is_empty() && width < MIN_ROLE_WIDTH
    {
        shapes.push(label(class, at(x, y + 4.0), fit(&belief.word, Typeface::Small, width + 4.0)));
    } else {
        shapes.push(label(class, at(x, y - 2.0), &belief.word));
        // The text width is overestimated, so allow slightly more than the cell's width.
        shapes.push(label(
            "mid sec",
            at(x, y + 11.0),
            fit(&belief.detail, Typeface::Small, width + 8.0),
        ));
    }
    shapes
}

/// For a suspected node, counts the running nodes that see it as ok, PFAIL and FAIL, and returns the highest number of
/// failure reports that any of them holds.
fn tally(cluster: &LiveCluster<'_>, subject: usize) -> Option<([usize; 3], u32)> {
    let id = cluster.members.0[subject].id.filter(|id| cluster.members.is_flagged_failing(*id))?;
    let observers = cluster
        .members
        .0
        .iter()
        .filter(|member| member.own_entry.is_some() && member.id != Some(id));
    let failing_entries: Vec<&NodeTableEntry> = observers
        .clone()
        .filter_map(|it| it.failing_peers.iter().find(|entry| entry.id == id))
        .collect();
    let fail = failing_entries.iter().filter(|entry| entry.flags.has(Flags::FAIL)).count();
    let reports = failing_entries.iter().map(|entry| entry.reports).max()?;
    Some(([observers.count() - failing_entries.len(), failing_entries.len() - fail, fail], reports))
}

/// Draws the summary for a large cluster: one bar for each node that is suspected by another.
fn summary(cluster: &LiveCluster<'_>) -> Diagram {
    const ROW: f64 = 44.0;
    let frame = cluster.frame;
    let needed = cluster.service.owners().len() / 2 + 1;
    let suspects: Vec<_> =
        (0..cluster.len()).filter_map(|node| Some((node, tally(cluster, node)?))).collect();
    let healthy_text =
        text(frame.lang, "beliefs-healthy", &[("count", (cluster.len() - suspects.len()).into())]);
    let describe = |([ok, pfail, fail], reports): ([usize; 3], u32)| {
        let reports = text(
            frame.lang,
            "beliefs-reports-needed",
            &[("count", u64::from(reports).into()), ("needed", needed.into())],
        );
        format!("{} {ok} · PFAIL {pfail} · FAIL {fail} · {reports}", word(frame.lang, "beliefs-ok"))
    };
    if frame.is_text {
        let rows = suspects
            .iter()
            .map(|&(node, tally)| vec![cluster.members.0[node].name.clone(), describe(tally)]);
        let table = frame.table("beliefs-title", &["column-node", "table-state"], rows.collect());
        return Diagram {
            tables: vec![Table { caption: healthy_text, ..table }],
            ..Diagram::default()
        };
    }
    let size = (frame.width, HEADER_HEIGHT + ROW * suspects.len() as f64);
    let mut diagram = Diagram {
        size,
        shapes: vec![label("t13", at(MARGIN, 18.0), healthy_text)],
        ..Diagram::default()
    };
    for (nth, (node, tally)) in suspects.into_iter().enumerate() {
        let (mut mark, y) = (cluster.mark(node), HEADER_HEIGHT + ROW * nth as f64);
        let mut x = 2.0 * MARGIN + mark.width(DISC);
        let width_per_node = (frame.width - x) / tally.0.iter().sum::<usize>().max(1) as f64;
        diagram.shapes.push(label("sec", at(x, y + 14.0), describe(tally)));
        for (class, count) in ["tint sh-none", "tag-warn dashed", "tag-fail"]
            .into_iter()
            .zip(tally.0)
            .filter(|it| 0 < it.1)
        {
            diagram.shapes.push(rounded(
                class,
                at(x, y + 20.0),
                (width_per_node * count as f64, 14.0),
                3.0,
            ));
            x += width_per_node * count as f64;
        }
        mark.note.clear();
        diagram.targets.push(mark.target(at(MARGIN + mark.width(DISC) / 2.0, y + ROW / 2.0), DISC));
    }
    diagram
}
