//! Adds a new, empty server to a `Spec`, modelled on an existing one, as another `docker run` or Compose service would
//! define it.
//!
//! If the servers share a network namespace or a machine's loopback interface, the new one takes the next port. If each
//! has its own address, it takes the next address, and its model's port if all servers use that port. Its ports are
//! published if its model's are.
//!
//! Existing containers, namespaces and networks keep their indices, and the new ones come last. Real Docker publishes a
//! port only when it creates a container, but here a port in a shared namespace is published at once.

use crate::model::spec::{
    Container, ContainerIx, Namespace, NamespaceIx, NetworkIx, Program, Publish, Server,
};
use crate::model::variables::Variables;
use crate::model::{Config, Spec};
use std::net::{IpAddr, Ipv4Addr};

/// The highest client port whose bus port (10000 higher) is also a valid port.
const LAST_PORT: u16 = u16::MAX - 10_000;

impl Spec {
    /// Appends a server with the configuration of `template`, and returns its index.
    ///
    /// If `template` shares its network namespace or uses the host's, the new server takes the next
    /// free port there. Otherwise it gets a namespace with the next free address. Its ports are
    /// published if those of `template` are.
    ///
    /// Returns `None` if `template` is not a server, or if no port or address is free.
    pub fn add_server_like(&mut self, template: ContainerIx) -> Option<ContainerIx> {
        let mut model = self.container(template)?.clone();
        Variables::update(&mut model.variables, |it| (it.listed_address, it.listed) = (None, None));
        let Program::Server(server) = &model.program else { return None };
        let ix = ContainerIx(u16::try_from(self.containers.len()).ok()?);
        let is_shared = self.shares_namespace(template);
        let port =
            if is_shared { self.next_port()? } else { self.choose_port(server.config.port)? };
        let (service, name) = self.fresh_name(&model, port);
        let location = if is_shared {
            ServerLocation { namespace: model.namespace, address: None }
        } else {
            self.add_namespace(&model, ix, [&service, &name])?
        };
        let published = self.publish(&model, server, location.namespace, port);
        let mut server = server.as_ref().clone();
        server.adapt_config(&model, port, &location, published, &service);
        server.disk = format!("{name}:{}", server.config.cluster_config_file);
        self.containers.push(Container {
            service,
            name,
            namespace: location.namespace,
            depends_on: Vec::new(),
            restart: model.restart,
            program: Program::Server(Box::new(server)),
            parent: None,
            starts_stopped: false,
            variables: model.variables,
        });
        Some(ix)
    }

    /// Whether a server shares its network namespace with another server, or uses the host's.
    fn shares_namespace(&self, template: ContainerIx) -> bool {
        let namespace_ix = self.container(template).map(|container| container.namespace);
        let owner = namespace_ix.and_then(|ix| self.namespaces.get(usize::from(ix.0))?.owner);
        let neighbours = self.servers().filter(|(ix, _)| {
            self.container(*ix).map(|container| container.namespace) == namespace_ix
                && *ix != template
        });
        owner.is_none() || neighbours.count() != 0
    }

    /// The port after the highest of all servers, if it and its bus port are free.
    fn next_port(&self) -> Option<u16> {
        let is_taken = |port: u16| {
            let used = self.servers().any(|(_, server)| {
                let config = &server.config;
                [config.port, config.bus_port()]
                    .iter()
                    .any(|used_port| [port, port + 10_000].contains(used_port))
            });
            used || self.published_ports().any(|publish| publish.host_port == port)
        };
        let highest = self.servers().map(|(_, server)| server.config.port).max()?;
        let above = highest.saturating_add(1)..=LAST_PORT;
        above.chain(1024..=LAST_PORT).find(|&port| !is_taken(port))
    }

    /// `port` if all servers use it, or else the next free port.
    fn choose_port(&self, port: u16) -> Option<u16> {
        let same = self.servers().all(|(_, server)| server.config.port == port);
        if same { Some(port) } else { self.next_port() }
    }

    fn published_ports(&self) -> impl Iterator<Item = &Publish> {
        self.namespaces.iter().flat_map(|namespace| &namespace.published)
    }

    /// The service and container names of a new server: the servers' common prefix with the next number. Servers
    /// without Docker are named by their port.
    fn fresh_name(&self, model: &Container, port: u16) -> (String, String) {
        if self.is_host_only() {
            let ip = model.name.rsplit_once(':').map_or("127.0.0.1", |(ip, _)| ip);
            let name = format!("{ip}:{port}");
            let by_port = model.service.parse::<u16>().is_ok();
            return (if by_port { port.to_string() } else { name.clone() }, name);
        }
        let services: Vec<&str> =
            self.servers().filter_map(|(ix, _)| Some(&*self.container(ix)?.service)).collect();
        let stem = common_prefix(&services);
        let first = services.len() + 1;
        let free = |service: &String| self.find(service).is_none();
        let numbered = (first..).map(|number| format!("{stem}-{number}"));
        let service = numbered.into_iter().find(free).unwrap_or_default();
        let name = model.name.replacen(&model.service, &service, 1);
        let name = if self.find(&name).is_none() { name } else { service.clone() };
        (service, name)
    }

    /// Creates a network namespace for the new server, with the next address in each of its model's networks.
    fn add_namespace(
        &mut self,
        model: &Container,
        ix: ContainerIx,
        names: [&str; 2],
    ) -> Option<ServerLocation> {
        let model_namespace = self.namespaces.get(usize::from(model.namespace.0))?;
        let (model_addresses, dynamic) =
            (model_namespace.addresses.clone(), model_namespace.dynamic_networks.clone());
        let next = |&(net, ip): &(NetworkIx, Ipv4Addr)| Some((net, self.next_address(net, ip)?));
        let addresses: Option<Vec<(NetworkIx, Ipv4Addr)>> =
            model_addresses.iter().map(next).collect();
        let addresses = addresses?;
        let first_pair = model_addresses.first().zip(addresses.first());
        let address = first_pair.map(|((_, old), (_, new))| (*old, *new));
        // If no namespace is the host's, the index one past the last means the host's. Add it, so that this index stays
        // valid.
        if self.namespaces.iter().all(|namespace| namespace.owner.is_some()) {
            self.namespaces.push(Namespace::host());
        }
        let mut names: Vec<String> = names.map(str::to_owned).into();
        names.dedup();
        let namespace = NamespaceIx(u16::try_from(self.namespaces.len()).ok()?);
        let published = Vec::new();
        self.namespaces.push(Namespace {
            owner: Some(ix),
            addresses,
            dynamic_networks: dynamic,
            published,
            names,
        });
        Some(ServerLocation { namespace, address })
    }

    /// The first free address after `ip` in a network.
    fn next_address(&self, net: NetworkIx, ip: Ipv4Addr) -> Option<Ipv4Addr> {
        let network = self.networks.get(usize::from(net.0))?;
        let all_addresses = || self.namespaces.iter().flat_map(|namespace| &namespace.addresses);
        let host_bits = 32 - u32::from(network.prefix.min(32));
        let last = network.subnet.to_bits() | u32::MAX.checked_shr(32 - host_bits).unwrap_or(0);
        let is_free =
            |ip: &Ipv4Addr| *ip != network.gateway && all_addresses().all(|(_, used)| used != ip);
        (ip.to_bits().saturating_add(1)..last).map(Ipv4Addr::from_bits).find(is_free)
    }

    /// Publishes the new server's client port and bus port if its model's are published. Returns the model's and the
    /// new host port for each.
    fn publish(
        &mut self,
        model: &Container,
        server: &Server,
        namespace_ix: NamespaceIx,
        port: u16,
    ) -> [Option<(u16, u16)>; 2] {
        let config = &server.config;
        let bus_offset = config.bus_port() - config.port.min(config.bus_port());
        [(config.port, port), (config.bus_port(), port.saturating_add(bus_offset))].map(
            |(old, new)| {
                let model_ports = &self.namespaces.get(usize::from(model.namespace.0))?.published;
                let publish = *model_ports.iter().find(|publish| publish.container_port == old)?;
                let is_taken =
                    |host: u16| self.published_ports().any(|other| other.host_port == host);
                let wanted = if publish.host_port == old { new } else { publish.host_port };
                let host_port = (wanted..u16::MAX).find(|&host| !is_taken(host))?;
                let namespace = self.namespaces.get_mut(usize::from(namespace_ix.0))?;
                namespace.published.push(Publish { host_port, container_port: new, ..publish });
                Some((publish.host_port, host_port))
            },
        )
    }
}

/// The network location of the new server.
struct ServerLocation {
    namespace: NamespaceIx,
    /// The model's address and the new server's, if it gets its own.
    address: Option<(Ipv4Addr, Ipv4Addr)>,
}

impl Server {
    /// Adapts a configuration copied from `model` to the new server: its ports, its addresses, and what it announces.
    fn adapt_config(
        &mut self,
        model: &Container,
        port: u16,
        location: &ServerLocation,
        published: [Option<(u16, u16)>; 2],
        service: &str,
    ) {
        let config = &mut self.config;
        let (old_port, old_bus) = (config.port, config.bus_port());
        config.port = port;
        if config.cluster_port != 0 {
            config.cluster_port = port.saturating_add(old_bus.saturating_sub(old_port));
        }
        let new_bus = config.bus_port();
        let announced =
            |port: u16, old_and_new: (u16, u16), published: Option<(u16, u16)>| match published {
                Some((model_host_port, new_host_port)) if port == model_host_port => new_host_port,
                _ if port == old_and_new.0 => old_and_new.1,
                _ => port,
            };
        if config.announce_port != 0 {
            config.announce_port = announced(config.announce_port, (old_port, port), published[0]);
        }
        if config.announce_bus_port != 0 {
            config.announce_bus_port =
                announced(config.announce_bus_port, (old_bus, new_bus), published[1]);
        }
        if let Some((old, new)) = location.address {
            config.replace_own_ip(old, new);
        }
        let model_names = [&model.service, &model.name];
        if config.announce_hostname.as_ref().is_some_and(|host| model_names.contains(&host)) {
            config.announce_hostname = Some(service.to_owned());
        }
        self.node_id = None;
    }
}

impl Config {
    /// Replaces an IP address in the settings that bind or announce it.
    pub fn replace_own_ip(&mut self, old: Ipv4Addr, new: Ipv4Addr) {
        let others = self.others.iter_mut();
        let for_clients = others.filter(|(name, _)| name == "cluster-announce-client-ipv4");
        let announced = self.announce_ip.iter_mut().chain(&mut self.replica_announce_ip);
        for ip in announced.chain(for_clients.map(|(_, ip)| ip)).filter(|ip| ip.parse() == Ok(old))
        {
            *ip = new.to_string();
        }
        for ip in self.bind.iter_mut().chain(&mut self.bind_source_addr).filter(|ip| **ip == old) {
            *ip = IpAddr::V4(new);
        }
    }
}

/// The common prefix of the names, up to the last hyphen before their numbers. `redis` if there is none.
fn common_prefix(names: &[&str]) -> String {
    let Some((first, rest)) = names.split_first() else { return "redis".into() };
    let common_len =
        |name: &&str| first.bytes().zip(name.bytes()).take_while(|(a, b)| a == b).count();
    let length = rest.iter().map(common_len).min().unwrap_or(first.len());
    let common = first.get(..length).unwrap_or_default();
    let common = common.rsplit_once('-').map_or(common, |(stem, _)| stem);
    let common = common.trim_end_matches(|letter: char| !letter.is_alphabetic());
    if common.is_empty() { "redis".into() } else { common.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::primitives::Time;

    #[test]
    fn names_go_on_where_they_have_numbers() {
        assert_eq!(common_prefix(&["redis-master-1", "redis-replica-1"]), "redis");
        assert_eq!(common_prefix(&["host-1a", "host-2b"]), "host");
        assert_eq!(common_prefix(&["node-1", "node-2"]), "node");
        assert_eq!(common_prefix(&["node-1"]), "node");
        assert_eq!(common_prefix(&["a", "b"]), "redis");
    }

    #[test]
    fn on_loopback_the_new_one_has_the_next_port() {
        let at = [7001, 7002].map(|port| (Ipv4Addr::LOCALHOST, port));
        let mut spec = Spec::loopback(Time::from_unix_s(1), &Config::default(), &at);
        let ix = spec.add_server_like(ContainerIx(0));
        assert_eq!(ix, Some(ContainerIx(2)));
        assert_eq!(spec.containers[2].name, "127.0.0.1:7003");
        assert_eq!(spec.check(), Ok(()));
        assert_eq!(spec.servers().count(), 3);
    }
}
