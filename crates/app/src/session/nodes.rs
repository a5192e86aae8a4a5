//! Handles the Nodes panel: adds, removes and rebalances nodes and moves slots, and tracks each such layout change
//! until it ends.

use crate::Session;
use crate::controls::cluster_commands::{self, is_running, wait_until};
use crate::controls::nodes::LayoutChange;
use crate::controls::nodes::add::{add, join};
use crate::controls::nodes::cluster::{self, Blocker};
use crate::controls::nodes::form::MoveForm;
use crate::controls::nodes::request::Request;
use crate::controls::nodes::{removal, speed};
use crate::controls::slot_migration::SlotMigration;
use crate::controls::{drain, open_slots};
use crate::formats::part_view::Control;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::is_reachable;
use crate::simulation::run::operations::sample::{Transfer, open_transfers, running_manager};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot};
use slotlab_engine::sim::availability::{NoReplyReason, SlotStatus};
use slotlab_engine::sim::{Action, ClientId, World};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::messages::{Message, SelectionMessage};
use slotlab_ui_protocol::view::bar::ControlTab;
use slotlab_ui_protocol::view::card::CARD_ID;
use slotlab_ui_protocol::view::nodes_panel::{NodesMessage, Role};

/// How long the last command of an interrupted program may still be on its way.
const IN_FLIGHT: Millis = Millis(10);

#[inline(never)]
pub(super) fn update(session: &mut Session, msg: NodesMessage) {
    session.controls_handler().close_menu();
    sync(session);
    let panel = &mut session.controls.nodes;
    match msg {
        NodesMessage::Add(role) => request(session, Request::Add(role)),
        NodesMessage::Join(node, role) => request(session, Request::Join(node, role)),
        NodesMessage::Rebalance => request(session, Request::Rebalance),
        NodesMessage::Stop => stop(session),
        NodesMessage::MoveNextKey => act_on_open_transfer(session, open_slots::move_next_key),
        NodesMessage::FinishMove => {
            act_on_open_transfer(session, open_slots::finish);
            session.effects.push(Effect::Focus("nodes-panel"));
        }
        NodesMessage::OpenForm(master) => open_form(session, master),
        NodesMessage::SubmitForm => submit_form(session),
        NodesMessage::CloseForm => close_form(session),
        NodesMessage::SetFirst(text) => {
            panel.form.iter_mut().for_each(|it| it.first.clone_from(&text))
        }
        NodesMessage::SetLast(text) => {
            panel.form.iter_mut().for_each(|it| it.last.clone_from(&text))
        }
        NodesMessage::SetTarget(node) => {
            panel.form.iter_mut().for_each(|it| it.target = Some(node))
        }
        NodesMessage::SetKeyByKey(is_on) => panel.is_key_by_key = is_on,
        NodesMessage::HoldReplica { replica, is_dragged } => {
            panel.held = Some((replica, is_dragged));
            if !is_dragged {
                show_panel(session);
            }
        }
        NodesMessage::DropReplica(master) => {
            if panel.held.is_some_and(|(_, is_dragged)| !is_dragged) {
                session.effects.push(Effect::Focus("nodes-panel"));
            }
            drop_replica(session, master);
        }
        NodesMessage::ShiftBoundary(offset) => session
            .controls
            .slot_selection
            .iter_mut()
            .zip(&session.run)
            .for_each(|(selection, run)| selection.shift_boundary(run, offset)),
        NodesMessage::Sort(column) => panel.sort(column),
    }
}

/// While a replica is held, a press on a node chooses its master. Returns whether the message was used for that.
pub(super) fn intercept(session: &mut Session, msg: &Message) -> bool {
    if session.controls.nodes.held.is_none() {
        return false;
    }
    match msg {
        Message::Selection(SelectionMessage::Pick(node) | SelectionMessage::Enter(node))
        | Message::Selection(
            SelectionMessage::OpenMenu(node)
            | SelectionMessage::EnterShard(node)
            | SelectionMessage::ExpandShard(Some(node)),
        ) => drop_replica(session, Some(*node)),
        Message::Slots(_) | Message::Selection(SelectionMessage::ExpandShard(None)) => {
            drop_replica(session, None)
        }
        _ => return false,
    }
    true
}

/// Clears the panel state, selection and menu that an undo, a rewind or another run has made stale.
pub(super) fn sync(session: &mut Session) {
    let Some(run) = &mut session.run else { return };
    run.set_hides_removed(session.lessons.active.is_none());
    session.controls.nodes.follow(run);
    session.controls.nodes.held.take_if(|(ix, _)| run.is_removed(*ix));
    session.controls.selected.take_if(|ix| run.is_removed(*ix));
    if session.controls.menu.as_ref().is_some_and(|menu| run.is_removed(menu.node)) {
        session.controls_handler().close_menu();
    }
}

/// The playback speed in percent during a layout change, if it overrides the narration's speed.
pub(super) fn speed_percent(session: &Session) -> Option<u64> {
    let is_auto = session.playback.playing && session.playback.speed == PlaybackSpeed::Auto;
    let run = session.run.as_ref().filter(|_| is_auto && !session.lessons.ignores_operations())?;
    speed::percent(run, session.controls.nodes.is_changing(), session.controls.migration.is_some())
}

/// Runs after each frame. Tracks the running layout change and starts the next queued one.
pub(super) fn advance(session: &mut Session) {
    sync_change(session);
    if !session.controls.nodes.queue.is_empty() {
        // Each press gets its own undo step.
        let mark = session.run.as_ref().map(Run::mark);
        start_next(session);
        session.record_run_change(mark);
    }
}

/// Removes a node that has been drained, and notes the end of a change.
fn sync_change(session: &mut Session) {
    let (Some(run), Some(change)) = (&session.run, &mut session.controls.nodes.change) else {
        return;
    };
    if change.is_over || change.program.is_some_and(|it| is_running(run.world(), it)) {
        return;
    }
    let exit_code = change.program.and_then(|it| run.index().exit_code(it, run.log().len()));
    let drained = change
        .draining
        .take()
        .filter(|it| !change.has_failed && drain::is_drained(run.world(), *it));
    change.has_failed |= exit_code == Some(1) && drained.is_none();
    if change.has_failed {
        session.controls.nodes.cancel_queue();
    }
    if let Some(node) = drained {
        remove(session, node);
    } else if !Request::Add(Role::Master).blocker(session).is_some_and(Blocker::is_temporary) {
        session.controls.nodes.change.iter_mut().for_each(|change| change.is_over = true);
    }
}

pub(super) fn drain(session: &mut Session, node: ContainerIx) {
    request(session, Request::Remove(node));
    // The menu would give the focus back to a node that disappears.
    let has_panel = session.has_tab(ControlTab::Nodes);
    session.effects.push(Effect::Focus(if has_panel { "nodes-panel" } else { "stage" }));
}

impl Request {
    /// Why the request cannot start now. A lesson's controls do not work around a node that cannot be reached.
    pub(crate) fn blocker(self, session: &Session) -> Option<Blocker> {
        let Some(run) = &session.run else { return Some(Blocker::NoCluster) };
        let (world, in_lesson) = (run.world(), session.lessons.active.is_some());
        match self {
            Request::Remove(_) if in_lesson && !session.has_tab(ControlTab::Nodes) => {
                run.busy().map(|_| Blocker::Busy)
            }
            _ if in_lesson || self == Request::Rebalance => session.layout_blocker(),
            Request::Remove(node) if removal::needs_drain(world, node) => session.layout_blocker(),
            Request::Add(Role::Replica(Some(master))) if !cluster::is_connected(world, master) => {
                Some(Blocker::Unreachable(master))
            }
            _ => cluster::membership_blocker(run, session.controls.migration.is_some()),
        }
    }
}

/// Starts a change, or queues it behind those that have not finished.
fn request(session: &mut Session, request: Request) {
    sync(session);
    show_panel(session);
    if request.blocker(session).is_none_or(Blocker::is_temporary) {
        session.controls.nodes.queue.push_back(request);
        start_next(session);
        session.playback.play();
    }
}

fn start_next(session: &mut Session) {
    let panel = &session.controls.nodes;
    let (Some(run), Some(&request)) = (&session.run, panel.queue.front()) else { return };
    match request.blocker(session) {
        Some(blocker) if !blocker.is_temporary() => return session.controls.nodes.cancel_queue(),
        None if panel.change.as_ref().is_none_or(|it| it.draining.is_none()) => {}
        _ => return,
    }
    // Acting in the past begins a branch, which would empty the queue.
    let rest = std::mem::take(&mut session.controls.nodes.queue).split_off(1);
    match request {
        Request::Add(role) => change(session, |cx| add(cx, role)),
        Request::Join(node, role) => change(session, |cx| join(cx, node, role)),
        Request::Rebalance if cluster::needs_rebalance(run.world()) => {
            let command = cluster::rebalance_command(run.world());
            change(session, |cx| cluster_commands::start(cx, command?));
        }
        Request::Remove(node) if !run.is_removed(node) => remove(session, node),
        // An earlier request has already done this.
        Request::Rebalance | Request::Remove(_) => {}
    }
    session.controls.nodes.queue = rest;
}

/// Removes a node, or starts the drain after which it is removed.
#[inline(never)]
fn remove(session: &mut Session, node: ContainerIx) {
    let Some(run) = &session.run else { return };
    let draining = removal::needs_drain(run.world(), node).then_some(node);
    if draining.is_none() && run.hides_removed() {
        let is_done = removal::remove(&mut session.context(), node);
        return record(session, None, is_done);
    }
    change(session, |cx| drain::advance(cx, node));
    session.controls.nodes.change.iter_mut().for_each(|it| it.draining = draining);
}

/// Starts to move slots. If they have to wait, the form keeps them and gives the reason.
#[inline(never)]
pub(super) fn move_slots(session: &mut Session, first: u16, last: u16, to: ContainerIx) {
    let form = MoveForm::new(first.min(last), first.max(last), Some(to));
    show_panel(session);
    if session.has_tab(ControlTab::Nodes) && session.layout_blocker().is_some() {
        session.controls.nodes.form = Some(form);
        return;
    }
    close_form(session);
    let is_key_by_key = session.has_tab(ControlTab::Nodes) && session.controls.nodes.is_key_by_key;
    let run = session.run.as_ref().filter(|_| is_key_by_key);
    if let Some(transfer) = run.and_then(|run| form.transfer(run).ok()) {
        let is_done = open_slots::open(&mut session.context(), &transfer);
        session.effects.push(Effect::Focus(CARD_ID));
        return record(session, None, is_done);
    }
    session.controls_handler().move_slots(first, last, to);
    session.advance_migration();
    if session.lessons.part_view().is_some_and(|it| it.offers(Control::Pins)) {
        finish_move(session);
    }
    record(session, None, true);
}

/// Completes the slot move at once and without sample reads, for lessons in which the learner reads the keys.
fn finish_move(session: &mut Session) {
    const STEP: Millis = Millis(200);
    const MAX_STEPS: usize = 600;
    session.controls.migration.iter_mut().for_each(SlotMigration::omit_reads);
    for _ in 0..MAX_STEPS {
        let Some(run) = session.run.as_mut().filter(|_| session.controls.migration.is_some())
        else {
            break;
        };
        run.seek(run.world().now() + STEP);
        session.advance_migration();
    }
    session.playback_handler().follow_cursor();
}

fn show_panel(session: &mut Session) {
    if session.has_tab(ControlTab::Nodes) {
        session.navigation.show_tab(ControlTab::Nodes);
        session.effects.push(Effect::ResetTextScroll);
    }
}

/// Notes a new layout change, with the program that performs it, if any.
fn record(session: &mut Session, program: Option<ClientId>, is_ok: bool) {
    sync(session);
    let change = |run| LayoutChange::new(run, program, !is_ok);
    session.controls.nodes.change = session.run.as_ref().map(change);
    session.controls.nodes.is_cancelled = false;
}

/// Starts a program that changes the layout.
fn change(session: &mut Session, start: impl FnOnce(&mut Context<'_>) -> Option<ClientId>) {
    let program = start(&mut session.context());
    record(session, program, program.is_some());
}

fn stop(session: &mut Session) {
    session.controls.nodes.queue.clear();
    let job = session.controls.migration.take().and_then(|slot_move| slot_move.job);
    let is_done = interrupt_and_close(&mut session.context(), job);
    record(session, None, is_done);
    session.playback.play();
}

/// Interrupts the running manager or `job`, and closes the open slots. Returns whether that worked.
fn interrupt_and_close(cx: &mut Context<'_>, job: Option<ClientId>) -> bool {
    let Some(world) = cx.run.as_ref().map(|run| run.world()) else { return false };
    if let Some(client) = running_manager(world).or(job.filter(|it| is_running(world, *it)))
        && cx.act(Action::Interrupt(client)).is_none()
    {
        return false;
    }
    let Some(run) = &cx.run else { return false };
    let now = run.world().now();
    if run.timeline().horizon() <= now {
        let is_busy = |world: &World, ix| {
            world.local_slot_status(ix) == SlotStatus::Silent(NoReplyReason::Busy)
        };
        if !wait_until(cx, |it| {
            now + IN_FLIGHT <= it.now() && !it.nodes().any(|(ix, _)| is_busy(it, ix))
        }) {
            return false;
        }
    }
    let Some(world) = cx.run.as_ref().map(|run| run.world()) else { return false };
    let mut transfer_nodes = open_transfers(world).into_iter().flat_map(|it| [it.from, it.to]);
    transfer_nodes.all(|ix| is_reachable(world, ix)) && open_slots::close_all(cx)
}

/// Applies `act` to the first unfinished transfer of open (migrating or importing) slots.
fn act_on_open_transfer(session: &mut Session, act: fn(&mut Context<'_>, &Transfer) -> bool) {
    let run = session.run.as_ref().filter(|_| session.layout_blocker() == Some(Blocker::OpenSlots));
    if let Some(transfer) = run.and_then(|run| open_transfers(run.world()).into_iter().next()) {
        let is_done = act(&mut session.context(), &transfer);
        record(session, None, is_done);
        session.playback.play();
    }
}

fn open_form(session: &mut Session, master: ContainerIx) {
    let form = session.run.as_ref().and_then(|run| MoveForm::for_master(run, master));
    if session.has_tab(ControlTab::Nodes) {
        session.controls.nodes.form = form;
        show_panel(session);
        session.effects.push(Effect::Select("move-first"));
    } else if let Some(at) = form.and_then(|form| form.first.parse().ok()) {
        session.controls_handler().handle_slots(SlotsMessage::Select {
            at,
            key: None,
            is_dragged: false,
        });
    }
}

/// Opens the form for one slot, with the next master as its target.
pub(super) fn propose_move(session: &mut Session, slot: Slot) {
    let Some(availability) = session.run.as_ref().map(|run| run.world().availability()) else {
        return;
    };
    let (owner, mut masters) = (availability.of(slot).owner, availability.owners());
    let next = masters.iter().position(|it| Some(*it) == owner).map_or(0, |index| index + 1);
    masters.rotate_left(next);
    let form = MoveForm::new(slot.number(), slot.number(), masters.first().copied());
    session.controls.nodes.form = Some(form);
    show_panel(session);
    session.effects.push(Effect::Focus("move-first"));
}

fn submit_form(session: &mut Session) {
    let form = session.controls.nodes.form.as_ref().zip(session.run.as_ref());
    if let Some(Ok(Transfer { to, slots, .. })) = form.map(|(form, run)| form.transfer(run)) {
        let (first, last) = slots.ranges()[0];
        move_slots(session, first.number(), last.number(), to);
    }
}

fn close_form(session: &mut Session) {
    if session.controls.nodes.form.take().is_some() {
        session.effects.push(Effect::Focus("nodes-panel"));
    }
}

fn drop_replica(session: &mut Session, master: Option<ContainerIx>) {
    let (Some((replica, _)), Some(run)) = (session.controls.nodes.held.take(), &session.run) else {
        return;
    };
    let targets =
        cluster::masters_for(run.world(), replica, session.layout_blocker()).unwrap_or_default();
    let master = master.filter(|it| targets.contains(it));
    if let Some(command) =
        master.and_then(|it| cluster_commands::replicate(run.world(), replica, it))
    {
        let program = cluster_commands::start(&mut session.context(), command);
        record(session, program, program.is_some());
        session.playback.play();
    }
}
