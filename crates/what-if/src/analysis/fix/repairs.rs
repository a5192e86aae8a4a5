//! Collects the steps of a fix. Repairs of settings, addresses and open slots come first, since they may make a layout
//! change unnecessary.

use super::layout;
use super::step::{Setting, Shards, Step};
use crate::analysis::Cluster;
use crate::analysis::cause::Cause;
use crate::analysis::node_state::flagged_peers;
use slotlab_common::model::Config;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::World;

/// All steps of a fix for these causes; none if nothing helps.
pub(super) fn steps(
    cluster: &Cluster,
    world: &World,
    causes: &[Cause],
    may_add: bool,
) -> Vec<Step> {
    let mut shards = Shards::new(cluster, world);
    if let Some(step) = set(cluster, &[], Setting::MasterAuth, lacks_password) {
        shards.apply(cluster, &step);
    }
    let moves = layout::steps(cluster, &shards, may_add);
    let is_repairable = |cause: &Cause| {
        matches!(
            cause,
            Cause::ReplicaAuth(_)
                | Cause::NoAddress(..)
                | Cause::OpenSlot(_)
                | Cause::RestartedEmpty
        )
    };
    if moves.is_empty() && !causes.iter().any(is_repairable) {
        return Vec::new();
    }
    let mut steps = Vec::from_iter(set(cluster, &moves, Setting::MasterAuth, lacks_password));
    if causes.contains(&Cause::RestartedEmpty) {
        steps.extend(set(cluster, &moves, Setting::AppendOnly, |config| !config.appendonly));
    }
    for (node, server) in world.nodes().filter(|(ix, _)| cluster.member(*ix).is_some()) {
        let peers = flagged_peers(world, server, Flags::NOADDR).into_iter();
        let running = peers.filter(|peer| cluster.member(*peer).is_some());
        steps.extend(running.map(|peer| Step::Meet { node, peer }));
    }
    let with_open_slots = cluster.members.iter().find(|member| 0 < member.state.open_slots);
    steps.extend(with_open_slots.map(|member| Step::CloseSlots { node: member.ix }));
    [steps, moves].concat()
}

/// Whether a node lacks a working `masterauth`. A master needs one too, for when it becomes a replica.
fn lacks_password(config: &Config) -> bool {
    let [user, requirepass, masterauth] = ["masteruser", "requirepass", "masterauth"]
        .map(|name| config.get(name).unwrap_or_default());
    let is_accepted =
        config.users().iter().any(|it| !it.nopass && it.accepts(masterauth.as_bytes()));
    user.is_empty() && requirepass != masterauth && !is_accepted
}

/// The step that applies a setting to the members that lack it. If there are any, it also covers the new nodes, which
/// copy their settings.
fn set(
    cluster: &Cluster,
    moves: &[Step],
    setting: Setting,
    lacks: fn(&Config) -> bool,
) -> Option<Step> {
    let members = cluster.members.iter().map(|member| member.ix);
    let mut nodes: Vec<ContainerIx> =
        members.filter(|ix| cluster.config(*ix).is_some_and(lacks)).collect();
    nodes.first()?;
    let added = |it: &Step| if let Step::Add { node, .. } = it { Some(*node) } else { None };
    nodes.extend(moves.iter().filter_map(added));
    Some(Step::Set { nodes, setting })
}
