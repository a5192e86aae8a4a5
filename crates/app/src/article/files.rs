//! Writes an article's file blocks into the lab's files.
//!
//! Articles print a file before or after the `cd` into its folder, and before or after its first use. So a file is
//! written at its own block, and also wherever a command may need it and the working directory lacks it.

use super::block::Block;
use super::commands::{Command, file_command};
use super::compare::is_omission;
use super::file_block::PrintedFile;
use super::project::{Project, is_empty_lab};
use crate::Session;
use crate::labs::incoming_files::with_project_name;
use crate::session::block_command::{has_file, shell_path, write_file};
use crate::session::embed_source::EmbedSource;
use slotlab_client_tools::compose::lab::LAB_FILE;
use slotlab_client_tools::compose::stored_path;

/// A command that contains one of these may read files without naming them.
const READERS: [&str; 9] =
    ["compose", "docker run", "docker create", "build", "make", "redis-server", ".sh", "*", "$"];

/// The endings of files that an article may introduce with `cat`.
const SOURCE_FILES: [&str; 6] = [".conf", ".yml", ".yaml", ".sh", ".env", ".tmpl"];

/// Writes the files of block `index`.
pub(crate) fn write(session: &mut Session, project: &Project, index: usize) {
    for PrintedFile { path, text } in &project.blocks[index].files {
        let path = resolve(session, &project.blocks, path);
        write_file(session, &path, text);
    }
}

/// Writes the missing files that `command` in block `index` may read.
pub(crate) fn provide(session: &mut Session, project: &Project, index: usize, command: &Command) {
    let ((before, after), line) = (project.blocks.split_at(index), &command.text);
    let reads_any = line.starts_with("ls") || READERS.iter().any(|it| line.contains(it));
    // Of several blocks for one path, the last before the command counts, or else the first after it.
    for PrintedFile { path, text } in before.iter().rev().chain(after).flat_map(|it| &it.files) {
        let is_read = reads_any || path.split('/').any(|name| line.contains(name));
        let path = is_read.then(|| resolve(session, &project.blocks, path));
        if let Some(path) = path.filter(|path| !exists(session, path)) {
            write_file(session, &path, text);
        }
    }
    write_shown_file(session, project, command);
}

/// Writes the file that is printed below `vi FILE`, or below a `cat FILE` that introduces it.
fn write_shown_file(session: &mut Session, project: &Project, command: &Command) {
    let Some((_, name)) = file_command(&command.text) else { return };
    let is_introduced = is_empty_lab(&project.options)
        && SOURCE_FILES.iter().any(|it| name.ends_with(it))
        && command.output.iter().all(|it| !it.starts_with("cat: ") && !it.contains(" connected"))
        && !has_file(session, name);
    let lines = command.typed_lines.iter().chain(command.output.iter().filter(|_| is_introduced));
    let lines = lines.filter(|it| !is_omission(it) && !it.starts_with(":w"));
    let text: String = lines.flat_map(|it| [it.as_str(), "\n"]).collect();
    if !text.is_empty() {
        let path = shell_path(session, name);
        write_file(session, &path, &text);
    }
}

/// Names the project after the folder in `src`, as Compose does, unless the article shows the default name.
pub(crate) fn name_project(session: &mut Session, project: &Project) {
    let Some(src) = project.options.get("src").filter(|it| it.ends_with("ml")) else { return };
    let mut parts = src.rsplit('/');
    let (Some(name), Some(folder)) =
        (parts.next(), parts.next().filter(|it| !it.trim_matches('.').is_empty()))
    else {
        return;
    };
    let lines = project.commands().flat_map(|it| it.output.iter().chain([&it.text]));
    let mut files = session.editor.files().clone();
    let texts = lines.chain(project.options.values()).map(String::as_str);
    let has_default_name = |text: &str| text.replace("x-slotlab", "").contains("slotlab");
    if texts.chain(files.iter().map(|it| it.1)).any(has_default_name) {
        return;
    }
    // Remove the lab's settings: opening the project chooses its server version again.
    files.remove(LAB_FILE);
    let has_own_settings = project.options.get("files").is_some_and(|it| it.contains(LAB_FILE));
    let Some(files) = Some(with_project_name(files, Some(folder)))
        .filter(|it| it.get(LAB_FILE).is_some() && !has_own_settings)
    else {
        return;
    };
    let option = |name: &str| project.options.get(name).cloned().unwrap_or_default();
    EmbedSource::Project { name: name.to_owned(), files }.open(
        session,
        option("script"),
        option("at"),
    );
}

/// Resolves a file block's path against the working directory. After `cd 7000`, `7000/redis.conf` is still relative to
/// the parent folder.
fn resolve(session: &Session, blocks: &[Block], path: &str) -> String {
    if path.starts_with('/') || !path.contains('/') {
        return shell_path(session, path);
    }
    let is_named = |name: &str| {
        let mut paths =
            blocks.iter().flat_map(|it| &it.files).filter_map(|it| it.path.split_once('/'));
        !name.is_empty() && paths.any(|(first, _)| first == name)
    };
    let folder = shell_path(session, ".");
    folder.split('/').take_while(|it| !is_named(it)).chain([path]).collect::<Vec<_>>().join("/")
}

/// Whether the shell or the lab has the file. The lab keeps files that the article's commands have removed.
fn exists(session: &Session, path: &str) -> bool {
    let root = session.run.as_ref().map(|run| run.world().project_folder() + "/");
    let name = stored_path(root.and_then(|it| path.strip_prefix(&it)).unwrap_or(path));
    has_file(session, path) || session.editor.files().get(&name).is_some()
}
