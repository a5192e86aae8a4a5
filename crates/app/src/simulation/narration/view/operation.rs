//! Builds the names of the chapters and the summary for a node join or a slot migration.

use crate::numbers::with_separators;
use crate::simulation::narration::operation_text::chapter;
use crate::simulation::run::Run;
use crate::simulation::run::operations::migration::Migration;
use crate::simulation::run::operations::sample::{Transfer, slot_count};
use crate::simulation::run::operations::{Kind, Operation, Phase};
use crate::simulation::run::view::open_slots::why_not_fixable;
use slotlab_common::i18n::{Lang, StoryPiece, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::phase::StoryPhase;
use slotlab_ui_protocol::view::story_card::{FigureRow, StoryCard};

/// The most pairs of masters that a summary lists.
const MAX_TRANSFERS: usize = 8;
/// The most masters whose slot counts a summary lists.
const MAX_OWNERS: usize = 8;

/// The symbol and the short name of a chapter.
pub(crate) fn label(lang: Lang, phase: Phase) -> (StoryPhase, String) {
    let (symbol, id) = match phase {
        Phase::Handshake => (StoryPhase::Handover, "phase-handshake"),
        Phase::Known => (StoryPhase::Migrated, "phase-gossip"),
        Phase::JoinedAsMaster | Phase::JoinedAsReplica(_) => (StoryPhase::Served, "phase-joined"),
        Phase::SlotsOpen => (StoryPhase::Handover, "phase-migrating"),
        Phase::NewOwner => (StoryPhase::Migrated, "phase-new-owner"),
        Phase::Moved => (StoryPhase::Served, "phase-moved"),
        Phase::MoveUnconfirmed => (StoryPhase::Migrated, "phase-unconfirmed"),
        Phase::JoinFailed | Phase::MoveStopped => (StoryPhase::Silence, "phase-stopped"),
    };
    (symbol, word(lang, id))
}

#[inline(never)]
pub(crate) fn summary(lang: Lang, run: &Run, story: usize) -> Option<StoryCard> {
    let operation = run.operations().get(story)?;
    let (_, phase) = operation.end().filter(|(at, _)| !run.has_failure_since(*at))?;
    let [title, description] = chapter(lang, run, operation, phase);
    let description = match &operation.kind {
        Kind::Migration(it) if !it.transfers.is_empty() => {
            format!("{description} {}", owners(lang, run, it))
        }
        Kind::Migration(_) | Kind::Join(_) => description,
    };
    let figures = match &operation.kind {
        Kind::Join(join) => vec![(word(lang, "join-known-by"), with_separators(join.known_by))],
        Kind::Migration(migration) => figures(lang, run, migration),
    };
    let stuck_reason = warning(lang, run, operation).unwrap_or_default();
    let mut lines = vec![title.clone(), description.clone(), stuck_reason.clone()];
    lines.extend(figures.iter().map(|(label, value)| format!("{label}: {value}")));
    lines.retain(|line| !line.is_empty());
    Some(StoryCard {
        story,
        title,
        began: vec![StoryPiece { text: description, at: None }],
        rows: figures.into_iter().map(|(label, value)| plain_row(label, value)).collect(),
        reason: String::new(),
        returned: Vec::new(),
        stuck_reason,
        restore_button: None,
        plain_text: lines.join("\n"),
        key: None,
    })
}

/// A row of the summary card that has no moment to seek to.
pub(crate) fn plain_row(label: String, value: String) -> FigureRow {
    FigureRow {
        label,
        value,
        at: None,
        moment: String::new(),
        is_current: false,
        explanation: String::new(),
    }
}

fn owners(lang: Lang, run: &Run, migration: &Migration) -> String {
    let listed = migration.owners.iter().take(MAX_OWNERS);
    let mut counts: Vec<String> = listed
        .map(|(ix, count)| format!("{}: {}", run.name_of(*ix), with_separators(*count)))
        .collect();
    counts.extend((MAX_OWNERS < migration.owners.len()).then(|| "…".to_owned()));
    text(lang, "move-owners", &[("counts", counts.join(" · ").into())])
}

fn figures(lang: Lang, run: &Run, migration: &Migration) -> Vec<(String, String)> {
    let mut rows = vec![(word(lang, "move-slots"), slot_count(&migration.transfers))];
    let listed = migration.transfers.len().min(MAX_TRANSFERS);
    let (listed, others) = migration.transfers.split_at(listed);
    for Transfer { from, to, slots } in listed {
        rows.push((format!("{} → {}", run.name_of(*from), run.name_of(*to)), slots.len().into()));
    }
    rows.extend((!others.is_empty()).then(|| (word(lang, "move-others"), slot_count(others))));
    rows.extend(migration.keys.map(|keys| (word(lang, "move-keys"), keys)));
    let open = usize::from(migration.open.len());
    rows.extend((0 < open).then(|| (word(lang, "move-left-open"), open)));
    rows.into_iter().map(|(label, count)| (label, with_separators(count))).collect()
}

/// A warning about what a finished operation has left to do: an open slot, or a master without slots or replicas.
pub(crate) fn warning(lang: Lang, run: &Run, operation: &Operation) -> Option<String> {
    let world = run.world();
    let mut masters = match &operation.kind {
        Kind::Join(_) => vec![operation.node],
        Kind::Migration(migration) => match open_slot(lang, run, migration) {
            Some(warning) => return Some(warning),
            None => migration.transfers.iter().map(|transfer| transfer.to).collect(),
        },
    };
    masters.dedup();
    let cluster = |ix: &ContainerIx| world.node(*ix).map(|node| node.cluster());
    masters.retain(|ix| cluster(ix).is_some_and(|it| !it.is_replica() && 1 < it.known_count()));
    if let Some(ix) =
        masters.iter().find(|ix| cluster(ix).is_some_and(|it| it.me().slots().is_empty()))
    {
        let id = if run.replica_of(*ix).is_some() { "new-empty" } else { "join-no-slots" };
        return Some(text(lang, id, &[("who", run.name_of(*ix).into())]));
    }
    // In a cluster that has no replicas at all, a missing replica after a migration is not worth a warning.
    let has_replicas = world.nodes().any(|(_, node)| node.cluster().is_replica());
    let warns_of_replicas = has_replicas || matches!(operation.kind, Kind::Join(_));
    masters.retain(|ix| warns_of_replicas && run.replica_of(*ix).is_none());
    let names: Vec<String> = masters.iter().map(|ix| run.name_of(*ix)).collect();
    let args = [("who", names.join(", ").into()), ("count", names.len().into())];
    (!names.is_empty()).then(|| text(lang, "move-no-replica", &args))
}

fn open_slot(lang: Lang, run: &Run, migration: &Migration) -> Option<String> {
    let (ix, (slot, _)) = run.world().nodes().find_map(|(ix, node)| {
        let mut open = node.cluster().all_migrating().chain(node.cluster().all_importing());
        Some((ix, open.find(|(slot, _)| migration.open.contains(*slot))?))
    })?;
    let description = text(lang, "move-still-open", &[("slot", slot.to_string().into())]);
    if let Some(reason) = why_not_fixable(lang, run, ix) {
        return Some(format!("{description} {reason}"));
    }
    Some(description)
}
