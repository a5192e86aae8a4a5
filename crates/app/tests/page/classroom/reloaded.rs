//! Tests that a reload during a class loses no student's work, teacher's exercise or grade.

use crate::browser::Browser;
use crate::classroom::hand_ins::{BACK, does, grade, hand_in, stage, student};
use crate::view;
use slotlab_app::Session;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_engine::sim::Action;
use slotlab_ui_protocol::messages::author::{AuthorMessage, DraftCheck};
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::Dialog;

fn reload(browser: &mut Browser, session: Session) -> Session {
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    (0..200).for_each(|_| browser.send(&mut session, Message::Frame { elapsed: 0 }));
    session
}

#[test]
fn a_lesson_looks_the_same_after_a_reload_at_any_point() {
    for id in ["create-output", "two-masters", "moved"] {
        let mut browser = Browser::new();
        let mut session = browser.load();
        browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
        browser.send(&mut session, Message::Lessons(LessonsMessage::Enter(id.into())));
        while session.page.dialog.is_none() {
            let step = match stage(&session) {
                PartPhase::Predicting { guess: None } => LessonsMessage::SelectPrediction(1),
                PartPhase::Predicting { .. } => LessonsMessage::ConfirmPrediction,
                PartPhase::Watching(_) => LessonsMessage::SkipToEnd,
                PartPhase::Working => {
                    does(&mut browser, &mut session, &["$ set name minsu"]);
                    browser.send(&mut session, Message::Lessons(LessonsMessage::Hint));
                    LessonsMessage::Next
                }
                _ => LessonsMessage::Next,
            };
            let before = view::of(&session).lesson_part;
            session = reload(&mut browser, session);
            assert_eq!(view::of(&session).lesson_part, before, "{id}");
            browser.send(&mut session, Message::Lessons(step));
        }
        browser.send(&mut session, Message::Lessons(LessonsMessage::GoToPart(0)));
        assert_eq!(session.lessons.active.map(|at| at.part), Some(0));
    }
}

#[test]
fn what_was_done_before_a_reload_counts_in_the_hand_in() {
    let (mut browser, mut session) = student(BACK, "Ada", Lang::En);
    for step in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd, LessonsMessage::Next]
    {
        browser.send(&mut session, Message::Lessons(step));
    }
    does(&mut browser, &mut session, &["start 7001"]);
    let mut session = reload(&mut browser, session);
    assert_eq!(stage(&session), PartPhase::Working);
    browser.wait(&mut session, 60);
    let graded = grade(session.open_attempt().expect("it is open").hand_in.clone())
        .expect("it can be played");
    assert!(graded.is_solved() && graded.tasks[0].matches_recording == Some(true), "{graded:?}");
}

#[test]
fn a_teacher_has_their_exercise_in_every_window_and_replays_only_where_the_classroom_was_opened() {
    let hand = hand_in("Ada", Lang::En, &["start 7001"], 30).to_text();
    let mut first = Browser::new();
    let mut session = first.load();
    first.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(BACK.into())));
    let mut second = first.window();
    let session = second.load_at(Some(hand.clone()));
    let mut session = reload(&mut second, session);
    assert_eq!((session.classroom.results.solved(), session.classroom.count()), (1, 1));
    assert_eq!(second.window().load().classroom.count(), 0);
    second.send(&mut session, ProjectMessage::Paste(hand));
    assert_eq!(session.classroom.count(), 1, "the same address once more is the same hand-in");
    second.send(&mut session, Message::Classroom(ClassroomMessage::Clear));
    super::confirm_grades(&mut second, &mut session);
    assert_eq!(reload(&mut second, session).classroom.count(), 0);
}

#[test]
fn the_words_of_a_draft_outlast_another_beginning_and_a_reload() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    for msg in [AuthorMessage::Open, AuthorMessage::Title("Mine".into()), AuthorMessage::NewDraft] {
        browser.send(&mut session, Message::Author(msg));
    }
    let mut session = reload(&mut browser, session);
    browser.send(&mut session, Message::Author(AuthorMessage::Open));
    assert_eq!(view::of(&session).author.expect("it is open").title, "Mine");
}

#[test]
fn an_authors_actions_after_a_reload_do_not_change_the_exercise() {
    for (victims, repair, description) in
        [(2, true, "Your own run"), (1, false, "It became true without any action")]
    {
        let mut browser = Browser::new();
        let mut session = browser.load();
        let servers = session.run.as_ref().expect("it runs").servers().to_vec();
        for ix in &servers[..victims] {
            browser.send(&mut session, Message::Act(Action::KillProcess(*ix)));
        }
        browser.send(&mut session, PlaybackMessage::SeekBy(1_000_000));
        let check = DraftCheck {
            description: "Served".into(),
            condition: "state == ok".into(),
            is_invariant: false,
        };
        for msg in [AuthorMessage::Open, AuthorMessage::Add(check)] {
            browser.send(&mut session, Message::Author(msg));
        }
        let text = session.exercise_draft.as_ref().map(|draft| draft.text());
        let mut session = reload(&mut browser, session);
        assert!(session.is_trying_draft(), "the way back to it is shown");
        if repair {
            browser.send(&mut session, Message::Act(Action::Start(servers[0])));
        }
        browser.send(&mut session, PlaybackMessage::SeekBy(40_000_000));
        browser.send(&mut session, Message::Author(AuthorMessage::Open));
        assert_eq!(session.exercise_draft.as_ref().map(|draft| draft.text()), text);
        let lights = view::of(&session).author.expect("it is open").validations;
        assert!(lights[0].0 && lights[1].1.starts_with(description), "{lights:?}");
    }
}

#[test]
fn a_students_run_leads_back_to_the_class_and_to_ones_own_lab_after_a_reload() {
    let hand = hand_in("Ada", Lang::En, &["start 7001"], 30).to_text();
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, ConsoleMessage::Input("set mine 1".into()));
    browser.send(&mut session, ConsoleMessage::Submit);
    let own = session.labs.open().lab;
    browser.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(BACK.into())));
    browser.send(&mut session, ProjectMessage::Paste(hand));
    // Each time from the run that was watched before.
    for _ in 0..2 {
        session = reload(&mut browser, session);
        browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Classroom)));
        let link = view::of(&session).classroom.expect("it is open").rows[0].link.clone();
        browser.send(
            &mut session,
            Message::Classroom(ClassroomMessage::Watch(link.expect("it was played"))),
        );
        browser.settle(&mut session);
        let before = view::of(&session).shared_run.expect("it is Ada's");
        assert!(before.is_hand_in && before.greeting.is_some());
        session = reload(&mut browser, session);
        assert_eq!(view::of(&session).shared_run, Some(before));
        assert_eq!(
            session.sharing.shared_run.as_ref().and_then(|guest| guest.previous_lab),
            Some(own)
        );
    }
}

#[test]
fn removed_hand_ins_can_be_restored() {
    let hand = hand_in("Ada", Lang::En, &["start 7001"], 30).to_text();
    for away in [ClassroomMessage::Clear, ClassroomMessage::Remove] {
        let mut browser = Browser::new();
        let mut session = browser.load();
        browser.send(&mut session, Message::Classroom(ClassroomMessage::ImportText(BACK.into())));
        browser.send(&mut session, ProjectMessage::Paste(hand.clone()));
        browser.send(&mut session, Message::Classroom(away.clone()));
        super::confirm_grades(&mut browser, &mut session);
        assert_eq!(session.classroom.count(), 0);
        let kept = browser.window().load().classroom.teacher_storage.exercises.len();
        assert_eq!(kept, usize::from(away != ClassroomMessage::Remove));
        let mut session = reload(&mut browser, session);
        browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Classroom)));
        let taken = view::of(&session)
            .classroom
            .and_then(|classroom| classroom.removal_notice)
            .expect("it says what");
        assert!(taken.contains("Bring it back (1 hand-in)"), "{taken}");
        browser.send(&mut session, Message::Classroom(ClassroomMessage::Restore));
        assert_eq!(reload(&mut browser, session).classroom.results.solved(), 1, "{away:?}");
    }
}

#[test]
fn an_author_is_offered_the_dead_server_first_and_told_what_can_be_asked() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let second = session.run.as_ref().expect("it runs").servers()[1];
    browser.send(&mut session, Message::Act(slotlab_engine::sim::Action::KillProcess(second)));
    let check = DraftCheck { condition: "alive(\"7002\")".into(), ..DraftCheck::default() };
    for msg in [AuthorMessage::Open, AuthorMessage::Add(check)] {
        browser.send(&mut session, Message::Author(msg));
    }
    let author = view::of(&session).author.expect("it is open");
    assert_eq!(author.suggestions[0].description, "7002 is running again");
    assert_eq!(
        author.validations[0],
        (false, "A check is invalid: see the error below it.".into())
    );
    assert!(author.checks[0].1.contains("role(\"name\")"), "{}", author.checks[0].1);
}
