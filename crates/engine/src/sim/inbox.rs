//! Buffers the input of a process that is not reading, and returns it in the order in which Redis would read it.
//!
//! Invariants: sockets are read in the order in which they became readable, and each is drained before the next; a
//! connection is accepted in one event loop iteration and read in the next.
//!
//! In Redis: `aeApiPoll`, `clusterReadHandler`, `clusterAcceptHandler`; in the kernel, epoll's ready list. Not
//! simulated: reading a client's socket 16 KB at a time.

use crate::node::io::{ConnId, Input, Port};
use crate::sim::entry::Cause;
use crate::sim::packet::Payload;

/// One buffered input of a process.
#[derive(Clone, Debug)]
pub(in crate::sim) enum Pending {
    /// A packet for one of its connections.
    Packet(ConnId, Payload, Option<Cause>),
    /// An input that needs no open connection, such as a signal or a failed connection attempt.
    Input(Input, Option<Cause>),
}

/// A process's buffered inputs, in arrival order.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct Inbox(Vec<Pending>);

/// An event source whose pending inputs are read consecutively.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Socket(ConnId),
    Listener(Option<Port>),
    Signal,
}

impl Inbox {
    /// Buffers an input.
    pub(in crate::sim) fn push(&mut self, pending: Pending) {
        self.0.push(pending);
    }
    /// Whether no input is buffered.
    pub(in crate::sim) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
    /// The connections that were not accepted yet or have unread requests. Closing one of them resets it.
    pub(in crate::sim) fn unread(&self) -> impl Iterator<Item = ConnId> {
        self.0.iter().filter_map(|pending| match pending {
            Pending::Packet(conn, Payload::Ack | Payload::Client(_), _) => Some(*conn),
            Pending::Packet(..) | Pending::Input(..) => None,
        })
    }
    /// Removes the inputs that one event loop iteration reads, and returns them in reading order.
    pub(in crate::sim) fn take_ready(
        &mut self,
        port_of: impl Fn(ConnId) -> Option<Port>,
    ) -> Vec<Pending> {
        let mut accepted: Vec<ConnId> = Vec::new();
        let mut ready: Vec<(Source, Vec<Pending>)> = Vec::new();
        for pending in std::mem::take(&mut self.0) {
            let source = match &pending {
                Pending::Packet(to, Payload::Ack, _) => {
                    accepted.push(*to);
                    Source::Listener(port_of(*to))
                }
                Pending::Packet(to, ..) if accepted.contains(to) => {
                    self.0.push(pending);
                    continue;
                }
                Pending::Packet(to, ..) => Source::Socket(*to),
                Pending::Input(
                    Input::ConnectFailed { conn, .. }
                    | Input::Closed { conn }
                    | Input::Unsent { conn, .. }
                    | Input::Undelivered { conn, .. }
                    | Input::Writable { conn },
                    _,
                ) => Source::Socket(*conn),
                Pending::Input(..) => Source::Signal,
            };
            match ready.iter_mut().find(|(other, _)| *other == source) {
                Some((_, waiting)) => waiting.push(pending),
                None => ready.push((source, vec![pending])),
            }
        }
        ready.into_iter().flat_map(|(_, waiting)| waiting).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::packet::Payload;
    use bytes::Bytes;
    use slotlab_common::model::stream::ClientData;

    const BUS: Option<Port> = Some(Port::Bus);

    fn data(conn: u32, text: &'static str) -> Pending {
        let data = ClientData::Bytes(Bytes::from_static(text.as_bytes()));
        Pending::Packet(ConnId(conn), data.into(), None)
    }
    fn accept(conn: u32) -> Pending {
        Pending::Packet(ConnId(conn), Payload::Ack, None)
    }
    fn texts(ready: &[Pending]) -> Vec<String> {
        let text = |pending: &Pending| match pending {
            Pending::Packet(_, Payload::Client(data), _) => match &**data {
                ClientData::Bytes(bytes) => String::from_utf8_lossy(bytes).into_owned(),
                other => format!("{other:?}"),
            },
            Pending::Packet(conn, ..) => format!("accept {}", conn.0),
            Pending::Input(..) => "input".to_owned(),
        };
        ready.iter().map(text).collect()
    }

    #[test]
    fn a_socket_is_read_to_its_end_before_the_next_one() {
        let mut inbox = Inbox::default();
        for pending in [data(2, "a1"), data(4, "b1"), data(2, "a2"), data(4, "b2")] {
            inbox.push(pending);
        }
        assert_eq!(texts(&inbox.take_ready(|_| BUS)), ["a1", "a2", "b1", "b2"]);
        assert!(inbox.is_empty());
    }

    #[test]
    fn a_new_connection_is_read_one_round_after_it_is_accepted() {
        let mut inbox = Inbox::default();
        for pending in [accept(3), data(3, "new"), data(2, "old"), accept(5), data(5, "newer")] {
            inbox.push(pending);
        }
        assert_eq!(texts(&inbox.take_ready(|_| BUS)), ["accept 3", "accept 5", "old"]);
        inbox.push(data(2, "meanwhile"));
        assert_eq!(texts(&inbox.take_ready(|_| BUS)), ["new", "newer", "meanwhile"]);
    }
}
