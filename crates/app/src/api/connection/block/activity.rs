//! Finds in a run's log which Redis commands an article's command sent, and whether it failed.
//!
//! Failures are detected from replies, exit statuses and the simulator's notes, and a few from standard error.
//! Invariant: standard output only supplies the message of a failure that is already known.

use crate::article::compare::CommandInfo;
use crate::simulation::console::failure::is_refused;
use crate::simulation::console::shell::ShellReply;
use crate::simulation::console::view::strip_ansi;
use crate::simulation::run::Run;
use slotlab_client_tools::cli::{Note, Output, OutputPart, OutputStream};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::history::{ClientKind, Operation, Response};
use slotlab_engine::sim::terminal::script_errors::script_errors;
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource};

/// Success, and the statuses of programs that `timeout` or a signal has ended.
const HARMLESS_STATUSES: [i32; 5] = [0, 124, 130, 137, 143];
/// After these notes, a real program would have printed something that is not simulated.
const SKIPPED_NOTES: [&str; 4] =
    ["shell-note-skipped", "shell-note-built", "shell-note-editor", "shell-note-ls"];
const FAILURE_NOTES: [&str; 5] = [
    "shell-note-syntax",
    "shell-note-limit",
    "shell-note-data-file",
    "shell-note-waiting",
    "shell-note-containers",
];
/// `redis-cli --cluster` prints its errors to standard output, with these marks.
const ERROR_MARKS: [&str; 3] = ["ERR", "[WARNING] The following", "*** "];
/// Prefixes of error lines that need no failing exit status: redis-cli continues after them, or `&&` may have hidden
/// the status.
const STDERR_ERROR_PREFIXES: [&str; 3] = ["Could not connect", "AUTH failed", "Error response"];
/// A line with one of these words may count or list any key.
const KEY_LISTINGS: &str =
    "dbsize,keys,scan,--scan,--bigkeys,--hotkeys,randomkey,keyspace,countkeysinslot,getkeysinslot";

/// The part of a run that belongs to one command.
pub(super) struct Activity<'a> {
    pub(super) run: &'a Run,
    pub(super) log: &'a [Entry],
    /// The clients of earlier commands that are still running.
    pub(super) background: &'a [ClientId],
}

impl<'a> Activity<'a> {
    /// What the comparison needs to know of the line `text`: its Redis commands, errors and notes.
    pub(super) fn source(&self, text: &str, printed: &[String], lang: Lang) -> CommandInfo {
        let operations = self.operations(text.contains("--cluster call"));
        let command_name = |operation: &&Operation| {
            let words = operation.command.iter().take(2).map(|it| String::from_utf8_lossy(it));
            words.collect::<Vec<_>>().join(" ").to_ascii_lowercase()
        };
        let mut info = CommandInfo {
            text: text.to_owned(),
            commands: operations.iter().map(command_name).collect(),
            has_keys: operations.iter().any(|it| !it.keys().is_empty()),
            errors: self.reply_errors(&operations),
            ..CommandInfo::default()
        };
        if info.commands.is_empty() && info.has_word("--scan") {
            info.commands.push("scan".to_owned());
        }
        for entry in self.log.iter().filter(|it| is_refused(self.run, it)) {
            info.errors.extend(printed.first().cloned());
            if matches!(self.run.reply(entry), Some(ShellReply::Unknown(_))) {
                info.notes.extend(printed.iter().skip(1).cloned());
            }
        }
        let output = self.output();
        for note in self.notes() {
            match note {
                Note::Message { id, .. } if !FAILURE_NOTES.contains(&id.as_str()) => {
                    info.is_skipped |= SKIPPED_NOTES.contains(&id.as_str());
                }
                Note::Message { .. } | Note::NotSimulated(_) => {
                    info.errors.push(note.localize(lang))
                }
            }
        }
        let statuses = self.status_errors(&info, &output, lang);
        info.errors.extend(statuses);
        let is_tested = text.contains("||") || info.has_word("if,while,until");
        if !is_tested && info.has_word("docker,redis-cli,valkey-cli") {
            let stderr = output.iter().filter(|it| it.1 == OutputStream::Stderr).map(|it| &it.2);
            let is_error =
                |line: &&String| STDERR_ERROR_PREFIXES.iter().any(|it| line.starts_with(it));
            info.errors.extend(stderr.filter(is_error).cloned());
        }
        for error in &mut info.errors {
            *error = crate::article::plain_line(error);
        }
        info
    }

    /// The next expiry time of a key that the command `text` reads. `None` if it `failed` before it reached its keys.
    pub(super) fn next_expiry(&self, text: &str, failed: bool) -> Option<Time> {
        let operations = self.operations(false);
        if failed
            && !operations.iter().any(|it| matches!(it.error_code(), Some("WRONGTYPE" | "ERR")))
        {
            return None;
        }
        let keys: Vec<_> = operations.iter().flat_map(|it| it.keys()).collect();
        let reads_all = CommandInfo { text: text.to_owned(), ..CommandInfo::default() }
            .has_word(KEY_LISTINGS)
            || text.contains("--cluster info");
        let started = self.log.first()?.at;
        let attempts = self.run.world().history().writes().flat_map(|it| &it.attempts);
        let earlier = attempts.flat_map(|it| &it.applied).filter(|it| it.at < started);
        let deadlines = earlier.flat_map(|it| &it.commands).filter_map(|words| {
            let at = words.iter().position(|it| {
                it.eq_ignore_ascii_case(b"PXAT") || it.eq_ignore_ascii_case(b"PEXPIREAT")
            })?;
            words.get(1).filter(|key| reads_all || keys.contains(key))?;
            let ms: u64 = String::from_utf8_lossy(words.get(2.max(at + 1))?).parse().ok()?;
            Some(Time(ms.saturating_mul(1000)))
        });
        deadlines.filter(|it| started <= *it).min()
    }

    /// Whether this command started the client, as opposed to a container or an earlier command.
    fn is_own(&self, client: ClientId) -> bool {
        self.run.branch_data().terminals.get(client).is_some() && !self.background.contains(&client)
    }

    /// The command's operations, newest first. `is_call` includes those of `--cluster call`.
    fn operations(&self, is_call: bool) -> Vec<&'a Operation> {
        let Some(first) = self.log.first() else { return Vec::new() };
        let recent =
            self.run.world().history().operations().rev().take_while(|it| first.id <= it.after);
        let sent = recent.filter(|it| {
            let is_typed = it.kind == ClientKind::RedisCli && !it.is_auxiliary
                || it.kind == ClientKind::ClusterManager && is_call;
            // The log records the exit of a container's own program, but not of one within a script.
            let is_job = self.run.index().exit_code(it.client, usize::MAX).is_some()
                && !self.is_own(it.client);
            is_typed && !is_job && !self.background.contains(&it.client)
        });
        sent.collect()
    }

    /// The error messages of `operations`, which are ordered newest first. Operations that succeeded on a retry are
    /// left out.
    fn reply_errors(&self, operations: &[&Operation]) -> Vec<String> {
        let (mut errors, mut succeeded) = (Vec::new(), None::<&Operation>);
        // Connection failures count only at a prompt. Elsewhere the exit status reports them, and a script may test it.
        let is_at_prompt =
            self.log.iter().any(|it| matches!(it.kind, EntryKind::Action(Action::Type { .. })));
        for &operation in operations {
            let error = match operation.attempts.last().and_then(|it| it.response.as_ref()) {
                Some((_, Response::Reply(Reply::Array(items)))) => {
                    items.iter().find_map(Reply::as_error)
                }
                Some((_, Response::Reply(reply))) => reply.as_error(),
                Some((_, Response::ConnectionFailed(why))) if is_at_prompt => Some(why.as_str()),
                _ => None,
            };
            let Some(error) = error else {
                succeeded = Some(operation);
                continue;
            };
            let first_node = |it: &Operation| it.attempts.first().and_then(|attempt| attempt.node);
            let is_retried = succeeded.is_some_and(|it| {
                it.command == operation.command && first_node(it) == first_node(operation)
            });
            // `--cluster call` also sends the command to nodes that must reject it.
            let is_other_node = operation.kind == ClientKind::ClusterManager
                && matches!(operation.error_code(), Some("MOVED" | "READONLY"));
            if !is_retried && !is_other_node {
                errors.push(error.to_owned());
            }
        }
        errors.reverse();
        errors
    }

    /// The errors of programs with a failing exit status: those within a script, or else the typed line itself.
    fn status_errors(
        &self,
        info: &CommandInfo,
        output: &[(Time, OutputStream, String)],
        lang: Lang,
    ) -> Vec<String> {
        let message = |until: Time| last_error(output, until);
        let unexplained = |status: i32| format!("exit status {status}");
        let script_failures = script_errors(self.run.world()).iter().filter(|it| {
            self.log.first().is_some_and(|first| first.at <= it.at)
                && self.is_own(it.client)
                && !HARMLESS_STATUSES.contains(&it.status)
        });
        let script_failures = script_failures.map(|it| match &it.message {
            Some(OutputPart::Text(text)) if !is_advice(text) => text.clone(),
            Some(OutputPart::Text(advice)) => message(it.at).unwrap_or_else(|| advice.clone()),
            Some(OutputPart::Note(note)) => message(it.at).unwrap_or_else(|| note.localize(lang)),
            None => message(it.at).unwrap_or_else(|| unexplained(it.status)),
        });
        let mut errors: Vec<String> = script_failures.collect();
        for entry in self.log {
            if let (EntrySource::Client(client), &EntryKind::Ended(status)) =
                (entry.source, &entry.kind)
                && self.is_own(client)
                && !HARMLESS_STATUSES.contains(&status)
                && errors.is_empty()
            {
                // For these programs, status 1 is a result and not an error.
                let is_answer =
                    status == 1 && info.has_word("grep,egrep,pgrep,test,[,[[,diff,false");
                let is_known = is_answer || !info.errors.is_empty();
                errors
                    .extend(message(entry.at).or_else(|| (!is_known).then(|| unexplained(status))));
            }
        }
        errors
    }

    /// The lines that the command's programs have printed.
    fn output(&self) -> Vec<(Time, OutputStream, String)> {
        let mut lines = Vec::new();
        for (at, output) in self.own_output() {
            let text = output.text();
            let texts = text.lines().map(strip_ansi).filter(|it| !it.trim().is_empty());
            lines.extend(texts.map(|it| (at, output.stream, it)));
        }
        lines
    }

    fn notes(&self) -> impl Iterator<Item = &Note> {
        self.own_output().flat_map(|(_, output)| &output.notes).map(|(_, note)| note)
    }

    fn own_output(&self) -> impl Iterator<Item = (Time, &Output)> {
        self.log.iter().filter_map(|entry| match (entry.source, &entry.kind) {
            (EntrySource::Client(client), EntryKind::Output(output)) if self.is_own(client) => {
                Some((entry.at, output))
            }
            _ => None,
        })
    }
}

/// The first line of the last error message printed at or before `until`.
fn last_error(output: &[(Time, OutputStream, String)], until: Time) -> Option<String> {
    let mut errors = output.iter().filter(|(at, stream, line)| {
        let is_marked = ERROR_MARKS.iter().any(|it| line.contains(it));
        *at <= until && (*stream == OutputStream::Stderr || is_marked) && !is_advice(line)
    });
    let last = errors.clone().next_back()?.0;
    errors.find(|it| it.0 == last).map(|it| it.2.clone())
}

/// Whether a line only accompanies an error.
fn is_advice(line: &str) -> bool {
    ["Warning: Using", "WARN[", "See '", "Run '"].iter().any(|it| line.starts_with(it))
}
