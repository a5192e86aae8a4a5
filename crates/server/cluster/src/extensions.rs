//! Writes and parses ping extensions. In versions after Redis 7.0 they carry a node's shard ID, its human-readable name
//! and the nodes that it has forgotten.
//!
//! They follow the hostname in [`Header::hostname`], written as in nodes.conf: `hostname,shard-id=…,nodename=…`.
//! In Redis: `writePingExt`, `clusterProcessPingExtensions`.

use super::peer_ix::PeerIx;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Header;
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::Arc;

const MASTER_FAILED: &str = "master-failed";

/// The extensions last received from one node.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeExtensions {
    pub(super) shard: Option<NodeId>,
    /// `cluster-announce-human-nodename`.
    pub(super) name: Option<Arc<str>>,
    /// Whether it is a replica that has marked its master FAIL.
    pub(super) master_failed: bool,
    /// The extension text of the node's last packet, so that an identical one can be skipped. `None` if it listed
    /// forgotten nodes, which must be processed every time.
    text: Option<Arc<str>>,
}

/// The extensions of all peers. Snapshots share the table until it changes.
#[derive(Clone, Debug, Default)]
pub(super) struct ExtensionTable(Arc<BTreeMap<PeerIx, NodeExtensions>>);

impl ExtensionTable {
    pub(super) fn get(&self, ix: PeerIx) -> Option<&NodeExtensions> {
        self.0.get(&ix)
    }

    pub(super) fn edit(&mut self, ix: PeerIx) -> &mut NodeExtensions {
        Arc::make_mut(&mut self.0).entry(ix).or_default()
    }

    pub(super) fn remove(&mut self, ix: PeerIx) {
        if self.0.contains_key(&ix) {
            Arc::make_mut(&mut self.0).remove(&ix);
        }
    }
}

/// Splits extension text into the hostname, if any, and the `name=value` pairs after it.
fn split(text: &str) -> (Option<&str>, impl Iterator<Item = (&str, &str)>) {
    let mut parts = text.split(',');
    let hostname = parts.next().filter(|name| !name.is_empty());
    (hostname, parts.map(|part| part.split_once('=').unwrap_or((part, ""))))
}

impl Cluster {
    /// The hostname and extensions of this node's next packet.
    pub(super) fn own_extensions(&self) -> Option<Arc<str>> {
        if !self.rules.shard_ids {
            return self.me().hostname().cloned();
        }
        let mut text = self.nodes_conf_extensions(PeerIx::MYSELF);
        if self.rules.ranked_elections
            && self.me().master().is_some_and(|ix| self.peer(ix).has_failed())
        {
            _ = write!(text, ",{MASTER_FAILED}");
        }
        for (id, until) in &self.blacklist {
            _ = write!(text, ",forgotten={id}@{until}");
        }
        Some(text.into())
    }

    /// The hostname and auxiliary fields that follow a node's address in `nodes.conf`.
    pub(super) fn nodes_conf_extensions(&self, ix: PeerIx) -> String {
        let hostname = self.peer(ix).hostname().map_or("", |name| name);
        let name = self.human_name(ix).map(|name| format!(",nodename={name}")).unwrap_or_default();
        format!("{hostname},tls-port=0{name},shard-id={}", self.shard(ix))
    }

    /// The name that a node announces for logs.
    pub(super) fn human_name(&self, ix: PeerIx) -> Option<&str> {
        self.extensions.get(ix)?.name.as_deref()
    }

    /// Whether a packet repeats the sender's last hostname and extensions.
    #[inline]
    pub(super) fn repeats_extensions(&self, sender: PeerIx, header: &Header) -> bool {
        if !self.rules.shard_ids {
            return self.peer(sender).hostname() == header.hostname.as_ref();
        }
        self.extensions.get(sender).and_then(|known| known.text.as_ref())
            == header.hostname.as_ref()
    }

    /// Applies the hostname and extensions of a received packet.
    pub(super) fn note_extensions(
        &mut self,
        sender: PeerIx,
        header: &Header,
        cx: &mut BusContext<'_>,
    ) {
        if self.repeats_extensions(sender, header) {
            return;
        }
        let text = header.hostname.as_deref().unwrap_or_default();
        if self.read_extensions(sender, text) {
            self.save();
        }
        if !self.rules.shard_ids {
            return;
        }
        let forgotten = split(text).1.filter(|(name, _)| *name == "forgotten");
        let forgotten: Vec<&str> = forgotten.map(|(_, value)| value).collect();
        self.extensions.edit(sender).text =
            header.hostname.clone().filter(|_| forgotten.is_empty());
        for (id, until) in forgotten.iter().filter_map(|value| value.split_once('@')) {
            if let (Ok(id), Ok(until)) = (id.parse(), until.parse()) {
                self.apply_forgotten_extension(id, until, sender, cx);
            }
        }
    }

    /// Stores a node's extensions from a packet or a `nodes.conf` line. Returns whether `nodes.conf` must be rewritten.
    pub(super) fn read_extensions(&mut self, ix: PeerIx, text: &str) -> bool {
        let (hostname, fields) = split(text);
        let mut changed = self.peer(ix).hostname().map(|name| &**name) != hostname;
        if changed {
            self.roster.set_hostname(ix, hostname.map(Arc::from));
        }
        if !self.rules.shard_ids {
            return changed;
        }
        let (mut name, mut master_failed) = (None, false);
        for field in fields {
            match field {
                ("shard-id", id) => changed |= id.parse().is_ok_and(|id| self.learn_shard(ix, id)),
                ("nodename", node_name) => name = Some(node_name),
                (flag, _) => master_failed |= flag == MASTER_FAILED,
            }
        }
        changed |= self.human_name(ix) != name;
        let stored = self.extensions.edit(ix);
        (stored.name, stored.master_failed) = (name.map(Arc::from), master_failed);
        changed
    }

    /// Removes and blacklists `id` because `sender` has forgotten it. This node, its master and the sender are never
    /// removed.
    fn apply_forgotten_extension(
        &mut self,
        id: NodeId,
        until: u64,
        sender: PeerIx,
        cx: &mut BusContext<'_>,
    ) {
        let protected = [Some(PeerIx::MYSELF), Some(sender), self.me().master()];
        let Some(forgotten_ix) = self.find(&id).filter(|ix| !protected.contains(&Some(*ix))) else {
            return;
        };
        self.blacklist.insert(id, until);
        self.remove_peer(forgotten_ix, cx.out);
        cx.out.record_event(ServerEvent::Forgotten { peer: id });
        self.shared_header = None;
        self.save_and_update_state();
    }

    /// Whether a repeated CLUSTER FORGET of this id is answered with OK.
    pub fn was_forgotten(&self, id: &NodeId) -> bool {
        self.rules.forget_spreads && self.blacklist.contains_key(id)
    }
}
