//! Collects the lines that were typed into each redis-cli of a run, so that `lab.sh` can pipe them into that program.

use crate::sim::{Action, ClientId, Entry, EntryId, EntrySource};
use slotlab_client_tools::cli::args::reads_commands;
use std::collections::{BTreeMap, BTreeSet};

/// The lines typed into each program that the user started, by the log entry of its start.
#[derive(Default)]
pub(super) struct TypedLines {
    started: BTreeMap<ClientId, EntryId>,
    answers: BTreeMap<EntryId, Vec<String>>,
}

impl TypedLines {
    /// Matches clients to the entries that started them. A program that runs a command is identified by its first
    /// output. An interactive one prints nothing before its first line, so that line goes to the oldest one that has
    /// had no input. What was typed to `scripts` is left out.
    pub(super) fn read(entries: &[Entry], scripts: &BTreeSet<ClientId>) -> TypedLines {
        let mut typed = TypedLines::default();
        // The interactive programs that have had no input yet.
        let mut awaiting_input: Vec<EntryId> = Vec::new();
        let mut non_interactive: Vec<EntryId> = Vec::new();
        for entry in entries {
            match (entry.action(), entry.source) {
                (Some(Action::OpenClient { argv, .. }), _) if reads_commands(argv) => {
                    awaiting_input.push(entry.id);
                }
                (Some(Action::OpenClient { .. }), _) => non_interactive.push(entry.id),
                (Some(Action::Type { client, line }), _) if !scripts.contains(client) => {
                    if !typed.started.contains_key(client) && !awaiting_input.is_empty() {
                        typed.started.insert(*client, awaiting_input.remove(0));
                    }
                    if let Some(start) = typed.started.get(client) {
                        typed.answers.entry(*start).or_default().push(line.clone());
                    }
                }
                (_, EntrySource::Client(client)) => {
                    if let Some(start) = entry.caused_by().filter(|id| non_interactive.contains(id))
                    {
                        typed.started.entry(client).or_insert(start);
                    }
                }
                _ => {}
            }
        }
        typed
    }
    /// The entry that started a client, if the user started it.
    pub(super) fn start_of(&self, client: ClientId) -> Option<EntryId> {
        self.started.get(&client).copied()
    }
    /// All lines typed into the program that this entry started.
    pub(super) fn answers(&self, start: EntryId) -> &[String] {
        self.answers.get(&start).map_or(&[], Vec::as_slice)
    }
}
