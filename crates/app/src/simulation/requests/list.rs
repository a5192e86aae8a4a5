//! Searchable, paged lists of requests, of a node's keys, and of the items in a value.
//!
//! A list shows the moment at which it was opened, so its rows stay in place while time runs.

use super::index::is_typed;
use super::text;
use crate::simulation::run::Run;
use bytes::Bytes;
use slotlab_common::i18n::seconds;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{Operation, Outcome};
use slotlab_ui_protocol::messages::requests::RequestFilter;

pub(crate) const PAGE_ROWS: usize = 50;

/// The content of a list: requests, the keys of a node, or the value of one key on a node.
#[derive(Clone, Debug)]
pub(crate) enum Subject {
    Requests(RequestFilter),
    Keys(ContainerIx),
    Value(ContainerIx, Bytes),
}

#[derive(Debug)]
pub(crate) enum Row {
    /// An operation's number.
    Request(u64),
    Key(ContainerIx, Bytes),
    /// A part of a value, after its index, field or score.
    Item(String, String),
}

#[derive(Debug)]
pub(crate) struct List {
    pub(crate) subject: Subject,
    pub(crate) world: World,
    pub(crate) query: String,
    /// The rows that contain every word of the query.
    pub(crate) rows: Vec<Row>,
    pub(crate) page: usize,
}

impl List {
    pub(super) fn new(run: &Run, world: &World, subject: Subject, query: String) -> Box<List> {
        let words: Vec<String> = query.split_whitespace().map(str::to_lowercase).collect();
        let matches = |text: &dyn Fn() -> String| {
            let text = if words.is_empty() { String::new() } else { text().to_lowercase() };
            words.iter().all(|word| text.contains(word))
        };
        let rows = match &subject {
            Subject::Requests(filter) => {
                let all =
                    world.history().operations().rev().filter(|it| matches_filter(it, *filter));
                let found = all.filter(|it| matches(&|| searched_text(run, it)));
                found.map(|it| Row::Request(it.id.number())).collect()
            }
            Subject::Keys(node) => {
                let all = world.node(*node).map(|it| it.keyspace().by_age()).unwrap_or_default();
                let found =
                    all.into_iter().rev().filter(|(key, _)| matches(&|| text::escaped(key)));
                found.map(|(key, _)| Row::Key(*node, key.clone())).collect()
            }
            Subject::Value(node, key) => {
                let entry = world.node(*node).and_then(|it| it.keyspace().get(key));
                let all = entry.into_iter().flat_map(|entry| text::items(&entry.value));
                let found = all.filter(|(name, item)| matches(&|| format!("{name} {item}")));
                found.map(|(name, item)| Row::Item(name, item)).collect()
            }
        };
        Box::new(List { subject, world: world.clone(), query, rows, page: 0 })
    }

    pub(crate) fn last_page(&self) -> usize {
        self.rows.len().saturating_sub(1) / PAGE_ROWS
    }

    pub(super) fn turn_to(&mut self, page: usize) {
        self.page = page.min(self.last_page());
    }
}

/// Whether the operation is waiting, failed, was lost, or was retried for a reason other than a redirection.
pub(crate) fn has_problem(operation: &Operation) -> bool {
    let mut earlier = operation.attempts.iter().rev().skip(1);
    operation.outcome != Outcome::Acknowledged
        || operation.lost_at().is_some()
        || earlier.any(|attempt| !matches!(attempt.error_code(), Some("MOVED" | "ASK")))
}

fn matches_filter(operation: &Operation, filter: RequestFilter) -> bool {
    !operation.is_auxiliary
        && match filter {
            RequestFilter::Typed => is_typed(operation),
            RequestFilter::Problems => has_problem(operation),
            _ => true,
        }
}

fn searched_text(run: &Run, operation: &Operation) -> String {
    let mut parts =
        vec![seconds(run.zero(), operation.started_at), text::command(&operation.command)];
    parts.extend(operation.attempts.iter().filter_map(text::response));
    parts.extend(operation.caller_error().map(str::to_owned));
    parts.join(" ")
}
