//! Computes the suggestion that the prompt shows while its input is empty: the likely next command, or a fallback node.
//!
//! Suggestions depend only on what was typed and on which nodes are running. They are never run automatically.

use super::availability::connected_server;
use super::command::{ConsoleCommand, of_words};
use super::{address, availability};
use crate::simulation::console::failure::first_command;
use crate::simulation::console::terminal::{Foreground, announces_container_name, command};
use crate::simulation::run::Run;
use crate::simulation::run::forecast::FutureRole;
use crate::simulation::run::log_index::until;
use slotlab_client_tools::cli::io::OutputStream;
use slotlab_client_tools::cli::{KnownError, args};
use slotlab_client_tools::shell::pipelines;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::quote::for_shell;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::client::UNKNOWN_HOST;
use slotlab_engine::sim::history::{Operation, Outcome, Response};
use slotlab_engine::sim::{
    Action, AwaitedInput, ClientId, ContainerState, Entry, EntryKind, Place,
};

/// A suggestion for the empty prompt.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Suggestion {
    /// A command line to run.
    Line(String),
    /// The prompt's node does not answer, and another node can be used instead.
    Fallback {
        /// The node that does not answer.
        silent: ContainerIx,
        /// The reason why it does not answer.
        reason: NoReplyReason,
        /// The time at which it stopped answering.
        since: Time,
        /// The node to use instead.
        to: ContainerIx,
        /// The line that went unanswered, if it is worth sending again.
        line: Option<String>,
    },
}

/// The first command that is suggested.
const FIRST_COMMAND: &str = "set score 42";
/// The number of servers from which every master can have a replica.
const MIN_SERVERS_FOR_REPLICAS: usize = 6;
/// The minimum number of masters in a cluster.
const MIN_MASTERS: usize = 3;

/// The suggestion for the foreground program.
pub fn suggestion(run: &Run, foreground: Foreground, follow: bool) -> Option<Suggestion> {
    if let Some(create) = create(run).filter(|_| may_type(run, foreground)) {
        return Some(Suggestion::Line(create));
    }
    if let Some(line) = reconnect_line(run, follow).filter(|_| may_type(run, foreground)) {
        return Some(Suggestion::Line(line));
    }
    match foreground {
        Foreground::Cli(client) if may_type(run, foreground) => {
            let at = place_of(run, client);
            let fallback =
                connected_server(run, client).and_then(|node| suggest_fallback(run, at, node));
            fallback.or_else(|| next_command(run).map(Suggestion::Line))
        }
        Foreground::Cli(client) => {
            if run.awaits(client, AwaitedInput::Confirmation) {
                Some(Suggestion::Line("yes".to_owned()))
            } else {
                suggest_fallback(
                    run,
                    place_of(run, client),
                    availability::awaited_server(run, client)?,
                )
            }
        }
        Foreground::NewCli(node) => {
            let at = command(run.world().spec(), node, false).0;
            suggest_fallback(run, at, node).or_else(|| next_command(run).map(Suggestion::Line))
        }
        Foreground::Shell(at) => {
            let node = match at {
                Place::Container(ix) => ix,
                Place::Host => default_server(run)?,
            };
            Some(Suggestion::Line(format!(
                "redis-cli {}",
                command(run.world().spec(), node, follow).1.join(" ")
            )))
        }
    }
}

/// Whether a new line would be a command, not an answer to a question.
fn may_type(run: &Run, foreground: Foreground) -> bool {
    let Foreground::Cli(client) = foreground else { return true };
    run.is_at_command(client)
}

/// The default server for the console: the first that answers, or else the first.
pub(crate) fn default_server(run: &Run) -> Option<ContainerIx> {
    let answers = |ix: &&ContainerIx| availability::silence_reason_for_new_cli(run, **ix).is_none();
    run.shown_servers().iter().find(answers).or(run.shown_servers().first()).copied()
}

/// The `--cluster create` command for this lab's servers, if they form no cluster and nothing will create one.
pub fn create(run: &Run) -> Option<String> {
    let world = run.world();
    let has_slots =
        |ix: &ContainerIx| world.node(*ix).is_some_and(|node| 0 < node.cluster().assigned_count());
    let are_unassigned =
        run.shown_placement().roles().iter().all(|role| *role == FutureRole::Unassigned);
    if !are_unassigned
        || run.shown_servers().iter().any(has_slots)
        || run.shown_servers().len() < MIN_MASTERS
    {
        return None;
    }
    let is_cluster_enabled = run.shown_servers().iter().all(|&ix| match world.spec().container(ix) {
        Some(server_container) => {
            matches!(&server_container.program, Program::Server(server) if server.config.cluster_enabled)
        }
        None => false,
    });
    let servers = address::cluster_addresses(world.spec()).join(" ");
    let replicas = if run.shown_servers().len() < MIN_SERVERS_FOR_REPLICAS { 0 } else { 1 };
    is_cluster_enabled
        .then(|| format!("redis-cli --cluster create {servers} --cluster-replicas {replicas}"))
}

/// The place where a `redis-cli` runs. Inside a server's container, no network rule blocks it.
fn place_of(run: &Run, client: ClientId) -> Place {
    let mut clients = run.world().clients();
    clients.find(|view| view.id == client).map_or(Place::Host, |view| view.place)
}

/// Suggests a fallback node, if `silent` does not answer a prompt in `at` but another node does.
fn suggest_fallback(run: &Run, at: Place, silent: ContainerIx) -> Option<Suggestion> {
    let reason = availability::silence_reason(run, at, silent)?;
    let served = |ix: &&ContainerIx| run.world().slot_status(**ix) == SlotStatus::Served;
    let to = run.shown_servers().iter().find(served).copied().or_else(|| default_server(run))?;
    let since = availability::unavailable_since(run, at, silent, reason);
    let line =
        last_typed(run).filter(|(line, failed)| *failed && !redirects_back(run, line, silent));
    let line = line.map(|(line, _)| line.to_owned());
    availability::silence_reason_for_new_cli(run, to).is_none().then_some(Suggestion::Fallback {
        silent,
        reason,
        since,
        to,
        line,
    })
}

/// The `docker exec` line for a server that is unreachable from outside but answers inside its container.
pub(crate) fn exec_line_for_unreachable(
    run: &Run,
    node: ContainerIx,
    follow: bool,
) -> Option<String> {
    let (world, spec) = (run.world(), run.world().spec());
    let reason_outside = availability::silence_reason(run, command(spec, node, follow).0, node);
    let is_blocked =
        matches!(reason_outside, Some(NoReplyReason::Partitioned | NoReplyReason::Unroutable))
            && !spec.is_host_only();
    let answers_locally = !matches!(world.local_slot_status(node), SlotStatus::Silent(_));
    let port = address::port(spec, node).filter(|_| is_blocked && answers_locally)?;
    let cluster_flag = if follow { "-c " } else { "" };
    Some(format!("docker exec -it {} redis-cli {cluster_flag}-p {port}", run.container_name(node)))
}

/// The line for reconnecting after a missing password, or a redirection to a name that only containers can resolve.
pub(crate) fn reconnect_line(run: &Run, follow: bool) -> Option<String> {
    let (log, spec) = (run.log(), run.world().spec());
    let &typed = until(run.index().typed(), log.len()).last()?;
    let &last_output =
        until(run.index().terminals(), log.len()).last().filter(|at| typed < **at)?;
    let (EntryKind::Action(Action::Type { .. }), EntryKind::Output(_)) =
        (&log[typed].kind, &log[last_output].kind)
    else {
        return None;
    };
    let sent = first_command(run, &log[typed])?;
    let is_unknown =
        matches!(last_response(sent), Some(Response::ConnectionFailed(why)) if why == UNKNOWN_HOST);
    let is_unresolved = is_unknown && !spec.is_host_only();
    if !is_unresolved && sent.error_code() != Some("NOAUTH") {
        return None;
    }
    let node = default_server(run)?;
    let config = run.world().node(node)?.config();
    let password = config
        .requirepass
        .as_ref()
        .map(|secret| format!(" -a {}", for_shell(secret)))
        .unwrap_or_default();
    Some(match command(spec, node, follow) {
        (Place::Host, argv) if !is_unresolved && !announces_container_name(spec, node) => {
            format!("redis-cli {}{password}", argv.join(" "))
        }
        _ => format!(
            "docker exec -it {} redis-cli -c -p {}{password}",
            run.container_name(node),
            config.port
        ),
    })
}

/// The master that serves the key of the last GET or SET, which is where the user expects to be sent.
pub(crate) fn last_key_owner(run: &Run) -> Option<ContainerIx> {
    let mut words = last_typed(run)?.0.split_whitespace();
    let name = words.next()?.to_lowercase();
    let key = words.next().filter(|_| ["get", "set"].contains(&name.as_str()))?;
    let owner = run.world().availability().of(Slot::of(key.as_bytes())).owner;
    owner.filter(|ix| run.world().slot_status(*ix) == SlotStatus::Served)
}

/// Whether the last line failed for a key that `silent` still owns, so that no other node can answer it yet.
pub(crate) fn last_key_is_still_on(run: &Run, silent: ContainerIx) -> bool {
    let unanswered = last_typed(run).filter(|(_, failed)| *failed || was_connection_closed(run));
    let slot = unanswered.and_then(|(line, _)| slot_of(line));
    slot.is_some_and(|slot| run.world().availability().of(slot).owner == Some(silent))
}

fn slot_of(line: &str) -> Option<Slot> {
    line.split_whitespace().nth(1).map(|key| Slot::of(key.as_bytes()))
}

/// Whether any other node would redirect this line to `silent`, where it would wait again.
fn redirects_back(run: &Run, line: &str, silent: ContainerIx) -> bool {
    let Some(slot) = slot_of(line) else { return false };
    let slot_availability = run.world().availability();
    let span = slot_availability.of(slot);
    let waits = matches!(
        span.status,
        SlotStatus::Silent(NoReplyReason::Partitioned | NoReplyReason::Paused)
    );
    span.owner == Some(silent) && waits && 0 < slot_availability.served()
}

/// The last line that was typed to a node, and whether it got no answer from one.
fn last_typed(run: &Run) -> Option<(&str, bool)> {
    let log = run.log();
    let &log_index = until(run.index().typed(), log.len()).last()?;
    let EntryKind::Action(Action::Type { line, .. }) = &log[log_index].kind else { return None };
    let is_silent = until(run.index().terminals(), log.len()).last() == Some(&log_index);
    let is_unanswered = |sent: &Operation| {
        sent.outcome == Outcome::Waiting && sent.was_redirected()
            || matches!(last_response(sent), Some(Response::ConnectionFailed(_)))
    };
    Some((line, is_silent || first_command(run, &log[log_index]).is_some_and(is_unanswered)))
}

/// Whether the last line was redirected to a node that refused the connection.
pub(crate) fn was_redirected_to_closed_port(run: &Run) -> bool {
    let log = run.log();
    let last = |indexes| until(indexes, log.len()).last().map(|&log_index| &log[log_index]);
    let is_refusal = |shown: &Entry| matches!(&shown.kind, EntryKind::Output(it) if matches!(it.error, Some(KnownError::Refused(_))));
    last(run.index().terminals()).is_some_and(is_refusal)
        && last(run.index().typed())
            .and_then(|typed| first_command(run, typed))
            .is_some_and(Operation::was_redirected)
}

fn last_response(operation: &Operation) -> Option<&Response> {
    operation.attempts.last()?.response.as_ref().map(|(_, response)| response)
}

/// Whether the last line failed because the server had closed the prompt's connection.
pub(crate) fn was_connection_closed(run: &Run) -> bool {
    let log = run.log();
    let last = |indexes| until(indexes, log.len()).last().map(|&log_index| &log[log_index]);
    let (Some(typed), Some(shown)) = (last(run.index().typed()), last(run.index().terminals()))
    else {
        return false;
    };
    // After `SHUTDOWN` or Ctrl-C, redis-cli reports no error.
    let has_error =
        matches!(&shown.kind, EntryKind::Output(it) if it.stream == OutputStream::Stderr);
    // A subscriber has had its reply, and exits when it loses the connection.
    let has_exited = matches!(typed.kind, EntryKind::Action(Action::Type { client, .. }) if run.index().exit_code(client, log.len()).is_some());
    let is_closed = |sent: &Operation| {
        last_response(sent) == Some(&Response::NoReply)
            || has_exited && sent.outcome == Outcome::Acknowledged
    };
    has_error && first_command(run, typed).is_some_and(is_closed)
}

/// Suggests `--cluster check` and then `--cluster fix` if slots have no owner, or their owner failed before the run.
pub fn fix(run: &Run) -> Option<String> {
    let world = run.world();
    let entry_node = default_server(run)?;
    let (_, slot_availability) = run.timeline().availability().last()?;
    let unowned = slot_availability.count(|answer| answer == SlotStatus::Unowned);
    let never_ran = |ix| world.state(ix) == ContainerState::Created;
    let is_covered = unowned == 0 && !slot_availability.owners().into_iter().any(never_ran);
    if is_covered || world.node(entry_node)?.cluster().size() < 2 {
        return None;
    }
    let place = world.spec().servers().position(|(ix, _)| ix == entry_node)?;
    let address = address::cluster_addresses(world.spec()).into_iter().nth(place)?;
    let log = run.log();
    let last = until(run.index().typed(), log.len()).last().map(|&place| &log[place].kind);
    let has_run = |name| match last {
        Some(EntryKind::Action(Action::Shell { line, at })) => {
            runs_cluster_command(run, line, *at, name)
        }
        _ => false,
    };
    // If `fix` refuses, its own output explains why and what forcing it would cost.
    if has_run("fix") {
        return None;
    }
    let action = if has_run("check") { "fix" } else { "check" };
    Some(format!("redis-cli --cluster {action} {address}"))
}

/// Whether one of the commands of a shell line is `redis-cli --cluster NAME`.
fn runs_cluster_command(run: &Run, line: &str, at: Place, name: &str) -> bool {
    pipelines(line).iter().flatten().any(|words| {
        let ConsoleCommand::Cli { argv, .. } = of_words(words, run.world().spec(), at) else {
            return false;
        };
        args::parse(&argv).is_ok_and(|options| options.cluster.is_some_and(|it| it.name == name))
    })
}

/// The next command to try: a first SET, and then a GET of the key that was written.
fn next_command(run: &Run) -> Option<String> {
    let log = run.log();
    let typed = until(run.index().typed(), log.len());
    if typed.is_empty() {
        return Some(FIRST_COMMAND.to_owned());
    }
    let mut lines = typed.iter().rev().filter_map(|&log_index| match &log[log_index].kind {
        EntryKind::Action(Action::Type { line, .. }) => Some((log_index, line.as_str())),
        _ => None,
    });
    let (log_index, line) = lines.next()?;
    // redis-cli only notices a restarted server when a line fails. Repeating the line reconnects.
    if was_connection_closed(run) {
        return Some(line.to_owned());
    }
    let mut words = line.split_whitespace();
    let (name, key) = (words.next()?.to_lowercase(), words.next()?);
    // Suggest reading a key again once something important has happened.
    let major_entries =
        run.index().at_least(crate::simulation::run::log_importance::Importance::Major);
    let has_changed = until(major_entries, log.len()).last().is_some_and(|&last| log_index < last);
    (name == "set" || (name == "get" && has_changed)).then(|| format!("get {key}"))
}
