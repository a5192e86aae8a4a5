//! The view data of the stage, except for what changes with every frame, and hit testing on it.

use crate::view::client::ClientSign;
use crate::view::connectors::{ReplicationLine, SlotConnector};
use crate::view::disc::Disc;
use crate::view::labels::Label;
use crate::view::partition_line::PartitionLine;
use crate::view::point::Point;
use crate::view::point::angle_of;
use crate::view::ring::{Arc, CurvedText, KeyTick, MigrationArc};
use crate::view::slot_selection::{SlotHandle, SlotSelectionView};
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The drawing of the ring with its nodes, links and labels.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Stage {
    /// The width, in pixels.
    pub width: f64,
    /// The height, in pixels.
    pub height: f64,
    /// The ring's dimensions.
    pub ring: Ring,
    /// The SVG path of the full circle under the arcs.
    pub band: String,
    /// The arcs.
    pub arcs: Vec<Arc>,
    /// SVG paths for the boundaries between arcs. The engine leaves this empty.
    pub boundaries: Vec<String>,
    /// Curved labels for slot ranges along the ring.
    pub ranges: Vec<CurvedText>,
    /// Slots on their way to another master.
    pub migrations: Vec<MigrationArc>,
    /// The slots that the user has selected to move.
    pub slot_selection: Option<SlotSelectionView>,
    /// The marks for named keys.
    pub keys: Vec<KeyTick>,
    /// Replication links.
    pub replication_lines: Vec<ReplicationLine>,
    /// From masters outside the ring to their slots.
    pub slot_connectors: Vec<SlotConnector>,
    /// The lines for partitions and other network rules.
    pub partition_lines: Vec<PartitionLine>,
    /// The nodes, along the ring.
    pub discs: Vec<Disc>,
    /// The text labels.
    pub labels: Vec<Label>,
    /// Where commands come from.
    pub client: ClientSign,
    /// Where each server stands, and its disc's radius.
    pub positions: Vec<NodePlacement>,
    /// Whether a partition line is being drawn.
    pub drawing: bool,
    /// A one-sentence summary of the ring, for a screen reader.
    pub aria_label: String,
}

impl Stage {
    /// The node that a click at this point hits.
    pub fn disc_at(&self, at: Point) -> Option<&Disc> {
        let near = self.discs.iter().filter(|disc| disc.at.distance(at) < disc.radius + 10.0);
        near.min_by(|a, b| a.at.distance(at).total_cmp(&b.at.distance(at)))
    }
}

/// The ring's dimensions.
#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Ring {
    /// Its middle.
    pub center: Point,
    /// The radius to the middle of the band, in pixels.
    pub radius: f64,
    /// The band's width, in pixels.
    pub band_width: f64,
    /// The radius of a master's disc, in pixels.
    pub master_radius: f64,
    /// The radius of a replica's disc, in pixels.
    pub replica_radius: f64,
    /// How far outside the ring replicas stand, in pixels.
    pub replica_offset: f64,
}

/// A server, where it stands, and its disc's radius in pixels.
pub type NodePlacement = (ContainerIx, Point, f64);

impl Stage {
    /// The slot or key that can be picked up at a point of the ring; `None` if a node covers the point.
    pub fn slot_handle_at(&self, at: Point) -> Option<SlotHandle> {
        /// The touch tolerance around a key and the band's edge, in pixels.
        const NEAR: f64 = 10.0;
        let ring = &self.ring;
        let radial_offset = at.distance(ring.center) - ring.radius;
        let is_covered = self.discs.iter().any(|disc| disc.at.distance(at) < disc.radius + 2.0);
        if ring.band_width / 2.0 + NEAR < radial_offset.abs() || is_covered {
            return None;
        }
        let degrees = (at.x - ring.center.x).atan2(ring.center.y - at.y).to_degrees();
        let distance_to = |slot: u16| {
            let point = ring.center.polar(angle_of(slot), ring.radius + radial_offset);
            point.distance(at)
        };
        let keys = self.keys.iter().filter(|key| distance_to(key.slot) < NEAR);
        let key = keys.min_by(|a, b| distance_to(a.slot).total_cmp(&distance_to(b.slot)));
        let slot = (degrees.rem_euclid(360.0) / angle_of(1)) as u16;
        Some(match key {
            Some(key) => SlotHandle { slot: key.slot, key: Some(key.name.clone()) },
            None => SlotHandle { slot, key: None },
        })
    }
    /// The server that would receive slots dropped at this point: the node there, or the owner of the arc.
    pub fn drop_target_at(&self, at: Point) -> Option<ContainerIx> {
        self.disc_at(at).map(|disc| disc.ix).or_else(|| {
            let slot = self.slot_handle_at(at)?.slot;
            self.arcs.iter().find(|arc| (arc.first..=arc.last).contains(&slot))?.owner
        })
    }
}
