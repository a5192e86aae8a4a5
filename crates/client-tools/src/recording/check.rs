//! Validates an untrusted recording, so that replaying it takes bounded time and memory.
//!
//! The limits on its contents are here, and those on its text are in [`crate::recording::link`]. Problems that cannot
//! be foreseen, such as a refused action or memory use, appear during playback.
//!
//! A recording carries no shell output: that is recomputed from the typed line and the files that it read.

use crate::client::ClientConfig;
use crate::recording::Recording;
use crate::workload::keys::spec::{check_access, check_traffic, key_set};
use slotlab_common::model::action::{Action, ClockChange, RuleEffect};
use slotlab_common::model::application::{ApplicationSpec, ClientChoice};
use slotlab_common::model::recording_error::RecordingError;
use slotlab_common::model::spec::Latency;
use slotlab_common::primitives::Millis;

/// The maximum number of containers, as in a Compose project: a thousand nodes and their machines.
pub const MAX_CONTAINERS: usize = 2000;
/// The maximum number of servers. A thousand are simulated at about real time, and the cost grows with the square of
/// their number.
pub const MAX_SERVERS: usize = 1000;
/// The maximum number of actions: as many commands as `redis-benchmark` sends in its usual two tests.
pub const MAX_ACTIONS: usize = 200_000;
/// The maximum length of a run, in days.
pub const MAX_DAYS: u64 = 7;

const MAX_DURATION_US: u64 = MAX_DAYS * 24 * 60 * 60 * 1_000_000;
/// The limit on any duration in an action.
const MAX_DURATION_MS: u64 = MAX_DURATION_US / 1000;
/// The maximum clock drift in parts per million, which allows 0.5 to 1.5 times normal speed.
const MAX_DRIFT: u32 = 500_000;

impl Recording {
    /// Checks that the recording can be replayed, as far as that is possible without running it.
    pub fn check(&self) -> Result<(), RecordingError> {
        let adds_server = |(_, action): &&(u64, Action)| matches!(action, Action::AddServer { .. });
        let added = self.actions.iter().filter(adds_server).count();
        let count = self.spec.containers.len() + added;
        if MAX_CONTAINERS < count {
            return Err(RecordingError::TooManyContainers { count, max: MAX_CONTAINERS });
        }
        let servers = self.spec.servers().count() + added;
        if MAX_SERVERS < servers {
            return Err(RecordingError::TooManyContainers { count: servers, max: MAX_SERVERS });
        }
        if MAX_ACTIONS < self.actions.len() {
            return Err(RecordingError::TooManyActions { max: MAX_ACTIONS });
        }
        if MAX_DURATION_US < self.at.max(self.clock_origin) {
            return Err(RecordingError::TooLong { days: MAX_DAYS });
        }
        // An empty lab has no containers at all: its servers are started from the shell.
        if self.spec.servers().next().is_none() && !self.spec.containers.is_empty() {
            return Err(RecordingError::NoServers);
        }
        self.spec.check().map_err(RecordingError::InvalidValue)?;
        self.context.as_ref().map_or(Ok(()), |run_context| run_context.check())?;
        self.check_order()?;
        for (index, (_, action)) in self.actions.iter().enumerate() {
            if let Err(error) = check_workload(action) {
                return Err(RecordingError::InvalidValue(format!("actions[{index}]: {error}")));
            }
        }
        match self.actions.iter().position(|(_, action)| !is_bounded(action)) {
            Some(at) => Err(RecordingError::InvalidValue(format!("actions[{at}]"))),
            None => Ok(()),
        }
    }

    fn check_order(&self) -> Result<(), RecordingError> {
        let mut before = 0;
        for (nth, (at, _)) in self.actions.iter().enumerate() {
            if *at < before || self.at < *at {
                return Err(RecordingError::OutOfOrder { nth: nth + 1 });
            }
            before = *at;
        }
        Ok(())
    }
}

/// Fails for a workload that cannot run, such as one with an unknown client library or too many keys.
fn check_workload(action: &Action) -> Result<(), String> {
    action.check_stored_form()?;
    match action {
        Action::AddKeys { spec, .. } => key_set(spec).and_then(|_| check_access(&spec.access)),
        Action::SetTraffic { spec, .. } => check_traffic(spec),
        Action::StartApplication { spec, .. } if let ClientChoice::Library(text) = &spec.client => {
            ClientConfig::parse(text).map(|_| ()).map_err(|error| error.to_string())
        }
        _ => Ok(()),
    }
}

/// Whether the action's durations are small enough that adding them to a time cannot overflow.
fn is_bounded(action: &Action) -> bool {
    match action {
        Action::Rule(rule) => match rule.verdict {
            RuleEffect::Slow(more) => more <= MAX_DURATION_US,
            RuleEffect::Drop
            | RuleEffect::Reject
            | RuleEffect::Reset
            | RuleEffect::Lossy(_)
            | RuleEffect::Pass => true,
        },
        Action::Latency(Latency { base_us, jitter_us }) => {
            *base_us <= MAX_DURATION_US && *jitter_us <= MAX_DURATION_US
        }
        Action::DelayPacket(_, Millis(span)) => *span <= MAX_DURATION_MS,
        Action::StartLoad { load, .. } => load.interval.0 <= MAX_DURATION_MS,
        Action::Clock { change, .. } => match change {
            ClockChange::Jump(ms) => ms.unsigned_abs() <= MAX_DURATION_MS,
            ClockChange::Drift(drift) => drift.unsigned_abs() <= MAX_DRIFT,
            ClockChange::Reset => true,
        },
        Action::StartApplication { spec, .. } => is_paced(spec),
        // Reading has checked its interval.
        Action::StartWriter { .. } => true,
        Action::Kill(_)
        | Action::Crash(_)
        | Action::KillProcess(_)
        | Action::Terminate(_)
        | Action::Stop(_)
        | Action::Start(_)
        | Action::Restart(_)
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::Remove { .. }
        | Action::LoseDisk(_)
        | Action::LosePower(_)
        | Action::AddServer { .. }
        | Action::NewAddress(_)
        | Action::RemoveRule(_)
        | Action::Heal
        | Action::DropPacket(_)
        | Action::DeliverNow(_)
        | Action::OpenClient { .. }
        | Action::Shell { .. }
        | Action::Type { .. }
        | Action::Interrupt(_)
        | Action::CloseClient(_)
        | Action::Command { .. }
        | Action::RunJob { .. }
        | Action::Script { .. }
        | Action::CopyFiles { .. }
        | Action::Pin(_)
        | Action::InvalidScript { .. }
        | Action::AddKeys { .. }
        | Action::CancelAddKeys
        | Action::SetTraffic { .. }
        | Action::Dial { .. }
        | Action::Bytes { .. }
        | Action::BytesAccepted { .. } => true,
    }
}

/// With a zero interval or timeout, an application's writes would take no time and never end.
fn is_paced(spec: &ApplicationSpec) -> bool {
    let is_span = |span: Millis| (1..=MAX_DURATION_MS).contains(&span.0);
    match spec.client {
        ClientChoice::BuiltIn { timeout } => is_span(spec.interval) && is_span(timeout),
        ClientChoice::Library(_) => is_span(spec.interval),
    }
}
