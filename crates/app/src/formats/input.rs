//! The `input` block: a form whose buttons run lesson lines with the values of its fields.
//!
//! Free text is put into a line after that has been split into words, so it never becomes a command.

use super::data_line::{DataLine, usage_error};
use super::lines::parse_line;
use slotlab_client_tools::key_set::{KeySet, MAX_KEY_BYTES, display_name};
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::LessonError;
use slotlab_what_if::checks::key_pattern::key_set;

const KINDS: [&str; 7] = ["text", "key", "pattern", "number", "choice", "node", "button"];

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct InputForm {
    pub(crate) fields: Vec<Field>,
    pub(crate) buttons: Vec<FormButton>,
    /// The names of the commands whose replies it shows, in lowercase.
    pub(crate) commands: Vec<Vec<u8>>,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) label: String,
    pub(crate) kind: FieldKind,
    pub(crate) initial: String,
    line: usize,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum FieldKind {
    Text,
    Key,
    Pattern,
    Number {
        min: u64,
        max: u64,
    },
    /// The label and the value of each option.
    Choice(Vec<(String, String)>),
    Node,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct FormButton {
    pub(crate) name: String,
    pub(crate) label: String,
    /// The number of fields above it.
    pub(crate) position: usize,
    /// Whether the run first returns to the part's beginning.
    pub(crate) restarts: bool,
    /// Whether it repeats what the learner has done. It then restarts too.
    pub(crate) replays: bool,
    lines: Vec<(usize, String)>,
    line: usize,
}

/// The valid content of a field.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum FieldValue {
    /// A number, a node or an option, which is safe in any line.
    Trusted(String),
    Text(String),
    Key(String),
    Keys(KeySet),
}

/// A button's line, with the values in place.
#[derive(Debug)]
pub(crate) enum FilledLine {
    Data(DataLine),
    Other(LessonLine),
}

#[inline(never)]
pub(super) fn parse(line: usize, lines: &[(usize, &str)]) -> Result<InputForm, LessonError> {
    let mut form = InputForm::default();
    for &(line, text) in lines {
        form.add_line(line, text.trim())?;
    }
    if lines.is_empty() {
        return Err(usage_error(line, "KIND NAME: LABEL"));
    }
    if let Some(button) = form.buttons.iter().find(|it| it.lines.is_empty()) {
        return Err(LessonError::new(button.line, "wrong-input-no-lines"));
    }
    form.commands = form.try_lines()?;
    Ok(form)
}

impl InputForm {
    /// Whether all that it offers is to repeat the learner's actions with other values.
    pub(crate) fn is_replay(&self) -> bool {
        !self.buttons.is_empty() && self.buttons.iter().all(|it| it.replays)
    }

    fn add_line(&mut self, line: usize, text: &str) -> Result<(), LessonError> {
        let misplaced = || LessonError::new(line, "wrong-input-order");
        if let Some(text) = text.strip_prefix("> ").map(str::trim) {
            let button = self.buttons.last_mut().ok_or_else(misplaced)?;
            if matches!(text, "restart-part" | "replay-part") && button.lines.is_empty() {
                (button.restarts, button.replays) = (true, text == "replay-part");
            } else {
                button.lines.push((line, text.to_owned()));
            }
        } else if let Some(option) = text.strip_prefix("* ") {
            let Some(Field { kind: FieldKind::Choice(options), initial, .. }) =
                self.fields.last_mut()
            else {
                return Err(misplaced());
            };
            let (label, value) = option.split_once("=>").unwrap_or((option, option));
            if options.is_empty() && initial.is_empty() {
                *initial = value.trim().into();
            }
            options.push((label.trim().into(), value.trim().into()));
        } else {
            self.add_control(line, text)?;
        }
        Ok(())
    }

    fn add_control(&mut self, line: usize, text: &str) -> Result<(), LessonError> {
        let usage = || usage_error(line, "KIND NAME: LABEL [= VALUE]");
        let (head, rest) = text.split_once(": ").ok_or_else(usage)?;
        let words: Vec<&str> = head.split_whitespace().collect();
        let [kind, name, ref range @ ..] = words[..] else { return Err(usage()) };
        let is_taken = match kind {
            "button" => self.button(name).is_ok(),
            _ => self.field(line, name).is_ok(),
        };
        if is_taken || !is_name(name) {
            return Err(LessonError::new(line, "wrong-input-name").with("name", name));
        }
        let kind = match kind {
            "number" => number_kind(range)
                .ok_or_else(|| usage_error(line, "number NAME MIN..MAX: LABEL [= VALUE]"))?,
            _ if !range.is_empty() => return Err(usage()),
            "text" => FieldKind::Text,
            "key" => FieldKind::Key,
            "pattern" => FieldKind::Pattern,
            "choice" => FieldKind::Choice(Vec::new()),
            "node" => FieldKind::Node,
            "button" => {
                let (name, label, position) = (name.into(), rest.trim().into(), self.fields.len());
                let lines = Vec::new();
                self.buttons.push(FormButton {
                    name,
                    label,
                    position,
                    restarts: false,
                    replays: false,
                    lines,
                    line,
                });
                return Ok(());
            }
            _ => return Err(LessonError::unknown(line, "wrong-input-kind", kind, KINDS)),
        };
        let (label, initial) = rest.split_once(" =").unwrap_or((rest, ""));
        let [name, label, initial] = [name, label, initial].map(|it| it.trim().to_owned());
        self.fields.push(Field { name, label, kind, initial, line });
        Ok(())
    }

    /// Fills every line with sample values and with each option. Returns the commands that they send.
    fn try_lines(&self) -> Result<Vec<Vec<u8>>, LessonError> {
        let mut commands = Vec::new();
        for option in 0..self.fields.iter().map(|it| it.options().len()).fold(1, usize::max) {
            let values: Vec<_> = self.fields.iter().map(|it| it.sample(option)).collect();
            values.iter().try_for_each(|it| it.clone().map(drop))?;
            for button in &self.buttons {
                for line in self.fill(button, &|index| values[index].clone())? {
                    commands.extend(line.command_names());
                }
            }
        }
        Ok(commands)
    }

    /// The index of the field that a line names.
    pub(crate) fn field(&self, line: usize, name: &str) -> Result<usize, LessonError> {
        let names = || self.fields.iter().map(|it| it.name.as_str());
        let index = names().position(|it| it == name);
        index.ok_or_else(|| LessonError::unknown(line, "wrong-input-field", name, names()))
    }

    pub(crate) fn button(&self, name: &str) -> Result<&FormButton, LessonError> {
        let names = self.buttons.iter().map(|it| it.name.as_str());
        let button = self.buttons.iter().find(|it| it.name == name);
        button.ok_or_else(|| LessonError::unknown(0, "wrong-input-button", name, names))
    }

    /// A button's lines. `value` is asked only for the fields that they use.
    pub(crate) fn fill(
        &self,
        button: &FormButton,
        value: &dyn Fn(usize) -> Result<FieldValue, LessonError>,
    ) -> Result<Vec<FilledLine>, LessonError> {
        let fill = |(line, text): &(usize, String)| {
            fill_line(*line, text, &|name| value(self.field(*line, name)?)).transpose()
        };
        button.lines.iter().filter_map(fill).collect()
    }
}

impl Field {
    pub(crate) fn options(&self) -> &[(String, String)] {
        if let FieldKind::Choice(options) = &self.kind { options } else { &[] }
    }

    /// Validates a text. `nodes` are the names that a node field offers.
    pub(crate) fn read(&self, text: &str, nodes: &[String]) -> Result<FieldValue, LessonError> {
        let (text, error) = (text.trim(), |id| LessonError::new(self.line, id));
        let option = |is_offered: bool| {
            let value = is_offered.then(|| FieldValue::Trusted(text.into()));
            value.ok_or_else(|| error("input-choose"))
        };
        match &self.kind {
            FieldKind::Choice(options) => option(options.iter().any(|it| it.1 == text)),
            FieldKind::Node => option(nodes.iter().any(|it| it == text)),
            FieldKind::Number { min, max } => match text.replace(',', "").parse::<u64>() {
                Ok(it) if (*min..=*max).contains(&it) => Ok(FieldValue::Trusted(it.to_string())),
                _ => Err(error("input-number").with("min", *min).with("max", *max)),
            },
            _ if text.is_empty() => Err(error("input-empty")),
            _ if MAX_KEY_BYTES < text.len() => {
                Err(error("input-long").with("limit", MAX_KEY_BYTES))
            }
            FieldKind::Text => Ok(FieldValue::Text(text.into())),
            FieldKind::Key => Ok(FieldValue::Key(text.into())),
            FieldKind::Pattern => key_set(self.line, text).map(FieldValue::Keys),
        }
    }

    fn sample(&self, option: usize) -> Result<FieldValue, LessonError> {
        let text = match &self.kind {
            FieldKind::Choice(options) if options.iter().all(|it| it.1 != self.initial) => {
                return Err(LessonError::new(self.line, "wrong-input-options"));
            }
            FieldKind::Choice(options) => options[option % options.len()].1.clone(),
            _ if !self.initial.is_empty() => self.initial.clone(),
            FieldKind::Number { min, .. } => min.to_string(),
            _ => self.name.clone(),
        };
        self.read(&text, std::slice::from_ref(&text))
    }
}

impl FilledLine {
    fn command_names(&self) -> Vec<Vec<u8>> {
        let names: Vec<&[u8]> = match self {
            FilledLine::Data(DataLine::Send(it)) => {
                it.commands.iter().map(|it| &it[0][..]).collect()
            }
            FilledLine::Data(DataLine::ConfigAll(_)) => vec![b"config"],
            // In a shell line any word may be the command.
            FilledLine::Other(LessonLine::Type(text)) => {
                text.split(' ').map(str::as_bytes).collect()
            }
            FilledLine::Data(_) | FilledLine::Other(_) => Vec::new(),
        };
        names.into_iter().map(<[u8]>::to_ascii_lowercase).collect()
    }
}

/// Returns `None` if an empty option leaves nothing of the line.
fn fill_line(
    line: usize,
    template: &str,
    value: &dyn Fn(&str) -> Result<FieldValue, LessonError>,
) -> Result<Option<FilledLine>, LessonError> {
    // The text after these commands is parsed as key names, so free text can be inserted directly.
    let is_key_set = template.starts_with("add-keys ");
    let takes_quoted_key = is_key_set || template.starts_with("move-slot-of ");
    let (mut deferred, mut placed) = (0, 0);
    let text = substitute(template.as_bytes(), &mut |name| {
        Ok(Vec::from(match value(name)? {
            FieldValue::Trusted(text) => text,
            FieldValue::Text(text) if is_key_set => text,
            FieldValue::Key(key) if takes_quoted_key => display_name(key.as_bytes()),
            FieldValue::Keys(keys) if is_key_set => keys.to_string(),
            FieldValue::Text(_) | FieldValue::Key(_) | FieldValue::Keys(_) => {
                deferred += 1;
                format!("<{name}>")
            }
        }))
    })?;
    let text = String::from_utf8_lossy(text.trim_ascii());
    let mut data = DataLine::parse(line, &text)?;
    for word in data.iter_mut().flat_map(DataLine::arguments) {
        *word = substitute(word, &mut |name| {
            placed += 1;
            Ok(match value(name)? {
                FieldValue::Trusted(it) | FieldValue::Text(it) | FieldValue::Key(it) => it.into(),
                FieldValue::Keys(keys) => keys.iter().next().unwrap_or_default(),
            })
        })?;
    }
    match data {
        _ if placed < deferred => Err(LessonError::new(line, "wrong-input-free-text")),
        Some(DataLine::Submit { .. }) => Err(LessonError::new(line, "wrong-input-submit")),
        Some(data) => Ok(Some(FilledLine::Data(data))),
        None if text.is_empty() => Ok(None),
        None => Ok(Some(FilledLine::Other(parse_line(line, &text)?))),
    }
}

/// Replaces each `<name>`. A replacement is not searched again.
fn substitute(
    text: &[u8],
    value: &mut impl FnMut(&str) -> Result<Vec<u8>, LessonError>,
) -> Result<Vec<u8>, LessonError> {
    let mut pieces = text.split(|it| *it == b'<');
    let mut result = pieces.next().unwrap_or_default().to_vec();
    for piece in pieces {
        let end = piece.iter().position(|it| *it == b'>').unwrap_or(0);
        let (start, rest) = match str::from_utf8(&piece[..end]) {
            Ok(name) if is_name(name) => (value(name)?, &piece[end + 1..]),
            _ => (vec![b'<'], piece),
        };
        result.extend(start.iter().chain(rest));
    }
    Ok(result)
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|it| matches!(it, 'a'..='z' | '0'..='9' | '-' | '_'))
}

fn number_kind(words: &[&str]) -> Option<FieldKind> {
    let [range] = words else { return None };
    let (min, max) = range.split_once("..")?;
    let (min, max) = (min.parse().ok()?, max.parse().ok()?);
    (min <= max).then_some(FieldKind::Number { min, max })
}
