//! Classifies the fields of `INFO` and `CLUSTER INFO` by whether they vary between runs, machines and versions, for
//! comparing an article's output.

use super::notation::{is_number, without_numbers};

/// Substrings of the names of fields that hold times, counters and random ids.
const VARYING: &str = "offset,replid,run_id,process_id,time,seconds,usec,lru_clock,histlen,used_,\
    mem_,allocator_,rss_,total_,instantaneous_,cluster_stats_,cmdstat_,client_recent,cow_size,\
    eventloop,reply_buffer,cluster_connections,_perc,_bytes";
/// Substrings of the names of fields that depend on the machine, or on chance in the cluster's history.
const UNCERTAIN: &str = "git_,build_id,arch_bits,monotonic,_api,gcc_,supervised,executable,\
    config_file,epoch,connected_clients,sync_full,sync_partial,rdb_changes,rdb_saves,keyspace_,\
    errorstat_,cached_sockets";
/// Prefixes of the fields that every version has, so that a missing one is a real difference.
const COMMON: &str = "role,connected_slaves,master_host,master_port,master_link,master_sync_in,\
    slave_priority,slave_repl,slave_read_only,cluster_state,cluster_slots,cluster_known,cluster_size,\
    cluster_enabled,redis_version,tcp_port";
/// Prefixes of the `CLUSTER INFO` fields that only some versions have.
const VERSIONED: &str =
    "cluster_stats_,cluster_nodes_,cluster_voting_,cluster_slot_migration_,total_cluster_";

/// The name and value of a line that is a field.
pub(super) fn field(line: &str) -> Option<(&str, &str)> {
    let is_part = |it: char| it.is_ascii_alphanumeric() || "_|.-".contains(it);
    line.split_once(':').filter(|(name, _)| {
        name.starts_with(|it: char| it.is_ascii_lowercase()) && name.chars().all(is_part)
    })
}

/// Whether a name is `prefix` and a number, as `slave0` and `db0` are.
pub(super) fn is_entry(name: &str, prefix: &str) -> bool {
    name.strip_prefix(prefix).is_some_and(is_number)
}

pub(super) fn is_common(name: &str) -> bool {
    COMMON.split(',').any(|it| name.starts_with(it))
        || is_entry(name, "slave")
        || is_entry(name, "db")
}

pub(super) fn is_versioned_cluster_field(name: &str) -> bool {
    VERSIONED.split(',').any(|it| name.starts_with(it))
}

/// Whether a name differs from a real one in two adjacent letters at most, or in its word for a role.
pub(super) fn is_misspelling(name: &str, real: &str) -> bool {
    let is_equal = |(one, other): &(u8, u8)| one == other;
    let start = name.bytes().zip(real.bytes()).take_while(is_equal).count();
    let end = name.bytes().rev().zip(real.bytes().rev()).take_while(is_equal).count();
    // Names such as `cmdstat_get` and `cmdstat_set` come and go.
    let is_listed = name.contains("stat_") || name.starts_with("latency_");
    !is_listed && name.len().max(real.len()) <= start + end + 2
        || name.replace("replica", "slave").replace("primary", "master") == real
}

/// Splits a field into the text that must be equal, and the text that may differ with only a warning.
pub(super) fn comparison_key(name: &str, value: &str) -> (String, String) {
    let is_among = |parts: &str| parts.split(',').any(|part| name.contains(part));
    if is_entry(name, "slave") || is_entry(name, "db") {
        let varying = ["offset=", "lag=", "avg_ttl=", "subexpiry=0", "io-thread=", "keys_with_"];
        let parts = value.split(',').filter(|part| !varying.iter().any(|it| part.starts_with(it)));
        let name = if is_entry(name, "db") { name.to_owned() } else { without_numbers(name) };
        (format!("{name}:{}", parts.collect::<Vec<_>>().join(",")), String::new())
    } else if name == "os" || is_among(UNCERTAIN) {
        (format!("{name}:"), value.to_owned())
    } else if is_among(VARYING) {
        // -1 means "never".
        (format!("{name}:"), (value == "-1").to_string())
    } else {
        (format!("{name}:{value}"), String::new())
    }
}
