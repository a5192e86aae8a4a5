//! The three kinds of manual failover that a replica offers.

use super::NodeActionBuilder;
use crate::controls::cluster_commands::cli;
use crate::simulation::run::view::server_state::Member;
use slotlab_common::i18n::word;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use slotlab_ui_protocol::view::node_menu::MenuItem;

impl NodeActionBuilder<'_> {
    /// The submenu Promote; None unless the node is a running replica.
    pub(crate) fn promote(&self) -> Option<MenuItem> {
        self.member.own_entry().filter(|_| self.member.is_responsive())?.master?;
        let world = self.run.world();
        let availability = world.availability();
        let is_reachable = |it: &Member| {
            it.is_responsive() && !it.is_isolated && !availability.is_cut_off(Some(it.ix))
        };
        let master = self.members.master_of(self.member).map(|index| &self.members.0[index]);
        let cut_off = (!is_reachable(self.member)).then_some("promote-cut-off");
        let no_master = (!master.is_some_and(is_reachable)).then_some("promote-no-master");
        let kinds = [
            ("promote-planned", "promote-planned-says", "", cut_off.or(no_master)),
            ("promote-force", "promote-force-says", " force", cut_off),
            ("promote-takeover", "promote-takeover-says", " takeover", cut_off),
        ];
        let items = kinds.map(|(label, description, option, disabled_reason)| {
            let command = format!("{} cluster failover{option}", cli(world, self.ix()));
            let msg = Message::Console(ConsoleMessage::RunLine(command.clone()));
            MenuItem::from(
                self.disabled_if(disabled_reason, self.action(label, description, command, msg)),
            )
        });
        Some(MenuItem::Submenu(word(self.lang, "promote"), items.into()))
    }
}
