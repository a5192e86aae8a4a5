//! Compares INFO field by field. A value must be equal unless it is listed here or documented as constant.

use crate::Case;
use crate::support::info::constants;
use std::collections::{BTreeMap, BTreeSet};

/// Random ids, clocks, and rates or sizes that depend on the moment. Only the names are compared.
const VOLATILE: &str = "run_id master_replid master_replid2 server_time_usec lru_clock uptime_in_seconds \
    used_memory_human used_memory_rss_human used_memory_peak_human used_memory_peak_perc \
    used_memory_dataset_perc instantaneous_ops_per_sec instantaneous_input_kbps instantaneous_output_kbps \
    instantaneous_input_repl_kbps instantaneous_output_repl_kbps reply_buffer_shrinks reply_buffer_expands";

/// Estimates, dates, and totals that include the setup, polling or heartbeats: both are zero, or neither.
const ZERO_OR_NOT: &str = "used_memory used_memory_rss used_memory_peak used_memory_peak_time \
    used_memory_overhead used_memory_startup used_memory_dataset mem_cluster_links rdb_last_save_time \
    total_commands_processed total_net_input_bytes total_net_output_bytes \
    total_net_cluster_slot_import_bytes total_net_cluster_slot_export_bytes master_link_up_since_seconds";

/// Fields, or parts of one, with the distance that is allowed.
const NEAR: [(f64, &str); 4] = [
    // Whole seconds between two readings of a clock.
    (
        1.0,
        "lag master_last_io_seconds_ago master_link_down_since_seconds total_disconnect_time_sec \
         rdb_last_bgsave_time_sec aof_last_rewrite_time_sec",
    ),
    // Milliseconds, which real commands take.
    (
        50.0,
        "paused_timeout_milliseconds total_eviction_exceeded_time current_eviction_exceeded_time \
         slowlog_commands_time_ms_max slowlog_commands_time_ms_sum",
    ),
    // A real server's running average lags by some seconds.
    (5000.0, "avg_ttl"),
    // The backlog's index is not counted.
    (4.0, "mem_replication_backlog"),
];

/// Computed fields that are 0 or -1 whenever a scene asks, because their state is brief or hard to reach.
const IDLE_IN_SCENES: &str = "uptime_in_days loading aof_enabled master_sync_in_progress migrate_cached_sockets \
    rdb_bgsave_in_progress rdb_current_bgsave_time_sec aof_rewrite_in_progress aof_current_rewrite_time_sec \
    sync_partial_err mem_clients_slaves client_query_buffer_limit_disconnections";

fn has(list: &str, name: &str) -> bool {
    list.split_whitespace().any(|it| it == name)
}

/// Whether a reply is that of INFO, also inside a transaction's.
pub(super) fn is_info(reply: &str) -> bool {
    reply.contains("\r\n# ")
}

/// The field names and values. A line without a colon becomes a name with an empty value.
fn fields(reply: &str) -> Vec<(&str, &str)> {
    let lines = reply.lines().filter(|line| !line.starts_with('$'));
    lines.map(|line| line.split_once(':').unwrap_or((line, ""))).collect()
}

/// Yields one case for the field names and their order, and one per differing value, so that a known difference hides
/// no other.
pub(super) fn compare(id: &str, real: &str, ours: &str) -> Vec<Case> {
    let (real, ours, constants) = (fields(real), fields(ours), constants());
    if !real.iter().map(|it| it.0).eq(ours.iter().map(|it| it.0)) {
        let first = real.iter().zip(&ours).find(|(real, ours)| real.0 != ours.0);
        return vec![Case::new(id, Err(format!("other fields, real and ours: {first:?}")))];
    }
    let compare = |(&(name, real), &(_, ours))| {
        let differs = !constants.contains_key(name) && !agrees(name, real, ours);
        differs.then(|| Case::new(format!("{id} {name}"), Err(format!("real {real}, ours {ours}"))))
    };
    let cases: Vec<Case> = real.iter().zip(&ours).filter_map(compare).collect();
    if cases.is_empty() { vec![Case::new(id, Ok(()))] } else { cases }
}

fn agrees(name: &str, real: &str, ours: &str) -> bool {
    if real == ours || has(VOLATILE, name) {
        return true;
    }
    if let Some(((real, real_rest), (ours, our_rest))) =
        real.split_once(',').zip(ours.split_once(','))
    {
        return agrees(name, real, ours) && agrees(name, real_rest, our_rest);
    }
    if let Some(((part, real), (our_part, ours))) = real.split_once('=').zip(ours.split_once('=')) {
        return part == our_part && agrees(part, real, ours);
    }
    let (Ok(real), Ok(ours)) = (real.parse::<f64>(), ours.parse::<f64>()) else { return false };
    let is_near =
        |&(distance, names): &(f64, &str)| has(names, name) && (real - ours).abs() <= distance;
    0.0 < real.min(ours) && has(ZERO_OR_NOT, name)
        || 0.0 <= real.min(ours) && NEAR.iter().any(is_near)
}

/// The documented constants have their documented values, and no other field is always 0 or always -1.
pub(super) fn check_constants(results: &[String]) -> Result<(), String> {
    let mut seen: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (name, value) in results.iter().filter(|it| is_info(it)).flat_map(|it| fields(it)) {
        seen.entry(name).or_default().insert(value);
    }
    let constants = constants();
    seen.retain(|name, values| {
        let is_always = |value: &str| values.iter().all(|it| *it == value);
        match constants.get(name) {
            Some(Some(value)) => !is_always(value),
            Some(None) => values.len() != 1,
            None => {
                ["0", "0.00", "0B", "-1"].into_iter().any(is_always) && !has(IDLE_IN_SCENES, name)
            }
        }
    });
    if seen.is_empty() {
        Ok(())
    } else {
        Err(format!("docs/reference/info.md is wrong about {seen:?}"))
    }
}
