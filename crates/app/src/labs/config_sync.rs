//! Copies an edit of one server's `redis.conf` to the other servers' files, since a cluster-wide setting appears in
//! each of them.
//!
//! Changes are compared by setting, not by line. A change is only copied to a file that had the same value before,
//! because ports and names differ on purpose. Compose files are not handled.

use crate::labs::editor::Editor;
use crate::labs::undo::history::{Transition, UndoHistory};
use crate::labs::undo::user_action::UserAction;
use std::collections::BTreeSet;

/// The result of copying an edit to the other servers' configuration files.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConfigSync {
    /// The path and new text of each file that would change.
    pub files: Vec<(String, String)>,
    /// The total number of configuration files, if all of them would then agree on the changed settings.
    pub total_files: Option<usize>,
    /// The changed settings as configuration lines. A removed setting appears as its name alone.
    pub settings: Vec<String>,
}

/// A changed setting with all its lines before and after, since some settings occur several times.
#[derive(Clone, PartialEq, Eq, Debug)]
struct Change<'a> {
    name: String,
    before: Vec<&'a str>,
    after: Vec<&'a str>,
}

/// Finds the changes in the open file that can be copied to the other servers' files.
pub(crate) fn find_changes(editor: &Editor, history: &UndoHistory) -> Option<ConfigSync> {
    let open = editor.open_file();
    let configs: BTreeSet<&str> = editor.parsed().configs.values().map(String::as_str).collect();
    let others: Vec<&str> = configs.iter().copied().filter(|path| *path != open).collect();
    if others.len() == configs.len() {
        return None;
    }
    let current_text = editor.files().get(open)?;
    let changes = changes(text_before_edits(history, open)?, current_text);
    let (mut files, mut agreeing_count, mut settings) = (Vec::new(), 0, Vec::new());
    for path in &others {
        let Some(text) = editor.files().get(path) else { continue };
        let applied: Vec<&Change<'_>> =
            changes.iter().filter(|change| change.can_apply_to(text)).collect();
        let new_text =
            applied.iter().fold(text.to_owned(), |text, change| change.apply(&text, current_text));
        for setting in applied.iter().flat_map(|change| change.new_lines()) {
            if !settings.contains(&setting) {
                settings.push(setting);
            }
        }
        agreeing_count += usize::from(changes.iter().all(|change| change.is_applied_in(&new_text)));
        if !applied.is_empty() {
            files.push(((*path).to_owned(), new_text));
        }
    }
    let total_files = (agreeing_count == others.len()).then_some(configs.len());
    (!files.is_empty()).then_some(ConfigSync { files, total_files, settings })
}

/// The text of a file before the user's first edit since changes were last copied to the other files.
fn text_before_edits<'a>(history: &'a UndoHistory, file: &str) -> Option<&'a str> {
    let last_sync =
        history.done.iter().rposition(|step| matches!(step.action, UserAction::SyncedConfigs(_)));
    history.done.iter().skip(last_sync.map_or(0, |at| at + 1)).find_map(|step| {
        match (&step.action, &step.transition) {
            (UserAction::EditedFile(edited), Transition::RestoreFiles(snapshot))
                if edited == file =>
            {
                snapshot.text(file)
            }
            _ => None,
        }
    })
}

/// The name of the setting in a line of a redis.conf; None if there is none.
fn name(line: &str) -> Option<String> {
    let first = line.split_whitespace().next().filter(|word| !word.starts_with('#'))?;
    Some(first.to_lowercase())
}

fn lines_of<'a>(text: &'a str, setting: &str) -> Vec<&'a str> {
    text.lines().filter(|line| name(line).as_deref() == Some(setting)).map(str::trim).collect()
}

/// The settings that differ, in order of appearance.
fn changes<'a>(before: &'a str, after: &'a str) -> Vec<Change<'a>> {
    let mut changes: Vec<Change<'a>> = Vec::new();
    for name in after.lines().chain(before.lines()).filter_map(name) {
        let (old, new) = (lines_of(before, &name), lines_of(after, &name));
        if old != new && changes.iter().all(|change| change.name != name) {
            changes.push(Change { name, before: old, after: new });
        }
    }
    changes
}

impl Change<'_> {
    fn is_applied_in(&self, text: &str) -> bool {
        lines_of(text, &self.name) == self.after
    }
    fn can_apply_to(&self, text: &str) -> bool {
        lines_of(text, &self.name) == self.before
    }
    fn new_lines(&self) -> Vec<String> {
        if self.after.is_empty() {
            vec![self.name.clone()]
        } else {
            self.after.iter().map(|line| (*line).to_owned()).collect()
        }
    }
    /// Returns `text` with this change applied. A new setting goes below the same line as in `model`, if `text` has
    /// that line.
    fn apply(&self, text: &str, model: &str) -> String {
        let is_this_setting = |line: &&str| name(line).as_deref() == Some(&self.name);
        let lines: Vec<&str> = text.lines().collect();
        let above = || {
            let at = model.lines().position(|line| is_this_setting(&line))?;
            let above = model.lines().take(at).filter(|line| !line.trim().is_empty()).last()?;
            lines.iter().position(|line| *line == above).map(|position| position + 1)
        };
        let position = lines.iter().position(&is_this_setting).or_else(above);
        let position = position.unwrap_or(lines.len());
        let other_lines = |lines: &[&str]| -> Vec<String> {
            lines
                .iter()
                .filter(|line| !is_this_setting(line))
                .map(|line| (*line).to_owned())
                .collect()
        };
        let mut new_lines = other_lines(&lines[..position]);
        new_lines.extend(self.after.iter().map(|line| (*line).to_owned()));
        new_lines.extend(other_lines(&lines[position..]));
        new_lines.join("\n") + if text.ends_with('\n') || text.is_empty() { "\n" } else { "" }
    }
}

#[cfg(test)]
mod tests {
    use super::changes;

    /// Returns `other` after applying the change from `before` to `after` to it.
    fn same(before: &str, after: &str, other: &str) -> String {
        let changes = changes(before, after);
        let fitting = changes.iter().filter(|change| change.can_apply_to(other));
        fitting.fold(other.to_owned(), |text, change| change.apply(&text, after))
    }

    #[test]
    fn a_setting_is_changed_made_and_removed_where_the_files_agreed() {
        let before = "port 7001\n\n# slow\ntimeout 5\nsave 60 1\nsave 300 10\n";
        let other = before.replace("7001", "7002");
        let changed = |after: &str| same(before, after, &other);
        assert_eq!(
            changed("port 7001\n\n# slow\ntimeout 2\nsave 60 1\nsave 300 10\n"),
            "port 7002\n\n# slow\ntimeout 2\nsave 60 1\nsave 300 10\n"
        );
        assert_eq!(
            changed("port 7001\n\n# slow\nmaxmemory 1mb\ntimeout 5\n"),
            "port 7002\n\n# slow\nmaxmemory 1mb\ntimeout 5\n"
        );
        assert_eq!(changed(&before.replace("7001", "8001")), other, "a port is its own");
    }
}
