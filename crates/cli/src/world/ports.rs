//! Keeps the real ports in step with the simulated servers.

use super::Simulation;
use crate::boot::{self, PortMap};
use slotlab::sim::Place;
use std::net::SocketAddr;
use std::sync::mpsc::{Receiver, channel};

impl Simulation {
    /// A node is about to get an address on which no real port listens.
    pub(super) fn translate_new_addresses(&mut self) {
        let Some(ip) = self.doors.first().map(|(port, _)| port.here.ip()) else { return };
        if std::mem::take(&mut self.translates_new_addresses) {
            match crate::addresses::open_fallback_port(ip) {
                Ok(port) => self.translate_addresses(port),
                Err(error) => eprintln!("slotlab: new addresses are not translated: {ip}: {error}"),
            }
        }
    }

    /// Asks for ports to be opened and closed. The returned channel disconnects when that is done.
    pub(super) fn turn_doors(&mut self) -> Receiver<()> {
        let (pending, done) = channel();
        let Some(ip) = self.doors.first().map(|(port, _)| port.here.ip()) else { return done };
        let mut targets = boot::ports(self.world.spec());
        for (&ix, &port) in &self.kept_ports {
            targets.entry(port).or_insert_with(|| self.world.door_from(Place::Host, ix));
        }
        // A server that was added to the running lab has its own port from now on.
        for (&port, &there) in &targets {
            if self.doors.iter().all(|(known, _)| known.here.port() != port) {
                self.doors.push((PortMap { here: SocketAddr::new(ip, port), there }, false));
            }
        }
        for (port, is_open) in &mut self.doors {
            let there = targets.get(&port.here.port()).copied().unwrap_or(port.there);
            let wanted = self.world.is_served(there) && !self.world.rejects_host(there);
            if (wanted, there) != (*is_open, port.there) {
                (*is_open, port.there) = (wanted, there);
                // Without the sockets nothing is left to serve.
                _ = self.port_changes.send((*port, wanted, pending.clone()));
            }
        }
        done
    }
}
