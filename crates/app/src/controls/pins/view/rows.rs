//! The rows of one pinned key. Replicas that agree share a row.

use super::copies::{Copies, CopyState, have_same_value};
use super::wording;
use crate::Session;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::view::hashing::MasterTag;
use slotlab_ui_protocol::view::pins::{CopyNode, CopyRow};

pub(super) fn draw(session: &Session, run: &Run, members: &Members, key: &[u8]) -> Vec<CopyRow> {
    let (lang, pins, copies) =
        (session.page.lang, &session.controls.pins, Copies::of(session, run, members, key));
    let shards = slot_owners::shard_numbers(run, members, &run.world().availability());
    let replica = copies.all.iter().find(|it| it.is_replica && Some(it.node) == pins.replica);
    let selected = replica.or(copies.all.first()).filter(|_| pins.selected() == Some(key));
    let mut rows: Vec<(CopyState, CopyRow)> = Vec::new();
    for copy in copies.all.iter().filter(|it| !(it.is_replica && session.lessons.hides_replicas()))
    {
        let shard = members.0.iter().position(|it| it.ix == copy.node).and_then(|it| shards[it]);
        let node = CopyNode {
            ix: copy.node,
            tag: MasterTag { name: run.name_of(copy.node), hue: slot_owners::hue(shard) },
            is_selected: selected.is_some_and(|it| it.node == copy.node),
        };
        let matching_row = rows.iter_mut().find(|(state, row)| {
            row.is_replica
                && copy.is_replica
                && *state == copy.state
                && have_same_value(
                    session.navigation.requests.arrived_world(run),
                    [row.nodes[0].ix, copy.node],
                    key,
                )
        });
        if let Some((_, row)) = matching_row {
            row.nodes.push(node);
            continue;
        }
        let (state, tone) = wording::state(copy.state);
        let state = state.map(|id| {
            if session.navigation.requests.is_copying_to(run, copy.node) {
                "pin-on-its-way"
            } else {
                id
            }
        });
        let lost_write = copies.lost_write.filter(|_| copy.state == CopyState::Lost);
        let row = CopyRow {
            nodes: vec![node],
            is_replica: copy.is_replica,
            value: match copy.value {
                Some(value) => wording::summary(lang, value),
                None if copy.state == CopyState::Unknown => "?".into(),
                None => "(nil)".into(),
            },
            lost_value: lost_write.map(|it| wording::written(lang, it)).unwrap_or_default(),
            state: state.map(|id| word(lang, id)).unwrap_or_default(),
            role: word(lang, if copy.is_replica { "pin-replica" } else { "pin-master" }),
            tone,
        };
        rows.push((copy.state, row));
    }
    rows.into_iter().map(|(_, row)| row).collect()
}
