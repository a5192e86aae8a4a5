//! Builds the partition card beside the ring. It shows which nodes are cut off, what they can still do, and how to heal
//! the partition. While a partition is being drawn, it shows instructions instead.

use slotlab_ui_protocol::view::button::Button;

use super::partition_effects::PartitionExplainer;
use crate::Session;
use crate::controls::network_commands;
use crate::controls::partition_draft::PartitionDraft;
use crate::simulation::client_side;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::playback::view::buttons::is_past;
use crate::simulation::run::Run;
use crate::simulation::run::view::blocked_links::BlockedLinks;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::{Arg, Lang, seconds, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::partition::{
    CutDirection, PartitionEffect, PartitionMessage, Scope,
};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::disc::Disc;
use slotlab_ui_protocol::view::partition::PartitionNote;
use slotlab_ui_protocol::view::stage::Stage;

/// Builds the card if a partition exists or is being drawn.
pub fn draw(session: &Session, members: &Members, stage: &Stage) -> Option<PartitionNote> {
    match &session.controls.partition_draft {
        Some(draft) => Some(draft_card(session, draft, stage)),
        None => Some(existing_partition_card(
            session,
            session.run.as_ref()?,
            members,
            &session.active_partition()?,
        )),
    }
}

/// The shell commands equivalent to the card's first button, which creates or heals the partition.
pub(crate) fn commands(session: &Session) -> Vec<String> {
    let Some(run) = &session.run else { return Vec::new() };
    let rule = match &session.controls.partition_draft {
        Some(draft) => (!draft.marked.is_empty()).then(|| draft.cut().rule()),
        None => run.world().rules().find(|rule| NetworkPartition::of(rule).is_some()).cloned(),
    };
    let (lang, is_added) = (session.page.lang, session.controls.partition_draft.is_some());
    rule.iter().map(|rule| network_commands::of(lang, run, rule, is_added)).collect()
}

fn partition_message(msg: PartitionMessage) -> Option<Message> {
    Some(Message::Partition(msg))
}

/// Builds the option rows for effect, direction and scope. `pair` holds the node names if there are exactly two. During
/// drawing the scope row is shown even before two nodes are marked.
fn choices(
    lang: Lang,
    (effect, direction, scope): (Option<PartitionEffect>, CutDirection, Scope),
    pair: Option<(String, String)>,
    is_drawing: bool,
) -> Vec<Vec<Button>> {
    let choice = |label, msg: PartitionMessage, is_chosen| Button {
        is_on: is_chosen,
        ..Button::new(label, Message::Partition(msg))
    };
    let labelled = |id, msg, is_chosen| choice(word(lang, id), msg, is_chosen);
    let effect_buttons = [
        (PartitionEffect::Block, "harm-stop"),
        (PartitionEffect::Delay, "harm-slow"),
        (PartitionEffect::PacketLoss, "harm-lose"),
    ];
    let effect_buttons = effect_buttons
        .map(|(option, id)| labelled(id, PartitionMessage::Effect(option), Some(option) == effect));
    let direction_buttons = match &pair {
        Some((one, other)) if scope == Scope::Pair => {
            let direction_buttons = [CutDirection::Both, CutDirection::Out, CutDirection::In];
            direction_buttons.map(|option| {
                choice(
                    option.between(one, other),
                    PartitionMessage::Direction(option),
                    option == direction,
                )
            })
        }
        _ => [
            (CutDirection::Both, "way-both"),
            (CutDirection::Out, "way-out"),
            (CutDirection::In, "way-in"),
        ]
        .map(|(option, id)| labelled(id, PartitionMessage::Direction(option), option == direction)),
    };
    let mut rows = vec![effect_buttons.to_vec(), direction_buttons.to_vec()];
    if is_drawing || pair.is_some() {
        let scopes = [(Scope::Others, "scope-others"), (Scope::Pair, "scope-pair")];
        let mut scopes = scopes
            .map(|(option, id)| labelled(id, PartitionMessage::Scope(option), option == scope));
        scopes[1].message = scopes[1].message.take().filter(|_| pair.is_some());
        rows.push(scopes.to_vec());
    }
    rows
}

fn direction_description(
    lang: Lang,
    direction: CutDirection,
    effect: Option<PartitionEffect>,
) -> String {
    match (direction, effect) {
        (_, Some(PartitionEffect::Delay)) => word(lang, "harm-slow-says"),
        (_, Some(PartitionEffect::PacketLoss)) => word(lang, "harm-lose-says"),
        (CutDirection::Both, _) => word(lang, "way-both-says"),
        (CutDirection::Out | CutDirection::In, _) => word(lang, "way-one-says"),
    }
}

fn draft_card(session: &Session, draft: &PartitionDraft, stage: &Stage) -> PartitionNote {
    let lang = session.page.lang;
    // A disc that represents a whole shard is named with the number of its other nodes.
    let name = |disc: &Disc| match disc.count {
        Some(count) => {
            let args = [("name", Arg::from(disc.name.as_str())), ("count", (count - 1).into())];
            text(lang, "line-shard", &args)
        }
        None => disc.name.clone(),
    };
    let marked = stage.discs.iter().filter(|disc| draft.marked.contains(&disc.ix));
    let names: Vec<String> = marked.map(name).collect();
    let has_shards = stage.discs.iter().any(|disc| disc.count.is_some());
    let marked: Vec<ContainerIx> = draft.marked.iter().copied().collect();
    let pair = session.run.as_ref().and_then(|run| pair_names(run, &marked));
    let action_button = |id, msg: PartitionMessage, is_enabled: bool| Button {
        label: word(lang, id),
        message: partition_message(msg).filter(|_| is_enabled),
        ..Button::default()
    };
    PartitionNote {
        drawing: true,
        since: word(lang, "line-name"),
        title: word(lang, "line-title"),
        text: word(lang, if has_shards { "line-how-shards" } else { "line-how" }),
        keyboard_help: word(lang, if has_shards { "line-keys-shards" } else { "line-keys" }),
        past_warning: if is_past(session) { word(lang, "line-past") } else { String::new() },
        marked_nodes: if names.is_empty() {
            word(lang, "line-behind-none")
        } else {
            text(lang, "line-behind", &[("who", names.join(", ").into())])
        },
        effect_heading: word(lang, "line-does"),
        choices: choices(lang, (Some(draft.effect), draft.direction, draft.scope()), pair, true),
        direction_description: direction_description(lang, draft.direction, Some(draft.effect)),
        actions: vec![
            action_button("line-cut", PartitionMessage::Apply, !names.is_empty()),
            action_button("line-cancel", PartitionMessage::Draw, true),
        ],
        clients: Vec::new(),
    }
}

fn existing_partition_card(
    session: &Session,
    run: &Run,
    members: &Members,
    partition: &NetworkPartition,
) -> PartitionNote {
    let lang = session.page.lang;
    let action_button = |id, msg| Button {
        label: word(lang, id),
        message: partition_message(msg),
        ..Button::default()
    };
    let pair = pair_names(run, &partition.cut_off);
    let explainer =
        PartitionExplainer { lang, run, members, partition, blocked_links: BlockedLinks::of(run) };
    let (title, text) = explainer.explain();
    let mut actions = vec![action_button("line-move", PartitionMessage::Redraw)];
    // The Failures tab has Restore all and Cut network… for these.
    if !session.has_tab(ControlTab::Failures) {
        actions.insert(0, action_button("line-heal", PartitionMessage::Heal));
        actions.push(action_button("line-another", PartitionMessage::Draw));
    }
    PartitionNote {
        drawing: false,
        since: since_text(session, partition),
        title,
        text,
        keyboard_help: String::new(),
        past_warning: String::new(),
        marked_nodes: String::new(),
        effect_heading: word(lang, "line-does"),
        choices: choices(
            lang,
            (partition.effect, partition.direction, partition.scope),
            pair,
            false,
        ),
        direction_description: direction_description(lang, partition.direction, partition.effect),
        actions,
        clients: explainer.client_replies(),
    }
}

/// The names of `nodes`, if there are exactly two.
fn pair_names(run: &Run, nodes: &[ContainerIx]) -> Option<(String, String)> {
    let &[one, other] = nodes else { return None };
    Some((run.name_of(one), run.name_of(other)))
}

fn since_text(session: &Session, cut: &NetworkPartition) -> String {
    let Some(run) = &session.run else { return String::new() };
    let at = client_side::cut_since(run, cut).map(|at| seconds(run.zero(), at)).unwrap_or_default();
    let others =
        run.world().rules().filter(|rule| NetworkPartition::of(rule).is_some()).count() - 1;
    text(session.page.lang, "line-since", &[("at", at.into()), ("others", others.into())])
}
