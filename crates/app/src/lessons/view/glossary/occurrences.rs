//! Predicates that recognise the log entries which are examples of a glossary term.

use slotlab_common::model::ServerEvent;
use slotlab_engine::sim::{Action, ContainerEvent, Entry, EntryKind, RuleEffect};

/// Whether the entry is a server event that satisfies the predicate.
pub(super) fn is_server_event(entry: &Entry, predicate: fn(&ServerEvent) -> bool) -> bool {
    entry.server_event().is_some_and(predicate)
}

/// Whether the entry is terminal output that contains `text`.
pub(super) fn is_output_with(entry: &Entry, text: &str) -> bool {
    match &entry.kind {
        EntryKind::Output(output) => {
            output.bytes.windows(text.len()).any(|window| window == text.as_bytes())
        }
        _ => false,
    }
}

/// Whether the entry adds a network rule that drops packets.
pub(super) fn is_partition(entry: &Entry) -> bool {
    matches!(&entry.kind, EntryKind::Action(Action::Rule(rule)) if rule.verdict == RuleEffect::Drop)
}

/// Whether the entry is Docker scheduling the automatic restart of a container.
pub(super) fn is_restart(entry: &Entry) -> bool {
    matches!(
        entry.kind,
        EntryKind::Container(
            ContainerEvent::RestartPlanned { .. } | ContainerEvent::NewAddressAssigned { .. }
        )
    )
}
