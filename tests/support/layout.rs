//! Clusters written as `m0 r1 | m1 r0`: hosts between bars, `m0` the master of shard 0, and `r0` a replica of it.

use slotlab_client_tools::compose;
use slotlab_client_tools::paste::{self, lab};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::{Cluster, Host, start_cluster};

pub(crate) const FIRST_PORT: usize = 7000;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Node {
    pub(crate) host: usize,
    pub(crate) shard: usize,
    pub(crate) is_master: bool,
}

/// Node `n` has the port 7000 + `n`, which is also its name. Host `h` is called `h1`, `h2`, ...
#[derive(Clone, Debug)]
pub(crate) struct Layout(pub(crate) Vec<Node>);

impl Layout {
    pub(crate) fn parse(text: &str) -> Layout {
        let node = |host, word: &str| Node {
            host,
            shard: word[1..].parse().expect("a shard"),
            is_master: word.starts_with('m'),
        };
        let hosts = text.split('|').enumerate();
        Layout(
            hosts
                .flat_map(|(host, words)| {
                    words.split_whitespace().map(move |word| node(host, word))
                })
                .collect(),
        )
    }

    pub(crate) fn shards(&self) -> usize {
        self.0.iter().filter(|node| node.is_master).count()
    }

    pub(crate) fn master(&self, shard: usize) -> usize {
        self.0.iter().position(|node| node.is_master && node.shard == shard).expect("a master")
    }

    /// The first and the last slot of a shard.
    pub(crate) fn slots(&self, shard: usize) -> [usize; 2] {
        [16384 * shard / self.shards(), 16384 * (shard + 1) / self.shards() - 1]
    }

    /// As `CLUSTER NODES` prints it.
    pub(crate) fn listing(&self) -> String {
        let line = |(index, node): (usize, &Node)| {
            let (port, [first, last]) = (FIRST_PORT + index, self.slots(node.shard));
            let address = format!("10.0.0.{}:{port}@{}", node.host + 1, port + 10000);
            let (myself, epoch) = (if index == 0 { "myself," } else { "" }, node.shard + 1);
            let (role, slots) = if node.is_master {
                ("master -".into(), format!(" {first}-{last}"))
            } else {
                (format!("slave {}", id(self.master(node.shard))), String::new())
            };
            format!("{} {address} {myself}{role} 0 0 {epoch} connected{slots}\n", id(index))
        };
        self.0.iter().enumerate().map(line).collect()
    }

    pub(crate) fn start(&self) -> World {
        let files = lab::project(&paste::read(&self.listing()), Lang::En).files.expect("a project");
        start_cluster(&compose::read(&files).spec.expect("a spec"), None)
    }

    /// The cluster in a world that `start` gave. `zones` has the zone of each host, or is empty.
    pub(crate) fn capture(&self, world: &World, zones: &[usize]) -> Cluster {
        let host = |host: usize| {
            let nodes = (0..self.0.len()).filter(|index| self.0[*index].host == host);
            let mut it = Host::new(
                format!("h{}", host + 1),
                nodes.map(|index| container(world, index)).collect(),
            );
            it.zone = zones.get(host).map(|zone| format!("z{}", zone + 1)).unwrap_or_default();
            it
        };
        let hosts: Vec<Host> =
            (0..=self.0.iter().map(|node| node.host).max().unwrap_or(0)).map(host).collect();
        let mut cluster = Cluster::capture(world, &hosts).expect("it is up");
        cluster.rename(|known| {
            (0..self.0.len())
                .find(|index| id(*index) == known)
                .map(|index| (FIRST_PORT + index).to_string())
        });
        cluster
    }

    /// The cluster with a node timeout of 2 s and these further settings.
    pub(crate) fn cluster(&self, zones: &[usize], settings: &[(&str, &str)]) -> Cluster {
        let mut cluster = self.capture(&self.start(), zones);
        for (name, value) in [("cluster-node-timeout", "2000")].iter().chain(settings) {
            cluster.assume(name, value).expect("a valid setting");
        }
        cluster
    }
}

fn id(index: usize) -> NodeId {
    NodeId::from_hex(format!("{:04x}", 0x1000 + index * 37).repeat(10).as_bytes())
        .expect("40 digits")
}

/// The container of a node.
pub(crate) fn container(world: &World, index: usize) -> ContainerIx {
    world.container_ixs().find(|ix| world.node_id(*ix) == Some(id(index))).expect("it runs")
}
