//! Handling of the stage's controls: the node menu, slot selection and partitions.

use crate::controls::partition_draft::{PartitionDraft, shard};
use crate::controls::slot_migration::{CompletedMigration, SlotMigration};
use crate::controls::slot_selection;
use crate::controls::slot_selection::{SlotSelection, default_selection};
use crate::simulation::context::Context;
use crate::simulation::partition::NetworkPartition;
use crate::simulation::playback::state::Interaction;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Gather;
use slotlab_engine::sim::{Action, PlaceSet, Rule};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::OperationMessage;
use slotlab_ui_protocol::messages::partition::PartitionMessage;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;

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
    pub(crate) expanded_shard: &'a mut Option<ContainerIx>,
    pub(crate) open_key: &'a mut Option<String>,
    pub(crate) cx: Context<'a>,
}

/// What the controls need from another feature.
pub(crate) enum ControlsRequest {
    /// Type this line into the console.
    Type(String),
    /// Show that migrating slots have arrived.
    SlotsArrived(CompletedMigration),
}

impl ControlsHandler<'_> {
    /// Clears the selection, menu, drafts and migration of the previous run.
    pub(crate) fn reset_controls(&mut self) {
        (*self.selected, *self.menu, *self.partition_draft) = (None, None, None);
        (*self.slot_selection, *self.migration, *self.expanded_shard) = (None, None, None);
    }

    /// Cuts the node off from all others, or lifts that rule if it already exists.
    pub(crate) fn isolate(&mut self, ix: ContainerIx) {
        let Some(run) = &self.cx.run else { return };
        let cut = Action::partition(PlaceSet::of([ix]), PlaceSet::all_but([ix]), true);
        // Only an identical rule counts: one that delays packets or blocks one direction does not isolate the node.
        let existing =
            run.world().rules().find(|rule| cut == Action::Rule((*rule).clone())).cloned();
        self.cx.act(existing.map_or(cut, Action::RemoveRule));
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
    pub(crate) fn handle_slots(&mut self, msg: SlotsMessage) -> Option<OperationMessage> {
        match msg {
            SlotsMessage::Select { at, key, is_dragged } => {
                self.close_menu();
                self.end_slot_selection();
                let run = self.cx.run.as_ref()?;
                self.cx.playback.suspend(Interaction::SlotSelection);
                *self.slot_selection = Some(SlotSelection {
                    is_dragging: is_dragged,
                    ..SlotSelection::select_at(run, at, key)
                });
            }
            SlotsMessage::SelectWholeRange(is_whole) => {
                if let Some(selection) = &mut self.slot_selection {
                    selection.slots = if is_whole {
                        selection.owner_range
                    } else {
                        default_selection(selection.owner_range, selection.anchor_slot)
                    };
                }
            }
            SlotsMessage::DragOver(drop_target) => {
                if let Some(selection) = &mut self.slot_selection {
                    selection.drop_target = drop_target.filter(|ix| selection.targets.contains(ix));
                }
            }
            SlotsMessage::Drop => {
                let SlotSelection { slots: (first, last), drop_target, .. } =
                    self.end_slot_selection()?;
                return drop_target.map(|to| OperationMessage::MoveSlots { first, last, to });
            }
            SlotsMessage::Cancel => _ = self.end_slot_selection(),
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
    pub(crate) fn partition(&mut self, msg: PartitionMessage) {
        match (msg, &mut *self.partition_draft) {
            (PartitionMessage::Draw, None) => self.start_drawing(PartitionDraft::default()),
            (PartitionMessage::Draw, Some(_)) => self.stop_drawing(),
            (PartitionMessage::DrawWithKeyboard, _) => {
                self.partition(PartitionMessage::Draw);
                if self.partition_draft.is_some() {
                    self.cx.effects.push(Effect::FocusNode);
                }
            }
            (PartitionMessage::Mark(ix), Some(draft)) => draft.mark(&[ix]),
            (PartitionMessage::MarkShard(ix), Some(draft)) => {
                draft.mark(&self.cx.run.as_ref().map(|run| shard(run, ix)).unwrap_or_default());
            }
            (PartitionMessage::MarkSlotOwner(slot), Some(draft)) => {
                let owner = |run| slot_selection::owner(run, Slot::new(slot)?);
                draft.mark(self.cx.run.as_ref().and_then(owner).as_slice());
            }
            (PartitionMessage::MarkEnclosed(nodes), Some(draft)) => {
                draft.marked = nodes.into_iter().gather()
            }
            (PartitionMessage::Scope(scope), Some(draft)) => draft.scope = scope,
            (PartitionMessage::Direction(direction), Some(draft)) => draft.direction = direction,
            (PartitionMessage::Effect(effect), Some(draft)) => draft.effect = effect,
            (PartitionMessage::Apply, Some(draft)) => {
                let cut = draft.cut();
                if !cut.cut_off.is_empty() {
                    self.stop_drawing();
                    self.cx.effects.push(Effect::ResetTextScroll);
                    self.cx.act(Action::Rule(cut.rule()));
                }
            }
            (PartitionMessage::Scope(scope), None) => {
                self.modify_partition(|cut| cut.scope = scope)
            }
            (PartitionMessage::Direction(direction), None) => {
                self.modify_partition(|cut| cut.direction = direction)
            }
            (PartitionMessage::Effect(effect), None) => {
                self.modify_partition(|cut| cut.effect = Some(effect))
            }
            (PartitionMessage::Heal, _) => {
                self.heal();
                // Another button takes the place of the one just pressed. Move the focus so that Space does not press
                // it.
                self.cx.effects.push(Effect::Focus("stage"));
            }
            (PartitionMessage::Redraw, _) => self.redraw_partition(),
            (
                PartitionMessage::Mark(_)
                | PartitionMessage::MarkShard(_)
                | PartitionMessage::MarkSlotOwner(_)
                | PartitionMessage::MarkEnclosed(_)
                | PartitionMessage::Apply,
                None,
            ) => {}
        }
    }

    /// Heals the latest partition, and opens a draft with its nodes and settings.
    fn redraw_partition(&mut self) {
        let Some(NetworkPartition { cut_off, scope, direction, effect }) = self.latest_cut() else {
            return;
        };
        self.heal();
        let (marked, effect) = (cut_off.into_iter().gather(), effect.unwrap_or_default());
        self.start_drawing(PartitionDraft { marked, scope, direction, effect, has_client: false });
    }

    fn start_drawing(&mut self, draft: PartitionDraft) {
        self.close_menu();
        self.end_slot_selection();
        self.cx.effects.push(Effect::ResetTextScroll);
        *self.partition_draft = Some(draft);
        self.cx.playback.suspend(Interaction::PartitionDraft);
    }

    fn stop_drawing(&mut self) {
        if self.partition_draft.take().is_some() {
            self.cx.playback.resume(Interaction::PartitionDraft);
        }
    }

    /// Replaces the latest partition with a modified copy.
    fn modify_partition(&mut self, change: impl FnOnce(&mut NetworkPartition)) {
        let Some(mut cut) = self.latest_cut() else { return };
        self.heal();
        change(&mut cut);
        self.cx.act(Action::Rule(cut.rule()));
    }

    fn heal(&mut self) {
        if let Some(rule) = self.latest_partition_rule() {
            self.cx.act(Action::RemoveRule(rule));
        }
    }

    /// The latest network rule that represents a partition.
    fn latest_partition_rule(&self) -> Option<Rule> {
        let mut rules = self.cx.run.as_ref()?.world().rules();
        rules.find(|rule| NetworkPartition::of(rule).is_some()).cloned()
    }

    fn latest_cut(&self) -> Option<NetworkPartition> {
        NetworkPartition::latest(self.cx.run.as_ref()?.world().rules())
    }
}
