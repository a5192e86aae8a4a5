//! The `load` and `check` directives: start a write workload, and report which of its writes were lost.

use crate::script::directive_args::DirectiveArgs;
use crate::script::log_lines::load_report;
use crate::script::{Runner, ScriptError};
use crate::sim::{Action, ClientId, EntryKind, EntrySource, Load, Report};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed};

/// How long to wait for a workload, in simulated time.
const WAIT_TIMEOUT: Millis = Millis(600_000);

impl Runner {
    /// The seed node for the client: the server named after `via`, or else the first running one.
    fn entry_node(&mut self, words: &mut DirectiveArgs) -> Result<ContainerIx, ScriptError> {
        let via = words.eat("via");
        let world = self.timeline_mut()?.world();
        let first = || world.nodes().next().map(|(ix, _)| ix).ok_or("no server runs".to_owned());
        if via { words.container(world) } else { first() }
    }

    pub(super) fn begin_load(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        let writes = bounded_count(words.number()?)?;
        let mut load = Load { writes, keys: 100, interval: Millis(1), seed: Seed(1) };
        if words.eat("keys") {
            load.keys = bounded_count(words.number()?)?;
        }
        if words.eat("every") {
            load.interval = Millis(words.duration_us()? / 1000);
        }
        if words.eat("seed") {
            load.seed = Seed(words.number()?);
        }
        let at = self.place(words)?;
        let entry_node = self.entry_node(words)?;
        words.expect_end()?;
        let result = self.timeline_mut()?.act(Action::StartLoad { at, entry_node, load });
        self.load = result.map_err(|refusal| refusal.to_string())?.client;
        Ok("ok\n".into())
    }

    pub(super) fn check_load(&mut self, words: &mut DirectiveArgs) -> Result<String, ScriptError> {
        words.expect_end()?;
        let client = self.load.ok_or("nothing was loaded; try `load 1000`")?;
        let written = self.report(client, |report| matches!(report, Report::Written { .. }), 0)?;
        let log_len = self.timeline_mut()?.log().len();
        let line = "check".to_owned();
        let result = self.timeline_mut()?.act(Action::Type { client, line });
        result.map_err(|refusal| refusal.to_string())?;
        let checked =
            self.report(client, |report| matches!(report, Report::Checked(_)), log_len)?;
        Ok(format!("{written}{checked}"))
    }

    /// Advances time until the log has a `wanted` report from `client` after its first `since` entries, and formats it.
    fn report(
        &mut self,
        client: ClientId,
        wanted: fn(&Report) -> bool,
        since: usize,
    ) -> Result<String, ScriptError> {
        let timeline = self.timeline_mut()?;
        let limit = timeline.now() + WAIT_TIMEOUT;
        loop {
            let last_report =
                timeline.log()[since..].iter().rev().find_map(|entry| match &entry.kind {
                    EntryKind::Load(report) if entry.source == EntrySource::Client(client) => {
                        Some(report)
                    }
                    _ => None,
                });
            if let Some(report) = last_report.filter(|report| wanted(report)) {
                return Ok(format!("{}\n", load_report(Lang::En, report)));
            }
            if since == 0 && last_report.is_some() {
                return Ok(String::new());
            }
            let next = timeline.world().next_event_time().filter(|&at| at <= limit);
            timeline.seek(next.ok_or("it is not done within ten minutes")?);
        }
    }
}

/// Converts a count to `u32`, rejecting values above one million.
pub(super) fn bounded_count(number: u64) -> Result<u32, ScriptError> {
    const MAX: u64 = 1_000_000;
    if MAX < number {
        return Err(format!("at most {MAX}"));
    }
    Ok(number as u32)
}
