//! Resolves `extends:`, which makes a service inherit the settings of another.

use super::{Loader, Scope, relocate};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::yaml::{YamlEntry, YamlValue};
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The services of a file, by name.
#[derive(Clone)]
pub(super) struct Bases {
    file: Arc<str>,
    services: Arc<BTreeMap<Arc<str>, YamlEntry>>,
}

/// A service, by its scope, its file and its name.
pub(super) type ExtendedService = (usize, Arc<str>, Arc<str>);

impl Bases {
    fn of(root: &YamlValue, file: &str) -> Bases {
        let services = root.get("services").map(YamlValue::entries).unwrap_or_default();
        let by_name = services.iter().map(|entry| (entry.key.clone(), entry.clone())).gather();
        Bases { file: file.into(), services: Arc::new(by_name) }
    }
}

impl Loader<'_> {
    /// Resolves `extends:` for every service in the tree of `file`.
    pub(super) fn extended(
        &mut self,
        root: &YamlValue,
        file: &str,
        scope: &mut Scope<'_>,
    ) -> YamlValue {
        let extends = |entry: &YamlEntry| entry.value.get("extends").is_some();
        let Some(services) = root.get("services").filter(|all| all.entries().iter().any(extends))
        else {
            return root.clone();
        };
        let bases = Bases::of(root, file);
        let resolved = services.entries().iter().map(|entry| {
            let value = self.resolve_service(entry, &bases, scope);
            YamlEntry { value, ..entry.clone() }
        });
        root.with("services", services.with_entries(resolved.collect()))
    }

    /// Merges a service over its chain of base services. It avoids recursion, because a file may chain ten thousand
    /// services.
    fn resolve_service(
        &mut self,
        entry: &YamlEntry,
        bases: &Bases,
        scope: &mut Scope<'_>,
    ) -> YamlValue {
        let (mut entry, mut bases) = (entry.clone(), bases.clone());
        let mut chain: Vec<(ExtendedService, YamlValue)> = Vec::new();
        let mut seen: BTreeSet<ExtendedService> = BTreeSet::new();
        let mut value = loop {
            let service_key = (scope.number, bases.file.clone(), entry.key.clone());
            if let Some(resolved) = self.resolved_services.get(&service_key) {
                break resolved.clone();
            }
            let Some(extends) = entry.value.get("extends") else { break entry.value };
            let own_settings = entry.value.without("extends");
            if !seen.insert(service_key.clone()) {
                self.report_cycle(&extends.at, &entry.key);
                break own_settings;
            }
            let Some(next) = self.base(extends, &bases, scope) else { break own_settings };
            chain.push((service_key, own_settings));
            (entry, bases) = next;
        };
        for (service_key, own_settings) in chain.into_iter().rev() {
            value = self.merge(&value, &own_settings, &mut vec!["services", &service_key.2]);
            self.resolved_services.insert(service_key, value.clone());
        }
        value
    }

    /// The service that `extends` names, and the services of its file.
    fn base(
        &mut self,
        extends: &YamlValue,
        same_file: &Bases,
        scope: &mut Scope<'_>,
    ) -> Option<(YamlEntry, Bases)> {
        let field = |key: &str| extends.get(key).and_then(YamlValue::text);
        let Some(name) = extends.text().or_else(|| field("service")) else {
            let args = [("key", "extends".into()), ("wanted", "text".into())];
            self.diagnostics.add(&extends.at, DiagnosticCode::WrongType, args);
            return None;
        };
        let bases = match field("file") {
            None => same_file.clone(),
            Some(path) => self.bases(path, &extends.at, scope)?,
        };
        let found = bases.services.get(name).cloned();
        if found.is_none() {
            let args = [("service", name.into()), ("file", bases.file.to_string())];
            self.diagnostics.add(&extends.at, DiagnosticCode::ExtendsMissing, args);
        }
        Some((found?, bases))
    }

    /// The services of another file; it is read once.
    fn bases(&mut self, path: &str, at: &FilePlace, scope: &mut Scope<'_>) -> Option<Bases> {
        let Some((path, _)) = self.files.get_key_value(path) else {
            self.report_missing(at, "extends", path);
            return None;
        };
        let key = (scope.number, path.to_owned());
        if let Some(bases) = self.bases.get(&key) {
            return Some(bases.clone());
        }
        let root = self.read(path, relocate::folder(path), scope).pop()?;
        let bases = Bases::of(&root, path);
        self.bases.insert(key, bases.clone());
        Some(bases)
    }
}
