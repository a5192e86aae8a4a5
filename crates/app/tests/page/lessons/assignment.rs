//! Tests an assignment from the student's side: one link, exercises in any order, and one hand-in.

use crate::browser::Browser;
use crate::classroom::gradable::built_in;
use crate::classroom::hand_ins::{does, grade_for, stage, student};
use crate::lessons::skipped::THREE_KEYS;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{Assignment, Handout, Submission, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{BrowserMessage, Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::exercise::{ExerciseOffer, HandInView};
use slotlab_ui_protocol::view::lesson_part::LessonPartView;

const ONE_KEY: &str = "---
title: One key
lab: tutorial-6
---

## Write it

```check
- It is there => value(\"z\") == \"1\"
```
";

fn week_one() -> Assignment {
    let file = |text: &str| Handout::File(text.into());
    let exercises = vec![file(THREE_KEYS), Handout::BuiltIn("crossslot".into()), file(ONE_KEY)];
    Assignment::new("Week 1", exercises)
}

/// A student's simulated browser tab and its session.
struct Student {
    browser: Browser,
    session: Session,
}

impl Student {
    fn new(name: &str) -> Student {
        let (browser, session) = student(&week_one().to_link(), name, Lang::En);
        Student { browser, session }
    }
    /// Closes the tab, and opens a new one with this link or the bare page.
    fn reopen(mut self, link: Option<String>) -> Student {
        for effect in self.session.last_effects() {
            self.browser.carry_out(&mut self.session, effect);
        }
        Student::open(self.browser.window(), link)
    }
    fn open(mut browser: Browser, link: Option<String>) -> Student {
        let mut session = browser.load_at(link);
        browser.settle(&mut session);
        browser.wait(&mut session, 1);
        Student { browser, session }
    }
    fn reload(mut self) -> Student {
        self.send(BrowserMessage::Leave);
        Student::open(self.browser, None)
    }
    fn send(&mut self, msg: impl Into<Message>) {
        self.browser.send(&mut self.session, msg);
    }
    fn class(&mut self, msg: LessonsMessage) {
        self.send(Message::Lessons(msg));
    }
    fn press(&mut self, msg: AssignmentMessage) {
        self.class(LessonsMessage::Assignment(msg));
    }
    fn say(&mut self, line: &str) {
        does(&mut self.browser, &mut self.session, &[&format!("$ {line}")]);
    }
    fn solve_crossslot(&mut self) {
        self.press(AssignmentMessage::Begin(1));
        for step in [
            LessonsMessage::SelectPrediction(1),
            LessonsMessage::ConfirmPrediction,
            LessonsMessage::SkipToEnd,
            LessonsMessage::Next,
        ] {
            self.class(step);
        }
        self.say("mset {k}a 1 {k}b 2 {k}c 3");
        assert_eq!(stage(&self.session), PartPhase::Solved);
    }
    fn offer(&self) -> ExerciseOffer {
        view::of(&self.session).offer.expect("the dialog is open")
    }
    /// Opens the list, and returns each exercise's state and button.
    fn states(&mut self) -> Vec<String> {
        self.press(AssignmentMessage::List);
        let rows = self.offer().list.expect("the name is known").exercises.into_iter();
        rows.map(|row| {
            format!("{} [{}]", row.state, row.open.map(|it| it.label).unwrap_or_default())
        })
        .collect()
    }
    fn panel(&self) -> LessonPartView {
        view::of(&self.session).lesson_part.expect("an exercise is open")
    }
    fn hand_in(&mut self) -> HandInView {
        self.press(AssignmentMessage::HandIn);
        view::of(&self.session).hand_in.expect("it is shown")
    }
}

/// For each hand-in of a set, its exercise and which tasks the grader finds solved.
fn graded(code: &str) -> Vec<(String, Vec<bool>)> {
    let files = [THREE_KEYS, ONE_KEY].map(|text| parse_exercise(text).expect("it is one"));
    let lessons: Vec<_> = files.into_iter().chain([built_in("crossslot")]).collect();
    let hand_ins = Submission::read(code).expect("it can be read").hand_ins.into_iter();
    let grades = hand_ins.map(|hand| {
        let lesson = lessons.iter().find(|it| it.digest == hand.exercise).expect("it was assigned");
        let grade = grade_for(lesson, hand).expect("it can be played");
        assert!(
            !grade.has_borrowed_seed
                && grade.tasks.iter().all(|task| task.matches_recording != Some(false))
        );
        (lesson.title.clone(), grade.tasks.iter().map(|task| task.is_solved()).collect())
    });
    grades.collect()
}

fn solved(code: &str) -> Vec<Vec<bool>> {
    graded(code).into_iter().map(|(_, tasks)| tasks).collect()
}

#[test]
fn a_link_asks_the_name_once_and_lists_the_exercises() {
    let mut ada = Student::open(Browser::new(), Some(week_one().to_link()));
    let offer = ada.offer();
    assert_eq!((&*offer.title, offer.can_begin, offer.has_saved_work), ("Week 1", true, false));
    ada.class(LessonsMessage::Accept("  ".into()));
    assert_eq!(ada.offer().list, None, "a name is needed");
    ada.class(LessonsMessage::Accept("Ada".into()));
    let list = ada.offer().list.expect("it is shown");
    let titles: Vec<&str> = list.exercises.iter().map(|row| row.title.as_str()).collect();
    assert_eq!(titles, ["Three keys", "CROSSSLOT: several keys at once", "One key"]);
    assert!(!list.can_hand_in);
    assert_eq!(ada.states(), ["not started [Begin]"; 3]);
    ada.press(AssignmentMessage::Begin(2));
    assert_eq!((ada.session.page.dialog, stage(&ada.session)), (None, PartPhase::Working));
}

#[test]
fn a_pasted_link_and_a_dropped_file_open_it_too() {
    let text = format!("Homework: https://example.org/{}. Due on Friday.", week_one().to_link());
    let file = Files::new().with("homework.txt", &text);
    for msg in [
        Message::Project(ProjectMessage::Paste(text)),
        Message::Project(ProjectMessage::Files(FileChange::Import(file))),
    ] {
        let mut ada = Student::open(Browser::new(), None);
        ada.send(msg);
        assert_eq!(ada.offer().title, "Week 1");
    }
}

#[test]
fn exercises_are_done_in_any_order_and_handed_in_together() {
    let mut ada = Student::new("Ada");
    ada.press(AssignmentMessage::Begin(2));
    ada.say("set z 1");
    assert_eq!(ada.panel().assignment.expect("it is assigned").position, "Exercise 3 of 3");
    let next = ada.panel().main_button.expect("it is solved");
    assert_eq!(next.label, "Next exercise: Three keys");
    ada.send(next.message.expect("it is enabled"));
    ada.say("set a 1");
    let states = ["1 of 3 tasks solved [Continue]", "not started [Begin]", "solved [Review]"];
    assert_eq!(ada.states(), states);
    let early = ada.hand_in();
    assert!(early.summary.starts_with("Not finished: 1 unsolved, 1 not started."), "{early:?}");
    assert_eq!(solved(&early.code), [vec![true, false, false], vec![true]]);

    ada.solve_crossslot();
    ada.send(ada.panel().assignment.expect("it is assigned").next.message.expect("it is enabled"));
    for line in ["set b 1", "set c 1"] {
        ada.class(LessonsMessage::Next);
        ada.say(line);
    }
    let last = ada.panel().main_button.expect("it is solved");
    assert_eq!(last.label, "Hand in");
    ada.send(last.message.expect("it is enabled"));
    let hand = view::of(&ada.session).hand_in.expect("it is shown");
    assert_eq!((&*hand.title, &*hand.summary), ("Ada: Week 1", "All exercises are solved."));
    assert_eq!(solved(&hand.link), [vec![true; 3], vec![true], vec![true]]);
    ada.class(LessonsMessage::SaveHandIn);
    assert_eq!(ada.browser.files["Ada.handin.txt"].trim(), hand.code);
}

#[test]
fn continue_leads_to_a_skipped_task_with_what_was_done_there() {
    let mut ada = Student::new("Ada");
    ada.press(AssignmentMessage::Begin(0));
    ada.say("set other 1");
    for line in ["set b 1", "set c 1"] {
        ada.class(LessonsMessage::Next);
        ada.say(line);
    }
    ada.press(AssignmentMessage::Begin(2));
    ada.press(AssignmentMessage::Begin(0));
    assert_eq!(ada.panel().title, "One");
    ada.say("set a 1");
    let hand = Submission::read(&ada.hand_in().code).expect("it can be read").hand_ins.remove(0);
    let grade = grade_for(&parse_exercise(THREE_KEYS).expect("it is one"), hand).expect("graded");
    assert!(grade.is_solved());
    assert_eq!(grade.tasks[0].actions, ["set other 1", "set a 1"]);
}

#[test]
fn a_reload_a_closed_tab_and_the_bare_page_lose_nothing() {
    let mut ada = Student::new("Ada").reload();
    assert_eq!(ada.states(), ["not started [Begin]"; 3], "the name is not asked again");
    ada.solve_crossslot();
    ada.press(AssignmentMessage::Begin(0));
    ada.say("set a 1");
    let states = ["1 of 3 tasks solved [Continue]", "solved [Review]", "not started [Begin]"];

    let mut ada = ada.reload();
    let next = ada.panel().assignment.expect("it is still assigned").next;
    assert_eq!(
        next.message.expect("it is enabled"),
        Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(2)))
    );
    assert_eq!(ada.states(), states);
    for (link, name) in [(Some(week_one().to_link()), "Ada"), (None, "ada")] {
        ada = ada.reopen(link);
        assert!(view::of(&ada.session).outline.has_assignment);
        ada.press(AssignmentMessage::List);
        let offer = ada.offer();
        assert_eq!((&*offer.name, offer.has_saved_work, offer.list), (name, true, None));
        ada.class(LessonsMessage::Accept("ada".into()));
        assert_eq!(ada.states(), states);
    }
    assert_eq!(solved(&ada.hand_in().code), [vec![true, false, false], vec![true]]);

    ada.press(AssignmentMessage::Begin(0));
    ada.press(AssignmentMessage::Leave);
    assert!(view::of(&ada.session).lesson_part.is_none());
    let ada = ada.reopen(None);
    assert!(!view::of(&ada.session).outline.has_assignment);
    assert!(ada.reopen(Some(week_one().to_link())).offer().has_saved_work, "the work stays");
}

#[test]
fn work_from_a_second_tab_is_listed_and_handed_in() {
    let mut one = Student::new("Ada");
    one.press(AssignmentMessage::Begin(0));
    one.say("set a 1");
    one.states();
    let mut two = Student::open(one.browser.window(), Some(week_one().to_link()));
    two.class(LessonsMessage::Accept("Ada".into()));
    two.press(AssignmentMessage::Begin(2));
    two.say("set z 1");
    for event in crate::labs::storage::events(&one.browser.always, &two.browser.always) {
        one.send(event);
    }
    assert!(one.offer().list.expect("it is still open").exercises[2].is_solved);
    assert_eq!(solved(&one.hand_in().code), [vec![true, false, false], vec![true]]);
}

#[test]
fn a_second_student_in_the_same_tab_has_their_own_work() {
    let mut tab = Student::new("Ada");
    tab.press(AssignmentMessage::Begin(2));
    tab.say("set z 1");
    tab.send(ProjectMessage::Paste(week_one().to_link()));
    assert_eq!(tab.offer().list, None, "the link asks again");
    tab.class(LessonsMessage::Accept("Grace".into()));
    assert!(tab.session.open_attempt().is_none(), "Ada's exercise is closed");
    assert_eq!(tab.states(), ["not started [Begin]"; 3]);
    tab.press(AssignmentMessage::Begin(2));
    assert_eq!(solved(&tab.hand_in().code), [[false]]);
    tab.press(AssignmentMessage::ChangeName);
    tab.class(LessonsMessage::Accept("Ada".into()));
    assert_eq!(solved(&tab.hand_in().code), [[true]]);
}

#[test]
fn the_language_can_change_in_the_middle() {
    let mut ada = Student::new("Ada");
    ada.solve_crossslot();
    let english = ada.panel();
    ada.send(PageMessage::Lang(Lang::Ko));
    assert_ne!(ada.panel().title, english.title);
    assert_ne!(ada.panel().assignment, english.assignment);
    assert!(ada.panel().assignment.is_some());
    let hand = ada.hand_in();
    assert!(hand.exercises[1].is_solved && hand.exercises[1].title == ada.panel().lesson);
    assert_eq!(solved(&hand.code), [[true]]);
}

#[test]
fn a_bad_link_says_why_and_leaves_the_open_assignment_alone() {
    let link = week_one().to_link();
    let too_many = Assignment::new("", vec![Handout::BuiltIn("moved".into()); 21]).to_link();
    let mut ada = Student::new("Ada");
    for (text, reason) in [
        (&link[..link.len() - 9], "incomplete"),
        ("#assignment=9.abc", "newer version"),
        (&too_many, "at most 20 exercises"),
    ] {
        ada.send(ProjectMessage::Paste(text.into()));
        let offer = ada.offer();
        assert!(!offer.can_begin && offer.description.contains(reason), "{offer:?}");
        assert_eq!(ada.states().len(), 3);
    }
}

#[test]
fn an_exercise_that_cannot_begin_says_why_and_the_others_work() {
    let exercises = [
        Handout::BuiltIn("no-such".into()),
        Handout::File("---\ntitle: Empty\n---\n## Read\nOnly this.\n".into()),
        Handout::File(ONE_KEY.into()),
        Handout::File(ONE_KEY.into()),
    ];
    let mut ada =
        Student::open(Browser::new(), Some(Assignment::new("", exercises.into()).to_link()));
    assert_eq!(ada.offer().title, "Assignment");
    ada.class(LessonsMessage::Accept("Ada".into()));
    let states = ada.states();
    assert!(states[0].contains("no lesson named “no-such”") && states[0].ends_with("[]"));
    assert!(states[1].contains("there is no task"), "{states:?}");
    ada.press(AssignmentMessage::Begin(3));
    ada.say("set z 1");
    assert_eq!(ada.panel().main_button.expect("it is solved").label, "Hand in");
    assert_eq!(solved(&ada.hand_in().code), [[true]], "an exercise is handed in once");
}

#[test]
fn built_in_lessons_are_waited_for_and_a_failed_fetch_can_be_repeated() {
    let kept = BrowserState { link: Some(week_one().to_link()), ..BrowserState::default() };
    let session = Session::start(&kept, Page::default());
    let mut ada = Student { browser: Browser::new(), session };
    assert!(!ada.offer().can_begin && ada.offer().description.starts_with("Loading"));
    ada.class(LessonsMessage::Fetched(Lang::En, None));
    assert!(ada.offer().can_retry && ada.offer().description.contains("could not be loaded"));
    ada.class(LessonsMessage::Fetch);
    assert!(ada.offer().can_begin);
}

#[test]
fn a_single_exercise_beside_the_assignment_has_its_own_hand_in() {
    let mut ada = Student::new("Ada");
    ada.press(AssignmentMessage::Begin(2));
    ada.hand_in();
    ada.send(ProjectMessage::Paste("#exercise=moved".into()));
    ada.class(LessonsMessage::Accept("Ada".into()));
    assert_eq!(ada.panel().assignment, None);
    ada.class(LessonsMessage::HandIn);
    assert!(view::of(&ada.session).hand_in.expect("it is shown").code.starts_with("handin=1."));
}

#[test]
fn a_link_that_is_opened_and_not_begun_does_not_replace_the_open_exercise() {
    let mut ada = Student::new("Ada");
    ada.press(AssignmentMessage::Begin(0));
    ada.send(ProjectMessage::Paste(Handout::File(ONE_KEY.into()).to_link()));
    assert_eq!(ada.offer().title, "One key");
    ada.send(PageMessage::Dialog(None));
    ada.say("set z 1");
    assert_eq!((&*ada.panel().lesson, stage(&ada.session)), ("Three keys", PartPhase::Working));
}

#[test]
fn a_hand_in_that_is_too_large_to_be_read_shows_nothing_as_solved() {
    let mut random = crate::classroom::gradable::Random(1);
    let mut ada = Student::new("Ada");
    for (nth, line) in [(0, "set a 1"), (2, "set z 1")] {
        ada.press(AssignmentMessage::Begin(nth));
        let noise: String =
            (0..135_000).map(|_| char::from(b'a' + random.below(26) as u8)).collect();
        ada.say(&format!("set noise {noise}"));
        ada.say(line);
        assert_eq!(stage(&ada.session), PartPhase::Solved);
    }
    let hand = ada.hand_in();
    assert!(Submission::read(&hand.code).is_err() && hand.warnings[0].contains("too large"));
    assert!(hand.exercises.iter().all(|row| !row.is_solved));
}

#[test]
fn the_samples_of_both_formats_keep_opening() {
    let link = include_str!("../samples/assignment-1.txt");
    let mut ada = Student::open(Browser::new(), Some(link.trim().into()));
    assert_eq!(ada.offer().title, "Week 1");
    ada.class(LessonsMessage::Accept("Ada".into()));
    assert_eq!(ada.states(), ["not started [Begin]"; 3]);

    let code = include_str!("../samples/handin-2.txt");
    let submission = Submission::read(code).expect("it can be read");
    assert_eq!((&*submission.assignment, &*submission.hand_ins[0].name), ("Week 1", "Ada"));
    let expected = [
        ("Three keys".to_owned(), vec![true, false, false]),
        ("CROSSSLOT: several keys at once".to_owned(), vec![true]),
    ];
    assert_eq!(graded(code), expected);
}

#[test]
fn work_follows_a_corrected_exercise_and_is_checked_again() {
    let correct = |value: &str| {
        let replaces =
            format!("replaces: {}\nlab:", parse_exercise(ONE_KEY).expect("it is one").digest);
        let check = format!("== \"{value}\" and masters == 3");
        ONE_KEY.replace("lab:", &replaces).replace("== \"1\"", &check)
    };
    for (value, is_solved) in [("1", true), ("2", false)] {
        let mut ada = Student::new("Ada");
        ada.press(AssignmentMessage::Begin(2));
        ada.say("set z 1");
        let file = correct(value);
        let link = Assignment::new("Week 1", vec![Handout::File(file.clone())]).to_link();
        let mut ada = ada.reopen(Some(link));
        assert!(ada.offer().has_saved_work);
        ada.class(LessonsMessage::Accept("Ada".into()));
        let view = ada.hand_in();
        assert_eq!(view.exercises[0].is_solved, is_solved);
        let hand = Submission::read(&view.code).expect("it can be read").hand_ins.remove(0);
        assert!(!hand.parts[0].actions.is_empty());
        let grade = grade_for(&parse_exercise(&file).expect("it is one"), hand).expect("it plays");
        assert_eq!((grade.is_solved(), grade.has_borrowed_seed), (is_solved, false));
    }
}

#[test]
fn skipping_the_last_exercise_leads_to_the_hand_in() {
    let mut ada = Student::new("Ada");
    ada.press(AssignmentMessage::Begin(2));
    ada.say("set other 1");
    let leave = ada.panel().main_button.expect("it has no hints");
    assert_eq!(leave.label, "Hand in");
    ada.send(leave.message.expect("it is enabled"));
    assert_eq!(view::of(&ada.session).hand_in.expect("it is shown").title, "Ada: Week 1");
}

#[test]
fn a_read_that_breaks_a_rule_is_the_mistake_and_not_a_write_next_to_it() {
    for lines in [["mget a b", "set c 1"], ["set c 1", "mget a b"]] {
        let mut ada = Student::new("Ada");
        ada.press(AssignmentMessage::Begin(1));
        for step in [
            LessonsMessage::SelectPrediction(1),
            LessonsMessage::ConfirmPrediction,
            LessonsMessage::SkipToEnd,
            LessonsMessage::Next,
        ] {
            ada.class(step);
        }
        for line in lines {
            ada.say(line);
        }
        let hand = Submission::read(&ada.hand_in().code).expect("it is valid").hand_ins.remove(0);
        let grade = grade_for(&built_in("crossslot"), hand).expect("graded");
        assert_eq!(format!("{:?}", grade.tasks[0].mistake), r#"Some(BrokenRule("mget a b", 0))"#);
    }
}
