//! Runs the clients that add key sets to a cluster, tracks their progress, and records their pipelined calls.

use super::process::Process;
use crate::sim::World;
use crate::sim::client::ClientKind;
use crate::sim::entry::{EntryKind, EntrySource, Log, Trace};
use crate::sim::history::{self, Outcome};
use crate::sim::ids::ClientId;
use slotlab_client_tools::client::machine::CallId;
use slotlab_client_tools::client::machine::pipeline::FailureCause;
use slotlab_client_tools::key_set::{KeySet, MAX_BULK_BYTES, MAX_BULK_KEYS};
use slotlab_client_tools::workload::keys::KeyProcess;
use slotlab_client_tools::workload::keys::adding::{AddProgress, MAX_RECORDED_KEYS};
use slotlab_client_tools::workload::keys::spec::key_set;
use slotlab_common::model::action::Place;
use slotlab_common::model::key_workload::AddKeys;
use slotlab_common::primitives::{Argv, Slot};

/// The clients that add keys.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct KeyWriters {
    /// The clients that are still adding keys, oldest first.
    running: Vec<ClientId>,
    /// The size of the data once the running sets are complete, without their values.
    planned_bytes: u64,
    /// The result of the set that ended last.
    result: Option<AddProgress>,
    /// Whether that set was refused, and none has begun or ended since.
    is_refused: bool,
}

/// The progress of the newest key set that is being added, or else the result of the one that ended last.
pub fn add_progress(world: &World) -> Option<&AddProgress> {
    let writers = &world.clients.key_writers;
    world.running_progress().next_back().filter(|_| !writers.is_refused).or(writers.result.as_ref())
}

/// Whether a key set has writes that are not sent or not answered yet.
pub fn is_adding_keys(world: &World) -> bool {
    !world.clients.key_writers.running.is_empty()
}

impl World {
    /// Starts a client that writes a key set. `None` if the set is invalid or would exceed the size limits.
    pub(in crate::sim) fn add_keys(
        &mut self,
        at: Place,
        spec: &AddKeys,
        trace: &mut Trace<'_>,
    ) -> Option<ClientId> {
        let keys = key_set(spec).ok()?;
        let (count, bytes) = self.size_after_adding(spec, &keys);
        self.clients.key_writers.is_refused = MAX_BULK_KEYS < count || MAX_BULK_BYTES < bytes;
        if self.clients.key_writers.is_refused {
            self.clients.key_writers.result = Some(AddProgress::over_limit(spec.count));
            return None;
        }
        self.clients.key_writers.planned_bytes = bytes;
        self.history.has_unrecorded_writes |= MAX_RECORDED_KEYS < spec.count;
        let seeds = self.seed_addresses(at, &spec.access.seeds);
        let process = KeyProcess::adding(keys, &spec.access, &seeds, self.seed);
        self.clients.key_writers.running.push(ClientId(self.clients.next_id()));
        Some(self.add_application(at, Process::Keys(Box::new(process)), trace))
    }

    pub(in crate::sim) fn cancel_adding_keys(&mut self, log: &mut dyn Log) {
        for client in self.clients.key_writers.running.clone() {
            if let Some(process) = self.key_process_mut(client) {
                process.cancel();
            }
            self.end_pipelined_calls(client, log);
        }
    }

    pub(super) fn key_process_mut(&mut self, client: ClientId) -> Option<&mut KeyProcess> {
        match &mut self.application_mut(client)?.process {
            Process::Keys(process) => Some(process),
            Process::Writer(_) => None,
        }
    }

    pub(super) fn begin_pipelined_call(&mut self, client: ClientId, call: CallId, command: Argv) {
        let Some(id) = self.begin_operation((client, history::ClientKind::Load), command, false)
        else {
            return;
        };
        let Some(application) = self.application_mut(client) else { return };
        application.operations.push_back((call, id));
    }

    /// Records the calls that have ended, and ends the client after its last.
    pub(super) fn end_pipelined_calls(&mut self, client: ClientId, log: &mut dyn Log) {
        let Some(process) = self.key_process_mut(client) else { return };
        for (call, result) in process.take_ended() {
            let Some(application) = self.application_mut(client) else { return };
            let (outcome, node) = match &result {
                Ok((address, _)) => {
                    (Outcome::Acknowledged, application.nodes.get(address).copied())
                }
                Err(FailureCause::NoReply) => (Outcome::Unknown, None),
                Err(_) => (Outcome::Rejected, None),
            };
            if let Some(id) = application.operation(call) {
                self.end_operation(id, Some(outcome));
            }
            self.count_request(client, call, node);
        }
        if self.key_process_mut(client).is_some_and(|it| it.is_finished()) {
            self.end_client(client, log);
        }
    }

    /// Logs and keeps the result of a client that added keys, which may have been killed with open calls.
    pub(super) fn record_key_writer_end(&mut self, client: ClientId, log: &mut dyn Log) {
        let Some(process) = self.key_process_mut(client) else { return };
        process.cancel();
        let Some(progress) = process.progress().cloned() else { return };
        let event = EntryKind::KeysAdded { written: progress.written, total: progress.total };
        self.log_entry(EntrySource::Client(client), event, &mut Trace::of(None, log));
        self.clients.key_writers.result = Some(progress);
        self.clients.key_writers.is_refused = false;
        self.clients.key_writers.running.retain(|it| *it != client);
        let Some(application) = self.application_mut(client) else { return };
        for (call, id) in std::mem::take(&mut application.operations) {
            let Some(process) = self.key_process_mut(client) else { return };
            if process.has_call(call) {
                self.end_interrupted(id);
            }
        }
    }

    /// The keys and bytes on all masters once this set and the running ones are written.
    fn size_after_adding(&self, spec: &AddKeys, keys: &KeySet) -> (u64, u64) {
        let datasets = self.master_datasets(&spec.access);
        let mut count: u64 = datasets.iter().map(|it| it.len() as u64).sum();
        let mut bytes: u64 = datasets.iter().map(|it| it.approximate_bytes()).sum();
        for progress in self.running_progress().filter(|it| it.is_running()) {
            count += u64::from(progress.total - progress.done());
            bytes = bytes.max(self.clients.key_writers.planned_bytes);
        }
        let exists = |key: &[u8]| {
            let slot = Slot::of(key);
            datasets
                .iter()
                .any(|it| 0 < it.slot_summaries().value(slot).keys && it.get(key).is_some())
        };
        let new_keys = keys.iter().filter(|key| !exists(key));
        new_keys.fold((count, bytes), |(count, bytes), key| (count + 1, bytes + key.len() as u64))
    }

    fn running_progress(&self) -> impl DoubleEndedIterator<Item = &AddProgress> {
        self.clients.key_writers.running.iter().filter_map(|client| {
            let ClientKind::Application(it) = &self.clients.all.get(client)?.kind else {
                return None;
            };
            if let Process::Keys(process) = &it.process { process.progress() } else { None }
        })
    }
}
