//! `Scene`: the inputs from which the stage and everything on it are drawn.

use super::layout::Layout;
use crate::controls::partition_draft::PartitionDraft;
use crate::controls::slot_selection::SlotSelection;
use crate::simulation::run::forecast::FutureRole;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::observers::Observers;
use crate::simulation::run::view::server_state::{FailureFlags, Members};
use crate::simulation::run::view::slot_owners::MigratingRange;
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::availability::SlotAvailability;
use slotlab_ui_protocol::view::client::ClientSign;
use slotlab_ui_protocol::view::point::Point;

/// The inputs for drawing the stage.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    /// The servers.
    pub members: &'a Members<'a>,
    /// The role of each server, by its index.
    pub roles: &'a [FutureRole],
    /// The positions of the ring and the servers.
    pub layout: &'a Layout,
    /// The shard number of each server, which determines its colour.
    pub shards: &'a [Option<usize>],
    /// The answers that clients get for each slot.
    pub service: &'a SlotAvailability,
    /// The links that network rules block.
    pub blocked_links: &'a BlockedLinks,
    /// The stage's width and height, in pixels.
    pub size: (f64, f64),
    /// The selected node.
    pub selected: Option<ContainerIx>,
    /// The names of keys pinned to the ring, and their slots.
    pub keys: &'a [(String, u16)],
    /// The sign from which commands are drawn.
    pub client: &'a ClientSign,
    /// The partition line that the user is drawing.
    pub partition_draft: Option<&'a PartitionDraft>,
    /// The slots that the user has picked up from the ring, to move them to another master.
    pub slot_selection: Option<&'a SlotSelection>,
    /// Slots on their way to another master.
    pub migrating: &'a [MigratingRange],
    /// Whether an application keeps writing.
    pub is_writing: bool,
    /// The language of the labels.
    pub lang: Lang,
}

impl Scene<'_> {
    /// Whether network rules block traffic between two servers in at least one direction.
    pub fn is_link_blocked(&self, one: usize, other: usize) -> bool {
        self.blocked_links.blocks(one, other) || self.blocked_links.blocks(other, one)
    }
    /// Whether network rules cut a server off from the majority of the masters.
    pub fn is_cut_off(&self, node: usize) -> bool {
        self.service.cut_off.contains(&self.members.0[node].ix)
    }
    /// The PFAIL and FAIL flags for a server. Observers that are cut off are ignored, and so are flags for a running
    /// server that is only cut off by a partition.
    pub(crate) fn failure_flags(&self, about: usize) -> FailureFlags {
        self.observers().failure_flags(about)
    }
    pub(crate) fn observers(&self) -> Observers<'_> {
        Observers { members: self.members, service: self.service }
    }
    /// The centre of a tooltip's top edge. The tooltip is below its subject, or above it if there is no room, and stays
    /// inside the stage.
    pub fn tooltip_at(&self, at: Point, radius: f64) -> (f64, f64) {
        /// Half of the widest tooltip, and its height, in pixels.
        const HALF: f64 = 140.0;
        const TALL: f64 = 64.0;
        let (width, height) = self.size;
        let below = at.y + radius + 12.0;
        let y = if below + TALL <= height { below } else { at.y - radius - 12.0 - TALL };
        (at.x.min(width - HALF).max(HALF.min(width / 2.0)), y.max(0.0))
    }
}
