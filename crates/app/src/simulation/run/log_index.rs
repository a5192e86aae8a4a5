//! An index of a branch's log, which lists the positions of each kind of entry that the page shows.
//!
//! It is updated as the log grows, so the cost of a refresh depends on what is shown, not on the length of the run. It
//! covers the whole log of one branch; callers cut a list at the cursor with [`until`]. A new branch builds a new
//! index.

use super::log_importance::{Importance, importance};
use crate::simulation::console::terminal::is_manager;
use slotlab_common::model::action::ScriptMode;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{ServerEvent, Spec};
use slotlab_engine::sim::docker::{ComposeUp, start_error};
use slotlab_engine::sim::entry::Cause;
use slotlab_engine::sim::{Action, ClientId, ContainerEvent, Entry, EntryKind, EntrySource, Place};
use slotlab_engine::timeline::clone_reusing;
use std::collections::{BTreeMap, BTreeSet};

/// A line that Docker shows after `docker compose up -d`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DockerLine {
    /// The log position of the entry that completed the line.
    pub position: usize,
    /// The container that the line belongs to.
    pub container: ContainerIx,
    /// The content of the line.
    pub output: DockerOutput,
}

/// The content of a line of Docker's output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DockerOutput {
    /// A line that the container printed.
    Line(String),
    /// The container exited with this code.
    Exited(i32),
    /// Docker could not start the container, for this reason.
    Refused(String),
}

/// Information about clients that the log does not contain.
pub(crate) trait KnownClients {
    /// Whether it is one of the learner's terminals.
    fn is_terminal(&self, client: ClientId) -> bool;
    /// Where it runs or ran.
    fn place(&self, client: ClientId) -> Option<Place>;
}

/// Lists of log positions by kind of entry. Positions count from 0, and each list is ascending.
#[derive(Clone, PartialEq, Debug)]
pub struct Index {
    /// How many entries were read.
    entries_read: usize,
    by_importance: [Vec<usize>; 2],
    by_container: Vec<Vec<usize>>,
    logged: Vec<Vec<usize>>,
    terminals: Vec<usize>,
    typed: Vec<usize>,
    compose_up: ComposeUp,
    up_steps: Vec<usize>,
    printed: Vec<DockerLine>,
    /// Each of the learner's programs that has ended, in the order of their ids, with its log position and exit code.
    exits: Vec<(ClientId, usize, i32)>,
    /// The unterminated last line of each job's output.
    partial_lines: BTreeMap<ClientId, String>,
    writes: Vec<usize>,
    key_workloads: Vec<usize>,
    membership: Vec<usize>,
    /// The servers that have had a master.
    replicas: BTreeSet<ContainerIx>,
    replica_moves: Vec<usize>,
}

/// The prefix of an ascending list of log positions that lies before `end`.
pub fn until(positions: &[usize], end: usize) -> &[usize] {
    &positions[..positions.partition_point(|&position| position < end)]
}

impl Index {
    pub(crate) fn new(spec: &Spec) -> Index {
        Index {
            entries_read: 0,
            by_importance: [Vec::new(), Vec::new()],
            by_container: vec![Vec::new(); spec.containers.len()],
            logged: vec![Vec::new(); spec.containers.len()],
            terminals: Vec::new(),
            typed: Vec::new(),
            compose_up: ComposeUp::new(spec),
            up_steps: Vec::new(),
            printed: Vec::new(),
            exits: Vec::new(),
            partial_lines: BTreeMap::new(),
            writes: Vec::new(),
            key_workloads: Vec::new(),
            membership: Vec::new(),
            replicas: BTreeSet::new(),
            replica_moves: Vec::new(),
        }
    }
    /// A clone that takes from `spare` the lines before the log position `end`, up to which the logs are the same.
    pub(super) fn clone_reusing(&self, spare: Index, end: usize) -> Index {
        let printed = self.printed.partition_point(|line| line.position < end);
        Index {
            printed: clone_reusing(&self.printed, spare.printed, printed),
            entries_read: self.entries_read,
            by_importance: self.by_importance.clone(),
            by_container: self.by_container.clone(),
            logged: self.logged.clone(),
            terminals: self.terminals.clone(),
            typed: self.typed.clone(),
            compose_up: self.compose_up.clone(),
            up_steps: self.up_steps.clone(),
            exits: self.exits.clone(),
            partial_lines: self.partial_lines.clone(),
            writes: self.writes.clone(),
            key_workloads: self.key_workloads.clone(),
            membership: self.membership.clone(),
            replicas: self.replicas.clone(),
            replica_moves: self.replica_moves.clone(),
        }
    }
    /// The entries of at least this importance. `Routine` entries are never included.
    pub fn at_least(&self, importance: Importance) -> &[usize] {
        match importance {
            Importance::Routine | Importance::Minor => &self.by_importance[0],
            Importance::Major => &self.by_importance[1],
        }
    }
    /// Lines that a container's server wrote into its own log.
    pub fn logged(&self, ix: ContainerIx) -> &[usize] {
        self.logged.get(usize::from(ix.0)).map_or(&[], Vec::as_slice)
    }
    /// The entries about a container, except for its server's own log lines.
    pub fn of(&self, ix: ContainerIx) -> &[usize] {
        self.by_container.get(usize::from(ix.0)).map_or(&[], Vec::as_slice)
    }
    /// The lines that the learner typed, the output of their terminals, and the bytes that external clients sent.
    pub fn terminals(&self) -> &[usize] {
        &self.terminals
    }
    /// Lines that the learner typed, or had the page pipe into `redis-cli`.
    pub fn typed(&self) -> &[usize] {
        &self.typed
    }
    /// The steps that `docker compose up -d` performed.
    pub(crate) fn up_steps(&self) -> &[usize] {
        &self.up_steps
    }
    /// The container output that Docker showed afterwards.
    pub fn printed(&self) -> &[DockerLine] {
        &self.printed
    }
    /// Writes of applications.
    pub fn writes(&self) -> &[usize] {
        &self.writes
    }
    /// The results of adding keys, and the changes of the traffic.
    pub(crate) fn key_workloads(&self) -> &[usize] {
        &self.key_workloads
    }
    /// The entries in which a replica was told to follow another master, or migrated to one.
    pub(crate) fn replica_moves(&self) -> &[usize] {
        &self.replica_moves
    }
    /// The entries in which a node forgot or met another, starting with the first in which one was forgotten.
    pub(super) fn membership(&self) -> &[usize] {
        &self.membership
    }
    /// The exit code of one of the learner's programs, if it ended within the first `end` log entries.
    pub fn exit_code(&self, client: ClientId, end: usize) -> Option<i32> {
        let (_, position, code) =
            self.exits[self.exits.binary_search_by_key(&client, |it| it.0).ok()?];
        (position < end).then_some(code)
    }

    /// Indexes the log entries that were added since the last call.
    pub(crate) fn read(&mut self, log: &[Entry], spec: &Spec, clients: &impl KnownClients) {
        for (position, entry) in log.iter().enumerate().skip(self.entries_read) {
            self.index_entry(position, entry, log, spec, clients);
        }
        self.entries_read = log.len();
    }

    fn index_entry(
        &mut self,
        position: usize,
        entry: &Entry,
        log: &[Entry],
        spec: &Spec,
        clients: &impl KnownClients,
    ) {
        let level = importance(entry);
        if Importance::Minor <= level {
            self.by_importance[0].push(position);
        }
        if Importance::Major <= level {
            self.by_importance[1].push(position);
        }
        if matches!(entry.kind, EntryKind::Write(_)) {
            self.writes.push(position);
        }
        if let EntryKind::KeysAdded { .. } | EntryKind::Action(Action::SetTraffic { .. }) =
            &entry.kind
        {
            self.key_workloads.push(position);
        }
        match entry.server_event() {
            Some(ServerEvent::NodeJoined { .. }) if self.membership.is_empty() => {}
            Some(ServerEvent::NodeJoined { .. } | ServerEvent::Forgotten { .. }) => {
                self.membership.push(position)
            }
            _ => {}
        }
        match (entry.source, entry.server_event()) {
            (EntrySource::Container(ix), Some(ServerEvent::SyncStarted { .. })) => {
                _ = self.replicas.insert(ix)
            }
            (
                EntrySource::Container(ix),
                Some(ServerEvent::BecameReplica {
                    why: ReplicaReason::Command | ReplicaReason::Migrated,
                    ..
                }),
            ) if self.replicas.contains(&ix) => {
                self.replica_moves.push(position);
            }
            _ => {}
        }
        if self.compose_up.handle_entry(spec, entry) {
            self.up_steps.push(position);
        }
        match entry.source {
            EntrySource::User => self.index_user_entry(position, entry, log),
            EntrySource::Client(client) => {
                self.index_client_entry(position, entry, client, clients)
            }
            EntrySource::Container(ix) => self.index_container_entry(position, entry, ix, log),
        }
    }

    fn index_user_entry(&mut self, position: usize, entry: &Entry, log: &[Entry]) {
        let before = position.checked_sub(1).and_then(|before| log[before].action());
        let follows_shell_line = matches!(before, Some(Action::Shell { .. }));
        match &entry.kind {
            EntryKind::Action(Action::Type { .. } | Action::Shell { .. }) => {
                self.terminals.push(position);
                self.typed.push(position);
            }
            EntryKind::Action(
                Action::RunJob { stdin: Some(_), .. }
                | Action::Script { mode: ScriptMode::Procedure, .. },
            ) => self.typed.push(position),
            // Without a preceding shell line, this action is the only record of the command.
            EntryKind::Action(Action::OpenClient { argv, .. })
                if is_manager(argv) && !follows_shell_line =>
            {
                self.terminals.push(position);
            }
            EntryKind::Action(Action::Bytes { .. } | Action::Interrupt(_)) => {
                self.terminals.push(position);
            }
            _ => {}
        }
    }

    fn index_client_entry(
        &mut self,
        position: usize,
        entry: &Entry,
        client: ClientId,
        clients: &impl KnownClients,
    ) {
        let in_terminal = clients.is_terminal(client);
        match (&entry.kind, clients.place(client)) {
            (EntryKind::Output(_), _) if in_terminal => self.terminals.push(position),
            (EntryKind::Ended(code), _) if in_terminal => {
                match self.exits.binary_search_by_key(&client, |it| it.0) {
                    Ok(at) => self.exits[at] = (client, position, *code),
                    Err(at) => self.exits.insert(at, (client, position, *code)),
                }
            }
            (EntryKind::Output(output), Some(Place::Container(container))) => {
                let mut text = self.partial_lines.remove(&client).unwrap_or_default();
                text.push_str(&String::from_utf8_lossy(&output.bytes));
                let (lines, rest) =
                    text.rsplit_once('\n').map_or((None, &*text), |(l, r)| (Some(l), r));
                for line in lines.iter().flat_map(|lines| lines.split('\n')) {
                    self.printed.push(DockerLine {
                        position,
                        container,
                        output: DockerOutput::Line(line.to_owned()),
                    });
                }
                if !rest.is_empty() {
                    self.partial_lines.insert(client, rest.to_owned());
                }
            }
            (EntryKind::Ended(_), Some(Place::Container(container))) => {
                if let Some(line) = self.partial_lines.remove(&client) {
                    self.printed.push(DockerLine {
                        position,
                        container,
                        output: DockerOutput::Line(line),
                    });
                }
            }
            _ => {}
        }
    }

    fn index_container_entry(
        &mut self,
        position: usize,
        entry: &Entry,
        container: ContainerIx,
        log: &[Entry],
    ) {
        let lists =
            if entry.logged().is_some() { &mut self.logged } else { &mut self.by_container };
        // The container may have been added to the running lab.
        let nth = usize::from(container.0);
        lists.resize(lists.len().max(nth + 1), Vec::new());
        lists[nth].push(position);
        let output = match &entry.kind {
            EntryKind::Logged(line) => {
                for line in line.format(entry.at).trim_end().split('\n') {
                    self.printed.push(DockerLine {
                        position,
                        container,
                        output: DockerOutput::Line(line.to_owned()),
                    });
                }
                return;
            }
            // Docker watches only a container's first process, which is still running.
            EntryKind::Container(ContainerEvent::Exited(_)) if killed_inside(entry, log) => return,
            _ if let Some(code) = entry.exit_code() => DockerOutput::Exited(code),
            EntryKind::Container(event) => match start_error(*event) {
                Some(why) => DockerOutput::Refused(why),
                None => return,
            },
            _ => return,
        };
        if self.compose_up.ended_at().is_some_and(|up_ended_at| up_ended_at < entry.at) {
            self.printed.push(DockerLine { position, container, output });
        }
    }
}

/// Whether the user killed only the server process, leaving its container running.
fn killed_inside(exited: &Entry, log: &[Entry]) -> bool {
    let Some(Cause::Entry(cause_id)) = exited.cause else { return false };
    let found = log.binary_search_by_key(&cause_id, |entry| entry.id);
    found.is_ok_and(|position| {
        matches!(log[position].kind, EntryKind::Action(Action::KillProcess(_)))
    })
}
