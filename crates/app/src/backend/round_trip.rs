//! Every stored sample, read and written again, gives the bytes in `tests/samples/written.expected`.
//!
//! A hand-in's id in a gradebook is the checksum of those bytes, so they must not change. For a new sample, add
//! the lines that the test prints.

use crate::classroom::backup;
use crate::classroom::gradebook::{Gradebook, GradebookEntry};
use crate::classroom::saved_exercise::OwnExercise;
use crate::classroom::teacher_storage::ClassFile;
use crate::formats::challenge_link::ChallengeLink;
use crate::formats::feedback_link::StudentFeedback;
use crate::formats::{Assignment, Handout, Submission};
use crate::labs::storage::lab_records::SavedLab;
use crate::labs::storage::{SavedRecord, Storage};
use crate::labs::undo::history::UndoHistory;
use crate::lessons::attempt::StudentAttempt;
use crate::lessons::saved_progress::SavedProgress;
use slotlab_engine::timeline::Recording;
use slotlab_ui_protocol::storage::checksum;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

const EXPECTED: &str = "../../tests/samples/written.expected";

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("a folder");
    let mut paths: Vec<_> = entries.map(|it| it.expect("an entry").path()).collect();
    paths.sort();
    paths.into_iter().flat_map(|it| if it.is_dir() { files_in(&it) } else { vec![it] }).collect()
}

fn run(text: &str) -> Vec<String> {
    let run = Recording::read(text).expect("a run");
    vec![run.to_json(), run.to_link(), run.to_short_link()]
}

fn records<T: SavedRecord>(storage: &mut Storage) -> Vec<String> {
    storage.load::<T>().iter().map(|it| serde_json::to_string(it).expect("JSON")).collect()
}

fn storage(mut storage: Storage) -> Vec<String> {
    let mut written = Vec::new();
    for SavedLab { lab, .. } in storage.load() {
        written.push(UndoHistory::read(&lab.undo_history).to_text());
        written.extend(lab.runs.iter().flat_map(|it| run(&it.link)));
    }
    let kinds = [
        records::<SavedLab>,
        records::<Gradebook>,
        records::<OwnExercise>,
        records::<ClassFile>,
        records::<StudentAttempt>,
        records::<SavedProgress>,
    ];
    written.extend(kinds.iter().flat_map(|it| it(&mut storage)));
    assert_eq!(storage.unreadable(), []);
    written
}

fn submissions(text: &str) -> Vec<Submission> {
    text.match_indices("handin=").filter_map(|(at, _)| Submission::read(&text[at..]).ok()).collect()
}

/// What this build writes for a sample. Nothing for a file that Slotlab only reads or only exports.
fn written(name: &str, text: &str) -> Vec<String> {
    let has = |part: &str| name.contains(part);
    match name.rsplit('.').next() {
        Some("md" | "csv" | "expected") => Vec::new(),
        Some("link") => run(text),
        _ if name.starts_with("run-") || name.starts_with("recording-") => run(text),
        _ if has("handin") => submissions(text).iter().map(Submission::to_text).collect(),
        _ if has("assignment") => vec![Assignment::read(text).expect(name).expect(name).to_link()],
        _ if has("exercise") => vec![Handout::read(text).expect(name).to_link()],
        _ if has("feedback") => vec![StudentFeedback::read(text).expect(name).into_link()],
        _ if has("challenge-") => vec![ChallengeLink::read(text).expect(name).to_text()],
        _ if has("backup") => storage(backup::read(text).expect(name)),
        _ if name == "storage.json" || has("local-storage") => {
            let json: serde_json::Value = serde_json::from_str(text).expect(name);
            let stored = json.get("localStorage").unwrap_or(&json).clone();
            let stored: BTreeMap<String, String> = serde_json::from_value(stored).expect(name);
            let stored = stored.into_iter().map(|it| (it.0.replacen("slotlab.", "", 1), it.1));
            storage(Storage::new(&stored.collect(), 0))
        }
        _ => Vec::new(),
    }
}

#[test]
fn every_sample_is_written_with_the_same_bytes_and_gradebook_ids() {
    let mut lines = Vec::new();
    for path in
        ["../../tests/stored", "../../tests/samples"].iter().flat_map(|it| files_in(it.as_ref()))
    {
        let name = &*path.file_name().expect("a name").to_string_lossy();
        let text = fs::read_to_string(&path).expect(name);
        let path = path.to_string_lossy().replace('\\', "/").replace("../../", "");
        let all = written(name, &text);
        if !all.is_empty() {
            lines.push(format!("{path} {} texts {:x}\n", all.len(), checksum(&all.join("\n"))));
        }
        let submissions = if name.contains("handin") { submissions(&text) } else { Vec::new() };
        for attempt in submissions.iter().flat_map(Submission::attempts) {
            lines.push(format!("{path} id {}\n", GradebookEntry::new(&attempt).id));
        }
    }
    let expected = fs::read_to_string(EXPECTED).expect(EXPECTED);
    let new: String = lines.iter().filter(|it| !expected.contains(*it)).cloned().collect();
    assert!(new.is_empty(), "{EXPECTED} lacks:\n{new}");
    assert_eq!(lines.concat(), expected);
    assert!(expected.contains("e68c1992/handin.txt id 6457743670905893\n"), "as its README says");
}

#[test]
fn every_saved_hand_in_has_the_id_that_it_would_get_now() {
    let mut count = 0;
    for path in
        files_in("../../tests/stored".as_ref()).iter().filter(|it| it.ends_with("backup.json"))
    {
        let mut storage =
            backup::read(&fs::read_to_string(path).expect("a file")).expect("a backup");
        for entry in storage.load::<Gradebook>().iter().flat_map(|it| &it.entries) {
            let attempts = Submission::read(&entry.text).expect("a hand-in").attempts();
            assert_eq!(GradebookEntry::new(&attempts[0]).id, entry.id, "{path:?}: {}", entry.name);
            count += 1;
        }
    }
    assert!(20 < count, "{count}");
}
