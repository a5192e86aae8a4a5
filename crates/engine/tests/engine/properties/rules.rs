//! The invariants that must hold after every event of every random run.

use slotlab_common::model::message::{Epoch, Flags};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::model::{ContainerIx, ServerEvent};
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::{ContainerEvent, Entry, EntryKind, EntrySource, World};
use std::collections::{BTreeMap, BTreeSet};

/// The history of a run that the invariant checks need.
#[derive(Default)]
pub(crate) struct Rules {
    /// The greatest current epoch of each process that runs.
    current: BTreeMap<ContainerIx, Epoch>,
    /// The greatest config epoch that each node claimed as a master.
    claimed: BTreeMap<NodeId, Epoch>,
    /// The votes cast so far, by voter and epoch.
    votes: BTreeSet<(NodeId, Epoch)>,
}

impl Rules {
    /// Processes new log entries. The error describes a violated invariant.
    pub(crate) fn check_entries(&mut self, world: &World, entries: &[Entry]) -> Result<(), String> {
        for entry in entries {
            let EntrySource::Container(ix) = entry.source else { continue };
            match &entry.kind {
                EntryKind::Container(ContainerEvent::Started) => {
                    self.current.remove(&ix);
                }
                EntryKind::Server(ServerEvent::Voted { epoch, .. }) => {
                    let voter = world.node_id(ix).expect("who votes has an id");
                    if !self.votes.insert((voter, *epoch)) {
                        return Err(format!("{} votes twice in epoch {epoch}", world.name(ix)));
                    }
                }
                _ => {}
            }
        }
        self.epochs_grow(world)?;
        one_master_a_slot_and_epoch(world)
    }

    /// Checks that epochs never decrease: the current epoch within a process's lifetime (it is not always saved), and a
    /// master's config epoch even across restarts.
    fn epochs_grow(&mut self, world: &World) -> Result<(), String> {
        for (ix, node) in world.nodes() {
            let cluster = node.cluster();
            let epoch = cluster.current_epoch();
            let before = self.current.insert(ix, epoch).unwrap_or(epoch);
            if epoch < before {
                return Err(format!("{}: current epoch {before} became {epoch}", world.name(ix)));
            }
            let me = cluster.me();
            if !me.flags().has(Flags::MASTER) {
                continue;
            }
            let before =
                self.claimed.insert(me.id(), me.config_epoch()).unwrap_or(me.config_epoch());
            if me.config_epoch() < before {
                let (name, epoch) = (world.name(ix), me.config_epoch());
                return Err(format!("{name}: config epoch {before} became {epoch}"));
            }
        }
        Ok(())
    }
}

/// No two masters serve one slot in the same config epoch.
fn one_master_a_slot_and_epoch(world: &World) -> Result<(), String> {
    let masters: Vec<_> = world
        .nodes()
        .map(|(ix, node)| (ix, node.cluster().me()))
        .filter(|(_, me)| me.flags().has(Flags::MASTER) && !me.slots().is_empty())
        .collect();
    for (n, (ix, one)) in masters.iter().enumerate() {
        for (other_ix, other) in &masters[n + 1..] {
            if one.config_epoch() != other.config_epoch() {
                continue;
            }
            if let Some(slot) = one.slots().iter().find(|slot| other.slots().contains(*slot)) {
                let (a, b) = (world.name(*ix), world.name(*other_ix));
                return Err(format!(
                    "{a} and {b} both serve slot {slot} in epoch {}",
                    one.config_epoch()
                ));
            }
        }
    }
    Ok(())
}

/// Whether all nodes run, agree on who owns what, and see the cluster as ok.
pub(crate) fn converged(world: &World) -> bool {
    let mut views = world.nodes().map(|(_, node)| {
        let cluster = node.cluster();
        let rows = cluster.topology().nodes;
        let is_replica = |id| rows.iter().any(|row| row.id == id && row.master.is_some());
        // A replica's line shows its master's epoch. In Redis 7.0 that master can remain a replica itself, and the
        // nodes need not agree on the epoch of a replica.
        let epoch =
            |row: &NodeLine| (!row.master.is_some_and(is_replica)).then_some(row.config_epoch);
        let mut view: Vec<_> = rows
            .iter()
            .map(|row| (row.id, row.master, row.slots.to_string(), epoch(row)))
            .collect();
        view.sort();
        let synced = !cluster.is_replica() || node.replication().link_is_up();
        (cluster.state_ok() && synced).then_some(view)
    });
    let all_run = world.nodes().count() == world.spec().containers.len();
    let Some(Some(first)) = views.next() else { return false };
    all_run && views.all(|view| view.as_ref() == Some(&first))
}
