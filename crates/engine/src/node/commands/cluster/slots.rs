//! Who owns which slot, as an operator says it: ADDSLOTS, DELSLOTS, FLUSHSLOTS.
//!
//! Everything is checked before anything is done. In Redis: `clusterCommand`. Spec: commands 3.

use super::slot;

use crate::data::{Answer, Refused};
use crate::node::Node;

use crate::node::commands::Call;
use crate::words::{Reply, Slot, SlotSet};
use bytes::Bytes;

/// Whether slots are given or taken.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Way {
    Add,
    Delete,
}

/// The slots of ranges, if all of them may be given or taken.
fn checked(node: &Node, ranges: &[(Slot, Slot)], way: Way) -> Result<SlotSet, Refused> {
    let mut set = SlotSet::EMPTY;
    for &(first, last) in ranges {
        for slot in (first.number()..=last.number()).filter_map(Slot::new) {
            let owned = node.cluster.owner(slot).is_some();
            let problem = match way {
                Way::Add if owned => Some("is already busy"),
                Way::Delete if !owned => Some("is already unassigned"),
                Way::Add | Way::Delete if !set.insert(slot) => Some("specified multiple times"),
                Way::Add | Way::Delete => None,
            };
            if let Some(problem) = problem {
                return Err(Refused::text(format!("ERR Slot {slot} {problem}")));
            }
        }
    }
    Ok(set)
}

fn single(words: &[Bytes]) -> Result<Vec<(Slot, Slot)>, Refused> {
    words.iter().map(|word| slot(word).map(|slot| (slot, slot))).collect()
}

fn ranges(name: &str, words: &[Bytes]) -> Result<Vec<(Slot, Slot)>, Refused> {
    if !words.len().is_multiple_of(2) {
        return Err(Refused::WrongArity(name.into()));
    }
    let range = |pair: &[Bytes]| {
        let (first, last) = (slot(&pair[0])?, slot(&pair[1])?);
        if last < first {
            return Err(Refused::text(format!(
                "ERR start slot number {first} is greater than end slot number {last}"
            )));
        }
        Ok((first, last))
    };
    words.chunks_exact(2).map(range).collect()
}

pub(super) fn addslots(node: &mut Node, call: &mut Call<'_>) -> Answer {
    let slots = checked(node, &single(&call.argv[2..])?, Way::Add)?;
    node.cluster.add_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn addslotsrange(node: &mut Node, call: &mut Call<'_>) -> Answer {
    let slots = checked(node, &ranges(call.command.name, &call.argv[2..])?, Way::Add)?;
    node.cluster.add_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn delslots(node: &mut Node, call: &mut Call<'_>) -> Answer {
    let slots = checked(node, &single(&call.argv[2..])?, Way::Delete)?;
    node.cluster.del_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn delslotsrange(node: &mut Node, call: &mut Call<'_>) -> Answer {
    let slots = checked(node, &ranges(call.command.name, &call.argv[2..])?, Way::Delete)?;
    node.cluster.del_slots(&slots);
    Ok(Reply::OK)
}

pub(super) fn flushslots(node: &mut Node, _: &mut Call<'_>) -> Answer {
    if !node.keyspace.is_empty() {
        return Err(Refused::text("ERR DB must be empty to perform CLUSTER FLUSHSLOTS."));
    }
    node.cluster.flush_slots();
    Ok(Reply::OK)
}
