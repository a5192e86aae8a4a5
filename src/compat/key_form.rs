//! The released listing of a server's keys, including the form for writing keys, which the page does not use.

use crate::app::Session;
use crate::app::controls::key_form::{KeySpread, KeysForm};
use crate::app::controls::view::keys;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::view::server_state::{Member, Members, ProcessState};
use crate::i18n::{Arg, Lang, text, word};
use crate::model::message::Flags;
use crate::primitives::Slot;
use crate::protocol::view::inspector::{Inspector, TabView};
use crate::protocol::view::keys::{FormView, KeysListing};
use std::collections::BTreeMap;

/// A server's Keys tab, or `None` while the server is not running.
pub fn draw(
    session: &Session,
    run: &Run,
    members: &Members,
    member: &Member,
) -> Option<KeysListing> {
    let form = form(session.page.lang, &session.keys, members);
    Some(KeysListing { form, ..keys::draw(session, run, members, member)? })
}

pub(super) fn fill(session: &Session, inspector: Option<&mut Inspector>) {
    if let (Some(TabView::Keys(keys)), Some(run)) = (inspector.map(|it| &mut it.body), &session.run)
    {
        keys.form = form(session.page.lang, &session.keys, &Members::of(run));
    }
}

/// The master with the newest claim to a slot.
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

/// Describes the slot and the master that the keys would go to.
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
