//! Reads a folder of recordings, which are plain or gzipped JSON files.

use flate2::read::GzDecoder;
use serde_json::Value;
use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

/// A folder of recordings.
pub(crate) struct Folder(PathBuf);

impl Folder {
    /// The folder in `SLOTLAB_ORACLE`, or else `tests/oracle`.
    pub(crate) fn oracle() -> Folder {
        Folder(
            std::env::var_os("SLOTLAB_ORACLE").map_or_else(super::recordings::path, PathBuf::from),
        )
    }
    /// A folder in it.
    pub(crate) fn sub(&self, name: &str) -> Folder {
        Folder(self.0.join(name))
    }
    /// Whether it is there.
    pub(crate) fn exists(&self) -> bool {
        self.0.is_dir()
    }
    /// Its recordings, by their names without extensions, in order of their names.
    pub(crate) fn recordings(&self) -> Vec<(String, Value)> {
        let entries = fs::read_dir(&self.0).into_iter().flatten().filter_map(Result::ok);
        let mut found: Vec<(String, PathBuf)> = entries.filter_map(|e| named(e.path())).collect();
        found.sort();
        found.into_iter().map(|(name, path)| (name, read(&path))).collect()
    }
    /// The recording of this name, if there is one.
    pub(crate) fn recording(&self, name: &str) -> Option<Value> {
        let plain = self.0.join(format!("{name}.json"));
        let packed = self.0.join(format!("{name}.json.gz"));
        [plain, packed].iter().find(|path| path.is_file()).map(|path| read(path))
    }
}

fn named(path: PathBuf) -> Option<(String, PathBuf)> {
    let name = path.file_name()?.to_str()?;
    let stem = name.strip_suffix(".json").or_else(|| name.strip_suffix(".json.gz"))?;
    Some((stem.to_owned(), path.clone()))
}

fn read(path: &Path) -> Value {
    let bytes = fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let mut text = String::new();
    let plain = if path.extension().is_some_and(|extension| extension == "gz") {
        GzDecoder::new(&bytes[..]).read_to_string(&mut text)
    } else {
        (&bytes[..]).read_to_string(&mut text)
    };
    plain.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    serde_json::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}
