//! `check`, `compare` and `search` with a client library. Times are those of the real libraries on Redis.

use crate::support;
use serde_json::{Value, json};
use std::path::Path;

/// Runs a command, on six nodes with a node timeout of 2 s unless it names a cluster.
fn slotlab(line: &str) -> (i32, String, String) {
    let mut words: Vec<String> = line.split_whitespace().map(|it| it.replace('~', " ")).collect();
    if !line.contains("--lab") && !line.contains("--nodes") {
        let cluster = ["--nodes", "6", "--replicas", "1", "--conf", "cluster-node-timeout 2000"];
        words.extend(cluster.map(String::from));
    }
    support::slotlab(&words.iter().map(String::as_str).collect::<Vec<_>>())
}

fn result(line: &str) -> (i32, Value) {
    let (code, out, err) = slotlab(&format!("{line} --json"));
    (code, serde_json::from_str(&out).unwrap_or_else(|_| panic!("{line}: {out} {err}")))
}

/// The exit code and the only case of a report.
fn case(id: &str, flags: &str) -> (i32, Value) {
    let (code, report) = result(&format!("check --seeds 5 --no-fix --case {id} {flags}"));
    (code, report["cases"][0].clone())
}

#[test]
fn killed_and_frozen_masters_take_as_long_as_with_the_real_libraries() {
    for (client, killed, frozen) in [
        ("lettuce:6.8", None, None),
        ("lettuce:7.7", Some((59_500, 60_500)), None),
        ("jedis:7.5", Some((4100, 9400)), Some((4400, 4600))),
        ("redis-py:5.2", Some((3500, 4400)), None),
        ("redis-py:5.2 --client-option socket_timeout=1", Some((3500, 4400)), Some((4200, 5300))),
        ("ioredis:6.2", Some((3600, 7200)), None),
        ("node-redis:5.12", None, None),
        ("go-redis:9.22", Some((56_400, 56_900)), Some((70_700, 70_900))),
    ] {
        for (id, real) in [("lose:node:7002", killed), ("pause:node:7002", frozen)] {
            let (code, case) = case(id, &format!("--client {client}"));
            let own = case.get("client_downtime_ms").expect("the field");
            let agrees = real.map_or(own.is_null(), |(min, max)| {
                own["min"].as_u64() <= Some(max) && Some(min) <= own["max"].as_u64()
            });
            assert!(agrees && code == i32::from(real.is_none()), "{client}: {code} {case}");
            assert!(case["downtime_ms"]["max"].as_u64().is_some_and(|it| it < 6000), "{case}");
        }
    }
}

#[test]
fn a_failure_that_does_not_touch_the_client_costs_it_nothing() {
    for flags in ["", "--write-rate 1", "--write-rate 500", "--latency 80"] {
        let (code, case) = case("lose:node:7005", &format!("--client lettuce:6.8 {flags}"));
        let zero = json!({"min": 0, "median": 0, "max": 0});
        assert_eq!((code, &case["client_downtime_ms"]), (0, &zero), "{flags}");
    }
    assert!(!case("lose:node:7005", "").1.to_string().contains("client"));
}

#[test]
fn the_headline_has_the_cause_and_options_that_work_as_printed() {
    let line = "check --seeds 2 --case lose:node:7001 --case pause:node:7002 --client lettuce:6.8";
    let (code, report) = result(line);
    assert!(code == 1 && report["headline"].to_string().contains("Lettuce 6.8 does not recover"));
    assert!(report["notes"][0].to_string().contains("slot map"), "{report}");
    assert_eq!(report, result(&format!("{line} --threads 1")).1);
    let mut fixed = line.to_owned();
    for (name, value) in report["client_fix"]["options"].as_object().expect("options") {
        fixed.extend([" --client-option ", name, "=", value.as_str().expect("a text")]);
    }
    assert_eq!(result(&fixed).0, 0, "{fixed}");
    let (_, out, _) = slotlab("check --seeds 1 --case pause:node:7001 --client node-redis:4");
    assert!(out.contains("no timeout ends the call") && out.contains("did not help"), "{out}");
}

#[test]
fn limits_wait_passwords_and_isolation_apply_to_the_client() {
    let limit =
        |time| case("lose:node:7002", &format!("--client lettuce:7 --max-downtime {time}")).0;
    assert_eq!([limit("20s"), limit("70s")], [1, 0]);
    let (code, waiting) = case("lose:node:7002", "--client jedis --wait 1");
    assert_eq!((code, &waiting["client_cause"]), (1, &json!("cluster-down")));
    let (code, isolated) =
        case("isolate:node:7002", "--client jedis --conf requirepass~pw;masterauth~pw");
    assert!(code == 0 && Some(0) < isolated["lost_writes"]["min"].as_u64(), "{isolated}");
}

#[test]
fn the_first_seed_shares_its_runs_with_no_other_master() {
    let line = "check --nodes 16 --replicas 1 --conf cluster-node-timeout~1000 --seeds 1 \
                --case lose:node:7001 --case lose:node:7004 --case lose:node:7005";
    let shared =
        |flags| result(&format!("{line} {flags}")).1["cases"][2]["shares_runs_with"].clone();
    assert_eq!([shared(""), shared("--client redis-py:5")], ["lose:node:7001", "lose:node:7004"]);
}

#[test]
fn compare_varies_the_client_or_one_of_its_options() {
    for vary in [
        "client=lettuce:6.8,jedis",
        "client=lettuce:6.8,redis-py:5 --client-option socket_timeout=1",
        "client.socketTimeout=off,1s --client ioredis",
        "socket_timeout=off,1 --client redis-py:5",
    ] {
        let line = format!("compare --seeds 1 --case pause:node:7002 --vary {vary}");
        let (code, all) = result(&line);
        let recovers =
            [0, 1].map(|nth| all["values"][nth]["case"]["client_downtime_ms"].is_object());
        assert_eq!((code, recovers), (1, [false, true]), "{all}");
    }
}

#[test]
fn a_pause_duplicates_a_write_or_applies_one_that_failed() {
    let (_, all) = result(
        "compare --nodes 6 --replicas 1 --seeds 1 --pause 7s --case lose:node:7001 \
         --vary client=jedis,ioredis~commandTimeout=1s",
    );
    let has = |nth: usize| {
        ["duplicated_writes", "failed_but_applied_writes"]
            .map(|field| Some(0) < all["values"][nth]["pause"][field]["min"].as_u64())
    };
    assert_eq!([has(0), has(1)], [[true, false], [false, true]], "{all}");
}

#[test]
fn every_format_has_the_clients_downtime() {
    for command in ["check", "compare --vary latency=1"] {
        let print = |flag| {
            slotlab(&format!("{command} --case lose:node:7001 --seeds 1 --client jedis {flag}")).1
        };
        let csv = print("--csv");
        let widths: Vec<usize> = csv.lines().map(|line| line.split(',').count()).collect();
        assert!(csv.contains("client_downtime") && widths[0] == widths[1], "{csv}");
        assert!(print("").contains("Client downtime  ") && !print("--korean").contains("what-if-"));
    }
    assert!(slotlab("compare --seeds 1 --vary client=jedis --svg").1.contains("Client downtime"));
}

#[test]
fn a_rehearsal_fails_if_the_client_does_not_follow_the_script() {
    let script = Path::new(env!("CARGO_TARGET_TMPDIR")).join("shutdown-master.sh");
    std::fs::write(&script, "redis-cli -p 7002 shutdown nosave\n").expect("it is written");
    let path = script.to_string_lossy().replace(' ', "~");
    let with = |client| {
        result(&format!("check --seeds 1 --during {path} --undisturbed --client {client}"))
    };
    let (code, stuck) = with("lettuce:6.8");
    assert_eq!((code, &stuck["undisturbed"]["client_cause"]), (1, &json!("stale-map")), "{stuck}");
    let (code, fine) = with("jedis");
    assert!(code == 0 && Some(2000) < fine["undisturbed"]["client_downtime_ms"]["min"].as_u64());
}

#[test]
fn search_finds_a_duplicate_only_if_the_client_resends() {
    let search = |flags: &str| {
        result(&format!("search --nodes 6 --replicas 1 --goal duplicate-write {flags}"))
    };
    for client in ["jedis", "redis-py:8", "go-redis"] {
        let (code, found) = search(&format!("--seeds 3 --faults pause --client {client}"));
        assert!(code == 1 && found["link"].is_string(), "{client}: {found}");
    }
    for client in ["lettuce:6.8", "redis-py:5", "ioredis --conf requirepass~pw;masterauth~pw"] {
        let (code, found) = search(&format!("--seeds 1 --faults disconnect --client {client}"));
        assert_eq!((code, &found["steps"][1]["action"]), (1, &json!("disconnect")), "{client}");
    }
    for flags in ["--seeds 2 --client node-redis", "--seeds 1"] {
        let (code, none) = search(flags);
        assert!(code == 0 && none["note"].to_string().contains("never resends"), "{none}");
        assert_eq!(none["faults"][4], "disconnect");
    }
}

#[test]
fn search_rules_out_duplicates_only_where_that_was_measured() {
    for (client, fault, expected_code, expected_note) in [
        ("lettuce:6.8~replayFilter=on", "disconnect", 1, "does not prevent duplicate"),
        ("lettuce:6.8~disconnectedBehavior=REJECT_COMMANDS", "disconnect", 0, "never resends"),
        ("lettuce:6.6~disconnectedBehavior=on", "disconnect", 0, "Test the real library"),
        ("jedis~maxAttempts=1", "disconnect", 0, "Test the real library"),
        ("go-redis~ReadTimeout=-1", "pause", 1, "keeps the default of 5s"),
    ] {
        let flags = format!("--seeds 3 --faults {fault} --client {client}");
        let (code, all) =
            result(&format!("search --nodes 6 --replicas 1 --goal duplicate-write {flags}"));
        assert!(code == expected_code && all["note"].to_string().contains(expected_note), "{all}");
        assert_eq!(all["assumptions"]["client"]["unmeasured"][0], "recovery");
    }
}

#[test]
fn a_client_that_cannot_be_used_exits_with_2_and_says_what_can() {
    for (line, known) in [
        ("check --client letuce", "go-redis:9.22"),
        ("search --client lettuce:3", "lettuce:6.8, lettuce:7.7"),
        ("check --client redis-py --client-option colour=red", "socket_timeout"),
        ("check --client-option colour=red --client redis-py", "socket_timeout"),
        ("check --client redis-py --client-option socket_timeout=soon", "soon"),
        ("check --client-option socket_timeout=1", "--client"),
        ("compare --vary client=jedis,hiredis", "jedis:7.5"),
        ("compare --vary client=jedis,redis-py --client-option colour=red", "colour"),
        ("compare --client redis-py --vary client.colour", "socket_timeout"),
        ("check --client standalone", "MOVED"),
    ] {
        let (code, out, err) = slotlab(line);
        assert!(code == 2 && out.is_empty() && err.contains(known), "{line}: {code} {err}");
    }
    assert!(support::slotlab(&["completions", "bash"]).1.contains("lettuce:6.8"));
}

/// The exit code of a report with one seed, its headline and its notes.
fn sentences(flags: &str) -> (i32, String, String) {
    let (code, report) = result(&format!("check --seeds 1 {flags}"));
    (code, report["headline"].to_string(), report["notes"].to_string())
}

/// The flags that rehearse this script without failures.
fn during(name: &str, script: &str) -> String {
    format!("--undisturbed --during {}", support::temporary_file(name, script).replace(' ', "~"))
}

#[test]
fn a_slow_cluster_is_not_blamed_on_the_client() {
    let (code, title, notes) = sentences(
        "--nodes 6 --replicas 1 --conf cluster-node-timeout~130000 \
         --case lose:node:7002 --client jedis",
    );
    assert!(code == 1 && title.contains("The cluster needs more than 120 s"), "{title}");
    assert!(!title.contains("Jedis") && !notes.contains("libraries"), "{title} {notes}");
}

#[test]
fn a_limit_that_no_option_meets_does_not_worsen_the_advice() {
    for client in ["lettuce:6", "lettuce:7"] {
        let line = format!("check --seeds 1 --case lose:node:7002 --client {client}");
        let (_, report) = result(&format!("{line} --max-downtime 5s"));
        let downtime = report["client_fix"]["client_downtime_ms"]["max"].as_u64();
        assert!(downtime.is_some_and(|it| it < 15_000), "{report}");
        assert!(report["notes"].to_string().contains("still exceeds the limit"), "{report}");
    }
}

#[test]
fn advice_warns_if_its_timeout_duplicates_writes() {
    for (client, duplicates) in [("redis-py:5", true), ("ioredis", true), ("lettuce", false)] {
        let flags =
            format!("--nodes 6 --replicas 1 --seeds 1 --case pause:node:7002 --client {client}");
        let (_, report) = result(&format!("check {flags}"));
        let mut advised = format!("compare --vary wait=0 {flags}");
        for (name, value) in report["client_fix"]["options"].as_object().expect("options") {
            advised.extend([" --client-option ", name, "=", value.as_str().expect("a text")]);
        }
        let count = result(&advised).1["values"][0]["pause"]["duplicated_writes"]["max"].as_u64();
        let warns = report["notes"].to_string().contains("twice");
        assert_eq!([Some(0) < count, warns], [duplicates; 2], "{report}");
    }
}

#[test]
fn lost_writes_are_not_converted_to_time_at_a_rate_that_the_client_does_not_reach() {
    let (.., notes) =
        sentences("--case isolate:node:7002 --client jedis --latency 80 --write-rate 100");
    assert!(notes.contains("writes lost: up to") && !notes.contains("of one client"), "{notes}");
}

#[test]
fn the_headline_names_a_client_that_is_much_slower_than_the_cluster() {
    let script = during("slow-client.sh", "redis-cli -p 7002 shutdown nosave\n");
    for flags in ["--no-fix --case lose:node:7002", &script] {
        let (code, title, _) = sentences(&format!("{flags} --client lettuce:7"));
        assert!(code == 0 && title.contains("Lettuce 7.7 cannot write for up to 60"), "{title}");
        assert!(!sentences(&format!("{flags} --client jedis")).1.contains("Jedis"));
    }
}

#[test]
fn compare_fails_if_the_client_does_not_recover_from_the_pause() {
    let (code, out, _) =
        slotlab("compare --seeds 1 --case lose:node:7002 --vary client=ioredis --pause 130s");
    assert!(code == 1 && out.contains("recovers only after more than 120 s"), "{code} {out}");
}

#[test]
fn a_compared_client_keeps_its_own_option_even_at_the_default_value() {
    let (_, all) = result(
        "compare --seeds 1 --case pause:node:7002 --client-option socket_timeout=1 \
         --vary client=redis-py:5~timeout=off,redis-py:5",
    );
    let recovers = [0, 1].map(|nth| all["values"][nth]["case"]["client_downtime_ms"].is_object());
    assert_eq!(recovers, [false, true], "{all}");
}

#[test]
fn a_value_that_the_real_library_reads_differently_gets_a_note() {
    for command in [
        "check --no-fix --case lose:node:7002",
        "compare --vary wait=0",
        "search --goal duplicate-write --faults kill",
    ] {
        for (client, note, is_expected) in [
            ("go-redis~MaxRedirects=0", "MaxRedirects: -1", true),
            ("go-redis~ReadTimeout=0", "ReadTimeout: -2", true),
            ("lettuce:7.5~timeout=1s", "model of Lettuce 7.7", true),
            ("go-redis~ReadTimeout=1", ": -", false),
            ("jedis~maxAttempts=4", "not measured with maxAttempts=4", true),
            ("jedis~timeout=10s", "maxTotalRetriesDuration=50s", true),
            ("jedis~timeout=1s~maxAttempts=10", "maxTotalRetriesDuration", false),
        ] {
            let (_, out, err) = slotlab(&format!("{command} --seeds 1 --client {client}"));
            assert_eq!(out.contains(note), is_expected, "{command} {client}: {out} {err}");
        }
    }
}

#[test]
fn writes_that_arrive_soon_after_the_client_has_recovered_are_counted() {
    // A call times out every 1.1 s for over 6 s, and ioredis later delivers each of them.
    let (_, case) = case("pause:node:7002", "--client ioredis~timeout=1s~period=5s");
    assert!(Some(6000) < case["client_downtime_ms"]["min"].as_u64(), "{case}");
    assert!(Some(5) <= case["failed_but_applied_writes"]["min"].as_u64(), "{case}");
}

#[test]
fn latency_does_not_hide_a_stalled_call() {
    let script = during("pause-writes.sh", "redis-cli -p 7002 client pause 3000 write\nsleep 4\n");
    let (_, all) = result(&format!("check --seeds 1 {script} --client lettuce --latency 150"));
    let downtime = all["undisturbed"]["client_downtime_ms"]["max"].as_u64();
    assert!(downtime.is_some_and(|it| (3000..4000).contains(&it)), "{downtime:?}");
}
