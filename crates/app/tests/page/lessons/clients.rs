//! The lessons about client libraries: their claims hold for many seeds, and their buttons work.

use super::{all, begin, does, screen, stage, watch};
use crate::browser::Browser;
use crate::classroom::hand_ins::student;
use crate::parallel;
use crate::view;
use slotlab_app::Session;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{HandIn, Lesson, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::lesson_part::BlockView;

pub(super) const LESSONS: [&str; 3] = ["errors-after-failover", "frozen-master", "incr-twice"];

fn lesson(id: &str) -> Lesson {
    all(Lang::En).into_iter().find(|lesson| lesson.id == id).expect("it is built in")
}

/// `SLOTLAB_SEEDS=100` tries more.
fn seeds(default: u64) -> std::ops::Range<u64> {
    0..crate::seeds::count(default)
}

/// The choice that comes true in each prediction.
fn outcomes(lesson: &Lesson, seed: u64) -> Vec<Option<usize>> {
    let hand = HandIn { exercise: lesson.digest.clone(), seed, ..HandIn::default() };
    let grade = Grading::of(lesson, hand).finish(50_000).expect("a grade").0;
    grade.predictions.iter().map(|guess| guess.outcome).collect()
}

fn buttons(pieces: &[BlockView]) -> Vec<(String, Message)> {
    let lines = pieces.iter().flat_map(|piece| match piece {
        BlockView::Commands(lines) => lines.clone(),
        _ => Vec::new(),
    });
    lines.filter_map(|(label, msg)| Some((label, msg?))).collect()
}

fn clients(session: &Session) -> Vec<String> {
    let world = session.run.as_ref().expect("it runs").world();
    world.applications().map(|it| it.config.to_string()).collect()
}

#[test]
fn every_seed_has_the_outcome_that_the_text_explains() {
    let cases: Vec<_> = LESSONS.into_iter().zip([vec![2, 1], vec![1, 2], vec![2, 1, 0]]).collect();
    parallel::map(&cases, |(id, choices)| {
        let (lesson, expected) =
            (lesson(id), choices.iter().copied().map(Some).collect::<Vec<_>>());
        for seed in seeds(16) {
            assert_eq!(outcomes(&lesson, seed), expected, "{id}, seed {seed}");
        }
    });
}

#[test]
fn claims_about_other_clients_hold() {
    let claims = std::fs::read_to_string("tests/page/lessons/client_claims.txt").expect("a file");
    let claims: Vec<&str> = claims.lines().filter(|it| !it.starts_with('#')).collect();
    let errors = parallel::map(&claims, |claim| {
        let [timeout, clients, run, check] = claim.split(" | ").collect::<Vec<_>>()[..] else {
            panic!("{claim}")
        };
        let run = run.replace(", ", "\n> ");
        let error = |client: &str| {
            let text = format!(
                "---\ntitle: Claim\n---\n```begin\n\
                 $ redis-cli --cluster call 127.0.0.1:7001 config set cluster-node-timeout {timeout}\n\
                 wait 4 s\napplication client {client} incr user:1\nwait 1 s\n```\n\
                 ## Part\n```predict\nTrue?\n- Yes => {check}\n- No => not ({check})\n> {run}\n```\n"
            );
            let lesson = Lesson::parse("claim", &text).expect("it parses");
            let seed = seeds(3).find(|seed| outcomes(&lesson, *seed) != [Some(0)])?;
            Some(format!("{client}, seed {seed}: {claim}"))
        };
        clients.split(", ").filter_map(error).collect::<Vec<_>>()
    });
    assert!(errors.concat().is_empty(), "\n{}", errors.concat().join("\n"));
}

#[test]
fn every_students_solution_is_graded_as_solved_and_summarized() {
    parallel::map(&LESSONS, |id| {
        let lesson = lesson(id);
        let part = lesson.parts.len() - 2;
        let Task::Exercise(exercise) = &lesson.parts[part].task else { panic!("{id}") };
        for name in seeds(4).map(|seed| format!("Student {seed}")) {
            let (mut browser, mut session) = student(&format!("#exercise={id}"), &name, Lang::En);
            (0..part)
                .for_each(|_| browser.send(&mut session, Message::Lessons(LessonsMessage::Next)));
            does(&mut browser, &mut session, &exercise.solution, id);
            assert_eq!(stage(&session), PartPhase::Solved, "{id}, {name}");
            let text = session.open_attempt().expect("it was handed out").hand_in.to_text();
            let hand = HandIn::read(&text).expect("a hand-in");
            let grade = Grading::of(&lesson, hand).finish(5_000).expect("a grade").0;
            let task = &grade.tasks[0];
            assert!(
                grade.is_solved() && task.matches_recording == Some(true),
                "{id}, {name}: {task:?}"
            );
            assert_eq!(task.mistake, None, "{id}");
            assert_eq!(task.actions.len(), 2, "{:?}", task.actions);
            let solution = format!("{:?}", exercise.solution);
            assert!(
                task.actions.iter().all(|it| solution.contains(&format!("{it:?}"))),
                "{:?}",
                task.actions
            );
        }
    });
}

#[test]
fn six_steps_lead_from_the_first_screen_to_the_cause_and_the_fix() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let question = "my application still gets errors after the failover finished";
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Search(question.into())));
    let id = view::found(&session).remove(0);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter(id)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    watch(&mut browser, &mut session, "the failure");
    assert!(format!("{:?}", screen(&session).after).contains("never reloads the map"));
    let next = screen(&session).main_button.expect("a main button").message.expect("it is enabled");
    browser.send(&mut session, next);
    browser.send(&mut session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    watch(&mut browser, &mut session, "the fix");
    assert_eq!(clients(&session), ["lettuce:6.8 RedisURI.timeout=1s enablePeriodicRefresh=5s"]);
    let buttons = buttons(&screen(&session).after);
    let is_fix = |code: &str| ["spring", "1s", "period", "5s"].iter().all(|it| code.contains(it));
    assert!(
        buttons.iter().any(
            |(_, msg)| matches!(msg, Message::Share(ShareMessage::Copy(code)) if is_fix(code))
        ),
        "{buttons:?}"
    );
}

#[test]
fn the_last_part_starts_a_library_in_the_learners_own_lab() {
    for (id, is_reloaded) in LESSONS.into_iter().zip([false, true, false]) {
        let (mut browser, mut session) = begin(Lang::En, id);
        for _ in 1..lesson(id).parts.len() {
            browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
        }
        if is_reloaded {
            session = browser.reload(session);
            browser.settle(&mut session);
            browser.wait(&mut session, 1);
        }
        let (label, msg) = buttons(&screen(&session).before).remove(1);
        assert_eq!(label, "Jedis 7.5 in my lab");
        browser.send(&mut session, msg);
        browser.settle(&mut session);
        browser.wait(&mut session, 1);
        assert!(view::of(&session).lesson_part.is_none(), "{id}");
        assert!(session.lessons.progress.of(id).is_some_and(|it| it.done), "{id}");
        assert_eq!(clients(&session), ["jedis:7.5"], "{id}");
    }
}

#[test]
fn a_wrong_client_line_is_reported_with_its_number_and_the_known_names() {
    for (block, line, expected) in [
        ("begin", "application client letuce", "lettuce:6.8"),
        ("do", "application option nope=1 client redis-py:5.2", "socket_timeout"),
        ("begin", "application clinet jedis", "clinet"),
        ("do", "settings jedis:1", "jedis:7.5"),
        ("begin", "playground jedis:7.5", "only in a do block"),
    ] {
        let text = format!("---\ntitle: One\n---\n## Part\n```{block}\n{line}\n```\n");
        let error = Lesson::parse("one", &text).expect_err("it is wrong").to_string();
        assert!(error.starts_with("line 6: ") && error.contains(expected), "{error}");
    }
}
