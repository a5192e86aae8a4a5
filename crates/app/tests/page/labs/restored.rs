//! Tests that a saved lab is restored as it was left, with its other branches and its undo and redo history.

use crate::browser::Browser;
use crate::labs::storage::released;
use crate::view;
use serde_json::Value;
use slotlab_app::Session;
use slotlab_client_tools::compose::Files;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::messages::lab::FileChange;
use slotlab_ui_protocol::messages::lab_store::{LabId, LabStoreMessage};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    BrowserMessage, ConsoleMessage, Message, PageMessage, PlaybackMessage, ProjectMessage,
    UndoMessage,
};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::learn::LinkState;
use slotlab_ui_protocol::view::timeline::TimelineView;

fn now(session: &Session) -> u64 {
    let run = session.run.as_ref().expect("it runs");
    run.world().now().micros_since(run.start())
}

fn is_up(session: &Session, place: usize) -> bool {
    let run = session.run.as_ref().expect("it runs");
    run.world().node(run.servers()[place]).is_some()
}

/// Kills a server and waits `seconds`.
fn kill(browser: &mut Browser, session: &mut Session, place: usize, seconds: u64) {
    let server = session.run.as_ref().expect("it runs").servers()[place];
    browser.send(session, Message::Act(Action::KillProcess(server)));
    browser.wait(session, seconds);
}

fn seek(browser: &mut Browser, session: &mut Session, seconds: u64) {
    let zero = session.run.as_ref().expect("it runs").zero();
    browser.send(session, PlaybackMessage::Seek(zero.plus_micros(seconds * 1_000_000)));
}

/// Runs frames until everything saved is restored, and returns their number.
fn settle(browser: &mut Browser, session: &mut Session) -> usize {
    browser.settle(session);
    let mut frames = 0;
    while session.run.as_ref().is_some_and(|run| 0 < run.pending_branch_count()) {
        browser.send(session, Message::Frame { elapsed: 0 });
        frames += 1;
    }
    frames
}

fn timeline(session: &Session) -> TimelineView {
    view::of(session).timeline
}

/// A session with three branches, in which 7001, 7002 and 7003 respectively are killed and replaced. The first is open.
fn three_runs(browser: &mut Browser) -> Session {
    let mut session = browser.load();
    for (place, seen) in [(0, 18), (1, 12), (2, 8)] {
        seek(browser, &mut session, 3 - place as u64);
        kill(browser, &mut session, place, 0);
        seek(browser, &mut session, seen);
    }
    browser.send(&mut session, PlaybackMessage::SwitchBranch(BranchId(0)));
    session
}

#[test]
fn a_reload_keeps_every_run_of_the_timeline() {
    let mut browser = Browser::new();
    let session = three_runs(&mut browser);
    let (moment, before) = (now(&session), timeline(&session));
    assert_eq!((before.label.text.as_str(), before.branches.len()), ("Run 1", 2));
    let mut session = browser.reload(session);
    settle(&mut browser, &mut session);
    assert_eq!(now(&session), moment);
    assert_eq!(timeline(&session).label, before.label);
    assert_eq!(timeline(&session).branches, before.branches, "their marks and names, too");
    assert!(!is_up(&session, 0) && is_up(&session, 1) && is_up(&session, 2));
    for branch in [1, 2] {
        browser.send(&mut session, PlaybackMessage::SwitchBranch(BranchId(branch)));
        seek(&mut browser, &mut session, 8);
        assert!(is_up(&session, 0) && !is_up(&session, branch), "run {}", branch + 1);
    }
    let mut again = browser.reload(session);
    settle(&mut browser, &mut again);
    assert_eq!(timeline(&again).label.text, "Run 3");
    assert!(!is_up(&again, 2));
}

#[test]
fn undo_and_redo_work_after_a_reload() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    let edit =
        Message::Project(ProjectMessage::Edit { file: "notes.txt".into(), text: "mine".into() });
    browser.send(&mut session, edit);
    kill(&mut browser, &mut session, 0, 2);
    kill(&mut browser, &mut session, 4, 2);
    browser.send(&mut session, UndoMessage::Undo);
    let said = |session: &Session| {
        let undo = view::of(session).undo;
        (undo.undo, undo.redo)
    };
    let (before, moment) = (said(&session), now(&session));
    let mut session = browser.reload(session);
    assert_eq!((said(&session), now(&session)), (before, moment));
    settle(&mut browser, &mut session);
    browser.send(&mut session, UndoMessage::Redo);
    assert!(!is_up(&session, 0) && !is_up(&session, 4));
    browser.send(&mut session, UndoMessage::Undo);
    browser.send(&mut session, UndoMessage::Undo);
    assert!(is_up(&session, 0) && is_up(&session, 4));
    assert_eq!(now(&session), moment, "the time since is not taken back");
    browser.send(&mut session, UndoMessage::Undo);
    assert_eq!(session.editor.files().get("notes.txt"), None);
    let mut session = browser.reload(session);
    settle(&mut browser, &mut session);
    for _ in 0..3 {
        browser.send(&mut session, UndoMessage::Redo);
    }
    assert!(!is_up(&session, 0) && !is_up(&session, 4));
    assert_eq!(session.editor.files().get("notes.txt"), Some("mine"));
}

#[test]
fn a_lab_of_another_window_comes_with_its_runs_and_its_undo() {
    let mut browser = Browser::new();
    let session = three_runs(&mut browser);
    let (lab, moment) = (session.labs.open().lab, now(&session));
    let mut session = browser.reload(session);
    browser.send(&mut session, ProjectMessage::OpenLab("three-hosts".into()));
    kill(&mut browser, &mut session, 1, 2);
    let other = session.labs.open().lab;
    browser.send(&mut session, BrowserMessage::Leave);
    let mut window = browser.window();
    let mut session = window.load();
    settle(&mut window, &mut session);
    window.send(&mut session, Message::LabStore(LabStoreMessage::Open(lab)));
    settle(&mut window, &mut session);
    assert_eq!(now(&session), moment);
    assert_eq!(timeline(&session).label.text, "Run 1");
    window.send(&mut session, Message::LabStore(LabStoreMessage::Open(other)));
    settle(&mut window, &mut session);
    window.send(&mut session, UndoMessage::Undo);
    settle(&mut window, &mut session);
    assert_eq!(session.labs.open().lab, other);
    assert!(is_up(&session, 1), "what was done here is undone here");
}

#[test]
fn the_browsers_back_leads_to_a_lab_with_its_undo() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    kill(&mut browser, &mut session, 0, 2);
    let first = session.labs.open().lab;
    browser.send(&mut session, ProjectMessage::OpenLab("three-hosts".into()));
    kill(&mut browser, &mut session, 1, 2);
    browser.send(&mut session, Message::LabStore(LabStoreMessage::Return(first)));
    browser.send(&mut session, UndoMessage::Undo);
    assert!(session.labs.open().lab == first && is_up(&session, 0));
}

#[test]
fn undo_right_after_a_reload_waits_for_the_run_it_needs() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    for place in [0, 1] {
        seek(&mut browser, &mut session, 3 - place as u64);
        kill(&mut browser, &mut session, place, 0);
        // Longer than the page replays before it shows its first frame.
        (1..=20).for_each(|minutes| seek(&mut browser, &mut session, minutes * 60));
    }
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.send(&mut session, UndoMessage::Undo);
    assert!(!is_up(&session, 1), "the page does not stand still for it");
    assert!(1 < settle(&mut browser, &mut session), "not all is there yet");
    browser.send(&mut session, Message::Frame { elapsed: 0 });
    assert!(is_up(&session, 1) && !is_up(&session, 0));
}

/// The last lab that was used in `tests/stored/741d0831/storage.json`.
const RELEASED_LAB: &str = "lab.14c44c4c77c8eb";

/// Opens that lab. Each field is compared, because one that was renamed would read as its default.
fn open_released_lab(browser: &mut Browser) -> Session {
    let mut session = browser.load();
    let lab = session.labs.get(LabId(0x14_c44c_4c77_c8eb)).expect("it is readable");
    assert_eq!((lab.name.as_str(), lab.built_in_name.as_str()), ("수업 준비", "tutorial-6"));
    assert_eq!(lab.date, 1_798_374_446_009);
    assert!(lab.files.get("redis-master-1.conf").is_some_and(|it| it.starts_with("port 7001\n")));
    let [run] = &lab.runs[..] else { panic!("{} runs", lab.runs.len()) };
    assert_eq!((run.at, run.clock_us, run.action_count), (8_955_800, 1_755_800, 2));
    settle(browser, &mut session);
    assert_eq!(now(&session), 8_955_800);
    session
}

#[test]
fn data_saved_by_an_older_release_opens() {
    // Builds before 741d0831 stored the same lab without the fields that undo needs.
    let mut browser = released();
    let mut lab: Value = serde_json::from_str(&browser.always[RELEASED_LAB]).expect("JSON");
    lab.as_object_mut().expect("a lab").remove("past").expect("it has an undo history");
    let run = lab["runs"][0].as_object_mut().expect("a run");
    assert!(["numbers", "life"].iter().all(|field| run.remove(*field).is_some()));
    browser.always.insert(RELEASED_LAB.into(), lab.to_string());

    let mut session = open_released_lab(&mut browser);
    assert_eq!(view::of(&session).undo.undo, None);
    kill(&mut browser, &mut session, 1, 1);
    assert!(!is_up(&session, 1));
    browser.send(&mut session, UndoMessage::Undo);
    assert!(is_up(&session, 1));
}

#[test]
fn a_released_lab_opens_with_its_undo_history() {
    let session = open_released_lab(&mut released());
    assert!(view::of(&session).undo.undo.is_some());
}

#[test]
fn many_runs_take_little_room() {
    let mut browser = Browser::new();
    let mut session = browser.load();
    for round in 0..40 {
        kill(&mut browser, &mut session, round % 3, 1);
        browser.send(&mut session, UndoMessage::Undo);
    }
    browser.send(&mut session, BrowserMessage::Leave);
    let size: usize = browser.always.values().map(String::len).sum();
    assert!(size < 40_000, "{size} bytes");
}

#[test]
fn progress_can_be_imported_in_another_browser() {
    let lesson = || Message::Lessons(LessonsMessage::Enter("moved".into()));
    let mut browser = Browser::new();
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
    browser.send(&mut session, lesson());
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    browser.send(&mut session, Message::Lessons(LessonsMessage::SaveProgress));
    let file = browser.files["slotlab-progress.json"].clone();

    let mut other = Browser::new();
    let mut session = other.load();
    let take = || {
        let files = Files::new().with("slotlab-progress.json", &file);
        Message::Project(ProjectMessage::Files(FileChange::Import(files)))
    };
    other.send(&mut session, take());
    assert_eq!(view::learn(&session).status, "Imported progress for 1 lesson");
    assert_eq!(view::lesson_state(&mut session, "moved"), Some(LinkState::Current));
    other.send(&mut session, take());
    assert_eq!(view::learn(&session).status, "Nothing new in that file");
    // The imported progress is saved in the other browser too.
    let session = other.reload(session);
    assert_eq!(session.lessons.progress.of("moved").map(|done| done.part), Some(1));
}

#[test]
fn actions_after_the_last_prediction_stay_when_the_lesson_ends() {
    let mut browser = Browser::new();
    browser.always.insert("lessons".into(), r#"{"clusterdown":{"part":2}}"#.into());
    let mut session = browser.load();
    browser.send(&mut session, PageMessage::Dialog(Some(Dialog::Lessons)));
    for step in [
        LessonsMessage::Enter("clusterdown".into()),
        LessonsMessage::SelectPrediction(0),
        LessonsMessage::ConfirmPrediction,
        LessonsMessage::SkipToEnd,
    ] {
        browser.send(&mut session, Message::Lessons(step));
    }
    kill(&mut browser, &mut session, 0, 1);
    browser.send(&mut session, Message::Lessons(LessonsMessage::Next));
    assert!(view::of(&session).learn.is_some() && !is_up(&session, 0));
}

#[test]
fn a_lab_in_which_nothing_was_done_still_waits_for_the_first_act_after_a_reload() {
    let mut browser = Browser::new();
    let session = browser.load();
    let mut session = browser.reload(session);
    browser.settle(&mut session);
    browser.send(&mut session, ConsoleMessage::RunLine("set a 1".into()));
    assert!(session.playback.playing);
}
