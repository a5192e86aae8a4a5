//! Adding key sets and setting the traffic: the actions, their equivalent commands, and their errors as text.

use crate::controls::cluster_commands::comment;
use crate::numbers::{count_args, with_separators};
use crate::simulation::client_side;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_client_tools::client::machine::pipeline::FailureCause;
use slotlab_client_tools::key_set::{
    KeySet, KeySetError, MAX_BULK_BYTES, MAX_BULK_KEYS, display_name,
};
use slotlab_client_tools::workload::keys::adding::{AddProgress, shell_line};
use slotlab_client_tools::workload::keys::spec;
use slotlab_client_tools::workload::keys::traffic::SampledKey;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::key_workload::{Access, SetTraffic, Traffic};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Argv;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::client::application::keys;
use slotlab_engine::sim::{Action, Place, World};
use slotlab_what_if::analysis::credentials;
use slotlab_what_if::checks::key_pattern::key_set_message;

/// The number of seed addresses that a workload is given.
const SEEDS: usize = 3;

/// Starts adding the keys, and lets time run. False if the action was refused.
pub(crate) fn add_keys(context: &mut Context<'_>, keys: KeySet) -> bool {
    let Some(run) = context.run.as_ref() else { return false };
    let action = add_action(run, keys);
    // A second press would take the keys that the first has written for existing ones.
    let is_under_way = progress(run).is_some_and(AddProgress::is_running)
        && run.timeline().applied_actions().last().is_some_and(|it| it.1 == action);
    let is_accepted = is_under_way || context.act(action).is_some();
    context.playback.play_if(is_accepted);
    is_accepted
}

/// Stops adding keys. Those that were written stay.
pub(crate) fn cancel_adding(context: &mut Context<'_>) {
    if context.run.as_ref().and_then(progress).is_some_and(AddProgress::is_running) {
        context.act(Action::CancelAddKeys);
    }
}

/// Starts, changes or stops the traffic.
pub(crate) fn set_traffic(context: &mut Context<'_>, wanted: Option<Traffic>) {
    let Some(run) = context.run.as_ref().filter(|run| traffic(run) != wanted.as_ref()) else {
        return;
    };
    let (is_on, action) = (wanted.is_some(), traffic_action(run, wanted));
    let is_accepted = context.act(action).is_some();
    context.playback.play_if(is_accepted && is_on);
}

/// Restarts the traffic beside the node that the client is cut off with, or back where workloads usually run.
pub(crate) fn move_traffic(context: &mut Context<'_>, beside: Option<ContainerIx>) {
    let Some(run) = &context.run else { return };
    let Some(current_place) =
        slotlab_engine::sim::client::application::traffic::traffic_client(run.world())
            .map(|it| it.0)
    else {
        return;
    };
    let (default_place, mut access) = access(run);
    // Where the host reaches no server, the traffic stays in whichever container it has started in.
    let is_cut_off =
        matches!(current_place, Place::Container(ix) if client_side::is_cut_off(run, ix));
    let at = beside.map_or(
        if default_place == Place::Host || is_cut_off { default_place } else { current_place },
        Place::Container,
    );
    access.seeds.splice(..0, beside);
    if at != current_place {
        let action = SetTraffic { traffic: traffic(run).cloned(), access }.action(at);
        context.act(action);
    }
}

pub(crate) fn add_action(run: &Run, keys: KeySet) -> Action {
    let (at, access) = access(run);
    spec::add_keys(at, &keys, access)
}

pub(crate) fn traffic_action(run: &Run, traffic: Option<Traffic>) -> Action {
    let (at, access) = access(run);
    SetTraffic { traffic, access }.action(at)
}

pub(crate) fn progress(run: &Run) -> Option<&AddProgress> {
    keys::add_progress(run.world())
}

pub(crate) fn traffic(run: &Run) -> Option<&Traffic> {
    slotlab_engine::sim::client::application::traffic::traffic(run.world())
}

/// A shell line that writes the same keys.
pub(crate) fn add_commands(run: &Run, keys: &KeySet) -> Vec<String> {
    cli(run, None).iter().map(|cli| format!("{} | {cli}", shell_line(keys))).collect()
}

/// The `redis-cli` invocation that connects along `route`, or the way the workloads do if it is `None`.
pub(crate) fn cli(run: &Run, route: Option<(Place, ContainerIx)>) -> Option<String> {
    let (at, mut access) = access(run);
    let (at, node) = route.or(access.seeds.first().map(|it| (at, *it)))?;
    if let Some(node) = run.world().node(node) {
        access.credentials = credentials(node.config());
    }
    let options = access.cli_options(run.world().entry_address(at, node));
    let options: Vec<String> = options.iter().map(|word| for_shell(word)).collect();
    let exec = match at {
        Place::Host => String::new(),
        Place::Container(ix) => format!("docker exec -i {} ", for_shell(run.container_name(ix))),
    };
    Some(format!("{exec}redis-cli {}", options.join(" ")))
}

/// The commands that the traffic repeats, for its hot key or for an example.
pub(crate) fn traffic_commands(lang: Lang, run: &Run, traffic: Option<&Traffic>) -> Vec<String> {
    let Some(traffic) = traffic else {
        return vec![comment(lang, "commands-stop-application", "")];
    };
    let example = || run.world().nodes().find_map(|(_, node)| node.keyspace().entries().next());
    let name = traffic.hot_key.clone().map(Into::into).or_else(|| Some(example()?.0.clone()));
    let key = SampledKey { name: name.unwrap_or("key".into()), is_string: true };
    let readonly = traffic.reads_from_replicas.then(|| Argv::from("READONLY"));
    let line = |argv: Argv| argv.iter().map(|it| display_name(it)).collect::<Vec<_>>().join(" ");
    let requests = readonly.into_iter().chain([key.read(), key.write()]);
    let lines: Vec<_> = requests.map(|argv| for_shell(&line(argv))).collect();
    let command = cli(run, None).map(|cli| format!("printf '%s\\n' {} | {cli}", lines.join(" ")));
    [comment(lang, "commands-traffic", "")].into_iter().chain(command).collect()
}

/// Formats a parse error for the field, with its line or column unless it is at the very start.
pub(crate) fn error_text(lang: Lang, error: &KeySetError) -> String {
    let (id, limit) = key_set_message(error.kind);
    let cause = text(lang, id, &[("limit", with_separators(limit).into())]);
    let (id, position) = match (error.line, error.column) {
        (1, 1) => return cause,
        (1, column) => ("key-set-at-column", column),
        (line, _) => ("key-set-at-line", line),
    };
    text(lang, id, &[("place", position.into()), ("cause", cause.into())])
}

/// A sentence for each cause of failed writes.
pub(crate) fn failure_texts(lang: Lang, progress: &AddProgress) -> Vec<String> {
    let sentence = |(cause, count): (&FailureCause, &u32)| {
        let id = match cause {
            FailureCause::ClusterDown => "add-failed-cluster-down",
            FailureCause::NoConnection => "add-failed-no-connection",
            FailureCause::NoReply => "add-failed-no-reply",
            FailureCause::OutOfMemory => "add-failed-memory",
            FailureCause::NoReplicas => "add-failed-no-replicas",
            FailureCause::Auth => "add-failed-auth",
            FailureCause::ReadOnly => "add-failed-read-only",
            FailureCause::Loading => "add-failed-loading",
            FailureCause::Redirects => "add-failed-redirects",
            FailureCause::Limit => "add-failed-limit",
            FailureCause::Other => "add-failed-other",
        };
        let keys = text(lang, "add-failed-keys", &count_args(*count));
        text(
            lang,
            id,
            &[
                ("keys", keys.into()),
                ("size", with_separators(MAX_BULK_BYTES as usize / 1_000_000).into()),
                ("limit", with_separators(MAX_BULK_KEYS as usize).into()),
            ],
        )
    };
    progress.failed.iter().map(sentence).collect()
}

/// Where a workload runs and how it connects. Its seeds are the servers that are most likely to answer.
pub(crate) fn access(run: &Run) -> (Place, Access) {
    let world = run.world();
    let at = place(world);
    let config = |ix: ContainerIx| {
        world.node(ix).map(|node| node.config()).or_else(|| Some(&world.server(ix)?.config))
    };
    let in_cluster = |ix: &ContainerIx| config(*ix).is_some_and(|it| it.cluster_enabled);
    let is_cluster = run.shown_servers().iter().any(in_cluster);
    let rank = |ix: &ContainerIx| {
        let is_silent = matches!(world.slot_status_from(at, *ix), SlotStatus::Silent(_));
        let node = world.node(*ix);
        let is_alone = node.is_none_or(|node| node.cluster().known_count() <= 1);
        let is_replica = node.is_none_or(|node| node.replication().master().is_some());
        (is_silent, is_alone, is_replica, *ix)
    };
    let usable = run.shown_servers().iter().filter(|ix| in_cluster(ix) == is_cluster);
    let mut ranked: Vec<_> = usable.map(rank).collect();
    ranked.arrange(Ord::cmp);
    let seeds: Vec<_> = ranked.into_iter().take(SEEDS).map(|(.., ix)| ix).collect();
    let credentials = seeds.first().and_then(|ix| config(*ix)).map(credentials).unwrap_or_default();
    (at, Access { seeds, credentials, is_cluster })
}

/// Chooses where a workload runs: on the host, or in a container if the servers announce addresses that the host cannot
/// reach.
fn place(world: &World) -> Place {
    let connected = || world.nodes().filter(|(ix, _)| !world.has_lost_network(*ix));
    let is_hidden = |ix| world.slot_status(ix) == SlotStatus::Silent(NoReplyReason::Unroutable);
    if !connected().any(|(ix, _)| is_hidden(ix)) {
        return Place::Host;
    }
    // Prefer a replica: the workload ends with its container, and a master is the most likely to be killed.
    let inside = connected().max_by_key(|(_, node)| node.cluster().is_replica());
    inside.map_or(Place::Host, |(ix, _)| Place::Container(ix))
}
