//! Localizes the lines that the simulator itself prints into a terminal.

use crate::i18n::{Arg, Lang, text, word};
use crate::shell::Note;

/// Programs that are not simulated, with the id of the message that suggests an alternative.
const ALTERNATIVES: [(&[&str], &str); 6] = [
    (&["redis-benchmark", "memtier_benchmark"], "shell-instead-benchmark"),
    (&["vi", "vim", "nano", "code", "notepad", "git", "curl", "wget"], "shell-instead-editor"),
    (&["iptables", "tc", "nft"], "shell-instead-partition"),
    (&["watch"], "shell-instead-watch"),
    (&["jq"], "shell-instead-jq"),
    (&["make"], "shell-instead-make"),
];

/// Translates a line that the simulator printed into a terminal; `None` if a program printed it.
pub fn localize(lang: Lang, line: &str) -> Option<String> {
    match Note::decode(line)? {
        Note::NotSimulated(what) => Some(not_simulated(lang, what)),
        Note::Message(id, pairs) => message(lang, id, &pairs),
    }
}

fn not_simulated(lang: Lang, what: &str) -> String {
    let name = what.split(' ').next().unwrap_or(what);
    let instead = ALTERNATIVES
        .iter()
        .find(|(names, _)| names.contains(&name))
        .map_or("shell-there-is", |(_, id)| id);
    format!("{} {}", text(lang, "shell-not-here", &[("line", what.into())]), word(lang, instead))
}

fn message(lang: Lang, id: &str, pairs: &[(&str, &str)]) -> Option<String> {
    let args: Vec<(&str, Arg)> =
        pairs.iter().map(|(name, value)| (*name, Arg::from(*value))).collect();
    let part = |id: String| Some(text(lang, &id, &args)).filter(|said| *said != id);
    let place = pairs
        .iter()
        .find(|(name, place)| *name == "place" && !place.is_empty())
        .map(|(_, place)| format!("{place}:"));
    let sentences = [
        place,
        Some(part(id.to_owned())?),
        part(format!("{id}.meaning")),
        part(format!("{id}.mend")),
    ];
    Some(sentences.into_iter().flatten().collect::<Vec<_>>().join(" "))
}
