//! Reads the files of a Compose project from this machine, along with the caller's variables and Compose options.
//!
//! All text files in the project's folder are read, shallowest first, and so is anything outside it that those files
//! name (`../conf/redis.conf`). In that case, paths are relative to the closest folder that contains them all. However
//! large the folder is, at most [`MAX_FILES`] files are read from it, plus as many again that they name. Binary files are
//! skipped.

use crate::source::LabArgs;
use crate::text_file;
use slotlab_client_tools::compose::{Caller, Files, ROOT_VARIABLE, labs};
use std::collections::{BTreeSet, VecDeque};
use std::path::{Component, Path, PathBuf};
use std::{env, fs};

/// The maximum number of files that are read from a project's folder.
const MAX_FILES: usize = 2000;
/// The maximum size of a file, in bytes. A Compose file with a thousand services is smaller.
pub(crate) const MAX_FILE_BYTES: u64 = 2 << 20;
/// Folders that no Compose project reads, and that are usually far larger than the rest.
const SKIPPED_FOLDERS: [&str; 5] = [".git", "node_modules", "target", ".venv", "__pycache__"];

/// A project's files, and the variables and options with which Compose would be called.
pub(crate) struct Project {
    pub(crate) files: Files,
    pub(crate) caller: Caller,
    /// Warnings about files that could not be read.
    pub(crate) warnings: Vec<String>,
}

/// Reads the project that `lab` names. An error is a sentence for the user.
pub(crate) fn read(lab: &LabArgs) -> Result<Project, String> {
    let caller = Caller {
        variables: env::vars_os()
            .filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)))
            .collect(),
        profiles: lab.profiles.clone(),
        ..Caller::default()
    };
    let built_in =
        lab.name_or_path.as_deref().and_then(labs::find).filter(|_| lab.files.is_empty());
    match built_in {
        // A built-in lab's times and names are part of what it teaches, so the shell's variables must not change them.
        Some(built_in) => Ok(Project {
            files: built_in.files(),
            caller: Caller { variables: [].into(), ..caller },
            warnings: Vec::new(),
        }),
        None => on_disk(lab, caller),
    }
}

fn on_disk(lab: &LabArgs, mut caller: Caller) -> Result<Project, String> {
    let mut named_files: Vec<PathBuf> = Vec::new();
    let mut folder = None;
    if let Some(what) = &lab.name_or_path {
        let path = canonical_path(what).map_err(|_| unknown_lab_error(what))?;
        if path.is_dir() { folder = Some(path) } else { named_files.push(path) }
    }
    for file in &lab.files {
        named_files.push(canonical_path(file)?);
    }
    let env_files: Vec<PathBuf> =
        lab.env_files.iter().map(|file| canonical_path(file)).collect::<Result<_, _>>()?;
    // As for docker compose, the project's folder is that of its first file.
    let first = named_files.first().and_then(|file| file.parent()).map(Path::to_owned);
    // A user who names a folder would run docker compose in it.
    caller
        .variables
        .extend(folder.iter().map(|folder| ("PWD".to_owned(), folder.display().to_string())));
    let folder = first.or(folder).ok_or("there is no compose file")?;
    let mut collector = FileCollector::default();
    let compose_files =
        if named_files.is_empty() { default_compose_files(&folder) } else { named_files.clone() };
    // These come first, so that a large folder cannot crowd them out.
    compose_files.iter().chain(&env_files).for_each(|file| collector.add(file));
    if let Some((path, reason)) = collector.skipped.first() {
        return Err(format!("{}: {reason}", path.display()));
    }
    collector.walk(&folder);
    collector.add_referenced(&folder);
    let root = collector.root(&folder);
    caller.variables.insert(ROOT_VARIABLE.into(), root.display().to_string());
    // PWD may lead to the project through a symbolic link.
    if let Some(pwd) = caller.variables.get_mut("PWD")
        && let Ok(real) = fs::canonicalize(&*pwd)
    {
        *pwd = real.display().to_string();
    }
    let relative_path = |path: &PathBuf| {
        path.strip_prefix(&root).unwrap_or(path).to_string_lossy().replace('\\', "/")
    };
    let mut files = Files::new();
    for (path, text) in &collector.texts {
        files.insert(&relative_path(path), text);
    }
    // Add skipped files as empty ones, so that they are not reported as missing.
    for (path, _) in collector.skipped.iter().filter(|(path, _)| path.starts_with(&root)) {
        files.insert(&relative_path(path), "");
    }
    if named_files.is_empty() && root != folder {
        named_files = compose_files;
    }
    let caller = Caller {
        files: named_files.iter().map(relative_path).collect(),
        env_files: env_files.iter().map(relative_path).collect(),
        folder: folder.file_name().map(|name| name.to_string_lossy().into_owned()),
        ..caller
    };
    let files = slotlab_client_tools::compose::server_choice::for_new_project(files, &caller);
    Ok(Project { files, caller, warnings: collector.warnings(&folder) })
}

/// The Compose file and override file that Compose would find in a folder by default.
pub(crate) fn default_compose_files(folder: &Path) -> Vec<PathBuf> {
    let first_existing =
        |names: &[&str]| names.iter().map(|name| folder.join(name)).find(|p| p.is_file());
    let file = first_existing(&[
        "compose.yaml",
        "compose.yml",
        "docker-compose.yml",
        "docker-compose.yaml",
    ]);
    let override_file = first_existing(&[
        "compose.override.yml",
        "compose.override.yaml",
        "docker-compose.override.yml",
        "docker-compose.override.yaml",
    ]);
    file.into_iter().chain(override_file).collect()
}

fn canonical_path(path: &str) -> Result<PathBuf, String> {
    fs::canonicalize(path).map_err(|error| format!("{path}: {error}"))
}

fn unknown_lab_error(what: &str) -> String {
    let names: Vec<&str> = labs::LABS.iter().map(|lab| lab.name).collect();
    format!("--lab {what}: no such file; the built-in labs are {}", names.join(", "))
}

/// The files that have been collected from disk so far.
#[derive(Default)]
struct FileCollector {
    texts: Vec<(PathBuf, String)>,
    /// The files that could not be read as text, each with the reason.
    skipped: Vec<(PathBuf, String)>,
    seen: BTreeSet<PathBuf>,
    /// The folders that were read because a file names them.
    walked: BTreeSet<PathBuf>,
}

impl FileCollector {
    /// Adds all files under a folder, breadth first.
    fn walk(&mut self, folder: &Path) {
        let mut folders = VecDeque::from([folder.to_owned()]);
        while let Some(folder) = folders.pop_front() {
            // Compose could not read an unreadable folder either.
            let Ok(entries) = fs::read_dir(&folder) else { continue };
            let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
            paths.sort();
            for path in paths {
                let name = path.file_name().unwrap_or_default().to_string_lossy();
                if !path.is_dir() {
                    self.add(&path);
                } else if !SKIPPED_FOLDERS.contains(&&*name) && !path.is_symlink() {
                    folders.push_back(path);
                }
                if MAX_FILES <= self.seen.len() {
                    return;
                }
            }
        }
    }

    /// Adds a file, or records it as skipped if it is not text.
    fn add(&mut self, path: &Path) {
        if !path.is_file() || 2 * MAX_FILES <= self.seen.len() || !self.seen.insert(path.to_owned())
        {
            return;
        }
        match text_file::read_project_file(path, MAX_FILE_BYTES) {
            Ok(text) => self.texts.push((path.to_owned(), text)),
            Err(reason) => self.skipped.push((path.to_owned(), reason)),
        }
    }

    /// Warnings for the skipped files that the project may need, and for reaching the file limit. Other images and data
    /// in the folder are not part of the project.
    fn warnings(&self, folder: &Path) -> Vec<String> {
        let is_needed = |(path, _): &&(PathBuf, String)| {
            let name = path.file_name().unwrap_or_default().to_string_lossy();
            let mentions =
                |(path, text): &(PathBuf, String)| is_yaml(path) && text.contains(&*name);
            name == ".env" || is_yaml(path) || self.texts.iter().any(mentions)
        };
        let skipped = self
            .skipped
            .iter()
            .filter(is_needed)
            .map(|(path, reason)| format!("skipped {}: {reason}", path.display()));
        let is_full = MAX_FILES <= self.seen.len();
        let limit_warning = is_full.then(|| {
            format!(
                "{}: only the first {MAX_FILES} files were read, and those that they name",
                folder.display()
            )
        });
        skipped.chain(limit_warning).collect()
    }

    /// Adds the files and folders that YAML files and Dockerfiles name by a relative path. They may lie above
    /// `project`, behind a symbolic link, in a skipped folder or beyond the file limit.
    fn add_referenced(&mut self, project: &Path) {
        let mut at = 0;
        while let Some((path, text)) = self.texts.get(at) {
            at += 1;
            let is_dockerfile = path
                .file_name()
                .is_some_and(|name| name.to_string_lossy().to_lowercase().contains("dockerfile"));
            let Some(folder) = path.parent().filter(|_| is_yaml(path) || is_dockerfile) else {
                continue;
            };
            let is_separator =
                |letter: char| letter.is_whitespace() || "\"':,[]{}=".contains(letter);
            let text = text.replace("${PWD}", ".").replace("$PWD", ".");
            let referenced = text
                .split(is_separator)
                .filter(|word| word.contains(['.', '/']) && !word.starts_with('/'));
            let referenced: BTreeSet<PathBuf> =
                referenced.map(|word| join_lexically(folder, word)).collect();
            for path in referenced {
                if !path.is_dir() {
                    self.add(&path);
                } else if path != project && self.walked.insert(path.clone()) {
                    self.walk(&path);
                }
            }
        }
    }

    /// The closest ancestor of `folder`, or the folder itself, that contains all the files.
    fn root(&self, folder: &Path) -> PathBuf {
        let mut root = folder.to_owned();
        while !self.texts.iter().all(|(path, _)| path.starts_with(&root)) && root.pop() {}
        root
    }
}

pub(crate) fn is_yaml(path: &Path) -> bool {
    path.extension().is_some_and(|ext| ext == "yml" || ext == "yaml")
}

/// Joins `path` to `folder`, resolving `..` without accessing the disk.
fn join_lexically(folder: &Path, path: &str) -> PathBuf {
    let mut joined = folder.to_owned();
    for part in Path::new(path).components() {
        match part {
            Component::ParentDir => _ = joined.pop(),
            Component::Normal(name) => joined.push(name),
            Component::CurDir | Component::RootDir | Component::Prefix(_) => {}
        }
    }
    joined
}
