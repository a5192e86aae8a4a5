//! A cluster that a learner designs: nodes on hosts, the master of each replica, and a few settings.
//!
//! `project` turns a design into a Compose project, `build` starts that in an empty world, and [`Design::of`] reads it
//! back. Invariant: anything that grades a design reads it from the world.

mod build;
mod error;
mod line;
pub mod project;
mod spec;

pub use build::BuildTarget;
pub use error::DesignError;
pub use spec::DesignSpec;

use serde::{Deserialize, Serialize};
use slotlab_client_tools::manager::allocate::slot_ranges;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::diagnosis::master_of;
use slotlab_engine::sim::World;
use std::ops::RangeInclusive;

/// The most hosts that a design may have.
pub const MAX_HOSTS: usize = 6;
/// The most nodes that a design may have, masters and replicas together.
pub const MAX_NODES: usize = 18;
const PORTS: RangeInclusive<u16> = 7001..=7999;

/// A cluster design, which may be incomplete. It is displayed and stored in the format of a lesson's `design` line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub struct Design {
    /// The number of hosts, including empty ones.
    pub hosts: usize,
    /// The nodes, sorted by port.
    pub nodes: Vec<DesignNode>,
    settings: [u32; Setting::ALL.len()],
}

/// One server of a design.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DesignNode {
    /// The node's port, which is also its name.
    pub port: u16,
    /// The index of its host, from 0.
    pub host: usize,
    /// Its role when the cluster is created.
    pub role: Role,
}

/// A node's role in a design.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// A master, which gets an equal share of the slots.
    Master,
    /// A replica of the master with this port. Without one, the node joins the cluster and stays empty.
    Replica(Option<u16>),
}

/// A numeric setting that applies to the whole design.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setting {
    /// `cluster-node-timeout`, in milliseconds.
    NodeTimeout,
    /// How many replicas the application waits for after each write.
    Wait,
    /// `min-replicas-to-write`
    MinReplicas,
}

impl Setting {
    /// All settings.
    pub const ALL: [Setting; 3] = [Setting::NodeTimeout, Setting::Wait, Setting::MinReplicas];

    /// Its name in a lesson, and in `redis.conf` if it is a directive.
    pub const fn name(self) -> &'static str {
        match self {
            Setting::NodeTimeout => "cluster-node-timeout",
            Setting::Wait => "wait",
            Setting::MinReplicas => "min-replicas-to-write",
        }
    }

    /// The setting with exactly this name; `None` if there is none.
    pub fn named(name: &str) -> Option<Setting> {
        Setting::ALL.into_iter().find(|it| it.name() == name)
    }

    /// Parses a value of this setting. Anything but a whole number within its range is `OutOfRange`.
    pub fn parse(self, text: &str) -> Result<u32, DesignError> {
        let value = text.parse().ok().filter(|it| self.range().contains(it));
        value.ok_or(DesignError::OutOfRange(self))
    }

    fn initial(self) -> u32 {
        if self == Setting::NodeTimeout { 5000 } else { 0 }
    }

    fn range(self) -> RangeInclusive<u32> {
        if self == Setting::NodeTimeout { 500..=60_000 } else { 0..=5 }
    }
}

impl Design {
    /// A design with empty hosts and a node timeout of 5 s.
    pub fn new(hosts: usize) -> Design {
        Design { hosts, nodes: Vec::new(), settings: Setting::ALL.map(Setting::initial) }
    }

    /// Reads a world's current design. `None` if it has no servers, or if one is down or is not on a design's host.
    pub fn of(world: &World) -> Option<Design> {
        let read = |ix: ContainerIx| {
            let (node, address) = (world.node(ix)?, world.spec().address_of(ix)?.to_string());
            let host = (0..MAX_HOSTS).find(|host| project::host_address(*host) == address)?;
            let master = master_of(world, node).and_then(|ix| Some(world.server(ix)?.config.port));
            let has_slots = !node.cluster().me().slots().is_empty();
            let role = if has_slots { Role::Master } else { Role::Replica(master) };
            Some(DesignNode { port: node.config().port, host, role })
        };
        let mut nodes = world.spec().servers().map(|it| read(it.0)).collect::<Option<Vec<_>>>()?;
        nodes.arrange_by(|node| node.port);
        let config = world.nodes().next()?.1.config();
        let settings = Setting::ALL.map(|setting| match setting {
            Setting::NodeTimeout => config.cluster_node_timeout.0.try_into().unwrap_or(u32::MAX),
            Setting::Wait => application_wait(world),
            Setting::MinReplicas => config.min_replicas_to_write,
        });
        Some(Design { hosts: nodes.iter().map(|node| node.host + 1).max()?, nodes, settings })
    }

    /// The node with this port.
    pub fn node(&self, port: u16) -> Option<&DesignNode> {
        self.nodes.iter().find(|node| node.port == port)
    }

    /// The masters, in the order of their slots.
    pub fn masters(&self) -> impl Iterator<Item = &DesignNode> {
        self.nodes.iter().filter(|node| node.role == Role::Master)
    }

    /// The first and last slot of a master.
    pub fn slots(&self, port: u16) -> Option<(u32, u32)> {
        let index = self.masters().position(|node| node.port == port)?;
        slot_ranges(self.masters().count()).get(index).copied()
    }

    /// Adds a node with the lowest free port, and returns that port.
    pub fn add(&mut self, host: usize, role: Role) -> u16 {
        let index = self.nodes.iter().zip(PORTS).take_while(|(it, port)| it.port == *port).count();
        let port = PORTS.start() + index as u16;
        self.nodes.insert(index, DesignNode { port, host, role });
        port
    }

    /// Removes a node. Its replicas stay, without a master.
    pub fn remove(&mut self, port: u16) {
        self.nodes.retain(|node| node.port != port);
        for node in self.nodes.iter_mut().filter(|node| node.role == Role::Replica(Some(port))) {
            node.role = Role::Replica(None);
        }
    }

    /// The value of a setting.
    pub fn get(&self, setting: Setting) -> u32 {
        self.settings[setting as usize]
    }

    /// Changes a setting.
    pub fn set(&mut self, setting: Setting, value: u32) {
        self.settings[setting as usize] = value;
    }

    /// Whether the two differ at most in their settings and in the masters of their replicas.
    fn has_nodes_of(&self, other: &Design) -> bool {
        let fixed = |node: &DesignNode| (node.port, node.host, node.role == Role::Master);
        self.nodes.iter().map(fixed).eq(other.nodes.iter().map(fixed))
    }

    /// Checks that the design can be built.
    pub fn validate(&self) -> Result<(), DesignError> {
        self.masters().next().ok_or(DesignError::NoMaster)?;
        self.check_pairs()
    }

    fn check_pairs(&self) -> Result<(), DesignError> {
        self.nodes.iter().try_for_each(|node| match node.role {
            Role::Replica(Some(port)) if self.masters().all(|it| it.port != port) => {
                Err(DesignError::NotAMaster(port))
            }
            _ => Ok(()),
        })
    }
}

/// The container of a design's node.
pub fn container(world: &World, port: u16) -> Option<ContainerIx> {
    world.spec().servers().find(|(_, server)| server.config.port == port).map(|(ix, _)| ix)
}

/// The number of replicas that the newest application waits for after each write.
pub(crate) fn application_wait(world: &World) -> u32 {
    world.applications().next_back().map_or(0, |it| it.spec.wait)
}
