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
        let waits = matches!(self.pending_request, Some(Request::ReadLine { .. }));
        waits && self.links.values().any(|link| !link.open)
    }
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

    pub(super) fn read_bytes(&mut self, most: usize) -> Option<CliAnswer> {
        match (self.stdin.is_empty(), self.stdin_ended) {
            (true, false) => None,
            (true, true) => {
                self.has_read_eof = true;
                Some(CliAnswer::Line(None))
            }
            (false, piped) => {
                // A terminal hands over a line at a time.
                let line = self.stdin.iter().position(|&b| b == b'\n').filter(|_| !piped);
                let most = most.min(line.map_or(self.stdin.len(), |end| end + 1));
                let some: Vec<u8> = self.stdin.drain(..most).collect();
                Some(CliAnswer::Line(Some(some.into())))
            }
        }
    }
}
