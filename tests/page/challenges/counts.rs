//! The checks that goals and scores are made of. `counts.txt` has lines to play, each followed by a check that holds.

use slotlab::teach::{loose_line, read};
use slotlab::verify::ExerciseRun;

#[test]
fn every_route_to_an_effect_is_counted_alike() {
    let cases = std::fs::read_to_string("tests/page/challenges/counts.txt").expect("a file");
    let mut errors = Vec::new();
    for case in cases.split("\n\n") {
        let (lines, check) = case.trim().rsplit_once("\n=> ").expect(case);
        let goals: String = check.split(" and ").map(|it| format!("- {it} => {it}\n")).collect();
        let file = format!(
            "---\ntitle: T\n---\n## T\n```begin\nadd-keys user:1..300\n```\n\
             ```check\n{goals}- Never => nodes == 0\n```\n"
        );
        let mut run =
            ExerciseRun::open(&read("own", &file).expect(case), "Ada").expect("it starts");
        let lines: Vec<_> = lines.lines().chain(["wait 1 s"]).map(loose_line).collect();
        let result = run.play(&lines);
        if result.is_err() || run.unmet() != ["Never"] {
            errors.push(format!("{case}\n{result:?} {:?}", run.unmet()));
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n\n"));
}

#[test]
fn a_malformed_change_of_the_layout_is_reported_with_its_usage() {
    for line in
        ["move-slots 9-1 to 7002", "move-slots 16384 to 7002", "move-slot-of a", "rebalance 1"]
    {
        let file = format!("---\ntitle: T\n---\n## T\n```begin\n{line}\n```\n");
        let error = read("own", &file).expect_err(line).to_string();
        assert!(error.starts_with("line 6: usage of"), "{error}");
    }
}
