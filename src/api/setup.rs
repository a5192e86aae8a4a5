//! Handles the embed API's setup requests, `theme` and `load`. They bypass the queue of other requests.

use super::source::{LoadError, LoadRequest, MAX_REQUEST_BYTES};
use crate::app::Session;
use crate::primitives::from_json;
use crate::protocol::msg::PageMessage;
use crate::protocol::page::Theme;
use serde::{Deserialize, Serialize};

#[derive(Deserialize)]
struct Header {
    id: u64,
    #[serde(rename = "do")]
    action: String,
    #[serde(default)]
    theme: String,
}

/// The reply to a setup request.
#[derive(Default, Serialize)]
pub(super) struct SetupReply {
    id: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
    /// The files to add before repeating a `load`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    missing: Vec<String>,
    /// Whether another lab is open now.
    #[serde(skip)]
    pub(super) has_loaded: bool,
}

/// Carries out a setup request; None if `request` is anything else.
pub(super) fn handle(request: &str, session: &mut Session) -> Option<SetupReply> {
    if MAX_REQUEST_BYTES < request.len() {
        return None;
    }
    let Header { id, action, theme } = from_json(request).ok()?;
    let mut reply = SetupReply { id, ..SetupReply::default() };
    match action.as_str() {
        "theme" => match Theme::named(&theme) {
            Some(theme) => session.update(PageMessage::Theme(theme)),
            None => reply.error = Some("the theme must be light or dark".to_owned()),
        },
        "load" => match load(request, session) {
            Ok(()) => reply.has_loaded = true,
            Err(LoadError::NeedsFiles(paths)) => reply.missing = paths,
            Err(LoadError::Failed(message)) => reply.error = Some(message),
        },
        _ => return None,
    }
    Some(reply)
}

fn load(request: &str, session: &mut Session) -> Result<(), LoadError> {
    let request = from_json::<LoadRequest>(request);
    request.map_err(|error| LoadError::Failed(error.to_string()))?.apply(session)
}
