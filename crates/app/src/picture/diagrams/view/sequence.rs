//! Draws the Sequence view: a sequence diagram with one vertical lane per node and arrows for the messages between
//! them. Routine pings are collapsed, and the causes of the selected event are highlighted.

use super::canvas::{
    MARGIN, MAX_DETAILED_NODES, NodeMark, arrow, at, button, label, line, pill, rounded,
};
use super::events::{self, Row, message, node_of};
use super::live::LiveCluster;
use super::migration_rows::{self, MigrationRow};
use crate::simulation::narration::view::log_sentence;
use crate::text_width::fit;
use slotlab_common::i18n::{seconds, text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::MessageKind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::{EntryId, PacketKind, Place};
use slotlab_ui_protocol::messages::{Message, Navigation, PlaybackMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::diagram::{Diagram, Shape, Target};
use slotlab_ui_protocol::view::width::Typeface;

const HEADER: f64 = 40.0;
const DISC: f64 = 26.0;
/// The width of the time column at the left edge.
const TIME_COLUMN_WIDTH: f64 = 60.0;
const FOLD: f64 = 26.0;
/// A pause between two rows of at least this many microseconds is drawn as a collapsed section.
const MIN_FOLD_US: u64 = 300_000;
/// In a large cluster, this many nodes get their own lane, and all others share one.
const MAX_NAMED_LANES: usize = 5;
/// The minimum width for an event's description beside the lanes. With less room it goes below its arrow.
const MIN_SENTENCE_WIDTH: f64 = 380.0;

/// A row of the picture.
enum Item<'a> {
    Events(&'a Row<'a>),
    Migration(&'a MigrationRow),
}

impl Item<'_> {
    fn at(&self) -> Time {
        match self {
            Item::Events(row) => row[0].at,
            Item::Migration(row) => row.at,
        }
    }

    /// The sort order among rows with the same time: a message, the events it caused, then the end of a migration.
    fn order(&self) -> u8 {
        match self {
            Item::Events(_) => 1,
            Item::Migration(row) => {
                if row.message.is_some() {
                    0
                } else {
                    2
                }
            }
        }
    }
}

/// The horizontal layout of the nodes' lanes, with the methods that draw on them.
struct Lanes<'a> {
    cluster: &'a LiveCluster<'a>,
    /// The node of each lane. In a large cluster, one more lane stands for the others.
    nodes: Vec<usize>,
    step: f64,
    /// The right edge of the lanes, and of the picture.
    right: f64,
    width: f64,
}

pub(super) fn draw(cluster: &LiveCluster<'_>, selected: Option<EntryId>) -> Diagram {
    let (frame, run) = (cluster.frame, cluster.run);
    let (rows, is_truncated) = events::rows(run, MAX_DETAILED_NODES < cluster.len());
    let selected_row = rows.iter().find(|row| Some(row[0].id) == selected);
    let mut migrations = migration_rows::rows(frame.lang, run, events::MAX_ROWS);
    migrations
        .retain(|row| !is_truncated || rows.first().is_none_or(|first| first[0].at <= row.at));
    let mut items: Vec<Item<'_>> =
        rows.iter().map(Item::Events).chain(migrations.iter().map(Item::Migration)).collect();
    items.arrange_by(|item| (item.at(), item.order()));
    let diagram = if frame.is_text {
        let cells = |item: &Item<'_>| match item {
            Item::Events(row) => {
                vec![seconds(run.zero(), row[0].at), route(cluster, row), sentence(cluster, row)]
            }
            Item::Migration(row) => vec![
                seconds(run.zero(), row.at),
                migration_route(cluster, row),
                row.sentence.clone(),
            ],
        };
        let columns = ["table-time", "table-message", "table-event"];
        Diagram {
            tables: vec![frame.table(
                "sequence-title",
                &columns,
                items.iter().map(cells).collect(),
            )],
            ..Diagram::default()
        }
    } else {
        Lanes::new(cluster, &rows, &migrations).picture(&items, &rows, selected_row)
    };
    let status = match selected_row {
        Some(row) => {
            text(frame.lang, "sequence-selected", &[("event", sentence(cluster, row).into())])
        }
        None if items.is_empty() => word(frame.lang, "sequence-empty"),
        None if is_truncated => {
            text(frame.lang, "sequence-hint-cut", &[("count", rows.len().into())])
        }
        None => word(frame.lang, "sequence-hint"),
    };
    let seek = |row: &Row<'_>| {
        Button::new(
            word(frame.lang, "sequence-seek"),
            Message::Playback(PlaybackMessage::Seek(row[0].at)),
        )
    };
    Diagram {
        title: word(frame.lang, "sequence-title"),
        status,
        buttons: selected_row.map(seek).into_iter().collect(),
        ..diagram
    }
}

fn name(kind: MessageKind) -> &'static str {
    match kind {
        MessageKind::Ping => "PING",
        MessageKind::Pong => "PONG",
        MessageKind::Meet => "MEET",
        MessageKind::Fail => "FAIL",
        MessageKind::AuthRequest => "AUTH_REQUEST",
        MessageKind::AuthAck => "AUTH_ACK",
        MessageKind::Update => "UPDATE",
        MessageKind::MfStart => "MFSTART",
        MessageKind::Publish => "PUBLISH",
        MessageKind::PublishShard => "PUBLISHSHARD",
    }
}

/// Formats the message that caused a row, such as `FAIL 7002 → 7003`. Empty if no message did.
fn route(cluster: &LiveCluster<'_>, row: &Row<'_>) -> String {
    let Some(((kind, from), to)) = message(row[0]).zip(node_of(row[0])) else {
        return String::new();
    };
    format!("{} {} → {}", name(kind), cluster.run.name_of(from), cluster.run.name_of(to))
}

fn migration_route(cluster: &LiveCluster<'_>, row: &MigrationRow) -> String {
    let name = |ix| cluster.run.name_of(ix);
    row.message
        .iter()
        .map(|(message, from)| format!("{message} {} → {}", name(*from), name(row.to)))
        .collect()
}

fn sentence(cluster: &LiveCluster<'_>, row: &Row<'_>) -> String {
    let lang = cluster.frame.lang;
    let mut description = log_sentence::of(lang, cluster.run, row[0]).unwrap_or_default();
    // The arrow shows the request. The vote that the event reports travels the other way, in a later row.
    if let Some(((MessageKind::AuthRequest, from), to)) = message(row[0]).zip(node_of(row[0])) {
        let [from, to] = [from, to].map(|ix| cluster.run.name_of(ix).into());
        let id = match row[0].server_event() {
            Some(ServerEvent::Voted { .. }) => "sequence-request-granted",
            _ => "sequence-request",
        };
        description = text(lang, id, &[("from", from), ("to", to), ("event", description.into())]);
    }
    match row.len() - 1 {
        0 => description,
        more => {
            text(lang, "sequence-more", &[("event", description.into()), ("count", more.into())])
        }
    }
}

/// Chooses the nodes that get a lane in a large cluster: the selected one, then those involved in the latest events.
fn key_nodes(
    cluster: &LiveCluster<'_>,
    rows: &[Row<'_>],
    migrations: &[MigrationRow],
) -> Vec<usize> {
    let subject_of = |row: &Row<'_>| match row[0].server_event().and_then(events::subject) {
        Some(id) => cluster.members.index_of(id),
        None => cluster.index(node_of(row[0])?),
    };
    let mut nodes = Vec::new();
    let migrating = migrations.iter().rev().take(3).filter_map(|row| cluster.index(row.to));
    for node in cluster
        .selected
        .into_iter()
        .chain(migrating)
        .chain(rows.iter().rev().filter_map(subject_of))
        .chain([0])
    {
        if nodes.len() < MAX_NAMED_LANES && !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    nodes.arrange(Ord::cmp);
    nodes
}

impl<'a> Lanes<'a> {
    fn new(
        cluster: &'a LiveCluster<'a>,
        rows: &[Row<'_>],
        migrations: &[MigrationRow],
    ) -> Lanes<'a> {
        let is_large = MAX_DETAILED_NODES < cluster.len();
        let nodes = if is_large {
            key_nodes(cluster, rows, migrations)
        } else {
            (0..cluster.len()).collect()
        };
        let count = (nodes.len() + usize::from(is_large)) as f64;
        let min_step =
            nodes.iter().map(|node| cluster.mark(*node).width(DISC) + 6.0).fold(0.0, f64::max);
        let free_width = cluster.frame.width - TIME_COLUMN_WIDTH;
        let step_beside_text = (free_width - MIN_SENTENCE_WIDTH) / count;
        let step = if min_step + 16.0 <= step_beside_text {
            step_beside_text.min(88.0)
        } else {
            (free_width / count).max(min_step)
        };
        let right = TIME_COLUMN_WIDTH + step * count;
        Lanes { cluster, nodes, step, right, width: right.max(cluster.frame.width) }
    }

    fn has_sentence_beside(&self) -> bool {
        MIN_SENTENCE_WIDTH - 1.0 <= self.width - self.right
    }

    /// The x coordinate of the centre of the lane with this index.
    fn lane_x(&self, nth: usize) -> f64 {
        TIME_COLUMN_WIDTH + self.step * (nth as f64 + 0.5)
    }

    fn x(&self, ix: ContainerIx) -> f64 {
        let is_this_node = |node: &usize| self.cluster.members.0[*node].ix == ix;
        self.lane_x(self.nodes.iter().position(is_this_node).unwrap_or(self.nodes.len()))
    }

    fn picture(
        &self,
        items: &[Item<'_>],
        rows: &[Row<'_>],
        selected_row: Option<&Row<'_>>,
    ) -> Diagram {
        let lang = self.cluster.frame.lang;
        let causes = selected_row.map(|row| events::causes(self.cluster.run, row[0], rows));
        let height = if self.has_sentence_beside() { 32.0 } else { 46.0 };
        let (mut y, mut shapes, mut targets) = (HEADER, Vec::new(), Vec::new());
        let mut before = None;
        for (nth, item) in items.iter().enumerate() {
            let pause =
                nth.checked_sub(1).map_or(0, |before| item.at().micros_since(items[before].at()));
            if MIN_FOLD_US <= pause {
                let span = format!("{:.1}", pause as f64 / 1e6);
                shapes
                    .extend(self.fold(y, text(lang, "sequence-fold", &[("seconds", span.into())])));
                y += FOLD;
            }
            targets.push(match *item {
                Item::Events(row) => {
                    let is_cause =
                        causes.as_ref().map(|ids| row.iter().any(|entry| ids.contains(&entry.id)));
                    let is_pressed =
                        selected_row.is_some_and(|selected_row| selected_row[0].id == row[0].id);
                    self.row((row, before.replace(row)), (y, height), is_cause, is_pressed)
                }
                Item::Migration(row) => self.migration_row(row, y, height),
            });
            y += height;
        }
        shapes.extend(self.fold(y + 2.0, word(lang, "sequence-routine")));
        y += FOLD + 6.0;
        shapes.extend([
            line("now", at(MARGIN, y), at(self.right, y)),
            label("b halo", at(MARGIN, y + 14.0), word(lang, "sequence-now")),
        ]);
        shapes.extend(self.in_flight(y));
        let size = (self.width, y + 56.0);
        let marks: Vec<NodeMark> = self
            .nodes
            .iter()
            .map(|node| NodeMark { note: String::new(), ..self.cluster.mark(*node) })
            .collect();
        let (lanes, header) = self.lane_shapes(&marks, size.1);
        let center = |nth: usize| at(self.lane_x(nth), HEADER / 2.0);
        targets.extend(marks.iter().enumerate().map(|(nth, mark)| mark.target(center(nth), DISC)));
        // An exported picture has no separate header.
        let discs = marks.iter().enumerate().flat_map(|(nth, mark)| mark.disc(center(nth), DISC));
        let shapes = [lanes, shapes, header.clone(), discs.collect()].concat();
        Diagram { size, shapes, targets, header: Some((HEADER, header)), ..Diagram::default() }
    }

    /// Returns the lanes' vertical lines, and the heading of the shared lane for the other nodes if there is one.
    fn lane_shapes(&self, marks: &[NodeMark], bottom: f64) -> (Vec<Shape>, Vec<Shape>) {
        let lane = |nth: usize, class: &str| {
            line(
                &format!("lifeline {class}"),
                at(self.lane_x(nth), HEADER),
                at(self.lane_x(nth), bottom),
            )
        };
        let mut lines: Vec<Shape> =
            marks.iter().enumerate().map(|(nth, mark)| lane(nth, mark.hue)).collect();
        let others = self.cluster.len() - marks.len();
        if others == 0 {
            return (lines, Vec::new());
        }
        lines.push(lane(marks.len(), "sh-none"));
        let description =
            text(self.cluster.frame.lang, "sequence-others", &[("count", others.into())]);
        (lines, vec![label("mid b", at(self.lane_x(marks.len()), HEADER / 2.0 + 4.0), description)])
    }

    fn fold(&self, top: f64, caption: String) -> [Shape; 2] {
        let frame = rounded(
            "fold",
            at(TIME_COLUMN_WIDTH, top + 3.0),
            (self.right - TIME_COLUMN_WIDTH, FOLD - 6.0),
            6.0,
        );
        [frame, label("sec", at(TIME_COLUMN_WIDTH + 8.0, top + 17.0), caption)]
    }

    /// Draws one row of events. `is_cause` is `None` while no event is selected. A packet already shown in the previous
    /// row gets no second arrow.
    fn row(
        &self,
        (row, before): (&Row<'_>, Option<&Row<'_>>),
        (top, height): (f64, f64),
        is_cause: Option<bool>,
        is_pressed: bool,
    ) -> Target {
        let (cluster, y) = (self.cluster, top + 20.0);
        let is_failure = matches!(
            row[0].server_event(),
            Some(
                ServerEvent::Fail { .. }
                    | ServerEvent::FailReceived { .. }
                    | ServerEvent::WriteLost { .. }
            )
        );
        let class = if is_failure { "message failure" } else { "message" };
        let (time, description) = (seconds(cluster.run.zero(), row[0].at), sentence(cluster, row));
        let mut shapes = vec![
            rounded("hit", at(4.0, top), (self.width - 6.0, height), 4.0),
            label("mono mut end", at(TIME_COLUMN_WIDTH - 2.0, y + 4.0), &time),
        ];
        let mut drawn_arrows = Vec::new();
        for entry in row {
            let Some(to) =
                node_of(entry).filter(|ix| cluster.index(*ix).is_some()).map(|ix| self.x(ix))
            else {
                continue;
            };
            let is_new =
                before.is_none_or(|before| before.iter().all(|it| it.cause != entry.cause));
            let from =
                message(entry).map(|(_, from)| self.x(from)).filter(|from| is_new && *from != to);
            if !drawn_arrows.contains(&(from, to)) {
                drawn_arrows.push((from, to));
                shapes.extend(
                    from.map(|from| arrow(class, at(from, y), at(to, y).step_to(at(from, y), 5.0))),
                );
                shapes.push(pill("event", at(to, y), 9.0, 9.0));
            }
        }
        match (message(row[0]), drawn_arrows.first()) {
            (Some((kind, _)), Some(&(Some(from), to))) => {
                shapes.push(label("mono mid halo", at((from + to) / 2.0, y - 6.0), name(kind)))
            }
            (_, None) => shapes.push(line(
                "message dashed",
                at(TIME_COLUMN_WIDTH + 4.0, y),
                at(self.right, y),
            )),
            _ => {}
        }
        shapes.push(self.sentence(y, &description));
        let mut aria_label = format!("{time} {} {description}", route(cluster, row));
        if is_cause == Some(true) && !is_pressed {
            aria_label += &format!(" ({})", word(cluster.frame.lang, "sequence-cause"));
        }
        let msg = Message::Navigate(Navigation::Event((!is_pressed).then_some(row[0].id.0)));
        let class = is_cause
            .map_or("event-row", |it| if it { "event-row cause" } else { "event-row unrelated" });
        Target { is_pressed, ..button(class, aria_label, shapes, msg) }
    }

    /// A row's text, beside or below its arrow.
    fn sentence(&self, y: f64, description: &str) -> Shape {
        let start = if self.has_sentence_beside() {
            at(self.right + 8.0, y + 4.0)
        } else {
            at(MARGIN, y + 20.0)
        };
        // The text width is overestimated, so allow slightly more than the available room.
        label("halo", start, fit(description, Typeface::Small, (self.width - start.x) * 1.1))
    }

    /// Draws one row of a migration. Clicking it seeks to its time, since a migration lasts only milliseconds.
    fn migration_row(&self, row: &MigrationRow, top: f64, height: f64) -> Target {
        let (y, time) = (top + 20.0, seconds(self.cluster.run.zero(), row.at));
        let to = at(self.x(row.to), y);
        let mut shapes = vec![
            rounded("hit", at(4.0, top), (self.width - 6.0, height), 4.0),
            label("mono mut end", at(TIME_COLUMN_WIDTH - 2.0, y + 4.0), &time),
        ];
        if let Some((name, from)) = &row.message {
            let (from, class) =
                (at(self.x(*from), y), if row.is_failure { "message failure" } else { "message" });
            shapes.extend((from.x != to.x).then(|| arrow(class, from, to.step_to(from, 5.0))));
            shapes.push(label("mono mid halo", at((from.x + to.x) / 2.0, y - 6.0), name));
        }
        shapes.extend([pill("event", to, 9.0, 9.0), self.sentence(y, &row.sentence)]);
        let aria_label = format!("{time} {} {}", migration_route(self.cluster, row), row.sentence);
        button("event-row", aria_label, shapes, Message::Playback(PlaybackMessage::Seek(row.at)))
    }

    /// Draws the messages, other than pings and pongs, that have been sent but have not arrived.
    fn in_flight(&self, now: f64) -> Vec<Shape> {
        let mut flights = Vec::new();
        for (note, _) in self.cluster.run.world().packets() {
            let (PacketKind::Bus(kind), Place::Container(from), Place::Container(to)) =
                (note.kind, note.from, note.to)
            else {
                continue;
            };
            let flight = (kind, self.x(from), self.x(to));
            if !matches!(kind, MessageKind::Ping | MessageKind::Pong)
                && flight.1 != flight.2
                && !flights.contains(&flight)
            {
                flights.push(flight);
            }
        }
        let mut names: Vec<&str> = flights.iter().map(|(kind, ..)| name(*kind)).collect();
        names.arrange(Ord::cmp);
        names.dedup();
        let description = text(
            self.cluster.frame.lang,
            "sequence-in-flight",
            &[("messages", names.join(", ").into())],
        );
        let arrows = flights
            .iter()
            .map(|&(_, from, to)| arrow("message dashed", at(from, now), at(to, now + 30.0)));
        arrows
            .chain(
                (!names.is_empty())
                    .then(|| label("sec halo", at(TIME_COLUMN_WIDTH, now + 48.0), description)),
            )
            .collect()
    }
}
