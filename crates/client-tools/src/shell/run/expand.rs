//! Word expansion: variables, command substitution, arithmetic, braces and file globs.
//!
//! A word is first expanded into pieces that record whether they are quoted. These then become the arguments of a
//! command, a single string, or a pattern.

use super::Shell;
use crate::shell::braces::braces;
use crate::shell::budget::check_bytes;
use crate::shell::replay_log::{ShellFlow, ShellStop};
use crate::shell::syntax::{ParameterOp, Word, WordPart};
use crate::shell::{arithmetic, pattern};
use slotlab_common::primitives::order::Arrange;
use std::sync::Arc;

/// Variables that bash sets, and this shell does not.
const UNSUPPORTED_VARIABLES: &str = "BASHPID BASH_COMMAND BASH_LINENO BASH_VERSINFO BASH_VERSION \
    EPOCHREALTIME EPOCHSECONDS FUNCNAME OSTYPE PPID SRANDOM";

/// A piece of a word.
struct Piece {
    text: String,
    kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    /// Unquoted literal text, which may be a glob pattern.
    Literal,
    /// Neither split nor a pattern.
    Quoted,
    /// The result of an unquoted expansion, which is split into words and may be a glob pattern.
    Split,
    /// A word ends here, as between the arguments of `"$@"`.
    End,
    /// `"$@"` without arguments: no word at all.
    None,
}

/// The values that a variable has.
enum Values {
    One(Option<String>),
    /// Several values, which stay separate words (`$@`) unless the flag says to join them (`$*`).
    Many(Vec<String>, bool),
}

impl Values {
    fn bytes(&self) -> usize {
        match self {
            Values::One(value) => value.as_ref().map_or(0, String::len),
            Values::Many(values, _) => values.iter().map(|value| value.len() + 1).sum(),
        }
    }
}

/// A word that is being built, both as text and as a glob pattern.
#[derive(Default)]
struct Field {
    text: String,
    pattern: String,
    has_wildcard: bool,
}

impl Field {
    fn push(&mut self, text: &str, quoted: bool) {
        self.text += text;
        if quoted {
            pattern::literal(text, &mut self.pattern)
        } else {
            self.pattern += text;
            self.has_wildcard |= text.contains(['*', '?', '[']);
        }
    }
}

/// The text of a word that is only unquoted literal text.
pub(in crate::shell) fn literal_text(word: &Word) -> Option<&str> {
    word.literal()
}

impl Shell<'_> {
    /// Expands words into the arguments of a command.
    pub(in crate::shell) fn words(&mut self, words: &[Word]) -> ShellFlow<Vec<String>> {
        let mut all = Vec::new();
        for word in words {
            let braced = if self.state.is_bash { braces(word)? } else { vec![word.clone()] };
            for word in &braced {
                let fields = self.fields(word)?;
                let steps: usize = fields.iter().map(|field| field.text.len() / 64 + 1).sum();
                self.charge_steps(steps.max(1))?;
                for field in fields {
                    let found = if field.has_wildcard {
                        self.expand_glob(&field.pattern)?
                    } else {
                        Vec::new()
                    };
                    if found.is_empty() { all.push(field.text) } else { all.extend(found) }
                }
            }
        }
        Ok(all)
    }

    /// Expands a word into one string, without splitting or globbing.
    pub(in crate::shell) fn expand_to_string(&mut self, word: &Word) -> ShellFlow<String> {
        let mut text = String::new();
        for piece in self.nested(|shell| shell.pieces(word))? {
            match piece.kind {
                Kind::End => text.push(' '),
                Kind::Literal if text.is_empty() => text += &self.expand_tilde(&piece.text),
                _ => text += &piece.text,
            }
        }
        Ok(text)
    }

    /// Expands a word into a glob pattern.
    pub(in crate::shell) fn pattern(&mut self, word: &Word) -> ShellFlow<String> {
        let mut text = String::new();
        for piece in self.nested(|shell| shell.pieces(word))? {
            match piece.kind {
                Kind::Quoted => pattern::literal(&piece.text, &mut text),
                _ => text += &piece.text,
            }
        }
        Ok(text)
    }

    /// A word as a regular expression, in which quoted text is literal.
    pub(in crate::shell) fn regex(&mut self, word: &Word) -> ShellFlow<String> {
        let mut text = String::new();
        for piece in self.nested(|shell| shell.pieces(word))? {
            for letter in piece.text.chars() {
                // The lexer marks a final `$` as quoted.
                if piece.kind == Kind::Quoted && r"\.[]()*+?{}|^".contains(letter) {
                    text.push('\\');
                }
                text.push(letter);
            }
        }
        Ok(text)
    }

    /// Expands a leading `~` to the home directory.
    fn expand_tilde(&self, text: &str) -> String {
        match text.strip_prefix('~') {
            Some(rest) if rest.is_empty() || rest.starts_with('/') => {
                format!("{}{rest}", self.state.get("HOME").unwrap_or("/root"))
            }
            _ => text.to_owned(),
        }
    }

    fn fields(&mut self, word: &Word) -> ShellFlow<Vec<Field>> {
        let separators = self.state.get("IFS").unwrap_or(" \t\n").to_owned();
        let (mut finished, mut current): (Vec<Field>, Option<Field>) = (Vec::new(), None);
        let pieces = self.nested(|shell| shell.pieces(word))?;
        let yields_no_word = pieces.iter().any(|piece| piece.kind == Kind::None)
            && pieces.iter().all(|piece| piece.text.is_empty());
        for piece in pieces {
            match piece.kind {
                Kind::Quoted => current.get_or_insert_default().push(&piece.text, true),
                Kind::Literal if current.is_none() && finished.is_empty() => {
                    let text = self.expand_tilde(&piece.text);
                    current.get_or_insert_default().push(&text, false);
                }
                Kind::Literal => current.get_or_insert_default().push(&piece.text, false),
                Kind::End => finished.push(current.take().unwrap_or_default()),
                Kind::None => {}
                Kind::Split => {
                    let mut chars = piece.text.chars().peekable();
                    while let Some(letter) = chars.next() {
                        if !separators.contains(letter) {
                            current
                                .get_or_insert_default()
                                .push(letter.encode_utf8(&mut [0; 4]), false);
                            continue;
                        }
                        finished.extend(
                            current
                                .take()
                                .or_else(|| (!letter.is_whitespace()).then(Field::default)),
                        );
                        while chars
                            .next_if(|next| next.is_whitespace() && separators.contains(*next))
                            .is_some()
                        {}
                    }
                }
            }
        }
        if !yields_no_word {
            finished.extend(current);
        }
        Ok(finished)
    }

    fn pieces(&mut self, word: &Word) -> ShellFlow<Vec<Piece>> {
        let (mut pieces, mut bytes) = (Vec::new(), 0);
        for part in &word.0 {
            let (text, quoted) = match part {
                WordPart::Text { text, quoted } => {
                    let kind = if *quoted { Kind::Quoted } else { Kind::Literal };
                    pieces.push(Piece { text: text.clone(), kind });
                    continue;
                }
                WordPart::CommandSubstitution { list, quoted } => {
                    let text = self.substitute(list)?;
                    (text.trim_end_matches('\n').to_owned(), *quoted)
                }
                WordPart::OutputFile(list) => {
                    let text = self.substitute(list)?;
                    let path = format!("/tmp/.fd{}", self.state.blocks_entered);
                    self.state.write(&path, &text, false);
                    (path, true)
                }
                WordPart::InputFile(_) => {
                    self.unknown(">(...)")?;
                    ("/dev/stdout".to_owned(), true)
                }
                WordPart::Arithmetic { word, quoted } => (self.number(word)?.to_string(), *quoted),
                WordPart::Variable { name, index, op, quoted } => {
                    let values = self.variable(name, index.as_ref(), op, *quoted)?;
                    bytes += values.bytes();
                    check_bytes(bytes)?;
                    self.add_values(values, *quoted, &mut pieces);
                    continue;
                }
            };
            pieces.push(Piece { text, kind: if quoted { Kind::Quoted } else { Kind::Split } });
        }
        Ok(pieces)
    }

    fn add_values(&self, values: Values, quoted: bool, pieces: &mut Vec<Piece>) {
        let kind = if quoted { Kind::Quoted } else { Kind::Split };
        match values {
            Values::One(value) => pieces.push(Piece { text: value.unwrap_or_default(), kind }),
            Values::Many(values, true) if quoted => {
                let between = self
                    .state
                    .get("IFS")
                    .map_or(" ".into(), |ifs| ifs.chars().take(1).collect::<String>());
                pieces.push(Piece { text: values.join(&between), kind });
            }
            Values::Many(values, _) => {
                if values.is_empty() {
                    pieces.push(Piece { text: String::new(), kind: Kind::None });
                }
                for (at, text) in values.into_iter().enumerate() {
                    if at != 0 {
                        let kind = if quoted { Kind::End } else { Kind::Split };
                        let separator = self.state.get("IFS").and_then(|ifs| ifs.chars().next());
                        let text =
                            if quoted { String::new() } else { separator.unwrap_or(' ').into() };
                        pieces.push(Piece { text, kind });
                    }
                    pieces.push(Piece { text, kind });
                }
            }
        }
    }

    /// The values of a variable, before any operator is applied.
    fn values(&mut self, name: &str, index: Option<&Word>) -> ShellFlow<Values> {
        let state = &self.state;
        let args = || state.args.get(1..).unwrap_or_default().to_vec();
        let one = |text: String| Ok(Values::One(Some(text)));
        match name {
            "@" => return Ok(Values::Many(args(), false)),
            "*" => return Ok(Values::Many(args(), true)),
            "#" => return one(args().len().to_string()),
            "?" => return one(state.status.to_string()),
            "$" => return one("1".into()),
            "!" => return one((6 + state.servers).to_string()),
            "-" => return one(String::new()),
            "SECONDS" if state.is_bash => return one(state.seconds().to_string()),
            "LINENO" => return one(state.position.line.to_string()),
            "PWD" => return one(state.folder.clone()),
            "RANDOM" => return one((state.blocks_entered * 7919 % 32_768).to_string()),
            _ => {}
        }
        if name.bytes().all(|digit| digit.is_ascii_digit()) {
            let nth: usize = name.parse().unwrap_or(usize::MAX);
            return Ok(Values::One(state.args.get(nth).cloned()));
        }
        let values: Arc<Vec<String>> = match name {
            "PIPESTATUS" => Arc::new(state.pipe_status.iter().map(i32::to_string).collect()),
            _ => state
                .variables
                .get(name)
                .map(|variable| variable.values.clone())
                .unwrap_or_default(),
        };
        if values.is_empty() && UNSUPPORTED_VARIABLES.split(' ').any(|it| it == name) {
            self.note_unsupported(&format!("${name}"));
        }
        let at = match index.map(|index| (index, index.literal())) {
            None => 0,
            Some((_, Some("@"))) => return Ok(Values::Many(values.to_vec(), false)),
            Some((_, Some("*"))) => return Ok(Values::Many(values.to_vec(), true)),
            Some((index, _)) => {
                let at = self.number(index)?;
                usize::try_from(if at < 0 { at + values.len() as i64 } else { at })
                    .unwrap_or(usize::MAX)
            }
        };
        Ok(Values::One(values.get(at).cloned()))
    }

    /// Like `values`, but under `set -u` an unset variable without a default ends the script.
    fn checked_values(
        &mut self,
        name: &str,
        index: Option<&Word>,
        op: &ParameterOp,
    ) -> ShellFlow<Values> {
        let values = self.values(name, index)?;
        if self.state.options.nounset
            && matches!(values, Values::One(None))
            && !matches!(op, ParameterOp::Fallback { .. })
        {
            self.print_error(&format!("bash: {name}: unbound variable\n"))?;
            return Err(ShellStop::Exit(1));
        }
        Ok(values)
    }

    fn variable(
        &mut self,
        name: &str,
        index: Option<&Word>,
        op: &ParameterOp,
        quoted: bool,
    ) -> ShellFlow<Values> {
        let values = self.checked_values(name, index, op)?;
        let one = |text: String| Ok(Values::One(Some(text)));
        match op {
            ParameterOp::Plain => Ok(values),
            ParameterOp::Length => one(match values {
                Values::One(value) => value.unwrap_or_default().chars().count(),
                Values::Many(values, _) => values.len(),
            }
            .to_string()),
            ParameterOp::Indirect => match values {
                Values::One(Some(name)) => self.values(&name, None),
                // `${!array[@]}`
                Values::Many(values, joined) => Ok(Values::Many(
                    (0..values.len()).map(|index| index.to_string()).collect(),
                    joined,
                )),
                unset @ Values::One(None) => Ok(unset),
            },
            ParameterOp::Fallback { operator, empty_is_unset, word } => {
                self.expand_default(name, values, *operator, *empty_is_unset, word, quoted)
            }
            ParameterOp::Trim { is_suffix, is_longest, pattern } => {
                let wanted = self.pattern(pattern)?;
                self.with_glob(&wanted, |shell, glob| {
                    shell.map_values(values, |text| {
                        glob.strip_affix(text, *is_suffix, *is_longest).to_owned()
                    })
                })
            }
            ParameterOp::Replace { all, from, to } => {
                let (from, to) = (self.pattern(from)?, self.expand_to_string(to)?);
                self.with_glob(&from, |shell, glob| {
                    shell.map_values(values, |text| glob.replace(text, &to, *all))
                })
            }
            ParameterOp::Case { upper, all } => self.map_values(values, |text| {
                let change_case =
                    |part: &str| if *upper { part.to_uppercase() } else { part.to_lowercase() };
                let end = text.chars().next().map_or(0, char::len_utf8);
                if *all { change_case(text) } else { change_case(&text[..end]) + &text[end..] }
            }),
            ParameterOp::Slice { from, length } => {
                let from = self.expand_to_string(from)?;
                let from = arithmetic::value(&mut self.state, &from)?.unwrap_or(0);
                let length = match length {
                    Some(length) => Some(self.number(length)?),
                    None => None,
                };
                Ok(match values {
                    Values::One(value) => {
                        let letters: Vec<char> = value.unwrap_or_default().chars().collect();
                        Values::One(Some(slice(&letters, from, length).iter().collect()))
                    }
                    // Arguments count from 1.
                    Values::Many(values, joined) => {
                        let from = if name == "@" || name == "*" { from.max(1) - 1 } else { from };
                        Values::Many(slice(&values, from, length).to_vec(), joined)
                    }
                })
            }
        }
    }

    fn map_values(
        &mut self,
        values: Values,
        transform: impl Fn(&str) -> String,
    ) -> ShellFlow<Values> {
        let size = values.bytes();
        // Matching takes up to the square of the length.
        self.charge_steps(size.saturating_mul(size) / 4096)?;
        Ok(match values {
            Values::One(value) => Values::One(Some(transform(&value.unwrap_or_default()))),
            Values::Many(values, joined) => {
                Values::Many(values.iter().map(|v| transform(v)).collect(), joined)
            }
        })
    }

    /// Expands `${name:-word}` and the related `=`, `?` and `+` forms.
    fn expand_default(
        &mut self,
        name: &str,
        values: Values,
        operator: char,
        empty_is_unset: bool,
        word: &Word,
        quoted: bool,
    ) -> ShellFlow<Values> {
        let is_set = match &values {
            Values::One(None) => false,
            Values::One(Some(text)) => !(empty_is_unset && text.is_empty()),
            Values::Many(values, _) => !values.is_empty(),
        };
        match (operator, is_set) {
            ('-' | '=' | '?', true) => Ok(values),
            ('+', false) => Ok(Values::One(Some(String::new()))),
            ('?', false) => {
                let message = self.expand_to_string(word)?;
                self.print_error(&format!(
                    "sh: {name}: {}\n",
                    if message.is_empty() { "parameter not set" } else { &message }
                ))?;
                Err(ShellStop::Exit(2))
            }
            ('=', false) => {
                let text = self.expand_to_string(word)?;
                self.state.set(name, text.clone());
                Ok(Values::One(Some(text)))
            }
            _ if quoted => Ok(Values::One(Some(self.expand_to_string(word)?))),
            _ => {
                let fields = self.fields(word)?;
                Ok(Values::Many(fields.into_iter().map(|field| field.text).collect(), false))
            }
        }
    }

    /// The files and directories that match a glob pattern, sorted.
    fn expand_glob(&mut self, wanted: &str) -> ShellFlow<Vec<String>> {
        let absolute = if wanted.starts_with('/') {
            wanted.to_owned()
        } else {
            format!("{}/{wanted}", self.state.folder.trim_end_matches('/'))
        };
        let absolute = absolute.replace("/./", "/");
        let glob = pattern::Glob::new(&absolute);
        let levels = absolute.matches('/').count();
        let paths = self.state.files.keys().chain(self.state.folders.iter());
        let mut found: Vec<String> = paths
            .filter_map(|path| {
                let (end, _) = path.match_indices('/').nth(levels).unwrap_or((path.len(), ""));
                Some(path[..end].to_owned()).filter(|path| path.matches('/').count() == levels)
            })
            .filter(|path| glob.matches(path))
            .filter(|path| !path.rsplit('/').next().is_some_and(|name| name.starts_with('.')))
            .collect();
        found.arrange(Ord::cmp);
        found.dedup();
        let folder_prefix = format!("{}/", self.state.folder.trim_end_matches('/'));
        if !wanted.starts_with('/') {
            for path in &mut found {
                *path = path.strip_prefix(&folder_prefix).unwrap_or(path).to_owned();
            }
        }
        self.charge_steps(glob.steps_used()?).map(|()| found)
    }
}

fn slice<T>(all: &[T], from: i64, length: Option<i64>) -> &[T] {
    let len = all.len() as i64;
    let from = if from < 0 { (len + from).max(0) } else { from.min(len) };
    let to = match length {
        Some(length) if length < 0 => (len + length).max(from),
        Some(length) => from.saturating_add(length).min(len),
        None => len,
    };
    &all[from as usize..to as usize]
}
