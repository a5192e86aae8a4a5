//! The command line reads files as Windows saves them, and names a file that it cannot read.

use crate::support::text;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

fn file(folder: &str, name: &str, bytes: &[u8]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("encodings").join(folder);
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join(name), bytes).expect("a file");
    folder.join(name)
}

/// As PowerShell's `>` writes it.
fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{}", text.replace('\n', "\r\n"))
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect()
}

fn slotlab(arguments: &[&str], path: &Path) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command.args(arguments).arg(path).env("LANG", "C").output().expect("it starts")
}

#[test]
fn a_recording_in_utf16_gives_the_same_output() {
    let run = include_str!("../../../tests/stored/741d0831/recording-serve.json");
    let (plain, wide) = (file("run", "a.json", run.as_bytes()), file("run", "b.json", &utf16(run)));
    let binary = file("run", "c.json", b"\x89PNG\0\0\0");
    for command in ["replay", "link", "picture"] {
        let read = slotlab(&[command], &wide);
        assert!(read.status.success(), "{}", text(&read.stderr));
        assert_eq!(text(&read.stdout), text(&slotlab(&[command], &plain).stdout));
        let refused = text(&slotlab(&[command], &binary).stderr);
        assert!(refused.contains("c.json: not a text file"), "{refused}");
    }
}

#[test]
fn a_project_in_utf16_is_read_and_a_binary_file_of_it_is_named() {
    // The unset variable stops it before any port is opened.
    let compose =
        "services:\n  one:\n    image: redis:${SLOTLAB_TAG:?from utf16}\n    env_file: one.env\n";
    file("project", "one.env", b"\0\x01\x02");
    let path = file("project", "compose.yaml", &utf16(compose));
    let said = text(&slotlab(&["serve", "--lab"], path.parent().expect("a folder")).stderr);
    assert!(said.contains("from utf16") && said.contains("one.env: not a text file"), "{said}");

    let path = file("binary", "compose.yaml", b"\0\x01\x02");
    let said = text(&slotlab(&["serve", "--lab"], path.parent().expect("a folder")).stderr);
    assert!(said.contains("compose.yaml: not a text file"), "{said}");
}
