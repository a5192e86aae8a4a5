//! Replies with node addresses wait until the end of the turn, when the world can be asked where those nodes are.

use super::Simulation;
use crate::addresses::AddressMap;
use slotlab::sim::{Action, ClientId};
use slotlab::words::Reply;
use slotlab::words::resp::Protocol;

/// The world is told of bytes that translation removed once there are this many: each report is a recorded action.
const REPORT_BYTES: usize = 8 * 1024;

/// A reply that is not translated yet.
#[derive(Debug)]
pub(super) struct PendingReply {
    /// Where it belongs in the client's output.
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
                _ = self.act(&Action::Took { client, bytes });
            }
        }
    }

    /// Returns the bytes to report. A server waits for the socket to take all that it wrote, and the socket never
    /// sees the bytes that translation removed.
    fn translate_for(&mut self, client: ClientId, pending: Vec<PendingReply>) -> Option<u64> {
        let talk = self.connections.get_mut(self.sockets.get(&client)?)?;
        let map = AddressMap::new(
            &self.world,
            talk.local,
            self.collector.fallback_port?,
            &self.kept_ports,
        );
        let others = self.collector.answers.remove(&client).unwrap_or_default();
        let (mut output, mut copied) = (Vec::new(), 0);
        for PendingReply { offset, mut reply, protocol } in pending {
            output.extend_from_slice(&others[copied..offset]);
            copied = offset;
            let (mut original, start) = (Vec::new(), output.len());
            reply.encode_into(protocol, &mut original);
            map.translate(&mut reply);
            reply.encode_into(protocol, &mut output);
            talk.removed_bytes += original.len().saturating_sub(output.len() - start);
        }
        output.extend_from_slice(&others[copied..]);
        self.collector.answers.insert(client, output);
        (REPORT_BYTES <= talk.removed_bytes).then(|| std::mem::take(&mut talk.removed_bytes) as u64)
    }
}
