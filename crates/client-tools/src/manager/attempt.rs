//! Helpers for `redis-cli --cluster` procedures that stop at the first failed step, such as the repairs of `fix`.
//!
//! In Redis: the `goto cleanup` of the `clusterManagerFix*` functions.

use crate::cli::replay_log::{Flow, Stop};
use crate::manager::cluster::ManagedCluster;
use crate::manager::node::ManagedNode;
use crate::manager::shell::ManagerIo;
use slotlab_common::primitives::{Argv, Reply, Slot};

/// The reason why a procedure returned early.
#[derive(Clone, PartialEq, Debug)]
pub enum Halt {
    /// It waits for an answer, or the program has ended.
    Stop(Stop),
    /// A step failed, and the error has been printed.
    Failed,
}

/// The result of a procedure that stops at the first failed step.
pub type Attempt<T> = Result<T, Halt>;

impl From<Stop> for Halt {
    fn from(stop: Stop) -> Halt {
        Halt::Stop(stop)
    }
}

/// Converts a failed attempt to `None`, and passes a suspension or exit on.
pub fn outcome<T>(attempt: Attempt<T>) -> Flow<Option<T>> {
    match attempt {
        Ok(result) => Ok(Some(result)),
        Err(Halt::Failed) => Ok(None),
        Err(Halt::Stop(stop)) => Err(stop),
    }
}

impl ManagerIo<'_> {
    /// Sends a command. An error reply is printed and fails the attempt.
    pub fn call_or_fail(&mut self, node: &ManagedNode, argv: impl Into<Argv>) -> Attempt<Reply> {
        match self.call(node, argv)? {
            Ok(reply) => Ok(reply),
            Err(failure) => {
                self.report(node, failure);
                Err(Halt::Failed)
            }
        }
    }
    /// How many keys of the slot a node has.
    pub fn count_keys(&mut self, node: &ManagedNode, slot: Slot) -> Attempt<i64> {
        let command = format!("CLUSTER COUNTKEYSINSLOT {slot}");
        match self.call_or_fail(node, command.as_str())? {
            Reply::Int(count) => Ok(count),
            _ => Ok(0),
        }
    }
    /// Clears a slot's migrating or importing state on a node.
    pub fn set_stable(&mut self, node: &ManagedNode, slot: Slot) -> Attempt<()> {
        self.call_or_fail(node, format!("CLUSTER SETSLOT {slot} STABLE").as_str()).map(|_| ())
    }
    /// Sets the state of a slot in a node: `how` is `node`, `importing` or `migrating`.
    pub fn set_slot(
        &mut self,
        node: &ManagedNode,
        slot: Slot,
        how: &str,
        other: &ManagedNode,
    ) -> Attempt<()> {
        let command = format!("CLUSTER SETSLOT {slot} {how} {}", other.id);
        self.call_or_fail(node, command.as_str()).map(|_| ())
    }
    /// Sends `CLUSTER DELSLOTS`. A slot that is already unassigned is not an error.
    pub fn delete_slot(
        &mut self,
        cluster: &ManagedCluster,
        node: &ManagedNode,
        slot: Slot,
    ) -> Attempt<()> {
        match self.call(node, format!("CLUSTER DELSLOTS {slot}").as_str())? {
            Ok(_) => Ok(()),
            Err(Some(error)) => match self.is_served(cluster, node, slot)? {
                Ok(false) => Ok(()),
                Ok(true) => {
                    self.node_error(node, &error);
                    Err(Halt::Failed)
                }
                Err(failure) => {
                    self.report(node, failure);
                    self.node_error(node, &error);
                    Err(Halt::Failed)
                }
            },
            Err(None) => Err(Halt::Failed),
        }
    }
    /// Assigns a slot to `owner` and bumps its config epoch, in one transaction. Only the result of ADDSLOTS is
    /// checked.
    pub fn set_owner(
        &mut self,
        cluster: &ManagedCluster,
        owner: usize,
        slot: Slot,
        stable: bool,
    ) -> Attempt<()> {
        let owner = &cluster.nodes[owner];
        self.call_or_fail(owner, "MULTI")?;
        // What fails here fails in EXEC as well.
        ignore_failure(self.delete_slot(cluster, owner, slot))?;
        ignore_failure(self.call_or_fail(owner, format!("CLUSTER ADDSLOTS {slot}").as_str()))?;
        if stable {
            ignore_failure(self.set_stable(owner, slot))?;
        }
        ignore_failure(self.call_or_fail(owner, "CLUSTER BUMPEPOCH"))?;
        let Reply::Array(replies) = self.call_or_fail(owner, "EXEC")? else {
            return Err(Halt::Failed);
        };
        match replies.get(1).and_then(Reply::as_error) {
            None => Ok(()),
            Some(error) => {
                self.node_error(owner, error);
                Err(Halt::Failed)
            }
        }
    }
    /// The master among `nodes` with the most keys in a slot. The first one wins a tie.
    pub fn with_most_keys(
        &mut self,
        cluster: &ManagedCluster,
        nodes: &[usize],
        slot: Slot,
    ) -> Attempt<Option<usize>> {
        let mut best: Option<(usize, i64)> = None;
        for &node in nodes.iter().filter(|&&node| !cluster.nodes[node].is_slave) {
            let keys = match self.count_keys(&cluster.nodes[node], slot) {
                Err(Halt::Failed) => return Ok(None),
                counted => counted?,
            };
            if best.is_none_or(|(_, most)| most < keys) {
                best = Some((node, keys));
            }
        }
        Ok(best.map(|(node, _)| node))
    }
}

fn ignore_failure<T>(attempt: Attempt<T>) -> Flow<()> {
    outcome(attempt).map(|_| ())
}
