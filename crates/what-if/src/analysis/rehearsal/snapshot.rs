//! A snapshot of everything that a script's command can change in a running node. The simulated clients' own writes
//! change none of it.

use crate::analysis::node_state::NodeState;
use crate::analysis::simulation::TICK;
use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Config, Epoch};
use slotlab_common::primitives::Time;
use slotlab_engine::node::Node;
use slotlab_engine::node::clients::PauseKind;
use slotlab_engine::node::persistence::InMemory;
use slotlab_engine::sim::terminal::observed::acl_users;
use slotlab_engine::sim::{ContainerState, World};
use std::sync::Arc;

#[derive(Clone, PartialEq, Debug)]
pub(super) struct Settings {
    pub(super) config: Config,
    pub(super) users: Vec<AclUser>,
    /// The configuration that `CONFIG REWRITE` has saved, if any.
    pub(super) rewritten: Option<Arc<Config>>,
}

impl Settings {
    pub(super) fn of(node: &Node) -> Settings {
        // `Node::disk` would also print the whole nodes.conf.
        let memory = InMemory { keys: node.keyspace(), history: node.replication().history() };
        let rewritten = node.persistence().disk(node.config(), memory).redis_conf;
        Settings { config: node.config().clone(), users: acl_users(node), rewritten }
    }

    /// The settings of a server that starts with this configuration.
    pub(super) fn at_start(config: &Config) -> Settings {
        Settings { config: config.clone(), users: config.users(), rewritten: None }
    }
}

/// The directives that differ. The defaults of another version do not count.
pub(super) fn changed_directives(old: &Config, new: &Config) -> Vec<&'static str> {
    if old == new {
        return Vec::new();
    }
    let old = old.clone().with_profile(new.profile());
    new.profile().directives().filter(|it| old.read(it) != new.read(it)).map(|it| it.name).collect()
}

#[derive(PartialEq, Debug)]
pub(super) struct NodeSnapshot {
    pub(super) settings: Settings,
    role: Option<NodeState>,
    epoch: Epoch,
    peers: usize,
    /// The slots that it knows a master for.
    assigned_slots: u32,
    is_failing_over: bool,
    pause: Option<PauseKind>,
    is_blocked: bool,
    keys: usize,
    saved_at: Time,
    /// The connections from before the script that are still open.
    connections: usize,
}

impl NodeSnapshot {
    /// Takes a snapshot of a node. `start` is the time at which the script began.
    pub(super) fn of(world: &World, ix: ContainerIx, node: &Node, start: Time) -> NodeSnapshot {
        let view = node.cluster();
        NodeSnapshot {
            settings: Settings::of(node),
            role: NodeState::of(world, ix).map(|it| NodeState { is_synced: false, ..it }),
            epoch: view.me().config_epoch(),
            peers: view.known_count(),
            assigned_slots: view.peers().map(|(_, it)| u32::from(it.slots().len())).sum(),
            is_failing_over: view.in_manual_failover(),
            pause: node.clients().paused(world.now()),
            is_blocked: matches!(world.state(ix), ContainerState::Asleep(until) if world.now() + TICK < until),
            keys: node.keyspace().len(),
            saved_at: node.persistence().saved_at(),
            connections: node.clients().iter().filter(|(_, it)| it.since < start).count(),
        }
    }
}
