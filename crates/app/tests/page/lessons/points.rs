//! Tests assignments with points: the score of partial work on the student's page and in the gradebook, and which work
//! counts.

use crate::browser::lessons;
use crate::learning::course::Tab;
use crate::view;
use slotlab_app::classroom::gradebook::Grader;
use slotlab_app::classroom::view::command_line::results::accept_outside;
use slotlab_app::classroom::view::outside_work::outside_report;
use slotlab_app::formats::{
    Assignment, Handout, Lesson, Task, bundle, parse_article_line, parse_exercise,
};
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, GradebookMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::feedback::FeedbackMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::teacher::Prompt;

/// Five points. The third goal holds at the start, and the fourth after waiting.
const FILE: &str = "---\ntitle: Keys\n---\n```begin\nkill 7003\n```\n## Keys\n\
    ```answer\n- How many slots? => 16384\ntries: 1\n```\n\
    ```check\n- B => value(\"b\") == \"1\"\n- F => value(\"f\") == \"1\"\n- Six => members == 6\n\
    - Replaced => promotions >= 1\n! No J => value(\"j\") != \"1\"\n```\n";

fn link(handout: Handout, id: u32, has_points: bool) -> String {
    let mut homework = Assignment::new(format!("Week {id}"), vec![handout]);
    (homework.id, homework.has_points) = (id, has_points);
    homework.to_link()
}

fn week(id: u32) -> String {
    link(Handout::File(FILE.into()), id, true)
}

impl Tab {
    fn begin(&mut self, link: &str) {
        self.send(ShareMessage::Open(link.into()));
        self.class(LessonsMessage::Accept("Ada".into()));
        self.class(LessonsMessage::Assignment(AssignmentMessage::Begin(0)));
    }
    fn student_of(link: &str, lines: &[&str]) -> Tab {
        let mut tab = Tab::at("");
        tab.begin(link);
        tab.play_lines(lines);
        tab
    }
    /// A line that starts with `=` answers the first question.
    fn play_lines(&mut self, lines: &[&str]) {
        for line in lines {
            match line.strip_prefix('=') {
                Some(answer) => self.send(Message::Answer(0, answer.into())),
                None => self.play_line(parse_article_line(line)),
            }
        }
    }
    fn play_line(&mut self, line: LessonLine) {
        self.class(LessonsMessage::RunLine(line));
        self.class(LessonsMessage::RunLine(LessonLine::Wait(400_000)));
    }
    /// The hand-in, and the score that the student sees.
    pub(crate) fn scored_hand_in(&mut self) -> (String, Option<usize>) {
        self.class(LessonsMessage::HandIn);
        let view = view::of(&self.session).hand_in.expect("the hand-in");
        self.send(PageMessage::Dialog(None));
        let score = view.summary.strip_prefix("Your score is ");
        (view.code, score.and_then(|it| it.split(' ').next()?.parse().ok()))
    }
    fn as_teacher(&mut self, msg: ClassroomMessage) {
        self.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        self.send(Message::Classroom(msg));
        self.await_replays();
    }
    fn await_replays(&mut self) {
        while self.session.classroom.is_busy() {
            self.browser.send(&mut self.session, Message::Frame { elapsed: 0 });
        }
    }
    /// Grades more text, and returns the first student's average.
    pub(crate) fn average_with(&mut self, text: &str) -> Option<usize> {
        self.as_teacher(ClassroomMessage::ImportText(text.into()));
        view::of(&self.session).classroom.expect("the dialog").gradebook.rows[0].total
    }
    fn teacher_prompts(&self) -> Vec<Prompt> {
        view::of(&self.session).classroom.expect("the dialog").prompts
    }
    fn decide(&mut self, choice: usize) {
        let message = self.teacher_prompts()[0].choices[choice].message.clone();
        self.session.update(message.expect("it is enabled"));
        self.browser.serve(&mut self.session);
        crate::classroom::confirm_grades(&mut self.browser, &mut self.session);
    }
}

fn graded(lessons: Vec<Lesson>, texts: &[&str]) -> Grader {
    let mut grader = Grader::of(lessons);
    grader.add(&[Upload {
        path: String::new(),
        text: Ok(texts.join("\n\n")),
        encoding: None,
        modified: None,
    }]);
    while let Some(job) = grader.next_job() {
        grader.finish_job(job.grade());
    }
    grader
}

/// The first student's score in an assignment.
fn score(grader: &Grader, assignment: usize) -> Option<usize> {
    let csv = slotlab_app::classroom::view::gradebook::feedback_csv(
        Lang::En,
        grader,
        Some(assignment),
        "",
    )
    .ok()?;
    csv.lines().nth(1)?.split(',').nth(3)?.trim_matches('"').parse().ok()
}

#[test]
fn the_page_and_the_gradebook_give_a_point_for_each_goal_and_question() {
    let mut ada = Tab::student_of(&week(1), &[]);
    for (lines, expected) in [
        (&[][..], 0),
        (&["$ set other 1", "wait 30 s"], 0),
        (&["=16384"], 20),
        (&["$ set b 1"], 40),
        (&["$ set j 1"], 0),
        (&["$ del j", "$ set f 1"], 100),
    ] {
        ada.play_lines(lines);
        let (code, shown) = ada.scored_hand_in();
        let grader = graded(Vec::new(), &[&week(1), &code]);
        assert_eq!([shown, score(&grader, 0)], [Some(expected); 2], "{lines:?}");
    }
}

#[test]
fn the_last_command_takes_effect_before_the_task_is_left() {
    let file = "---\ntitle: Fail\n---\n## Fail\n```answer\n- How many? => 1\n```\n\
        ```check\n- Replaced => promotions >= 1\n```\n## End\nDone.\n";
    let week = link(Handout::File(file.into()), 1, true);
    for leave in [
        LessonsMessage::HandIn,
        LessonsMessage::Next,
        LessonsMessage::Assignment(AssignmentMessage::List),
    ] {
        for (lines, expected) in [(&["kill 7001"][..], 50), (&["=1", "kill 7001"], 100)] {
            let mut ada = Tab::student_of(&week, lines);
            ada.class(leave.clone());
            let (code, shown) = ada.scored_hand_in();
            assert_eq!(
                [shown, score(&graded(Vec::new(), &[&week, &code]), 0)],
                [Some(expected); 2]
            );
        }
    }
    let mut ada = Tab::student_of(&week, &["$ set a 1"]);
    let now = |tab: &Tab| tab.session.run.as_ref().map(|run| run.world().now());
    let before = now(&ada);
    assert_eq!(
        (ada.scored_hand_in().1, now(&ada)),
        (Some(0), before),
        "waiting would earn nothing"
    );
}

#[test]
fn a_hand_in_right_after_closing_the_gap_has_the_settled_score() {
    let file = include_str!("../../../../../www/lessons/en/exercise-missing-slots.md");
    let week = link(Handout::File(file.into()), 1, true);
    let mut ada = Tab::student_of(&week, &[]);
    let task = ada.session.lessons.open_lesson().expect("a lesson").0.parts[0].task.clone();
    let Task::Exercise(task) = task else { panic!("it is an exercise") };
    ada.class(LessonsMessage::RunLine(task.solution[0].clone()));
    assert_eq!(view::of(&ada.session).lesson_part.expect("a task").position, "Student: Ada");
    let (code, shown) = ada.scored_hand_in();
    assert_eq!([shown, score(&graded(Vec::new(), &[&week, &code]), 0)], [Some(50); 2]);
}

#[test]
fn a_wrong_answer_costs_one_point_and_a_restart_costs_none() {
    let lines = ["=1", "$ set b 1", "$ set f 1", "wait 30 s"];
    let mut ada = Tab::student_of(&week(1), &lines);
    assert_eq!(
        view::of(&ada.session).lesson_part.expect("a task").position,
        "Student: Ada · 4 of 5 points"
    );
    ada.class(LessonsMessage::GoToPart(0));
    let (code, shown) = ada.scored_hand_in();
    let mut teacher = Tab::at("");
    assert_eq!([shown, teacher.average_with(&format!("{} {code}", week(1)))], [Some(80); 2]);
    let classroom = view::of(&teacher.session).classroom.expect("the dialog");
    let row = &classroom.gradebook.rows[0];
    assert_eq!((row.points[0].as_deref(), &*row.notes), (Some("4 of 5 points"), ""));
    for csv in [classroom.csv, classroom.gradebook.csv] {
        assert!(csv.contains("4 of 5 points") && csv.contains("\"80\""), "{csv}");
    }
    teacher.send(FeedbackMessage::Edit(0));
    teacher.await_replays();
    let report = view::of(&teacher.session).feedback.report.expect("a report");
    assert_eq!(report.exercises[0].notes, ["4 of 5 points"]);
    assert_eq!(report.exercises[0].tasks[0].notes, ["4 of 5 points"]);

    let earlier = link(Handout::File(FILE.into()), 1, false);
    assert_eq!(score(&graded(Vec::new(), &[&earlier, &code]), 0), Some(0), "whatever it claims");
    let (code, shown) = Tab::student_of(&earlier, &lines).scored_hand_in();
    assert_eq!((shown, score(&graded(Vec::new(), &[&earlier, &code]), 0)), (None, Some(0)));
}

#[test]
fn outside_work_counts_while_the_teacher_accepts_it() {
    let mut ada = Tab::student_of(&Handout::File(FILE.into()).to_link(), &["=16384", "$ set b 1"]);
    let alone = ada.scored_hand_in().0;
    ada.begin(&week(1));
    assert_eq!(ada.scored_hand_in().1, Some(0), "it is not carried into the assignment");
    let mut teacher = Tab::at("");
    assert_eq!(teacher.average_with(&format!("{} {alone}", week(1))), Some(0));
    let prompt = teacher.teacher_prompts().remove(0);
    assert!(!prompt.is_settled && prompt.text.contains("outside “Week 1”: Keys (40 / 100)"));
    for (choice, expected) in [(0, 40), (1, 0), (0, 40)] {
        teacher.decide(choice);
        teacher = Tab::open(teacher.browser.window(), "");
        assert_eq!(teacher.average_with(&alone), Some(expected));
        assert!(teacher.teacher_prompts()[0].is_settled);
    }
    ada.begin(&week(2));
    ada.play_lines(&["=1", "$ set b 1", "$ set f 1", "wait 30 s"]);
    assert_eq!(teacher.average_with(&ada.scored_hand_in().0), Some(40), "each needs accepting");
}

#[test]
fn an_exercise_in_two_assignments_has_a_score_in_each() {
    let first = Tab::student_of(&week(1), &["=16384", "$ set b 1"]).scored_hand_in().0;
    let second = Tab::student_of(&week(2), &["=16384"]).scored_hand_in().0;
    let mut grader = graded(Vec::new(), &[&week(1), &week(2), &first, &second]);
    assert_eq!([score(&grader, 0), score(&grader, 1)], [Some(40), Some(20)]);
    assert!(outside_report(Lang::En, &grader).contains("--accept-outside"));
    assert!(accept_outside(Lang::En, &mut grader, &["Eve".into()]).is_err());
    assert_eq!(accept_outside(Lang::En, &mut grader, &["ada".into()]), Ok(()));
    assert_eq!(score(&grader, 1), Some(40));
}

#[test]
fn a_missing_assignment_is_found_in_this_browser_or_asked_for() {
    let code = Tab::student_of(&week(1), &["=16384"]).scored_hand_in().0;
    let mut teacher = Tab::at("");
    teacher.as_teacher(ClassroomMessage::ImportText(FILE.into()));
    assert_eq!(teacher.average_with(&code), None);
    assert!(teacher.teacher_prompts()[0].text.contains("Add the link that you handed out"));
    for expected in [Some(20), None] {
        teacher.decide(0);
        assert_eq!(teacher.average_with(&code), expected);
    }
    assert_eq!(teacher.average_with(&week(1)), Some(20));
    teacher.as_teacher(ClassroomMessage::Gradebook(GradebookMessage::New));
    assert_eq!(teacher.average_with(&code), Some(20));
    assert_eq!(teacher.teacher_prompts(), []);
}

#[test]
fn a_new_assignment_lowers_no_earlier_score() {
    let alone = Handout::File(FILE.into()).to_link();
    let lines = ["=16384", "$ set b 1", "$ set f 1", "wait 30 s"];
    let code = Tab::student_of(&alone, &lines).scored_hand_in().0;
    let mut teacher = Tab::at("");
    assert_eq!(teacher.average_with(&format!("{alone} {code}")), Some(100));
    for key in [parse_exercise(FILE).expect("it parses").digest, "moved".into()] {
        teacher.as_teacher(ClassroomMessage::HandOut(HandOutMessage::Toggle(key)));
    }
    assert_eq!((teacher.average_with(&code), teacher.teacher_prompts()), (Some(100), Vec::new()));
}

#[test]
fn outside_work_does_not_add_the_columns_of_next_week() {
    let exercises = vec![Handout::File(FILE.into()), Handout::BuiltIn("moved".into())];
    let mut next = Assignment::new("Next week", exercises);
    (next.id, next.has_points) = (2, true);
    let [own, outside] =
        [1, 3].map(|id| Tab::student_of(&week(id), &["=16384"]).scored_hand_in().0);
    assert_eq!(
        Tab::at("").average_with(&[week(1), next.to_link(), own, outside].join(" ")),
        Some(20)
    );
}

#[test]
fn a_design_earns_its_point_by_passing_its_test_despite_a_wrong_answer() {
    let file = include_str!("../../../../../www/lessons/en/challenge-bad-neighbours.md");
    let file = file.replace("```check", "```answer\n- Slots? => 16384\n```\n```check");
    let design = file.lines().skip_while(|it| *it != "```solution").nth(1).expect("the solution");
    let link = link(Handout::File(file.clone()), 1, true);
    let mut ada = Tab::student_of(&link, &["=1"]);
    for (lines, expected) in [(&[][..], 0), (&[design, "test"], 50)] {
        ada.play_lines(lines);
        let (code, shown) = ada.scored_hand_in();
        assert_eq!([shown, score(&graded(Vec::new(), &[&link, &code]), 0)], [Some(expected); 2]);
    }
}

#[test]
fn only_the_sample_of_version_3_has_points() {
    let samples = [
        include_str!("../../../../../tests/samples/assignment-2.txt"),
        include_str!("../../../../../tests/samples/assignment-3.txt"),
    ];
    let read = samples.map(|it| Assignment::read(it).expect("a link").map(|it| it.has_points));
    assert_eq!(read, [Ok(false), Ok(true)]);
}

#[test]
fn the_stored_hand_in_of_version_4_keeps_its_score() {
    let samples =
        [include_str!("../samples/assignment-3.txt"), include_str!("../samples/handin-4.txt")];
    assert_eq!(Tab::at("").average_with(&samples.concat()), Some(28));
}

#[test]
fn the_score_says_how_exercises_are_weighted() {
    let mut ada = Tab::student_of(&week(1), &["=16384"]);
    ada.class(LessonsMessage::HandIn);
    let summary = view::of(&ada.session).hand_in.expect("the hand-in").summary;
    assert!(summary.contains("All exercises count equally."), "{summary}");
}

#[test]
fn the_teacher_is_told_of_zeros_kept_grades_and_local_links() {
    let code = Tab::student_of(&week(1), &["=16384"]).scored_hand_in().0;
    let sheet = format!(
        "Identifier,Full name,Status,Grade,Maximum Grade,Online text,Feedback comments\n\
        Participant 1,Ada,Submitted for grading,5,20,{code},\n\
        Participant 2,Cut Off,Submitted for grading,,20,{},\n\
        Participant 3,On Paper,No submission,15,20,,",
        &code[..code.len() / 2]
    );
    let mut teacher = Tab::at("");
    teacher.as_teacher(ClassroomMessage::ImportText(week(1)));
    teacher.as_teacher(ClassroomMessage::Files(vec![Upload {
        path: "a.csv".into(),
        text: Ok(sheet),
        encoding: None,
        modified: None,
    }]));
    assert!(format!("{:?}", teacher.teacher_prompts()).contains("leaves their grades"));
    let rows = view::of(&teacher.session).classroom.expect("the dialog").gradebook.rows;
    let kept = rows.iter().filter(|it| it.notes.contains("keeps the existing grade"));
    assert_eq!(kept.map(|it| &it.name).collect::<Vec<_>>(), ["Ada", "On Paper"]);
    for (address, warns) in [("http://127.0.0.1:8080/", true), ("https://example.org/", false)] {
        teacher.session.page.address = address.into();
        let export = view::of(&teacher.session).roster.export;
        assert_eq!(export.expect("a roster").help.contains("cannot open"), warns);
    }
}

/// Plays these lines in every task, and returns the score on which the page and the gradebook agree.
fn played(lesson: &Lesson, lines: impl Fn(&[LessonLine]) -> Vec<LessonLine>) -> Option<usize> {
    let link = link(Handout::BuiltIn(lesson.id.clone()), 1, true);
    let mut ada = Tab::student_of(&link, &[]);
    for part in ada.session.lessons.open_lesson().expect(&lesson.id).0.parts.clone() {
        if let Task::Exercise(task) = part.task {
            lines(&task.solution).into_iter().for_each(|line| ada.play_line(line));
            // The grader tests every design, but the page knows the verdict only once the student has.
            if task.solution.contains(&parse_article_line("test")) {
                ada.play_lines(&["test"]);
            }
        }
        ada.class(LessonsMessage::Next);
    }
    let (code, shown) = ada.scored_hand_in();
    assert_eq!(ada.average_with(&format!("{link} {code}")), shown, "{}", lesson.id);
    shown
}

/// With `SLOTLAB_SEEDS` it plays every exercise and challenge.
#[test]
fn irrelevant_work_earns_nothing_in_built_in_exercises() {
    let is_sampled =
        |id: &str| crate::seeds::are_extended() || ["ring", "new-address"].contains(&id);
    let irrelevant = ["$ redis-cli -p 7001 ping", "$ ping", "wait 90 s"].map(parse_article_line);
    let mut wrong = Vec::new();
    for (id, text) in bundle(&lessons("en")).filter(|it| is_sampled(it.0)) {
        let lesson = Lesson::parse(id, text).expect(id);
        if lesson.is_exercise() {
            let score = played(&lesson, |_| irrelevant.to_vec());
            wrong.extend((score != Some(0)).then(|| format!("{id}: {score:?}")));
            played(&lesson, |solution| solution[..solution.len() / 2].to_vec());
        }
    }
    assert!(wrong.is_empty(), "{wrong:?}");
}
