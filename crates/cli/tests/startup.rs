//! `slotlab check` on projects whose containers exit at the start. The conditions for Bitnami's images are those of the
//! functions `redis_cluster_validate` and `redis_validate` in their source, and of their Valkey counterparts.
//!
//! The other refusals are those of redis-server 7.0.15 and `docker compose config`, or follow from Docker's manuals.

use crate::support::{slotlab, temporary_file};

/// Checks a Compose file. Returns the exit code and all that was printed.
fn check(name: &str, compose: &str) -> (i32, String) {
    let path = temporary_file(&format!("startup/{name}/compose.yaml"), compose);
    temporary_file(&format!("startup/{name}/password.txt"), "secret\n");
    temporary_file(&format!("startup/{name}/job.sh"), "#!/bin/bash\necho done\n");
    temporary_file(&format!("startup/{name}/conf/other.conf"), "port 6379\n");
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
        ("secrets: [login]", "“secrets:”"),
        ("configs: [{source: a, target: /a}]", "“configs:”"),
        ("secrets: [a]}\nsecrets: {a: {file: ./lost.txt}", "lost.txt"),
        ("command: redis-server --loadmodule /opt/a.so", "/opt/a.so: No such file"),
        ("command: redis-server --tls-port 6380", "No tls-cert-file"),
        ("command: redis-server --tls-replication yes --tls-cert-file a", "No tls-key-file"),
        ("command: --tls-port 1 --tls-cert-file a --tls-key-file a", "No tls-ca-cert-file"),
        (
            "command: --tls-port 1 --tls-cert-file a --tls-key-file a --tls-auth-clients no",
            "/data/a: No such file",
        ),
        ("command: --rename-command keys a --rename-command KEYS b", "No such command"),
        ("command: redis-server --rename-command get set", "already exists"),
        ("command: redis-server --rename-command get", "wrong number of arguments"),
        ("command: redis-server --unixsocketperm 1000", "between 0 and 777"),
        ("command: redis-server --oom-score-adj-values 0 1 3000", "between -2000 and 2000"),
        ("command: redis-server --latency-tracking-info-percentiles 101", "between 0 and 100"),
        ("command: redis-server --repl-backlog-size 0", "repl-backlog-size"),
        ("command: valkey-server", "needs valkey-server"),
        ("stop_grace_period: 5sec", "stop_grace_period"),
        ("healthcheck: {test: redis-cli ping, interval: 5}", "value of “interval”"),
        ("healthcheck: {test: [redis-cli, ping]}", "healthcheck.test"),
        ("mem_limit: 512Mi", "mem_limit"),
        ("cpus: 500m", "cpus"),
        ("tty: maybe", "tty"),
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

/// A server `g` with these settings, and a server that waits for it to be healthy.
fn awaited(settings: &str, test: &str) -> String {
    format!(
        "  g: {{image: redis, {settings}, healthcheck: {{test: {test}, interval: 1s}}}}\n  \
         h: {{image: redis, depends_on: {{g: {{condition: service_healthy}}}}}}\n"
    )
}

/// A server in the network `one`, whose subnet is 10.5.0.0/16, and in `two`, which has this subnet.
fn two_networks(subnet: &str) -> String {
    format!(
        "  g: {{image: redis, networks: [one, two]}}\nnetworks:\n  \
         one: {{ipam: {{config: [{{subnet: 10.5.0.0/16}}]}}}}\n  \
         two: {{ipam: {{config: [{{subnet: {subnet}}}]}}}}\n"
    )
}

fn service(image: &str, settings: &str) -> String {
    format!("  g: {{image: '{image}', {settings}}}\n")
}

const PORT_7001: &str = "command: redis-server --port 7001";
const JOB: &str = "command: /job.sh, volumes: ['./job.sh:/job.sh']";

#[test]
fn a_working_cluster_does_not_pass_beside_services_that_docker_cannot_start() {
    for (more, cause) in [
        (service("redis:7-alpine", "command: bash -c redis-server"), "needs bash"),
        (service("redis:7-alpine", JOB), "needs /bin/bash"),
        (service("redis:7.4", "command: --rename-command flushal a"), "No such command"),
        (awaited(PORT_7001, "[CMD, redis-cli, ping]"), "6379: Connection refused"),
        (awaited(PORT_7001, "redis-cli -p 7002 ping | grep PONG"), "7002: Connection refused"),
        (awaited(PORT_7001, "curl localhost:7001 || exit 1"), "curl: not found"),
        (awaited(PORT_7001, "[NONE]"), "no health check"),
        (two_networks("10.5.1.0/24"), "overlaps"),
        (two_networks("10.6.0.0/24, gateway: 10.7.0.1"), "10.7.0.1 is not in"),
        (service("redis", "extra_hosts: ['db:other']"), "value of “extra_hosts”"),
        (service("redis", "mem_limit: 512"), "value of “mem_limit”"),
    ] {
        assert_exits("docker", &bitnami("redis", OPEN, OPEN, &more), cause);
    }
}

#[test]
fn services_that_may_start_get_no_error() {
    const TLS: &str = "command: --tls-port 6380 --tls-cert-file /tls/a --tls-key-file /tls/b \
        --tls-auth-clients no, volumes: ['./generated:/tls']";
    for more in [
        service("redis", "secrets: [a]") + "secrets: {a: {file: ./password.txt}}\n",
        service("redis", "secrets: [a], profiles: [other]"),
        service("redis", "command: --loadmodule /usr/local/lib/redis/modules/rejson.so"),
        service("redis", "command: --loadmodule /m/a.so, volumes: ['./m:/m']"),
        service("redis", "command: --loadmodule /app/target/a.so, volumes: ['.:/app']"),
        service("redis", TLS),
        service("redis", "command: --tls-cert-file /unused"),
        service("redis", "command: --rename-command hgetex a"),
        service("redis:7.4", "command: --rename-command keys '' --rename-command httl keys"),
        service("redis", "command: --unixsocketperm 0770 --repl-backlog-size 1mb"),
        service("redis", "mem_limit: 1.5GiB, stop_grace_period: 1d2h, cpus: .5, init: yes"),
        service("redis", JOB),
        awaited(PORT_7001, "[CMD, redis-cli, -p, '7001', ping]"),
        awaited(PORT_7001, "redis-cli -p `echo 7001` ping"),
        awaited(PORT_7001, "redis-cli ping || redis-cli -p 7001 ping"),
        awaited(PORT_7001, "redis-cli -h a ping"),
        two_networks("10.6.0.0/24, gateway: 10.6.0.254"),
        service("redis", "restart: '', network_mode: '', extra_hosts: {a: [10.0.0.1, 10.0.0.2]}"),
        service("redis:8", "command: --user app on +@json +hgetex"),
        service("redis", "command: --unixsocket /var/run/redis/a, tmpfs: [/run/redis]"),
        service("redis", "command: /c/redis.conf, volumes: ['conf:/c']")
            + "volumes: {conf: {external: true}}\n",
        service("redis", "command: /c/redis.conf, volumes: ['conf:/c']")
            + "volumes: {conf: {driver_opts: {type: none, o: bind, device: /srv/c}}}\n",
        service("busybox", "network_mode: 'container:vpn'"),
        service("redis", "extra_hosts: ['a:host-gateway', 'b=[::1]', 'c:::1'], dns: 1.1.1.1"),
        service("redis", "mem_limit: 1g, deploy: {resources: {limits: {memory: 1024M}}}"),
        service("redis", "security_opt: [a]") + "  h: {extends: g, security_opt: [a]}\n",
    ] {
        let (_, printed) = check("may-start", &bitnami("redis", OPEN, OPEN, &more));
        assert!(!printed.contains("error:"), "{more}{printed}");
    }
}

#[test]
fn masterauth_is_needed_only_with_replicas() {
    let server = "image: redis, command: --cluster-enabled yes --requirepass a";
    let nodes = ["a", "b", "c", "d", "e", "f"].map(|it| format!("  {it}: {{{server}}}\n")).concat();
    for replicas in [0, 1] {
        let job = format!(
            "image: redis, depends_on: [a, b, c, d, e, f], command: 'redis-cli -a a --cluster create \
             a:6379 b:6379 c:6379 d:6379 e:6379 f:6379 --cluster-replicas {replicas} --cluster-yes'"
        );
        let (_, printed) = check("masterauth", &format!("services:\n{nodes}  job: {{{job}}}\n"));
        assert_eq!(printed.contains("error: requirepass is set"), replicas == 1, "{printed}");
    }
}

#[test]
fn a_range_of_host_ports_is_published_twice_only_if_it_runs_out() {
    let publishing = |name| format!("  {name}: {{image: redis, ports: ['7000-7001:6379']}}\n");
    for (names, is_twice) in [(&["g", "h"][..], false), (&["g", "h", "i"], true)] {
        let more: String = names.iter().map(publishing).collect();
        let (code, printed) = check("range", &bitnami("redis", OPEN, OPEN, &more));
        assert_eq!(
            (code != 0, printed.contains("published twice")),
            (is_twice, is_twice),
            "{printed}"
        );
    }
    let more = publishing(&"g") + "  h: {image: redis, ports: ['7000:6379']}\n";
    let (code, printed) = check("range", &bitnami("redis", OPEN, OPEN, &more));
    assert_eq!(code, 0, "{printed}");
}

/// A project that is quicker to check than a cluster.
fn beside_one_server(more: &str) -> String {
    format!("services:\n  a: {{image: redis}}\n{more}")
}

/// A server that waits for a job with this command.
fn after_job(command: &str) -> String {
    service("redis", "depends_on: {h: {condition: service_completed_successfully}}")
        + &format!("  h: {{image: busybox, command: {command}}}\n")
}

/// Compose 5.5.1 refuses each of these.
#[test]
fn keys_and_types_that_compose_refuses_are_reported() {
    for (settings, cause) in [
        ("ports: ", "“ports”; expected: list"),
        ("volumes: ", "“volumes”; expected: list"),
        ("environment: ", "“environment”; expected: mapping"),
        ("restart: ", "“restart”; expected: text"),
        ("cap_add: NET_ADMIN", "“cap_add”; expected: list"),
        ("command: [redis-server, --port, 7001]", "value of “command”"),
        ("healthcheck: {test: redis-cli ping, start-period: 5s}", "know “start-period”"),
        ("deploy: {resources: {memory: 1g}}", "know “memory”"),
        ("ports: [{target: 6379, publish: 7000}]", "know “publish”"),
        ("tty: true}\nnetworks: {n: {subnet: 10.1.0.0/16}", "know “subnet”"),
        ("depends_on: {a: {restart: true}}", "has no “condition”"),
        ("depends_on: {a: }", "“a”; expected: mapping"),
        ("depends_on: [h]}\n  h: {image: redis, profiles: [other]", "no service h"),
        ("ulimits: {nofile: {soft: 65535}}", "has no “hard”"),
        ("network_mode: host, networks: [default]", "cannot be combined"),
        ("volumes: ['']", "value of “volumes”"),
        ("volumes: ['${UNSET_FOLDER}:/data']", "value of “volumes”"),
        ("develop: {watch: [{action: sync, path: .}]}", "has no “target”"),
        ("depends_on: [a, a]", "already listed"),
        ("container_name: g", "value of “container_name”"),
        ("pull_policy: IfNotPresent", "value of “pull_policy”"),
        ("extra_hosts: [db]", "value of “extra_hosts”"),
        ("ports: ['7000: 6379']", "value of “ports”"),
        ("attach: 1", "value of “attach”"),
        ("dns: [null]", "“dns”; expected: text"),
        ("mem_limit: '${UNSET_LIMIT}'", "value of “mem_limit”"),
        ("mem_limit: 1g, deploy: {resources: {limits: {memory: 2g}}}", "cannot be combined"),
        ("volumes_from: [z]", "no service z"),
        ("tty: true}\nsecrets: {s: {name: s}", "has no “file”"),
        ("tty: true}\nvolumes: {v: {external: true, driver: local}", "cannot be combined"),
    ] {
        assert_exits("schema", &beside_one_server(&service("redis", settings)), cause);
    }
}

#[test]
fn bad_names_hidden_directives_and_files_that_a_folder_lacks_are_reported() {
    let mounting =
        |command| service("redis", &format!("command: {command}, volumes: ['./conf:/c:ro']"));
    for (more, cause) in [
        (service("", ""), "value of “image”"),
        (service("redis:${UNSET_TAG}", ""), "value of “image”"),
        (service("Redis:7", ""), "value of “image”"),
        (service("redis", "volumes: ['./conf:conf']"), "value of “volumes”"),
        (service("docker.io/library/redis", "command: redis-sever"), "needs redis-sever"),
        (service("redis", "command: /start.sh"), "/start.sh"),
        (service("redis:7.4", "command: --set-max-listpack-value many"), "set-max-listpack-value"),
        (service("redis:8", "command: --user app on +@reads"), "Unknown command or category"),
        (service("redis:8", "command: --lookahead 0"), "must be between 1"),
        (service("valkey/valkey", "command: --log-format yaml"), "log-format"),
        (service("redis:7.0", "command: --watchdog-period 500ms"), "parsed into an"),
        (service("redis:7.0", "command: --watchdog-period -1"), "must be between 0"),
        (service("redis:7.0", "command: --use-exit-on-panic true"), "must be 'yes'"),
        (service("redis:7.0", "command: --key-load-delay 1 2"), "wrong number"),
        (service("redis", "command: /a.sh, volumes: ['./lost.sh:/a.sh']"), "/a.sh"),
        (after_job("sh -c 'exit 1'"), "never starts"),
        (after_job("sleep infinity"), "never starts"),
        (mounting("/c/start.sh"), "/c/start.sh"),
        (mounting("--loadmodule /c/a.so"), "/c/a.so: No such file"),
        (mounting("sh -c 'tune; exec redis-server /c/redis.conf'"), "/c/redis.conf"),
    ] {
        assert_exits("lacking", &beside_one_server(&more), cause);
    }
}

#[test]
fn a_working_cluster_passes_beside_unusual_services_that_start() {
    let waiting = |image, wait| {
        service(image, "") + &format!("  h: {{image: redis, depends_on: {{g: {{{wait}}}}}}}\n")
    };
    for more in [
        service("redis", "command: , deploy: , networks: {default: }, healthcheck: {x-a: 1}"),
        service("redis", "volumes: ['undeclared:/data'], profiles: [other]"),
        service("redis", "pre_start: [{command: 'true'}]"),
        service("redis:7.0", "command: --key-load-delay -5 --use-exit-on-panic YES"),
        service("acme/cache", "command: redis-server /etc/in-the-image.conf"),
        service("redis", "command: /c/other.conf, volumes_from: [h]")
            + "  h: {image: busybox, volumes: ['./conf:/c']}\n",
        service("redis", "volumes: ['./d:/data']")
            + "  h: {image: redis, volumes: ['./d:/data']}\n",
        service(
            "redis",
            "command: /c/made.conf, volumes: ['./conf:/c'], \
            depends_on: {h: {condition: service_completed_successfully}}",
        ) + "  h: {image: busybox, volumes: ['./conf:/c'], command: touch /c/made.conf}\n",
        after_job("chown -R 999 /data"),
        waiting("acme/app", "condition: service_healthy"),
        waiting("redis", "condition: service_healthy, required: false"),
    ] {
        let (code, printed) = check("unusual", &bitnami("redis", OPEN, OPEN, &more));
        assert_eq!(code, 0, "{more}{printed}");
    }
}

#[test]
fn nodes_with_an_unknown_image_or_configuration_get_no_verdict() {
    const SERVER: &str = "command: redis-server --cluster-enabled yes";
    const READER: &str = "command: redis-server /c/redis.conf --cluster-enabled yes";
    for (node, what) in [
        (format!("image: acme/cache, {SERVER}"), "“image: acme/cache”"),
        (format!(r#"build: {{dockerfile_inline: "FROM redis\nRUN tune"}}, {SERVER}"#), "“build”"),
        (format!("image: redis, volumes: ['/srv/elsewhere:/c'], {READER}"), "“redis.conf”"),
        (format!("image: acme/redis, {READER}"), "“redis.conf”"),
    ] {
        let nodes = ["a", "b", "c"].map(|name| format!("  {name}: {{{node}}}\n")).concat();
        let job = "image: redis, depends_on: [a, b, c], \
            command: 'redis-cli --cluster create a:6379 b:6379 c:6379 --cluster-yes'";
        let (code, printed) = check("unknown", &format!("services:\n{nodes}  job: {{{job}}}\n"));
        assert!(code == 2 && printed.contains(what), "{node}: {printed}");
    }
}
