//! Env files as Compose reads them: `NAME=value` with `export`, quotes, escapes and comments, and `format: raw`.

use super::{Env, shorten};
use crate::compose::causes::compose_text;
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;

/// The name and the text of each valid assignment in an env file.
pub fn assignments(mut text: &str) -> Vec<(String, &str)> {
    let mut found = Vec::new();
    while !text.is_empty() {
        let mut env = Env::default();
        let rest = env.statement(text, &FilePlace::default(), &mut Diagnostics::default());
        found.extend(env.values.into_keys().map(|name| (name, &text[..text.len() - rest.len()])));
        text = rest;
    }
    found
}

impl Env {
    /// Reads the variables of an env file. During interpolation, those of `outer` override the file's own.
    pub(in crate::compose) fn read(
        &mut self,
        file: &str,
        text: &str,
        outer: &Env,
        diagnostics: &mut Diagnostics,
    ) {
        let text = compose_text(file, text, diagnostics);
        self.outer = outer.all();
        let (mut rest, mut at) = (text, FilePlace::file(file).line(1));
        while !rest.is_empty() {
            let after = self.statement(rest, &at, diagnostics);
            at.line += rest[..rest.len() - after.len()].matches('\n').count() as u32;
            rest = after;
        }
        self.outer.clear();
    }

    /// Reads a file whose values are taken as they are.
    pub(in crate::compose) fn read_raw(
        &mut self,
        file: &str,
        text: &str,
        outer: &Env,
        diagnostics: &mut Diagnostics,
    ) {
        let lines = compose_text(file, text, diagnostics).lines().map(str::trim_start);
        for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
            if let Some((name, value)) =
                line.split_once('=').or_else(|| Some((line, outer.get(line)?)))
            {
                self.set(name, value.to_owned());
            }
        }
    }

    /// Reads the statement at the start of `text`, and returns the text behind its last line.
    fn statement<'a>(
        &mut self,
        text: &'a str,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) -> &'a str {
        let (whole_line, next) = text.split_once('\n').unwrap_or((text, ""));
        let line = whole_line.trim_start();
        if line.is_empty() || line.starts_with('#') {
            return next;
        }
        let assignment = line
            .strip_prefix("export")
            .filter(|rest| rest.starts_with([' ', '\t']))
            .unwrap_or(line);
        let (name, value) = assignment
            .split_once(['=', ':'])
            .map_or((assignment, None), |(name, value)| (name, Some(value)));
        let name = name.trim();
        let parsed = match value.map(str::trim_start) {
            _ if !name
                .chars()
                .all(|letter| letter.is_alphanumeric() || "_.-[]".contains(letter)) =>
            {
                None
            }
            // A name without a value inherits the outer value.
            None => Some((self.outer.get(name).cloned(), next)),
            Some(value) if value.starts_with(['"', '\'']) => {
                let start = whole_line.len() - value.len();
                self.quoted(&text[start..], at, diagnostics).map(|(value, rest)| {
                    (Some(value), rest.split_once('\n').map_or("", |(_, next)| next))
                })
            }
            Some(value) => {
                let bare = value.split(" #").next().unwrap_or(value);
                Some((Some(self.interpolate(bare.trim_end(), at, diagnostics)), next))
            }
        };
        let Some((value, next)) = parsed else {
            diagnostics.add(
                at,
                DiagnosticCode::EnvLineBroken,
                [("text", shorten(line.trim_end()))],
            );
            return next;
        };
        if let Some(value) = value.filter(|_| !name.is_empty()) {
            self.set(name, value);
            self.places.insert(name.to_owned(), at.clone());
        }
        next
    }

    /// The value between the quotes that `text` begins with, and what follows; None if they are not closed.
    fn quoted<'a>(
        &mut self,
        text: &'a str,
        at: &FilePlace,
        diagnostics: &mut Diagnostics,
    ) -> Option<(String, &'a str)> {
        let mut letters = text.chars();
        let quote = letters.next()?;
        let mut inside = String::new();
        loop {
            match letters.next()? {
                letter if letter == quote => break,
                '\\' => match letters.next()? {
                    letter if letter == quote => inside.push(quote),
                    letter => inside.extend(['\\', letter]),
                },
                letter => inside.push(letter),
            }
        }
        let value = if quote == '"' {
            self.interpolate(&unescape(&inside), at, diagnostics)
        } else {
            inside
        };
        Some((value, letters.as_str()))
    }
}

/// Replaces the escapes of a double-quoted value. `\$` becomes `$$`, which interpolation turns into `$`.
fn unescape(text: &str) -> String {
    let (mut out, mut rest) = (String::new(), text);
    while let Some((before, after)) = rest.split_once('\\') {
        out += before;
        let octal =
            after.strip_prefix('0').and_then(|digits| u8::from_str_radix(digits.get(..3)?, 8).ok());
        let simple = "abfnrtv\\"
            .chars()
            .zip("\x07\x08\x0c\n\r\t\x0b\\".chars())
            .find(|(name, _)| after.starts_with(*name));
        let (letters, length) = match (octal, simple) {
            (Some(code), _) => (char::from(code).to_string(), 4),
            (None, Some((_, letter))) => (letter.to_string(), 1),
            (None, None) if after.starts_with('$') => ("$$".to_owned(), 1),
            (None, None) => ("\\".to_owned(), 0),
        };
        out += &letters;
        rest = &after[length..];
    }
    out + rest
}
