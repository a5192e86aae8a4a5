//! Tests reading Docker Compose projects: every folder in `testdata/compose` and every built-in lab. `REWRITE=1`
//! records the current results.

use slotlab_client_tools::compose::{self, Diagnostic, DiagnosticCode, Files, LoadedProject, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::{Encoding, mark_encoding};
use slotlab_common::model::spec::{Container, Program};
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::{ContainerEvent, Entry, EntryKind, World};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

const FOLDER: &str = "../../tests/testdata/compose";

/// A readable summary of a parsed project: containers, networks and diagnostics.
fn summary(files: &Files) -> String {
    let reading = compose::read(files);
    let mut out = String::new();
    match &reading.spec {
        None => out += "nothing to run\n",
        Some(spec) => {
            for network in &spec.networks {
                let _ =
                    writeln!(out, "network {} {}/{}", network.name, network.subnet, network.prefix);
            }
            for (ix, space) in spec.namespaces.iter().enumerate() {
                let ips: Vec<String> =
                    space.addresses.iter().map(|(_, ip)| ip.to_string()).collect();
                let ports: Vec<String> = space
                    .published
                    .iter()
                    .map(|p| format!("{}:{}", p.host_port, p.container_port))
                    .collect();
                let _ = writeln!(out, "namespace {ix} [{}] {}", ips.join(" "), ports.join(" "));
            }
            for container in &spec.containers {
                let _ = writeln!(out, "{}", container_line(container));
            }
        }
    }
    for diagnostic in &reading.diagnostics {
        let args: Vec<String> = diagnostic.args.iter().map(|(k, v)| format!("{k}={v:?}")).collect();
        let at = &diagnostic.at;
        let _ = writeln!(
            out,
            "{}:{}:{} {:?} {} {}",
            at.file,
            at.line,
            at.column,
            diagnostic.severity(),
            diagnostic.code.name(),
            args.join(" ")
        );
    }
    out.lines().map(|line| line.trim_end().to_owned() + "\n").collect()
}

fn container_line(container: &Container) -> String {
    let waits: Vec<String> = container
        .depends_on
        .iter()
        .map(|wait| format!("{}:{:?}", wait.container.0, wait.condition))
        .collect();
    let program = match &container.program {
        Program::Server(server) => {
            let config = &server.config;
            let fatal = server
                .config_error
                .as_ref()
                .map_or(String::new(), |text| format!(" fatal {text:?}"));
            format!(
                "redis-server port {} bus {} cluster {} timeout {} aof {} disk {:?}{fatal}",
                config.port,
                config.bus_port(),
                config.cluster_enabled,
                config.cluster_node_timeout,
                config.appendonly,
                server.disk
            )
        }
        Program::Cli { argv, stdin, sleep } => {
            format!("redis-cli {} stdin {stdin:?} after {sleep}", argv.join(" "))
        }
        Program::Shell(start) => format!("shell {:?}", start.argv),
        Program::Other { image } => format!("other {image:?}"),
    };
    format!(
        "{} ({}) in {} restart {:?} waits [{}]: {program}",
        container.name,
        container.service,
        container.namespace.0,
        container.restart,
        waits.join(" ")
    )
}

fn folder(path: &Path) -> Files {
    let mut files = Files::new();
    add_folder(&mut files, path, "");
    files
}

fn add_folder(files: &mut Files, path: &Path, under: &str) {
    for entry in fs::read_dir(path).expect("a folder").flatten() {
        let name = format!("{under}{}", entry.file_name().to_string_lossy());
        if entry.path().is_dir() {
            add_folder(files, &entry.path(), &format!("{name}/"));
        } else if name == ".env"
            && let [0xff, 0xfe, utf16 @ ..] = &fs::read(entry.path()).expect("a file")[..]
        {
            let text = String::from_utf16le(utf16).expect("a text");
            files.insert(&name, mark_encoding(&name, Encoding::Utf16, text));
        } else if name != "expected.txt" {
            files.insert(&name, String::from_utf8_lossy(&fs::read(entry.path()).expect("a file")));
        }
    }
}

/// Compares `said` with the recorded file, or rewrites the file if `REWRITE` is set.
fn check(recorded: &Path, said: &str) {
    if env::var_os("REWRITE").is_some() {
        fs::write(recorded, said).expect("written");
        return;
    }
    let wanted = fs::read_to_string(recorded).expect("recorded with REWRITE=1");
    assert_eq!(wanted, said, "{}", recorded.display());
}

#[test]
fn every_project_is_read_as_recorded() {
    let mut seen = 0;
    for entry in fs::read_dir(FOLDER).expect("the folder").flatten() {
        if entry.path().is_dir() {
            check(&entry.path().join("expected.txt"), &summary(&folder(&entry.path())));
            seen += 1;
        }
    }
    assert!(10 < seen, "only {seen} projects were found");
}

#[test]
fn every_ready_lab_is_read_as_recorded() {
    for lab in labs::LABS {
        check(&Path::new(FOLDER).join(format!("lab-{}.txt", lab.name)), &summary(&lab.files()));
    }
}

/// A ten-megabyte project, generated because it is too large to commit.
fn huge() -> Files {
    let config = "# nothing\n".repeat(1 << 20);
    Files::new()
        .with("docker-compose.yml", "a: b\n".repeat(2 << 20))
        .with("docker-compose.override.yml", "services: {a: {image: redis:7.0.15}}\n")
        .with("redis.conf", config)
}

#[test]
fn a_paste_of_ten_megabytes_is_refused_with_a_diagnostic() {
    check(&Path::new(FOLDER).join("huge.txt"), &summary(&huge()));
}

#[test]
fn every_diagnostic_occurs_in_a_recorded_project() {
    // The order of `ALL` puts the limits and the more precise causes last. They have tests of their own.
    let general = DiagnosticCode::ALL.iter().take_while(|it| **it != DiagnosticCode::LimitExceeded);
    let mut recorded = String::new();
    for entry in fs::read_dir(FOLDER).expect("the folder").flatten() {
        let path = entry.path();
        let text = if path.is_dir() { path.join("expected.txt") } else { path };
        recorded += &fs::read_to_string(text).expect("recorded with REWRITE=1");
    }
    let words: BTreeSet<&str> = recorded.split_whitespace().collect();
    let missing: Vec<&str> =
        general.map(|code| code.name()).filter(|n| !words.contains(n)).collect();
    assert_eq!(missing, [""; 0], "no recorded project shows these diagnostics");
}

#[test]
fn a_thousand_servers_may_share_a_long_file() {
    let service = |n| {
        format!(
            "  s{n}:\n    image: redis:7.0\n    command: redis-server /r.conf\n    \
             env_file: e\n    volumes: [./r.conf:/r.conf]\n"
        )
    };
    let files = Files::new()
        .with(
            "docker-compose.yml",
            "services:\n".to_owned() + &(0..1000).map(service).collect::<String>(),
        )
        .with("r.conf", "save 1 1\n".repeat(100_000))
        .with("e", "A=b\n".repeat(200_000));
    let reading = compose::read(&files);
    assert_eq!(reading.spec.map(|spec| spec.containers.len()), Some(1000));
    assert!(
        reading
            .diagnostics
            .iter()
            .any(|diagnostic| diagnostic.code == compose::DiagnosticCode::FileTooLarge)
    );
}

#[test]
fn files_that_bring_each_other_in_without_end_are_read_to_a_limit() {
    let mut chain = "services:\n  s0:\n    image: redis:7.0\n    ports: [1]\n".to_owned();
    for n in 1..10_000 {
        let _ = writeln!(chain, "  s{n}: {{extends: s{}, ports: [{n}]}}", n - 1);
    }
    let mut files = Files::new().with("compose.yml", "include: [chain.yml, a0.yml, a0.yml]\n");
    files.insert("chain.yml", chain);
    for n in 0..30 {
        let next = n + 1;
        files.insert(&format!("a{n}.yml"), format!("include: [a{next}.yml, a{next}.yml]\n"));
    }
    let reading = compose::read(&files);
    let has = |code| reading.diagnostics.iter().any(|diagnostic| diagnostic.code == code);
    assert!(
        has(compose::DiagnosticCode::YamlBomb) && reading.spec.is_none(),
        "{:?}",
        reading.diagnostics
    );
}

#[test]
fn mutilated_files_are_read_without_a_panic() {
    let mut rng = slotlab_common::primitives::Rng::new(slotlab_common::primitives::Seed(7), 0);
    for round in 0..400 {
        let lab = labs::LABS[round % labs::LABS.len()];
        let mut files = Files::new();
        for (path, text) in lab.files().iter() {
            let mut bytes = text.as_bytes().to_vec();
            for _ in 0..rng.below(8) {
                mutilate(&mut bytes, &mut rng);
            }
            files.insert(path, String::from_utf8_lossy(&bytes));
        }
        let reading = compose::read(&files);
        assert!(
            reading
                .diagnostics
                .iter()
                .filter(|it| it.code != DiagnosticCode::LimitExceeded)
                .count()
                <= 200,
            "round {round}"
        );
    }
}

fn mutilate(bytes: &mut Vec<u8>, rng: &mut slotlab_common::primitives::Rng) {
    const PIECES: [&[u8]; 12] = [
        b"\t", b"&a ", b"*a", b"<<: ", b"${X:-", b"}", b": ", b"- ", b"\0", b"\xff", b"\"", b"\n  ",
    ];
    let at = rng.below(bytes.len() as u64 + 1) as usize;
    match rng.below(3) {
        0 => drop(bytes.splice(at..at, PIECES[rng.below(12) as usize].iter().copied())),
        1 => bytes.truncate(at.max(1)),
        _ => {
            let end = (at + rng.below(40) as usize).min(bytes.len());
            bytes.drain(at..end);
        }
    }
}

/// The plan that the tutorial's author saw.
const PLAN: &str = include_str!("../../../../tests/testdata/compose/tutorial-plan.txt");

#[test]
fn the_tutorial_boots_and_its_plan_is_the_one_in_the_article() {
    let reading = compose::read(&labs::LABS[0].files());
    let spec = reading.spec.expect("a spec");
    for seed in 0..20 {
        let mut world = World::new(&spec, Seed(seed));
        let mut log: Vec<Entry> = Vec::new();
        world.run_until(spec.start + Millis(15_000), &mut log);
        let printed: Vec<u8> = log
            .iter()
            .filter_map(|entry| match &entry.kind {
                EntryKind::Output(output) => Some(output.bytes.to_vec()),
                _ => None,
            })
            .flatten()
            .collect();
        let printed = String::from_utf8(printed).expect("text");
        assert!(printed.starts_with(PLAN), "seed {seed}:\n{printed}");
        assert!(printed.ends_with("[OK] All 16384 slots covered.\n"), "seed {seed}:\n{printed}");
    }
}

/// How much simulated time a project gets to run.
const LONG_ENOUGH: Millis = Millis(40_000);

/// A project that was started and run without intervention.
struct Booted {
    world: World,
    log: Vec<Entry>,
    /// What its jobs printed.
    printed: String,
}

fn boot(reading: &LoadedProject) -> Option<Booted> {
    let spec = reading.spec.as_ref()?;
    let (mut world, mut log) = (World::new(spec, Seed(1)), Vec::new());
    world.run_until(spec.start + LONG_ENOUGH, &mut log);
    let output = |entry: &Entry| match &entry.kind {
        EntryKind::Output(output) => Some(String::from_utf8_lossy(&output.bytes).into_owned()),
        _ => None,
    };
    let printed = log.iter().filter_map(output).collect();
    Some(Booted { world, log, printed })
}

impl Booted {
    fn lived(&self, is: fn(&ContainerEvent) -> bool) -> bool {
        self.log.iter().any(|entry| matches!(&entry.kind, EntryKind::Container(life) if is(life)))
    }
    /// Whether some server sees the cluster as ok at the end.
    fn has_cluster(&self) -> bool {
        self.world.nodes().any(|(_, node)| node.cluster().state_ok())
    }
    /// Whether the run confirms what the diagnostic predicts. `None` if it predicts nothing that a run could show.
    fn confirms(&self, diagnostic: &Diagnostic) -> Option<bool> {
        let arg =
            |name| diagnostic.args.iter().find(|(known, _)| *known == name).map(|(_, text)| text);
        Some(match diagnostic.code {
            DiagnosticCode::CreateUnknownNode => {
                let first = arg("first").expect("the first of them");
                self.printed.contains(&format!("Could not connect to Redis at {first}"))
            }
            DiagnosticCode::BusPortClosed => {
                self.printed.contains("Waiting for the cluster to join") && !self.has_cluster()
            }
            // redis-cli connects to every node before it checks their number.
            DiagnosticCode::CreateTooFewMasters if self.printed.contains("Could not connect") => {
                return None;
            }
            DiagnosticCode::CreateTooFewMasters => {
                self.printed.contains("ERROR: Invalid configuration for cluster creation")
            }
            DiagnosticCode::CreateUnconfirmed | DiagnosticCode::CreateMissing => {
                !self.has_cluster()
            }
            DiagnosticCode::CreateLeavesOut => {
                let ix = self.world.find(arg("container").expect("its name")).expect("it exists");
                self.world.node(ix).is_none_or(|node| node.cluster().peers().count() == 1)
            }
            DiagnosticCode::PortTwice
            | DiagnosticCode::ConfigNotMounted
            | DiagnosticCode::ConfigFatal
            | DiagnosticCode::ReplicaofInCluster
            | DiagnosticCode::PortTooHigh
            | DiagnosticCode::NodesConfShared => {
                self.lived(|life| matches!(life, ContainerEvent::Exited(code) if *code != 0))
            }
            DiagnosticCode::HostPortTwice => {
                self.lived(|life| matches!(life, ContainerEvent::PortAllocated { .. }))
            }
            DiagnosticCode::AddressTwice => {
                self.lived(|life| matches!(life, ContainerEvent::AddressInUse))
            }
            _ => return None,
        })
    }
}

/// Every built-in lab, and every project in the test folder.
fn all_projects() -> Vec<(String, Files)> {
    let ready = labs::LABS.iter().map(|lab| (lab.name.to_owned(), lab.files()));
    let folders = fs::read_dir(FOLDER).expect("the folder").flatten();
    let folders = folders.filter(|entry| entry.path().is_dir());
    let name = |entry: &fs::DirEntry| entry.file_name().to_string_lossy().into_owned();
    ready.chain(folders.map(|entry| (name(&entry), folder(&entry.path())))).collect()
}

#[test]
fn diagnostics_predict_the_simulated_result() {
    let mut wrong = Vec::new();
    let mut held = BTreeSet::new();
    for (name, files) in all_projects() {
        let reading = compose::read(&files);
        let Some(booted) = boot(&reading) else { continue };
        for diagnostic in &reading.diagnostics {
            match booted.confirms(diagnostic) {
                Some(false) => {
                    wrong.push(format!("{name}: {} {:?}", diagnostic.code.name(), diagnostic.args))
                }
                Some(true) => drop(held.insert(diagnostic.code)),
                None => {}
            }
        }
    }
    assert_eq!(wrong, [""; 0], "said, and did not happen");
    assert!(8 < held.len(), "only {held:?} were put to the test");
}

#[test]
fn a_forgotten_bus_port_is_one_diagnostic() {
    let lab = labs::find("bus-port-forgotten").expect("a ready lab");
    let diagnostics = compose::read(&lab.files()).diagnostics;
    let names: Vec<&str> = diagnostics.iter().map(|diagnostic| diagnostic.code.name()).collect();
    assert_eq!(names, ["bus-port-closed"]);

    // Following the diagnostic's advice fixes the project.
    let compose = lab.files().get("docker-compose.yml").expect("it has one").to_owned();
    let open = |line: &str| match line.trim().strip_prefix("- \"700") {
        Some(rest) => format!("{line}\n      - \"1700{}:1700{}\n", &rest[..1], &rest[5..]),
        None => format!("{line}\n"),
    };
    let fixed: String = compose.lines().map(open).collect();
    let reading = compose::read(&lab.files().with("docker-compose.yml", fixed));
    assert!(reading.diagnostics.is_empty(), "{:?}", reading.diagnostics);
    assert!(boot(&reading).is_some_and(|booted| booted.has_cluster()));
}

#[test]
fn a_ready_lab_differs_between_languages_in_its_comments_alone() {
    let said = |text: &str| -> Vec<String> {
        text.lines().map(|line| line.split("# ").next().unwrap_or_default().to_owned()).collect()
    };
    for lab in labs::LABS {
        let [en, ko] = Lang::ALL.map(|lang| lab.files_in(lang));
        assert_ne!(en, ko, "{}: no comment", lab.name);
        for ((path, english), (_, korean)) in en.iter().zip(ko.iter()) {
            assert_eq!(said(english), said(korean), "{}/{path}", lab.name);
            assert!(!english.contains("note-"), "{}/{path}: {english}", lab.name);
        }
        assert_eq!(labs::translated(&en, Lang::Ko), Some(ko));
    }
    let edited = labs::LABS[0].files().with("redis-master-1.conf", "port 7001");
    assert_eq!(labs::translated(&edited, Lang::Ko), None, "somebody's own file");
}

#[test]
fn a_precise_cause_has_a_code_of_its_own() {
    let pinned = "x-slotlab-create-output: out.txt\nservices:\n  a:\n    image: redis:7.0.15\n";
    let files = |yaml: &str| Files::new().with("compose.yml", yaml);
    for (files, code) in [
        (files("apiVersion: v1\nkind: Pod\n"), DiagnosticCode::KubernetesManifest),
        (files(pinned), DiagnosticCode::CreateOutputMissing),
        (files(pinned).with("out.txt", "M:"), DiagnosticCode::CreateOutputIncomplete),
    ] {
        assert!(compose::read(&files).diagnostics.iter().any(|it| it.code == code), "{code:?}");
    }
}

#[test]
fn too_many_diagnostics_name_the_limit_and_hide_no_first_error() {
    let unset: String = (0..250).map(|n| format!("x-{n}: $UNSET_{n}\n")).collect();
    let files = Files::new().with("compose.yml", format!("{unset}services: {{}}\n"));
    let project = compose::read(&files);
    let count = |name| project.diagnostics.iter().filter(|it| it.code.name() == name).count();
    assert_eq!((count("limit-exceeded"), count("no-services")), (1, 1));
    assert_eq!(project.diagnostics.len(), 201);
}
