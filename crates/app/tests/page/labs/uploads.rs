//! Files that users bring: every encoding is decoded, and every file is either read or named with a reason.

use crate::view;
use slotlab_app::Session;
use slotlab_app::labs::editor::Editor;
use slotlab_common::i18n::Lang;
use slotlab_common::model::files::zip;
use slotlab_ui_protocol::messages::{Message, PageMessage, ProjectMessage};
use slotlab_ui_protocol::page::{Dialog, Page};

const COMPOSE: &str = "services:\n  mine:\n    image: redis:7.0\n";

fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    zip(&files.iter().map(|(path, bytes)| ((*path).to_owned(), *bytes)).collect::<Vec<_>>())
}

fn opened(files: &[(&str, &[u8])]) -> Session {
    let mut session = Session::new(Editor::tutorial(), Page::default());
    let uploads = files.iter().flat_map(|(path, bytes)| slotlab_upload_reader::read(path, bytes));
    session.update(ProjectMessage::Uploads(uploads.collect()));
    session
}

#[test]
fn a_zipped_project_in_utf16_opens_and_skipped_files_are_named() {
    let compose = utf16(&format!("\u{feff}{COMPOSE}"), u16::to_le_bytes);
    let project = zipped(&[("compose.yaml", &compose), ("dump.rdb", b"\0"), ("../up.conf", b"")]);
    let mut session = opened(&[("lab.zip", &project), ("a.conf", b"1"), ("a.conf", b"2")]);
    let files: Vec<_> = session.editor.files().iter().collect();
    assert_eq!(files, [("a.conf", "1"), ("compose.yaml", COMPOSE)]);
    assert_eq!(
        view::of(&session).notice.expect("a warning"),
        "3 files were skipped: a.conf (another file has the same path); lab.zip/dump.rdb (not a text file); \
         lab.zip/../up.conf (its path is outside the project)."
    );
    session.update(PageMessage::Lang(Lang::Ko));
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("파일 3개")));
    session.update(PageMessage::Dismiss);
    assert_eq!(view::of(&session).notice, None);
}

#[test]
fn a_workbook_is_one_skipped_file_of_a_project() {
    let session = opened(&[("a.xlsx", include_bytes!("../rosters/korean.xlsx"))]);
    let notice = view::of(&session).notice;
    assert_eq!(notice.as_deref(), Some("1 file was skipped: a.xlsx (not a text file)."));
}

#[test]
fn a_folder_over_the_project_limit_keeps_its_top_and_says_so() {
    let names: Vec<String> = (0..210).map(|nth| format!("lab/src/{nth}")).collect();
    let mut files: Vec<(&str, &[u8])> = names.iter().map(|name| (&**name, &b"x"[..])).collect();
    files.push(("lab/compose.yaml", COMPOSE.as_bytes()));
    let session = opened(&files);
    assert_eq!(session.editor.files().get("compose.yaml"), Some(COMPOSE));
    let notice = view::of(&session).notice.expect("a warning");
    assert!(notice.starts_with("11 files were skipped: lab/src/199,"), "{notice}");
    assert!(notice.contains("and 6 more (over the limit of 200 files"), "{notice}");
}

#[test]
fn the_warning_outlasts_the_opening_of_a_run() {
    let run =
        std::fs::read_to_string("../../tests/stored/741d0831/recording-page.json").expect("a run");
    let mut session = opened(&[
        ("run.json", &utf16(&format!("\u{feff}{run}"), u16::to_be_bytes)),
        ("a.png", b"\0"),
    ]);
    while session.is_opening() {
        session.update(Message::Frame { elapsed: 0 });
    }
    assert!(session.sharing.shared_run.is_some(), "the run is open");
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("a.png")));
}

#[test]
fn nothing_readable_leaves_the_lab_alone_and_the_classroom_gets_its_own_files() {
    let mut session = opened(&[]);
    assert!(view::of(&session).notice.is_some_and(|notice| notice.contains("no files")));
    session.update(PageMessage::Dismiss);
    session.update(PageMessage::Dialog(Some(Dialog::Classroom)));
    session.update(ProjectMessage::Uploads(slotlab_upload_reader::read(
        "compose.yaml",
        COMPOSE.as_bytes(),
    )));
    assert_eq!(session.page.dialog, Some(Dialog::Classroom));
    assert_eq!(session.editor.files(), Editor::tutorial().files());
}
