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
    pub headline: Option<Headline>,
    /// Such as "300 keys served"; empty without keys.
    pub status: String,
    /// Whether the drawn client gets other keys than one on the host with a current slot map.
    pub is_own_view: bool,
    pub totals: KeyTotals,
    pub nodes: Vec<NodeData>,
    pub ring: Option<DataRing>,
}

/// The line above the ring.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Headline {
    /// A sentence that can stand alone.
    pub lead: String,
    pub rest: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct KeyTotals {
    pub served: u64,
    pub unavailable: u64,
    pub lost: u64,
}

impl KeyTotals {
    pub fn total(self) -> u64 {
        self.served + self.unavailable + self.lost
    }
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct NodeData {
    pub ix: ContainerIx,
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
    Served,
    /// Served, and moved by the latest migration.
    Moved,
    Unavailable,
    Lost,
    /// Typed, but not added yet.
    Preview,
}

impl KeyMark {
    /// From the ring inwards.
    pub const ALL: [KeyMark; 5] =
        [KeyMark::Served, KeyMark::Moved, KeyMark::Unavailable, KeyMark::Lost, KeyMark::Preview];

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
    pub scale: KeyScale,
    pub center: Point,
    /// The distances from the centre between which keys are drawn.
    pub radii: (f64, f64),
    /// The stacks or bars that are not empty, then the spikes. Each key counts in one of them.
    pub columns: Vec<Column>,
    pub dots: Vec<Dot>,
    pub paths: Vec<KeyPath>,
    /// Hollow arcs and the scale.
    pub background: Vec<Shape>,
    /// Timers, callout lines and the legend.
    pub foreground: Vec<Shape>,
    pub transfers: Vec<Transfer>,
    pub client: ClientDrawing,
    pub boundaries: Vec<Boundary>,
    pub add_button: Option<AddButton>,
    pub pin_button: Option<PinButton>,
    /// The summary for a screen reader.
    pub aria_label: String,
}

/// What the client in the centre knows and sends.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ClientDrawing {
    /// The small ring of its cached slot map.
    pub map: Vec<Shape>,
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
    pub node: ContainerIx,
    pub is_failing: bool,
    #[serde(with = "token")]
    pub hue: Token,
    pub transform: String,
    pub length: f64,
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
    pub arrows: Vec<Shape>,
    pub label: Vec<Shape>,
    pub label_area: Option<Area>,
}

/// A label that moves along a hop.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HopAnimation {
    /// The numbers of the request and of the hop. Other numbers restart the animation.
    pub id: (u64, usize),
    pub paths: Vec<(Point, Point)>,
    /// The label, around the origin.
    pub shapes: Vec<Shape>,
    pub is_slow: bool,
    pub is_fast: bool,
}

/// The label of the pinned key, where it opens and closes the key's row.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PinButton {
    pub label: String,
    pub area: Area,
    pub is_open: bool,
}

/// A boundary between the slots of two masters, which can be moved.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Boundary {
    /// The first slot after it.
    pub slot: u16,
    /// The least and the greatest number of slots by which it can move clockwise.
    pub limits: (i16, i16),
    pub path: String,
    pub label: String,
}

/// A stack, a bar, or the spike of a crowded slot.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Column {
    pub first: u16,
    pub last: u16,
    pub keys: KeyTotals,
    /// How many of the served keys have moved.
    pub moved: u64,
    pub is_spike: bool,
    #[serde(with = "token")]
    pub hue: Token,
    /// Its inner end.
    pub tip: Point,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Dot {
    pub key: Vec<u8>,
    pub state: KeyMark,
    pub at: Point,
}

/// All keys of one colour and state.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyPath {
    #[serde(with = "token")]
    pub hue: Token,
    pub mark: KeyMark,
    pub count: u64,
    pub path: String,
}

/// A path by which a node gets keys from another. It is animated when `count` rises.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Transfer {
    pub from: ContainerIx,
    pub to: ContainerIx,
    /// True for a slot migration, false for replication.
    pub is_migration: bool,
    pub count: u64,
    #[serde(with = "token")]
    pub hue: Token,
    pub path: String,
}

/// The button inside an empty ring.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AddButton {
    pub label: String,
    pub pattern: String,
    pub area: Area,
}

/// What a press among the keys selects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyTarget<'a> {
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
        let existing = |column: &Column| column.keys.served + column.keys.unavailable;
        let sum = |ring: &DataRing| ring.columns.iter().map(existing).sum::<u64>();
        if sum(self) <= sum(before) {
            return Vec::new();
        }
        let has_grown = |now: &&Column| {
            let same =
                before.columns.iter().find(|it| (it.first, it.last) == (now.first, now.last));
            same.map_or(0, existing) < existing(now)
        };
        self.columns.iter().filter(has_grown).collect()
    }

    /// The transfers that have carried keys since `before`.
    pub fn used_transfers(&self, before: &DataRing) -> Vec<&Transfer> {
        let is_used = |now: &&Transfer| match before
            .transfers
            .iter()
            .find(|it| (it.from, it.to) == (now.from, now.to))
        {
            Some(then) => then.count < now.count,
            None => now.is_migration,
        };
        self.transfers.iter().filter(is_used).collect()
    }
}
