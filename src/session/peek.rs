//! A look back: a number of a report is pressed, and its moment is there to be seen.
//!
//! Whoever looks that up has not left: the next line that they type is meant for the cluster as it is. Where they go on
//! from there by any other way, or stay and act, they are in the past like anybody else. Some did mean the moment:
//! they are told where their line ran, and who then presses the same number again stays there.

use super::{Notice, Session};
use crate::timeline::LaneId;
use crate::words::Time;

/// A look at a moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Peek {
    lane: LaneId,
    at: Time,
    /// Where one was, and whether time ran.
    from: (Time, bool),
}

impl Session {
    /// Goes to a moment for a look.
    pub(super) fn peek(&mut self, to: Time) {
        if self.playback.missed == Some(to) {
            return self.seek(to);
        }
        let Some(run) = &self.run else { return };
        let (lane, now) = (run.timeline().current_lane(), run.world().now());
        // From one number to the next, one is still away from the same place.
        let before = self.playback.peek.filter(|peek| (peek.lane, peek.at) == (lane, now));
        let from = before.map_or((now, self.playback.playing), |peek| peek.from);
        self.seek(to);
        let at = self.run.as_ref().map_or(to, |run| run.world().now());
        self.playback.peek = Some(Peek { lane, at, from });
    }

    /// Whether one looks at a moment, and has not gone on from there.
    pub fn is_peeking(&self) -> bool {
        let here = self.run.as_ref().map(|run| (run.timeline().current_lane(), run.world().now()));
        self.playback.peek.is_some_and(|peek| here == Some((peek.lane, peek.at)))
    }

    /// A line is typed: back to where one was, if one has stayed at the moment since.
    pub(super) fn end_peek(&mut self) {
        self.notice.take_if(|notice| *notice == Notice::RanNow);
        let stays = self.is_peeking();
        if let Some(peek) = self.playback.peek.take().filter(|_| stays) {
            self.seek(peek.from.0);
            self.playback.playing = peek.from.1;
            self.playback.missed = Some(peek.at);
        }
    }

    /// One goes somewhere: what was said of the last line is not about the screen any more.
    pub(super) fn forget_missed(&mut self) {
        self.playback.missed = None;
        self.notice.take_if(|notice| *notice == Notice::RanNow);
    }
}
