//! The lesson screen: its main button, its controls, checks in words, and "Open in playground".

use super::{begin, screen, stage};
use crate::browser::Browser;
use crate::classroom::hand_ins::{does, student};
use crate::view;
use slotlab_app::Session;
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::view::lesson_part::TaskView;
use slotlab_what_if::checks::{CheckFunction, ExpressionType, TABLE};

pub(super) fn exercise(lang: Lang, checks: &str) -> (Browser, Session) {
    let file = format!(
        "---\ntitle: T\n---\n## T\n```begin\n$ set setup 1\n```\n```view\ncontrols: prompt\n```\n\
         ```check\n{checks}\n```\n```hint\nTry.\n```\n"
    );
    let (mut browser, mut session) = student(&file, "Ada", lang);
    browser.send(&mut session, PageMessage::Lang(lang));
    (browser, session)
}

pub(super) fn progress(session: &Session) -> Vec<String> {
    let TaskView::Exercise { goals, rules, .. } = screen(session).body else {
        panic!("no exercise")
    };
    goals.into_iter().chain(rules).map(|check| check.current_value).collect()
}

/// Presses the main button, and returns its label.
fn press_main(browser: &mut Browser, session: &mut Session) -> String {
    let main = screen(session).main_button.expect("there is always a main button");
    browser.send(session, main.message.expect("it is enabled"));
    main.label
}

fn call(predicate: &CheckFunction) -> String {
    let example = |it: &ExpressionType| match it {
        ExpressionType::Number => "1",
        _ => "\"7001\"",
    };
    match predicate.args.iter().map(example).collect::<Vec<_>>().join(", ") {
        args if args.is_empty() => predicate.name.to_owned(),
        args => format!("{}({args})", predicate.name),
    }
}

#[test]
fn every_check_reports_its_progress_in_words() {
    let unmet = |it: &CheckFunction| match it.result_type {
        ExpressionType::Bool => format!("{0} and not {0}", call(it)),
        _ if !it.values.is_empty() => format!("{0} == {1} and {0} != {1}", call(it), it.values[0]),
        _ => format!("{0} != {0}", call(it)),
    };
    let others = ["answered ASK", "used HEAL", "1 < promotions", "state == down within 9 s"];
    let checks: Vec<String> = TABLE.iter().map(unmet).chain(others.map(String::from)).collect();
    for (lang, checks) in
        Lang::ALL.into_iter().flat_map(|it| checks.chunks(8).map(move |c| (it, c)))
    {
        let lines: String = checks.iter().map(|it| format!("- Goal => {it}\n")).collect();
        let texts = progress(&exercise(lang, &lines).1);
        assert_eq!(texts.len(), checks.len());
        for (check, text) in checks.iter().zip(texts) {
            assert!(text.contains(' ') && !text.contains(['_', '=', '{', '$']), "{check}: {text}");
            assert!(lang == Lang::En || !text.is_ascii(), "{check}: {text}");
        }
    }
}

#[test]
fn a_count_is_reported_with_its_target() {
    let checks = "- A => keys_together > 2\n- B => masters == 3 and total_keys <= 1";
    let (mut browser, mut session) = exercise(Lang::En, checks);
    does(&mut browser, &mut session, &["$ mset {a}1 1 {a}2 2"]);
    assert_eq!(progress(&session), ["2 of 3 keys in one slot", "3 keys in total"]);
}

#[test]
fn the_main_button_restarts_an_exercise_that_can_no_longer_be_solved() {
    let (mut browser, mut session) =
        exercise(Lang::En, "- A => masters == 4\n- B => never CROSSSLOT");
    does(&mut browser, &mut session, &["$ mget a b"]);
    assert_eq!(progress(&session)[1], "Some command got the reply CROSSSLOT");
    assert_eq!(press_main(&mut browser, &mut session), "Do this part again");
    assert_eq!(press_main(&mut browser, &mut session), "Show a hint");
}

#[test]
fn the_prompt_starts_empty_suggests_nothing_and_shows_a_whole_reply() {
    let (mut browser, mut session) = exercise(Lang::En, "- A => masters == 4");
    let entry = view::of(&session).console.prompt;
    assert_eq!((entry.last_output.len(), entry.suggested_command.as_str()), (0, ""));
    does(&mut browser, &mut session, &["$ cluster nodes"]);
    assert!(6 < view::of(&session).console.prompt.last_output.len());
}

#[test]
fn a_command_is_not_slowed_down_by_the_narration() {
    let (mut browser, mut session) = exercise(Lang::En, "- A => masters == 4");
    browser.send(&mut session, ConsoleMessage::RunLine("SLOTLAB KILL 7005".into()));
    browser.send(&mut session, ConsoleMessage::RunLine("blpop nothing 9".into()));
    assert!(session.is_busy());
    browser.wait(&mut session, 10);
    assert!(!session.is_busy());
}

#[test]
fn a_failure_in_the_setup_is_not_narrated() {
    let (mut browser, mut session) = begin(Lang::En, "two-masters");
    for step in [LessonsMessage::ConfirmPrediction, LessonsMessage::SkipToEnd] {
        browser.send(&mut session, Message::Lessons(step));
    }
    assert!(view::of(&session).timeline.marks.iter().any(|it| it.text.contains("Suspected")));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    assert_eq!(view::chapter(&session), None);
}

#[test]
fn undeclared_controls_have_no_button_and_no_shortcut() {
    let page = view::of(&exercise(Lang::En, "- A => masters == 4").1);
    assert!(!page.screen.has_bar());
    assert_eq!(["l", "[", "2", "Home"].map(|key| page.keymap.get(key)), [None, None, None, None]);
    assert_eq!(page.keymap.get(" "), Some(Message::Playback(PlaybackMessage::TogglePlay)));
    assert_eq!(view::of(&begin(Lang::En, "two-masters").1).keymap.get(" "), None);
}

#[test]
fn a_follow_up_answer_is_submitted_only_by_the_main_button() {
    let (mut browser, mut session) = begin(Lang::En, "two-masters");
    for label in ["Just watch", "To the end", "Answer one more question"] {
        assert_eq!(press_main(&mut browser, &mut session), label);
    }
    let select = view::of(&session).keymap.get("2").expect("digits select");
    browser.send(&mut session, select);
    let answer =
        |session: &Session| session.lessons.active.as_ref().and_then(|at| at.follow_up_answer);
    assert_eq!(answer(&session), None);
    assert_eq!(press_main(&mut browser, &mut session), "Check my answer");
    assert_eq!(answer(&session), Some(1));
}

#[test]
fn the_playground_gets_a_copy_and_the_lesson_stays_as_it_was() {
    let (mut browser, mut session) = begin(Lang::En, "two-masters");
    let own_lab = session.lessons.active.as_ref().and_then(|at| at.return_to);
    for step in [
        LessonsMessage::SelectPrediction(1),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
    ] {
        browser.send(&mut session, Message::Lessons(step));
    }
    let moment = |session: &Session| {
        let run = session.run.as_ref().expect("a run");
        (run.world().now(), run.timeline().applied_actions().to_vec())
    };
    let (before, phase) = (moment(&session), stage(&session));
    assert!(matches!(phase, PartPhase::Watched(_)));

    browser.send(&mut session, LessonScreenMessage::OpenInPlayground);
    let copy = session.labs.open().lab;
    assert!(session.lessons.active.is_none());
    assert_eq!(moment(&session), before);
    browser.send(&mut session, ConsoleMessage::RunLine("SLOTLAB KILL 7003".into()));
    assert_ne!(moment(&session), before);

    browser.send(&mut session, LessonScreenMessage::Return);
    assert_eq!((moment(&session), stage(&session)), (before, phase));
    assert!(session.labs.get(copy).is_some_and(|lab| lab.is_used()));
    browser.send(&mut session, Message::Lessons(LessonsMessage::Leave));
    assert_eq!(Some(session.labs.open()), own_lab);
}
