//! Slot migration as the later server versions do it: keeps open (`MIGRATING` or `IMPORTING`) slots, which replicas
//! also know, correct across failovers and changes of owner, and takes over a set of slots in one step.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_context::io::Outbox;
use std::collections::BTreeMap;

impl Cluster {
    /// Logs a step of CLUSTER SETSLOT: `Migrating slot 5 to`, and the other node.
    pub fn log_open_slot(&self, start: std::fmt::Arguments<'_>, other: PeerIx, out: &mut Outbox) {
        self.log_topology(out, |it| format!("{start} node {}", it.label(other)));
    }

    /// After `master` replaced another master of its shard, makes it the source or target of the slots that were open
    /// to the old one.
    pub(super) fn redirect_open_slots(&mut self, master: PeerIx, out: &mut Outbox) {
        if !self.rules.replicated_setslot {
            return;
        }
        let affected_slots = |open: &BTreeMap<Slot, PeerIx>| -> Vec<Slot> {
            let is_replaced = |other: PeerIx| other != master && self.in_same_shard(other, master);
            open.iter().filter(|(_, other)| is_replaced(**other)).map(|(slot, _)| *slot).collect()
        };
        let (importing, migrating) =
            (affected_slots(&self.slots.importing), affected_slots(&self.slots.migrating));
        self.slots.importing.extend(importing.iter().map(|slot| (*slot, master)));
        self.slots.migrating.extend(migrating.iter().map(|slot| (*slot, master)));
        for (slots, side, state) in
            [(importing, "source", "importing"), (migrating, "target", "migrating")]
        {
            if !slots.is_empty() {
                let count = slots.len();
                self.log_topology(out, |it| format!("A failover occurred in migration {side}. Update {state} {side} of {count} slot(s) to node {}.", it.label_in_shard(master)));
            }
        }
    }

    /// Called before `claimant` gets `slots`. Clears the `MIGRATING` and `IMPORTING` state of those that change shard,
    /// and logs the move.
    pub(super) fn close_moved_slots(
        &mut self,
        claimant: PeerIx,
        slots: &SlotSet,
        out: &mut Outbox,
    ) {
        let mut moved: BTreeMap<PeerIx, SlotSet> = BTreeMap::new();
        for slot in slots.iter() {
            let Some(owner) =
                self.owner(slot).filter(|&owner| !self.in_same_shard(owner, claimant))
            else {
                continue;
            };
            if !self.slots.is_unclaimed(slot) {
                moved.entry(owner).or_insert(SlotSet::EMPTY).insert(slot);
            }
            if let Some(to) = self.slots.migrating.remove(&slot) {
                self.log_topology(out, |it| {
                    format!(
                        "Slot {slot} is no longer being migrated to node {}.",
                        it.label_in_shard(to)
                    )
                });
            }
            if let Some(from) = self.slots.importing.remove(&slot) {
                self.log_end_of_import(slot, from, ".", out);
            }
        }
        for (owner, slots) in moved {
            for (first, last) in slots.ranges() {
                self.log_topology(out, |it| {
                    let (from, to) = (it.label_in_shard(owner), it.label_in_shard(claimant));
                    format!(
                        "Slot range [{first}, {last}] is migrated from node {from} to node {to}."
                    )
                });
            }
        }
    }

    fn log_end_of_import(&self, slot: Slot, from: PeerIx, end: &str, out: &mut Outbox) {
        self.log_topology(out, |it| {
            format!(
                "Slot {slot} is no longer being imported from node {}{end}",
                it.label_in_shard(from)
            )
        });
    }

    /// Completes a migration that was finished only on the source: this master takes the slots that it is importing and
    /// `source` has stopped claiming.
    pub(super) fn take_abandoned_slots(&mut self, source: PeerIx, cx: &mut BusContext<'_>) {
        let is_abandoned =
            |slot: &Slot| self.owner(*slot) == Some(source) && self.slots.is_unclaimed(*slot);
        let imports = self.slots.importing.iter().filter(|(_, from)| **from == source);
        let abandoned: SlotSet = imports.map(|(slot, _)| *slot).filter(is_abandoned).collect();
        if abandoned.is_empty() || self.is_replica() {
            return;
        }
        for slot in abandoned.iter() {
            self.slots.importing.remove(&slot);
            self.log_end_of_import(
                slot,
                source,
                "; Clear my importing source for the slot.",
                cx.out,
            );
        }
        self.take_over_slots(&abandoned, cx);
    }

    /// Completes an import: assigns the slots to this node, bumps its config epoch if needed, and broadcasts a PONG.
    pub fn take_over_slots(&mut self, slots: &SlotSet, cx: &mut BusContext<'_>) {
        for slot in slots.iter() {
            self.slots.reassign(&mut self.roster, slot, PeerIx::MYSELF);
            self.slots.set_unclaimed(slot, false);
        }
        self.bump_epoch(cx.out);
        if let Some(first) = slots.iter().next() {
            let (to, count, epoch) =
                (self.myself(), u32::from(slots.len()), self.me().config_epoch());
            cx.out.record_event(ServerEvent::SlotsMoved { to, first, count, epoch });
        }
        self.save_and_fsync();
        self.save_and_update_state();
        self.broadcast_pong(cx);
    }
}
