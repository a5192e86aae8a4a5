//! Helpers for editing YAML trees. Trees are shared, so each edit returns a new one.

use crate::compose::yaml::{YamlEntry, YamlKind, YamlStyle, YamlValue};

impl YamlValue {
    /// A copy of the mapping without `key`.
    pub(super) fn without(&self, key: &str) -> YamlValue {
        self.with_entries(
            self.entries().iter().filter(|entry| &*entry.key != key).cloned().collect(),
        )
    }

    /// A copy of the mapping with `key` set to `value`.
    pub(super) fn with(&self, key: &str, value: YamlValue) -> YamlValue {
        let mut entries = self.entries().to_vec();
        match entries.iter_mut().find(|entry| &*entry.key == key) {
            Some(entry) => entry.value = value,
            None => entries.push(YamlEntry { key: key.into(), at: value.at.clone(), value }),
        }
        self.with_entries(entries)
    }

    /// A mapping with these entries and this value's position and style.
    pub(super) fn with_entries(&self, entries: Vec<YamlEntry>) -> YamlValue {
        YamlValue { at: self.at.clone(), kind: YamlKind::Map(entries.into()), style: self.style }
    }

    /// A list with these items and this value's position and style.
    pub(super) fn with_items(&self, items: Vec<YamlValue>) -> YamlValue {
        YamlValue { at: self.at.clone(), kind: YamlKind::List(items.into()), style: self.style }
    }

    /// A scalar with this text and this value's position and style.
    pub(super) fn with_text(&self, text: &str) -> YamlValue {
        YamlValue { at: self.at.clone(), kind: YamlKind::Scalar(text.into()), style: self.style }
    }

    /// A copy of the tree without the entries that are tagged `!reset`.
    pub(super) fn without_reset(&self) -> YamlValue {
        let Some(entries) = self.map() else { return self.clone() };
        let kept = entries.iter().filter(|entry| entry.value.style != YamlStyle::Reset);
        self.with_entries(
            kept.map(|entry| YamlEntry { value: entry.value.without_reset(), ..entry.clone() })
                .collect(),
        )
    }

    /// Its entries; none if it is no mapping.
    pub(in crate::compose) fn entries(&self) -> &[YamlEntry] {
        self.map().unwrap_or_default()
    }

    /// Its items; itself, if it is a text; none otherwise.
    pub(in crate::compose) fn items(&self) -> &[YamlValue] {
        match &self.kind {
            YamlKind::List(items) => items,
            YamlKind::Scalar(_) => std::slice::from_ref(self),
            YamlKind::Null | YamlKind::Map(_) => &[],
        }
    }
}
