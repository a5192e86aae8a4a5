//! Validates a `Spec` before a world is built from it, and provides queries about its servers.
//!
//! The Compose reader only produces valid specs, but one from a link may hold anything. The checks cover what the
//! simulation relies on: indices are in range, durations cannot overflow, and settings have values that Redis accepts.
//! They do not cover whether a cluster will form.

use super::action::Place;
use super::profile::Profile;
use crate::model::Spec;
use crate::model::spec::{
    Container, ContainerIx, DependencyCondition, Latency, Namespace, NetworkIx, Program,
    RandomDelay, Server,
};
use crate::primitives::{Millis, Time};
use std::collections::BTreeSet;

/// The maximum for any duration, in microseconds: one week.
const MAX_DURATION_US: u64 = 7 * 24 * 60 * 60 * 1_000_000;

impl Spec {
    /// Iterates over the containers that run a server, with their indices.
    pub fn servers(&self) -> impl Iterator<Item = (ContainerIx, &Server)> {
        let all = self.containers.iter().enumerate();
        all.filter_map(|(n, container)| match &container.program {
            Program::Server(server) => Some((ContainerIx(n as u16), &**server)),
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => None,
        })
    }

    /// The versions that its servers run, each once, in the order of the servers.
    pub fn profiles(&self) -> Vec<Profile> {
        let mut profiles = Vec::new();
        for profile in self.servers().map(|(_, server)| server.config.profile()) {
            if !profiles.contains(&profile) {
                profiles.push(profile);
            }
        }
        profiles
    }

    /// Sets every server to one version.
    #[must_use]
    pub fn with_profile(mut self, profile: Profile) -> Spec {
        for container in &mut self.containers {
            if let Program::Server(server) = &mut container.program {
                server.config = std::mem::take(&mut server.config).with_profile(profile);
            }
        }
        self
    }

    /// The version of the command-line tool at a place: that of its server, or else of the first one.
    pub fn tool_profile(&self, at: Place) -> Profile {
        let local_server = self.servers().find(|(ix, _)| at == Place::Container(*ix));
        local_server
            .or_else(|| self.servers().next())
            .map(|(_, server)| server.config.profile())
            .unwrap_or_default()
    }

    /// Whether every server starts without a `nodes.conf`.
    pub fn is_fresh(&self) -> bool {
        self.shared_nodes_conf.is_none()
            && self.servers().all(|(_, server)| server.nodes_conf.is_none())
    }

    /// Validates indices, durations, node IDs and settings, but not whether a cluster will form.
    ///
    /// Call it before simulating a specification that was deserialized or built by hand.
    ///
    /// # Errors
    /// The path of the first invalid field, such as `containers[2].namespace`.
    pub fn check(&self) -> Result<(), String> {
        let require = |holds: bool, part: &str| if holds { Ok(()) } else { Err(part.to_owned()) };
        let max_count = usize::from(u16::MAX);
        require(self.start <= Time::LATEST_START, "start")?;
        require(is_valid_latency(self.latency), "latency")?;
        require(is_valid_wait(self.disk_sync), "disk_sync")?;
        require(is_valid_wait(self.wake_up_delay), "wake_up")?;
        require(self.containers.len() < max_count, "containers")?;
        require(self.namespaces.len() < max_count, "namespaces")?;
        require(self.networks.len() < max_count, "networks")?;
        for (n, network) in self.networks.iter().enumerate() {
            require(network.prefix <= 32, &format!("networks[{n}].prefix"))?;
        }
        for (n, namespace) in self.namespaces.iter().enumerate() {
            self.check_namespace(namespace).map_err(|part| format!("namespaces[{n}].{part}"))?;
        }
        let mut ids = BTreeSet::new();
        for (n, container) in self.containers.iter().enumerate() {
            let path_of = |part: &str| format!("containers[{n}].{part}");
            self.check_container(container).map_err(|part| path_of(&part))?;
            if let Program::Server(server) = &container.program {
                let is_unique = server.node_id.is_none_or(|id| ids.insert(id));
                require(is_unique, &path_of("program.node_id"))?;
            }
        }
        Ok(())
    }

    fn check_namespace(&self, namespace: &Namespace) -> Result<(), String> {
        if namespace.owner.is_some_and(|ix| self.container(ix).is_none()) {
            return Err("owner".into());
        }
        let has_network = |&(NetworkIx(net), _): &_| usize::from(net) < self.networks.len();
        if namespace.addresses.iter().all(has_network) { Ok(()) } else { Err("addresses".into()) }
    }

    fn check_container(&self, container: &Container) -> Result<(), String> {
        // The index one past the last is valid: it means the host's namespace, if none is listed.
        if self.namespaces.len() < usize::from(container.namespace.0) {
            return Err("namespace".into());
        }
        let are_dependencies_valid = container.depends_on.iter().all(|dependency| {
            let is_valid_condition = match dependency.condition {
                // The health check repeats after each interval, so an interval of zero would loop forever.
                DependencyCondition::Healthy { interval } => {
                    interval != Millis(0) && is_valid_duration(interval)
                }
                DependencyCondition::Started | DependencyCondition::Completed => true,
            };
            is_valid_condition && self.container(dependency.container).is_some()
        });
        if !are_dependencies_valid {
            return Err("depends_on".into());
        }
        let is_top_level =
            |ix: ContainerIx| self.container(ix).is_some_and(|other| other.parent.is_none());
        if container.parent.is_some_and(|ix| !is_top_level(ix)) {
            return Err("inside".into());
        }
        match &container.program {
            Program::Server(server) => match server.config.first_invalid_directive() {
                Some(directive) => Err(format!("program.config.{directive}")),
                None => Ok(()),
            },
            Program::Cli { sleep, .. } if !is_valid_duration(*sleep) => Err("program.sleep".into()),
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => Ok(()),
        }
    }
}

fn is_valid_latency(latency: Latency) -> bool {
    latency.base_us <= MAX_DURATION_US && latency.jitter_us <= MAX_DURATION_US
}

/// Whether a delay is within the limit. Its random part can be up to 64 times `median_us`.
fn is_valid_wait(delay: RandomDelay) -> bool {
    delay.base_us <= MAX_DURATION_US && delay.median_us <= MAX_DURATION_US / 64
}

fn is_valid_duration(span: Millis) -> bool {
    span.0 <= MAX_DURATION_US / 1000
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Config;
    use crate::model::spec::{Dependency, NamespaceIx};
    use crate::primitives::NodeId;
    use std::net::Ipv4Addr;

    fn spec() -> Spec {
        let at = [7001, 7002].map(|port| (Ipv4Addr::LOCALHOST, port));
        Spec::loopback(Time::from_unix_s(1), &Config::default(), &at)
    }

    fn check(part: &str, change: impl FnOnce(&mut Spec)) {
        let mut spec = spec();
        assert_eq!(spec.check(), Ok(()));
        change(&mut spec);
        assert_eq!(spec.check(), Err(part.to_owned()));
    }

    fn config(spec: &mut Spec) -> &mut Config {
        match &mut spec.containers[1].program {
            Program::Server(server) => &mut server.config,
            Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => {
                unreachable!("it is a server")
            }
        }
    }

    #[test]
    fn a_recording_is_validated_before_it_is_replayed() {
        check("start", |spec| spec.start = Time(u64::MAX));
        check("latency", |spec| spec.latency.base_us = u64::MAX);
        check("disk_sync", |spec| spec.disk_sync.median_us = u64::MAX);
        check("wake_up", |spec| spec.wake_up_delay.base_us = u64::MAX);
        check("namespaces[0].owner", |spec| spec.namespaces[0].owner = Some(ContainerIx(2)));
        check("namespaces[0].addresses", |spec| {
            spec.namespaces[0].addresses = vec![(NetworkIx(0), Ipv4Addr::LOCALHOST)];
        });
        check("containers[1].namespace", |spec| spec.containers[1].namespace = NamespaceIx(2));
        let wait = |on: u16, ms: u64| {
            let condition = DependencyCondition::Healthy { interval: Millis(ms) };
            vec![Dependency { container: ContainerIx(on), condition }]
        };
        check("containers[0].depends_on", |spec| spec.containers[0].depends_on = wait(9, 1));
        check("containers[0].depends_on", |spec| spec.containers[0].depends_on = wait(1, 0));
        check("containers[1].program.node_id", |spec| {
            for container in &mut spec.containers {
                if let Program::Server(server) = &mut container.program {
                    server.node_id = Some(NodeId([1; 20]));
                }
            }
        });
    }

    #[test]
    fn a_setting_must_be_one_that_redis_takes() {
        check("containers[1].program.config.cluster-replica-validity-factor", |spec| {
            config(spec).replica_validity_factor = u32::MAX;
        });
        check("containers[1].program.config.cluster-announce-ip", |spec| {
            config(spec).announce_ip = Some("1.2.3.4\n".into());
        });
        check("containers[1].program.config.cluster-announce-hostname", |spec| {
            config(spec).announce_hostname = Some("a b".into());
        });
        check("containers[1].program.config.no-such", |spec| {
            config(spec).others.push(("no-such".into(), "1".into()));
        });
    }
}
