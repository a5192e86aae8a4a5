//! The address under which a client knows a node.

use std::fmt;
use std::net::{Ipv4Addr, SocketAddrV4};
use std::sync::Arc;

/// A host and a port. A hostname has any length, and is resolved for each new connection.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct NodeAddress {
    host: AddressHost,
    port: u16,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum AddressHost {
    Ip(Ipv4Addr),
    Name(Arc<str>),
}

impl NodeAddress {
    pub(super) fn new(host: &str, port: u16) -> NodeAddress {
        let host = host.parse().map_or_else(|_| AddressHost::Name(host.into()), AddressHost::Ip);
        NodeAddress { host, port }
    }
    /// The IP address or hostname.
    pub fn host(&self) -> String {
        match &self.host {
            AddressHost::Ip(ip) => ip.to_string(),
            AddressHost::Name(name) => name.to_string(),
        }
    }
    /// The TCP port.
    pub fn port(&self) -> u16 {
        self.port
    }
    pub(super) fn is_ip(&self) -> bool {
        matches!(self.host, AddressHost::Ip(_))
    }
}

impl From<SocketAddrV4> for NodeAddress {
    fn from(address: SocketAddrV4) -> NodeAddress {
        NodeAddress { host: AddressHost::Ip(*address.ip()), port: address.port() }
    }
}

impl fmt::Display for NodeAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.host(), self.port)
    }
}
