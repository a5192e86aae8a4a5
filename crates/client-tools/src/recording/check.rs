//! What a recording that came from elsewhere must keep to, so that playing it ends and fits.
//!
//! Limits are named here; [`crate::recording::link`] has those of the text. What cannot be known
//! beforehand (an action that the world refuses, memory) comes out when it is played.

use crate::client::ApplicationSpec;
use crate::recording::Recording;
use crate::shapes::action::{Action, ClockChange, Verdict};
use crate::shapes::flaw::Flaw;
use crate::shapes::spec::Latency;
use crate::words::Millis;

/// The most containers, as a compose project may have them: a thousand nodes, and the machines they are on.
pub const MOST_CONTAINERS: usize = 2000;
/// The most servers: a thousand are played about as fast as the clock goes, and what a world takes grows with the
/// square of their number.
pub const MOST_SERVERS: usize = 1000;
/// The most actions: as many commands as `redis-benchmark` sends in its usual two tests.
pub const MOST_ACTIONS: usize = 200_000;
/// The longest run.
pub const LONGEST_DAYS: u64 = 7;
const LONGEST_US: u64 = LONGEST_DAYS * 24 * 60 * 60 * 1_000_000;
/// The longest of all durations in actions.
const LONGEST_MS: u64 = LONGEST_US / 1000;
/// The worst of all clocks runs at half speed, or half as fast again: parts in a million.
const MOST_DRIFT: u32 = 500_000;

impl Recording {
    /// Whether it can be played, as far as can be seen without playing it.
    pub fn check(&self) -> Result<(), Flaw> {
        let adds = |(_, action): &&(u64, Action)| matches!(action, Action::AddServer { .. });
        let added = self.actions.iter().filter(adds).count();
        let count = self.spec.containers.len() + added;
        if MOST_CONTAINERS < count {
            return Err(Flaw::TooManyContainers { count, most: MOST_CONTAINERS });
        }
        let servers = self.spec.servers().count() + added;
        if MOST_SERVERS < servers {
            return Err(Flaw::TooManyContainers { count: servers, most: MOST_SERVERS });
        }
        if MOST_ACTIONS < self.actions.len() {
            return Err(Flaw::TooManyActions { most: MOST_ACTIONS });
        }
        if LONGEST_US < self.at.max(self.zero) {
            return Err(Flaw::TooLong { days: LONGEST_DAYS });
        }
        // An empty lab has no containers at all: its servers are started from the shell.
        if self.spec.servers().next().is_none() && !self.spec.containers.is_empty() {
            return Err(Flaw::NoServers);
        }
        self.spec.check().map_err(Flaw::Impossible)?;
        self.setting.as_ref().map_or(Ok(()), |setting| setting.check())?;
        self.check_order()?;
        for (index, (_, action)) in self.actions.iter().enumerate() {
            if let Some(Err(error)) = ApplicationSpec::of_job(action) {
                return Err(Flaw::Impossible(format!("actions[{index}]: {error}")));
            }
        }
        match self.actions.iter().position(|(_, action)| !is_bounded(action)) {
            Some(at) => Err(Flaw::Impossible(format!("actions[{at}]"))),
            None => Ok(()),
        }
    }

    fn check_order(&self) -> Result<(), Flaw> {
        let mut before = 0;
        for (nth, (at, _)) in self.actions.iter().enumerate() {
            if *at < before || self.at < *at {
                return Err(Flaw::OutOfOrder { nth: nth + 1 });
            }
            before = *at;
        }
        Ok(())
    }
}

/// Whether its durations are such that a sum of moments stays one.
fn is_bounded(action: &Action) -> bool {
    match action {
        Action::Rule(rule) => match rule.verdict {
            Verdict::Slow(more) => more <= LONGEST_US,
            Verdict::Drop
            | Verdict::Reject
            | Verdict::Reset
            | Verdict::Lossy(_)
            | Verdict::Pass => true,
        },
        Action::Latency(Latency { base_us, jitter_us }) => {
            *base_us <= LONGEST_US && *jitter_us <= LONGEST_US
        }
        Action::DelayPacket(_, Millis(span)) => *span <= LONGEST_MS,
        Action::StartLoad { load, .. } => load.every.0 <= LONGEST_MS,
        // Without a rest or a wait its writes would take no time, and there would be no end of them.
        Action::StartApplication { application, .. } => {
            let spans = [application.every.0, application.patience.0];
            spans.iter().all(|span| (1..=LONGEST_MS).contains(span))
        }
        Action::Clock { change, .. } => match change {
            ClockChange::Jump(ms) => ms.unsigned_abs() <= LONGEST_MS,
            ClockChange::Drift(drift) => drift.unsigned_abs() <= MOST_DRIFT,
            ClockChange::Right => true,
        },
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
        | Action::Lift(_)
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
        | Action::Dial { .. }
        | Action::Bytes { .. }
        | Action::Took { .. } => true,
    }
}
