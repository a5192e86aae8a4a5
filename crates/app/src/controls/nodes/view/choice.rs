//! The buttons of a step that waits for the user: a master for a replica, or the next key of open slots.

use super::drag;
use crate::controls::cluster_commands::{self, cli, comment, in_shell};
use crate::controls::nodes::cluster::Blocker;
use crate::controls::nodes::view::layout_buttons::{LayoutButtons, button};
use crate::controls::{drain, open_slots};
use crate::numbers::with_separators;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::is_reachable;
use crate::simulation::run::operations::sample::{Transfer, open_transfers, running_manager};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::World;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::nodes_panel::{Choice, NodesMessage};

pub(super) fn draw(builder: &LayoutButtons<'_>, run: &Run) -> Option<Choice> {
    match (builder.session.controls.nodes.held, builder.blocker) {
        (Some((replica, _)), _) => masters_for(builder, run, replica),
        (None, Some(Blocker::OpenSlots)) => {
            next_key(builder, run, open_transfers(run.world()).first()?)
        }
        (None, _) => None,
    }
}

fn masters_for(builder: &LayoutButtons<'_>, run: &Run, replica: ContainerIx) -> Option<Choice> {
    let (lang, world) = (builder.session.page.lang, run.world());
    let current_master = world.container_of_any_id(world.node(replica)?.cluster().my_master()?)?;
    let args =
        [("who", run.name_of(replica).into()), ("master", run.name_of(current_master).into())];
    let is_only_replica = drain::replicas(world, current_master).count() == 1;
    let id = if is_only_replica { "nodes-replica-only" } else { "nodes-replica-copies" };
    let drop_message = |master| Ok(Message::Nodes(NodesMessage::DropReplica(master)));
    let target = |ix| {
        button(
            run.name_of(ix),
            drop_message(Some(ix)),
            cluster_commands::replicate(world, replica, ix),
        )
    };
    let targets = drag::targets(builder.session, run, replica).ok()?.into_iter().map(target);
    Some(Choice {
        title: text(lang, "nodes-replica-choose", &args),
        text: text(lang, id, &args),
        buttons: targets
            .chain([button(builder.word("nodes-cancel"), drop_message(None), None)])
            .collect(),
    })
}

fn next_key(builder: &LayoutButtons<'_>, run: &Run, transfer: &Transfer) -> Option<Choice> {
    let (lang, world, Transfer { from, to, slots }) =
        (builder.session.page.lang, run.world(), transfer);
    let next = open_slots::next_key(world, transfer);
    let count = |ix| {
        let keyspace = world.node(ix)?.keyspace();
        Some(slots.iter().map(|slot| keyspace.count_in_slot(slot)).sum::<usize>())
    };
    let mut args = vec![
        ("from", run.name_of(*from).into()),
        ("to", run.name_of(*to).into()),
        ("count", usize::from(slots.len()).into()),
        ("slots", with_separators(slots.len().into()).into()),
        ("first", slots.iter().next()?.to_string().into()),
    ];
    let title = text(lang, "nodes-open-title", &args);
    if let Some(node) = [*from, *to].into_iter().find(|ix| !is_reachable(world, *ix)) {
        let text = Blocker::Unreachable(node).text(builder.session);
        return Some(Choice { title, text, buttons: Vec::new() });
    }
    let (remaining, moved) = (count(*from)?, count(*to)?);
    args.extend([
        ("moved", with_separators(moved).into()),
        ("total", with_separators(remaining + moved).into()),
    ]);
    args.extend(next.as_ref().map(|(key, _)| ("key", cluster_commands::quote_word(key).into())));
    let mut description =
        text(lang, if next.is_some() { "nodes-open-keys" } else { "nodes-open-empty" }, &args);
    let source = world.node(*from)?.cluster();
    if next.is_some() && slots.iter().all(|slot| source.migrating(slot).is_some()) {
        description = format!("{description} {}", text(lang, "nodes-open-ask", &args));
    }
    let command = next.map(|(_, line)| in_shell(world, *from, &line));
    let step = command.is_some().then_some(Message::Nodes(NodesMessage::MoveNextKey));
    let step = step.ok_or_else(|| builder.word("nodes-no-key-left"));
    let finish = Ok(Message::Nodes(NodesMessage::FinishMove));
    let buttons = vec![
        button(builder.word("nodes-next-key"), step, command),
        button(builder.word("nodes-finish"), finish, finish_commands(lang, world, transfer)?),
    ];
    Some(Choice { title, text: description, buttons })
}

/// CLUSTER SETSLOT for each slot of a transfer, as one shell command.
pub(super) fn set_slots(
    world: &World,
    node: ContainerIx,
    transfer: &Transfer,
    state: &str,
) -> String {
    let command = |slot: &str| format!("{} cluster setslot {slot} {state}", cli(world, node));
    match &transfer.slots.ranges()[..] {
        [(first, last)] if first == last => command(&first.to_string()),
        ranges => {
            let lists: Vec<String> =
                ranges.iter().map(|(first, last)| format!("$(seq {first} {last})")).collect();
            format!("for slot in {}; do {}; done", lists.join(" "), command("$slot"))
        }
    }
}

/// The commands that end a transfer. Only the first MIGRATE is spelled out.
pub(super) fn finish_commands(
    lang: Lang,
    world: &World,
    transfer: &Transfer,
) -> Option<Vec<String>> {
    let migrate = open_slots::next_key(world, transfer).map(|(_, line)| {
        [in_shell(world, transfer.from, &line), comment(lang, "commands-more-keys", "")]
    });
    let state = format!("node {}", world.node_id(transfer.to)?);
    let assign = [transfer.to, transfer.from].map(|node| set_slots(world, node, transfer, &state));
    Some(migrate.into_iter().flatten().chain(assign).collect())
}

pub(super) fn stop_commands(lang: Lang, run: &Run) -> Vec<String> {
    let world = run.world();
    let transfers = open_transfers(world);
    if transfers.is_empty() || running_manager(world).is_some() {
        return vec![comment(lang, "commands-interrupt", "")];
    }
    let mut commands = Vec::new();
    for transfer in &transfers {
        let Some(target) = world.node(transfer.to) else { continue };
        let slots = transfer.slots.iter().filter(|it| target.keyspace().has_keys_in(*it)).collect();
        let begun = Transfer { slots, ..*transfer };
        let untouched = Transfer { slots: transfer.slots.without(&begun.slots), ..*transfer };
        if !untouched.slots.is_empty() {
            commands.extend(
                [begun.from, begun.to].map(|it| set_slots(world, it, &untouched, "stable")),
            );
        }
        if !begun.slots.is_empty() {
            commands.extend(finish_commands(lang, world, &begun).unwrap_or_default());
        }
    }
    commands
}
