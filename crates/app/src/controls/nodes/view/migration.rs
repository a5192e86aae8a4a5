//! Builds the view of a slot migration's progress, and compares the keys that it moves with those that hash mod N would
//! move.

use super::percent;
use crate::controls::drain::{has_slots, replicas};
use crate::controls::nodes::view::layout_buttons::LayoutButtons;
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::operations::Phase;
use crate::simulation::run::operations::progress::MoveProgress;
use crate::simulation::run::operations::sample::{Transfer, slot_count};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::nodes_panel::{Comparison, ComparisonRow, MigrationView, Role};

pub(super) fn draw(
    builder: &LayoutButtons<'_>,
    run: &Run,
    progress: &MoveProgress<'_>,
    hue: &dyn Fn(ContainerIx) -> String,
) -> Option<MigrationView> {
    let lang = builder.session.page.lang;
    let transfers = progress.planned.as_ref().unwrap_or(&progress.moved);
    let target = transfers.first()?.to;
    let (moved, keys) = (slot_count(&progress.moved), progress.moved_keys);
    let args = [
        ("count", moved.into()),
        ("slots", with_separators(moved).into()),
        ("total", with_separators(slot_count(transfers)).into()),
        ("keyCount", keys.into()),
        ("keys", with_separators(keys).into()),
    ];
    let has_total = progress.is_active() && progress.planned.is_some();
    Some(MigrationView {
        is_active: progress.is_active(),
        title: title(lang, run, progress, transfers),
        progress: text(lang, if has_total { "nodes-progress" } else { "nodes-moved" }, &args),
        comparison: comparison(lang, progress, hue(target)),
        next_step: builder.blocker.is_none().then(|| next_step(builder, run, transfers)).flatten(),
    })
}

fn title(lang: Lang, run: &Run, progress: &MoveProgress<'_>, transfers: &[Transfer]) -> String {
    let (Transfer { from, to, .. }, count) = (&transfers[0], slot_count(transfers));
    let has_left = run.is_removed(*from)
        || run.world().node(*from).is_some_and(|node| node.cluster().known_count() == 1);
    let (id, subject) = match progress.end {
        Some(_) if has_left => ("nodes-title-removed", from),
        Some((_, Phase::MoveStopped)) => ("nodes-title-stopped", to),
        None if progress.planned.is_none() => ("nodes-title-several", to),
        _ if transfers.iter().all(|it| it.to == *to) => ("nodes-title-takes", to),
        _ if transfers.iter().all(|it| it.from == *from) => ("nodes-title-gives", from),
        _ => ("nodes-title-several", to),
    };
    // Rounding gives a new master up to one more slot for each master.
    let divisor =
        (2..=5).find(|divisor| count.abs_diff(usize::from(Slot::COUNT) / divisor) < *divisor);
    let args = [
        ("part", divisor.unwrap_or(0).into()),
        ("count", count.into()),
        ("slots", with_separators(count).into()),
    ];
    let args = [
        ("who", run.name_of(*subject).into()),
        ("share", text(lang, "nodes-share", &args).into()),
        ("state", if progress.is_active() { "active" } else { "ended" }.into()),
    ];
    text(lang, id, &args)
}

fn comparison(lang: Lang, progress: &MoveProgress<'_>, hue: String) -> Option<Comparison> {
    let (baseline, planned) = (progress.baseline, progress.planned.as_ref()?);
    let total = Some(baseline.keys()).filter(|keys| 0 < *keys)?;
    let row = |label, keys, hue| ComparisonRow {
        label,
        keys: with_separators(keys),
        percent: percent(keys, total),
        hue,
    };
    let (before, after) = (baseline.owners.len(), baseline.owners_after(planned).len());
    let args = [("before", before.into()), ("after", after.into())];
    let mut rows = vec![row(word(lang, "nodes-with-slots"), baseline.keys_in(planned), hue)];
    if let Some(keys) = baseline.moved_by_modulo(after) {
        rows.push(row(text(lang, "nodes-with-modulo", &args), keys, "sh-none".to_owned()));
    }
    let even_share = usize::from(Slot::COUNT) * after.saturating_sub(before) / after.max(1);
    let note = if before == after {
        text(lang, "nodes-modulo-fixed", &args)
    } else if slot_count(planned) < even_share * 9 / 10 {
        word(lang, "nodes-modulo-partial")
    } else if before.max(after).is_multiple_of(before.min(after).max(1)) {
        text(lang, "nodes-modulo-multiple", &args)
    } else {
        String::new()
    };
    Some(Comparison {
        title: word(
            lang,
            if progress.is_active() { "nodes-must-move" } else { "nodes-had-to-move" },
        ),
        total: text(lang, "nodes-of-keys", &[("keys", with_separators(total).into())]),
        rows,
        note,
    })
}

/// The suggested follow-up: removing a node that was drained, or adding a replica to a master that received slots.
fn next_step(builder: &LayoutButtons<'_>, run: &Run, transfers: &[Transfer]) -> Option<Button> {
    let (world, sections) = (run.world(), builder.session.sections());
    let label = |id, ix| text(builder.session.page.lang, id, &[("who", run.name_of(ix).into())]);
    let is_member = |ix| world.node(ix).is_some_and(|node| 1 < node.cluster().known_count());
    let mut sources =
        transfers.iter().map(|it| it.from).filter(|_| sections.has(Section::RemoveNode));
    if let Some(drained) = sources.find(|ix| is_member(*ix) && !has_slots(world, *ix)) {
        return Some(Button {
            label: label("nodes-remove-drained", drained),
            ..builder.remove(run, drained)
        });
    }
    let mut targets =
        transfers.iter().map(|it| it.to).filter(|_| sections.has(Section::AddReplica));
    let master =
        targets.find(|ix| has_slots(world, *ix) && replicas(world, *ix).next().is_none())?;
    let add = builder.add("nodes-add-replica", Role::Replica(Some(master)));
    Some(Button { label: label("nodes-add-replica-to", master), ..add })
}
