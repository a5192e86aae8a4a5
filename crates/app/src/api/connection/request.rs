//! Parses the requests that an article sends to the embedded page. Parsing never panics.

use super::article::{ArticleRequest, RunBlockRequest};
use super::block::BlockCommand;
use super::figure::PressRequest;
use super::saved_work::ResumeRequest;
use crate::api::source::{self, LoadRequest};
use serde::de::value::MapAccessDeserializer;
use serde::de::{Error, MapAccess, Unexpected, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use slotlab_common::primitives::from_json;
use std::fmt;

/// The size limit of a request that has at most a line of text.
const MAX_PLAIN_BYTES: usize = 64 * 1024;
/// The size limit of a code block's command, which includes the article's output, and of `resume`, which has two
/// submissions.
const MAX_LARGE_BYTES: usize = 1 << 20;
/// The requests that Slotlab's own scripts make. The error for an unknown request does not suggest them.
const UNLISTED: &str = ", `article`, `block`, `press`, `figure`, `theme`, `load`";

/// A request from the embedding article.
#[derive(Debug, Deserialize)]
pub struct ApiRequest {
    /// The ID that the article chose, which the response repeats.
    pub(super) id: u64,
    #[serde(flatten)]
    pub(super) command: ApiCommand,
}

/// An operation that an article can request.
#[derive(Debug, Deserialize)]
#[serde(tag = "do", rename_all = "lowercase")]
pub(super) enum ApiCommand {
    /// Type a line into the console, and return its result.
    Run {
        /// `set score 42`, `docker kill redis-master-1`
        line: RunLine,
    },
    /// Do something to nodes or the network, in the words of `SLOTLAB HELP`.
    Act {
        /// `kill 7001`, `partition 7001 7004`
        #[serde(rename = "what")]
        directive: String,
    },
    /// Go to a moment and stay there.
    Seek {
        /// Seconds since the run's beginning.
        to: f64,
    },
    /// Let time pass.
    Play,
    /// Pause time.
    Pause,
    /// Undo the last action.
    Undo,
    /// Return the state of the cluster.
    State,
    /// Return a link to the current moment.
    Share,
    /// Begin the exercise in the frame's address once it has loaded.
    Begin {
        /// The student's name. If it is empty, the student is asked for it.
        name: String,
    },
    /// As [`ApiCommand::Begin`], for a page that stores the hand-in of each `save` event.
    Resume(ResumeRequest),
    /// Read the article's code blocks.
    Article(ArticleRequest),
    /// Run one of those blocks.
    Block(RunBlockRequest),
    /// Press a figure's button.
    Press(PressRequest),
    /// Return the query that repeats a figure's presses.
    Figure,
    /// Switch to the `light` or `dark` theme.
    Theme {
        #[serde(default)]
        theme: String,
    },
    /// Open a project, exercise or saved run from files beside the article.
    Load(LoadRequest),
}

/// What a `run` request types into the console.
#[derive(Debug)]
pub(super) enum RunLine {
    Text(String),
    /// One command of a code block.
    Block(Box<BlockCommand>),
}

impl ApiRequest {
    /// Parses a request from its JSON. The error has the request's ID, or 0 if that cannot be read either.
    pub(super) fn read(text: &str) -> Result<ApiRequest, (u64, String)> {
        if source::MAX_REQUEST_BYTES < text.len() {
            return Err(rejection(text, None));
        }
        match from_json::<ApiRequest>(text) {
            Ok(request) if text.len() <= request.command.max_bytes() => Ok(request),
            read => Err(rejection(text, read.err())),
        }
    }
}

impl ApiCommand {
    /// Whether it is carried out at once, ahead of the requests that wait.
    pub(super) fn bypasses_queue(&self) -> bool {
        matches!(self, ApiCommand::Theme { .. } | ApiCommand::Load(_))
    }

    fn max_bytes(&self) -> usize {
        use ApiCommand::*;
        match self {
            Article(_) | Theme { .. } | Load(_) => source::MAX_REQUEST_BYTES,
            Run { line: RunLine::Block(_) } | Resume(_) | Block(_) | Press(_) | Figure => {
                MAX_LARGE_BYTES
            }
            Run { line: RunLine::Text(_) }
            | Act { .. }
            | Seek { .. }
            | Play
            | Pause
            | Undo
            | State
            | Share
            | Begin { .. } => MAX_PLAIN_BYTES,
        }
    }
}

/// The ID and the message for a request that has this `error`, or that is too large.
#[inline(never)]
fn rejection(text: &str, error: Option<serde_json::Error>) -> (u64, String) {
    let json = from_json::<Value>(text).unwrap_or_default();
    let max_bytes = match json["do"].as_str() {
        Some("article" | "load") => source::MAX_REQUEST_BYTES,
        Some("resume" | "block" | "press") => MAX_LARGE_BYTES,
        _ => MAX_PLAIN_BYTES,
    };
    let message = match error {
        Some(error) if text.len() <= max_bytes => error.to_string().replace(UNLISTED, ""),
        _ => format!("a request has at most {max_bytes} bytes"),
    };
    (json["id"].as_u64().unwrap_or_default(), message)
}

/// An untagged enum would not say what is wrong with a line of another type.
impl<'de> Deserialize<'de> for RunLine {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<RunLine, D::Error> {
        deserializer.deserialize_any(RunLineVisitor)
    }
}

struct RunLineVisitor;

impl<'de> Visitor<'de> for RunLineVisitor {
    type Value = RunLine;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string")
    }
    fn visit_str<E: Error>(self, text: &str) -> Result<RunLine, E> {
        Ok(RunLine::Text(text.to_owned()))
    }
    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<RunLine, A::Error> {
        let command = Deserialize::deserialize(MapAccessDeserializer::new(map));
        command.map(RunLine::Block).map_err(|_| Error::invalid_type(Unexpected::Map, &self))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, id: u64, part: &str) {
        let error = ApiRequest::read(text).expect_err("it is invalid");
        assert!(error.0 == id && error.1.contains(part), "{error:?}");
    }

    #[test]
    fn an_invalid_request_is_told_what_is_wrong() {
        check(r#"{"id":1,"do":"fly"}"#, 1, "`begin`, `resume` at line 1");
        check(r#"{"id":2,"do":"run","line":7}"#, 2, "integer `7`, expected a string");
        check(r#"{"id":3,"do":"run","line":{}}"#, 3, "map, expected a string");
        check(r#"{"do":"play"}"#, 0, "missing field `id`");
        let long = "a".repeat(MAX_PLAIN_BYTES);
        check(&format!(r#"{{"id":4,"do":"run","line":"{long}"}}"#), 4, "at most 65536 bytes");
    }
}
