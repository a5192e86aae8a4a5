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
    /// The line to type into, and the last answer.
    pub entry: Entering,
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
    pub spans: Vec<InkSpan>,
    /// `cmd`, `out`, `bad`, `say`.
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
        let spans = vec![InkSpan { text, ink: Ink::Plain }];
        ConsoleLine { spans, prompt: String::new(), ..self.clone() }
    }
}

/// How a part of a line is written.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Ink {
    /// As all text.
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

impl Ink {
    /// Its class; none for plain text.
    pub fn class(self) -> Option<&'static str> {
        match self {
            Ink::Plain => None,
            Ink::Bold => Some("i-bold"),
            Ink::Red => Some("i-red"),
            Ink::Green => Some("i-green"),
            Ink::Yellow => Some("i-yellow"),
        }
    }
}

/// A part of a line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct InkSpan {
    /// What it says.
    pub text: String,
    /// How it is written.
    pub ink: Ink,
}

/// The line to type into.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Entering {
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
    /// A way on that one click takes.
    pub choice: Option<WayOn>,
    /// Keys that help while one types, and what they do,
    #[serde(with = "token")]
    pub inside: Vec<(Token, String)>,
    /// and those that help while one does not.
    #[serde(with = "token")]
    pub outside: Vec<(Token, String)>,
    /// Whether time runs.
    pub playing: bool,
}

/// A way on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct WayOn {
    /// `7001 has been down since 7.2 s.`
    pub why: String,
    /// `Go on with 7002`
    pub label: String,
    /// Whether the button lets time go on, in place of leading to another node.
    pub plays: bool,
    /// Where only that leads to the node: `From inside`, and the command that does it.
    pub inside: Option<(String, String)>,
}
