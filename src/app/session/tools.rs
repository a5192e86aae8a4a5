//! Reveals the playground's tools that a message or the session's state needs.

use crate::app::Session;
use crate::app::navigation::default_view;
use crate::app::playground::used_by;
use crate::protocol::internal::Message;
use crate::protocol::view::playground::ToolGroup;

/// A lesson has its own controls, so nothing done there reveals a tool.
pub(super) fn before(session: &mut Session, msg: &Message) {
    let Message::Basic(msg) = msg else { return };
    if let Some(group) = used_by(msg).filter(|_| session.class.at.is_none()) {
        session.tools.reveal(group);
    }
}

pub(super) fn after(session: &mut Session) {
    if session.class.at.is_some() || session.opening.is_some() {
        return;
    }
    if let Some(run) = &session.run {
        session.tools.follow_run(run);
    }
    for &group in ToolGroup::ALL {
        if session.tools.hides(group) && is_needed(session, group) {
            session.tools.reveal(group);
        }
    }
}

fn is_needed(session: &Session, group: ToolGroup) -> bool {
    let (open, navigation) = (session.page.open, &session.navigation);
    let Some(run) = session.run.as_ref().filter(|run| !run.built().containers.is_empty()) else {
        return matches!(group, ToolGroup::Console | ToolGroup::Panels);
    };
    match group {
        ToolGroup::Console => open.console || !run.index().typed().is_empty(),
        ToolGroup::Timeline => {
            session.is_writing() || session.guest.is_some() || run.stories().all().next().is_some()
        }
        ToolGroup::Views => {
            navigation.is_text || navigation.view() != default_view(navigation.topic)
        }
        ToolGroup::Panels => open.files || open.node,
        ToolGroup::Actions => {
            session.drawing.is_some() || session.is_writing() || session.cut().is_some()
        }
        ToolGroup::Version => navigation.requested_server.is_some() || session.guest.is_some(),
        _ => false,
    }
}
