//! The cards of added keys, traffic and other changes, and the one before anything has happened.

use super::sentences::{join, split_off, with_full_stop};
use super::source::{Draft, Source};
use crate::controls::keys::view::result_text;
use crate::controls::keys::{DEFAULT_PATTERN, actions};
use crate::controls::view::node_actions;
use crate::session::screen::panel_placement;
use crate::simulation::narration::view::change_text;
use crate::simulation::narration::view::initial_caption::{
    describe_cluster, has_node_without_cluster,
};
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::changes::Change;
use crate::simulation::run::view::next_step::Advice;
use crate::simulation::run::view::server_state::Members;
use crate::{Notice, Session};
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::ReplicaReason;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::EntrySource;
use slotlab_ui_protocol::messages::{Message, PageMessage, PlaybackMessage};
use slotlab_ui_protocol::page::Panels;
use slotlab_ui_protocol::view::bar::{ControlTab, PanelPlacement, Section};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::card::{ActionStyle, CardKind};
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::rich::{self, Rich};

/// The most important fact about the keys, in two sentences.
pub(super) fn headline(source: &Source<'_>) -> [String; 2] {
    let headline = source.view.data.headline.clone();
    headline.map(|it| [it.lead, it.rest]).unwrap_or_default()
}

/// The card with the progress or the result of adding keys.
pub(super) fn keys(source: &Source<'_>) -> Option<Draft> {
    let (lang, progress) = (source.lang, actions::progress(source.run)?);
    let mut title = Rich::of(&result_text(lang, progress));
    let mut sentences = Vec::new();
    let existing = split_off(&mut title, 1).to_text();
    if !progress.is_running() {
        sentences.extend(actions::failure_texts(lang, progress).into_iter().chain([existing]));
        sentences.extend(headline(source).into_iter().filter(|_| progress.failed.is_empty()));
    }
    let awaits_play = progress.is_running() && source.session.is_paused();
    sentences.extend(awaits_play.then(|| word(lang, "nodes-paused")));
    let mut draft = Draft::new(CardKind::Keys, title.to_text(), Rich::of(&join(sentences)));
    if awaits_play {
        draft.add(
            source.button("toast-play", Message::Playback(PlaybackMessage::TogglePlay)),
            ActionStyle::Main,
        );
    }
    Some(draft)
}

pub(super) fn traffic(source: &Source<'_>) -> Draft {
    let [lead, rest] = headline(source);
    if actions::traffic(source.run).is_none() {
        let title = word(source.lang, "card-traffic-off");
        return Draft::new(CardKind::Traffic, title, Rich::of(&join([lead, rest])));
    }
    let mut draft = Draft::new(CardKind::Traffic, lead, Rich::of(&rest));
    draft
        .paragraphs
        .push(Rich::of(&crate::controls::keys::view::traffic_note(source.lang, source.run)));
    Draft { has_live_counts: true, ..draft }
}

pub(super) fn removal(source: &Source<'_>, node: ContainerIx) -> Draft {
    let args = [("who", source.run.name_of(node).into())];
    let description = rich::text(source.lang, "nodes-removed", &args);
    Draft::new(CardKind::Change, text(source.lang, "nodes-you-removed", &args), description)
}

/// The card after a remedy was applied. It says whether the cluster is healthy again.
pub(super) fn remedy(source: &Source<'_>) -> Option<Draft> {
    let (lang, (_, titles)) = (source.lang, source.session.controls.card.applied_remedy.as_ref()?);
    let title = text(lang, "card-remedy", &[("remedy", titles[lang as usize].as_str().into())]);
    let id = if source.run.diagnosis().is_healthy() {
        "card-remedy.healthy"
    } else {
        "card-remedy.pending"
    };
    Some(Draft::new(CardKind::Change, title, Rich::of(&word(lang, id))))
}

/// A replica that has got another master, and the masters that have no replica now.
pub(super) fn replica_move(source: &Source<'_>, index: usize) -> Option<Draft> {
    let (run, lang, entry) = (source.run, source.lang, &source.run.log()[index]);
    let (EntrySource::Container(replica), Some(ServerEvent::BecameReplica { master, why })) =
        (entry.source, entry.server_event())
    else {
        return None;
    };
    let args = [
        ("who", run.name_of(replica).into()),
        ("master", run.name_of(run.world().container_of_any_id(*master)?).into()),
    ];
    let id = if *why == ReplicaReason::Migrated {
        "card-replica-migrated"
    } else {
        "card-replica-moved"
    };
    let without_replica =
        run.world().availability().owners().into_iter().filter(|it| run.replica_of(*it).is_none());
    let without_replica: Vec<_> = without_replica.map(|it| run.name_of(it)).collect();
    let warning = without_replica.first().map(|first| {
        text(
            lang,
            "card-without-replica",
            &[("who", first.as_str().into()), ("others", (without_replica.len() - 1).into())],
        )
    });
    let description = join([text(lang, &format!("{id}.says"), &args)].into_iter().chain(warning));
    Some(Draft::new(CardKind::Change, text(lang, id, &args), Rich::of(&description)))
}

/// The card that lists what has changed since the last baseline. `None` if nothing has.
#[inline(never)]
pub(super) fn changes(source: &Source<'_>) -> Option<Draft> {
    let Source { run, lang, .. } = *source;
    let changes = run.changes_since(run.last_baseline()?);
    let mut sentences = changes.iter().map(|it| change_text::sentence(lang, run, it));
    let title = sentences.next()?;
    let draft = Draft::new(
        CardKind::Change,
        title,
        Rich::of(&join(sentences.chain([with_full_stop(&source.view.data.status)]))),
    );
    Some(Draft { has_live_counts: true, ..draft })
}

/// The keys that the servers have removed by themselves since the last action, as a note under its result.
pub(super) fn removed_keys(source: &Source<'_>) -> Option<Rich> {
    let Source { run, lang, .. } = *source;
    let changes = run.changes_since(run.last_baseline()?);
    let removed =
        changes.iter().filter(|it| matches!(it, Change::Evicted { .. } | Change::Expired { .. }));
    let note = join(removed.map(|it| change_text::sentence(lang, run, it)));
    (!note.is_empty()).then(|| Rich::of(&note))
}

/// The card of the action whose entry is at `index` in the run's log.
pub(super) fn action(source: &Source<'_>, index: usize) -> Option<Draft> {
    let title = log_sentence::of(source.lang, source.run, &source.run.log()[index])?;
    let has_cluster = !source.run.world().availability().owners().is_empty();
    let state = match source.run.key_census().total().total() {
        0 if has_cluster && has_node_without_cluster(source.run) => {
            with_full_stop(&source.view.top_bar.state)
        }
        0 => describe_cluster(source.lang, source.run),
        _ => join(headline(source)),
    };
    let draft = Draft::new(CardKind::Change, title, Rich::of(&state));
    Some(Draft { has_live_counts: true, ..draft })
}

/// The card that is shown before anything has happened.
pub(super) fn start(source: &Source<'_>) -> Draft {
    let Source { session, run, view, lang, .. } = *source;
    let [lead, rest] = headline(source);
    let is_serving = 0 < run.world().availability().served();
    if !is_serving || lead.is_empty() {
        return Draft::new(
            CardKind::Start,
            view.top_bar.state.clone(),
            Rich::of(&describe_cluster(lang, run)),
        );
    }
    let mut draft = Draft::new(CardKind::Start, lead, Rich::of(&rest));
    let can_add = session.screen().offers(ControlTab::Keys, Section::AddKeys);
    if can_add
        && run.key_census().total().total() == 0
        && let Some(button) = add_keys_button(source)
    {
        draft.add(button, ActionStyle::Main);
    }
    add_course_offer(source, &mut draft);
    draft
}

pub(super) fn add_keys_button(source: &Source<'_>) -> Option<Button> {
    let keys = KeySet::parse(DEFAULT_PATTERN).ok()?;
    let label = text(source.lang, "step-add-button", &[("count", u64::from(keys.count()).into())]);
    let message = Message::Keys(KeysMessage::AddPattern(DEFAULT_PATTERN.into()));
    Some(Button {
        commands: actions::add_commands(source.run, &keys),
        ..Button::new(label, message)
    })
}

pub(super) fn add_course_offer(source: &Source<'_>, draft: &mut Draft) {
    if let Some(offer) = &source.view.course.offer {
        let button = offer.button.clone();
        draft.add(button, ActionStyle::Course);
    }
}

/// The card that says why the last press had no effect. `None` if the card is covered; the notice shows the reason
/// then.
pub(super) fn refusal(source: &Source<'_>) -> Option<Draft> {
    let session = source.session;
    let is_refusal = session.notice.iter().any(Notice::is_refusal);
    let is_covered = panel_placement(session) != PanelPlacement::Column
        || session.page.dialog.is_some()
        || session.page.open != Panels::default()
        || session.controls.partition_draft.is_some();
    let text = source.view.notice.as_ref().filter(|_| is_refusal && !is_covered)?;
    let mut draft =
        Draft::new(CardKind::Refusal, word(source.lang, "card-refusal"), Rich::of(text));
    draft.add(source.button("card-back", Message::Page(PageMessage::Dismiss)), ActionStyle::Plain);
    Some(draft)
}

/// The card of a lab whose files have not started.
pub(super) fn without_run(session: &Session, members: &Members) -> Draft {
    let lang = session.page.lang;
    let title = word(lang, "card-set-up");
    match node_actions::advice(session, members) {
        Some(advice) => of_advice(title, advice),
        None => Draft::new(CardKind::Start, title, Rich::of(&word(lang, "notice-nothing-to-run"))),
    }
}

/// Shows advice on an unfinished setup in place of a less informative card. Returns the chosen card and the outranked
/// one.
pub(super) fn or_advice(source: &Source<'_>, mut latest: Draft) -> (Draft, Option<Draft>) {
    let Some(advice) = node_actions::advice(source.session, source.members) else {
        return (latest, None);
    };
    let has_cluster = 0 < source.run.world().availability().served();
    let title = word(source.lang, if has_cluster { "card-new-server" } else { "card-set-up" });
    let mut advice = of_advice(title, advice);
    if has_cluster {
        // A tour takes the place of a card of the kind `Start`.
        advice.card.kind = CardKind::Change;
    }
    let is_operation = latest.story.is_some_and(|it| source.run.operations().get(it).is_some());
    match latest.card.kind {
        CardKind::Start | CardKind::Change => (advice, None),
        _ if !has_cluster => (advice, Some(latest)),
        CardKind::Summary if is_operation => {
            latest.card.actions.append(&mut advice.card.actions);
            (latest, None)
        }
        _ => (latest, Some(advice)),
    }
}

fn of_advice(title: String, advice: Advice) -> Draft {
    let mut draft = Draft::new(CardKind::Start, title, Rich::of(&advice.text));
    for (index, button) in advice.buttons.into_iter().enumerate() {
        let commands = button.commands.iter().map(|it| format!("`{it}`"));
        let explanation = Rich::from_markup(&join(commands.chain([button.description.clone()])));
        draft.paragraphs.extend(Some(explanation).filter(|it| !it.0.is_empty()));
        draft.add(button, if index == 0 { ActionStyle::Main } else { ActionStyle::Plain });
    }
    draft
}
