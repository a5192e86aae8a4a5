//! The buttons that give a replica another master, so that nobody has to type a node id.

use super::NodeActionBuilder;
use crate::controls::cluster_commands::replicate;
use crate::simulation::run::view::server_state::Member;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::view::button::Button;

/// A larger cluster gets no buttons, since they would fill the menu.
const MAX_MASTERS: usize = 6;

/// Returns a button for each other master with slots, or none unless the node is a running replica.
pub(super) fn buttons(builder: &NodeActionBuilder<'_>) -> Vec<Button> {
    let Some(master_index) =
        builder.members.master_of(builder.member).filter(|_| builder.member.is_responsive())
    else {
        return Vec::new();
    };
    let has_slots = |other: &&Member| {
        other.is_responsive() && other.own_entry().is_some_and(|me| !me.slots.is_empty())
    };
    let masters: Vec<&Member> = builder.members.0.iter().filter(has_slots).collect();
    let button = |master: &&Member| {
        let command = replicate(builder.run.world(), builder.ix(), master.ix)
            .filter(|_| master.ix != builder.members.0[master_index].ix)?;
        let (label, description, msg) = (
            "act-replicate",
            "act-replicate-says",
            Message::Console(ConsoleMessage::RunLine(command.clone())),
        );
        Some(builder.action_with(label, description, command, msg, &[master.ix]))
    };
    masters.iter().filter(|_| masters.len() <= MAX_MASTERS).filter_map(button).collect()
}
