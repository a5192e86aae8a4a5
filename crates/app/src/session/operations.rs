//! Handles the selection of nodes, and the changes of the cluster that need more than one action.

use super::nodes;
use crate::Session;
use crate::controls::handler::ControlsRequest;
use crate::simulation::client_side;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::{OperationMessage, SelectionMessage};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::navigation::SideTab;

impl Session {
    pub(super) fn on_selection(&mut self, msg: SelectionMessage) {
        match msg {
            SelectionMessage::Select(ix) => self.controls.selected = Some(ix),
            SelectionMessage::Deselect => self.controls.selected = None,
            SelectionMessage::Pick(ix) | SelectionMessage::Enter(ix) => {
                if self.page.open.has(Panel::Node) {
                    self.navigation.front_tab = SideTab::Node;
                }
                self.controls_handler().open_menu(ix);
            }
            SelectionMessage::EnterShard(ix) => {
                (self.controls.expanded_shard, self.controls.selected) = (Some(ix), Some(ix))
            }
            SelectionMessage::ExpandShard(shard) => {
                (self.controls.expanded_shard, self.controls.selected) =
                    (shard, shard.or(self.controls.selected));
            }
            SelectionMessage::OpenMenu(ix) => self.controls_handler().open_menu(ix),
            SelectionMessage::CloseMenu => self.controls_handler().close_menu(),
            SelectionMessage::FocusNode => self.effects.push(Effect::FocusNode),
        }
    }

    pub(super) fn on_operation(&mut self, msg: OperationMessage) {
        match msg {
            OperationMessage::AddServer => self.controls_handler().add_server(),
            OperationMessage::LoseDisk(ix) => self.controls_handler().lose_disk(ix),
            OperationMessage::Application(on) => {
                let foreground = self.foreground();
                self.controls_handler().run_application(on, foreground);
            }
            OperationMessage::MoveSlots { first, last, to } => {
                nodes::move_slots(self, first, last, to)
            }
            OperationMessage::Keys(action) => {
                if let Some(line) = self.controls_handler().keys_action(action) {
                    self.console_handler().run_line(&line);
                }
            }
            OperationMessage::ClientBehind(is_behind) => self.move_client(is_behind),
            OperationMessage::Drain(node) => nodes::drain(self, node),
            OperationMessage::Isolate(ix) => self.controls_handler().isolate(ix),
        }
    }

    fn on_controls(&mut self, request: Option<ControlsRequest>) {
        match request {
            Some(ControlsRequest::Type(line)) => self.console_handler().run_line(&line),
            Some(ControlsRequest::SlotsArrived(arrival)) => {
                self.undo.history.show_slots_moved(arrival, self.labs.date())
            }
            None => {}
        }
    }

    pub(super) fn advance_migration(&mut self) {
        let request = self.controls_handler().advance_migration();
        self.on_controls(request);
        if let (Some(slot_move), Some(run)) = (&mut self.controls.migration, &self.run) {
            slot_move.record_branch(run);
        }
    }

    pub(super) fn on_partition(&mut self, msg: PartitionMessage) {
        let has_client =
            self.controls.partition_draft.as_ref().is_some_and(|draft| draft.has_client);
        let is_applied = msg == PartitionMessage::Apply;
        if matches!(msg, PartitionMessage::Draw | PartitionMessage::DrawWithKeyboard) {
            // The controls that complete the partition are in the text column.
            self.leave_builder();
            self.navigation.front_tab = SideTab::Text;
        }
        self.controls_handler().partition(msg);
        if has_client && is_applied && self.controls.partition_draft.is_none() {
            self.move_client(true);
        }
    }

    fn move_client(&mut self, is_behind: bool) {
        if let Some(draft) = &mut self.controls.partition_draft {
            draft.has_client = is_behind;
            return;
        }
        let node = client_side::move_client(&mut self.context(), is_behind);
        self.console.node = None;
        if let Some(node) = node.filter(|_| !is_behind) {
            // The prompt carries the client's side into links and saved runs.
            self.console_handler().open(node);
        } else if is_behind {
            // The master accepts writes only until its node timeout ends.
            self.simulation.awaits_first_action = false;
            self.playback.pause();
            self.console_handler().await_prompt();
        }
    }
}
