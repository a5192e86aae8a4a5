//! `--state`: a cluster as its own nodes tell of it, from files or from a pipe.
//!
//! What was recognised is printed first, and what is otherwise here than in the text. Each server gets a port of this
//! machine: its own, or the next one that is free.

use crate::publish::publish;
use slotlab::compose;
use slotlab::paste::{self, Pasted, Summary, lab};
use slotlab::say::Lang;
use slotlab::shapes::Spec;
use std::fs;
use std::io::{self, Read};

/// The cluster that these files tell of; `-` is what comes through a pipe. An error is a sentence.
pub(crate) fn spec(paths: &[String], lang: Lang) -> Result<Spec, String> {
    let mut pasted = Pasted::default();
    for path in paths {
        pasted.join(paste::read(&text(path)?));
    }
    let summary = Summary::of(&pasted).ok_or_else(|| Summary::nothing(lang))?;
    eprintln!("slotlab: {}", summary.told(lang));
    let project = lab::project(&pasted, lang);
    for note in pasted.notes.iter().chain(&paste::quarrels(&pasted)).chain(&project.notes) {
        eprintln!("slotlab: {}", note.told(lang));
    }
    let reading = project.files.map(|files| compose::read(&files));
    let mut spec = reading.and_then(|reading| reading.spec).ok_or("nothing of it can run here")?;
    publish(&mut spec);
    Ok(spec)
}

fn text(path: &str) -> Result<String, String> {
    let mut bytes = Vec::new();
    // One byte more than is read tells that there was more.
    let most = paste::LARGEST as u64 + 1;
    let read = match path {
        "-" => io::stdin().take(most).read_to_end(&mut bytes),
        path => fs::File::open(path).and_then(|file| file.take(most).read_to_end(&mut bytes)),
    };
    read.map_err(|error| format!("{path}: {error}"))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
