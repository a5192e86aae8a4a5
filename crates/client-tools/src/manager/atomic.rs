//! `--cluster-use-atomic-slot-migration` of valkey-cli: the source moves whole ranges, and the tool waits for it.

use super::node::ManagedNode;
use super::shell::{Failure, ManagerIo};
use crate::cli::Request;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::{Millis, Reply, SlotSet};

pub(super) const OPTION: &str = "--cluster-use-atomic-slot-migration";

const POLL: Millis = Millis(100);

/// Formats slots as ranges, such as `0-2 7-7`.
pub(super) fn ranges(slots: &SlotSet) -> String {
    slots
        .ranges()
        .iter()
        .map(|(first, last)| format!("{first}-{last}"))
        .collect::<Vec<_>>()
        .join(" ")
}

/// Moves the slots and prints `#` for each. If `verbose`, it also prints a heading and a dot for each poll of the job.
pub(super) fn move_slots(
    io: &mut ManagerIo,
    [source, target]: [&ManagedNode; 2],
    slots: &SlotSet,
    verbose: bool,
) -> Flow<Result<(), Failure>> {
    io.run_cached(|io| {
        let ranges = ranges(slots);
        if verbose {
            io.plain(format!(
                "Moving slot range {ranges} from {} to {} via atomic slot migration",
                source.address(),
                target.address()
            ));
        }
        let command = format!(
            "CLUSTER MIGRATESLOTS SLOTSRANGE {} NODE {}",
            ranges.replace('-', " "),
            target.id
        );
        if let Err(failure) = io.call(source, command.as_str())? {
            return Ok(Err(failure));
        }
        loop {
            let result = io.run_cached(|io| {
                io.plain(if verbose { "." } else { "" });
                io.replay_log.request(Request::Sleep(POLL))?;
                Ok(io
                    .call(source, "CLUSTER GETSLOTMIGRATIONS")?
                    .map_or_else(|failure| Some(Err(failure)), |jobs| result_of(&jobs, &ranges)))
            })?;
            if let Some(result) = result {
                io.plain("#".repeat(if result.is_ok() { slots.len().into() } else { 0 }));
                return Ok(result);
            }
        }
    })
}

/// How the newest job for these ranges has ended; None while it runs.
fn result_of(jobs: &Reply, ranges: &str) -> Option<Result<(), Failure>> {
    let Reply::Array(jobs) = jobs else { return Some(Err(None)) };
    let Some(job) = jobs.iter().find(|job| field(job, "slot_ranges") == ranges) else {
        return Some(Err(None));
    };
    match field(job, "state").as_str() {
        "success" => Some(Ok(())),
        "failed" | "cancelled" => {
            Some(Err(Some(format!("Atomic slot migration failed: {}", field(job, "message")))))
        }
        _ => None,
    }
}

fn field(job: &Reply, name: &'static str) -> String {
    let name = Reply::bulk(name);
    let value = match job {
        Reply::Map(pairs) => pairs.iter().find(|(key, _)| *key == name).map(|(_, value)| value),
        Reply::Array(items) => {
            items.as_chunks::<2>().0.iter().find(|pair| pair[0] == name).map(|pair| &pair[1])
        }
        _ => None,
    };
    if let Some(Reply::Bulk(text)) = value {
        String::from_utf8_lossy(text).into_owned()
    } else {
        String::new()
    }
}
