//! Masks the fields of `INFO`, `CLUSTER INFO`, `CLUSTER NODES` and `CLIENT LIST` that may differ between real and
//! simulated servers. Each is listed with its reason; all others must be equal.

use super::clients::has_link;
use super::grammar::REPLICA;

const MEMORY: &str = "what the process's memory says";
const MACHINE: &str = "the machine or the build";
const MOMENT: &str = "a moment";
const LINK: &str = "the replication link has commands and bytes of its own, one or more a second";
const KERNEL: &str = "how the kernel cuts streams into pieces";
const LENGTH: &str = "the lengths of masked answers";
const RETRY: &str = "a real replica sometimes needs a second attempt on a busy machine";
const DRAWN: &str = "drawn at random";
const SEQUENCES: &str = "goes on from one sequence to the next in a real server";

/// The `INFO` fields that may differ. A trailing `*` matches any suffix.
const INFO: &[(&str, &str)] = &[
    ("redis_build_id", MACHINE),
    ("os", MACHINE),
    ("monotonic_clock", MACHINE),
    ("multiplexing_api", MACHINE),
    ("atomicvar_api", MACHINE),
    ("gcc_version", MACHINE),
    ("executable", MACHINE),
    ("process_id", MACHINE),
    ("run_id", DRAWN),
    ("server_time_usec", MOMENT),
    ("uptime_in_seconds", MOMENT),
    ("uptime_in_days", MOMENT),
    ("lru_clock", MOMENT),
    ("client_recent_max_*", MEMORY),
    ("used_memory*", MEMORY),
    ("allocator_*", MEMORY),
    ("rss_overhead_*", MEMORY),
    ("mem_*", MEMORY),
    ("total_system_memory*", MACHINE),
    ("lazyfreed_objects", "what is freed in the background depends on sizes in memory"),
    ("rdb_last_save_time", MOMENT),
    ("rdb_last_bgsave_time_sec", SEQUENCES),
    ("rdb_last_cow_size", MEMORY),
    ("total_commands_processed", LINK),
    ("instantaneous_*", MOMENT),
    ("total_net_input_bytes", LENGTH),
    ("total_net_output_bytes", LENGTH),
    ("total_net_repl_*", LINK),
    ("expired_stale_perc", "a running average over cycles that take time"),
    ("expire_cycle_cpu_milliseconds", MOMENT),
    ("migrate_cached_sockets", SEQUENCES),
    ("total_reads_processed", KERNEL),
    ("total_writes_processed", KERNEL),
    ("reply_buffer_*", MEMORY),
    ("master_replid", DRAWN),
    ("master_last_io_seconds_ago", MOMENT),
    ("master_repl_offset", LINK),
    ("slave_read_repl_offset", LINK),
    ("slave_repl_offset", LINK),
    ("repl_backlog_first_byte_offset", LINK),
    ("repl_backlog_histlen", LINK),
    ("used_cpu_*", MOMENT),
    ("latency_percentiles_usec_*", MOMENT),
    ("redis_git_sha1", MACHINE),
    ("used_active_time_*", MOMENT),
    ("master_link_up_since_seconds", MOMENT),
    ("master_current_sync_attempts", RETRY),
    ("master_total_sync_attempts", RETRY),
    ("active_clients", MOMENT),
    ("paused_*", MOMENT),
    ("acl_access_denied_*", SEQUENCES),
    ("eventloop_*", KERNEL),
    ("total_client_processing_events", KERNEL),
    ("avg_pipeline_*", KERNEL),
    ("io_thread_*", KERNEL),
    ("io_threaded_total_prefetch_*", KERNEL),
];

/// The listed fields that must still be equal on nodes without a replication link.
const BY_LINK: [&str; 1] = ["total_commands_processed"];

/// The parts of compound fields that may differ.
const PARTS: &[(&str, &[&str], &str)] = &[
    ("cmdstat_", &["usec", "usec_per_call"], "commands take no time here"),
    ("slave", &["offset", "lag"], LINK),
    ("db0", &["avg_ttl"], "sampled now and then"),
];

/// The commands that a node receives over the replication link: acknowledgements on the master, and pings and requests
/// for acknowledgement on the replica.
fn of_the_link(node: usize) -> &'static [&'static str] {
    match node {
        0 => &["replconf", "psync"],
        REPLICA => &["replconf", "ping"],
        _ => &[],
    }
}

/// The `CLUSTER INFO` fields that may differ, because packet counts depend on timing.
const CLUSTER_INFO: &[(&str, &str)] = &[
    ("cluster_stats_messages_*", "packets go out and come in all the time"),
    ("cluster_stats_bytes_*", "likewise"),
    ("total_cluster_links_buffer_limit_exceeded", MEMORY),
];

/// Fields of a line of CLIENT LIST.
const CLIENT: &[(&str, &str)] = &[
    ("id", "numbers go on from one sequence to the next in a real server"),
    ("addr", "a port that the kernel chose"),
    ("fd", MACHINE),
    ("age", MOMENT),
    ("idle", MOMENT),
    ("qbuf", MEMORY),
    ("qbuf-free", MEMORY),
    ("argv-mem", MEMORY),
    ("multi-mem", MEMORY),
    ("rbs", MEMORY),
    ("rbp", MEMORY),
    ("obl", MEMORY),
    ("oll", MEMORY),
    ("omem", MEMORY),
    ("tot-mem", MEMORY),
    ("tot-net-*", SEQUENCES),
    ("tot-cmds", SEQUENCES),
    ("read-events", SEQUENCES),
    ("avg-pipeline-*", SEQUENCES),
];

fn is_listed(table: &[(&str, &str)], field: &str) -> bool {
    table.iter().any(|(name, _)| match name.strip_suffix('*') {
        Some(start) => field.starts_with(start),
        None => field == *name,
    })
}

/// `INFO` with the values of its masked fields removed.
pub(crate) fn info(text: &str, node: usize) -> String {
    let mut sections: Vec<Vec<String>> = vec![Vec::new()];
    for line in text.split("\r\n") {
        if line.starts_with('#') {
            sections.push(Vec::new());
        }
        let shown = info_line(line, node);
        sections.last_mut().expect("it has one").extend(shown);
    }
    for section in &mut sections {
        // These sections list commands in hash table order.
        if section
            .first()
            .is_some_and(|title| title.contains("Commandstats") || title.contains("Latencystats"))
        {
            section.sort();
        }
    }
    sections.concat().join("\r\n")
}

fn info_line(line: &str, node: usize) -> Option<String> {
    let Some((name, value)) = line.split_once(':') else { return Some(line.to_owned()) };
    for (start, hidden, _) in PARTS {
        let digits = |rest: &str| rest.bytes().all(|byte| byte.is_ascii_digit());
        let Some(rest) = name.strip_prefix(start) else { continue };
        if *start == "cmdstat_" && of_the_link(node).contains(&rest) {
            return None;
        }
        if *start == "cmdstat_" || digits(rest) {
            return Some(format!("{name}:{}", parts(value, hidden)));
        }
    }
    if name.starts_with("latency_percentiles") && has_link(node) {
        let command = name.rsplit('_').next().unwrap_or_default();
        // A blocked command is timed when it is served, and WAIT may or may not have blocked.
        if of_the_link(node).contains(&command) || command == "wait" {
            return None;
        }
    }
    let may_differ = is_listed(INFO, name) && (!BY_LINK.contains(&name) || has_link(node));
    Some(if may_differ { format!("{name}:~") } else { line.to_owned() })
}

/// Masks the `hidden` parts of a compound value, giving for example `calls=1,usec=~`.
fn parts(value: &str, hidden: &[&str]) -> String {
    let part = |part: &str| match part.split_once('=') {
        Some((name, _)) if hidden.contains(&name) => format!("{name}=~"),
        _ => part.to_owned(),
    };
    value.split(',').map(part).collect::<Vec<_>>().join(",")
}

/// `CLUSTER INFO` without the fields that may differ.
pub(crate) fn cluster_info(text: &str) -> String {
    let line = |line: &str| match line.split_once(':') {
        // A kind of packet that was never sent has no line.
        Some((name, _)) if is_listed(CLUSTER_INFO, name) => None,
        _ => Some(line.to_owned()),
    };
    text.split("\r\n").filter_map(line).collect::<Vec<_>>().join("\r\n")
}

/// Masks the two timestamps in a `CLUSTER NODES` line: `<id> <address> <flags> <master> <ping sent> <pong received>
/// ...`.
pub(crate) fn cluster_node(line: &str) -> String {
    let mut words: Vec<&str> = line.split(' ').collect();
    if 8 <= words.len() {
        (words[4], words[5]) = ("~", "~");
    }
    words.join(" ")
}

/// `CLUSTER NODES` with its lines masked and sorted, since their order comes from a hash table.
pub(crate) fn cluster_nodes(text: &str) -> String {
    let mut lines: Vec<String> = text.split('\n').map(cluster_node).collect();
    lines.sort();
    lines.join("\n")
}

/// `CLIENT LIST` with its lines masked and sorted, since connections made at the same time are listed in random order.
pub(crate) fn client_list(text: &str) -> String {
    // A connection that MIGRATE opens lasts ten seconds, and so can outlive its sequence.
    let of_migrate = |line: &&str| line.contains(" cmd=restore-asking ");
    let mut lines: Vec<String> =
        text.split('\n').filter(|line| !of_migrate(line)).map(client).collect();
    // A field that is known to differ must not decide the order.
    lines.sort_by_cached_key(|line| line.replace(" multi=0 ", " multi=-1 "));
    lines.join("\n")
}

fn client(line: &str) -> String {
    let of_the_link = line.contains(" flags=S ") || line.contains(" flags=M ");
    let word = |word: &str| match word.split_once('=') {
        Some((name, _)) if is_listed(CLIENT, name) => format!("{name}=~"),
        // The replication link's last command depends on timing, and the kernel chooses an outgoing connection's port.
        Some((name @ ("cmd" | "laddr"), _)) if of_the_link => format!("{name}=~"),
        _ => word.to_owned(),
    };
    line.split(' ').map(word).collect::<Vec<_>>().join(" ")
}
