//! Which redis-cli was typed to: whoever types the same again starts it with all of its lines at once.

use crate::cli::args::reads_commands;
use crate::internal::action::{ScriptMode, SimAction};
use crate::internal::sim::EntryExt;
use crate::sim::{ClientId, Entry, EntryId, Who};
use std::collections::BTreeMap;

/// What was typed to each redis-cli that somebody started, by the entry that tells of its start.
#[derive(Default)]
pub(super) struct TypedLines {
    started: BTreeMap<ClientId, EntryId>,
    answers: BTreeMap<EntryId, Vec<String>>,
}

impl TypedLines {
    /// A program that carries out a command tells whose it is with its first output; one that reads commands says
    /// nothing before the first line, which goes to the oldest that has heard none.
    pub(super) fn read(entries: &[Entry]) -> TypedLines {
        let mut typed = TypedLines::default();
        // Those to whom nobody has typed yet.
        let mut fresh: Vec<EntryId> = Vec::new();
        let mut programs: Vec<EntryId> = Vec::new();
        for entry in entries {
            match (entry.action(), entry.who) {
                (Some(SimAction::OpenClient { argv, .. }), _) if reads_commands(argv) => {
                    fresh.push(entry.id);
                }
                (
                    Some(
                        SimAction::OpenClient { .. }
                        | SimAction::Script { mode: ScriptMode::Terminal, .. },
                    ),
                    _,
                ) => programs.push(entry.id),
                (Some(SimAction::Type { client, line }), _) => {
                    if !typed.started.contains_key(client) && !fresh.is_empty() {
                        typed.started.insert(*client, fresh.remove(0));
                    }
                    if let Some(start) = typed.started.get(client) {
                        typed.answers.entry(*start).or_default().push(line.clone());
                    }
                }
                (_, Who::Client(client)) => {
                    if let Some(start) = entry.because().filter(|id| programs.contains(id)) {
                        typed.started.entry(client).or_insert(start);
                    }
                }
                _ => {}
            }
        }
        typed
    }
    /// The start of a client, if somebody started it.
    pub(super) fn start_of(&self, client: ClientId) -> Option<EntryId> {
        self.started.get(&client).copied()
    }
    /// All that was typed to who was started there.
    pub(super) fn answers(&self, start: EntryId) -> &[String] {
        self.answers.get(&start).map_or(&[], Vec::as_slice)
    }
}
