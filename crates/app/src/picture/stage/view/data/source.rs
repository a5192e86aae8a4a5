//! Gathers the data for drawing keys on the ring: key counts, slot owners, moved keys, pins and the selection.

use crate::Session;
use crate::controls::pins::view::{RingLabel, ring_labels};
use crate::picture::stage::view::scene::Scene;
use crate::picture::stage::view::slot_labels::NamedSlot;
use crate::simulation::current_client::CurrentClient;
use crate::simulation::current_client::streams::Shares;
use crate::simulation::run::Run;
use crate::simulation::run::keys::MovedKeys;
use crate::simulation::run::view::server_state::Member;
use crate::simulation::run::view::slot_owners::{self, OwnedSlots};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::client::application::traffic;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::key_census::status::KeyCounts;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::data::{KeyTotals, NodeData};
use slotlab_ui_protocol::view::key_layout::KeyArea;
use std::sync::Arc;

/// The inputs for drawing keys on the ring. A node is identified by its index in the scene's members.
pub(super) struct Source<'a> {
    pub(super) lang: Lang,
    pub(super) run: &'a Run,
    pub(super) scene: &'a Scene<'a>,
    pub(super) client: &'a CurrentClient,
    named: &'a [NamedSlot],
    pub(super) shares: Option<Shares>,
    pub(super) slot_ranges: Vec<OwnedSlots>,
    pub(super) census: Arc<KeyCensus>,
    pub(super) has_unknown_keys: bool,
    pub(super) moved: MovedKeys,
    pub(super) nodes: Vec<NodeData>,
    /// The number of typed keys in each slot, sorted by slot.
    pub(super) preview: &'a [(Slot, u32)],
    pub(super) pins: Vec<RingLabel>,
    pub(super) selected: Option<&'a [u8]>,
    pub(super) hot_key: Option<&'a [u8]>,
}

impl<'a> Source<'a> {
    pub(super) fn new(
        session: &'a Session,
        run: &'a Run,
        scene: &'a Scene<'a>,
        client: &'a CurrentClient,
        named: &'a [NamedSlot],
    ) -> Source<'a> {
        let (census, shares) = (run.key_census_from(client.viewpoint()), Shares::of(run.world()));
        let node = |member: &Member| {
            let keys = census.node(member.ix);
            NodeData {
                ix: member.ix,
                name: member.name.clone(),
                keys: keys.dbsize.map(u64::from),
                keys_at_exit: keys.dbsize_at_exit.map(u64::from),
                share: shares.as_ref().and_then(|it| it.of_nodes(&[member.ix])),
            }
        };
        let begin = session.lessons.active.as_ref().and_then(|at| at.part_start());
        let is_setup = begin.is_some_and(|begin| census.moves().all(|(_, it)| it.at <= begin.at));
        Source {
            lang: scene.lang,
            run,
            scene,
            client,
            named,
            slot_ranges: slot_owners::slot_ranges(scene.members, scene.service),
            nodes: scene.members.0.iter().map(node).collect(),
            census,
            shares,
            has_unknown_keys: run.has_unknown_keys(),
            moved: if is_setup { MovedKeys::default() } else { run.moved_keys() },
            preview: match session.learning.input.preview() {
                [] if session.shows_tab(ControlTab::Keys) => session.controls.keys.preview(),
                typed => typed,
            },
            pins: ring_labels(session, run, scene.members),
            selected: session.learning.input.key().or(session.controls.keys.selected()),
            hot_key: traffic::traffic(run.world()).and_then(|it| it.hot_key.as_deref()),
        }
    }

    pub(super) fn is_small(&self) -> bool {
        self.area().is_small
    }

    pub(super) fn area(&self) -> KeyArea {
        KeyArea::new(self.scene.layout.ring.radius, self.scene.layout.ring.band_width)
    }

    /// Whether a lesson or "Hash a key" has already named this key on the ring.
    pub(super) fn is_named(&self, key: &[u8]) -> bool {
        self.named.iter().any(|it| it.has_key(key))
    }

    pub(super) fn index(&self, ix: ContainerIx) -> Option<usize> {
        self.nodes.iter().position(|node| node.ix == ix)
    }

    pub(super) fn owner(&self, slot: u16) -> Option<usize> {
        self.slot_ranges.get(self.slot_ranges.partition_point(|range| range.last < slot))?.owner
    }

    pub(super) fn hue(&self, node: Option<usize>) -> &'static str {
        slot_owners::hue(node.and_then(|node| self.scene.shards[node]))
    }
}

pub(super) fn totals(KeyCounts { served, unavailable, lost }: KeyCounts) -> KeyTotals {
    KeyTotals { served: served.into(), unavailable: unavailable.into(), lost: lost.into() }
}

pub(super) fn slot(number: u16) -> Slot {
    Slot::new(number).expect("ranges of the ring end at the last slot")
}
