//! Computes the slot allocation and replica assignment of `--cluster create` without running a cluster, using the
//! simulated redis-cli's own functions.

use super::error::Error;
use slotlab_client_tools::manager::affinity::{Placement, optimise};
use slotlab_client_tools::manager::draft::Draft;
use slotlab_common::primitives::{NodeId, Rng, Seed, Slot};
use std::num::NonZeroU16;
use std::ops::RangeInclusive;

const MIN_MASTERS: usize = 3;
/// The largest cluster that Redis recommends.
const MAX_NODES: usize = 1000;

/// What `redis-cli --cluster create` decides: the masters, their slots and their replicas.
///
/// ```
/// use slotlab::{Plan, Slot};
///
/// let plan = Plan::new(&["a:7001", "a:7002", "b:7001", "b:7002", "c:7001", "c:7002"], 1)?;
/// let shard = plan.shard_of(Slot::of(b"user:1"));
/// assert_eq!(shard.master(), "b:7001");
/// assert_eq!(shard.slots(), 5461..=10922);
/// assert_eq!(shard.replicas(), ["c:7002"]);
/// # Ok::<(), slotlab::Error>(())
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Plan {
    shards: Vec<Shard>,
    empty_masters: Vec<String>,
}

/// A master of a [`Plan`], with its slots and replicas.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Shard {
    master: String,
    slots: RangeInclusive<u16>,
    replicas: Vec<String>,
}

impl Plan {
    /// The plan for these `host:port` addresses and `--cluster-replicas replicas_per_master`.
    ///
    /// If its first draft puts two nodes of a shard on one host, redis-cli swaps replicas at random.
    /// This function then returns one possible result, always the same. Use [`Plan::with_ids`] for
    /// that of a particular run.
    ///
    /// # Errors
    /// If an address is malformed or repeated, or with fewer than 3 masters or more than 1000 nodes.
    pub fn new(addresses: &[impl AsRef<str>], replicas_per_master: usize) -> Result<Plan, Error> {
        let mut rng = Rng::new(Seed(1), 0);
        let with_id = |address| (address, NodeId::random(&mut rng).to_string());
        Plan::with_ids(&Vec::from_iter(addresses.iter().map(with_id)), replicas_per_master, 1)
    }

    /// The plan of one run of redis-cli (built with glibc), including its random swaps.
    ///
    /// Each node is an address and its `CLUSTER MYID`. `unix_time` is the second in which redis-cli
    /// made the plan, with which it seeds its random numbers.
    ///
    /// # Errors
    /// As [`Plan::new`], and if a node ID is malformed or repeated.
    pub fn with_ids(
        nodes: &[(impl AsRef<str>, impl AsRef<str>)],
        replicas_per_master: usize,
        unix_time: u64,
    ) -> Result<Plan, Error> {
        check_size(nodes.len(), replicas_per_master)?;
        let addresses = parse_distinct(nodes.iter().map(|it| it.0.as_ref()), parse_address)?;
        let ids = parse_distinct(nodes.iter().map(|it| it.1.as_ref()), parse_id)?;
        let hosts: Vec<&str> = addresses.iter().map(|(host, _)| *host).collect();

        let draft = Draft::new(&hosts, replicas_per_master);
        let drafted: Vec<_> = draft.master_of.iter().map(|it| it.map(|node| ids[node])).collect();
        let mut placement = Placement::new(&hosts, &ids, &drafted);
        optimise(&mut placement, unix_time);

        let address = |node: usize| nodes[node].0.as_ref().to_owned();
        let with_master = |id| {
            placement.masters().enumerate().filter(move |(_, it)| *it == id).map(|(node, _)| node)
        };
        let shards = draft.masters.iter().map(|&(master, (first, last))| Shard {
            master: address(master),
            slots: first as u16..=last as u16,
            replicas: with_master(Some(ids[master])).map(address).collect(),
        });
        let empty =
            with_master(None).filter(|node| draft.masters.iter().all(|(master, _)| master != node));
        Ok(Plan { shards: shards.collect(), empty_masters: empty.map(address).collect() })
    }

    /// The shards, in the order of their slots.
    pub fn shards(&self) -> &[Shard] {
        &self.shards
    }

    /// The shard that gets this slot.
    pub fn shard_of(&self, slot: Slot) -> &Shard {
        &self.shards[self.shards.partition_point(|shard| *shard.slots.end() < slot.number())]
    }

    /// The nodes that join without slots or a master. Each master takes only one surplus node as
    /// an extra replica, and these are the rest.
    pub fn empty_masters(&self) -> &[String] {
        &self.empty_masters
    }
}

impl Shard {
    /// The master's address.
    pub fn master(&self) -> &str {
        &self.master
    }

    /// The numbers of its slots.
    pub fn slots(&self) -> RangeInclusive<u16> {
        self.slots.clone()
    }

    /// The replicas' addresses, in the order in which they were given.
    pub fn replicas(&self) -> &[String] {
        &self.replicas
    }
}

pub(super) fn check_size(nodes: usize, replicas_per_master: usize) -> Result<(), Error> {
    if MAX_NODES < nodes {
        return Err(Error::invalid(format!(
            "at most {MAX_NODES} nodes are supported, not {nodes}"
        )));
    }
    let masters = nodes / replicas_per_master.saturating_add(1);
    if masters < MIN_MASTERS {
        return Err(Error::invalid(format!(
            "a cluster needs at least {MIN_MASTERS} masters, not {masters} \
             (nodes: {nodes}, replicas per master: {replicas_per_master})"
        )));
    }
    Ok(())
}

fn parse_distinct<'a, T: PartialEq>(
    texts: impl Iterator<Item = &'a str>,
    parse: impl Fn(&'a str) -> Result<T, Error>,
) -> Result<Vec<T>, Error> {
    let mut values = Vec::new();
    for text in texts {
        let value = parse(text)?;
        if values.contains(&value) {
            return Err(Error::invalid(format!("{text:?} is given twice")));
        }
        values.push(value);
    }
    Ok(values)
}

/// Stricter than redis-cli, which notices a bad host or port only when it connects.
fn parse_address(text: &str) -> Result<(&str, NonZeroU16), Error> {
    let without_bus_port = text.rsplit_once('@').map_or(text, |(address, _)| address);
    (without_bus_port.rsplit_once(':'))
        .filter(|(host, _)| !host.is_empty() && !host.contains(char::is_whitespace))
        .and_then(|(host, port)| Some((host, port.parse().ok()?)))
        .ok_or_else(|| Error::invalid(format!("{text:?} is not an address of the form host:port")))
}

fn parse_id(text: &str) -> Result<NodeId, Error> {
    text.parse().map_err(|_| Error::invalid(format!("{text:?} is not a node ID of 40 hex digits")))
}
