//! The state that a run keeps for each branch besides its timeline: terminals, shell replies, stories and a log index.
//!
//! A branch forks when the user acts in the past. The new branch keeps the earlier terminal state, but its log is
//! indexed again, since its future may differ.

use super::changes::Baseline;
use super::log_index::{Index, KnownClients};
use super::operations::Operations;
use super::placement::ServerPlacement;
use super::story_steps::{NarrationStep, narration_steps};
use crate::simulation::console::shell::reply::ShellReply;
use crate::simulation::console::terminal::Terminals;
use slotlab_common::model::Spec;
use slotlab_engine::sim::{ClientId, Entry, EntryId, Place};
use slotlab_engine::story::Stories;
use slotlab_engine::timeline::{Timeline, clone_reusing};
use std::collections::BTreeMap;

/// The terminal state and derived data of one branch.
#[derive(Clone, Debug)]
pub(crate) struct BranchData {
    pub(crate) terminals: Terminals,
    pub(crate) index: Index,
    /// The server failures in this branch and their consequences.
    pub(crate) stories: Stories,
    /// The narrated steps of `stories` and `operations`.
    pub(crate) narration_steps: Vec<NarrationStep>,
    /// The stories and the number of the operations' chapters from which those steps were computed.
    narrated: (Stories, usize),
    pub(crate) operations: Operations,
    pub(crate) placement: ServerPlacement,
    /// The client that each action started, by the index of the action.
    pub(crate) started_clients: Vec<Option<ClientId>>,
    /// The moment before each action that may change something, with the index of the action.
    pub(super) baselines: Vec<(usize, Baseline)>,
    /// The prompts at which lines were typed, by the entry of the line.
    prompts: BTreeMap<EntryId, (Option<ClientId>, String)>,
    /// The shell's reply to each line, by the line's log entry. It is determined by the line and its time.
    replies: BTreeMap<EntryId, ShellReply>,
}

/// The host or container in which each client runs or ran.
pub(crate) type ClientPlaces = BTreeMap<ClientId, Place>;

impl BranchData {
    /// `spec` is the spec that the run was built from, because Compose does not manage servers that are added later.
    pub(crate) fn new(spec: &Spec, placement: ServerPlacement) -> BranchData {
        BranchData {
            terminals: Terminals::default(),
            index: Index::new(spec),
            placement,
            stories: Stories::default(),
            operations: Operations::default(),
            narration_steps: Vec::new(),
            narrated: Default::default(),
            started_clients: Vec::new(),
            baselines: Vec::new(),
            prompts: BTreeMap::new(),
            replies: BTreeMap::new(),
        }
    }
    /// The state for a branch that forks from this one at `entry`. Terminal input from `entry` on is dropped.
    pub(crate) fn fork(
        &self,
        spec: &Spec,
        placement: ServerPlacement,
        entry: EntryId,
    ) -> BranchData {
        let mut data = BranchData {
            terminals: self.terminals.clone(),
            prompts: self.prompts.clone(),
            started_clients: self.started_clients.clone(),
            baselines: self.baselines.clone(),
            replies: self.replies.clone(),
            operations: self.operations.for_new_branch(),
            ..BranchData::new(spec, placement)
        };
        data.terminals.forget_from(entry);
        data.prompts.split_off(&entry);
        data.replies.split_off(&entry);
        data
    }
    /// A clone that takes from `spare` what precedes the entry of `log` at `last_shared`, which both have.
    pub(super) fn clone_reusing(
        &self,
        spare: BranchData,
        log: &[Entry],
        last_shared: usize,
    ) -> BranchData {
        let entry = &log[last_shared];
        let baselines = self.baselines.partition_point(|it| it.1.at < entry.at);
        BranchData {
            terminals: self.terminals.clone(),
            index: self.index.clone_reusing(spare.index, last_shared),
            stories: self.stories.clone(),
            narration_steps: self.narration_steps.clone(),
            narrated: self.narrated.clone(),
            operations: self.operations.clone(),
            placement: self.placement.clone(),
            started_clients: self.started_clients.clone(),
            baselines: clone_reusing(&self.baselines, spare.baselines, baselines),
            prompts: clone_map_reusing(&self.prompts, spare.prompts, entry.id),
            replies: clone_map_reusing(&self.replies, spare.replies, entry.id),
        }
    }
    /// Indexes the new log entries, and updates the stories and narration steps.
    pub(crate) fn index_new_entries(&mut self, timeline: &Timeline, places: &ClientPlaces) {
        let clients = BranchClients { terminals: &self.terminals, places };
        self.index.read(timeline.whole_log(), timeline.world().spec(), &clients);
        self.stories.read_branch(timeline);
        let chapters = self.operations.all().map(|(_, it)| it.chapters.len()).sum();
        if !self.stories.is_unchanged_since(&self.narrated.0) || chapters != self.narrated.1 {
            self.narration_steps = narration_steps(&self.stories, &self.operations);
            self.narrated = (self.stories.clone(), chapters);
        }
    }
    /// Notes the action with this index in place of any later ones. Actions of one moment share the first baseline.
    pub(super) fn record_action(
        &mut self,
        index: usize,
        client: Option<ClientId>,
        baseline: Option<Baseline>,
    ) {
        self.started_clients.resize(index, None);
        self.started_clients.push(client);
        self.baselines.truncate(self.baselines.partition_point(|it| it.0 < index));
        let last = self.baselines.last().map(|it| it.1.at);
        self.baselines.extend(baseline.filter(|it| last != Some(it.at)).map(|it| (index, it)));
    }
    pub(crate) fn record_prompt(
        &mut self,
        line: EntryId,
        client: Option<ClientId>,
        prompt: String,
    ) {
        self.prompts.insert(line, (client, prompt));
    }
    pub(crate) fn record_reply(&mut self, line: EntryId, reply: ShellReply) {
        self.replies.insert(line, reply);
    }
    /// The prompt at which a line was typed.
    pub(crate) fn prompt(&self, line: EntryId) -> &str {
        self.prompts.get(&line).map_or("", |(_, prompt)| prompt)
    }
    /// The shell's reply to a line.
    pub(crate) fn reply(&self, line: EntryId) -> Option<&ShellReply> {
        self.replies.get(&line)
    }
    /// The prompt at which a terminal's last line was typed.
    pub(crate) fn last_prompt(&self, client: ClientId) -> Option<&str> {
        let mut typed = self.prompts.values().rev();
        typed.find(|(typed_to, _)| *typed_to == Some(client)).map(|(_, prompt)| prompt.as_str())
    }
}

/// A copy of `source` that keeps the values of `spare` before the entry `end`.
fn clone_map_reusing<T: Clone>(
    source: &BTreeMap<EntryId, T>,
    mut spare: BTreeMap<EntryId, T>,
    end: EntryId,
) -> BTreeMap<EntryId, T> {
    spare.split_off(&end);
    spare.extend(source.range(end..).map(|(entry, value)| (*entry, value.clone())));
    spare
}

struct BranchClients<'a> {
    terminals: &'a Terminals,
    places: &'a ClientPlaces,
}

impl KnownClients for BranchClients<'_> {
    fn is_terminal(&self, client: ClientId) -> bool {
        self.terminals.get(client).is_some()
    }
    fn place(&self, client: ClientId) -> Option<Place> {
        self.places.get(&client).copied()
    }
}
