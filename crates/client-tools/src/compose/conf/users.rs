//! ACL users in a server's files: `user` lines and the `aclfile`, with the errors of a starting server.
//!
//! In Redis: `ACLAppendUserForLoading`, `ACLLoadUsersAtStartup`, `ACLLoadFromFile` (acl.c 7.0.15).
//! Selectors are not simulated and produce a diagnostic.

use super::{IncludeResolver, LoadedConfig, MAX_DIRECTIVE_BYTES};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::env::shorten;
use crate::compose::image::ServerVersion;
use slotlab_common::model::config::{AclError, AclUser};

const USERS_AND_ACLFILE_ERROR: &str = "Configuring Redis with users defined in redis.conf and at the same setting an ACL \
    file path is invalid. This setup is very likely to lead to configuration errors and security \
    holes, please define either an ACL file or declare users directly in your redis.conf, but not both.";
/// The categories of later versions, and of the modules that their images load.
const NEWER_CATEGORIES: &str = "array bloom cms cuckoo json search tdigest timeseries topk";
const ABORTING: &str = "Aborting Redis startup because of ACL errors: ";
const UNCHANGED: &str =
    "WARNING: ACL errors detected, no change to the previously active ACL rules was performed";

impl LoadedConfig {
    /// Reads a `user` line of the configuration. `words` includes the `user` keyword.
    pub(super) fn read_user(
        &mut self,
        line: &str,
        words: &[String],
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let name = words[1];
        let Err((index, rule, error)) = self.declare(name, &words[2..], at) else { return };
        let text = match error {
            AclError::BadName => error.to_string(),
            // Commands are looked up once modules are loaded, so the server has begun to log.
            AclError::UnknownCommand => {
                format!("Error loading ACL rule '{rule}' for the user named '{name}': {error}")
            }
            _ => {
                // Redis uses the rule's index as an index into the whole line, and so quotes an earlier word.
                let quoted = if error == AclError::Duplicate { name } else { words[index] };
                let text = format!("Error in user declaration '{quoted}': {error}");
                return self.refuse(line, &text, at, diagnostics);
            }
        };
        diagnostics.add(
            at,
            DiagnosticCode::ConfigFatal,
            [("text", text.clone()), ("line", shorten(line))],
        );
        self.abort_message.get_or_insert(text);
    }

    /// Reads the ACL file, if there is one. In Redis that is the last step of the start.
    pub(in crate::compose) fn read_acl_file(
        &mut self,
        find: &IncludeResolver,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) {
        let Some(path) = self.config.get("aclfile").filter(|path| !path.is_empty()) else { return };
        let at = self.place("aclfile").unwrap_or(at).clone();
        let text = match find(&path) {
            _ if self.place("user").is_some() => USERS_AND_ACLFILE_ERROR.to_owned(),
            Some(found) => {
                let Some(file) = found.first() else { return };
                return self.read_acl_lines(&path, &file.text, file.at.as_ref(), &at, diagnostics);
            }
            None => format!(
                "{ABORTING}Error loading ACLs, opening file '{path}': No such file or directory"
            ),
        };
        let args = [("text", text.clone()), ("line", format!("aclfile {path}"))];
        diagnostics.add(&at, DiagnosticCode::ConfigFatal, args);
        self.abort_message = Some(text);
    }

    /// Reads the lines of an ACL file. `file` is its position in the project, and `directive` that of the `aclfile`
    /// line.
    fn read_acl_lines(
        &mut self,
        path: &str,
        text: &str,
        file: Option<&FilePlace>,
        directive: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) {
        if MAX_DIRECTIVE_BYTES < text.len() {
            let sizes =
                [("bytes", text.len().to_string()), ("limit", MAX_DIRECTIVE_BYTES.to_string())];
            return diagnostics.add(file.unwrap_or(directive), DiagnosticCode::FileTooLarge, sizes);
        }
        let mut errors = String::new();
        for (number, line) in (1..).zip(text.split('\n')) {
            let line = line.trim_matches([' ', '\t', '\r']);
            let is_comment = line.starts_with('#') && self.version.includes(ServerVersion::Redis8);
            if line.is_empty() || is_comment {
                continue;
            }
            let at =
                file.map_or(directive.clone(), |file| file.line(file.line.max(1) + number - 1));
            if let Err(text) = self.read_acl_line(path, number, line, &at) {
                errors += &format!("{text}. ");
                diagnostics.add(
                    &at,
                    DiagnosticCode::ConfigFatal,
                    [("text", text), ("line", shorten(line))],
                );
            }
        }
        if !errors.is_empty() {
            self.abort_message = Some(format!("{ABORTING}{errors}{UNCHANGED}"));
        }
        // A file that does not name the default user leaves it open, whatever `requirepass` says.
        let open = ["on", "nopass", "~*", "&*", "+@all"];
        let _already_named = self.config.declare_user(AclUser::DEFAULT, &open);
    }

    fn read_acl_line(
        &mut self,
        path: &str,
        number: u32,
        line: &str,
        at: &FilePlace,
    ) -> Result<(), String> {
        let words: Vec<&str> = line.split(' ').collect();
        let ["user", name, rules @ ..] = &words[..] else {
            return Err(format!(
                "{path}:{number} should start with user keyword followed by the username"
            ));
        };
        self.declare(name, rules, at).map_err(|(_, rule, error)| match error {
            AclError::Duplicate => {
                format!("WARNING: Duplicate user '{name}' found on line {number}")
            }
            AclError::UnknownCommand => {
                format!("{path}:{number}: Error in applying operation '{rule}': {error}")
            }
            _ => format!("{path}:{number}: {error}"),
        })
    }

    /// Whether the image's version may know the command or category in this rule.
    fn may_be_newer(&self, rule: &str) -> bool {
        let is_unknown =
            |category| !NEWER_CATEGORIES.split(' ').any(|it| it.eq_ignore_ascii_case(category));
        match self.version {
            ServerVersion::Redis70 => false,
            ServerVersion::Unknown => true,
            _ => !rule.get(1..).and_then(|it| it.strip_prefix('@')).is_some_and(is_unknown),
        }
    }

    /// Declares a user without the rules that are beyond the simulator: selectors, and commands that only
    /// a newer version or a module may know. An error comes with its rule and the rule's index.
    fn declare(
        &mut self,
        name: &str,
        rules: &[&str],
        at: &FilePlace,
    ) -> Result<(), (usize, String, AclError)> {
        let mut rules = rules.to_vec();
        loop {
            let Err((index, error)) = self.config.declare_user(name, &rules) else { return Ok(()) };
            let rule = rules.get(index).copied().unwrap_or_default();
            let last = rules.iter().skip(index).position(|rule| rule.ends_with(')'));
            match (error, last) {
                (AclError::Selector, Some(last)) => {
                    self.unsimulated.push((format!("user {name} (...)"), at.clone()));
                    rules.drain(index..=index + last);
                }
                (AclError::Selector, None) => return Err((index, rule.into(), AclError::Syntax)),
                (AclError::UnknownCommand, _) if self.may_be_newer(rule) => {
                    self.newer_directives.push((rule.to_owned(), at.clone()));
                    rules.retain(|other| *other != rule);
                }
                (AclError::UnknownCommand, _) if self.place("loadmodule").is_some() => {
                    rules.retain(|other| *other != rule);
                }
                _ => return Err((index, rule.to_owned(), error)),
            }
        }
    }
}
