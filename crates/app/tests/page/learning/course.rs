//! The course: its file, playing it, continuing it, and its addresses.

mod assigned;
mod commands;
mod learn;
mod rearranged;
mod restored;
mod steps;
mod stored;
mod stored_files;
mod stored_progress;

use crate::browser::{Browser, lessons};
use crate::view;
use slotlab_app::Session;
use slotlab_app::formats::{ContentBlock, Course, Lesson, Task, bundle};
use slotlab_app::lessons::PartPhase;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, PageMessage, ProjectMessage,
};
use slotlab_ui_protocol::page::{Dialog, NarrationPace};
use slotlab_ui_protocol::view::course::CourseView;
use slotlab_ui_protocol::view::learn::LearnView;

/// Starts in the middle of a lesson, and leaves out the end of another.
const SHORT: &str = "# Short\n## One\nminutes: 2\nsteps: two-masters 2, moved 1\n## Two\nminutes: 2\nsteps: ask 1, ask 2\n";

const SLOT_MAP: &str = "course=shop-redirects.slot-map";
const GROW: &str = "course=shop-slots.grow";

fn library(lang: Lang) -> Vec<Lesson> {
    bundle(&lessons(lang.tag())).map(|(id, text)| Lesson::parse(id, text).expect(id)).collect()
}

fn course(lang: Lang) -> Course {
    let text = std::fs::read_to_string(format!("../../www/lessons/{}/course.md", lang.tag()));
    Course::parse(&text.expect("the file"), &library(lang))
        .unwrap_or_else(|error| panic!("{error}"))
}

fn pairs(query: &str) -> Vec<(String, String)> {
    let pairs = query.split('&').map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs.map(|(name, value)| (name.into(), value.into())).collect()
}

pub(crate) struct Tab {
    pub(crate) browser: Browser,
    pub(crate) session: Session,
}

impl Tab {
    pub(crate) fn open(mut browser: Browser, query: &str) -> Tab {
        let mut tab = Tab { session: browser.load(), browser };
        tab.send(Message::Navigate(Navigation::Start(pairs(query), NarrationPace::stored(None))));
        tab
    }
    pub(crate) fn at(query: &str) -> Tab {
        Tab::open(Browser::new(), query)
    }
    fn with_course(file: &str) -> Tab {
        let mut tab = Tab::at("");
        tab.class(LessonsMessage::Fetched(
            Lang::En,
            Some(format!("=== course\n{file}\n{}", lessons("en"))),
        ));
        tab
    }
    /// Closes the tab and opens another.
    fn reopen(mut self) -> Tab {
        self.send(BrowserMessage::Leave);
        Tab::open(self.browser.window(), "")
    }
    pub(crate) fn send(&mut self, msg: impl Into<Message>) {
        self.browser.send(&mut self.session, msg.into());
        self.browser.settle(&mut self.session);
        // A restored run's other branches are replayed in the following frames.
        for _ in 0..100 {
            if self.session.lessons.active.is_none() {
                self.browser.send(&mut self.session, Message::Frame { elapsed: 0 });
            }
        }
    }
    pub(crate) fn class(&mut self, msg: LessonsMessage) {
        self.send(Message::Lessons(msg));
    }
    fn course(&self) -> CourseView {
        view::of(&self.session).course
    }
    pub(crate) fn learn(&self) -> LearnView {
        view::of(&self.session).learn.expect("the Learn page is open")
    }
    fn address(&self) -> String {
        view::of(&self.session).navigation.query
    }
    pub(crate) fn phase(&self) -> PartPhase {
        self.session.lessons.active.as_ref().expect("a step is open").phase
    }
    fn press_offer(&mut self, label: &str) {
        let button = self.course().offer.expect("the card").button;
        assert_eq!(button.label, label);
        self.send(button.message.expect("it is enabled"));
    }
    /// Runs frames until a design's test has finished. That takes no simulated time.
    fn finish_test(&mut self) {
        for _ in 0..2000 {
            if self.phase() == PartPhase::Working {
                self.send(Message::Frame { elapsed: 0 });
            }
        }
    }
    /// Does all that the open step asks for.
    pub(crate) fn answer(&mut self) {
        let (lesson, at) = self.session.lessons.open_lesson().expect("a step is open");
        let part = lesson.parts[at.part].clone();
        match &part.task {
            Task::Read => {}
            Task::Predict(_) => {
                for msg in [
                    LessonsMessage::SelectPrediction(0),
                    LessonsMessage::ConfirmPrediction,
                    LessonsMessage::SkipToEnd,
                ] {
                    self.class(msg);
                }
                assert!(
                    matches!(self.phase(), PartPhase::Watched(it) if it.outcome.is_some()),
                    "{}",
                    part.title
                );
            }
            Task::Exercise(exercise) => {
                assert_eq!(self.phase(), PartPhase::Working, "{}", part.title);
                for line in &exercise.solution {
                    self.class(LessonsMessage::RunLine(line.clone()));
                    self.class(LessonsMessage::RunLine(LessonLine::Wait(400_000)));
                }
                self.finish_test();
                assert_eq!(self.phase(), PartPhase::Solved, "{}", part.title);
            }
        }
        if part
            .above_task
            .iter()
            .chain(&part.after_task)
            .any(|it| matches!(it, ContentBlock::Why(_)))
        {
            self.class(LessonsMessage::AnswerFollowUp(0));
        }
        assert_eq!(self.session.lessons.script_error, None, "{}", part.title);
    }
}

/// The address of every step.
fn steps() -> Vec<String> {
    let file = std::fs::read_to_string("../../www/lessons/en/course.md").expect("the file");
    let names =
        file.lines().filter_map(|it| it.strip_prefix("steps: ")).flat_map(|it| it.split(", "));
    names.map(|step| format!("course={step}")).collect()
}

#[test]
fn both_languages_and_the_card_have_the_same_steps() {
    let digests =
        |lang| course(lang).excerpts.iter().map(|it| it.digest.clone()).collect::<Vec<_>>();
    assert_eq!(digests(Lang::En), digests(Lang::Ko));
    let first_visit = Tab::at("");
    assert!(first_visit.session.lessons.library().is_empty(), "the card fetches nothing");
    let outline = Tab::at("course").learn();
    assert_eq!(first_visit.course().progress.len(), outline.chapters.len());
    assert!(outline.chapters[1..].iter().all(|chapter| !chapter.lessons.is_empty()));
}

#[test]
fn a_mistake_in_the_file_is_reported_with_its_line() {
    let library = library(Lang::En);
    for wrong in [
        "steps: ask 0",
        "steps: ask 99",
        "steps: ask.nothing",
        "steps: asc 1",
        "steps: ask 1, ask 1",
        "library: x",
        "x: 1",
        "## Empty",
    ] {
        let error = Course::parse(&format!("{SHORT}{wrong}"), &library).expect_err(wrong);
        assert_eq!(error.line, 8, "{wrong}");
    }
}

#[test]
fn the_whole_course_is_played_and_the_last_answer_completes_it() {
    let mut tab = Tab::at("");
    tab.press_offer("Learn it in an hour");
    for (nth, step) in steps().iter().enumerate() {
        if nth != 0 {
            tab.class(LessonsMessage::Next);
        }
        assert_eq!(tab.address(), format!("?{step}"));
        assert_eq!(tab.browser.steps.len(), nth + 2, "each step has one history entry");
        tab.answer();
        assert_eq!(tab.course().progress.iter().map(|it| it.0).sum::<usize>(), nth + 1);
    }
    Tab::open(tab.browser.window(), "").press_offer("Your design and challenges");
    tab.class(LessonsMessage::Next);
    assert!(tab.learn().ending.is_some() && tab.learn().summary.contains("23 of 23 rules"));
    let is_done = |id| tab.session.lessons.progress.of(id).map(|it| it.done);
    assert_eq!(
        (is_done("shop-slots"), is_done("ask")),
        (Some(true), None),
        "only whole lessons count"
    );
}

#[test]
fn every_step_works_from_its_address_and_completes_only_itself() {
    for step in steps() {
        let mut tab = Tab::at(&step);
        assert_eq!((tab.address(), tab.browser.steps.len()), (format!("?{step}"), 1));
        tab.answer();
        assert_eq!(tab.course().progress.iter().map(|it| it.0).sum::<usize>(), 1, "{step}");
        let completed =
            tab.session.lessons.progress.last().and_then(|id| tab.session.lessons.named(id));
        assert!(completed.is_none_or(|it| it.parts.len() == 1 && step.contains(&it.id)), "{step}");
    }
}

#[test]
fn an_unknown_address_opens_the_outline() {
    for query in ["course=9", "course=1.99", "course=0.0", "course=x", "lesson=x"] {
        let tab = Tab::at(query);
        assert!(tab.learn().chapters[0].is_current);
        assert!(
            slotlab_app::view::notice(&tab.session).is_some_and(|it| it.contains("no such step")),
            "{query}"
        );
    }
}

#[test]
fn continue_returns_to_the_step_and_its_unfinished_work() {
    let mut tab = Tab::at("course=shop-slots.divide");
    tab.answer();
    let mut tab = tab.reopen();
    tab.press_offer("Continue chapter 3");
    assert_eq!((tab.address(), tab.phase()), (format!("?{GROW}"), PartPhase::Working));
    tab.class(LessonsMessage::RunLine(LessonLine::Type("set mine 1".into())));
    let work = |tab: &Tab| tab.session.run.as_ref().map(|run| run.timeline().actions().to_vec());
    let before = work(&tab);
    let mut tab = tab.reopen();
    tab.press_offer("Continue chapter 3");
    assert_eq!(work(&tab), before);
    tab.send(CourseMessage::Step(2, 0));
    tab.class(LessonsMessage::Next);
    assert_eq!(work(&tab), before, "a look at the previous step loses nothing");
    tab.send(BrowserMessage::Leave);
    assert_eq!(work(&Tab::open(tab.browser, GROW)), before, "nor does a reload");
}

#[test]
fn back_opens_the_previous_step_without_a_new_history_entry() {
    for query in [SLOT_MAP, GROW, "lesson=ask&step=1"] {
        let mut tab = Tab::at(query);
        let lab = tab.session.labs.open().lab;
        tab.answer();
        tab.class(LessonsMessage::Next);
        tab.browser.steps.pop();
        tab.send(Message::Navigate(Navigation::Return(lab, pairs(query))));
        assert_eq!((tab.address(), tab.browser.steps.len()), (format!("?{query}"), 1));
    }
}

#[test]
fn skipped_steps_stay_open_at_the_end() {
    let mut tab = Tab::with_course(SHORT);
    tab.send(CourseMessage::Continue);
    tab.answer();
    (0..4).for_each(|_| tab.class(LessonsMessage::Next));
    assert!(tab.learn().ending.is_some() && tab.learn().summary.contains("1 of 4 rules"));
    tab.send(CourseMessage::Continue);
    assert_eq!(tab.address(), "?course=moved.wrong-node");
}

#[test]
fn steps_from_two_tabs_add_up_and_survive_an_export() {
    let mut one = Tab::at(SLOT_MAP);
    let mut other = Tab::open(one.browser.window(), "course=4.2");
    one.answer();
    other.answer();
    for (key, value) in other.browser.always {
        one.send(BrowserMessage::StorageChanged { key, value: Some(value) });
    }
    assert_eq!(one.course().progress[3].0, 2);
    one.send(Message::Storage(StorageMessage::Export));
    one.class(LessonsMessage::SaveProgress);
    for name in ["slotlab-backup.json", "slotlab-progress.json"] {
        let mut elsewhere = Tab::at("");
        elsewhere.send(ProjectMessage::Files(FileChange::Import(
            Files::new().with(name, &one.browser.files[name]),
        )));
        assert_eq!(elsewhere.reopen().course().progress[3].0, 2, "{name}");
    }
}

#[test]
fn a_library_lesson_continues_counts_with_its_last_answer_and_leads_on() {
    let mut tab = Tab::at("lesson=moved");
    let parts = tab.session.lessons.named("moved").expect("the lesson").parts.len();
    tab.answer();
    tab.class(LessonsMessage::Next);
    let mut tab = tab.reopen();
    tab.press_offer("Continue your lesson");
    assert_eq!(tab.address(), "?lesson=moved&step=2");
    tab.answer();
    for _ in 2..parts {
        tab.class(LessonsMessage::Next);
        tab.answer();
    }
    let saved = Tab::open(tab.browser.window(), "").session.lessons.progress;
    assert!(saved.of("moved").is_some_and(|it| it.done && it.unsolved.is_empty()));
    tab.send(CourseMessage::NextLesson);
    assert_eq!(tab.address(), "?lesson=hashing&step=1", "the first that Learn lists");
}

#[test]
fn a_search_for_an_introduction_finds_the_course() {
    let mut tab = Tab::at("");
    tab.send(PageMessage::Dialog(Some(Dialog::Lessons)));
    let mut finds = |lang, words: &str| {
        tab.send(PageMessage::Lang(lang));
        tab.class(LessonsMessage::Search(words.into()));
        tab.learn()
            .search_results
            .iter()
            .flatten()
            .any(|it| it.open == Message::Course(CourseMessage::Continue))
    };
    for words in ["beginner", "What is Redis Cluster?", "getting started", "basics"] {
        assert!(finds(Lang::En, words), "{words}");
    }
    for words in ["", "CLUSTERDOWN The cluster is down", "what is a hash tag", "redis-py"] {
        assert!(!finds(Lang::En, words), "{words}");
    }
    for words in ["초보자", "레디스 클러스터란?", "Redis Cluster가 뭐예요"] {
        assert!(finds(Lang::Ko, words), "{words}");
    }
}

#[test]
fn back_to_an_unfinished_step_needs_no_further_message() {
    let mut tab = Tab::at(GROW);
    let lab = tab.session.labs.open().lab;
    tab.class(LessonsMessage::Next);
    tab.session.update(Message::Navigate(Navigation::Return(lab, pairs(GROW))));
    assert_eq!((tab.address(), tab.phase()), (format!("?{GROW}"), PartPhase::Working));
}

#[test]
fn a_solution_works_when_its_buttons_are_pressed_without_a_pause() {
    for step in steps() {
        let mut tab = Tab::at(&step);
        let (lesson, at) = tab.session.lessons.open_lesson().expect("a step is open");
        let Task::Exercise(exercise) = lesson.parts[at.part].task.clone() else { continue };
        (0..3).for_each(|_| tab.class(LessonsMessage::Hint));
        let buttons = exercise.solution.into_iter().filter(|it| !matches!(it, LessonLine::Wait(_)));
        buttons
            .chain([LessonLine::Wait(20_000_000)])
            .for_each(|line| tab.class(LessonsMessage::RunLine(line)));
        tab.finish_test();
        assert_eq!(tab.phase(), PartPhase::Solved, "{step}");
    }
}

#[test]
fn a_copy_in_the_playground_is_named_after_its_step_and_explains_the_spare_servers() {
    for (step, name, spare) in [
        ("one-server.three-servers", "Three servers", Some("7004, 7005, 7006")),
        ("one-server.crash", "The server dies", Some("7002, 7003, 7004, 7005, 7006")),
        ("minority.isolated", "A master is cut off", None),
    ] {
        let mut tab = Tab::with_course(&format!("# One step\n## One\nsteps: {step}"));
        tab.send(CourseMessage::Continue);
        tab.send(LessonScreenMessage::OpenInPlayground);
        let store = &tab.session.labs;
        assert_eq!(store.get(store.open().lab).expect("the copy").name, name);
        let expected = spare.map(|names| {
            format!("This lab also has servers that have not joined the cluster: {names}. The lesson hid them.")
        });
        assert_eq!(view::of(&tab.session).notice, expected);
    }
}
