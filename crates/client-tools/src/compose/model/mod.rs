//! The data model of a Compose file: its services, networks and configs, with their source positions.
//!
//! This module only parses. Resolving names, paths and commands is left to `build`.

mod consistency;
pub(super) mod fields;
pub(super) mod mounts;
pub(super) mod ports;
mod schema;
mod service;
mod value_type;

use super::diagnostic::FilePlace;
use super::diagnostic_code::DiagnosticCode;
use super::diagnostics::Diagnostics;
use super::env::Env;
use super::host_paths::is_on_disk;
use super::yaml::{YamlEntry, YamlKind, YamlValue};
use fields::{LocatedText, field, report_wrong_type};
use mounts::MountSource;
pub(super) use service::{Build, ComposeService, Condition, DEFAULT_CONTEXT};

/// A compose file.
#[derive(Clone, Debug, Default)]
pub(super) struct Project {
    /// `name:`.
    pub(super) name: Option<String>,
    pub(super) services: Vec<ComposeService>,
    pub(super) networks: Vec<NetworkDef>,
    pub(super) configs: Vec<ConfigDef>,
    /// The keys of the top-level `volumes:`.
    pub(super) volumes: Vec<String>,
    /// The named volumes of type `tmpfs`.
    pub(super) tmpfs_volumes: Vec<String>,
    /// The path in [`CREATE_OUTPUT`].
    pub(super) create_output: Option<LocatedText>,
    /// The position of `services:`.
    pub(super) at: FilePlace,
}

/// An entry of the top-level `networks:`.
#[derive(Clone, Debug, Default)]
pub(super) struct NetworkDef {
    pub(super) key: String,
    /// `name:`, the name that Docker gives it instead of `project_key`.
    pub(super) name: Option<String>,
    /// The first `subnet:` of its `ipam:`.
    pub(super) subnet: Option<LocatedText>,
    /// The further subnets of an ipvlan network in L3 mode, which routes between them.
    pub(super) routed: Vec<LocatedText>,
    /// The `gateway:` of the first subnet.
    pub(super) gateway: Option<std::net::Ipv4Addr>,
    /// Whether Compose creates it as a bridge, whose subnet no other bridge may use.
    pub(super) is_own_bridge: bool,
}

/// An entry of the top-level `configs:`.
#[derive(Clone, Debug)]
pub(super) struct ConfigDef {
    pub(super) key: String,
    /// `file:`.
    pub(super) file: Option<LocatedText>,
    /// `content:`.
    pub(super) content: Option<LocatedText>,
}

/// The top-level key that names a file with the output of `--cluster create`.
pub(super) const CREATE_OUTPUT: &str = "x-slotlab-create-output";

/// Reads the tree of a compose file.
pub(super) fn read(root: &YamlValue, env: &Env, diagnostics: &mut Diagnostics) -> Option<Project> {
    let Some(entries) = root.map() else {
        report_wrong_type(&root.at, "docker-compose.yml", "mapping", diagnostics);
        return None;
    };
    if let Some(entry) = entries.iter().find(|entry| &*entry.key == "version") {
        diagnostics.add(&entry.at, DiagnosticCode::VersionObsolete, []);
    }
    let name = field(root, "name", diagnostics).map(|text| text.value);
    let networks = named(root, "networks", diagnostics)
        .into_iter()
        .map(|entry| network(entry, diagnostics))
        .collect();
    let mut configs = definitions(root, "configs", env, diagnostics);
    configs.extend(definitions(root, "secrets", env, diagnostics));
    let mut services: Vec<ComposeService> = named(root, "services", diagnostics)
        .into_iter()
        .filter(|entry| !entry.key.starts_with("x-"))
        .filter_map(|entry| ComposeService::read(entry, diagnostics))
        .collect();
    let at = entries.iter().find(|entry| &*entry.key == "services").map(|entry| entry.at.clone());
    if services.is_empty() {
        let at = at.clone().unwrap_or_else(|| root.at.clone());
        diagnostics.add(&at, DiagnosticCode::NoServices, [("format", "compose".into())]);
    }
    let volumes = root.get("volumes").and_then(YamlValue::map).into_iter().flatten();
    let tmpfs_volumes = volumes
        .clone()
        .filter_map(|entry| {
            let kind = entry.value.get("driver_opts")?.get("type")?.text()?;
            (kind == "tmpfs").then(|| entry.key.to_string())
        })
        .collect();
    for mount in services.iter_mut().flat_map(|it| &mut it.mounts) {
        let MountSource::Volume(name) = &mount.source else { continue };
        mount.is_external =
            root.get("volumes").and_then(|it| it.get(name)).is_some_and(is_external);
    }
    let create_output = field(root, CREATE_OUTPUT, diagnostics);
    schema::check(root, is_on_disk(env), diagnostics);
    consistency::check(root, diagnostics);
    Some(Project {
        name,
        services,
        networks,
        configs,
        volumes: volumes.map(|entry| entry.key.to_string()).collect(),
        tmpfs_volumes,
        create_output,
        at: at.unwrap_or_else(|| root.at.clone()),
    })
}

/// Whether a volume exists already, or shows a folder or a device of the host.
fn is_external(volume: &YamlValue) -> bool {
    let device = volume.get("driver_opts").and_then(|it| it.get("device")?.text());
    volume.get("external").is_some_and(|it| it.text() != Some("false"))
        || device.is_some_and(|it| it != "tmpfs")
}

/// The top-level `configs:` or `secrets:`. Their keys begin with the section, since both may use one name.
fn definitions(
    root: &YamlValue,
    section: &str,
    env: &Env,
    diagnostics: &mut Diagnostics,
) -> Vec<ConfigDef> {
    let entries = named(root, section, diagnostics);
    let definition = |entry: &YamlEntry| {
        let variable = field(&entry.value, "environment", diagnostics);
        let value = variable.and_then(|name| {
            Some(LocatedText { value: env.get(&name.value)?.to_owned(), at: name.at })
        });
        ConfigDef {
            key: format!("{section}/{}", entry.key),
            file: field(&entry.value, "file", diagnostics),
            content: field(&entry.value, "content", diagnostics).or(value),
        }
    };
    entries.into_iter().map(definition).collect()
}

/// The entries of the mapping under `key`.
fn named<'a>(root: &'a YamlValue, key: &str, diagnostics: &mut Diagnostics) -> Vec<&'a YamlEntry> {
    match root.get(key).map(|value| (&value.kind, &value.at)) {
        Some((YamlKind::Map(entries), _)) => entries.iter().collect(),
        None | Some((YamlKind::Null, _)) => Vec::new(),
        Some((YamlKind::Scalar(_) | YamlKind::List(_), at)) => {
            report_wrong_type(at, key, "mapping", diagnostics);
            Vec::new()
        }
    }
}

fn network(entry: &YamlEntry, diagnostics: &mut Diagnostics) -> NetworkDef {
    let value = &entry.value;
    let pools = value.get("ipam").and_then(|ipam| ipam.get("config"));
    let pools: &[YamlValue] = match pools.map(|pools| &pools.kind) {
        Some(YamlKind::List(pools)) => pools,
        _ => &[],
    };
    let external = value.get("external").filter(|external| external.text() != Some("false"));
    let name = field(value, "name", diagnostics).or_else(|| field(external?, "name", diagnostics));
    let subnets = pools.iter().filter_map(|pool| Some((field(pool, "subnet", diagnostics)?, pool)));
    let mut subnets = subnets.filter(|(subnet, _)| !subnet.value.contains(':'));
    let (subnet, pool) = subnets.next().unzip();
    let mode = value.get("driver_opts").and_then(|options| options.get("ipvlan_mode")?.text());
    let driver = value.get("driver").and_then(YamlValue::text);
    NetworkDef {
        is_own_bridge: external.is_none() && driver.is_none_or(|it| it == "bridge"),
        key: entry.key.to_string(),
        name: name.map(|text| text.value).or_else(|| external.map(|_| entry.key.to_string())),
        subnet,
        routed: subnets.filter(|_| mode == Some("l3")).map(|(subnet, _)| subnet).collect(),
        gateway: pool.and_then(|pool| pool.get("gateway")?.text()?.parse().ok()),
    }
}
