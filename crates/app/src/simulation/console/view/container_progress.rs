//! Formats the progress of `docker stop`, `docker compose up` and similar commands at the cursor.
//!
//! The command's plan lists its steps, and the run's log says which of them are done.

use super::compose_tab::columns;
use super::line;
use crate::simulation::console::queue::done_at;
use crate::simulation::run::Run;
use slotlab_client_tools::compose::print::{self, RowProgress, UpRow};
use slotlab_common::primitives::Time;
use slotlab_engine::sim::terminal::docker::args::DockerTool;
use slotlab_engine::sim::terminal::docker::lifecycle::{LifecyclePlan, LifecycleStep};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::console::ConsoleLine;

/// The output of the Docker command at `log_index`.
pub(super) fn lines(
    page: &Page,
    run: &Run,
    log_index: usize,
    plan: &LifecyclePlan,
) -> Vec<ConsoleLine> {
    let at = run.log()[log_index].at;
    let done = |step: &LifecycleStep| done_at(run, log_index, step);
    let error_lines = plan.errors.lines().map(|text| line(run, at, text, "bad"));
    match plan.tool {
        // Docker names each container when it is done with it.
        DockerTool::Docker => {
            let done = plan.steps.iter().filter_map(|step| Some((done(step)?, step.ix)));
            let names = done.map(|(at, ix)| line(run, at, run.container_name(ix), "out"));
            error_lines.chain(names).collect()
        }
        DockerTool::Compose if plan.steps.is_empty() => error_lines.collect(),
        DockerTool::Compose => {
            let now = run.world().now();
            let container = |step: &LifecycleStep| {
                let what = format!("Container {}", run.container_name(step.ix));
                row(what, [step.active_status, step.done_status], at, done(step), now)
            };
            let ends = plan.steps.iter().map(&done);
            let end_times: Option<Vec<Time>> = ends.collect();
            let mut rows: Vec<UpRow> =
                network(&plan.created_networks, ["Creating", "Created"], at, now);
            rows.extend(plan.steps.iter().map(container));
            // A network can only be removed once no container is left in it.
            if let Some(last) = end_times.and_then(|end_times| end_times.into_iter().max()) {
                rows.extend(network(&plan.removed, ["Removing", "Removed"], last, now));
            }
            let table = print::progress(plan.title, &rows, columns(page.stage_size.0));
            error_lines.chain(table.into_iter().map(|text| line(run, at, text, "out"))).collect()
        }
    }
}

/// The time to create or remove a network or a volume, in microseconds.
const NETWORK_US: u64 = 90_000;

fn network(resources: &[String], status: [&str; 2], from: Time, now: Time) -> Vec<UpRow> {
    let end = from.plus_micros(NETWORK_US);
    let end = (end <= now).then_some(end);
    resources.iter().map(|what| row(what.clone(), status, from, end, now)).collect()
}

/// A row of the progress table. It has the first status until `end`, and then the second.
fn row(what: String, [doing, done]: [&str; 2], from: Time, end: Option<Time>, now: Time) -> UpRow {
    let (status, progress) = match end {
        Some(_) => (done, RowProgress::Done),
        None => (doing, RowProgress::Working),
    };
    let ms = end.unwrap_or(now).micros_since(from) / 1000;
    UpRow { resource: what, status: status.to_owned(), progress, elapsed_ms: ms }
}
