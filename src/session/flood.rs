//! A terminal that prints without end: `4294967296 ping` is a line that redis-cli obeys.
//!
//! The page keeps all that a run has printed, so it presses Ctrl-C before its memory is gone. That is an action like
//! any other: a link plays it again, and undo takes it back.

use super::run::Run;
use super::{Notice, Session};
use crate::sim::{Action, ClientId, What, Who};
use crate::words::Time;

/// So many entries may follow one action while a terminal prints. A reshard of all slots of a master makes fewer.
const LONGEST_FLOOD: usize = 100_000;

impl Run {
    /// Who prints now, at the end of all that was seen, if too much has been since anybody did anything.
    fn flooder(&self) -> Option<ClientId> {
        let log = self.timeline.whole_log();
        if log.len() <= LONGEST_FLOOD || self.world().now() < self.timeline.horizon() {
            return None;
        }
        let since = self.timeline.actions().last().map_or(self.start(), |(at, _)| *at);
        let last = log.last().filter(|_| since < log[log.len() - LONGEST_FLOOD].at)?;
        let (Who::Client(client), What::Output(_)) = (last.who, &last.what) else { return None };
        self.world().clients().any(|own| own.id == client && own.prompt.is_none()).then_some(client)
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

impl Session {
    /// Ends a flood, and says so.
    pub(super) fn curb(&mut self) {
        let Some(client) = self.run.as_ref().and_then(Run::flooder) else { return };
        if self.act(Action::Interrupt(client)).is_some() {
            self.notice = Some(Notice::Flood);
        }
    }
}
