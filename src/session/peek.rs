//! A look back: a number of a report is pressed, and its moment is there to be seen.
//!
//! Whoever looks that up has not left: the next line that they type is meant for the cluster as it is. Where they go on
//! from there by any other way, or stay and act, they are in the past like anybody else. Some do mean the moment: a
//! button beside the prompt asks there, be it before they have typed or after their line ran in the present.

use super::wish::Wish;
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

    /// A line is typed: back to where one was, if one has stayed at a moment since. Gives that moment.
    pub(super) fn end_peek(&mut self) -> Option<Time> {
        self.forget_missed();
        let stays = self.is_peeking();
        let peek = self.playback.peek.take().filter(|_| stays)?;
        self.seek(peek.from.0);
        self.playback.playing = peek.from.1;
        Some(peek.at)
    }

    /// The moment that was looked at is meant: for the line that ran in the present, or else for what is typed.
    pub(super) fn ask_back_then(&mut self) {
        self.playback.peek = None;
        if let Some(Notice::RanNow { line, looked_at }) = self.forget_missed() {
            self.seek(looked_at);
            self.obey_typed(line);
        } else if self.typing.line.trim().is_empty() {
            self.wish(Wish::Focus("cli"));
        } else {
            self.submit();
        }
    }

    /// One goes somewhere: what was said of the last line is not about the screen any more.
    pub(super) fn forget_missed(&mut self) -> Option<Notice> {
        self.notice.take_if(|notice| matches!(notice, Notice::RanNow { .. }))
    }
}
