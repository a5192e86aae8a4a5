//! Tests handing out, solving, handing in and grading exercises. Grading replays a hand-in and trusts none of its
//! claims.

mod goals;

use crate::browser::{self, Browser};
use crate::view;
use slotlab_app::Session;
use slotlab_app::classroom::grading::{Grade, Grading, TaskMistake};
use slotlab_app::classroom::grading_job::GradingJob;
use slotlab_app::classroom::results::ClassResults;
use slotlab_app::classroom::view::results::{csv, rows};
use slotlab_app::formats::hand_in::HandInError;
use slotlab_app::formats::{HandIn, Handout, Lesson, PartError, Task, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::link::{pack, unpack};
use slotlab_ui_protocol as protocol;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::Dialog;

/// An exercise in which two masters are down, and one of them can be started again.
pub(crate) const BACK: &str = "---
title: Bring it back
lab: tutorial-6
---

```begin
$ set hello world
wait 1 s
```

## What happens

```predict
7001 and 7002 are killed. How many replicas take over?
- Two => promotions == 2
- None => promotions == 0
> kill 7001 7002
> wait 20 s
```

## Bring every slot back

```check
- All slots are served => state == ok
- 7002 has a successor => master_of(5461) != \"7002\"
! Nobody forces it => not used TAKEOVER
```

```hint
Who may vote?
```
";

fn back() -> Lesson {
    parse_exercise(BACK).expect("it is one")
}

pub(crate) fn student(text: &str, name: &str, lang: Lang) -> (Browser, Session) {
    let mut browser = Browser::new();
    browser.always.insert("lang".into(), lang.tag().into());
    let mut session = browser.load_at(Some(text.into()));
    // Wait for the built-in lessons to be fetched.
    browser.wait(&mut session, 1);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Accept(name.into())));
    (browser, session)
}

pub(crate) fn does(browser: &mut Browser, session: &mut Session, lines: &[&str]) {
    for line in lines {
        let line = match line.strip_prefix("$ ") {
            Some(typed) => LessonLine::Type(typed.into()),
            None => LessonLine::Directive((*line).into()),
        };
        browser.send(session, Message::Lessons(LessonsMessage::RunLine(line)));
        assert_eq!(session.lessons.script_error, None);
        browser.wait(session, 1);
    }
}

/// The hand-in of a student who makes a prediction, runs `lines` and waits `seconds`.
pub(crate) fn hand_in(name: &str, lang: Lang, lines: &[&str], seconds: u64) -> HandIn {
    let (mut browser, mut session) = student(BACK, name, lang);
    browser.send(&mut session, Message::Lessons(LessonsMessage::SelectPrediction(1)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    browser.send(&mut session, Message::Lessons(LessonsMessage::SkipToEnd));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    assert_eq!(stage(&session), PartPhase::Working);
    does(&mut browser, &mut session, lines);
    browser
        .send(&mut session, Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(100_000))));
    browser.wait(&mut session, seconds);
    browser.send(&mut session, Message::Lessons(LessonsMessage::HandIn));
    let text = session.open_attempt().expect("it was handed out").hand_in.to_text();
    HandIn::read(&text).expect("the page writes what it reads")
}

pub(crate) fn stage(session: &Session) -> PartPhase {
    session.lessons.active.as_ref().expect("an exercise is open").phase
}

pub(crate) fn grade(hand: HandIn) -> Result<Grade, HandInError> {
    grade_for(&back(), hand)
}

pub(crate) fn grade_for(exercise: &Lesson, hand: HandIn) -> Result<Grade, HandInError> {
    Grading::of(exercise, hand).finish(5_000).map(|(grade, _)| grade)
}

#[test]
fn restarting_the_master_solves_the_task_and_waiting_does_not() {
    let ada = hand_in("Ada", Lang::En, &["$ cluster failover", "start 7001"], 30);
    let grade_of = |hand| grade(hand).expect("it can be played");
    let ada = grade_of(ada);
    assert!(ada.is_solved(), "{:?}", ada.tasks);
    assert_eq!(ada.tasks[0].matches_recording, Some(true), "it is the run that she saw");
    assert_eq!(ada.tasks[0].actions, ["cluster failover", "start 7001"]);
    assert!(
        matches!(ada.first_mistake(), Some(TaskMistake::Refused(did, _)) if did == "cluster failover")
    );
    assert_eq!((ada.predictions[0].predicted, ada.predictions[0].outcome), (Some(1), Some(1)));
    assert!(!ada.has_borrowed_seed);
    let idle = grade_of(hand_in("Idle", Lang::En, &[], 30));
    assert!(!idle.is_solved() && idle.tasks[0].actions.is_empty(), "{:?}", idle.tasks);
}

#[test]
fn the_page_may_speak_another_language_than_the_teacher() {
    let grade = grade(hand_in("김하늘", Lang::Ko, &["start 7001"], 30)).expect("it can be played");
    assert!(
        grade.is_solved() && grade.tasks[0].matches_recording == Some(true),
        "{:?}",
        grade.tasks
    );
}

#[test]
fn the_forbidden_way_is_no_solution_and_is_named() {
    let lines = [
        "$ redis-cli -p 7004 cluster failover takeover",
        "$ redis-cli -p 7005 cluster failover takeover",
    ];
    let grade = grade(hand_in("Eve", Lang::En, &lines, 20)).expect("it can be played");
    assert!(!grade.is_solved());
    let Some(TaskMistake::BrokenRule(did, 0)) = grade.first_mistake() else {
        panic!("{:?}", grade.first_mistake())
    };
    assert!(did.ends_with("cluster failover takeover"), "{did}");
}

#[test]
fn a_claim_of_success_counts_for_nothing() {
    let idle = hand_in("Eve", Lang::En, &[], 5);
    let text = idle.to_text();
    let json =
        String::from_utf8(unpack(&text["handin=".len()..]).expect("it is one")).expect("JSON");
    let claims = json.replacen('{', "{\"solved\":true,\"goals\":[true,true],", 1);
    let forged = HandIn::read(&format!("handin={}", pack(&claims))).expect("it can be read");
    assert!(!grade(forged).expect("it can be played").is_solved());
}

#[test]
fn a_better_beginning_cannot_be_brought_along() {
    // As if 7001 had been started while it was not dead yet.
    let mut early = hand_in("Eve", Lang::En, &["start 7001"], 0);
    early.parts[0].actions.iter_mut().for_each(|(at, _)| *at = 0);
    early.parts[0].at = 0;
    assert!(!grade(early).expect("it can be played").is_solved(), "an election takes its time");
}

#[test]
fn the_same_run_under_two_names_is_flagged() {
    let ada = hand_in("Ada", Lang::En, &["start 7001"], 30);
    let grace = hand_in("Grace", Lang::En, &["start 7001"], 30);
    let copied = HandIn { name: "Eve".into(), ..ada.clone() };
    let mut marks = ClassResults::default();
    for hand in [ada, grace, copied] {
        marks.add(hand.name.clone(), grade(hand));
    }
    assert_eq!(
        (marks.same_run_indexes(0), marks.same_run_indexes(1), marks.same_run_indexes(2)),
        (vec![2], vec![], vec![0])
    );
    let rows = rows(Lang::En, &back(), &marks, &[]);
    assert_eq!(rows[2].notes, ["Same run as Ada.", "This run was not started under this name."]);
    assert!(rows.iter().all(|row| row.link.is_some()), "each can be watched");
    assert!(csv(Lang::Ko, &back(), &marks, &[], &[]).contains("\"Ada\",\"해결\",\"start 7001\""));
    marks.add("Grace".into(), marks.0[1].result.clone());
    assert!(csv(Lang::En, &back(), &marks, &[], &[]).contains("Hand-in 2 of 2 under this name."));
}

#[test]
fn what_is_damaged_or_hostile_is_refused_in_a_sentence() {
    let mut hand = hand_in("Eve", Lang::En, &["start 7001"], 0);
    let text = hand.to_text();
    let mut changed = text.clone().into_bytes();
    let middle = changed.len() / 2;
    changed[middle] = if changed[middle] == b'A' { b'B' } else { b'A' };
    let changed = String::from_utf8(changed).expect("letters");
    assert_eq!(HandIn::read(&changed), Err(HandInError::Damaged));
    let json = unpack(&text["handin=".len()..]).expect("it is one");
    let json = String::from_utf8(json).expect("JSON");
    let later = json.replace("\"at\":", "\"at\":999999");
    let refusal = |hand| grade(hand).map(|grade| grade.tasks[0].refusal());
    let later = HandIn::read(&format!("handin={}", pack(&later))).expect("it can be read");
    assert_eq!(refusal(later), Ok(Some(PartError::TooLong)));
    hand.parts[0].actions.reverse();
    let (_, last) = hand.parts[0].actions[0].clone();
    hand.parts[0].actions.insert(0, (3_000_000_000, last));
    assert_eq!(refusal(hand.clone()), Ok(Some(PartError::NotReplayable)));
    hand.exercise = "00000000".into();
    assert_eq!(grade(hand), Err(HandInError::WrongExercise));
}

#[test]
fn a_reload_keeps_the_solved_parts() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    browser.send(&mut session, Message::Lessons(LessonsMessage::SkipToEnd));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    does(&mut browser, &mut session, &["start 7001"]);
    browser.wait(&mut session, 30);
    assert_eq!(stage(&session), PartPhase::Solved);
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    let given = session.open_attempt().expect("the exercise is still open").clone();
    assert!(grade(given.hand_in).expect("it can be played").is_solved());
}

#[test]
fn a_lesson_in_either_language_is_the_same_exercise() {
    let read = |lang: Lang| -> Vec<(String, String)> {
        let text = browser::lessons(lang.tag());
        let lessons = slotlab_app::formats::bundle(&text);
        lessons
            .map(|(id, text)| slotlab_app::formats::Lesson::parse(id, text).expect("it is right"))
            .map(|own| (own.id, own.digest))
            .collect()
    };
    assert_eq!(read(Lang::En), read(Lang::Ko));
    let mut all: Vec<String> = read(Lang::En).into_iter().map(|(_, digest)| digest).collect();
    let count = all.len();
    all.sort();
    all.dedup();
    assert_eq!(all.len(), count, "and every exercise is another one");
}

#[test]
fn pasted_hand_ins_are_graded_in_the_background_and_can_be_watched() {
    let hands = ["Ada", "Grace"].map(|name| hand_in(name, Lang::En, &["start 7001"], 30).to_text());
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, ConsoleMessage::RunLine("set mine 1".into()));
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Classroom)));
    browser.send(
        &mut session,
        Message::Classroom(ClassroomMessage::ImportText("Ada: I did it!".into())),
    );
    let says = |session: &Session| view::of(session).classroom.expect("it is open").summary;
    assert!(says(&session).starts_with("There is no hand-in"), "{}", says(&session));
    let chat = format!("Ada\n{}\nGrace\n{} thanks\n handin=1.lost", hands[0], hands[1]);
    browser.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(chat)));
    assert!(says(&session).starts_with("Some hand-ins are for an exercise"), "{}", says(&session));
    let file = Files::new().with("back.md", BACK);
    browser.send(&mut session, ProjectMessage::Files(FileChange::Import(file)));
    while session.classroom.is_busy() {
        browser.send(&mut session, Message::Frame { elapsed: 0 });
    }
    assert_eq!(says(&session), "Bring it back: 2 of 3 solved");
    let table = view::of(&session).classroom.expect("it is open");
    let names: Vec<&str> = table.rows.iter().map(|row| row.name.as_str()).collect();
    assert_eq!(names, ["Ada", "Grace", "handin=1.lost"], "sorted by name");
    assert_eq!(table.bars[0].choices[1], ("None".into(), 2, 2));
    // Watching both runs leaves the teacher's own lab unchanged.
    let link = table.rows[0].link.clone().expect("it has a run");
    let own = session.labs.open().lab;
    for link in table.rows[1].link.clone().into_iter().chain([link]) {
        browser.send(&mut session, Message::Classroom(ClassroomMessage::Watch(link)));
        browser.settle(&mut session);
    }
    let guest = session.sharing.shared_run.as_ref().expect("it is somebody's");
    assert!(guest.previous_lab == Some(own) && session.labs.get(own).is_some());
    assert_eq!(view::of(&session).labs.name, "Ada: Bring it back");
    let greeting = view::of(&session).shared_run.and_then(|guest| guest.greeting);
    let greeting = greeting.unwrap_or_default();
    assert!(
        greeting.starts_with("What Ada did, from 0 to ") && greeting.ends_with(" s: start 7001"),
        "{greeting}"
    );
    assert!(view::tour(&session).is_none(), "the first minute's steps are not hers");
    assert_eq!(
        view::of(&session).top_bar.state,
        "Cluster down",
        "it begins where the exercise did"
    );
    play(&mut browser, &mut session, 30);
    assert_eq!(view::of(&session).top_bar.state, "Cluster ok");
}

#[test]
fn grades_do_not_depend_on_workers_or_lost_jobs() {
    let mut ada = hand_in("Ada", Lang::En, &["start 7001"], 30);
    // Long enough with any seed.
    ada.parts[0].at = 30_000_000;
    let fill = |session: &mut Session, first: u64| {
        let hands = (first..first + 10).map(|seed| HandIn { seed, ..ada.clone() }.to_text() + "\n");
        session.update(Message::Classroom(ClassroomMessage::Clear));
        session.update(Message::Classroom(ClassroomMessage::ImportText(BACK.into())));
        session.update(Message::Classroom(ClassroomMessage::ImportText(hands.collect())));
    };
    let marks = |session: &mut Session| {
        while session.classroom.is_busy() {
            session.update(Message::Frame { elapsed: 0 });
        }
        session.classroom.results.clone()
    };
    let elsewhere = |session: &mut Session| {
        let job: GradingJob = protocol::unpack(&protocol::pack(
            &session.classroom.take_grading_job().expect("many wait"),
        ));
        protocol::pack(&job.grade())
    };
    let mut session = Browser::new().load();
    fill(&mut session, 0);
    let alone = marks(&mut session);
    assert_eq!(alone.solved(), 10);

    fill(&mut session, 100);
    let of_another_class = elsewhere(&mut session);
    fill(&mut session, 0);
    let [first, _lost, third] = [(); 3].map(|()| elsewhere(&mut session));
    for graded in [third, first, of_another_class] {
        session.classroom.finish_grading_job(protocol::unpack(&graded));
    }
    session.update(Message::Frame { elapsed: 0 });
    assert_eq!(session.classroom.results.0.len(), 1, "the first is not played once more");
    assert_eq!(marks(&mut session), alone);
}

fn play(browser: &mut Browser, session: &mut Session, seconds: u64) {
    if !session.playback.playing {
        browser.send(session, PlaybackMessage::TogglePlay);
    }
    browser.wait(session, seconds);
}

#[test]
fn a_moment_becomes_an_exercise_that_can_be_handed_out() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let servers = session.run.as_ref().expect("it runs").servers().to_vec();
    for ix in &servers[..2] {
        browser.send(&mut session, Message::Act(Action::KillProcess(*ix)));
    }
    play(&mut browser, &mut session, 20);
    browser.send(&mut session, Message::Author(AuthorMessage::Open));
    let author = |session: &Session| view::of(session).author.expect("it is open");
    let lights = |session: &Session| -> Vec<bool> {
        author(session).validations.iter().map(|(good, _)| *good).collect()
    };
    assert_eq!(lights(&session), [false, false]);
    let offers = author(&session).suggestions;
    let served =
        offers.iter().find(|own| own.condition == "state == ok").expect("it is not so now");
    browser.send(&mut session, Message::Author(AuthorMessage::Add(served.clone())));
    browser.send(&mut session, Message::Author(AuthorMessage::Title("Restore it".into())));
    assert_eq!(lights(&session), [true, false], "{:?}", author(&session));
    browser.send(&mut session, PageMessage::Dialog(None));
    browser.send(&mut session, Message::Act(Action::Start(servers[0])));
    play(&mut browser, &mut session, 30);
    browser.send(&mut session, Message::Author(AuthorMessage::Open));
    assert_eq!(lights(&session), [true, true], "{:?}", author(&session));
    browser.send(&mut session, Message::Author(AuthorMessage::HandOut));
    let link =
        view::of(&session).classroom.and_then(|classroom| classroom.link).expect("it has a link");

    let (mut browser, mut session) = student(&link, "Ada", Lang::Ko);
    crate::learning::challenge_format::begin(&mut browser, &mut session);
    assert_eq!(stage(&session), PartPhase::Working);
    does(&mut browser, &mut session, &["start 7001"]);
    browser.wait(&mut session, 30);
    assert_eq!(stage(&session), PartPhase::Solved);
    let assignment =
        slotlab_app::formats::Assignment::read(&link).expect("a link").expect("it is valid");
    let [Handout::File(text)] = &assignment.exercises[..] else { panic!("it carries the file") };
    let lesson = parse_exercise(text).expect("it is one");
    let hand = session.open_attempt().expect("it was handed out").hand_in.clone();
    let grade = grade_for(&lesson, hand).expect("it can be played");
    assert!(
        grade.is_solved() && grade.tasks[0].matches_recording == Some(true),
        "{:?}",
        grade.tasks
    );
}

/// The student's name must not decide whether an exercise can be solved.
#[test]
fn a_teacher_can_try_their_own_link_and_return() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let (own, first) =
        (session.labs.open().lab, session.run.as_ref().expect("it runs").servers()[0]);
    let check = DraftCheck {
        description: "It is back".into(),
        condition: "role(\"7001\") == replica".into(),
        is_invariant: false,
    };
    let draft = [
        AuthorMessage::Open,
        AuthorMessage::Title("Back".into()),
        AuthorMessage::Add(check),
        AuthorMessage::HandOut,
    ]
    .map(Message::Author);
    let failure = [
        Message::Console(ConsoleMessage::RunLine("set score 1".into())),
        Message::Act(Action::KillProcess(first)),
        Message::Playback(PlaybackMessage::SeekBy(15_000_000)),
    ];
    failure
        .into_iter()
        .chain(draft)
        .chain([Message::Browser(BrowserMessage::Leave)])
        .for_each(|msg| browser.send(&mut session, msg));

    let mut other = browser.window();
    let mut session =
        other.load_at(view::of(&session).classroom.map(|classroom| classroom.handout));
    other.send(&mut session, Message::Lessons(LessonsMessage::Accept("Ann".into())));
    crate::learning::challenge_format::begin(&mut other, &mut session);
    assert_eq!(stage(&session), PartPhase::Working);
    assert_ne!(session.console_target(), Some(first));
    other.send(&mut session, Message::Lessons(LessonsMessage::Leave));
    other.settle(&mut session);
    assert_eq!(session.labs.open().lab, own);
}

#[test]
fn the_same_step_while_time_stands_still_is_no_copy() {
    let mut marks = ClassResults::default();
    for name in ["Ada", "Grace"] {
        let mut hand = hand_in(name, Lang::En, &["start 7001"], 30);
        (hand.parts[0].actions[0].0, hand.parts[0].at) = (0, 1_000_000);
        marks.add(name.into(), grade(hand));
    }
    assert_eq!(marks.same_run_indexes(0), [0; 0]);
}
