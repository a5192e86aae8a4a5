//! On call: what an incident hides, its clock, its debrief, the next one, and assigned incidents.

mod causes;
mod repairs;

use crate::classroom::gradable::built_in;
use crate::classroom::hand_ins::student;
use crate::tab::{Tab, assert_has};
use crate::view;
use slotlab_app::classroom::grading::Grading;
use slotlab_app::formats::{Assignment, Handout, Lesson, Submission, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Seed;
use slotlab_ui_protocol::messages::console::PromptKey;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, UndoMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Dialog};
use slotlab_ui_protocol::view::incident::IncidentView;
use slotlab_ui_protocol::view::lesson_part::{BlockView, LessonPartView, TaskView};

const FULL_MASTER: &str = "incident-2";
const FROZEN_MASTER: &str = "incident-3";
const LOST_SHARD: &str = "incident-7";

/// The first numbers that stand for this incident.
fn numbers(id: &str, count: usize) -> Vec<u64> {
    let lessons = Tab::at("course=").session.lessons;
    (0..)
        .filter(|it| lessons.incident_with_number(*it).expect("there are some").id == id)
        .take(count)
        .collect()
}

fn open(id: &str) -> Tab {
    Tab::at(&format!("incident={}", numbers(id, 1)[0]))
}

impl Tab {
    fn incident(&self) -> IncidentView {
        self.view().incident.expect("the cause is hidden")
    }
    fn part(&self) -> LessonPartView {
        self.view().lesson_part.expect("a part is open")
    }
    fn run_line(&mut self, line: LessonLine) {
        self.send(Message::Lessons(LessonsMessage::RunLine(line)));
    }
    fn wait_for(&mut self, seconds: u64) {
        self.run_line(LessonLine::Wait(seconds * 1_000_000));
    }
    /// Types a command, and returns what it prints.
    fn output_of(&mut self, line: &str) -> String {
        self.send(ConsoleMessage::RunLine(line.into()));
        for _ in 0..150 {
            if !self.session.is_busy() {
                break;
            }
            self.run_line(LessonLine::Wait(100_000));
        }
        slotlab_app::simulation::console::view::partial_output(&self.session).join("\n")
    }
    fn name_the_cause(&mut self) {
        let answers: Vec<_> =
            self.session.lessons.expected_answers().iter().map(|it| it.to_string()).collect();
        self.send(Message::Answer(0, answers[0].clone()));
        self.send(Message::Answer(1, answers[1].rsplit(' ').next().expect("a node").into()));
    }
    fn repair(&mut self) {
        let (lesson, _) = self.session.lessons.open_lesson().expect("it is open");
        let Task::Exercise(exercise) = lesson.parts[0].task.clone() else { panic!("no exercise") };
        for line in exercise.solution {
            self.run_line(line);
            self.run_line(LessonLine::Wait(100_000));
        }
    }
    fn is_solved(&self) -> bool {
        self.session.lessons.active.as_ref().is_some_and(|at| at.phase == PartPhase::Solved)
    }
    fn learn(&mut self) -> slotlab_ui_protocol::view::learn::LearnView {
        self.send(PageMessage::Dialog(Some(Dialog::Lessons)));
        view::learn(&self.session)
    }
}

fn incidents(lang: Lang) -> Vec<Lesson> {
    crate::lessons::built_in(lang).into_iter().filter(Lesson::is_incident).collect()
}

#[test]
fn all_incidents_look_alike_apart_from_the_applications_errors() {
    for lang in Lang::ALL {
        let screens = crate::parallel::map(&incidents(lang), |lesson| {
            let mut tab = open(&lesson.id);
            tab.send(PageMessage::Lang(lang));
            let (view, mut part) = (tab.view(), tab.part());
            assert!(
                view.main_card.is_none() && !view.screen.has_status && !view.screen.has_timeline
            );
            assert!(view.console.lines.is_empty() && view.console.prompt.last_output.is_empty());
            assert!(view.navigation.query.starts_with("?incident="), "{}", view.navigation.query);
            tab.send(ConsoleMessage::Press(PromptKey::Older));
            assert_eq!(tab.view().console.prompt, view.console.prompt, "the history is empty");
            let labels = |it: &BlockView| match it {
                BlockView::Commands(lines) => lines.iter().map(|it| it.0.clone()).collect(),
                other => format!("{other:?}"),
            };
            let text: Vec<String> = part
                .before
                .drain(..)
                .skip(2)
                .chain(part.after.drain(..))
                .map(|it| labels(&it))
                .collect();
            part.title.clear();
            (text, part, view.lesson.answer_fields, view.lesson_controls, view.console.prompt)
        });
        assert_eq!(screens.len(), 10);
        screens.iter().for_each(|screen| assert_eq!(*screen, screens[0]));
    }
}

#[test]
fn nothing_leads_to_the_picture_or_an_explanation() {
    let mut tab = open(FROZEN_MASTER);
    let frozen = tab.session.lessons.expected_answers()[1].to_string();
    let (address, _) =
        tab.incident().commands.into_iter().find(|it| it.0.ends_with(&frozen)).expect("listed");
    assert_eq!(tab.output_of(&format!("redis-cli -h {} ping", address.replace(':', " -p "))), "");
    assert_eq!(tab.view().console.prompt.suggestion, None);
    let before = tab.view();
    let messages: [Message; 6] = [
        PlaybackMessage::Start.into(),
        UndoMessage::Undo.into(),
        LessonScreenMessage::OpenInPlayground.into(),
        ConsoleMessage::ShowTab(ConsoleTab::Log).into(),
        ConsoleMessage::WatchBoot.into(),
        PageMessage::Dialog(Some(Dialog::Share)).into(),
    ];
    messages.into_iter().for_each(|it| tab.send(it));
    assert!(tab.view() == before);
    assert_has(&tab.output_of("docker ps"), "Paused");
}

#[test]
fn completion_offers_no_keys() {
    let mut tab = open(FULL_MASTER);
    let address = tab.incident().commands[0].0.replace(':', " -p ");
    tab.output_of(&format!("redis-cli -h {address}"));
    for (typed, completed) in [("get cac", "get cac"), ("dbsi", "dbsize")] {
        tab.send(ConsoleMessage::Input(typed.into()));
        tab.send(ConsoleMessage::Press(PromptKey::Complete));
        assert_eq!(tab.view().console.prompt.line, completed);
    }
}

#[test]
fn the_shells_advice_for_a_redis_command_reaches_a_node() {
    let mut tab = open(FULL_MASTER);
    let output = tab.output_of("ping");
    assert_eq!(tab.output_of(output.split_once("Try: ").expect(&output).1), "PONG");
}

#[test]
fn a_buttons_command_also_runs_at_the_prompt_of_redis_cli() {
    let mut tab = open(FULL_MASTER);
    let cli = format!("redis-cli -h {}", tab.incident().commands[0].0.replace(':', " -p "));
    tab.output_of(&cli);
    tab.send(ConsoleMessage::Input(format!("{cli} config set maxmemory 8mb")));
    tab.send(ConsoleMessage::Submit);
    tab.wait_for(1);
    assert_eq!(slotlab_app::simulation::console::view::partial_output(&tab.session), ["OK"]);
}

#[test]
fn a_line_typed_at_a_waiting_command_has_no_prompt() {
    let mut tab = open(FROZEN_MASTER);
    let frozen = tab.session.lessons.expected_answers()[1].to_string();
    let (address, _) =
        tab.incident().commands.into_iter().find(|it| it.0.ends_with(&frozen)).expect("listed");
    tab.output_of(&format!("redis-cli -h {} ping", address.replace(':', " -p ")));
    tab.send(ConsoleMessage::Input("ping".into()));
    tab.send(ConsoleMessage::Submit);
    let lines = format!("{:?}", tab.view().console.lines);
    assert!(!lines.contains("127.0.0.1"), "{lines}");
}

#[test]
fn time_passes_only_after_an_action() {
    let mut tab = open(FULL_MASTER);
    let start = tab.world().now();
    tab.browser.wait(&mut tab.session, 10);
    assert_eq!(tab.world().now(), start);
    assert!(!tab.incident().tabs[1].is_on);
    tab.send(tab.incident().commands[0].1[1].message.clone().expect("enabled"));
    tab.browser.wait(&mut tab.session, 10);
    let spent = tab.world().now().since(start).0;
    assert!((2_000..2_500).contains(&spent), "{spent}");
    assert!(tab.incident().tabs[1].is_on && tab.incident().is_failing);
    tab.send(tab.incident().wait.message.expect("enabled"));
    tab.browser.wait(&mut tab.session, 10);
    assert_eq!(tab.world().now().since(start).0, spent + 10_000);
}

#[test]
fn a_link_gives_the_same_incident_and_a_reload_continues_it() {
    let (mut first, mut second) = (open(LOST_SHARD), open(LOST_SHARD));
    second.browser.wait(&mut second.session, 3);
    assert_eq!((first.part(), first.incident()), (second.part(), second.incident()));
    let other = Tab::at(&format!("incident={}", numbers(LOST_SHARD, 2)[1]));
    assert_ne!(first.incident().commands, other.incident().commands);

    first.output_of("docker ps -a");
    first.browser.wait(&mut first.session, 3);
    let (lines, address) = (first.view().console.lines, first.view().navigation.query);
    let mut first = first.reopened();
    first.browser.wait(&mut first.session, 1);
    assert_eq!((first.view().console.lines, first.view().navigation.query), (lines, address));
    assert!(first.view().screen.hides_cause);

    let wrong = Tab::at("incident=abc");
    assert_has(&wrong.view().notice.expect("it says why"), "whole number");
}

#[test]
fn advice_about_the_repair_waits_for_the_diagnosis() {
    let mut tab = open(LOST_SHARD);
    tab.output_of("docker compose start");
    tab.wait_for(40);
    let mistake =
        |tab: &Tab| tab.view().lesson_controls.expect("a step").mistake.map(|it| it.to_text());
    assert!(!tab.incident().is_failing);
    assert_eq!(mistake(&tab), None);
    assert_eq!(tab.incident().tabs[0].label, "Now name the cause");
    tab.name_the_cause();
    assert_eq!(tab.incident().tabs[0].label, "See what is left");
    assert_has(&mistake(&tab).expect("advice"), "no replica on another host");
    assert!(!tab.is_solved());
}

#[test]
fn the_alert_ends_when_the_application_recovers() {
    let mut tab = open(LOST_SHARD);
    assert_eq!(tab.part().title, "100% of checkouts fail");
    tab.repair();
    assert_eq!(tab.part().title, "0% of checkouts fail");
}

#[test]
fn a_cause_that_is_named_is_not_asked_for_again() {
    let mut tab = open(LOST_SHARD);
    tab.repair();
    tab.send(Message::Answer(0, tab.session.lessons.expected_answers()[0].to_string()));
    assert_eq!(tab.incident().tabs[0].label, "See what is left");
}

#[test]
fn the_debrief_replays_the_incident_and_the_runbook_gets_its_row() {
    let mut tab = open(FULL_MASTER);
    let alert_at = tab.world().now();
    tab.output_of("docker ps");
    tab.wait_for(10);
    tab.repair();
    assert!(!tab.is_solved(), "the cause is not named yet");
    tab.name_the_cause();
    assert!(tab.is_solved() && tab.world().now() < alert_at && tab.view().transport.playing);
    let check = |tab: &Tab| {
        let (view, part) = (tab.view(), tab.part());
        assert!(
            view.incident.is_none() && view.screen.has_timeline && !view.stage.discs.is_empty()
        );
        assert_eq!(
            (part.title.as_str(), &part.body),
            ("A master filled by a big key", &TaskView::Read)
        );
        let marks: String = view.action_marks.iter().map(|it| it.text.clone()).collect();
        assert!(
            marks.contains("docker ps") && marks.contains("unlink") && !marks.contains("setrange"),
            "{marks}"
        );
        let marked = |it: &BlockView| match it {
            BlockView::MarkedOutput(lines) => lines.iter().find(|it| it.1).map(|it| it.0.clone()),
            _ => None,
        };
        assert_has(&part.before.iter().find_map(marked).expect("evidence"), "3000001 bytes");
        assert_has(&format!("{:?}", part.before), "keys lost, deleted or damaged 1.");
        assert!(view.lesson_controls.expect("a step").summary.is_some(), "the rule");
    };
    check(&tab);
    let mut tab = tab.reopened();
    tab.browser.wait(&mut tab.session, 1);
    check(&tab);
    tab.send(CourseMessage::Runbook);
    let rows = tab.learn().runbook.expect("it is open").rows;
    assert_eq!((rows.len(), rows[0].len()), (1, 5));
    assert_eq!(rows[0][1].to_text(), "Some writes fail with OOM.");
}

#[test]
fn a_needless_restart_does_not_spoil_a_sound_repair() {
    let mut tab = open(FULL_MASTER);
    tab.repair();
    let nodes = tab.incident().commands.into_iter();
    let services: String = nodes.map(|it| format!(" redis-{}", &it.0[it.0.len() - 4..])).collect();
    tab.output_of(&format!("docker compose restart{services}"));
    tab.wait_for(40);
    tab.name_the_cause();
    assert!(tab.is_solved());
}

#[test]
fn lost_data_fails_and_giving_up_shows_the_debrief_without_a_row() {
    let mut tab = open(FULL_MASTER);
    tab.name_the_cause();
    let address = tab.incident().commands[0].0.clone();
    tab.output_of(&format!("redis-cli --cluster call {address} flushall"));
    tab.wait_for(20);
    assert!(!tab.incident().is_failing && !tab.is_solved());
    assert_eq!(tab.incident().tabs[0].label, "A condition is broken");
    tab.send(LessonScreenMessage::GiveUp);
    let text = format!("{:?}", tab.part().before);
    // The orders, the cache key and the six lists, which the application has begun anew.
    assert!(text.contains("Not solved.") && text.contains("damaged 307."), "{text}");
    assert!(tab.learn().on_call.expect("loaded").buttons.iter().all(|it| it.label != "Runbook"));
    tab.send(Message::Lessons(LessonsMessage::GoToPart(0)));
    assert!(tab.incident().is_failing);
}

#[test]
fn the_next_incident_favours_missed_and_older_causes() {
    let mut tab = Tab::at("course=");
    assert_eq!(tab.learn().on_call.expect("loaded").buttons[0].label, "Take your first incident");
    let ids: Vec<_> = (1..=10).map(|it| format!("incident-{it}")).collect();
    for id in &ids {
        tab.send(CourseMessage::Lesson(id.clone(), None));
        if id == "incident-8" {
            tab.send(Message::Answer(0, "open-slot".into()));
        }
        tab.repair();
        tab.name_the_cause();
        assert!(tab.is_solved(), "{id}");
    }
    let lessons = &tab.session.lessons;
    let drawn = |seed| {
        &lessons
            .incident_with_number(lessons.next_incident(Seed(seed)).expect("one"))
            .expect("one")
            .id
    };
    let drawn: Vec<_> = (0..500).map(drawn).collect();
    let counts: Vec<_> =
        ids.iter().map(|id| drawn.iter().filter(|it| **it == id).count()).collect();
    assert!(
        counts[0] < counts[7] && counts[4] < counts[0] && counts[8] < counts[4] && counts[9] == 0,
        "{counts:?}"
    );
    tab.send(tab.part().main_button.and_then(|it| it.message).expect("Next incident"));
    assert!(tab.view().screen.hides_cause);
}

#[test]
fn the_course_ends_with_an_incident_and_the_search_finds_them() {
    let mut tab = Tab::at("course=end");
    assert!(view::learn(&tab.session).on_call.is_some());
    tab.send(Message::Lessons(LessonsMessage::Search("Troubleshooting".into())));
    let found = view::learn(&tab.session).search_results.expect("a search");
    tab.send(found[0].open.clone());
    assert!(tab.view().screen.hides_cause);
}

#[test]
fn links_keep_their_incidents() {
    let lessons = Tab::at("course=").session.lessons;
    let ids = [0, 1, 2, 4821, 999_999]
        .map(|it| lessons.incident_with_number(it).expect("one").id.as_str());
    assert_eq!(ids, ["incident-5", "incident-9", "incident-6", "incident-9", "incident-2"]);
}

#[test]
fn each_student_gets_their_own_and_grading_replays_it() {
    for id in [FROZEN_MASTER, LOST_SHARD] {
        let link = Assignment::new("On call", vec![Handout::BuiltIn(id.into())]).to_link();
        let nodes = ["Ada", "Grace"].map(|name| {
            let (browser, session) = student(&link, name, Lang::En);
            let mut tab = Tab { browser, session };
            tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::Begin(0))));
            tab.send(LessonScreenMessage::GiveUp);
            let nodes = tab.incident().commands;
            tab.name_the_cause();
            tab.repair();
            assert!(tab.is_solved() && tab.view().incident.is_none(), "{id}");
            tab.send(Message::Lessons(LessonsMessage::Assignment(AssignmentMessage::HandIn)));
            let code = tab.view().hand_in.expect("it is shown").code;
            let attempt = Submission::read(&code).expect("it can be read").attempts().remove(0);
            let (grade, _) =
                Grading::of(&built_in(id), attempt).finish(10_000).expect("it replays");
            assert!(
                grade.tasks[0].is_solved() && grade.tasks[0].matches_recording == Some(true),
                "{grade:?}"
            );
            nodes
        });
        assert_ne!(nodes[0], nodes[1]);
    }
}
