//! The plan of a fix: its steps, the bash script that performs them, and the setup that the script needs in a
//! simulation.

use super::new_node::{Launch, NewNode};
use super::script::{AddressVariable, ScriptBuilder};
use super::step::{Shards, Step};
use crate::analysis::logins::logins;
use crate::analysis::{Cluster, Script, ScriptError};
use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::Files;
use slotlab_common::model::Config;
use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::{Place, World};
use std::collections::BTreeSet;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Plan {
    pub(crate) steps: Vec<Step>,
    /// The script that the user gets.
    pub(crate) text: String,
    pub(crate) new_nodes: Vec<NewNode>,
    pub(crate) variables: Vec<AddressVariable>,
    /// The masters whose only replica is moved.
    pub(crate) orphaned: Vec<ContainerIx>,
    /// The replicas on which the script turns replica migration off while it runs.
    pub(crate) pinned: BTreeSet<ContainerIx>,
    /// A script that starts the new nodes beforehand.
    pub(super) setup: String,
    /// The node whose password the script is given.
    entry: ContainerIx,
}

impl Plan {
    /// None if a new node has no network or no free port.
    pub(super) fn new(cluster: &Cluster, world: &World, steps: Vec<Step>) -> Option<Plan> {
        let mut shards = Shards::new(cluster, world);
        let (mut orphaned, mut pinned) = (Vec::new(), BTreeSet::new());
        for step in &steps {
            if let Step::Replicate { node, .. } = step
                && let [master, _] = shards.of(*node)
            {
                orphaned.push(*master);
            }
            if step.master().is_some() {
                pinned.extend(shards.migration_candidates(step));
            }
            shards.apply(cluster, step);
        }
        let new_nodes = NewNode::all(cluster, &steps)?;
        let builder = ScriptBuilder::new(cluster, world, &new_nodes);
        let (text, setup, variables) =
            (builder.fix(&steps, &pinned), builder.setup(), builder.variables);
        let entry = cluster.masters().next()?.ix;
        Some(Plan { steps, text, new_nodes, variables, orphaned, pinned, setup, entry })
    }

    /// Whether the new nodes run on a machine of the simulation on which the script cannot start them.
    pub(super) fn needs_setup(&self) -> bool {
        self.new_nodes.iter().any(|it| it.launch != Launch::Container && it.network.is_some())
    }

    /// Makes a `Script` from the plan's `text` or `setup`, preceded by the variables that the user would export. The
    /// lines keep their numbers.
    pub(super) fn script(&self, text: &str, world: &World) -> Result<Script, ScriptError> {
        let existing = self.variables.iter().filter(|it| world.server(it.node).is_some());
        let addresses =
            existing.map(|it| (&*it.name, world.entry_address(Place::Host, it.node).to_string()));
        let login = world.node(self.entry).map(|it| credentials(it.config())).unwrap_or_default();
        let export =
            |(name, value): (&str, String)| format!("export {name}={}; ", for_shell(&value));
        Script::new(&(addresses.chain(login).map(export).collect::<String>() + text), &Files::new())
    }
}

/// The variables with which a script logs in, if possible as a user who may run every command.
fn credentials(config: &Config) -> Vec<(&'static str, String)> {
    let (users, logins) = (config.users(), logins(config));
    let is_admin = |login: &&Vec<String>| {
        let name = if let [name, _] = &login[..] { name.as_str() } else { AclUser::DEFAULT };
        users.iter().any(|user| user.name == name && user.all_commands && user.commands.is_empty())
    };
    match logins.iter().find(is_admin).or(logins.first()).map(Vec::as_slice) {
        Some([password]) => vec![("REDISCLI_AUTH", password.clone())],
        Some([user, password]) => vec![
            ("REDIS_CLI", format!("redis-cli --user {user}")),
            ("REDISCLI_AUTH", password.clone()),
            ("MASTER_AUTH", config.requirepass.clone().unwrap_or_default()),
        ],
        _ => Vec::new(),
    }
}
