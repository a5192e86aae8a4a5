//! Helpers that list, copy, empty, remove and replace directories.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use walkdir::WalkDir;

/// All files under a folder, as sorted paths relative to it. A missing folder has none.
pub(crate) fn list_files(folder: &Path) -> Result<Vec<PathBuf>> {
    if !folder.is_dir() {
        return Ok(Vec::new());
    }
    let mut found = Vec::new();
    for entry in WalkDir::new(folder).follow_links(true).sort_by_file_name() {
        let entry = entry?;
        if !entry.file_type().is_dir() {
            found.push(entry.path().strip_prefix(folder)?.to_owned());
        }
    }
    Ok(found)
}

/// Copies all files under `from`.
pub(super) fn copy(from: &Path, to: &Path) -> Result<()> {
    for file in list_files(from)? {
        let target = to.join(&file);
        fs::create_dir_all(target.parent().expect("a file is in a folder"))?;
        fs::copy(from.join(&file), &target)
            .with_context(|| format!("cannot write {}", target.display()))?;
    }
    Ok(())
}

/// Creates the folder, or empties it if it exists.
pub(super) fn empty(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    fs::create_dir_all(folder).with_context(|| format!("cannot make {}", folder.display()))
}

/// Removes a file or a folder with all it holds.
pub(super) fn remove(path: &Path) -> Result<()> {
    let done = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    done.with_context(|| format!("cannot remove {}", path.display()))
}

/// Replaces `old` with a finished folder in one move, so that a half-built page is hardly ever served.
pub(super) fn replace(finished: &Path, old: &Path) -> Result<()> {
    if old.exists() {
        fs::remove_dir_all(old)?;
    }
    match fs::rename(finished, old) {
        Ok(()) => Ok(()),
        // Renaming fails across file systems, as with a relocated target directory, so copy instead.
        Err(_) => copy(finished, old),
    }
}
