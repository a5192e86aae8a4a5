//! The order and length of what `check` prints.

use crate::support::text;
use crate::verdicts::{json_of, write};
use slotlab_what_if::analysis::output::wrap::wrap;
use std::io::Read;
use std::path::Path;
use std::process::Command;

/// The exit code, and stdout and stderr in the order of a terminal with this `COLUMNS`.
pub(crate) fn check(columns: &str, flags: &str) -> (i32, String) {
    let (mut reader, writer) = std::io::pipe().expect("a pipe");
    let mut child = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/what-if"))
        .envs([("LANG", "C"), ("COLUMNS", columns)])
        .args(["check", "--seeds", "1"])
        .args(flags.split(' ').map(|it| it.replace("$TMP", env!("CARGO_TARGET_TMPDIR"))))
        .stdout(writer.try_clone().expect("a second handle"))
        .stderr(writer)
        .spawn()
        .expect("it starts");
    let mut printed = Vec::new();
    reader.read_to_end(&mut printed).expect("its output");
    (child.wait().expect("it ends").code().expect("an exit code"), text(&printed))
}

fn widest(text: &str) -> usize {
    let width =
        |line: &str| line.chars().map(|it| 1 + usize::from(('가'..='힣').contains(&it))).sum();
    text.lines().map(width).max().unwrap_or(0)
}

#[track_caller]
fn assert_in_order(text: &str, parts: &[&str]) {
    let positions: Vec<_> = parts.iter().map(|part| text.find(part)).collect();
    assert!(positions[0] == Some(0) && positions.is_sorted(), "{positions:?}\n{text}");
}

#[test]
fn wrapping_keeps_lists_aligned_and_commands_whole() {
    for (text, wrapped) in [
        ("- one two three four\n\n", "- one two\n  three four\n\n"),
        ("10. one two three", "10. one two\n    three\n"),
        ("가나다 라마바 사", "가나다\n라마바 사\n"),
        ("try --also crash", "try\n--also crash\n"),
        ("    redis-cli -p 7001 ping", "    redis-cli -p 7001 ping\n"),
        ("at a.very.long.hostname", "at\na.very.long.hostname\n"),
    ] {
        assert_eq!(wrap(text, 12), wrapped);
    }
}

#[test]
fn a_pass_fits_on_one_screen_and_says_what_was_tried() {
    for (columns, flags, tried) in [
        ("", "--state healthy.txt", "once each: loss, isolation."),
        ("0", "--lab ../compose/start-order --also pause", "crash and restart, pause"),
        ("60", "--state pods.txt --korean", "1번씩"),
        ("40", "--lab three-hosts --no-isolate", "once each"),
    ] {
        let (code, out) = check(columns, flags);
        let max = columns.parse().ok().filter(|it| 0 < *it).unwrap_or(80);
        assert!(code == 0 && out.lines().count() <= 24 && widest(&out) <= max, "{flags}\n{out}");
        assert!(out.replace("\n  ", " ").contains(tried) && out.contains("--verbose"), "{out}");
    }
}

#[test]
fn verbose_has_the_rest_and_no_second_row_for_a_guessed_host() {
    let (_, out) = check("", "--lab ../compose/start-order --no-isolate --verbose");
    assert_in_order(&out, &["The cluster", "Node: master", "alpha, beta", "Assumptions", "hint:"]);
    assert!(!out.contains("Host:") && !out.contains("kubectl") && widest(&out) <= 80, "{out}");
}

#[test]
fn verdict_cause_and_next_step_precede_the_search_for_a_fix() {
    let flags = "--state ../pasted/three-masters-one-host/state.txt --case lose:host:192.168.7.45";
    write("one-failover.sh", "");
    let (code, out) = check("", &format!("{flags} --save-fix $TMP/one-failover.sh"));
    let parts =
        ["The cluster stays down", "2 of 5 masters", "Looking for a fix", "\nFix\n1. Promote"];
    assert_in_order(&out, &parts);
    assert!(code == 1 && widest(&out) <= 80 && out.contains("Before you run it"), "{out}");
    assert!(!out.contains("\n2. ") && !out.contains("#!/"), "{out}");
    let script = std::fs::read(Path::new(env!("CARGO_TARGET_TMPDIR")).join("one-failover.sh"));
    assert_in_order(&text(&script.expect("a file")), &["#!/", "\npause_migration ", "\nfailover "]);
}

#[test]
fn a_failure_does_not_go_on_about_the_cases_that_recover() {
    let (code, out) = check("", "--state swap.txt --no-fix --no-isolate --quiet");
    assert!(code == 1 && out.starts_with("The cluster") && !out.contains("downtime"), "{out}");
}

#[test]
fn the_reason_for_no_verdict_is_printed_once() {
    let (_, report) = json_of("check --state loading-replica.json");
    let reason = report["error"].as_str().expect("a text").trim_start_matches("No verdict. ");
    let (code, out) = check("10000", "--state loading-replica.json --verbose");
    assert!(code == 2 && out.matches(reason).count() == 1, "{out}");
}

#[test]
fn runs_without_downtime_are_in_no_median() {
    write("one-setting.sh", "redis-cli -h 10.0.0.1 config set slowlog-max-len 64\n");
    let (_, out) = check("", "--state healthy.txt --during $TMP/one-setting.sh --verbose");
    assert!(out.contains("Fails over") && !out.contains("(0.0–"), "{out}");
}

#[test]
fn servers_without_a_cluster_are_pointed_to_setup() {
    let (code, out) = check("", "--lab ../compose/slots-by-hand");
    assert!(code == 2 && out.contains("--setup SCRIPT"), "{out}");
}
