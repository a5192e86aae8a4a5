//! Handles the selection of nodes, and the changes of the cluster that need more than one action.

use super::nodes;
use crate::Session;
use crate::controls::handler::ControlsRequest;
use crate::effects::Effect;
use crate::simulation::client_side;
use slotlab_ui_protocol::msg::partition::PartitionMsg;
use slotlab_ui_protocol::msg::{OperationMessage, SelectionMessage};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::navigation::SideTab;

impl Session {
    pub(super) fn on_selection(&mut self, msg: SelectionMessage) {
        match msg {
            SelectionMessage::Select(ix) => self.selected = Some(ix),
            SelectionMessage::Deselect => self.selected = None,
            SelectionMessage::Pick(ix) | SelectionMessage::Enter(ix) => {
                if self.page.open.has(Panel::Node) {
                    self.navigation.front = SideTab::Node;
                }
                self.controls().open_menu(ix);
            }
            SelectionMessage::EnterShard(ix) => {
                (self.unfolded, self.selected) = (Some(ix), Some(ix))
            }
            SelectionMessage::Unfold(shard) => {
                (self.unfolded, self.selected) = (shard, shard.or(self.selected));
            }
            SelectionMessage::Menu(ix) => self.controls().open_menu(ix),
            SelectionMessage::CloseMenu => self.controls().close_menu(),
            SelectionMessage::Nodes => self.effects.push(Effect::Nodes),
        }
    }

    pub(super) fn on_operation(&mut self, msg: OperationMessage) {
        match msg {
            OperationMessage::AddServer => self.controls().add_server(),
            OperationMessage::LoseDisk(ix) => self.controls().lose_disk(ix),
            OperationMessage::Application(on) => {
                let front = self.foreground();
                self.controls().run_application(on, front);
            }
            OperationMessage::MoveSlots { first, last, to } => {
                nodes::move_slots(self, first, last, to)
            }
            OperationMessage::Keys(action) => {
                if let Some(line) = self.controls().keys_action(action) {
                    self.console().run_line(&line);
                }
            }
            OperationMessage::ClientBehind(is_behind) => self.move_client(is_behind),
            OperationMessage::Drain(node) => nodes::drain(self, node),
            OperationMessage::Isolate(ix) => self.controls().isolate(ix),
        }
    }

    fn on_controls(&mut self, request: Option<ControlsRequest>) {
        match request {
            Some(ControlsRequest::Type(line)) => self.console().run_line(&line),
            Some(ControlsRequest::Arrived(arrival)) => {
                self.past.arrived(arrival, self.shelf.date())
            }
            None => {}
        }
    }

    pub(super) fn advance_migration(&mut self) {
        let request = self.controls().advance_migration();
        self.on_controls(request);
        if let (Some(moving), Some(run)) = (&mut self.moving, &self.run) {
            moving.record_branch(run);
        }
    }

    pub(super) fn on_partition(&mut self, step: PartitionMsg) {
        let has_client = self.drawing.as_ref().is_some_and(|draft| draft.has_client);
        let is_made = step == PartitionMsg::Cut;
        if matches!(step, PartitionMsg::Draw | PartitionMsg::Key) {
            // The controls that complete the partition are in the text column.
            self.leave_builder();
            self.navigation.front = SideTab::Text;
        }
        self.controls().partition(step);
        if has_client && is_made && self.drawing.is_none() {
            self.move_client(true);
        }
    }

    fn move_client(&mut self, is_behind: bool) {
        if let Some(draft) = &mut self.drawing {
            draft.has_client = is_behind;
            return;
        }
        let node = client_side::move_client(&mut self.context(), is_behind);
        self.asked = None;
        if let Some(node) = node.filter(|_| !is_behind) {
            // The prompt carries the client's side into links and saved runs.
            self.console().open(node);
        } else if is_behind {
            // The master accepts writes only until its node timeout ends.
            self.waits = false;
            self.playback.pause();
            self.console().await_prompt();
        }
    }
}
