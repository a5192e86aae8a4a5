//! Tests that the files saved by an earlier release, in `tests/released/3257ff94`, still open as their README
//! describes. `crates/cli/tests/released.rs` checks the outputs.

use super::Tab;
use crate::browser::Browser;
use crate::released::{assert_value, scores, with_storage};
use crate::tab::assert_has;
use slotlab::internal::page;
use slotlab::protocol::msg::class::AssignmentMsg;
use slotlab::session::Msg;
use slotlab::session::class::ClassMsg;
use slotlab::session::lab_store::LabStoreMsg;
use slotlab::shapes::files::Upload;
use slotlab::teach::{Handout, exercise};

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("tests/released/3257ff94/{name}")).expect(name)
}

fn open(browser: Browser, name: &str) -> Tab {
    let mut tab = Tab::open(browser, "");
    tab.send(Msg::Open(read(name)));
    tab
}

#[test]
fn runs_open_at_their_moments_with_their_keys() {
    for (names, millis, entry) in [
        (["run-nearby-client.link", "recording-nearby-client.json"], 7597, None),
        (
            ["run-keys-traffic.link", "recording-keys-traffic.json"],
            52347,
            Some(("city", "daejeon")),
        ),
        (["run-article.link", "recording-article.json"], 25460, Some(("lamp", "brass"))),
        (["run-broken-link.link", "recording-broken-link.json"], 3052, None),
    ] {
        for name in names {
            let Tab { browser, session } = open(Browser::new(), name);
            assert_eq!(session.guest.as_ref().expect(name).same, Some(true), "{name}");
            let run = session.run.as_ref().expect(name);
            assert_eq!(run.world().now().micros_since(run.zero()) / 1000, millis, "{name}");
            if let Some((key, value)) = entry {
                assert_value(&crate::tab::Tab { browser, session }, key, value);
            }
        }
    }
}

#[test]
fn hand_ins_keep_their_scores() {
    for (work, assignment) in [
        ("handins.txt", "assignment.txt"),
        ("challenges-handin.txt", "challenges-assignment.txt"),
        ("scorm-suspend-data.txt", "challenges-assignment.txt"),
        ("course-handin.txt", "course-assignment.txt"),
    ] {
        let graded = Tab::at("").gradebook(&[read(assignment), read(work)]);
        let released = read(&work.replace(".txt", ".csv"));
        let mut expected = scores(&released);
        // That release also had a note with each challenge's score.
        expected[1].1 &= assignment != "challenges-assignment.txt";
        assert_eq!(scores(&graded), expected, "{work}");
    }
}

#[test]
fn the_exercise_link_holds_the_exercise_file() {
    let Some(Handout::File(text)) = Handout::read(&read("own-exercise.txt")) else {
        panic!("the link holds no file")
    };
    let [linked, file] = [text, read("own-exercise.md")].map(|it| exercise(&it).expect("it opens"));
    assert_eq!((&*linked.title, linked.digest), ("Cool a master", file.digest));
}

#[test]
fn challenge_links_have_their_scores() {
    let mut tab = Tab::at("");
    assert_eq!(tab.receive(&read("challenge-claim.txt")).score, "Score to beat: 72 keys (claimed)");
    let replayed = tab.receive(&read("challenge-solution.txt"));
    assert_eq!(replayed.score, "Score to beat: 72 keys");
    assert_has(&replayed.evidence, "Checked by replaying");
}

#[test]
fn the_feedback_has_its_score_and_comment() {
    let mut tab = open(Browser::new(), "feedback.txt");
    tab.finish_grading();
    let report = format!("{:?}", page::view(&tab.session).feedback);
    for text in ["Delta Four", "67 / 100", "A range includes both ends."] {
        assert_has(&report, text);
    }
}

#[test]
fn the_class_file_is_listed() {
    let mut tab = Tab::at("");
    tab.send(Msg::Uploads(vec![Upload { path: "class.md".into(), text: Ok(read("class.md")) }]));
    assert_eq!(crate::classes::own_titles(&tab.browser), ["Tags in twenty minutes"]);
}

fn assert_progress(browser: &Browser) {
    let tab = Tab::open(browser.window(), "course");
    let outline = format!("{:?}", tab.outline());
    assert_has(&outline, "1 of 8 chapters done");
    assert_has(&outline, "Continue chapter 2");
    let checkout = tab.card(1);
    assert_eq!(checkout.label.to_text(), "Checkout");
    assert_has(&checkout.note, "72 keys");
}

fn assert_saved_data(browser: &Browser) {
    assert_progress(browser);
    assert_eq!(crate::classes::own_titles(browser), ["Tags in twenty minutes"]);

    let mut tab = open(browser.window(), "assignment.txt");
    tab.class(ClassMsg::Accept("Beta Two".into()));
    tab.class(ClassMsg::Assignment(AssignmentMsg::Begin(0)));
    let screen = format!("{:?}", page::view(&tab.session));
    assert_has(&screen, "37418");
    assert_has(&screen, "1 try left");

    let mut tab = Tab::open(browser.window(), "");
    tab.class(ClassMsg::Leave);
    assert_eq!(scores(&tab.gradebook(&[])), scores(&read("gradebook.csv")));
    assert_eq!(tab.session.desk.drawer.exercises[0].title, "Cool a master");
    let (labs, lang) = (tab.session.shelf.used(), tab.session.page.lang);
    let lab = labs.iter().find(|it| it.1.title(lang) == "Six nodes, one laptop").expect("a lab").0;
    tab.send(Msg::Shelf(LabStoreMsg::Go(lab)));
    let Tab { browser, session } = tab;
    assert_value(&crate::tab::Tab { browser, session }, "city", "daejeon");
}

#[test]
fn the_browser_storage_has_the_lab_the_class_the_gradebook_and_the_unfinished_work() {
    assert_saved_data(&with_storage(&read("local-storage.json")));
}

#[test]
fn the_backup_imports_the_same_data() {
    let mut tab = Tab::at("");
    tab.import(&read("backup.json"));
    assert_saved_data(&tab.browser);
}

#[test]
fn the_progress_file_has_the_first_chapter_and_the_best_score() {
    let mut tab = Tab::at("");
    tab.import(&read("progress.json"));
    assert_progress(&tab.browser);
}
