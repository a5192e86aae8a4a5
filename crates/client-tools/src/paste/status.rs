//! Extracts status information from pasted text: fields of `INFO` and `CLUSTER INFO`, versions, and errors of
//! redis-cli.

use super::{platform, words};
use std::collections::BTreeSet;

/// The `redis_version` that every Valkey reports.
const VALKEY_AS_REDIS: &str = "redis:7.2.4";
const WRITE_ERRORS: [&str; 5] = ["CLUSTERDOWN", "LOADING", "MISCONF", "NOREPLICAS", "OOM"];
/// A replica acknowledges every second, and a master pings it every 10 s by default.
const MAX_LAG_S: u64 = 2;
const MAX_IDLE_S: u64 = 12;
/// The number of bytes that a busy master may write between two acknowledgements.
const MAX_LAG_BYTES: u64 = 16 << 20;

/// One thing that the text shows about the cluster's status.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Status {
    /// A server's version, as an image name: `redis:7.2.5`.
    Version(String),
    /// A command was typed with `valkey-cli`.
    ValkeyCli,
    /// `cluster_state:fail`.
    Down,
    /// An error code, or a field of `INFO`, that shows a server refusing writes.
    Refuses(String),
    /// `cluster_known_nodes`.
    KnownNodes(usize),
    /// A field of `INFO` that shows a replica out of sync.
    NotSynced(String),
    /// The address of a node whose health is `loading`.
    Loading(String),
    /// An address that redis-cli could not connect to.
    Unreachable(String),
    /// `--cluster check` found that the nodes disagree.
    Disagreement,
    /// The supervisor that restarts the servers.
    Supervisor(&'static str),
    /// The managed service that runs them.
    Provider(&'static str),
}

/// Empties the lines that are only a restart policy.
pub(super) fn clear_restart_policies(lines: &mut [&str]) {
    for line in lines.iter_mut().filter(|line| line.split_whitespace().count() <= 2) {
        if platform::restart_policy(&line.to_ascii_lowercase()).is_some() {
            *line = "";
        }
    }
}

/// Collects every status that these lines show.
pub(super) fn read(lines: &[&str]) -> BTreeSet<Status> {
    let mut all = BTreeSet::new();
    for line in lines {
        let lower = line.to_ascii_lowercase();
        all.extend(platform::supervisor(&lower).map(Status::Supervisor));
        all.extend(platform::provider(&lower).map(Status::Provider));
        for word in words::of(line) {
            let word = word.text.trim_end_matches("\\r");
            all.extend(
                WRITE_ERRORS
                    .contains(&word.trim_start_matches('-'))
                    .then(|| Status::Refuses(word.into())),
            );
            all.extend(field(word));
        }
        all.extend(line.contains("valkey-cli ").then_some(Status::ValkeyCli));
        all.extend(line.contains("agree about configuration").then_some(Status::Disagreement));
        if let Some((_, rest)) = line.split_once("Could not connect to ") {
            let mut words = rest.split_whitespace().map(|word| word.trim_end_matches(':'));
            let address = words.find(|word| words::is_address(word));
            all.extend(address.map(|address| Status::Unreachable(address.into())));
        }
    }
    all.extend(lagging_replicas(lines));
    all.extend(lines.windows(4).filter_map(unsynced_role));
    let is_valkey = |status: &Status| match status {
        Status::Version(image) => image.starts_with("valkey:"),
        other => *other == Status::ValkeyCli,
    };
    if all.iter().any(is_valkey) {
        all.remove(&Status::Version(VALKEY_AS_REDIS.into()));
    }
    all
}

/// The first four lines of a reply to `ROLE`, from a replica that is not in sync.
fn unsynced_role(lines: &[&str]) -> Option<Status> {
    let value = |nth: usize| Some(lines[nth].split_whitespace().next_back()?.trim_matches('"'));
    let state =
        value(3).filter(|it| ["connect", "connecting", "handshake", "sync"].contains(it))?;
    (value(0)? == "slave").then(|| Status::NotSynced(format!("ROLE: {state}")))
}

/// The fields of `INFO replication` that show a connected replica far behind its master.
fn lagging_replicas(lines: &[&str]) -> Vec<Status> {
    let number = |text: &str, name: &str| -> Option<u64> {
        text.split(',').find_map(|part| part.strip_prefix(name))?.parse().ok()
    };
    let (mut lagging, mut offsets) = (Vec::new(), Vec::new());
    for word in lines.iter().flat_map(|line| words::of(line)) {
        let word = word.text.trim_end_matches("\\r");
        if Some(MAX_LAG_S) < number(word, "lag=")
            || Some(MAX_IDLE_S) < number(word, "master_last_io_seconds_ago:")
        {
            lagging.push(word);
        }
        offsets.extend(number(word, "offset=").map(|offset| (word, offset)));
        if let Some(master) = number(word, "master_repl_offset:") {
            let behind = offsets.drain(..).filter(|it| MAX_LAG_BYTES < master.saturating_sub(it.1));
            lagging.extend(behind.map(|it| it.0));
        }
    }
    lagging.into_iter().map(|word| Status::NotSynced(word.into())).collect()
}

fn field(word: &str) -> Option<Status> {
    let is_version = |text: &str| text.split('.').all(|part| part.parse::<u8>().is_ok());
    let is_syncing = |text: &str| text.contains(",state=") && !text.contains(",state=online");
    Some(match word.split_once(':')? {
        ("redis_version", it) if is_version(it) => Status::Version(format!("redis:{it}")),
        ("valkey_version", it) if is_version(it) => Status::Version(format!("valkey:{it}")),
        ("cluster_state", "fail") => Status::Down,
        (name, "err") if name.ends_with("_status") => Status::Refuses(word.into()),
        ("paused_actions", "write" | "all") => Status::Refuses(word.into()),
        ("cluster_known_nodes", count) => Status::KnownNodes(count.parse().ok()?),
        ("master_link_status", "down") | ("master_sync_in_progress" | "loading", "1") => {
            Status::NotSynced(word.into())
        }
        (name, it) if name.starts_with("slave") && is_syncing(it) => Status::NotSynced(word.into()),
        _ => return None,
    })
}
