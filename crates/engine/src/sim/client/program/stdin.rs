//! A client program's standard input, read line by line from a terminal or as bytes from a pipe.

use super::{ClientProgram, ProgramKind};
use slotlab_client_tools::cli::io::{CliAnswer, Request};

impl ClientProgram {
    /// The node that a `redis-cli` talks to.
    pub(in crate::sim) fn address(&self) -> Option<(&str, i32)> {
        match &self.run {
            ProgramKind::RedisCli(process) => process.address(),
            ProgramKind::Shell(_) | ProgramKind::Workload(_) => None,
        }
    }
    /// Whether the server has closed the connection while the program waits for input, so that it has not noticed yet.
    pub(in crate::sim) fn is_disconnected(&self) -> bool {
        let waits_for_input = matches!(self.pending_request, Some(Request::ReadLine { .. }));
        waits_for_input && self.links.values().any(|link| !link.open)
    }
    /// `None` if no whole line is available yet. `Line(None)` is the end of the input.
    pub(super) fn read_line(&mut self) -> Option<CliAnswer> {
        let end = self.stdin.iter().position(|&b| b == b'\n');
        match (end, self.stdin_ended) {
            (Some(end), _) => {
                let line: Vec<u8> = self.stdin.drain(..end).collect();
                self.stdin.pop_front();
                Some(CliAnswer::Line(Some(line.into())))
            }
            (None, false) => None,
            (None, true) if self.stdin.is_empty() => Some(CliAnswer::Line(None)),
            (None, true) => {
                let rest: Vec<u8> = self.stdin.drain(..).collect();
                Some(CliAnswer::Line(Some(rest.into())))
            }
        }
    }

    /// `None` if no input is available yet. `Line(None)` is the end of the input.
    pub(super) fn read_bytes(&mut self, max_bytes: usize) -> Option<CliAnswer> {
        match (self.stdin.is_empty(), self.stdin_ended) {
            (true, false) => None,
            (true, true) => {
                self.has_read_eof = true;
                Some(CliAnswer::Line(None))
            }
            (false, is_piped) => {
                // A terminal hands over a line at a time.
                let line_end = self.stdin.iter().position(|&b| b == b'\n').filter(|_| !is_piped);
                let max_bytes = max_bytes.min(line_end.map_or(self.stdin.len(), |end| end + 1));
                let chunk: Vec<u8> = self.stdin.drain(..max_bytes).collect();
                Some(CliAnswer::Line(Some(chunk.into())))
            }
        }
    }
}
