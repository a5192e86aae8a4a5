//! Simulates `docker inspect`, `docker network inspect` and `docker port`. Only fields about names, state and addresses
//! are included.

use super::args::{DockerTool, Invocation};
use super::json::{Json, object};
use super::tables::cell;
use super::template::Template;
use super::{container_id, containers, long_id};
use crate::sim::terminal::processes::FIRST_PID;
use crate::sim::terminal::{Failure, Outcome};
use crate::sim::{ContainerState, World};
use slotlab_common::model::spec::{ContainerIx, Network, Publish};
use slotlab_common::primitives::order::Arrange;
use std::net::Ipv4Addr;

impl World {
    pub(super) fn docker_inspect(&self, call: &Invocation) -> Result<Outcome, Failure> {
        if call.names.is_empty() {
            return Err(Failure::Error(format!(
                "\"{}\" requires at least 1 argument.",
                call.title()
            )));
        }
        let (mut found, mut err) = (Vec::new(), String::new());
        for name in &call.names {
            let container = self
                .find_existing(name)
                .ok()
                .filter(|_| call.verb == "inspect")
                .map(|ix| self.container_json(ix));
            match container.or_else(|| Some(self.network_json(self.find_network(name)?))) {
                Some(value) => found.push(value),
                None if call.verb == "inspect" => {
                    err += &format!("Error: No such object: {name}\n")
                }
                None => err += &format!("Error response from daemon: network {name} not found\n"),
            }
        }
        let Some(format) = call.value("format") else {
            return Ok(Outcome::with_errors(Json::List(found).to_json(Some(0)) + "\n", err));
        };
        let template = Template::parse(if format == "json" { "[{{json .}}]" } else { format });
        let lines = found.iter().map(|value| Some(template.as_ref()?.render(value)? + "\n"));
        let out = lines
            .collect::<Option<String>>()
            .ok_or_else(|| call.unsupported(&format!("--format {format}")))?;
        Ok(Outcome::with_errors(out, err))
    }

    /// The networks and IP addresses of a container. Empty unless it owns its network namespace.
    pub(super) fn attachments(&self, ix: ContainerIx) -> Vec<(&Network, Ipv4Addr)> {
        let owned = self.spec.namespaces.iter().filter(|owned| owned.owner == Some(ix));
        let addresses =
            owned.flat_map(|owned| &owned.addresses).filter(|_| !self.is_disconnected(ix));
        addresses.map(|(net, ip)| (&self.spec.networks[usize::from(net.0)], *ip)).collect()
    }

    /// The ports that a container publishes while it is up, ordered by container port.
    fn published(&self, ix: ContainerIx) -> Vec<Publish> {
        let owned =
            self.spec.namespaces.iter().filter(|owned| owned.owner == Some(ix) && self.is_up(ix));
        let mut all: Vec<Publish> = owned.flat_map(|owned| owned.published.clone()).collect();
        all.arrange_by(|owned| owned.container_port);
        all
    }

    pub(super) fn docker_port(
        &self,
        call: &Invocation,
        scope: &[ContainerIx],
    ) -> Result<Outcome, Failure> {
        let wanted = call.names.get(1).map(|port| port.trim_end_matches("/tcp"));
        let line = |publish: &Publish| match wanted {
            None => Some(format!(
                "{}/tcp -> {}:{}\n",
                publish.container_port, publish.host_ip, publish.host_port
            )),
            Some(port) => (publish.container_port.to_string() == port)
                .then(|| format!("{}:{}\n", publish.host_ip, publish.host_port)),
        };
        let out: String = self
            .published(call.first_container(&self.spec, scope)?)
            .iter()
            .filter_map(line)
            .collect();
        match (wanted, call.tool) {
            (Some(port), DockerTool::Docker) if out.is_empty() => Err(Failure::Error(format!(
                "no public port '{port}' published for {}",
                call.names[0]
            ))),
            _ => Ok(Outcome::with_output(&out)),
        }
    }

    fn state_json(&self, ix: ContainerIx) -> Json {
        let state = cell(self, ix, "State");
        let is_up = self.runtime(ix).is_up();
        let code = if let ContainerState::Exited(code) = self.state(ix) { code } else { 0 };
        object(vec![
            ("Status", state.as_str().into()),
            ("Running", Json::Bool(is_up)),
            ("Paused", Json::Bool(state == "paused")),
            ("Restarting", Json::Bool(state == "restarting")),
            ("Pid", Json::Number(if is_up { i64::from(FIRST_PID) + i64::from(ix.0) } else { 0 })),
            ("ExitCode", Json::Number(code.into())),
        ])
    }

    fn container_json(&self, ix: ContainerIx) -> Json {
        let (own, is_up) = (&self.spec.containers[usize::from(ix.0)], self.runtime(ix).is_up());
        let address = |ip: Ipv4Addr| Json::Text(if is_up { ip.to_string() } else { String::new() });
        let endpoint = |&(network, ip): &(&Network, Ipv4Addr)| {
            let prefix = Json::Number(if is_up { network.prefix.into() } else { 0 });
            let id = long_id("network", &network.name).into();
            let fields = vec![
                ("NetworkID", id),
                ("Gateway", address(network.gateway)),
                ("IPAddress", address(ip)),
                ("IPPrefixLen", prefix),
            ];
            (network.name.clone(), object(fields))
        };
        let binding = |own: &Publish| {
            let host = object(vec![
                ("HostIp", own.host_ip.to_string().into()),
                ("HostPort", own.host_port.to_string().into()),
            ]);
            (format!("{}/tcp", own.container_port), Json::List(vec![host]))
        };
        let attachments = self.attachments(ix);
        // Only the default bridge fills the top-level address.
        let bridge = attachments.iter().find(|(network, _)| network.name == "bridge");
        let network = object(vec![
            ("Ports", Json::Object(self.published(ix).iter().map(binding).collect())),
            ("SecondaryIPAddresses", Json::Null),
            ("IPAddress", bridge.map_or("".into(), |(_, ip)| address(*ip))),
            ("Networks", Json::Object(attachments.iter().map(endpoint).collect())),
        ]);
        let labels = self.project_of(ix).into_iter().flat_map(|project| {
            [
                ("com.docker.compose.project", project.into()),
                ("com.docker.compose.service", own.service.as_str().into()),
            ]
        });
        let config = object(vec![
            ("Hostname", cell(self, ix, "ID").into()),
            (
                "Env",
                Json::List(
                    slotlab_client_tools::compose::gaps::visible_variables(own)
                        .map(|(name, value)| format!("{name}={value}").into())
                        .collect(),
                ),
            ),
            ("Image", cell(self, ix, "Image").into()),
            ("Labels", object(labels.collect())),
        ]);
        let (id, name) = (container_id(&self.spec, ix).into(), format!("/{}", own.name).into());
        object(vec![
            ("Id", id),
            ("State", self.state_json(ix)),
            ("Name", name),
            ("Config", config),
            ("NetworkSettings", network),
        ])
    }

    fn network_json(&self, network: &Network) -> Json {
        let member = |ix: ContainerIx| {
            let (_, ip) = self
                .attachments(ix)
                .into_iter()
                .find(|(attached, _)| attached.name == network.name && self.runtime(ix).is_up())?;
            let address = format!("{ip}/{}", network.prefix).into();
            let fields = vec![
                ("Name", cell(self, ix, "Name").into()),
                ("IPv4Address", address),
                ("IPv6Address", "".into()),
            ];
            Some((container_id(&self.spec, ix), object(fields)))
        };
        let mut members: Vec<(String, Json)> =
            containers(&self.spec).into_iter().filter_map(member).collect();
        members.arrange(|a, b| a.0.cmp(&b.0));
        let subnet = format!("{}/{}", network.subnet, network.prefix).into();
        let pool =
            object(vec![("Subnet", subnet), ("Gateway", network.gateway.to_string().into())]);
        object(vec![
            ("Name", network.name.as_str().into()),
            ("Id", long_id("network", &network.name).into()),
            ("Scope", "local".into()),
            ("Driver", "bridge".into()),
            (
                "IPAM",
                object(vec![("Driver", "default".into()), ("Config", Json::List(vec![pool]))]),
            ),
            ("Containers", Json::Object(members)),
        ])
    }
}
