//! Live reload for the dev server: tracks the build status and serves the script that reports it to open pages.
//!
//! The script long-polls for the first build after the one it knows (`/_dev/build?after=3`). The response is the
//! build's number, followed by the compiler's errors if it failed. Numbering restarts with the server, so a page left
//! open from an earlier server learns at once that it is stale.

use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use super::http::Response;

/// The URL prefix of the dev server's own endpoints.
pub(super) const PREFIX: &str = "/_dev/";

/// The placeholder page, shown until the first build finishes.
pub(super) const NO_PAGE_YET: &str = "<!doctype html><html lang=\"en\"><head>\
    <meta charset=\"utf-8\" /><title>Slotlab is being built</title></head>\
    <body><p>Slotlab is being built. The page appears here by itself.</p></body></html>";

const SCRIPT: &str = include_str!("reload.js");
const WAIT_TIMEOUT: Duration = Duration::from_secs(20);
const MAX_LINES: usize = 60;

/// Adds the script to a page.
pub(super) fn inject(html: &str) -> String {
    let script = format!("<script type=\"module\" src=\"{PREFIX}reload.js\"></script></head>");
    html.replacen("</head>", &script, 1)
}

/// The number of finished builds and the last one's result.
pub(super) struct Builds {
    last: Mutex<LastBuild>,
    changed: Condvar,
}

struct LastBuild {
    number: u64,
    error: Option<String>,
}

impl Builds {
    pub(super) fn new() -> Builds {
        Builds { last: Mutex::new(LastBuild { number: 0, error: None }), changed: Condvar::new() }
    }

    pub(super) fn succeeded(&self) {
        self.ended(None);
    }

    pub(super) fn failed(&self, words: &str) {
        self.ended(Some(from_first_error(words)));
    }

    fn ended(&self, error: Option<String>) {
        let mut last = self.lock();
        last.number += 1;
        last.error = error;
        self.changed.notify_all();
    }

    /// Serves the reload script and its polling endpoint.
    pub(super) fn respond(&self, path: &str, query: &str) -> Response {
        match path.trim_start_matches(PREFIX) {
            "reload.js" => Response::ok("text/javascript; charset=utf-8", SCRIPT),
            "build" => {
                let known = query.strip_prefix("after=").and_then(|number| number.parse().ok());
                Response::ok("text/plain; charset=utf-8", self.wait_for_build(known))
            }
            _ => Response::not_found(),
        }
    }

    /// Waits until the last build's number differs from `known`, or until the timeout, and returns its number and
    /// errors.
    fn wait_for_build(&self, known: Option<u64>) -> String {
        let same = |last: &mut LastBuild| known.is_some_and(|known| last.number == known);
        let (last, _) = self
            .changed
            .wait_timeout_while(self.lock(), WAIT_TIMEOUT, same)
            .unwrap_or_else(PoisonError::into_inner);
        format!("{}\n{}", last.number, last.error.as_deref().unwrap_or_default())
    }

    fn lock(&self) -> MutexGuard<'_, LastBuild> {
        self.last.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The compiler's output from the first error on, limited to `MAX_LINES`.
fn from_first_error(words: &str) -> String {
    let skipped = words.lines().take_while(|line| !line.starts_with("error")).count();
    let first = if skipped == words.lines().count() { 0 } else { skipped };
    words.lines().skip(first).take(MAX_LINES).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_that_knows_nothing_is_answered_at_once() {
        assert_eq!(Builds::new().wait_for_build(None), "0\n");
    }

    #[test]
    fn a_page_learns_what_the_compiler_said() {
        let builds = Builds::new();
        builds.failed("   Compiling slotlab\nerror[E0308]: mismatched types\n");
        assert_eq!(builds.wait_for_build(Some(0)), "1\nerror[E0308]: mismatched types");
    }
}
