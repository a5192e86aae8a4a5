//! Localizes the lines that the simulator itself prints into a terminal.

use crate::say::{Arg, Lang, text, word};
use crate::shell::NOTE_PREFIX;

/// What to do instead of a program that is not simulated.
const ALTERNATIVES: [(&[&str], &str); 6] = [
    (&["redis-benchmark", "memtier_benchmark"], "shell-instead-benchmark"),
    (&["vi", "vim", "nano", "code", "notepad", "git", "curl", "wget"], "shell-instead-editor"),
    (&["iptables", "tc", "nft"], "shell-instead-partition"),
    (&["watch"], "shell-instead-watch"),
    (&["jq"], "shell-instead-jq"),
    (&["make"], "shell-instead-make"),
];

/// The sentence that a line of a terminal stands for; None if a program printed it.
pub fn localize(lang: Lang, line: &str) -> Option<String> {
    let line = line.strip_prefix(NOTE_PREFIX)?.trim_end_matches('\n');
    if let Some(what) = line.strip_suffix(": not simulated").filter(|what| !what.contains('\t')) {
        let name = what.split(' ').next().unwrap_or(what);
        let instead = ALTERNATIVES
            .iter()
            .find(|(names, _)| names.contains(&name))
            .map_or("shell-there-is", |(_, id)| id);
        return Some(format!(
            "{} {}",
            text(lang, "shell-not-here", &[("line", what.into())]),
            word(lang, instead)
        ));
    }
    let mut parts = line.split('\t');
    let id = parts.next().filter(|id| id.starts_with("shell-") || id.starts_with("remark-"))?;
    let pairs: Vec<(&str, &str)> = parts.filter_map(|pair| pair.split_once('=')).collect();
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
