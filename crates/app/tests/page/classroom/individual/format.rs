//! The blocks `values` and `answer`, and the hand-in with recorded answers.

use super::FILE;
use slotlab_app::formats::hand_in::HandInError;
use slotlab_app::formats::{
    AnswerLog, AnswerValue, ExerciseAttempt, ExpectedAnswer, HandIn, Lesson, RecordedAnswer, fill,
    parse_exercise,
};
use slotlab_what_if::checks::CheckValue;

/// The value of `x`, or the error.
fn x(values: &str) -> String {
    let file = format!("---\ntitle: T\n---\n```values\n{values}\n```\n## ${{x}}\n");
    Lesson::parse("t", &file).map_or_else(|error| error.to_string(), |it| it.parts[0].title.clone())
}

#[test]
fn formulas_are_computed() {
    for (values, expected) in [
        ("x = 2 + 3 * (5-1) - 7 / 2 % 2 - -1", "14"),
        ("# A comment\ntag = \"foo\"\nx = slot(\"{${tag}}:a\")", "12182"),
        ("x = random(1, 9)\nrequire x > 7 and x != 8 or x == 0", "9"),
        ("x = nth(2, \"a\", if(1 < 2, \"b\", \"c\"))", "b"),
        ("a = first_slot(2, 3)\nb = last_slot(2, 3)\nx = \"${a}-${b}\"", "5461-10922"),
        ("x = master_index(10923, 3)", "3"),
        ("x = sequence(\"h:\", 1, 3)", "h:1 h:2 h:3"),
        ("x = pick(1500 ms)", "1.5 s"),
        ("x = \"${y:-1}\"", "${y:-1}"),
    ] {
        assert_eq!(x(values), expected, "{values}");
    }
}

#[test]
fn errors_name_their_line_and_reason() {
    for (values, expected) in [
        ("y = 1", "line 7: the value \"x\" is not defined"),
        ("x = randon(1, 2)", "line 5: there is no function \"randon\"; did you mean random?"),
        ("x = random(2, 1)", "line 5: usage of random: random(lowest, highest)"),
        ("x = pick()", "line 5: usage of pick"),
        ("x = first_slot(1, 0)", "line 5: usage of first_slot"),
        ("x = 9223372036854775807 + 1", "line 5: cannot compute"),
        ("x = 1 == \"1\"", "line 5: cannot compute 1 == \"1\""),
        ("x = 1\nx = 2", "line 6: x is already defined"),
        ("x = 1\nrequire x == 2", "line 6: this condition did not hold"),
        ("x = sequence(\"\", 0, 9999999999)", "line 5: the values make this text longer"),
        ("x: 1", "line 5: expected \"name = formula\""),
    ] {
        assert!(x(values).starts_with(expected), "{values}: {}", x(values));
    }
    for (old, new, expected) in [
        ("tries: 2", "tries: 0", "line 24: tries must be"),
        ("it? => master_of", "it? master_of", "line 20: expected"),
        ("```values", "## Early\n```values", "line 6: the values block must come before"),
    ] {
        let error = parse_exercise(&FILE.replace(old, new)).expect_err(new).to_string();
        assert!(error.starts_with(expected), "{error}");
    }
}

#[test]
fn values_depend_on_the_name_but_not_on_its_encoding_or_on_the_checks() {
    let task = |file: &str, name: &str| {
        let lesson =
            parse_exercise(file).and_then(|it| it.for_student(name, "")).expect("it parses");
        (lesson.parts[1].setup.clone(), lesson.seed_for(name))
    };
    for (one, other) in [
        ("Ada Lovelace", " ada  LOVELACE"),
        ("\u{ae40}\u{c218}", "\u{1100}\u{1175}\u{11b7}\u{1109}\u{116e}"),
        ("Nguy\u{1ec5}n \u{130}", "Nguye\u{302}\u{303}n I\u{307}"),
        ("\u{419}\u{30ac}", "\u{418}\u{306}\u{30ab}\u{3099}"),
    ] {
        assert_eq!(task(FILE, one), task(FILE, other));
    }
    assert_ne!(task(FILE, "\u{ae40}").0, task(FILE, "\u{ae30}").0);
    assert_eq!(task(FILE, "Ada"), task(&FILE.replace("== \"0\"", "== \"1\""), "Ada"));
}

#[test]
fn the_digest_has_values_and_answers_but_no_wording() {
    let digest = |old, new| parse_exercise(&FILE.replace(old, new)).expect("it parses").digest;
    let original = parse_exercise(FILE).expect("it parses").digest;
    assert_eq!(digest("Which master", "Who"), original);
    for (old, new) in [("99", "98"), ("master_of", "slot"), ("tries: 2", "tries: 1")] {
        assert_ne!(digest(old, new), original);
    }
}

#[test]
fn answers_are_compared_by_their_type() {
    let text = |it: &str| CheckValue::Text(it.into());
    for (value, right, wrong, invalid) in [
        (CheckValue::Number(5461), "(integer) 5,461", "5460", "54,61"),
        (CheckValue::Duration(2_540_000), "2500ms", "2.6 s", "2.5"),
        (CheckValue::Duration(1), "1us", "0s", "18446744073709.999999s"),
        (CheckValue::Number(343), "343개", "342번", "개"),
        (CheckValue::Bool(false), "No", "yes", "maybe"),
        (text("7002"), "127.0.0.1:7002", "17002", " "),
        (text("7002"), "10.20.1.12:7002@17002", "order:7002", ""),
        (text("7002"), "redis-7002", "redis-7001", ""),
        (text("zone-a"), "Zone A", "zone b", ""),
        (text("zone-a"), "a", "host a", ""),
        (text("node-2"), "node2", "node 12", ""),
        (text("0-5460"), "\"0 \u{2013} 5460\"", "0-5461", ""),
        (text(""), "none", "7001", ""),
    ] {
        let expected = ExpectedAnswer::new(value);
        let verdicts =
            [&expected.to_string(), right, wrong, invalid].map(|it| expected.accepts(it));
        assert_eq!(verdicts, [Some(true), Some(true), Some(false), None], "{expected}");
    }
}

#[test]
fn escaped_braces_are_text() {
    let text = fill(r"\{a\} {b} \{c\}", |it| Ok::<_, ()>(it.to_uppercase()));
    assert_eq!(text, Ok(Some("{a} B {c}".into())));
}

#[test]
fn only_recorded_answers_need_version_3_and_they_are_plain_text() {
    let hand = HandIn { name: "Ada".into(), ..HandIn::default() };
    let mut attempt = ExerciseAttempt::new(hand.clone(), AnswerLog::default());
    assert_eq!(attempt.to_text(), hand.to_text());
    attempt.log.solutions.push(0);
    assert!(attempt.to_text().starts_with("handin=3."));
    assert_eq!(HandIn::read(&attempt.to_text()), Ok(hand));
    for text in ["\u{1b}[2J".to_owned(), "a".repeat(501)] {
        attempt.log.answers = vec![RecordedAnswer::new(0, AnswerValue::Typed(0, text))];
        assert_eq!(ExerciseAttempt::read(&attempt.to_text()), Err(HandInError::Invalid));
    }
}
