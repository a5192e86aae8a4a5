//! The files that `slotlab grade` is given. One that cannot be read is an upload with the reason, so that it is
//! accounted for and the others are graded.

use slotlab::shapes::files::{Upload, UploadError, decode_text, is_noise};
use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::fs::{self, File};
use std::io::{Read, stdin};
use std::path::{Path, PathBuf};

/// The largest file, in bytes.
const MAX_BYTES: u64 = 80_000_000;

/// Everything in these folders, files and links, in their order; folders by name.
pub(super) fn read(arguments: &[OsString]) -> Result<Vec<Upload>, String> {
    let (mut uploads, mut visited) = (Vec::new(), BTreeSet::new());
    for argument in arguments {
        let (path, text) = (Path::new(argument), argument.to_string_lossy());
        if path.is_dir() {
            read_folder(path, "", &mut visited, &mut uploads);
        } else if path.exists() {
            uploads
                .extend(read_from(&name(path.file_name().unwrap_or(argument)), File::open(path)));
        } else if text == "-" {
            uploads.extend(read_from("stdin", Ok(stdin())));
        } else if text.contains("handin=") || text.contains("handin%") {
            uploads.push(Upload { path: String::new(), text: Ok(text.into_owned()) });
        } else {
            return Err(format!("{text}: there is no such file or folder"));
        }
    }
    Ok(uploads)
}

/// The text of one file.
pub(super) fn text_of(path: &Path) -> Result<String, String> {
    let bytes = fs::read(path).map_err(|error| format!("{}: {error}", path.display()))?;
    decode_text(&bytes).map_err(|_| format!("{}: it is not a text file", path.display()))
}

/// `visited` keeps symbolic links from leading in a circle.
fn read_folder(
    folder: &Path,
    prefix: &str,
    visited: &mut BTreeSet<PathBuf>,
    uploads: &mut Vec<Upload>,
) {
    if !visited.insert(folder.canonicalize().unwrap_or_else(|_| folder.to_owned())) {
        return;
    }
    let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let Ok(mut entries) = entries else {
        let path = folder.display().to_string();
        return uploads.push(Upload { path, text: Err(UploadError::Unreadable) });
    };
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let (path, shown) = (entry.path(), format!("{prefix}{}", name(&entry.file_name())));
        if is_noise(&shown) {
            continue;
        }
        if path.is_dir() {
            read_folder(&path, &format!("{shown}/"), visited, uploads);
        } else if path.is_file() {
            uploads.extend(read_from(&shown, File::open(&path)));
        } else {
            uploads.push(Upload { path: shown, text: Err(UploadError::Unreadable) });
        }
    }
}

fn read_from(path: &str, source: std::io::Result<impl Read>) -> Vec<Upload> {
    let mut bytes = Vec::new();
    let error = match source.and_then(|source| source.take(MAX_BYTES + 1).read_to_end(&mut bytes)) {
        Ok(length) if length as u64 <= MAX_BYTES => return Upload::read(path, &bytes),
        Ok(_) => UploadError::TooLarge,
        Err(_) => UploadError::Unreadable,
    };
    vec![Upload { path: path.to_owned(), text: Err(error) }]
}

/// Unpacking a Korean Windows zip on another system leaves names in CP949.
fn name(name: &OsStr) -> String {
    let decode =
        || decode_text(name.as_encoded_bytes()).unwrap_or_else(|_| name.display().to_string());
    name.to_str().map_or_else(decode, str::to_owned)
}
