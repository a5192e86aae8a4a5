//! Finds nodes with their ids, addresses and roles in the output that an article shows. Any line may be missing or have
//! a prefix, so no listing is parsed as a whole.

use super::ids::KnownIds;
use super::step::{DEFAULT_PORT, Step, address, name};
use crate::article::compare::is_omission;
use slotlab_common::model::pins::server_name::ServerName;
use slotlab_common::primitives::NodeId;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Master,
    ReplicaOf(NodeId),
    Unknown,
}

pub(super) struct ListedNode {
    pub(super) id: NodeId,
    /// The address beside the id.
    pub(super) address: Option<ServerName>,
    /// The server that was asked, if this is its own id.
    pub(super) queried_server: Option<ServerName>,
    pub(super) role: Role,
}

pub(super) fn read(step: &Step, ids: &KnownIds) -> Vec<ListedNode> {
    let mut nodes = Vec::new();
    for lines in step.lines.split(|line| is_omission(&line.join(" "))) {
        let values: Vec<&str> = lines.iter().filter_map(|line| line.last().copied()).collect();
        if step.has("slots") {
            nodes.extend(slots(&values, ids));
        } else if step.has("shards") {
            nodes.extend(values.split(|it| *it == "slots").flat_map(|it| shard(it, ids)));
        } else {
            nodes.extend((0..lines.len()).filter_map(|at| line(step, &lines[at..], ids)));
        }
    }
    if step.has("myid") && step.has("for") {
        let mut ports: Vec<u16> = step.ports().collect();
        if let [first, last] = ports[..]
            && 2 < nodes.len()
        {
            ports = (first..=last).collect();
        }
        nodes
            .iter_mut()
            .zip(ports)
            .for_each(|(node, port)| node.queried_server = Some(name("", port)));
    }
    for node in &mut nodes {
        // A node that has met no other does not know its address, and many containers have the default port.
        node.address.take_if(|it| {
            it.port == Some(0) || it.host.is_empty() && node.queried_server.is_some()
        });
        if node.address == Some(name("", DEFAULT_PORT)) {
            node.address = Some(name(step.container, DEFAULT_PORT));
        }
    }
    nodes
}

/// The node in the first line: of `CLUSTER NODES`, `CLUSTER MYID`, `redis-cli --cluster` or a log.
fn line(step: &Step, lines: &[Vec<&str>], ids: &KnownIds) -> Option<ListedNode> {
    let words = lines.first()?;
    let (at, id) = words.iter().enumerate().find_map(|(at, it)| Some((at, ids.get(it)?)))?;
    let replica_of = |word: Option<&&str>| {
        word.and_then(|it| ids.get(it)).map_or(Role::Unknown, Role::ReplicaOf)
    };
    let mut node = ListedNode { id, address: None, queried_server: None, role: Role::Unknown };
    match (&words[..at], &words[at + 1..]) {
        ([.., "M:"], [address_word, ..]) | ([.., address_word], ["->", ..]) => {
            (node.address, node.role) = (address(address_word), Role::Master);
        }
        ([.., "S:" | "R:"], [address_word, ..]) => {
            let details = lines.iter().skip(1).take(2).flatten();
            let entry = details.take_while(|it| !matches!(**it, "S:" | "R:"));
            node.role = replica_of(entry.skip_while(|it| **it != "replicates").nth(1));
            node.address = address(address_word);
        }
        ([container, "|", .., "I'm"], _) => {
            node.queried_server = Some(ServerName { host: (*container).into(), port: None });
        }
        ([.., "I'm"], _) => node.queried_server.clone_from(&step.server),
        (before, _) if step.has("myid") && before.len() <= 1 => {
            node.address = before.first().and_then(|it| address(it));
            node.queried_server.clone_from(&step.server);
        }
        (_, [address_word, rest @ ..]) => {
            let has_flag =
                |flag: &str| rest.first().is_some_and(|it| it.split(',').any(|it| it == flag));
            node.address = Some(address(address_word).filter(|_| !has_flag("handshake"))?);
            node.queried_server = step.server.clone().filter(|_| has_flag("myself"));
            node.role = if has_flag("master") { Role::Master } else { replica_of(rest.get(1)) };
        }
        _ => return None,
    }
    Some(node)
}

/// `CLUSTER SLOTS`: a range, then the host, port and id of its master and of each replica.
fn slots(values: &[&str], ids: &KnownIds) -> Vec<ListedNode> {
    let (mut nodes, mut next_role) = (Vec::new(), Role::Unknown);
    for end in 0..values.len() {
        let [before @ .., host, port, id] = &values[..=end] else { continue };
        let (Some(id), Ok(port)) = (ids.get(id), port.parse()) else { continue };
        let mut role = next_role;
        if before.last().is_some_and(|slot| slot.parse::<u16>().is_ok()) {
            (role, next_role) = (Role::Master, Role::ReplicaOf(id));
        }
        nodes.push(ListedNode { id, address: Some(name(host, port)), queried_server: None, role });
    }
    nodes
}

/// One shard of `CLUSTER SHARDS`: names and values in turn.
fn shard(values: &[&str], ids: &KnownIds) -> Vec<ListedNode> {
    let node = |fields: &[&str]| {
        let field = |key: &str| fields.iter().copied().skip_while(|it| *it != key).nth(1);
        let address = Some(name(field("ip").unwrap_or(""), field("port")?.parse().ok()?));
        let role = if field("role") == Some("master") { Role::Master } else { Role::Unknown };
        Some(ListedNode { id: ids.get(fields.first()?)?, address, queried_server: None, role })
    };
    let mut nodes: Vec<_> = values.split(|it| *it == "id").filter_map(node).collect();
    if let Some(master) = nodes.iter().find(|it| it.role == Role::Master).map(|it| it.id) {
        let replicas = nodes.iter_mut().filter(|it| it.role == Role::Unknown);
        replicas.for_each(|it| it.role = Role::ReplicaOf(master));
    }
    nodes
}
