//! The checks that goals and scores are made of. `counts.txt` has lines to play, each followed by a check that holds.

use slotlab_app::formats::{Lesson, parse_article_line};
use slotlab_app::verify::ExerciseRun;
use slotlab_what_if::checks::Expression;

#[test]
fn every_route_to_an_effect_is_counted_alike() {
    let cases =
        std::fs::read_to_string("tests/page/learning/challenges/counts.txt").expect("a file");
    let mut errors = Vec::new();
    for case in cases.split("\n\n") {
        let (lines, check) = case.trim().rsplit_once("\n=> ").expect(case);
        let goals: String = check.split(" and ").map(|it| format!("- {it} => {it}\n")).collect();
        let file = format!(
            "---\ntitle: T\n---\n## T\n```begin\nadd-keys user:1..300\n```\n\
             ```check\n{goals}- Never => nodes == 0\n```\n"
        );
        let mut run = ExerciseRun::start(&Lesson::parse("own", &file).expect(case), "Ada")
            .expect("it starts");
        let lines: Vec<_> = lines.lines().chain(["wait 1 s"]).map(parse_article_line).collect();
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
        let error = Lesson::parse("own", &file).expect_err(line).to_string();
        assert!(error.starts_with("line 6: usage of"), "{error}");
    }
}

#[test]
fn a_malformed_key_pattern_is_reported_with_its_line_and_cause() {
    for (check, cause) in [
        (r#"renamed_keys("user:9..1") == 0"#, "Put the smaller number first"),
        (r#"added_characters("user:1..") == 0"#, "A range is two dots"),
        (r#"paired_keys("", "a") == 0"#, "Type a name"),
        (r#"paired_keys(hot_key, "a:1..2:1..2") == 0"#, "A pattern can have only one range"),
    ] {
        let error = Expression::read(check, 7).expect_err(check).to_string();
        assert!(error.starts_with(&format!("line 7: {cause}")), "{error}");
    }
}

#[test]
fn a_malformed_computed_pattern_is_not_zero() {
    let file = "---\ntitle: T\n---\n## T\n```check\n\
        - A => renamed_keys(value(\"p\")) == 0\n\
        - B => added_characters(value(\"p\")) == 0\n\
        - C => paired_keys(\"a\", value(\"p\")) == 0\n```\n";
    let mut run =
        ExerciseRun::start(&Lesson::parse("own", file).expect(file), "Ada").expect("it starts");
    assert_eq!(run.play(&["$ set p a:9..1", "wait 1 s"].map(parse_article_line)), Ok(false));
    assert_eq!(run.unmet(), ["A", "B", "C"]);
    assert_eq!(run.play(&["$ set p a:1..9", "wait 1 s"].map(parse_article_line)), Ok(true));
}
