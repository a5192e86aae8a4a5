//! `check` on a cluster that is broken now. The listings in `broken/` are from Redis 7.0.15: one
//! view (`.one`), all views (`.views`), or those with `INFO` and `CONFIG GET`.

use crate::support::text;
use crate::verdicts::{has, json_of, slotlab};
use serde_json::{Value, json};
use std::process::Command;

const NO_MAJORITY: &str = "check --state broken/no-majority.one.txt";

fn diagnosis(flags: &str) -> Value {
    json_of(&format!("check --no-fix --state broken/{flags}")).1["diagnosis"].take()
}

fn remedies(flags: &str) -> Value {
    json_of(&format!("check --state broken/{flags}")).1["diagnosis"]["remedies"].take()
}

fn unwrapped(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn each_listing_gets_its_cause_and_a_remedy_if_it_is_complete() {
    for (flags, status, cause) in [
        ("no-majority.one.txt", 2, "no-majority"),
        ("no-replica.one.txt", 1, "no-replica"),
        ("stale-replica.txt", 2, "replica-too-stale"),
        ("unsynced-replica.txt", 2, "unsynced-replica"),
        ("failover-off.one.txt", 1, "failover-disabled"),
        ("uncovered-slots.one.txt", 1, "unassigned-slots"),
        ("open-slot.views.txt --case lose:node:127.0.0.14:7374", 1, "open-slot"),
        ("open-slot-dead-target.one.txt", 1, "open-slot"),
        ("changed-addresses.views.txt", 2, "addresses-changed"),
        ("wrong-credentials.txt", 2, "replica-password"),
        (
            "too-few-replicas.one.txt --conf min-replicas-to-write+1 --latency 1",
            1,
            "too-few-replicas",
        ),
    ] {
        let (code, report) = json_of(&format!("check --state broken/{flags}"));
        let found = &report["diagnosis"];
        let is_complete = !flags.contains(".one.") && !flags.contains(".views.");
        let (finding, remedy) = (&found["findings"][0], &found["remedies"][0]);
        assert_eq!(
            json!([
                code,
                report["passed"],
                finding["cause"],
                found["waiting_helps"],
                remedy["service"]
            ]),
            json!([status, false, cause, "no", is_complete.then_some("restored")]),
            "{flags}: {found}"
        );
        assert!(finding["evidence"][0].is_object() && remedy["lost_keys"].is_null(), "{found}");
        assert!(!has(&report, "s3cret") && !has(&report, "0ldpass"), "{report}");
    }
}

#[test]
fn the_cause_comes_first_and_nothing_twice() {
    let (code, out, err) = slotlab(NO_MAJORITY);
    assert!(code == 2 && out.starts_with("The cluster is down already: no majority."), "{out}");
    assert_eq!(err, "");
    for part in [
        "Waiting does not help",
        "127.0.0.13:7303 suspects",
        "may be stopped, frozen, cut off",
        "TAKEOVER",
        "for node in 127.0.0.11:7301 127.0.0.12:7302",
    ] {
        assert_eq!(unwrapped(&out).matches(part).count(), 1, "{part}: {out}");
    }
}

#[test]
fn sentences_are_wrapped_in_both_languages_and_commands_are_not() {
    for (lang, start) in [("C", "The cluster is down"), ("ko_KR.UTF-8", "클러스터가 이미")] {
        let output = Command::new(env!("CARGO_BIN_EXE_slotlab"))
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cases/what-if"))
            .envs([("LANG", lang), ("LC_ALL", lang), ("COLUMNS", "50")])
            .args(NO_MAJORITY.split(' '))
            .output();
        let out = text(&output.expect("it runs").stdout);
        assert!(out.starts_with(start) && out.contains("7305 127.0.0.16:7306; do\n"), "{out}");
        assert!(out.lines().all(|it| it.chars().count() <= 50 || it.starts_with("    ")), "{out}");
    }
}

#[test]
fn other_formats_have_the_headline() {
    let with = |flags: &str| slotlab(&format!("{NO_MAJORITY} {flags}"));
    let headline = "The cluster is down already: no majority. Waiting does not help.\n";
    assert_eq!(with("--quiet"), (2, headline.into(), String::new()));
    let (code, out, err) = with("--csv");
    assert!(code == 2 && out.is_empty() && err.contains(headline), "{out}{err}");
    assert!(unwrapped(&with("--quiet --save-fix $TMP/outage.sh").2).contains("was not written"));
    let (_, report) = json_of(&format!("{NO_MAJORITY} --no-fix"));
    assert!(report["no_verdict"] == "copy-differs" && report["error"].is_string(), "{report}");
    assert!(report["diagnosis"]["down"] == true && report["diagnosis"]["remedies"].is_null());
}

#[test]
fn evidence_is_only_what_the_text_shows() {
    let found = diagnosis("stale-replica.one.txt");
    let evidence = json!([{
        "node": "127.0.0.12:7332",
        "command": "CLUSTER NODES",
        "text": "127.0.0.12:7332 marks 127.0.0.11:7331 as failed (fail).",
    }]);
    assert_eq!(found["findings"][0]["evidence"], evidence);
    assert_eq!(found["findings"][0]["cause"], "not-replaced");
    assert!(found["waiting_helps"] == "uncertain" && found["collect"].is_string(), "{found}");
    assert!(!has(&diagnosis("uncovered-slots.one.txt")["findings"], "CLUSTER INFO"));
    assert!(has(&diagnosis("stale-replica.txt")["findings"], "master_link_status:down"));
}

#[test]
fn nodes_that_restarted_at_new_addresses_only_need_to_meet() {
    let (_, report) = json_of("check --state broken/changed-addresses.txt");
    let remedy = &report["diagnosis"]["remedies"][0];
    assert!(remedy["kinds"] == json!(["meet"]) && remedy["works"] == true, "{remedy}");
}

#[test]
fn a_dead_replica_alone_is_no_outage() {
    assert_eq!(diagnosis("too-few-replicas.one.txt --no-isolate"), Value::Null);
}

#[test]
fn a_failure_that_the_copy_lacks_has_an_unknown_cause() {
    crate::verdicts::write("state-fail.txt", "cluster_state:fail\n");
    let (code, report) = json_of("check --state healthy.txt --state $TMP/state-fail.txt");
    assert!(code == 2 && report["diagnosis"]["findings"][0]["cause"] == "unknown", "{report}");
}

#[test]
fn a_project_gets_commands_for_its_containers() {
    let script = "docker compose kill host-1a host-2a\nsleep 20\n";
    crate::verdicts::write("two-masters-killed.sh", script);
    let (code, out, err) = slotlab("check --lab three-hosts --setup $TMP/two-masters-killed.sh");
    assert!(code == 1 && out.contains("no majority"), "{out}{err}");
    assert!(out.contains("docker start three-hosts-host-1a-1"), "{out}");
}

#[test]
fn a_project_without_keys_or_aof_is_not_told_that_a_restart_works() {
    crate::verdicts::write(
        "unsaved.sh",
        "for p in 7001 7002; do redis-cli -p $p shutdown nosave; done\nsleep 20\n",
    );
    let (_, out, err) = slotlab("check --nodes 6 --replicas 1 --setup $TMP/unsaved.sh -v");
    assert!(out.contains("2. Start both masters: May lose data"), "{out}{err}");
}

#[test]
fn an_empty_replica_is_not_made_electable_beside_one_with_data() {
    let all = remedies("empty-sibling.txt");
    assert!(has(&all, "allow-failover") && !has(&all, "-p 23007"), "{all}");
}

#[test]
fn a_restarted_replica_with_keys_is_promoted_before_its_master_can_empty_it() {
    let all = remedies("restarted-replica.txt");
    assert!(all[0]["kinds"] == json!(["force"]) && all[0]["works"] == false, "{all}");
    assert_eq!(all[0]["lost_shards"], json!([]));
}

#[test]
fn a_short_view_does_not_take_the_first_lines_of_the_next() {
    let found = diagnosis("two-new-ids.views.txt");
    assert!(has(&found, "no-majority") && !has(&found, "unassigned-slots"), "{found}");
}

#[test]
fn a_master_with_a_new_id_gets_no_made_up_address_and_no_promise_of_its_data() {
    let found = diagnosis("new-id.views.txt");
    assert!(
        has(&found["headline"], "5461 of 16384") && has(&found, "without its files"),
        "{found}"
    );
    let all = remedies("../faults/master-lost-files.txt");
    assert!(all[0]["service"] == "restored" && all[0]["works"] == false, "{all}");
    assert!(!has(&diagnosis("new-id.one.txt"), "noaddr#"));
    assert_eq!(diagnosis("new-id-met.views.txt")["findings"][0]["cause"], "no-replica");
}

#[test]
fn slots_that_cluster_check_cannot_reach_are_not_called_unassigned() {
    let (code, report) = json_of("check --state broken/dead-shard.check.txt");
    assert!(code == 2 && !has(&report, "unassigned-slots"), "{report}");
    assert!(report["diagnosis"]["collect"].is_string(), "{report}");
}

#[test]
fn state_ok_with_failed_slots_is_a_partial_outage() {
    let found = diagnosis("partial-coverage.txt");
    assert!(has(&found["headline"], "5461 of 16384"), "{found}");
}

#[test]
fn an_election_that_may_be_pending_is_worth_waiting_for() {
    assert_eq!(diagnosis("pending-election.one.txt")["waiting_helps"], "uncertain");
    assert_eq!(remedies("failing-over.txt")[0]["kinds"], json!(["wait"]));
}

#[test]
fn starting_a_replaced_master_is_not_said_to_fail() {
    let all = remedies("../faults/host-lost-min-replicas.txt");
    assert!(all[1]["kinds"] == json!(["start"]) && all[1]["service"] == "uncertain", "{all}");
    assert!(remedies("replaced-master.one.txt --conf min-replicas-to-write+1")[0].is_null());
}
