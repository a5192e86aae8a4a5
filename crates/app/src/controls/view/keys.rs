//! Builds the inspector's Keys tab: the keys of a server, and the value of the opened key.

use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::{Member, Members};
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::Slot;
use slotlab_engine::node::Node;
use slotlab_engine::node::keyspace::Value;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::keys::{KeyRow, KeysListing, ValueView};

/// The maximum number of keys, and of elements of a value, that are listed.
const MAX_ITEMS: usize = 100;
/// The maximum number of characters shown of one element.
const MAX_CHARS: usize = 600;

/// Builds the Keys tab of a server. Returns `None` if the server is not running.
pub(crate) fn draw(
    session: &Session,
    run: &Run,
    members: &Members,
    member: &Member,
) -> Option<KeysListing> {
    let (lang, node) = (session.page.lang, run.world().node(member.ix)?);
    let now = run.world().now().unix_ms();
    let entries = node.keyspace().by_age();
    let shown = entries.iter().rev().take(MAX_ITEMS).map(|(key, entry)| KeyRow {
        key: String::from_utf8_lossy(key).into_owned(),
        slot: Slot::of(key).to_string(),
        kind: kind(lang, &entry.value, entry.expires, now),
        open: session.controls.open_key.as_ref().is_some_and(|open| open.as_bytes() == &key[..]),
    });
    let omitted_count = entries.len().saturating_sub(MAX_ITEMS);
    let note = match (entries.is_empty(), omitted_count) {
        (true, _) => word(lang, "keys-none"),
        (_, 0) => String::new(),
        (_, omitted_count) => text(lang, "keys-more", &[("count", omitted_count.into())]),
    };
    let open = session.controls.open_key.as_ref();
    Some(KeysListing {
        rows: shown.collect(),
        note,
        open: open.and_then(|key| value(lang, members, member, node, key, now)),
    })
}

fn kind(lang: Lang, value: &Value, expires: Option<u64>, now: u64) -> String {
    match expires {
        None => value.type_name().to_owned(),
        Some(at) => {
            let seconds = at.saturating_sub(now).div_ceil(1000);
            let args = [("type", Arg::from(value.type_name())), ("seconds", seconds.into())];
            text(lang, "keys-expires", &args)
        }
    }
}

fn value(
    lang: Lang,
    members: &Members,
    member: &Member,
    node: &Node,
    key: &str,
    now: u64,
) -> Option<ValueView> {
    let entry = node.keyspace().get(key.as_bytes())?;
    let element_total = entry.value.element_count();
    let slot = Slot::of(key.as_bytes());
    let args = [
        ("kind", Arg::from(kind(lang, &entry.value, entry.expires, now))),
        ("parts", element_total.into()),
        ("bytes", entry.value.approximate_bytes().into()),
        ("slot", slot.to_string().into()),
    ];
    let owns_slot = member.own_entry().is_some_and(|table_entry| table_entry.slots.contains(slot));
    let masters = members.0.iter().filter(|other| {
        let is_master =
            other.own_entry().is_some_and(|table_entry| table_entry.flags.has(Flags::MASTER));
        owns_slot && is_master && other.is_responsive() && other.ix != member.ix && other.has_met()
    });
    let number = slot.number();
    let moves = masters.map(|other| {
        (
            other.name.clone(),
            Message::Operation(OperationMessage::MoveSlots {
                first: number,
                last: number,
                to: other.ix,
            }),
        )
    });
    let lines: Vec<(String, String)> = content(&entry.value).take(MAX_ITEMS).collect();
    let omitted_count = element_total.saturating_sub(lines.len());
    let omitted_note = match omitted_count {
        0 => String::new(),
        omitted_count => text(lang, "keys-value-more", &[("count", omitted_count.into())]),
    };
    let summary = text(lang, "keys-facts", &args);
    Some(ValueView {
        key: key.to_owned(),
        summary,
        lines,
        omitted_note,
        move_targets: moves.collect(),
    })
}

/// The elements of a value as pairs of label (index, field, score or ID) and text.
fn content(value: &Value) -> Box<dyn Iterator<Item = (String, String)> + '_> {
    match value {
        Value::Text(text) => {
            Box::new(std::iter::once((String::new(), truncated_text(&text.bytes))))
        }
        Value::List(list) => Box::new(
            (0u32..).zip(list.iter()).map(|(at, item)| (at.to_string(), truncated_text(item))),
        ),
        Value::Set(set) => {
            Box::new(set.iter().map(|member| (String::new(), truncated_text(member))))
        }
        Value::Hash(hash) => Box::new(
            hash.fields.iter().map(|(field, value)| (truncated_text(field), truncated_text(value))),
        ),
        Value::Zset(zset) => Box::new(
            zset.iter().map(|(score, member)| (score.get().to_string(), truncated_text(member))),
        ),
        Value::Stream(stream) => {
            let entries = stream.range(
                slotlab_engine::node::keyspace::StreamId::MIN,
                slotlab_engine::node::keyspace::StreamId::MAX,
            );
            let words = |words: &[bytes::Bytes]| {
                words.iter().map(|word| truncated_text(word)).collect::<Vec<_>>().join(" ")
            };
            Box::new(entries.map(move |entry| (entry.id.to_string(), words(&entry.words))))
        }
    }
}

/// Converts bytes to text, truncated to `MAX_CHARS` characters.
fn truncated_text(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into_owned(),
    }
}
