//! Detects from pasted text whether the servers run under a supervisor that restarts them, or in a managed service.

pub(super) const KUBERNETES: &str = "Kubernetes";

/// Parts of host names and of `INFO`, in lower case. The first match counts.
const PROVIDERS: [(&str, &str); 15] = [
    (".memorydb.", "MemoryDB"),
    ("os:amazon memorydb", "MemoryDB"),
    (".cache.amazonaws.com", "ElastiCache"),
    ("os:amazon elasticache", "ElastiCache"),
    // Both have this bus port, also where they list IP addresses.
    (":6379@1122 ", "ElastiCache/MemoryDB"),
    (".redis.cache.", "Azure"),
    (".redisenterprise.cache.", "Azure"),
    (".redis.azure.net", "Azure"),
    (".redislabs.com", "Redis Cloud"),
    (".redis-cloud.com", "Redis Cloud"),
    (".rlrcp.com", "Redis Cloud"),
    (".aivencloud.com", "Aiven"),
    (".rds.aliyuncs.com", "Alibaba Cloud"),
    (".dcs.huaweicloud.com", "Huawei Cloud"),
    (".oci.oraclecloud.com", "OCI Cache"),
];

/// The managed service that a line in lower case names.
pub(super) fn provider(line: &str) -> Option<&'static str> {
    PROVIDERS.iter().find(|(part, _)| line.contains(part)).map(|it| it.1)
}

/// The supervisor that a line in lower case shows.
pub(super) fn supervisor(line: &str) -> Option<&'static str> {
    let has = |parts: &[&str]| parts.iter().any(|part| line.contains(part));
    let names =
        ["kubectl ", "oc exec ", ".cluster.local", ".svc.", ".svc:", ".svc ", ".svc,", "-headless"];
    let units = ["/system.slice/", "systemd[1]:", "journalctl ", "/systemd/system/"];
    if has(&names) || has(&["statefulset", " k exec "]) || has(&[" ready "]) && has(&[" restarts "])
    {
        Some(KUBERNETES)
    } else if has(&units) || has(&["systemctl ", "--supervised systemd"]) {
        Some("systemd")
    } else if has(&["supervisorctl ", "[program:", "autorestart=true"]) {
        Some("supervisord")
    } else if has(&["docker service ", "docker stack ", "condition: any", "condition: on-failure"])
    {
        Some("Docker")
    } else {
        restart_policy(line)
    }
}

/// A policy as Compose, `docker run`, `docker inspect`, a pod or a unit file has it.
pub(super) fn restart_policy(line: &str) -> Option<&'static str> {
    const POLICIES: [&str; 5] = [
        "restart=always",
        "restart=unless-stopped",
        "restart=on-failure",
        "restart=onfailure",
        "restart=on-abnormal",
    ];
    // `docker inspect -f` prints it alone. A lone "always" may also be the value of `appendfsync`.
    if line.trim() == "unless-stopped" {
        return Some(POLICIES[1]);
    }
    let keys = ["restart:", "restart=", "--restart ", "restartpolicy", "\"name\":"];
    let (_, rest) = keys.iter().find_map(|key| line.split_once(key))?;
    let is_comment = line.trim_start().starts_with('#');
    POLICIES.into_iter().find(|it| !is_comment && rest.contains(it.trim_start_matches("restart=")))
}
