//! View data for the topic "Hash a key".

mod key_list;
mod ring_marks;
mod steps;

use super::Hashing;
use crate::Session;
use crate::numbers::with_separators;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::availability::SlotSpan;
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::hashing::{HashView, KeyListView, MasterTag};
use slotlab_ui_protocol::view::stage::Stage;

/// Builds the hashing steps and, if it is open, the key list. Both are `None` in any other topic.
pub(crate) fn draw(
    session: &Session,
    members: &Members,
    stage: &Stage,
) -> (Option<HashView>, Option<KeyListView>) {
    if session.navigation.topic == Topic::Hash {
        draw_topic(session, members, stage)
    } else {
        (None, None)
    }
}

/// The typed keys with their slots. In this topic the ring labels them instead of the stored keys.
pub(crate) fn ring_keys(session: &Session) -> Option<Vec<(String, u16)>> {
    (session.navigation.topic == Topic::Hash).then(|| with_slots(&session.controls.hashing))
}

/// Builds both views. It is not inlined, so that it stays out of the code that the first lab needs.
fn draw_topic(
    session: &Session,
    members: &Members,
    stage: &Stage,
) -> (Option<HashView>, Option<KeyListView>) {
    let (lang, state) = (session.page.lang, &session.controls.hashing);
    let owners = Owners::of(session, members);
    let is_saved = session.screen().is_saved;
    let list = session.shows_key_list().then(|| key_list::draw(lang, state, &owners, is_saved));
    (Some(steps::draw(lang, state, &owners, stage)), list)
}

fn with_slots(state: &Hashing) -> Vec<(String, u16)> {
    state.keys.iter().map(|key| (key.clone(), Slot::of(key.as_bytes()).number())).collect()
}

/// The owner of each slot, as clients see it.
#[derive(Default)]
pub(crate) struct Owners {
    /// The masters, in the order of their first slots.
    masters: Vec<MasterTag>,
    /// Each range of slots, with its index in `masters`.
    spans: Vec<(SlotSpan, Option<usize>)>,
}

impl Owners {
    pub(crate) fn of(session: &Session, members: &Members) -> Owners {
        let Some(run) = &session.run else { return Owners::default() };
        let availability = run.world().availability();
        let (master_ixs, shards) =
            (availability.owners(), slot_owners::shard_numbers(run, members, &availability));
        let tag = |ix| {
            let member_index = members.0.iter().position(|member| member.ix == ix);
            MasterTag {
                name: run.name_of(ix),
                hue: slot_owners::hue(member_index.and_then(|it| shards[it])),
            }
        };
        let span =
            |span: &SlotSpan| (*span, master_ixs.iter().position(|ix| Some(*ix) == span.owner));
        Owners {
            masters: master_ixs.iter().copied().map(tag).collect(),
            spans: availability.spans.iter().map(span).collect(),
        }
    }

    /// The range with this slot and its master, if it has one.
    pub(crate) fn find(&self, slot: Slot) -> Option<(&SlotSpan, usize)> {
        let (span, master) =
            self.spans.get(self.spans.partition_point(|(span, _)| span.last < slot))?;
        Some((span, (*master)?))
    }

    pub(crate) fn tag(&self, lang: Lang, master: Option<usize>) -> MasterTag {
        let unassigned =
            || MasterTag { name: word(lang, "hash-unassigned"), hue: slot_owners::hue(None) };
        master.map_or_else(unassigned, |master| self.masters[master].clone())
    }
}

/// How many keys of the key list each slot has, while its topic is open; None without a list.
pub(crate) fn list_counts(session: &Session) -> Option<&[usize]> {
    let list =
        (session.navigation.topic == Topic::Hash).then(|| session.controls.hashing.list())?;
    (0 < list.len()).then_some(&list.per_slot)
}
