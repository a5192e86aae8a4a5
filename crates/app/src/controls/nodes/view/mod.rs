//! Builds the Nodes panel: the buttons that change the layout, the list of masters, and the progress of a migration.

mod blocker;
mod choice;
pub(crate) mod drag;
pub(crate) mod layout_buttons;
mod masters;
mod migration;
mod move_form;

use super::cluster::{self, Blocker};
use super::request::Request;
use crate::Session;
use crate::controls::drain::has_slots;
use crate::simulation::run::Run;
use crate::simulation::run::operations::progress::MoveProgress;
use crate::simulation::run::view::server_state::Members;
use crate::simulation::run::view::slot_owners;
use layout_buttons::{LayoutButtons, button};
use slotlab_common::i18n::{text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::page::Topic;
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::nodes_panel::{
    MastersView, MigrationView, NodesMessage, NodesPanelView, Role,
};

pub(crate) fn draw(session: &Session, members: &Members) -> Option<NodesPanelView> {
    session.shows_tab(ControlTab::Nodes).then(|| panel(session, members))
}

fn panel(session: &Session, members: &Members) -> NodesPanelView {
    let builder = LayoutButtons::new(session);
    let mut view = NodesPanelView {
        add_server: Button::new(
            builder.word("lab-add-node"),
            Message::Operation(OperationMessage::AddServer),
        ),
        add_master: builder.add("nodes-master", Role::Master),
        add_replica: builder.add("nodes-replica", Role::Replica(None)),
        rebalance: builder.rebalance(),
        new_cluster: button(builder.word("nodes-new"), Ok(Message::Topic(Topic::Build)), None),
        move_slots: builder
            .move_slots(session.run.as_ref().and_then(|it| cluster::entry_node(it.world()))),
        note: note(&builder),
        error: error(&builder),
        form: None,
        choice: None,
        masters: MastersView::default(),
    };
    let Some(run) = &session.run else { return view };
    let has_empty_master = cluster::masters(run.world()).any(|ix| !has_slots(run.world(), ix));
    view.rebalance.is_on = has_empty_master && view.rebalance.message.is_some();
    let (hue, progress) = (hues(run, members), progress(session, run));
    view.form = session.controls.nodes.form.as_ref().map(|it| move_form::draw(&builder, run, it));
    view.choice = choice::draw(&builder, run);
    view.masters = masters::draw(session, run, members, progress.as_ref(), &hue);
    view
}

/// The latest migration, unless a failure or another step of a lesson has come after it.
pub(crate) fn migration(session: &Session, members: &Members) -> Option<MigrationView> {
    let run = session.run.as_ref()?;
    migration::draw(
        &LayoutButtons::new(session),
        run,
        &progress(session, run)?,
        &hues(run, members),
    )
}

/// The button that stops a migration, while slots are moving or open.
pub(crate) fn stop_button(session: &Session) -> Option<Button> {
    let (run, lang) = (session.run.as_ref()?, session.page.lang);
    matches!(session.layout_blocker(), Some(Blocker::Moving | Blocker::OpenSlots)).then(|| {
        let stop = Ok(Message::Nodes(NodesMessage::Stop));
        button(word(lang, "nodes-stop"), stop, choice::stop_commands(lang, run))
    })
}

fn progress<'a>(session: &Session, run: &'a Run) -> Option<MoveProgress<'a>> {
    let progress =
        run.move_progress().filter(|it| it.end.is_none_or(|(at, _)| !run.has_failure_since(at)));
    let part_began = session.lessons.active.as_ref().and_then(|at| Some(at.part_start()?.at));
    progress.filter(|it| it.is_active() || part_began <= Some(it.started_at))
}

/// The colour class of each node's shard.
fn hues<'a>(run: &Run, members: &'a Members) -> impl Fn(ContainerIx) -> String + 'a {
    let shards = slot_owners::shard_numbers(run, members, &run.world().availability());
    move |ix| {
        let index = members.0.iter().position(|member| member.ix == ix);
        slot_owners::hue(index.and_then(|index| shards[index])).to_owned()
    }
}

/// The note that says what blocks changes, and how many are queued.
fn note(builder: &LayoutButtons<'_>) -> String {
    let (session, count) = (builder.session, builder.session.controls.nodes.queue.len());
    let reason = Request::Add(Role::Master).blocker(session).map(|it| it.text(session));
    let queued =
        (0 < count).then(|| text(session.page.lang, "nodes-queued", &[("count", count.into())]));
    reason.into_iter().chain(queued).collect::<Vec<_>>().join(" ")
}

fn error(builder: &LayoutButtons<'_>) -> String {
    let panel = &builder.session.controls.nodes;
    match &panel.change {
        _ if panel.is_cancelled => builder.word("nodes-queue-cancelled"),
        Some(change) if change.has_failed => builder.word("nodes-failed"),
        _ => String::new(),
    }
}

/// `part` as a percentage of `whole`, rounded to the nearest and at most 100.
fn percent(part: usize, whole: usize) -> u8 {
    ((part * 100 + whole / 2) / whole.max(1)).min(100) as u8
}
