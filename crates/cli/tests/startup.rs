//! `slotlab check` on projects whose containers exit at the start. The conditions for Bitnami's images are those of the
//! functions `redis_cluster_validate` and `redis_validate` in their source, and of their Valkey counterparts.

use crate::support::{slotlab, temporary_file};

/// Checks a Compose file. Returns the exit code and all that was printed.
fn check(name: &str, compose: &str) -> (i32, String) {
    let path = temporary_file(&format!("startup/{name}/compose.yaml"), compose);
    temporary_file(&format!("startup/{name}/password.txt"), "secret\n");
    let (code, out, err) = slotlab(&["check", &path, "--seeds", "1", "--no-fix", "--no-isolate"]);
    (code, out + &err)
}

/// Six nodes, of which `f` creates the cluster. `$` stands for the prefix of the image's variables.
fn bitnami(product: &str, variables: &str, creator: &str, more: &str) -> String {
    let node = |name: &str, variables: &str| {
        format!(
            "  {name}: {{image: 'bitnami/{product}-cluster:8.0', volumes: ['./password.txt:/password'], \
             environment: {{$NODES: a b c d e f, {variables}}}}}\n"
        )
    };
    let nodes = ["a", "b", "c", "d", "e"].map(|name| node(name, variables)).concat();
    let creator = node("f", &format!("$CLUSTER_CREATOR: 'yes', {creator}"));
    format!("services:\n{nodes}{creator}{more}")
        .replace('$', &format!("{}_", product.to_uppercase()))
}

const OPEN: &str = "ALLOW_EMPTY_PASSWORD: 'yes'";

#[track_caller]
fn assert_exits(name: &str, compose: &str, cause: &str) {
    let (code, printed) = check(name, compose);
    let first = printed.lines().find(|line| line.contains("error:")).unwrap_or_default();
    assert!(code != 0 && first.contains(cause), "{cause}: {printed}");
    for consequence in ["No service runs", "No server listens"] {
        assert!(!printed.contains(consequence), "{printed}");
    }
}

#[test]
fn a_bitnami_cluster_with_valid_variables_passes() {
    for product in ["redis", "valkey"] {
        for variables in [OPEN, "$PASSWORD_FILE: /password, REDISCLI_AUTH: secret"] {
            let (code, printed) = check("valid", &bitnami(product, variables, variables, ""));
            assert_eq!(code, 0, "{printed}");
        }
    }
    let optional = "  g: {image: redis, command: [redis-server, --bind, 0.0.0.0 -10.99.0.1]}\n  \
        h: {image: redis, command: redis-server --dir /a/b --logfile /var/log/a, volumes: ['./a:/a']}\n  \
        i: {image: redis, command: [sh, -c, 'mkdir /a; exec redis-server --dir /a']}\n";
    let (code, printed) = check("valid", &bitnami("redis", OPEN, OPEN, optional));
    assert_eq!(code, 0, "{printed}");
}

#[test]
fn each_check_of_bitnamis_cluster_images_is_reported() {
    for product in ["redis", "valkey"] {
        let named = |name: &str| format!("{}_{name}", product.to_uppercase());
        for (variables, cause) in [
            ("$PASSWORD: ''", "PASSWORD"),
            ("ALLOW_EMPTY_PASSWORD: 'no'", "PASSWORD"),
            ("$PASSWORD_FILE: /missing", "PASSWORD"),
            ("$PASSWORD: x, $CLUSTER_DYNAMIC_IPS: 'no'", "CLUSTER_ANNOUNCE_IP"),
            (
                "$PASSWORD: x, $CLUSTER_SLEEP_BEFORE_DNS_LOOKUP: -1",
                "CLUSTER_SLEEP_BEFORE_DNS_LOOKUP",
            ),
            ("$PASSWORD: x, $TLS_ENABLED: 'yes'", "TLS_CERT_FILE"),
        ] {
            assert_exits("all", &bitnami(product, variables, variables, ""), &named(cause));
        }
        assert_exits("creator", &bitnami(product, OPEN, "", ""), &named("PASSWORD"));
        let spare = format!("  g: {{image: bitnami/{product}-cluster, environment: {{{OPEN}}}}}\n");
        assert_exits("spare", &bitnami(product, OPEN, OPEN, &spare), &named("NODES"));
    }
    let wrong_prefix = bitnami("valkey", "REDIS_PASSWORD: x", "REDIS_PASSWORD: x", "");
    assert_exits("prefix", &wrong_prefix, "VALKEY_PASSWORD");
}

#[test]
fn each_check_of_bitnamis_single_server_images_is_reported() {
    for (product, master) in [("redis", "MASTER"), ("valkey", "PRIMARY")] {
        for (variables, cause) in [
            ("ALLOW_EMPTY_PASSWORD: 'no'", "PASSWORD"),
            ("$PASSWORD: x, $REPLICATION_MODE: copy", "REPLICATION_MODE"),
            ("$PASSWORD: x, $REPLICATION_MODE: replica", "@_PASSWORD"),
            ("$PASSWORD: x, $REPLICATION_MODE: replica, $@_PORT_NUMBER: 70000", "@_PORT_NUMBER"),
            (
                "$PASSWORD: x, $TLS_ENABLED: 'yes', $PORT_NUMBER: 1, $TLS_PORT_NUMBER: 1",
                "TLS_PORT_NUMBER",
            ),
            ("$PASSWORD: x, $TLS_ENABLED: 'yes', $TLS_CERT_FILE: /missing", "TLS_CERT_FILE"),
        ] {
            let more = format!("  g: {{image: bitnami/{product}, environment: {{{variables}}}}}\n");
            let cause = format!("{}_{}", product.to_uppercase(), cause.replace('@', master));
            assert_exits(
                "single",
                &bitnami(product, OPEN, OPEN, &more.replace('@', master)),
                &cause,
            );
        }
    }
}

#[test]
fn a_working_cluster_does_not_pass_beside_a_server_that_does_not_start() {
    for (settings, cause) in [
        ("command: [sh, -c, 'echo no licence >&2; exit 3; redis-server']", "no licence"),
        ("command: redis-server --bind 10.99.0.1", "Cannot assign requested address"),
        ("command: redis-server --dir /var/lib/redis", "/var/lib/redis: No such file"),
        ("command: redis-server --logfile /var/log/redis/a.log", "/var/log/redis: No such file"),
        ("command: redis-server --cluster-config-file conf/nodes.conf", "/data/conf: No such file"),
        ("command: redis-server --dbfilename a/b.rdb", "dbfilename can't be a path"),
        ("volumes: ['dat:/data']", "not declared"),
        ("command: [sh, -c, 'tune; exec redis-server --port many'], restart: always", "port"),
        ("command: [sh, -c, 'tune-kernel; exec redis-server --maxmemory much']", "maxmemory"),
        ("command: [sh, -c, 'redis-server --daemonize yes']", "exits"),
        (
            "depends_on: {h: {condition: service_completed_successfully}}}\n  \
             h: {image: redis, command: redis-cli -p 1 ping",
            "Connection refused",
        ),
    ] {
        let more = format!("  g: {{image: redis, {settings}}}\n");
        assert_exits("beside", &bitnami("redis", OPEN, OPEN, &more), cause);
    }
}
