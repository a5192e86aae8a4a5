//! Checks the server log lines that an article shows below a command, copied from the terminal of a server or of
//! `docker compose up`.

use crate::article::compare::{CommandInfo, Edit, grouped, is_log_event, log_text};
use crate::simulation::run::Run;
use slotlab_engine::sim::{Entry, EntrySource};

/// A command with one of these words prints a log itself, or any text.
const LOG_PRINTERS: &str = "logs,up,run,redis-server,valkey-server,cat,grep,head,tail,echo,printf";

/// The log lines below a command that prints no log.
#[derive(Debug)]
pub(super) struct ExpectedLog {
    /// The index of each in the article's output, its text, and whether a server has logged it since the command began.
    lines: Vec<(usize, String, bool)>,
    /// The length of the run's log when it was last read.
    log_read_len: usize,
}

impl ExpectedLog {
    pub(super) fn new(text: &str, output: &[String], log_start: usize) -> ExpectedLog {
        let lines =
            output.iter().enumerate().filter_map(|(at, it)| Some((at, log_text(it)?, false)));
        let mut lines: Vec<_> = lines.collect();
        // An author's comment also begins with `#`, so such lines alone are not a log.
        let is_log =
            lines.iter().any(|it| is_log_event(&it.1) && !output[it.0].trim().starts_with('#'));
        let info = CommandInfo { text: text.to_owned(), ..CommandInfo::default() };
        if !is_log || info.has_word(LOG_PRINTERS) || text.contains(".sh") {
            lines.clear();
        }
        ExpectedLog { lines, log_read_len: log_start }
    }

    /// Whether an event that the article shows has not happened yet.
    pub(super) fn is_pending(&mut self, run: &Run) -> bool {
        let new = run.log().get(self.log_read_len..).filter(|_| !self.lines.is_empty());
        for text in logged(new.unwrap_or_default()) {
            self.lines.iter_mut().for_each(|it| it.2 |= it.1 == text);
        }
        self.log_read_len = run.log().len();
        self.lines.iter().any(|it| !it.2 && is_log_event(&it.1))
    }

    /// The messages of each server, if the article shows any.
    pub(super) fn server_logs(&self, run: &Run) -> Vec<Vec<String>> {
        let log = if self.lines.is_empty() { &[] } else { run.log() };
        grouped(log.iter().filter_map(|it| Some((it.source, message(it)?))))
    }

    /// The verdict for each log line. An event that no server has ever logged is marked for removal.
    pub(super) fn edits(&self, run: &Run) -> Vec<(usize, Edit)> {
        let all_logged: Vec<String> =
            if self.lines.is_empty() { Vec::new() } else { logged(run.log()).collect() };
        let edit = |(at, text, is_logged): (usize, String, bool)| {
            if is_logged {
                (at, Edit::Keep(at))
            } else if is_log_event(&text) && !all_logged.contains(&text) {
                (at, Edit::Remove(at))
            } else {
                (at, Edit::Unchecked(at))
            }
        };
        self.lines.iter().cloned().map(edit).collect()
    }
}

fn logged(log: &[Entry]) -> impl Iterator<Item = String> {
    log.iter().filter_map(message)
}

fn message(entry: &Entry) -> Option<String> {
    log_text(&entry.logged()?.format(entry.at))
}

/// The article's lines of the form `NAME exited with code 0` that the run confirms.
pub(super) fn confirmed_exits(run: &Run, output: &[String]) -> Vec<(usize, Edit)> {
    let confirm = |line: &str| {
        let line = line.replace('_', "-");
        let (name, code) = line.split_once(" exited with code ")?;
        run.log().iter().find_map(|entry| {
            let (EntrySource::Container(ix), Some(status)) = (entry.source, entry.exit_code())
            else {
                return None;
            };
            let container = run.world().spec().container(ix)?;
            let container_name = container.name.replace('_', "-");
            // The project's name may differ, or be left out.
            let service = format!("-{}-", container.service.replace('_', "-"));
            let name_suffix =
                &container_name[container_name.rfind(&service).map_or(0, |at| at + 1)..];
            (name.ends_with(name_suffix) && code == status.to_string()).then_some(())
        })
    };
    output
        .iter()
        .enumerate()
        .filter_map(|(at, it)| confirm(it).map(|()| (at, Edit::Keep(at))))
        .collect()
}
