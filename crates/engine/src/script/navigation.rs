//! Directives that advance time or navigate the timeline, such as `run`, `until`, `settle`, `seek` and `switch`.

use crate::script::directive_args::{DirectiveArgs, parse_duration_us};
use crate::script::log_lines::line;
use crate::script::{Runner, ScriptError};
use crate::timeline::BranchId;
use slotlab_common::primitives::Millis;

/// How long `until` and `settle` wait, in microseconds.
const TIMEOUT_US: u64 = 120_000_000;

impl Runner {
    pub(super) fn run_for(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let span = words.duration_us()?;
        let quiet = words.eat("quiet");
        let filter_words = words.rest();
        let timeline = self.timeline_mut()?;
        self.last_shown = timeline.log().last().map(|entry| entry.id);
        let to = self.timeline_mut()?.now().plus_micros(span);
        self.timeline_mut()?.seek(to);
        let text = self.show_new(&filter_words)?;
        Ok(if quiet { "ok\n".into() } else { text })
    }

    pub(super) fn until(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let mut wanted = words.rest();
        let mut timeout = TIMEOUT_US;
        if let [.., within, span] = wanted.as_slice()
            && within == "within"
        {
            timeout = parse_duration_us(span)?;
            wanted.truncate(wanted.len() - 2);
        }
        let timeline = self.timeline_mut()?;
        let limit = timeline.now().plus_micros(timeout);
        loop {
            let log_len = timeline.log().len();
            let next = timeline.world().next_event_time().filter(|&at| at <= limit);
            let Some(next) = next else {
                timeline.seek(limit);
                return Err("it did not become true".into());
            };
            timeline.seek(next);
            let world = timeline.world();
            let new_entries =
                timeline.log()[log_len..].iter().filter(|entry| entry.logged().is_none());
            let lines = new_entries.map(|entry| line(world, entry));
            let mut found = lines.filter(|text| wanted.iter().all(|w| text.contains(w.as_str())));
            if let Some(text) = found.next() {
                return Ok(format!("{text}\n"));
            }
        }
    }

    pub(super) fn settle(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        let start = timeline.now();
        let limit = start.plus_micros(TIMEOUT_US);
        while timeline.now() < limit {
            if timeline.world().is_settled() {
                let took = timeline.now().since(start);
                return Ok(format!("all is well after {took}\n"));
            }
            let next = timeline.now() + Millis(50);
            timeline.seek(next);
        }
        Err("the nodes do not agree within two minutes".into())
    }

    pub(super) fn seek(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let since = words.duration_us()?;
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        timeline.seek(timeline.origin().plus_micros(since));
        self.last_shown = timeline.log().last().map(|entry| entry.id);
        Ok("ok\n".into())
    }

    pub(super) fn next_event(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        self.find_event(words, true)
    }

    pub(super) fn previous_event(
        &mut self,
        words: &mut DirectiveArgs,
    ) -> Result<String, ScriptError> {
        self.find_event(words, false)
    }

    fn find_event(
        &mut self,
        words: &mut DirectiveArgs,
        forwards: bool,
    ) -> Result<String, ScriptError> {
        let wanted = words.rest();
        let timeline = self.timeline_mut()?;
        let world = timeline.world().clone();
        let is_match = |entry: &crate::sim::Entry| {
            let text = line(&world, entry);
            entry.logged().is_none() && wanted.iter().all(|word| text.contains(word.as_str()))
        };
        let moved = if forwards {
            timeline.next_event(is_match)
        } else {
            timeline.previous_event(is_match)
        };
        let now = timeline.now();
        let entries = timeline.log().iter().filter(|entry| entry.at == now && is_match(entry));
        let text: String = entries.map(|entry| line(&world, entry) + "\n").collect();
        if moved { Ok(text) } else { Err("there is none".into()) }
    }

    pub(super) fn branches(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        let (origin, current) = (timeline.origin(), timeline.current_branch());
        let mut out = String::new();
        for branch in timeline.branch_views() {
            let mark = if branch.id == current { "*" } else { " " };
            let fork_text = branch.forked_from.map_or(String::new(), |(from, at)| {
                format!(", parted from {} at {}", from.0, at.since(origin))
            });
            let (id, actions) = (branch.id.0, branch.actions);
            let until = branch.horizon.since(origin);
            out += &format!("{mark} lane {id}: {actions} actions, seen until {until}{fork_text}\n");
        }
        Ok(out)
    }

    pub(super) fn switch(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let branch = words.number()?;
        words.expect_end()?;
        let timeline = self.timeline_mut()?;
        if timeline.switch(BranchId(branch as usize)) {
            Ok("ok\n".into())
        } else {
            Err(format!("there is no lane {branch}"))
        }
    }
}
