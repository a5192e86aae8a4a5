//! Loads a server's configuration from `redis.conf` and command-line flags, as a starting server does.
//!
//! Lines are split by Redis's quoting rules. The first invalid line makes the server exit, with Redis's error text. As
//! in Redis, flags are treated as lines appended to the file. Modules and renamed commands are not simulated and
//! produce a diagnostic.
//!
//! In Redis: `loadServerConfig`, `loadServerConfigFromString`, `sdssplitargs` (7.0.15).

mod newer;
mod renames;
mod users;

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::image::ServerVersion;
use crate::cli::KnownError;
use slotlab_common::model::Config;
use slotlab_common::model::config::{ConfigError, directive};
use slotlab_common::model::profile::{Profile, Section};
use slotlab_common::model::spec::Server;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::quote;
use std::collections::{BTreeMap, BTreeSet};

/// A file that is included.
pub(super) struct IncludedFile {
    pub(super) text: String,
    /// The position of its first line in the project; `None` for a file that a script wrote.
    pub(super) at: Option<FilePlace>,
}

/// Resolves the files that an `include` names. `None` means that they are missing, so the server exits.
pub(super) type IncludeResolver<'a> = dyn Fn(&str) -> Option<Vec<IncludedFile>> + 'a;

/// A server's configuration with the source positions of its directives.
#[derive(Clone, Debug, Default)]
pub(super) struct LoadedConfig {
    pub(super) config: Config,
    /// The fatal error that the server prints instead of starting.
    pub(super) fatal_error: Option<String>,
    /// The message that the server logs before it aborts because of an invalid user or an unresolved directive.
    pub(super) abort_message: Option<String>,
    version: ServerVersion,
    /// Directives that only newer versions support and that have no effect here.
    newer_directives: Vec<(String, FilePlace)>,
    /// The first of those whose value the image's version refuses, and why.
    pub(super) refused_newer: Option<(&'static str, FilePlace, String)>,
    /// Directives that 7.0.15 supports and that have no effect here.
    unsimulated: Vec<(String, FilePlace)>,
    /// The commands that `rename-command` names, in upper case.
    pub(super) renamed: Vec<(String, FilePlace)>,
    /// The arguments of each `rename-command`.
    renames: Vec<(Vec<String>, FilePlace)>,
    /// The file of each `loadmodule`.
    pub(super) modules: Vec<(String, FilePlace)>,
    /// The arguments of `bind` as they are written, with the `-` of an optional address.
    pub(super) bind: String,
    /// Where each directive was set last.
    directives: BTreeMap<String, FilePlace>,
    /// How many lines were read.
    lines: usize,
    /// How many bytes of directives were read.
    bytes: usize,
    /// How many files were included.
    included: usize,
    /// The current nesting depth of includes.
    depth: usize,
}

/// The beginning of the error for a configuration file that is missing.
const CANNOT_OPEN: &str = "Fatal error, can't open config file";
/// The limit on the bytes of directives, excluding comments. The stock `redis.conf` has 2 KiB of them. It also limits
/// the number of lines of a generated file.
const MAX_DIRECTIVE_BYTES: usize = 32 << 10;
/// The maximum number of files that a server includes.
const MAX_INCLUDED: usize = 100;
/// If includes nest deeper than this when `MAX_INCLUDED` is reached, a file is assumed to include itself, which crashes
/// a real server too.
const MAX_USUAL_DEPTH: usize = 5;
/// How many directives of newer versions one diagnostic names.
const MAX_NAMED: usize = 20;

impl LoadedConfig {
    /// The configuration of a server that has read nothing yet.
    pub(super) fn new((version, profile): (ServerVersion, Profile)) -> LoadedConfig {
        LoadedConfig {
            version,
            config: Config::default().with_profile(profile),
            ..LoadedConfig::default()
        }
    }

    /// Where `directive` was set last.
    pub(super) fn place(&self, directive: &str) -> Option<&FilePlace> {
        self.directives.get(directive)
    }

    /// Reads the lines of a file. `at` is the position of its first line, or of the YAML scalar if the text is inside a
    /// Compose file. A file over the size limit is ignored entirely.
    pub(super) fn read_file(
        &mut self,
        text: &str,
        at: &FilePlace,
        find: &IncludeResolver,
        diagnostics: &mut Diagnostics,
    ) {
        let first = at.line.max(1);
        for (number, line) in (0..).zip(text.split('\n')) {
            if MAX_DIRECTIVE_BYTES < self.bytes {
                let sizes =
                    [("bytes", text.len().to_string()), ("limit", MAX_DIRECTIVE_BYTES.to_string())];
                diagnostics.add(&at.line(first + number), DiagnosticCode::FileTooLarge, sizes);
                *self = LoadedConfig {
                    included: self.included,
                    ..LoadedConfig::new((self.version, self.config.profile()))
                };
                return;
            }
            self.read_line(line, &at.line(first + number), find, diagnostics);
        }
    }

    /// Reads a generated file that is not in the project. All its diagnostics point to `at`.
    pub(super) fn read_generated(
        &mut self,
        text: &str,
        at: &FilePlace,
        find: &IncludeResolver,
        diagnostics: &mut Diagnostics,
    ) {
        if text.lines().nth(MAX_DIRECTIVE_BYTES).is_some() {
            diagnostics.add_limit(at, "lines", MAX_DIRECTIVE_BYTES);
        }
        for line in text.lines().take(MAX_DIRECTIVE_BYTES) {
            self.read_line(line, at, find, diagnostics);
        }
    }

    /// Reads `--name value ...`.
    pub(super) fn read_flags(
        &mut self,
        flags: &[String],
        at: &FilePlace,
        find: &IncludeResolver,
        diagnostics: &mut Diagnostics,
    ) {
        if self.lines == 0 {
            self.lines = 1;
        }
        for line in flag_lines(flags) {
            self.read_line(&line, at, find, diagnostics);
        }
    }

    fn read_line(
        &mut self,
        line: &str,
        at: &FilePlace,
        find: &IncludeResolver,
        diagnostics: &mut Diagnostics,
    ) {
        self.lines += 1;
        let line = line.trim_matches([' ', '\t', '\r', '\n']);
        if self.fatal_error.is_some() || line.is_empty() || line.starts_with('#') {
            return;
        }
        self.bytes += line.len();
        let Some(words) = split_args(line) else {
            return self.refuse(line, "Unbalanced quotes in configuration line", at, diagnostics);
        };
        let Some((name, args)) = words.split_first() else { return };
        let name = name.to_ascii_lowercase();
        match name.as_str() {
            "include" => match args {
                [file] => self.include(file, line, at, find, diagnostics),
                _ => self.refuse(line, &ConfigError::Unknown.to_string(), at, diagnostics),
            },
            "user" if !args.is_empty() => self.read_user(line, &words, at, diagnostics),
            "rename-command" => {
                self.renamed.extend(args.first().map(|it| (it.to_ascii_uppercase(), at.clone())));
                self.renames.push((args.to_vec(), at.clone()));
                self.unsimulated.push((name.clone(), at.clone()));
            }
            "loadmodule" => {
                self.modules.extend(args.first().map(|it| (it.clone(), at.clone())));
                self.unsimulated.push((name.clone(), at.clone()));
            }
            // A module's own setting.
            _ if name.contains('.') && !args.is_empty() && self.place("loadmodule").is_some() => {}
            _ => {
                let is_deferred =
                    self.config.profile().rules().defers_unknown_directives && !args.is_empty();
                match self.apply(&name, args, at) {
                    Ok(()) => {}
                    Err(ConfigError::Unknown) if is_deferred => self.defer(line, at, diagnostics),
                    Err(reason) => self.refuse(line, &reason.to_string(), at, diagnostics),
                }
            }
        }
        if name == "bind" {
            self.bind = args.join(" ");
        }
        self.directives.insert(name, at.clone());
    }

    fn apply(&mut self, name: &str, args: &[String], at: &FilePlace) -> Result<(), ConfigError> {
        let (profile, words) =
            (self.config.profile(), args.iter().map(String::as_str).collect::<Vec<_>>());
        if let Some(known) = profile
            .directive(name)
            .filter(|_| profile.has_catalog() && self.config.apply(name, &words).is_ok())
        {
            self.directives.insert(known.name.to_owned(), at.clone());
            return Ok(());
        }
        let translated = newer::translate(self.version, name, args);
        if translated.ignored.iter().any(|(_, what)| what == name) {
            newer::check_hidden(name, args)?;
            if let Some((name, reason)) = newer::refusal(self.version, name, &words) {
                self.refused_newer.get_or_insert((name, at.clone(), reason.to_string()));
            }
        }
        for (since, what) in translated.ignored {
            let is_hidden = since == ServerVersion::Redis70;
            if is_hidden { &mut self.unsimulated } else { &mut self.newer_directives }
                .push((what, at.clone()));
        }
        let Some((name, args)) = translated.line else { return Ok(()) };
        self.config.apply(&name, &args.iter().map(String::as_str).collect::<Vec<_>>())?;
        self.directives.extend(directive(&name).map(|known| (known.name.to_owned(), at.clone())));
        Ok(())
    }

    /// Reports directives that were accepted but have no effect. `reported` holds those already reported for other
    /// servers.
    pub(super) fn report_ignored(
        &self,
        reported: &mut BTreeSet<String>,
        diagnostics: &mut Diagnostics,
    ) {
        if let Some((_, at)) = self.newer_directives.first() {
            let names: BTreeSet<&str> =
                self.newer_directives.iter().map(|(name, _)| name.as_str()).gather();
            let more = (MAX_NAMED < names.len()).then_some("…");
            let names =
                names.into_iter().take(MAX_NAMED).chain(more).collect::<Vec<_>>().join(", ");
            diagnostics.add_once(at, DiagnosticCode::DirectiveNewer, [("names", names)]);
        }
        // TLS has diagnostics of its own, as it concerns ports and clients too.
        let settings = self.config.unsimulated().filter(|name| !name.starts_with("tls-"));
        let settings = settings.filter_map(|name| {
            Some((format!("{name} {}", self.config.get(name)?), self.place(name)?.clone()))
        });
        for (what, at) in self.unsimulated.iter().cloned().chain(settings) {
            let name = what.split(' ').next().unwrap_or_default();
            if reported.insert(name.to_owned()) {
                diagnostics.add(
                    &at,
                    DiagnosticCode::DirectiveNotSimulated,
                    [("line", super::env::shorten(&what))],
                );
            }
        }
    }

    /// Processes an `include` directive. Line numbers restart in each included file.
    fn include(
        &mut self,
        file: &str,
        line: &str,
        at: &FilePlace,
        find: &IncludeResolver,
        diagnostics: &mut Diagnostics,
    ) {
        let Some(found) = find(file) else {
            diagnostics.add(at, DiagnosticCode::ConfigNotMounted, [("path", file.to_owned())]);
            self.fatal_error = Some(cannot_read(file));
            return;
        };
        let (outer_lines, depth) = (self.lines, self.depth);
        for IncludedFile { text, at: place } in found {
            self.included += 1;
            if MAX_INCLUDED < self.included {
                if depth <= MAX_USUAL_DEPTH && self.fatal_error.is_none() {
                    diagnostics.add_limit(at, "includes", MAX_INCLUDED);
                    break;
                }
                // A real server would recurse until its stack overflows.
                let args = [("text", "Segmentation fault".into()), ("line", line.to_owned())];
                diagnostics.add(at, DiagnosticCode::ConfigFatal, args);
                self.fatal_error = Some(String::new());
                return;
            }
            (self.lines, self.depth) = (0, depth + 1);
            match place {
                Some(place) => self.read_file(&text, &place, find, diagnostics),
                None => self.read_generated(&text, at, find, diagnostics),
            }
        }
        (self.lines, self.depth) = (outer_lines, depth);
    }

    fn refuse(&mut self, line: &str, reason: &str, at: &FilePlace, diagnostics: &mut Diagnostics) {
        let text = super::env::shorten(reason);
        diagnostics.add(
            at,
            DiagnosticCode::ConfigFatal,
            [("text", text), ("line", super::env::shorten(line))],
        );
        self.fatal_error = Some(format!(
            "{}Reading the configuration file, at line {}\n>>> '{line}'\n{reason}\n",
            self.fatal_heading(),
            self.lines
        ));
    }

    fn fatal_heading(&self) -> String {
        self.config
            .profile()
            .translate_text(Section::Server, "\n*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\n")
    }

    /// Records an unknown directive, which aborts the server later unless a module is loaded that might claim it.
    fn defer(&mut self, line: &str, at: &FilePlace, diagnostics: &mut Diagnostics) {
        const FIRST: &str = "Unresolved Configuration(s) Detected:\n";
        const LAST: &str = "Module Configuration detected without loadmodule directive or no ApplyConfig call: aborting";
        if self.place("loadmodule").is_some() {
            return;
        }
        let earlier =
            self.abort_message.as_deref().and_then(|text| text.strip_suffix(LAST)).unwrap_or(FIRST);
        self.abort_message = Some(format!("{earlier}>>> '{line}'\n{LAST}"));
        diagnostics.add(
            at,
            DiagnosticCode::ConfigFatal,
            [("text", FIRST.trim_end().into()), ("line", super::env::shorten(line))],
        );
    }

    /// Runs the checks that a server makes after reading its whole configuration.
    pub(super) fn finish(&mut self, at: &FilePlace, diagnostics: &mut Diagnostics) {
        if self.fatal_error.is_some() {
            return;
        }
        let Err(reason) = self.config.check() else { return };
        let place = |name: &str| self.place(name).unwrap_or(at).clone();
        self.fatal_error = Some(match reason {
            ConfigError::ReplicaOfInCluster => {
                let written = self.place("replicaof").or(self.place("slaveof")).unwrap_or(at);
                diagnostics.add(&written.clone(), DiagnosticCode::ReplicaofInCluster, []);
                format!("{}{reason}\n", self.fatal_heading())
            }
            ConfigError::PortTooHigh => {
                let port = self.config.port.to_string();
                diagnostics.add(&place("port"), DiagnosticCode::PortTooHigh, [("port", port)]);
                format!("{reason}\n")
            }
            reason => {
                let text = reason.to_string();
                diagnostics.add(
                    at,
                    DiagnosticCode::ConfigFatal,
                    [("text", text), ("line", String::new())],
                );
                format!("{reason}\n")
            }
        });
    }
}

/// The error that a server prints when it cannot open its configuration file.
pub(super) fn cannot_read(path: &str) -> String {
    format!("{CANNOT_OPEN} '{path}': No such file or directory\n")
}

impl KnownError {
    /// The error in a server's configuration that keeps it from starting.
    ///
    /// This reads back the messages that this module writes: a spec is a stored format, and keeps only their text.
    pub fn of_config(server: &Server) -> Option<KnownError> {
        let message = server.config_error.as_ref().or(server.startup_error.as_ref())?;
        if message.starts_with(CANNOT_OPEN) {
            return Some(KnownError::MissingConfig);
        }
        let mut rejected = message.lines().filter_map(|it| it.strip_prefix(">>> '"));
        rejected.any(|it| it.contains(" #")).then_some(KnownError::CommentAfterDirective)
    }
}

/// Flags as lines: `--port 7001 --save ""` is `port "7001"` and `save ""`. What follows a name is its
/// value even if it looks like a flag; `--save` alone is an empty value.
fn flag_lines(flags: &[String]) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    let mut has_value = true;
    for (at, flag) in flags.iter().enumerate() {
        let name = flag.strip_prefix("--").filter(|_| has_value);
        if let (None, Some(line)) = (name, lines.last_mut()) {
            *line += &format!(" {}", quoted(flag));
            has_value = true;
            continue;
        }
        lines.push(name.map_or_else(|| quoted(flag), str::to_owned));
        has_value = name.is_none() || split_args(flag).is_none_or(|words| words.len() != 1);
        let next_is_flag = flags.get(at + 1).is_none_or(|next| next.starts_with("--"));
        if let Some(line) =
            lines.last_mut().filter(|_| flag.eq_ignore_ascii_case("--save") && next_is_flag)
        {
            line.push_str(" \"\"");
            has_value = true;
        }
    }
    lines
}

fn quoted(text: &str) -> String {
    let mut out = Vec::new();
    quote::quoted(text.as_bytes(), &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

/// The words of a line; none if a quote is not closed, or closes in the middle of a word.
fn split_args(line: &str) -> Option<Vec<String>> {
    let words = quote::split(line.as_bytes())?;
    Some(words.iter().map(|word| String::from_utf8_lossy(word).into_owned()).collect())
}
