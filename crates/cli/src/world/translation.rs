//! Translates the node addresses in replies to real ports. Such replies are held until the end of the main loop's turn,
//! when the world can be queried for the nodes' addresses.

use super::Simulation;
use crate::addresses::AddressMap;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::resp::Protocol;
use slotlab_engine::sim::{Action, ClientId};

/// The bytes that translation removed are reported to the world as written once there are this many. Reports are
/// batched because each is a recorded action.
const REPORT_BYTES: usize = 8 * 1024;

/// A reply that is not translated yet.
#[derive(Debug)]
pub(super) struct PendingReply {
    /// The reply's byte offset in the client's output.
    pub(super) offset: usize,
    pub(super) reply: Reply,
    pub(super) protocol: Protocol,
}

impl Simulation {
    /// Puts the pending replies, translated, in their places in each client's output.
    pub(super) fn translate_replies(&mut self) {
        // Reporting written bytes can make a server send more replies, so loop until none is pending.
        while let Some((client, pending)) = self.collector.pending.pop_first() {
            if let Some(bytes) = self.translate_for(client, pending) {
                // The client may have been disconnected.
                _ = self.apply_action(&Action::BytesAccepted { client, bytes });
            }
        }
    }

    /// Translates one client's pending replies. Returns the number of removed bytes to report as written, since a
    /// server waits for all that it wrote and the socket never sees those bytes.
    fn translate_for(&mut self, client: ClientId, pending: Vec<PendingReply>) -> Option<u64> {
        let connection = self.connections.get_mut(self.sockets.get(&client)?)?;
        let map = AddressMap::new(
            &self.world,
            connection.local,
            self.collector.fallback_port?,
            &self.assigned_ports,
        );
        let plain_output = self.collector.replies.remove(&client).unwrap_or_default();
        let (mut output, mut copied) = (Vec::new(), 0);
        for PendingReply { offset, mut reply, protocol } in pending {
            output.extend_from_slice(&plain_output[copied..offset]);
            copied = offset;
            let (mut original, start) = (Vec::new(), output.len());
            reply.encode_into(protocol, &mut original);
            map.translate(&mut reply);
            reply.encode_into(protocol, &mut output);
            connection.removed_bytes += original.len().saturating_sub(output.len() - start);
        }
        output.extend_from_slice(&plain_output[copied..]);
        self.collector.replies.insert(client, output);
        (REPORT_BYTES <= connection.removed_bytes)
            .then(|| std::mem::take(&mut connection.removed_bytes) as u64)
    }
}
