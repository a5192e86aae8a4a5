//! Tests that `check` withholds its verdict when a project or a pasted text shows something relevant that is not
//! simulated.

use crate::verdicts::{cases, has, json_of, write};
use serde_json::Value;
use std::path::Path;

const SERVER: &str = "redis-server /etc/redis/redis.conf";
const SUPERVISOR: &str = "command: supervisord -c /etc/redis/supervisord.conf";
const RESTART: &str = "docker compose restart a2";
const RECREATE: &str = "docker compose up -d --force-recreate a2";

fn input(name: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/what-if");
    std::fs::read_to_string(folder.join(name)).expect("a file")
}

/// Writes the template project with these keys for each node and these replacements. Returns its flag.
fn project(name: &str, keys: &str, edits: &[(&str, &str)]) -> String {
    std::fs::create_dir_all(Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("gaps-{name}")))
        .expect("a folder");
    for file in ["compose.yaml", "redis.conf", "supervisord.conf", "lab.json"] {
        let text = input(&format!("template/{file}"))
            .replace("init: false # varies", &keys.replace('\n', "\n  "));
        write(
            &format!("gaps-{name}/{file}"),
            &edits.iter().fold(text, |text, (old, new)| text.replace(old, new)),
        );
    }
    format!("--lab $TMP/gaps-{name}")
}

fn during(name: &str, keys: &str, script: &str) -> String {
    write(&format!("gaps-{name}.sh"), script);
    format!("{} --undisturbed --during $TMP/gaps-{name}.sh", project(name, keys, &[]))
}

fn listing(name: &str, text: &str) -> String {
    write(&format!("gaps-{name}.txt"), text);
    format!("--state $TMP/gaps-{name}.txt")
}

fn wrapper(step: &str) -> String {
    format!("command: sh -c '{step}; exec {SERVER}'")
}

#[track_caller]
fn verdict(flags: &str) -> Value {
    let (code, report) = json_of(&format!("check --no-fix {flags}"));
    assert!(code < 2 && report["no_verdict"].is_null(), "{flags}: {report}");
    report
}

#[track_caller]
fn assert_withheld(flags: &str, cause: &str) {
    let (code, report) = json_of(&format!("check --no-fix {flags}"));
    assert!(code == 2 && has(&report["error"], cause), "{cause}: {report}");
}

#[test]
fn files_that_a_restart_loses_withhold_the_verdict_only_if_something_restarts() {
    for (keys, cause) in [
        (wrapper("rm -f /data/nodes.conf"), "rm /data/nodes.conf"),
        (wrapper("rm -rf /data/*"), "compose.yaml:8"),
        (wrapper("if [ -f dump.rdb ]; then mv dump.rdb old; fi"), "dump.rdb"),
        (wrapper("find /data -name \"*.aof*\" -delete"), "appendonlydir"),
        (wrapper("find . -type f -exec rm {} +"), "find"),
        (wrapper("true > nodes.conf"), "> /data/nodes.conf"),
        ("tmpfs: ['/data:size=1g']".into(), "tmpfs /data"),
        ("volumes: ['.:/etc/redis', {type: tmpfs, target: /data}]".into(), "tmpfs /data"),
    ] {
        let lab = project("lost", &keys, &[]);
        verdict(&lab);
        assert_withheld(&format!("{lab} --also new-address"), cause);
        assert_withheld(&format!("{lab} --also crash"), cause);
        assert_eq!(json_of(&format!("search {lab}")).0, 2);
        assert_withheld(&during("lost", &keys, RESTART), cause);
        assert_withheld(&project("lost", &format!("{keys}\nrestart: always"), &[]), cause);
    }
}

#[test]
fn a_wrapper_that_keeps_the_data_keeps_the_verdict() {
    for step in ["rm -f /data/*.pid", "[ -f ready ] || { rm -f nodes.conf; touch ready; }"] {
        verdict(&project("kept", &(wrapper(step) + "\nrestart: always"), &[]));
    }
}

#[test]
fn any_supervisor_adds_crash_cases() {
    let crashes = |report: &Value| cases(report).filter(|it| it["fault"] == "crash").count();
    for (keys, count) in [
        ("deploy: {restart_policy: {condition: on-failure}}".into(), 6),
        ("deploy: {restart_policy: {condition: none}}".into(), 0),
        (format!("command: sh -c 'while true; do {SERVER}; sleep 1; done'"), 6),
        (format!("command: sh -c 'until {SERVER}; do sleep 1; done'"), 6),
        (wrapper("true"), 0),
        (SUPERVISOR.into(), 6),
    ] {
        let report = verdict(&project("crash", &keys, &[]));
        assert!(crashes(&report) == count && report["passed"] == (count == 0), "{keys}: {report}");
        assert!(cases(&report).any(|it| it["target"] == "rack"), "{keys}: {report}");
    }
    let once = project("crash", SUPERVISOR, &[("command=", "autorestart=false\ncommand=")]);
    assert_eq!(crashes(&verdict(&once)), 0);
    let shutdown = "docker compose exec -T a2 redis-cli shutdown";
    assert_withheld(&during("crash", SUPERVISOR, shutdown), "autorestart");
}

#[test]
fn a_script_that_moves_a_servers_files_gets_no_verdict() {
    for name in ["dir", "dbfilename", "appenddirname", "appendfilename", "cluster-config-file"] {
        for start in [RESTART, RECREATE] {
            assert_withheld(
                &during("moved", "", &format!("echo {name} other >> redis.conf\n{start}")),
                name,
            );
        }
    }
    verdict(&during("moved", "", RECREATE));
}

#[test]
fn data_outside_the_volume_matters_only_when_the_container_is_recreated() {
    for conf in ["/data/nodes.conf", "nodes.conf"] {
        let keys = format!("command: {SERVER} --dir /tmp --cluster-config-file {conf}");
        verdict(&during("outside", &keys, RESTART));
        assert_withheld(&during("outside", &keys, RECREATE), "dir /tmp");
    }
}

#[test]
fn releases_whose_compatibility_is_not_simulated_get_no_verdict() {
    let mixed = |most: &str, one: &str| {
        let node = format!("a2: {{ image: '{one}',");
        project("mixed", &format!("image: {most}"), &[("a2: {", &node)])
    };
    for (most, one) in [
        ("redis:7.4", "redis:7.2"),
        ("redis:7.0", "redis:6.2"),
        ("redis:8.8", "redis:8.0"),
        ("valkey/valkey:9", "valkey/valkey:8"),
    ] {
        assert_withheld(&mixed(most, one), one);
        let script = format!("sed -i 's,{most}$,{one},' compose.yaml\ndocker compose up -d a2");
        assert_withheld(&during("mixed", &format!("image: {most}"), &script), one);
    }
    verdict(&mixed("redis:7.2.4", "redis:7.2.5"));
    verdict(&mixed("redis:7.0", "redis:7.2"));
}

#[test]
fn ignored_settings_that_matter_get_no_verdict() {
    let renamed = |name: &str| {
        project("ignored", &format!("command: {SERVER} --rename-command {name} x"), &[])
    };
    assert_withheld(&renamed("psync"), "rename-command PSYNC");
    verdict(&renamed("flushall"));
    assert_withheld(&during("ignored", "stop_signal: SIGKILL", RESTART), "stop_signal");
    let mounts =
        "volumes: ['.:/etc/redis', './redis.conf:/opt/bitnami/redis/mounted-etc/overrides.conf']";
    let keys = format!("{mounts}\ncommand: redis-server --cluster-enabled yes");
    assert_withheld(&project("ignored", &keys, &[]), "overrides.conf");
}

#[test]
fn output_beside_a_listing_is_simulated_or_withholds_the_verdict() {
    let with = |text: &str| listing("beside", &(input("healthy.txt") + text));
    assert_withheld(&with("role:master\nconnected_slaves:0\n"), "connected_slaves:0");
    assert_withheld(&with("$ redis-cli -h 10.0.0.2 info\nconnected_slaves:0\n"), "not in sync");
    assert_eq!(verdict(&with("1) \"min-replicas-to-write\"\n2) \"1\"\n"))["passed"], false);
    assert_withheld(&with("We may use cluster-node-timeout 60000\n"), "cluster-node-timeout");
    verdict(&with("role:master\nconnected_slaves:1\nrole:slave\nconnected_slaves:0\n"));
    assert_eq!(verdict(&with("/etc/redis/a.conf:12:min-replicas-to-write 1\n"))["passed"], false);
    assert_eq!(
        verdict(&with("redis 7 redis-server --cluster-replica-no-failover yes\n"))["passed"],
        false
    );
    assert_withheld(&with("role:master\nmin_slaves_good_slaves:1\n"), "min-replicas-to-write");
    assert_withheld(&with("slave\n10.0.0.1\n6379\nconnect\n-1\n"), "ROLE: connect");
    assert_withheld(&with("rdb_last_bgsave_status:err\n"), "bgsave_status");
    assert_withheld(&with("(error) MISCONF Errors writing to the AOF file\n"), "MISCONF");
    verdict(&with("Please save this.\na.conf:# min-replicas-to-write 3\n"));
    verdict(&with("min-replicas-to-write\n0\n"));
}

#[test]
fn a_nodes_own_nofailover_flag_counts_in_any_order() {
    let first = input("healthy.txt");
    let own = first.replace("myself,", "").replacen("slave", "myself,slave,nofailover", 1);
    for text in [format!("{first}\n{own}"), format!("{own}\n{first}")] {
        assert_eq!(verdict(&listing("nofailover", &text))["passed"], false);
    }
}

#[test]
fn a_table_of_workers_gives_the_zones() {
    let table = "NAME STATUS ROLES AGE VERSION ZONE\nw1 Ready <none> 3d v1.29.1 a\n\
                 w2 Ready <none> 3d v1.29.1 a\nw3 Ready <none> 3d v1.29.1 b\n";
    let pod = |(worker, n): (u8, u8)| {
        format!("redis-{worker}{n} 1/1 Running 0 3d 10.244.{worker}.{n} w{worker}\n")
    };
    let pods = [(1, 5), (1, 6), (2, 5), (2, 6), (3, 5), (3, 6)].map(pod).concat();
    let report = verdict(&listing("zones", &(input("pods.txt") + &pods + table)));
    assert!(
        cases(&report).any(|it| it["target"] == "a" && it["verdict"] == "stays-down"),
        "{report}"
    );
    assert_withheld(&listing("zones", &(input("pods.txt") + table)), "--zone");
}

#[test]
fn skipped_lines_and_tls_are_in_the_headline() {
    let skipped = listing("skipped", &(input("healthy.txt") + "yes\n"));
    // The files must exist, but their contents are not read.
    let files = ["cert", "key", "ca-cert"].map(|it| format!("--tls-{it}-file /etc/redis/lab.json"));
    let files = files.join(" ");
    let tls = project("tls", &format!("command: {SERVER} --tls-replication yes {files}"), &[]);
    for (flags, part) in [(skipped, "may change this: 7"), (tls, "TLS")] {
        let headline = &verdict(&flags)["headline"];
        assert!(has(headline, part) && !has(headline, "survives"), "{headline}");
    }
    let script = format!("echo 'tls-replication yes' >> redis.conf; {RESTART}");
    assert_withheld(&during("tls", "", &script), "tls-replication");
}

#[test]
fn shared_data_files_and_a_read_only_directory_get_no_verdict() {
    let own_file = ["a1", "b1", "c1", "a2", "b2", "c2"].map(|node| {
        let old = format!("{node}: {{ <<: *node");
        (format!("{old}, command: {SERVER} --cluster-config-file {node}.conf"), old)
    });
    let edits = own_file.each_ref().map(|(new, old)| (old.as_str(), new.as_str()));
    let keys = "volumes: ['.:/etc/redis', './data:/data']\nrestart: always";
    assert_withheld(&project("shared", keys, &edits), "shares its data files");
    let keys = format!("read_only: true\ncommand: {SERVER} --dir /tmp");
    assert_withheld(&project("shared", &keys, &[]), "read_only");
    verdict(&project("shared", "read_only: true", &[]));
}

#[test]
fn masters_that_exchange_their_addresses_leave_clients_without_a_route() {
    let script =
        "docker compose stop a1 b1; docker compose start b1; docker compose start a1; sleep 10";
    let swapped =
        script.replace("start b1; docker compose start a1", "start a1; docker compose start b1");
    let cause = |script| verdict(&during("exchange", "", script))["undisturbed"]["cause"].clone();
    // Docker gives the lower address to the one that starts first, so exactly one order exchanges them.
    let causes = [cause(script), cause(&swapped)];
    assert!(causes.contains(&"no-address".into()) && causes.contains(&Value::Null), "{causes:?}");
}

#[test]
fn a_directive_that_is_left_out_withholds_the_verdict_or_is_in_the_headline() {
    let flags = |line: &str| format!("--state healthy.txt --conf {}", line.replace(' ', "+"));
    for line in [
        "bind 127.0.0.1 -::1",
        "bind localhost",
        "cluster-announce-ip 127.0.0.1",
        "slaveof 10.0.0.9 6379",
        "cluster-enabled no",
        "protected-mode yes",
        "port 0",
    ] {
        assert_withheld(&flags(line), line);
    }
    assert_withheld(&flags("rename-command cluster x"), "CLUSTER");
    for name in ["bind", "cluster-announce-ip", "loadmodule"] {
        let headline = &verdict(&flags(&format!("{name} 10.0.0.1")))["headline"];
        assert!(has(headline, name) && !has(headline, "survives"), "{headline}");
    }
    verdict(&(flags("protected-mode yes") + " --conf requirepass+a --conf masterauth+a"));
    verdict(&(flags("bind 127.0.0.1") + " --conf bind+0.0.0.0"));
    assert!(!has(&verdict(&flags("logfile a.log"))["headline"], "logfile"));
}

#[test]
fn a_script_may_turn_protected_mode_off_but_not_on() {
    let set =
        |value| format!("docker compose exec a1 redis-cli -e config set protected-mode {value}");
    verdict(&during("protected", "", &format!("set -e; {}; {RESTART}", set("no"))));
    assert_withheld(&during("protected", "", &set("yes")), "protected-mode yes");
    let script = format!("echo 'loadmodule a.so' >> redis.conf; {RESTART}");
    assert_withheld(&during("protected", "", &script), "loadmodule");
}

#[test]
fn a_replica_that_lags_behind_withholds_the_verdict() {
    let with = |info: &str| listing("lag", &format!("{}{info}\n", input("healthy.txt")));
    let replica = |rest| format!("role:master\nslave0:ip=10.0.0.2,port=6380,state=online,{rest}");
    assert_withheld(&with(&replica("offset=100,lag=55")), "lag=55");
    assert_withheld(
        &with(&replica("offset=100,lag=0\nmaster_repl_offset:900000000")),
        "offset=100",
    );
    assert_withheld(&with("role:slave\nmaster_last_io_seconds_ago:45"), "seconds_ago:45");
    verdict(&with(&replica("offset=899990000,lag=1\nmaster_repl_offset:900000000")));
    verdict(&with("role:slave\nmaster_last_io_seconds_ago:9"));
}

#[test]
fn a_script_that_depends_on_the_users_keys_says_so_in_the_headline() {
    for (args, is_named) in [
        ("--scan --pattern 'user:*'", true),
        ("-c del user:1", true),
        ("function flush", true),
        ("ping", false),
    ] {
        let script = format!("docker compose exec a1 redis-cli {args}");
        let headline = &verdict(&during("keys", "", &script))["headline"];
        assert_eq!(has(headline, "your own keys"), is_named, "{headline}");
        assert_ne!(has(headline, "changes nothing"), is_named, "{headline}");
    }
}

#[test]
fn a_volume_named_like_a_drive_gets_no_verdict() {
    assert_withheld(&project("drive", "volumes: ['.:/etc/redis', 'd:/data']", &[]), "d:/data");
}

#[test]
fn a_low_limit_of_open_files_gets_no_verdict() {
    assert_withheld(&project("nofile", "ulimits: { nofile: 40 }", &[]), "nofile: 40");
    verdict(&project("nofile", "ulimits: { nofile: { soft: 40, hard: 65535 } }", &[]));
}

#[test]
fn a_server_that_cannot_write_or_start_again_gets_no_verdict() {
    for mount in ["'./data:/data:z,ro'", "{ type: volume, target: /data, read_only: true }"] {
        let keys = format!(
            "volumes: ['.:/etc/redis', {mount}]\n{}",
            wrapper("mkdir -p $$HOSTNAME; cd $$HOSTNAME")
        );
        assert_withheld(&project("start", &keys, &[]), "/data:ro");
    }
    let start = |step| project("start", &format!("restart: always\n{}", wrapper(step)), &[]);
    assert_withheld(&start("mkdir /data/logs || exit 1"), "only the first time");
    verdict(&start("mkdir -p /data/logs || exit 1"));
    verdict(&start("mkdir /data/logs"));
}

#[test]
fn a_slot_that_is_reassigned_without_being_found_empty_may_have_the_users_keys() {
    for (check, is_named) in [("", true), ("cli a1 countkeysinslot $s", false)] {
        let script = format!(
            "cli() {{ n=$1; shift; docker compose exec -T $n redis-cli cluster \"$@\"; }}\ns=$((40*50))\n{check}\n\
             for m in b1 a1 c1; do cli $m setslot $s node $(cli b1 myid); done; cli b1 bumpepoch"
        );
        let headline = &verdict(&during("reassign", "", &script))["headline"];
        assert_eq!(has(headline, "your own keys"), is_named, "{headline}");
    }
}
