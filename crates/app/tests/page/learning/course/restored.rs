//! At every step, a reload and Back followed by Forward give the same screen, and the step can still be solved.

use super::{Tab, pairs, steps};
use crate::browser::Browser;
use crate::view;
use slotlab_app::formats::{ContentBlock, Task};
use slotlab_app::lessons::PartPhase;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::speed::{PlaybackSpeed, REAL_TIME};
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, Navigation, PlaybackMessage,
};
use slotlab_ui_protocol::page::{NarrationPace, Topic};

/// A lab and an address.
type HistoryEntry = (u64, String);

impl Tab {
    fn screen(&mut self) -> String {
        // Animations are not restored.
        self.session.page.prefers_reduced_motion = true;
        self.class(LessonsMessage::Search(String::new()));
        let mut view = view::of(&self.session);
        // Transient events are not restored either: while time runs, the narration may still be catching up.
        if view.transport.playing {
            (view.lesson.time_button, view.main_card) = (None, None);
        }
        // The design editor takes the picture's place.
        let board = view.design.and_then(|it| it.board);
        let design: Option<Vec<_>> =
            board.map(|it| it.nodes.iter().map(|it| (it.id, it.host, it.master)).collect());
        let clock = (view.transport.playing, self.session.run.as_ref().map(|it| it.world().now()));
        let ring = view.diagram.is_none().then_some(&view.stage);
        let event = view.main_card.map(|it| (it.placement, it.title));
        let text = (&view.lesson_part, view.lesson, view.course.step, event);
        let picture = design.ok_or((&view.diagram, ring));
        format!("{:?}", (clock, &view.navigation, text, picture))
    }

    pub(crate) fn entry(&self) -> HistoryEntry {
        let query = self.address().trim_start_matches('?').to_owned();
        (*self.browser.steps.last().expect("an entry"), query)
    }

    /// Simulates a reload: the closing page stores its prepared state, and the new one starts, reads its address and
    /// fetches the lessons.
    pub(crate) fn reloaded(&mut self) -> Tab {
        let (noted, steps) = (self.browser.noted.clone(), self.browser.steps.clone());
        let mut browser = Browser { noted, steps, ..self.browser.window() };
        for effect in self.session.last_effects() {
            browser.carry_out(&mut self.session, effect);
        }
        Tab::open(browser, &self.entry().1)
    }

    pub(crate) fn pop_state(&mut self, (lab, query): &HistoryEntry) {
        self.browser.steps = vec![*lab];
        self.send(Message::Navigate(Navigation::Return(LabId(*lab), pairs(query))));
    }

    /// Moving thousands of slots takes seconds, so such a run is restored in fewer ways unless `SLOTLAB_SEEDS` is set.
    fn is_slow_to_replay(&self) -> bool {
        !crate::seeds::are_extended()
            && self.session.run.iter().any(|it| 30_000 < it.world().events_handled())
    }

    /// Returns the reloaded copy of this tab.
    fn assert_restored(&mut self, previous: &HistoryEntry, moment: &str) -> Tab {
        let (expected, entry) = (self.screen(), self.entry());
        let mut reloaded = self.reloaded();
        reloaded.assert_screen(&expected, &format!("{moment}, after a reload"));
        if self.is_slow_to_replay() {
            return reloaded;
        }
        self.pop_state(previous);
        self.pop_state(&entry);
        self.assert_screen(&expected, &format!("{moment}, after Back and Forward"));
        reloaded.pop_state(previous);
        let mut reloaded = reloaded.reloaded();
        reloaded.pop_state(&entry);
        reloaded.assert_screen(&expected, &format!("{moment}, after Back, a reload and Forward"));
        reloaded
    }

    fn assert_screen(&mut self, expected: &str, moment: &str) {
        let found = self.screen();
        let same = found.chars().zip(expected.chars()).take_while(|(a, b)| a == b).count();
        let near = |text: &str| -> String {
            text.chars().skip(same.saturating_sub(100)).take(200).collect()
        };
        assert_eq!(near(&found), near(expected), "{} {moment}", self.address());
    }

    /// The state of the open step, without the progress that later steps change.
    fn work(&self) -> String {
        let at = self.session.lessons.active.as_ref().expect("a step is open");
        let run = self.session.run.as_ref().expect("a run");
        let cluster = (run.world().now(), run.timeline().applied_actions());
        format!("{:?}", (self.address(), at.phase, at.follow_up_answer, at.hints, cluster))
    }

    /// Runs only frames until the step is solved, so a paused clock fails unless the step offers Play.
    fn wait_until_solved(&mut self) {
        self.session.playback.speed = PlaybackSpeed::Fixed(REAL_TIME);
        if self.controls().awaits_play {
            self.send(PlaybackMessage::TogglePlay);
        }
        let is_solved = (0..120).any(|_| {
            self.browser.wait(&mut self.session, 1);
            self.phase() == PartPhase::Solved
        });
        assert!(is_solved, "{}", self.address());
        self.session.playback.speed = PlaybackSpeed::Auto;
    }

    /// Does the open step with interruptions.
    fn answer_interrupted(&mut self, previous: &HistoryEntry) {
        let (lesson, at) = self.session.lessons.open_lesson().expect("a step is open");
        let part = lesson.parts[at.part].clone();
        self.class(LessonsMessage::SelectPrediction(1));
        self.assert_restored(previous, "at the start");
        match &part.task {
            Task::Read => {}
            Task::Predict(_) => {
                self.class(LessonsMessage::ConfirmPrediction);
                self.browser.wait(&mut self.session, 1);
                let mut reloaded = self.assert_restored(previous, "midway");
                reloaded.class(LessonsMessage::SkipToEnd);
                self.class(LessonsMessage::SkipToEnd);
                assert!(matches!(reloaded.phase(), PartPhase::Watched(it) if it.outcome.is_some()));
            }
            Task::Exercise(exercise) => {
                let last =
                    exercise.solution.iter().rposition(|it| !matches!(it, LessonLine::Wait(_)));
                for line in &exercise.solution[..=last.expect("a solution")] {
                    self.class(LessonsMessage::RunLine(LessonLine::Wait(400_000)));
                    self.class(LessonsMessage::RunLine(line.clone()));
                    // The backend adds a frame to every action.
                    self.send(Message::Frame { elapsed: 0 });
                }
                self.assert_restored(previous, "midway").wait_until_solved();
                self.wait_until_solved();
            }
        }
        let has_follow_up = part
            .above_task
            .iter()
            .chain(&part.after_task)
            .any(|it| matches!(it, ContentBlock::Why(_)));
        if has_follow_up {
            self.class(LessonsMessage::ScrollToFollowUp);
            self.send(LessonScreenMessage::SelectAnswer(1));
        }
        self.assert_restored(previous, "at the end");
        if has_follow_up {
            self.class(LessonsMessage::AnswerFollowUp(1));
        }
    }
}

#[test]
fn every_step_survives_a_reload_and_back_and_forward() {
    // Nothing is stored, so the speed is Auto.
    let mut tab = Tab::open(Browser { always: [].into(), ..Browser::new() }, "");
    let mut previous = (tab.session.labs.open().lab.0, String::new());
    tab.send(CourseMessage::Continue);
    let mut finished = Vec::new();
    for step in steps() {
        assert_eq!(tab.entry().1, step);
        tab.answer_interrupted(&previous);
        if !tab.is_slow_to_replay() {
            previous = tab.entry();
            finished.push((tab.entry(), tab.work()));
        }
        let (expected, entry) = (tab.screen(), tab.entry());
        tab.class(LessonsMessage::Next);
        let next = tab.entry();
        tab.pop_state(&entry);
        tab.assert_screen(&expected, "after Next and Back");
        tab.pop_state(&next);
    }
    assert!(tab.learn().summary.contains("23 of 23 rules"));
    let mut tab = tab.reloaded();
    for (entry, work) in finished.iter().rev() {
        tab.pop_state(entry);
        assert_eq!(tab.work(), *work);
    }
}

#[test]
fn every_part_of_a_library_lesson_survives_a_reload_and_back_and_forward() {
    let mut tab = Tab::open(Browser { always: [].into(), ..Browser::new() }, "");
    let mut previous = (tab.session.labs.open().lab.0, String::new());
    tab.send(CourseMessage::Lesson("ask".into(), None));
    let parts = tab.session.lessons.open_lesson().expect("a lesson").0.parts.len();
    let mut finished = Vec::new();
    for _ in 0..parts {
        tab.answer_interrupted(&previous);
        previous = tab.entry();
        finished.push((tab.entry(), tab.work()));
        tab.class(LessonsMessage::Next);
    }
    for (entry, work) in finished.iter().rev() {
        tab.pop_state(entry);
        assert_eq!((tab.work(), tab.session.parts_passed()), (work.clone(), parts));
    }
}

#[test]
fn back_in_a_library_lesson_leaves_no_second_copy_of_unfinished_work() {
    let mut tab = Tab::at("lesson=ask");
    let first = tab.entry();
    tab.answer();
    for line in ["set a 1", "set b 2"] {
        tab.pop_state(&first);
        tab.class(LessonsMessage::Next);
        assert_eq!(tab.phase(), PartPhase::Working);
        tab.send(ConsoleMessage::RunLine(line.into()));
        tab.class(LessonsMessage::Leave);
    }
    tab.class(LessonsMessage::Enter("ask".into()));
    assert!(tab.session.labs.used_labs().is_empty());
}

#[test]
fn a_step_whose_snapshot_is_damaged_starts_again() {
    let mut tab = Tab::at("lesson=ask");
    let (first, start) = (tab.entry(), tab.phase());
    tab.answer();
    tab.class(LessonsMessage::Next);
    let snapshot = tab.browser.noted.iter_mut().find(|it| it.0.starts_with("part."));
    *snapshot.expect("a snapshot").1 = "x".repeat(1_000_000);
    let mut tab = tab.reloaded();
    tab.pop_state(&first);
    assert_eq!((tab.entry().1, tab.phase()), (first.1, start));
    assert!(tab.browser.noted.values().all(|it| it.len() < 1_000_000), "the size limit removes it");
}

#[test]
fn a_paused_step_keeps_its_play_button_and_an_open_report_stays_open() {
    let mut tab = Tab::at("course=8.1");
    let previous = tab.entry();
    tab.class(LessonsMessage::Next);
    tab.class(LessonsMessage::RunLine(LessonLine::Directive("what-if".into())));
    assert_eq!(view::of(&tab.reloaded().session).navigation.topic, Topic::WhatIf);
    tab.class(LessonsMessage::Next);
    tab.send(ConsoleMessage::RunLine("set a 1".into()));
    tab.send(PlaybackMessage::TogglePlay);
    tab.assert_restored(&previous, "paused");
    assert!(view::of(&tab.session).lesson.time_button.is_some());
}

#[test]
fn a_topic_in_the_address_stays_open_when_the_step_is_restored() {
    let mut tab = Tab::at("course=1.4");
    tab.send(ConsoleMessage::RunLine("set a 1".into()));
    tab.send(BrowserMessage::Leave);
    let mut session = tab.browser.start(None);
    session.update(Message::Navigate(Navigation::Start(pairs("topic=hash"), NarrationPace::Quick)));
    tab.browser.send(&mut session, Message::Frame { elapsed: 0 });
    tab.browser.settle(&mut session);
    assert!(session.lessons.open_lesson().is_some());
    assert_eq!(view::of(&session).navigation.topic, Topic::Hash);
}

#[test]
fn finished_steps_do_not_push_the_own_run_out_of_memory() {
    let mut tab = Tab::at("");
    tab.send(ConsoleMessage::RunLine("set a 1".into()));
    let own = tab.session.labs.open().lab.0;
    for chapter in 1..=5 {
        tab.pop_state(&(own, format!("course={chapter}")));
    }
    tab.session.update(Message::Lessons(LessonsMessage::Leave));
    assert_eq!((tab.session.labs.open().lab.0, tab.session.is_opening()), (own, false));
}
