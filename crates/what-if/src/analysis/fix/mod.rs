//! Plans and simulates changes to a cluster: a fix for the cases that stay down or lose data, or a different number of
//! replicas.
//!
//! A change is planned from rules and written as a bash script. That script runs on a copy, which is then captured as a
//! new [`Cluster`].

pub(super) mod apply;
mod functions;
mod layout;
mod new_node;
mod plan;
mod recapture;
mod repairs;
mod script;
pub(super) mod state;
mod step;

pub(super) use new_node::{Launch, NewNode, can_add_host};
pub(crate) use step::{Setting, Step};

use super::cause::Cause;
use super::simulation::Simulation;
use super::{Cluster, Error, Script, ScriptError};
use crate::hosts::Host;
use crate::redact::Secrets;
use crate::redact::conf_text::USER;
use plan::Plan;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::spec::{ContainerIx, Program};

/// The number of steps in each script that changes the replica count. It keeps each script within the limits on
/// scripts.
const STEPS_PER_SCRIPT: usize = 10;

/// A cluster after a plan has been applied, with that plan.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct ChangedCluster {
    pub(super) cluster: Cluster,
    plan: Plan,
    /// The cluster on which the script started, and that script with its variables.
    start: (Cluster, Script),
}

/// A change that removes some of these causes; None if there is none.
pub(super) fn find(
    cluster: &Cluster,
    settled: &Simulation,
    causes: &[Cause],
) -> Result<Option<ChangedCluster>, Error> {
    let attempt = |may_add| {
        let steps = repairs::steps(cluster, &settled.world, causes, may_add);
        (!steps.is_empty()).then(|| change(cluster, &mut settled.clone(), steps)).transpose()
    };
    attempt(true).or_else(|error| attempt(false).ok().flatten().map(Some).ok_or(error))
}

/// The cluster with this many replicas for each master. New ones get hosts of their own where the network allows it.
pub(super) fn with_replicas(
    cluster: &Cluster,
    settled: &Simulation,
    count: usize,
) -> Result<ChangedCluster, Error> {
    let (mut steps, mut hosts) = (Vec::new(), cluster.hosts.clone());
    let mut indices = (cluster.spec.containers.len() as u16..).map(ContainerIx);
    let has_network = can_add_host(cluster);
    // Each master gets its first replica before any gets a second, so that Redis migrates none.
    for nth in 0..count {
        let masters = cluster.masters().map(|master| master.ix);
        for (master, node) in
            masters.filter(|ix| cluster.replicas(*ix).count() <= nth).zip(&mut indices)
        {
            let master_host =
                cluster.hosts.iter().find(|host| host.servers.contains(&master)).cloned();
            let master_host = master_host.unwrap_or_else(|| Host::new(String::new(), vec![master]));
            let host = if has_network { new_node::new_host(cluster, &hosts) } else { master_host };
            hosts.push(host.clone());
            steps.push(Step::Add { node, master, host });
        }
    }
    for master in cluster.masters() {
        steps.extend(cluster.replicas(master.ix).skip(count).map(|node| Step::Remove { node }));
    }
    let (mut copy, mut parts) = (settled.clone(), steps.chunks(STEPS_PER_SCRIPT));
    let first = change(cluster, &mut copy, parts.next().unwrap_or_default().to_vec())?;
    parts.try_fold(first, |changed, part| change(&changed.cluster, &mut copy, part.to_vec()))
}

fn change(
    cluster: &Cluster,
    copy: &mut Simulation,
    steps: Vec<Step>,
) -> Result<ChangedCluster, Error> {
    let plan =
        Plan::new(cluster, &copy.world, steps).ok_or_else(|| rejection("what-if-fix-no-port"))?;
    let to_error = |error| script_failure(cluster, &error);
    let mut start = cluster.clone();
    if plan.needs_setup() {
        apply::run(&plan, &plan.setup, copy).map_err(to_error)?;
        start = cluster.recapture(&copy.world)?;
    }
    start.planned_hosts = plan.new_nodes.iter().map(|node| node.host.clone()).collect();
    let script = apply::run(&plan, &plan.text, copy).map_err(to_error)?;
    let mut changed = start.recapture(&copy.world)?;
    plan.new_nodes.iter().for_each(|node| restore_users(&mut changed, node));
    // Make the settings survive a restart, since the report says that it assumes they are in the configuration file.
    for step in &plan.steps {
        if let Step::Set { setting, .. } = step {
            changed.runtime_settings.persist(setting.name());
        }
    }
    Ok(ChangedCluster { cluster: changed, plan, start: (start, script) })
}

fn is_user((name, _): &(String, String)) -> bool {
    name == USER
}

/// Copies the template's ACL users to a new node. The script gives it hashed passwords, but the simulated clients
/// need the plain ones.
fn restore_users(cluster: &mut Cluster, node: &NewNode) {
    let Some(template_config) = cluster.config(node.template) else { return };
    let users = template_config.others.clone().into_iter().filter(is_user);
    let Some(container) = cluster.spec.containers.get_mut(usize::from(node.ix.0)) else { return };
    let Program::Server(server) = &mut container.program else { return };
    server.config.clear_users();
    server.config.others.extend(users);
}

fn rejection(id: &str) -> Error {
    Error::Script(Lang::ALL.map(|lang| word(lang, id)).into())
}

/// The error for a fix whose script failed. It names no line, because the user never sees a failing script.
fn script_failure(cluster: &Cluster, error: &ScriptError) -> Error {
    let output = match error {
        ScriptError::Failed { output, .. } => Secrets::of(&cluster.spec, Vec::new()).mask(output),
        _ => String::new(),
    };
    let message = |lang| format!("{} {output}", word(lang, "what-if-fix-failed")).trim_end().into();
    Error::Script(Lang::ALL.map(message).into())
}
