//! When a lesson's goal counts as reached.

use super::*;
use slotlab_ui_protocol::view::lesson_part::TaskView;

#[test]
fn lessons_can_be_solved_under_any_name() {
    let only = std::env::var("ONLY").unwrap_or_else(|_| "two-masters".into());
    let names = std::env::var("NAMES").unwrap_or_else(|_| "Ada Grace".into());
    let text = browser::lessons("en");
    let lessons = slotlab_app::formats::bundle(&text).filter(|(id, _)| id.contains(&only));
    for (id, _) in lessons {
        for name in names.split(' ') {
            let (mut browser, mut session) = student(&format!("#exercise={id}"), name, Lang::En);
            let lesson = session.lessons.named(id).expect("it is known").clone();
            for part in &lesson.parts {
                if let Task::Exercise(own) = &part.task {
                    for line in &own.solution {
                        browser.send(
                            &mut session,
                            Message::Lessons(LessonsMessage::RunLine(line.clone())),
                        );
                        browser.send(
                            &mut session,
                            Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(400_000))),
                        );
                    }
                    assert_eq!(
                        stage(&session),
                        PartPhase::Solved,
                        "{id} {name}: {:?}",
                        session.checks()
                    );
                }
                browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
            }
            let hand = session.open_attempt().expect("it was handed out").hand_in.clone();
            let grade = grade_for(&lesson, hand).expect("it can be played");
            assert!(grade.is_solved(), "{id} {name}: {:?}", grade.tasks);
        }
    }
}

#[test]
fn a_goal_that_was_missed_says_by_how_much() {
    let (mut browser, mut session) = student("#exercise=how-long", "Ada", Lang::En);
    let misses = |session: &Session| match slotlab_app::lessons::view::lesson_panel::draw(session)
        .map(|class| class.body)
    {
        Some(TaskView::Exercise { goals, .. }) => {
            goals.into_iter().map(|goal| goal.current_value).collect::<String>()
        }
        other => panic!("{other:?}"),
    };
    for step in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd, LessonsMessage::Next]
    {
        browser.send(&mut session, Message::Lessons(step));
    }
    assert!(misses(&session).starts_with("0 of 1 replica promoted"), "{}", misses(&session));
    assert!(!misses(&session).contains("too long"));
    does(&mut browser, &mut session, &["kill 7002"]);
    browser.send(
        &mut session,
        Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(15_000_000))),
    );
    assert!(misses(&session).contains("s, which is too long"), "{}", misses(&session));
}

#[test]
fn a_master_that_only_believes_it_is_one_solves_nothing() {
    let file = "---\ntitle: Back\n---\n\n```begin\nkill 7001\nwait 15 s\n```\n\n## Back\n\n\
        ```check\n- It leads => role(\"7001\") == master\n```\n\n```hint\nAsk it.\n```\n";
    let (mut browser, mut session) = student(file, "Mina", Lang::En);
    does(&mut browser, &mut session, &["start 7001"]);
    (0..3000).for_each(|_| session.update(PlaybackMessage::SeekBy(1_000)));
    assert_eq!(stage(&session), PartPhase::Working);

    session.update(Message::Lessons(LessonsMessage::Hint));
    session.update(Message::Lessons(LessonsMessage::GoToPart(0)));
    assert_eq!(
        session.lessons.active.as_ref().map(|at| at.hints),
        Some(1),
        "it is needed for the next try"
    );
    for line in ["start 7001", "$ redis-cli -p 7001 cluster failover"] {
        does(&mut browser, &mut session, &[line]);
        session.update(PlaybackMessage::SeekBy(15_000_000));
    }
    assert_eq!(stage(&session), PartPhase::Solved);
}

#[test]
fn the_commands_with_which_a_form_deletes_keys_are_not_the_students() {
    let (mut browser, mut session) = student("#exercise=challenge-checkout", "Ada", Lang::En);
    let lesson = session.lessons.named("challenge-checkout").expect("it is known").clone();
    let Task::Exercise(own) = &lesson.parts[0].task else { panic!("an exercise") };
    browser.send(&mut session, Message::Lessons(LessonsMessage::RunLine(own.solution[0].clone())));
    browser.wait(&mut session, 2);
    let hand = session.open_attempt().expect("it was handed out").hand_in.clone();
    let grade = grade_for(&lesson, hand).expect("it can be played");
    let way = &grade.tasks[0].actions;
    assert!(way[0] == "delete keys" && way[1].starts_with("add keys "), "{way:?}");
}
