//! Dispatches to the two kinds of application process, which use the same connection and timer handling.

use crate::sim::workload::{ApplicationEffect, ApplicationProcess};
use slotlab_client_tools::client::machine::{CallId, ClientInput};
use slotlab_client_tools::workload::keys::KeyProcess;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use std::net::SocketAddrV4;

#[derive(Clone, Debug)]
pub(super) enum Process {
    /// Writes its own keys, one call at a time.
    Writer(Box<ApplicationProcess>),
    /// Adds the user's key sets, or generates traffic on the user's keys.
    Keys(Box<KeyProcess>),
}

impl Process {
    pub(super) fn handle(&mut self, now: Time, input: ClientInput) {
        match self {
            Process::Writer(it) => it.handle(now, input),
            Process::Keys(it) => it.handle(now, input),
        }
    }

    pub(super) fn next_effect(&mut self) -> Option<ApplicationEffect> {
        match self {
            Process::Writer(it) => it.next_effect(),
            Process::Keys(it) => it.next_effect(),
        }
    }

    pub(super) fn has_call(&self, call: CallId) -> bool {
        match self {
            Process::Writer(it) => it.has_call(call),
            Process::Keys(it) => it.has_call(call),
        }
    }

    pub(super) fn set_address(&mut self, node: ContainerIx, address: SocketAddrV4) {
        match self {
            Process::Writer(it) => it.set_address(node, address),
            Process::Keys(it) => it.set_address(node, address),
        }
    }
}
