//! Finds the files of a directory that belong to a Compose project: those that Compose looks for, and those that they
//! refer to.

use slotlab_common::model::files::Files;
use std::collections::BTreeSet;

/// The paths that `text` or a compose file may lead to, directly or through other files. It may list too many.
pub fn mentioned<'a>(files: &'a Files, text: &str) -> BTreeSet<&'a str> {
    let is_entry = |path: &str| {
        let name = path.rsplit('/').next().unwrap_or(path).to_lowercase();
        let is_compose =
            name.contains("compose") && (name.ends_with(".yml") || name.ends_with(".yaml"));
        is_compose
            || name.contains("dockerfile")
            || [".env", "lab.json", "makefile"].contains(&name.as_str())
            || name.ends_with(".conf")
    };
    let mut found: BTreeSet<&str> = BTreeSet::new();
    let mut words = words_of(text);
    loop {
        let is_named = |path: &str| {
            let extension = path.rsplit_once('.').map(|(_, extension)| format!("*.{extension}"));
            let name = path.rsplit('/').next().unwrap_or(path);
            // Scripts are often mounted with their folder, or named through a variable.
            words.contains(name)
                || extension.is_some_and(|pattern| words.contains(&pattern))
                || name.ends_with(".sh")
        };
        let newly_found: Vec<(&str, &str)> = files
            .iter()
            .filter(|(path, _)| !found.contains(path) && (is_entry(path) || is_named(path)))
            .collect();
        if newly_found.is_empty() {
            return found;
        }
        for (path, text) in newly_found {
            found.insert(path);
            words.extend(words_of(text));
        }
    }
}

/// The words that could be file names.
fn words_of(text: &str) -> BTreeSet<String> {
    let mut words = BTreeSet::new();
    for word in text.split(|letter: char| !letter.is_alphanumeric() && !"._-*+".contains(letter)) {
        if !word.is_empty() && !words.contains(word) {
            words.insert(word.to_owned());
            // Also match the default value in `${FILE:-name}`.
            words.insert(word.trim_start_matches('-').to_owned());
        }
    }
    words
}
