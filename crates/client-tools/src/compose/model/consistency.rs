//! Reports settings that are valid alone, and that Compose or Docker refuses together.

use super::value_type::amount;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::yaml::{YamlEntry, YamlValue};

/// Two ways to set the same amount, which must agree.
const SAME_AMOUNTS: [(&str, &str); 5] = [
    ("scale", "deploy.replicas"),
    ("cpus", "deploy.resources.limits.cpus"),
    ("mem_limit", "deploy.resources.limits.memory"),
    ("pids_limit", "deploy.resources.limits.pids"),
    ("mem_reservation", "deploy.resources.reservations.memory"),
];

/// The least memory that Docker allows as a limit.
const MIN_MEMORY: f64 = (6 << 20) as f64;

pub(super) fn check(root: &YamlValue, diagnostics: &mut Diagnostics) {
    let section = |name| root.get(name).map_or(&[][..], YamlValue::entries);
    // Compose checks only the services of active profiles.
    for service in section("services").iter().filter(|it| it.value.get("profiles").is_none()) {
        check_service(&service.value, diagnostics);
        check_references(&service.value, section("services"), diagnostics);
        check_build_secrets(&service.value, section("secrets"), diagnostics);
    }
    for (name, sources) in
        [("configs", "file environment content"), ("secrets", "file environment")]
    {
        section(name).iter().for_each(|it| check_source(it, sources, diagnostics));
    }
    for volume in section("volumes").iter().map(|it| &it.value) {
        if volume.get("external").and_then(YamlValue::text) == Some("true") {
            for key in ["driver", "driver_opts", "labels"] {
                report_conflict(volume, key, "external", diagnostics);
            }
        }
    }
}

fn find<'a>(mapping: &'a YamlValue, path: &str) -> Option<&'a YamlValue> {
    path.split('.').try_fold(mapping, |value, key| value.get(key))
}

fn check_service(service: &YamlValue, diagnostics: &mut Diagnostics) {
    // Zero means that there is no limit.
    let amount_at = |path| amount(find(service, path)?.text()?).filter(|it| 0.0 < *it);
    for (key, other) in SAME_AMOUNTS {
        if amount_at(key).zip(amount_at(other)).is_some_and(|(one, two)| one != two) {
            report_conflict(service, key, other, diagnostics);
        }
    }
    report_conflict(service, "build.dockerfile", "build.dockerfile_inline", diagnostics);
    for rule in find(service, "develop.watch").map_or(&[][..], YamlValue::items) {
        let action = rule.get("action").and_then(YamlValue::text);
        if action.is_some_and(|it| it.starts_with("sync")) && rule.get("target").is_none() {
            let args = vec![("key", "watch".to_owned()), ("name", "target".to_owned())];
            diagnostics.report(&rule.at, DiagnosticCode::KeyMissing, args);
        }
    }
    let mut report_invalid = |path: &str, example: &str| {
        let Some(value) = find(service, path) else { return };
        let args = vec![("key", path.to_owned()), ("example", example.to_owned())];
        diagnostics.report(&value.at, DiagnosticCode::ValueInvalid, args);
    };
    for path in ["mem_limit", "deploy.resources.limits.memory"] {
        if amount_at(path).is_some_and(|it| it < MIN_MEMORY) {
            report_invalid(path, "512m");
        }
    }
    let test = find(service, "healthcheck.test").filter(|it| it.text().is_none());
    let form = test.and_then(|it| it.items().first()?.text());
    if form.is_some_and(|it| !["CMD", "CMD-SHELL", "NONE", ""].contains(&it)) {
        report_invalid("healthcheck.test", "[CMD, redis-cli, ping]");
    }
}

/// Reports a missing service whose volumes or namespaces this one shares.
fn check_references(service: &YamlValue, services: &[YamlEntry], diagnostics: &mut Diagnostics) {
    for (key, prefix) in [("volumes_from", ""), ("ipc", "service:"), ("pid", "service:")] {
        for value in service.get(key).map_or(&[][..], YamlValue::items) {
            let name = value.text().and_then(|it| it.strip_prefix(prefix)?.split(':').next());
            let is_known =
                |name: &str| name == "container" || services.iter().any(|it| *it.key == *name);
            if let Some(name) = name.filter(|it| !it.is_empty() && !is_known(it)) {
                let args = vec![("name", name.to_owned())];
                diagnostics.report(&value.at, DiagnosticCode::ServiceMissing, args);
            }
        }
    }
}

fn check_build_secrets(service: &YamlValue, secrets: &[YamlEntry], diagnostics: &mut Diagnostics) {
    for item in find(service, "build.secrets").map_or(&[][..], YamlValue::items) {
        let name = item.get("source").unwrap_or(item).text();
        if let Some(name) = name.filter(|name| secrets.iter().all(|it| *it.key != **name)) {
            let args = vec![("section", "secrets".to_owned()), ("name", name.to_owned())];
            diagnostics.report(&item.at, DiagnosticCode::DefinitionMissing, args);
        }
    }
}

/// A config or secret has one of these sources, unless it comes from elsewhere.
fn check_source(definition: &YamlEntry, sources: &str, diagnostics: &mut Diagnostics) {
    let value = &definition.value;
    let has = |key: &&str| value.get(key).is_some();
    match sources.split(' ').filter(has).collect::<Vec<_>>()[..] {
        [] if value.map().is_some() && !["external", "driver"].iter().any(has) => {
            let args = vec![("key", definition.key.to_string()), ("name", "file".to_owned())];
            diagnostics.report(&definition.at, DiagnosticCode::KeyMissing, args);
        }
        [first, second, ..] => report_conflict(value, second, first, diagnostics),
        _ => {}
    }
}

/// Reports `key` if the mapping has both it and `other`.
fn report_conflict(mapping: &YamlValue, key: &str, other: &str, diagnostics: &mut Diagnostics) {
    if let (Some(value), Some(_)) = (find(mapping, key), find(mapping, other)) {
        let args = vec![("key", key.to_owned()), ("other", other.to_owned())];
        diagnostics.report(&value.at, DiagnosticCode::KeyConflict, args);
    }
}
