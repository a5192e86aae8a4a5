//! Reports keys and values that Compose 5.5.1 refuses, also where the simulation reads nothing.

use super::fields::report_wrong_type;
use super::value_type::ValueType::{self, *};
use super::value_type::is_identifier;
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::yaml::{YamlKind, YamlValue};
use std::collections::BTreeMap;

/// Paths, the allowed types, and the keys below those paths that take them.
///
/// The key `*` is any name, and `-` is an item of a list. In a path, `S` is short for `services.*`. Where there is no
/// row, an item is text, and a mapping holds scalars or nulls under any names.
type Row = (&'static str, &'static [ValueType], &'static str);

const LIMITS: &str = "S.deploy.resources.limits S.deploy.resources.reservations";
const UPDATES: &str = "S.deploy.update_config S.deploy.rollback_config";
const DEVICES: &str = "S.gpus.- S.deploy.resources.reservations.devices.-";
const HOOKS: &str = "S.pre_start.- S.post_start.- S.pre_stop.- S.develop.watch.-.exec";
const RATES: &str = "S.blkio_config.device_read_bps.- S.blkio_config.device_read_iops.- \
    S.blkio_config.device_write_bps.- S.blkio_config.device_write_iops.-";
const FILE_MOUNTS: &str = "S.configs.- S.secrets.- S.build.secrets.-";
const DEFINITIONS: &str = "networks.* volumes.* configs.* secrets.*";

#[rustfmt::skip]
const KEYS: &[Row] = &[
    ("", &[Text], "version name"),
    ("", &[List], "include"),
    ("", &[Map], "services networks volumes configs secrets models"),
    ("services configs secrets models S.depends_on", &[Map], "*"),
    ("networks volumes S.networks", &[Map, Null], "*"),
    ("S", &[Text], "cgroup_parent cpuset domainname hostname ipc isolation mac_address network_mode pid platform \
        pull_refresh_after restart runtime stop_signal user uts userns_mode working_dir"),
    ("S", &[Bool], "attach init oom_kill_disable privileged read_only stdin_open tty use_api_socket"),
    ("S", &[Count], "cpu_count cpu_percent scale"),
    ("S", &[Integer], "oom_score_adj"),
    ("S", &[Number], "cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus pids_limit"),
    ("S", &[Size], "mem_limit memswap_limit shm_size"),
    ("S", &[SizeText, Integer], "mem_reservation mem_swappiness"),
    ("S", &[Duration], "stop_grace_period"),
    ("S", &[Image], "image"),
    ("S", &[ContainerName], "container_name"),
    ("S", &[PullPolicy], "pull_policy"),
    ("S", &[OneOf("host private")], "cgroup"),
    ("S", &[List], "cap_add cap_drop configs devices dns_opt expose links ports post_start pre_start pre_stop \
        profiles secrets volumes"),
    ("S", &[Set], "device_cgroup_rules external_links group_add security_opt volumes_from"),
    ("S", &[Map], "blkio_config credential_spec healthcheck logging provider storage_opt ulimits"),
    ("S", &[Set, Map], "depends_on networks"),
    ("S", &[Map, List], "annotations environment extra_hosts labels models sysctls"),
    ("S", &[List, Text], "dns_search env_file tmpfs"),
    ("S", &[List, Name], "label_file"),
    ("S.label_file S.volumes_from", &[Name], "-"),
    ("S", &[List, Address], "dns"),
    ("S", &[List, OneOf("all")], "gpus"),
    ("S", &[List, Text, Null], "command entrypoint"),
    ("S", &[Text, Map], "build extends"),
    ("S", &[Map, Null], "deploy develop"),
    ("S.dns", &[Address], "-"),
    ("S.expose S.group_add", &[Text, Integer], "-"),
    ("S.extra_hosts S.build.extra_hosts", &[HostEntry], "-"),
    ("S.extra_hosts S.build.extra_hosts", &[HostAddress, List], "*"),
    ("S.extra_hosts.* S.build.extra_hosts.*", &[HostAddress], "-"),
    ("S.ports", &[PortMapping, Map], "-"),
    ("S.ports.-", &[Scalar], "target"),
    ("S.ports.-", &[Text, Integer], "published"),
    ("S.ports.-", &[Text], "name mode protocol app_protocol"),
    ("S.ports.-", &[Name], "host_ip"),
    ("S.volumes", &[Volume, Map], "-"),
    ("S.configs S.secrets S.build.secrets S.env_file S.devices", &[Name, Map], "-"),
    ("S.volumes.-", &[OneOf("bind volume tmpfs cluster npipe image")], "type"),
    ("S.volumes.-", &[Text], "source target consistency"),
    ("S.volumes.-", &[Bool], "read_only"),
    ("S.volumes.-", &[Map], "bind volume tmpfs image"),
    ("S.volumes.-.bind", &[Text], "propagation"),
    ("S.volumes.-.bind", &[Bool], "create_host_path"),
    ("S.volumes.-.bind", &[OneOf("enabled disabled writable readonly")], "recursive"),
    ("S.volumes.-.bind", &[OneOf("z Z")], "selinux"),
    ("S.volumes.-.volume", &[Bool], "nocopy"),
    ("S.volumes.-.volume S.volumes.-.image", &[Text], "subpath"),
    ("S.deploy S.build networks.*", &[Map, List], "labels"),
    ("S.volumes.-.tmpfs", &[SizeText, Count], "size"),
    ("S.volumes.-.tmpfs", &[Count], "mode"),
    ("S.devices.-", &[Text], "source target permissions"),
    (FILE_MOUNTS, &[Text], "source target uid gid"),
    (FILE_MOUNTS, &[Integer], "mode"),
    ("S.env_file.-", &[Text], "path"),
    ("S.env_file.-", &[OneOf("raw")], "format"),
    ("S.env_file.- S.depends_on.*", &[Bool], "required"),
    ("S.depends_on.*", &[Text], "condition"),
    ("S.depends_on.*", &[Bool], "restart"),
    ("S.build", &[Text], "context dockerfile dockerfile_inline isolation network target"),
    ("S.build", &[Bool], "no_cache privileged pull"),
    ("S.build", &[Text, Bool], "provenance sbom"),
    ("S.build", &[SizeText, Integer], "shm_size"),
    ("S.build", &[List], "cache_from cache_to entitlements platforms secrets tags"),
    ("S.build", &[Map, List], "additional_contexts args extra_hosts ssh"),
    ("S.build", &[Set, Text], "no_cache_filter"),
    ("S.build", &[Map], "ulimits"),
    ("S.build.ssh", &[OneOf("default"), Assignment], "-"),
    ("S.build.additional_contexts", &[Assignment], "-"),
    ("S.ulimits S.build.ulimits", &[Integer, Map], "*"),
    ("S.ulimits.* S.build.ulimits.*", &[Integer], "soft hard"),
    ("S.deploy", &[Text], "mode endpoint_mode"),
    ("S.deploy", &[Count], "replicas"),
    ("S.deploy", &[Map], "resources restart_policy placement rollback_config update_config"),
    ("S.deploy.resources", &[Map], "limits reservations"),
    (LIMITS, &[Number], "cpus"),
    (LIMITS, &[SizeText], "memory"),
    ("S.deploy.resources.limits", &[Integer], "pids"),
    ("S.deploy.resources.reservations", &[List], "devices generic_resources"),
    ("S.deploy.resources.reservations.generic_resources.-", &[Map], "discrete_resource_spec"),
    ("S.deploy.resources.reservations.generic_resources.-.discrete_resource_spec", &[Text], "kind"),
    ("S.deploy.resources.reservations.generic_resources.-.discrete_resource_spec", &[Number], "value"),
    ("S.deploy.restart_policy", &[Text], "condition"),
    ("S.deploy.restart_policy", &[Duration], "delay window"),
    ("S.deploy.restart_policy", &[Count], "max_attempts"),
    ("S.deploy.placement", &[List], "constraints preferences"),
    ("S.deploy.placement", &[Count], "max_replicas_per_node"),
    ("S.deploy.placement.preferences.-", &[Text], "spread"),
    (UPDATES, &[Count], "parallelism"),
    (UPDATES, &[Duration], "delay monitor"),
    (UPDATES, &[Text], "failure_action"),
    (UPDATES, &[Number], "max_failure_ratio"),
    (UPDATES, &[OneOf("start-first stop-first")], "order"),
    ("S.deploy.resources.reservations.devices S.deploy.resources.reservations.generic_resources S.gpus \
        S.deploy.placement.preferences S.pre_start S.post_start S.pre_stop S.develop.watch \
        S.blkio_config.device_read_bps S.blkio_config.device_read_iops S.blkio_config.device_write_bps \
        S.blkio_config.device_write_iops S.blkio_config.weight_device networks.*.ipam.config", &[Map], "-"),
    (DEVICES, &[Set], "capabilities device_ids"),
    (DEVICES, &[Integer, OneOf("all")], "count"),
    (DEVICES, &[Text], "driver"),
    (DEVICES, &[Map, Set], "options"),
    (HOOKS, &[List, Text, Null], "command"),
    (HOOKS, &[Text], "user working_dir"),
    (HOOKS, &[Bool], "privileged"),
    (HOOKS, &[Map, Set], "environment"),
    ("S.pre_start.-", &[Text], "image"),
    ("S.pre_start.-", &[Bool], "per_replica"),
    ("S.develop", &[List], "watch"),
    ("S.develop.watch.-", &[Name], "path"),
    ("S.develop.watch.-", &[Text], "target"),
    ("S.develop.watch.-", &[OneOf("sync rebuild restart sync+restart sync+exec")], "action"),
    ("S.develop.watch.-", &[Set, Text], "ignore include"),
    ("S.develop.watch.-", &[Bool], "initial_sync"),
    ("S.develop.watch.-", &[Map], "exec"),
    ("S.blkio_config", &[List], "device_read_bps device_read_iops device_write_bps device_write_iops weight_device"),
    ("S.blkio_config S.blkio_config.weight_device.-", &[Count], "weight"),
    ("S.blkio_config.weight_device.-", &[Text], "path"),
    (RATES, &[Text], "path"),
    (RATES, &[SizeText, Integer], "rate"),
    ("S.credential_spec", &[Text], "config file registry"),
    ("S.healthcheck", &[Duration], "interval timeout start_period start_interval"),
    ("S.healthcheck", &[Count], "retries"),
    ("S.healthcheck", &[Bool], "disable"),
    ("S.healthcheck", &[List, Text], "test"),
    ("S.logging networks.* volumes.* secrets.* networks.*.ipam", &[Text], "driver"),
    ("S.logging networks.*.ipam", &[Map], "options"),
    ("S.logging.options", &[Text, Number, Null], "*"),
    ("S.networks.*", &[Text], "interface_name ipv4_address ipv6_address mac_address"),
    ("S.networks.*", &[Number], "priority gw_priority"),
    ("S.networks.*", &[List], "aliases link_local_ips"),
    (DEFINITIONS, &[Text], "name"),
    (DEFINITIONS, &[Bool, Map], "external"),
    ("S.volumes.-.volume volumes.* configs.* secrets.*", &[Map, Set], "labels"),
    ("networks.*.external volumes.*.external configs.*.external secrets.*.external", &[Text], "name"),
    ("networks.* volumes.* secrets.* S.networks.*", &[Map], "driver_opts"),
    ("networks.*.driver_opts volumes.*.driver_opts secrets.*.driver_opts S.networks.*.driver_opts",
        &[Text, Number], "*"),
    ("configs.* secrets.*", &[Text], "environment file template_driver"),
    ("configs.*", &[Text], "content"),
    ("networks.*", &[Bool], "attachable enable_ipv4 enable_ipv6 internal"),
    ("networks.*", &[Map], "ipam"),
    ("networks.*.ipam", &[List], "config"),
    ("networks.*.ipam.config.-", &[Text], "subnet ip_range gateway"),
    ("networks.*.ipam.config.-", &[Map], "aux_addresses"),
    ("networks.*.ipam.options networks.*.ipam.config.-.aux_addresses S.build.additional_contexts", &[Text], "*"),
];

/// The paths below which nothing is checked.
const UNCHECKED: &str = "include models.* S.extends S.models S.provider S.storage_opt";

/// The paths whose keys must be identifiers.
const NAMED: &str = "services volumes configs secrets S.networks";

/// The keys that a mapping at these paths must have.
const REQUIRED: [(&str, &str); 9] = [
    ("S.depends_on.*", "condition"),
    ("S.env_file.-", "path"),
    ("S.ulimits.* S.build.ulimits.*", "soft hard"),
    ("S.volumes.-", "type target"),
    ("S.devices.-", "source target"),
    (FILE_MOUNTS, "source"),
    ("S.post_start.- S.pre_stop.- S.develop.watch.-.exec", "command"),
    ("S.develop.watch.-", "path action"),
    ("S.deploy.resources.reservations.devices.-", "capabilities"),
];

struct Checker<'a> {
    /// The values that the reader has refused, which are not reported again.
    refused: Vec<FilePlace>,
    /// Whether all variables are known. A shared project lacks those that its run does not read.
    has_all_variables: bool,
    diagnostics: &'a mut Diagnostics,
}

/// Checks a project that has been read.
pub(super) fn check(root: &YamlValue, has_all_variables: bool, diagnostics: &mut Diagnostics) {
    let refused = diagnostics.places(DiagnosticCode::WrongType);
    Checker { refused, has_all_variables, diagnostics }.check_children(root, "", "");
}

fn has_word(words: &str, word: &str) -> bool {
    words.split(' ').any(|it| it == word)
}

impl Checker<'_> {
    fn check_children(&mut self, parent: &YamlValue, path: &str, name: &str) {
        let children: Vec<(&str, &FilePlace, &YamlValue)> = match &parent.kind {
            _ if has_word(UNCHECKED, path) => return,
            YamlKind::Map(map) => map.iter().map(|it| (&*it.key, &it.at, &it.value)).collect(),
            YamlKind::List(items) => items.iter().map(|it| ("-", &it.at, it)).collect(),
            YamlKind::Null | YamlKind::Scalar(_) => return,
        };
        let required = REQUIRED.iter().filter(|it| has_word(it.0, path));
        for key in required.flat_map(|it| it.1.split(' ')).filter(|it| parent.get(it).is_none()) {
            let args = vec![("key", name.to_owned()), ("name", key.to_owned())];
            self.diagnostics.report(&parent.at, DiagnosticCode::KeyMissing, args);
        }
        let is_list = parent.map().is_none();
        let applies = |row: &&Row| has_word(row.0, path) && (row.2 == "-") == is_list;
        let rows: Vec<&Row> = KEYS.iter().filter(applies).collect();
        let default: Row = if is_list { ("", &[Text], "-") } else { ("", &[Scalar, Null], "*") };
        for (key, at, value) in children.into_iter().filter(|it| !it.0.starts_with("x-")) {
            let row = rows.iter().copied().find(|row| row.2 == "*" || has_word(row.2, key));
            let is_bad_name = !is_list && has_word(NAMED, path) && !is_identifier(key);
            let Some(&(_, types, keys)) =
                row.or(rows.is_empty().then_some(&default)).filter(|_| !is_bad_name)
            else {
                self.diagnostics.add(at, DiagnosticCode::UnknownKey, [("key", key.into())]);
                continue;
            };
            let name = if is_list { name } else { key };
            if self.refused.contains(at) || self.refused.contains(&value.at) {
                continue;
            }
            let Some(&found) = types.iter().find(|it| it.accepts(value)) else {
                self.report(at, name, value, types);
                continue;
            };
            if found == Set {
                self.check_duplicates(value.items());
            }
            let path = format!("{path}.{}", if keys == "*" { keys } else { key });
            let path = if path == "services.*" { "S" } else { path.trim_start_matches('.') };
            self.check_children(value, path, name);
        }
    }

    fn check_duplicates(&mut self, items: &[YamlValue]) {
        let mut seen = BTreeMap::new();
        for (item, text) in items.iter().filter_map(|it| Some((it, it.text()?))) {
            if let Some(first) = seen.insert(text, item.at.line) {
                let args = vec![("item", text.to_owned()), ("first", first.to_string())];
                self.diagnostics.report(&item.at, DiagnosticCode::DuplicateItem, args);
            }
        }
    }

    /// Reports a value that has none of these types.
    fn report(&mut self, at: &FilePlace, name: &str, value: &YamlValue, types: &[ValueType]) {
        let takes_text = types.contains(&Text) || types.contains(&Name);
        let example = match value.text() {
            Some(text) if takes_text => (!text.is_empty()).then(|| format!("\"{text}\"")),
            Some(_) => types.iter().find_map(|it| it.example()).map(str::to_owned),
            None => None,
        };
        let lacks_variable = |text: &str| text.ends_with('=') || text.split(':').any(str::is_empty);
        let takes_scalar = takes_text || example.is_some();
        if takes_scalar && !self.has_all_variables && value.text().is_some_and(lacks_variable) {
            return;
        }
        let Some(example) = example else {
            let wanted = match types[0] {
                List | Set => "list",
                Map => "mapping",
                _ => "text",
            };
            return report_wrong_type(at, name, wanted, self.diagnostics);
        };
        let args = vec![("key", name.to_owned()), ("example", example)];
        self.diagnostics.report(&value.at, DiagnosticCode::ValueInvalid, args);
    }
}
