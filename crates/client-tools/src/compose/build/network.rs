//! Creates a project's Docker networks, and assigns IP addresses and published host ports.
//!
//! Docker gives each network of a project the next free /16 from 172.18.0.0 on, its gateway the first
//! address, and containers the following ones as they start.
//!
//! A subnet comes from `subnet:`, or else the running network, the default bridge, fixed addresses or a free pool.

use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::model::fields::LocatedText;
use crate::compose::model::ports::PublishedPort;
use crate::compose::model::{ComposeService, NetworkDef, Project};
use slotlab_common::model::Spec;
use slotlab_common::model::files::normalize_path;
use slotlab_common::model::spec::{Namespace, Network, NetworkIx, Publish};
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::net::Ipv4Addr;

/// The networks of a project and the addresses taken in them.
pub(super) struct Networks<'a> {
    pub(super) list: Vec<Network>,
    by_key: BTreeMap<String, NetworkIx>,
    /// For each network, the addresses that are taken or reserved. A reserved one has its service's name.
    taken: Vec<BTreeMap<Ipv4Addr, String>>,
    /// The next host port that Docker assigns automatically.
    free_port: u16,
    /// The host ports that are taken or reserved, with their addresses.
    host_ports: Vec<Publish>,
    /// The containers that are already running.
    running: Option<&'a Spec>,
}

/// The first host port that Docker assigns automatically: the start of the kernel's ephemeral range.
const FIRST_EPHEMERAL_PORT: u16 = 32_768;

/// The network of services that name none.
pub(super) const DEFAULT: &str = "default";

/// The key and the name of Docker's default bridge.
const BRIDGE: &str = "bridge";

/// The longest prefix that has room for a gateway and a container.
const MAX_PREFIX_LEN: u8 = 30;

impl<'a> Networks<'a> {
    /// The networks that `services` use, in the order of the file; the default one first.
    pub(super) fn new(
        project: &Project,
        prefix: &str,
        services: &[&ComposeService],
        running: Option<&'a Spec>,
        diagnostics: &mut Diagnostics,
    ) -> Networks<'a> {
        let used: BTreeSet<&str> = services.iter().flat_map(|service| keys(service)).gather();
        let default = NetworkDef { key: DEFAULT.into(), ..NetworkDef::default() };
        let bridge =
            NetworkDef { key: BRIDGE.into(), name: Some(BRIDGE.into()), ..NetworkDef::default() };
        let defined = |key: &str| project.networks.iter().find(|def| def.key == key);
        let needs_bridge = defined(BRIDGE).is_none()
            && services.iter().any(|service| uses_default_bridge(service));
        let defs: Vec<&NetworkDef> = std::iter::once(defined(DEFAULT).unwrap_or(&default))
            .chain(project.networks.iter().filter(|def| def.key != DEFAULT))
            .chain(needs_bridge.then_some(&bridge))
            .filter(|def| used.contains(def.key.as_str()))
            .collect();
        let existing = running.map_or(&[][..], |spec| &spec.networks);
        let used_ports =
            running.iter().flat_map(|spec| &spec.namespaces).flat_map(|own| &own.published);
        let free_port = used_ports
            .map(|publish| publish.host_port.saturating_add(1))
            .fold(FIRST_EPHEMERAL_PORT, u16::max);
        let mut networks = Networks {
            list: Vec::new(),
            by_key: BTreeMap::new(),
            taken: Vec::new(),
            free_port,
            host_ports: Vec::new(),
            running,
        };
        let name =
            |def: &NetworkDef| def.name.clone().unwrap_or_else(|| format!("{prefix}_{}", def.key));
        let subnet_of = |network: &Network| (network.subnet, network.prefix);
        let mut preset_subnet = |def: &&NetworkDef| {
            let old = existing.iter().find(|it| it.name == name(def)).map(subnet_of);
            let bridge_subnet = (name(def) == BRIDGE).then_some((Ipv4Addr::new(172, 17, 0, 0), 16));
            def.subnet
                .as_ref()
                .and_then(|text| subnet(text, diagnostics))
                .or(old)
                .or(bridge_subnet)
                .or_else(|| implied_subnet(def, services))
        };
        let preset: Vec<Option<(Ipv4Addr, u8)>> = defs.iter().map(&mut preset_subnet).collect();
        report_overlaps(&defs, &preset, diagnostics);
        let reserved = || preset.iter().flatten().copied().chain(existing.iter().map(subnet_of));
        let mut free = pools().filter(|&pool| !reserved().any(|other| overlap(other, pool)));
        for (def, preset) in defs.iter().zip(&preset) {
            let Some((subnet, prefix_len)) = preset.or_else(|| free.next()) else { continue };
            let default_network =
                Network { name: name(def), subnet, prefix: prefix_len, gateway: next(subnet) };
            // `docker run` names a running network without its gateway.
            let old = existing
                .iter()
                .find(|old| def.subnet.is_none() && old.name == default_network.name);
            networks.add(
                &def.key,
                old.cloned()
                    .unwrap_or_else(|| configured(default_network, def, services, diagnostics)),
            );
        }
        networks
    }

    /// Whether the containers outside the project are known.
    pub(super) fn knows_other_containers(&self) -> bool {
        self.running.is_some()
    }

    /// The namespace owned by the running container with this name.
    fn running_namespace(&self, container: &str) -> Option<&'a Namespace> {
        let spec = self.running?;
        let (ix, candidate) = spec
            .containers
            .iter()
            .enumerate()
            .find(|(_, candidate)| candidate.name == container)?;
        let namespace = spec.namespaces.get(usize::from(candidate.namespace.0))?;
        (usize::from(namespace.owner?.0) == ix).then_some(namespace)
    }

    fn add(&mut self, key: &str, network: Network) {
        self.by_key.insert(key.into(), NetworkIx(self.list.len() as u16));
        self.taken.push(BTreeMap::from(
            [network.subnet, network.gateway].map(|ip| (ip, network.name.clone())),
        ));
        self.list.push(network);
    }

    /// Whether the address is in one of the networks.
    pub(super) fn contains(&self, ip: Ipv4Addr) -> bool {
        self.list
            .iter()
            .any(|network| ip.to_bits() & mask(network.prefix) == network.subnet.to_bits())
    }

    /// Keeps the fixed addresses and host ports of `service` free for it.
    pub(super) fn reserve(&mut self, service: &ComposeService, diagnostics: &mut Diagnostics) {
        let fixed = service.ports.iter().filter(|it| it.publish.host_port == it.last_host_port);
        self.host_ports.extend(fixed.filter(|_| !keys(service).is_empty()).map(|it| it.publish));
        for attachment in &service.networks {
            let Some(address) = &attachment.address else { continue };
            let Some(&ix) = self.by_key.get(&attachment.network.value) else { continue };
            let network = &self.list[usize::from(ix.0)];
            match address.value.parse::<Ipv4Addr>() {
                Ok(ip) if is_host_address(network, ip) => {
                    let taken = &mut self.taken[usize::from(ix.0)];
                    if let Some(first) = taken.get(&ip) {
                        report_duplicate_address(&address.at, ip, first, diagnostics);
                    } else {
                        taken.insert(ip, service.name.clone());
                        if 1 < service.replicas {
                            report_duplicate_address(&address.at, ip, &service.name, diagnostics);
                        }
                    }
                }
                Ok(_) | Err(_) => {
                    let subnet = format!("{}/{}", network.subnet, network.prefix);
                    let args = [("address", address.value.clone()), ("subnet", subnet)];
                    diagnostics.add(&address.at, DiagnosticCode::AddressOutside, args);
                }
            }
        }
    }

    /// The addresses of a container of `service`: its fixed ones, or the next free ones. Two containers can have the
    /// same fixed address, which Docker detects only when the second starts.
    pub(super) fn addresses(
        &mut self,
        service: &ComposeService,
        container: &str,
        diagnostics: &mut Diagnostics,
    ) -> Vec<(NetworkIx, Ipv4Addr)> {
        if service.networks.is_empty() {
            let key = if uses_default_bridge(service) { BRIDGE } else { DEFAULT };
            return self.allocate_address(key, container).into_iter().collect();
        }
        let mut addresses = Vec::new();
        for attachment in &service.networks {
            let key = attachment.network.value.as_str();
            if !self.by_key.contains_key(key) {
                let name = [("name", key.into())];
                diagnostics.add(&attachment.network.at, DiagnosticCode::NetworkMissing, name);
                continue;
            }
            let fixed = attachment.address.as_ref().and_then(|text| text.value.parse().ok());
            let fixed = fixed.and_then(|ip| {
                let ix = *self.by_key.get(key)?;
                is_host_address(&self.list[usize::from(ix.0)], ip).then_some((ix, ip))
            });
            addresses.extend(fixed.or_else(|| self.allocate_address(key, container)));
        }
        addresses
    }

    /// The published ports of a service's container with this `number`. Unspecified host ports are assigned
    /// automatically.
    pub(super) fn published(
        &mut self,
        service: &ComposeService,
        container: &str,
        number: u16,
    ) -> Vec<Publish> {
        let old_ports =
            self.running_namespace(container).map_or(&[][..], |namespace| &namespace.published);
        let mut published = Vec::new();
        for port in &service.ports {
            let Publish { host_port, container_port, .. } = port.publish;
            let old_port = old_ports.iter().find(|old| {
                old.container_port == container_port && FIRST_EPHEMERAL_PORT <= old.host_port
            });
            let host_port = match (host_port, old_port) {
                (0, Some(old)) => old.host_port,
                (0, None) => {
                    let next = self.free_port.checked_add(1).unwrap_or(FIRST_EPHEMERAL_PORT);
                    std::mem::replace(&mut self.free_port, next)
                }
                (first, _) if first == port.last_host_port => first,
                _ => self.allocate_host_port(port, number),
            };
            published.push(Publish { host_port, ..port.publish });
        }
        published
    }

    /// A free host port of a range, preferably the one at the container's `number`. If none is left, it is that one.
    fn allocate_host_port(&mut self, port: &PublishedPort, number: u16) -> u16 {
        let Publish { host_ip, host_port: first, .. } = port.publish;
        let preferred = first.saturating_add(number).min(port.last_host_port);
        let overlaps =
            |ip: Ipv4Addr| ip == host_ip || ip.is_unspecified() || host_ip.is_unspecified();
        let taken = self.host_ports.iter().filter(|it| overlaps(it.host_ip));
        let taken: BTreeSet<u16> = taken.map(|it| it.host_port).gather();
        let mut candidates = (preferred..=port.last_host_port).chain(first..preferred);
        let host_port = candidates.find(|it| !taken.contains(it)).unwrap_or(preferred);
        self.host_ports.push(Publish { host_port, ..port.publish });
        host_port
    }

    /// The address that a container has in a network already, or else the next free one.
    fn allocate_address(&mut self, key: &str, container: &str) -> Option<(NetworkIx, Ipv4Addr)> {
        let ix = *self.by_key.get(key)?;
        let old_namespace = self.running_namespace(container);
        let (network, taken) = (&self.list[usize::from(ix.0)], &mut self.taken[usize::from(ix.0)]);
        let addresses = |namespace: &'a Namespace| namespace.addresses.iter().map(|(_, ip)| *ip);
        let old_ip = old_namespace
            .into_iter()
            .flat_map(addresses)
            .find(|ip| is_host_address(network, *ip) && !taken.contains_key(ip));
        let running_ips: BTreeSet<Ipv4Addr> =
            self.running.iter().flat_map(|spec| &spec.namespaces).flat_map(addresses).gather();
        let mut ip = old_ip.unwrap_or(next(network.gateway));
        while old_ip.is_none() && (taken.contains_key(&ip) || running_ips.contains(&ip)) {
            ip = next(ip);
        }
        if !is_host_address(network, ip) {
            return None;
        }
        taken.insert(ip, key.into());
        Some((ix, ip))
    }
}

/// The networks that a service asks for.
fn keys(service: &ComposeService) -> Vec<&str> {
    match (&service.network_mode, service.networks.as_slice()) {
        _ if uses_default_bridge(service) => vec![BRIDGE],
        (Some(_), _) => Vec::new(),
        (None, []) => vec![DEFAULT],
        (None, some) => some.iter().map(|attachment| attachment.network.value.as_str()).collect(),
    }
}

/// Whether a service has `network_mode: bridge`.
pub(super) fn uses_default_bridge(service: &ComposeService) -> bool {
    service
        .network_mode
        .as_ref()
        .is_some_and(|mode| mode.value == "bridge" || mode.value == "default")
}

/// Infers the subnet of a manually created network from its containers' fixed addresses.
fn implied_subnet(def: &NetworkDef, services: &[&ComposeService]) -> Option<(Ipv4Addr, u8)> {
    let attachments = services
        .iter()
        .flat_map(|service| &service.networks)
        .filter(|attachment| attachment.network.value == def.key);
    let ip: Ipv4Addr = attachments
        .filter(|_| def.name.is_some())
        .find_map(|attachment| attachment.address.as_ref()?.value.parse().ok())?;
    Some((Ipv4Addr::from_bits(ip.to_bits() & mask(16)), 16))
}

/// Reports a bridge whose subnet overlaps that of an earlier one. Two keys with the same `name:` are one network.
fn report_overlaps(
    defs: &[&NetworkDef],
    subnets: &[Option<(Ipv4Addr, u8)>],
    diagnostics: &mut Diagnostics,
) {
    let mut earlier: Vec<(&NetworkDef, (Ipv4Addr, u8))> = Vec::new();
    for (def, subnet) in defs.iter().zip(subnets).filter(|it| it.0.is_own_bridge) {
        let (Some(text), Some(subnet)) = (&def.subnet, *subnet) else { continue };
        let is_other = |other: &NetworkDef| def.name.is_none() || def.name != other.name;
        if let Some((first, _)) = earlier.iter().find(|it| is_other(it.0) && overlap(it.1, subnet))
        {
            let args = vec![("subnet", text.value.clone()), ("first", first.key.clone())];
            diagnostics.report(&text.at, DiagnosticCode::SubnetOverlap, args);
        }
        earlier.push((def, subnet));
    }
}

fn report_duplicate_address(
    at: &FilePlace,
    ip: Ipv4Addr,
    first: &str,
    diagnostics: &mut Diagnostics,
) {
    diagnostics.add(
        at,
        DiagnosticCode::AddressTwice,
        [("address", ip.to_string()), ("first", first.into())],
    );
}

/// Applies `gateway:` if a container has the default gateway's address, and widens the network to cover its routed subnets.
fn configured(
    mut network: Network,
    def: &NetworkDef,
    services: &[&ComposeService],
    diagnostics: &mut Diagnostics,
) -> Network {
    if let (Some(gateway), Some(text)) = (def.gateway, &def.subnet)
        && !overlap((gateway, 32), (network.subnet, network.prefix))
    {
        let args = [("address", gateway.to_string()), ("subnet", text.value.clone())];
        diagnostics.add(&text.at, DiagnosticCode::AddressOutside, args);
    }
    let attachments = services.iter().flat_map(|service| &service.networks);
    let mut fixed = attachments.filter_map(|attachment| attachment.address.as_ref());
    if let Some(gateway) = def.gateway.filter(|ip| is_host_address(&network, *ip))
        && fixed.any(|address| address.value.parse() == Ok(network.gateway))
    {
        network.gateway = gateway;
    }
    for (other, bits) in def.routed.iter().filter_map(|text| subnet(text, diagnostics)) {
        let common = (network.subnet.to_bits() ^ other.to_bits()).leading_zeros() as u8;
        network.prefix = network.prefix.min(bits).min(common);
        network.subnet = Ipv4Addr::from_bits(other.to_bits() & mask(network.prefix));
    }
    network
}

/// Parses a subnet such as `172.20.0.0/16`.
fn subnet(text: &LocatedText, diagnostics: &mut Diagnostics) -> Option<(Ipv4Addr, u8)> {
    let parsed = text.value.split_once('/').and_then(|(ip, bits)| {
        let (ip, bits): (Ipv4Addr, u8) = (ip.parse().ok()?, bits.parse().ok()?);
        let masked = Ipv4Addr::from_bits(ip.to_bits() & mask(bits));
        (8..=MAX_PREFIX_LEN).contains(&bits).then_some((masked, bits))
    });
    if parsed.is_none() {
        diagnostics.add(&text.at, DiagnosticCode::SubnetInvalid, [("text", text.value.clone())]);
    }
    parsed
}

/// Docker's own pools, without the one of its default bridge (172.17).
fn pools() -> impl Iterator<Item = (Ipv4Addr, u8)> {
    let class_b = (18..32).map(|second| (Ipv4Addr::new(172, second, 0, 0), 16));
    let class_c = (0..16).map(|third| (Ipv4Addr::new(192, 168, third * 16, 0), 20));
    class_b.chain(class_c)
}

/// The netmask for a prefix length: 16 gives `0xffff_0000`.
fn mask(bits: u8) -> u32 {
    u32::MAX.checked_shl(32 - u32::from(bits.min(32))).unwrap_or(0)
}

/// Whether two subnets, each an address and a prefix length, have an address in common.
fn overlap(a: (Ipv4Addr, u8), b: (Ipv4Addr, u8)) -> bool {
    let mask = mask(a.1.min(b.1));
    a.0.to_bits() & mask == b.0.to_bits() & mask
}

/// Whether `ip` may be a container's: neither the network's own address nor the broadcast.
fn is_host_address(network: &Network, ip: Ipv4Addr) -> bool {
    let mask = mask(network.prefix);
    let host = ip.to_bits() & !mask;
    ip.to_bits() & mask == network.subnet.to_bits() && host != 0 && host != !mask
}

fn next(ip: Ipv4Addr) -> Ipv4Addr {
    Ipv4Addr::from_bits(ip.to_bits().wrapping_add(1))
}

/// Normalizes `name` to a project name, as Compose does.
pub(in crate::compose) fn normalized_name(name: &str) -> String {
    let lower = normalize_path(name).unwrap_or_default().to_lowercase();
    let allowed = lower.chars().filter(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'));
    let name: String = allowed.skip_while(|c| !c.is_ascii_alphanumeric()).take(64).collect();
    if name.is_empty() { "slotlab".into() } else { name }
}
