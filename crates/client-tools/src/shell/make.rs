//! `make` as a list of named commands: variables, prerequisites and recipes. Every target is always out of date.
//!
//! Conditionals, pattern rules, and functions other than `shell` are refused as "not simulated".

use super::run::Shell;
use crate::shell::replay_log::{ShellFlow, ShellStop};
use std::collections::{BTreeMap, BTreeSet};

const FILE_NAMES: [&str; 3] = ["GNUmakefile", "makefile", "Makefile"];
/// The exit status of a failed `make`.
const FAILED: i32 = 2;

#[derive(Clone, Default)]
struct Rule {
    prerequisites: Vec<String>,
    /// Commands with their line numbers.
    recipe: Vec<(usize, String)>,
}

#[derive(Default)]
struct Makefile {
    path: String,
    /// Their values are expanded when they are used.
    variables: BTreeMap<String, String>,
    /// Variables of the command line, which the file cannot change.
    fixed: BTreeSet<String>,
    /// An empty name stands for all.
    exported: BTreeSet<String>,
    rules: BTreeMap<String, Rule>,
    first_target: Option<String>,
    done: BTreeSet<String>,
}

/// Lines with their continuations, and the number of the first.
fn logical_lines(text: &str) -> Vec<(usize, String)> {
    let mut lines: Vec<(usize, String)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        match lines.last_mut().filter(|(_, before)| before.ends_with('\\')) {
            Some((_, before)) => before.extend(["\n", line.strip_prefix('\t').unwrap_or(line)]),
            None => lines.push((number, line.to_owned())),
        }
    }
    lines
}

/// The name that follows a `$`, and the text behind it.
fn split_reference(text: &str) -> Option<(&str, &str)> {
    let first = text.chars().next()?;
    let Some(close) =
        [('(', ')'), ('{', '}')].iter().find(|(open, _)| *open == first).map(|(_, close)| *close)
    else {
        return Some(text.split_at(first.len_utf8()));
    };
    let mut depth = 0;
    let (end, _) = text.char_indices().find(|&(_, letter)| {
        depth += i32::from(letter == first) - i32::from(letter == close);
        depth == 0
    })?;
    Some((&text[1..end], &text[end + 1..]))
}

impl Shell<'_> {
    /// `make [-f FILE] [NAME=VALUE...] [TARGET...]`
    pub(super) fn make(&mut self, words: &[String]) -> ShellFlow<()> {
        self.in_subshell(|shell| {
            let (mut file, mut targets, mut words) =
                (Makefile::default(), Vec::new(), words.iter());
            let mut file_option = None;
            while let Some(word) = words.next() {
                match word.split_once('=') {
                    _ if word == "-f" => file_option = words.next().map(String::as_str),
                    _ if word.starts_with('-') => return shell.make_unsupported(word),
                    Some((name, value)) => {
                        file.variables.insert(name.into(), value.into());
                        file.fixed.insert(name.into());
                    }
                    None => targets.push(word.clone()),
                }
            }
            let Some(path) = file_option
                .or(FILE_NAMES.into_iter().find(|path| shell.state.read(path).is_some()))
            else {
                return shell.make_error("No targets specified and no makefile found.  Stop.");
            };
            file.path = path.to_owned();
            shell.read_makefile(&mut file, path)?;
            if targets.is_empty() {
                targets.extend(
                    file.variables.get(".DEFAULT_GOAL").or(file.first_target.as_ref()).cloned(),
                );
            }
            shell.state.status = 0;
            targets.iter().try_for_each(|target| shell.make_target(&mut file, target))
        })
    }

    fn make_error<T>(&mut self, message: &str) -> ShellFlow<T> {
        self.print_error(&format!("make: *** {message}\n"))?;
        Err(ShellStop::Exit(FAILED))
    }

    fn make_unsupported<T>(&mut self, what: &str) -> ShellFlow<T> {
        self.not_simulated(&format!("make {what}"))?;
        Err(ShellStop::Exit(FAILED))
    }

    fn read_makefile(&mut self, file: &mut Makefile, path: &str) -> ShellFlow<()> {
        let Some(text) = self.state.read(path) else {
            return self.make_error(&format!("No rule to make target '{path}'.  Stop."));
        };
        self.charge_steps(1 + text.len() / 16)?;
        let mut targets: Vec<String> = Vec::new();
        for (number, line) in logical_lines(&text) {
            if let Some(command) = line.strip_prefix('\t').filter(|_| !targets.is_empty()) {
                self.charge_steps(targets.len())?;
                for target in &targets {
                    file.rules
                        .entry(target.clone())
                        .or_default()
                        .recipe
                        .push((number, command.into()));
                }
                continue;
            }
            let line = line.replace("\\\n", " ");
            let line = line.split('#').next().unwrap_or_default().trim();
            if !line.is_empty() {
                targets = self.read_statement(file, line)?;
            }
        }
        Ok(())
    }

    /// Reads a line that is no command. Returns the targets, if it begins a rule.
    fn read_statement(&mut self, file: &mut Makefile, line: &str) -> ShellFlow<Vec<String>> {
        let (keyword, rest) = line.split_once([' ', '\t']).unwrap_or((line, ""));
        match keyword {
            "include" | "-include" => {
                for path in self.expand_make(file, rest, "")?.split_whitespace() {
                    if keyword == "include" || self.state.read(path).is_some() {
                        self.nested(|shell| shell.read_makefile(file, path))?;
                    }
                }
                return Ok(Vec::new());
            }
            "export" => {
                let name = rest.split([':', '?', '+', '=']).next().unwrap_or_default();
                file.exported.insert(name.trim().to_owned());
                return if rest.contains('=') {
                    self.nested(|shell| shell.read_statement(file, rest))
                } else {
                    Ok(Vec::new())
                };
            }
            _ => {}
        }
        let assignment =
            line.split_once('=').filter(|(name, _)| !name.trim_end_matches(':').contains(':'));
        if let Some((name, value)) = assignment.filter(|_| !keyword.starts_with("if")) {
            return self.assign_make(file, name, value.trim()).map(|()| Vec::new());
        }
        let line = self.expand_make(file, line, "")?;
        let Some((targets, prerequisites)) =
            line.split_once(':').filter(|_| !line.contains(['%', ';', '=']))
        else {
            return self.make_unsupported(keyword);
        };
        let targets: Vec<String> = targets.split_whitespace().map(str::to_owned).collect();
        for target in targets.iter().filter(|target| !target.starts_with('.')) {
            self.charge_steps(1 + prerequisites.len() / 16)?;
            file.first_target.get_or_insert_with(|| target.clone());
            let rule = file.rules.entry(target.clone()).or_default();
            rule.prerequisites.extend(prerequisites.split_whitespace().map(str::to_owned));
        }
        Ok(targets)
    }

    /// `left` is the name and what stands before the `=`.
    fn assign_make(&mut self, file: &mut Makefile, left: &str, value: &str) -> ShellFlow<()> {
        let name = left.trim_end_matches([':', '?', '+']).trim();
        let before = file.variables.get(name).map(String::as_str).or(self.state.get(name));
        let value = match (left.chars().last(), before) {
            _ if file.fixed.contains(name) => return Ok(()),
            (Some('?'), Some(_)) => return Ok(()),
            (Some('+'), Some(before)) => format!("{before} {value}"),
            (Some(':'), _) => self.expand_make(file, value, "")?.replace('$', "$$"),
            _ => value.to_owned(),
        };
        file.variables.insert(name.to_owned(), value);
        Ok(())
    }

    fn expand_make(&mut self, file: &Makefile, text: &str, target: &str) -> ShellFlow<String> {
        let (mut expanded, mut rest) = (String::new(), text);
        while let Some((before, after)) = rest.split_once('$') {
            let Some((name, after)) = split_reference(after) else { break };
            let value = self.nested(|shell| shell.make_value(file, name, target))?;
            self.charge_steps(1 + value.len() / 16)?;
            expanded.extend([before, &value]);
            rest = after;
        }
        Ok(expanded + rest)
    }

    fn make_value(&mut self, file: &Makefile, name: &str, target: &str) -> ShellFlow<String> {
        if let Some(command) = name.strip_prefix("shell ") {
            let command = self.expand_make(file, command, target)?;
            let output = self
                .capture_output(|shell| shell.run_text(&command, "sh", vec!["sh".into()], false))?;
            return Ok(output.trim_end().replace('\n', " "));
        }
        match (name, file.variables.get(name)) {
            (_, Some(value)) => self.expand_make(file, value, target),
            ("$", _) => Ok("$".into()),
            ("@", _) => Ok(target.into()),
            ("MAKE", _) => Ok("make".into()),
            ("CURDIR" | "PWD", _) => Ok(self.state.folder.clone()),
            _ if name.contains([' ', ':', '$', '<', '^']) => {
                self.make_unsupported(&format!("$({name})"))
            }
            _ => Ok(self.state.get(name).unwrap_or_default().to_owned()),
        }
    }

    fn make_target(&mut self, file: &mut Makefile, target: &str) -> ShellFlow<()> {
        if !file.done.insert(target.to_owned()) {
            return Ok(());
        }
        let Some(rule) = file.rules.get(target).cloned() else {
            return match self.state.read(target) {
                Some(_) => Ok(()),
                None => self.make_error(&format!("No rule to make target '{target}'.  Stop.")),
            };
        };
        for prerequisite in &rule.prerequisites {
            self.nested(|shell| shell.make_target(file, prerequisite))?;
        }
        let is_exported = |name: &str| {
            file.exported.contains("") || file.exported.contains(name) || file.fixed.contains(name)
        };
        for (name, value) in file.variables.iter().filter(|(name, _)| is_exported(name)) {
            let value = self.expand_make(file, value, target)?;
            self.charge_steps(1)?;
            self.state.set(name, value);
            self.state.export(name);
        }
        for (number, line) in &rule.recipe {
            let line = self.expand_make(file, line, target)?;
            let command = line.trim_start_matches(['@', '-', '+', ' ', '\t']);
            let prefix = &line[..line.len() - command.len()];
            if !prefix.contains('@') && !command.is_empty() {
                self.print_stdout(&format!("{command}\n"))?;
            }
            self.run_text(command, "sh", vec!["sh".into()], false)?;
            let status = std::mem::take(&mut self.state.status);
            if status != 0 && !prefix.contains('-') {
                return self
                    .make_error(&format!("[{}:{number}: {target}] Error {status}", file.path));
            }
        }
        Ok(())
    }
}
