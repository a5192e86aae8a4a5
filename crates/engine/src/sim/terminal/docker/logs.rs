//! `docker logs` and `docker compose logs` in a script: the lines up to now.

use super::args::{DockerTool, Invocation};
use crate::compose::print;
use crate::shapes::spec::ContainerIx;
use crate::shell::{SyscallResult, note};
use crate::sim::terminal::{Failure, Outcome};
use crate::sim::{ContainerState, World};
use crate::words::order::Arrange;

impl World {
    pub(super) fn docker_logs(
        &self,
        call: &Invocation,
        scope: &[ContainerIx],
    ) -> Result<Outcome, Failure> {
        let mut logs = call.logs(&self.spec, scope)?;
        if call.tool == DockerTool::Docker {
            self.existing(&call.names[0])?;
        }
        logs.of.retain(|ix| self.state(*ix) != ContainerState::Absent);
        let name = |ix: ContainerIx| self.spec.containers[usize::from(ix.0)].name.as_str();
        let width = logs.of.iter().map(|ix| name(*ix).len()).max().unwrap_or(0);
        let (mut all, mut is_truncated) = (Vec::new(), false);
        for &ix in &logs.of {
            let record = &self.runtime(ix).record;
            let lines = record.lines();
            let first = lines.len().saturating_sub(logs.tail.unwrap_or(usize::MAX));
            is_truncated |= record.is_truncated && first == 0;
            for (at, mut line) in lines.into_iter().skip(first) {
                if call.has("timestamps") {
                    let time = print::stamped(at, 0, "").trim_end().replace(' ', "T");
                    line = format!("{time}.{:06}000Z {line}", at.0 % 1_000_000);
                }
                let is_named = call.tool == DockerTool::Compose && !call.has("no-log-prefix");
                all.push((
                    at,
                    if is_named { print::log_line(name(ix), width, &line) } else { line },
                ));
            }
        }
        all.arrange_by(|(at, _)| *at);
        let mut err = if is_truncated { note("shell-note-log-limit", &[]) } else { String::new() };
        if logs.follow && logs.of.iter().any(|ix| self.is_up(*ix)) {
            err += &note("shell-note-follow", &[]);
        }
        Ok(Outcome::Ended(SyscallResult::Ended {
            code: 0,
            out: all.into_iter().map(|(_, line)| line + "\n").collect(),
            err,
        }))
    }
}
