//! Tests that the files saved by an earlier release, in `tests/stored/c3ae1202`, still open as their README
//! describes. `crates/cli/tests/stored.rs` checks the outputs.

use super::{Tab, pairs};
use crate::browser::{Browser, lessons};
use crate::labs::stored::{assert_value, scores, with_storage};
use crate::tab::assert_has;
use crate::view;
use slotlab_app::formats::{Assignment, Handout, parse_exercise};
use slotlab_app::lessons::PartPhase;
use slotlab_client_tools::compose::Files;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::classroom::ClassroomMessage;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonLine, LessonsMessage};
use slotlab_ui_protocol::messages::{
    Message, Navigation, PageMessage, ProjectMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{Dialog, NarrationPace};

pub(super) fn read(name: &str) -> String {
    std::fs::read_to_string(format!("../../tests/stored/c3ae1202/{name}")).expect(name)
}

pub(super) fn stored() -> Browser {
    with_storage(&read("local-storage.json"))
}

impl Tab {
    pub(crate) fn import(&mut self, text: &str) {
        self.send(ProjectMessage::Files(FileChange::Import(Files::new().with("file.json", text))));
    }

    /// The gradebook as CSV, after these texts were added.
    pub(super) fn gradebook(&mut self, texts: &[String]) -> String {
        self.send(PageMessage::Dialog(Some(Dialog::Classroom)));
        texts.iter().for_each(|text| {
            self.send(Message::Classroom(ClassroomMessage::ImportText(text.clone())))
        });
        self.finish_grading();
        view::of(&self.session).classroom.expect("it is open").gradebook.csv
    }

    pub(super) fn finish_grading(&mut self) {
        while self.session.classroom.is_busy() {
            self.send(Message::Frame { elapsed: 0 });
        }
    }
}

/// The saved progress in the first two chapters of the first edition.
pub(super) fn first_edition(browser: &Browser) -> Vec<(usize, usize)> {
    let course = "# First\n## One\nsteps: one-server 1, one-server 2, one-server 3, one-server 4\n\
        ## Two\nsteps: hashing 1, hashing 2, crossslot 1, crossslot 2";
    let mut tab = Tab::open(browser.window(), "");
    tab.class(LessonsMessage::Leave);
    tab.class(LessonsMessage::Fetched(
        Lang::En,
        Some(format!("=== course\n{course}\n{}", lessons("en"))),
    ));
    tab.course().progress
}

#[test]
fn the_first_editions_assignment_is_worked_through_to_its_hand_in() {
    let mut tab = Tab::at("");
    tab.send(ShareMessage::Open(read("course-assignment.txt")));
    tab.class(LessonsMessage::Accept("Ada".into()));
    tab.class(LessonsMessage::Assignment(AssignmentMessage::Begin(0)));
    for _ in 0..29 {
        assert_eq!(tab.session.page.dialog, None);
        tab.answer();
        tab.send(
            view::of(&tab.session)
                .lesson_part
                .and_then(|it| it.main_button)
                .expect("a button")
                .message
                .expect("it is enabled"),
        );
    }
    let hand_in = view::of(&tab.session).hand_in.expect("the last step leads to it");
    assert!(hand_in.exercises.iter().all(|it| it.is_solved), "{:?}", hand_in.exercises);
}

fn open_run(name: &str) -> crate::tab::Tab {
    let mut tab = Tab::at("");
    tab.send(ShareMessage::Open(read(name)));
    assert_eq!(
        tab.session.sharing.shared_run.as_ref().expect(name).matches_fingerprint,
        Some(true),
        "{name}"
    );
    crate::tab::Tab { browser: tab.browser, session: tab.session }
}

#[test]
fn runs_open_at_their_moments() {
    let millis = |tab: &crate::tab::Tab| {
        tab.world().now().micros_since(tab.session.run.as_ref().expect("a run").zero()) / 1000
    };
    let owns_slots =
        |tab: &crate::tab::Tab, name| tab.world().availability().owners().contains(&tab.node(name));
    for tab in ["run-client.link", "recording-client.json"].map(open_run) {
        assert_eq!((millis(&tab), tab.world().applications().count()), (9584, 1));
        assert!(tab.world().node(tab.node("7001")).is_none() && owns_slots(&tab, "7001"));
    }
    let tab = open_run("run-valkey-new-address.link");
    assert_eq!(millis(&tab), 31915);
    assert!(tab.world().node(tab.node("7004")).is_some_and(|it| it.cluster().is_replica()));
    assert_value(&tab, "city", "incheon");
    let world = open_run("recording-pinned.json").world().clone();
    let owners = format!(
        "{:?}",
        world.availability().owners().iter().map(|it| world.name(*it)).collect::<Vec<_>>()
    );
    assert!(owners.contains("replica-2") && !owners.contains("master-2"), "{owners}");
}

#[test]
fn the_assignment_has_its_exercises_without_solutions() {
    let set = Assignment::read(&read("assignment.txt")).expect("a link").expect("it opens");
    let name = |handout: &Handout| match handout {
        Handout::BuiltIn(name) => name.clone(),
        Handout::File(text) => parse_exercise(text).expect("it opens").digest,
    };
    assert_eq!((&*set.title, set.withholds_solutions), ("Week 2", true));
    for file in ["own-exercise.md", "own-exercise.txt"] {
        let own = name(&Handout::read(&read(file)).expect(file));
        assert!(set.exercises.iter().map(name).eq([
            "exercise-hash-tags",
            "exercise-missing-slots",
            &own
        ]));
    }
}

#[test]
fn the_feedback_has_its_score_comment_and_mistake() {
    let mut tab = Tab::at("");
    tab.send(ShareMessage::Open(read("feedback.txt")));
    tab.finish_grading();
    let report = format!("{:?}", view::of(&tab.session).feedback);
    for text in ["Delta Four", "55 / 100", "Give the keys one tag.", "mset a 1 b 2"] {
        assert_has(&report, text);
    }
}

fn assert_saved_data(browser: &Browser) {
    let mut tab = Tab::open(browser.window(), "");
    tab.class(LessonsMessage::Leave);
    assert_eq!(first_edition(browser)[..2], [(4, 4), (3, 4)]);
    // These steps have left the course. The unfinished one continues in the library.
    tab.press_offer("Continue chapter 2");
    tab.send(Message::Navigate(Navigation::Start(pairs("course=2.4"), NarrationPace::Quick)));
    assert_eq!((&*tab.address(), tab.phase()), ("?lesson=crossslot&step=2", PartPhase::Working));
    tab.class(LessonsMessage::RunLine(LessonLine::Type("set {pen}:c 3".into())));
    tab.browser.wait(&mut tab.session, 1);
    assert_eq!(tab.phase(), PartPhase::Solved);
    assert_eq!(scores(&tab.gradebook(&[])), scores(&read("gradebook.csv")));

    tab.send(PageMessage::Dialog(None));
    tab.send(ShareMessage::Open(read("assignment.txt")));
    tab.class(LessonsMessage::Accept("Beta Two".into()));
    tab.class(LessonsMessage::Assignment(AssignmentMessage::Begin(2)));
    tab.send(Message::Answer(0, "0".repeat(501)));
    let screen = view::of(&tab.session).lesson;
    assert_has(&format!("{:?}", screen.answer_fields), "at most 500 characters. 1 try left");
    tab.send(Message::Answer(0, "10271".into()));
    assert_eq!(tab.phase(), PartPhase::Solved);

    for title in ["Six nodes, one laptop", "Three zones, six hosts"] {
        let labs = tab.session.labs.used_labs();
        let lab = labs.iter().find(|it| it.1.title(tab.session.page.lang) == title).expect(title).0;
        tab.send(Message::LabStore(LabStoreMessage::Open(lab)));
    }
    assert_value(
        &crate::tab::Tab { browser: tab.browser, session: tab.session },
        "city",
        "incheon",
    );
}

#[test]
fn the_browser_storage_has_the_labs_the_gradebook_the_course_and_the_unfinished_work() {
    assert_saved_data(&stored());
}

#[test]
fn the_backup_and_the_progress_file_import_the_same_data() {
    let [mut backup, mut progress] = [Tab::at(""), Tab::at("")];
    backup.import(&read("backup.json"));
    progress.import(&read("progress.json"));
    backup.session.labs.is_list_open = true;
    assert_has(
        &view::of(&backup.session).labs.list.expect("it is open").storage,
        "Imported 7 items",
    );
    assert_eq!(first_edition(&progress.browser)[..2], [(4, 4), (3, 4)]);
    assert_saved_data(&backup.browser);
}
