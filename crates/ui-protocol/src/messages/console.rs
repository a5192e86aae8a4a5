//! The special keys of the console's prompt, and its readline-style line editing.

use crate::page::ConsoleTab;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// The storage key for the console panel's height.
pub const HEIGHT: &str = "console";

/// A special key of the prompt.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PromptKey {
    /// Accepts the prompt's suggestion, which types a line or switches to another node.
    AcceptSuggestion,
    /// The line before, from the history.
    Older,
    /// The line after.
    Newer,
    /// Tab.
    Complete,
    /// Ctrl-C.
    Interrupt,
    /// Ctrl-D.
    EndOfInput,
    /// Ctrl-L.
    Clear,
    /// Ctrl-R: searches the history, or goes to the previous match.
    Search,
    /// Accepts the line that the search found.
    AcceptMatch,
    /// Cancels the search.
    CancelSearch,
}

/// Applies Ctrl plus `key` to a line whose cursor is at the character index `cursor`. Returns the new line and cursor,
/// or `None` if the key is not an editing key.
pub fn edit(line: &str, cursor: usize, key: char) -> Option<(String, usize)> {
    let letters: Vec<char> = line.chars().collect();
    let cursor = cursor.min(letters.len());
    let (before, after) = letters.split_at(cursor);
    let text = |letters: &[char]| letters.iter().collect::<String>();
    Some(match key {
        'a' => (line.to_owned(), 0),
        'e' => (line.to_owned(), letters.len()),
        'u' => (text(after), 0),
        'k' => (text(before), cursor),
        'w' => {
            let end =
                before.iter().rposition(|letter| !letter.is_whitespace()).map_or(0, |at| at + 1);
            let start = before[..end].iter().rposition(|letter| letter.is_whitespace());
            let start = start.map_or(0, |at| at + 1);
            (text(&before[..start]) + &text(after), start)
        }
        _ => return None,
    })
}

/// Typing into the console and arranging it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ConsoleMessage {
    /// Open a terminal that is connected to this server.
    OpenTerminal(ContainerIx),
    /// Focus the prompt.
    FocusPrompt,
    /// The text in the console's prompt has changed.
    Input(String),
    /// Submit the prompt's line. An empty line does nothing.
    Submit,
    /// Type a line into the console and submit it, on behalf of a button.
    RunLine(String),
    /// A special key was pressed in the prompt.
    Press(PromptKey),
    /// Whether the console follows redirections.
    FollowRedirects(bool),
    /// Set the height of the console panel, in pixels.
    ConsoleHeight(f64),
    /// Go to the first moment, to watch the containers start.
    WatchBoot,
    /// Show this tab of the console.
    ShowTab(ConsoleTab),
}
