//! Records each container's status and output for `docker ps`, `inspect` and `logs`. Nothing that is simulated depends
//! on it.

use super::World;
use super::entry::{ContainerEvent, Entry, EntryKind, EntrySource};
use slotlab_client_tools::cli::KnownError;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use std::sync::Arc;

/// Output is kept in chunks, so that a snapshot shares all but the last one.
const CHUNK_ENTRIES: usize = 32;
/// Maximum number of chunks kept, which is about 2,000 lines.
const MAX_CHUNKS: usize = 64;

/// The history of one container.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ContainerRecord {
    pub(in crate::sim) created: Option<Time>,
    /// When it last exited, and its exit code.
    pub(in crate::sim) exited: Option<(Time, i32)>,
    /// Why its last start failed.
    pub(in crate::sim) start_failure: Option<ContainerEvent>,
    /// Whether older output was dropped.
    pub(in crate::sim) is_truncated: bool,
    /// Why its server refused its last start, or the last error that its client program has reported.
    error: Option<KnownError>,
    output: Vec<Arc<Vec<Entry>>>,
}

impl ContainerRecord {
    fn push(&mut self, entry: &Entry) {
        if let EntryKind::Output(output) = &entry.kind {
            self.error = output.error.or(self.error);
        }
        if self.output.last().is_none_or(|chunk| chunk.len() == CHUNK_ENTRIES) {
            self.output.push(Arc::default());
        }
        if MAX_CHUNKS < self.output.len() {
            self.output.remove(0);
            self.is_truncated = true;
        }
        if let Some(chunk) = self.output.last_mut() {
            Arc::make_mut(chunk).push(entry.clone());
        }
    }

    /// The container's output as timestamped lines.
    pub(in crate::sim) fn lines(&self) -> Vec<(Time, String)> {
        let (mut lines, mut partial_line) = (Vec::new(), String::new());
        for entry in self.output.iter().flat_map(|chunk| chunk.iter()) {
            match &entry.kind {
                EntryKind::Logged(line) => lines
                    .extend(line.format(entry.at).lines().map(|line| (entry.at, line.to_owned()))),
                EntryKind::Output(output) => {
                    partial_line += &String::from_utf8_lossy(&output.bytes)
                }
                _ => {}
            }
            while let Some((line, rest)) = partial_line.split_once('\n') {
                lines.push((entry.at, line.to_owned()));
                partial_line = rest.to_owned();
            }
        }
        let last = lines.last().map_or(Time::default(), |(at, _)| *at);
        lines.extend((!partial_line.is_empty()).then_some((last, partial_line)));
        lines
    }
}

impl World {
    /// What `docker logs` shows of a container, by line.
    pub fn container_output(&self, ix: ContainerIx) -> Vec<(Time, String)> {
        self.runtime(ix).record.lines()
    }

    /// The latest error that each of these containers reports in its output.
    pub fn logged_errors(&self, of: &[ContainerIx]) -> impl Iterator<Item = KnownError> {
        of.iter().filter_map(|ix| self.containers.get(usize::from(ix.0))?.record.error)
    }

    /// Records why a server does not start, or that it does.
    pub(in crate::sim) fn record_start_error(
        &mut self,
        ix: ContainerIx,
        error: Option<KnownError>,
    ) {
        let parent = self.spec.container(ix).and_then(|own| own.parent);
        // A server that starts says nothing about the others in its container.
        if error.is_some() || parent.is_none() {
            Arc::make_mut(&mut self.runtime_mut(parent.unwrap_or(ix)).record).error = error;
        }
    }

    /// Updates the affected container's record from a log entry.
    pub(in crate::sim) fn record(&mut self, entry: &Entry) {
        match (&entry.kind, entry.source) {
            (EntryKind::Logged(_), EntrySource::Container(ix)) => self.record_output(ix, entry),
            (EntryKind::Output(_), EntrySource::Client(client)) => {
                if let Some(ix) = self.clients.owner(client) {
                    self.record_output(ix, entry);
                }
            }
            (EntryKind::Container(event), EntrySource::Container(ix)) => {
                let record = Arc::make_mut(&mut self.runtime_mut(ix).record);
                match event {
                    ContainerEvent::Created => {
                        *record = ContainerRecord {
                            created: Some(entry.at),
                            ..ContainerRecord::default()
                        }
                    }
                    ContainerEvent::Exited(_) | ContainerEvent::PowerLost => {
                        record.exited = event.exit_code().map(|code| (entry.at, code))
                    }
                    ContainerEvent::Starting => record.start_failure = None,
                    ContainerEvent::NoNetworkToJoin
                    | ContainerEvent::AddressInUse
                    | ContainerEvent::PortAllocated { .. } => record.start_failure = Some(*event),
                    ContainerEvent::Removed => self.forget_shell(Place::Container(ix)),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn record_output(&mut self, ix: ContainerIx, entry: &Entry) {
        let container = self.spec.container(ix).and_then(|it| it.parent).unwrap_or(ix);
        Arc::make_mut(&mut self.runtime_mut(container).record).push(entry);
    }
}
