//! Determines whether a typed command has failed, from its exit status or its Redis reply.

use super::shell::ShellReply;
use super::shell::command::{self, ConsoleCommand};
use super::shell::direct::docker_call;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::primitives::quote;
use slotlab_engine::sim::history::{ClientKind, History, Operation, Outcome};
use slotlab_engine::sim::{Action, Entry, EntryId, EntryKind};

/// How a command has failed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Failure<'a> {
    /// The shell, Docker or redis-cli refused it, or its exit status is not 0.
    ExitStatus,
    /// One of its Redis commands got `ERR`, or the last one got the error with this code or no connection.
    Rejected(Option<&'a str>),
}

/// The number of the first operation that began after this entry.
pub(crate) fn first_operation_after(history: &History, entry: EntryId) -> u64 {
    let (mut first, mut end) = (0, history.end());
    while first < end {
        let middle = first.midpoint(end);
        if history.numbered(middle).is_none_or(|it| it.after < entry) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    first
}

/// The first command that a `redis-cli` has sent for the line `typed`.
pub(crate) fn first_command<'a>(run: &'a Run, typed: &Entry) -> Option<&'a Operation> {
    let history = run.world().history();
    let later = first_operation_after(history, typed.id)..history.end();
    // The programs of a script are clients of their own, which start after it.
    let is_from_line = |it: &Operation| match typed.kind {
        EntryKind::Action(Action::Type { client, .. }) => client <= it.client,
        _ => true,
    };
    later
        .filter_map(|it| history.numbered(it))
        .find(|it| it.kind == ClientKind::RedisCli && !it.is_auxiliary && is_from_line(it))
}

/// The lines that were typed from this index of the log on and have failed.
pub(crate) fn failures(run: &Run, since: usize) -> Vec<(&str, Failure<'_>)> {
    let log = run.log();
    let typed = until(run.index().typed(), log.len()).iter().filter(|at| since <= **at);
    let lines: Vec<(&Entry, &str)> = typed
        .filter_map(|&at| match &log[at].kind {
            EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }) => {
                Some((&log[at], line.as_str()))
            }
            _ => None,
        })
        .collect();
    let failed = lines.iter().enumerate().filter_map(|(nth, &(entry, line))| {
        Some((line, failure(run, entry, lines.get(nth + 1).map(|(next, _)| next.id))?))
    });
    failed.collect()
}

/// The failure of the line `typed`, if any. `next` is the line that was typed after it.
fn failure<'a>(run: &'a Run, typed: &Entry, next: Option<EntryId>) -> Option<Failure<'a>> {
    // A program starts in the entry after its line.
    let client = run.branch_data().terminals.client_in(typed.id..=EntryId(typed.id.0 + 1));
    let status = client.and_then(|client| run.index().exit_code(client, run.log().len()));
    let is_shell = matches!(typed.kind, EntryKind::Action(Action::Shell { .. }));
    if is_refused(run, typed) || is_shell && status.is_some_and(|status| status != 0) {
        return Some(Failure::ExitStatus);
    }
    let own = run.world().history().operations().filter(|it| {
        let is_meanwhile = typed.id <= it.after && next.is_none_or(|next| it.after < next);
        // The programs of a script are clients of their own.
        let is_own =
            Some(it.client) == client || is_shell && client.is_some_and(|own| own < it.client);
        let is_workload = matches!(it.kind, ClientKind::Application | ClientKind::Load);
        is_meanwhile && is_own && !it.is_auxiliary && !is_workload
    });
    // A script may retry after other errors, but `ERR` means that a command is wrong.
    let rejected = own
        .max_by_key(|it| it.error_code() == Some("ERR"))
        .filter(|it| it.outcome == Outcome::Rejected)?;
    Some(Failure::Rejected(rejected.error_code()))
}

/// Whether the console or redis-cli answered a line with an error, without running it.
pub(crate) fn is_refused(run: &Run, typed: &Entry) -> bool {
    if let EntryKind::Action(Action::Type { line, client }) = &typed.kind {
        let is_redis_cli =
            run.branch_data().terminals.get(*client).is_some_and(|it| it.is_interactive);
        return is_redis_cli && quote::split(line.as_bytes()).is_none();
    }
    let EntryKind::Action(Action::Shell { line, at, .. }) = &typed.kind else { return false };
    match run.reply(typed) {
        Some(ShellReply::Unknown(_) | ShellReply::NoDocker) => true,
        Some(ShellReply::Plan(plan)) => !plan.errors.is_empty(),
        // Such a call runs as a script unless Docker refuses it (`shell::direct`).
        Some(ShellReply::Text(_)) if docker_call(line).is_some() => matches!(
            command::parse(line, run.world().spec(), *at).map(|it| it.command),
            Some(ConsoleCommand::Output(_) | ConsoleCommand::Cli { .. })
        ),
        _ => false,
    }
}
