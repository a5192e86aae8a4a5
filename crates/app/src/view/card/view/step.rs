//! Builds the card about the run that accompanies a lesson's step: the current event, or the Details page.
//!
//! It withholds whatever would answer the step's question.

use super::source::{Draft, Source};
use super::{describe, details, diagnosis};
use crate::controls::view::node_actions::allows;
use crate::formats::part_view::{Control, Pace};
use crate::learning::flow::design::shows_board;
use crate::lessons::PartPhase;
use crate::simulation::narration::current_story::NarrationItem;
use crate::view::card::subject::{Candidate, Subject};
use slotlab_ui_protocol::messages::{Message, PlaybackMessage};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::Section;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardKind, CardPlacement};
use slotlab_ui_protocol::view::rich::Rich;

/// The card for the open step. `None` if any information about the run would give away an answer.
#[inline(never)]
pub(super) fn draw(source: &Source<'_>, candidates: &[Candidate]) -> Option<Draft> {
    let (session, lessons) = (source.session, &source.session.lessons);
    if lessons.hides_cause() {
        return None;
    }
    let mut events = candidates.iter().filter(|it| is_event(source, it));
    let event = events.find_map(|it| describe(source, *it));
    let is_exercise =
        lessons.active.iter().any(|at| matches!(at.phase, PartPhase::Working | PartPhase::Solved));
    let has_details = is_exercise && !lessons.withholds_explanations();
    if has_details && (source.shows_details || session.controls.diagnosis.is_requested) {
        let start = || Some(super::results::start(source));
        let mut draft = diagnosis::draw(source).or(event).or_else(start)?;
        draft.card.actions.clear();
        draft.card.details = Some(details::draw(source, &draft, [].into_iter()));
        return Some(draft);
    }
    // A solved step's own result takes the place of the event, unless that has a comparison.
    let has_result = session.lesson_state().part().is_some_and(|it| it.rule.is_some())
        && lessons.active.iter().any(|at| at.phase == PartPhase::Solved);
    let has_comparison = |it: &Draft| {
        matches!(it.card.block, Some(Block::Comparison(_))) && session.sections().has(Section::ModN)
    };
    let mut draft = match event.filter(|it| !has_result || has_comparison(it)) {
        Some(event) => shortened(source, event),
        None if has_details => Draft::default(),
        None => return None,
    };
    let is_shown = draft.card.kind != CardKind::Start;
    draft.card.placement = if is_shown { CardPlacement::InStep } else { CardPlacement::BehindStep };
    draft.card.has_details_link = has_details && !shows_board(session);
    Some(draft)
}

/// Whether the step may report this subject. The step's own setup is not reported, except for a partition that still
/// exists.
fn is_event(source: &Source<'_>, candidate: &Candidate) -> bool {
    let lessons = &source.session.lessons;
    let Some(at) = &lessons.active else { return false };
    let is_acting =
        matches!(at.phase, PartPhase::Watching(_) | PartPhase::Working | PartPhase::Solved);
    let is_new = at.part_start().is_some_and(|begin| begin.at < candidate.at);
    let is_watching = matches!(at.phase, PartPhase::Watching(_));
    let is_reported = match candidate.subject {
        Subject::Partition => return is_acting && source.session.screen().has_node_menu,
        Subject::Chapter { .. } => !lessons.hides_replicas(),
        // A summary has the figures that a graded question may ask for.
        _ if lessons.has_graded_questions() => false,
        Subject::Outcome { .. } | Subject::LostWrites => !lessons.hides_replicas(),
        Subject::Operation { .. } => !lessons.ignores_operations(),
        // A form and the prompt show their own replies.
        Subject::Keys => source.session.sections().has(Section::AddKeys),
        Subject::Traffic => source.session.sections().has(Section::Traffic),
        // The ring and the Requests view draw a pin's request themselves.
        Subject::Request => {
            let (session, view) = (source.session, source.session.navigation.view());
            session.controls.pins.selected().is_some()
                && !matches!(view, StageKind::Ring | StageKind::Requests)
        }
        Subject::Removal(_) | Subject::Action(_) | Subject::Remedy | Subject::ReplicaMove(_) => {
            let screen = source.session.screen();
            !is_watching && (screen.has_bar() || screen.has_node_menu) && !lessons.hides_replicas()
        }
        Subject::Start | Subject::Changes => false,
    };
    is_acting && is_new && is_reported && !lessons.awaits_answer() && !shows_board(source.session)
}

/// Shortens an event's card to what the step's pace narrates and the task needs, because the step's own text comes
/// first.
fn shortened(source: &Source<'_>, mut draft: Draft) -> Draft {
    let (session, pace) = (source.session, source.session.lessons.pace());
    let is_working = session.lessons.active.iter().any(|at| at.phase == PartPhase::Working);
    draft.shorten();
    let card = &mut draft.card;
    let is_narrated = match card.kind {
        CardKind::Chapter | CardKind::Summary => pace.is_none_or(Pace::is_narrated),
        CardKind::Change | CardKind::Partition => false,
        _ => true,
    };
    if !is_narrated {
        card.text = Rich::default();
    }
    card.block.take_if(|block| match block {
        Block::Voters(_) => !is_narrated,
        Block::Comparison(_) => !session.sections().has(Section::ModN),
        Block::ClientSide if session.lessons.allows(Control::Pins) => true,
        Block::ClientSide => {
            !allows(session, Section::CutNetwork) || !session.screen().has_node_menu
        }
        _ => true,
    });
    card.actions.retain(|it| !it.style.is_main());
    let can_skip =
        pace == Some(Pace::Step) || pace == Some(Pace::Slow) && card.is_running && is_working;
    if can_skip && matches!(session.side_card(), Some(NarrationItem::Chapter(..))) {
        draft.add(
            source.button("lesson-skip-ahead", Message::Playback(PlaybackMessage::Continue)),
            ActionStyle::Main,
        );
    }
    draft
}
