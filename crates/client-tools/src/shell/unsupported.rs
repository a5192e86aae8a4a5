//! Records where the shell only approximates a real machine. A typed line goes on there, but a procedure must not.

use super::budget::YES_LINES;
use super::limit::Limit;
use super::run::Shell;
use crate::cli::{Note, Output, OutputPart, OutputStream};
use crate::shell::replay_log::Syscall;
use slotlab_common::primitives::glob::matches;
use std::sync::Arc;

/// Parts of the names of a server's data files, which the shell does not see.
const DATA_FILES: [&str; 3] = [".rdb", ".aof", "appendonly"];

impl Shell<'_> {
    pub(super) fn note_unsupported(&mut self, what: &str) {
        self.replay_log
            .observation
            .unsupported
            .get_or_insert_with(|| (self.state.position, what.to_owned()));
    }

    /// Reports an exceeded limit on the terminal, regardless of redirections.
    #[inline(never)]
    pub(super) fn report_limit(&mut self, limit: Limit) {
        let (max, variant, unit) = limit.parts();
        // A procedure that runs out of steps is reported as one that does not end.
        if !matches!(limit, Limit::Steps(_)) {
            self.note_unsupported(&format!("more than {max} {unit}"));
        }
        let part = if self.interactive {
            let args = [("max", &*max.to_string()), ("unit", variant)];
            OutputPart::Note(Note::new("shell-note-limit", &args))
        } else {
            OutputPart::Text(format!(
                "slotlab: the script exceeds Slotlab's limit of {max} {unit}\n"
            ))
        };
        self.state.outputs_shown += 1;
        self.replay_log
            .show(self.state.outputs_shown, Output::from_parts(OutputStream::Stderr, &[part]));
    }

    /// Takes all of standard input. A pipe from `yes` would never end, so that is reported as a limit.
    pub(super) fn take_input(&mut self) -> Arc<str> {
        if self.state.has_endless_input() {
            self.report_limit(Limit::YesLines(YES_LINES));
        }
        std::mem::take(&mut self.state.input)
    }

    /// Notes a blocking call in the background as unsupported, because running it in sequence would hide the overlap.
    pub(super) fn check_background(&mut self, call: &Syscall) {
        let returns_at_once = match call {
            Syscall::Unknown(name) => name == "redis-server",
            _ => matches!(call, Syscall::Now | Syscall::Resolve(_)),
        };
        if self.state.background && !returns_at_once {
            self.note_unsupported("&");
        }
    }

    /// Removes a file or a folder; false if there is none.
    pub(super) fn remove_path(&mut self, path: &str) -> bool {
        let existed = self.state.remove(path);
        self.replay_log.observation.skipped_data_removal |= !existed && is_data_file(path);
        existed
    }

    /// Notes a path that is missing here, but may exist on a real machine.
    pub(super) fn check_path(&mut self, command: &str, path: &str) {
        if ["rm", "mv", "find"].contains(&command) && matches_data_file(path) {
            self.replay_log
                .observation
                .data_pattern
                .get_or_insert((self.state.position.line, path.into()));
        }
        let absolute = self.state.absolute_path(path);
        let is_in_project =
            self.start.hostname == "localhost" && !path.starts_with("..") && !path.starts_with('/')
                || self.state.get("HOME").is_some_and(|home| absolute.starts_with(home));
        let is_known = (is_in_project || absolute.starts_with("/tmp/")) && !is_data_file(path);
        if !is_known && self.state.read(path).is_none() && !self.state.is_folder(path) {
            self.note_unsupported(&format!("{command} {path}"));
        }
    }
}

/// A lone `*` does not count: in a server's folder it matches `nodes.conf`, whose removal is simulated.
fn matches_data_file(pattern: &str) -> bool {
    let names =
        ["dump.rdb", "appendonlydir", "appendonly.aof.1.incr.aof", "appendonly.aof.manifest"];
    let mut parts = pattern.split('/').filter(|it| it.contains(char::is_alphabetic));
    parts.any(|part| names.iter().any(|name| matches(part.as_bytes(), name.as_bytes())))
}

fn is_data_file(path: &str) -> bool {
    DATA_FILES.iter().any(|part| path.contains(part))
}
