//! Merges one YAML tree over another: an override file over its base, or a service over the one that it extends.
//!
//! Mappings are merged by key, lists are concatenated, and an overriding scalar replaces the base. The exceptions are
//! in [`rule`]. In Compose: compose-go's `override` package.

use super::{Loader, MAX_COPIED_VALUES};
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::model;
use crate::compose::yaml::{YamlEntry, YamlKind, YamlStyle, YamlValue};
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;

/// The way in which two values at the same path are merged.
enum Rule {
    /// Merge according to the values' types.
    Deep,
    /// The overriding value wins.
    Replace,
    /// Convert both to mappings and merge them by key.
    Mapping,
    /// Convert both to lists of `name=address` and concatenate them.
    Hosts,
    /// Concatenate both as lists. A later item replaces an earlier one with the same target.
    List,
}

fn rule(path: &[&str]) -> Rule {
    match path {
        ["services", _, "command" | "entrypoint"] | ["services", _, "healthcheck", "test"] => {
            Rule::Replace
        }
        ["services", _, "depends_on" | "networks" | "environment" | "build"]
        | ["services", _, "build", "args"] => Rule::Mapping,
        ["services", _, "extra_hosts"] => Rule::Hosts,
        // Nothing is read from these, so their two forms need not be joined.
        [
            "services",
            _,
            "labels" | "annotations" | "sysctls" | "ulimits" | "dns" | "dns_search" | "logging"
            | "models",
        ]
        | [
            "services",
            _,
            "build" | "deploy",
            "labels" | "extra_hosts" | "additional_contexts" | "ssh",
        ]
        | ["networks" | "volumes", _, "labels" | "external"] => Rule::Replace,
        [
            "services",
            _,
            "env_file"
            | "tmpfs"
            | "ports"
            | "volumes"
            | "configs"
            | "secrets"
            | "links"
            | "expose"
            | "profiles"
            | "device_cgroup_rules"
            | "external_links"
            | "group_add"
            | "security_opt"
            | "volumes_from",
        ]
        | ["services", _, "build", "no_cache_filter"] => Rule::List,
        _ => Rule::Deep,
    }
}

impl Loader<'_> {
    /// Merges `over` onto `base`. Both are at `path` in their trees.
    pub(super) fn merge<'a>(
        &mut self,
        base: &'a YamlValue,
        over: &'a YamlValue,
        path: &mut Vec<&'a str>,
    ) -> YamlValue {
        if matches!(over.style, YamlStyle::Reset | YamlStyle::Override)
            || base.style == YamlStyle::Reset
        {
            return over.clone();
        }
        match rule(path) {
            Rule::Replace => over.clone(),
            Rule::Hosts => {
                let host_item = |entry: &YamlEntry| {
                    entry.value.with_text(&format!(
                        "{}={}",
                        entry.key,
                        entry.value.text().unwrap_or_default()
                    ))
                };
                let items = [base, over].into_iter().flat_map(|side| {
                    side.items().iter().cloned().chain(side.entries().iter().map(host_item))
                });
                let items: Vec<YamlValue> = items.collect();
                self.charge_copies(items.len(), over);
                over.with_items(items)
            }
            Rule::Mapping if matches!(over.kind, YamlKind::Null) => base.clone(),
            Rule::Mapping => {
                let (base, over) = (as_mapping(base, path), as_mapping(over, path));
                self.join(&base, &over, path)
            }
            Rule::List => {
                let items = base.items().iter().chain(over.items());
                let items = deduplicate(items, path);
                self.charge_copies(items.len(), over);
                over.with_items(items)
            }
            Rule::Deep => match (&base.kind, &over.kind) {
                // A variable without a value inherits it from the environment, so the null must be kept.
                (_, YamlKind::Null) if matches!(path[..], [.., "environment" | "args", _]) => {
                    over.clone()
                }
                (_, YamlKind::Null) => base.clone(),
                (YamlKind::Map(_), YamlKind::Map(_)) => self.join(base, over, path),
                (YamlKind::List(below), YamlKind::List(above)) => {
                    self.charge_copies(below.len() + above.len(), over);
                    over.with_items(below.iter().chain(above.iter()).cloned().collect())
                }
                (YamlKind::Map(_), _) => self.reject_override(base, over, "mapping", path),
                (YamlKind::List(_), _) => self.reject_override(base, over, "list", path),
                (YamlKind::Null | YamlKind::Scalar(_), _) => over.clone(),
            },
        }
    }

    /// Merges two mappings key by key.
    fn join(&mut self, base: &YamlValue, over: &YamlValue, path: &[&str]) -> YamlValue {
        let (below, above) = (base.entries(), over.entries());
        if !self.charge_copies(below.len() + above.len(), over) {
            return base.clone();
        }
        let mut entries = below.to_vec();
        let index: BTreeMap<&str, usize> =
            below.iter().enumerate().map(|(at, entry)| (&*entry.key, at)).gather();
        for entry in above {
            match index.get(&*entry.key) {
                None => entries.push(entry.clone()),
                Some(&at) => {
                    let mut path = path.to_vec();
                    path.push(&entry.key);
                    let value = self.merge(&below[at].value, &entry.value, &mut path);
                    entries[at] = YamlEntry { value, ..entry.clone() };
                }
            }
        }
        base.with_entries(entries)
    }

    /// Reports an override of the wrong type and keeps the base. Compose would reject the project.
    fn reject_override(
        &mut self,
        base: &YamlValue,
        over: &YamlValue,
        wanted: &str,
        path: &[&str],
    ) -> YamlValue {
        let key = path.last().copied().unwrap_or("?");
        let args = [("key", key.into()), ("wanted", wanted.into())];
        self.diagnostics.add(&over.at, DiagnosticCode::WrongType, args);
        base.clone()
    }

    /// Counts `values` against the copy limit. Returns false and reports it if the limit is exceeded.
    pub(super) fn charge_copies(&mut self, values: usize, at: &YamlValue) -> bool {
        let left = self.copies_left.checked_sub(values);
        self.copies_left = left.unwrap_or(0);
        if left.is_none() {
            self.diagnostics.add_once(
                &at.at,
                DiagnosticCode::YamlBomb,
                [("limit", MAX_COPIED_VALUES.to_string())],
            );
        }
        left.is_some()
    }
}

/// A list of names or of `NAME=value` as a mapping.
fn as_mapping(value: &YamlValue, path: &[&str]) -> YamlValue {
    if path.last() == Some(&"build") && value.text().is_some() {
        return value.with("context", value.clone());
    }
    let YamlKind::List(items) = &value.kind else { return value.clone() };
    let is_depends_on = path.last() == Some(&"depends_on");
    let entry = |item: &YamlValue| {
        let (key, text) = match item.text()?.split_once('=') {
            Some((key, text)) => (key, Some(text)),
            None => (item.text()?, None),
        };
        let null =
            YamlValue { at: item.at.clone(), kind: YamlKind::Null, style: YamlStyle::Normal };
        let value = match text {
            Some(text) => null.with_text(text),
            // The short syntax means `service_started`, which overrides an earlier condition.
            None if is_depends_on => null.with("condition", item.with_text("service_started")),
            None => null,
        };
        Some(YamlEntry { key: key.into(), at: item.at.clone(), value })
    };
    value.with_entries(items.iter().filter_map(entry).collect())
}

/// Removes duplicates. An item replaces an earlier one with the same key, in that one's position.
fn deduplicate<'a>(items: impl Iterator<Item = &'a YamlValue>, path: &[&str]) -> Vec<YamlValue> {
    let mut index_by_key: BTreeMap<String, usize> = BTreeMap::new();
    let mut unique: Vec<YamlValue> = Vec::new();
    for item in items {
        match item_key(item, path.last().copied().unwrap_or_default()) {
            Some(key) => match index_by_key.get(&key) {
                Some(&at) => unique[at] = item.clone(),
                None => {
                    index_by_key.insert(key, unique.len());
                    unique.push(item.clone());
                }
            },
            None => unique.push(item.clone()),
        }
    }
    unique
}

/// The key that identifies a list item, such as its mount point, file or port.
fn item_key(item: &YamlValue, list: &str) -> Option<String> {
    let field = |key: &str| item.get(key).and_then(YamlValue::text).map(str::to_owned);
    match (list, item.text()) {
        ("volumes", Some(text)) => Some(model::mounts::target(text).into()),
        ("ports", _) => model::ports::identity(item),
        ("configs", Some(text)) => Some(format!("/{text}")),
        (_, Some(text)) => Some(text.into()),
        ("env_file", None) => field("path"),
        _ => field("target").or_else(|| field("source")),
    }
}
