//! Handling of the stage's controls: the node menu, slot selection and partitions.

use crate::context::Context;
use crate::controls::partition_draft::{PartitionDraft, shard};
use crate::controls::slot_migration::{Arrival, SlotMigration};
use crate::controls::slot_selection;
use crate::controls::slot_selection::{SlotSelection, default_selection};
use crate::effects::Effect;
use crate::simulation::partition::Cut;
use crate::simulation::playback::state::Interaction;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::msg::OperationMessage;
use slotlab_engine::sim::{Action, Group, Rule};
use slotlab_ui_protocol::msg::partition::PartitionMsg;
use slotlab_ui_protocol::msg::slot_selection::SlotsMsg;

/// The open context menu of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenMenu {
    /// The node whose menu is open.
    pub node: ContainerIx,
}

/// Borrows the session state that the stage's controls change, and handles their messages.
pub(crate) struct ControlsHandler<'a> {
    pub(crate) selected: &'a mut Option<ContainerIx>,
    pub(crate) menu: &'a mut Option<OpenMenu>,
    /// The partition that the user is drawing.
    pub(crate) partition_draft: &'a mut Option<PartitionDraft>,
    /// The slots that the user has selected to move to another master.
    pub(crate) slot_selection: &'a mut Option<SlotSelection>,
    /// The slot migration in progress.
    pub(crate) migration: &'a mut Option<SlotMigration>,
    /// A node of the shard that is expanded on the stage.
    pub(crate) unfolded: &'a mut Option<ContainerIx>,
    pub(crate) open_key: &'a mut Option<String>,
    pub(crate) cx: Context<'a>,
}

/// What the controls need from another feature.
pub(crate) enum ControlsRequest {
    /// Type this line into the console.
    Type(String),
    /// Show that migrating slots have arrived.
    Arrived(Arrival),
}

impl ControlsHandler<'_> {
    /// Clears the selection, menu, drafts and migration of the previous run.
    pub(crate) fn reset_controls(&mut self) {
        (*self.selected, *self.menu, *self.partition_draft) = (None, None, None);
        (*self.slot_selection, *self.migration, *self.unfolded) = (None, None, None);
    }

    /// Cuts the node off from all others, or lifts that rule if it already exists.
    pub(crate) fn isolate(&mut self, ix: ContainerIx) {
        let Some(run) = &self.cx.run else { return };
        let cut = Action::partition(Group::of([ix]), Group::all_but([ix]), true);
        // Only an identical rule counts: one that delays packets or blocks one direction does not isolate the node.
        let there = run.world().rules().find(|rule| cut == Action::Rule((*rule).clone())).cloned();
        self.cx.act(there.map_or(cut, Action::Lift));
    }

    pub(crate) fn open_menu(&mut self, ix: ContainerIx) {
        self.close_menu();
        self.end_slot_selection();
        *self.selected = Some(ix);
        *self.menu = Some(OpenMenu { node: ix });
        self.cx.playback.suspend(Interaction::Menu);
    }

    pub(crate) fn close_menu(&mut self) {
        if self.menu.take().is_some() {
            self.cx.playback.resume(Interaction::Menu);
        }
    }

    /// Updates the slot selection. Returns the message that starts the migration when slots are dropped on a master.
    pub(crate) fn handle_slots(&mut self, step: SlotsMsg) -> Option<OperationMessage> {
        match step {
            SlotsMsg::Take { at, key, carried } => {
                self.close_menu();
                self.end_slot_selection();
                let run = self.cx.run.as_ref()?;
                self.cx.playback.suspend(Interaction::SlotSelection);
                *self.slot_selection =
                    Some(SlotSelection { carried, ..SlotSelection::take(run, at, key) });
            }
            SlotsMsg::All(all) => {
                if let Some(selection) = &mut self.slot_selection {
                    selection.slots = if all {
                        selection.run
                    } else {
                        default_selection(selection.run, selection.at)
                    };
                }
            }
            SlotsMsg::Over(over) => {
                if let Some(selection) = &mut self.slot_selection {
                    selection.over = over.filter(|ix| selection.takers.contains(ix));
                }
            }
            SlotsMsg::Drop => {
                let SlotSelection { slots: (first, last), over, .. } = self.end_slot_selection()?;
                return over.map(|to| OperationMessage::MoveSlots { first, last, to });
            }
            SlotsMsg::Leave => _ = self.end_slot_selection(),
        }
        None
    }

    /// Ends the slot selection, resumes playback, and returns the slots that were selected.
    fn end_slot_selection(&mut self) -> Option<SlotSelection> {
        let selection = self.slot_selection.take()?;
        self.cx.playback.resume(Interaction::SlotSelection);
        Some(selection)
    }

    /// Applies a message to the partition draft or, if there is no draft, to the latest partition.
    pub(crate) fn partition(&mut self, step: PartitionMsg) {
        match (step, &mut *self.partition_draft) {
            (PartitionMsg::Draw, None) => self.draw(PartitionDraft::default()),
            (PartitionMsg::Draw, Some(_)) => self.stop_drawing(),
            (PartitionMsg::Key, _) => {
                self.partition(PartitionMsg::Draw);
                if self.partition_draft.is_some() {
                    self.cx.effects.push(Effect::Nodes);
                }
            }
            (PartitionMsg::Mark(ix), Some(draft)) => draft.mark(&[ix]),
            (PartitionMsg::Shard(ix), Some(draft)) => {
                draft.mark(&self.cx.run.as_ref().map(|run| shard(run, ix)).unwrap_or_default());
            }
            (PartitionMsg::Slot(slot), Some(draft)) => {
                let owner = |run| slot_selection::owner(run, Slot::new(slot)?);
                draft.mark(self.cx.run.as_ref().and_then(owner).as_slice());
            }
            (PartitionMsg::Around(nodes), Some(draft)) => draft.marked = nodes.into_iter().gather(),
            (PartitionMsg::Scope(scope), Some(draft)) => draft.scope = scope,
            (PartitionMsg::Way(way), Some(draft)) => draft.way = way,
            (PartitionMsg::Harm(harm), Some(draft)) => draft.harm = harm,
            (PartitionMsg::Cut, Some(draft)) => {
                let cut = draft.cut();
                if !cut.behind.is_empty() {
                    self.stop_drawing();
                    self.cx.effects.push(Effect::Top);
                    self.cx.act(Action::Rule(cut.rule()));
                }
            }
            (PartitionMsg::Scope(scope), None) => self.modify_partition(|cut| cut.scope = scope),
            (PartitionMsg::Way(way), None) => self.modify_partition(|cut| cut.way = way),
            (PartitionMsg::Harm(harm), None) => self.modify_partition(|cut| cut.harm = Some(harm)),
            (PartitionMsg::Heal, _) => {
                self.heal();
                // Another button takes the place of the one just pressed. Move the focus so that Space does not press
                // it.
                self.cx.effects.push(Effect::Focus("stage"));
            }
            (PartitionMsg::Move, _) => {
                let Some(Cut { behind, scope, way, harm }) = self.latest_cut() else { return };
                self.heal();
                let (marked, harm) = (behind.into_iter().gather(), harm.unwrap_or_default());
                self.draw(PartitionDraft { marked, scope, way, harm, has_client: false });
            }
            (
                PartitionMsg::Mark(_)
                | PartitionMsg::Shard(_)
                | PartitionMsg::Slot(_)
                | PartitionMsg::Around(_)
                | PartitionMsg::Cut,
                None,
            ) => {}
        }
    }

    fn draw(&mut self, draft: PartitionDraft) {
        self.close_menu();
        self.end_slot_selection();
        self.cx.effects.push(Effect::Top);
        *self.partition_draft = Some(draft);
        self.cx.playback.suspend(Interaction::PartitionDraft);
    }

    fn stop_drawing(&mut self) {
        if self.partition_draft.take().is_some() {
            self.cx.playback.resume(Interaction::PartitionDraft);
        }
    }

    /// Replaces the latest partition with a modified copy.
    fn modify_partition(&mut self, change: impl FnOnce(&mut Cut)) {
        let Some(mut cut) = self.latest_cut() else { return };
        self.heal();
        change(&mut cut);
        self.cx.act(Action::Rule(cut.rule()));
    }

    fn heal(&mut self) {
        if let Some(rule) = self.latest_partition_rule() {
            self.cx.act(Action::Lift(rule));
        }
    }

    /// The latest network rule that represents a partition.
    fn latest_partition_rule(&self) -> Option<Rule> {
        let mut rules = self.cx.run.as_ref()?.world().rules();
        rules.find(|rule| Cut::of(rule).is_some()).cloned()
    }

    fn latest_cut(&self) -> Option<Cut> {
        Cut::latest(self.cx.run.as_ref()?.world().rules())
    }
}
