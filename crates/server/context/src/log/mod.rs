//! The server log: what `redis-server` writes to standard output.
//!
//! A node appends each [`Line`] to the [`ServerLog`] in its outbox. [`Line::format`] formats it as
//! Redis does. Lines below `loglevel` are dropped, and so are all lines if `logfile` names a file.
//!
//! Not simulated: most `verbose` and `debug` lines, syslog, the logo, and time zones other than
//! UTC.
//!
//! In Redis: `serverLogRaw` (server.c 7.0.15).

#![warn(clippy::wildcard_enum_match_arm)]

mod events;
mod start;
mod versions;

pub use events::log_event;

use slotlab_common::model::{Config, Profile};
use slotlab_common::primitives::Time;
use std::fmt;
use time::OffsetDateTime;

/// The severity of a log line. In Redis: `LL_DEBUG` to `LL_WARNING`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[expect(missing_docs, reason = "Redis's words")]
pub enum Level {
    Debug,
    Verbose,
    Notice,
    Warning,
}

impl Level {
    fn from_name(word: &str) -> Option<Level> {
        Some(match word {
            "debug" => Level::Debug,
            "verbose" => Level::Verbose,
            "warning" => Level::Warning,
            "nothing" => return None,
            _ => Level::Notice,
        })
    }
    const fn mark(self) -> char {
        match self {
            Level::Debug => '.',
            Level::Verbose => '-',
            Level::Notice => '*',
            Level::Warning => '#',
        }
    }
}

/// The source of a log line, which determines its prefix.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LogWriter {
    /// The server early in startup (`C`).
    Early,
    /// A master, or a server that does not replicate yet (`M`).
    Master,
    /// A replica (`S`).
    Replica,
    /// A child process with this PID (`C`).
    Child(u32),
    /// The server's signal handler.
    Signal,
    /// Text without a prefix, such as a configuration error.
    Raw,
}

/// A line of the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Line {
    /// The severity.
    pub level: Level,
    /// The source of the line.
    pub writer: LogWriter,
    /// The message, without a prefix. Raw text may span several lines.
    pub text: String,
}

/// The PID of every simulated server, as the first process of its container.
pub const PID: u32 = 1;

impl Line {
    /// Creates a line that is printed without a prefix.
    pub fn raw(text: &str) -> Line {
        Line { level: Level::Warning, writer: LogWriter::Raw, text: text.into() }
    }
    /// Formats the line as Redis would at time `at`, without a trailing newline.
    pub fn format(&self, at: Time) -> String {
        let Line { level, text, .. } = self;
        let (pid, letter) = match self.writer {
            LogWriter::Raw => return text.clone(),
            LogWriter::Signal => return format!("{PID}:signal-handler ({}) {text}", at.unix_s()),
            LogWriter::Early => (PID, 'C'),
            LogWriter::Master => (PID, 'M'),
            LogWriter::Replica => (PID, 'S'),
            LogWriter::Child(pid) => (pid, 'C'),
        };
        format!("{pid}:{letter} {} {} {text}", Stamp(at), level.mark())
    }
}

/// `21 Sep 2024 05:36:08.123`, in UTC.
struct Stamp(Time);

impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (ms, unix) = (self.0.unix_ms() % 1000, self.0.unix_s());
        let at =
            OffsetDateTime::from_unix_timestamp(unix as i64).unwrap_or(OffsetDateTime::UNIX_EPOCH);
        let month = at.month().to_string();
        let month = &month[..3];
        let (hour, minute, second) = at.to_hms();
        let (day, year) = (at.day(), at.year());
        write!(f, "{day:02} {month} {year} {hour:02}:{minute:02}:{second:02}.{ms:03}")
    }
}

/// The minimum level, role and server version that apply to new log lines.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogFilter {
    /// The minimum level that is logged; `None` logs nothing.
    min_level: Option<Level>,
    writer: LogWriter,
    /// The server version whose wording is used.
    profile: Profile,
    rdb_channel: bool,
}

impl LogFilter {
    /// The filter of a server with this configuration, before it replicates.
    pub fn new(config: &Config) -> LogFilter {
        let setting = |name| config.get(name).unwrap_or_default();
        let threshold =
            setting("logfile").is_empty().then(|| Level::from_name(&setting("loglevel"))).flatten();
        let (profile, rdb_channel) = (config.profile(), config.uses_rdb_channel());
        LogFilter { min_level: threshold, writer: LogWriter::Master, profile, rdb_channel }
    }
    /// Returns the filter with its role set to replica or master.
    #[must_use]
    pub const fn replicating(self, replica: bool) -> LogFilter {
        LogFilter { writer: if replica { LogWriter::Replica } else { LogWriter::Master }, ..self }
    }
}

/// Drops every line.
impl Default for LogFilter {
    fn default() -> LogFilter {
        LogFilter {
            min_level: None,
            writer: LogWriter::Master,
            profile: Profile::default(),
            rdb_channel: false,
        }
    }
}

/// Lines in the order in which they are written, and the filter for the next one.
#[derive(Clone, Debug, Default)]
pub struct ServerLog {
    /// The lines that the caller has not drained yet.
    pub lines: Vec<Line>,
    /// The filter for new lines. A node sets it before it writes.
    pub filter: LogFilter,
}

impl ServerLog {
    /// Whether lines of this level pass the filter.
    pub fn is_enabled(&self, level: Level) -> bool {
        self.filter.min_level.is_some_and(|threshold| threshold <= level)
    }
    /// Appends a line if `level` passes the filter.
    pub fn write(&mut self, level: Level, text: impl fmt::Display) {
        self.write_as(self.filter.writer, level, text);
    }
    /// Like [`ServerLog::write`], with an explicit source.
    pub fn write_as(&mut self, writer: LogWriter, level: Level, text: impl fmt::Display) {
        if !self.is_enabled(level) {
            return;
        }
        let line = Line { level, writer, text: text.to_string() };
        if self.filter.profile.has_catalog() {
            self.write_translated(line);
        } else {
            self.lines.push(line);
        }
    }
}
