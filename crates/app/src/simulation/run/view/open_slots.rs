//! Explains why `redis-cli --cluster fix` would refuse to close an open slot.
//!
//! In Redis: `unreachable_masters` in `clusterManagerFixOpenSlot`. A master counts even after a failover has
//! taken its slots.

use crate::simulation::run::Run;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::Place;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};

/// A message that names the unreachable masters, if any would stop `--cluster fix` run from the host against `entry`.
#[inline(never)]
pub(crate) fn why_not_fixable(lang: Lang, run: &Run, entry: ContainerIx) -> Option<String> {
    let world = run.world();
    let cluster = world.node(entry)?.cluster();
    let is_silent = |ix| {
        let status = world.slot_status_from(Place::Host, ix);
        matches!(status, SlotStatus::Silent(why) if why != NoReplyReason::Held)
    };
    let peers = cluster.peers().map(|(_, peer)| peer);
    let needed = peers.filter(|it| it.flags().has(Flags::MASTER) || it.id() == cluster.myself());
    let unreachable = needed.filter(|peer| {
        peer.flags().has(Flags::NOADDR.with(Flags::FAIL))
            || world.container_of(peer.id()).is_none_or(is_silent)
    });
    let names: Vec<String> = unreachable.map(|peer| run.node_name(peer.id())).collect();
    (!names.is_empty())
        .then(|| text(lang, "move-fix-unreachable", &[("who", names.join(", ").into())]))
}
