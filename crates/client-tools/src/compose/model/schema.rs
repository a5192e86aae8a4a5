//! Reports keys and types that the schema of Compose 5.5.1 refuses, also where the simulation reads nothing.

use super::fields::report_wrong_type;
use crate::compose::diagnostic::FilePlace;
use crate::compose::diagnostic_code::DiagnosticCode;
use crate::compose::diagnostics::Diagnostics;
use crate::compose::yaml::{YamlKind, YamlStyle, YamlValue};

/// Each row has paths, the types that it allows, and the keys below those paths that take them.
///
/// The types are `t` for text, `s` for any scalar, `l` for a list, `m` for a mapping and `0` for null. The key `*` is
/// any name, and `-` is an item of a list. What is below a path without rows is not checked.
#[rustfmt::skip]
const KEYS: &[(&str, &str, &str)] = &[
    ("", "t", "version name"),
    ("", "l", "include"),
    ("", "m", "services networks volumes configs secrets models"),
    ("services configs secrets", "m", "*"),
    ("networks volumes services.*.networks", "m0", "*"),
    ("services.*", "t", "cgroup cgroup_parent container_name cpuset domainname hostname image ipc isolation \
        mac_address network_mode pid platform pull_policy pull_refresh_after restart runtime stop_grace_period \
        stop_signal user uts userns_mode working_dir"),
    ("services.*", "s", "attach cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares \
        cpus init mem_limit mem_reservation mem_swappiness memswap_limit oom_kill_disable oom_score_adj pids_limit \
        privileged read_only scale shm_size stdin_open tty use_api_socket"),
    ("services.*", "l", "cap_add cap_drop configs device_cgroup_rules devices dns_opt expose external_links \
        group_add links ports post_start pre_start pre_stop profiles secrets security_opt volumes volumes_from"),
    ("services.*", "m", "blkio_config credential_spec healthcheck logging provider storage_opt ulimits"),
    ("services.*", "lm", "depends_on networks"),
    ("services.*", "ml", "annotations environment extra_hosts labels models sysctls"),
    ("services.*", "lt", "dns dns_search env_file gpus label_file tmpfs"),
    ("services.*", "lt0", "command entrypoint"),
    ("services.*", "tm", "build extends"),
    ("services.*", "m0", "deploy develop"),
    ("services.*.command services.*.entrypoint services.*.healthcheck.test services.*.environment \
        services.*.depends_on services.*.networks", "t", "-"),
    ("services.*.ports", "sm", "-"),
    ("services.*.ports.-", "s", "name mode host_ip target published protocol app_protocol"),
    ("services.*.volumes services.*.configs services.*.secrets services.*.env_file", "tm", "-"),
    ("services.*.volumes.-", "s", "type source target read_only consistency"),
    ("services.*.volumes.-", "m", "bind volume tmpfs image"),
    ("services.*.configs.- services.*.secrets.-", "s", "source target uid gid mode"),
    ("services.*.env_file.-", "s", "path format required"),
    ("services.*.build", "s", "context dockerfile dockerfile_inline isolation network no_cache privileged \
        provenance pull sbom shm_size target"),
    ("services.*.build", "mlt", "additional_contexts args cache_from cache_to entitlements extra_hosts labels \
        no_cache_filter platforms secrets ssh tags ulimits"),
    ("services.*.depends_on", "m", "*"),
    ("services.*.depends_on.*", "s", "condition required restart"),
    ("services.*.deploy", "s", "mode endpoint_mode replicas"),
    ("services.*.deploy", "m", "resources restart_policy placement rollback_config update_config"),
    ("services.*.deploy", "ml", "labels"),
    ("services.*.deploy.resources", "m", "limits reservations"),
    ("services.*.deploy.resources.limits", "s", "pids"),
    ("services.*.deploy.resources.reservations", "l", "devices generic_resources"),
    ("services.*.deploy.resources.limits services.*.deploy.resources.reservations", "s", "cpus"),
    ("services.*.deploy.resources.limits services.*.deploy.resources.reservations", "t", "memory"),
    ("services.*.deploy.restart_policy", "s", "condition delay max_attempts window"),
    ("services.*.healthcheck", "s", "disable interval retries timeout start_period start_interval"),
    ("services.*.healthcheck", "lt", "test"),
    ("services.*.logging", "t", "driver"),
    ("services.*.logging", "m", "options"),
    ("services.*.networks.*", "s", "interface_name ipv4_address ipv6_address mac_address priority gw_priority"),
    ("services.*.networks.*", "l", "aliases link_local_ips"),
    ("services.*.ulimits", "sm", "*"),
    ("services.*.ulimits.*", "s", "soft hard"),
    ("networks.* volumes.* configs.* secrets.*", "s", "name"),
    ("networks.* volumes.* configs.* secrets.*", "sm", "external"),
    ("networks.* volumes.* configs.* secrets.*", "ml", "labels"),
    ("networks.* volumes.* secrets.* networks.*.ipam", "t", "driver"),
    ("networks.* volumes.* secrets.* services.*.networks.*", "m", "driver_opts"),
    ("configs.* secrets.*", "t", "environment file template_driver"),
    ("configs.*", "t", "content"),
    ("networks.*", "s", "attachable enable_ipv4 enable_ipv6 internal"),
    ("networks.*", "m", "ipam"),
    ("networks.*.ipam", "l", "config"),
    ("networks.*.ipam", "m", "options"),
    ("networks.*.ipam.config", "m", "-"),
    ("networks.*.ipam.config.-", "tm", "subnet ip_range gateway aux_addresses"),
];

/// The keys that a mapping at a path must have.
const REQUIRED: [(&str, &str); 4] = [
    ("services.*.depends_on.*", "condition"),
    ("services.*.env_file.-", "path"),
    ("services.*.ulimits.*", "soft hard"),
    ("services.*.volumes.-", "type target"),
];

/// Checks a project that has been read. A value that the reader has refused is not reported again.
pub(super) fn check(root: &YamlValue, diagnostics: &mut Diagnostics) {
    let refused = diagnostics.places(DiagnosticCode::WrongType);
    check_children(root, "", "", &refused, diagnostics);
}

fn check_children(
    parent: &YamlValue,
    path: &str,
    name: &str,
    refused: &[FilePlace],
    diagnostics: &mut Diagnostics,
) {
    let has_word = |words: &str, word: &str| words.split(' ').any(|it| it == word);
    let children: Vec<(&str, &FilePlace, &YamlValue)> = match &parent.kind {
        YamlKind::Map(entries) => entries.iter().map(|it| (&*it.key, &it.at, &it.value)).collect(),
        YamlKind::List(items) => items.iter().map(|it| ("-", &it.at, it)).collect(),
        YamlKind::Null | YamlKind::Scalar(_) => return,
    };
    let rows: Vec<_> = KEYS.iter().filter(|row| has_word(row.0, path)).collect();
    for key in REQUIRED.iter().filter(|it| it.0 == path).flat_map(|it| it.1.split(' ')) {
        if parent.get(key).is_none() {
            let args = vec![("key", name.to_owned()), ("name", key.to_owned())];
            diagnostics.report(&parent.at, DiagnosticCode::KeyMissing, args);
        }
    }
    for (key, at, value) in children.into_iter().filter(|it| !it.0.starts_with("x-")) {
        let Some((_, types, keys)) =
            rows.iter().find(|row| has_word(row.2, key) || row.2 == "*" && key != "-")
        else {
            if key != "-" && rows.iter().any(|row| row.2 != "-") {
                diagnostics.add(at, DiagnosticCode::UnknownKey, [("key", key.into())]);
            }
            continue;
        };
        let name = if key == "-" { name } else { key };
        if refused.contains(at) || refused.contains(&value.at) {
            continue;
        }
        if has_type(value, types) {
            let path = format!("{path}.{}", if *keys == "*" { keys } else { key });
            check_children(value, path.trim_start_matches('.'), name, refused, diagnostics);
        } else if let Some(text) = value.text().filter(|_| types.contains('t')) {
            let args = vec![("key", name.to_owned()), ("example", format!("\"{text}\""))];
            diagnostics.report(&value.at, DiagnosticCode::ValueInvalid, args);
        } else {
            let wanted =
                [("l", "list"), ("m", "mapping")].into_iter().find(|it| types[..1] == *it.0);
            report_wrong_type(at, name, wanted.map_or("text", |it| it.1), diagnostics);
        }
    }
}

fn has_type(value: &YamlValue, types: &str) -> bool {
    let is_typed = |text: &str| {
        ["true", "false"].contains(&text)
            || text.ends_with(|it: char| it.is_ascii_digit()) && text.parse::<f64>().is_ok()
    };
    match &value.kind {
        YamlKind::Null => types.contains('0'),
        YamlKind::List(_) => types.contains('l'),
        YamlKind::Map(_) => types.contains('m'),
        YamlKind::Scalar(text) if value.style == YamlStyle::Plain && is_typed(text) => {
            types.contains('s')
        }
        YamlKind::Scalar(_) => types.contains(['s', 't']),
    }
}
