//! The state of the simulated network: namespaces, addresses, listening sockets, fault rules and its RNG.
//!
//! Routing is in `route`, and packet transmission in `transport`.

use super::entry::PacketInfo;
use super::packet::{PacketsInFlight, Unsent};
use super::timing::ConnectionTimings;
use crate::node::io::{ConnId, Port};
use slotlab_common::model::Spec;
use slotlab_common::model::action::{Place, Rule, RuleEffect};
use slotlab_common::model::spec::{ContainerIx, Latency, NamespaceIx, NetworkIx, Program};
use slotlab_common::primitives::{Rng, Time};
use std::collections::{BTreeMap, VecDeque};
use std::net::Ipv4Addr;
use std::sync::Arc;

/// The current state of a network namespace. `generation` counts how often it was torn down; a container that joined an
/// earlier generation has only its loopback left.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct NamespaceState {
    pub(in crate::sim) generation: u32,
    pub(in crate::sim) up: bool,
}

/// Where a process listens: namespace, its generation, address (unspecified: all), port.
pub(in crate::sim) type Socket = (u16, u32, Ipv4Addr, u16);

/// Data that a sender's kernel holds for retransmission because the network drops it.
#[derive(Clone, Debug)]
pub(in crate::sim) struct RetransmitQueue {
    /// When acknowledgements stopped arriving.
    pub(in crate::sim) since: Time,
    /// The number of retransmissions so far.
    pub(in crate::sim) attempt: u32,
    /// Whether data still gets through and only the acknowledgements are lost.
    pub(in crate::sim) one_way: bool,
    /// The packets waiting to be retransmitted.
    pub(in crate::sim) queue: VecDeque<Unsent>,
}

#[derive(Clone, Debug)]
pub(in crate::sim) struct NetworkState {
    pub(in crate::sim) namespaces: Vec<NamespaceState>,
    /// The host's own namespace. If the spec has none for it, this is the index after the last one.
    pub(in crate::sim) host: NamespaceIx,
    pub(in crate::sim) listeners: BTreeMap<Socket, (ContainerIx, Port)>,
    /// Which servers are configured to use a port, for clients or for the bus.
    pub(in crate::sim) servers_by_port: Arc<BTreeMap<u16, Vec<ContainerIx>>>,
    /// The namespaces that each IP address is assigned to.
    pub(in crate::sim) address_index: Arc<AddressIndex>,
    /// The active fault rules, newest first.
    pub(in crate::sim) rules: VecDeque<Rule>,
    pub(in crate::sim) latency: Latency,
    pub(in crate::sim) packets: PacketsInFlight,
    pub(in crate::sim) timings: ConnectionTimings,
    pub(in crate::sim) retransmit_queues: BTreeMap<ConnId, RetransmitQueue>,
    /// The packets that Nagle's algorithm holds back, by receiving endpoint.
    pub(in crate::sim) corked: BTreeMap<ConnId, VecDeque<Unsent>>,
    pub(in crate::sim) rng: Rng,
    /// The most recently delivered or dropped packets. `None` unless packet watching is on.
    pub(in crate::sim) recent_packets: Option<VecDeque<PacketInfo>>,
}

impl NetworkState {
    pub(in crate::sim) fn new(spec: &Spec, rng: Rng) -> NetworkState {
        let count = spec.namespaces.len();
        let host = spec.namespaces.iter().position(|ns| ns.owner.is_none()).unwrap_or(count);
        let state = |ix: usize| NamespaceState { generation: 0, up: ix == host };
        NetworkState {
            namespaces: (0..=count).map(state).collect(),
            host: NamespaceIx(host as u16),
            listeners: BTreeMap::new(),
            servers_by_port: Arc::new(servers_by_port(spec)),
            address_index: Arc::new(build_address_index(spec)),
            rules: VecDeque::new(),
            latency: spec.latency,
            packets: PacketsInFlight::default(),
            timings: ConnectionTimings::default(),
            retransmit_queues: BTreeMap::new(),
            corked: BTreeMap::new(),
            rng,
            recent_packets: None,
        }
    }
    pub(in crate::sim) fn namespace(&self, ix: NamespaceIx) -> NamespaceState {
        self.namespaces[usize::from(ix.0)]
    }
    /// The effect of the first rule that matches a packet.
    pub(in crate::sim) fn verdict(&self, from: Place, to: Place, port: Port) -> RuleEffect {
        let matching = |rule: &&Rule| rule.matches(from, to, port);
        self.rules.iter().find(matching).map_or(RuleEffect::Pass, |rule| rule.verdict)
    }
    /// Draws a random packet latency, in microseconds.
    pub(in crate::sim) fn draw_latency(&mut self) -> u64 {
        draw_latency(self.latency, &mut self.rng)
    }
    /// Draws the total retransmission delay, in microseconds, of a packet whose every attempt is lost with chance
    /// `per_mille`.
    pub(in crate::sim) fn draw_losses(&mut self, per_mille: u16) -> u64 {
        /// Caps the delay. A year is effectively never, and sums of such delays do not overflow.
        const YEAR_US: u64 = 365 * 86_400 * 1_000_000;
        let mut delay_us = 0;
        let mut timeout = FIRST_RETRANSMISSION_US;
        while self.rng.below(1000) < u64::from(per_mille.min(990)) {
            delay_us = (delay_us + timeout).min(YEAR_US);
            timeout = (timeout * 2).min(YEAR_US);
        }
        delay_us
    }
    /// Records a delivered or dropped packet, if packet watching is on.
    pub(in crate::sim) fn record_packet(&mut self, info: &PacketInfo) {
        const KEPT: usize = 256;
        if let Some(recent) = &mut self.recent_packets {
            if recent.len() == KEPT {
                recent.pop_front();
            }
            recent.push_back(info.clone());
        }
    }
}

#[inline]
pub(in crate::sim) fn draw_latency(Latency { base_us, jitter_us }: Latency, rng: &mut Rng) -> u64 {
    base_us + if jitter_us == 0 { 0 } else { rng.below(jitter_us) }
}

/// Maps an IP address to the networks and namespaces that it is assigned in.
pub(in crate::sim) type AddressIndex = BTreeMap<Ipv4Addr, Vec<(NetworkIx, NamespaceIx)>>;

/// Builds the address index, so that opening a connection need not search up to a thousand namespaces.
pub(in crate::sim) fn build_address_index(spec: &Spec) -> AddressIndex {
    let mut holders = AddressIndex::new();
    for (n, namespace) in spec.namespaces.iter().enumerate() {
        for &(network, ip) in &namespace.addresses {
            holders.entry(ip).or_default().push((network, NamespaceIx(n as u16)));
        }
    }
    holders
}

pub(in crate::sim) fn servers_by_port(spec: &Spec) -> BTreeMap<u16, Vec<ContainerIx>> {
    let mut ports: BTreeMap<u16, Vec<ContainerIx>> = BTreeMap::new();
    for (n, container) in spec.containers.iter().enumerate() {
        let Program::Server(server) = &container.program else { continue };
        for port in [server.config.port, server.config.bus_port()] {
            ports.entry(port).or_default().push(ContainerIx(n as u16));
        }
    }
    ports
}

/// The delay before the first retransmission of data.
pub(in crate::sim) const FIRST_RETRANSMISSION_US: u64 = 200_000;
/// The delay before the first retransmission of a SYN.
pub(in crate::sim) const FIRST_SYN_RETRY_US: u64 = 1_000_000;
/// The maximum delay between two retransmissions.
pub(in crate::sim) const MAX_RETRANSMISSION_US: u64 = 120_000_000;
