//! Records each container's status and output for `docker ps`, `inspect` and `logs`. Nothing that is simulated depends
//! on it.

use super::World;
use super::entry::{ContainerEvent, Entry, EntryKind, EntrySource};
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
    output: Vec<Arc<Vec<Entry>>>,
}

impl ContainerRecord {
    fn push(&mut self, entry: &Entry) {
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
        let (mut lines, mut open) = (Vec::new(), String::new());
        for entry in self.output.iter().flat_map(|chunk| chunk.iter()) {
            match &entry.kind {
                EntryKind::Logged(line) => lines
                    .extend(line.format(entry.at).lines().map(|line| (entry.at, line.to_owned()))),
                EntryKind::Output(output) => open += &String::from_utf8_lossy(&output.bytes),
                _ => {}
            }
            while let Some((line, rest)) = open.split_once('\n') {
                lines.push((entry.at, line.to_owned()));
                open = rest.to_owned();
            }
        }
        let last = lines.last().map_or(Time::default(), |(at, _)| *at);
        lines.extend((!open.is_empty()).then_some((last, open)));
        lines
    }
}

impl World {
    /// What `docker logs` shows of a container, by line.
    pub fn container_output(&self, ix: ContainerIx) -> Vec<(Time, String)> {
        self.runtime(ix).record.lines()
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
            (EntryKind::Container(life), EntrySource::Container(ix)) => {
                let record = Arc::make_mut(&mut self.runtime_mut(ix).record);
                match life {
                    ContainerEvent::Created => {
                        *record = ContainerRecord {
                            created: Some(entry.at),
                            ..ContainerRecord::default()
                        }
                    }
                    ContainerEvent::Exited(_) | ContainerEvent::PowerLost => {
                        record.exited = life.exit_code().map(|code| (entry.at, code))
                    }
                    ContainerEvent::Starting => record.start_failure = None,
                    ContainerEvent::NoNetworkToJoin
                    | ContainerEvent::AddressInUse
                    | ContainerEvent::PortAllocated { .. } => record.start_failure = Some(*life),
                    ContainerEvent::Removed => self.forget_shell(Place::Container(ix)),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    fn record_output(&mut self, ix: ContainerIx, entry: &Entry) {
        let container = self.spec.container(ix).and_then(|own| own.parent).unwrap_or(ix);
        Arc::make_mut(&mut self.runtime_mut(container).record).push(entry);
    }
}
