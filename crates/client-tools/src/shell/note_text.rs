//! Localizes the simulator's notes.

use crate::cli::{Note, Output, OutputPart};
use slotlab_common::i18n::{Arg, Lang, text, word};

/// Programs that are not simulated, with the id of the message that suggests an alternative.
const ALTERNATIVES: [(&[&str], &str); 6] = [
    (&["redis-benchmark", "memtier_benchmark"], "shell-instead-benchmark"),
    (&["vi", "vim", "nano", "code", "notepad", "git", "curl", "wget"], "shell-instead-editor"),
    (&["iptables", "tc", "nft"], "shell-instead-partition"),
    (&["watch"], "shell-instead-watch"),
    (&["jq"], "shell-instead-jq"),
    (&["make"], "shell-instead-make"),
];

impl Note {
    /// The note as a line of a text that is always in English, such as a transcript.
    #[inline(never)]
    pub fn english_line(&self) -> String {
        format!("slotlab: {}\n", self.localize(Lang::En))
    }

    /// The note's sentences in this language.
    #[inline(never)]
    pub fn localize(&self, lang: Lang) -> String {
        match self {
            Note::NotSimulated(what) => not_simulated(lang, what),
            Note::Message { id, args } => message(lang, id, args),
        }
    }
}

impl Output {
    /// Its text, with the notes in English.
    pub fn english_text(&self) -> String {
        String::from_utf8_lossy(&self.with_notes(Note::english_line)).into_owned()
    }
}

impl OutputPart {
    /// Its text, or its note in English without a line end.
    pub fn english_text(&self) -> String {
        match self {
            OutputPart::Text(text) => text.clone(),
            OutputPart::Note(note) => note.english_line().trim_end().to_owned(),
        }
    }
}

fn not_simulated(lang: Lang, what: &str) -> String {
    let name = what.split(' ').next().unwrap_or(what);
    let alternative_id = ALTERNATIVES
        .iter()
        .find(|(names, _)| names.contains(&name))
        .map_or("shell-there-is", |(_, id)| id);
    format!(
        "{} {}",
        text(lang, "shell-not-here", &[("line", what.into())]),
        word(lang, alternative_id)
    )
}

fn message(lang: Lang, id: &str, pairs: &[(&str, String)]) -> String {
    let args: Vec<(&str, Arg)> =
        pairs.iter().map(|(name, value)| (*name, Arg::from(value.as_str()))).collect();
    let optional_text =
        |id: String| Some(text(lang, &id, &args)).filter(|translated| *translated != id);
    let place = pairs
        .iter()
        .find(|(name, place)| *name == "place" && !place.is_empty())
        .map(|(_, place)| format!("{place}:"));
    let sentences = [
        place,
        Some(text(lang, id, &args)),
        optional_text(format!("{id}.meaning")),
        optional_text(format!("{id}.fix")),
    ];
    sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
}
