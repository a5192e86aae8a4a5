//! Tests that the committed ledger equals the generated one, and that its claims have sources. `REWRITE=1` updates it.

use super::{State, sources};
use std::path::Path;
use std::{env, fs};

#[test]
fn the_ledger_says_what_the_tests_hold() {
    if crate::recordings::skipped() {
        return;
    }
    for (path, text) in super::files() {
        if env::var_os("REWRITE").is_some() {
            fs::write(path, &text).expect("it can be written");
        }
        let recorded = fs::read_to_string(path).unwrap_or_default();
        assert!(
            recorded == text,
            "{path} is out of date: REWRITE=1 cargo test --bin fidelity ledger"
        );
    }
}

/// The transcripts about the simulator's own features, such as time travel, which make no claims about Redis.
const OURS: [&str; 7] = [
    "tests/testdata/time",
    "tests/testdata/story",
    "tests/testdata/docker/add-server.txt",
    "tests/testdata/failover/power.txt",
    "tests/testdata/operator/add-server.txt",
    "tests/testdata/replication/application.txt",
    "tests/testdata/slots/add-keys.txt",
];

#[test]
fn every_transcript_with_comments_names_its_source() {
    crate::go_to_root();
    let silent = |text: &str| text.contains("\n----\n") && !text.contains("\n# Source: ");
    for path in sources::files(Path::new(sources::TRANSCRIPTS), "txt") {
        let text = fs::read_to_string(&path).expect("a transcript is text");
        let claims = text.lines().any(|line| line.starts_with("# "));
        let path = path.to_string_lossy().replace('\\', "/");
        let ours = OURS.iter().any(|folder| path.starts_with(folder));
        assert!(ours || !(claims && silent(&text)), "{path} has no source");
    }
}

#[test]
fn every_claim_has_a_source_and_every_match_a_test() {
    if crate::recordings::skipped() {
        return;
    }
    for claim in super::all() {
        assert!(!claim.source.is_empty(), "{claim:?}");
        assert!(claim.state != State::Matches || !claim.test.is_empty(), "{claim:?}");
    }
}
