//! The file editor's state: the project's files, the open file, and the diagnostics from parsing them.
//!
//! Invariant: edited text is always kept, even if the file cannot be parsed.

pub(crate) use crate::simulation::run::seed::SEED;

use serde::{Deserialize, Serialize};
use slotlab_client_tools::compose::labs::{self, LABS};
use slotlab_client_tools::compose::{self, Files, LoadedProject};
use slotlab_common::i18n::Lang;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_what_if::server_names;

/// The files of a lab, the one that is open in the editor, and the project parsed from them.
#[derive(Clone, PartialEq, Debug)]
pub struct Editor {
    files: Files,
    open_file: String,
    /// The line to jump to, starting at 1, or 0 for none.
    line: u32,
    parsed: LoadedProject,
    /// A counter that is incremented whenever the Lab sidebar must be redrawn.
    revision: u64,
}

/// The files and the open file, as saved for Undo.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct EditorSnapshot {
    files: Files,
    #[serde(rename = "open")]
    open_file: String,
}

impl EditorSnapshot {
    pub(crate) fn text(&self, file: &str) -> Option<&str> {
        self.files.get(file)
    }
}

/// Parses the files. A lab without files gets no diagnostics, since its servers are started from the console.
fn parse_files(files: &Files) -> LoadedProject {
    let mut project = compose::read(files);
    if is_blank(files) {
        project.diagnostics.clear();
    }
    project
}

fn is_blank(files: &Files) -> bool {
    files.iter().all(|(path, _)| path == compose::lab::LAB_FILE)
}

impl Editor {
    pub(crate) fn of(snapshot: EditorSnapshot) -> Editor {
        Editor { open_file: snapshot.open_file, ..Editor::new(snapshot.files) }
    }
    pub(crate) fn snapshot(&self) -> EditorSnapshot {
        EditorSnapshot { files: self.files.clone(), open_file: self.open_file.clone() }
    }
    /// Creates an editor for these files, with the Compose file open.
    pub fn new(files: Files) -> Editor {
        // Without files, what is typed becomes the compose file.
        let first = if is_blank(&files) {
            Some("docker-compose.yml")
        } else {
            files.compose_file().map(|(path, _)| path)
        };
        let (open_file, parsed) = (first.unwrap_or_default().to_owned(), parse_files(&files));
        Editor { files, open_file, line: 0, parsed, revision: 0 }
    }
    /// Creates an editor with the files of the built-in tutorial lab.
    pub fn tutorial() -> Editor {
        Editor::new(LABS[0].files())
    }
    /// Whether there are no files other than `lab.json`, as in the empty lab or a run from the command line.
    pub(crate) fn is_blank(&self) -> bool {
        is_blank(&self.files)
    }
    /// The project's files.
    pub fn files(&self) -> &Files {
        &self.files
    }
    /// The path of the open file.
    pub fn open_file(&self) -> &str {
        &self.open_file
    }
    /// The line that the editor should jump to, starting at 1, or 0 for none.
    pub fn line(&self) -> u32 {
        self.line
    }
    /// The result of parsing the files: the cluster's specification and the diagnostics.
    pub fn parsed(&self) -> &LoadedProject {
        &self.parsed
    }
    /// The names of the servers that use the open file as their configuration, and the names of those that do not.
    pub fn config_users(&self) -> (Vec<String>, Vec<String>) {
        let Some(spec) = &self.parsed.spec else { return Default::default() };
        let servers: Vec<ContainerIx> = spec.servers().map(|(ix, _)| ix).collect();
        let named_servers = servers.iter().zip(server_names::of(spec, &servers));
        let reads_open_file =
            |ix: &ContainerIx| self.parsed.configs.get(ix).is_some_and(|it| *it == self.open_file);
        let (readers, others): (Vec<_>, Vec<_>) =
            named_servers.partition(|(ix, _)| reads_open_file(ix));
        let names =
            |list: Vec<(&ContainerIx, String)>| list.into_iter().map(|(_, name)| name).collect();
        (names(readers), names(others))
    }
    /// A counter that is incremented when the files, the open file or the requested line change.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns `other` with the next revision after this one, so that the replacement is noticed.
    pub(crate) fn replaced_by(&self, other: Editor) -> Editor {
        Editor { revision: self.revision + 1, ..other }
    }
    /// Translates the comments in a built-in lab's files. Files that the user has edited are left unchanged.
    pub(crate) fn translate(&mut self, lang: Lang) {
        let translated = labs::translated(&self.files, lang);
        if let Some(files) = translated.filter(|files| *files != self.files) {
            self.parsed = compose::read(&files);
            self.files = files;
            self.revision += 1;
        }
    }
    pub(crate) fn open(&mut self, file: &str) {
        self.show(file, 0);
    }
    pub(crate) fn show(&mut self, file: &str, line: u32) {
        if self.files.get(file).is_some() {
            self.open_file = file.to_owned();
            self.line = line;
            self.revision += 1;
        }
    }
    pub(crate) fn edit(&mut self, file: &str, text: String) {
        self.files.insert(file, text);
        self.reparse();
    }
    /// Creates an empty file unless it exists, and opens it. Returns whether it was created.
    pub(crate) fn create_file(&mut self, file: &str) -> bool {
        let is_new = self.files.get(file).is_none();
        if is_new {
            self.files.insert(file, "");
            self.reparse();
        }
        self.open(file);
        is_new
    }
    /// Renames a file and opens it. Returns false if `to` is invalid or already exists.
    pub(crate) fn rename(&mut self, from: &str, to: &str) -> bool {
        let is_name_free = !to.trim().is_empty() && self.files.get(to).is_none();
        let Some(text) = self.files.get(from).filter(|_| is_name_free).map(str::to_owned) else {
            return false;
        };
        let files = self.files.clone().with(to, text);
        if files.get(to).is_none() {
            // The path leads out of the project.
            return false;
        }
        self.files = files;
        self.files.remove(from);
        self.reparse();
        self.open(to);
        true
    }
    /// Deletes a file, and opens another if it was the open one. Returns whether the file existed.
    pub(crate) fn delete(&mut self, file: &str) -> bool {
        let existed = self.files.remove(file).is_some();
        if existed {
            self.reparse();
        }
        if existed && self.open_file == file {
            let next = self.files.compose_file().or(self.files.iter().next());
            self.open_file = next.map(|(path, _)| path.to_owned()).unwrap_or_default();
        }
        existed
    }
    /// Adds or overwrites files, and opens the first of them.
    pub(crate) fn add_files(&mut self, files: &Files) {
        for (path, text) in files.iter() {
            self.files.insert(path, text);
        }
        self.reparse();
        if let Some((path, _)) = files.iter().next() {
            self.open(path);
        }
    }
    /// Replaces the text of each listed file.
    pub(crate) fn rewrite(&mut self, files: &[(String, String)]) {
        for (path, text) in files {
            self.files.insert(path, text);
        }
        self.reparse();
    }
    /// Replaces all files, without changing which one is open.
    pub(crate) fn replace_files(&mut self, files: Files) {
        self.files = files;
        self.reparse();
    }
    fn reparse(&mut self) {
        self.parsed = parse_files(&self.files);
        self.revision += 1;
    }
    /// Returns the specification of the cluster to boot.
    pub(crate) fn spec(&mut self) -> Option<Spec> {
        // Booting changes the Boot button's label, so the sidebar must be redrawn.
        self.revision += 1;
        self.parsed.spec.clone()
    }
}

/// Adds a cluster bus port beside each published client port of a Compose file. Returns the new text and the number of
/// the first added line, or `None` if no port is missing.
pub(crate) fn with_bus_ports(text: &str) -> Option<(String, u32)> {
    /// The offset of the cluster bus port from the client port.
    const ABOVE: u32 = 10_000;
    let (mut lines, mut first_added) = (Vec::new(), None);
    for line in text.lines() {
        lines.push(line.to_owned());
        let item = line.trim_start().strip_prefix("- ").unwrap_or_default();
        let Some((host, container)) = item.trim().trim_matches(['"', '\'']).split_once(':') else {
            continue;
        };
        let port = |text: &str| text.parse::<u16>().ok().map(u32::from);
        let (Some(host), Some(container)) = (port(host), port(container)) else { continue };
        let bus_mapping = format!("{}:{}", host + ABOVE, container + ABOVE);
        let client_ports = host.checked_sub(ABOVE).zip(container.checked_sub(ABOVE));
        let is_bus = client_ports
            .is_some_and(|(host, container)| text.contains(&format!("{host}:{container}")));
        if !is_bus && container + ABOVE <= u32::from(u16::MAX) && !text.contains(&bus_mapping) {
            let indent = &line[..line.len() - line.trim_start().len()];
            lines.push(format!("{indent}- \"{bus_mapping}\""));
            first_added.get_or_insert(lines.len() as u32);
        }
    }
    Some((lines.join("\n") + "\n", first_added?))
}

#[cfg(test)]
mod tests {
    use super::with_bus_ports;

    #[test]
    fn the_bus_port_is_published_beside_the_clients_once() {
        let text = "services:\n  a:\n    ports:\n      - \"7001:7001\"\n    image: redis\n";
        let (text, line) = with_bus_ports(text).expect("it was missing");
        assert_eq!(line, 5);
        assert_eq!(
            text,
            "services:\n  a:\n    ports:\n      - \"7001:7001\"\n      - \"17001:17001\"\n    image: redis\n"
        );
        assert_eq!(with_bus_ports(&text), None);
    }
}
