//! Translates the node addresses in replies, so that a socket client stays in the simulation.
//!
//! A simulated node announces the address that it has in its lab or in a pasted cluster. On this machine that address
//! may belong to a real server. After translation, `MOVED`, `ASK` and `CLUSTER SLOTS`, `SHARDS` and `NODES` name only
//! ports of this process. Replies are recognised by RESP types that stored values never have, so values are not
//! changed.

use crate::publish::{loopback_ports, ports_to};
use bytes::Bytes;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::{Container, ContainerIx, Program};
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::{NodeId, Reply, Slot};
use slotlab_engine::sim::World;
use std::collections::BTreeMap;
use std::io::{self, Write};
use std::net::{IpAddr, SocketAddr, SocketAddrV4, TcpListener};
use std::thread;

const NO_PORT: &[u8] =
    b"-ERR this simulated node has no port on this machine; start slotlab serve with --publish\r\n";

/// Opens the port that stands for every node without one of its own. It answers each connection with an error.
pub(crate) fn open_fallback_port(bind: IpAddr) -> io::Result<u16> {
    let listener = TcpListener::bind((bind, 0))?;
    let port = listener.local_addr()?.port();
    thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            // The client may have left already.
            _ = stream.write_all(NO_PORT);
        }
    });
    Ok(port)
}

/// The ports of this process that lead to a container's server. `loopback` is what [`loopback_ports`] gives.
fn local_ports(
    spec: &Spec,
    loopback: &BTreeMap<ContainerIx, (u16, SocketAddrV4)>,
    ix: ContainerIx,
) -> Vec<u16> {
    if let Some((port, _)) = loopback.get(&ix) {
        return vec![*port];
    }
    let container = &spec.containers[usize::from(ix.0)];
    let Program::Server(server) = &container.program else { return Vec::new() };
    let namespace = &spec.namespaces[usize::from(container.namespace.0)];
    ports_to(namespace, server.config.port).into_iter().map(|(port, _)| port).collect()
}

/// The first port of this process that leads to each server.
pub(crate) fn server_ports(spec: &Spec) -> BTreeMap<ContainerIx, u16> {
    let loopback = loopback_ports(spec);
    spec.servers()
        .filter_map(|(ix, _)| Some((ix, *local_ports(spec, &loopback, ix).first()?)))
        .collect()
}

/// One line per server: its simulated address, and the one that clients are given.
pub(crate) fn describe(
    spec: &Spec,
    bind: IpAddr,
    kept_ports: &BTreeMap<ContainerIx, u16>,
) -> Vec<String> {
    let loopback = loopback_ports(spec);
    let line = |(ix, container): (u16, &Container)| {
        let Program::Server(server) = &container.program else { return None };
        let config = &server.config;
        let namespace = &spec.namespaces[usize::from(container.namespace.0)];
        let own_ip = namespace.addresses.first().map(|(_, ip)| ip.to_string());
        let own_ip = own_ip.or(loopback.get(&ContainerIx(ix)).map(|(_, it)| it.ip().to_string()));
        let host = config.announce_ip.clone().or(own_ip).unwrap_or_else(|| "127.0.0.1".into());
        let port = if config.announce_port == 0 { config.port } else { config.announce_port };
        let local = match local_ports(spec, &loopback, ContainerIx(ix))
            .first()
            .or(kept_ports.get(&ContainerIx(ix)))
        {
            Some(port) => SocketAddr::new(bind, *port).to_string(),
            None => "no port (--publish opens one)".into(),
        };
        Some(format!("{} ({host}:{port}) -> {local}", container.name))
    };
    (0..).zip(&spec.containers).filter_map(line).collect()
}

/// Whether [`AddressMap::translate`] may have something to change.
pub(crate) fn has_address(reply: &Reply) -> bool {
    match reply {
        Reply::Error(text) => text.starts_with(b"MOVED ") || text.starts_with(b"ASK "),
        Reply::Verbatim(text) => text.get(..40).and_then(parse::<NodeId>).is_some(),
        Reply::Array(items) => slots_node(items).is_some() || items.iter().any(has_address),
        Reply::Map(fields) => {
            shards_node(fields).is_some() || fields.iter().any(|(_, value)| has_address(value))
        }
        Reply::ByProtocol(both) => both.iter().any(has_address),
        Reply::WithProtocol(_, inner) => has_address(inner),
        _ => false,
    }
}

fn parse<T: std::str::FromStr>(bytes: &[u8]) -> Option<T> {
    std::str::from_utf8(bytes).ok()?.parse().ok()
}

/// The node that an entry of CLUSTER SLOTS describes.
fn slots_node(items: &[Reply]) -> Option<NodeId> {
    match items {
        [_, Reply::Int(_), Reply::Bulk(id), Reply::Map(_)] => parse(id),
        _ => None,
    }
}

/// The node that an entry of CLUSTER SHARDS describes. One without an address has no port field.
fn shards_node(fields: &[(Reply, Reply)]) -> Option<NodeId> {
    match fields {
        [(first, Reply::Bulk(id)), (second, Reply::Int(_)), ..]
            if is_field(first, "id") && is_field(second, "port") =>
        {
            parse(id)
        }
        _ => None,
    }
}

fn is_field(field: &Reply, name: &str) -> bool {
    matches!(field, Reply::Bulk(bytes) if bytes == name.as_bytes())
}

/// Maps the nodes of a world to the real ports at which one client reaches them.
pub(crate) struct AddressMap<'a> {
    world: &'a World,
    /// The address that the client connected to.
    local: SocketAddr,
    /// The server behind that address.
    server: Option<ContainerIx>,
    ports: BTreeMap<NodeId, u16>,
    fallback_port: u16,
}

impl AddressMap<'_> {
    /// `kept_ports` lead to their servers even if the world does not publish them.
    pub(crate) fn new<'a>(
        world: &'a World,
        local: SocketAddr,
        fallback_port: u16,
        kept_ports: &BTreeMap<ContainerIx, u16>,
    ) -> AddressMap<'a> {
        let mut map =
            AddressMap { world, local, server: None, ports: BTreeMap::new(), fallback_port };
        let loopback = loopback_ports(world.spec());
        for ix in world.container_ixs() {
            let mut ports = local_ports(world.spec(), &loopback, ix);
            ports.extend(kept_ports.get(&ix));
            if ports.contains(&local.port()) {
                map.server = Some(ix);
            }
            map.ports.extend(world.node_id(ix).zip(ports.first().copied()));
        }
        map
    }

    /// Replaces every node address in a reply.
    pub(crate) fn translate(&self, reply: &mut Reply) {
        match reply {
            Reply::Error(text) => *text = self.redirection(text).unwrap_or_else(|| text.clone()),
            Reply::Verbatim(text) => *text = self.node_lines(text),
            Reply::Array(items) => match slots_node(items) {
                Some(id) => {
                    (items[0], items[1]) = (Reply::bulk(self.host()), self.port_reply(id));
                    // The node's other endpoints: its IP address or its hostname.
                    items[3] = Reply::Map(Vec::new());
                }
                None => items.iter_mut().for_each(|item| self.translate(item)),
            },
            Reply::Map(fields) => match shards_node(fields) {
                Some(id) => self.shard_fields(id, fields),
                None => fields.iter_mut().for_each(|(_, value)| self.translate(value)),
            },
            Reply::ByProtocol(both) => both.iter_mut().for_each(|inner| self.translate(inner)),
            Reply::WithProtocol(_, inner) => self.translate(inner),
            _ => {}
        }
    }

    fn host(&self) -> String {
        self.local.ip().to_canonical().to_string()
    }

    fn port(&self, id: NodeId) -> u16 {
        self.ports.get(&id).copied().unwrap_or(self.fallback_port)
    }

    fn port_reply(&self, id: NodeId) -> Reply {
        Reply::Int(self.port(id).into())
    }

    /// Rewrites the address of a `MOVED` or `ASK` error. `None` for any other error.
    fn redirection(&self, text: &[u8]) -> Option<Bytes> {
        let text = String::from_utf8_lossy(text);
        let mut words = text.splitn(3, ' ');
        let kind = words.next().filter(|kind| ["MOVED", "ASK"].contains(kind))?;
        let (slot, address) = (words.next()?, words.next()?);
        let target = self.target(kind == "ASK", slot, address);
        let port = target.map_or(self.fallback_port, |id| self.port(id));
        Some(format!("{kind} {slot} {}:{port}", self.host()).into())
    }

    /// The node that a redirection means, in the view of the server that sent it. Nodes can announce the same address,
    /// or none, so the slot decides among those that match.
    fn target(&self, is_ask: bool, slot: &str, address: &str) -> Option<NodeId> {
        let (slot, (host, port)) = (Slot::new(slot.parse().ok()?)?, address.rsplit_once(':')?);
        let port: u16 = port.parse().ok()?;
        let topology = self.world.node(self.server?)?.cluster().topology();
        let importer = topology.myself()?.open_slots.iter().find(|open| open.slot == slot);
        let has_address = |node: &&NodeLine| {
            let hosts = [Some(node.address.ip.as_str()), node.address.hostname.as_deref()];
            node.address.port == port && (["", "?"].contains(&host) || hosts.contains(&Some(host)))
        };
        let has_slot = |node: &&NodeLine| {
            if is_ask {
                importer.is_some_and(|open| open.peer == node.id)
            } else {
                node.slots.contains(slot)
            }
        };
        topology.nodes.iter().filter(has_address).max_by_key(has_slot).map(|node| node.id)
    }

    fn node_lines(&self, text: &Bytes) -> Bytes {
        let Ok(lines) = std::str::from_utf8(text) else { return text.clone() };
        let line = |line: &str| self.node_line(line).unwrap_or_else(|| line.to_owned());
        lines.split_inclusive('\n').map(line).collect::<String>().into()
    }

    /// Translates a `CLUSTER NODES` line, `id ip:port@bus,hostname flags ...`. `None` for any other line, and for a
    /// node without an address.
    fn node_line(&self, line: &str) -> Option<String> {
        let mut words = line.splitn(3, ' ');
        let id: NodeId = words.next()?.parse().ok()?;
        let (address, bus) = words.next()?.split_once('@')?;
        let (bus, rest) = (bus.split(',').next()?, words.next()?);
        (address != ":0").then(|| format!("{id} {}:{}@{bus} {rest}", self.host(), self.port(id)))
    }

    fn shard_fields(&self, id: NodeId, fields: &mut Vec<(Reply, Reply)>) {
        fields.retain(|(name, _)| !is_field(name, "hostname"));
        for (name, value) in fields {
            if is_field(name, "port") {
                *value = self.port_reply(id);
            } else if is_field(name, "ip") || is_field(name, "endpoint") {
                *value = Reply::bulk(self.host());
            }
        }
    }
}
