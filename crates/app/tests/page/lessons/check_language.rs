//! Arithmetic, computed arguments, hosts and zones in checks.

use super::screen::{exercise, progress};
use crate::classroom::hand_ins::{does, student};
use slotlab_app::formats::Handout;
use slotlab_common::i18n::Lang;
use slotlab_what_if::checks::Expression;

fn assert_all(expected: bool, checks: &[&str]) {
    let goals = checks.join("\n- Goal => ");
    let file =
        format!("---\ntitle: T\nlab: three-zones\n---\n## P\n```check\n- Goal => {goals}\n```\n");
    let (_, session) = student(&Handout::File(file).to_link(), "Ada", Lang::En);
    let (goals, _) = session.checks().expect("the file parses");
    assert_eq!(goals, vec![expected; checks.len()], "{checks:#?}");
}

#[test]
fn numbers_and_durations_are_calculated_with_the_usual_precedence() {
    assert_all(
        true,
        &[
            r#"slots("7001") - slots("7002") == -1"#,
            r#"abs(slots("7001")-slots("7002")) == 1"#,
            "1 + masters * 2 == 7 and (1 + masters) * 2 == 8",
            "10 - masters - 2 == 5 and 16384 / masters == 5461 and 16384 % masters == 1",
            "2 * node_timeout + 500 ms == 10.5 s and node_timeout / 2 == 2.5 s",
            "node_timeout / 1 ms == 5000 and 1 s - node_timeout == 0 s",
            "masters + 1 == 4 within 1 s",
        ],
    );
}

#[test]
fn hosts_and_zones_are_compared_and_arguments_are_computed() {
    assert_all(
        true,
        &[
            r#"host("7004") != host("7001") and host("7006") == "host-4""#,
            r#"zone("7001") == zone("7002") and zone(master_of("foo")) == "zone-b""#,
            r#"zone(replica_of("7003")) == zone(follows("7006"))"#,
            r#"master_of(slots("7001") - 1) == "7001" and master_of(slots("7001")) == "7002""#,
            r#"role("7001") == role("7002")"#,
            r#"hashed_part("a{b}{c}") == "b" and hashed_part("{}{c}") == "{}{c}""#,
            r#"slots("7007") == 0 and role("7007") == gone and not started("7007")"#,
        ],
    );
}

#[test]
fn a_check_on_something_without_a_value_is_never_met() {
    assert_all(
        false,
        &[
            r#"follows("7O04") != "7001""#,
            r#"not follows("7O04") == "7001""#,
            r#"host(follows("7001")) != host("7001")"#,
            r#"value("missing") != 1"#,
            "masters / 0 > 1 or masters % 0 == masters % 0",
            "9223372036854775807 + masters != 0",
            "serves(16381 + masters)",
        ],
    );
}

#[test]
fn a_stored_value_is_compared_with_a_number_that_is_not_given_away() {
    let (mut browser, mut session) = exercise(Lang::En, r#"- A => value("answer") == slot("foo")"#);
    for (line, is_right) in [("$ set answer 12181", false), ("$ set answer 12182", true)] {
        assert!(!progress(&session)[0].contains("12182"));
        does(&mut browser, &mut session, &[line]);
        assert_eq!(session.checks().expect("it has checks").0, [is_right]);
    }
}

#[test]
fn progress_names_the_operands_and_a_missing_node() {
    let checks =
        "- A => slots(\"7001\") - slots(\"7002\") > 1\n- B => follows(\"7O04\") != \"7001\"";
    let expected = ["7001 owns 5461 slots · 7002 owns 5462 slots", "There is no node 7O04"];
    assert_eq!(progress(&exercise(Lang::En, checks).1), expected);
}

#[test]
fn errors_say_what_to_write() {
    for (check, expected) in [
        ("name", "values block and use ${n}"),
        ("random(5000,6000)", "values block"),
        ("node_timeout + 1", "+ cannot combine"),
        ("state * 2", "* cannot combine"),
        ("host(7001)", "usage of host"),
        ("slots()", "usage of slots"),
        ("has(\"7001\" \"a\")", "usage of has"),
        ("host(master_off(0))", "did you mean master_of"),
        ("(total_keys + 1) * 2 > 4 within 1 s", "total_keys applies only to the present"),
    ] {
        let error = Expression::read_value(check, 1).expect_err(check).to_string();
        assert!(error.contains(expected), "{check}: {error}");
    }
}

#[test]
fn equal_calculations_are_equal_expressions() {
    let read = |text| Expression::read_value(text, 1).expect(text);
    assert_eq!(read("masters * 2 + 1"), read("masters*2+1"));
    assert_ne!(read("masters * 2 + 1"), read("masters * 3 + 1"));
}
