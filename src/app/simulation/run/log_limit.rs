//! The page keeps all that a run has said, and some runs say without end.
//!
//! `4294967296 ping` is a line that redis-cli obeys: the page presses Ctrl-C. That is an action like any other, so a
//! link plays it again and undo takes it back. Against servers that flap for hours there is no key:
//! time stops, and all that was stays.

use super::Run;
use crate::sim::{ClientId, Entry, What, Who};
use crate::words::Time;

/// So many entries may follow one action while terminals repeat themselves.
const LONGEST_FLOOD: usize = 20_000;
/// It is a flood if at least one in this many entries is a new reply in a terminal. A long reply counts once, because
/// it is printed at one moment.
const MAX_ENTRIES_PER_FLOOD_REPLY: usize = 4;

/// So many entries a branch may have: five times all that an application writes,
const MAX_PER_BRANCH: usize = 250_000;
/// and so many more for each server, for each tells of all others.
const MAX_PER_SERVER: usize = 750;

impl Run {
    /// Whether the cursor is at the end of a branch that should not grow any more.
    pub(crate) fn is_full(&self) -> bool {
        let most = MAX_PER_BRANCH + MAX_PER_SERVER * self.shown_servers().len();
        most < self.timeline.whole_log().len() && self.timeline.horizon() <= self.world().now()
    }

    /// The terminals that flood the log with repeated commands. Empty unless the cursor is at the end of the branch.
    pub(crate) fn flooding_terminals(&self) -> Vec<ClientId> {
        let log = self.timeline.whole_log();
        let lately = &log[log.len().saturating_sub(LONGEST_FLOOD)..];
        let acted = self.timeline.actions().last().map_or(self.start(), |(at, _)| *at);
        let is_long = lately.len() == LONGEST_FLOOD && acted < lately[0].at;
        if !is_long || self.world().now() < self.timeline.horizon() {
            return Vec::new();
        }
        // `--cluster` talks to no one node, and comes to its end however much it has to say.
        let busy =
            self.world().clients().filter(|own| own.prompt.is_none() && own.address.is_some());
        let answers = |client| {
            let is_answer =
                |two: &&[Entry]| two[0].at < two[1].at && printer(&two[1]) == Some(client);
            (client, lately.windows(2).filter(is_answer).count())
        };
        let busy: Vec<(ClientId, usize)> = busy.map(|own| answers(own.id)).collect();
        let is_flood = LONGEST_FLOOD
            <= MAX_ENTRIES_PER_FLOOD_REPLY * busy.iter().map(|own| own.1).sum::<usize>();
        busy.into_iter().filter(|own| is_flood && 0 < own.1).map(|own| own.0).collect()
    }

    /// As [`Run::seek`], but no farther than to a flood, or to where the branch is full.
    pub(crate) fn seek_before_flood(&mut self, to: Time) {
        while to <= self.world().now() || (self.flooding_terminals().is_empty() && !self.is_full())
        {
            if !self.step_beyond_horizon(to) {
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
