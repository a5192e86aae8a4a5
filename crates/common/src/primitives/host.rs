//! The addresses that nodes announce: a [`Host`], or a [`HostPort`].
//!
//! Redis stores an announced address as text and resolves it only when it connects. A name is
//! truncated to 45 bytes. In Redis: `NET_IP_STR_LEN` (server.h).

use serde::{Serialize, Serializer};
use std::fmt;
use std::net::{IpAddr, SocketAddr};

/// The maximum length of a hostname in bytes. A longer one is truncated.
const MAX_NAME_BYTES: usize = 45;

/// An IP address or a hostname.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Host {
    /// An IP address.
    Ip(IpAddr),
    /// Any other text, usually a hostname.
    Name(Name),
}

/// A hostname of at most 45 bytes, created by [`Host::read`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Name {
    bytes: [u8; MAX_NAME_BYTES],
    len: u8,
}

impl Name {
    /// The name as a string.
    pub fn as_str(&self) -> &str {
        std::str::from_utf8(&self.bytes[..usize::from(self.len)]).unwrap_or_default()
    }
}

impl Host {
    /// Parses an IP address, or else takes the first 45 bytes as a name. `None` if `text` is empty.
    pub fn read(text: &str) -> Option<Host> {
        if let Ok(ip) = text.parse() {
            return Some(Host::Ip(ip));
        }
        let len =
            (0..=text.len().min(MAX_NAME_BYTES)).rev().find(|&len| text.is_char_boundary(len))?;
        let mut bytes = [0; MAX_NAME_BYTES];
        bytes[..len].copy_from_slice(&text.as_bytes()[..len]);
        (len != 0).then_some(Host::Name(Name { bytes, len: len as u8 }))
    }
    /// The IP address, or `None` for a name.
    pub fn ip(self) -> Option<IpAddr> {
        match self {
            Host::Ip(ip) => Some(ip),
            Host::Name(_) => None,
        }
    }
}

impl From<IpAddr> for Host {
    fn from(ip: IpAddr) -> Host {
        Host::Ip(ip)
    }
}

impl fmt::Display for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Host::Ip(ip) => fmt::Display::fmt(ip, f),
            Host::Name(name) => f.write_str(name.as_str()),
        }
    }
}

impl fmt::Debug for Host {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Serialize for Host {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

/// A host and a TCP port.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HostPort {
    host: Host,
    port: u16,
}

impl HostPort {
    /// Combines a host and a port.
    pub fn new(host: impl Into<Host>, port: u16) -> HostPort {
        HostPort { host: host.into(), port }
    }
    /// The host.
    pub fn host(self) -> Host {
        self.host
    }
    /// The port.
    pub fn port(self) -> u16 {
        self.port
    }
}

impl From<SocketAddr> for HostPort {
    fn from(at: SocketAddr) -> HostPort {
        HostPort::new(at.ip(), at.port())
    }
}

impl fmt::Display for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.host {
            Host::Ip(ip) => SocketAddr::new(ip, self.port).fmt(f),
            Host::Name(_) => write!(f, "{}:{}", self.host, self.port),
        }
    }
}

impl fmt::Debug for HostPort {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}
