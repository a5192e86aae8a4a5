//! Validates an untrusted recording, so that replaying it takes bounded time and memory.
//!
//! The limits on its contents are here, and those on its text are in [`crate::recording::link`]. Problems that cannot
//! be foreseen, such as a refused action or memory use, appear during playback.

use crate::action::{SimAction, check_encoding};
use crate::model::action::{Action, ClockChange, Verdict};
use crate::model::recording_error::RecordingError;
use crate::model::spec::Latency;
use crate::primitives::Millis;
use crate::recording::Recording;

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
        let adds = |(_, action): &&(u64, Action)| matches!(action, Action::AddServer { .. });
        let added = self.actions.iter().filter(adds).count();
        let count = self.spec.containers.len() + added;
        if MAX_CONTAINERS < count {
            return Err(RecordingError::TooManyContainers { count, most: MAX_CONTAINERS });
        }
        let servers = self.spec.servers().count() + added;
        if MAX_SERVERS < servers {
            return Err(RecordingError::TooManyContainers { count: servers, most: MAX_SERVERS });
        }
        if MAX_ACTIONS < self.actions.len() {
            return Err(RecordingError::TooManyActions { most: MAX_ACTIONS });
        }
        if MAX_DURATION_US < self.at.max(self.zero) {
            return Err(RecordingError::TooLong { days: MAX_DAYS });
        }
        // An empty lab has no containers at all: its servers are started from the shell.
        if self.spec.servers().next().is_none() && !self.spec.containers.is_empty() {
            return Err(RecordingError::NoServers);
        }
        self.spec.check().map_err(RecordingError::Impossible)?;
        self.setting.as_ref().map_or(Ok(()), |setting| setting.check())?;
        self.check_order()?;
        for (index, (_, action)) in self.actions.iter().enumerate() {
            if let Err(error) = check_encoding(action) {
                return Err(RecordingError::Impossible(format!("actions[{index}]: {error}")));
            }
        }
        match self.actions.iter().position(|(_, action)| !is_bounded(action)) {
            Some(at) => Err(RecordingError::Impossible(format!("actions[{at}]"))),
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

/// Whether the action's durations are small enough that adding them to a time cannot overflow.
fn is_bounded(action: &Action) -> bool {
    // With a zero interval or timeout, its writes would take no time and never end.
    if let Action::StartApplication { application, .. } = action {
        let spans = [application.every.0, application.patience.0];
        return spans.iter().all(|span| (1..=MAX_DURATION_MS).contains(span));
    }
    match &SimAction::decode(action) {
        SimAction::Rule(rule) => match rule.verdict {
            Verdict::Slow(more) => more <= MAX_DURATION_US,
            Verdict::Drop
            | Verdict::Reject
            | Verdict::Reset
            | Verdict::Lossy(_)
            | Verdict::Pass => true,
        },
        SimAction::Latency(Latency { base_us, jitter_us }) => {
            *base_us <= MAX_DURATION_US && *jitter_us <= MAX_DURATION_US
        }
        SimAction::DelayPacket(_, Millis(span)) => *span <= MAX_DURATION_MS,
        SimAction::StartLoad { load, .. } => load.every.0 <= MAX_DURATION_MS,
        SimAction::Clock { change, .. } => match change {
            ClockChange::Jump(ms) => ms.unsigned_abs() <= MAX_DURATION_MS,
            ClockChange::Drift(drift) => drift.unsigned_abs() <= MAX_DRIFT,
            ClockChange::Right => true,
        },
        // Decoding has checked their intervals.
        SimAction::StartApplication { .. } | SimAction::StartWriter { .. } => true,
        SimAction::Kill(_)
        | SimAction::Crash(_)
        | SimAction::KillProcess(_)
        | SimAction::Terminate(_)
        | SimAction::Stop(_)
        | SimAction::Start(_)
        | SimAction::Restart(_)
        | SimAction::Pause(_)
        | SimAction::Resume(_)
        | SimAction::Remove { .. }
        | SimAction::LoseDisk(_)
        | SimAction::LosePower(_)
        | SimAction::AddServer { .. }
        | SimAction::NewAddress(_)
        | SimAction::Lift(_)
        | SimAction::Heal
        | SimAction::DropPacket(_)
        | SimAction::DeliverNow(_)
        | SimAction::OpenClient { .. }
        | SimAction::Shell { .. }
        | SimAction::Type { .. }
        | SimAction::Interrupt(_)
        | SimAction::CloseClient(_)
        | SimAction::Command { .. }
        | SimAction::RunJob { .. }
        | SimAction::Script { .. }
        | SimAction::CopyFiles { .. }
        | SimAction::Pin(_)
        | SimAction::InvalidScript { .. }
        | SimAction::AddKeys { .. }
        | SimAction::CancelAddKeys
        | SimAction::SetTraffic { .. }
        | SimAction::Dial { .. }
        | SimAction::Bytes { .. }
        | SimAction::Took { .. } => true,
    }
}
