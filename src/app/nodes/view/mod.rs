//! The Nodes panel.

mod blocker;
mod choice;
pub(crate) mod drag;
mod masters;
mod migration;
mod move_form;
pub(crate) mod verbs;

use super::cluster::{self, Blocker};
use crate::app::controls::drain::has_slots;
use crate::app::run::view::server_state::Members;
use crate::app::run::view::slot_owners;
use crate::app::{Session, playground};
use crate::protocol::internal::Message;
use crate::protocol::internal::bar::ControlTab;
use crate::protocol::internal::nodes::{MastersView, NodesMessage, NodesPanelView, Role};
use crate::protocol::msg::Msg;
use crate::protocol::page::Topic;
use crate::shapes::spec::ContainerIx;
use verbs::{Verbs, button};

pub(crate) fn draw(session: &Session, members: &Members) -> Option<NodesPanelView> {
    playground::view::shows_tab(session, ControlTab::Nodes).then(|| panel(session, members))
}

#[inline(never)]
fn panel(session: &Session, members: &Members) -> NodesPanelView {
    let verbs = Verbs::new(session);
    let has_failed = session.nodes_panel.change.as_ref().is_some_and(|change| change.has_failed);
    let mut view = NodesPanelView {
        add_master: verbs.add("nodes-master", Role::Master),
        add_replica: verbs.add("nodes-replica", Role::Replica(None)),
        rebalance: verbs.rebalance(),
        new_cluster: button(verbs.word("nodes-new"), Ok(Msg::Topic(Topic::Build).into()), None),
        move_slots: verbs
            .move_slots(session.run.as_ref().and_then(|it| cluster::entry(it.world()))),
        note: verbs.blocker.map(|it| it.text(session)).unwrap_or_default(),
        error: if has_failed { verbs.word("nodes-failed") } else { String::new() },
        form: None,
        choice: None,
        migration: None,
        masters: MastersView::default(),
    };
    let Some(run) = &session.run else { return view };
    let has_empty_master = cluster::masters(run.world()).any(|ix| !has_slots(run.world(), ix));
    view.rebalance.is_on = has_empty_master && view.rebalance.message.is_some();
    if matches!(verbs.blocker, Some(Blocker::Moving | Blocker::OpenSlots)) {
        let stop = Ok(Message::Nodes(NodesMessage::Stop));
        view.rebalance =
            button(verbs.word("nodes-stop"), stop, choice::stop_commands(session.page.lang, run));
    }
    let shards = slot_owners::of_shards(run, members, &run.world().service());
    let hue = |ix: ContainerIx| {
        let place = members.0.iter().position(|member| member.ix == ix);
        slot_owners::hue(place.and_then(|place| shards[place])).to_owned()
    };
    let progress =
        run.move_progress().filter(|it| it.end.is_none_or(|(at, _)| !run.has_failure_since(at)));
    let part_began = session.class.at.as_ref().and_then(|at| Some(at.begin()?.at));
    let progress = progress.filter(|it| it.is_active() || part_began <= Some(it.began));
    view.form = session.nodes_panel.form.as_ref().map(|it| move_form::draw(&verbs, run, it));
    view.choice = choice::draw(&verbs, run);
    view.migration = progress.as_ref().and_then(|it| migration::draw(&verbs, run, it, &hue));
    view.masters = masters::draw(session, run, members, progress.as_ref(), &hue);
    view
}

/// Rounded to the nearest.
fn percent(part: usize, whole: usize) -> u8 {
    ((part * 100 + whole / 2) / whole.max(1)).min(100) as u8
}
