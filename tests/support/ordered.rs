//! Wraps the engine so that it lists nodes and keys in the order that a real server did.
//!
//! A real server lists them in the order of randomly seeded hash tables, and `redis-cli --cluster` follows that order.
//! Imposing the known order lets transcripts be compared exactly.

use super::drive::Cluster;
use super::engine::Engine;
use slotlab_client_tools::cli::{CliAnswer, Request};
use slotlab_common::model::Topology;
use slotlab_common::primitives::{NodeId, Reply, Time};
use std::collections::BTreeMap;

/// The orders in which real servers listed nodes and keys.
#[derive(Debug, Default)]
pub(crate) struct Orders {
    /// For each node, the order of the nodes in its `CLUSTER NODES`.
    nodes: BTreeMap<NodeId, Vec<NodeId>>,
    /// The order of the keys in `SCAN`.
    keys: Vec<String>,
}

impl Orders {
    /// Only the order of some keys.
    pub(crate) fn of_keys(keys: Vec<String>) -> Orders {
        Orders { keys, nodes: BTreeMap::new() }
    }
    /// Records the order of the lines in a node's view.
    pub(crate) fn add(&mut self, view: &Topology) {
        if let Some(own) = view.myself() {
            self.nodes.insert(own.id, view.nodes.iter().map(|line| line.id).collect());
        }
    }

    fn nodes(&self, text: &str) -> Option<String> {
        let own = text.lines().find(|line| line.contains("myself"))?;
        let order = self.nodes.get(&NodeId::from_hex(own.get(..40)?.as_bytes())?)?;
        let mut lines: Vec<&str> = text.lines().collect();
        let place = |line: &&str| order.iter().position(|id| line.starts_with(&id.to_string()));
        lines.sort_by_key(|line| place(line).unwrap_or(order.len()));
        Some(lines.iter().map(|line| format!("{line}\n")).collect())
    }

    fn keys(&self, mut found: Vec<Reply>) -> Vec<Reply> {
        let place = |key: &Reply| match key {
            Reply::Bulk(key) => self.keys.iter().position(|known| known.as_bytes() == key),
            _ => None,
        };
        found.sort_by_key(|key| place(key).unwrap_or(self.keys.len()));
        found
    }
}

/// The engine, with its replies rearranged into the recorded orders.
#[derive(Debug)]
pub(crate) struct Ordered<'a> {
    pub(crate) engine: &'a mut Engine,
    pub(crate) orders: &'a Orders,
}

impl Cluster for Ordered<'_> {
    fn now(&self) -> Time {
        self.engine.now()
    }
    fn answer(&mut self, request: &Request) -> CliAnswer {
        let answer = self.engine.answer(request);
        let Request::Call { argv, .. } = request else { return answer };
        match (argv.name().as_str(), answer) {
            ("cluster", CliAnswer::Reply(Reply::Bulk(text) | Reply::Verbatim(text))) => {
                let ordered = self.orders.nodes(&String::from_utf8_lossy(&text));
                CliAnswer::Reply(ordered.map_or(Reply::Bulk(text), Reply::bulk))
            }
            ("scan", CliAnswer::Reply(Reply::Array(mut parts))) => {
                if let Some(Reply::Array(keys)) = parts.pop() {
                    parts.push(Reply::Array(self.orders.keys(keys)));
                }
                CliAnswer::Reply(Reply::Array(parts))
            }
            (_, answer) => answer,
        }
    }
}
