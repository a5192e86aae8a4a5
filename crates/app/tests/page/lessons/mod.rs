//! Goes through every lesson in both languages, with both wrong answers and the solutions.
//!
//! `SHOW=1 cargo test --test page -- lessons:: --nocapture` prints the text that a learner reads, with the engine's
//! numbers filled in.

pub(crate) mod answers;
pub(crate) mod assignment;
pub(crate) mod attempts;
mod check_language;
mod clients;
pub(crate) mod controls;
mod corrections;
mod course_text;
pub(crate) mod design_editor;
pub(crate) mod design_trials;
pub(crate) mod digests;
pub(crate) mod drills;
mod individual;
pub(crate) mod inputs;
pub(crate) mod lab_tours;
mod part_views;
pub(crate) mod points;
pub(crate) mod presented;
pub(crate) mod resume;
mod screen;
mod search;
pub(crate) mod skipped;
mod truncated_history;
mod unfinished;
mod verifier;

use crate::browser::{Browser, lessons};
use crate::parallel;
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{ContentBlock, Exercise, Lesson, Task, bundle};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage};
use slotlab_ui_protocol::view::lesson_part::{BlockView, LessonPartView, TaskView};

/// The lessons that are the same for everybody. `individual` tests the others.
fn all(lang: Lang) -> Vec<Lesson> {
    built_in(lang).into_iter().filter(|lesson| !lesson.is_individual()).collect()
}

pub(crate) fn is_challenge(lesson: &Lesson) -> bool {
    lesson.text.lines().skip(1).take_while(|it| *it != "---").any(|it| it.starts_with("challenge:"))
}

/// The lessons that answer an error message: no challenges, and no steps of the course or of a class.
fn library() -> Vec<Lesson> {
    all(Lang::En).into_iter().filter(|it| !it.symptoms.is_empty()).collect()
}

#[test]
fn only_the_introductory_lessons_lack_symptoms() {
    let others = all(Lang::En).into_iter().filter(|it| it.symptoms.is_empty() && !is_challenge(it));
    let is_steps =
        |id: &str| ["course-", "shop-", "class-", "exercise-"].iter().any(|it| id.starts_with(it));
    let mut ids: Vec<_> = others.map(|it| it.id).filter(|id| !is_steps(id)).collect();
    ids.sort();
    assert_eq!(ids, ["typed-failover", "typed-slots", "why-16384"]);
}

pub(crate) fn built_in(lang: Lang) -> Vec<Lesson> {
    let text = lessons(lang.tag());
    let read = |(id, text): (&str, &str)| {
        Lesson::parse(id, text)
            .unwrap_or_else(|error| panic!("../../www/lessons/{}/{id}.md: {error}", lang.tag()))
    };
    bundle(&text).map(read).collect()
}

/// A page on which a lesson was begun.
pub(crate) fn begin(lang: Lang, id: &str) -> (Browser, Session) {
    let mut browser = Browser::new();
    browser.always.insert("lang".into(), lang.tag().into());
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Lang(lang));
    browser
        .send(&mut session, PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter(id.into())));
    (browser, session)
}

fn stage(session: &Session) -> PartPhase {
    session.lessons.active.as_ref().expect("a lesson is open").phase
}

fn screen(session: &Session) -> LessonPartView {
    view::of(session).lesson_part.expect("a lesson is on the screen")
}

/// Runs a lesson's lines as if their buttons were pressed, including their waits.
fn does(browser: &mut Browser, session: &mut Session, lines: &[LessonLine], at: &str) {
    for line in lines {
        browser.send(session, Message::Lessons(LessonsMessage::RunLine(line.clone())));
        assert_eq!(session.lessons.script_error, None, "{at}: {line:?}");
        // Leave time for the reply, as a learner who reads it would.
        browser.send(session, Message::Lessons(LessonsMessage::RunLine(LessonLine::Wait(400_000))));
    }
}

fn work(browser: &mut Browser, session: &mut Session, exercise: &Exercise, at: &str) {
    assert_eq!(stage(session), PartPhase::Working, "{at}: it is solved before it begins");
    assert!(!exercise.wrong_solution.is_empty(), "{at}: no cheap way that fails");
    does(browser, session, &exercise.solution, at);
    assert_eq!(
        stage(session),
        PartPhase::Solved,
        "{at}: {:?} {:?}",
        session.checks(),
        screen(session).body
    );
}

/// Waits for the outcome of a prediction to be shown, and fails if a learner would have to watch for too long.
fn watch(browser: &mut Browser, session: &mut Session, at: &str) {
    const WAIT_TIMEOUT: u64 = 45;
    for _ in 0..WAIT_TIMEOUT {
        if let PartPhase::Watched(_) = stage(session) {
            return;
        }
        browser.wait(session, 1);
    }
    let now = session.run.as_ref().map(|run| run.world().now());
    panic!("{at}: after {WAIT_TIMEOUT} s one still watches; {:?}, now {now:?}", stage(session));
}

fn predict(browser: &mut Browser, session: &mut Session, at: &str) {
    browser.send(session, Message::Lessons(LessonsMessage::SelectPrediction(0)));
    browser.send(session, Message::Lessons(LessonsMessage::ConfirmPrediction));
    assert_eq!(session.lessons.script_error, None, "{at}");
    let PartPhase::Watching(seeing) = stage(session) else { panic!("{at}: one watches") };
    assert!(seeing.outcome.is_some(), "{at}: none of the choices is what happened");
    watch(browser, session, at);
    browser.send(session, Message::Lessons(LessonsMessage::SkipToEnd));
    let PartPhase::Watched(_) = stage(session) else { panic!("{at}: one has seen it") };
}

/// Presses every button in `pieces`, and checks that each works.
fn press(browser: &mut Browser, session: &mut Session, pieces: &[ContentBlock], at: &str) {
    for piece in pieces {
        if let ContentBlock::Do(lines) = piece {
            // These show code or leave the lesson: see `clients`.
            let mut lines = lines.clone();
            lines.retain(|line| {
                !matches!(line, LessonLine::Directive(it) if it.starts_with("settings ") || it.starts_with("playground "))
            });
            does(browser, session, &lines, at);
        }
    }
}

fn go_through(lang: Lang, lesson: &Lesson) {
    let (mut browser, mut session) = begin(lang, &lesson.id);
    for (nth, part) in lesson.parts.iter().enumerate() {
        let at = format!("{} {}, {}", lang.tag(), lesson.id, part.title);
        assert_eq!(screen(&session).title, part.title, "{at}");
        assert_eq!(session.lessons.script_error, None, "{at}");
        match &part.task {
            Task::Read => {}
            Task::Predict(_) => predict(&mut browser, &mut session, &at),
            Task::Exercise(own) => {
                press(&mut browser, &mut session, &part.above_task, &at);
                browser.send(&mut session, Message::Lessons(LessonsMessage::GoToPart(nth)));
                work(&mut browser, &mut session, own, &at);
            }
        }
        show(&session, lang);
        if lang == Lang::En {
            if !matches!(part.task, Task::Exercise(_)) {
                press(&mut browser, &mut session, &part.above_task, &at);
            }
            press(&mut browser, &mut session, &part.after_task, &at);
        }
        browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    }
    let done = session.lessons.progress.of(&lesson.id).expect("it was begun");
    assert!(done.done && done.unsolved.is_empty(), "{}: {done:?}", lesson.id);
}

#[test]
fn every_lesson_can_be_gone_through() {
    let only = std::env::var("ONLY").unwrap_or_default();
    let lessons =
        Lang::ALL.into_iter().flat_map(|lang| all(lang).into_iter().map(move |own| (lang, own)));
    let wanted: Vec<_> = lessons.filter(|(_, lesson)| lesson.id.contains(&only)).collect();
    parallel::map(&wanted, |(lang, lesson)| go_through(*lang, lesson));
}

/// Every check, and the fields of a challenge that are no text.
fn untranslated(lesson: &Lesson) -> Vec<&str> {
    let fields = ["challenge:", "kind:", "level:", "par:", "budget:"];
    let lines = lesson.text.lines().filter_map(|line| {
        let field = fields.iter().any(|it| line.starts_with(it)).then_some(line);
        field.or_else(|| Some(line.rsplit_once(" => ")?.1))
    });
    lines.collect()
}

#[test]
fn both_languages_teach_the_same() {
    let bones = |lesson: &Lesson| {
        let part = |part: &slotlab_app::formats::Part| {
            let pieces = |all: &[ContentBlock]| {
                let piece = |piece: &ContentBlock| match piece {
                    ContentBlock::Text(_) => "text".into(),
                    ContentBlock::Why(why) => {
                        format!("why {} {}", why.choices.len(), why.correct_index)
                    }
                    other => format!("{other:?}"),
                };
                all.iter().map(piece).collect::<Vec<String>>()
            };
            let asks = |all: &[(String, slotlab_what_if::checks::Expression)]| {
                all.iter().map(|(_, ask)| format!("{ask:?}")).collect::<Vec<String>>()
            };
            let task = match &part.task {
                Task::Read => Vec::new(),
                Task::Predict(own) => [asks(&own.choices), vec![format!("{:?}", own.run)]].concat(),
                Task::Exercise(own) => {
                    let ways =
                        format!("{} {:?} {:?}", own.hints.len(), own.solution, own.wrong_solution);
                    [asks(&own.goals), vec!["!".into()], asks(&own.rules), vec![ways]].concat()
                }
            };
            (format!("{:?}", part.setup), pieces(&part.above_task), task, pieces(&part.after_task))
        };
        let head = (lesson.chapter, lesson.order, lesson.minutes, lesson.lab.clone(), lesson.seed);
        (lesson.id.clone(), head, lesson.parts.iter().map(part).collect::<Vec<_>>())
    };
    let [en, ko] = Lang::ALL.map(built_in);
    for (en, ko) in en.iter().zip(&ko) {
        assert_eq!(bones(en), bones(ko));
        assert_eq!(untranslated(en), untranslated(ko), "{}", en.id);
    }
    assert_eq!(en.len(), ko.len());
}

#[test]
fn every_lesson_asks_before_it_shows_and_has_something_to_do() {
    for lesson in library() {
        let count = |is: fn(&Task) -> bool| lesson.parts.iter().filter(|p| is(&p.task)).count();
        assert!(
            2 <= count(|task| matches!(task, Task::Predict(_))),
            "{}: a prediction and a what if",
            lesson.id
        );
        assert!(1 <= count(|task| matches!(task, Task::Exercise(_))), "{}: an exercise", lesson.id);
        assert!((5..=12).contains(&lesson.minutes), "{}", lesson.id);
    }
}

#[test]
fn numbers_come_from_the_engine() {
    for lang in Lang::ALL {
        for lesson in all(lang) {
            // A challenge states its goal with the numbers of its own setup and checks.
            let blocks =
                lesson.text.split("```").skip(1).step_by(2).filter(|_| is_challenge(&lesson));
            let stated: Vec<_> =
                blocks.flat_map(|it| it.split(|c: char| !c.is_ascii_digit())).collect();
            for part in &lesson.parts {
                for piece in part.above_task.iter().chain(&part.after_task) {
                    let ContentBlock::Text(text) = piece else { continue };
                    let number = typed_number(text, &format!("{lesson:?}"), &stated);
                    assert_eq!(number, None, "{} {}: {text}", lang.tag(), lesson.id);
                }
            }
        }
    }
}

/// Finds a hard-coded number: one of several digits that is outside braces and backquotes, and is neither a server's
/// name nor a time that the lesson waits.
fn typed_number(text: &str, lesson: &str, stated: &[&str]) -> Option<String> {
    let mut plain = String::new();
    let mut inside = false;
    for letter in text.chars() {
        match letter {
            '{' | '}' | '`' => inside = !inside,
            _ if !inside => plain.push(letter),
            _ => {}
        }
    }
    let known = |number: &str| {
        let is_server = number.starts_with("700") && number.len() == 4;
        is_server || number == "16384" || lesson.contains(&format!("Wait({number}000000)"))
    };
    let mut numbers = plain.split(|c: char| !c.is_ascii_digit()).filter(|number| 1 < number.len());
    numbers.find(|number| !known(number) && !stated.contains(number)).map(str::to_owned)
}

#[test]
fn ones_own_lab_stays_as_it_was() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, ConsoleMessage::RunLine("set mine 1".into()));
    browser.wait(&mut session, 3);
    let before =
        (view::of(&session).labs.name, session.run.as_ref().expect("it runs").world().now());
    browser
        .send(&mut session, PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    let id = all(Lang::En)[0].id.clone();
    browser.send(&mut session, Message::Lessons(LessonsMessage::Enter(id.clone())));
    assert!(view::of(&session).lesson_part.is_some());
    browser.send(&mut session, ConsoleMessage::RunLine("set other 1".into()));
    browser.wait(&mut session, 2);
    // After a reload the lesson is still open, and the way back to the user's own lab still works.
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.wait(&mut session, 1);
    assert!(view::of(&session).lesson_part.is_some(), "the lesson goes on");
    browser.send(&mut session, Message::Lessons(LessonsMessage::Leave));
    browser.settle(&mut session);
    assert!(view::of(&session).lesson_part.is_none());
    let after =
        (view::of(&session).labs.name, session.run.as_ref().expect("it runs").world().now());
    assert_eq!(before, after);
    assert_eq!(session.labs.used_labs().len(), 1, "a lesson's lab is in no list");
}

#[test]
fn searching_for_an_error_finds_its_lesson() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser
        .send(&mut session, PageMessage::Dialog(Some(slotlab_ui_protocol::page::Dialog::Lessons)));
    for lesson in library() {
        let symptom = lesson.symptoms[0].clone();
        browser.send(
            &mut session,
            Message::Lessons(LessonsMessage::Search(format!("(error) {symptom}"))),
        );
        let found = view::found(&session);
        assert!(found.contains(&lesson.id), "{symptom}: {found:?}");
    }
    browser.send(&mut session, Message::Lessons(LessonsMessage::Search("old master".into())));
    assert_eq!(view::found(&session)[0], "no-failback");
    browser.send(&mut session, PageMessage::Lang(Lang::Ko));
    for word in ["슬롯", "장애"] {
        browser.send(&mut session, Message::Lessons(LessonsMessage::Search(word.into())));
        assert!(!view::found(&session).is_empty(), "{word}");
    }
}

/// Prints the lesson's text for its author, if `SHOW` is set.
fn show(session: &Session, lang: Lang) {
    if std::env::var("SHOW").is_err() || (lang != Lang::En && std::env::var("KO").is_err()) {
        return;
    }
    let view = screen(session);
    println!("\n## {} / {}", view.lesson, view.title);
    let pieces = |pieces: &[BlockView]| {
        for piece in pieces {
            match piece {
                BlockView::Text(text) => println!("{}", text.to_text()),
                BlockView::Output(lines) => println!("    {}", lines.join("\n    ")),
                BlockView::MarkedOutput(lines) => println!("    {lines:?}"),
                BlockView::Commands(lines) => println!("  do {lines:?}"),
                BlockView::FollowUp { question, choices, .. } => {
                    println!("  why {} {:?}", question.to_text(), choices.len());
                }
            }
        }
    };
    pieces(&view.before);
    match &view.body {
        TaskView::Outcome { outcome, moments, cause, .. } => {
            println!("  => {}", outcome.to_text());
            moments.iter().for_each(|one| println!("  {} {}", one.time, one.text));
            println!("  {cause}");
        }
        TaskView::Exercise { goals, rules, .. } => {
            goals
                .iter()
                .chain(rules)
                .for_each(|one| println!("  [{}] {}", one.status, one.text.to_text()));
        }
        _ => {}
    }
    pieces(&view.after);
}

#[test]
fn a_replica_that_moves_is_one_of_the_moments() {
    let (mut browser, mut session) = begin(Lang::En, "spare");
    for step in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd] {
        browser.send(&mut session, Message::Lessons(step));
    }
    let seen = format!("{:?}", view::of(&session).lesson_part.map(|class| class.body));
    assert!(seen.contains("7004 migrates to 7002"), "{seen}");
}
