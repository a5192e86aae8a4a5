//! Tracks and changes which side of a network partition the client is on. Behind the partition, the prompt and the
//! application run in a cut-off container.

use super::partition::NetworkPartition;
use crate::simulation::application::setup;
use crate::simulation::console::terminal::Foreground;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, ClientId, Place};
use slotlab_ui_protocol::messages::partition::{PartitionEffect, Scope};

/// The client applications that are currently writing.
pub(crate) fn applications(run: &Run) -> Vec<ClientId> {
    run.world().clients().filter(|client| client.is_writing).map(|client| client.id).collect()
}

/// The latest partition, if it has two sides between which nothing passes.
pub(crate) fn partition(run: &Run) -> Option<NetworkPartition> {
    NetworkPartition::latest(run.world().rules()).filter(is_split)
}

/// Whether this container is on the far side of a partition from the host.
pub(crate) fn is_cut_off(run: &Run, container: ContainerIx) -> bool {
    run.world()
        .rules()
        .filter_map(NetworkPartition::of)
        .any(|cut| is_split(&cut) && cut.cut_off.contains(&container))
}

fn is_split(partition: &NetworkPartition) -> bool {
    partition.scope == Scope::Others && partition.effect == Some(PartitionEffect::Block)
}

/// The time at which the user created this partition.
pub(crate) fn cut_since(run: &Run, partition: &NetworkPartition) -> Option<Time> {
    let mut actions = run.timeline().applied_actions().iter().rev();
    let creates_it = |action: &Action| matches!(action, Action::Rule(it) if NetworkPartition::of(it).as_ref() == Some(partition));
    actions.find(|(_, action)| creates_it(action)).map(|(at, _)| *at)
}

/// The node that a client on one side talks to: a master if there is one.
pub(crate) fn entry_node(
    run: &Run,
    partition: &NetworkPartition,
    is_behind: bool,
) -> Option<ContainerIx> {
    let side = run.world().nodes().filter(|(ix, _)| partition.cut_off.contains(ix) == is_behind);
    side.min_by_key(|(_, node)| node.cluster().me().slots().is_empty()).map(|(ix, _)| ix)
}

/// Whether the console's foreground program runs behind the partition.
pub(crate) fn is_behind_partition(
    run: &Run,
    partition: &NetworkPartition,
    foreground: Option<Foreground>,
) -> bool {
    let place = match foreground {
        Some(Foreground::Cli(client)) => run.places.get(&client).copied(),
        Some(Foreground::Shell(place)) => Some(place),
        Some(Foreground::NewCli(_)) | None => None,
    };
    matches!(place, Some(Place::Container(ix)) if partition.cut_off.contains(&ix))
}

/// The node beside which the client runs, if it is behind the partition.
pub(crate) fn node_beside(run: &Run, foreground: Option<Foreground>) -> Option<ContainerIx> {
    entry_node(run, &partition(run).filter(|cut| is_behind_partition(run, cut, foreground))?, true)
}

/// Moves a running application, and opens a prompt if the side is behind the partition. Returns the node there.
pub(crate) fn move_client(cx: &mut Context<'_>, is_behind: bool) -> Option<ContainerIx> {
    let run = cx.run.as_ref()?;
    let node = entry_node(run, &partition(run)?, is_behind)?;
    let at = if is_behind { Place::Container(node) } else { Place::Host };
    let running = applications(run);
    let start = setup::restarted_at(run, node).start(at);
    for &client in &running {
        cx.act(Action::CloseClient(client));
    }
    if !running.is_empty() {
        cx.act(start);
    }
    if is_behind {
        open_prompt_behind(cx);
    }
    Some(node)
}

pub(crate) fn open_prompt_behind(cx: &mut Context<'_>) -> Option<ClientId> {
    let run = cx.run.as_ref()?;
    let node = entry_node(run, &partition(run)?, true)?;
    let address = run.world().local_address(node);
    let mut argv = ["-c", "-h", &address.ip().to_string(), "-p", &address.port().to_string()]
        .map(str::to_owned)
        .to_vec();
    if let Some(password) = run.given_password(node) {
        argv.extend(["--no-auth-warning", "-a", password].map(str::to_owned));
    }
    cx.act(Action::OpenClient { at: Place::Container(node), argv })?.client
}
