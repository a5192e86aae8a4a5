//! `--state`: builds a cluster from the output of its own nodes, such as `CLUSTER NODES`, read from files or standard
//! input.
//!
//! It adds notes on what was recognised, and then on how the simulation differs from the text. Each server gets a port
//! of this machine: its own, or the next one that is free.

use crate::notes::Notes;
use slotlab_client_tools::compose::{self, Files, Severity};
use slotlab_client_tools::paste::stored_gaps::outage_assumptions;
use slotlab_client_tools::paste::{self, Listing, Summary};
use slotlab_common::i18n::{Lang, upload_error};
use slotlab_common::model::{Profile, Spec};
use slotlab_upload_reader::decode_text;
use std::fs;
use std::io::{self, Read};

/// The notes whose facts a diagnosis or a report states itself.
const DIAGNOSED_NOTES: [&str; 3] = ["paste-down", "paste-no-majority", "paste-closed-port"];

/// Builds the cluster and its project files from these paths, as the page does. `-` is standard input. An error is a
/// sentence for the user.
pub(crate) fn read(
    paths: &[String],
    server: Option<Profile>,
    lang: Lang,
    notes: &Notes,
) -> Result<(Spec, Files), String> {
    build(&listing(paths, server, lang, notes)?, lang, notes)
}

fn listing(
    paths: &[String],
    server: Option<Profile>,
    lang: Lang,
    notes: &Notes,
) -> Result<Listing, String> {
    let (mut listing, mut warnings) = (Listing::default(), Vec::new());
    listing.server = server;
    for path in paths {
        let file_listing = Listing::read(&text(path, lang)?);
        // With several files, a note's line number needs the file's name.
        let file = if 1 < paths.len() { format!("{path}: ") } else { String::new() };
        warnings.extend(
            file_listing.pasted.notes.iter().map(|note| format!("{file}{}", note.message(lang))),
        );
        listing.join(file_listing);
    }
    let summary = Summary::of(&listing.pasted).map(|summary| summary.message(lang));
    summary.iter().for_each(|line| notes.add(Severity::Hint, line.clone()));
    warnings.into_iter().for_each(|line| notes.add(Severity::Warning, line));
    summary.map(|_| listing).ok_or_else(|| Summary::empty_message(lang))
}

fn build(listing: &Listing, lang: Lang, notes: &Notes) -> Result<(Spec, Files), String> {
    let project = listing.project(lang);
    let built = project.files.and_then(|files| Some((compose::read(&files).spec?, files)));
    let specs = built.iter().map(|(spec, _)| spec);
    let stated: Vec<_> =
        specs.flat_map(|it| [paste::gaps(it), outage_assumptions(it)].concat()).collect();
    for note in paste::disagreements(&listing.pasted) {
        notes.add(Severity::Hint, note.message(lang));
    }
    for note in &project.notes {
        let is_stated = DIAGNOSED_NOTES.contains(&note.id) || stated.contains(note);
        notes.add(if is_stated { Severity::Hint } else { Severity::Warning }, note.message(lang));
    }
    built.ok_or_else(|| "none of its nodes can be simulated".into())
}

fn text(path: &str, lang: Lang) -> Result<String, String> {
    let mut bytes = Vec::new();
    // Read one character more than the parser accepts, so that it detects the excess. UTF-16 needs two bytes for each,
    // and for its byte order mark.
    let max_bytes = 2 * (paste::MAX_TEXT_BYTES as u64 + 2);
    let read = match path {
        "-" => io::stdin().take(max_bytes).read_to_end(&mut bytes),
        path => fs::File::open(path).and_then(|file| file.take(max_bytes).read_to_end(&mut bytes)),
    };
    read.map_err(|error| format!("{path}: {error}"))?;
    let decoded = decode_text(&bytes);
    decoded.map(|it| it.text).map_err(|error| format!("{path}: {}", upload_error(lang, &error)))
}
