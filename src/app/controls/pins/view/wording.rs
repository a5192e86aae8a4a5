//! A pinned key's values, states and replies as short texts.

use super::copies::CopyState;
use crate::app::controls::cluster_commands::is_running;
use crate::app::controls::pins::request::Sent;
use crate::app::numbers::grouped;
use crate::app::simulation::requests::text as cli;
use crate::app::simulation::run::Run;
use crate::i18n::{Lang, text};
use crate::node::keyspace::Value;
use crate::primitives::{Argv, Reply};
use crate::protocol::internal::pins::Tone;
use crate::sim::history::{Attempt, Operation, Response};

/// A longer string is summarized by its beginning and its size.
const MAX_CHARS: usize = 24;
const SUMMARY_CHARS: usize = 8;
/// The maximum number of attempts listed. Only the last ones are shown, since redirects can loop.
const MAX_ATTEMPTS: usize = 3;

/// The id of a state's text, and its tone.
pub(super) fn state(state: CopyState) -> (Option<&'static str>, Tone) {
    match state {
        CopyState::Current => (None, Tone::Normal),
        CopyState::Unknown => (Some("pin-unknown"), Tone::Normal),
        CopyState::Moved => (Some("pin-moved"), Tone::Normal),
        CopyState::Stale => (Some("pin-stale"), Tone::Warning),
        CopyState::Missing => (Some("pin-missing"), Tone::Warning),
        CopyState::NotOwner => (Some("pin-not-owner"), Tone::Warning),
        CopyState::Lost => (Some("pin-lost"), Tone::Lost),
    }
}

pub(super) fn summary(lang: Lang, value: &Value) -> String {
    if let Value::Text(it) = value {
        return string(lang, &it.bytes);
    }
    let args = [("type", value.type_name().into()), ("number", grouped(value.parts()).into())];
    text(lang, "pin-collection", &args)
}

fn string(lang: Lang, bytes: &[u8]) -> String {
    let size = grouped(bytes.len());
    let is_binary = |it: char| it.is_control() && !it.is_whitespace();
    match str::from_utf8(bytes).ok().filter(|it| !it.chars().take(MAX_CHARS).any(is_binary)) {
        None => text(lang, "pin-binary", &[("number", size.into())]),
        Some(long) if long.chars().nth(MAX_CHARS).is_some() => {
            let start: String = long.chars().take(SUMMARY_CHARS).collect();
            format!("{}… {size} B", cli::escaped(start.as_bytes()))
        }
        // Without quotes these would read as a missing or an unknown value.
        Some("(nil)" | "?") => cli::quoted(bytes),
        Some(_) => cli::argument(bytes),
    }
}

/// The value of a `SET`, or the name of another command.
pub(super) fn written(lang: Lang, write: &Operation) -> String {
    match &write.command[..] {
        [name, _, value, ..] if name.eq_ignore_ascii_case(b"set") => string(lang, value),
        _ => cli::command_name(&write.command),
    }
}

pub(super) fn commands(sent: &Sent) -> String {
    let all = sent.request.commands.iter().map(|it| cli::command(&Argv::new(it.clone())));
    all.collect::<Vec<_>>().join("; ")
}

pub(super) fn reply(lang: Lang, run: &Run, sent: &Sent) -> String {
    let attempts = sent.operation(run).map_or(&[][..], |it| &it.attempts);
    let name = |it: &Attempt| it.node.map_or_else(|| "?".into(), |ix| run.name_of(ix));
    let (id, value) = match attempts.last().and_then(|it| Some(&it.response.as_ref()?.1)) {
        Some(Response::Reply(Reply::Bulk(value))) => ("pin-replied", string(lang, value)),
        Some(Response::Reply(reply)) => ("pin-replied", cli::reply(reply)),
        Some(Response::LargeReply) => ("pin-large-reply", String::new()),
        None if is_running(run.world(), sent.client) => ("pin-waiting", String::new()),
        _ => ("pin-no-reply", String::new()),
    };
    let who = attempts.last().map_or_else(|| run.name_of(sent.request.node), name);
    let mut last = text(lang, id, &[("who", who.into()), ("reply", value.into())]);
    if let Some(count) = sent.confirmations(run) {
        last = text(
            lang,
            "pin-confirmations",
            &[("reply", last.into()), ("count", count.to_string().into())],
        );
    }
    let earlier = attempts.iter().rev().take(MAX_ATTEMPTS).skip(1);
    earlier
        .filter_map(|it| Some((name(it), it.error_code()?)))
        .fold(last, |rest, (who, code)| format!("{who} {code} → {rest}"))
}
