//! Turns the effects of a client that waits for one thing at a time into a program's requests, and back.

use crate::cli::io::{CliAnswer, LinkId, Request};
use crate::client::machine::{ClientEffect, ClientInput};

/// The connection or timer that the next answer belongs to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Awaited {
    Link(LinkId),
    Timer(u32),
}

impl Awaited {
    /// The request for an effect. Only the first of a step counts: a later timer is its timeout.
    pub(super) fn request(effect: ClientEffect) -> Option<(Awaited, Request)> {
        Some(match effect {
            ClientEffect::Connect(link, to) => {
                let (host, port) = (to.host(), to.port().into());
                (Awaited::Link(link), Request::Connect { link, host, port })
            }
            ClientEffect::Send(link, argv, _) => {
                (Awaited::Link(link), Request::Call { link, argv })
            }
            ClientEffect::Timer(id, pause) => (Awaited::Timer(id), Request::Sleep(pause)),
            ClientEffect::Close(_) | ClientEffect::Routed(..) | ClientEffect::NotSent { .. } => {
                return None;
            }
        })
    }

    pub(super) fn input(self, answer: CliAnswer) -> ClientInput {
        match (self, answer) {
            (Awaited::Timer(id), _) => ClientInput::Timer(id),
            (Awaited::Link(link), CliAnswer::Connected) => ClientInput::Connected(link),
            (Awaited::Link(link), CliAnswer::NotConnected(error)) => {
                ClientInput::ConnectFailed(link, error)
            }
            (Awaited::Link(link), CliAnswer::Reply(reply)) => ClientInput::Reply(link, reply),
            (Awaited::Link(link), _) => ClientInput::Closed(link),
        }
    }
}
