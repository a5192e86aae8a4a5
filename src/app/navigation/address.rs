//! The screen as the options of an address: for the page itself, a shared link and an embed.

use super::{default_view, query};
use crate::app::Session;
use crate::seam::page::Topic;

/// The ring with its explanations. In an article, `view=ring` means the ring without them.
pub(crate) const RING_WITH_TEXT: &str = "story";

pub(crate) fn value<'a>(pairs: &'a [(String, String)], name: &str) -> Option<&'a str> {
    pairs.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
}

/// Who opens an address.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Audience {
    ThisBrowser,
    Others,
}

/// The topic, its options and the view.
pub(crate) fn pairs(session: &Session, audience: Audience) -> Vec<(&'static str, String)> {
    let state = &session.navigation;
    let mut pairs = Vec::new();
    if state.topic != Topic::default() {
        pairs.push(("topic", state.topic.name().to_owned()));
    }
    match state.topic {
        Topic::Hash => pairs.push(("key", session.hashing.key().to_owned())),
        Topic::Build if audience == Audience::Others => {
            pairs.extend(session.builder.shared_address().unwrap_or_default());
        }
        Topic::Build => pairs.extend(session.builder.address()),
        Topic::WhatIf => pairs.extend(session.what_if.address()),
        _ => pairs.extend(session.application_address()),
    }
    if state.view() != default_view(state.topic) {
        pairs.push(("view", state.view().name().to_owned()));
    }
    pairs
}

/// The same from the `?` on; empty for the default screen.
pub(crate) fn search(session: &Session, audience: Audience) -> String {
    let pairs = pairs(session, audience);
    if pairs.is_empty() { String::new() } else { format!("?{}", query(&pairs)) }
}
