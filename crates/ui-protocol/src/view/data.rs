//! The keys of the open run as the stage shows them: counts, states, and their drawing on the ring.

use crate::view::diagram::Shape;
use crate::view::labels::Area;
use crate::view::point::Point;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::token::{self, Token};

/// The key data of the stage. It is empty while nothing runs, and has no counts while a lesson hides the keys.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct DataView {
    /// The line above the ring, if there is one.
    pub headline: Option<Headline>,
    /// Such as "300 keys served"; empty without keys.
    pub status: String,
    /// Whether the drawn client gets other keys than one on the host with a current slot map.
    pub is_own_view: bool,
    /// The keys of the whole cluster, counted by state.
    pub totals: KeyTotals,
    /// The key count and the share of requests of each node.
    pub nodes: Vec<NodeData>,
    /// The drawing of the keys; `None` where they are not drawn on a ring.
    pub ring: Option<DataRing>,
}

/// The line above the ring.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Headline {
    /// A sentence that can stand alone.
    pub lead: String,
    /// The text that follows `lead`.
    pub rest: String,
}

/// Numbers of keys by state. Each key counts in one of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct KeyTotals {
    /// Keys that a client can read now.
    pub served: u64,
    /// Keys that still exist, but that a client cannot read now.
    pub unavailable: u64,
    /// Keys that were written, but of which no copy exists any more.
    pub lost: u64,
}

impl KeyTotals {
    /// The sum of the served, unavailable and lost keys.
    pub fn total(self) -> u64 {
        self.served + self.unavailable + self.lost
    }
}

/// The key count and the share of requests of one node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeData {
    /// The container in which the node runs.
    pub ix: ContainerIx,
    /// The node's name as the stage shows it.
    pub name: String,
    /// Its `DBSIZE`; None without a process.
    pub keys: Option<u64>,
    /// Its `DBSIZE` when its process exited.
    pub keys_at_exit: Option<u64>,
    /// Its percentage of the recent requests; None without traffic.
    pub share: Option<u8>,
}

/// How a key is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum KeyMark {
    /// A client can read it now.
    Served,
    /// Served, and moved by the latest migration.
    Moved,
    /// It still exists, but a client cannot read it now.
    Unavailable,
    /// It was written, but no copy of it exists any more.
    Lost,
    /// Typed, but not added yet.
    Preview,
}

impl KeyMark {
    /// From the ring inwards.
    pub const ALL: [KeyMark; 5] =
        [KeyMark::Served, KeyMark::Moved, KeyMark::Unavailable, KeyMark::Lost, KeyMark::Preview];

    /// The CSS class of keys that are drawn this way.
    pub const fn class(self) -> &'static str {
        match self {
            KeyMark::Served => "served",
            KeyMark::Moved => "moved",
            KeyMark::Unavailable => "unavailable",
            KeyMark::Lost => "lost",
            KeyMark::Preview => "preview",
        }
    }
}

/// How much detail the ring shows of its keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum KeyScale {
    /// A dot for each key, with its name.
    #[default]
    Named,
    /// A dot for each key.
    Stacks,
    /// Bars, where the full length stands for this many keys.
    Bars(u32),
}

/// The keys on the ring. Lengths are in pixels of the stage.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct DataRing {
    /// Whether keys are drawn as dots or as bars.
    pub scale: KeyScale,
    /// The centre of the ring.
    pub center: Point,
    /// The distances from the centre between which keys are drawn.
    pub radii: (f64, f64),
    /// The stacks or bars that are not empty, then the spikes. Each key counts in one of them.
    pub columns: Vec<Column>,
    /// The keys that are drawn one by one, with their positions.
    pub dots: Vec<Dot>,
    /// The SVG paths that draw the keys, one for each colour and state.
    pub paths: Vec<KeyPath>,
    /// Hollow arcs and the scale.
    pub background: Vec<Shape>,
    /// Timers, callout lines and the legend.
    pub foreground: Vec<Shape>,
    /// The paths along which keys migrate or replicate between nodes.
    pub transfers: Vec<Transfer>,
    /// The client in the centre, with its slot map and requests.
    pub client: ClientDrawing,
    /// The handles between the slot ranges of two masters.
    pub boundaries: Vec<Boundary>,
    /// The button that adds keys to an empty ring, if it is offered.
    pub add_button: Option<AddButton>,
    /// The pinned key's label, if it acts as a button.
    pub pin_button: Option<PinButton>,
    /// The summary for a screen reader.
    pub aria_label: String,
}

/// What the client in the centre knows and sends.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ClientDrawing {
    /// The small ring of its cached slot map.
    pub map: Vec<Shape>,
    /// The bands that show its traffic to each node.
    pub streams: Vec<StreamBand>,
    /// Whether the marks on the streams move.
    pub is_flowing: bool,
    /// The hops of the latest request, as far as they have been drawn.
    pub hops: Vec<DrawnHop>,
    /// The last hop, while it is on its way.
    pub hop_animation: Option<HopAnimation>,
    /// The hops as sentences, for a screen reader.
    pub aria_label: String,
}

/// The served or the failed attempts on one node. It runs from the client along the x axis.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StreamBand {
    /// The node to which the requests go.
    pub node: ContainerIx,
    /// True for the failed attempts, false for the served ones.
    pub is_failing: bool,
    /// The colour of the node's shard.
    #[serde(with = "token")]
    pub hue: Token,
    /// The SVG transform that moves the band to the client and turns it towards the node.
    pub transform: String,
    /// Its extent along the x axis, in pixels.
    pub length: f64,
    /// Its thickness, in pixels.
    pub width: f64,
    /// The path of its arrowheads or crosses, which repeat every [`StreamBand::PITCH`] pixels.
    pub marks: String,
}

impl StreamBand {
    /// The style sheet moves the marks by the same distance.
    pub const PITCH: f64 = 16.0;
}

/// A numbered hop.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DrawnHop {
    /// The nodes at which its arrows end, or from which a reply comes.
    pub nodes: Vec<ContainerIx>,
    /// Its text in full, such as `MOVED → 7002`. The label may have less.
    pub text: String,
    /// The shapes that draw its lines and arrowheads.
    pub arrows: Vec<Shape>,
    /// The shapes that draw its label.
    pub label: Vec<Shape>,
    /// The rectangle that the label covers; `None` if no label was placed.
    pub label_area: Option<Area>,
}

/// A label or a dot that moves along a hop.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HopAnimation {
    /// The numbers of the request and of the hop. Other numbers restart the animation.
    pub id: (u64, usize),
    /// The start and the end of each line along which it moves.
    pub paths: Vec<(Point, Point)>,
    /// The label or the dot, around the origin.
    pub shapes: Vec<Shape>,
    /// Whether the hop's label moves. Otherwise it is in its place from the start.
    pub moves_label: bool,
    /// Whether the hop also goes to replicas, so that its animation takes longer.
    pub is_slow: bool,
    /// Whether requests are played at the fast pace, which shortens the animation.
    pub is_fast: bool,
}

/// The label of the pinned key, where it opens and closes the key's row.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinButton {
    /// The button's accessible name.
    pub label: String,
    /// The rectangle that can be pressed, in pixels of the stage.
    pub area: Area,
    /// Whether the key's row is shown.
    pub is_open: bool,
}

/// A boundary between the slots of two masters, which can be moved.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Boundary {
    /// The first slot after it.
    pub slot: u16,
    /// The least and the greatest number of slots by which it can move clockwise.
    pub limits: (i16, i16),
    /// The SVG path of its line across the ring.
    pub path: String,
    /// The accessible name of its handle.
    pub label: String,
}

/// A stack, a bar, or the spike of a crowded slot.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Column {
    /// The first slot that it covers.
    pub first: u16,
    /// The last slot that it covers, inclusive.
    pub last: u16,
    /// The keys in those slots, counted by state.
    pub keys: KeyTotals,
    /// How many of the served keys have moved.
    pub moved: u64,
    /// Whether it stands for one crowded slot.
    pub is_spike: bool,
    /// The colour of the shard that its slots belong to.
    #[serde(with = "token")]
    pub hue: Token,
    /// Its inner end.
    pub tip: Point,
}

/// One key that is drawn on its own.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Dot {
    /// The key's name, as raw bytes.
    pub key: Vec<u8>,
    /// Whether it is drawn as served, moved, unavailable, lost or a preview.
    pub state: KeyMark,
    /// Its centre, in pixels of the stage.
    pub at: Point,
}

/// All keys of one colour and state.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyPath {
    /// The colour of the keys' shard.
    #[serde(with = "token")]
    pub hue: Token,
    /// The state that all these keys are in.
    pub mark: KeyMark,
    /// How many keys the path stands for.
    pub count: u64,
    /// The SVG path data that draws them.
    pub path: String,
}

/// A path by which a node gets keys from another. It is animated when `count` rises.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Transfer {
    /// The node that sends the keys.
    pub from: ContainerIx,
    /// The node that receives the keys.
    pub to: ContainerIx,
    /// True for a slot migration, false for replication.
    pub is_migration: bool,
    /// A running total of what was sent along it.
    pub count: u64,
    /// The colour of the receiving node's shard.
    #[serde(with = "token")]
    pub hue: Token,
    /// The SVG path data: a curve for a migration, a straight line for replication.
    pub path: String,
}

/// The button inside an empty ring.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AddButton {
    /// The text on the button.
    pub label: String,
    /// The pattern of the keys that a press adds.
    pub pattern: String,
    /// The button's rectangle, in pixels of the stage.
    pub area: Area,
}

/// What a press among the keys selects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyTarget<'a> {
    /// The single key with this name.
    Key(&'a [u8]),
    /// The first and the last slot.
    Sector(u16, u16),
}

impl DataRing {
    /// The key at a point, or the stacks there if the press is not exact enough for one key.
    pub fn target(&self, at: Point, is_touch: bool) -> Option<KeyTarget<'_>> {
        let reach = if is_touch || self.scale == KeyScale::Named { 22.0 } else { 7.0 };
        let near = || self.dots.iter().filter(|dot| dot.at.distance(at) <= reach);
        let nearest = near().min_by(|a, b| a.at.distance(at).total_cmp(&b.at.distance(at)));
        if let Some(dot) = nearest.filter(|_| !is_touch || near().count() == 1) {
            return Some(KeyTarget::Key(&dot.key));
        }
        let radius = self.center.distance(at);
        let distance = |column: &Column| self.center.step_to(column.tip, radius).distance(at);
        let near = || self.columns.iter().filter(|it| 0 < it.keys.total() && distance(it) <= reach);
        if let Some(spike) = near().find(|it| it.is_spike) {
            return Some(KeyTarget::Sector(spike.first, spike.last));
        }
        let nearest = near().min_by(|a, b| distance(a).total_cmp(&distance(b)))?;
        // A range cannot wrap around slot 0.
        let is_beside = |it: &&Column| is_touch && it.first.abs_diff(nearest.first) < 8192;
        let (first, last) =
            near().filter(is_beside).fold((nearest.first, nearest.last), |(first, last), it| {
                (first.min(it.first), last.max(it.last))
            });
        Some(KeyTarget::Sector(first, last))
    }

    /// The columns that have received new keys since `before`.
    pub fn grown_columns(&self, before: &DataRing) -> Vec<&Column> {
        let key_count = |column: &Column| column.keys.served + column.keys.unavailable;
        let sum = |ring: &DataRing| ring.columns.iter().map(key_count).sum::<u64>();
        if sum(self) <= sum(before) {
            return Vec::new();
        }
        let has_grown = |current: &&Column| {
            let old_column = before
                .columns
                .iter()
                .find(|it| (it.first, it.last) == (current.first, current.last));
            old_column.map_or(0, key_count) < key_count(current)
        };
        self.columns.iter().filter(has_grown).collect()
    }

    /// The transfers that have carried keys since `before`.
    pub fn used_transfers(&self, before: &DataRing) -> Vec<&Transfer> {
        let is_used = |current: &&Transfer| match before
            .transfers
            .iter()
            .find(|it| (it.from, it.to) == (current.from, current.to))
        {
            Some(previous) => previous.count < current.count,
            None => current.is_migration,
        };
        self.transfers.iter().filter(is_used).collect()
    }
}
