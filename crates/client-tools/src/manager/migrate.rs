//! Moves the keys of one slot in batches with MIGRATE, and handles keys that already exist on the target.
//!
//! In Redis: `clusterManagerMigrateKeysInSlot`, `clusterManagerMigrateKeysInReply`,
//! `clusterManagerCompareKeysValues`, `clusterManagerGetSlotOwner`.

use super::cluster::{ManagedCluster, Move};
use super::node::ManagedNode;
use super::shell::{Failure, ManagerIo};
use crate::cli::args::Options;
use crate::cli::replay_log::Flow;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply, Slot};

/// The digest of a key that is not there.
const MISSING_KEY_DIGEST: &[u8] = b"0000000000000000000000000000000000000000";

/// The outcome of one batch.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Batch {
    /// The keys were moved.
    Moved,
    /// No keys were left to move.
    None,
    /// The batch failed, with the node's error if it sent one.
    Failed(Failure),
}

/// Moves all keys of a slot. With `dots`, it prints a dot for each key.
pub fn migrate_keys(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: Move,
    dots: bool,
) -> Flow<Result<(), Failure>> {
    loop {
        match io.run_cached(|io| next_batch(io, cluster, slot_move, dots))? {
            Batch::Moved => {}
            Batch::None => return Ok(Ok(())),
            Batch::Failed(failure) => return Ok(Err(failure)),
        }
    }
}

fn next_batch(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: Move,
    dots: bool,
) -> Flow<Batch> {
    let (source, target) = (&cluster.nodes[slot_move.source], &cluster.nodes[slot_move.target]);
    let slot = slot_move.slot;
    let batch_size = io.job.options.cluster_options.pipeline;
    let command = format!("CLUSTER GETKEYSINSLOT {slot} {batch_size}");
    let keys = match io.call(source, command.as_str())? {
        Ok(reply) => texts(&reply),
        Err(failure) => {
            io.report(source, failure.clone());
            return Ok(Batch::Failed(failure));
        }
    };
    if keys.is_empty() {
        return Ok(Batch::None);
    }
    let migrate = Migrate { cluster, source, target, slot, keys: &keys };
    match io.call(source, migrate.command(&io.job.options, false))? {
        Ok(_) => {}
        // The next command will notice the closed connection.
        Err(None) => return Ok(Batch::Moved),
        Err(Some(error)) => {
            if let Err(failure) = migrate.retry(io, &error)? {
                return Ok(Batch::Failed(failure));
            }
        }
    }
    if dots {
        io.plain(".".repeat(keys.len()));
    }
    Ok(Batch::Moved)
}

/// The strings in an array reply.
pub fn texts(reply: &Reply) -> Vec<Bytes> {
    let Reply::Array(items) = reply else { return Vec::new() };
    let text = |item: &Reply| match item {
        Reply::Bulk(text) | Reply::Simple(text) => Some(text.clone()),
        _ => None,
    };
    items.iter().filter_map(text).collect()
}

/// One batch of keys to migrate.
struct Migrate<'a> {
    cluster: &'a ManagedCluster,
    source: &'a ManagedNode,
    target: &'a ManagedNode,
    slot: Slot,
    keys: &'a [Bytes],
}

impl Migrate<'_> {
    fn command(&self, options: &Options, replace: bool) -> Argv {
        let (host, port) = (self.target.host.to_string(), self.target.port.to_string());
        let timeout = options.cluster_options.timeout_ms.to_string();
        let mut words = vec!["MIGRATE".to_owned(), host, port, String::new(), "0".into(), timeout];
        words.extend(replace.then(|| "REPLACE".to_owned()));
        words.extend(login(options));
        words.push("KEYS".to_owned());
        Argv::new(words.into_iter().map(Bytes::from).chain(self.keys.iter().cloned()))
    }

    /// Retries after a recoverable error. Returns the error if one remains.
    fn retry(&self, io: &mut ManagerIo, error: &str) -> Flow<Result<(), Failure>> {
        let busy = error.contains("BUSYKEY");
        if busy {
            if !self.may_replace(io)? {
                return Ok(Err(None));
            }
        } else {
            match io.is_served(self.cluster, self.source, self.slot)? {
                Ok(false) => self.assign_unserved_slot(io)?,
                Ok(true) => return Ok(Err(self.report_error(io, error))),
                Err(failure) => {
                    io.report(self.source, failure);
                    return Ok(Err(self.report_error(io, error)));
                }
            }
        }
        match io.call(self.source, self.command(&io.job.options, busy))? {
            Ok(_) => Ok(Ok(())),
            Err(Some(error)) => Ok(Err(self.report_error(io, &error))),
            Err(None) => Ok(Err(None)),
        }
    }

    fn report_error(&self, io: &mut ManagerIo, error: &str) -> Failure {
        io.plain("\n");
        io.node_error(self.source, error);
        Some(error.to_owned())
    }

    /// During `fix`, assigns an unserved slot to the target in the source's view.
    fn assign_unserved_slot(&self, io: &mut ManagerIo) -> Flow<()> {
        if !io.job.is_fix() {
            return Ok(());
        }
        let (slot, target) = (self.slot, self.target);
        io.warn(format!("*** Slot was not served, setting owner to node {}.\n", target.address()));
        let command = format!("CLUSTER SETSLOT {slot} node {}", target.id);
        if let Err(failure) = io.call(self.source, command.as_str())? {
            io.report(self.source, failure);
        }
        Ok(())
    }

    /// Whether keys that exist on the target may be replaced: their values are equal, or `--cluster-replace` is given.
    fn may_replace(&self, io: &mut ManagerIo) -> Flow<bool> {
        io.warn("\n*** Target key exists\n");
        if !io.job.options.cluster_options.replace {
            io.warn("*** Checking key values on both nodes...\n");
            let Some(different) = self.different_keys(io)? else {
                io.error("*** Value check failed!\n");
                return Ok(false);
            };
            if !different.is_empty() {
                self.report_different_keys(io, &different);
                return Ok(false);
            }
        }
        io.warn("*** Replacing target keys...\n");
        Ok(true)
    }

    /// The keys that have different values on the two nodes; `None` if the comparison failed.
    fn different_keys(&self, io: &mut ManagerIo) -> Flow<Option<Vec<Bytes>>> {
        let words = [Bytes::from_static(b"DEBUG"), Bytes::from_static(b"DIGEST-VALUE")];
        let command = Argv::new(words.into_iter().chain(self.keys.iter().cloned()));
        let on_source = io.call(self.source, command.clone())?;
        if on_source == Err(None) {
            return Ok(None);
        }
        let on_target = io.call(self.target, command)?;
        match (on_source, on_target) {
            (Ok(on_source), Ok(on_target)) => {
                let digests = texts(&on_source).into_iter().zip(texts(&on_target));
                let differ = |(on_source, on_target): &(Bytes, Bytes)| {
                    on_source != on_target
                        && ![on_source, on_target]
                            .iter()
                            .any(|digest| **digest == MISSING_KEY_DIGEST)
                };
                let keys = digests.zip(self.keys).filter(|(digests, _)| differ(digests));
                Ok(Some(keys.map(|(_, key)| key.clone()).collect()))
            }
            (_, Err(None)) => Ok(None),
            (on_source, on_target) => {
                if let Err(failure) = on_source {
                    io.report(self.source, failure);
                }
                if let Err(failure) = on_target {
                    io.report(self.target, failure);
                }
                Ok(None)
            }
        }
    }

    fn report_different_keys(&self, io: &mut ManagerIo, keys: &[Bytes]) {
        io.error(format!(
            "*** Found {} key(s) in both source node and target node having different values.\n    \
             Source node: {}\n    Target node: {}\n    Keys(s):\n",
            keys.len(),
            self.source.address(),
            self.target.address(),
        ));
        for key in keys {
            io.error(format!("    - {}\n", String::from_utf8_lossy(key)));
        }
        io.error(
            "Please fix the above key(s) manually and try again or relaunch the command \nwith \
             --cluster-replace option to force key overriding.\n",
        );
    }
}

/// `AUTH password` or `AUTH2 user password`, as the command line gave them.
pub fn login(options: &Options) -> Vec<String> {
    match (&options.auth, &options.user) {
        (None, _) => Vec::new(),
        (Some(password), None) => vec!["AUTH".to_owned(), password.clone()],
        (Some(password), Some(user)) => vec!["AUTH2".to_owned(), user.clone(), password.clone()],
    }
}

impl ManagerIo<'_> {
    /// Whether, in this node's view, the slot is owned by a reachable node.
    pub fn is_served(
        &mut self,
        cluster: &ManagedCluster,
        node: &ManagedNode,
        slot: Slot,
    ) -> Flow<Result<bool, Failure>> {
        Ok(self.call(node, "CLUSTER SLOTS")?.map(|reply| {
            let Reply::Array(ranges) = reply else { return false };
            let owner = ranges.iter().find_map(|range| owner_in(range, slot));
            owner.is_some_and(|id| cluster.find(&id).is_some())
        }))
    }
}

/// The id of the master in a range of CLUSTER SLOTS, if the slot lies in it.
fn owner_in(range: &Reply, slot: Slot) -> Option<String> {
    let Reply::Array(parts) = range else { return None };
    let [Reply::Int(first), Reply::Int(last), Reply::Array(master), ..] = &parts[..] else {
        return None;
    };
    let Some(Reply::Bulk(id)) = master.get(2) else { return None };
    let inside = (*first..=*last).contains(&i64::from(slot.number()));
    inside.then(|| String::from_utf8_lossy(id).into_owned())
}
