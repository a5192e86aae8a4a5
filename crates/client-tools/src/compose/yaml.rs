//! Parses YAML into a tree that keeps the source position of every value.
//!
//! Invariants: a tree is no deeper than [`MAX_DEPTH`]. Aliases share their anchor's value, so memory use follows the
//! size of the file. With all aliases expanded, a tree has at most [`MAX_VALUES`] values. The keys of a mapping are
//! unique, and merge keys (`<<`) are already resolved.
//!
//! Scalars are untyped: a number is kept as the text in the file.

mod reindent;
pub(super) mod rewrite;

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use reindent::Reindented;
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span, StrInput, Tag};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The deepest nesting that is read.
const MAX_DEPTH: usize = 64;

/// The maximum number of values in a tree, counting each use of an alias.
const MAX_VALUES: usize = 200_000;

/// A value and its place.
#[derive(Clone, Debug)]
pub(super) struct YamlValue {
    pub(super) at: FilePlace,
    pub(super) kind: YamlKind,
    pub(super) style: YamlStyle,
}

/// The effect of a value's tag or quoting.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum YamlStyle {
    Normal,
    /// Unquoted, and without variables: it may be a number.
    Plain,
    /// `!reset`: removes the value of an earlier file.
    Reset,
    /// `!override`: replaces the value of an earlier file.
    Override,
}

impl YamlStyle {
    fn of(tag: Option<&Tag>) -> Option<YamlStyle> {
        match tag.filter(|tag| tag.handle == "!")?.suffix.as_str() {
            "reset" => Some(YamlStyle::Reset),
            "override" => Some(YamlStyle::Override),
            _ => None,
        }
    }
}

/// The type and contents of a value.
#[derive(Clone, Debug)]
pub(super) enum YamlKind {
    Null,
    Scalar(Arc<str>),
    List(Arc<[YamlValue]>),
    Map(Arc<[YamlEntry]>),
}

impl YamlValue {
    /// The value without its places and styles.
    pub(super) fn to_json(&self) -> serde_json::Value {
        match &self.kind {
            YamlKind::Null => serde_json::Value::Null,
            YamlKind::Scalar(text) => (**text).into(),
            YamlKind::List(items) => items.iter().map(YamlValue::to_json).collect(),
            YamlKind::Map(entries) => {
                entries.iter().map(|it| (&*it.key, it.value.to_json())).collect()
            }
        }
    }
}

/// One `key: value`.
#[derive(Clone, Debug)]
pub(super) struct YamlEntry {
    pub(super) key: Arc<str>,
    pub(super) at: FilePlace,
    pub(super) value: YamlValue,
}

/// Parses the documents of `text`. Returns none if any is invalid. `interpolate` maps every scalar that is not a key
/// to its final text, which is where variables are interpolated.
pub(super) fn read(
    file: &Arc<str>,
    text: &str,
    diagnostics: &mut Diagnostics,
    interpolate: &mut dyn FnMut(&str, &FilePlace, &mut Diagnostics) -> String,
) -> Vec<YamlValue> {
    let moved = reindent::reindent(text);
    let (open, anchors) = (Vec::new(), BTreeMap::new());
    let mut builder = Builder { file, diagnostics, interpolate, open, anchors, reindented: &moved };
    let mut parser = Parser::new_from_str(&moved.text);
    builder.documents(&mut parser).unwrap_or_else(|stop| {
        if let Stop::ParseError(error) = stop {
            report(file, text, &error, &moved, diagnostics);
        }
        Vec::new()
    })
}

/// Reports a syntax error. A tab in the indentation is the usual cause, and the parser's message does not mention it.
fn report(
    file: &Arc<str>,
    text: &str,
    error: &ScanError,
    reindented: &Reindented,
    diagnostics: &mut Diagnostics,
) {
    let (line, column) = (error.marker().line(), error.marker().col());
    let at = place(file, line, reindented.column(line, column));
    let indentation = |line: &str| line.len() - line.trim_start_matches([' ', '\t']).len();
    let has_tab = |line: &str| line[..indentation(line)].contains('\t') && !line.trim().is_empty();
    let tab_line = text.lines().take(at.line as usize).position(has_tab);
    match tab_line {
        Some(index) => diagnostics.add(&at.line(index as u32 + 1), DiagnosticCode::YamlTab, []),
        None => diagnostics.add(&at, DiagnosticCode::YamlBroken, [("text", error.info().into())]),
    }
}

fn place(file: &Arc<str>, line: usize, column: usize) -> FilePlace {
    let number = |n: usize| u32::try_from(n).unwrap_or(u32::MAX);
    FilePlace { file: file.clone(), line: number(line), column: number(column).saturating_add(1) }
}

/// Why reading ended early.
enum Stop {
    /// The diagnostic has been reported.
    Reported,
    /// The parser gave up.
    ParseError(ScanError),
}

/// A list or mapping that is not closed yet.
struct Frame {
    at: FilePlace,
    anchor: usize,
    weight: usize,
    style: YamlStyle,
    shape: Shape,
}

enum Shape {
    List(Vec<YamlValue>),
    Map { entries: Vec<YamlEntry>, index: BTreeMap<Arc<str>, usize>, key: Option<Key> },
}

/// A key that waits for its value; a key that is no scalar has no text, and its value is dropped.
struct Key {
    text: Option<Arc<str>>,
    at: FilePlace,
}

struct Builder<'a> {
    file: &'a Arc<str>,
    diagnostics: &'a mut Diagnostics,
    interpolate: &'a mut dyn FnMut(&str, &FilePlace, &mut Diagnostics) -> String,
    open: Vec<Frame>,
    /// Each anchor's value, and the number of values that it expands to.
    anchors: BTreeMap<usize, (YamlValue, usize)>,
    /// The re-indented text that is parsed, with the mapping to its original columns.
    reindented: &'a Reindented,
}

impl Builder<'_> {
    fn documents(&mut self, parser: &mut Parser<'_, StrInput<'_>>) -> Result<Vec<YamlValue>, Stop> {
        let mut roots: Vec<YamlValue> = Vec::new();
        while let Some(next) = parser.next_event() {
            let (event, span) = next.map_err(Stop::ParseError)?;
            let root = self.event(event, span)?;
            roots.extend(
                root.filter(|root| roots.is_empty() || !matches!(root.kind, YamlKind::Null)),
            );
        }
        Ok(roots)
    }

    /// Handles one parser event. Returns the root value if the event completes it.
    fn event(&mut self, event: Event<'_>, span: Span) -> Result<Option<YamlValue>, Stop> {
        let at = self.place(span);
        match event {
            Event::Scalar(text, style, anchor, tag) => {
                let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
                let at = if is_block { self.block_place(span, &text).unwrap_or(at) } else { at };
                let mut value = self.scalar(&text, style, at);
                if tag.is_some() {
                    value.style = YamlStyle::of(tag.as_deref()).unwrap_or(YamlStyle::Normal);
                }
                self.complete(value, anchor, 1)
            }
            Event::SequenceStart(anchor, tag) => {
                self.enter(at, anchor, tag.as_deref(), Shape::List(Vec::new()))
            }
            Event::MappingStart(anchor, tag) => {
                let (entries, index) = (Vec::new(), BTreeMap::new());
                self.enter(at, anchor, tag.as_deref(), Shape::Map { entries, index, key: None })
            }
            Event::SequenceEnd | Event::MappingEnd => self.leave(),
            Event::Alias(anchor) => self.alias(anchor, at),
            Event::Nothing
            | Event::StreamStart
            | Event::StreamEnd
            | Event::DocumentStart(_)
            | Event::DocumentEnd => Ok(None),
        }
    }

    fn place(&self, span: Span) -> FilePlace {
        let (line, column) = (span.start.line(), span.start.col());
        place(self.file, line, self.reindented.column(line, column))
    }

    /// Where the text of a block scalar begins, below its `|` or `>`. `None` if it has none.
    fn block_place(&self, span: Span, text: &str) -> Option<FilePlace> {
        let line = span.start.line() + 1 + text.find(|it| it != '\n')?;
        Some(place(self.file, line, *self.reindented.indents.get(line - 1)?))
    }

    fn scalar(&mut self, text: &str, style: ScalarStyle, at: FilePlace) -> YamlValue {
        let is_plain = style == ScalarStyle::Plain;
        let kind = match text {
            "" | "~" | "null" | "Null" | "NULL" if is_plain => YamlKind::Null,
            _ if self.expects_key() => YamlKind::Scalar(text.into()),
            _ => YamlKind::Scalar((self.interpolate)(text, &at, self.diagnostics).into()),
        };
        let style =
            if is_plain && !text.contains('$') { YamlStyle::Plain } else { YamlStyle::Normal };
        YamlValue { at, kind, style }
    }

    fn expects_key(&self) -> bool {
        matches!(self.open.last(), Some(Frame { shape: Shape::Map { key: None, .. }, .. }))
    }

    fn enter(
        &mut self,
        at: FilePlace,
        anchor: usize,
        tag: Option<&Tag>,
        shape: Shape,
    ) -> Result<Option<YamlValue>, Stop> {
        if self.open.len() == MAX_DEPTH {
            self.diagnostics.add(
                &at,
                DiagnosticCode::YamlTooDeep,
                [("limit", MAX_DEPTH.to_string())],
            );
            return Err(Stop::Reported);
        }
        let style = YamlStyle::of(tag).unwrap_or(YamlStyle::Normal);
        self.open.push(Frame { at, anchor, weight: 1, style, shape });
        Ok(None)
    }

    fn leave(&mut self) -> Result<Option<YamlValue>, Stop> {
        let Some(frame) = self.open.pop() else { return Ok(None) };
        let kind = match frame.shape {
            Shape::List(values) => YamlKind::List(values.into()),
            Shape::Map { entries, index, .. } => YamlKind::Map(merged(entries, &index).into()),
        };
        self.complete(
            YamlValue { at: frame.at, kind, style: frame.style },
            frame.anchor,
            frame.weight,
        )
    }

    /// Resolves an alias. An alias inside its own unfinished anchor would expand for ever, so it is an error.
    fn alias(&mut self, anchor: usize, at: FilePlace) -> Result<Option<YamlValue>, Stop> {
        let Some((value, weight)) = self.anchors.get(&anchor).cloned() else {
            self.diagnostics.add(
                &at,
                DiagnosticCode::YamlBomb,
                [("limit", MAX_VALUES.to_string())],
            );
            return Err(Stop::Reported);
        };
        self.complete(YamlValue { at, ..value }, 0, weight)
    }

    /// Adds a finished value to the open list or mapping. `weight` is its number of values; anchor 0 is none.
    fn complete(
        &mut self,
        value: YamlValue,
        anchor: usize,
        weight: usize,
    ) -> Result<Option<YamlValue>, Stop> {
        if anchor != 0 {
            self.anchors.insert(anchor, (value.clone(), weight));
        }
        let Some(frame) = self.open.last_mut() else { return Ok(Some(value)) };
        frame.weight += weight;
        if MAX_VALUES < frame.weight {
            self.diagnostics.add(
                &value.at,
                DiagnosticCode::YamlBomb,
                [("limit", MAX_VALUES.to_string())],
            );
            return Err(Stop::Reported);
        }
        match &mut frame.shape {
            Shape::List(_) if value.style == YamlStyle::Reset => {}
            Shape::List(values) => values.push(value),
            Shape::Map { entries, index, key } => match key.take() {
                None => *key = Some(self.diagnostics.key(value)),
                Some(key) => insert(entries, index, key, value, self.diagnostics),
            },
        }
        Ok(None)
    }
}

impl Diagnostics {
    /// Converts a value to a mapping key, reporting one that is not a scalar.
    fn key(&mut self, value: YamlValue) -> Key {
        let text = match value.kind {
            YamlKind::Scalar(text) => Some(text),
            YamlKind::Null => Some("".into()),
            YamlKind::List(_) | YamlKind::Map(_) => {
                let wanted = [("key", "?".into()), ("wanted", "text".into())];
                self.add(&value.at, DiagnosticCode::WrongType, wanted);
                None
            }
        };
        Key { text, at: value.at }
    }
}

/// Adds an entry. A duplicate key is reported, and its later value wins.
fn insert(
    entries: &mut Vec<YamlEntry>,
    index: &mut BTreeMap<Arc<str>, usize>,
    key: Key,
    value: YamlValue,
    diagnostics: &mut Diagnostics,
) {
    let Some(text) = key.text else { return };
    if let Some(&first) = index.get(&text).filter(|_| &*text != "<<") {
        let line = entries[first].at.line.to_string();
        diagnostics.add(
            &key.at,
            DiagnosticCode::DuplicateKey,
            [("key", text.to_string()), ("first", line)],
        );
        entries[first].value = value;
        return;
    }
    index.insert(text.clone(), entries.len());
    entries.push(YamlEntry { key: text, at: key.at, value });
}

/// Resolves merge keys: appends the entries under `<<` whose keys are not already present.
fn merged(entries: Vec<YamlEntry>, index: &BTreeMap<Arc<str>, usize>) -> Vec<YamlEntry> {
    if !index.contains_key("<<") {
        return entries;
    }
    let mut index = index.clone();
    let (merges, mut merged): (Vec<YamlEntry>, Vec<YamlEntry>) =
        entries.into_iter().partition(|entry| &*entry.key == "<<");
    for source in merges.iter().flat_map(|entry| entry.value.maps()) {
        for entry in source {
            if !index.contains_key(&entry.key) {
                index.insert(entry.key.clone(), merged.len());
                merged.push(entry.clone());
            }
        }
    }
    merged
}

impl YamlValue {
    /// Returns this mapping, or the mappings in this list.
    fn maps(&self) -> Vec<&[YamlEntry]> {
        match &self.kind {
            YamlKind::Map(entries) => vec![entries],
            YamlKind::List(values) => values.iter().filter_map(YamlValue::map).collect(),
            YamlKind::Null | YamlKind::Scalar(_) => Vec::new(),
        }
    }
    /// Its entries, if it is a mapping.
    pub(super) fn map(&self) -> Option<&[YamlEntry]> {
        match &self.kind {
            YamlKind::Map(entries) => Some(entries),
            YamlKind::Null | YamlKind::Scalar(_) | YamlKind::List(_) => None,
        }
    }
    /// The value of `key`, if it is a mapping that has it.
    pub(super) fn get(&self, key: &str) -> Option<&YamlValue> {
        self.map()?.iter().find(|entry| &*entry.key == key).map(|entry| &entry.value)
    }
    /// Its text, if it is a scalar.
    pub(super) fn text(&self) -> Option<&str> {
        match &self.kind {
            YamlKind::Scalar(text) => Some(text),
            YamlKind::Null | YamlKind::List(_) | YamlKind::Map(_) => None,
        }
    }
}
