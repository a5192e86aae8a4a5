//! `slotlab check --during`.

use crate::verdicts::{cases, has, json_of, slotlab, write};
use serde_json::{Value, json};

const EXAMPLES: &str = "../../../examples/procedures";

fn rehearse(name: &str, script: &str, flags: &str) -> (i32, Value) {
    write(name, script);
    json_of(&format!("check --during $TMP/{name} {flags}"))
}

fn example(name: &str, flags: &str) -> (i32, Value) {
    json_of(&format!("check --lab {EXAMPLES} --during {EXAMPLES}/{name}.sh {flags}"))
}

#[test]
fn moving_a_sole_replica_is_exposed_at_its_line() {
    let script = "# swap\nsleep 1\nredis-cli -h 10.0.0.2 -p 6380 cluster replicate c6867cf9b1b936c2ab8848b2ac946a28946e1bfd\n\
                  redis-cli -h 10.0.0.1 -p 6380 cluster replicate fc4d19105c1f9fa640b6068c973266b2102cc54b\nsleep 10\n";
    let (code, report) = rehearse("swap.sh", script, "--state swap.txt --record $TMP/swap");
    assert_eq!(
        json!([code, report["undisturbed"]["verdict"], report["exposed_lines"]]),
        json!([1, "stays-up", [3, 4]])
    );
    let loses_shard =
        |it: &&Value| it["line"] == 4 && it["target"] == "10.0.0.3:6379" && it["data_lost"] == true;
    assert_eq!(cases(&report).filter(loses_shard).count(), 1, "{report}");
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("swap");
    let files: Vec<_> =
        std::fs::read_dir(&folder).expect("a folder").flatten().map(|it| it.file_name()).collect();
    assert!(3 <= files.len());
    for file in files {
        assert_eq!(slotlab(&format!("replay $TMP/swap/{}", file.display())).0, 0, "{file:?}");
    }
    std::fs::remove_dir_all(folder).expect("it is ours");
}

#[test]
fn a_script_that_is_not_simulated_to_its_end_gets_no_verdict() {
    for script in [
        "sleep 1\nssh 10.0.0.1 reboot || true",
        "echo 'logfile /var/log/redis/redis.log' >> redis.conf\ndocker compose restart host-1a",
        "sleep 1\nwhile true; do sleep 60; done",
        "sleep 1\ndocker restart misspelt\necho done",
    ] {
        let (code, report) = rehearse("unknown.sh", script, "--lab three-hosts --write-rate 1");
        assert!(
            code == 2 && report["no_verdict"] == "script" && has(&report["error"], "ine 2"),
            "{report}"
        );
    }
}

#[test]
fn harm_without_a_failure_is_found() {
    for (script, headline) in [
        ("redis-cli -h 10.0.0.1 flushall", "loses data"),
        ("redis-cli -h 10.0.0.1 cluster delslots 77", "leaves the cluster down"),
        ("redis-cli -h 10.0.0.1 client pause 8000 write", "exceeds a limit"),
        ("redis-cli -h 10.0.0.1 acl setuser default off", "leaves the cluster down"),
        ("redis-cli -h 10.0.0.1 config set maxmemory 1", "leaves the cluster down"),
        (
            "for rule in - +; do redis-cli -h 10.0.0.1 acl setuser default $rule@write; sleep 8; done",
            "exceeds a limit",
        ),
        (
            "for k in $(redis-cli -h 10.0.0.1 --scan); do redis-cli -h 10.0.0.1 expire $k 600; done",
            "loses data",
        ),
        ("redis-cli -h 10.0.0.1 config set maxclients 10", "leaves the cluster down"),
        ("redis-cli -h 10.0.0.1 config set requirepass new", "breaks replication"),
        (
            "redis-cli -h 10.0.0.1 config set shutdown-on-sigterm nosave; docker compose restart redis-10-0-0-1",
            "loses data",
        ),
        ("redis-cli -h 10.0.0.1 acl setuser default -@read", "leaves the cluster down"),
        ("redis-cli -h 10.0.0.1 acl setuser default -cluster", "leaves the cluster down"),
        ("redis-cli -h 10.0.0.1 -p 6380 config set requirepass new", "different passwords"),
        ("redis-cli -h 10.0.0.1 acl setuser default -@string", "leaves the cluster down"),
        ("sleep 1\rexit 3", "exits with an error"),
    ] {
        let (code, report) =
            rehearse("harm.sh", script, "--state healthy.txt --undisturbed --max-downtime 5s");
        assert!(code == 1 && has(&report["headline"], headline), "{script}: {report}");
    }
}

#[test]
fn a_script_is_judged_by_the_layout_that_it_leaves() {
    let (code, report) = rehearse(
        "failover.sh",
        "redis-cli -h 10.0.0.2 -p 6380 cluster failover",
        "--state healthy.txt",
    );
    let after: Vec<_> =
        cases(&report).filter(|it| it["when"] == "after" && it["exposed"] == true).collect();
    assert_eq!(
        json!([code, after.len(), after[0]["target"], after[0]["cause"]]),
        json!([1, 1, "10.0.0.2", "no-majority"])
    );
    assert_eq!(
        rehearse("harmless.sh", "redis-cli -h 10.0.0.2 config set hz 20", "--state healthy.txt").0,
        0
    );
}

#[test]
fn a_wait_that_times_out_is_followed() {
    let script = "redis-cli -h 10.0.0.2 config set hz 20\nsleep 1\n\
                  for i in 1 2 3 4; do redis-cli -h 10.0.0.1 -p 6380 ping && exit; sleep 60; done\n\
                  redis-cli -h 10.0.0.3 flushall";
    let (code, report) = rehearse("timeout.sh", script, "--state healthy.txt");
    assert!(code == 1 && has(&report["headline"], "can lose data"), "{report}");
}

#[test]
fn only_the_careless_example_has_downtime() {
    let flags = "--undisturbed --max-downtime 0";
    assert_eq!(example("rolling-restart-careless", flags).0, 1);
    for (name, profile) in
        [("rolling-restart", ""), ("upgrade", ""), ("scale-in", " --profile four-shards")]
    {
        let (code, report) = example(name, &format!("{flags}{profile}"));
        assert!(code == 0 && Some(3) < report["steps"].as_u64(), "{name}: {report}");
    }
}

#[test]
fn a_setup_script_prepares_the_cluster_that_is_checked() {
    write("create.sh", "redis-cli --cluster create 127.0.0.1:700{1..3} --cluster-yes");
    let (code, report) = json_of("check --nodes 3 --empty --no-fix --setup $TMP/create.sh");
    assert_eq!(json!([code, report["cases"][1]["cause"]]), json!([1, "no-replica"]));
}

#[test]
fn failures_that_take_turns_over_the_seeds_are_each_tried_at_every_line() {
    write("long.sh", &"redis-cli -h 10.0.0.2 config set hz 10\n".repeat(12));
    let line = "check --state healthy.txt --conf cluster-node-timeout+1000 --during $TMP/long.sh --seeds 3 --json";
    let (code, out, _) = slotlab(&format!("{line} --threads 3"));
    let report: Value = serde_json::from_str(&out).expect("JSON");
    assert_eq!((code, cases(&report).filter(|it| it["when"] == "during").count()), (0, 12 * 9));
    assert_eq!(out, slotlab(&format!("{line} --threads 1")).1);
}

#[test]
fn an_outage_is_in_the_headline_and_belongs_to_the_line_that_causes_it() {
    let script = "redis-cli -h 10.0.0.1 -p 6380 shutdown nosave\nsleep 5\nredis-cli -h 10.0.0.1 shutdown nosave\n\
                  redis-cli -h 10.0.0.2 config set hz 20";
    let (_, report) = rehearse("outage.sh", script, "--state healthy.txt --undisturbed");
    assert!(
        has(&report["headline"], "of downtime") && has(&report["notes"], "begins at line 3."),
        "{report}"
    );
}

#[test]
fn a_pasted_node_is_restarted_under_the_name_that_the_error_gives() {
    let flags = "--state healthy.txt --undisturbed";
    let error =
        rehearse("ssh.sh", "ssh 10.0.0.1 systemctl restart redis", flags).1["error"].to_string();
    let name = error
        .split(" (10.0.0.1:6380)")
        .next()
        .and_then(|it| it.rsplit(' ').next())
        .expect("a name");
    let (code, report) = rehearse("ssh.sh", &format!("docker restart {name}"), flags);
    assert!(code == 0 && Some(0) < report["steps"].as_u64(), "{error} {report}");
}

#[test]
fn a_server_that_no_longer_starts_is_named_with_its_error() {
    let script = "echo 'maxmemory 1.5gb' >> redis.conf; docker compose restart host-1b";
    let (code, report) = rehearse("invalid.sh", script, "--lab three-hosts --undisturbed");
    assert!(
        code == 1 && has(&report["notes"], "host-1b refuses its configuration: argument must be"),
        "{report}"
    );
}

#[test]
fn a_change_of_a_servers_address_gets_no_verdict() {
    for (name, value) in [
        ("bind", "127.0.0.1"),
        ("cluster-announce-port", "1234"),
        ("cluster-preferred-endpoint-type", "hostname"),
    ] {
        let script = format!("redis-cli -h 10.0.0.1 config set {name} {value}");
        let (code, report) = rehearse("address.sh", &script, "--state healthy.txt");
        assert!(code == 2 && has(&report["error"], name), "{report}");
    }
}
