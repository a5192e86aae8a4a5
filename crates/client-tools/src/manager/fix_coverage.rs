//! The part of `--cluster fix` that assigns an owner to each uncovered slot, based on where its keys are.
//!
//! There are three kinds of slots: without keys, with keys in one master, and with keys in several. Each kind has its
//! own confirmation prompt, which `--cluster-yes` does not answer. Slots are handled in the order of redis-cli's hash
//! table.
//!
//! In Redis: `clusterManagerFixSlotsCoverage`, `clusterManagerNodeMasterRandom`.

use super::attempt::{Attempt, Halt, outcome};
use super::cluster::{ManagedCluster, Move};
use super::fix_open::{refuse_if_unreachable, try_move_slot};
use super::glibc_rand::GlibcRand;
use super::move_slot::MoveStyle;
use super::node::bracketed;
use super::prompt::confirm;
use super::shell::ManagerIo;
use super::siphash_dict::order_after_replacing;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Reply, Slot, SlotSet};
use std::collections::BTreeMap;
use std::sync::Arc;

/// For each uncovered slot, the indices of the masters that have keys in it.
type Holders = BTreeMap<Slot, Arc<[usize]>>;
/// The entries of `Holders` in the order of redis-cli's hash table.
type Uncovered = Arc<[(Slot, Arc<[usize]>)]>;

/// A kind of uncovered slot, with its heading, its prompt, its test and its repair.
struct Kind {
    title: &'static str,
    question: &'static str,
    matches: fn(&[usize]) -> bool,
    cover: fn(&mut ManagerIo, &ManagedCluster, Slot, &[usize]) -> Attempt<()>,
}

const KINDS: [Kind; 3] = [
    Kind {
        title: "The following uncovered slots have no keys across the cluster:\n",
        question: "Fix these slots by covering with a random node?",
        matches: |holders| holders.is_empty(),
        cover: cover_with_any,
    },
    Kind {
        title: "The following uncovered slots have keys in just one node:\n",
        question: "Fix these slots by covering with those nodes?",
        matches: |holders| holders.len() == 1,
        cover: cover_with_holder,
    },
    Kind {
        title: "The following uncovered slots have keys in multiple nodes:\n",
        question: "Fix these slots by moving keys into a single node?",
        matches: |holders| holders.len() > 1,
        cover: cover_with_fullest,
    },
];

/// Covers the uncovered slots. Returns whether at least one was fixed and none failed.
pub fn fix(io: &mut ManagerIo, cluster: &ManagedCluster) -> Flow<bool> {
    refuse_if_unreachable(io, cluster, "slots coverage")?;
    io.info(">>> Fixing slots coverage...\n");
    let Some(uncovered) = io.run_cached(|io| find(io, cluster))? else { return Ok(false) };
    let mut fixed = 0;
    for kind in KINDS {
        let slots_of_kind = |_: &mut ManagerIo| {
            Ok(uncovered.iter().filter(|(_, holders)| (kind.matches)(holders)).cloned().collect())
        };
        let slots: Uncovered = io.run_cached(slots_of_kind)?;
        if slots.is_empty() || !confirm_fix(io, &kind, &slots)? {
            continue;
        }
        let covered = io.for_each_cached(&slots, |io, (slot, holders)| {
            outcome((kind.cover)(io, cluster, *slot, holders))
        })?;
        if covered.len() < slots.len() {
            return Ok(false);
        }
        fixed += covered.len();
    }
    Ok(fixed > 0)
}

/// The uncovered slots and the masters with keys in them; `None` if a node failed to answer.
fn find(io: &mut ManagerIo, cluster: &ManagedCluster) -> Flow<Option<Uncovered>> {
    let slots: Arc<[Slot]> = io.run_cached(|_| Ok(cluster.uncovered().into()))?;
    let found = io.for_each_cached(&slots, |io, slot| outcome(find_holders(io, cluster, *slot)))?;
    if found.len() < slots.len() {
        return Ok(None);
    }
    let holders: Holders = slots.iter().copied().zip(found).gather();
    let order = hash_table_order(&holders).into_iter();
    Ok(Some(order.map(|slot| (slot, holders[&slot].clone())).collect()))
}

/// The masters with keys of the slot.
fn find_holders(io: &mut ManagerIo, cluster: &ManagedCluster, slot: Slot) -> Attempt<Arc<[usize]>> {
    let mut holders = Vec::new();
    for at in cluster.masters() {
        let command = format!("CLUSTER GETKEYSINSLOT {slot} 1");
        if io.call_or_fail(&cluster.nodes[at], command.as_str())? != Reply::Array(Vec::new()) {
            holders.push(at);
        }
    }
    Ok(holders.into())
}

fn hash_table_order(holders: &Holders) -> Vec<Slot> {
    let texts: Vec<String> = holders.keys().map(Slot::to_string).collect();
    let order = order_after_replacing(texts.iter().map(String::as_str));
    order.iter().filter_map(|slot| Slot::new(slot.parse().ok()?)).collect()
}

fn confirm_fix(io: &mut ManagerIo, kind: &Kind, slots: &Uncovered) -> Flow<bool> {
    io.run_cached(|io| {
        io.plain(kind.title);
        let all = SlotSet::of_ranges(slots.iter().map(|(slot, _)| (*slot, *slot)).collect());
        io.plain(format!("{}\n", bracketed(&all)));
        Ok(())
    })?;
    confirm(io, kind.question)
}

/// A random master: the same one for all slots of a second, since the generator is seeded anew for each
/// with the time.
fn cover_with_any(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    _holders: &[usize],
) -> Attempt<()> {
    let masters: Vec<usize> = cluster.masters().collect();
    let mut rand = GlibcRand::new(io.replay_log.now().unix_s() as u32);
    cover(io, cluster, slot, masters[rand.index(masters.len())])
}

fn cover_with_holder(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    holders: &[usize],
) -> Attempt<()> {
    cover(io, cluster, slot, holders[0])
}

fn cover(io: &mut ManagerIo, cluster: &ManagedCluster, slot: Slot, owner: usize) -> Attempt<()> {
    let address = cluster.nodes[owner].address();
    io.info(format!(">>> Covering slot {slot} with {address}\n"));
    io.set_owner(cluster, owner, slot, false)
}

/// Gives the slot to the master with the most keys, and moves the others' keys to it.
fn cover_with_fullest(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    holders: &[usize],
) -> Attempt<()> {
    let owner = io.with_most_keys(cluster, holders, slot)?.ok_or(Halt::Failed)?;
    let address = cluster.nodes[owner].address();
    io.info(format!(">>> Covering slot {slot} moving keys to {address}\n"));
    io.set_owner(cluster, owner, slot, true)?;
    for &at in holders.iter().filter(|&&at| at != owner) {
        // In the importing state, the node does not redirect the commands that move its keys.
        for state in ["NODE", "IMPORTING"] {
            io.set_slot(&cluster.nodes[at], slot, state, &cluster.nodes[owner])?;
        }
        try_move_slot(io, cluster, Move { slot, source: at, target: owner }, MoveStyle::COLD)?;
        io.set_stable(&cluster.nodes[at], slot)?;
    }
    Ok(())
}
