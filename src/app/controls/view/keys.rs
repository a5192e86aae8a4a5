//! The keys of a server, their values, and the form that writes new ones.
//!
//! Before anything is sent it says where it goes: slot, master, and whether that answers. Absent: keys of
//! other servers; whoever looks for one finds its master by it.

pub use slotlab_protocol::view::keys::{FormView, KeyRow, KeysListing, ValueView};

use crate::app::Session;
use crate::app::controls::key_form::{KeySpread, KeysForm};
use crate::app::run::Run;
use crate::app::run::view::server_state::{Member, Members, ProcessState};
use crate::node::Node;
use crate::node::keyspace::Value;
use crate::protocol::msg::Msg;
use crate::say::{Arg, Lang, text, word};
use crate::shapes::message::Flags;
use crate::words::Slot;
use std::collections::BTreeMap;

/// At most so many keys, and parts of a value, are listed.
const MAX: usize = 100;
/// At most so many characters of one are shown.
const LONGEST: usize = 600;

/// The tab of keys of a server; None while it does not run.
pub fn draw(
    session: &Session,
    run: &Run,
    members: &Members,
    member: &Member,
) -> Option<KeysListing> {
    let (lang, node) = (session.page.lang, run.world().node(member.ix)?);
    let now = run.world().now().unix_ms();
    let all = node.keyspace().by_age();
    let shown = all.iter().rev().take(MAX).map(|(key, entry)| KeyRow {
        key: String::from_utf8_lossy(key).into_owned(),
        slot: Slot::of(key).to_string(),
        kind: kind(lang, &entry.value, entry.expires, now),
        open: session.keys.open.as_ref().is_some_and(|open| open.as_bytes() == &key[..]),
    });
    let left = all.len().saturating_sub(MAX);
    let note = match (all.is_empty(), left) {
        (true, _) => word(lang, "keys-none"),
        (_, 0) => String::new(),
        (_, left) => text(lang, "keys-more", &[("count", left.into())]),
    };
    let open = session.keys.open.as_ref();
    Some(KeysListing {
        form: form(lang, &session.keys, members),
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

/// The master that holds a slot, as the newest claim says, and whether it answers.
fn owner<'a>(members: &'a Members<'a>, slot: Slot) -> Option<&'a Member<'a>> {
    let claims = members.0.iter().filter_map(|member| {
        let line = members.line(member)?;
        let claims = line.slots.contains(slot) && line.flags.has(Flags::MASTER);
        claims.then_some((line.config_epoch, member))
    });
    claims.max_by_key(|(epoch, _)| *epoch).map(|(_, member)| member)
}

fn form(lang: Lang, form: &KeysForm, members: &Members) -> FormView {
    let names = form.names();
    let one = form.spread == KeySpread::One;
    let label = |spread: KeySpread| match spread {
        KeySpread::One => word(lang, "keys-one"),
        KeySpread::Even => word(lang, "keys-even"),
        KeySpread::Hot => word(lang, "keys-hot"),
        KeySpread::Tag => word(lang, "keys-tag"),
    };
    let commands = form.commands();
    let first = commands.first().cloned().unwrap_or_default();
    let args = [("line", Arg::from(first)), ("count", commands.len().into())];
    FormView {
        name: form.name.clone(),
        value: one.then(|| form.value.clone()),
        count: (!one).then_some(form.count),
        spreads: KeySpread::ALL.map(|spread| (spread, label(spread), spread == form.spread)).into(),
        goes: goes(lang, members, &names),
        send: text(lang, if one { "keys-send-one" } else { "keys-send-many" }, &args),
        ready: !names.is_empty(),
    }
}

/// Into which slot and to which master each would go.
fn goes(lang: Lang, members: &Members, names: &[String]) -> String {
    let slot_of = |name: &String| Slot::of(name.as_bytes());
    let Some(first) = names.first() else { return word(lang, "keys-no-name") };
    let slot = slot_of(first);
    if names.iter().all(|name| slot_of(name) == slot) {
        let found = owner(members, slot);
        let args = [
            ("slot", Arg::from(slot.to_string())),
            ("who", found.map(|member| member.name.clone()).unwrap_or_default().into()),
        ];
        let id = match found.map(|member| member.state) {
            None => "keys-goes-nowhere",
            Some(ProcessState::Up) => "keys-goes",
            Some(ProcessState::Off | ProcessState::Loading | ProcessState::Paused) => {
                "keys-goes-silent"
            }
        };
        return text(lang, id, &args);
    }
    let mut shares: BTreeMap<String, usize> = BTreeMap::new();
    for name in names {
        let who = owner(members, slot_of(name)).map_or_else(|| "–".into(), |m| m.name.clone());
        *shares.entry(who).or_default() += 1;
    }
    shares.iter().map(|(who, count)| format!("{who}: {count}")).collect::<Vec<_>>().join(" · ")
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
    let parts = entry.value.parts();
    let slot = Slot::of(key.as_bytes());
    let args = [
        ("kind", Arg::from(kind(lang, &entry.value, entry.expires, now))),
        ("parts", parts.into()),
        ("bytes", entry.value.approximate_bytes().into()),
        ("slot", slot.to_string().into()),
    ];
    let owns = member.myself().is_some_and(|line| line.slots.contains(slot));
    let masters = members.0.iter().filter(|other| {
        let master = other.myself().is_some_and(|line| line.flags.has(Flags::MASTER));
        owns && master && other.answers() && other.ix != member.ix && other.has_met()
    });
    let number = slot.number();
    let moves = masters.map(|other| {
        (other.name.clone(), Msg::MoveSlots { first: number, last: number, to: other.ix })
    });
    let lines: Vec<(String, String)> = content(&entry.value).take(MAX).collect();
    let left = parts.saturating_sub(lines.len());
    let rest = match left {
        0 => String::new(),
        left => text(lang, "keys-value-more", &[("count", left.into())]),
    };
    let facts = text(lang, "keys-facts", &args);
    Some(ValueView { key: key.to_owned(), facts, lines, rest, moves: moves.collect() })
}

/// What a value holds, part by part.
fn content(value: &Value) -> Box<dyn Iterator<Item = (String, String)> + '_> {
    match value {
        Value::Text(text) => Box::new(std::iter::once((String::new(), shown(&text.bytes)))),
        Value::List(list) => {
            Box::new((0u32..).zip(list.iter()).map(|(at, item)| (at.to_string(), shown(item))))
        }
        Value::Set(set) => Box::new(set.iter().map(|member| (String::new(), shown(member)))),
        Value::Hash(hash) => {
            Box::new(hash.fields.iter().map(|(field, value)| (shown(field), shown(value))))
        }
        Value::Zset(zset) => {
            Box::new(zset.iter().map(|(score, member)| (score.get().to_string(), shown(member))))
        }
        Value::Stream(stream) => {
            let entries = stream
                .range(crate::node::keyspace::StreamId::MIN, crate::node::keyspace::StreamId::MAX);
            let words = |words: &[bytes::Bytes]| {
                words.iter().map(|word| shown(word)).collect::<Vec<_>>().join(" ")
            };
            Box::new(entries.map(move |entry| (entry.id.to_string(), words(&entry.words))))
        }
    }
}

/// Bytes as text, cut where they are long.
fn shown(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    match text.char_indices().nth(LONGEST) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into_owned(),
    }
}
