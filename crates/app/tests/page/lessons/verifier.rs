//! The exercise verifier passes every built-in lesson, and finds each kind of error at its line.

use super::built_in;
use crate::parallel;
use slotlab_app::formats::Lesson;
use slotlab_app::verify::{ExerciseReport, verify_exercise};
use slotlab_common::i18n::Lang;

const FILE: &str = r#"---
title: Promote
lab: three-zones
---
## Part
7001 has {slots("7001")} slots.
```check
- Promoted => follows("7004") != "7001"
! Three masters => masters == 3
```
```solution
kill 7001
wait 20 s
```
```wrong
kill 7005
```
"#;

pub(super) fn students(default: usize) -> usize {
    crate::seeds::count(default as u64) as usize
}

pub(super) fn wanted(lessons: Vec<Lesson>) -> Vec<Lesson> {
    let only = std::env::var("ONLY").unwrap_or_default();
    lessons.into_iter().filter(|it| it.id.contains(&only)).collect()
}

pub(super) fn messages(lesson: &Lesson, report: &ExerciseReport) -> Vec<String> {
    report
        .findings
        .iter()
        .map(|it| format!("{}:{}: {}", lesson.id, it.line, it.message(Lang::En)))
        .collect()
}

fn changed(old: &str, new: &str) -> Lesson {
    Lesson::parse("file", &FILE.replacen(old, new, 1)).expect(new)
}

#[test]
fn every_built_in_lesson_passes() {
    let errors = parallel::map(&wanted(built_in(Lang::En)), |it| {
        messages(it, &verify_exercise(it, 0..students(if super::is_challenge(it) { 1 } else { 2 })))
    });
    assert!(errors.concat().is_empty(), "{}", errors.concat().join("\n"));
}

#[test]
fn each_error_is_reported_with_its_line() {
    assert!(verify_exercise(&changed("", ""), 0..2).passes());
    for (old, new, expected) in [
        ("7004", "7O04", "8: there is no node \"7O04\"; nodes: 7001, 7002"),
        ("!= \"7001", "!= \"701", "8: there is no node \"701\""),
        ("slots(\"7001", "slots(\"7010", "6: there is no node"),
        ("masters == 3", "zone(master_of(0)) != \"b\"", "9: there is no zone \"b\""),
        ("masters == 3", "\"h\" != host(\"7001\")", "9: there is no host \"h\""),
        ("Part", "Part\n```view\nonly: 7009\n```", "7: there is no node"),
        ("masters == 3", "not started(\"7009\")", "9: there is no node"),
        ("== 3", "== 4", "9: a rule is broken at the start: Three masters"),
        ("!=", "==", "7: the checks are met at the start"),
        ("Part", "Part\n```begin\nkill 7001\n```", "10: waiting alone"),
        ("Part", "Part\n```begin\nkill 7009\n```", "6: a line was refused"),
        ("Part", "Part\n```begin\n$ echo $RANDOM\n```", "7: $RANDOM is the same"),
        ("Part", "Part\n```begin\n$ docker stop rdis\n$ ping\n```", "7: this command fails"),
        ("Part", "Part\n```begin\n$ ping\n$ kubectl get pods\n```", "8: this command fails"),
        ("Part", "Part\n```begin\n$ set a\n$ set a 1\n```", "7: this command fails"),
        (
            "masters == 3",
            "(total_keys == 0) within 1 s",
            "9: total_keys applies only to the present",
        ),
        (
            "Part",
            "Part\n```begin\n$ redis-cli -p 7001 sett && redis-cli -p 7001 ping\n```",
            "7: this command fails",
        ),
        ("Part", "Part\n```begin\n$ set a \"x\n```", "7: this command fails"),
        ("```wrong", "```hint\n[a](nope)\n```\n```wrong", "16: the glossary"),
        ("masters == 3", "not serves(20000)", "9: there is no slot 20000"),
        ("slots.", "[slots](slto).", "6: the glossary has no term \"slto\""),
        ("kill 7005", "kill 7001", "15: the wrong block meets"),
        ("kill 7005", "kill 7009", "15: a line was refused"),
        ("```wrong", "```wrong\nkill 7001\n```\n```wrong", "18: this block replaces"),
        ("Part", "Part\n~~~begin\nkill 7001\n~~~", "6: this block is shown as text"),
        ("Part", "Part\n  ```begin\n  kill 7001\n  ```", "6: this block is shown as text"),
        ("Part", "Part\n```answer\n- N? => 6 / total_keys\n```", "7: the answer is empty"),
        ("20 s", "1 s", "11: the solution ends without meeting: Promoted"),
        ("kill 7001\nwait 20 s", "$ setbit a 520000000 1", "11: the solution exceeds the limits"),
        ("```solution", "```hint", "7: there is no solution block"),
        ("Part", "Part\n```answer\n- N? => masters\n  * 1\n  * 2\n```", "7: the answer is empty"),
        (
            "Part",
            "A\n```predict\nN?\n- 1 => masters == 1\n- 2 => masters == 2\n> wait 1 s\n```\n## B",
            "6: none of",
        ),
    ] {
        let lesson = changed(old, new);
        let report = verify_exercise(&lesson, 0..1);
        let found = messages(&lesson, &report).join("\n");
        assert!(found.starts_with(&format!("file:{expected}")), "{new}: {found}");
        assert!(!report.findings[0].message(Lang::Ko).is_ascii());
    }
}

#[test]
fn a_node_that_the_solution_adds_may_be_named() {
    let file = "---\ntitle: T\n---\n## P\n```check\n- Added => role(\"7007\") == master\n```\n```solution\nadd\nwait 3 s\n```\n";
    assert_eq!(
        verify_exercise(&Lesson::parse("file", file).expect("it parses"), 0..1).findings,
        []
    );
}

#[test]
fn an_error_in_some_draws_is_counted_however_the_students_are_split() {
    let file = FILE.replace("## Part", "```values\nnode = pick(7001, 7002)\n```\n## Part");
    let lesson =
        Lesson::parse("file", &file.replace("kill 7001", "kill ${node}")).expect("it parses");
    let whole = verify_exercise(&lesson, 0..10);
    assert!(matches!(&whole.findings[..], [it] if (1..10).contains(&it.students)), "{whole:?}");
    assert_eq!(verify_exercise(&lesson, 0..4).merge(verify_exercise(&lesson, 4..10)), whole);
}

#[test]
fn values_that_do_not_change_the_solution_do_not_prevent_copying() {
    let lesson = changed("## Part", "```values\nn = random(1, 999)\n```\n## Part ${n}");
    let report = verify_exercise(&lesson, 0..3);
    assert_eq!(report.copies[&0], 3);
    assert!(report.summary(Lang::En).starts_with("played under 3 names; another"));
}

#[test]
fn a_solution_may_wait_with_sleep() {
    assert_eq!(verify_exercise(&changed("wait 20 s", "$ sleep 20"), 0..1).findings, []);
    assert_eq!(verify_exercise(&changed("wait 20 s", "$ sleep 0.5m"), 0..1).findings, []);
    assert!(!verify_exercise(&changed("wait 20 s", "$ sleep 1"), 0..1).passes());
}

#[test]
fn awkward_but_sound_files_pass() {
    for (old, new) in [
        ("masters == 3", "value(\"a\") != \"x=>y\""),
        ("Three masters", "5\" => 3 masters"),
        ("Part", "Part\n```answer\n- a => b? => slot(\"a=>b\")\n```"),
        ("Part", "Part\n```begin\n$ mget a b\n$ docker stop rdis || true\n```"),
        ("slots.", "[slots](slot), `a[0](x)`."),
    ] {
        assert_eq!(verify_exercise(&changed(old, new), 0..1).findings, [], "{new}");
    }
}

#[test]
fn a_lesson_has_at_most_200_parts() {
    let lesson = |parts| format!("---\ntitle: Long\n---\n{}", "## Part\nText.\n".repeat(parts));
    assert_eq!(
        Lesson::parse("long", &lesson(200)).expect("it is within the limit").parts.len(),
        200
    );
    let error = Lesson::parse("long", &lesson(5000)).expect_err("it is too long").to_string();
    assert!(error.contains("404") && error.contains("at most 200 parts"), "{error}");
}

#[test]
fn a_formula_in_place_of_a_name_is_explained() {
    let text = FILE.replace("## Part", "```values\nn = random(1, 2)\n```\n## Part");
    let error = Lesson::parse("file", &text.replace("wait 20 s", "wait ${n * 20} s"))
        .expect_err("a formula");
    assert!(error.to_string().contains("${n * 20} is not the name of a value"), "{error}");
}

#[test]
fn a_solution_without_a_button_gets_a_warning() {
    let warnings = |view: &str| {
        let text = format!(
            "---\ntitle: Move\n---\n## Part\n{view}```check\n- Moved => slots(\"7001\") == 5460\n```\n\
             ```solution\nmove-slots 0-0 to 7002\n```\n"
        );
        let report = verify_exercise(&Lesson::parse("file", &text).expect("a lesson"), 0..1);
        assert!(report.passes(), "{:?}", report.findings);
        report.warnings.iter().map(|it| it.message(Lang::En)).collect::<String>()
    };
    assert!(warnings("").contains("add “move-slots” to controls"), "{}", warnings(""));
    assert_eq!(warnings("```view\ncontrols: move-slots\n```\n"), "");
}
