//! Builds the view data for dragging a replica to another master: which replicas can be dragged, and where.

use crate::Session;
use crate::controls::nodes::cluster;
use crate::simulation::run::Run;
use crate::simulation::run::view::server_state::Members;
use slotlab_common::i18n::text;
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::view::bar::{ControlTab, Section};
use slotlab_ui_protocol::view::nodes_panel::{HeldReplicaView, NodeDragView};

pub(crate) fn draw(session: &Session, members: &Members) -> NodeDragView {
    let Some(run) = &session.run else {
        return NodeDragView::default();
    };
    let replicas =
        members.0.iter().filter(|it| it.own_entry().is_some_and(|me| me.master.is_some()));
    let can_move = session.sections().has(Section::MoveReplica);
    NodeDragView {
        replicas: replicas.filter(|_| can_move).map(|member| member.ix).collect(),
        held: session.controls.nodes.held.map(|it| held(session, run, it)),
        is_key_by_key: session
            .has_tab(ControlTab::Nodes)
            .then_some(session.controls.nodes.is_key_by_key),
    }
}

fn held(
    session: &Session,
    run: &Run,
    (replica, is_dragged): (ContainerIx, bool),
) -> HeldReplicaView {
    let name = run.name_of(replica);
    let id = if is_dragged { "nodes-replica-drop" } else { "nodes-replica-choose" };
    let (targets, hint) = match targets(session, run, replica) {
        Ok(targets) => (targets, text(session.page.lang, id, &[("who", name.as_str().into())])),
        Err(reason) => (Vec::new(), reason),
    };
    let target = |ix| (ix, format!("{name} → {}", run.name_of(ix)));
    HeldReplicaView {
        replica,
        is_dragged,
        hint,
        targets: targets.into_iter().map(target).collect(),
    }
}

/// The masters that a replica can move to, or why there are none.
pub(super) fn targets(
    session: &Session,
    run: &Run,
    replica: ContainerIx,
) -> Result<Vec<ContainerIx>, String> {
    cluster::masters_for(run.world(), replica, session.layout_blocker())
        .map_err(|it| it.text(session))
}
