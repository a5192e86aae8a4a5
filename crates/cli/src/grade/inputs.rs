//! Reads the files that `slotlab grade` is given. An unreadable file becomes an upload that holds the reason, so that
//! it is reported and the others are still graded.

use slotlab_app::classroom::view::command_line::submitters::names_submitter;
use slotlab_common::model::files::{Upload, UploadError, is_ignored};
use slotlab_upload_reader::{UploadBatch, decode};
use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::io::{Read, stdin};
use std::path::{Path, PathBuf};
use std::time::UNIX_EPOCH;

/// More than a batch accepts, so that an endless pipe is refused as too large.
const MAX_READ_BYTES: u64 = 257 << 20;

/// Reads the folders and files among the arguments, with each folder's entries sorted by name. Links come last.
pub(super) fn read(arguments: &[OsString]) -> Result<Vec<Upload>, String> {
    let (mut batch, mut visited, mut links) = (UploadBatch::default(), BTreeSet::new(), Vec::new());
    let folder_count = arguments.iter().filter(|it| Path::new(it).is_dir()).count();
    for argument in arguments {
        let (path, text) = (Path::new(argument), argument.to_string_lossy());
        if path.is_dir() {
            // If there are several folders, each may belong to one student.
            let is_named = 1 < folder_count || names_submitter(&shown_path(path));
            let prefix = if is_named { shown_path(path) + "/" } else { String::new() };
            read_folder(path, &prefix, &mut visited, &mut batch);
        } else if path.exists() {
            read_file(path, &shown_path(path), &mut batch);
        } else if text == "-" {
            batch.modified = None;
            read_from(Ok(stdin()), "stdin", &mut batch);
        } else if text.contains("handin=") || text.contains("handin%") {
            links.push(Upload::of_text("", text));
        } else {
            return Err(format!("{text}: there is no such file or folder"));
        }
    }
    Ok(batch.finish().into_iter().chain(links).collect())
}

/// The path to display for an argument: its file name, or everything from the folder that a learning management system
/// named after the submitter.
fn shown_path(path: &Path) -> String {
    let names: Vec<String> = path.iter().map(name).collect();
    let first = names.iter().position(|it| names_submitter(it));
    names[first.unwrap_or(names.len().saturating_sub(1))..].join("/")
}

/// One file, or the sheets of a workbook.
pub(super) fn sheets_of(path: &Path) -> Result<Vec<Upload>, String> {
    let file = File::open(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let mut batch = UploadBatch::default();
    batch.modified = modified(path);
    read_from(Ok(file), &name(path.file_name().unwrap_or_default()), &mut batch);
    Ok(batch.finish())
}

/// Reads a folder recursively. `visited` prevents cycles through symbolic links.
fn read_folder(
    folder: &Path,
    prefix: &str,
    visited: &mut BTreeSet<PathBuf>,
    batch: &mut UploadBatch,
) {
    if !visited.insert(folder.canonicalize().unwrap_or_else(|_| folder.to_owned())) {
        return;
    }
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let Ok(mut entries) = entries else {
        return batch.reject(&folder.display().to_string(), UploadError::Unreadable);
    };
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let (path, shown_name) = (entry.path(), format!("{prefix}{}", name(&entry.file_name())));
        if is_ignored(&shown_name) || batch.is_full() {
            continue;
        }
        if path.is_dir() {
            read_folder(&path, &format!("{shown_name}/"), visited, batch);
        } else if path.is_file() {
            read_file(&path, &shown_name, batch);
        } else {
            batch.reject(&shown_name, UploadError::Unreadable);
        }
    }
}

fn read_file(path: &Path, shown_name: &str, batch: &mut UploadBatch) {
    if batch.admit(shown_name, fs::metadata(path).map_or(0, |metadata| metadata.len())) {
        batch.modified = modified(path);
        read_from(File::open(path), shown_name, batch);
    }
}

/// `None` for a pipe, whose time says nothing about its content.
fn modified(path: &Path) -> Option<u64> {
    let time = fs::metadata(path).ok().filter(fs::Metadata::is_file)?.modified().ok()?;
    time.duration_since(UNIX_EPOCH).ok()?.as_millis().try_into().ok()
}

fn read_from(source: std::io::Result<impl Read>, shown_name: &str, batch: &mut UploadBatch) {
    let mut bytes = Vec::new();
    match source.and_then(|source| source.take(MAX_READ_BYTES).read_to_end(&mut bytes)) {
        Ok(_) => batch.add(shown_name, &bytes),
        Err(_) => batch.reject(shown_name, UploadError::Unreadable),
    }
}

/// Decodes a file name, which may not be UTF-8: unpacking a Korean Windows zip on another system leaves names in CP949.
fn name(name: &OsStr) -> String {
    decode(name.as_encoded_bytes()).text
}
