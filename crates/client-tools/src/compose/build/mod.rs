//! Builds a simulation `Spec` from a parsed Compose project.
//!
//! Containers appear in the spec in file order, and get their addresses in start order. Anything that cannot be built
//! is left out with a diagnostic, and the rest still starts.

mod checks;
mod create_output;
mod dry_run;
mod gaps;
mod health;
mod images;
mod job;
mod launch;
mod limits;
mod names;
mod namespaces;
mod network;
mod order;
mod paths;
mod programs;
mod routes;
mod server;
mod server_files;
mod start_errors;

use super::Configs;

use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::env::{Env, shorten};
use super::image_contents::ImageContents;
use super::lab::LabFile;
use super::model::{ComposeService, Project};
use images::{ImageStore, MAX_ENV_BYTES, environment};
use launch::{ContainerContext, Launch, StartTemplate, command_place};
use namespaces::Namespaces;
use network::Networks;
pub(super) use network::normalized_name;
use order::StartOrder;
use routes::Routes;
use slotlab_common::model::Spec;
use slotlab_common::model::files::Files;
use slotlab_common::model::spec::{
    Container, ContainerIx, Dependency, DependencyCondition, Latency, Program, RandomDelay,
    Restart, Server,
};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;
use std::sync::Arc;

/// The most containers of a project.
const MAX_CONTAINERS: usize = 2000;

/// The inputs for building a project, besides its Compose files.
pub(super) struct BuildInputs<'a> {
    pub(super) files: &'a Files,
    pub(super) lab: &'a LabFile,
    /// How the version of its servers is chosen.
    pub(super) server: Option<super::server_choice::ServerChoice>,
    pub(super) env: &'a Env,
    /// The existing containers and networks that the project joins, if any.
    pub(super) running: Option<&'a Spec>,
}

/// A container that is being built, with its settings from the project's files.
struct PlannedContainer<'a> {
    service: &'a ComposeService,
    /// The index of its service among the active services.
    service_index: usize,
    /// Which of its service's containers it is, from 0.
    number: u16,
    name: String,
    start_template: Arc<StartTemplate>,
    launch: Launch,
    /// For an additional program, the index of the container that it runs in.
    parent_container: Option<usize>,
    /// Whether it runs something that is not simulated. Diagnostics that would depend on that are suppressed.
    has_unknown_program: bool,
    /// Whether it has a script that is not simulated, and that certainly fails or never ends.
    never_succeeds: bool,
    /// Whether it is created but not started.
    is_down: bool,
    /// Its server, if it runs one.
    server: Option<server::BuiltServer>,
}

/// Builds the spec of `project`, and lists each server's configuration file. Returns `None` if nothing can run.
pub(super) fn build(
    project: &Project,
    inputs: &BuildInputs,
    diagnostics: &mut Diagnostics,
) -> Option<(Spec, Configs)> {
    let BuildInputs { files, lab, env, running, .. } = *inputs;
    let prefix = project_name(project, lab, env, diagnostics);
    let services = active_services(project, &profiles(lab, env), diagnostics);
    let order = order::order(project, &services, diagnostics);
    let mut planned =
        plan(&services, &ImageStore { project, prefix: &prefix, inputs }, diagnostics)?;
    planned.iter_mut().for_each(|it| it.is_down = lab.stopped.contains(&it.service.name));
    let mut networks = Networks::new(project, &prefix, &services, running, diagnostics);
    let mut spaces = Namespaces::new(&services, &order, &planned, &mut networks, diagnostics);
    launch_all(&mut planned, &mut spaces, &networks, (files, project), diagnostics);
    let mut config_cache = server::ConfigCache::new();
    for planned in &mut planned {
        planned.build_server(
            files,
            &project.configs,
            (lab, inputs.server),
            &mut config_cache,
            diagnostics,
        );
    }
    names::name_programs(&mut planned);
    start_errors::check(&planned, inputs, diagnostics);
    start_errors::check_definitions(project, &services, inputs, diagnostics);
    programs::check(&planned, inputs, project, diagnostics);
    limits::report(&mut planned, diagnostics);
    let mut host = host_addresses(&planned, &networks, diagnostics);
    let earlier = running.iter().flat_map(|spec| &spec.host_addresses);
    host.extend(earlier.filter(|ip| !host.contains(ip)).collect::<Vec<_>>());
    let routes =
        Routes { planned: &planned, namespaces: &spaces, networks: &networks.list, host: &host };
    job::check(project, &routes, diagnostics);
    let pinned = create_output::read(project, files, &routes, diagnostics);
    checks::check(&planned, &spaces, diagnostics);
    health::check(&services, &planned, &spaces, diagnostics);
    if running.is_none() && planned.iter().all(|it| it.server().is_none_or(limits::is_tls_only)) {
        report_no_servers(project, &planned, diagnostics);
        return None;
    }
    let mut containers: Vec<Container> =
        (0..planned.len()).map(|ix| container(ix, &planned, &spaces, &order)).collect();
    gaps::record(&planned, project, inputs, &mut containers);
    let config = |(ix, planned): (usize, &PlannedContainer<'_>)| {
        let file = planned.server.as_ref()?.file.as_ref()?;
        Some((ContainerIx(ix as u16), file.to_string()))
    };
    let configs = planned.iter().enumerate().filter_map(config).gather();
    let spec = Spec {
        project: prefix,
        start: lab.start_time(),
        networks: networks.list,
        namespaces: spaces.list,
        containers,
        host_addresses: host,
        shared_nodes_conf: files.get(&lab.shared_nodes_conf).map(Arc::from),
        latency: Latency::default(),
        disk_sync: RandomDelay::none(),
        wake_up_delay: RandomDelay::none(),
    };
    Some((create_output::apply(spec, &pinned), configs))
}

/// The command, variables and files that the containers of a service start with.
pub(super) fn service_start(
    project: &Project,
    inputs: &BuildInputs,
    name: &str,
) -> Option<StartCommand> {
    let diagnostics = &mut Diagnostics::default();
    let service = project.services.iter().find(|service| service.name == name)?;
    let prefix = project_name(project, inputs.lab, inputs.env, diagnostics);
    let image = ImageStore { project, prefix: &prefix, inputs }.of(service, diagnostics);
    let variables = environment(service, inputs, &mut { MAX_ENV_BYTES }, diagnostics).all();
    let mounted = paths::mounted(inputs.files, &project.configs, service);
    Some(launch::start_template(service, image, variables).start(mounted))
}

pub(super) fn service_images(
    project: &Project,
    inputs: &BuildInputs,
) -> Vec<(String, ImageContents)> {
    let diagnostics = &mut Diagnostics::default();
    let prefix = project_name(project, inputs.lab, inputs.env, diagnostics);
    let store = ImageStore { project, prefix: &prefix, inputs };
    project.services.iter().map(|it| (it.name.clone(), store.of(it, diagnostics))).collect()
}

/// The project's name, from `COMPOSE_PROJECT_NAME`, the Compose file or the directory, in that order.
fn project_name(
    project: &Project,
    lab: &LabFile,
    env: &Env,
    diagnostics: &mut Diagnostics,
) -> String {
    const VARIABLE: &str = "COMPOSE_PROJECT_NAME";
    let Some(given) = env.get(VARIABLE).filter(|name| !name.is_empty()) else {
        return network::normalized_name(project.name.as_deref().unwrap_or(&lab.project));
    };
    let name = network::normalized_name(given);
    if name != given {
        diagnostics.add(
            &env.place(VARIABLE),
            DiagnosticCode::ProjectNameInvalid,
            [("name", shorten(given))],
        );
    }
    name
}

/// The active profiles: those asked for, or else those of the environment.
fn profiles(lab: &LabFile, env: &Env) -> Vec<String> {
    if !lab.profiles.is_empty() {
        return lab.profiles.clone();
    }
    let names = env.get("COMPOSE_PROFILES").unwrap_or_default();
    names.split(',').map(|name| name.trim().to_owned()).collect()
}

/// The services that `docker compose up` starts.
fn active_services<'a>(
    project: &'a Project,
    profiles: &[String],
    diagnostics: &mut Diagnostics,
) -> Vec<&'a ComposeService> {
    let has_wildcard = profiles.iter().any(|name| name == "*");
    let is_active = |service: &&ComposeService| {
        has_wildcard
            || service.profiles.is_empty()
            || service.profiles.iter().any(|name| profiles.contains(name))
    };
    for service in project.services.iter().filter(|service| !is_active(service)) {
        let profile = service.profiles.join(", ");
        let args = [("service", service.name.clone()), ("profile", profile)];
        diagnostics.add(&service.at, DiagnosticCode::ProfileInactive, args);
    }
    project.services.iter().filter(is_active).collect()
}

/// The containers of `services`; none if there are too many.
fn plan<'a>(
    services: &[&'a ComposeService],
    images: &ImageStore,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<PlannedContainer<'a>>> {
    let count: u64 = services.iter().map(|service| service.replicas as u64).sum();
    if let Some(last) = services
        .iter()
        .max_by_key(|service| service.replicas)
        .filter(|_| (MAX_CONTAINERS as u64) < count)
    {
        let args = [("count", count.to_string()), ("limit", MAX_CONTAINERS.to_string())];
        diagnostics.add(&last.at, DiagnosticCode::TooManyContainers, args);
        return None;
    }
    let mut planned = Vec::new();
    let mut budget = MAX_ENV_BYTES;
    for (of, &service) in services.iter().enumerate() {
        let container_env = environment(service, images.inputs, &mut budget, diagnostics);
        let image = images.of(service, diagnostics);
        let start_template = Arc::new(launch::start_template(service, image, container_env.all()));
        for number in 0..service.replicas as u16 {
            let name = names::container_name(service, number, images.prefix, diagnostics);
            planned.push(PlannedContainer {
                service,
                service_index: of,
                number,
                name,
                start_template: start_template.clone(),
                launch: Launch::Other,
                parent_container: None,
                has_unknown_program: false,
                never_succeeds: false,
                is_down: false,
                server: None,
            });
        }
    }
    names::check_unique_names(&planned, diagnostics);
    Some(planned)
}

/// The maximum number of containers whose scripts are analysed.
const MAX_SCRIPTS: usize = 300;

/// Determines the programs of each container. Additional programs are appended to `planned` after all containers.
fn launch_all<'a>(
    planned: &mut Vec<PlannedContainer<'a>>,
    spaces: &mut Namespaces,
    networks: &Networks,
    (files, project): (&Files, &Project),
    diagnostics: &mut Diagnostics,
) {
    let mut script_count = 0;
    for ix in 0..planned.len() {
        let it = &planned[ix];
        let (service, start_template) = (it.service, it.start_template.clone());
        start_template.check_variables(service, diagnostics);
        if let Some(launch) = start_template.direct_program() {
            if launch == Launch::Other {
                start_template.report_unknown_image(service, diagnostics);
            }
            planned[ix].launch = launch;
            continue;
        }
        script_count += 1;
        if MAX_SCRIPTS < script_count {
            let service = [("service", service.name.clone())];
            diagnostics.add_once(command_place(it.service), DiagnosticCode::ScriptSpent, service);
            planned[ix].has_unknown_program = true;
            continue;
        }
        let addresses = spaces.of(ix).addresses.iter().map(|(_, ip)| ip.to_string()).collect();
        let resolve = |name: &str| {
            let addresses: Vec<String> =
                spaces.resolve(ix, name, &networks.list).iter().map(Ipv4Addr::to_string).collect();
            (!addresses.is_empty()).then(|| addresses.join(" "))
        };
        let context = ContainerContext {
            hostname: service.hostname.clone().unwrap_or_else(|| it.name.clone()),
            addresses,
            mounted: paths::mounted(files, &project.configs, service),
            resolve: &resolve,
            origin: &|text| {
                files.iter().find(|(_, other)| *other == text).map(|(path, _)| path.to_owned())
            },
        };
        let launch_plan = start_template.launch(service, context, diagnostics);
        if launch_plan.is_sentinel {
            let name = [("service", service.name.clone())];
            diagnostics.add_once(command_place(service), DiagnosticCode::Sentinel, name);
        }
        planned[ix].launch = launch_plan.main;
        planned[ix].has_unknown_program = launch_plan.has_unknown_program;
        planned[ix].never_succeeds = launch_plan.never_succeeds;
        for launch in launch_plan.additional {
            let parent = &planned[ix];
            planned.push(PlannedContainer {
                name: parent.name.clone(),
                start_template: start_template.clone(),
                launch,
                parent_container: Some(ix),
                never_succeeds: false,
                is_down: false,
                server: None,
                ..*parent
            });
            spaces.by_container.push(spaces.by_container[ix]);
        }
    }
}

/// The announced addresses that are in none of the project's networks. They are assumed to belong to the host.
fn host_addresses(
    planned: &[PlannedContainer],
    networks: &Networks,
    diagnostics: &mut Diagnostics,
) -> Vec<Ipv4Addr> {
    let mut found = BTreeSet::new();
    for built in planned.iter().filter_map(|it| it.server.as_ref()) {
        let announced = built.server.config.announce_ip.as_ref().and_then(|ip| ip.parse().ok());
        let Some(ip) = announced.filter(|ip: &Ipv4Addr| !ip.is_loopback() && !ip.is_unspecified())
        else {
            continue;
        };
        if !networks.list.is_empty() && !networks.contains(ip) && found.insert(ip) {
            let address = [("address", ip.to_string())];
            diagnostics.add(
                built.place("cluster-announce-ip"),
                DiagnosticCode::AnnounceHost,
                address,
            );
        }
    }
    found.into_iter().collect()
}

/// Reports why the project has no server.
fn report_no_servers(
    project: &Project,
    planned: &[PlannedContainer],
    diagnostics: &mut Diagnostics,
) {
    let profiles: BTreeSet<&str> =
        project.services.iter().flat_map(|service| &service.profiles).map(String::as_str).gather();
    if planned.is_empty() && !profiles.is_empty() {
        let profiles = profiles.into_iter().collect::<Vec<_>>().join(",");
        diagnostics.add(&project.at, DiagnosticCode::ProfilesInactive, [("profiles", profiles)]);
    } else if !planned.iter().any(|it| it.has_unknown_program || it.start_template.may_be_redis()) {
        diagnostics.add(&project.at, DiagnosticCode::NoRedis, []);
    }
}

fn container(
    ix: usize,
    planned: &[PlannedContainer],
    spaces: &Namespaces,
    order: &StartOrder,
) -> Container {
    let it = &planned[ix];
    let mut depends_on = Vec::new();
    let dependencies = if it.parent_container.is_some() {
        &[]
    } else {
        order.dependencies[it.service_index].as_slice()
    };
    for &dependency_ix in dependencies {
        let condition = start_condition(it.service, planned, dependency_ix);
        for (container_ix, other) in planned.iter().enumerate() {
            if other.service_index == dependency_ix && other.parent_container.is_none() {
                depends_on
                    .push(Dependency { container: ContainerIx(container_ix as u16), condition });
            }
        }
    }
    let program = match (&it.launch, &it.server) {
        (_, Some(built)) => Program::Server(Box::new(built.server.clone())),
        (Launch::Cli { argv, stdin, sleep }, None) => {
            Program::Cli { argv: argv.clone(), stdin: stdin.clone(), sleep: *sleep }
        }
        (Launch::Shell { start, .. }, None) => Program::Shell(Box::new(StartCommand::clone(start))),
        (Launch::Server { .. } | Launch::Other, None) => {
            let image = it.service.image.as_ref().map_or("", |text| text.value.as_str());
            Program::Other { image: image.into() }
        }
    };
    Container {
        service: match it.parent_container {
            Some(_) => it
                .name
                .rsplit_once(':')
                .map_or_else(|| it.name.clone(), |(_, port)| format!("{}:{port}", it.service.name)),
            None => it.service.name.clone(),
        },
        name: it.name.clone(),
        namespace: spaces.by_container[ix],
        depends_on,
        restart: if it.parent_container.is_some() { Restart::No } else { it.service.restart },
        program,
        parent: it.parent_container.map(|ix| ContainerIx(ix as u16)),
        starts_stopped: it.is_down,
        variables: it.start_template.for_exec(),
    }
}

/// The state that the service with index `dependency_ix` must reach before `service` starts.
fn start_condition(
    service: &ComposeService,
    planned: &[PlannedContainer],
    dependency_ix: usize,
) -> DependencyCondition {
    use super::model::Condition;
    let Some(other) = planned.iter().find(|planned| planned.service_index == dependency_ix) else {
        return DependencyCondition::Started;
    };
    let dependency =
        service.depends_on.iter().find(|dependency| dependency.service.value == other.service.name);
    // A job that is not simulated is assumed to succeed at once.
    let is_skipped = other.launch == Launch::Other && !other.never_succeeds;
    match (dependency.map(|dependency| dependency.condition), other.service.health) {
        (Some(Condition::Healthy), Some(interval)) => DependencyCondition::Healthy { interval },
        (Some(Condition::Completed), _) if !is_skipped => DependencyCondition::Completed,
        _ => DependencyCondition::Started,
    }
}

impl PlannedContainer<'_> {
    fn server(&self) -> Option<&Server> {
        self.server.as_ref().map(|built| &built.server)
    }
}
