//! The `INFO` command: formats a server's state and statistics in sections.
//!
//! In Redis: `genRedisInfoString` (server.c). An unknown section is empty. Fields that measure real memory, sockets or
//! CPUs are constant; docs/reference/info.md lists them.

use super::{Call, Outcome};
use crate::node::memory::MemoryReport;
use crate::node::{Node, VERSION};
use bytes::Bytes;
use slotlab_common::primitives::{Reply, Time};
use slotlab_keyspace::arguments::lower;
use std::fmt::Write;

/// A function that formats a section, without its title.
type Section = fn(&Node, Time) -> String;

/// The sections in INFO's order.
const SECTIONS: [(&str, Section); 13] = [
    ("Server", server),
    ("Clients", clients),
    ("Memory", memory),
    ("Persistence", persistence),
    ("Stats", counters),
    ("Replication", |node, now| node.replication.info(now, &node.config)),
    ("CPU", |_, _| {
        let ends = ["", "_children", "_main_thread"];
        let line = |end| format!("used_cpu_sys{end}:0.000000\r\nused_cpu_user{end}:0.000000\r\n");
        ends.map(line).concat()
    }),
    ("Modules", |_, _| String::new()),
    ("Commandstats", |node, _| node.clients.stats.commandstats()),
    ("Errorstats", |node, _| node.clients.stats.errorstats()),
    ("Latencystats", |node, _| node.clients.stats.latencystats()),
    ("Cluster", |node, _| {
        lines(&[("cluster_enabled", if node.config.cluster_enabled { "1" } else { "0" })])
    }),
    ("Keyspace", keyspace),
];

/// Sections that are included only when requested by name, or with `all` or `everything`.
const ON_DEMAND: [&str; 2] = ["Commandstats", "Latencystats"];

pub(super) fn info(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let requested: Vec<String> = call.argv[1..].iter().map(|word| lower(word)).collect();
    let has = |words: &[&str]| requested.iter().any(|word| words.contains(&word.as_str()));
    let all = has(&["all", "everything"]);
    let wants_default = requested.is_empty() || has(&["default"]);
    let mut text = String::new();
    for (name, section) in SECTIONS {
        let by_default = wants_default && !ON_DEMAND.contains(&name);
        if all || by_default || requested.contains(&name.to_lowercase()) {
            let gap = if text.is_empty() { "" } else { "\r\n" };
            let _ = write!(text, "{gap}# {name}\r\n{}", section(node, call.now));
        }
    }
    verbatim(super::info_versions::adapt(node, call.now, text))
}

fn lines(fields: &[(&str, &str)]) -> String {
    fields.iter().map(|(name, value)| format!("{name}:{value}\r\n")).collect()
}

fn server(node: &Node, now: Time) -> String {
    let mode = if node.config.cluster_enabled { "cluster" } else { "standalone" };
    let uptime_s = now.unix_s().saturating_sub(node.started.unix_s());
    lines(&[
        ("redis_version", VERSION),
        ("redis_git_sha1", "00000000"),
        ("redis_git_dirty", "0"),
        ("redis_build_id", "0"),
        ("redis_mode", mode),
        ("os", "Slotlab"),
        ("arch_bits", "64"),
        ("monotonic_clock", "POSIX clock_gettime"),
        ("multiplexing_api", "epoll"),
        ("atomicvar_api", "c11-builtin"),
        ("gcc_version", "12.2.0"),
        ("process_id", "1"),
        ("process_supervised", "no"),
        ("run_id", &node.run_id.to_string()),
        ("tcp_port", &node.config.port.to_string()),
        ("server_time_usec", &now.0.to_string()),
        ("uptime_in_seconds", &uptime_s.to_string()),
        ("uptime_in_days", &(uptime_s / 86_400).to_string()),
        ("hz", &node.config.hz.to_string()),
        ("configured_hz", &node.config.hz.to_string()),
        ("lru_clock", &(now.unix_s() & 0xFF_FFFF).to_string()),
        ("executable", "/usr/local/bin/redis-server"),
        ("config_file", ""),
        ("io_threads_active", "0"),
    ])
}

fn clients(node: &Node, _: Time) -> String {
    let clients = || node.clients.iter();
    let replicas = clients().filter(|(conn, _)| node.replication.is_replica_link(*conn)).count();
    let blocked = clients().filter(|(_, client)| client.blocked.is_some()).count();
    let timed = clients().filter(|(_, client)| client.has_deadline()).count();
    let master = usize::from(node.replication.link_is_up());
    lines(&[
        ("connected_clients", &(clients().count() - replicas + master).to_string()),
        ("cluster_connections", &node.bus_connections().to_string()),
        ("maxclients", &node.config.max_clients.to_string()),
        ("client_recent_max_input_buffer", "0"),
        ("client_recent_max_output_buffer", "0"),
        ("blocked_clients", &blocked.to_string()),
        ("tracking_clients", &node.clients.tracking_count().to_string()),
        ("clients_in_timeout_table", &timed.to_string()),
    ])
}

/// All sizes follow from the estimate that `maxmemory` is compared with; nothing is fragmented.
fn memory(node: &Node, _: Time) -> String {
    let MemoryReport { empty, dataset, peak_dataset } = node.memory_report();
    let (used, peak) = (empty + dataset, empty + peak_dataset);
    let setting = |name| node.config.get(name).unwrap_or_default();
    let [backlog, replicas] = node.replication.buffer_bytes(node.config.repl_backlog_size);
    let number = |name: &str| match name {
        "mem_replication_backlog" => backlog,
        "mem_clients_slaves" => replicas,
        "mem_total_replication_buffers" => backlog + replicas,
        "used_memory" | "used_memory_rss" => used,
        "used_memory_peak" => peak,
        "used_memory_overhead" | "used_memory_startup" => empty,
        "used_memory_dataset" => dataset,
        "number_of_cached_scripts" => node.scripts.len() as u64,
        "maxmemory" => setting("maxmemory").parse().unwrap_or(0),
        "mem_cluster_links" => node.cluster.links_memory(),
        _ => 0,
    };
    let value_of = |name: &&'static str| match (*name, name.strip_suffix("_human")) {
        (_, Some(name)) => human_bytes(number(name)),
        ("maxmemory_policy", _) => setting("maxmemory-policy"),
        ("mem_allocator", _) => "jemalloc-5.3.0".into(),
        ("used_memory_peak_perc", _) => format!("{:.2}%", 100.0 * used as f64 / peak as f64),
        ("used_memory_dataset_perc", _) => format!("{}.00%", if dataset == 0 { 0 } else { 100 }),
        (name, _) if name.ends_with("_ratio") => "1.00".into(),
        (name, _) => number(name).to_string(),
    };
    MEMORY.iter().map(|name| format!("{name}:{}\r\n", value_of(name))).collect()
}

/// Formats a size such as `1.81M`. In Redis: `bytesToHuman`.
fn human_bytes(bytes: u64) -> String {
    let power = bytes.checked_ilog2().unwrap_or(0) / 10;
    match power.checked_sub(1).and_then(|at| ["K", "M", "G", "T", "P"].get(at as usize)) {
        Some(unit) => format!("{:.2}{unit}", bytes as f64 / (1u64 << (10 * power)) as f64),
        None => format!("{bytes}B"),
    }
}

const MEMORY: [&str; 51] = [
    "used_memory",
    "used_memory_human",
    "used_memory_rss",
    "used_memory_rss_human",
    "used_memory_peak",
    "used_memory_peak_human",
    "used_memory_peak_perc",
    "used_memory_overhead",
    "used_memory_startup",
    "used_memory_dataset",
    "used_memory_dataset_perc",
    "allocator_allocated",
    "allocator_active",
    "allocator_resident",
    "total_system_memory",
    "total_system_memory_human",
    "used_memory_lua",
    "used_memory_vm_eval",
    "used_memory_lua_human",
    "used_memory_scripts_eval",
    "number_of_cached_scripts",
    "number_of_functions",
    "number_of_libraries",
    "used_memory_vm_functions",
    "used_memory_vm_total",
    "used_memory_vm_total_human",
    "used_memory_functions",
    "used_memory_scripts",
    "used_memory_scripts_human",
    "maxmemory",
    "maxmemory_human",
    "maxmemory_policy",
    "allocator_frag_ratio",
    "allocator_frag_bytes",
    "allocator_rss_ratio",
    "allocator_rss_bytes",
    "rss_overhead_ratio",
    "rss_overhead_bytes",
    "mem_fragmentation_ratio",
    "mem_fragmentation_bytes",
    "mem_not_counted_for_evict",
    "mem_replication_backlog",
    "mem_total_replication_buffers",
    "mem_clients_slaves",
    "mem_clients_normal",
    "mem_cluster_links",
    "mem_aof_buffer",
    "mem_allocator",
    "active_defrag_running",
    "lazyfree_pending_objects",
    "lazyfreed_objects",
];

fn persistence(node: &Node, now: Time) -> String {
    let state = node.persistence();
    let stats = state.stats();
    let (saving, rewriting) = (stats.snapshot.current_s(now), stats.rewrite.current_s(now));
    let seconds = |span: Option<u64>| span.map_or("-1".into(), |span| span.to_string());
    lines(&[
        ("loading", if node.is_loading(now) { "1" } else { "0" }),
        ("async_loading", "0"),
        ("current_cow_peak", "0"),
        ("current_cow_size", "0"),
        ("current_cow_size_age", "0"),
        ("current_fork_perc", "0.00"),
        ("current_save_keys_processed", "0"),
        ("current_save_keys_total", "0"),
        ("rdb_changes_since_last_save", &state.changes().to_string()),
        ("rdb_bgsave_in_progress", if saving.is_some() { "1" } else { "0" }),
        ("rdb_last_save_time", &state.saved_at().unix_s().to_string()),
        ("rdb_last_bgsave_status", "ok"),
        ("rdb_last_bgsave_time_sec", &seconds(stats.snapshot.last_s())),
        ("rdb_current_bgsave_time_sec", &seconds(saving)),
        ("rdb_saves", &node.clients.stats.rdb_saves.to_string()),
        ("rdb_last_cow_size", "0"),
        ("rdb_last_load_keys_expired", &stats.keys_expired.to_string()),
        ("rdb_last_load_keys_loaded", &stats.keys_loaded.to_string()),
        ("aof_enabled", if node.config.appendonly { "1" } else { "0" }),
        ("aof_rewrite_in_progress", if rewriting.is_some() { "1" } else { "0" }),
        ("aof_rewrite_scheduled", "0"),
        ("aof_last_rewrite_time_sec", &seconds(stats.rewrite.last_s())),
        ("aof_current_rewrite_time_sec", &seconds(rewriting)),
        ("aof_last_bgrewrite_status", "ok"),
        ("aof_rewrites", &stats.aof_rewrites.to_string()),
        ("aof_rewrites_consecutive_failures", "0"),
        ("aof_last_write_status", "ok"),
        ("aof_last_cow_size", "0"),
        ("module_fork_in_progress", "0"),
        ("module_fork_last_cow_size", "0"),
    ])
}

/// The `Stats` section. Counters that are not simulated are 0.
fn counters(node: &Node, now: Time) -> String {
    let stats = &node.clients.stats;
    let syncs = node.replication.syncs();
    let [channels, patterns, shard_channels] = node.clients.subscriptions.names();
    let [keys, items, prefixes] = node.clients.tracked_keys.totals();
    let replication = node.replication.traffic();
    let [input, output] = stats.traffic(replication);
    let [commands, input_rate, output_rate, repl_input_rate, repl_output_rate] = stats.rates();
    let [over_limit_now, over_limit_total] = stats.over_maxmemory_ms(now);
    let count_of = |name: &str| match name {
        "tracking_total_keys" => keys as u64,
        "tracking_total_items" => items as u64,
        "tracking_total_prefixes" => prefixes as u64,
        "total_connections_received" => stats.connections_received,
        "rejected_connections" => stats.connections_rejected,
        "total_commands_processed" => stats.commands_processed,
        "migrate_cached_sockets" => node.migrations.cached() as u64,
        "total_net_input_bytes" => input,
        "total_net_output_bytes" => output,
        "total_net_repl_input_bytes" => replication[0],
        "total_net_repl_output_bytes" => replication[1],
        "instantaneous_ops_per_sec" => commands,
        "current_eviction_exceeded_time" => over_limit_now,
        "total_eviction_exceeded_time" => over_limit_total,
        "total_forks" => node.persistence.stats().forks,
        "reply_buffer_shrinks" => stats.reply_buffer_shrinks,
        "reply_buffer_expands" => stats.reply_buffer_expands,
        "sync_full" => syncs.full,
        "sync_partial_ok" => syncs.partial,
        "sync_partial_err" => syncs.refused,
        "expired_keys" => stats.expired_keys,
        "evicted_keys" => stats.evicted_keys,
        "keyspace_hits" => stats.keyspace_hits,
        "keyspace_misses" => stats.keyspace_misses,
        "pubsub_channels" => channels as u64,
        "pubsub_patterns" => patterns as u64,
        "pubsubshard_channels" => shard_channels as u64,
        "total_error_replies" => stats.error_replies,
        _ => 0,
    };
    let kilobytes = |bytes: u64| format!("{:.2}", bytes as f64 / 1024.0);
    let value = |name| match name {
        "expired_stale_perc" => "0.00".into(),
        "instantaneous_input_kbps" => kilobytes(input_rate),
        "instantaneous_output_kbps" => kilobytes(output_rate),
        "instantaneous_input_repl_kbps" => kilobytes(repl_input_rate),
        "instantaneous_output_repl_kbps" => kilobytes(repl_output_rate),
        name => count_of(name).to_string(),
    };
    COUNTERS.iter().map(|&name| format!("{name}:{}\r\n", value(name))).collect()
}

const COUNTERS: [&str; 50] = [
    "total_connections_received",
    "total_commands_processed",
    "instantaneous_ops_per_sec",
    "total_net_input_bytes",
    "total_net_output_bytes",
    "total_net_repl_input_bytes",
    "total_net_repl_output_bytes",
    "instantaneous_input_kbps",
    "instantaneous_output_kbps",
    "instantaneous_input_repl_kbps",
    "instantaneous_output_repl_kbps",
    "rejected_connections",
    "sync_full",
    "sync_partial_ok",
    "sync_partial_err",
    "expired_keys",
    "expired_stale_perc",
    "expired_time_cap_reached_count",
    "expire_cycle_cpu_milliseconds",
    "evicted_keys",
    "evicted_clients",
    "total_eviction_exceeded_time",
    "current_eviction_exceeded_time",
    "keyspace_hits",
    "keyspace_misses",
    "pubsub_channels",
    "pubsub_patterns",
    "pubsubshard_channels",
    "latest_fork_usec",
    "total_forks",
    "migrate_cached_sockets",
    "slave_expires_tracked_keys",
    "active_defrag_hits",
    "active_defrag_misses",
    "active_defrag_key_hits",
    "active_defrag_key_misses",
    "total_active_defrag_time",
    "current_active_defrag_time",
    "tracking_total_keys",
    "tracking_total_items",
    "tracking_total_prefixes",
    "unexpected_error_replies",
    "total_error_replies",
    "dump_payload_sanitizations",
    "total_reads_processed",
    "total_writes_processed",
    "io_threaded_reads_processed",
    "io_threaded_writes_processed",
    "reply_buffer_shrinks",
    "reply_buffer_expands",
];

fn keyspace(node: &Node, now: Time) -> String {
    let (keys, expires) = (node.keyspace.len(), node.keyspace.expiring());
    match keys {
        0 => String::new(),
        _ => lines(&[(
            "db0",
            &format!("keys={keys},expires={expires},avg_ttl={}", mean_ttl_ms(node, now)),
        )]),
    }
}

/// The `avg_ttl` field. It is 0 on a replica, because a real server samples it while expiring keys, which a replica
/// does not do.
fn mean_ttl_ms(node: &Node, now: Time) -> u128 {
    if node.keyspace.expiring() == 0 || node.replication.master().is_some() {
        return 0;
    }
    let ttls = node.keyspace.entries().filter_map(|(_, it)| it.expires?.checked_sub(now.unix_ms()));
    let (sum, count) = ttls.fold((0, 0), |(sum, count), ttl| (sum + u128::from(ttl), count + 1));
    sum / u128::max(count, 1)
}

/// A verbatim string reply in RESP3, a bulk string in RESP2.
fn verbatim(text: String) -> Outcome {
    Reply::Verbatim(Bytes::from(text)).into()
}
