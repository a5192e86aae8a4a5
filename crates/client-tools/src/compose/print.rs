//! Formats output as Docker Compose v2 prints it.
//!
//! [`up`] formats the progress table, and [`warnings`] a project's warnings. The text is not
//! translated.

use crate::compose::LoadedProject;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::host_paths::HOME;
use slotlab_common::model::Spec;
use slotlab_common::primitives::Time;
use std::fmt::Write;
use time::{OffsetDateTime, UtcOffset};

/// The default terminal width, in columns.
pub const COLUMNS: usize = 119;

/// The spinner frames of a row in progress, one for each tenth of a second.
const SPINNER: [char; 10] = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏'];

/// The state of a row in the progress table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RowProgress {
    /// In progress, shown as a spinner.
    Working,
    /// Finished, shown as a check mark.
    Done,
    /// Failed, shown as a cross.
    Failed,
}

/// A line of the table that `docker compose up -d` draws.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UpRow {
    /// The resource, such as `Network config_default` or `Container redis-master-1`.
    pub resource: String,
    /// The status text, such as `Creating` or `Started`.
    pub status: String,
    /// Whether the operation has finished.
    pub progress: RowProgress,
    /// The elapsed time, in milliseconds.
    pub elapsed_ms: u64,
}

/// The lines of the progress table of `docker compose up -d`, for a terminal `columns` wide.
pub fn up(rows: &[UpRow], columns: usize) -> Vec<String> {
    progress("Running", rows, columns)
}

/// The maximum padding width. `format!` panics above it, and names from the user's files can have any length.
pub const MAX_PADDING: usize = u16::MAX as usize;

/// Like [`up`], with another title, such as `Stopping` or `Restarting`.
pub fn progress(title: &str, rows: &[UpRow], columns: usize) -> Vec<String> {
    let done_count = rows.iter().filter(|row| row.progress != RowProgress::Working).count();
    let name_width =
        rows.iter().map(|row| row.resource.chars().count()).max().unwrap_or(0).min(MAX_PADDING);
    let mut lines = vec![format!("[+] {title} {done_count}/{}", rows.len())];
    for row in rows {
        let tenths = (row.elapsed_ms + 50) / 100;
        let elapsed = format!("{}.{}s", tenths / 10, tenths % 10);
        let left = format!(" {} {:name_width$}  {}", mark(row), row.resource, row.status);
        let gap = columns.saturating_sub(left.chars().count() + elapsed.len()).max(1);
        lines.push(format!("{left}{:gap$}{elapsed}", ""));
    }
    lines
}

fn mark(row: &UpRow) -> char {
    match row.progress {
        RowProgress::Working => SPINNER[(row.elapsed_ms / 100 % SPINNER.len() as u64) as usize],
        RowProgress::Done => '✔',
        RowProgress::Failed => '✘',
    }
}

/// Formats a warning as Compose's logger does.
pub fn warning(at: Time, offset_minutes: i32, message: &str) -> String {
    let at = local(at, offset_minutes);
    let zone = at.offset();
    let sign = if zone.is_negative() { '-' } else { '+' };
    let (hours, minutes, _) = zone.as_hms();
    format!(
        "time=\"{}T{}{sign}{:02}:{:02}\" level=warning msg=\"{}\"",
        date(at),
        clock(at),
        hours.unsigned_abs(),
        minutes.unsigned_abs(),
        message.replace('\\', "\\\\").replace('"', "\\\"")
    )
}

/// The warnings that Compose prints for a project: unset variables, then an obsolete `version:`.
pub fn warnings(reading: &LoadedProject, spec: &Spec) -> Vec<String> {
    let (start, zone) = (spec.start, reading.lab.utc_offset_minutes);
    let with_code = |code: DiagnosticCode| {
        reading.diagnostics.iter().filter(move |diagnostic| diagnostic.code == code)
    };
    let unset = with_code(DiagnosticCode::VariableMissing).filter_map(|diagnostic| {
        let (_, name) = diagnostic.args.iter().find(|(key, _)| *key == "name")?;
        let description =
            format!("The \"{name}\" variable is not set. Defaulting to a blank string.");
        Some(warning(start, zone, &description))
    });
    let version = with_code(DiagnosticCode::VersionObsolete).map(|diagnostic| {
        let file = format!("{HOME}/{}/{}", spec.project, diagnostic.at.file);
        version_obsolete(start, zone, &file)
    });
    unset.chain(version).collect()
}

/// Compose's warning about a file with a top-level `version:`.
pub fn version_obsolete(at: Time, offset_minutes: i32, file: &str) -> String {
    warning(at, offset_minutes, &format!("{file}: `version` is obsolete"))
}

/// A line of a container's log as `docker compose logs` shows it; names are padded to `width`.
pub fn log_line(container: &str, width: usize, line: &str) -> String {
    let width = width.min(MAX_PADDING);
    format!("{container:width$}  | {line}")
}

/// Formats an error from the Docker daemon.
pub fn daemon_error(reason: &str) -> String {
    format!("Error response from daemon: {reason}")
}

/// The line that `docker compose logs -f` prints when a followed container exits.
pub fn exited(container: &str, code: i32) -> String {
    format!("{container} exited with code {code}")
}

/// A line of a container's log as Docker Desktop shows it.
pub fn timestamped_log_line(at: Time, offset_minutes: i32, line: &str) -> String {
    let at = local(at, offset_minutes);
    format!("{} {} {line}", date(at), clock(at))
}

/// Converts `at` to the zone `offset_minutes` east of UTC. Falls back to UTC if the time or offset is out of range.
fn local(at: Time, offset_minutes: i32) -> OffsetDateTime {
    let seconds = i64::try_from(at.unix_s()).unwrap_or(i64::MAX);
    let utc = OffsetDateTime::from_unix_timestamp(seconds).unwrap_or(OffsetDateTime::UNIX_EPOCH);
    let zone = UtcOffset::from_whole_seconds(offset_minutes.saturating_mul(60));
    utc.checked_to_offset(zone.unwrap_or(UtcOffset::UTC)).unwrap_or(utc)
}

fn date(at: OffsetDateTime) -> String {
    format!("{:04}-{:02}-{:02}", at.year(), u8::from(at.month()), at.day())
}

fn clock(at: OffsetDateTime) -> String {
    let mut text = String::new();
    let _infallible = write!(text, "{:02}:{:02}:{:02}", at.hour(), at.minute(), at.second());
    text
}
