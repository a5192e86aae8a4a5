//! Checks the job that creates the cluster: the arguments and timing of `redis-cli --cluster create`, and whether it
//! can reach the nodes that it lists.

use super::dry_run::CliCall;
use super::launch::{Launch, command_place};
use super::{PlannedContainer, start_condition};
use crate::compose::build::routes::Routes;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::env::shorten;
use crate::compose::model::Project;
use slotlab_common::model::spec::{DependencyCondition, Restart};
use slotlab_common::primitives::Millis;
use std::net::IpAddr;

/// The default offset of a node's bus port from its client port.
const BUS_OFFSET: u16 = 10_000;

/// The minimum number of masters that `create` accepts.
const MIN_MASTERS: usize = 3;

/// The maximum number of nodes looked up for one command. No project has more containers.
pub(super) const MAX_NODES: usize = 2000;

/// A `redis-cli --cluster create`.
pub(super) struct CreateJob<'a> {
    pub(super) ix: usize,
    container: &'a PlannedContainer<'a>,
    argv: &'a [String],
    pub(super) nodes: Vec<(&'a str, u16)>,
    pub(super) replicas: usize,
    confirmed: bool,
    sleep: Millis,
    /// Whether its script first checks that the nodes respond.
    waited_for_nodes: bool,
    /// Whether its container exits when it finishes.
    exits: bool,
}

/// Checks every job that creates a cluster.
pub(super) fn check(project: &Project, routes: &Routes, diagnostics: &mut Diagnostics) {
    let planned = routes.planned;
    let jobs: Vec<CreateJob> =
        planned.iter().enumerate().flat_map(|(ix, it)| CreateJob::all(ix, it)).collect();
    let node_count = planned
        .iter()
        .filter(|it| it.server().is_some_and(|server| server.config.cluster_enabled))
        .count();
    let has_unknown = planned.iter().any(|it| it.has_unknown_program);
    // A server that starts with a `nodes.conf` already knows the other nodes.
    let has_nodes_conf =
        |it: &PlannedContainer| it.server().is_some_and(|server| server.nodes_conf.is_some());
    let starts_apart = !has_unknown && !planned.iter().any(has_nodes_conf);
    if jobs.is_empty() && MIN_MASTERS <= node_count && starts_apart {
        diagnostics.add(&project.at, DiagnosticCode::CreateMissing, []);
    }
    // If a script is broken, the arguments that it passes to redis-cli are not reported as well.
    let is_broken = diagnostics.has(DiagnosticCode::ScriptLineEnds);
    let joined = joined_by_job(routes);
    let may_have_replicas =
        jobs.is_empty() || jobs.iter().any(|job| 0 < job.replicas) || joined.contains(&true);
    if may_have_replicas {
        check_masterauth(planned, diagnostics);
    }
    for job in jobs.iter().filter(|_| !is_broken) {
        if let Some(word) = job.invalid_address() {
            let (at, args) =
                (command_place(job.container.service), vec![("address", shorten(&word))]);
            diagnostics.report(at, DiagnosticCode::CreateInvalidAddress, args);
            continue;
        }
        job.check_arguments(planned, diagnostics);
        job.check_timing(planned, diagnostics);
        job.check_nodes(routes, &joined, diagnostics);
    }
}

/// Reports the cluster nodes that could not log in to their master.
fn check_masterauth(planned: &[PlannedContainer], diagnostics: &mut Diagnostics) {
    for built in planned.iter().filter_map(|it| it.server.as_ref()) {
        let config = &built.server.config;
        if config.cluster_enabled && config.requirepass.is_some() && config.masterauth.is_none() {
            diagnostics.add(built.place("requirepass"), DiagnosticCode::MasterauthMissing, []);
        }
    }
}

/// For each container, whether a job joins it with `--cluster add-node` or `CLUSTER MEET`.
fn joined_by_job(routes: &Routes) -> Vec<bool> {
    let mut joined = vec![false; routes.planned.len()];
    let client_port = |it: &PlannedContainer| it.server().map(|server| server.config.port);
    for (from, it) in routes.planned.iter().enumerate() {
        let calls = match &it.launch {
            Launch::Cli { argv, .. } => vec![argv],
            Launch::Shell { calls, .. } => calls.iter().map(|call| &call.argv).collect(),
            Launch::Server { .. } | Launch::Other => Vec::new(),
        };
        for word in calls.into_iter().flat_map(|argv| joined_addresses(argv)) {
            let end = address(&word).and_then(|(host, port)| routes.destination(from, host, port));
            end.into_iter()
                .flat_map(|end| routes.servers(end, client_port))
                .for_each(|ix| joined[ix] = true);
        }
    }
    joined
}

/// The addresses of the nodes that a `redis-cli` introduces to each other.
fn joined_addresses(argv: &[String]) -> Vec<String> {
    let Ok(options) = crate::cli::args::parse(argv) else { return Vec::new() };
    match (&options.cluster, &options.command[..]) {
        (Some(cluster), _) if cluster.name == "add-node" => {
            argv.iter().filter(|word| word.contains(':')).cloned().collect()
        }
        (None, [cluster, meet, host, port, ..])
            if cluster.eq_ignore_ascii_case("cluster") && meet.eq_ignore_ascii_case("meet") =>
        {
            vec![format!("{host}:{port}"), format!("{}:{}", options.host, options.port)]
        }
        _ => Vec::new(),
    }
}

impl<'a> CreateJob<'a> {
    pub(super) fn all(ix: usize, it: &'a PlannedContainer<'a>) -> Vec<CreateJob<'a>> {
        match &it.launch {
            Launch::Cli { argv, stdin, sleep } => {
                let stdin = stdin.as_deref();
                CreateJob::of(ix, it, argv, stdin)
                    .map(|job| CreateJob { sleep: *sleep, ..job })
                    .into_iter()
                    .collect()
            }
            Launch::Shell { calls, ends, .. } => {
                let job = |call: &'a CliCall| {
                    let job = CreateJob::of(ix, it, &call.argv, call.input.as_deref())?;
                    Some(CreateJob {
                        sleep: call.slept,
                        waited_for_nodes: call.waited_for_server,
                        exits: *ends,
                        ..job
                    })
                };
                calls.iter().filter_map(job).collect()
            }
            Launch::Server { .. } | Launch::Other => Vec::new(),
        }
    }

    fn of(
        ix: usize,
        it: &'a PlannedContainer<'a>,
        argv: &'a [String],
        stdin: Option<&str>,
    ) -> Option<CreateJob<'a>> {
        let start = argv.windows(2).position(|two| two[0] == "--cluster" && two[1] == "create")?;
        let after = &argv[start + 2..];
        let is_option = |word: &&String| word.starts_with('-');
        // The nodes are the first words that are no options; an option with a value may come first.
        let addresses: Vec<&String> = after
            .split(|word| word.starts_with('-'))
            .map(|run| run.iter().filter(|word| word.contains(':')).collect::<Vec<_>>())
            .find(|run| !run.is_empty())
            .unwrap_or_default();
        let value = |name: &str| {
            let at = after.iter().position(|word| word == name)?;
            after.get(at + 1).filter(|word| !is_option(word))
        };
        let replicas = value("--cluster-replicas").and_then(|text| text.parse().ok()).unwrap_or(0);
        let has_yes_flag = after.iter().any(|word| word == "--cluster-yes");
        let has_piped_yes = stdin.is_some_and(|text| text.starts_with("yes"));
        let nodes =
            addresses.into_iter().filter_map(|word| address(word)).take(MAX_NODES).collect();
        let (confirmed, sleep) = (has_yes_flag || has_piped_yes, Millis(0));
        Some(CreateJob {
            ix,
            container: it,
            argv,
            nodes,
            replicas,
            confirmed,
            sleep,
            waited_for_nodes: false,
            exits: true,
        })
    }

    /// The first argument that lacks a host or a port. redis-cli stops there.
    fn invalid_address(&self) -> Option<String> {
        let command = crate::cli::args::parse(self.argv).ok()?.cluster?;
        command.args.into_iter().find(|word| !word.contains(':'))
    }

    fn check_arguments(&self, planned: &[PlannedContainer], diagnostics: &mut Diagnostics) {
        let at = command_place(self.container.service);
        let masters = self.nodes.len() / self.replicas.saturating_add(1);
        if masters < MIN_MASTERS {
            let args = [
                ("nodes", self.nodes.len().to_string()),
                ("replicas", self.replicas.to_string()),
                ("masters", masters.to_string()),
            ];
            diagnostics.add(at, DiagnosticCode::CreateTooFewMasters, args);
        }
        if !self.confirmed {
            diagnostics.add(at, DiagnosticCode::CreateUnconfirmed, []);
        }
        let by_name = self.nodes.iter().find(|(host, _)| host.parse::<IpAddr>().is_err());
        // If nodes announce hostnames, using hostnames here needs no hint.
        let announced = planned.iter().filter_map(|it| it.server()?.config.announce_ip.as_ref());
        let announces_names = announced.clone().any(|name| name.parse::<IpAddr>().is_err());
        if let Some((name, _)) = by_name.filter(|(name, _)| !announces_names && !name.is_empty()) {
            diagnostics.add(at, DiagnosticCode::CreateHostname, [("name", (*name).into())]);
        }
        if self.container.service.restart == Restart::Always && self.exits {
            let restart = [("restart", "always".into())];
            diagnostics.add(
                &self.container.service.restart_at,
                DiagnosticCode::CreateRestarts,
                restart,
            );
        }
    }

    /// Reports a job that may start too early: `depends_on` waits until a container runs, not until its server answers.
    fn check_timing(&self, planned: &[PlannedContainer], diagnostics: &mut Diagnostics) {
        let waits_for_health = |name: &str| {
            let target = planned.iter().find(|other| other.belongs_to_service(name));
            target.is_some_and(|other| {
                matches!(
                    start_condition(self.container.service, planned, other.service_index),
                    DependencyCondition::Healthy { .. }
                )
            })
        };
        let dependencies = &self.container.service.depends_on;
        let is_health_checked = !dependencies.is_empty()
            && dependencies.iter().all(|dependency| waits_for_health(&dependency.service.value));
        if self.sleep == Millis(0) && !is_health_checked && !self.waited_for_nodes {
            let at = dependencies
                .first()
                .map_or(&self.container.service.at, |dependency| &dependency.service.at);
            let args = [
                ("service", self.container.service.name.clone()),
                ("nodes", self.nodes.len().to_string()),
            ];
            diagnostics.add(at, DiagnosticCode::CreateBeforeReady, args);
        }
    }

    /// Reports listed nodes that do not exist and, if there are none, cluster nodes that are not listed.
    fn check_nodes(&self, routes: &Routes, joined: &[bool], diagnostics: &mut Diagnostics) {
        let at = command_place(self.container.service);
        let client_port = |it: &PlannedContainer| it.server().map(|server| server.config.port);
        let mut is_listed = joined.to_vec();
        let mut unknown: Vec<String> = Vec::new();
        for &(host, port) in &self.nodes {
            let end = routes.destination(self.ix, host, port);
            let found = end.map(|end| routes.servers(end, client_port)).unwrap_or_default();
            match found.first() {
                None if end.is_some_and(|end| routes.has_unknown_program(end)) => {}
                None => unknown.push(format!("{host}:{port}")),
                Some(&first) => self.check_bus(host, port, first, routes, diagnostics),
            }
            for ix in found {
                is_listed[ix] = true;
            }
        }
        if let Some(first) = unknown.first().cloned() {
            let args = [("address", shorten(&unknown.join(", "))), ("first", first)];
            return diagnostics.add(at, DiagnosticCode::CreateUnknownNode, args);
        }
        for (it, _) in routes.planned.iter().zip(is_listed).filter(|(_, is_listed)| !is_listed) {
            if it.server().is_some_and(|server| server.config.cluster_enabled) {
                let container = [("container", it.name.clone())];
                diagnostics.add(at, DiagnosticCode::CreateLeavesOut, container);
            }
        }
    }

    /// Checks that the bus is reachable. `CLUSTER MEET` uses the same host, with a port 10000 higher.
    fn check_bus(
        &self,
        host: &str,
        port: u16,
        node: usize,
        routes: &Routes,
        diagnostics: &mut Diagnostics,
    ) {
        let it = &routes.planned[node];
        let Some(bus) = port.checked_add(BUS_OFFSET) else { return };
        let bus_port_of =
            |it: &PlannedContainer| it.server().map(|server| server.config.bus_port());
        let end = routes.destination(self.ix, host, bus);
        let is_open = end.is_some_and(|end| routes.servers(end, bus_port_of).contains(&node));
        let is_clustered = it.server().is_some_and(|server| server.config.cluster_enabled);
        if is_clustered && !is_open && !it.has_unknown_program {
            let container_bus = bus_port_of(it).unwrap_or_default();
            let at = it.service.ports.first().map_or(&it.service.at, |port| &port.at);
            let args = [
                ("address", format!("{host}:{bus}")),
                ("publish", format!("{bus}:{container_bus}")),
            ];
            diagnostics.add_once(at, DiagnosticCode::BusPortClosed, args);
        }
    }
}

impl PlannedContainer<'_> {
    fn belongs_to_service(&self, service: &str) -> bool {
        self.service.name == service
    }
}

/// Parses `host:port[@bus]`.
pub(super) fn address(word: &str) -> Option<(&str, u16)> {
    let word = word.rsplit_once('@').map_or(word, |(address, _)| address);
    let (host, port) = word.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}
