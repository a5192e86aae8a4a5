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
        let only = words.rest();
        let history = self.timeline_mut()?;
        self.last_shown = history.log().last().map(|entry| entry.id);
        let to = self.timeline_mut()?.now().plus_micros(span);
        self.timeline_mut()?.seek(to);
        let said = self.show_new(&only)?;
        Ok(if quiet { "ok\n".into() } else { said })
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
        let history = self.timeline_mut()?;
        let limit = history.now().plus_micros(timeout);
        loop {
            let seen = history.log().len();
            let next = history.world().next_event_time().filter(|&at| at <= limit);
            let Some(next) = next else {
                history.seek(limit);
                return Err("it did not become true".into());
            };
            history.seek(next);
            let world = history.world();
            let told = history.log()[seen..].iter().filter(|entry| entry.logged().is_none());
            let lines = told.map(|entry| line(world, entry));
            let mut found = lines.filter(|said| wanted.iter().all(|w| said.contains(w.as_str())));
            if let Some(said) = found.next() {
                return Ok(format!("{said}\n"));
            }
        }
    }

    pub(super) fn settle(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let history = self.timeline_mut()?;
        let start = history.now();
        let limit = start.plus_micros(TIMEOUT_US);
        while history.now() < limit {
            if history.world().is_settled() {
                let took = history.now().since(start);
                return Ok(format!("all is well after {took}\n"));
            }
            let next = history.now() + Millis(50);
            history.seek(next);
        }
        Err("the nodes do not agree within two minutes".into())
    }

    pub(super) fn seek(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let since = words.duration_us()?;
        words.expect_end()?;
        let history = self.timeline_mut()?;
        history.seek(history.origin().plus_micros(since));
        self.last_shown = history.log().last().map(|entry| entry.id);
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
        let history = self.timeline_mut()?;
        let world = history.world().clone();
        let matters = |entry: &crate::sim::Entry| {
            let said = line(&world, entry);
            entry.logged().is_none() && wanted.iter().all(|word| said.contains(word.as_str()))
        };
        let moved =
            if forwards { history.next_event(matters) } else { history.previous_event(matters) };
        let now = history.now();
        let here = history.log().iter().filter(|entry| entry.at == now && matters(entry));
        let said: String = here.map(|entry| line(&world, entry) + "\n").collect();
        if moved { Ok(said) } else { Err("there is none".into()) }
    }

    pub(super) fn branches(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let history = self.timeline_mut()?;
        let (origin, current) = (history.origin(), history.current_branch());
        let mut out = String::new();
        for branch in history.branch_views() {
            let mark = if branch.id == current { "*" } else { " " };
            let parted = branch.forked_from.map_or(String::new(), |(from, at)| {
                format!(", parted from {} at {}", from.0, at.since(origin))
            });
            let (id, actions) = (branch.id.0, branch.actions);
            let until = branch.horizon.since(origin);
            out += &format!("{mark} lane {id}: {actions} actions, seen until {until}{parted}\n");
        }
        Ok(out)
    }

    pub(super) fn switch(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let branch = words.number()?;
        words.expect_end()?;
        let history = self.timeline_mut()?;
        if history.switch(BranchId(branch as usize)) {
            Ok("ok\n".into())
        } else {
            Err(format!("there is no lane {branch}"))
        }
    }
}
