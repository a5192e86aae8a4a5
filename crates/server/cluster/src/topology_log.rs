//! Formats node names for the server log, and writes the log lines about roles and slots that only Valkey has.

use super::Cluster;
use super::peer_ix::PeerIx;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::primitives::NodeId;
use slotlab_context::io::Outbox;
use slotlab_context::log::Level::{Notice, Warning};

const ID_LEN: usize = 40;

impl Cluster {
    /// `<id> (<name>)`.
    pub(super) fn label(&self, ix: PeerIx) -> String {
        format!("{} ({})", self.peer(ix).id(), self.log_name(ix))
    }

    /// `<id> (<name>) in shard <shard>`.
    pub(super) fn label_in_shard(&self, ix: PeerIx) -> String {
        format!("{} in shard {}", self.label(ix), self.shard(ix))
    }

    fn log_name(&self, ix: PeerIx) -> String {
        let address = || self.peer(ix).client_addr().filter(|_| self.rules.logs_addresses);
        self.human_name(ix)
            .map(str::to_owned)
            .or_else(|| Some(address()?.to_string()))
            .unwrap_or_default()
    }

    /// Inserts node names into a line from the version's text catalog, where a node appears as `<id> ()`.
    pub fn fill_in_names(&self, text: &mut String) {
        let mut end = text.len();
        while let Some(at) = text[..end].rfind(" ()") {
            let id =
                text.as_bytes()[..at].last_chunk::<ID_LEN>().and_then(|id| NodeId::from_hex(id));
            if let Some(ix) = id.and_then(|id| self.find(&id)) {
                text.insert_str(at + " (".len(), &self.log_name(ix));
            }
            end = at;
        }
    }

    pub(super) fn log_topology(&self, out: &mut Outbox, text: impl FnOnce(&Cluster) -> String) {
        if self.rules.logs_topology && out.log.is_enabled(Notice) {
            out.log.write_verbatim(Notice, text(self));
        }
    }

    /// Records an event. In versions that log topology changes, the more detailed `text` replaces its usual log
    /// line.
    pub(super) fn note_with_text(
        &self,
        event: ServerEvent,
        out: &mut Outbox,
        text: impl FnOnce(&Cluster) -> String,
    ) {
        if self.rules.logs_topology {
            self.log_topology(out, text);
            out.events.push(event);
        } else {
            out.record_event(event);
        }
    }

    /// [`Cluster::set_as_master`], with its log line.
    pub(super) fn promote_peer(&mut self, ix: PeerIx, out: &mut Outbox) -> bool {
        if !self.peer(ix).is_master() {
            self.log_topology(out, |it| {
                format!("Reconfiguring node {} as primary for shard {}", it.label(ix), it.shard(ix))
            });
        }
        self.set_as_master(ix)
    }

    /// Records and logs that this node becomes a replica of `master`. Call it before the node leaves its old shard.
    pub(super) fn note_new_master(&self, master: PeerIx, why: ReplicaReason, out: &mut Outbox) {
        let event = ServerEvent::BecameReplica { master: self.peer(master).id(), why };
        let reconfiguring = "Reconfiguring myself as a replica of";
        let failed_over = self.in_same_shard(PeerIx::MYSELF, master);
        match why {
            ReplicaReason::Command | ReplicaReason::Migrated => out.record_event(event),
            ReplicaReason::MasterIsReplica => self.note_with_text(event, out, |it| {
                let (new, old) = (it.peer(master).id(), it.my_master().unwrap_or(NodeId::ZERO));
                format!("I'm a sub-replica! {reconfiguring} {new} from {old}")
            }),
            ReplicaReason::LostItsSlots | ReplicaReason::MasterLostItsSlots => {
                self.note_with_text(event, out, |it| {
                    let new = it.label_in_shard(master);
                    if failed_over {
                        format!("Configuration change detected. {reconfiguring} node {new}")
                    } else {
                        format!("Lost my last slot during slot migration. {reconfiguring} {new}")
                    }
                })
            }
        }
    }

    /// Logs why the cluster is down whenever the reason changes.
    pub(super) fn log_down_reason(&mut self, is_minority: Option<bool>, out: &mut Outbox) {
        if std::mem::replace(&mut self.state.logged_minority, is_minority) == is_minority {
            return;
        }
        let reason = match is_minority {
            None => return,
            Some(true) => "I am part of a minority partition.",
            Some(false) => {
                "At least one hash slot is not served by any available node. Please check the 'cluster-require-full-coverage' configuration."
            }
        };
        out.log.write_verbatim(Warning, format_args!("Cluster is currently down: {reason}"));
    }
}
