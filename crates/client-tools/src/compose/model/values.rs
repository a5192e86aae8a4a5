//! Reports values of a service that Compose refuses, although the simulation does not need them.
//!
//! An empty value is not reported, because a shared project lacks the variables that its run does not read.

use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::image_contents::split;
use crate::compose::yaml::{YamlKind, YamlValue};

/// Paths below a service, a test that every valid value passes, and an example of one.
type Rule = (&'static str, fn(&str) -> bool, &'static str);

const RULES: [Rule; 6] = [
    (
        "stop_grace_period healthcheck.interval healthcheck.timeout healthcheck.start_period \
         healthcheck.start_interval deploy.restart_policy.delay deploy.restart_policy.window",
        is_duration,
        "1m30s",
    ),
    (
        "mem_limit mem_reservation memswap_limit shm_size deploy.resources.limits.memory \
         deploy.resources.reservations.memory",
        is_size,
        "512m",
    ),
    ("cpus deploy.resources.limits.cpus deploy.resources.reservations.cpus", is_number, "0.5"),
    ("healthcheck.retries", is_number, "3"),
    ("init privileged read_only stdin_open tty healthcheck.disable", is_boolean, "true"),
    ("image", is_image, "redis:7.4"),
];

pub(super) fn check(service: &YamlValue, diagnostics: &mut Diagnostics) {
    let find = |path: &str| path.split('.').try_fold(service, |value, key| value.get(key));
    let mut report = |value: &YamlValue, key: &str, example: &str| {
        let args = vec![("key", key.to_owned()), ("example", example.to_owned())];
        diagnostics.report(&value.at, DiagnosticCode::ValueInvalid, args);
    };
    for (paths, is_valid, example) in RULES {
        for (path, value) in paths.split(' ').filter_map(|path| Some((path, find(path)?))) {
            if value.text().is_some_and(|text| !text.is_empty() && !is_valid(text)) {
                report(value, path, example);
            }
        }
    }
    // Compose checks this only in the services of active profiles.
    if let Some(test) = find("healthcheck.test").filter(|_| find("profiles").is_none())
        && let YamlKind::List(words) = &test.kind
        && let Some(first) = words.first().and_then(YamlValue::text)
        && !["CMD", "CMD-SHELL", "NONE", ""].contains(&first)
    {
        report(test, "healthcheck.test", "[CMD, redis-cli, ping]");
    }
}

/// Only a registry and a tag may have capitals, and a name has no spaces.
fn is_image(text: &str) -> bool {
    let name = split(text).0.rsplit('/').next().unwrap_or_default();
    !name.contains(|it: char| it.is_ascii_uppercase() || it == ' ')
}

fn is_digit_or_point(letter: char) -> bool {
    letter.is_ascii_digit() || letter == '.'
}

fn is_duration(text: &str) -> bool {
    const UNITS: [&str; 11] = ["", "ns", "us", "µs", "μs", "ms", "s", "m", "h", "d", "w"];
    let text = text.trim_start_matches(['+', '-']);
    text == "0"
        || text.starts_with(is_digit_or_point)
            && !text.ends_with(is_digit_or_point)
            && text.split(is_digit_or_point).all(|unit| UNITS.contains(&unit))
}

fn is_size(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let number = text.strip_suffix("ib").or(text.strip_suffix('b')).unwrap_or(&text);
    is_number(number.trim_end_matches(['k', 'm', 'g', 't', 'p', ' ']))
}

/// YAML also has numbers such as `1_000` and `0x10`.
fn is_number(text: &str) -> bool {
    text.replace('_', "").parse::<f64>().is_ok() || text.starts_with("0x") || text.starts_with("0o")
}

fn is_boolean(text: &str) -> bool {
    "true false yes no y n on off".split(' ').any(|it| it.eq_ignore_ascii_case(text))
}
