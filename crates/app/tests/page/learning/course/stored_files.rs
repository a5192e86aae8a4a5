//! Tests that the files saved by the releases in `tests/stored/3257ff94` and `d2e998d6` still open as their READMEs
//! describe. `crates/cli/tests/stored.rs` checks the outputs.

use super::Tab;
use crate::browser::Browser;
use crate::labs::stored::{assert_value, scores, with_storage};
use crate::tab::assert_has;
use slotlab_app::formats::{Handout, parse_exercise};
use slotlab_app::view;
use slotlab_common::model::files::Upload;
use slotlab_ui_protocol::messages::lab_store::LabStoreMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, ProjectMessage, ShareMessage};

/// The gradebook without the column that tells namesakes apart, which the releases lacked.
fn without_ids(csv: &str) -> String {
    if !csv.contains("\"Student ID\"") {
        return csv.to_owned();
    }
    assert_has(csv, "\"Sam Same\",\"s4@example.com\"");
    let row = |row: &str| {
        let cells: Vec<_> = row.splitn(3, ',').collect();
        format!("{},{}\n", cells[0], cells[2])
    };
    csv.lines().map(row).collect()
}

/// What the files of one release must show.
struct Release {
    commit: &'static str,
    /// The files of each run, its moment in milliseconds, and one of its keys with the value.
    runs: &'static [([&'static str; 2], u64, Option<Entry>)],
    /// Whether its gradebook had a note with each challenge's score.
    has_challenge_notes: bool,
    exercise: &'static str,
    class: &'static str,
    best_score: &'static str,
    feedback: [&'static str; 3],
    /// The student who has unfinished work, and the checksum in the first question.
    unfinished: (&'static str, &'static str),
    /// A key of the saved lab.
    saved_entry: Entry,
}

type Entry = (&'static str, &'static str);

const RELEASES: [Release; 2] = [
    Release {
        commit: "3257ff94",
        runs: &[
            (["run-nearby-client.link", "recording-nearby-client.json"], 7597, None),
            (
                ["run-keys-traffic.link", "recording-keys-traffic.json"],
                52347,
                Some(("city", "daejeon")),
            ),
            (["run-article.link", "recording-article.json"], 25460, Some(("lamp", "brass"))),
            (["run-broken-link.link", "recording-broken-link.json"], 3052, None),
        ],
        has_challenge_notes: true,
        exercise: "Cool a master",
        class: "Tags in twenty minutes",
        best_score: "72 keys",
        feedback: ["Delta Four", "67 / 100", "A range includes both ends."],
        unfinished: ("Beta Two", "37418"),
        saved_entry: ("city", "daejeon"),
    },
    Release {
        commit: "d2e998d6",
        runs: &[
            (
                ["run-pins-remove-drag.link", "recording-pins-remove-drag.json"],
                17702,
                Some(("harbour", "busan")),
            ),
            (["run-article.link", "recording-article.json"], 25460, Some(("desk", "oak"))),
        ],
        has_challenge_notes: false,
        exercise: "Make room on a master",
        class: "Slots in a quarter of an hour",
        best_score: "2 keys",
        feedback: ["Beta Two", "72.22 / 100", "Count both ends of the range."],
        unfinished: ("Delta Four", "24476"),
        saved_entry: ("harbour", "busan"),
    },
];

impl Release {
    fn read(&self, name: &str) -> String {
        std::fs::read_to_string(format!("../../tests/stored/{}/{name}", self.commit)).expect(name)
    }

    fn open(&self, browser: Browser, name: &str) -> Tab {
        let mut tab = Tab::open(browser, "");
        tab.send(ShareMessage::Open(self.read(name)));
        tab
    }

    fn assert_progress(&self, browser: &Browser) {
        let tab = Tab::open(browser.window(), "course");
        assert!(tab.learn().chapters[1].is_current);
        let checkout = tab.card(1);
        assert_eq!(checkout.label.to_text(), "Checkout");
        assert_has(&checkout.note, self.best_score);
    }

    fn assert_saved_data(&self, browser: &Browser) {
        self.assert_progress(browser);
        assert_eq!(crate::classroom::classes::own_titles(browser), [self.class]);

        let (student, checksum) = self.unfinished;
        let mut tab = self.open(browser.window(), "assignment.txt");
        tab.class(LessonsMessage::Accept(student.into()));
        tab.class(LessonsMessage::Assignment(AssignmentMessage::Begin(0)));
        let screen = format!("{:?}", view::of(&tab.session));
        assert_has(&screen, checksum);
        assert_has(&screen, "1 try left");

        let mut tab = Tab::open(browser.window(), "");
        tab.class(LessonsMessage::Leave);
        let csv = without_ids(&tab.gradebook(&[]));
        assert_eq!(scores(&csv), scores(&self.read("gradebook.csv")));
        assert_eq!(tab.session.classroom.teacher_storage.exercises[0].title, self.exercise);
        let (labs, lang) = (tab.session.labs.used_labs(), tab.session.page.lang);
        let lab =
            labs.iter().find(|it| it.1.title(lang) == "Six nodes, one laptop").expect("a lab").0;
        tab.send(Message::LabStore(LabStoreMessage::Open(lab)));
        let (Tab { browser, session }, (key, value)) = (tab, self.saved_entry);
        assert_value(&crate::tab::Tab { browser, session }, key, value);
    }
}

#[test]
fn runs_open_at_their_moments_with_their_keys() {
    for release in &RELEASES {
        for &(names, millis, entry) in release.runs {
            for name in names {
                let Tab { browser, session } = release.open(Browser::new(), name);
                assert_eq!(
                    session.sharing.shared_run.as_ref().expect(name).matches_fingerprint,
                    Some(true),
                    "{name}"
                );
                let run = session.run.as_ref().expect(name);
                assert_eq!(run.world().now().micros_since(run.zero()) / 1000, millis, "{name}");
                if let Some((key, value)) = entry {
                    assert_value(&crate::tab::Tab { browser, session }, key, value);
                }
            }
        }
    }
}

#[test]
fn hand_ins_keep_their_scores() {
    for release in &RELEASES {
        for (work, assignment) in [
            ("handins.txt", "assignment.txt"),
            ("challenges-handin.txt", "challenges-assignment.txt"),
            ("scorm-suspend-data.txt", "challenges-assignment.txt"),
            ("course-handin.txt", "course-assignment.txt"),
        ] {
            let graded = Tab::at("").gradebook(&[release.read(assignment), release.read(work)]);
            let released = release.read(&work.replace(".txt", ".csv"));
            let mut expected = scores(&released);
            expected[1].1 &=
                !(release.has_challenge_notes && assignment == "challenges-assignment.txt");
            assert_eq!(scores(&graded), expected, "{}/{work}", release.commit);
        }
    }
}

#[test]
fn the_exercise_link_holds_the_exercise_file() {
    for release in &RELEASES {
        let Some(Handout::File(text)) = Handout::read(&release.read("own-exercise.txt")) else {
            panic!("the link holds no file")
        };
        let [linked, file] = [text, release.read("own-exercise.md")]
            .map(|it| parse_exercise(&it).expect("it opens"));
        assert_eq!((&*linked.title, linked.digest), (release.exercise, file.digest));
    }
}

#[test]
fn challenge_links_have_their_scores() {
    for release in &RELEASES {
        let (mut tab, score) = (Tab::at(""), format!("Score to beat: {}", release.best_score));
        assert_eq!(
            tab.receive(&release.read("challenge-claim.txt")).score,
            format!("{score} (claimed)")
        );
        let replayed = tab.receive(&release.read("challenge-solution.txt"));
        assert_eq!(replayed.score, score);
        assert_has(&replayed.evidence, "Checked by replaying");
    }
}

#[test]
fn the_feedback_has_its_score_and_comment() {
    for release in &RELEASES {
        let mut tab = release.open(Browser::new(), "feedback.txt");
        tab.finish_grading();
        let report = format!("{:?}", view::of(&tab.session).feedback);
        for text in release.feedback {
            assert_has(&report, text);
        }
    }
}

#[test]
fn the_class_file_is_listed() {
    for release in &RELEASES {
        let mut tab = Tab::at("");
        tab.send(ProjectMessage::Uploads(vec![Upload {
            path: "class.md".into(),
            text: Ok(release.read("class.md")),
            encoding: None,
            modified: None,
        }]));
        assert_eq!(crate::classroom::classes::own_titles(&tab.browser), [release.class]);
    }
}

#[test]
fn the_browser_storage_has_the_lab_the_class_the_gradebook_and_the_unfinished_work() {
    for release in &RELEASES {
        release.assert_saved_data(&with_storage(&release.read("local-storage.json")));
    }
}

#[test]
fn the_backup_imports_the_same_data() {
    for release in &RELEASES {
        let mut tab = Tab::at("");
        tab.import(&release.read("backup.json"));
        release.assert_saved_data(&tab.browser);
    }
}

#[test]
fn the_progress_file_has_the_first_chapter_and_the_best_score() {
    for release in &RELEASES {
        let mut tab = Tab::at("");
        tab.import(&release.read("progress.json"));
        release.assert_progress(&tab.browser);
    }
}
