//! Advances the simulation before an article's command, regardless of its output: for a wait that the article states,
//! and until a joining node has settled.

use super::EVENTS_PER_POLL;
use super::execution::{check_wait_limit, wait_until};
use super::join::has_settled;
use crate::Session;
use crate::session::block_command::skip_narration;
use slotlab_common::primitives::{Millis, Time};

/// The step while waiting for a join. Whole seconds keep the wait that `--update` writes exact.
const JOIN_STEP: Millis = Millis::from_s(1);
/// The limit on waiting for a join, because nodes that cannot reach each other never agree.
const JOIN_TIMEOUT: Millis = Millis::from_s(30);

#[derive(Debug)]
pub(in crate::api::connection) struct Delay {
    started: Time,
    length: Millis,
    awaits_join: bool,
    was_playing: bool,
}

impl Delay {
    /// Starts the delay and pauses playback. Fails if `stated` is too long or nothing runs.
    pub(in crate::api::connection) fn start(
        session: &mut Session,
        stated: Millis,
        awaits_join: bool,
    ) -> Result<Delay, String> {
        check_wait_limit(stated.0.saturating_mul(1000))?;
        let started = session.run.as_ref().ok_or("nothing runs")?.world().now();
        let was_playing = session.playback.playing;
        session.playback.pause();
        Ok(Delay { started, length: stated, awaits_join, was_playing })
    }

    /// Does a bounded amount of work, and returns the length of the delay once it has ended.
    #[inline(never)]
    pub(in crate::api::connection) fn poll(&mut self, session: &mut Session) -> Option<Millis> {
        let mut budget = EVENTS_PER_POLL;
        loop {
            if !wait_until(session, self.started..self.started + self.length, &mut budget) {
                return None;
            }
            let run =
                session.run.as_ref().filter(|_| self.awaits_join && self.length < JOIN_TIMEOUT);
            if run.is_none_or(|it| JOIN_STEP <= self.length && has_settled(it.world())) {
                break;
            }
            self.length = Millis(self.length.0 + JOIN_STEP.0);
        }
        if 0 < self.length.0 {
            skip_narration(session);
        }
        session.playback.play_if(self.was_playing);
        Some(self.length)
    }
}
