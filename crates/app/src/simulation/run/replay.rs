//! Replays a recording in small batches of events, so that the page stays responsive.
//!
//! It first predicts the servers' roles, then replays the actions one by one. The caller, which has a clock, decides
//! how many batches fit into a frame.
//!
//! The user's own lab stays open until the recording has loaded.

use super::Run;
use super::forecast::Forecast;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{Action, World};
use slotlab_engine::timeline::{Recording, RecordingError};

/// The number of events in one batch.
pub(crate) const EVENTS_PER_BATCH: u64 = 500;
/// The maximum number of log entries in a replayed run, because the page keeps them all in memory.
pub const MAX_ENTRIES: usize = 1_000_000;

/// A recording that is being played.
#[derive(Debug)]
pub struct Replay {
    origin: World,
    actions: Vec<(Time, Action)>,
    end: Time,
    zero: Time,
    fingerprint: Option<u64>,
    forecast: Forecast,
    /// The run being rebuilt; `None` until the forecast is complete.
    run: Option<Box<Run>>,
    played: usize,
}

impl Replay {
    /// Prepares the replay of a recording that has already been validated.
    pub fn new(recording: Recording) -> Replay {
        let Recording { spec, seed, actions, at, fingerprint, clock_origin: zero, context: _ } =
            recording;
        let origin = World::new(&spec, seed);
        let start = origin.now();
        let timed = |(since, action): (u64, Action)| (start.plus_micros(since), action);
        let actions: Vec<(Time, Action)> = actions.into_iter().map(timed).collect();
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let forecast = Forecast::new(&origin, &servers, &actions);
        let (end, zero) = (start.plus_micros(at), start.plus_micros(zero));
        Replay { origin, actions, end, zero, fingerprint, forecast, run: None, played: 0 }
    }
    /// The virtual microseconds replayed so far, and the total.
    pub fn progress(&self) -> (u64, u64) {
        let start = self.origin.now();
        let now = self.run.as_ref().map_or(start, |run| run.world().now());
        (now.micros_since(start), self.end.micros_since(start))
    }
    /// The fingerprint of the final state, as it was recorded.
    pub fn fingerprint(&self) -> Option<u64> {
        self.fingerprint
    }

    /// Replays one batch. After the last one, returns the run with its cursor at the recorded moment.
    pub fn play(&mut self) -> Result<Option<Box<Run>>, RecordingError> {
        let mut events = EVENTS_PER_BATCH;
        let Some(run) = &mut self.run else {
            let roles = self.forecast.advance(&mut events);
            let run = roles.map(|roles| Run::with_roles(self.origin.clone(), roles, Vec::new()));
            self.run = run.map(Box::new);
            return Ok(None);
        };
        if MAX_ENTRIES < run.timeline().whole_log().len() {
            return Err(RecordingError::MemoryLimit);
        }
        let are_actions_done = run.replay_actions(&self.actions, &mut self.played, &mut events);
        let are_actions_done = are_actions_done.map_err(|refusal| {
            let container = self.actions[self.played - 1].1.container();
            let container = container.map(|ix| run.name_of(ix)).unwrap_or_default();
            RecordingError::Refused { nth: self.played, container, refusal }
        })?;
        if !are_actions_done || !run.advance_towards(self.end, &mut events) {
            return Ok(None);
        }
        run.finish_replay();
        run.set_clock_zero(self.zero);
        Ok(self.run.take())
    }
}

/// The maximum number of batches for reaching the starting point of an exercise.
const MAX_BATCHES: usize = 4_000;

/// Replays a recording at once, as the starting point of an exercise. `None` if it fails or is too long.
pub(crate) fn replay_at_once(recording: Recording) -> Option<Run> {
    let mut replay = Replay::new(recording);
    Some(*(0..MAX_BATCHES).find_map(|_| replay.play().transpose())?.ok()?)
}
