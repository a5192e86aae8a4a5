//! Simulates `docker logs` and `docker compose logs` in a script, printing the lines so far.

use super::args::{DockerTool, Invocation};
use crate::sim::terminal::{Failure, Outcome};
use crate::sim::{ContainerState, World};
use slotlab_client_tools::cli::{Note, OutputPart};
use slotlab_client_tools::compose::print;
use slotlab_client_tools::shell::SyscallResult;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Arrange;

impl World {
    /// Merges the containers' logs in time order. `select` filters each container's lines first.
    pub(super) fn merged_logs(
        &self,
        containers: &[ContainerIx],
        has_prefix: bool,
        select: impl Fn(&mut Vec<(Time, String)>),
    ) -> String {
        let name = |ix: ContainerIx| self.spec.containers[usize::from(ix.0)].name.as_str();
        let width = containers.iter().map(|ix| name(*ix).len()).max().unwrap_or(0);
        let mut merged = Vec::new();
        for &ix in containers {
            let mut lines = self.runtime(ix).record.lines();
            select(&mut lines);
            for (at, line) in lines {
                merged.push((
                    at,
                    if has_prefix { print::log_line(name(ix), width, &line) } else { line },
                ));
            }
        }
        merged.arrange_by(|(at, _)| *at);
        merged.into_iter().map(|(_, line)| line + "\n").collect()
    }

    pub(super) fn docker_logs(
        &self,
        call: &Invocation,
        scope: &[ContainerIx],
    ) -> Result<Outcome, Failure> {
        let mut logs = call.logs(&self.spec, scope)?;
        if call.tool == DockerTool::Docker {
            self.find_existing(&call.names[0])?;
        }
        logs.containers.retain(|ix| self.state(*ix) != ContainerState::Absent);
        let tail = logs.tail.unwrap_or(usize::MAX);
        let mut records = logs.containers.iter().map(|ix| &self.runtime(*ix).record);
        let is_truncated = records.any(|it| it.is_truncated && it.lines().len() <= tail);
        let has_prefix = call.tool == DockerTool::Compose && !call.has("no-log-prefix");
        let stdout = self.merged_logs(&logs.containers, has_prefix, |lines| {
            lines.drain(..lines.len().saturating_sub(tail));
            for (at, line) in lines.iter_mut().filter(|_| call.has("timestamps")) {
                let time = print::timestamped_log_line(*at, 0, "").trim_end().replace(' ', "T");
                *line = format!("{time}.{:06}000Z {line}", at.0 % 1_000_000);
            }
        });
        let mut stderr = Vec::new();
        if is_truncated {
            stderr.push(OutputPart::Note(Note::new("shell-note-log-limit", &[])));
        }
        if logs.follow && logs.containers.iter().any(|ix| self.is_up(*ix)) {
            stderr.push(OutputPart::Note(Note::new("shell-note-follow", &[])));
        }
        let error = self.logged_errors(&logs.containers).min().filter(|_| 0 < tail);
        Ok(Outcome::Ended(SyscallResult::Ended { code: 0, stdout, stderr }).reporting(error))
    }
}
