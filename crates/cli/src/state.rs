//! `--state`: a cluster as its own nodes tell of it, from files or from a pipe.
//!
//! What was recognised is printed first, and what is otherwise here than in the text. Each server gets a port of this
//! machine: its own, or the next one that is free.

use crate::publish::publish;
use slotlab::compose;
use slotlab::paste::{self, Pasted, Summary, lab};
use slotlab::say::Lang;
use slotlab::shapes::Spec;
use slotlab::shapes::files::decode_text;
use std::fs;
use std::io::{self, Read};

/// The cluster that these files tell of; `-` is what comes through a pipe. An error is a sentence.
pub(crate) fn read(
    paths: &[String],
    server: Option<slotlab::shapes::Profile>,
    lang: Lang,
) -> Result<(Spec, Pasted), String> {
    let (mut pasted, mut notes) = (Pasted::default(), Vec::new());
    for path in paths {
        let one = paste::read(&text(path)?);
        // A line number needs its file.
        let file = if 1 < paths.len() { format!("{path}: ") } else { String::new() };
        notes.extend(one.notes.iter().map(|note| format!("{file}{}", note.told(lang))));
        pasted.join(one);
    }
    let summary = Summary::of(&pasted).map(|summary| summary.told(lang));
    summary.iter().chain(&notes).for_each(|line| eprintln!("slotlab: {line}"));
    summary.ok_or_else(|| Summary::nothing(lang))?;
    let project = lab::project(&pasted, lang);
    for note in paste::quarrels(&pasted).iter().chain(&project.notes) {
        eprintln!("slotlab: {}", note.told(lang));
    }
    let reading = project.files.map(|files| compose::read(&files));
    let mut spec =
        reading.and_then(|reading| reading.spec).ok_or("none of its nodes can be simulated")?;
    publish(&mut spec);
    Ok((server.into_iter().fold(spec, Spec::with_profile), pasted))
}

fn text(path: &str) -> Result<String, String> {
    let mut bytes = Vec::new();
    // One character more than is parsed tells that there was more. UTF-16 has two bytes for each, and for its mark.
    let most = 2 * (paste::LARGEST as u64 + 2);
    let read = match path {
        "-" => io::stdin().take(most).read_to_end(&mut bytes),
        path => fs::File::open(path).and_then(|file| file.take(most).read_to_end(&mut bytes)),
    };
    read.map_err(|error| format!("{path}: {error}"))?;
    // A terminal's log may hold binary data between the lines that matter.
    Ok(decode_text(&bytes).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned()))
}
