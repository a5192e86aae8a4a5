//! The console's line editor: the input line, its history, Tab completion and history search.
//!
//! It only handles text, and lasts until the page is closed, whichever run is open. The browser tracks the caret;
//! [`edit`](slotlab_ui_protocol::messages::console::edit) implements the terminal keys that a browser's input field lacks.

/// The console's input line and its history.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LineEditor {
    /// The current input, or the search text during a history search.
    pub line: String,
    history: Vec<String>,
    /// The number of steps back in the history; 0 is the current line.
    history_offset: usize,
    draft: String,
    /// The text before Tab was first pressed, and the index of the completion that is shown.
    completion: Option<(String, usize)>,
    /// During a history search, the index of the match that is shown, counted from the newest.
    search: Option<usize>,
}

/// The maximum number of lines in the history.
const MAX_LINES: usize = 1000;

impl LineEditor {
    pub(crate) fn set(&mut self, line: String) {
        self.line = line;
        self.history_offset = 0;
        self.completion = None;
        self.search = self.search.map(|_| 0);
    }
    pub(crate) fn take(&mut self) -> String {
        let line = self.search_match().map(str::to_owned).unwrap_or_else(|| self.line.clone());
        self.remember(&line);
        self.set(String::new());
        self.search = None;
        line
    }
    /// Adds a line to the history.
    pub(crate) fn remember(&mut self, line: &str) {
        if !line.trim().is_empty() && self.history.last().is_none_or(|last| last != line) {
            self.history.push(line.to_owned());
            let extra = self.history.len().saturating_sub(MAX_LINES);
            self.history.drain(..extra);
        }
    }
    pub(crate) fn older(&mut self) {
        if self.history_offset == 0 {
            self.draft = self.line.clone();
        }
        if self.history_offset < self.history.len() {
            self.history_offset += 1;
            self.line = self.history[self.history.len() - self.history_offset].clone();
        }
        self.completion = None;
    }
    pub(crate) fn newer(&mut self) {
        self.history_offset = self.history_offset.saturating_sub(1);
        self.line = match self.history_offset {
            0 => self.draft.clone(),
            back => self.history[self.history.len() - back].clone(),
        };
        self.completion = None;
    }
    /// Completes the line. Repeated calls cycle through the completions, which `completions` returns for a given line.
    pub(crate) fn complete(&mut self, completions: impl Fn(&str) -> Vec<String>) {
        let (stem, nth) = match self.completion.take() {
            Some((stem, nth)) => (stem, nth + 1),
            None => (self.line.clone(), 0),
        };
        let completions = completions(&stem);
        if let Some(completed) = completions.get(nth % completions.len().max(1)) {
            self.line = completed.clone();
            // With a single completion there is nothing to cycle through, so the next Tab continues from it.
            self.completion = (1 < completions.len()).then_some((stem, nth));
        }
    }

    /// Starts a history search, or moves to the next older match.
    pub(crate) fn search(&mut self) {
        self.search = Some(match self.search {
            None => 0,
            Some(nth) if nth + 1 < self.matching_lines().count() => nth + 1,
            Some(nth) => nth,
        });
    }
    /// Ends the search. With `accepts_match`, the match becomes the input line.
    pub(crate) fn end_search(&mut self, accepts_match: bool) {
        let found = self.search_match().filter(|_| accepts_match).map(str::to_owned);
        self.set(found.unwrap_or_default());
        self.search = None;
    }
    /// Whether a history search is active.
    pub(crate) fn is_searching(&self) -> bool {
        self.search.is_some()
    }
    /// The line that the search has found.
    pub fn search_match(&self) -> Option<&str> {
        self.matching_lines().nth(self.search?)
    }
    fn matching_lines(&self) -> impl Iterator<Item = &str> {
        let is_match = |line: &&String| !self.line.is_empty() && line.contains(&self.line);
        self.history.iter().rev().filter(is_match).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::LineEditor;
    use slotlab_ui_protocol::messages::console::edit;

    #[test]
    fn the_keys_of_a_terminal_edit_the_line() {
        let edit = |cursor, key| edit("set score 42", cursor, key);
        assert_eq!(edit(4, 'a'), Some(("set score 42".into(), 0)));
        assert_eq!(edit(4, 'e'), Some(("set score 42".into(), 12)));
        assert_eq!(edit(4, 'u'), Some(("score 42".into(), 0)));
        assert_eq!(edit(4, 'k'), Some(("set ".into(), 4)));
        assert_eq!(edit(10, 'w'), Some(("set 42".into(), 4)));
        assert_eq!(edit(4, 'x'), None);
    }

    #[test]
    fn a_search_finds_the_last_line_that_has_the_letters_and_then_the_one_before() {
        let mut typing = LineEditor::default();
        for line in ["set a 1", "get b", "set c 3"] {
            typing.remember(line);
        }
        typing.search();
        typing.set("set".into());
        assert_eq!(typing.search_match(), Some("set c 3"));
        typing.search();
        assert_eq!(typing.search_match(), Some("set a 1"));
        typing.end_search(true);
        assert_eq!(typing.line, "set a 1");
    }
}
