//! Works out which cluster members a pasted `INFO` or `CONFIG GET` reply may have come from.

use super::address_map::{is_local, listed_host};
use super::listing::Listing;
use super::members::Member;
use super::origin::Origin;
use super::replies::Reply;
use slotlab_common::model::topology::NodeLine;

/// A reply, with the ascending indices of the members that may have given it.
pub(super) struct AttributedReply<'a> {
    pub(super) reply: &'a Reply,
    pub(super) members: Vec<usize>,
}

pub(super) fn attribute<'a>(
    listing: &'a Listing,
    members: &[Member<'_>],
) -> Vec<AttributedReply<'a>> {
    let pods: Vec<Option<&str>> =
        members.iter().map(|it| Some(listing.pod_of(it.line)?.name.as_str())).collect();
    let attribute_one =
        |reply| AttributedReply { reply, members: candidates(listing, members, &pods, reply) };
    listing.replies.iter().map(attribute_one).collect()
}

/// The members that may have given a reply. Each clue narrows the set unless no member fits it, as with a forwarded
/// port.
fn candidates(
    listing: &Listing,
    members: &[Member<'_>],
    pods: &[Option<&str>],
    reply: &Reply,
) -> Vec<usize> {
    let mut found: Vec<usize> = (0..members.len()).collect();
    let mut narrow = |fits: &dyn Fn(usize, &NodeLine) -> bool| {
        if found.iter().any(|at| fits(*at, members[*at].line)) {
            found.retain(|at| fits(*at, members[*at].line));
        }
    };
    let node_at = |host: Option<&str>, port: Option<&str>| {
        let (host, port): (&str, u16) = (host?, port?.parse().ok()?);
        members.iter().map(|it| it.line).find(|it| it.address.port == port && has_name(it, host))
    };
    let origin = &reply.origin;
    if let Some(role) = reply.field("role") {
        narrow(&|_, node| node.master.is_none() == (role == "master"));
    }
    narrow(&|_, node| reply.number("tcp_port") == Some(node.address.port.into()));
    narrow(&|at, node| origin.names().any(|name| has_name(node, name) || pods[at] == Some(name)));
    narrow(&|_, node| listing.view_origins.get(&node.id) == Some(origin) && is_unambiguous(origin));
    narrow(&|_, node| origin.port == Some(node.address.port));
    if let Some(master) = node_at(reply.field("master_host"), reply.field("master_port")) {
        narrow(&|_, node| node.master == Some(master.id));
    }
    if let Some(replica) = node_at(reply.part("slave0", "ip="), reply.part("slave0", "port=")) {
        narrow(&|_, node| replica.master == Some(node.id));
    }
    narrow(&|at, _| !members[at].is_down);
    found
}

/// Whether the origin identifies one server. `127.0.0.1:6379` does not, because it differs on each machine.
fn is_unambiguous(origin: &Origin) -> bool {
    origin.names().any(|name| !is_local(name))
}

/// Whether a request went to the address or the pod under which a node is listed.
pub(super) fn is_at(listing: &Listing, node: &NodeLine, origin: &Origin) -> bool {
    let is_pod = |name: &str| {
        listing.pod_of(node).is_some_and(|pod| pod.name == name && pod.ip == node.address.ip)
    };
    origin.port.is_none_or(|port| port == node.address.port)
        && (origin.names().any(|name| has_name(node, name) || is_pod(name))
            || !is_unambiguous(origin) && is_local(&node.address.ip))
}

fn has_name(node: &NodeLine, name: &str) -> bool {
    let is_short_for = |host: &str| {
        name.starts_with(char::is_alphabetic)
            && host.strip_prefix(name).is_some_and(|rest| rest.starts_with('.'))
    };
    let hosts = [Some(listed_host(&node.address.ip)), node.address.hostname.as_deref()];
    hosts.into_iter().flatten().any(|host| host == name || is_short_for(host))
}

/// The replies that may be from `member` and have the fewest candidates, in text order.
pub(super) fn closest<'a, 'b>(
    replies: &[&'a AttributedReply<'b>],
    member: usize,
) -> Vec<&'a AttributedReply<'b>> {
    let possible_replies =
        || replies.iter().copied().filter(|it| it.members.binary_search(&member).is_ok());
    let fewest = possible_replies().map(|it| it.members.len()).min();
    possible_replies().filter(|it| Some(it.members.len()) == fewest).collect()
}
