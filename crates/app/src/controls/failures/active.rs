//! Finds the faults that are active at the cursor, whatever caused them, and the actions that end them.

use crate::Notice;
use crate::controls::cluster_commands::wait_until;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{Action, ClockChange, ContainerState, Refusal, Rule};

#[derive(Debug)]
pub(crate) enum ActiveFault {
    Down(ContainerIx),
    Frozen(ContainerIx),
    /// These servers lost power together.
    PowerLost(Vec<ContainerIx>),
    /// These servers run, but the container whose network they share was stopped.
    NetworkLost(Vec<ContainerIx>),
    WrongClock(ContainerIx),
    Network(Rule),
}

pub(crate) fn all(run: &Run) -> Vec<ActiveFault> {
    let (world, servers) = (run.world(), run.shown_servers().iter().copied());
    let mut faults: Vec<_> = world.rules().cloned().map(ActiveFault::Network).collect();
    faults.extend(stopped(run));
    let frozen = servers.clone().filter(|ix| world.state(*ix) == ContainerState::Paused);
    faults.extend(frozen.map(ActiveFault::Frozen));
    let offline: Vec<_> = servers.clone().filter(|ix| world.has_lost_network(*ix)).collect();
    faults.extend((!offline.is_empty()).then_some(ActiveFault::NetworkLost(offline)));
    faults.extend(servers.filter(|ix| world.clock_offset(*ix) != 0).map(ActiveFault::WrongClock));
    faults
}

/// Finds the servers that are down. Those that lost power together count as one fault until one of them is started.
fn stopped(run: &Run) -> Vec<ActiveFault> {
    let world = run.world();
    let is_down = |ix: &ContainerIx| match world.state(*ix) {
        ContainerState::Created => world.spec().container(*ix).is_some_and(|it| it.starts_stopped),
        state => matches!(state, ContainerState::Exited(_)),
    };
    let mut down: Vec<_> = run.shown_servers().iter().copied().filter(is_down).collect();
    let (mut hosts, mut started) = (Vec::new(), Vec::new());
    for (_, action) in run.timeline().applied_actions().iter().rev() {
        match action {
            _ if down.is_empty() => break,
            Action::Start(ix) | Action::Restart(ix) => started.push(*ix),
            Action::LosePower(containers) => {
                let mut host = world.with_namespace_peers(containers);
                host.retain(|ix| run.shown_servers().contains(ix));
                if !host.is_empty()
                    && host.iter().all(|ix| down.contains(ix) && !started.contains(ix))
                {
                    down.retain(|ix| !host.contains(ix));
                    hosts.push(ActiveFault::PowerLost(host));
                }
            }
            _ => {}
        }
    }
    hosts.into_iter().chain(down.into_iter().map(ActiveFault::Down)).collect()
}

/// The actions that end these faults, in order.
pub(crate) fn restore(run: &Run, faults: &[ActiveFault]) -> Vec<Action> {
    let mut actions = Vec::new();
    for action in faults.iter().flat_map(|fault| restore_one(run, fault)) {
        // A rule that was added twice is lifted twice.
        if matches!(action, Action::RemoveRule(_)) || !actions.contains(&action) {
            actions.push(action);
        }
    }
    actions
}

fn restore_one(run: &Run, fault: &ActiveFault) -> Vec<Action> {
    let after_owners = |servers: &[ContainerIx], action: fn(ContainerIx) -> Action| {
        let starts = servers.iter().filter_map(|ix| missing_owner(run, *ix)).map(Action::Start);
        starts.chain(servers.iter().copied().map(action)).collect()
    };
    match fault {
        ActiveFault::Down(node) => after_owners(&[*node], Action::Start),
        ActiveFault::PowerLost(servers) => after_owners(servers, Action::Start),
        ActiveFault::NetworkLost(servers) => after_owners(servers, Action::Restart),
        ActiveFault::Frozen(node) => vec![Action::Resume(*node)],
        ActiveFault::WrongClock(node) => {
            vec![Action::Clock { node: *node, change: ClockChange::Reset }]
        }
        ActiveFault::Network(rule) => vec![Action::RemoveRule(rule.clone())],
    }
}

/// The container that must start before a server can use its network. A killed process leaves its network up.
pub(crate) fn missing_owner(run: &Run, server: ContainerIx) -> Option<ContainerIx> {
    let world = run.world();
    let owner = run.network_owner(server).filter(|it| *it != server && !world.is_up(*it))?;
    let is_connected = |ix| run.network_owner(ix) == Some(owner) && !world.has_lost_network(ix);
    (!world.nodes().any(|(ix, _)| is_connected(ix))).then_some(owner)
}

/// Applies actions until one is refused. Before starting a container it waits for the owner of its network, since a
/// container cannot join a network whose owner is still starting.
pub(crate) fn apply(cx: &mut Context<'_>, actions: Vec<Action>) -> bool {
    for (index, action) in actions.into_iter().enumerate() {
        if let (1.., Action::Start(ix) | Action::Restart(ix)) = (index, &action)
            && let Some(owner) = cx.run.as_ref().and_then(|it| it.network_owner(*ix))
            && !wait_until(cx, |world| world.state(owner) != ContainerState::Starting)
        {
            *cx.notice = Some(Notice::Refused(Refusal::NotRunning(owner)));
            return false;
        }
        if cx.act(action).is_none() {
            return false;
        }
    }
    true
}
