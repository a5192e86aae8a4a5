//! The "Why?" button, which explains a cluster error, a surprising reply, a line of `--cluster create` or a line of `CLUSTER NODES`. This
//! file finds the command that produced a line.

pub(crate) mod surprise;
pub(crate) mod view;

use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, Entry, EntryKind};
use slotlab_ui_protocol::messages::why::is_create_line;

/// The last line typed at or before `at`, with its log entry.
pub(crate) fn command_before(run: &Run, at: Time) -> Option<(&Entry, &str)> {
    let log = run.log();
    let typed =
        until(run.index().typed(), log.len()).iter().rev().map(|log_index| &log[*log_index]);
    typed.filter(|entry| entry.at <= at).find_map(|entry| Some((entry, typed_line(entry)?)))
}

pub(crate) fn typed_line(entry: &Entry) -> Option<&str> {
    match &entry.kind {
        EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }) => Some(line),
        _ => None,
    }
}

/// Whether a printed line comes from `--cluster create`. Other `--cluster` commands print some of the same lines.
pub(crate) fn is_of_create(run: Option<&Run>, line: &str, at: Time) -> bool {
    let command = run.and_then(|run| command_before(run, at)).map_or("", |(_, line)| line);
    is_create_line(line) && (!command.contains("--cluster") || command.contains("create"))
}
