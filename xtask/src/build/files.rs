//! Helpers that list, copy, empty, remove and replace directories.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};

/// All files under a folder, as sorted paths relative to it. A missing folder has none.
pub(crate) fn list_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    let mut open = vec![folder.to_owned()];
    while let Some(next) = open.pop() {
        if !next.is_dir() {
            continue;
        }
        for entry in
            fs::read_dir(&next).with_context(|| format!("cannot list {}", next.display()))?
        {
            let path = entry?.path();
            if path.is_dir() {
                open.push(path);
            } else {
                found.push(path.strip_prefix(folder)?.to_owned());
            }
        }
    }
    found.sort();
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
