//! Builds the `Spec` from which copies of a running cluster start, and tracks the runtime settings that a restart would
//! undo.

use crate::hosts::Host;
use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::config::Mutability;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::NodeId;
use slotlab_common::primitives::order::Gather;
use slotlab_engine::node::Node;
use slotlab_engine::sim::{ContainerState, World};
use std::collections::{BTreeMap, BTreeSet};

/// Above this many servers, all share one `nodes.conf`, since the total size of separate files grows with the square of
/// their number.
const MAX_OWN_FILES: usize = 30;

/// Whether a container is running. A server that is paused, is still starting or has lost its network counts as
/// stopped.
pub(super) fn is_running(world: &World, ix: ContainerIx) -> bool {
    let has_started = world.server(ix).map_or(world.is_up(ix), |_| world.node(ix).is_some());
    has_started && world.state(ix) != ContainerState::Paused && !world.has_lost_network(ix)
}

/// The world's spec, with each server as it is now and no job left to run.
pub(super) fn copy_spec(
    world: &World,
    master: ContainerIx,
    hosts: &[Host],
    stopped_owners: &BTreeSet<ContainerIx>,
) -> Spec {
    // A stopped server that the cluster has forgotten would bring its old slots into the copy.
    let is_member = |ix| world.node(master)?.cluster().find(&world.node_id(ix)?);
    let conf_of = |ix| {
        world
            .disk_of(ix)
            .filter(|_| world.node(ix).is_some() || is_member(ix).is_some())?
            .nodes_conf
    };
    let mut spec =
        Spec { latency: world.latency(), shared_nodes_conf: None, ..world.spec().clone() };
    if MAX_OWN_FILES < spec.servers().count() {
        let newer_lines = world.nodes().filter(|(_, node)| is_outdated(world, master, node));
        let newer_lines = newer_lines.filter_map(|(ix, _)| {
            conf_of(ix)?.lines().find(|line| line.contains(" myself,")).map(str::to_owned)
        });
        let newer_lines: Vec<String> = newer_lines.collect();
        spec.shared_nodes_conf =
            conf_of(master).map(|conf| shared_conf(&conf, &newer_lines).into());
    }
    spec.namespaces.iter_mut().for_each(|namespace| namespace.dynamic_networks.clear());
    let host_of: BTreeMap<ContainerIx, &Host> =
        hosts.iter().flat_map(|host| host.servers.iter().map(move |ix| (*ix, host))).gather();
    for (ix, container) in (0..).map(ContainerIx).zip(&mut spec.containers) {
        container.depends_on.clear();
        container.starts_stopped = !is_running(world, ix) && !stopped_owners.contains(&ix);
        if let Some(host) = host_of.get(&ix) {
            container.variables.extend(host.variables().entries());
        }
        match &mut container.program {
            program if stopped_owners.contains(&ix) => {
                *program = Program::Other { image: String::new() }
            }
            // A program inside another container would start with it.
            Program::Server(server) if !container.starts_stopped || container.parent.is_none() => {
                if let Some(node) = world.node(ix) {
                    server.config = node.config().clone();
                }
                let is_known = |id: &NodeId| {
                    spec.shared_nodes_conf
                        .as_ref()
                        .is_some_and(|shared| shared.contains(&id.to_string()))
                };
                // Only a node's own file has its open slots.
                let has_open_slots = || {
                    let cluster = world.node(ix).map(|node| node.cluster());
                    cluster.is_some_and(|it| {
                        it.all_migrating().chain(it.all_importing()).next().is_some()
                    })
                };
                server.node_id = world.node_id(ix).filter(|id| is_known(id) && !has_open_slots());
                server.nodes_conf = server
                    .node_id
                    .is_none()
                    .then(|| conf_of(ix))
                    .flatten()
                    .map(|conf| conf.to_string());
            }
            Program::Other { .. } => {}
            program => *program = Program::Other { image: String::new() },
        }
    }
    spec
}

/// Whether `observer` has yet to learn a node's role or slots, which takes up to half a node timeout.
fn is_outdated(world: &World, observer: ContainerIx, node: &Node) -> bool {
    let Some(view) = world.node(observer).map(Node::cluster) else { return false };
    let own_view = node.cluster();
    view.find(&own_view.myself()).map(|ix| view.peer(ix)).is_some_and(|peer_entry| {
        peer_entry.master().map(|ix| view.peer(ix).id()) != own_view.my_master()
            || peer_entry.slots() != own_view.me().slots()
    })
}

/// Turns one node's `nodes.conf` into one that every node can load: no line is marked `myself`, and no slot is open.
///
/// The `newer` lines replace those with the same id, except for the address: a node may not know its own.
fn shared_conf(conf: &str, newer: &[String]) -> String {
    let address_end = |fields: &str| fields.find([',', ' ']).unwrap_or(fields.len());
    let newer: BTreeMap<&str, &str> = newer.iter().filter_map(|it| it.split_once(' ')).gather();
    let line = |line: &str| {
        let (id, old_fields) = line.split_once(' ').unwrap_or((line, ""));
        let new_fields = newer.get(id).unwrap_or(&old_fields);
        let (address, rest) =
            (&old_fields[..address_end(old_fields)], &new_fields[address_end(new_fields)..]);
        let rest = rest.split(" [").next().unwrap_or(rest).replacen("myself,", "", 1);
        format!("{id} {address}{rest}\n")
    };
    conf.lines().map(line).collect()
}

/// The settings that `CONFIG SET` has changed and no `CONFIG REWRITE` has saved, each with its value after a restart.
///
/// [`copy_spec`] has the present values. A copy starts from [`RuntimeSettings::startup_spec`] and is then sent
/// [`RuntimeSettings::commands`], so that a restart undoes them there too.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub(super) struct RuntimeSettings(pub(super) Vec<(ContainerIx, String, String)>);

impl RuntimeSettings {
    pub(super) fn of(world: &World) -> RuntimeSettings {
        let mut settings = Vec::new();
        for (ix, server) in world.spec().servers() {
            let Some(node) = world.node(ix) else { continue };
            let (current, rewritten) = (node.config(), node.disk().redis_conf);
            let startup = rewritten
                .as_deref()
                .unwrap_or(&server.config)
                .clone()
                .with_profile(current.profile());
            if startup == *current {
                continue;
            }
            for directive in current.profile().directives() {
                let value = startup.read(directive);
                if directive.mutability == Mutability::Anytime && value != current.read(directive) {
                    settings.push((ix, directive.name.to_owned(), value));
                }
            }
        }
        RuntimeSettings(settings)
    }

    /// Makes a directive last across restarts, as an assumed one does.
    pub(super) fn persist(&mut self, name: &str) {
        let name = slotlab_common::model::config::directive(name).map_or(name, |it| it.name);
        self.0.retain(|it| it.1 != name);
    }

    /// `spec` with the values that its servers have after a restart.
    pub(super) fn startup_spec(&self, spec: &Spec) -> Spec {
        let mut spec = spec.clone();
        for (ix, name, value) in &self.0 {
            if let Program::Server(server) = &mut spec.containers[usize::from(ix.0)].program
                && let Some(directive) = server.config.profile().directive(name)
            {
                let _valid_as_read = server.config.set(directive, value);
            }
        }
        spec
    }

    /// The `CONFIG SET` that gives each server its values in `spec`. It is one command, since it may change the password.
    pub(super) fn commands(&self, spec: &Spec) -> BTreeMap<ContainerIx, Vec<String>> {
        let mut commands = BTreeMap::new();
        for (ix, name, _) in &self.0 {
            if let Program::Server(server) = &spec.containers[usize::from(ix.0)].program
                && let Some(value) = server.config.get(name)
            {
                commands
                    .entry(*ix)
                    .or_insert_with(|| vec!["CONFIG".into(), "SET".into()])
                    .extend([name.clone(), value]);
            }
        }
        commands
    }
}
