//! Predictions from the current state: which server a connection would reach, and which containers are about to start
//! or stop.

use crate::node::clients::PausePurpose;
use crate::node::io::Port;
use crate::sim::World;
use crate::sim::connection::EndpointOwner;
use crate::sim::route::NetworkRoute;
use crate::sim::runtime::RuntimeState;
use slotlab_common::model::Config;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Host, HostPort};
use std::net::{IpAddr, SocketAddrV4};

impl World {
    /// The server that would accept a connection to this address, if no network rule were in the way.
    pub(crate) fn listener_for(&self, from: Place, to: HostPort) -> Option<(ContainerIx, Port)> {
        let ip = match to.host() {
            Host::Ip(IpAddr::V4(ip)) => ip,
            Host::Ip(IpAddr::V6(_)) => return None,
            Host::Name(name) => self.resolve(from, name.as_str())?,
        };
        match self.route(self.namespace_ref(from), None, SocketAddrV4::new(ip, to.port())) {
            NetworkRoute::Reachable { namespace, address, .. } => self
                .listener(namespace, address)
                .filter(|_| !self.is_vacated(EndpointOwner::Unowned, namespace.namespace, address)),
            NetworkRoute::NoRoute | NetworkRoute::Unreachable | NetworkRoute::Dropped => None,
        }
    }

    /// Whether a container is starting, or will start without further action.
    pub(crate) fn will_start(&self, ix: ContainerIx) -> bool {
        let (runtime, container) = (self.runtime(ix), &self.spec.containers[usize::from(ix.0)]);
        let starts_with_outer = || container.parent.is_some_and(|outer| self.will_start(outer));
        match runtime.state {
            RuntimeState::Starting | RuntimeState::Loading => true,
            RuntimeState::Absent | RuntimeState::Created if runtime.incarnation == 0 => {
                !container.starts_stopped
            }
            RuntimeState::Created => !runtime.stopped,
            RuntimeState::Absent | RuntimeState::Exited(_) => starts_with_outer(),
            RuntimeState::Serving(_) | RuntimeState::Job(_) | RuntimeState::Idle => {
                runtime.restarting
            }
        }
    }

    /// Whether a server still runs, but was told to stop.
    pub(crate) fn is_stopping(&self, ix: ContainerIx) -> bool {
        self.node(ix).is_some_and(|node| {
            self.runtime(ix).stopped
                || node.clients().pause_for(self.now, PausePurpose::Shutdown).is_some()
        })
    }

    /// A server's settings, or those that it would start with.
    pub(crate) fn config_of(&self, ix: ContainerIx) -> Option<&Config> {
        let server = self.server(ix)?;
        let rewritten = || self.disks.get(&server.disk)?.redis_conf.as_deref();
        Some(self.node(ix).map(|node| node.config()).or_else(rewritten).unwrap_or(&server.config))
    }
}
