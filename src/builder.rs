//! Starts servers and joins them with the simulated `redis-cli --cluster create`.

use super::cluster::{Cluster, FIRST_PORT};
use super::error::{Error, ErrorKind};
use super::plan::check_size;
use slotlab_common::model::{Profile, Spec};
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::{Action, Entry, EntryKind, Place, World};
use std::net::Ipv4Addr;
use std::time::Duration;

/// The hosts are 127.0.0.1 to 127.0.0.254.
const MAX_HOSTS: usize = 254;
/// How long each of create and the replicas' first synchronization may take.
const SETUP_TIMEOUT_S: u64 = 120;
/// Directives that the builder sets, or that cannot be the same on all nodes.
const RESERVED: [&str; 7] = [
    "bind",
    "bind-source-addr",
    "cluster-announce-bus-port",
    "cluster-announce-port",
    "cluster-enabled",
    "cluster-port",
    "port",
];

/// The settings of a [`Cluster`]. [`build`](ClusterBuilder::build) checks them.
///
/// ```
/// let cluster = slotlab::Cluster::builder()
///     .masters(4)
///     .hosts(2)
///     .version("valkey:9.1")
///     .config("cluster-node-timeout", "2000")
///     .build()?;
/// assert_eq!(cluster.nodes().len(), 8);
/// # Ok::<(), slotlab::Error>(())
/// ```
#[derive(Clone, Debug)]
#[must_use]
pub struct ClusterBuilder {
    masters: usize,
    replicas_per_master: usize,
    hosts: usize,
    version: Option<String>,
    directives: Vec<(String, String)>,
    seed: u64,
}

impl Cluster {
    /// Starts from 3 masters with one replica each, on one host, with Redis 7.0's default configuration.
    pub fn builder() -> ClusterBuilder {
        ClusterBuilder {
            masters: 3,
            replicas_per_master: 1,
            hosts: 1,
            version: None,
            directives: Vec::new(),
            seed: 1,
        }
    }
}

impl ClusterBuilder {
    /// Sets the number of masters, at least 3.
    pub fn masters(self, masters: usize) -> ClusterBuilder {
        ClusterBuilder { masters, ..self }
    }

    /// Sets `--cluster-replicas`.
    pub fn replicas_per_master(self, replicas_per_master: usize) -> ClusterBuilder {
        ClusterBuilder { replicas_per_master, ..self }
    }

    /// Puts the nodes on this many hosts in turn: 7001 on 127.0.0.1, 7002 on 127.0.0.2, and so on.
    pub fn hosts(self, hosts: usize) -> ClusterBuilder {
        ClusterBuilder { hosts, ..self }
    }

    /// Sets the server version: `redis:7.0`, `redis:7.4`, `redis:8.8` or `valkey:9.1`.
    pub fn version(self, version: &str) -> ClusterBuilder {
        ClusterBuilder { version: Some(version.to_owned()), ..self }
    }

    /// Adds a line to every node's `redis.conf`.
    pub fn config(mut self, directive: &str, value: &str) -> ClusterBuilder {
        self.directives.push((directive.to_ascii_lowercase(), value.to_owned()));
        self
    }

    /// Sets the seed of everything random, such as node IDs, latencies and election delays. The default is 1.
    pub fn seed(self, seed: u64) -> ClusterBuilder {
        ClusterBuilder { seed, ..self }
    }

    /// Starts the nodes, runs `redis-cli --cluster create`, and waits until the cluster
    /// [is healthy](Cluster::is_healthy).
    ///
    /// # Errors
    /// If a setting is invalid or keeps the cluster from forming, or with more than 1000 nodes.
    pub fn build(&self) -> Result<Cluster, Error> {
        let addresses = self.addresses()?;
        let spec = self.spec(&addresses)?;
        let mut world = World::new(&spec, Seed(self.seed));
        world.run_until(spec.start + World::creation_deadline(&spec) + Millis(100), &mut ());
        self.create(&mut world, &addresses)?;
        let mut forming = Cluster::new(world);
        let timeout = Duration::from_secs(SETUP_TIMEOUT_S);
        // In a large cluster, comparing all views every millisecond costs more than simulating it.
        let has_formed =
            |it: &Cluster| it.elapsed().as_millis().is_multiple_of(100) && it.is_healthy();
        forming.wait_until(timeout, has_formed).map_err(|error| {
            let settings = &self.directives;
            Error::new(
                error.kind(),
                format!(
                    "the cluster is not healthy {timeout:?} after its creation with {settings:?}"
                ),
            )
        })?;
        // The clock and the events start now.
        Ok(Cluster::new(forming.into_world()))
    }

    fn addresses(&self) -> Result<Vec<(Ipv4Addr, u16)>, Error> {
        let nodes = self.masters.saturating_mul(self.replicas_per_master.saturating_add(1));
        check_size(nodes, self.replicas_per_master)?;
        let (hosts, max) = (self.hosts, nodes.min(MAX_HOSTS));
        if !(1..=max).contains(&hosts) {
            return Err(Error::invalid(format!(
                "{nodes} nodes need 1 to {max} hosts, not {hosts}"
            )));
        }
        let ips = (1..=hosts as u8).map(|host| Ipv4Addr::new(127, 0, 0, host)).cycle();
        Ok(ips.zip(FIRST_PORT..).take(nodes).collect())
    }

    fn spec(&self, addresses: &[(Ipv4Addr, u16)]) -> Result<Spec, Error> {
        if let Some((name, _)) = self.directives.iter().find(|it| RESERVED.contains(&&*it.0)) {
            return Err(Error::invalid(format!(
                "{name} is chosen by the builder and cannot be set"
            )));
        }
        let profile = self.version.as_deref().map_or(Ok(Profile::default()), str::parse);
        let profile = profile.map_err(|error| Error::invalid(error.to_string()))?;
        let template =
            slotlab_engine::script::loopback_of(profile, FIRST_PORT, 1, &self.directives)
                .map_err(Error::invalid)?;
        let (_, server) = template.servers().next().expect("the template has one server");
        server.config.check().map_err(|error| Error::invalid(error.to_string()))?;
        let mut spec = Spec::loopback(template.start, &server.config, addresses);
        for (container, (_, port)) in spec.containers.iter_mut().zip(addresses) {
            container.service = port.to_string();
        }
        Ok(spec)
    }

    fn create(&self, world: &mut World, addresses: &[(Ipv4Addr, u16)]) -> Result<(), Error> {
        let mut argv = Vec::from(["--cluster", "create"].map(String::from));
        argv.extend(addresses.iter().map(|(ip, port)| format!("{ip}:{port}")));
        argv.extend(
            ["--cluster-yes", "--cluster-replicas", &self.replicas_per_master.to_string()]
                .map(String::from),
        );
        let (mut log, mut output) = (Vec::<Entry>::new(), String::new());
        let job = Action::RunJob { at: Place::Host, argv, stdin: None };
        world.apply(&job, &mut log).expect("the host can always run a job");
        let deadline = world.now() + Millis::from_s(SETUP_TIMEOUT_S);
        while world.step_event(deadline, &mut log) {
            for entry in log.drain(..) {
                match &entry.kind {
                    EntryKind::Output(it) => output += &String::from_utf8_lossy(&it.bytes),
                    EntryKind::Ended(0) => return Ok(()),
                    EntryKind::Ended(_) => {
                        return Err(Error::invalid(format!("--cluster create failed:\n{output}")));
                    }
                    _ => {}
                }
            }
        }
        Err(Error::new(
            ErrorKind::Timeout,
            format!("--cluster create did not end within {SETUP_TIMEOUT_S}s:\n{output}"),
        ))
    }
}
