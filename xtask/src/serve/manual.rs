//! The manual on the development server: built when it is first requested, and again after `docs/` has changed.

use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::SystemTime;

use super::http::Response;
use super::{files, watch};
use crate::build::{self, manual};
use crate::project;

/// When the last successful build began.
static BUILT: Mutex<Option<SystemTime>> = Mutex::new(None);

pub(super) fn contains(path: &str) -> bool {
    matches!(path.split('/').nth(1), Some(manual::FOLDER | manual::SOURCE))
}

pub(super) fn respond(path: &str) -> Response {
    let site = project::target().join("manual-site");
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    let is_page = path.ends_with('/') || Path::new(path).extension().is_some_and(|it| it == "html");
    if built.is_none() || (is_page && *built < last_change()) {
        let start = SystemTime::now();
        if let Err(error) = manual::write(&site) {
            let text = format!(
                "The manual could not be built: {error:#}\n\
                 The terminal has the details. You can read the same pages in the folder docs/.\n"
            );
            let answer = Response::ok("text/plain; charset=utf-8", text);
            return Response { status: 500, ..answer };
        }
        *built = Some(start);
    }
    files::respond(&site, path, false)
}

fn last_change() -> Option<SystemTime> {
    let docs = project::root().join("docs");
    build::list_files(&docs).ok()?.iter().filter_map(|file| watch::changed(&docs.join(file))).max()
}
