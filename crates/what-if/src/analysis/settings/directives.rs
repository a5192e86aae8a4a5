//! Applies the directives of one `redis.conf` to all servers of a cluster.
//!
//! Directives that describe one process, such as its port, are left out and reported by name.

use crate::analysis::Error;
use crate::redact::conf_text::{USER, mask_name, mask_value, user_lines, words};
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_client_tools::compose::{self, Files};
use slotlab_common::model::spec::Program;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::model::variables::{Json, Variables};
use slotlab_common::model::{Config, Profile, Spec};
use slotlab_common::primitives::glob::matches;

/// Patterns of the directives that give one server its addresses, role and files.
const PER_NODE: &str = "port bind bind-source-addr cluster-port cluster-announce-* \
    replica-announce-* availability-zone unixsocket* rdma-* cluster-enabled replicaof \
    dir cluster-config-file dbfilename appendfilename appenddirname pidfile logfile syslog-* \
    daemonize supervised";

/// The result of [`configure`].
#[derive(Debug, Default)]
#[non_exhaustive]
pub struct ConfigureResult {
    /// The names of the directives that were left out: they differ by node, or are not simulated.
    pub ignored: Vec<String>,
    /// The [`key`] and the masked line of each directive that changed a server.
    pub(super) changed: Vec<(String, String)>,
}

/// Applies the directives of a configuration file to all servers.
///
/// # Errors
/// The index of the first invalid directive, and the reason.
pub fn configure(
    spec: &mut Spec,
    lines: &[(String, String)],
) -> Result<ConfigureResult, (usize, Error)> {
    let before: Vec<Config> = configs(spec).map(|config| config.clone()).collect();
    let has_module = lines.iter().any(|(name, _)| name.eq_ignore_ascii_case("loadmodule"));
    let mut result = ConfigureResult::default();
    for (index, (name, value)) in lines.iter().enumerate() {
        let (name, value) = (name.trim().to_ascii_lowercase(), value.trim());
        let key = key(&name, value);
        override_pasted(spec, &key, value);
        let is_left_out =
            is_per_node(&key) || key.starts_with("tls-") || has_module && name.contains('.');
        let is_repeated = result.changed.iter().any(|(earlier_key, _)| *earlier_key == key);
        let is_simulated = !is_left_out
            && apply_if_simulated(spec, &name, value, is_repeated)
                .map_err(|error| (index, error))?;
        if is_simulated {
            let adds_up = is_repeated && ["save", "client-output-buffer-limit"].contains(&&*key);
            let combined_value =
                configs(spec).next().filter(|_| adds_up).and_then(|config| config.get(&key));
            result.changed.retain(|(earlier_key, _)| *earlier_key != key);
            result
                .changed
                .push((key, masked_line(&name, combined_value.as_deref().unwrap_or(value))));
        } else if !result.ignored.contains(&name) {
            result.ignored.push(mask_name(&name));
        }
    }
    result.changed.retain(|(key, _)| {
        configs(spec).zip(&before).any(|(now, before)| differs(now, before, key))
    });
    Ok(result)
}

/// Updates what is known about pasted servers: a given directive is no longer ambiguous, and `supervised` shows that
/// they have a supervisor.
pub(super) fn override_pasted(spec: &mut Spec, key: &str, value: &str) {
    let is_supervised =
        key == "supervised" && !value.trim_matches(['"', '\'']).eq_ignore_ascii_case("no");
    for container in &mut spec.containers {
        let mut listed = ListedServer::of(container);
        if let Some(at) = listed.ambiguous.iter().position(|name| name == key) {
            listed.ambiguous.remove(at);
            Variables::update(&mut container.variables, |it| it.listed = Some(Json::new(&listed)));
        }
        if is_supervised {
            Variables::update(&mut container.variables, |it| it.is_supervised = true);
        }
    }
}

pub(in crate::analysis) fn is_per_node(name: &str) -> bool {
    is_listed(PER_NODE, name)
}

pub(super) fn is_listed(patterns: &str, name: &str) -> bool {
    patterns.split(' ').any(|it| matches(it.as_bytes(), name.as_bytes()))
}

/// Applies a directive to all servers. Returns false if a real server accepts it, but it has no effect in the
/// simulation.
fn apply_if_simulated(
    spec: &mut Spec,
    name: &str,
    value: &str,
    is_repeated: bool,
) -> Result<bool, Error> {
    if name == "include" || name == "aclfile" && words(value).is_none_or(|it| it != [""]) {
        return Err(Error::NeedsFile(name.into()));
    }
    let mut is_simulated = true;
    let mut ignoring_versions = Vec::new();
    for config in configs(spec) {
        let profile = config.profile();
        match apply(config, name, value, is_repeated) {
            Ok(()) => is_simulated = is_simulated && config.unsimulated().all(|it| it != name),
            Err(_) if ignoring_versions.contains(&profile) => {}
            Err(_) if name != USER && starts_with_line(profile, name, value) => {
                ignoring_versions.push(profile);
            }
            Err(error) => return Err(other_version(profile, name).unwrap_or(error)),
        }
    }
    Ok(is_simulated && ignoring_versions.is_empty())
}

/// Whether a real server starts with this line. The Compose reader knows the deprecated and hidden directives.
fn starts_with_line(profile: Profile, name: &str, value: &str) -> bool {
    let image = if profile == Profile::Valkey91 { "valkey/" } else { "" };
    let service = format!(
        "services:\n  a:\n    image: {image}{}\n    command: redis-server /a.conf\n    volumes: ['./a.conf:/a.conf']\n",
        profile.name()
    );
    let files =
        Files::new().with("compose.yaml", service).with("a.conf", format!("{name} {value}"));
    let spec = compose::read(&server_choice::write(&files, ServerChoice::Fixed(profile))).spec;
    spec.iter().flat_map(|spec| &spec.containers).any(|container| {
        matches!(&container.program, Program::Server(it) if it.config_error.is_none() && it.startup_error.is_none())
    })
}

/// The error for a directive that only other versions have.
fn other_version(profile: Profile, name: &str) -> Option<Error> {
    let versions = Profile::ALL.iter().filter(|other| other.directive(name).is_some());
    let versions: Vec<&str> = versions.map(|other| other.name()).collect();
    (profile.directive(name).is_none() && !versions.is_empty()).then(|| Error::OtherVersion {
        name: name.into(),
        version: profile.name().into(),
        known: versions.join(", "),
    })
}

/// Applies one directive. The first `save` replaces the server's own, and repeated ones add to it.
pub(super) fn apply(
    config: &mut Config,
    name: &str,
    value: &str,
    is_repeated: bool,
) -> Result<(), Error> {
    if name != USER && config.profile().directive(name).is_none() {
        return Err(Error::UnknownSetting(mask_name(name)));
    }
    let invalid = |reason: String| {
        // The invalid rule of a user may be part of a password.
        let shown = if name == USER { value.split_whitespace().next() } else { None };
        let value = mask_value(name, shown.unwrap_or(value));
        Error::InvalidDirective { name: name.into(), value, reason }
    };
    let words =
        words(value).ok_or_else(|| invalid("Unbalanced quotes in configuration line".into()))?;
    let args: Vec<&str> =
        if words.is_empty() { vec![""] } else { words.iter().map(String::as_str).collect() };
    if name == USER {
        config
            .others
            .retain(|entry| user_lines(std::slice::from_ref(entry)).all(|it| it[0] != args[0]));
        let declared = config.declare_user(args[0], &args[1..]);
        return declared.map_err(|(_, error)| invalid(error.to_string()));
    }
    let earlier = if name == "save" { std::mem::take(&mut config.save) } else { Vec::new() };
    config.apply(name, &args).map_err(|complaint| invalid(complaint.to_string()))?;
    if is_repeated && !config.save.is_empty() {
        config.save.splice(..0, earlier);
    }
    Ok(())
}

pub(super) fn configs(spec: &mut Spec) -> impl Iterator<Item = &mut Config> {
    spec.containers.iter_mut().filter_map(|container| match &mut container.program {
        Program::Server(server) => Some(&mut server.config),
        Program::Cli { .. } | Program::Shell(_) | Program::Other { .. } => None,
    })
}

/// The key under which a line is tracked: the directive's main name, or `user NAME` for an ACL user.
pub(super) fn key(name: &str, value: &str) -> String {
    if name == USER {
        let user = words(value).and_then(|words| words.into_iter().next());
        return format!("{USER} {}", user.unwrap_or_default());
    }
    let known = Profile::ALL.iter().find_map(|profile| profile.directive(name));
    known.map_or(name, |directive| directive.name).into()
}

pub(super) fn differs(one: &Config, other: &Config, key: &str) -> bool {
    let user = |config: &Config, name: &str| user_lines(&config.others).find(|it| it[0] == name);
    match key.split_once(' ') {
        Some((_, name)) => user(one, name) != user(other, name),
        None => one.get(key) != other.get(key),
    }
}

pub(super) fn masked_line(name: &str, value: &str) -> String {
    format!("{name} {}", if value.is_empty() { "\"\"".into() } else { mask_value(name, value) })
}
