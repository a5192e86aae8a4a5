//! Inputs from tutorials, projects and issue threads, each of which must get its real cause. The expected results were
//! measured on Redis 7.0.15.

use crate::verdicts::{has, json_of, slotlab, write};
use std::process::{Command, Stdio};

#[track_caller]
fn check(line: &str, code: i32, wanted: &[&str]) -> String {
    let (status, out, err) = slotlab(line);
    let all = out + &err;
    assert!(status == code && wanted.iter().all(|it| all.contains(it)), "{line}: {status}\n{all}");
    all
}

#[test]
fn nodes_that_cluster_check_cannot_reach_are_its_missing_masters() {
    let wanted =
        ["do not answer: 127.0.0.1:7331, 127.0.0.1:7332", "7336 127.0.0.1:7331 127.0.0.1:7332; do"];
    assert!(!check("check check-during-outage.txt", 2, &wanted).contains("FORGET"));
}

#[test]
fn a_create_that_fails_or_hangs_is_named_with_its_last_line() {
    check("check projects/create-without-password", 2, &["join exits with code 1", "NOAUTH"]);
    assert!(has(&json_of("check projects/create-without-password").1, "NOAUTH"));
    let services = "services:\n  a: {image: 'redis:7.0', command: redis-server --cluster-enabled yes}\n  \
        init: {image: 'redis:7.0', command: sh -c 'until redis-cli -h a -p 7000 ping; do sleep 1; done'}\n";
    write("waiting-job.yml", services);
    check("check -f $TMP/waiting-job.yml", 2, &["init never finishes", "a:7000"]);
}

#[test]
fn a_setup_script_may_start_all_servers_and_is_suggested() {
    let project = "projects/script-only --setup projects/script-only/up.sh --seeds 1";
    check(&format!("check {project} --no-fix"), 1, &["stays down"]);
    check(
        &format!("compare --lab {project} --vary cluster-node-timeout=2000,5000"),
        0,
        &["Downtime"],
    );
    check("check projects/script-only", 2, &["up.sh, pass that with --setup"]);
    check(
        "check projects/generated-conf",
        2,
        &["has no file /conf/node.conf", "prepare.sh, pass that with --setup"],
    );
}

#[test]
fn a_master_without_slots_is_named_where_masters_are_counted() {
    let wanted = ["10.0.0.3:6379 has no slots, and so no vote", "--cluster-use-empty-masters"];
    check("check master-without-slots.txt --seeds 1 --no-fix", 1, &wanted);
}

#[test]
fn replica_priority_is_said_to_have_no_effect() {
    let wanted = ["Only Sentinel reads it", "cluster-replica-no-failover"];
    check("compare --nodes 6 --replicas 1 --vary replica-priority=0,100 --seeds 1", 0, &wanted);
    write(
        "priority.yml",
        "services:\n  a: {image: 'redis:7.0', command: redis-server --cluster-enabled yes --slave-priority 0}\n",
    );
    check("check -f $TMP/priority.yml --verbose", 2, &wanted);
}

#[test]
fn themed_prompts_are_read_and_an_unknown_one_is_named() {
    check("test other-prompts.md", 0, &["2 passed"]);
    write(
        "odd-prompt.md",
        "```console\n# redis-cluster\nwork λ redis-cli -p 7001 ping\nPONG\n```\n",
    );
    check("test $TMP/odd-prompt.md", 1, &["prompt that was not recognized"]);
}

#[test]
fn the_stock_configuration_is_said_to_be_missing() {
    check("test stock-conf.md", 1, &["comes with Redis is not simulated", "file="]);
}

#[test]
fn refusals_name_their_cause_briefly() {
    let line = format!("{} 10.0.0.1:6379@16379 master - 0 0 1 connected 0-16383\n", "a".repeat(40));
    write("long-listing.txt", &line.repeat(6_000_000 / line.len()));
    check("check --state $TMP/long-listing.txt", 2, &["limit of 5 MB"]);
    let link = format!("replay http://localhost/#run=3.{}", "e".repeat(100_000));
    assert!(check(&link, 1, &[]).len() < 500);
}

#[test]
fn a_closed_standard_error_changes_no_exit_status() {
    let (reader, writer) = std::io::pipe().expect("a pipe");
    drop(reader);
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command.args(["check", "--nodes", "2"]).stdout(Stdio::null()).stderr(writer);
    assert_eq!(command.status().expect("it runs").code(), Some(2));
}
