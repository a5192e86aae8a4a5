//! Limits the growth of a run's log, which the page keeps entirely in memory.
//!
//! redis-cli accepts a line such as `4294967296 ping`. When a terminal floods the log like that, the page sends it
//! Ctrl-C. That is an ordinary action, so a shared link replays it and undo reverts it. Servers that flap for hours
//! cannot be interrupted: once the branch is full, time stops and the history is kept.

use super::Run;
use slotlab_common::primitives::Time;
use slotlab_engine::sim::{ClientId, Entry, EntryKind, EntrySource};

/// The number of entries that may follow one action while terminals repeat commands.
const MAX_FLOOD_ENTRIES: usize = 20_000;
/// It is a flood if at least one in this many entries is a new reply in a terminal. A long reply counts once, because
/// it is printed at one moment.
const MAX_ENTRIES_PER_FLOOD_REPLY: usize = 4;

/// The base limit on a branch's entries: five times all the writes of an application.
const MAX_PER_BRANCH: usize = 250_000;
/// Additional entries allowed per server, because each server logs events about all the others.
const MAX_PER_SERVER: usize = 750;

impl Run {
    /// Whether the cursor is at the end of a branch that should not grow any more.
    pub(crate) fn is_full(&self) -> bool {
        let max_entries = MAX_PER_BRANCH + MAX_PER_SERVER * self.shown_servers().len();
        max_entries < self.timeline.whole_log().len()
            && self.timeline.horizon() <= self.world().now()
    }

    /// The terminals that flood the log with repeated commands. Empty unless the cursor is at the end of the branch.
    pub(crate) fn flooding_terminals(&self) -> Vec<ClientId> {
        let log = self.timeline.whole_log();
        let recent = &log[log.len().saturating_sub(MAX_FLOOD_ENTRIES)..];
        let last_action_at = self.timeline.actions().last().map_or(self.start(), |(at, _)| *at);
        let is_long = recent.len() == MAX_FLOOD_ENTRIES && last_action_at < recent[0].at;
        if !is_long || self.world().now() < self.timeline.horizon() {
            return Vec::new();
        }
        // `redis-cli --cluster` is left out: it has no single address, and it terminates however much it prints.
        let busy = self.world().clients().filter(|it| it.prompt.is_none() && it.address.is_some());
        let count_replies = |client| {
            let is_answer = |pair: &&[Entry]| {
                pair[0].at < pair[1].at && printing_client(&pair[1]) == Some(client)
            };
            (client, recent.windows(2).filter(is_answer).count())
        };
        let busy: Vec<(ClientId, usize)> = busy.map(|it| count_replies(it.id)).collect();
        let is_flood = MAX_FLOOD_ENTRIES
            <= MAX_ENTRIES_PER_FLOOD_REPLY * busy.iter().map(|it| it.1).sum::<usize>();
        busy.into_iter().filter(|it| is_flood && 0 < it.1).map(|it| it.0).collect()
    }

    /// Like [`Run::seek`], but stops at a flood or when the branch is full.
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

fn printing_client(entry: &Entry) -> Option<ClientId> {
    match (entry.source, &entry.kind) {
        (EntrySource::Client(client), EntryKind::Output(_)) => Some(client),
        _ => None,
    }
}
