//! INFO and CLUSTER INFO after Redis 7.0: the catalog adds the fields, and here they get their values.
//!
//! A field without a value here measures something that is not simulated, and stays 0.

use crate::node::Node;
use crate::node::clients::{Blocked, Client};
use crate::shapes::message::Flags;
use crate::shapes::profile::Section;
use crate::words::Time;
use crate::words::order::Gather;
use std::collections::BTreeSet;

/// The text of Redis 7.0.15 as this node's version has it.
pub(super) fn adapt(node: &Node, now: Time, text: String) -> String {
    if !node.profile.has_catalog() {
        return text;
    }
    let fill = |line: &str| {
        let name = line.split(':').next().unwrap_or_default();
        let known = number(node, now, name)
            .map(|number| number.to_string())
            .or_else(|| word(node, now, name));
        known.map_or_else(|| line.to_owned(), |value| format!("{name}:{value}\r\n"))
    };
    node.profile.translate_text(Section::Info, &text).split_inclusive('\n').map(fill).collect()
}

fn number(node: &Node, now: Time, name: &str) -> Option<u64> {
    let clients = || node.clients.iter().map(|(_, client)| client);
    let watching = || clients().filter(|client| !client.watched.is_empty() && !client.watch_broken);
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
        "pubsub_clients" => node
            .clients
            .iter()
            .filter(|(conn, _)| node.clients.subscriptions.count(*conn) != 0)
            .count() as u64,
        "watching_clients" => watching().count() as u64,
        "total_watched_keys" => {
            distinct(watching().flat_map(|client| &client.watched).map(|watched| &watched.key))
        }
        "total_blocking_keys" => distinct(clients().flat_map(awaited_keys)),
        "master_link_up_since_seconds" => node
            .replication
            .link_up_since()
            .map_or(0, |since| now.unix_s().saturating_sub(since.unix_s())),
        _ => return None,
    })
}

fn word(node: &Node, now: Time, name: &str) -> Option<String> {
    let is_paused = node.writes_are_paused(now);
    Some(match name {
        "listener0" => {
            let addresses = node.config.get("bind")?.replace(' ', ",bind=");
            format!("name=tcp,bind={addresses},port={}", node.config.port)
        }
        "availability_zone" => node.config.get("availability-zone")?,
        "paused_actions" if is_paused => "write".into(),
        "paused_reason" if node.slot_migrations.pauses_writes => {
            "slot_migration_in_progress".into()
        }
        "paused_reason" if node.cluster.writes_paused(now) => "failover_in_progress".into(),
        "paused_reason" if is_paused => "client_pause".into(),
        _ => return None,
    })
}

fn awaited_keys(client: &Client) -> &[bytes::Bytes] {
    if let Some(Blocked::Keys { keys, .. }) = &client.blocked { keys } else { &[] }
}

fn distinct<'a>(keys: impl Iterator<Item = &'a bytes::Bytes>) -> u64 {
    let keys: BTreeSet<_> = keys.gather();
    keys.len() as u64
}
