//! Writes a Compose file again with some of its values changed or left out.

use super::{YamlEntry, YamlKind, YamlStyle, YamlValue, read};
use crate::compose::diagnostics::Diagnostics;

/// Gets the keys that lead to a value, with `""` for an item of a list, and the value's text. Returns the new text, or
/// `None` to leave the value out. A null, and a list or mapping of which nothing is left, have the text `""`.
pub type Edit<'a> = dyn FnMut(&[&str], &str) -> Option<String> + 'a;

/// The file after `edit`, in block style and without comments or anchors. Variables
/// are not interpolated. Invalid YAML gives an empty file.
pub fn rewrite(text: &str, edit: &mut Edit<'_>) -> String {
    let documents = read(&"".into(), text, &mut Diagnostics::default(), &mut |it, _, _| it.into());
    let mut writer = Writer { edit };
    let written: Vec<String> =
        documents.iter().filter_map(|it| writer.value(it, &[])).map(|it| it + "\n").collect();
    written.join("---").trim_start_matches('\n').into()
}

struct Writer<'a, 'b> {
    edit: &'a mut Edit<'b>,
}

impl Writer<'_, '_> {
    /// The text that follows the value's `key:` or `-`.
    fn value(&mut self, value: &YamlValue, path: &[&str]) -> Option<String> {
        let indent = format!("\n{}", "  ".repeat(path.len()));
        let mut child = |key: &str, lead: &str, child: &YamlValue| {
            Some(format!("{indent}{lead}{}", self.value(child, &[path, &[key]].concat())?))
        };
        let (children, empty, text): (String, _, _) = match &value.kind {
            YamlKind::Null => (String::new(), "", ""),
            YamlKind::Scalar(text) => (String::new(), "", &**text),
            YamlKind::List(items) => {
                (items.iter().filter_map(|it| child("", "-", it)).collect(), " []", "")
            }
            YamlKind::Map(entries) => {
                let entry = |YamlEntry { key, value, .. }: &YamlEntry| {
                    child(key, &format!("{}:", scalar(key, is_plain(key))), value)
                };
                (entries.iter().filter_map(entry).collect(), " {}", "")
            }
        };
        let tag = match value.style {
            YamlStyle::Reset => " !reset",
            YamlStyle::Override => " !override",
            YamlStyle::Normal | YamlStyle::Plain => "",
        };
        if !children.is_empty() {
            return Some(format!("{tag}{children}"));
        }
        let edited = (self.edit)(path, text).or((!tag.is_empty()).then(String::new))?;
        let body = edited.trim_start_matches('\n');
        let is_block = edited.contains('\n')
            && body.starts_with(|it: char| !it.is_whitespace())
            && !body.contains(|it: char| it.is_control() && !"\n\t".contains(it));
        Some(match value.kind {
            YamlKind::Scalar(_) if is_block => {
                let last_newlines = edited.len() - edited.trim_end_matches('\n').len();
                let header = format!("{tag} {}", ["|-", "|", "|+"][last_newlines.min(2)]);
                edited.lines().fold(header, |all, line| all + &indent + line)
            }
            YamlKind::Scalar(_) => {
                let was_plain = value.style == YamlStyle::Plain && edited == text;
                let is_plain = is_plain(&edited) && edited.contains(' ');
                format!("{tag} {}", scalar(&edited, was_plain || is_plain))
            }
            YamlKind::Null | YamlKind::List(_) | YamlKind::Map(_) => format!("{tag}{empty}"),
        })
    }
}

fn is_plain(text: &str) -> bool {
    text.starts_with(char::is_alphanumeric)
        && !text.ends_with([' ', ':'])
        && !text.contains(": ")
        && !text.contains(" #")
}

fn scalar(text: &str, is_plain: bool) -> String {
    if is_plain && !text.contains(char::is_control) {
        text.into()
    } else {
        serde_json::Value::from(text).to_string()
    }
}
