//! Parsing and formatting the output of `CLUSTER NODES`.
//!
//! [`Topology`] implements `FromStr` and `Display`, and keeps the order of the lines. Each line is
//! a [`NodeLine`]:
//!
//! ```text
//! <id> <ip>:<port>@<bus port>[,<hostname>] <flags> <master id or -> <ping> <pong> <epoch> <link> <slots>...
//! ```
//!
//! In Redis: `clusterGenNodeDescription`, `representSlotInfo`, `representClusterNodeFlags`.

use crate::model::message::{Epoch, Flags};
use crate::primitives::{NodeId, Slot, SlotSet};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// One node's view of the cluster, as `CLUSTER NODES` reports it.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Topology {
    /// Every known node, including the reporting one, in the order of the reply.
    pub nodes: Vec<NodeLine>,
}

impl Topology {
    /// The line about the node that replied.
    pub fn myself(&self) -> Option<&NodeLine> {
        self.nodes.iter().find(|node| node.flags.has(Flags::MYSELF))
    }
    /// The line about the node with this id.
    pub fn node(&self, id: NodeId) -> Option<&NodeLine> {
        self.nodes.iter().find(|node| node.id == id)
    }
}

/// Derives the `nodes.conf` of the node `me` from a shared one in which no line is marked `myself`. `None` if that has
/// no line for `me`.
pub fn for_node(shared_conf: &str, me: NodeId) -> Option<String> {
    let id = format!("{me} ");
    let line_start =
        if shared_conf.starts_with(&id) { 0 } else { shared_conf.find(&format!("\n{id}"))? + 1 };
    let address_start = line_start + id.len();
    let flags = address_start + shared_conf[address_start..].find(' ')? + 1;
    let (before, rest) = shared_conf.split_at(flags);
    let (flags, after) = rest.split_once(' ')?;
    // A node never flags itself as failed or without an address.
    let own_flags = flags.split(',').filter(|flag| !["fail", "fail?", "noaddr"].contains(flag));
    let own_flags: Vec<&str> = std::iter::once("myself").chain(own_flags).collect();
    Some(format!("{before}{} {after}", own_flags.join(",")))
}

/// One line of `CLUSTER NODES`: a node as the reporting node sees it.
#[derive(Clone, PartialEq, Debug)]
pub struct NodeLine {
    /// The node ID.
    pub id: NodeId,
    /// The node's address and ports.
    pub address: Address,
    /// The node's flags, such as its role and failure state.
    pub flags: Flags,
    /// Its master, if it is a replica whose master is known.
    pub master: Option<NodeId>,
    /// When the pending ping was sent, in Unix milliseconds; 0 if there is none.
    pub ping_sent: u64,
    /// When the last pong was received, in Unix milliseconds; 0 if there was none.
    pub pong_received: u64,
    /// The config epoch of the node, or of its master if it is a replica.
    pub config_epoch: Epoch,
    /// Whether the bus link to it is up.
    pub connected: bool,
    /// The slots it serves.
    pub slots: SlotSet,
    /// Migrating and importing slots. Only the `myself` line lists them.
    pub open_slots: Vec<OpenSlot>,
}

/// The address field of a `CLUSTER NODES` line.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Address {
    /// The IP address or announced name; empty if unknown.
    pub ip: String,
    /// The client port.
    pub port: u16,
    /// The cluster bus port.
    pub bus_port: u16,
    /// The text after the first comma: the announced hostname and any auxiliary fields.
    pub hostname: Option<String>,
}

/// A slot in the migrating or importing state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OpenSlot {
    /// The slot.
    pub slot: Slot,
    /// Whether it is migrating or importing.
    pub direction: SlotDirection,
    /// The target of a migrating slot, or the source of an importing one.
    pub peer: NodeId,
}

/// Which way an open slot moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SlotDirection {
    /// `[slot->-peer]`: out of this node.
    Migrating,
    /// `[slot-<-peer]`: into this node.
    Importing,
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}@{}", self.ip, self.port, self.bus_port)?;
        self.hostname.as_ref().map_or(Ok(()), |name| write!(f, ",{name}"))
    }
}

impl fmt::Display for OpenSlot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let arrow = match self.direction {
            SlotDirection::Migrating => "->-",
            SlotDirection::Importing => "-<-",
        };
        write!(f, "[{}{arrow}{}]", self.slot, self.peer)
    }
}

impl fmt::Display for NodeLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {} {} ", self.id, self.address, self.flags)?;
        match self.master {
            Some(master) => write!(f, "{master}")?,
            None => f.write_str("-")?,
        }
        write!(f, " {} {} {} ", self.ping_sent, self.pong_received, self.config_epoch)?;
        f.write_str(if self.connected { "connected" } else { "disconnected" })?;
        if !self.slots.is_empty() {
            write!(f, " {}", self.slots)?;
        }
        self.open_slots.iter().try_for_each(|open| write!(f, " {open}"))
    }
}

/// The whole reply: every line ends in a newline.
impl fmt::Display for Topology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.nodes.iter().try_for_each(|node| writeln!(f, "{node}"))
    }
}

/// The error from parsing invalid `CLUSTER NODES` output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InvalidTopology {
    /// The name of the invalid or missing field.
    pub field: &'static str,
    /// The invalid text, or the whole line if the field is missing.
    pub text: String,
}

impl fmt::Display for InvalidTopology {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a CLUSTER NODES line with a wrong {}: {:?}", self.field, self.text)
    }
}

impl std::error::Error for InvalidTopology {}

fn invalid_field(field: &'static str) -> impl Fn(&str) -> InvalidTopology {
    move |text| InvalidTopology { field, text: text.to_owned() }
}

fn field<T: FromStr>(name: &'static str, text: &str) -> Result<T, InvalidTopology> {
    text.parse().map_err(|_| invalid_field(name)(text))
}

impl FromStr for Topology {
    type Err = InvalidTopology;
    fn from_str(reply: &str) -> Result<Topology, InvalidTopology> {
        Ok(Topology { nodes: reply.lines().map(str::parse).collect::<Result<_, _>>()? })
    }
}

impl FromStr for NodeLine {
    type Err = InvalidTopology;
    fn from_str(line: &str) -> Result<NodeLine, InvalidTopology> {
        let mut words = line.split(' ').filter(|word| !word.is_empty());
        let mut next = |name| words.next().ok_or_else(|| invalid_field(name)(line));
        let mut node = NodeLine {
            id: field("id", next("id")?)?,
            address: next("address")?.parse()?,
            flags: parse_flags(next("flags")?)?,
            master: match next("master")? {
                "-" => None,
                id => Some(field("master", id)?),
            },
            ping_sent: field("ping time", next("ping time")?)?,
            pong_received: field("pong time", next("pong time")?)?,
            config_epoch: Epoch(field("config epoch", next("config epoch")?)?),
            connected: match next("link state")? {
                "connected" => true,
                "disconnected" => false,
                other => return Err(invalid_field("link state")(other)),
            },
            slots: SlotSet::EMPTY,
            open_slots: Vec::new(),
        };
        for word in words {
            node.take_slots(word)?;
        }
        Ok(node)
    }
}

impl NodeLine {
    fn take_slots(&mut self, word: &str) -> Result<(), InvalidTopology> {
        if word.starts_with('[') {
            self.open_slots.push(word.parse()?);
            return Ok(());
        }
        let (first, last) = word.split_once('-').unwrap_or((word, word));
        let (first, last): (u16, u16) = (field("slot", first)?, field("slot", last)?);
        let slot = |number| Slot::new(number).ok_or_else(|| invalid_field("slot")(word));
        if first <= last {
            self.slots.insert_range(slot(first)?, slot(last)?);
        }
        Ok(())
    }
}

impl FromStr for Address {
    type Err = InvalidTopology;
    fn from_str(text: &str) -> Result<Address, InvalidTopology> {
        let (endpoint, hostname) = match text.split_once(',') {
            Some((endpoint, name)) => {
                (endpoint, Some(name.to_owned()).filter(|name| !name.is_empty()))
            }
            None => (text, None),
        };
        // Redis versions before 4 print no bus port.
        let (client, bus_port) = match endpoint.rsplit_once('@') {
            Some((client, bus_port)) => (client, Some(field("bus port", bus_port)?)),
            None => (endpoint, None),
        };
        let (ip, port) = client.rsplit_once(':').ok_or_else(|| invalid_field("address")(text))?;
        let port: u16 = field("port", port)?;
        let default_bus_port = if port == 0 { 0 } else { port.saturating_add(10_000) };
        Ok(Address {
            ip: ip.to_owned(),
            port,
            bus_port: bus_port.unwrap_or(default_bus_port),
            hostname,
        })
    }
}

fn parse_flags(text: &str) -> Result<Flags, InvalidTopology> {
    if text == "noflags" {
        return Ok(Flags::default());
    }
    text.split(',').try_fold(Flags::default(), |flags, word| {
        let known = Flags::WORDS.iter().find(|(_, known)| *known == word);
        Ok(flags.with(known.ok_or_else(|| invalid_field("flag")(word))?.0))
    })
}

impl FromStr for OpenSlot {
    type Err = InvalidTopology;
    fn from_str(text: &str) -> Result<OpenSlot, InvalidTopology> {
        let error = || invalid_field("open slot")(text);
        let inner = text.strip_prefix('[').and_then(|t| t.strip_suffix(']')).ok_or_else(error)?;
        let (slot, direction, peer) = match (inner.split_once("->-"), inner.split_once("-<-")) {
            (Some((slot, peer)), _) => (slot, SlotDirection::Migrating, peer),
            (None, Some((slot, peer))) => (slot, SlotDirection::Importing, peer),
            (None, None) => return Err(error()),
        };
        let slot = Slot::new(field("open slot", slot)?).ok_or_else(error)?;
        Ok(OpenSlot { slot, direction, peer: field("open slot's node", peer)? })
    }
}
