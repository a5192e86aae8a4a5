//! Restarts servers at new IP addresses, as when Kubernetes replaces pods.
//!
//! A server that is alone in its network namespace gets new addresses for it. One that shares a namespace moves to its
//! own. One that the cluster knows by a loopback address gets another loopback address.
//!
//! Invariants: no server has or ever had a new address; the old address does not respond, except that clients still
//! reach a server at 127.0.0.1, as through a forwarded port.
//!
//! Not simulated: another pod taking the old address, and DNS caches.

use super::World;
use super::connection::EndpointOwner;
use super::entry::{ContainerEvent, Log, Trace};
use super::event_queue::Event;
use super::ids::EntryId;
use super::runtime::RuntimeState;
use slotlab_common::model::new_address::NewAddress;
use slotlab_common::model::refusal::Refusal;
use slotlab_common::model::spec::{ContainerIx, Namespace, NamespaceIx, Program};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, SocketAddrV4};
use std::sync::Arc;

/// How a server gets a new address.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Method {
    /// Its namespace gets new addresses.
    Renumber,
    /// It moves to a new namespace.
    Split,
    /// It stays in its namespace, and uses another local address than this one.
    Rebind(Ipv4Addr),
}

/// An address that a server has left.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct AddressChange {
    /// The namespace that had the old address.
    namespace: NamespaceIx,
    old: Ipv4Addr,
    new: Ipv4Addr,
}

impl AddressChange {
    pub(in crate::sim) fn apply(&self, config: &mut Config) {
        let binds_localhost = config.bind.contains(&Ipv4Addr::LOCALHOST.into());
        config.replace_own_ip(self.old, self.new);
        if self.new.is_loopback() {
            // Peers take a node's address from the source of its connections.
            config.bind_source_addr = Some(self.new.into());
        }
        if binds_localhost && self.old == Ipv4Addr::LOCALHOST {
            config.bind.push(self.old.into());
        }
    }
}

/// The spec after the fault, and each server's changes.
struct Plan {
    spec: Spec,
    changes: Vec<(ContainerIx, Vec<AddressChange>)>,
}

impl World {
    /// Whether [`Action::new_address`](super::Action::new_address) is possible for this server.
    ///
    /// It is not if the server cannot leave an address or name that it shares with the host or with
    /// other servers, or if its network is down or has no unused address.
    pub fn can_change_address(&self, ix: ContainerIx) -> bool {
        self.check_new_address(&[ix]).is_ok()
    }

    /// Why a server cannot change its address, even if there is an unused one.
    pub fn address_obstacle(&self, ix: ContainerIx) -> Option<Refusal> {
        self.address_method(ix).err()
    }

    pub(in crate::sim) fn check_new_address(&self, nodes: &[ContainerIx]) -> Result<(), Refusal> {
        self.plan_addresses(nodes).map(|_| ())
    }

    #[inline(never)]
    pub(in crate::sim) fn restart_at_new_address(
        &mut self,
        fault: &NewAddress,
        because: EntryId,
        log: &mut dyn Log,
    ) {
        let Ok(Plan { spec, changes }) = self.plan_addresses(&fault.nodes) else { return };
        for &(ix, _) in &changes {
            self.kill_process(ix, because, log);
            self.end_inner_programs(ix, because, log);
        }
        self.replace_spec(spec);
        for (ix, changes) in changes {
            if fault.keeps_disk {
                self.update_rewritten_config(ix, &changes);
                self.redirect_writers(ix);
            } else {
                self.lose_disk(ix, because, log);
            }
            // Every method changes at least one address.
            let (ip, delay_ms) = (changes[0].new, NewAddress::DELAY.0);
            Arc::make_mut(&mut self.address_changes).entry(ix).or_default().extend(changes);
            let runtime = self.runtime_mut(ix);
            runtime.incarnation += 1;
            (runtime.state, runtime.restarting, runtime.removing) =
                (RuntimeState::Starting, false, None);
            let event = ContainerEvent::NewAddressAssigned { ip, delay_ms };
            self.log_container_event(ix, event, &mut Trace::after(because, log));
            self.event_queue.add(self.now + NewAddress::DELAY, Event::Start(self.pid(ix)));
        }
    }

    /// A server's changes of address since its container was defined, oldest first.
    pub(in crate::sim) fn address_changes(&self, ix: ContainerIx) -> &[AddressChange] {
        self.address_changes.get(&ix).map_or(&[], Vec::as_slice)
    }

    /// Whether a server announces a name, or an address that is not its own, which a move does not change.
    pub(crate) fn announces_fixed_address(&self, ix: ContainerIx) -> bool {
        let Some(config) = self.server(ix).map(|server| &server.config) else { return false };
        let namespace_ix = self.spec.containers[usize::from(ix.0)].namespace;
        let is_own = |ip: Ipv4Addr| {
            let mut holders = self.network.address_index.get(&ip).into_iter().flatten();
            ip.is_loopback()
                || config.bind.contains(&ip.into())
                || holders.any(|it| it.1 == namespace_ix)
        };
        config.announce_ip.as_ref().is_some_and(|text| !text.parse().is_ok_and(is_own))
    }

    /// The current address of the server `ix`, given one that it had earlier.
    pub(in crate::sim) fn current_ip(&self, ix: ContainerIx, ip: Ipv4Addr) -> Ipv4Addr {
        self.address_changes(ix).iter().fold(ip, |ip, it| if ip == it.old { it.new } else { ip })
    }

    /// Whether `from` gets no answer at an address, because the server that was there has left it.
    pub(in crate::sim) fn is_vacated(
        &self,
        from: EndpointOwner,
        namespace: NamespaceIx,
        at: SocketAddrV4,
    ) -> bool {
        let is_forwarded =
            *at.ip() == Ipv4Addr::LOCALHOST && matches!(from, EndpointOwner::Client(_));
        if self.address_changes.is_empty() || is_forwarded {
            return false;
        }
        let servers = self.network.servers_by_port.get(&at.port()).into_iter().flatten();
        let mut changes = servers.flat_map(|ix| self.address_changes(*ix));
        changes.any(|change| (change.namespace, change.old) == (namespace, *at.ip()))
    }

    #[inline(never)]
    fn address_method(&self, ix: ContainerIx) -> Result<Method, Refusal> {
        let config = &self.server(ix).ok_or(Refusal::AddressUnavailable(ix))?.config;
        let container = |ix: ContainerIx| &self.spec.containers[usize::from(ix.0)];
        let (namespace_ix, owner) = (container(ix).namespace, self.namespace_owner(ix));
        let outer = container(ix).parent;
        if matches!(self.runtime(ix).state, RuntimeState::Absent)
            || owner != Some(ix) && !self.network.namespace(namespace_ix).up
            || outer.is_some_and(|outer| !self.is_up(outer))
        {
            return Err(Refusal::AddressUnavailable(ix));
        }
        let servers = self.spec.servers().map(|(other, _)| other);
        let sharers: Vec<ContainerIx> = servers
            .filter(|other| *other != ix && container(*other).namespace == namespace_ix)
            .collect();
        let addresses = self
            .spec
            .namespaces
            .get(usize::from(namespace_ix.0))
            .map_or(&[][..], |it| &it.addresses);
        if sharers.is_empty() && !addresses.is_empty() {
            return Ok(Method::Renumber);
        }
        if sharers.iter().any(|other| container(*other).parent == Some(ix)) {
            return Err(Refusal::AddressShared(ix));
        }
        let configured =
            config.announce_ip.clone().or(config.bind_source_addr.map(|ip| ip.to_string()));
        let known_address = configured
            .or_else(|| [ix].iter().chain(&sharers).find_map(|ix| self.self_address(*ix)));
        let ip = known_address
            .map_or(Ok(Ipv4Addr::LOCALHOST), |text| text.parse())
            .map_err(|_| Refusal::AddressShared(ix))?;
        if ip.is_loopback() || self.spec.is_host_only() && config.bind.contains(&ip.into()) {
            Ok(Method::Rebind(ip))
        } else if owner != Some(ix)
            && outer.is_none()
            && addresses.iter().any(|(_, assigned)| *assigned == ip)
        {
            Ok(Method::Split)
        } else {
            Err(Refusal::AddressShared(ix))
        }
    }

    /// The IP address or name in a server's own line of its node table.
    fn self_address(&self, ix: ContainerIx) -> Option<String> {
        match self.node(ix) {
            Some(node) => node.cluster().me().ip().map(|host| host.to_string()),
            None => {
                self.last_myself_line(ix).map(|line| line.address.ip).filter(|ip| !ip.is_empty())
            }
        }
    }

    #[inline(never)]
    fn plan_addresses(&self, nodes: &[ContainerIx]) -> Result<Plan, Refusal> {
        nodes.first().ok_or(Refusal::NoSuchContainer(ContainerIx(u16::MAX)))?;
        let mut plan = Plan { spec: Spec::clone(&self.spec), changes: Vec::new() };
        let mut used = self.used_addresses();
        let nodes: BTreeSet<ContainerIx> = nodes.iter().copied().gather();
        for ix in nodes {
            self.spec.container(ix).ok_or(Refusal::NoSuchContainer(ix))?;
            self.server(ix).ok_or(Refusal::NotAServer(ix))?;
            let method = self.address_method(ix)?;
            let changes = move_server(&mut plan.spec, ix, method, &mut used);
            plan.changes.push((ix, changes.ok_or(Refusal::NoFreeAddress)?));
        }
        Ok(plan)
    }

    fn used_addresses(&self) -> BTreeSet<IpAddr> {
        let spec = &self.spec;
        let attached = spec.namespaces.iter().flat_map(|it| &it.addresses).map(|(_, ip)| *ip);
        let of_host =
            spec.networks.iter().map(|it| it.gateway).chain(spec.host_addresses.iter().copied());
        let former = self.address_changes.values().flatten().map(|change| change.old);
        let of_servers = spec.servers().flat_map(|(ix, server)| {
            let self_ip = self.self_address(ix).and_then(|ip| ip.parse().ok());
            server.config.bind.iter().copied().chain(server.config.bind_source_addr).chain(self_ip)
        });
        attached.chain(of_host).chain(former).map(IpAddr::V4).chain(of_servers).gather()
    }

    /// Updates the addresses in a configuration saved by `CONFIG REWRITE`, since it overrides the spec's at the next
    /// start.
    fn update_rewritten_config(&mut self, ix: ContainerIx, changes: &[AddressChange]) {
        let disk = self.server(ix).map(|server| server.disk.clone()).unwrap_or_default();
        if let Some(config) = self.disks.get_mut(&disk).and_then(|it| it.redis_conf.as_mut()) {
            changes.iter().for_each(|change| change.apply(Arc::make_mut(config)));
        }
    }
}

/// Gives a server its new addresses; None if one of its networks has no unused address.
fn move_server(
    spec: &mut Spec,
    ix: ContainerIx,
    method: Method,
    used: &mut BTreeSet<IpAddr>,
) -> Option<Vec<AddressChange>> {
    let namespace = spec.container(ix)?.namespace;
    let mut changes = Vec::new();
    if let Method::Rebind(old) = method {
        changes.push(AddressChange { namespace, old, new: take_address(old, 8, used)? });
    } else {
        let target = if method == Method::Split { split_namespace(spec, ix)? } else { namespace };
        let target = &mut spec.namespaces[usize::from(target.0)];
        // Docker would hand out the old address again.
        target.dynamic_networks.clear();
        for (network, ip) in &mut target.addresses {
            let new = take_address(*ip, spec.networks[usize::from(network.0)].prefix, used)?;
            changes.push(AddressChange { namespace, old: std::mem::replace(ip, new), new });
        }
    }
    if let Program::Server(server) = &mut spec.containers[usize::from(ix.0)].program {
        changes.iter().for_each(|change| change.apply(&mut server.config));
    }
    Some(changes)
}

/// Takes the next unused address after `old` in its subnet, wrapping around.
fn take_address(old: Ipv4Addr, prefix: u8, used: &mut BTreeSet<IpAddr>) -> Option<Ipv4Addr> {
    let (old, mask) = (old.to_bits(), u32::MAX.checked_shr(prefix.into()).unwrap_or(0));
    let candidates = (old..old | mask).skip(1).chain((old & !mask..old).skip(1));
    candidates.map(Ipv4Addr::from_bits).find(|ip| used.insert((*ip).into()))
}

/// Moves a server, with its published ports, to a copy of the namespace that it shares.
fn split_namespace(spec: &mut Spec, ix: ContainerIx) -> Option<NamespaceIx> {
    let moved = spec.container(ix)?.clone();
    let Program::Server(server) = &moved.program else { return None };
    let ports = [server.config.port, server.config.bus_port()];
    let shared = &mut spec.namespaces[usize::from(moved.namespace.0)];
    let published =
        shared.published.extract_if(.., |it| ports.contains(&it.container_port)).collect();
    let names = vec![moved.service, moved.name];
    shared.names.retain(|name| !names.contains(name));
    let namespace = Namespace { owner: Some(ix), published, names, ..shared.clone() };
    // If no namespace is the host's, the index after the last one stands for it.
    if spec.namespaces.iter().all(|it| it.owner.is_some()) {
        spec.namespaces.push(Namespace::host());
    }
    let new_ix = NamespaceIx(u16::try_from(spec.namespaces.len()).ok()?);
    spec.namespaces.push(namespace);
    for (other, container) in (0..).map(ContainerIx).zip(&mut spec.containers) {
        if other == ix || container.parent == Some(ix) {
            container.namespace = new_ix;
        }
    }
    Some(new_ix)
}
