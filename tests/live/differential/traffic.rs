//! Compares the nodes' network byte counters after subtracting the test's own traffic.
//!
//! Masked replies differ in length, so only the remainder, which is what `MIGRATE` sends between nodes, must be equal.
//! That does not hold at either end of the replication link, where the replica acknowledges at least once a second.

use super::clients::has_link;
use super::grammar::NODES;
use super::value::Value;

/// The bytes read and the bytes written.
type Bytes = [i64; 2];

/// Each node's initial remainder, for the real and the simulated cluster.
#[derive(Clone, Default, Debug)]
pub(crate) struct UntrackedTraffic {
    first: [Option<[Bytes; 2]>; NODES],
}

impl UntrackedTraffic {
    /// Returns both sides' figures if their remainders have grown by different amounts since the first call.
    pub(crate) fn compare(
        &mut self,
        node: usize,
        now: [Bytes; 2],
    ) -> Option<(Vec<String>, Vec<String>)> {
        if has_link(node) {
            return None;
        }
        let first = *self.first[node].get_or_insert(now);
        let since = |side: usize| [0, 1].map(|way| now[side][way] - first[side][way]);
        if since(0) == since(1) {
            return None;
        }
        self.forget(node);
        let told = |[read, written]: Bytes| vec![format!("{read} read, {written} written beside")];
        Some((told(since(0)), told(since(1))))
    }
    /// Forgets a node's baseline, after its counters were reset or a difference was reported.
    pub(crate) fn forget(&mut self, node: usize) {
        self.first[node] = None;
    }
}

/// The value of a numeric `INFO` field.
pub(crate) fn counted(info: &Value, name: &str) -> i64 {
    let text = String::from_utf8_lossy(info.text().unwrap_or_default()).into_owned();
    let of_name = |line: &str| line.strip_prefix(name)?.strip_prefix(':')?.trim().parse().ok();
    text.lines().find_map(of_name).unwrap_or_default()
}

/// A node's published messages sent minus those received, from `CLUSTER INFO`. Summed over all nodes, it is the number
/// in flight.
pub(crate) fn published(info: &Value) -> i64 {
    let count =
        |kind: &str, way: &str| counted(info, &format!("cluster_stats_messages_{kind}_{way}"));
    let kinds = ["publish", "publishshard"].iter();
    kinds.map(|kind| count(kind, "sent") - count(kind, "received")).sum()
}
