//! Adds the fields that versions after Redis 7.0 have in `INFO` and `CLUSTER INFO`. The version's catalog gives their
//! positions, and this file computes their values.
//!
//! A field with a fixed value in the catalog measures something that is not simulated. docs/reference/info.md lists
//! those.

use crate::node::Node;
use crate::node::clients::{Blocked, Client, PauseKind, PausePurpose};
use slotlab_common::model::message::Flags;
use slotlab_common::model::profile::Section;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Millis, Time};
use slotlab_keyspace::wait::BlockedOperation;
use std::collections::BTreeSet;

/// How long a client counts as active after its last request.
const ACTIVE_FOR: Millis = Millis(512);
/// Fields that a replica has only while its link is up.
const LINK_UP_FIELDS: [&str; 2] = ["master_link_up_since_seconds", "master_client_io_thread"];

/// Converts the output of Redis 7.0.15 to that of this node's version.
pub(super) fn adapt(node: &Node, now: Time, text: String) -> String {
    if !node.profile.has_catalog() {
        return text;
    }
    let fill = |line: &str| match line.strip_suffix(":\r\n") {
        None => line.to_owned(),
        Some(name) if LINK_UP_FIELDS.contains(&name) && !node.replication.link_is_up() => {
            String::new()
        }
        Some(name) => format!("{name}:{}\r\n", value(node, now, name).unwrap_or_default()),
    };
    node.profile.translate_text(Section::Info, &text).split_inclusive('\n').map(fill).collect()
}

fn value(node: &Node, now: Time, name: &str) -> Option<String> {
    let millis = |us: u64| format!("{:.2}", us as f64 / 1000.0);
    Some(match name {
        "listener0" => {
            let addresses = node.config.get("bind")?.replace(' ', ",bind=");
            format!("name=tcp,bind={addresses},port={}", node.config.port)
        }
        "availability_zone" => node.config.get("availability-zone")?,
        "paused_reason" => pause(node, now).map_or("none", |it| it.reason).into(),
        "paused_actions" => match pause(node, now).map(|it| it.kind) {
            None => "none".into(),
            Some(PauseKind::Writes) => "write".into(),
            Some(PauseKind::Everything) => "all".into(),
        },
        "paused_timeout_milliseconds" => {
            pause(node, now).map_or(0, |it| it.end_ms.saturating_sub(now.unix_ms())).to_string()
        }
        "slowlog_commands_time_ms_max" => millis(node.slowlog.totals.max_us),
        "slowlog_commands_time_ms_sum" => millis(node.slowlog.totals.sum_us),
        _ => cluster_field(node, name)
            .or_else(|| clients_field(node, now, name))
            .or_else(|| counter(node, now, name))?
            .to_string(),
    })
}

fn cluster_field(node: &Node, name: &str) -> Option<u64> {
    let flagged = |flag, voting: bool| {
        let peers = node
            .cluster
            .peers()
            .filter(|(_, peer)| peer.flags().has(flag) && (peer.owns_slots() || !voting));
        peers.count() as u64
    };
    let [bytes, published] = node.cluster.counters().bytes();
    Some(match name {
        "cluster_nodes_pfail" => flagged(Flags::PFAIL, false),
        "cluster_nodes_fail" => flagged(Flags::FAIL, false),
        "cluster_voting_nodes_pfail" => flagged(Flags::PFAIL, true),
        "cluster_voting_nodes_fail" => flagged(Flags::FAIL, true),
        "cluster_stats_bytes_sent" => bytes[0],
        "cluster_stats_bytes_received" => bytes[1],
        "cluster_stats_pubsub_bytes_sent" => published[0],
        "cluster_stats_pubsub_bytes_received" => published[1],
        "cluster_slot_migration_active_tasks" => node.slot_migrations.active().count() as u64,
        _ => return None,
    })
}

fn clients_field(node: &Node, now: Time, name: &str) -> Option<u64> {
    let clients = || node.clients.iter().map(|(_, client)| client);
    let watching = || clients().filter(|client| !client.watched.is_empty() && !client.watch_broken);
    Some(match name {
        "pubsub_clients" => {
            node.clients.iter().filter(|(conn, _)| node.clients.is_subscriber(*conn)).count() as u64
        }
        "active_clients" => clients()
            .filter(|it| it.has_sent_request && now < it.last_interaction + ACTIVE_FOR)
            .count() as u64,
        "watching_clients" => watching().count() as u64,
        "total_watched_keys" => {
            distinct(watching().flat_map(|client| &client.watched).map(|watched| &watched.key))
        }
        "total_blocking_keys" => distinct(clients().flat_map(awaited_keys)),
        "total_blocking_keys_on_nokey" => {
            distinct(clients().filter(|it| waits_in_group(it)).flat_map(awaited_keys))
        }
        _ => return None,
    })
}

fn counter(node: &Node, now: Time, name: &str) -> Option<u64> {
    let (stats, replication) = (&node.clients.stats, &node.replication);
    let [current_attempts, total_attempts] = replication.sync_attempts();
    Some(match name {
        "acl_access_denied_auth" => node.acl_log.denials("auth"),
        "acl_access_denied_cmd" => node.acl_log.denials("command"),
        "acl_access_denied_key" => node.acl_log.denials("key"),
        "acl_access_denied_channel" => node.acl_log.denials("channel"),
        "client_query_buffer_limit_disconnections" => stats.over_query_limit,
        "client_output_buffer_limit_disconnections" => stats.over_output_limit,
        "expired_keys_active" => stats.expired_by_cron,
        "slowlog_commands_count" => node.slowlog.totals.count,
        "total_net_cluster_slot_import_bytes" => stats.slot_import_bytes,
        "total_net_cluster_slot_export_bytes" => stats.slot_export_bytes,
        "used_memory_peak_time" => node.memory_peak_time().unwrap_or(now).unix_s(),
        "master_current_sync_attempts" => current_attempts,
        "master_total_sync_attempts" => total_attempts,
        "total_disconnect_time_sec" => replication.disconnected_s(now),
        "master_link_up_since_seconds" => {
            now.unix_s().saturating_sub(replication.link_up_since()?.unix_s())
        }
        // The main thread.
        "master_client_io_thread" => 0,
        _ => return None,
    })
}

/// A pause of clients.
struct Pause {
    kind: PauseKind,
    end_ms: u64,
    reason: &'static str,
}

/// The strictest pause in effect, and of those the longest.
fn pause(node: &Node, now: Time) -> Option<Pause> {
    let of_clients = |purpose, reason| {
        let (kind, end) = node.clients.pause_for(now, purpose)?;
        Some(Pause { kind, end_ms: end.unix_ms(), reason })
    };
    let of_writes = |end_ms, reason| Pause { kind: PauseKind::Writes, end_ms, reason };
    let cluster = &node.cluster;
    let pauses = [
        of_clients(PausePurpose::Command, "client_pause"),
        of_clients(PausePurpose::Shutdown, "shutdown_in_progress"),
        cluster
            .writes_paused(now)
            .then(|| of_writes(cluster.pause_end_ms(), "failover_in_progress")),
        node.migration_pause_end()
            .map(|end| of_writes(end.unix_ms(), "slot_migration_in_progress")),
    ];
    pauses.into_iter().flatten().max_by_key(|it| (it.kind, it.end_ms))
}

fn awaited_keys(client: &Client) -> &[bytes::Bytes] {
    if let Some(Blocked::Keys { keys, .. }) = &client.blocked { keys } else { &[] }
}

/// Whether the client is blocked in `XREADGROUP`, which also unblocks when its key is deleted.
fn waits_in_group(client: &Client) -> bool {
    matches!(&client.blocked, Some(Blocked::Keys { operation: BlockedOperation::Read(reader), .. }) if reader.group.is_some())
}

fn distinct<'a>(keys: impl Iterator<Item = &'a bytes::Bytes>) -> u64 {
    let keys: BTreeSet<_> = keys.gather();
    keys.len() as u64
}
