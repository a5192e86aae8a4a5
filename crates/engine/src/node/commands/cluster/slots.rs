//! `CLUSTER` subcommands that assign and unassign slots: `ADDSLOTS`, `DELSLOTS`, their range forms, and `FLUSHSLOTS`.
//!
//! All arguments are validated before any slot changes. In Redis: `clusterCommand`. Spec: commands 3.

use super::slot;
use crate::node::Node;
use crate::node::commands::Call;
use bytes::Bytes;
use slotlab_common::primitives::{Reply, Slot, SlotSet};
use slotlab_keyspace::{CommandError, CommandResult};

/// Whether slots are being assigned or unassigned.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SlotAction {
    Add,
    Delete,
}

/// Collects the slots of `ranges`, or fails if one is repeated or cannot be assigned or unassigned.
fn collect_slots(
    node: &Node,
    ranges: &[(Slot, Slot)],
    action: SlotAction,
) -> Result<SlotSet, CommandError> {
    let mut set = SlotSet::EMPTY;
    for &(first, last) in ranges {
        for slot in (first.number()..=last.number()).filter_map(Slot::new) {
            let owned = node.cluster.owner(slot).is_some();
            let problem = match action {
                SlotAction::Add if owned => Some("is already busy"),
                SlotAction::Delete if !owned => Some("is already unassigned"),
                SlotAction::Add | SlotAction::Delete if !set.insert(slot) => {
                    Some("specified multiple times")
                }
                SlotAction::Add | SlotAction::Delete => None,
            };
            if let Some(problem) = problem {
                return Err(CommandError::text(format!("ERR Slot {slot} {problem}")));
            }
        }
    }
    Ok(set)
}

/// Parses slot numbers into ranges of one slot each.
fn single(words: &[Bytes]) -> Result<Vec<(Slot, Slot)>, CommandError> {
    words.iter().map(|word| slot(word).map(|slot| (slot, slot))).collect()
}

fn ranges(name: &str, words: &[Bytes]) -> Result<Vec<(Slot, Slot)>, CommandError> {
    if !words.len().is_multiple_of(2) {
        return Err(CommandError::WrongArity(name.into()));
    }
    let range = |pair: &[Bytes; 2]| {
        let (first, last) = (slot(&pair[0])?, slot(&pair[1])?);
        if last < first {
            return Err(CommandError::text(format!(
                "ERR start slot number {first} is greater than end slot number {last}"
            )));
        }
        Ok((first, last))
    };
    words.as_chunks::<2>().0.iter().map(range).collect()
}

pub(super) fn addslots(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slots = collect_slots(node, &single(&call.argv[2..])?, SlotAction::Add)?;
    node.cluster.add_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn addslotsrange(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slots = collect_slots(node, &ranges(call.command.name, &call.argv[2..])?, SlotAction::Add)?;
    node.cluster.add_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn delslots(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slots = collect_slots(node, &single(&call.argv[2..])?, SlotAction::Delete)?;
    node.cluster.del_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn delslotsrange(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slots =
        collect_slots(node, &ranges(call.command.name, &call.argv[2..])?, SlotAction::Delete)?;
    node.cluster.del_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn flushslots(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    if !node.keyspace.is_empty() {
        return Err(CommandError::text("ERR DB must be empty to perform CLUSTER FLUSHSLOTS."));
    }
    node.cluster.flush_slots();
    Ok(Reply::OK)
}
