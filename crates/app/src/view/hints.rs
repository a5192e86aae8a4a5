//! Notes above the narration: lost writes by name, a stopped container's shared network, a removed node,
//! and the client's side of a partition.

use crate::Session;
use crate::simulation::client_side;
use crate::simulation::console::queue::last_line;
use crate::simulation::console::shell::direct::docker_call;
use crate::simulation::explanation::command_before;
use crate::simulation::run::Run;
use crate::simulation::run::log_importance::Importance;
use crate::simulation::run::log_index::until;
use crate::simulation::run::view::atomic_migrations;
use crate::simulation::server_version;
use crate::tools::what_if;
use slotlab_client_tools::compose::DiagnosticCode;
use slotlab_client_tools::compose::server_choice::{self, ServerChoice};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::model::profile::AtomicMigration;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Profile, ServerEvent};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::node::limits::{MAX_EVICTION_SAMPLES, exceeds_eviction_samples};
use slotlab_engine::sim::EntryKind;
use slotlab_engine::sim::Place;
use slotlab_engine::sim::access::has_skipped_data_removal;
use slotlab_ui_protocol::messages::partition::{PartitionEffect, Scope};
use slotlab_ui_protocol::messages::{ConsoleMessage, Message, OperationMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::hints::Hints;
use slotlab_ui_protocol::view::rich::{self, Rich};

/// The maximum number of nodes that are listed by name.
const MAX_NAMED: usize = 6;
/// The maximum length of a name, in characters.
const MAX_CHARS: usize = 40;
/// The maximum number of log entries searched for the last fault.
const MAX_ENTRIES: usize = 2_000;
const MAX_MIGRATIONS: usize = 2;
/// How long the result of an atomic migration stays.
const MIGRATION_SHOWN: Millis = Millis(30_000);

pub(crate) fn draw(session: &Session) -> Hints {
    let Some(run) = &session.run else { return Hints::default() };
    let lang = session.page.lang;
    let mut hints = Hints {
        lost_writes: crate::simulation::narration::view::lost_writes::note(
            lang,
            run,
            session.tools.what_if.watching.is_some(),
        ),
        notes: notes(session, run),
        watching: what_if::view::watching(session),
        ..Hints::default()
    };
    add_client_side(session, run, &mut hints);
    hints
}

/// Warnings about the last command or the setup.
pub(crate) fn notes(session: &Session, run: &Run) -> Vec<Rich> {
    let lang = session.page.lang;
    stopped_network(lang, run)
        .into_iter()
        .chain(removed_node(lang, run))
        .chain(atomic_migrations(lang, run))
        .chain(other_version(lang, run))
        .chain(nearest_version(session, run))
        .chain(eviction_samples(lang, run))
        .chain(data_removal(lang, run))
        .chain(attached_up(lang, run))
        .collect()
}

/// Joins the first `MAX_NAMED` names, followed by an ellipsis if there are more.
fn join_names(names: impl ExactSizeIterator<Item = String>) -> String {
    let ellipsis = if MAX_NAMED < names.len() { ", …" } else { "" };
    let cut = |text: String| text.chars().take(MAX_CHARS).collect::<String>();
    names.take(MAX_NAMED).map(cut).collect::<Vec<_>>().join(", ") + ellipsis
}

/// The hint that stopping a container has also cut off the servers that share its network.
fn stopped_network(lang: Lang, run: &Run) -> Option<Rich> {
    let world = run.world();
    let stranded = world.nodes().filter(|(ix, _)| world.has_lost_network(*ix));
    let stranded = stranded.filter_map(|(ix, _)| Some((ix, run.network_owner(ix)?)));
    let stranded: Vec<(ContainerIx, ContainerIx)> = stranded.collect();
    let &(other, owner) = stranded.first()?;
    let args = [
        ("owner", run.container_name(owner).into()),
        ("other", run.container_name(other).into()),
        ("count", stranded.iter().filter(|it| it.1 == owner).count().into()),
    ];
    Some(rich::text(lang, "hint-shared-network", &args))
}

/// The hint that a server is configured to sample more keys for an eviction than the engine does.
fn eviction_samples(lang: Lang, run: &Run) -> Option<Rich> {
    let (ix, _) = run.world().nodes().find(|(_, node)| exceeds_eviction_samples(node.config()))?;
    let args = [("who", run.name_of(ix).into()), ("max", MAX_EVICTION_SAMPLES.into())];
    Some(rich::text(lang, "hint-eviction-samples", &args))
}

/// The hint that the last command tried to remove a server's data files.
fn data_removal(lang: Lang, run: &Run) -> Option<Rich> {
    let (at, _) = run.timeline().applied_actions().last()?;
    has_skipped_data_removal(run.world(), *at).then(|| rich::text(lang, "hint-data-removal", &[]))
}

/// The hint that the last command was a `docker compose up` that would keep printing logs.
fn attached_up(lang: Lang, run: &Run) -> Option<Rich> {
    let line = last_line(run).filter(|it| it.contains(" up"))?;
    docker_call(line)?.is_attached_up().then(|| rich::text(lang, "shell-note-attached", &[]))
}

/// The hint that the last command exists only in another server version than the one that runs.
fn other_version(lang: Lang, run: &Run) -> Option<Rich> {
    let line = command_before(run, run.world().now())?.1.to_ascii_lowercase();
    let has_command = |profile: &Profile| {
        let rules = profile.rules();
        match rules.atomic_migration {
            Some(AtomicMigration::Pull) if line.contains("cluster migration ") => true,
            Some(AtomicMigration::Push) if line.contains("cluster migrateslots ") => true,
            _ => rules.shutdown_failover && line.contains("shutdown failover"),
        }
    };
    let needed = Profile::ALL
        .iter()
        .copied()
        .find(has_command)
        .filter(|_| !run.world().spec().profiles().iter().any(has_command))?;
    Some(rich::text(
        lang,
        "hint-other-version",
        &[("version", server_version::label(needed).into())],
    ))
}

/// The hint that an image tag names another release than the one that runs. It is shown until the user's first action
/// in a project that follows its tags.
fn nearest_version(session: &Session, run: &Run) -> Option<Rich> {
    let diagnostic = session
        .editor
        .parsed()
        .diagnostics
        .iter()
        .find(|diagnostic| diagnostic.code == DiagnosticCode::ImageOther)?;
    let is_new = run.user_actions() == 0
        && server_choice::read(session.editor.files()) == Some(ServerChoice::Image);
    is_new.then(|| Rich::of(&diagnostic.localize(session.page.lang).description))
}

/// The atomic migrations that are under way, and those that ended after the last fault or repair and a short time ago.
fn atomic_migrations(lang: Lang, run: &Run) -> Vec<Rich> {
    let major = until(run.index().at_least(Importance::Major), run.log().len())
        .iter()
        .rev()
        .take(MAX_ENTRIES);
    let fault = major
        .map(|index| &run.log()[*index])
        .find(|entry| matches!(entry.kind, EntryKind::Action(_)));
    let is_recent = |ended: Time| {
        fault.is_none_or(|entry| entry.at <= ended) && run.world().now() < ended + MIGRATION_SHOWN
    };
    let all = atomic_migrations::all(run);
    let shown = all.iter().filter(|it| it.ended().is_none_or(is_recent));
    shown.rev().take(MAX_MIGRATIONS).map(|it| Rich::of(&it.summary(lang, run))).collect()
}

/// A node that the last action removed, or that has forgotten all others since then, as after `del-node`.
fn removed_node(lang: Lang, run: &Run) -> Option<Rich> {
    let (world, since) = (run.world(), run.timeline().applied_actions().last()?.0);
    if let Some((_, ix)) = run.removal_since(since) {
        return Some(rich::text(lang, "nodes-removed", &[("who", run.name_of(ix).into())]));
    }
    let has_forgotten = |ix| {
        let node_data = until(run.index().of(ix), run.log().len()).iter().rev();
        node_data
            .map(|index| &run.log()[*index])
            .take_while(|entry| since <= entry.at)
            .any(|entry| matches!(entry.server_event(), Some(ServerEvent::Forgotten { .. })))
    };
    let is_known = |ix| {
        let others = world.nodes().filter(|(other, _)| *other != ix);
        let mut peers = others.flat_map(|(_, node)| node.cluster().peers());
        peers.any(|(_, peer)| world.container_of_any_id(peer.id()) == Some(ix))
    };
    let (ix, _) = world.nodes().find(|(ix, node)| {
        let node_data = node.cluster();
        node_data.known_count() == 1
            && node_data.me().slots().is_empty()
            && has_forgotten(*ix)
            && !is_known(*ix)
    })?;
    Some(rich::text(lang, "hint-removed", &[("who", run.name_of(ix).into())]))
}

fn add_client_side(session: &Session, run: &Run, hints: &mut Hints) {
    let lang = session.page.lang;
    let (nodes, is_behind): (Vec<ContainerIx>, bool) =
        match (&session.controls.partition_draft, client_side::partition(run)) {
            (Some(draft), _)
                if draft.scope() == Scope::Others && draft.effect == PartitionEffect::Block =>
            {
                (draft.marked.iter().copied().collect(), draft.has_client)
            }
            (None, Some(cut)) if client_side::entry_node(run, &cut, true).is_some() => {
                let place = session.current_client(run).place;
                let is_behind = matches!(place, Place::Container(ix) if cut.cut_off.contains(&ix));
                (cut.cut_off, is_behind)
            }
            _ => return,
        };
    if nodes.is_empty() {
        return;
    }
    let behind_label = text(
        lang,
        "hint-side-behind",
        &[("who", join_names(nodes.iter().map(|ix| run.name_of(*ix))).into())],
    );
    let side = |label: String, side: bool| Button {
        label,
        message: (side != is_behind)
            .then_some(Message::Operation(OperationMessage::ClientBehind(side))),
        is_on: side == is_behind,
        ..Button::default()
    };
    hints.sides = vec![side(word(lang, "hint-side-rest"), false), side(behind_label, true)];
    if session.controls.partition_draft.is_none()
        && client_side::node_beside(run, session.foreground()).is_some()
    {
        hints.write = nodes.iter().find_map(|ix| write_button(lang, run, *ix));
        let is_waiting =
            hints.write.is_some() && !session.playback.playing && session.side_card().is_none();
        // A pinned key has its own Write.
        hints.write.take_if(|_| session.controls.pins.selected().is_some());
        hints.notes.extend(is_waiting.then(|| rich::text(lang, "hint-write-now", &[])));
    }
}

/// The button that writes a key to this master, while it still accepts writes.
fn write_button(lang: Lang, run: &Run, master: ContainerIx) -> Option<Button> {
    let cluster = run.world().node(master)?.cluster();
    let slots =
        Some(cluster.me().slots()).filter(|slots| cluster.state_ok() && !slots.is_empty())?;
    let mut keys =
        std::iter::once("score".to_owned()).chain((1..10_000).map(|nth| format!("key:{nth}")));
    let command = format!("set {} 99", keys.find(|key| slots.contains(Slot::of(key.as_bytes())))?);
    let label = text(lang, "hint-write", &[("command", command.as_str().into())]);
    Some(Button::new(label, Message::Console(ConsoleMessage::RunLine(command))))
}
