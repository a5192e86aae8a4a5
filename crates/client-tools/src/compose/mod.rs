//! Reads `docker-compose.yml`, `.env` and `redis.conf` into a cluster specification.
//!
//! Put the project's text into [`Files`] and call [`read`], which has an example. The resulting
//! [`LoadedProject`] holds the specification and a [`Diagnostic`] for each problem found. [`labs`] has
//! built-in projects. Nothing here reads the file system or runs Docker.

// Text is parsed into trees (`yaml`), which are merged (`source`), read as a project (`model`) and
// turned into a specification (`build`).
mod build;
mod caller;
mod causes;
mod conf;
mod diagnostic;
mod diagnostic_code;
mod diagnostic_text;
mod diagnostics;
mod dockerfile;
mod env;
pub mod gaps;
mod host_paths;
pub mod hosts;
mod image;
mod image_contents;
pub mod inputs;
pub mod lab;
pub mod labs;
mod mentions;
mod model;
pub mod print;
pub mod server_choice;
mod source;
mod split;
pub mod writable;
mod yaml;

pub use caller::Caller;
pub use diagnostic::{Diagnostic, FilePlace};
pub use diagnostic_code::{DiagnosticCode, Severity};
pub use host_paths::{HOME, HOST_FOLDER, ROOT_VARIABLE, stored_path};
pub use lab::LabFile;
pub use mentions::mentioned;
pub use slotlab_common::model::files::Files;

use build::BuildInputs;
use diagnostics::Diagnostics;
use env::Env;
use host_paths::HostPaths;
use model::Project;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::from_json;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;

/// Which file of the project a server reads when it starts.
type Configs = BTreeMap<ContainerIx, String>;

/// The result of reading a Compose project: a specification and diagnostics.
#[derive(Clone, PartialEq, Debug)]
pub struct LoadedProject {
    /// The specification to simulate; `None` if nothing can run. It can be present despite errors
    /// in `diagnostics`.
    pub spec: Option<Spec>,
    /// The project path of each server's configuration file, for the servers that have one.
    pub configs: Configs,
    /// Errors, warnings and hints, sorted by file and line. At most 200 are reported.
    pub diagnostics: Vec<Diagnostic>,
    /// The settings from `lab.json`, or their defaults.
    pub lab: LabFile,
}

/// The size limit for a file, in bytes. A Compose file with a thousand services is smaller.
const MAX_FILE_BYTES: usize = 1 << 20;

/// Reads a Compose project.
///
/// Invalid input never panics: problems are reported in [`LoadedProject::diagnostics`]. A file over 1 MiB is
/// treated as empty. Servers run Redis 7.0.15 whatever their image tag, unless the project has a
/// [`ServerChoice`](server_choice::ServerChoice).
///
/// ```
/// use slotlab_client_tools::compose::{self, Files};
///
/// let yaml = "
/// services:
///   redis:
///     image: redis:7.0.15
///     command: redis-server --port 7001 --cluster-enabled yes
/// ";
/// let reading = compose::read(&Files::new().with("docker-compose.yml", yaml));
/// for it in &reading.diagnostics {
///     println!("{}:{}: {}", it.at.file, it.at.line, it.code.name());
/// }
///
/// let spec = reading.spec.expect("the project has a server");
/// let ports: Vec<u16> = spec.servers().map(|(_, server)| server.config.port).collect();
/// assert_eq!(ports, [7001]);
/// ```
pub fn read(files: &Files) -> LoadedProject {
    read_for(&Caller::default(), files)
}

/// Like [`read`], with the environment and options of a `docker compose` invocation.
pub fn read_for(caller: &Caller, files: &Files) -> LoadedProject {
    read_project(caller, files, None)
}

/// Reads a project that joins the containers of `running`: it keeps their networks and addresses, and needs no server.
pub fn read_joining(caller: &Caller, files: &Files, running: &Spec) -> LoadedProject {
    read_project(caller, files, Some(running))
}

/// The command, variables and files that the containers of a service start with.
pub fn service_start(caller: &Caller, files: &Files, service: &str) -> Option<StartCommand> {
    let diagnostics = &mut Diagnostics::default();
    let lab = lab(files, caller, diagnostics);
    let (project, env) = project(caller, files, &lab, diagnostics)?;
    build::service_start(
        &project,
        &BuildInputs {
            files,
            lab: &lab,
            env: &env,
            running: None,
            server: server_choice::read(files),
        },
        service,
    )
}

/// Each service's image; for one that is built, its base image.
pub fn service_images(caller: &Caller, files: &Files) -> BTreeMap<String, String> {
    let diagnostics = &mut Diagnostics::default();
    let lab = lab(files, caller, diagnostics);
    let Some((project, env)) = project(caller, files, &lab, diagnostics) else {
        return BTreeMap::new();
    };
    let inputs = BuildInputs { files, lab: &lab, env: &env, running: None, server: None };
    build::service_images(&project, &inputs).into_iter().map(|(name, it)| (name, it.name)).gather()
}

fn read_project(caller: &Caller, files: &Files, running: Option<&Spec>) -> LoadedProject {
    let mut found_diagnostics = Diagnostics::default();
    let files = readable(files, &caller.files, &mut found_diagnostics);
    let mut lab = lab(&files, caller, &mut found_diagnostics);
    if !caller.profiles.is_empty() {
        lab.profiles.clone_from(&caller.profiles);
    }
    let built = project(caller, &files, &lab, &mut found_diagnostics).and_then(|(project, env)| {
        build::build(
            &project,
            &BuildInputs {
                files: &files,
                lab: &lab,
                env: &env,
                running,
                server: server_choice::for_joining(&files, running),
            },
            &mut found_diagnostics,
        )
    });
    let (spec, configs) = built.unzip();
    if let Some(spec) = spec.as_ref().filter(|_| running.is_none()) {
        hosts::check(&files, spec, &mut found_diagnostics);
        server_choice::check(&files, spec, &mut found_diagnostics);
    }
    let is_consequence = causes::follow_on_filter(&found_diagnostics);
    causes::replace_with_root_causes(&files, &mut found_diagnostics);
    let mut diagnostics = found_diagnostics.into_diagnostics();
    diagnostics.retain(|it| !is_consequence(it));
    LoadedProject { spec, configs: configs.unwrap_or_default(), diagnostics, lab }
}

/// Parses the merged Compose files. Also returns the variables used for interpolation.
fn project(
    caller: &Caller,
    files: &Files,
    lab: &LabFile,
    diagnostics: &mut Diagnostics,
) -> Option<(Project, Env)> {
    let (root, env) = merged(caller, files, lab, diagnostics)?;
    Some((model::read(&root, &env, diagnostics)?, env))
}

/// Each service's settings as JSON, without those whose change does not make Compose recreate a container.
pub fn service_definitions(caller: &Caller, files: &Files) -> BTreeMap<String, String> {
    const IGNORED: [&str; 5] = ["build", "depends_on", "profiles", "pull_policy", "scale"];
    let diagnostics = &mut Diagnostics::default();
    let root = merged(caller, files, &lab(files, caller, diagnostics), diagnostics)
        .map(|it| it.0.to_json())
        .unwrap_or_default();
    let mut definitions = BTreeMap::new();
    for (name, service) in root["services"].as_object().into_iter().flatten() {
        let mut fields = service.as_object().cloned().unwrap_or_default();
        fields.retain(|key, _| !IGNORED.contains(&key.as_str()));
        fields.insert("deploy".into(), service["deploy"]["resources"].clone());
        definitions.insert(name.clone(), serde_json::Value::Object(fields).to_string());
    }
    definitions
}

/// Merges the Compose files into one YAML tree.
fn merged(
    caller: &Caller,
    files: &Files,
    lab: &LabFile,
    diagnostics: &mut Diagnostics,
) -> Option<(yaml::YamlValue, Env)> {
    let name = build::normalized_name(&lab.project);
    let host = HostPaths::new(caller, &name);
    let mut env = caller.env(files, diagnostics);
    if env.get("PWD").is_none() {
        env.set("PWD", host.root().to_owned());
    }
    let root = source::load(files, &name, &host, &mut env, diagnostics)?;
    Some((root, env))
}

/// Copies the files, emptying those over the size limit. Oversized and non-text files are reported only if the project
/// may use them.
fn readable(files: &Files, compose_files: &[String], diagnostics: &mut Diagnostics) -> Files {
    let mut readable = Files::new();
    let mut unreadable = Vec::new();
    for (path, text) in files.iter() {
        let is_damaged =
            |line: &str| line.contains(['\0', '\u{fffd}']) && !line.trim_start().starts_with('#');
        if MAX_FILE_BYTES < text.len() {
            unreadable.push((path, None));
        } else if let Some(line) = text.lines().position(is_damaged) {
            unreadable.push((path, Some(line as u32 + 1)));
        }
        readable.insert(path, if MAX_FILE_BYTES < text.len() { "" } else { text });
    }
    let used = if unreadable.is_empty() {
        Default::default()
    } else {
        mentioned(&readable, &compose_files.join(" "))
    };
    for (path, line) in unreadable.into_iter().filter(|(path, _)| used.contains(path)) {
        let sizes = [
            ("bytes", files.get(path).map_or(0, str::len).to_string()),
            ("limit", MAX_FILE_BYTES.to_string()),
        ];
        match line {
            Some(line) => {
                diagnostics.add(&FilePlace::file(path).line(line), DiagnosticCode::NotText, [])
            }
            None => diagnostics.add(&FilePlace::file(path), DiagnosticCode::FileTooLarge, sizes),
        }
    }
    readable
}

fn lab(files: &Files, caller: &Caller, diagnostics: &mut Diagnostics) -> LabFile {
    let Some(text) = files.get(lab::LAB_FILE) else {
        let folder = caller.folder.clone();
        return folder
            .map_or_else(LabFile::default, |project| LabFile { project, ..LabFile::default() });
    };
    from_json(text).unwrap_or_else(|error| {
        let at = FilePlace::file(lab::LAB_FILE).line(error.line() as u32);
        diagnostics.add(&at, DiagnosticCode::YamlBroken, [("text", error.to_string())]);
        LabFile::default()
    })
}
