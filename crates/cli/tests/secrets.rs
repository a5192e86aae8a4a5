//! No planted value is in anything that the command line prints or records.

use crate::planted::Planted;
use crate::support::{Served, ask, slotlab, temporary_file};
use slotlab_engine::timeline::Recording;
use std::fs;

/// Writes the project, and returns its folder.
fn project(planted: &mut Planted, name: &str) -> String {
    for (path, text) in planted.project().iter() {
        temporary_file(&format!("{name}/{path}"), text);
    }
    format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"))
}

/// What a command prints, with its links unpacked.
fn printed(words: &[&str]) -> String {
    let (_, out, err) = slotlab(words);
    let text = out + &err;
    let links = text.match_indices("#run=").map(|(at, _)| Recording::read(&text[at..]));
    links.map(|it| it.expect("a valid link").to_json()).collect::<String>() + &text
}

#[test]
fn reports_links_and_recordings_of_a_project_have_none() {
    let mut planted = Planted::new(3);
    let folder = project(&mut planted, "secrets-project");
    let records = format!("{folder}-records");
    _ = fs::remove_dir_all(&records);
    let mut text =
        printed(&["check", "--lab", &folder, "--seeds", "1", "--verbose", "--record", &records]);
    let recordings: Vec<_> = fs::read_dir(&records).expect(&text).flatten().collect();
    assert!(3 < recordings.len(), "{text}");
    text.extend(recordings.iter().map(|it| fs::read_to_string(it.path()).expect("a recording")));
    let (status, _, error) = slotlab(&["replay", &recordings[0].path().to_string_lossy()]);
    assert_eq!(status, 0, "{error}");

    let found = printed(&["search", "--lab", &folder, "--seeds", "8"]);
    assert!(found.contains("#run="), "{found}");
    let script = planted.fill("export KEY=@@\ncurl -u me:@@ example.org\n");
    let script = temporary_file("secrets-project/change.sh", script);
    let refused = printed(&["check", "--lab", &folder, "--during", &script]);
    assert!(refused.contains("curl"), "{refused}");
    temporary_file("secrets-project/.env", planted.fill("HANDSHAKE=@PW@\nA KEY=@@\n@@+/\n"));
    let broken = printed(&["check", "--lab", &folder, "--seeds", "1"]);
    assert!(broken.contains(".env:2"), "{broken}");
    assert_eq!(planted.found_in(&[text, found, refused, broken].concat()), [""; 0]);
}

#[test]
fn the_recording_of_real_clients_has_none_and_replays() {
    let mut planted = Planted::new(4);
    let (password, wrong) = (planted.fill("@PW@"), planted.fill("@@"));
    let served = Served::start(3, &["--replicas", "0"]);
    let commands = format!("AUTH {wrong}\r\nACL SETUSER app on >{password}\r\nAUTH app {password}");
    for command in commands.lines() {
        ask(served.port, command);
    }
    let json = ask(served.port, "SLOTLAB RECORD");
    let link = Recording::read(&ask(served.port, "SLOTLAB RECORD LINK")).expect("a link").to_json();
    assert!(json.contains("password-2") && link.contains("password-2"), "{json}");
    assert_eq!(planted.found_in(&(link + &json)), [""; 0]);
    let file = temporary_file("secrets-served.json", json);
    let (status, _, error) = slotlab(&["replay", &file]);
    assert_eq!(status, 0, "{error}");
}

#[test]
fn the_link_to_an_earlier_recording_has_none() {
    let mut planted = Planted::new(5);
    let spec = slotlab_client_tools::compose::read(&planted.project()).spec.expect("a project");
    let json = Recording::new(spec, slotlab_common::primitives::Seed(1)).to_json();
    assert!(!planted.found_in(&json).is_empty());
    let file = temporary_file("secrets-earlier.json", json);
    let link = printed(&["link", &file]);
    assert!(link.contains("password-1"), "{link}");
    assert_eq!(planted.found_in(&link), [""; 0]);
}
