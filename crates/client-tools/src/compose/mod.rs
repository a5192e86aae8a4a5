//! Compose: from `docker-compose.yml`, `.env` and `redis.conf` to what is to be built.
//!
//! [`read`] is total: whatever the bytes, it answers with what could be understood and with
//! [`Remark`]s about the rest. Text becomes a tree (`yaml`), the trees of several files one (`source`),
//! that a project as written (`model`), and that a spec (`build`).
//!
//! Absent: anything that runs. What `docker compose` prints is here because it follows from the spec.

mod build;
mod caller;
mod causes;
mod conf;
mod contents;
mod dockerfile;
mod env;
mod host_paths;
pub mod hosts;
mod image;
pub mod lab;
pub mod labs;
mod mentions;
mod model;
pub mod print;
pub mod remark;
pub mod server_choice;
mod shell;
mod source;
mod split;
mod told;
mod yaml;

pub use crate::shapes::files::Files;
pub use caller::Caller;
#[doc(hidden)]
pub use host_paths::{HOME, HOST_FOLDER, ROOT_VARIABLE, stored_path};
pub use lab::LabFile;
#[doc(hidden)]
pub use mentions::mentioned;
pub use remark::{Code, FilePlace, Remark, Severity};
pub use shell::pipelines;

use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::shapes::start::Start;
use crate::words::from_json;
use build::Surroundings;
use env::Env;
use host_paths::HostPaths;
use model::Project;
use remark::Remarks;
use std::collections::BTreeMap;

/// Which file of the project a server reads when it starts.
type Configs = BTreeMap<ContainerIx, String>;

/// What the files say.
#[derive(Clone, PartialEq, Debug)]
pub struct Reading {
    /// What is to be built, if there is anything that can run.
    pub spec: Option<Spec>,
    /// The file with which a server is started, if it has one.
    pub configs: Configs,
    /// Remarks, in the order of files and lines.
    pub remarks: Vec<Remark>,
    /// What the project fixes beyond its compose file.
    pub lab: LabFile,
}

/// The most bytes of a file that are read: a compose file of a thousand services is smaller.
const LARGEST: usize = 1 << 20;

/// Reads a project. Never panics; takes time in proportion to the files, up to a limit on their size.
pub fn read(files: &Files) -> Reading {
    read_for(&Caller::default(), files)
}

/// Reads a project as this caller has it.
pub fn read_for(caller: &Caller, files: &Files) -> Reading {
    read_with(caller, files, None)
}

/// Reads a project that joins the containers of `running`: it keeps their networks and addresses, and needs no server.
#[doc(hidden)]
pub fn read_beside(caller: &Caller, files: &Files, running: &Spec) -> Reading {
    read_with(caller, files, Some(running))
}

/// The command, variables and files that the containers of a service start with.
#[doc(hidden)]
pub fn service_start(caller: &Caller, files: &Files, service: &str) -> Option<Start> {
    let remarks = &mut Remarks::default();
    let lab = lab(files, caller, remarks);
    let (project, env) = project(caller, files, &lab, remarks)?;
    build::service_start(
        &project,
        &Surroundings {
            files,
            lab: &lab,
            env: &env,
            running: None,
            server: server_choice::read(files),
        },
        service,
    )
}

fn read_with(caller: &Caller, files: &Files, running: Option<&Spec>) -> Reading {
    let mut remarks = Remarks::default();
    let files = readable(files, &caller.files, &mut remarks);
    let mut lab = lab(&files, caller, &mut remarks);
    if !caller.profiles.is_empty() {
        lab.profiles.clone_from(&caller.profiles);
    }
    let built = project(caller, &files, &lab, &mut remarks).and_then(|(project, env)| {
        build::build(
            &project,
            &Surroundings {
                files: &files,
                lab: &lab,
                env: &env,
                running,
                server: server_choice::beside(&files, running),
            },
            &mut remarks,
        )
    });
    let (spec, configs) = built.unzip();
    if let Some(spec) = spec.as_ref().filter(|_| running.is_none()) {
        hosts::check(&files, spec, &mut remarks);
        server_choice::check(&files, spec, &mut remarks);
    }
    causes::name_causes(&files, &mut remarks);
    Reading { spec, configs: configs.unwrap_or_default(), remarks: remarks.sorted(), lab }
}

/// The compose files as written, and the variables that they saw.
fn project(
    caller: &Caller,
    files: &Files,
    lab: &LabFile,
    remarks: &mut Remarks,
) -> Option<(Project, Env)> {
    let name = build::normalized_name(&lab.project);
    let host = HostPaths::new(caller, &name);
    let mut env = caller.env(files, remarks);
    if env.get("PWD").is_none() {
        env.set("PWD", host.root().to_owned());
    }
    let root = source::load(files, &name, &host, &mut env, remarks)?;
    Some((model::read(&root, &env, remarks)?, env))
}

/// The files; one that is too large counts as empty. Only files that the project may use are remarked on.
fn readable(files: &Files, named: &[String], remarks: &mut Remarks) -> Files {
    let mut readable = Files::new();
    let mut faults = Vec::new();
    for (path, text) in files.iter() {
        let is_damaged =
            |line: &str| line.contains(['\0', '\u{fffd}']) && !line.trim_start().starts_with('#');
        if LARGEST < text.len() {
            faults.push((path, None));
        } else if let Some(line) = text.lines().position(is_damaged) {
            faults.push((path, Some(line as u32 + 1)));
        }
        readable.insert(path, if LARGEST < text.len() { "" } else { text });
    }
    let used =
        if faults.is_empty() { Default::default() } else { mentioned(&readable, &named.join(" ")) };
    for (path, line) in faults.into_iter().filter(|(path, _)| used.contains(path)) {
        let sizes = [
            ("bytes", files.get(path).map_or(0, str::len).to_string()),
            ("limit", LARGEST.to_string()),
        ];
        match line {
            Some(line) => remarks.add(&FilePlace::file(path).line(line), Code::NotText, []),
            None => remarks.add(&FilePlace::file(path), Code::FileTooLarge, sizes),
        }
    }
    readable
}

fn lab(files: &Files, caller: &Caller, remarks: &mut Remarks) -> LabFile {
    let Some(text) = files.get(lab::LAB_FILE) else {
        let folder = caller.folder.clone();
        return folder
            .map_or_else(LabFile::default, |project| LabFile { project, ..LabFile::default() });
    };
    from_json(text).unwrap_or_else(|error| {
        let at = FilePlace::file(lab::LAB_FILE).line(error.line() as u32);
        remarks.add(&at, Code::YamlBroken, [("text", error.to_string())]);
        LabFile::default()
    })
}
