//! The I/O interface of simulated terminal programs: their requests, the answers to them, and their output.
//!
//! `redis-cli` does one thing at a time, so at most one request is outstanding. The driver (the simulated world or a
//! test) starts the program, carries out each request, and resumes it with the answer until it exits:
//!
//! ```text
//!   start(now) ──► CliStep { output, outcome: Request(..) } ──► the world ──► resume(now, answer) ──► ...
//! ```
//! A program has no clock of its own. It only receives `now` when it is started or resumed.

use super::known_error::KnownError;
use super::note::Note;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Reply};
use std::fmt;

/// One of a program's connections, numbered by the program.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct LinkId(pub u32);

/// An I/O operation that a program waits for.
#[derive(Clone, PartialEq, Debug)]
pub enum Request {
    /// Open `link` to this address; an open connection of that number is closed first.
    /// Answered by [`CliAnswer::Connected`] or [`CliAnswer::NotConnected`].
    Connect {
        /// The number that the program gives to the connection.
        link: LinkId,
        /// An IP address or a name, as it was typed or redirected to.
        host: String,
        /// A TCP port; as in C, whatever number was typed.
        port: i32,
    },
    /// Send a command and wait for its reply: [`CliAnswer::Reply`] or [`CliAnswer::Closed`].
    Call {
        /// An open connection.
        link: LinkId,
        /// The command.
        argv: Argv,
    },
    /// Wait for a pushed message (pub/sub, MONITOR): [`CliAnswer::Reply`], [`CliAnswer::Closed`], or
    /// [`CliAnswer::Interrupted`] by Ctrl-C.
    Listen {
        /// An open connection.
        link: LinkId,
    },
    /// Sleep for this duration: [`CliAnswer::Done`].
    Sleep(Millis),
    /// The IP address behind a host name: [`CliAnswer::Resolved`].
    Resolve {
        /// An IP address or a name.
        host: String,
    },
    /// Write a file: [`CliAnswer::Done`] or [`CliAnswer::NotWritten`].
    WriteFile {
        /// The path, as the user typed it.
        path: String,
        /// The complete contents of the file.
        bytes: Bytes,
    },
    /// A line of standard input: [`CliAnswer::Line`]. On a terminal `prompt` is shown before it (and
    /// belongs to the screen); it is empty when standard input is not a terminal.
    ReadLine {
        /// The prompt, such as `127.0.0.1:7001> `.
        prompt: String,
    },
    /// Read up to `max_bytes` bytes of standard input in one call, like read(2): [`CliAnswer::Line`].
    ReadBytes {
        /// The size of the buffer.
        max_bytes: usize,
        /// Whether the program has asked the user to type `yes` to accept.
        is_confirmation: bool,
    },
}

/// The result of a [`Request`].
#[derive(Clone, PartialEq, Debug)]
pub enum CliAnswer {
    /// The connection is open.
    Connected,
    /// The connection failed, with the system's error message, such as `Connection refused`.
    NotConnected(String),
    /// The node's reply or pushed message.
    Reply(Reply),
    /// The connection closed before a reply came.
    Closed,
    /// The sleep is over, the file is written.
    Done,
    /// The file could not be opened, with the system's error message, such as `No such file or directory`.
    NotWritten(String),
    /// The IP address of a host name, or `None` if the name is unknown.
    Resolved(Option<String>),
    /// A line without its newline, or the bytes that were there; `None` at the end of input.
    Line(Option<Bytes>),
    /// Ctrl-C while waiting.
    Interrupted,
}

/// One of a program's two output streams.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OutputStream {
    /// Standard output.
    Stdout,
    /// Standard error.
    Stderr,
}

/// A piece of a program's output. Lines end in LF, which a terminal turns into CRLF.
#[derive(Clone, PartialEq, Eq)]
pub struct Output {
    /// The stream that it was written to.
    pub stream: OutputStream,
    /// The bytes that the program wrote.
    pub bytes: Bytes,
    /// The simulator's notes in order, each with the number of bytes before it.
    pub notes: Vec<(usize, Note)>,
    /// The error that it reports. Nothing that is simulated, stored or hashed depends on it.
    pub error: Option<KnownError>,
}

/// A program's text, or a note.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum OutputPart {
    /// What a program printed.
    Text(String),
    /// What the simulator says.
    Note(Note),
}

impl Output {
    /// Output without notes.
    pub fn new(stream: OutputStream, bytes: Bytes) -> Output {
        Output { stream, bytes, notes: Vec::new(), error: None }
    }

    /// Joins texts and notes into one piece.
    pub fn from_parts(stream: OutputStream, parts: &[OutputPart]) -> Output {
        let (mut text, mut notes) = (String::new(), Vec::new());
        for part in parts {
            match part {
                OutputPart::Text(more) => text += more,
                OutputPart::Note(note) => notes.push((text.len(), note.clone())),
            }
        }
        Output { stream, bytes: text.into(), notes, error: None }
    }

    /// Marks the first of these pieces, if there is one, as the report of `error`.
    pub fn mark_first(pieces: &mut [Output], error: Option<KnownError>) {
        if let Some(first) = pieces.first_mut() {
            first.error = first.error.or(error);
        }
    }

    /// Its texts and notes in order. No text is empty.
    pub fn parts(&self) -> Vec<OutputPart> {
        let text = |bytes: &[u8]| {
            (!bytes.is_empty()).then(|| OutputPart::Text(String::from_utf8_lossy(bytes).into()))
        };
        let (mut parts, mut from) = (Vec::new(), 0);
        for (at, note) in &self.notes {
            parts.extend(text(&self.bytes[from..*at]));
            parts.push(OutputPart::Note(note.clone()));
            from = *at;
        }
        parts.extend(text(&self.bytes[from..]));
        parts
    }

    /// Its bytes, with the line that `line` gives for each note.
    pub fn with_notes(&self, line: fn(&Note) -> String) -> Vec<u8> {
        let (mut bytes, mut from) = (Vec::new(), 0);
        for (at, note) in &self.notes {
            bytes.extend_from_slice(&self.bytes[from..*at]);
            bytes.extend_from_slice(line(note).as_bytes());
            from = *at;
        }
        bytes.extend_from_slice(&self.bytes[from..]);
        bytes
    }

    /// The program's own text, without the notes.
    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.bytes).into_owned()
    }
}

// The `hash` directive in transcripts hashes this text, and most output has no notes.
impl fmt::Debug for Output {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Output");
        fields.field("stream", &self.stream).field("bytes", &self.bytes);
        if !self.notes.is_empty() {
            fields.field("notes", &self.notes);
        }
        fields.finish()
    }
}

impl OutputPart {
    /// The text for a file: see [`Note::plain_line`].
    pub fn plain_text(&self) -> String {
        match self {
            OutputPart::Text(text) => text.clone(),
            OutputPart::Note(note) => note.plain_line(),
        }
    }
}

/// The result of running a program until it blocks or exits.
#[derive(Clone, PartialEq, Debug)]
pub struct CliStep {
    /// The output of this step, in order.
    pub output: Vec<Output>,
    /// The request that the program waits for, or its exit code.
    pub outcome: StepOutcome,
}

/// Why a program stopped running.
#[derive(Clone, PartialEq, Debug)]
pub enum StepOutcome {
    /// It waits for the answer to this request.
    Request(Request),
    /// It ended with this exit code; a negative one is the signal that killed it.
    Exit(i32),
}

/// The environment variables and terminal settings that a program starts with.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct CliEnv {
    /// Whether TERM contains `xterm`: `--cluster` commands then print in colour, terminal or not.
    pub term_xterm: bool,
    /// Whether REDISCLI_CLUSTER_YES is exactly `1`.
    pub yes_env: bool,
    /// Whether standard input is a terminal: prompts are shown.
    pub stdin_tty: bool,
    /// Whether standard output is a terminal: replies are formatted for people.
    pub stdout_tty: bool,
}
