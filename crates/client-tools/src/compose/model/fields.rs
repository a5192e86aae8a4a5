//! Reads YAML fields in the forms that the Compose specification allows: scalars, lists, mappings, commands and
//! durations.

use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::split;
use crate::compose::yaml::{YamlKind, YamlStyle, YamlValue};
use slotlab_common::primitives::Millis;

/// A string with its source position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::compose) struct LocatedText {
    pub(in crate::compose) value: String,
    pub(in crate::compose) at: FilePlace,
}

/// Reports that the value of `key` is not of the type `wanted`.
pub(super) fn report_wrong_type(
    at: &FilePlace,
    key: &str,
    wanted: &str,
    diagnostics: &mut Diagnostics,
) {
    let args = [("key", key.into()), ("wanted", wanted.into())];
    diagnostics.add(at, DiagnosticCode::WrongType, args);
}

/// Reads a scalar. A null value gives `None` without a diagnostic.
pub(super) fn text(
    value: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
) -> Option<LocatedText> {
    match &value.kind {
        YamlKind::Scalar(text) => {
            Some(LocatedText { value: text.to_string(), at: value.at.clone() })
        }
        YamlKind::Null => None,
        YamlKind::List(_) | YamlKind::Map(_) => {
            report_wrong_type(&value.at, key, "text", diagnostics);
            None
        }
    }
}

/// The scalar under `key` of a mapping.
pub(super) fn field(
    mapping: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
) -> Option<LocatedText> {
    text(mapping.get(key)?, key, diagnostics)
}

/// A list of scalars, or one scalar.
pub(super) fn texts(
    value: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
) -> Vec<LocatedText> {
    match &value.kind {
        YamlKind::List(values) => values.iter().filter_map(|v| text(v, key, diagnostics)).collect(),
        YamlKind::Scalar(_) => text(value, key, diagnostics).into_iter().collect(),
        YamlKind::Null => Vec::new(),
        YamlKind::Map(_) => {
            report_wrong_type(&value.at, key, "list", diagnostics);
            Vec::new()
        }
    }
}

/// `NAME: value` as a mapping, or `- NAME=value` as a list. A name alone has no value.
pub(super) fn pairs(
    value: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
) -> Vec<(String, Option<String>)> {
    match &value.kind {
        YamlKind::Map(entries) => entries
            .iter()
            .map(|entry| {
                let value = text(&entry.value, key, diagnostics).map(|text| text.value);
                let normalized = value
                    .as_deref()
                    .filter(|_| entry.value.style == YamlStyle::Plain)
                    .and_then(normalize_scalar);
                (entry.key.to_string(), normalized.or(value))
            })
            .collect(),
        YamlKind::List(_) => texts(value, key, diagnostics)
            .into_iter()
            .map(|text| match text.value.split_once('=') {
                Some((name, value)) => (name.into(), Some(value.into())),
                None => (text.value, None),
            })
            .collect(),
        YamlKind::Null => Vec::new(),
        YamlKind::Scalar(_) => {
            report_wrong_type(&value.at, key, "mapping", diagnostics);
            Vec::new()
        }
    }
}

/// An unquoted number or boolean as Compose prints it again: `7.0` is `7`, and `010` is `8`.
fn normalize_scalar(text: &str) -> Option<String> {
    if ["True", "TRUE", "False", "FALSE"].contains(&text) {
        return Some(text.to_lowercase());
    }
    let digits =
        text.starts_with(|first: char| first.is_ascii_digit()).then(|| text.replace('_', ""))?;
    let integer = match (digits.strip_prefix("0x"), digits.strip_prefix('0')) {
        (Some(hex), _) => u64::from_str_radix(hex, 16).ok(),
        (None, Some(octal)) => u64::from_str_radix(octal, 8).ok(),
        (None, None) => digits.parse().ok(),
    };
    let decimal = || digits.parse::<f64>().ok().filter(|number| (1e-4..1e6).contains(number));
    integer.map(|number| number.to_string()).or_else(|| decimal().map(|number| number.to_string()))
}

/// A command: words in a list, or a line that is split into words.
#[derive(Clone, Debug)]
pub(in crate::compose) struct CommandWords {
    pub(in crate::compose) at: FilePlace,
    pub(in crate::compose) words: Vec<String>,
}

/// `command:` and `entrypoint:`.
pub(super) fn command(
    value: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
) -> Option<CommandWords> {
    let at = value.at.clone();
    let words = match &value.kind {
        YamlKind::Scalar(line) => {
            let Some((words, operator)) = split::command(line) else {
                report_wrong_type(&at, key, "closed-quotes", diagnostics);
                return None;
            };
            if let Some(sign) = operator {
                diagnostics.add(&at, DiagnosticCode::CommandCut, [("sign", sign.to_string())]);
            }
            words
        }
        YamlKind::List(_) => {
            texts(value, key, diagnostics).into_iter().map(|text| text.value).collect()
        }
        YamlKind::Null => return None,
        YamlKind::Map(_) => {
            report_wrong_type(&at, key, "list", diagnostics);
            return None;
        }
    };
    Some(CommandWords { at, words })
}

/// A duration as compose writes it: `1m30s`, `500ms`, `5s`.
pub(in crate::compose) fn duration(text: &str) -> Option<Millis> {
    let mut total: u64 = 0;
    let mut rest = text.trim();
    if rest.is_empty() {
        return None;
    }
    while !rest.is_empty() {
        let unit = rest.find(|c: char| !c.is_ascii_digit() && c != '.')?;
        let (number, tail) = rest.split_at(unit);
        let end = tail.find(|c: char| c.is_ascii_digit()).unwrap_or(tail.len());
        let ms = match &tail[..end] {
            "h" => 3_600_000,
            "m" => 60_000,
            "s" => 1000,
            "ms" => 1,
            "us" | "ns" => 0,
            _ => return None,
        };
        total = total.saturating_add(thousandths(number)?.saturating_mul(ms) / 1000);
        rest = &tail[end..];
    }
    Some(Millis(total))
}

/// Parses a decimal number as thousandths: `1.5` gives 1500.
pub(in crate::compose) fn thousandths(number: &str) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let digits: String = fraction.chars().chain("000".chars()).take(3).collect();
    let whole: u64 = if whole.is_empty() { 0 } else { whole.parse().ok()? };
    whole.checked_mul(1000)?.checked_add(digits.parse().ok()?)
}
