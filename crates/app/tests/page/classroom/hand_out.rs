//! Tests what a teacher can hand out: assignment options, copies of lessons, practice questions and drafts.

use crate::browser::Browser;
use crate::classroom::hand_ins::{does, stage, student};
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{Assignment, HandIn, Handout, Lesson, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::messages::classroom::{
    ClassroomMessage, ExerciseEditorMessage, HandOutMessage,
};
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::classroom::ClassroomView;
use slotlab_ui_protocol::view::lesson_part::BlockView;
use slotlab_ui_protocol::view::teacher::TeacherTab;

const FILE: &str = "---\ntitle: One key\n---\n## Write it\n```check\n- It is there => total_keys == 1\n```\n\
    ```hint\nUse SET.\n```\nWell done.\n``` solution\n$ set secret 1\n```\nThat is all.\n```wrong\n$ get secret\n```\n";

struct Tab(Browser, Session);

impl Tab {
    fn teacher(mut browser: Browser) -> Tab {
        let session = browser.load();
        let mut tab = Tab(browser, session);
        tab.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        tab
    }
    /// A student in the first exercise of a link.
    fn student(link: &str, name: &str, lang: Lang) -> Tab {
        let (browser, session) = student(link, name, lang);
        let mut tab = Tab(browser, session);
        tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(0))));
        tab
    }
    fn author(lab: &str, task: &str) -> Tab {
        let mut tab = Tab::teacher(Browser::new());
        tab.send(ProjectMessage::OpenLab(lab.into()));
        tab.send(Message::Author(AuthorMessage::Open));
        tab.send(Message::Author(AuthorMessage::Task(task.into())));
        tab
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.0.send(&mut self.1, msg);
    }
    fn classroom(&mut self, msg: ClassroomMessage) -> ClassroomView {
        self.send(Message::Classroom(msg));
        while self.1.classroom.is_busy() {
            self.send(Message::Frame { elapsed: 0 });
        }
        view::of(&self.1).classroom.expect("it is open")
    }
    /// Changes the assignment, and returns its link.
    fn change(&mut self, msg: HandOutMessage) -> String {
        self.classroom(ClassroomMessage::HandOut(msg)).handout
    }
    fn assign(&mut self, key: &str) -> String {
        self.change(HandOutMessage::Assignment(usize::MAX));
        self.change(HandOutMessage::Toggle(key.into()))
    }
    fn chosen(&self) -> Lesson {
        self.1.classroom.chosen.clone().expect("one is chosen")
    }
    fn run(&mut self, line: &str) {
        does(&mut self.0, &mut self.1, &[line]);
    }
    fn hand_in(&mut self) -> String {
        self.send(Message::Lessons(LessonsMessage::HandIn));
        view::of(&self.1).hand_in.expect("it is shown").code
    }
    /// Grades a hand-in, and returns the student's row of the CSV without quotes.
    fn grade(&mut self, hand_in: &str, name: &str) -> String {
        let csv = self
            .classroom(ClassroomMessage::ImportText(hand_in.into()))
            .gradebook
            .csv
            .replace('"', "");
        csv.lines().find(|row| row.starts_with(name)).expect("a row").to_owned()
    }
    fn suggestion(&self, description: &str) -> DraftCheck {
        let offers = view::of(&self.1).author.expect("it is open").suggestions;
        offers
            .iter()
            .find(|it| it.description == description)
            .unwrap_or_else(|| panic!("{offers:#?}"))
            .clone()
    }
    fn draft_error(&self) -> String {
        let view = view::of(&self.1);
        let error = view::of(&self.1).hand_out.draft_error;
        assert_eq!(view.author.expect("it is open").can_hand_out, error.is_empty());
        error
    }
}

fn read(link: &str) -> Assignment {
    Assignment::read(link).expect("a link").expect("it is valid")
}

#[test]
fn a_link_that_withholds_solutions_has_none_and_the_teacher_keeps_them() {
    let (mut teacher, original) =
        (Tab::teacher(Browser::new()), parse_exercise(FILE).expect("valid"));
    teacher.classroom(ClassroomMessage::ImportText(FILE.into()));
    teacher.assign(&original.digest);
    let open = teacher.change(HandOutMessage::WithholdSolutions(false));
    assert!(open.starts_with("#assignment=3.") && !read(&open).withholds_solutions);
    let link = teacher.change(HandOutMessage::WithholdSolutions(true));
    assert!(link.starts_with("#assignment=3.") && read(&link).withholds_solutions);
    let [Handout::File(file)] = &read(&link).exercises[..] else { panic!("it has the file") };
    assert!(!file.contains("secret") && file.contains("Use SET."), "{file}");
    assert_eq!(
        parse_exercise(file).expect("valid").parts[0].after_task,
        original.parts[0].after_task
    );

    let mut ada = Tab::student(&link, "Ada", Lang::En);
    ada.run("$ set a 1");
    assert!(teacher.grade(&format!("{link}\n\n{}", ada.hand_in()), "Ada").contains(",100"));
    let mut later = Tab::teacher(teacher.0.window());
    assert_eq!(later.change(HandOutMessage::Assignment(0)), link);
    assert_eq!(later.change(HandOutMessage::WithholdSolutions(false)), link, "Ada has it");
}

#[test]
fn the_solution_of_a_built_in_lesson_is_withheld_too() {
    let mut teacher = Tab::teacher(Browser::new());
    teacher.assign("crossslot");
    for withholds in [false, true] {
        let link = teacher.change(HandOutMessage::WithholdSolutions(withholds));
        let mut ada = Tab::student(&link, "Ada", Lang::En);
        for step in [
            LessonsMessage::ConfirmPrediction,
            LessonsMessage::SkipToEnd,
            LessonsMessage::Next,
            LessonsMessage::Hint,
            LessonsMessage::Hint,
        ] {
            ada.send(Message::Lessons(step));
        }
        let main = view::of(&ada.1).lesson_part.and_then(|it| it.main_button).expect("a button");
        assert_eq!(
            main.message.expect("it is enabled") != Message::Lessons(LessonsMessage::Hint),
            withholds
        );
    }
}

#[test]
fn each_assignment_draws_its_own_values_and_keeps_them_when_it_is_edited() {
    let question = |link: &str| {
        let ada = Tab::student(link, "Ada", Lang::En);
        ada.1.lessons.open_lesson().expect("it is open").0.goal_texts(0)
    };
    let mut teacher = Tab::teacher(Browser::new());
    let (first, second) = (teacher.assign("practice-tags"), teacher.assign("practice-tags"));
    assert_ne!(question(&first), question(&second));
    teacher.change(HandOutMessage::Title("Retake".into()));
    let edited = teacher.change(HandOutMessage::Toggle("practice-route".into()));
    assert_eq!(question(&edited), question(&second));

    let mut colleague = Tab::teacher(Browser::new());
    colleague.classroom(ClassroomMessage::ImportText(format!("{first} {second} {first}")));
    let links = [0, 1, 2].map(|index| colleague.change(HandOutMessage::Assignment(index)));
    assert_eq!(links, [first, second, String::new()]);
}

#[test]
fn an_assigned_practice_question_is_graded_in_any_language_and_a_copied_answer_fails() {
    let mut teacher = Tab::teacher(Browser::new());
    let link = teacher.assign("practice-tags");
    let answer = Tab::student(&link, "Ada", Lang::En).1.lessons.expected_answers()[0].to_string();
    for (name, score) in [("Ada", ",100,"), ("Bob", ",0,")] {
        let mut tab = Tab::student(&link, name, Lang::Ko);
        tab.send(Message::Answer(0, answer.clone()));
        let row = teacher.grade(&tab.hand_in(), name);
        assert!(row.contains(score), "{row}");
    }
}

#[test]
fn every_lesson_can_be_copied() {
    let mut teacher = Tab::teacher(Browser::new());
    let listed = teacher.classroom(ClassroomMessage::Choose(String::new())).exercises;
    let exercises = teacher.1.lessons.library().iter().filter(|it| it.is_exercise());
    let unlisted =
        exercises.filter(|it| listed.iter().all(|row| row.0.trim_end_matches("-v2") != it.id));
    let replaced = ["challenge-checkout", "challenge-hot-counter", "challenge-worth-the-wait"];
    assert_eq!(
        unlisted.map(|it| it.id.as_str()).collect::<std::collections::BTreeSet<_>>(),
        replaced.into()
    );
    for (key, title, _) in listed {
        teacher.send(Message::Classroom(ClassroomMessage::Choose(key.clone())));
        let original = teacher.chosen();
        let view = teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Copy));
        let copy = teacher.chosen();
        assert!(view.is_own && copy.digest != original.digest, "{key}");
        assert_eq!(view.editor, Some((copy.text, None)));
        assert_eq!(copy.title, format!("{title} (copy)"));
        let [copied, parts] = [copy.parts, original.parts].map(|parts| {
            let content = parts.into_iter().map(|it| (it.title, it.setup, it.above_task, it.task));
            content.collect::<Vec<_>>()
        });
        assert_eq!(copied, parts, "{key}");
    }
}

#[test]
fn editing_a_copy_leaves_the_original_and_other_copies_alone() {
    let mut teacher = Tab::teacher(Browser::new());
    for _ in 0..2 {
        teacher.classroom(ClassroomMessage::Choose("ask".into()));
        teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Copy));
    }
    let edited = teacher.chosen().text.replace("open_slots == 0", "open_slots < 2");
    teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Text(edited)));
    let listed = teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Save)).exercises;
    for (suffix, is_edited) in [("", false), (" (copy)", false), (" (copy 2)", true)] {
        let row = listed.iter().find(|it| it.1 == format!("ASK or MOVED?{suffix}"));
        teacher.classroom(ClassroomMessage::Choose(row.expect(suffix).0.clone()));
        assert_eq!(teacher.chosen().text.contains("open_slots < 2"), is_edited);
    }
}

#[test]
fn braces_in_a_draft_are_text_and_a_key_in_it_gets_a_check() {
    let task = "`{a}` is a tag. Write {user}:1.\n\nA lone { or {masters} is text.";
    let mut author = Tab::author("tutorial-6", task);
    author.send(Message::Author(AuthorMessage::Title("{user} tags".into())));
    author.send(Message::Author(AuthorMessage::Add(author.suggestion("The key {user}:1 exists"))));
    assert_eq!(author.draft_error(), "");
    author.send(Message::Author(AuthorMessage::HandOut));
    let link = view::of(&author.1).classroom.expect("it is open").handout;

    let mut ada = Tab::student(&link, "Ada", Lang::En);
    let before = view::of(&ada.1).lesson_part.expect("it is open").before;
    let [BlockView::Text(first), BlockView::Text(second)] = &before[..] else {
        panic!("{before:?}")
    };
    assert_eq!(format!("{}\n\n{}", first.to_text(), second.to_text()), task.replace('`', ""));
    ada.run("$ set {user}:1 x");
    assert_eq!(stage(&ada.1), PartPhase::Solved);
    let rows = format!("{:?}", author.classroom(ClassroomMessage::ImportText(ada.hand_in())).rows);
    assert!(rows.contains("The key {user}:1 exists"), "{rows}");
}

#[test]
fn checks_on_hosts_are_suggested_only_where_there_are_several() {
    let mut author = Tab::author("three-hosts", "");
    let offers = view::of(&author.1).author.expect("it is open").suggestions;
    let check =
        offers.into_iter().find(|it| it.condition.contains("host(")).expect("one is suggested");
    author.send(Message::Author(AuthorMessage::Title("Hosts".into())));
    author.send(Message::Author(AuthorMessage::Add(check)));
    assert_eq!(author.draft_error(), "");
    let on_one_host = view::of(&Tab::author("tutorial-6", "").1).author.expect("it is open");
    assert!(on_one_host.suggestions.iter().all(|it| !it.description.contains("host")));
}

#[test]
fn a_draft_that_cannot_be_handed_out_says_why() {
    let mut author = Tab::author("tutorial-6", "");
    assert_eq!(author.draft_error(), "Enter a title.");
    for (step, reason) in [
        (AuthorMessage::Title("One".into()), "Add at least one goal"),
        (AuthorMessage::Add(DraftCheck::default()), "A check is invalid"),
        (AuthorMessage::SetCondition(0, "masters == 3".into()), "Already true"),
        (AuthorMessage::SetCondition(0, r#"value("a") == "=>""#.into()), ""),
    ] {
        author.send(Message::Author(step));
        let error = author.draft_error();
        assert!(
            error.starts_with(reason) && error.is_empty() == reason.is_empty(),
            "{reason}: {error}"
        );
    }
}

#[test]
fn only_the_renamed_copy_of_a_run_is_noted_as_started_under_another_name() {
    const NOTE: &str = "not started under this name";
    let mut teacher = Tab::teacher(Browser::new());
    teacher.classroom(ClassroomMessage::ImportText(FILE.into()));
    let mut ada = Tab::student(&Handout::File(FILE.into()).to_link(), "Ada", Lang::En);
    ada.run("$ del a");
    ada.run("$ set a 1");
    let original = ada.hand_in();
    let copy = HandIn { name: "Bob".into(), ..HandIn::read(&original).expect("valid") }.to_text();
    let details =
        teacher.classroom(ClassroomMessage::ImportText(format!("{original}\n\n{copy}"))).csv;
    for (nth, name) in [(1, "Ada"), (2, "Bob")] {
        for row in [&*teacher.grade(&original, name), details.lines().nth(nth).expect("a row")] {
            assert!(row.contains("Same run as") && row.contains(NOTE) == (name == "Bob"), "{row}");
        }
    }
}

#[test]
fn the_sample_of_version_2_keeps_its_options() {
    let sample = read(include_str!("../../../../../tests/samples/assignment-2.txt"));
    assert_eq!((sample.id, sample.withholds_solutions), (2026, true));
}

#[test]
fn the_old_link_is_not_offered_while_edits_are_unsaved() {
    let mut teacher = Tab::teacher(Browser::new());
    teacher.classroom(ClassroomMessage::Choose("crossslot".into()));
    let old = teacher
        .classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Copy))
        .link
        .expect("it is saved");
    let edited = teacher.chosen().text.replace("(copy)", "(week 4)");
    assert_eq!(
        teacher.classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Text(edited))).link,
        None
    );
    let new = teacher
        .classroom(ClassroomMessage::Editor(ExerciseEditorMessage::Save))
        .link
        .expect("it is saved");
    assert_ne!(new, old);
}

#[test]
fn the_summary_lists_the_exercises_in_the_order_that_students_get() {
    let mut teacher = Tab::teacher(Browser::new());
    teacher.0.wait(&mut teacher.1, 1);
    teacher.send(Message::TeacherTab(TeacherTab::HandOut));
    let steps =
        view::of(&teacher.1).classroom.expect("it is open").groups[0].exercises[0].0.clone();
    teacher.assign("challenge-checkout");
    teacher.change(HandOutMessage::Toggle(steps));
    let link = teacher.change(HandOutMessage::Toggle("crossslot".into()));
    let (_, session) = student(&link, "Ada", Lang::En);
    let list = slotlab_app::lessons::view::hand_in::offer(&session);
    let rows = list.and_then(|it| it.list).expect("a list").exercises;
    let titles: Vec<_> = rows.iter().zip(1..).map(|(it, n)| format!("{n}. {}", it.title)).collect();
    let form = view::of(&teacher.1).classroom.and_then(|it| it.assignment).expect("it is open");
    assert_eq!((titles.len(), form.summary), (3, titles.join(" · ")));
}
