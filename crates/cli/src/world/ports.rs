//! Opens and closes the real ports to match the simulated servers that accept connections.

use super::Simulation;
use crate::boot::{self, PortMap};
use crate::terminal;
use slotlab_engine::sim::Place;
use std::net::SocketAddr;
use std::sync::mpsc::{Receiver, channel};

impl Simulation {
    /// Turns on address translation, if that is allowed, because a node is about to get an address on which no real
    /// port listens.
    pub(super) fn translate_new_addresses(&mut self) {
        let ip = self.bind;
        if std::mem::take(&mut self.translates_new_addresses) {
            match crate::addresses::open_fallback_port(ip) {
                Ok(port) => self.translate_addresses(port),
                Err(error) => terminal::log_line(format_args!(
                    "slotlab: new addresses are not translated: {ip}: {error}"
                )),
            }
        }
    }

    /// Asks for ports to be opened and closed. The returned channel disconnects when that is done.
    pub(super) fn sync_ports(&mut self) -> Receiver<()> {
        let (done_sender, done) = channel();
        let ip = self.bind;
        let mut targets = boot::ports(self.world.spec());
        for (&ix, &port) in &self.assigned_ports {
            targets.entry(port).or_insert_with(|| self.world.entry_address(Place::Host, ix));
        }
        // A server that was added to the running lab has its own port from now on.
        for (&port, &target) in &targets {
            if self.ports.iter().all(|(known, _)| known.listen_address.port() != port) {
                self.ports.push((
                    PortMap {
                        listen_address: SocketAddr::new(ip, port),
                        simulated_address: target,
                    },
                    false,
                ));
            }
        }
        for (port, is_open) in &mut self.ports {
            let target =
                targets.get(&port.listen_address.port()).copied().unwrap_or(port.simulated_address);
            let should_be_open = self.world.is_served(target) && !self.world.rejects_host(target);
            if (should_be_open, target) != (*is_open, port.simulated_address) {
                (*is_open, port.simulated_address) = (should_be_open, target);
                // The send fails only if the socket tasks have ended.
                _ = self.port_changes.send((*port, should_be_open, done_sender.clone()));
            }
        }
        done
    }
}
