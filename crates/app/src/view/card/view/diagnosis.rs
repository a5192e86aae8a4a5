//! The card of an outage: its first cause and the best remedy. Details has the evidence and the other remedies.

use super::sentences::join;
use super::source::{Draft, Source, action};
use crate::controls::diagnosis::view::remedy_commands;
use slotlab_common::i18n::{text, word};
use slotlab_engine::diagnosis::{Cause, DiagnosisFormatter};
use slotlab_ui_protocol::messages::{Message, PageMessage, ShareMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, Block, CardAction, CardKind, CardMessage};
use slotlab_ui_protocol::view::diagnosis::{DiagnosisMessage, RemediesView, RemedyResult};
use slotlab_ui_protocol::view::rich::Rich;

pub(super) fn draw(source: &Source<'_>) -> Option<Draft> {
    source.view.diagnosis.as_ref()?.card.as_ref().and_then(|_| open(source))
}

#[inline(never)]
fn open(source: &Source<'_>) -> Option<Draft> {
    let (run, lang, view) = (source.run, source.lang, source.view.diagnosis.as_ref()?);
    let (card, diagnosis) = (view.card.as_ref()?, run.diagnosis());
    let title =
        DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) }.title(diagnosis.causes().next()?);
    let description = join([card.findings.first()?.cause.clone(), card.waiting.clone()]);
    let mut draft = Draft::new(CardKind::Diagnosis, title, Rich::of(&description));
    // Votes explain nothing while no server runs.
    if run.world().nodes().next().is_none() {
        draft.card.title = word(lang, "card-all-down");
        draft.card.text = Rich::of(&word(lang, "card-all-down.says"));
    }
    draft.card.label.clone_from(&view.title);
    if let Some(remedies) = &card.remedies {
        add_remedy(source, remedies, &mut draft);
    } else if let Some(command) = &card.command {
        draft.card.block = card.next_step.last().cloned().map(Block::Paragraph);
        let copy =
            source.button("down-copy-command", Message::Share(ShareMessage::Copy(command.clone())));
        draft.add(Button { commands: vec![command.clone()], ..copy }, ActionStyle::Main);
        draft.add(
            source.button(
                "down-paste-output",
                Message::Page(PageMessage::Dialog(Some(Dialog::Paste))),
            ),
            ActionStyle::Plain,
        );
    } else if card.offers_trials {
        draft.add(
            source.button("down-try", Message::Diagnosis(DiagnosisMessage::Try)),
            ActionStyle::Main,
        );
    } else {
        let advice = join(card.next_step.iter().chain(&card.notes).cloned());
        draft.card.block = (!advice.is_empty()).then_some(Block::Paragraph(advice));
    }
    Some(draft)
}

/// The card of a figure whose nodes have lost the network that they shared. No node's own story shows that cause.
pub(super) fn shared_network(source: &Source<'_>) -> Option<Draft> {
    let (run, lang) = (source.run, source.lang);
    run.world().nodes().find(|(ix, _)| run.world().has_lost_network(*ix))?;
    let (diagnosis, formatter) =
        (run.diagnosis(), DiagnosisFormatter { lang, name: &|ix| run.name_of(ix) });
    let cause = diagnosis.causes().find(|it| matches!(it, Cause::SharedNetwork { .. }))?;
    Some(Draft::new(CardKind::Diagnosis, formatter.title(cause), Rich::of(&formatter.cause(cause))))
}

/// Adds the selected remedy, or else the best one. The best is only named once all have been tried.
fn add_remedy(source: &Source<'_>, remedies: &RemediesView, draft: &mut Draft) {
    let lang = source.lang;
    let is_ranked = source.session.remedies().is_some();
    let selected = remedies.rows.iter().find(|it| Some(it.id) == remedies.selected);
    let row = selected.or(remedies.rows.first().filter(|_| is_ranked));
    let trying = word(lang, "card-trying");
    let button = |id, message: fn(u32) -> DiagnosisMessage| Button {
        label: word(lang, id),
        message: row.map(|it| Message::Diagnosis(message(it.id))),
        reason: if row.is_none() { trying.clone() } else { String::new() },
        ..Button::default()
    };
    let commands = row.map(|it| remedy_commands(source.session, source.run, it.id));
    let apply = Button {
        commands: commands.unwrap_or_default(),
        ..button("down-apply", DiagnosisMessage::Apply)
    };
    let watch = button("card-watch", DiagnosisMessage::Watch);
    let is_harmful =
        row.is_some_and(|it| matches!(it.result, RemedyResult::Doubtful | RemedyResult::Fails));
    let [main, other] = if is_harmful { [watch, apply] } else { [apply, watch] };
    draft.add(main, ActionStyle::Main);
    draft.add(other, ActionStyle::Plain);
    if let other_count @ 1.. = remedies.rows.len().saturating_sub(1) {
        let label = text(lang, "card-other-remedies", &[("count", other_count.into())]);
        draft.add(
            Button::new(label, Message::Card(CardMessage::ShowDetails(true))),
            ActionStyle::Plain,
        );
    }
    draft.card.block = Some(row.cloned().map_or(Block::Paragraph(trying), Block::Remedy));
    draft.card.notes.extend((!remedies.notice.is_empty()).then(|| Rich::of(&remedies.notice)));
}

/// The button that brings the diagnosis to the front, if waiting may not help.
pub(super) fn open_action(source: &Source<'_>) -> Option<CardAction> {
    let view = source.view.diagnosis.as_ref().filter(|it| it.has_button || it.card.is_some())?;
    let button = Button::new(view.title.clone(), Message::Diagnosis(DiagnosisMessage::Open));
    Some(action(button, ActionStyle::Plain))
}
