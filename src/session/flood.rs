//! A terminal that prints without end: `4294967296 ping` is a line that redis-cli obeys.
//!
//! The page keeps all that a run has printed, so it presses Ctrl-C before its memory is gone. That is an action like
//! any other: a link plays it again, and undo takes it back.

use super::run::Run;
use super::{Notice, Session};
use crate::sim::{Action, ClientId, Entry, What, Who};
use crate::words::Time;

/// So many entries may follow one action while a terminal repeats itself.
const LONGEST_FLOOD: usize = 20_000;
/// It does, if one of so many is another answer that it prints; a long reply is printed at one moment.
const THINNEST: usize = 4;

impl Run {
    /// Who prints now, at the end of all that was seen, and has done little else for too long.
    fn flooder(&self) -> Option<ClientId> {
        let log = self.timeline.whole_log();
        let lately = &log[log.len().checked_sub(LONGEST_FLOOD)?..];
        let acted = self.timeline.actions().last().map_or(self.start(), |(at, _)| *at);
        if lately[0].at <= acted || self.world().now() < self.timeline.horizon() {
            return None;
        }
        let client = printer(lately.last()?)?;
        let is_answer = |two: &&[Entry]| two[0].at < two[1].at && printer(&two[1]) == Some(client);
        // `--cluster` talks to no one node, and comes to its end however much it has to say.
        let is_busy = self
            .world()
            .clients()
            .any(|own| own.id == client && own.prompt.is_none() && own.address.is_some());
        let answers = || lately.windows(2).filter(is_answer).count();
        (is_busy && LONGEST_FLOOD <= THINNEST * answers()).then_some(client)
    }

    /// As [`Run::seek`], but no farther than to a flood.
    pub(super) fn seek_before_flood(&mut self, to: Time) {
        while self.flooder().is_none() {
            if !self.look_on(to) {
                return self.seek(to);
            }
        }
        self.seek(self.world().now());
    }
}

fn printer(entry: &Entry) -> Option<ClientId> {
    match (entry.who, &entry.what) {
        (Who::Client(client), What::Output(_)) => Some(client),
        _ => None,
    }
}

impl Session {
    /// Ends a flood, and says so.
    pub(super) fn curb(&mut self) {
        let Some(client) = self.run.as_ref().and_then(Run::flooder) else { return };
        if self.act(Action::Interrupt(client)).is_some() {
            self.notice = Some(Notice::Flood);
        }
    }
}
