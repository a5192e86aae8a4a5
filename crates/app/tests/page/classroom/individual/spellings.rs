//! An answer counts in any ordinary spelling, and a text that does not name one thing costs no try.

use super::{Student, status};
use crate::browser::Browser;
use crate::classroom::hand_ins::stage;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::classroom::view::command_line::results::grader;
use slotlab_app::classroom::view::gradebook::wrong_answers_csv;
use slotlab_app::formats::AnswerValue::Typed;
use slotlab_app::formats::{
    AnswerLog, ExerciseAttempt, HandIn, Handout, RecordedAnswer, parse_exercise,
};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;

fn file(lab: &str, values: &[&str]) -> String {
    let questions =
        values.iter().map(|it| format!("- Which? => {it}")).collect::<Vec<_>>().join("\n");
    format!("---\ntitle: T\nlab: {lab}\n---\n## P\n```answer\n{questions}\ntries: 2\n```\n")
}

fn with_ids(student: &Student, text: &str) -> String {
    let nodes = student.session.run.as_ref().expect("a run").world().nodes();
    nodes.fold(text.to_owned(), |text, (_, node)| {
        let (port, id) = (node.config().port, node.cluster().myself().to_string());
        text.replace(&format!("<{port}>"), &id).replace(&format!("<{port}..>"), &id[..8])
    })
}

#[test]
fn each_spelling_has_its_verdict_and_what_is_free_does_not_depend_on_the_right_answer() {
    let table = std::fs::read_to_string("tests/page/classroom/individual/spellings.txt")
        .expect("the table");
    let is_graded = |it: &str| it == "Correct." || it.starts_with("Not correct");
    let (mut failures, mut browser) = (Vec::new(), Browser::new());
    let mut ada = Student { session: browser.load_at(None), browser };
    for (nth, section) in table.split("\nask: ").enumerate().skip(1) {
        let (head, rows) = section.split_once('\n').expect("it has answers");
        let head: Vec<&str> = head.split(" | ").collect();
        let book = format!("=== q{nth}\n{}", file(head[0], &head[1..]));
        ada.press([
            LessonsMessage::Fetched(Lang::En, Some(book)),
            LessonsMessage::Enter(format!("q{nth}")),
        ]);
        for (verdict, answers) in rows.lines().map(|it| it.split_once(": ").expect("a verdict")) {
            for answer in answers.split(" | ") {
                let text = with_ids(&ada, answer);
                let (other, own) = (ada.answer(1, &text), ada.answer(0, &text));
                let fits = match verdict {
                    "right" => own == "Correct." && is_graded(&other),
                    "wrong" => own.starts_with("Not correct") && is_graded(&other),
                    message => own.contains(message) && !is_graded(&own) && own == other,
                };
                failures.extend((!fits).then(|| format!("{answer}: {own} / {other}")));
                if own == "Correct." || other == "Correct." {
                    ada.press([LessonsMessage::GoToPart(0)]);
                }
            }
        }
        ada.press([LessonsMessage::Leave]);
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn only_another_node_uses_a_try_and_the_grader_agrees() {
    let file = file("three-zones", &["\"7004\""]);
    let mut ada = Student::new(&Handout::File(file.clone()).to_link(), "Ada");
    for free in ["the master", "7004 or 7001", "not 7004"] {
        assert!(ada.answer(0, free).ends_with("name, address or ID. 2 tries left."), "{free}");
    }
    for same in ["7001", "master 7001", "10.20.1.11"] {
        assert_eq!(ada.answer(0, same), format!("Not correct: {same}. 1 try left."));
    }
    let id = with_ids(&ada, "<7004>");
    ada.reload();
    assert_eq!(ada.answer(0, &id), "Correct.");
    let grading = Grading::of(&parse_exercise(&file).expect("it parses"), ada.hand_in());
    assert!(grading.finish(5_000).expect("it can be played").0.is_solved());
}

/// As an earlier version recorded it, where any text used a try.
fn recorded(file: &str, name: &str, answers: &[&str]) -> ExerciseAttempt {
    let lesson = parse_exercise(file).expect("it parses");
    let (seed, exercise) = (lesson.seed_for(name), lesson.digest.clone());
    let mut log = AnswerLog::default();
    log.answers.extend(answers.iter().map(|it| RecordedAnswer::new(0, Typed(0, (*it).into()))));
    ExerciseAttempt::new(HandIn { name: name.into(), exercise, seed, ..HandIn::default() }, log)
}

#[test]
fn an_earlier_hand_in_gains_refused_answers_and_loses_none() {
    let file = file("three-zones", &["\"7004\""]);
    for (answers, is_solved) in [
        (&["7001", "7004번"][..], true),
        (&["10.9.9.9:7004"], true),
        (&["no idea", "7001", "7004"], true),
        (&["not 7004", "7004 or 7001"], false),
        (&["10.9.9.9:7001", "10.9.9.9:7002", "10.9.9.9:7004"], false),
    ] {
        let grading = Grading::of(
            &parse_exercise(&file).expect("it parses"),
            recorded(&file, "Ada", answers),
        );
        assert_eq!(
            grading.finish(5_000).expect("it plays").0.is_solved(),
            is_solved,
            "{answers:?}"
        );
    }
}

#[test]
fn a_saved_attempt_with_a_refused_right_answer_is_solved_when_it_is_opened() {
    let link = Handout::File(file("three-zones", &["\"7004\""])).to_link();
    let mut ada = Student::new(&link, "Ada");
    ada.answer(0, "master 7001");
    assert!(ada.answer(0, "master 7002").ends_with("No tries left."));
    let mut always = ada.browser.always.clone();
    always.values_mut().for_each(|it| *it = it.replace("master 7002", "master 7004"));
    let mut browser = Browser { always, ..Browser::new() };
    let mut ada = Student { session: browser.load_at(None), browser };
    ada.open_tab(&link);
    assert_eq!((&*status(&ada.session, 0), stage(&ada.session)), ("Correct.", PartPhase::Solved));
}

#[test]
fn wrong_answers_are_grouped_by_the_node_that_they_name() {
    let file = file("three-zones", &["\"7004\""]);
    let mut grader = grader(vec![parse_exercise(&file).expect("it parses")], &[]);
    let class = [("Ada", "7001번"), ("Bob", "10.20.1.11"), ("Cy", "master 7001"), ("Di", "7002")];
    grader.add(&class.map(|(name, answer)| Upload {
        path: String::new(),
        text: Ok(recorded(&file, name, &[answer]).to_text()),
        encoding: None,
        modified: None,
    }));
    while let Some(job) = grader.next_job() {
        grader.finish_job(job.grade());
    }
    let csv = wrong_answers_csv(Lang::En, &grader, None);
    let rows: Vec<&str> = csv.lines().skip(1).collect();
    assert!(
        matches!(rows[..], [first, second] if first.contains("\"3\"") && second.contains("7002")),
        "{csv}"
    );
}

#[test]
fn slots_can_be_divided_with_brace_ranges() {
    let mut ada = Student::new(&Handout::BuiltIn("exercise-slot-ranges".into()).to_link(), "Ada");
    ada.press([LessonsMessage::Next]);
    let lesson = ada.session.lessons.open_lesson().expect("it is open").0.text.clone();
    let solution = lesson.lines().filter_map(|it| it.strip_prefix("$ ")?.split_once("range "));
    for (command, ends) in solution.take(3) {
        ada.run(&format!("{command} {{{}}}", ends.replace(' ', "..")));
    }
    ada.browser.wait(&mut ada.session, 10);
    assert_eq!(stage(&ada.session), PartPhase::Solved);
}
