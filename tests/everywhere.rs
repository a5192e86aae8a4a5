//! Replays the transcripts in WebAssembly, where they must give the same output as natively in `crates/conformance`.
//!
//! The transcripts are compiled in, since wasm has no files. Most end with `hash`, which detects differences in state
//! that the output does not show.

#[path = "support/node.rs"]
mod node;

use include_dir::{Dir, include_dir};
use slotlab::script::{Runner, rewritten};

static TRANSCRIPTS: Dir<'static> = include_dir!("$CARGO_MANIFEST_DIR/tests/testdata");

fn main() {
    node::begin();
    let mut played = Vec::new();
    play_all(&TRANSCRIPTS, &mut played);
    assert!(10 < played.len(), "the transcripts are there");
    let different: Vec<String> = played.into_iter().filter_map(Result::err).collect();
    assert!(different.is_empty(), "{}", different.join("\n"));
    node::print("# 1 passed, 0 failed");
}

fn play_all(folder: &Dir<'_>, played: &mut Vec<Result<(), String>>) {
    for file in folder.files() {
        let Some(text) = file.contents_utf8() else { continue };
        let is_transcript = text.lines().any(|line| line == "----");
        if is_transcript && file.path().extension().is_some_and(|ext| ext == "txt") {
            played.push(play(&file.path().display().to_string(), text));
        }
    }
    for inner in folder.dirs() {
        play_all(inner, played);
    }
}

/// Replays a transcript. The error names the first line that differs from the recording.
fn play(name: &str, recorded: &str) -> Result<(), String> {
    let mut runner = Runner::default();
    let replayed = rewritten(recorded, |input| runner.run(input));
    for (number, (old, new)) in recorded.lines().zip(replayed.lines()).enumerate() {
        if new != old {
            return Err(format!("{name}:{}:\n- {old}\n+ {new}", number + 1));
        }
    }
    match replayed.lines().count() == recorded.lines().count() {
        true => Ok(()),
        false => Err(format!("{name}: longer or shorter")),
    }
}
