//! Tests that a reload replays no hand-in, unless its result could differ.

use super::{Teacher, file, hand};
use crate::browser::Browser;
use slotlab_common::i18n::Lang;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::classroom::{ClassroomMessage, GradebookMessage};
use slotlab_ui_protocol::messages::storage::StorageMessage;
use slotlab_ui_protocol::storage::{CACHE_KEY, checksum};

fn graded() -> Teacher {
    let mut teacher = Teacher::of(Browser::new());
    teacher.paste(&file(1));
    teacher.paste(&[hand("Ada", 1, true).to_text(), hand("Bo", 1, false).to_text()].join("\n"));
    teacher
}

/// Reloads the page. Also returns the number of hand-ins that it has to replay.
fn reload(teacher: Teacher) -> (Teacher, usize) {
    let teacher = Teacher::of(teacher.0);
    let replays = teacher.view().progress.map_or(0, |(_, total)| total);
    (teacher, replays)
}

/// Expects a reload to replay so many hand-ins to the same table, and the next reload none.
#[track_caller]
fn assert_replays(teacher: Teacher, expected: usize) -> Teacher {
    let table = |teacher: &Teacher| (teacher.rows(), teacher.view().rows, teacher.view().csv);
    let before = table(&teacher);
    let (mut teacher, replays) = reload(teacher);
    assert_eq!(replays, expected);
    teacher.settle();
    assert_eq!(table(&teacher), before);
    let (teacher, replays) = reload(teacher);
    assert_eq!((replays, table(&teacher)), (0, before));
    teacher
}

fn stored_size(teacher: &Teacher) -> usize {
    teacher.0.always.values().map(String::len).sum()
}

#[test]
fn a_reload_replays_nothing_and_shows_the_same_table() {
    let teacher = assert_replays(graded(), 0);
    assert_eq!(teacher.rows(), ["Ada,100,100,", "Bo,0,0,"]);
    assert!(teacher.view().rows[0].link.is_some());
}

#[test]
fn work_with_predictions_and_commands_is_the_same_after_a_reload() {
    use crate::classroom::hand_ins::{BACK, hand_in};
    let mut teacher = Teacher::of(Browser::new());
    teacher.paste(BACK);
    teacher.paste(&hand_in("Ada", Lang::En, &["$ get a", "start 7001"], 30).to_text());
    let before = teacher.1.classroom.results.clone();
    assert_eq!(assert_replays(teacher, 0).1.classroom.results, before);
}

#[test]
fn another_build_replays() {
    let mut teacher = graded();
    teacher.0.build += 1;
    assert_replays(teacher, 2);
}

#[test]
fn a_reworded_exercise_replays() {
    let mut teacher = graded();
    teacher.edit("It runs", "It is up");
    assert_replays(teacher, 2);
}

#[test]
fn a_corrected_exercise_does_not_get_the_earlier_results() {
    let mut teacher = graded();
    let earlier = teacher.0.always[CACHE_KEY].clone();
    teacher.edit("!= gone", "== gone");
    assert_eq!(teacher.rows(), ["Ada,0,0,", "Bo,100,100,"]);
    teacher.0.always.insert(CACHE_KEY.into(), earlier);
    assert_replays(teacher, 2);
}

#[test]
fn other_work_under_the_id_of_a_hand_in_replays() {
    let mut teacher = graded();
    let [solved, unsolved] = [true, false].map(|solves| hand("Ada", 1, solves).to_text());
    teacher.0.always.values_mut().for_each(|it| *it = it.replace(&solved, &unsolved));
    let (mut teacher, replays) = reload(teacher);
    teacher.settle();
    assert_eq!((replays, &*teacher.rows()[0]), (1, "Ada,0,0,"));
}

#[test]
fn damaged_results_are_ignored() {
    let damages: [fn(&str) -> String; 4] = [
        |_| String::new(),
        |text| text[..text.len() / 2].to_owned(),
        |text| text.replacen('A', "B", 1),
        |_| format!("0 {:x}\nAAAA\n한\n", checksum("AAAA\n한\n")),
    ];
    let mut teacher = graded();
    for damage in damages {
        let text = teacher.0.always.get_mut(CACHE_KEY).expect("results");
        *text = damage(text);
        teacher = assert_replays(teacher, 2);
    }
}

#[test]
fn results_neither_leave_nor_arrive_in_a_backup() {
    let mut teacher = graded();
    let backup = teacher.download(Message::Storage(StorageMessage::Export));
    assert!(!backup.contains(CACHE_KEY));
    let results = serde_json::to_string(&teacher.0.always[CACHE_KEY]).expect("JSON");
    let backup =
        backup.replace(r#""entries":{"#, &format!(r#""entries":{{"{CACHE_KEY}":{results},"#));
    assert!(backup.contains(CACHE_KEY));
    let mut other = Teacher::of(Browser::new());
    other.send(Message::Classroom(ClassroomMessage::ImportText(backup)));
    assert_eq!(reload(other).1, 2);
}

#[test]
fn results_go_with_their_gradebook() {
    let mut teacher = graded();
    assert!(teacher.0.always.contains_key(CACHE_KEY));
    teacher.classroom(ClassroomMessage::Gradebook(GradebookMessage::Delete));
    assert!(!teacher.0.always.contains_key(CACHE_KEY));
}

#[test]
fn full_storage_loses_only_the_results() {
    let mut teacher = graded();
    teacher.0.quota = Some(stored_size(&teacher));
    teacher.paste(&hand("Cy", 1, false).to_text());
    assert!(!teacher.0.always.contains_key(CACHE_KEY));
    assert_eq!(
        (teacher.view().gradebook.warnings, slotlab_app::view::notice(&teacher.1)),
        (vec![], None)
    );
    teacher.0.quota = Browser::new().quota;
    assert_eq!(assert_replays(teacher, 3).rows().len(), 3);
}
