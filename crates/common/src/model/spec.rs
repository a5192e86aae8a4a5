//! The specification of a simulation: networks, containers and the programs that they run.
//!
//! Get a [`Spec`] from [`Spec::loopback`], or from Compose files with `compose::read`, and pass it
//! to `World::new`.

use crate::model::Config;
use crate::model::start::StartCommand;
use crate::primitives::{Millis, NodeId, Rng, Time};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;

/// An index into [`Spec::containers`]. Actions and log entries identify a container by it.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct ContainerIx(pub u16);

/// An index into [`Spec::namespaces`].
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct NamespaceIx(pub u16);

/// An index into [`Spec::networks`].
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct NetworkIx(pub u16);

/// The networks, containers and timing that a simulation starts with.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Spec {
    /// The compose project's name.
    pub project: String,
    /// When the simulation starts. The time in seconds also seeds `redis-cli`'s replica placement.
    pub start: Time,
    /// Bridge networks.
    pub networks: Vec<Network>,
    /// Network namespaces. Two containers in one namespace share addresses and ports.
    pub namespaces: Vec<Namespace>,
    /// Containers, in the order of the file.
    pub containers: Vec<Container>,
    /// Additional IP addresses of the host, at which published ports are also reachable.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "host")]
    pub host_addresses: Vec<Ipv4Addr>,
    /// An initial `nodes.conf` without a `myself` flag, shared to save memory in large clusters.
    ///
    /// A server uses it if its [`Server::node_id`] is listed and it has no [`Server::nodes_conf`].
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "known")]
    pub shared_nodes_conf: Option<Arc<str>>,
    /// The one-way network latency.
    pub latency: Latency,
    /// How long an `fsync` of `nodes.conf` takes; zero by default. A node waits for it before
    /// announcing a vote, an election, an epoch or a slot claim.
    #[serde(default = "RandomDelay::none")]
    pub disk_sync: RandomDelay,
    /// The scheduling delay before a process reads incoming data; zero by default.
    #[serde(default = "RandomDelay::none")]
    #[serde(rename = "wake_up")]
    pub wake_up_delay: RandomDelay,
}

/// A random delay: a fixed minimum plus an approximately exponentially distributed part.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct RandomDelay {
    /// The minimum, in microseconds.
    #[serde(default)]
    pub base_us: u64,
    /// The median of the random part, in microseconds.
    #[serde(default)]
    #[serde(rename = "half_us")]
    pub median_us: u64,
}

impl RandomDelay {
    /// No delay.
    pub const fn none() -> RandomDelay {
        RandomDelay { base_us: 0, median_us: 0 }
    }
    /// Samples a delay in microseconds; `None` for [`RandomDelay::none`].
    pub fn draw(self, rng: &mut Rng) -> Option<u64> {
        if self == RandomDelay::none() {
            return None;
        }
        let random = rng.next_u64() | 1;
        let halvings = u64::from(random.leading_zeros());
        // The bits below the leading one interpolate between two halvings.
        let fraction = random.wrapping_shl(halvings as u32).wrapping_shl(1) >> 44;
        let steps = ((halvings + 1) << 20) - fraction;
        Some(self.base_us + ((self.median_us * steps) >> 20))
    }
}

/// A bridge network.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Network {
    /// The full name, such as `project_default`.
    pub name: String,
    /// The subnet's network address.
    pub subnet: Ipv4Addr,
    /// The subnet's prefix length in bits.
    pub prefix: u8,
    /// The host's address on this network.
    pub gateway: Ipv4Addr,
}

/// A network namespace: the addresses and ports that one or more containers share.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Namespace {
    /// The container whose exit destroys the namespace; `None` for the host's namespace.
    pub owner: Option<ContainerIx>,
    /// One address for each attached network. Loopback (127.0.0.0/8) always exists too.
    pub addresses: Vec<(NetworkIx, Ipv4Addr)>,
    /// The networks on which the address is dynamic: Docker assigns one at each start.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[serde(rename = "drawn")]
    pub dynamic_networks: Vec<NetworkIx>,
    /// Ports that the host forwards to it.
    pub published: Vec<Publish>,
    /// Names that resolve to it on its networks: service, container name, aliases.
    pub names: Vec<String>,
}

impl Namespace {
    /// The host's namespace.
    pub const fn host() -> Namespace {
        Namespace {
            owner: None,
            addresses: Vec::new(),
            dynamic_networks: Vec::new(),
            published: Vec::new(),
            names: Vec::new(),
        }
    }
}

/// A published port: one `host:container` mapping of `ports:`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Publish {
    /// Address on the host; 0.0.0.0 by default.
    pub host_ip: Ipv4Addr,
    /// Port on the host.
    pub host_port: u16,
    /// Port in the namespace.
    pub container_port: u16,
}

/// A container, or a process on the host in a specification from [`Spec::loopback`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Container {
    /// The name of its Compose service.
    pub service: String,
    /// `container_name`, or the name that Compose generates.
    pub name: String,
    /// Its network namespace.
    pub namespace: NamespaceIx,
    /// The containers that it waits for before starting.
    pub depends_on: Vec<Dependency>,
    /// Its restart policy.
    pub restart: Restart,
    /// The program that it runs.
    pub program: Program,
    /// If set, this entry is an additional process in that container. Docker does not list it, and
    /// it exits with the container.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "inside")]
    pub parent: Option<ContainerIx>,
    /// Whether it is created but stays stopped until an action starts it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[serde(rename = "down")]
    pub starts_stopped: bool,
    /// The environment variables for commands run with `docker exec`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub variables: BTreeMap<String, String>,
}

/// One entry of `depends_on:`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Dependency {
    /// The container to wait for.
    #[serde(rename = "on")]
    pub container: ContainerIx,
    /// The condition that it must meet.
    #[serde(rename = "until")]
    pub condition: DependencyCondition,
}

/// The `condition:` of a `depends_on:` entry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum DependencyCondition {
    /// `service_started`: the container has started, but may not be ready.
    #[default]
    Started,
    /// `service_healthy`: its health check has passed. The first check runs after one `interval`.
    Healthy {
        /// `interval:` of its `healthcheck:`.
        interval: Millis,
    },
    /// `service_completed_successfully`: it has exited with code 0.
    Completed,
}

/// A container's restart policy (`restart:`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub enum Restart {
    /// Never restart.
    #[default]
    No,
    /// Restart whatever the exit code.
    Always,
    /// Restart unless the container was stopped explicitly.
    UnlessStopped,
    /// Restart after a failure, at most this many times; 0 means no limit.
    OnFailure(u32),
}

impl Container {
    /// The named volume that holds the server's files, if there is one.
    pub fn volume(&self) -> Option<&str> {
        let Program::Server(server) = &self.program else { return None };
        let (name, _) = server.disk.strip_prefix("volume ")?.split_once(':')?;
        Some(name)
    }
    /// Whether its files are stored in the container itself, and so are lost when it is removed.
    pub fn has_own_disk(&self) -> bool {
        let Program::Server(server) = &self.program else { return true };
        if self.parent.is_some() {
            return !server.disk.starts_with("volume ") && !server.disk.starts_with("./");
        }
        server.disk.strip_prefix(self.name.as_str()).is_some_and(|path| path.starts_with(':'))
    }
}

/// What a container runs.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Program {
    /// `redis-server` with a configuration.
    Server(Box<Server>),
    /// One invocation of `redis-cli`.
    Cli {
        /// Arguments, without `redis-cli` itself.
        argv: Vec<String>,
        /// Its standard input, as from `echo yes |`.
        stdin: Option<String>,
        /// The delay before it runs, as from `sleep 5 &&`.
        sleep: Millis,
    },
    /// A shell script, which can call `redis-cli`.
    Shell(Box<StartCommand>),
    /// A program that is not simulated. The container is listed but does nothing.
    Other {
        /// The image.
        image: String,
    },
}

/// The configuration and initial state of one `redis-server`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Server {
    /// The configuration, including command-line options.
    pub config: Config,
    /// Identifies its storage. Servers with the same value share `nodes.conf` and data files.
    pub disk: String,
    /// The node id to take when there is no `nodes.conf` yet; drawn from the seed if absent.
    pub node_id: Option<NodeId>,
    /// The contents of `nodes.conf` at the first start.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub nodes_conf: Option<String>,
    /// A fatal configuration error. If set, the server prints it and exits with code 1.
    #[serde(rename = "fatal")]
    pub config_error: Option<String>,
    /// An error later in startup, such as an invalid ACL file. If set, the server logs it and exits
    /// with code 1.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[serde(rename = "aborts")]
    pub startup_error: Option<String>,
}

/// The one-way network latency: a minimum plus random jitter.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Latency {
    /// The minimum, in microseconds.
    pub base_us: u64,
    /// Added at random, `0..jitter_us` microseconds.
    pub jitter_us: u64,
}

impl Default for Latency {
    /// 30 to 90 microseconds, as on loopback, including the time to wake the receiving process.
    fn default() -> Latency {
        Latency { base_us: 30, jitter_us: 60 }
    }
}

impl Spec {
    /// Specifies one server on the host's loopback interface for each `(address, port)`.
    ///
    /// Each gets a copy of `config` bound to its address, and is named `address:port`. The servers
    /// are not joined into a cluster.
    pub fn loopback(start: Time, config: &Config, addresses: &[(Ipv4Addr, u16)]) -> Spec {
        let containers =
            addresses.iter().map(|&(ip, port)| loopback_server(config, ip, port)).collect();
        Spec {
            project: "loopback".into(),
            start,
            networks: Vec::new(),
            namespaces: vec![Namespace::host()],
            containers,
            host_addresses: Vec::new(),
            shared_nodes_conf: None,
            latency: Latency::default(),
            disk_sync: RandomDelay::none(),
            wake_up_delay: RandomDelay::none(),
        }
    }
    /// Whether the servers are host processes without Docker, as from [`Spec::loopback`]. False for
    /// containers that use the host's network.
    pub fn is_host_only(&self) -> bool {
        // A Docker container's name cannot contain a colon.
        self.networks.is_empty()
            && self.containers.iter().all(|container| container.name.contains(':'))
    }
    /// The container with this index.
    pub fn container(&self, ix: ContainerIx) -> Option<&Container> {
        self.containers.get(usize::from(ix.0))
    }
    /// Finds a container by its name, or else by its service name.
    pub fn find(&self, name: &str) -> Option<ContainerIx> {
        let position_by =
            |pick: fn(&Container) -> &str| self.containers.iter().position(|c| pick(c) == name);
        position_by(|c| &c.name)
            .or_else(|| position_by(|c| &c.service))
            .map(|ix| ContainerIx(ix as u16))
    }
}

fn loopback_server(common: &Config, ip: Ipv4Addr, port: u16) -> Container {
    let bind = vec![IpAddr::V4(ip)];
    let config = Config { port, bind, bind_source_addr: Some(IpAddr::V4(ip)), ..common.clone() };
    let name = format!("{ip}:{port}");
    Container {
        service: name.clone(),
        name: name.clone(),
        namespace: NamespaceIx(0),
        depends_on: Vec::new(),
        restart: Restart::No,
        program: Program::Server(Box::new(Server { config, disk: name, ..Server::default() })),
        parent: None,
        starts_stopped: false,
        variables: BTreeMap::new(),
    }
}

/// One of a server's two listening ports.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Port {
    /// The cluster bus port.
    Bus,
    /// The client port, which replication also uses.
    Client,
}

#[cfg(test)]
mod tests {
    use super::RandomDelay;
    use crate::primitives::{Rng, Seed};

    #[test]
    fn half_of_all_waits_are_shorter_than_one_half_life_and_a_quarter_longer_than_two() {
        let (wait, mut rng) = (RandomDelay { base_us: 100, median_us: 1000 }, Rng::new(Seed(1), 0));
        let drawn: Vec<u64> = (0..4000).filter_map(|_| wait.draw(&mut rng)).collect();
        let share = |most: u64| drawn.iter().filter(|us| **us < most).count() * 100 / drawn.len();
        assert!((48..=52).contains(&share(1100)), "{}", share(1100));
        assert!((73..=77).contains(&share(2100)), "{}", share(2100));
        assert!(drawn.iter().all(|us| 100 <= *us));
        assert_eq!(RandomDelay::none().draw(&mut rng), None);
    }
}
