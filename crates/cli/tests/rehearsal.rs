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
    let two = "redis-cli -h 10.0.0.2 config set hz 20\nredis-cli -h 10.0.0.2 config set hz 10\n";
    write("long.sh", &two.repeat(6));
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

/// Six nodes with one configuration file in a mounted folder, a restart policy, and addresses that Docker chooses.
const PROJECT: &str = "--lab ../compose/start-order";
const LISTING: &str = "--state healthy.txt --conf cluster-node-timeout+2000";
const PODS: &str = "--state ../pasted/pods-without-persistence/state.txt";
/// `all ARGS` runs redis-cli in each container of the project. It adds no line.
const ALL: &str = r#"all() { for n in alpha beta gamma delta epsilon zeta; do docker exec $n redis-cli "$@"; done; }; "#;

/// Rehearses each script without failures, and expects an exit code and a part of the result.
#[track_caller]
fn assert_results(name: &str, flags: &str, expected: &[(&str, i32, &str)]) {
    let mismatch = |(script, code, part): &(&str, i32, &str)| {
        let (got, it) =
            rehearse(name, &format!("{ALL}{script}"), &format!("{flags} --undisturbed"));
        let text = json!([it["headline"], it["notes"], it["error"]]);
        (got != *code || !has(&text, part)).then(|| format!("{script}: {got} {text}\n"))
    };
    let wrong: String = expected.iter().filter_map(mismatch).collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn a_change_is_found_however_it_is_sent() {
    let set = "config set cluster-replica-no-failover";
    for script in [
        format!(
            ":\nfor v in yes no; do redis-cli --cluster call 10.0.0.1:6379 {set} $v; sleep 40; done"
        ),
        format!(
            ":\necho {set} yes | redis-cli -h 10.0.0.2 -p 6380\nredis-cli -h 10.0.0.2 -p 6380 ping"
        ),
    ] {
        let flags = &format!("{LISTING} --write-rate 1");
        let (code, report) = rehearse("sent.sh", &script, flags);
        assert_eq!(json!([code, report["exposed_lines"]]), json!([1, [2]]), "{script}");
    }
}

#[test]
fn only_a_command_that_has_an_effect_is_a_step() {
    for (command, is_step) in [
        ("acl setuser new", true),
        ("client pause 500", true),
        ("client kill type normal", true),
        ("-c set a 1", true),
        ("cluster forget $(redis-cli -h 10.0.0.3 -p 6380 cluster myid)", true),
        ("--cluster set-timeout 10.0.0.1:6379 3000", true),
        ("config set hz 10", false),
        ("--cluster check 10.0.0.1:6379 > out.txt", false),
    ] {
        let script = format!("redis-cli -h 10.0.0.1 {command}");
        let (_, report) = rehearse("step.sh", &script, &format!("{LISTING} --undisturbed"));
        assert_eq!(report["steps"].as_u64().map(|it| 0 < it), Some(is_step), "{command}: {report}");
    }
}

#[test]
fn a_crash_while_a_file_is_edited_is_exposed_at_the_edit() {
    let script = "sed -i '/appendonly/s/yes/no/' conf/node.conf\necho edited > log\nsleep 5\n\
                  sed -i '/appendonly/s/no/yes/' conf/node.conf";
    let (code, report) = rehearse("edit.sh", script, PROJECT);
    assert_eq!(json!([code, report["exposed_lines"]]), json!([1, [1]]), "{report}");
}

#[test]
fn each_node_is_restarted_from_its_files() {
    assert_results(
        "restart.sh",
        PROJECT,
        &[
            ("all config set masterauth pw1 requirepass pw1", 1, "requirepass (line 1)"),
            ("all acl setuser app on '>pw1' +@all", 1, "user “app” can no longer log in"),
            (":\necho requirepass pw1 >> conf/node.conf", 1, "requirepass (line 2)"),
            ("echo masterauth pw1 >> conf/node.conf", 1, "cannot sync"),
            ("echo min-replicas-to-write 2 >> conf/node.conf", 1, "stay down"),
            ("echo no-such-directive 1 >> conf/node.conf", 1, "does not start"),
            ("rm conf/node.conf", 1, "does not start"),
            ("all config set appendonly no", 1, "Data is lost"),
        ],
    );
}

#[test]
fn a_correct_script_passes_and_says_what_was_tried() {
    assert_results(
        "correct.sh",
        PROJECT,
        &[
            (
                "all config set masterauth pw1 requirepass pw1; all -a pw1 config rewrite",
                0,
                "assumed to have permission",
            ),
            (
                "for s in masterauth requirepass; do all config set $s pw1; echo $s pw1 >> conf/node.conf; done",
                0,
                "6 of the 6 nodes",
            ),
            ("all acl setuser app on '>pw1' +@read; all config rewrite", 0, "Tried"),
            ("all config set slowlog-max-len 5 maxclients 20000", 0, "differ in maxclients"),
            (
                "for n in delta zeta; do docker compose up -d --force-recreate $n; sleep 9; done",
                0,
                "Tried",
            ),
            ("sleep 1\r\nsleep 1\r\n", 0, "CRLF"),
        ],
    );
    assert_results(
        "correct.sh",
        LISTING,
        &[
            (
                "c='redis-cli --cluster call 10.0.0.1:6379 config'; $c set masterauth pw1 requirepass pw1; REDISCLI_AUTH=pw1 $c rewrite",
                0,
                "new password",
            ),
            (
                "redis-cli --cluster reshard 10.0.0.1:6379 --cluster-from all --cluster-slots 40 --cluster-yes \
          --cluster-to $(redis-cli -h 10.0.0.1 cluster myid)",
                0,
                "Tried",
            ),
        ],
    );
}

#[test]
fn a_script_is_not_blamed_for_a_restart_that_did_harm_before() {
    assert_results(
        "earlier.sh",
        &format!("{LISTING} --conf save+\"\""),
        &[
            ("redis-cli -h 10.0.0.2 -p 6380 cluster failover", 0, "also without the script"),
            ("redis-cli -h 10.0.0.1 acl setuser app on nopass", 1, "log in"),
        ],
    );
}

#[test]
fn a_change_with_an_unknown_effect_cannot_pass() {
    assert_results(
        "effect.sh",
        PROJECT,
        &[
            (":\necho maxmemory 1gb >> conf/node.conf\necho >log", 2, "Line 2 changes maxmemory"),
            ("all config set maxmemory 9mb; all config set maxmemory 0", 2, "real memory use"),
            ("all config set client-output-buffer-limit 'replica 1mb 0 0'", 2, "real memory use"),
            ("all config set stop-writes-on-bgsave-error no", 2, "not simulated"),
            ("all config set maxclients 100", 2, "maxclients"),
            ("all acl setuser default -@hash", 2, "restricts the user"),
            ("echo dir /tmp/other >> conf/node.conf", 2, "Line 1"),
            ("echo loadmodule a.so >> conf/node.conf", 2, "loadmodule"),
            ("sed -i s/7.4.7/8.8.0/ compose.yaml", 2, "docker compose up -d alpha"),
            (
                "sed -i 's/restart:.*/mem_limit: 8m/' compose.yaml; docker compose up -d zeta",
                2,
                "mem_limit",
            ),
            ("docker cp conf/node.conf alpha:/conf/other.conf", 2, "other.conf"),
            ("docker stop zeta; : > data/zeta/dump.rdb; docker start zeta", 2, "dump.rdb"),
            ("rm -rf data/*/append*\nsleep 1", 2, "Line 1 changes data"),
            ("docker compose down; docker compose up -d", 2, "Docker may give"),
            ("find data -name '*.aof' -delete", 2, "Line 1"),
            (
                "docker rm -f delta zeta\ndocker compose up -d zeta delta",
                2,
                "At line 2, Docker may give",
            ),
            ("printf 'config set hz 20\\nconfig rewrite\\n' | redis-cli -p 7001", 2, "shares with"),
            (":\ndocker exec alpha redis-cli -c del user:1", 1, "Line 2 depends"),
        ],
    );
    let script = "redis-cli --cluster call 10.0.1.1:6379 config set maxmemory 4mb";
    assert_results(
        "effect.sh",
        "--state ../pasted/memory-limit/state.txt",
        &[(script, 2, "54.3 MB in use")],
    );
}

#[test]
fn a_refusal_ends_with_a_line_that_can_be_rehearsed() {
    for (flags, script, expected) in [
        (
            LISTING,
            "ssh -p 22 me@10.0.0.2 'sudo systemctl restart redis@6380'",
            "docker restart cluster-redis-10-0-0-2-6380-1",
        ),
        (
            LISTING,
            "h=10.0.0.3; ssh $h service redis-server stop",
            "docker stop cluster-redis-10-0-0-3-1",
        ),
        (
            LISTING,
            "ssh 10.0.0.2 redis-cli -p 6380 cluster failover",
            "10-0-0-2-6380-1 redis-cli -p 6380 cluster failover",
        ),
        (LISTING, "sudo systemctl restart redis_6380", "-6380-1"),
        (PODS, "kubectl -n prod delete pod cache-3", "docker restart cluster-redis-10-8-2-10-1"),
        (
            PODS,
            "kubectl exec -it pod/cache-1 -c redis -- redis-cli echo 'a; b'",
            "10-8-1-10-1 redis-cli echo 'a; b'",
        ),
        (PODS, "kubectl rollout restart sts/cache", "for pod in cluster-redis-10-8-0-10-1 "),
        (PROJECT, "docker cp alpha:/data/dump.rdb backup.rdb", "true"),
    ] {
        let flags = format!("{flags} --undisturbed");
        let (code, refusal) = rehearse("instead.sh", script, &flags);
        let line =
            refusal["error"].as_str().and_then(|it| it.split_once("\n    ")).map_or("", |it| it.1);
        assert!(code == 2 && line.contains(expected), "{script}: {refusal}");
        let (code, report) = rehearse("instead.sh", line, &flags);
        assert!(code == 0 && !has(&report["notes"], "failed"), "{line}: {report}");
    }
}

#[test]
fn a_pass_fits_on_a_screen() {
    write("short.sh", "docker compose exec host-1a redis-cli config set hz 20");
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command.current_dir(env!("CARGO_TARGET_TMPDIR")).envs([("COLUMNS", "80"), ("LANG", "C")]);
    let output = command
        .args("check --lab three-hosts --seeds 1 --during short.sh".split(' '))
        .output()
        .expect("it runs");
    let text = crate::support::text(&[output.stdout, output.stderr].concat());
    let fits = text.lines().count() <= 24 && text.lines().all(|it| it.chars().count() <= 80);
    assert!(output.status.success() && fits && text.contains("Tried in simulation"), "{text}");
}

#[test]
fn cluster_call_is_judged_like_a_loop() {
    let expected = [
        ("redis-cli --cluster call 10.0.0.1:6379 config set hertz 5", 2, "line 1 failed"),
        ("redis-cli --cluster call 10.0.0.1:6379 script flush", 1, "Line 1 depends"),
    ];
    assert_results("cluster_call_is_judg.sh", LISTING, &expected);
}

#[test]
fn a_change_of_what_a_listing_does_not_show_cannot_pass() {
    let expected = [
        ("redis-cli --cluster call 10.0.0.1:6379 config set appendonly no", 2, "already has"),
        ("redis-cli --cluster call 10.0.0.1:6379 acl deluser app", 2, "no users"),
        ("redis-cli -h 10.0.0.1 acl setuser app off", 2, "no users"),
    ];
    assert_results("a_change_of_what_a_l.sh", LISTING, &expected);
}

#[test]
fn a_ping_period_must_stay_below_the_timeout() {
    let expected = [
        ("redis-cli -h 10.0.0.1 config set repl-ping-replica-period 120", 2, "Line 1 changes"),
        ("redis-cli -h 10.0.0.1 config set repl-ping-replica-period 5", 0, "Tried"),
    ];
    assert_results("a_ping_period_must_s.sh", LISTING, &expected);
}

#[test]
fn a_pass_names_new_acl_passwords_and_reads_but_no_saved_user() {
    let script = "c='redis-cli -h 10.0.0.1'; $c acl setuser app on '>pw1'\n\
                  $c acl setuser app resetpass '>pw2'\n$c config rewrite\n$c dbsize";
    let (code, report) = rehearse("notes.sh", script, &format!("{LISTING} --undisturbed"));
    let said = ["from line 2 on", "Line 4 reads", "differ in"].map(|it| has(&report["notes"], it));
    assert_eq!((code, said), (0, [true, true, false]), "{report}");
}
