//! The text of the chapters of a node join or a slot migration. Playback uses it too, to estimate the reading time.

use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::slot_count;
use crate::simulation::run::operations::{Kind, Operation, Phase};
use slotlab_common::i18n::{Lang, text};

/// The title and the text of a chapter.
pub(crate) fn chapter(lang: Lang, run: &Run, operation: &Operation, phase: Phase) -> [String; 2] {
    let (mut other, count, is_atomic) = match &operation.kind {
        Kind::Join(join) => (operation.node, join.known_by, false),
        Kind::Migration(it) => (it.source, slot_count(&it.transfers), it.is_atomic),
    };
    let ids = match phase {
        Phase::Handshake => ["join-handshake", "join-handshake-says"],
        Phase::Known => ["join-known", "join-known-says"],
        Phase::JoinedAsMaster => ["join-master", "join-master-says"],
        Phase::JoinedAsReplica(master) => {
            other = master;
            ["join-replica", "join-replica-says"]
        }
        Phase::JoinFailed => ["join-failed", "join-failed-says"],
        Phase::SlotsOpen if is_atomic => ["move-begins", "move-begins-atomic"],
        Phase::SlotsOpen => ["move-begins", "move-begins-says"],
        Phase::NewOwner if is_atomic => ["move-owner", "move-owner-atomic"],
        Phase::NewOwner => ["move-owner", "move-owner-says"],
        Phase::Moved => ["move-done", "move-done-says"],
        Phase::MoveUnconfirmed => ["move-unconfirmed", "move-unconfirmed-says"],
        Phase::MoveStopped => ["move-stopped", "move-stopped-says"],
    };
    let args = [
        ("who", run.name_of(operation.node).into()),
        ("other", run.name_of(other).into()),
        ("count", count.into()),
        ("slots", with_separators(count).into()),
    ];
    ids.map(|id| text(lang, id, &args))
}
