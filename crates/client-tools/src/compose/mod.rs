//! Compose: from `docker-compose.yml`, `.env` and `redis.conf` to what is to be built.
//!
//! [`read`] is total: whatever the bytes, it answers with what could be understood and with
//! [`Remark`]s about the rest. Text becomes a tree (`yaml`), the trees of several files one (`source`),
//! that a project as written (`model`), and that a spec (`build`).
//!
//! Absent: anything that runs. What `docker compose` prints is here because it follows from the spec.

mod build;
mod caller;
mod conf;
mod contents;
mod dockerfile;
mod env;
pub mod hosts;
mod image;
pub mod lab;
pub mod labs;
mod model;
pub mod print;
pub mod remark;
mod shell;
mod source;
mod split;
mod told;
mod yaml;

pub use crate::shapes::files::Files;
pub use caller::Caller;
pub use lab::LabFile;
pub use remark::{Code, FilePlace, Remark, Severity};
pub use shell::pipelines;

use crate::shapes::Spec;
use crate::shapes::spec::ContainerIx;
use crate::words::from_json;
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
    let mut remarks = Remarks::default();
    let files = readable(files, &mut remarks);
    let mut lab = lab(&files, caller, &mut remarks);
    if !caller.profiles.is_empty() {
        lab.profiles.clone_from(&caller.profiles);
    }
    let (spec, configs) = spec(caller, &files, &lab, &mut remarks).unzip();
    if let Some(spec) = &spec {
        hosts::check(&files, spec, &mut remarks);
    }
    let configs = configs.unwrap_or_default();
    Reading { spec, configs, remarks: remarks.sorted(), lab }
}

fn spec(
    caller: &Caller,
    files: &Files,
    lab: &LabFile,
    remarks: &mut Remarks,
) -> Option<(Spec, Configs)> {
    let mut env = caller.env(files, remarks);
    let root = source::load(files, &mut env, remarks)?;
    let project = model::read(&root, remarks)?;
    build::build(&project, files, lab, &env, remarks)
}

/// The files; one that is too large counts as empty. What is passed over is remarked on.
fn readable(files: &Files, remarks: &mut Remarks) -> Files {
    let mut readable = Files::new();
    for (path, text) in files.iter() {
        if LARGEST < text.len() {
            let sizes = [("bytes", text.len().to_string()), ("limit", LARGEST.to_string())];
            remarks.add(&FilePlace::file(path), Code::FileTooLarge, sizes);
            readable.insert(path, "");
            continue;
        }
        let strange = |line: &str| line.contains(['\0', '\u{fffd}']);
        if let Some(line) = text.lines().position(strange) {
            remarks.add(&FilePlace::file(path).line(line as u32 + 1), Code::NotText, []);
        }
        readable.insert(path, text);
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
