//! Matches the addresses and names in a transcript with servers.

use crate::model::Spec;
use crate::model::spec::{Container, ContainerIx, Network, Program};
use serde::{Deserialize, Serialize};
use std::net::Ipv4Addr;

/// How a transcript names a server. The default matches every server.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ServerName {
    /// An IP address, or a container's name. Empty for the local host.
    pub host: String,
    /// Its own, announced or published port.
    pub port: Option<u16>,
}

impl ServerName {
    /// Whether it names the server in container `ix`.
    pub fn matches(&self, spec: &Spec, ix: ContainerIx) -> bool {
        let Some(server_container) = spec.container(ix) else { return false };
        let Program::Server(server) = &server_container.program else { return false };
        let Some(server_namespace) = spec.namespaces.get(usize::from(server_container.namespace.0))
        else {
            return false;
        };
        let (config, host) = (&server.config, &self.host);
        // `docker compose logs` leaves out the project, and the author's project may have another name.
        let is_named = |it: &Container| {
            it.name == *host
                || it.service == *host
                || format!("-{host}").ends_with(&format!("-{}-1", it.service))
        };
        let Some(port) = self.port else { return host.is_empty() || is_named(server_container) };
        let has_port = port == config.port || port == config.announce_port;
        let has_host = config.announce_ip.as_ref() == Some(host)
            || server_namespace.names.contains(host)
            || server_namespace.addresses.iter().any(|(_, ip)| host.parse() == Ok(*ip))
            || spec
                .containers
                .iter()
                .any(|it| it.namespace == server_container.namespace && is_named(it));
        let is_host_machine = host.is_empty()
            || host.parse().is_ok_and(|ip: Ipv4Addr| {
                spec.networks.iter().all(|it| it.gateway == ip || !contains(it, ip))
            });
        // The server behind a published port comes before others that use this port inside their containers.
        let mut published = spec.namespaces.iter().flat_map(|it| &it.published);
        let is_reached = published.find(|it| it.host_port == port).map_or(has_port, |it| {
            it.container_port == config.port && server_namespace.published.contains(it)
        });
        has_host && has_port || is_host_machine && is_reached
    }
}

/// Whether the address is in the subnet of `network`.
pub fn contains(network: &Network, ip: Ipv4Addr) -> bool {
    u32::from(network.prefix) <= (network.subnet.to_bits() ^ ip.to_bits()).leading_zeros()
}
