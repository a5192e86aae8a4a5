//! Prompts of `redis-cli --cluster`, and reading their answers from standard input.
//!
//! As in redis-cli, answers are read with read(2), and the rest of an overlong line is discarded through `getchar`. On
//! a terminal each prompt gets one line. From a pipe, one read may take several lines, and input that ends up in the
//! buffer of `getchar` is lost to the next prompt.
//!
//! In Redis: `confirmWithYes`, the prompts of `clusterManagerCommandReshard`.

use crate::cli::io::{CliAnswer, Request};
use crate::cli::replay_log::Flow;
use crate::manager::shell::ManagerIo;
use bytes::Bytes;

/// How much `getchar` reads at once.
const STDIO_BUFFER: usize = 4096;

/// Models the stdio buffer of `getchar`, whose contents read(2) does not see.
#[derive(Debug, Default)]
pub struct Stdin {
    buffer: Vec<u8>,
}

impl Stdin {
    /// Asks until there is an answer, of at most `max_bytes` bytes with its newline.
    pub fn ask(&mut self, io: &mut ManagerIo, question: &str, max_bytes: usize) -> Flow<String> {
        loop {
            io.plain(question);
            if let Some(mut line) = read(io, max_bytes, false)?.map(Vec::from) {
                // The last byte, usually the newline, is overwritten by C's string terminator.
                if line.pop() != Some(b'\n') {
                    self.skip_line(io)?;
                }
                let end = line.iter().position(|&byte| byte == 0).unwrap_or(line.len());
                return Ok(String::from_utf8_lossy(&line[..end]).into_owned());
            }
        }
    }

    fn skip_line(&mut self, io: &mut ManagerIo) -> Flow<()> {
        loop {
            if let Some(end) = self.buffer.iter().position(|&byte| byte == b'\n') {
                self.buffer.drain(..=end);
                return Ok(());
            }
            self.buffer.clear();
            match read(io, STDIO_BUFFER, false)? {
                Some(bytes) => self.buffer.extend_from_slice(&bytes),
                None => return Ok(()),
            }
        }
    }
}

/// Whether the answer to a question starts with `yes`.
pub fn is_yes(io: &mut ManagerIo, question: &str) -> Flow<bool> {
    io.plain(question);
    read_yes(io, false)
}

/// As [`is_yes`], with the suffix `(type 'yes' to accept):`.
pub fn confirm(io: &mut ManagerIo, question: &str) -> Flow<bool> {
    io.plain(format!("{question} (type 'yes' to accept): "));
    read_yes(io, true)
}

fn read_yes(io: &mut ManagerIo, is_confirmation: bool) -> Flow<bool> {
    // The fourth byte is read but not looked at.
    Ok(read(io, 4, is_confirmation)?.is_some_and(|bytes| bytes.starts_with(b"yes")))
}

fn read(io: &mut ManagerIo, max_bytes: usize, is_confirmation: bool) -> Flow<Option<Bytes>> {
    match io.replay_log.request(Request::ReadBytes { max_bytes, is_confirmation })? {
        CliAnswer::Line(bytes) => Ok(bytes.filter(|bytes| !bytes.is_empty())),
        _ => Ok(None),
    }
}
