//! Tests that Slotlab reads generated Compose projects as `docker compose config` does.
//!
//! Compose's results are recorded in `tests/cases/compose-config.jsonl`. With `COMPOSE=path/to/docker-compose` the
//! program itself is asked, for `SEEDS` projects; `REWRITE=1` then records its answers.

mod generate;

use generate::{Project, project};
use serde_json::{Map, Value, json};
use slotlab_client_tools::compose::{self, Caller, Diagnostic, DiagnosticCode, Severity};
use slotlab_common::model::spec::{Container, Restart, Spec};
use std::process::Command;
use std::{env, fs};

const RECORDED: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cases/compose-config.jsonl");
const RECORDED_SEEDS: u64 = 300;
const REFUSED: &str = "refused";

/// The properties of a service that are compared.
struct Service {
    names: Vec<String>,
    command: Value,
    environment: Map<String, Value>,
    ports: Vec<String>,
    restart: String,
    depends_on: Vec<String>,
}

impl Service {
    fn json(mut self) -> Value {
        self.environment.retain(|name, value| name.starts_with('V') && !value.is_null());
        for list in [&mut self.ports, &mut self.depends_on] {
            list.sort();
            list.dedup();
        }
        json!([
            self.names,
            self.command,
            self.environment,
            self.ports,
            self.restart,
            self.depends_on
        ])
    }
}

fn real_service(key: &str, service: &Value) -> Service {
    let text = |value: &Value, default: &str| value.as_str().unwrap_or(default).to_owned();
    let port = |port: &Value| {
        let (ip, published) = (text(&port["host_ip"], "0.0.0.0"), text(&port["published"], ""));
        format!("{ip}:{published}:{}", port["target"])
    };
    let count = service["deploy"]["replicas"].as_u64().or(service["scale"].as_u64()).unwrap_or(1);
    let name = |nth| text(&service["container_name"], &format!("shop-{key}-{nth}"));
    // `config` prints a compose file, in which a dollar sign is doubled.
    let unescaped = |value: &Value| -> Value {
        serde_json::from_str(&value.to_string().replace("$$", "$")).expect("still JSON")
    };
    Service {
        names: (1..=count).map(name).collect(),
        command: unescaped(&service["command"]),
        environment: unescaped(&service["environment"]).as_object().cloned().unwrap_or_default(),
        ports: service["ports"].as_array().into_iter().flatten().map(port).collect(),
        restart: text(&service["restart"], "no"),
        depends_on: service["depends_on"]
            .as_object()
            .into_iter()
            .flat_map(Map::keys)
            .cloned()
            .collect(),
    }
}

fn ask_compose(program: &str, project: &Project) -> Value {
    let folder = env::temp_dir().join(format!("slotlab-compose-config-{}", std::process::id()));
    fs::create_dir_all(&folder).expect("a temporary folder");
    for (path, text) in project.files.iter() {
        fs::write(folder.join(path), text).expect("a temporary file");
    }
    let mut command = Command::new(program);
    command.args(["config", "--format", "json"]).current_dir(&folder);
    let output = command.env_clear().envs(&project.variables).output().expect("Compose runs");
    fs::remove_dir_all(&folder).expect("it can be removed");
    if !output.status.success() {
        return REFUSED.into();
    }
    let config: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    let services = config["services"].as_object().into_iter().flatten();
    services.map(|(key, service)| (key.clone(), real_service(key, service).json())).collect()
}

fn our_service(project: &Project, caller: &Caller, spec: &Spec, first: &Container) -> Service {
    let start = compose::service_start(caller, &project.files, &first.service).expect("it starts");
    let published = &spec.namespaces[first.namespace.0 as usize].published;
    let same = spec.containers.iter().filter(|other| other.service == first.service);
    let service_of = |ix| spec.container(ix).expect("a container").service.clone();
    Service {
        names: same.map(|container| container.name.clone()).collect(),
        command: start
            .argv
            .iter()
            .skip_while(|word| word.ends_with("entrypoint.sh"))
            .cloned()
            .collect(),
        environment: start
            .variables
            .into_iter()
            .map(|(name, value)| (name, value.into()))
            .collect(),
        ports: published
            .iter()
            .map(|port| format!("{}:{}:{}", port.host_ip, port.host_port, port.container_port))
            .collect(),
        restart: match first.restart {
            Restart::No => "no".into(),
            Restart::Always => "always".into(),
            Restart::UnlessStopped => "unless-stopped".into(),
            Restart::OnFailure(0) => "on-failure".into(),
            Restart::OnFailure(times) => format!("on-failure:{times}"),
        },
        depends_on: first
            .depends_on
            .iter()
            .map(|dependency| service_of(dependency.container))
            .collect(),
    }
}

fn ask_slotlab(project: &Project) -> Value {
    let caller =
        Caller { variables: project.variables.clone().into_iter().collect(), ..Caller::default() };
    let reading = compose::read_for(&caller, &project.files);
    // Slotlab keeps reading after an error, to report all at once. Compose accepts a project whose problems show
    // only once its containers run.
    let at_run_time = [
        DiagnosticCode::CommandCut,
        DiagnosticCode::ContainerExits,
        DiagnosticCode::StartFails,
        DiagnosticCode::BindForeign,
    ];
    let refuses = |diagnostic: &Diagnostic| {
        diagnostic.severity() == Severity::Error && !diagnostic.code.is_any(&at_run_time)
    };
    let Some(spec) = reading.spec.filter(|_| !reading.diagnostics.iter().any(refuses)) else {
        return REFUSED.into();
    };
    let started = spec.containers.iter().filter(|container| !container.starts_stopped);
    started
        .map(|first| (first.service.clone(), our_service(project, &caller, &spec, first).json()))
        .collect()
}

/// Tells whether a recorded result still belongs to the project that its seed generates.
fn checksum(project: &Project) -> u32 {
    crc::Crc::<u32>::new(&crc::CRC_32_ISO_HDLC).checksum(project.to_string().as_bytes())
}

fn results() -> Vec<Value> {
    let Ok(program) = env::var("COMPOSE") else {
        let recorded = fs::read_to_string(RECORDED).expect("the results are recorded");
        return recorded.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    };
    let seeds = env::var("SEEDS").map_or(RECORDED_SEEDS, |seeds| seeds.parse().expect("a number"));
    let result = |project: Project| json!([checksum(&project), ask_compose(&program, &project)]);
    let results: Vec<Value> = (0..seeds).map(project).map(result).collect();
    if env::var_os("REWRITE").is_some() {
        let lines: String = results.iter().map(|result| result.to_string() + "\n").collect();
        fs::write(RECORDED, lines).expect("it can be written");
    }
    results
}

#[test]
fn generated_projects_are_read_as_compose_reads_them() {
    let results = results();
    let mut wrong = Vec::new();
    for (seed, result) in (0..).zip(&results) {
        let project = project(seed);
        assert_eq!(
            result[0],
            checksum(&project),
            "seed {seed}: the generator has changed; record again"
        );
        let (theirs, ours) = (&result[1], ask_slotlab(&project));
        if *theirs != ours {
            eprintln!("seed {seed}\nCompose: {theirs}\nSlotlab: {ours}\n{project}");
            wrong.push(seed);
        }
    }
    assert!(wrong.is_empty(), "these seeds differ: {wrong:?}");
    let refused = results.iter().filter(|result| result[1] == REFUSED).count();
    assert!(0 < refused && refused < results.len() / 4, "{refused} projects are refused");
}
