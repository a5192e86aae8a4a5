//! Compose variables: reads env files and interpolates `${NAME}` in Compose files.
//!
//! It follows Compose's syntax: `$NAME`, `${NAME}`, `${NAME:-d}`, `${NAME-d}`, `${NAME:?err}`, `${NAME?err}`,
//! `${NAME:+x}`, `${NAME+x}`, `$$`. The word after an operator may contain further variables. The process's own
//! environment is never read, because a web page has none.

pub(super) mod file;

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use std::collections::BTreeMap;

/// Variables by name.
#[derive(Clone, Debug)]
pub(super) struct Env {
    values: BTreeMap<String, String>,
    /// The source positions of the variables that were read from a file.
    places: BTreeMap<String, FilePlace>,
    /// The number of bytes that interpolation may still insert. Without a limit, `A=$B$B`, `B=$C$C` and so on would
    /// exhaust memory.
    budget: usize,
    /// The variables that override those of the env file that is being read.
    outer: BTreeMap<String, String>,
}

/// The deepest nesting of `${A:-${B:-...}}`.
const MAX_DEPTH: u32 = 16;

/// The limit on the bytes that interpolation inserts into one project.
const MAX_INTERPOLATED_BYTES: usize = 1 << 20;

impl Default for Env {
    fn default() -> Env {
        Env {
            values: BTreeMap::new(),
            places: BTreeMap::new(),
            budget: MAX_INTERPOLATED_BYTES,
            outer: BTreeMap::new(),
        }
    }
}

impl Env {
    /// Sets a variable.
    pub(super) fn set(&mut self, name: &str, value: String) {
        self.values.insert(name.into(), value);
    }
    /// Unsets a variable.
    pub(super) fn remove(&mut self, name: &str) {
        self.values.remove(name);
    }

    /// Copies all variables of `other`.
    pub(super) fn set_all(&mut self, other: &Env) {
        self.values.extend(other.values.clone());
        self.places.extend(other.places.clone());
    }
    /// All variables.
    pub(super) fn all(&self) -> BTreeMap<String, String> {
        self.values.clone()
    }
    /// Where a variable was set in a file.
    pub(super) fn place(&self, name: &str) -> FilePlace {
        self.places.get(name).cloned().unwrap_or_default()
    }
    /// The value of a variable.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.outer.get(name).or(self.values.get(name)).map(String::as_str)
    }

    /// Replaces the variables in `text` with their values.
    pub(super) fn interpolate(
        &mut self,
        text: &str,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) -> String {
        if !text.contains('$') {
            return text.into();
        }
        self.expand(text, MAX_DEPTH, at, diagnostics)
    }

    fn expand(
        &mut self,
        text: &str,
        depth: u32,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) -> String {
        let mut out = String::with_capacity(text.len());
        let mut rest = text;
        while let Some(dollar) = rest.find('$') {
            out.push_str(&rest[..dollar]);
            let after = &rest[dollar + 1..];
            let consumed = if after.starts_with('$') {
                out.push('$');
                1
            } else if let Some(inside) = after.strip_prefix('{') {
                if depth == 0 {
                    diagnostics.add_limit(at, "levels", MAX_DEPTH as usize);
                    return out + &rest[dollar..];
                }
                let Some(len) = closing_brace(inside) else {
                    diagnostics.add(
                        at,
                        DiagnosticCode::InterpolationBroken,
                        [("text", shorten(rest))],
                    );
                    return out + &rest[dollar..];
                };
                out.push_str(&self.braced(&inside[..len], depth - 1, at, diagnostics));
                len + 2
            } else {
                let len = name_len(after);
                if len == 0 {
                    out.push('$');
                }
                out.push_str(&self.plain(&after[..len], at, diagnostics));
                len
            };
            rest = &after[consumed..];
        }
        out + rest
    }

    /// The value of `$NAME`. It is empty, with a diagnostic, if the variable is unset or exceeds the budget.
    fn plain(&mut self, name: &str, at: &FilePlace, diagnostics: &mut Diagnostics) -> String {
        if name.is_empty() {
            return String::new();
        }
        match self.outer.get(name).or(self.values.get(name)) {
            Some(value) if value.len() <= self.budget => {
                self.budget -= value.len();
                value.clone()
            }
            Some(_) => {
                diagnostics.add(
                    at,
                    DiagnosticCode::YamlBomb,
                    [("limit", MAX_INTERPOLATED_BYTES.to_string())],
                );
                String::new()
            }
            None => {
                diagnostics.add(at, DiagnosticCode::VariableMissing, [("name", name.into())]);
                String::new()
            }
        }
    }

    /// Expands the contents of `${...}`: a name, optionally followed by an operator and its word.
    fn braced(
        &mut self,
        inside: &str,
        depth: u32,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) -> String {
        let (name, tail) = inside.split_at(name_len(inside));
        let (empty_is_unset, tail) = match tail.strip_prefix(':') {
            Some(tail) => (true, tail),
            None => (false, tail),
        };
        let is_set = self.get(name).is_some_and(|value| !empty_is_unset || !value.is_empty());
        let word = tail.get(1..).unwrap_or("");
        match tail.chars().next() {
            None if !empty_is_unset && !name.is_empty() => self.plain(name, at, diagnostics),
            Some('-' | '?') if is_set => self.plain(name, at, diagnostics),
            Some('-') if !name.is_empty() => self.expand(word, depth, at, diagnostics),
            Some('+') if is_set => self.expand(word, depth, at, diagnostics),
            Some('+') if !name.is_empty() => String::new(),
            Some('?') if !name.is_empty() => {
                let args = [("name", name.into()), ("text", shorten(word))];
                diagnostics.add(at, DiagnosticCode::VariableRequired, args);
                String::new()
            }
            None | Some(_) => {
                let text = format!("${{{inside}}}");
                diagnostics.add(
                    at,
                    DiagnosticCode::InterpolationBroken,
                    [("text", shorten(&text))],
                );
                text
            }
        }
    }
}

/// At most 80 characters of a text, for a diagnostic.
pub(super) fn shorten(text: &str) -> String {
    match text.char_indices().nth(80) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.into(),
    }
}

/// The length in bytes of the variable name at the start of `text`.
fn name_len(text: &str) -> usize {
    let digit_first = text.starts_with(|c: char| c.is_ascii_digit());
    let end = text.find(|c: char| !(c.is_ascii_alphanumeric() || c == '_'));
    if digit_first { 0 } else { end.unwrap_or(text.len()) }
}

/// The index of the `}` that matches the `{` just before `inside`.
fn closing_brace(inside: &str) -> Option<usize> {
    let mut open = 1;
    for (at, c) in inside.char_indices() {
        match c {
            '{' => open += 1,
            '}' => open -= 1,
            _ => {}
        }
        if open == 0 {
            return Some(at);
        }
    }
    None
}
