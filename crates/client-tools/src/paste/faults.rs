//! Detects faults of individual servers in pasted output, such as a failed save or a wrong announced address. They are
//! recorded because a freshly started simulated server would not have them.

use super::address_map::is_local;
use super::attribution::{AttributedReply, is_at};
use super::listing::Listing;
use super::members::{Member, own_views};
use super::note::shortened;
use super::outdated::is_failing;
use super::pods::Pod;
use super::replies::Reply;
use slotlab_common::model::message::Flags;
use slotlab_common::model::variables::listed::{ListedFault, ListedLink};
use slotlab_common::primitives::NodeId;
use std::collections::BTreeMap;

/// These evict only keys that have an expiry.
const VOLATILE_POLICIES: [&str; 4] =
    ["volatile-lru", "volatile-lfu", "volatile-random", "volatile-ttl"];
const BUS_PORT_OFFSET: u64 = 10_000;
const MAX_ADDRESS_BYTES: usize = 255;

/// Records each member's faults. Call it after `servers::record_reachability`.
pub(super) fn record(
    listing: &Listing,
    replies: &[AttributedReply<'_>],
    members: &mut [Member<'_>],
) {
    // For each node that a peer lists, whether any of those peers cannot reach it.
    let mut is_missed: BTreeMap<NodeId, bool> = BTreeMap::new();
    let lines = listing.pasted.views.iter().flat_map(|view| &view.topology.nodes);
    for node in lines.filter(|node| !node.flags.has(Flags::MYSELF)) {
        *is_missed.entry(node.id).or_default() |= is_failing(node) || !node.connected;
    }
    for AttributedReply { reply, members: possible } in replies {
        let [at] = possible[..] else { continue };
        let Member { line, listed, is_down: false, .. } = &mut members[at] else { continue };
        // Without a peer's view, it is enough that the listed addresses gave no answer.
        let is_missed = is_missed.get(&line.id).copied().unwrap_or(!listing.unanswered.is_empty());
        let address =
            wrong_address(reply).filter(|_| is_missed).or_else(|| wrong_port(listing, reply));
        let found = [address, failed_save(reply), full_memory(reply), pause(reply)];
        listed.faults.extend(found.into_iter().flatten());
    }
    let views = own_views(&listing.pasted);
    let has_joined_view = views.keys().any(|id| is_missed.contains_key(id));
    let answers_as_listed = |member: &Member<'_>| {
        listing.view_origins.get(&member.line.id).is_some_and(|it| is_at(listing, member.line, it))
    };
    let is_partition = members.iter().filter(|it| it.listed.is_cut_off).all(answers_as_listed);
    let masters = || {
        views.values().filter(|view| view.reporting_node().is_some_and(|it| !it.slots.is_empty()))
    };
    for Member { line, listed, is_down, .. } in members.iter_mut() {
        let is_forgotten = |slot| {
            let mut lines = masters().flat_map(|view| &view.topology.nodes).peekable();
            lines.peek().is_some() && lines.all(|it| it.id != line.id && !it.slots.contains(slot))
        };
        if *is_down && line.slots.iter().next().is_some_and(is_forgotten) {
            listed.faults.push(ListedFault::Forgotten);
        }
        let request = listing.unanswered.iter().rfind(|it| is_at(listing, line, &it.0));
        (listed.is_silent, listed.is_refused) = (request.is_some(), request.is_some_and(|it| it.1));
        if listed.is_cut_off && is_partition {
            listed.faults.push(ListedFault::Partitioned);
        }
        if has_joined_view && !is_missed.contains_key(&line.id) {
            listed.faults.push(ListedFault::NotMember);
        }
    }
    prevent_elections(members);
    record_pods(listing, members);
}

/// Real masters refuse a forgotten node for 60 s. Their copies would learn it again at once, and elect its replica.
fn prevent_elections(members: &mut [Member<'_>]) {
    let forgotten = members.iter().filter(|it| it.listed.faults.contains(&ListedFault::Forgotten));
    let masters: Vec<_> = forgotten.map(|it| Some(it.line.id)).collect();
    for replica in members.iter_mut().filter(|it| masters.contains(&it.line.master)) {
        replica.listed.link = Some(ListedLink::Unexplained);
    }
}

fn failed_save(reply: &Reply) -> Option<ListedFault> {
    let mut names = ["rdb_last_bgsave_status", "aof_last_write_status"].into_iter();
    let name = names.find(|name| reply.field(name) == Some("err"))?;
    Some(ListedFault::FailedSave(format!("{name}:err")))
}

pub(super) fn full_memory(reply: &Reply) -> Option<ListedFault> {
    let limit: u64 = reply.setting("maxmemory")?.parse().ok()?;
    let used = reply.number("used_memory")?;
    let policy = reply.setting("maxmemory-policy")?;
    let evicts_nothing = policy == "noeviction"
        || VOLATILE_POLICIES.contains(&policy) && reply.part("db0", "expires=") == Some("0");
    (0 < limit && limit < used && evicts_nothing)
        .then(|| ListedFault::MemoryFull(format!("used_memory:{used}")))
}

fn pause(reply: &Reply) -> Option<ListedFault> {
    let actions = reply.field("paused_actions").filter(|it| ["write", "all"].contains(it))?;
    Some(ListedFault::WritesPaused(format!("paused_actions:{actions}")))
}

/// The address that a server announces, if it differs from the one at which it answered.
fn wrong_address(reply: &Reply) -> Option<ListedFault> {
    let (host, port) = (reply.origin.host.as_deref()?, u64::from(reply.origin.port?));
    let ip = reply.field("cluster-announce-ip").filter(|ip| !ip.is_empty()).unwrap_or(host);
    let number = |name| reply.number(name).filter(|number| *number != 0);
    let bus = number("cluster-announce-bus-port");
    let is_ip = |text: &str| text.parse::<std::net::IpAddr>().is_ok();
    // A name and an IP address may stand for the same machine.
    let announced = if ip != host && !is_local(host) && is_ip(ip) == is_ip(host) {
        ip.to_owned()
    } else {
        let listening = number("cluster-port").unwrap_or(port + BUS_PORT_OFFSET);
        format!("{ip}:{port}@{}", bus.filter(|bus| *bus != listening)?)
    };
    Some(ListedFault::WrongAddress(shortened(&announced, MAX_ADDRESS_BYTES)))
}

/// The client port that a master announces, if it has answered at another and a replica cannot connect to that one.
fn wrong_port(listing: &Listing, reply: &Reply) -> Option<ListedFault> {
    let (host, answered_port) = (reply.origin.host.as_deref()?, u64::from(reply.origin.port?));
    let port = reply.number("cluster-announce-port").filter(|port| *port != answered_port)?;
    let cannot_connect = |replica: &Reply| {
        (replica.field("master_host"), replica.number("master_port")) == (Some(host), Some(port))
            && replica.field("master_link_status") == Some("down")
    };
    let announced = shortened(&format!("{host}:{port}"), MAX_ADDRESS_BYTES);
    listing.replies.iter().any(cannot_connect).then_some(ListedFault::WrongAddress(announced))
}

/// Notes the unreachable nodes whose address no pod has, while pods run at addresses that no node has.
fn record_pods(listing: &Listing, members: &mut [Member<'_>]) {
    // Kubernetes names the pods of a StatefulSet `NAME-ORDINAL`.
    let stateful_set = |pod: &Pod| pod.name.rsplit_once('-').map(|(name, _)| name.to_owned());
    let matched: Vec<&Pod> = members.iter().filter_map(|it| listing.pod_of(it.line)).collect();
    let sets: Vec<_> = matched.iter().map(|pod| stateful_set(pod)).collect();
    let others = listing.pods.iter().filter(|pod| {
        pod.is_running
            && !matched.contains(pod)
            && (sets.is_empty() || sets.contains(&stateful_set(pod)))
    });
    let missing = members.iter_mut().filter(|it| it.is_down && listing.pod_of(it.line).is_none());
    for (member, pod) in missing.zip(others) {
        member.listed.faults.push(ListedFault::NoPod(pod.ip.clone()));
    }
}
