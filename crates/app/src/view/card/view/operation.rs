//! The cards of a node that joins and of slots that move.

use super::sentences::join;
use super::source::{Draft, Source};
use crate::controls::nodes;
use crate::simulation::narration::operation_text;
use crate::simulation::narration::view::operation::warning;
use crate::simulation::run::operations::{Kind, Phase};
use crate::view::playground::next_message;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardKind};
use slotlab_ui_protocol::view::rich::Rich;

#[inline(never)]
pub(super) fn draw(source: &Source<'_>, story: usize, chapter: usize) -> Option<Draft> {
    let Source { session, run, members, lang, .. } = *source;
    let operation = run.operations().get(story)?;
    let phase = operation.chapters.get(chapter)?.1;
    let [title, description] = operation_text::chapter(lang, run, operation, phase);
    let warning =
        phase.is_last().then(|| warning(lang, run, operation)).flatten().unwrap_or_default();
    let is_latest = run.move_progress().is_some_and(|it| it.started_at == operation.started_at());
    let is_move = matches!(operation.kind, Kind::Migration(_));
    let progress = (is_move && is_latest && phase != Phase::MoveUnconfirmed)
        .then(|| nodes::view::migration(session, members))
        .flatten();
    let mut draft = if let Some(progress) = progress {
        let counts = Rich::of_narration(lang, &join([progress.progress, warning]));
        let mut draft = Draft::new(CardKind::Move, progress.title, counts);
        draft.paragraphs.push(Rich::of_narration(lang, &description));
        draft.card.block = progress.comparison.map(Block::Comparison);
        draft.has_live_counts = progress.is_active;
        if let Some(button) = progress.next_step {
            draft.add(button, ActionStyle::Plain);
        }
        draft
    } else {
        let kind = match (is_move, phase.is_last()) {
            (true, _) => CardKind::Move,
            (false, true) => CardKind::Summary,
            (false, false) => CardKind::Chapter,
        };
        Draft::new(kind, title, Rich::of_narration(lang, &join([description, warning])))
    };
    if draft.card.kind == CardKind::Chapter {
        draft.add(source.button("pace-next", next_message(session)), ActionStyle::Main);
    } else if is_move
        && session.has_tab(ControlTab::Nodes)
        && let Some(stop) = nodes::view::stop_button(session)
    {
        draft.add(stop, ActionStyle::Plain);
    }
    draft.story = Some(story);
    Some(draft)
}
