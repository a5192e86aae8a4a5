//! The keys of a cluster, as `DBSIZE`, `KEYS` and `GET` find them in a copy of its world.
//!
//! Only a node that cannot reply is read directly, and so are files. Nothing here may use the key census.

use super::probe::{Cluster, slot_of};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Reply};
use slotlab_engine::node::Node;
use slotlab_engine::sim::{Action, Place, World};
use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddrV4;

/// Enough for any stopped container to start.
const START_TIMEOUT: Millis = Millis(3000);

pub(super) struct FoundKeys {
    /// Of each server with a process.
    pub(super) dbsizes: BTreeMap<ContainerIx, u64>,
    /// The keys in any memory or file.
    pub(super) stored: BTreeSet<String>,
    /// Whether the files of every stopped server could be read.
    pub(super) has_all_files: bool,
    /// The keys that a client on the host can read.
    pub(super) readable: BTreeSet<String>,
}

impl FoundKeys {
    pub(super) fn observe(world: &World, servers: &[ContainerIx], cluster: &Cluster) -> FoundKeys {
        let (mut dbsizes, mut stored) = (BTreeMap::new(), BTreeSet::new());
        for (ix, node) in world.nodes() {
            match &cluster.ask_now(ix, &["DBSIZE".into(), "KEYS *".into()])[..] {
                [Reply::Int(size), Reply::Array(names)] => {
                    dbsizes.insert(ix, *size as u64);
                    stored.extend(names.iter().map(|name| match name {
                        Reply::Bulk(name) => text(name),
                        other => panic!("KEYS replies {other:?}"),
                    }));
                }
                _ => {
                    dbsizes.insert(ix, node.keyspace().len() as u64);
                    stored.extend(node.keyspace().entries().map(|(name, _)| text(name)));
                }
            }
            read_files(node, &mut stored);
        }
        let has_all_files = read_stopped(world, servers, &mut stored);
        FoundKeys { dbsizes, readable: readable(world, cluster, &stored), stored, has_all_files }
    }
}

pub(super) fn text(name: &[u8]) -> String {
    String::from_utf8_lossy(name).into_owned()
}

fn read_files(node: &Node, names: &mut BTreeSet<String>) {
    let disk = node.disk();
    for file in disk.aof.iter().chain(&disk.rdb) {
        names.extend(file.snapshot().keyspace.entries().map(|(name, _)| text(name)));
    }
}

/// Starts the stopped servers, and reads the files of each before it can synchronize. False if one does not start.
fn read_stopped(world: &World, servers: &[ContainerIx], names: &mut BTreeSet<String>) -> bool {
    let mut stopped: Vec<_> = servers.iter().filter(|ix| world.node(**ix).is_none()).collect();
    let mut copy = world.clone();
    // One that is already starting refuses.
    stopped.iter().for_each(|ix| _ = copy.apply(&Action::Start(**ix), &mut ()));
    while !stopped.is_empty() && copy.step_event(world.now() + START_TIMEOUT, &mut ()) {
        stopped.retain(|ix| copy.node(**ix).map(|node| read_files(node, names)).is_none());
    }
    stopped.is_empty()
}

fn readable(world: &World, cluster: &Cluster, names: &BTreeSet<String>) -> BTreeSet<String> {
    let mut by_owner: BTreeMap<ContainerIx, Vec<&String>> = BTreeMap::new();
    for name in names {
        if let Some(owner) = cluster.owners[slot_of(name)] {
            by_owner.entry(owner).or_default().push(name);
        }
    }
    let mut found = BTreeSet::new();
    for (owner, names) in by_owner {
        let gets: Vec<_> = names.iter().map(|name| format!("GET {name}")).collect();
        let replies = cluster.ask_from_host(world.entry_address(Place::Host, owner), &gets);
        let read = names.into_iter().zip(replies).filter(|(name, it)| is_found(cluster, name, it));
        found.extend(read.map(|(name, _)| name.clone()));
    }
    found
}

fn is_found(cluster: &Cluster, name: &str, reply: &Reply) -> bool {
    let Reply::Error(error) = reply else { return matches!(reply, Reply::Bulk(_)) };
    match text(error).split(' ').collect::<Vec<_>>()[..] {
        ["WRONGTYPE", ..] => true,
        ["ASK", _, target] => {
            let target: SocketAddrV4 = target.parse().expect("an address");
            let replies = cluster.ask_from_host(target, &["ASKING".into(), format!("GET {name}")]);
            replies.get(1).is_some_and(|reply| is_found(cluster, name, reply))
        }
        _ => false,
    }
}
