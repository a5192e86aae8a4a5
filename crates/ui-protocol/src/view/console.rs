//! The console: its lines with their colours, and the prompt below them.

use crate::page::ConsoleTab;
use crate::shapes::spec::ContainerIx;
use crate::words::Time;
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The console.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Console {
    /// Whether the panel is open,
    pub open: bool,
    /// how high it is, in pixels,
    pub height: f64,
    /// and how high it can be.
    pub most: f64,
    /// The open tab.
    pub tab: ConsoleTab,
    /// Its lines, the newest last.
    pub lines: Vec<ConsoleLine>,
    /// The prompt and the last reply.
    pub entry: PromptView,
    /// The servers to choose from: index, name, chosen.
    pub choices: Vec<(ContainerIx, String, bool)>,
    /// Commands that lead into servers which nobody outside reaches.
    pub ways_in: Vec<String>,
    /// The containers whose lines `docker compose logs` can show: index, service, chosen.
    pub services: Vec<(ContainerIx, String, bool)>,
    /// Whether redirections are followed.
    pub follow: bool,
}

/// A line.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ConsoleLine {
    /// When, in seconds; empty if the line above says it.
    pub time: String,
    /// The prompt or the container before it.
    pub prompt: String,
    /// The text, in parts of one colour.
    pub spans: Vec<StyledSpan>,
    /// Its CSS class: `cmd`, `out`, `bad` or `say`.
    #[serde(with = "token")]
    pub class: Token,
    /// The moment it leads to.
    pub at: Time,
}

impl ConsoleLine {
    /// The text without its colours.
    pub fn text(&self) -> String {
        self.spans.iter().map(|span| span.text.as_str()).collect()
    }
    /// Another text of the same moment.
    pub fn with(&self, text: String) -> ConsoleLine {
        let spans = vec![StyledSpan { text, ink: TextStyle::Plain }];
        ConsoleLine { spans, prompt: String::new(), ..self.clone() }
    }
}

/// How a part of a line is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum TextStyle {
    /// The default style.
    #[default]
    Plain,
    /// Bold.
    Bold,
    /// Red and bold.
    Red,
    /// Green and bold.
    Green,
    /// Yellow and bold.
    Yellow,
}

#[doc(hidden)]
pub use self::TextStyle as Ink;

impl TextStyle {
    /// Its class; none for plain text.
    pub fn class(self) -> Option<&'static str> {
        match self {
            TextStyle::Plain => None,
            TextStyle::Bold => Some("i-bold"),
            TextStyle::Red => Some("i-red"),
            TextStyle::Green => Some("i-green"),
            TextStyle::Yellow => Some("i-yellow"),
        }
    }
}

/// A part of a line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StyledSpan {
    /// The text.
    pub text: String,
    /// Its style.
    pub ink: TextStyle,
}

#[doc(hidden)]
pub use self::StyledSpan as InkSpan;

/// The state of the console's prompt.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct PromptView {
    /// `127.0.0.1:7001>`, or the question that a program asks.
    pub prompt: String,
    /// Whose prompt it is, where all prompts look alike.
    pub node: String,
    /// What is typed.
    pub line: String,
    /// What may follow.
    pub hint: String,
    /// What the typed command does.
    pub does: String,
    /// What is suggested while nothing is typed.
    pub ghost: String,
    /// Whether there is anybody to talk to.
    pub works: bool,
    /// Whether a program has the keyboard and reads nothing: Ctrl-C ends it.
    pub busy: bool,
    /// What stands where nothing is typed.
    pub empty: String,
    /// Whether one looks for an earlier line.
    pub searches: bool,
    /// The last line that was typed, and what came of it: its end.
    pub answer: Vec<ConsoleLine>,
    /// Whether there is more of it.
    pub more: bool,
    /// A one-click suggestion for how to continue.
    pub choice: Option<PromptSuggestion>,
    /// Shortcut hints, each a key and its description, for when the prompt has the focus.
    #[serde(with = "token")]
    pub inside: Vec<(Token, String)>,
    /// and those that help while one does not.
    #[serde(with = "token")]
    pub outside: Vec<(Token, String)>,
    /// Whether time runs.
    pub playing: bool,
}

#[doc(hidden)]
pub use self::PromptView as Entering;

/// A suggestion for how to continue when the prompt's node does not answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PromptSuggestion {
    /// `7001 has been down since 7.2 s.`
    pub why: String,
    /// `Go on with 7002`
    pub label: String,
    /// Whether the button lets time go on, in place of leading to another node.
    pub plays: bool,
    /// Where only that leads to the node: `From inside`, and the command that does it.
    pub inside: Option<(String, String)>,
}

#[doc(hidden)]
pub use self::PromptSuggestion as WayOn;
