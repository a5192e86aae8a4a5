//! Wrong answers, opened solutions, comments and overrides, and the link that takes them to the student.

use super::{Teacher, set};
use crate::browser::Browser;
use crate::classroom::hand_ins::{BACK, does, hand_in, student};
use crate::view;
use serde_json::json;
use slotlab_app::formats::AnswerValue::{Typed, Why};
use slotlab_app::formats::{Assignment, ExerciseAttempt, Handout, RecordedAnswer};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Slot;
use slotlab_engine::timeline::link::{pack, unpack};
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::feedback::{FeedbackReport, FeedbackView};

const INDIVIDUAL: &str = include_str!("../../samples/individual.md");

/// A student's page is driven like a teacher's.
type Page = Teacher;

impl Page {
    fn at(link: &str) -> Page {
        let mut browser = Browser::new();
        let session = browser.load_at(Some(link.into()));
        let mut page = Teacher(browser, session);
        page.act(Message::Frame { elapsed: 0 });
        page
    }
    fn act(&mut self, msg: impl Into<Message>) {
        self.send(msg);
        while self.1.classroom.is_busy() || self.1.opening.is_some() {
            self.send(Message::Frame { elapsed: 0 });
        }
    }
    fn feedback(&self) -> FeedbackView {
        view::of(&self.1).feedback
    }
    fn report(&self) -> FeedbackReport {
        self.feedback().report.expect("it is shown")
    }
    fn link_of(&mut self, row: usize) -> String {
        self.act(FeedbackMessage::Edit(row));
        self.report().editor.and_then(|it| it.link).expect("all is graded")
    }
    fn wrong_answers(&self) -> Vec<String> {
        let rows = self.feedback().class.expect("hand-ins").wrong_answers;
        rows.iter()
            .map(|it| format!("{} of {}: {}", it.students.join("+"), it.handed_in, it.answer))
            .collect()
    }
}

/// An attempt at the lesson `hashing`, with `guess` in both predictions, `hints` hints opened, and `lines` run in its
/// task.
fn hashing(name: &str, guess: usize, hints: usize, lines: &[&str]) -> ExerciseAttempt {
    let (mut browser, mut session) = student("#exercise=hashing", name, Lang::En);
    let predict = [
        LessonsMessage::SelectPrediction(guess),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
        LessonsMessage::Next,
    ];
    for step in [&predict[..], &predict, &vec![LessonsMessage::Hint; hints]].concat() {
        browser.send(&mut session, Message::Lessons(step));
    }
    does(&mut browser, &mut session, lines);
    attempt_of(Teacher(browser, session))
}

fn attempt_of(mut page: Page) -> ExerciseAttempt {
    page.send(Message::Lessons(LessonsMessage::HandIn));
    ExerciseAttempt::read(&view::of(&page.1).hand_in.expect("it is shown").code).expect("a hand-in")
}

#[test]
fn wrong_answers_count_each_student_once_and_lead_to_their_part() {
    let mut teacher = Teacher::new();
    let mut ada = hashing("Ada", 0, 3, &["$ mset a 1 b 2", "$ mset {foo}a 1 {foo}b 2 {foo}c 3"]);
    teacher.paste(&ada.to_text());
    ada.log.answers.push(RecordedAnswer::new(1, Why(2)));
    for attempt in [ada, hashing("Bob", 0, 2, &["$ mset x 1 y 2"]), hashing("Cy", 0, 0, &[])] {
        teacher.paste(&attempt.to_text());
    }
    let expected = [
        "Ada+Bob+Cy of 3: The slot of user:1",
        "Ada+Bob of 3: mset a 1 b 2: CROSSSLOT Keys in request don't hash to the same slot",
        "Ada of 3: Only cart",
        "Bob of 3: Not reached: “7003 has three keys”",
    ];
    assert_eq!(teacher.wrong_answers(), expected);
    let opened: Vec<_> = teacher.rows().iter().map(|it| it.contains("Solution opened.")).collect();
    assert_eq!(opened, [true, false, false]);
    assert_eq!(Teacher::of(teacher.0.window()).wrong_answers(), expected, "it needs no replay");

    let csv = teacher.download(FeedbackMessage::SaveWrongAnswers.into()).replace('"', "");
    assert!(csv.contains("1,3,From a key to its slot,Part 2: A name with braces,Which text is hashed for the key {}:cart?,Only cart,Ada"), "{csv}");
    let row = teacher.feedback().class.expect("hand-ins").wrong_answers.remove(1);
    teacher.send(row.present.expect("a button").message.expect("it is enabled"));
    assert!(teacher.1.lessons.presented().is_some());
    assert_eq!(
        teacher.1.lessons.open_lesson().map(|(it, at)| (&*it.id, at.part)),
        Some(("hashing", 2))
    );
}

#[test]
fn wrong_answers_belong_to_the_students_whom_the_teacher_chose() {
    let mut teacher = Teacher::new();
    let roster = "Name,Email\nMin Kim,m@example.org\nMin Kim,n@example.org";
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster(roster.into())));
    for (line, owner) in [("$ mset a 1 b 2", "m@example.org"), ("$ mset x 1 y 2", "n@example.org")]
    {
        teacher.paste(&hashing("Min Kim", 0, 0, &[line]).to_text());
        teacher.answer_prompt("Min Kim", owner);
    }
    let rows = teacher.feedback().class.expect("hand-ins").wrong_answers;
    let refused = rows.iter().find(|it| it.answer.contains("CROSSSLOT"));
    assert_eq!(refused.map(|it| (it.students.len(), it.handed_in)), Some((2, 2)));
}

#[test]
fn comments_and_overrides_reach_the_backup_and_the_student() {
    let mut teacher = Teacher::new();
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Roster(
        "Name,Email\nAda,a@example.org\nBob,b@example.org".into(),
    )));
    teacher.paste(&set("Ada", &[true, false]));
    teacher.act(FeedbackMessage::Edit(0));
    for invalid in ["150", "-1", "7.5", "ten"] {
        teacher.act(FeedbackMessage::Score(1, "15".into()));
        teacher.act(FeedbackMessage::Score(1, invalid.into()));
        assert!(teacher.report().exercises[1].override_error.is_some(), "{invalid}");
        assert_eq!(teacher.report().summary, "Score: 50 / 100");
    }
    teacher.act(FeedbackMessage::Score(1, "60".into()));
    teacher.act(FeedbackMessage::Comment("=Close.\n다시 해 보세요".into()));
    let mut other = Teacher::of(Browser::new());
    other.paste(&teacher.download(Message::Storage(StorageMessage::Export)));
    other.act(Message::Page(PageMessage::Dialog(Some(Dialog::Classroom))));
    assert_eq!(
        other.rows()[0],
        "Ada,100,60,80,Start 2: Score set by the teacher (automatic score: 0). Comment: =Close. 다시 해 보세요"
    );
    let (csv, link) = (other.download(FeedbackMessage::SaveLinks.into()), other.link_of(0));
    assert!(csv.contains(r#""a@example.org","80","'=Close."#) && csv.contains(&link), "{csv}");

    let mut ada = Page::at(&link);
    ada.act(FeedbackMessage::Comment("Perfect".into()));
    let report = ada.report();
    assert_eq!(
        (&*report.summary, &*report.comment, report.editor),
        ("Score: 80 / 100", "=Close.\n다시 해 보세요", None)
    );
    assert!(ada.0.always.values().all(|it| !it.contains("Ada")));
    assert_eq!(Page::at(&other.link_of(1)).report().exercises[0].score, "missing");
}

#[test]
fn the_link_stops_the_run_at_the_first_mistake_and_survives_a_reload() {
    let mut teacher = Teacher::new();
    let attempt = hashing("Ada", 1, 0, &["$ set before 1", "$ mset a 1 b 2", "$ set after 1"]);
    teacher.paste(&attempt.to_text());
    let link = teacher.link_of(0);
    let mut ada = Page::at(&link);
    let exercise = ada.report().exercises.remove(0);
    assert!(exercise.questions[1].0.contains("{user:1}:cart"), "the question names its key");
    let task = &exercise.tasks[0];
    assert!(task.mistake.as_ref().is_some_and(|it| it.contains("mset a 1 b 2: CROSSSLOT")));
    assert_eq!(task.checks.iter().map(|it| it.1).collect::<Vec<_>>(), [false, false, true]);
    ada.act(task.buttons[0].message.clone().expect("it is enabled"));
    for _ in 0..2 {
        let console = format!("{:?}", view::of(&ada.1).console);
        assert!(console.contains("CROSSSLOT") && !console.contains("set after"), "{console}");
        assert!(
            !ada.1.playback.playing
                && view::of(&ada.1).shared_run.is_some_and(|it| it.greeting.is_none())
        );
        assert_eq!(ada.feedback().watched.expect("the task").checks, task.checks);
        ada.1 = ada.0.reload(ada.1);
        ada.act(Message::Frame { elapsed: 0 });
    }
    ada.act(FeedbackMessage::Return);
    assert_eq!(ada.report().title, "Feedback for Ada");
    ada.act(Message::Page(PageMessage::Dialog(None)));
    ada.act(Message::Project(ProjectMessage::OpenLab("tutorial-6".into())));
    assert_eq!(ada.feedback(), FeedbackView::default());
}

#[test]
fn a_watched_hand_in_has_its_task_and_the_rule_that_it_broke() {
    let mut teacher = Teacher::new();
    teacher.paste(BACK);
    teacher.paste(
        &hand_in("Ada", Lang::En, &["$ redis-cli -p 7004 cluster failover takeover"], 1).to_text(),
    );
    teacher.act(Message::Classroom(ClassroomMessage::Watch(
        teacher.view().rows[0].link.clone().expect("a run"),
    )));
    let task = teacher.feedback().watched.expect("the task");
    assert_eq!(task.title, "Part 2: Bring every slot back");
    assert!(task.mistake.is_some_and(|it| it.ends_with("takeover: breaks “Nobody forces it”")));
}

#[test]
fn individual_answers_are_grouped_by_question_and_returned_with_the_students_values() {
    let mut teacher = Teacher::new();
    let mut homework = Assignment::new("Keys", vec![Handout::File(INDIVIDUAL.into())]);
    homework.id = 7;
    teacher.paste(&homework.to_link());
    let mut key = String::new();
    for (name, answer) in [("Bob", "20000"), ("Ada", "16384")] {
        let (mut browser, mut session) = student(INDIVIDUAL, name, Lang::En);
        let text = &session.lessons.open_lesson().expect("it is open").0.text;
        key =
            text.split("$ set ").nth(1).and_then(|it| it.split(' ').next()).expect("a key").into();
        browser.send(&mut session, Message::Answer(0, answer.into()));
        let mut attempt = attempt_of(Teacher(browser, session));
        attempt.log.answers.push(RecordedAnswer::new(0, Typed(99, "no such question".into())));
        attempt.log.answers[0].at = u64::MAX;
        teacher.paste(&attempt.to_text());
    }
    teacher.paste(&hashing("Ada", 0, 0, &[]).to_text());
    assert_eq!(teacher.wrong_answers().len(), 2);
    assert_eq!(teacher.rows()[0].matches("Done outside the assignment").count(), 1);
    teacher.act(FeedbackMessage::Assignment(Some(0)));
    assert_eq!(teacher.wrong_answers(), ["Ada+Bob of 2: 16384"]);

    let link = teacher.link_of(0);
    let json = unpack(link.split_once("#feedback=").expect("a link").1).expect("it unpacks");
    let json = String::from_utf8(json).expect("JSON");
    assert!(
        json.contains("```check") && !json.contains("```solution") && !json.contains("hashing")
    );
    let mut ada = Page::at(&link);
    let task = format!("{:?}", ada.report().exercises[0].tasks[0]);
    assert!(task.contains(&format!("in slot {}.", Slot::of(key.as_bytes()).number())), "{task}");
    assert!(task.contains(&format!("{{{key}}}:a hash to? Answered “16384”.")), "{task}");
    ada.act(FeedbackMessage::ShowMistake(0, 0));
    assert!(ada.feedback().watched.is_some());
}

#[test]
fn links_wait_for_a_missing_exercise_and_leave_out_work_that_is_too_large() {
    let mut teacher = Teacher::of(Browser::new());
    teacher.paste(&set("Ada", &[true, true]));
    teacher.act(FeedbackMessage::SaveLinks);
    assert!(
        teacher.0.files.is_empty()
            && teacher.feedback().class.is_some_and(|it| it.export_error.is_some())
    );
    let noise: Vec<_> = (0..5_000)
        .map(|n| slotlab_app::formats::seed_of(&n.to_string(), "noise").to_string())
        .collect();
    teacher.paste(&(super::file(1) + &noise.join(" ")));
    teacher.paste(&super::file(2));
    let report = Page::at(&teacher.link_of(0)).report();
    assert_eq!((&*report.summary, report.exercises[1].tasks.len()), ("Score: 100 / 100", 1));
    assert!(report.exercises[0].notes[0].starts_with("Only the score is included"));
}

#[test]
fn a_version_1_link_opens_and_a_bad_one_says_why() {
    let sample = include_str!("../../samples/feedback-1.txt");
    let report = Page::at(sample).report();
    assert_eq!((&*report.summary, &*report.comment), ("Score: 70 / 100", "Use a hash tag."));
    assert!(report.exercises.iter().all(|it| !it.tasks.is_empty()));

    let link = |exercise| {
        format!(
            "#feedback={}",
            pack(&json!({"name": "A", "comment": "", "exercises": [exercise]}).to_string())
        )
    };
    for damaged in [&sample[..90], "#feedback=", &link(json!({"title": "T", "graded": 101}))] {
        assert!(Page::at(damaged).report().summary.contains("incomplete"), "{damaged}");
    }
    assert!(Page::at("#feedback=2.abc").report().summary.contains("newer version"));
    for exercise in [json!({"lesson": "gone"}), json!({"lesson": "moved"}), json!({"file": "---"})]
    {
        let work = json!({"exercise": exercise, "hand_in": super::hand("A", 1, true).to_text()});
        let mut page = Page::at(&link(json!({"title": "T", "graded": 50, "work": work})));
        page.act(FeedbackMessage::ShowMistake(0, 9));
        assert!(page.report().exercises[0].notes[0].contains("cannot replay"));
    }
}

#[test]
fn a_read_across_slots_is_a_mistake_and_different_errors_are_not_one() {
    let mut teacher = Teacher::new();
    for (name, line) in [
        ("Ada", "$ mget a b"),
        ("Bob", "$ cluster addslots 1"),
        ("Cy", "$ redis-cli -p 7002 cluster addslots 22"),
        ("Dee", "$ cluster replicate 7002"),
    ] {
        teacher.paste(&hashing(name, 0, 0, &[line]).to_text());
    }
    let rows = teacher.wrong_answers();
    for row in ["Ada of 4: mget a b", "Bob+Cy of 4: ", "Dee of 4: cluster replicate"] {
        assert!(rows.iter().any(|it| it.starts_with(row)), "{row}: {rows:?}");
    }
}

#[test]
fn a_wrong_answer_is_listed_with_the_question_that_its_student_got() {
    let (browser, session) = student(&Handout::File(INDIVIDUAL.into()).to_link(), "Ada", Lang::En);
    let asked =
        session.lessons.open_lesson().expect("it is open").0.questions(0)[0].text.replace('`', "");
    let mut ada = attempt_of(Teacher(browser, session));
    ada.log.answers.push(RecordedAnswer::new(0, Typed(0, "20000".into())));
    let mut teacher = Teacher::new();
    teacher.paste(&format!("{}\n{}", Handout::File(INDIVIDUAL.into()).to_link(), ada.to_text()));
    let row = teacher.feedback().class.expect("hand-ins").wrong_answers.remove(0);
    assert!(row.question.contains(&asked), "{asked}: {}", row.question);
}

#[test]
fn a_returning_teacher_is_offered_the_assignment_and_not_one_of_its_exercises() {
    let mut teacher = Teacher::new();
    teacher.paste(&Assignment::new("Week", vec![Handout::BuiltIn("hashing".into())]).to_link());
    let mut later = Teacher::of(teacher.0.window());
    later.paste(&hashing("Ada", 0, 0, &[]).to_text());
    assert!(later.view().assignment.is_some());
}

#[test]
fn feedback_has_no_score_and_no_verdict_while_a_hand_in_is_graded() {
    let read =
        |name| std::fs::read_to_string(format!("../../tests/stored/e68c1992/{name}")).unwrap();
    let mut teacher = Teacher::of(Browser::new());
    teacher.paste(&read("own-exercise.md"));
    teacher.paste(&read("assignment.txt"));
    teacher.send(Message::Classroom(ClassroomMessage::ImportText(read("handin.txt"))));
    teacher.send(FeedbackMessage::Edit(0));
    let report = teacher.report();
    assert!(report.exercises.iter().any(|it| it.score == "grading…"), "{report:?}");
    assert_eq!(report.summary, "grading…");
    assert!(!format!("{report:?}").contains("outside the assignment"), "{report:?}");
    teacher.act(Message::Frame { elapsed: 0 });
    assert!(teacher.report().summary.starts_with("Score: "));
}
