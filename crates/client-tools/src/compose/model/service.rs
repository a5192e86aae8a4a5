//! Parses one entry of a Compose file's `services:`.

use super::fields::{self, CommandWords, LocatedText, field, report_wrong_type, text, texts};
use super::mounts::{self, Mount};
use super::ports::{self, PublishedPort};
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::yaml::{YamlEntry, YamlKind, YamlValue};
use slotlab_common::model::spec::Restart;
use slotlab_common::primitives::Millis;

/// A service, as written.
#[derive(Clone, Debug)]
pub(in crate::compose) struct ComposeService {
    pub(in crate::compose) name: String,
    /// The position of its name.
    pub(in crate::compose) at: FilePlace,
    pub(in crate::compose) image: Option<LocatedText>,
    pub(in crate::compose) build: Option<Build>,
    pub(in crate::compose) container_name: Option<LocatedText>,
    pub(in crate::compose) hostname: Option<String>,
    pub(in crate::compose) command: Option<CommandWords>,
    pub(in crate::compose) entrypoint: Option<CommandWords>,
    pub(in crate::compose) working_dir: Option<String>,
    /// `tty:` or `stdin_open:`.
    pub(in crate::compose) has_stdin: bool,
    pub(in crate::compose) network_mode: Option<LocatedText>,
    pub(in crate::compose) networks: Vec<Attachment>,
    pub(in crate::compose) ports: Vec<PublishedPort>,
    pub(in crate::compose) mounts: Vec<Mount>,
    pub(in crate::compose) env_files: Vec<EnvFile>,
    /// A variable without a value inherits it from the environment of `docker compose`.
    pub(in crate::compose) environment: Vec<(String, Option<String>)>,
    /// `links:`: a service, and another name for it.
    pub(in crate::compose) links: Vec<(String, String)>,
    /// `extra_hosts:`: a name, and its address.
    pub(in crate::compose) extra_hosts: Vec<(String, String)>,
    pub(in crate::compose) depends_on: Vec<DependsOn>,
    pub(in crate::compose) restart: Restart,
    pub(in crate::compose) restart_at: FilePlace,
    /// A key that changes how the container stops or starts, and is not simulated.
    pub(in crate::compose) lifecycle_key: Option<LocatedText>,
    /// A limit of open files so low that it may refuse clients.
    pub(in crate::compose) file_limit: Option<LocatedText>,
    /// `read_only: true`.
    pub(in crate::compose) is_read_only: bool,
    pub(in crate::compose) replicas: usize,
    pub(in crate::compose) profiles: Vec<String>,
    /// `interval:` of its health check, if it has one.
    pub(in crate::compose) health: Option<Millis>,
    /// `test:` of its health check as a list, which begins with `CMD`, `CMD-SHELL` or `NONE`.
    pub(in crate::compose) health_test: Option<CommandWords>,
}

/// An entry of `env_file:`.
#[derive(Clone, Debug)]
pub(in crate::compose) struct EnvFile {
    pub(in crate::compose) path: LocatedText,
    pub(in crate::compose) required: bool,
    /// `format: raw`
    pub(in crate::compose) raw: bool,
}

/// The internal key in which the loader stores the default context of a `build:`: the directory of its file.
pub(in crate::compose) const DEFAULT_CONTEXT: &str = "x-default-context";

/// `build:`.
#[derive(Clone, Debug)]
pub(in crate::compose) struct Build {
    pub(in crate::compose) at: FilePlace,
    pub(in crate::compose) context: LocatedText,
    pub(in crate::compose) dockerfile: Option<String>,
    /// `dockerfile_inline:`.
    pub(in crate::compose) inline: Option<LocatedText>,
    pub(in crate::compose) args: Vec<(String, Option<String>)>,
    pub(in crate::compose) target: Option<String>,
}

/// A network that a service joins.
#[derive(Clone, Debug)]
pub(in crate::compose) struct Attachment {
    pub(in crate::compose) network: LocatedText,
    /// `ipv4_address:`.
    pub(in crate::compose) address: Option<LocatedText>,
    pub(in crate::compose) aliases: Vec<String>,
}

/// One entry of `depends_on:`.
#[derive(Clone, Debug)]
pub(in crate::compose) struct DependsOn {
    pub(in crate::compose) service: LocatedText,
    pub(in crate::compose) condition: Condition,
    /// Whether Compose gives up if the condition is never met.
    pub(in crate::compose) is_required: bool,
}

/// `condition:`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::compose) enum Condition {
    Started,
    Healthy,
    Completed,
}

/// The default interval of a health check.
const HEALTH_INTERVAL: Millis = Millis(30_000);

/// Keys that would change what runs, and are not simulated.
const IGNORED: [&str; 2] = ["provider", "volumes_from"];

impl ComposeService {
    /// Reads an entry of `services:`.
    pub(super) fn read(entry: &YamlEntry, diagnostics: &mut Diagnostics) -> Option<ComposeService> {
        let value = &entry.value;
        let Some(entries) = value.map() else {
            report_wrong_type(&entry.at, &entry.key, "mapping", diagnostics);
            return None;
        };
        for YamlEntry { key, at, .. } in entries {
            if IGNORED.contains(&&**key) {
                diagnostics.add(at, DiagnosticCode::KeyIgnored, [("key", key.to_string())]);
            }
        }
        let mut mounts = list(value, "volumes", diagnostics, mounts::volumes);
        for section in ["configs", "secrets"] {
            mounts.extend(list(value, section, diagnostics, |v, r| mounts::configs(v, section, r)));
        }
        mounts.extend(list(value, "tmpfs", diagnostics, mounts::tmpfs));
        let restart =
            deploy_policy(value, diagnostics).or_else(|| field(value, "restart", diagnostics));
        let restart_at = restart.as_ref().map_or(&entry.at, |text| &text.at).clone();
        Some(ComposeService {
            name: entry.key.to_string(),
            at: entry.at.clone(),
            image: field(value, "image", diagnostics),
            build: value.get("build").and_then(|value| build(value, diagnostics)),
            container_name: field(value, "container_name", diagnostics),
            hostname: field(value, "hostname", diagnostics).map(|text| text.value),
            command: command(value, "command", diagnostics),
            entrypoint: command(value, "entrypoint", diagnostics),
            working_dir: field(value, "working_dir", diagnostics).map(|text| text.value),
            has_stdin: ["tty", "stdin_open"]
                .iter()
                .any(|key| value.get(key).and_then(YamlValue::text) == Some("true")),
            network_mode: field(value, "network_mode", diagnostics)
                .filter(|it| !it.value.is_empty()),
            networks: list(value, "networks", diagnostics, networks),
            ports: list(value, "ports", diagnostics, ports::read),
            mounts,
            env_files: list(value, "env_file", diagnostics, env_files),
            environment: list(value, "environment", diagnostics, |v, r| {
                fields::pairs(v, "environment", r)
            }),
            links: names(value.get("links")),
            extra_hosts: names(value.get("extra_hosts")),
            depends_on: dependencies(value, diagnostics),
            restart: restart.map(|text| policy(&text, diagnostics)).unwrap_or_default(),
            restart_at,
            lifecycle_key: entries.iter().find_map(lifecycle_key),
            file_limit: entries.iter().find_map(low_file_limit),
            is_read_only: entries.iter().any(is_read_only),
            replicas: replicas(value, diagnostics),
            profiles: list(value, "profiles", diagnostics, |v, r| texts(v, "profiles", r))
                .into_iter()
                .map(|text| text.value)
                .collect(),
            health: health(value, diagnostics),
            health_test: health_test(value),
        })
    }
}

/// Parses the value under `key` with `read`. A missing key gives an empty list.
fn list<T>(
    mapping: &YamlValue,
    key: &str,
    diagnostics: &mut Diagnostics,
    read: impl FnOnce(&YamlValue, &mut Diagnostics) -> Vec<T>,
) -> Vec<T> {
    mapping.get(key).map(|value| read(value, diagnostics)).unwrap_or_default()
}

fn command(mapping: &YamlValue, key: &str, diagnostics: &mut Diagnostics) -> Option<CommandWords> {
    fields::command(mapping.get(key)?, key, diagnostics)
}

/// A folder, or a mapping with `context:`.
fn build(value: &YamlValue, diagnostics: &mut Diagnostics) -> Option<Build> {
    let at = value.at.clone();
    let current_folder = || LocatedText { value: ".".into(), at: at.clone() };
    if value.map().is_none() {
        let context = text(value, "build", diagnostics)?;
        let (dockerfile, inline, target) = (None, None, None);
        return Some(Build { at, context, dockerfile, inline, args: Vec::new(), target });
    }
    let mut part = |key: &str| field(value, key, diagnostics);
    let (context, dockerfile) = (
        part("context").or_else(|| part(DEFAULT_CONTEXT)).unwrap_or_else(current_folder),
        part("dockerfile"),
    );
    let (inline, target) = (part("dockerfile_inline"), part("target"));
    Some(Build {
        context,
        dockerfile: dockerfile.map(|text| text.value),
        inline,
        args: list(value, "args", diagnostics, |v, r| fields::pairs(v, "args", r)),
        target: target.map(|text| text.value),
        at,
    })
}

/// A list of names, or a mapping from names to addresses and aliases.
fn networks(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<Attachment> {
    let YamlKind::Map(entries) = &value.kind else {
        return texts(value, "networks", diagnostics)
            .into_iter()
            .map(|network| Attachment { network, address: None, aliases: Vec::new() })
            .collect();
    };
    entries
        .iter()
        .map(|entry| Attachment {
            network: LocatedText { value: entry.key.to_string(), at: entry.at.clone() },
            address: field(&entry.value, "ipv4_address", diagnostics)
                .filter(|it| !it.value.is_empty()),
            aliases: list(&entry.value, "aliases", diagnostics, |v, r| texts(v, "aliases", r))
                .into_iter()
                .map(|text| text.value)
                .collect(),
        })
        .collect()
}

/// Parses the pairs of `links:` or `extra_hosts:`: `a:b`, `a=b`, `a` for both parts, or a mapping. The schema reports
/// wrong types.
fn names(value: Option<&YamlValue>) -> Vec<(String, String)> {
    let pairs = value
        .filter(|value| value.text().is_none())
        .map(|value| fields::pairs(value, "links", &mut Diagnostics::default()));
    let split = |(name, value): (String, Option<String>)| match (value, name.split_once(':')) {
        (Some(value), _) => (name, value),
        (None, Some((name, value))) => (name.to_owned(), value.to_owned()),
        (None, None) => (name.clone(), name),
    };
    pairs.unwrap_or_default().into_iter().map(split).collect()
}

/// `depends_on:`, and the services of `links:`.
fn dependencies(service: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<DependsOn> {
    let mut all = list(service, "depends_on", diagnostics, parse_depends_on);
    for link in list(service, "links", diagnostics, |v, r| texts(v, "links", r)) {
        let value = link.value.split(':').next().unwrap_or_default().to_owned();
        if all.iter().all(|known| known.service.value != value) {
            all.push(DependsOn {
                service: LocatedText { value, at: link.at },
                condition: Condition::Started,
                is_required: true,
            });
        }
    }
    all
}

/// A list of services, or a mapping with conditions.
fn parse_depends_on(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<DependsOn> {
    let YamlKind::Map(entries) = &value.kind else {
        return texts(value, "depends_on", diagnostics)
            .into_iter()
            .map(|service| DependsOn { service, condition: Condition::Started, is_required: true })
            .collect();
    };
    entries
        .iter()
        .map(|entry| {
            let condition = field(&entry.value, "condition", diagnostics);
            let condition = match condition.as_ref().map(|text| text.value.as_str()) {
                Some("service_healthy") => Condition::Healthy,
                Some("service_completed_successfully") => Condition::Completed,
                Some("service_started") | None => Condition::Started,
                Some(_) => {
                    report_wrong_type(&entry.value.at, "condition", "condition", diagnostics);
                    Condition::Started
                }
            };
            let service = LocatedText { value: entry.key.to_string(), at: entry.at.clone() };
            let required = entry.value.get("required").and_then(YamlValue::text);
            DependsOn { service, condition, is_required: required.is_none_or(|it| it == "true") }
        })
        .collect()
}

/// Paths, or mappings with `path:`, `required:` and `format:`.
fn env_files(value: &YamlValue, diagnostics: &mut Diagnostics) -> Vec<EnvFile> {
    let plain = |path| EnvFile { path, required: true, raw: false };
    let YamlKind::List(items) = &value.kind else {
        return texts(value, "env_file", diagnostics).into_iter().map(plain).collect();
    };
    items
        .iter()
        .filter_map(|item| match item.map() {
            None => text(item, "env_file", diagnostics).map(plain),
            Some(_) => Some(EnvFile {
                path: field(item, "path", diagnostics)?,
                required: field(item, "required", diagnostics)
                    .is_none_or(|text| text.value != "false"),
                raw: field(item, "format", diagnostics).is_some_and(|text| text.value == "raw"),
            }),
        })
        .collect()
}

fn is_read_only(entry: &YamlEntry) -> bool {
    &*entry.key == "read_only"
        && entry.value.text().is_some_and(|it| it.eq_ignore_ascii_case("true"))
}

/// Redis raises its soft limit to the hard one. The usual 1024 is enough for 400 nodes.
fn low_file_limit(entry: &YamlEntry) -> Option<LocatedText> {
    let limit = entry.value.get("nofile").filter(|_| &*entry.key == "ulimits")?;
    let limit: u64 = limit.get("hard").unwrap_or(limit).text()?.parse().ok()?;
    (limit < 1024).then(|| LocatedText { value: format!("nofile: {limit}"), at: entry.at.clone() })
}

fn lifecycle_key(entry: &YamlEntry) -> Option<LocatedText> {
    let is_unsimulated = match &*entry.key {
        "stop_signal" => !matches!(entry.value.text()?.trim_start_matches("SIG"), "TERM" | "INT"),
        key => ["post_start", "pre_start", "pre_stop", "volumes_from"].contains(&key),
    };
    is_unsimulated.then(|| LocatedText { value: entry.key.to_string(), at: entry.at.clone() })
}

/// `deploy.restart_policy` as a value of `restart:`, which it overrides. Compose ignores its delay and window.
fn deploy_policy(service: &YamlValue, diagnostics: &mut Diagnostics) -> Option<LocatedText> {
    let policy = service.get("deploy")?.get("restart_policy")?;
    let mut part = |key: &str| field(policy, key, diagnostics).map(|text| text.value);
    let value = match (part("condition").as_deref(), part("max_attempts")) {
        (None | Some("any"), _) => "always".to_owned(),
        (Some("none"), _) => "no".to_owned(),
        (Some("on-failure"), Some(attempts)) => format!("on-failure:{attempts}"),
        (Some(other), _) => other.to_owned(),
    };
    Some(LocatedText { value, at: policy.at.clone() })
}

fn policy(text: &LocatedText, diagnostics: &mut Diagnostics) -> Restart {
    let (policy, count) = text.value.split_once(':').unwrap_or((&text.value, "0"));
    match (policy, count.parse()) {
        ("" | "no" | "false", Ok(0)) => Restart::No,
        ("always", Ok(0)) => Restart::Always,
        ("unless-stopped", Ok(0)) => Restart::UnlessStopped,
        ("on-failure", Ok(max_retries)) => Restart::OnFailure(max_retries),
        _ => {
            report_wrong_type(&text.at, "restart", "restart-policy", diagnostics);
            Restart::No
        }
    }
}

/// `deploy.replicas`, or `scale`.
fn replicas(value: &YamlValue, diagnostics: &mut Diagnostics) -> usize {
    let deploy = value.get("deploy").and_then(|deploy| field(deploy, "replicas", diagnostics));
    let Some(text) = deploy.or_else(|| field(value, "scale", diagnostics)) else { return 1 };
    // The same count on 32 and 64 bits; any such number is above the limit.
    let is_huge = 9 < text.value.len() && text.value.bytes().all(|byte| byte.is_ascii_digit());
    (if is_huge { "999999999" } else { &text.value }).parse().unwrap_or_else(|_| {
        report_wrong_type(&text.at, "replicas", "number", diagnostics);
        1
    })
}

fn health(value: &YamlValue, diagnostics: &mut Diagnostics) -> Option<Millis> {
    const MAX_HOURS: u64 = 24;
    let check = value.get("healthcheck")?;
    if field(check, "disable", diagnostics).is_some_and(|text| text.value == "true") {
        return None;
    }
    let Some(text) = field(check, "interval", diagnostics) else { return Some(HEALTH_INTERVAL) };
    // For Docker, zero means the default.
    let interval = fields::duration(&text.value).filter(|it| it.0 != 0).unwrap_or(HEALTH_INTERVAL);
    let max = Millis::from_s(MAX_HOURS * 60 * 60);
    if max < interval {
        diagnostics.add_limit(&text.at, "health-hours", MAX_HOURS as usize);
    }
    Some(interval.min(max))
}

fn health_test(service: &YamlValue) -> Option<CommandWords> {
    let check = service.get("healthcheck")?;
    if let Some(flag) = check.get("disable").filter(|it| it.text() == Some("true")) {
        return Some(CommandWords { at: flag.at.clone(), words: vec!["NONE".into()] });
    }
    let test = check.get("test")?;
    let shell = test.text().map(|_| "CMD-SHELL".to_owned());
    let words = texts(test, "test", &mut Diagnostics::default()).into_iter().map(|it| it.value);
    Some(CommandWords { at: test.at.clone(), words: shell.into_iter().chain(words).collect() })
}
