//! Writes the files of every command. Only a file that the user has named is ever replaced.
//!
//! An error is a sentence for the user, with the path.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

/// Writes a file that the user has named.
pub(crate) fn write_named(path: &Path, text: &str) -> Result<(), String> {
    fs::write(path, text).map_err(path_error(path))
}

/// Fails if [`write_named`] would, so that the error comes before the work. It changes nothing.
pub(crate) fn check_named(path: &Path) -> Result<(), String> {
    match path.metadata() {
        // Closing a pipe would end its reader.
        Ok(it) if !it.is_file() && !it.is_dir() => Ok(()),
        Ok(_) => File::options().append(true).open(path).map(drop),
        Err(_) if path.is_symlink() => Ok(()),
        Err(_) => File::create_new(path).map(drop).and_then(|()| fs::remove_file(path)),
    }
    .map_err(path_error(path))
}

/// Changes a source file that the user has named, so that a failed write leaves it as it was.
pub(crate) fn update_named(path: &Path, text: &str) -> Result<(), String> {
    let update = || {
        let path = path.canonicalize()?;
        let permissions = path.metadata()?.permissions();
        if permissions.readonly() {
            return Err(io::ErrorKind::PermissionDenied.into());
        }
        let temporary = path.with_extension(format!("{}.tmp", std::process::id()));
        let written = File::create_new(&temporary)?.write_all(text.as_bytes());
        written
            .and_then(|()| fs::set_permissions(&temporary, permissions))
            .and_then(|()| fs::rename(&temporary, &path))
            .inspect_err(|_| _ = fs::remove_file(&temporary))
    };
    update().map_err(path_error(path))
}

/// Creates files whose names Slotlab has chosen, and their folders. If one exists with other content, none is written.
pub(crate) fn write_new(mut files: BTreeMap<PathBuf, String>) -> Result<(), String> {
    files.retain(|path, text| {
        !path.is_file() || !fs::read(path).is_ok_and(|it| it == text.as_bytes())
    });
    let existing = files.keys().filter(|path| path.symlink_metadata().is_ok());
    let existing: String = existing.map(|path| format!("\n  {}", path.display())).collect();
    if !existing.is_empty() {
        return Err(format!(
            "nothing was written, because these files exist; remove them, or name another folder:{existing}"
        ));
    }
    files.iter().try_for_each(|(path, text)| {
        let folder = path.parent().map_or(Ok(()), fs::create_dir_all);
        folder
            .and_then(|()| File::create_new(path)?.write_all(text.as_bytes()))
            .map_err(path_error(path))
    })
}

fn path_error(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("{}: {error}", path.display())
}
