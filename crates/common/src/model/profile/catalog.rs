//! Message catalogs: the lines that a version prints differently from Redis 7.0.15.
//!
//! The code writes the text of 7.0.15, and a catalog maps it to that of its version. Under a `[section]`, an entry is
//! a line `- old` and any number of lines `+ new`; without one, the old line is not printed. `{0}` to `{9}` match
//! any text. In the new lines `{}` is the whole old line, and `{version}` and `{product}` are the profile's.
//! The first entry that matches is used, and a version's own catalog comes before that of Redis 7.4.
//!
//! Invariant: only a program's own messages are looked up, never a key, a value or a reply that it passes on.
//! Data inside a message must fall in a placeholder, which keeps it as it is.

use super::Profile;

const REDIS_7_4: &str = include_str!("redis-7.4.txt");
const REDIS_8_8: &str = include_str!("redis-8.8.txt");
const VALKEY_9_1: &str = include_str!("valkey-9.1.txt");

/// A kind of message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Section {
    /// Log lines. A new line may begin with the mark of another level, `* ` or `# `.
    Log,
    /// Log lines of a server that uses `repl-rdb-channel`.
    RdbChannelLog,
    /// Log lines that differ only in the product's terms. Applied to the result of the other log sections.
    LogTerms,
    /// Error replies.
    Errors,
    /// Lines of INFO and CLUSTER INFO.
    Info,
    /// Other fixed text of the server.
    Server,
    /// What the command-line tool prints.
    Cli,
}

impl Section {
    const fn heading(self) -> &'static str {
        match self {
            Section::Log => "[log]",
            Section::RdbChannelLog => "[log with rdb channel]",
            Section::LogTerms => "[words in the log]",
            Section::Errors => "[errors]",
            Section::Info => "[info]",
            Section::Server => "[server]",
            Section::Cli => "[cli]",
        }
    }
}

impl Profile {
    const fn catalogs(self) -> &'static [&'static str] {
        match self {
            Profile::Redis70 => &[],
            Profile::Redis74 => &[REDIS_7_4],
            Profile::Redis88 => &[REDIS_8_8, REDIS_7_4],
            Profile::Valkey91 => &[VALKEY_9_1, REDIS_7_4],
        }
    }

    /// Whether this version prints anything differently from Redis 7.0.15.
    pub const fn has_catalog(self) -> bool {
        !self.catalogs().is_empty()
    }

    /// The lines that this version prints in place of a line of Redis 7.0.15. `None` if it prints the same line.
    pub fn translate(self, section: Section, line: &str) -> Option<Vec<String>> {
        self.catalogs().iter().find_map(|catalog| {
            let (_, entries) = catalog.split_once(section.heading())?;
            let mut lines = entries.lines().take_while(|line| !line.starts_with('['));
            let values = lines.find_map(|entry| captures(entry.strip_prefix("- ")?, line))?;
            let templates = lines.map_while(|entry| entry.strip_prefix("+ "));
            Some(templates.map(|template| self.fill(template, line, &values)).collect())
        })
    }

    /// Translates each line of a text. Line ends and terminal colours stay as they are.
    pub fn translate_text(self, section: Section, text: &str) -> String {
        if !self.has_catalog() {
            return text.to_owned();
        }
        let translate = |full_line: &str| {
            let (colour, rest) = full_line.split_at(colour_len(full_line));
            let (line, end) = rest.split_at(rest.trim_end_matches(['\r', '\n']).len());
            match self.translate(section, line) {
                None => full_line.to_owned(),
                Some(lines) if lines.is_empty() => colour.to_owned(),
                Some(lines) => {
                    let separator = if end.is_empty() { "\n" } else { end };
                    format!("{colour}{}{end}", lines.join(separator))
                }
            }
        };
        text.split_inclusive('\n').map(translate).collect()
    }

    fn fill(self, template: &str, old_line: &str, values: &[&str]) -> String {
        let mut parts = template.split('{');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for (name, rest) in parts.filter_map(|part| part.split_once('}')) {
            text += match name {
                "" => old_line,
                "version" => self.version(),
                "product" => self.product(),
                number => number.parse().ok().and_then(|at: usize| values.get(at)).unwrap_or(&""),
            };
            text += rest;
        }
        text
    }
}

/// Matches a line against a pattern, and returns the text of each placeholder, as short as possible.
fn captures<'a>(pattern: &str, line: &'a str) -> Option<Vec<&'a str>> {
    if !pattern.starts_with('{') && pattern.as_bytes().first() != line.as_bytes().first() {
        return None;
    }
    let mut parts = pattern.split('{').peekable();
    let mut rest = line.strip_prefix(parts.next()?)?;
    let mut values = Vec::new();
    while let Some(part) = parts.next() {
        let (_, literal) = part.split_once('}')?;
        let (value, after) = match parts.peek() {
            Some(_) => rest.split_once(literal)?,
            None => (rest.strip_suffix(literal)?, ""),
        };
        values.push(value);
        rest = after;
    }
    rest.is_empty().then_some(values)
}

/// The length of the escape sequence at the start of a line.
fn colour_len(line: &str) -> usize {
    line.find('m').filter(|_| line.starts_with("\x1b[")).map_or(0, |at| at + 1)
}

#[cfg(test)]
mod tests {
    use super::{Profile, Section};

    #[test]
    fn a_line_keeps_its_values_its_colour_and_its_end() {
        let translate = |text| Profile::Valkey91.translate_text(Section::Cli, text);
        assert_eq!(
            translate("\x1b[32;1m[OK] 3 keys in 4 masters.\n\x1b[0m"),
            "\x1b[32;1m[OK] 3 keys in 4 primaries.\n\x1b[0m"
        );
        assert_eq!(translate("a: [OK] 3 keys in 4 masters.\n"), "a: [OK] 3 keys in 4 masters.\n");
    }

    #[test]
    fn a_value_is_never_read_as_a_placeholder() {
        let line = "ERR unknown command '{version}{0}', with args beginning with: ";
        let translated = Profile::Redis88.translate_text(Section::Errors, line);
        assert_eq!(translated, "ERR unknown command '{version}{0}'");
    }
}
