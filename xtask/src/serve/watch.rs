//! Waits until a source file of the page changes.
//!
//! It polls all modification times a few times a second. A few hundred files take a millisecond, it works on every file
//! system, and a burst of writes, such as a branch switch, counts as one change.

use std::fs;
use std::path::Path;
use std::thread;
use std::time::{Duration, SystemTime};

use crate::{build, project};

const WATCHED_FOLDERS: [&str; 4] = ["crates", "embed", "examples/article", "www"];
const WATCHED_FILES: [&str; 3] = ["index.html", "Cargo.toml", "Cargo.lock"];
const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The state of the source files at the last build.
pub(super) struct Watch {
    built: Snapshot,
}

/// The number of files and their latest modification time.
type Snapshot = (usize, Option<SystemTime>);

impl Watch {
    pub(super) fn new() -> Watch {
        Watch { built: snapshot() }
    }

    /// Returns when the files have changed and then stayed the same for one polling interval.
    pub(super) fn wait_for_change(&mut self) {
        let mut seen = self.built;
        loop {
            let now = snapshot();
            if now != self.built && now == seen {
                self.built = now;
                return;
            }
            seen = now;
            thread::sleep(POLL_INTERVAL);
        }
    }
}

fn snapshot() -> Snapshot {
    let root = project::root();
    let mut times: Vec<Option<SystemTime>> = Vec::new();
    for folder in WATCHED_FOLDERS.map(|name| root.join(name)) {
        let files = build::list_files(&folder).unwrap_or_default();
        times.extend(files.iter().map(|file| changed(&folder.join(file))));
    }
    times.extend(WATCHED_FILES.iter().map(|name| changed(&root.join(name))));
    (times.len(), times.into_iter().max().flatten())
}

pub(super) fn changed(file: &Path) -> Option<SystemTime> {
    fs::metadata(file).and_then(|metadata| metadata.modified()).ok()
}
