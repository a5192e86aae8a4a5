//! The console: its lines with their colours, and the prompt below them.

use crate::page::ConsoleTab;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_common::primitives::token::{self, Token};

/// The console.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Console {
    /// Whether the panel is open.
    pub open: bool,
    /// The panel's height, in pixels.
    pub height: f64,
    /// The panel's maximum height, in pixels.
    pub max_height: f64,
    /// The open tab.
    pub tab: ConsoleTab,
    /// Its lines, the newest last.
    pub lines: Vec<ConsoleLine>,
    /// The prompt and the last reply.
    pub prompt: PromptView,
    /// The servers to choose from: index, name, chosen.
    pub choices: Vec<(ContainerIx, String, bool)>,
    /// Commands for reaching servers that are not reachable from outside their containers.
    pub access_commands: Vec<String>,
    /// The containers whose lines `docker compose logs` can show: index, service, chosen.
    pub services: Vec<(ContainerIx, String, bool)>,
    /// Whether redirections are followed.
    pub follows_redirects: bool,
}

/// A line.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ConsoleLine {
    /// The time in seconds; empty if it is the same as on the line above.
    pub time: String,
    /// The prompt or the container before it.
    pub prompt: String,
    /// The text, in parts of one colour.
    pub spans: Vec<StyledSpan>,
    /// Its CSS class: `cmd`, `out`, `bad` or `say`.
    #[serde(with = "token")]
    pub class: Token,
    /// The moment that a click on the line goes to.
    pub at: Time,
}

impl ConsoleLine {
    /// The text without its colours.
    pub fn text(&self) -> String {
        self.spans.iter().map(|span| span.text.as_str()).collect()
    }
    /// A line with the same time and class, but this plain text and no prompt.
    pub fn with_text(&self, text: String) -> ConsoleLine {
        let spans = vec![StyledSpan { text, style: TextStyle::Plain }];
        ConsoleLine { spans, prompt: String::new(), ..self.clone() }
    }
}

/// The text style of a part of a line.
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

/// A part of a line in one style.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StyledSpan {
    /// The text.
    pub text: String,
    /// Its style.
    pub style: TextStyle,
}

/// The state of the console's prompt.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct PromptView {
    /// `127.0.0.1:7001>`, or the question that a program asks.
    pub prompt: String,
    /// The node that the prompt belongs to, for when all prompts look alike.
    pub node: String,
    /// The text typed so far.
    pub line: String,
    /// A hint on the arguments that may follow.
    pub hint: String,
    /// A description of the typed command.
    pub command_summary: String,
    /// The command that is suggested while nothing is typed.
    pub suggested_command: String,
    /// Whether there is a server to send commands to.
    pub has_server: bool,
    /// Whether a program is running in the foreground without reading input. Ctrl-C ends it.
    pub busy: bool,
    /// The placeholder text of the empty prompt.
    pub placeholder: String,
    /// Whether a history search is active.
    pub is_searching: bool,
    /// The last typed line, and the end of its output.
    pub last_output: Vec<ConsoleLine>,
    /// Whether there is more output than `last_output` shows.
    pub has_more_output: bool,
    /// A one-click suggestion for how to continue.
    pub suggestion: Option<PromptSuggestion>,
    /// Shortcut hints, each a key and its description, for when the prompt has the focus.
    #[serde(with = "token")]
    pub focused_hints: Vec<(Token, String)>,
    /// Shortcut hints for when the prompt does not have the focus.
    #[serde(with = "token")]
    pub unfocused_hints: Vec<(Token, String)>,
    /// Whether time runs.
    pub playing: bool,
}

/// A suggestion for how to continue when the prompt's node does not answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct PromptSuggestion {
    /// `7001 has been down since 7.2 s.`
    pub reason: String,
    /// `Go on with 7002`
    pub label: String,
    /// Whether the button resumes time, rather than switching to another node.
    pub resumes_playback: bool,
    /// If the node is reachable only from inside its container: the label `From inside`, and the command for that.
    pub container_access: Option<(String, String)>,
}
