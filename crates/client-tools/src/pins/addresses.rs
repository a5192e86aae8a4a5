//! Gives containers the IP addresses that Docker assigned on another machine.

use crate::compose::{self, Caller, Files, LoadedProject};
use slotlab_common::model::Spec;
use slotlab_common::model::pins::AddressPins;
use slotlab_common::model::pins::server_name::contains;
use slotlab_common::model::spec::{Namespace, Network, NetworkIx};
use std::net::Ipv4Addr;

/// The subnet and prefix length of Docker's default pool in which a container may have this address.
pub fn default_pool(ip: Ipv4Addr) -> Option<(Ipv4Addr, u8)> {
    match ip.octets() {
        [172, second @ 17..=31, 0, 2..=255] => Some((Ipv4Addr::new(172, second, 0, 0), 16)),
        [192, 168, third @ 16..=255, 2..=255] if third.is_multiple_of(16) => {
            Some((Ipv4Addr::new(192, 168, third, 0), 20))
        }
        _ => None,
    }
}

/// The subnet of a network that is created beside `existing` ones.
pub fn subnet(pins: &AddressPins, existing: &[Network]) -> Option<(Ipv4Addr, u8)> {
    default_pool(pins.network?).filter(|_| existing.iter().all(|it| it.name == "bridge"))
}

/// Reads the project of `spec` again, with the pinned addresses. `None` if it has them already.
///
/// The pinned addresses are passed as those of running containers, which the Compose reader keeps unless a file
/// overrides them.
#[inline(never)]
pub fn read(
    pins: &AddressPins,
    spec: &Spec,
    (caller, files): (&Caller, &Files),
    running: Option<&Spec>,
) -> Option<LoadedProject> {
    let net = spec.servers().find_map(|(ix, _)| {
        spec.namespaces.get(usize::from(spec.container(ix)?.namespace.0))?.dynamic_networks.first()
    })?;
    let mut wanted = spec.clone();
    let network = wanted.networks.get_mut(usize::from(net.0))?;
    if let Some((subnet, prefix)) = subnet(pins, running.map_or(&[], |it| &it.networks))
        && network.name != "bridge"
        && !spec.networks.iter().any(|it| contains(it, subnet))
    {
        let gateway = Ipv4Addr::from_bits(subnet.to_bits() + 1);
        (network.subnet, network.prefix, network.gateway) = (subnet, prefix, gateway);
    }
    assign(pins, &mut wanted, *net, running);
    (wanted != *spec).then(|| compose::read_joining(caller, files, &wanted))
}

/// Chooses the dynamic addresses of new containers in one network.
fn assign(pins: &AddressPins, spec: &mut Spec, net: NetworkIx, running: Option<&Spec>) {
    let network = spec.networks[usize::from(net.0)].clone();
    let is_new = |space: &Namespace| {
        let owner = space.owner.and_then(|ix| spec.container(ix));
        space.dynamic_networks.contains(&net)
            && owner.and_then(|it| running?.find(&it.name)).is_none()
    };
    let old = running.into_iter().flat_map(|it| &it.namespaces);
    let fixed = old.chain(spec.namespaces.iter().filter(|it| !is_new(it)));
    let mut taken: Vec<Ipv4Addr> = fixed.flat_map(|it| &it.addresses).map(|it| it.1).collect();
    let (mut chosen, mut servers, mut others) = (Vec::new(), Vec::new(), Vec::new());
    for (space, _) in spec.namespaces.iter().enumerate().filter(|(_, it)| is_new(it)) {
        let servers_inside: Vec<_> = (spec.servers().map(|(ix, _)| ix))
            .filter(|ix| usize::from(spec.containers[usize::from(ix.0)].namespace.0) == space)
            .collect();
        let named = pins.named.iter().find(|(name, ip)| {
            contains(&network, *ip)
                && !taken.contains(ip)
                && servers_inside.iter().any(|ix| name.matches(spec, *ix))
        });
        match named {
            Some(&(_, ip)) => {
                chosen.push((space, ip));
                taken.push(ip);
            }
            None if servers_inside.is_empty() => others.push(space),
            None => servers.push(space),
        }
    }
    taken.extend(pins.named.iter().map(|it| it.1));
    let mut members = pins.members.clone();
    members.retain(|ip| contains(&network, *ip) && !taken.contains(ip));
    if servers.len() <= members.len() {
        taken.extend(&members);
        chosen.extend(servers.drain(..).zip(members));
    }
    let rest = (0..spec.namespaces.len()).filter(|it| servers.contains(it) || others.contains(it));
    let free = (network.gateway.to_bits()..u32::MAX).skip(1).map(Ipv4Addr::from_bits);
    chosen.extend(rest.zip(free.filter(|ip| !taken.contains(ip))));
    for (space, ip) in chosen {
        let addresses = spec.namespaces[space].addresses.iter_mut();
        addresses.filter(|it| it.0 == net).for_each(|it| it.1 = ip);
    }
}
