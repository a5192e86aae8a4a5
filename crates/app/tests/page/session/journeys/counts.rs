//! Checks what the page says about writes: the timeline's counter and marks, and the summary.

use super::findings::{Findings, number_before};
use super::writes::{Write, count};
use crate::view::View;
use slotlab_app::simulation::run::Run;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::{Action, EntryKind};
use slotlab_ui_protocol::view::story_card::StoryCard;
use slotlab_ui_protocol::view::writes::WriteResult;

/// The timeline merges the marks of writes that are closer than this, and shows the worst.
const MARK_WIDTH_PX: f64 = 6.0;

/// The failed writes in a summary.
#[derive(Clone, Copy, PartialEq, Debug)]
struct Counts {
    rejected: usize,
    unanswered: usize,
    lost: usize,
}

impl Counts {
    fn in_table(card: &StoryCard) -> Counts {
        let value = |label: &str| {
            let row = card.rows.iter().find(|row| row.label.contains(label));
            let row = row.filter(|row| row.value != "not known yet");
            row.map_or(0, |row| row.value.parse().expect("a count"))
        };
        Counts {
            rejected: value("Writes rejected"),
            unanswered: value("without a reply"),
            lost: value("writes lost"),
        }
    }

    fn in_text(text: &str) -> Counts {
        let value = |words| number_before(&text.replace("writes", "write"), words).unwrap_or(0);
        Counts {
            rejected: value("write rejected"),
            unanswered: value("without a reply"),
            lost: value("acknowledged write"),
        }
    }
}

pub(super) fn check(
    run: &Run,
    view: &View,
    figures: Option<StoryCard>,
    writes: &[Write],
    findings: &mut Findings,
) {
    // The timeline shows the writes of all clients, once the application has made one.
    let has_written = writes.iter().any(|write| !write.is_typed && !write.is_open);
    let on_timeline = if has_written { writes } else { &[] };
    counter(view, on_timeline, findings);
    marks(view, on_timeline, findings);
    let lost = count(writes, WriteResult::Lost);
    if let Some(note) = &view.hints.lost_writes {
        findings.require(0 < *lost.end(), "note on lost writes", note.to_text(), &lost);
    }
    if view.caption.urgent.contains("lost") {
        findings.require(0 < *lost.end(), "alert", &view.caption.urgent, &lost);
    }
    if let Some(card) = &figures {
        summary(run, card, &view.caption.text, writes, findings);
    }
}

fn counter(view: &View, writes: &[Write], findings: &mut Findings) {
    let legend = &view.timeline.writes.legend;
    let found = WriteResult::ALL.map(|fate| (fate, count(writes, fate)));
    for (fate, range) in &found {
        let text = legend.iter().find(|(own, _)| own == fate);
        let shown = text.map_or(0, |(_, text)| number_before(text, " ").expect("a count"));
        findings.require(range.contains(&shown), "timeline: counter", legend, &found);
    }
}

fn marks(view: &View, writes: &[Write], findings: &mut Findings) {
    let (timeline, marks) = (&view.timeline, &view.timeline.writes.ticks);
    let is_near = |x: f64, write: &Write| {
        // A typed line waits until redis-cli has connected and reads it.
        let offset = x - timeline.x(write.sent_at);
        offset.abs() <= MARK_WIDTH_PX || write.is_typed && 0.0 < offset
    };
    for write in writes.iter().filter(|write| !write.is_open && timeline.shows(write.sent_at)) {
        let worst = marks.iter().filter(|(x, _)| is_near(*x, write)).map(|(_, fate)| fate).max();
        findings.require(write.fates.iter().min() <= worst, "timeline: missing mark", worst, write);
    }
    for (x, fate) in marks {
        let near: Vec<&Write> = writes.iter().filter(|write| is_near(*x, write)).collect();
        let holds = near.iter().any(|write| write.fates.contains(fate));
        findings.require(holds, "timeline: wrong mark", fate, near);
    }
}

fn summary(
    run: &Run,
    card: &StoryCard,
    aria_label: &str,
    writes: &[Write],
    findings: &mut Findings,
) {
    let (table, copied) = (Counts::in_table(card), Counts::in_text(&card.plain_text));
    findings.require(copied == table, "summary: copied text against table", copied, table);
    // Rewound into its failure, a summary keeps the final counts while the caption tells the chapter.
    if run.world().now() < run.timeline().horizon() && aria_label != card.plain_text {
        return;
    }
    let aria_label = Counts::in_text(aria_label);
    findings.require(aria_label == table, "summary: spoken text against table", aria_label, table);
    // Commands cannot tell which of several faults made a write fail, so then the totals are upper bounds.
    let faults =
        run.log().iter().filter(|it| matches!(&it.kind, EntryKind::Action(it) if is_fault(it)));
    let is_only = faults.count() == 1 && run.stories().all().count() == 1;
    for (kind, shown, fate) in [
        ("summary: rejected", table.rejected, WriteResult::Refused),
        ("summary: unanswered", table.unanswered, WriteResult::Unanswered),
        ("summary: lost", table.lost, WriteResult::Lost),
    ] {
        let found = count(writes, fate);
        let holds = if is_only { found.contains(&shown) } else { shown <= *found.end() };
        findings.require(holds, kind, shown, found);
    }
    let own = count(writes.iter().filter(|it| is_only_in(run, card.story, it)), WriteResult::Lost);
    findings.require(*own.start() <= table.lost, "summary: lost in its slots", table.lost, own);
    let opening: String = card.began.iter().map(|piece| piece.text.as_str()).collect();
    let claims_loss = opening.contains(" lost.");
    findings.require(
        !claims_loss || 0 < table.lost,
        "summary: sentence against table",
        opening,
        table,
    );
}

/// Whether this failure concerns the write's slot, and no other does.
fn is_only_in(run: &Run, story: usize, write: &Write) -> bool {
    let slot = Slot::of(write.key.as_bytes());
    run.stories().all().enumerate().all(|(index, it)| {
        it.slots.iter().any(|&(first, last)| (first..=last).contains(&slot)) == (index == story)
    })
}

fn is_fault(action: &Action) -> bool {
    use Action::*;
    matches!(action, Kill(_) | KillProcess(_) | Crash(_) | Terminate(_) | Stop(_) | Restart(_))
        || matches!(action, Pause(_) | LosePower(_) | Clock { .. } | Rule(_) | Command { .. })
}
