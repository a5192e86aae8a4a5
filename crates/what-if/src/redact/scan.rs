//! Finds the places in a script, Compose file, `.env` or `redis.conf` where a password is written.
//!
//! It looks for keywords instead of parsing, because these formats are nested in each other, and a
//! text that does not parse holds passwords too.

use super::conf_text::{PASSWORD_RULES, is_password_directive, words};
use std::ops::Range;

const QUOTES: [char; 2] = ['"', '\''];
/// How many bytes before and after a keyword are read.
const MAX_CONTEXT: usize = 4096;

/// A word in the place of a password.
#[derive(Debug)]
pub(super) struct Candidate {
    /// The word that announces it, such as `-a` or the name of a variable.
    pub(super) keyword: String,
    /// The word's byte range in the text, without its quotes.
    pub(super) range: Range<usize>,
    /// The word with its escapes resolved.
    pub(super) value: String,
    /// Whether the shell or Compose computes it, as in `$NAME`.
    pub(super) is_expanded: bool,
    /// False if the keyword may mean something else, as in `ls -a`.
    pub(super) is_certain: bool,
}

/// A word with the rest of its line.
struct Keyword<'a> {
    text: &'a str,
    word: &'a str,
    end: usize,
    before: &'a str,
    after: &'a str,
}

/// Finds every word in `text` that may be a password. `is_source` knows the variables that are used as one.
pub(super) fn candidates(text: &str, is_source: &dyn Fn(&str) -> bool) -> Vec<Candidate> {
    let (mut found, mut start, mut line_start) = (Vec::new(), 0, 0);
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '_' && c != '-';
    for piece in text.split_inclusive(is_separator) {
        let word = piece.trim_end_matches(is_separator);
        let end = start + word.len();
        if !word.is_empty() {
            let first = line_start.max(start.saturating_sub(MAX_CONTEXT));
            let before = (first..=start).find_map(|at| text.get(at..start)).unwrap_or_default();
            let after = rest_of_line(text, end);
            found.extend(Keyword { text, word, end, before, after }.candidates(is_source));
        }
        start += piece.len();
        if piece.ends_with('\n') && !text[..end].trim_end_matches('\r').ends_with('\\') {
            line_start = start;
        }
    }
    found
}

fn rest_of_line(text: &str, start: usize) -> &str {
    let last = text.len().min(start + MAX_CONTEXT);
    let rest = (start..=last).rev().find_map(|end| text.get(start..end));
    rest.and_then(|rest| rest.lines().next()).unwrap_or_default()
}

impl Keyword<'_> {
    fn candidates(&self, is_source: &dyn Fn(&str) -> bool) -> Vec<Candidate> {
        let lower = self.word.to_ascii_lowercase();
        let found = match lower.as_str() {
            _ if self.after.starts_with("://") => self.url_password(),
            _ if self.after.trim_start_matches(QUOTES).starts_with(['=', ':']) => {
                is_source(self.word).then(|| self.assigned_value()).flatten()
            }
            "user" | "--user" | "setuser" => return self.acl_rules(),
            "-a" => {
                let is_assigned = ["=\"", "='", "=("].iter().any(|it| self.before.ends_with(it));
                self.argument(self.end, is_assigned || self.is_client_argument())
            }
            "--pass" | "--password" | "--cluster-from-pass" => self.argument(self.end, true),
            // Whoever knows the new name may run the command.
            "rename-command" | "--rename-command" => {
                self.argument(self.end, true).and_then(|it| self.argument(it.range.end, true))
            }
            "auth" | "auth2" => self.auth_password(),
            name if is_password_directive(name.trim_start_matches("--")) => {
                let is_set = name.starts_with("--")
                    || self.begins_line()
                    || self.before.ends_with(QUOTES) && !self.after.starts_with(QUOTES)
                    || self.before.to_ascii_lowercase().contains("config set ");
                self.argument(self.end, is_set)
            }
            _ => None,
        };
        found.into_iter().collect()
    }

    /// Whether the keyword begins its line. In a comment it counts only if one value follows, since more words are a
    /// sentence.
    fn begins_line(&self) -> bool {
        let before = self.before.trim_matches([' ', '\t', '-', '"', '\'', '\u{feff}']);
        before.is_empty()
            || before == "#" && self.after.trim_start_matches(':').split_whitespace().count() == 1
    }

    /// Whether it belongs to a command such as `redis-cli` or `$CLI`.
    fn is_client_argument(&self) -> bool {
        let before = self.before.to_ascii_lowercase();
        let command = before.rsplit(['|', ';', '&']).next().unwrap_or_default();
        let rest = ["cli ", "cli\"", "cli'", "cli}", "benchmark "]
            .iter()
            .find_map(|it| command.rsplit_once(it));
        rest.is_some_and(|(_, rest)| rest.matches(')').count() <= rest.matches('(').count())
    }

    /// The word after `end`, on a command line or in a JSON or YAML list.
    fn argument(&self, end: usize, is_certain: bool) -> Option<Candidate> {
        let rest = &self.text[end..];
        let unquoted = rest.strip_prefix(QUOTES).unwrap_or(rest);
        let mut rest = unquoted.trim_start_matches([',', ' ', '\t']);
        if let Some(next) = rest.strip_prefix('\\').filter(|it| it.starts_with(['\r', '\n'])) {
            rest = next.trim_start();
        } else if rest.starts_with(['\r', '\n']) && self.word.starts_with('-') {
            rest = rest.trim_start().strip_prefix("- ")?;
        }
        let candidate = self.value(self.text.len() - rest.len(), is_certain)?;
        let is_redirection =
            self.text[candidate.range.end..].starts_with('>') && candidate.value.len() == 1;
        (rest.len() < unquoted.len()
            && !is_redirection
            && !rest.starts_with("--")
            && !rest.starts_with("# "))
        .then_some(candidate)
    }

    /// `AUTH password` or `AUTH user password`.
    fn auth_password(&self) -> Option<Candidate> {
        let is_command =
            self.word.starts_with("AUTH") && (self.begins_line() || self.after.contains("cli"));
        let is_certain =
            !self.before.ends_with(['$', '{']) && (is_command || self.is_client_argument());
        let first = self.argument(self.end, is_certain).filter(|it| it.value != "failed")?;
        let second = self.argument(first.range.end, is_certain);
        let is_option =
            |word: &str| ["keys", "copy", "replace"].contains(&&*word.to_ascii_lowercase());
        second.filter(|it| !is_option(&it.value)).or(Some(first))
    }

    /// `NAME=value`, `NAME: value` or `${NAME:-value}`.
    fn assigned_value(&self) -> Option<Candidate> {
        let after = self.after.trim_start_matches(QUOTES);
        let (rest, is_certain) =
            match [":-", ":=", "="].iter().find_map(|it| after.strip_prefix(it)) {
                Some(rest) => (rest, true),
                None => {
                    let is_key = self.before.trim_end_matches([' ', '"']).ends_with(['{', ',']);
                    (after.strip_prefix(": ")?.trim_start(), is_key || self.begins_line())
                }
            };
        let mut candidate = self.value(self.end + self.after.len() - rest.len(), is_certain)?;
        // A YAML anchor, alias, block or collection.
        let is_syntax =
            after.starts_with(": ") && rest.starts_with(['&', '*', '|', '>', '[', '{', '#']);
        candidate.is_certain &=
            may_be_secret(&candidate.value) && !is_syntax && !rest.starts_with('(');
        Some(candidate)
    }

    /// `scheme://user:password@host`, or `scheme://password@host`.
    fn url_password(&self) -> Option<Candidate> {
        let authority = self.after[3..].split([' ', '/', '"', '\'']).next()?;
        let (login, _) = authority.rsplit_once('@')?;
        let password = login.split_once(':').map_or(login, |it| it.1);
        let end = self.end + 3 + login.len();
        let decoded = words(&format!("\"{}\"", password.replace('%', "\\x")))?.pop()?;
        Some(Candidate {
            keyword: self.word.into(),
            range: end - password.len()..end,
            value: decoded,
            is_expanded: password.contains(['$', '}']),
            is_certain: true,
        })
    }

    /// The `>password` and `#hash` rules of a user. In a shell, `>` without quotes is a redirection.
    fn acl_rules(&self) -> Vec<Candidate> {
        let is_plain = ["", "#", "acl"].contains(&&*self.before.trim().to_ascii_lowercase());
        let rule = |(at, sign): (usize, &str)| {
            let lead = &self.after[..at];
            let count = |quote| self.before.matches(quote).count() + lead.matches(quote).count();
            let open_quote = QUOTES.into_iter().find(|quote| count(*quote) % 2 == 1);
            let is_certain = is_plain || open_quote.is_some() || lead.ends_with('\\');
            let mut candidate = if lead.ends_with(QUOTES) {
                let mut candidate = self.value(self.end + at - 1, is_certain)?;
                candidate.value = candidate.value.strip_prefix(sign)?.into();
                candidate.range.start += 1;
                candidate.is_expanded |= lead.ends_with('"') && candidate.value.starts_with('$');
                candidate
            } else {
                self.value(self.end + at + 1, is_certain).filter(|_| lead.ends_with([' ', '\\']))?
            };
            candidate.is_certain &=
                sign == ">" && !candidate.value.starts_with('/') || is_hash(&candidate.value);
            Some(candidate)
        };
        self.after.match_indices(PASSWORD_RULES).filter_map(rule).collect()
    }

    /// The word that begins at `start`.
    fn value(&self, start: usize, is_certain: bool) -> Option<Candidate> {
        let line = rest_of_line(self.text, start);
        let quote = ["\"", "'", "\\\""].into_iter().find(|it| line.starts_with(it)).unwrap_or("");
        let rest = &line[quote.len()..];
        let length = if quote.is_empty() {
            self.unquoted_length(rest)
        } else {
            rest.match_indices(quote).find(|(at, _)| !rest[..*at].ends_with('\\'))?.0
        };
        let (start, raw) = (start + quote.len(), &rest[..length]);
        let unescaped = (quote != "'").then(|| words(&format!("\"{raw}\""))?.pop()).flatten();
        let expands = raw.starts_with(['$', '`', '%']) || raw.contains("${") || raw.contains("$(");
        (!raw.is_empty()).then(|| Candidate {
            keyword: self.word.into(),
            range: start..start + length,
            value: unescaped.unwrap_or_else(|| raw.into()),
            is_expanded: expands && (quote != "'" || raw.starts_with("${")),
            is_certain,
        })
    }

    fn unquoted_length(&self, rest: &str) -> usize {
        let word = rest.split([' ', '\t', '"', '\'']).next().unwrap_or_default();
        // In `.env`, YAML and `redis.conf`, the shell's operators are ordinary characters.
        if self.begins_line() && word == rest.trim_end() && !word.ends_with([';', ',']) {
            return word.len();
        }
        let word = word.split([';', '|', '&', '<', '>', ')', '}', '`']).next().unwrap_or_default();
        let end = ["\\r", "\\n"].iter().find_map(|it| word.find(it)).unwrap_or(word.len());
        word[..end].trim_end_matches([',', ']', '\\']).len()
    }
}

/// False for the switches, counters and options that a variable may hold instead.
fn may_be_secret(value: &str) -> bool {
    let is_switch = ["yes", "no", "true", "false"].iter().any(|it| it.eq_ignore_ascii_case(value));
    1 < value.len() && !is_switch && !value.starts_with("-a") && !value.starts_with("--")
}

pub(super) fn is_hash(word: &str) -> bool {
    word.len() == 64 && word.bytes().all(|byte| byte.is_ascii_hexdigit())
}
