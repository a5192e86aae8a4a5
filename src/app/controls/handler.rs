//! Handling of the stage's controls: the node menu, slot selection and partitions.

use crate::app::context::Context;
use crate::app::controls::key_form::KeysForm;
use crate::app::controls::partition::Cut;
use crate::app::controls::partition_draft::{PartitionDraft, shard};
use crate::app::controls::slot_migration::{Arrival, Moving};
use crate::app::controls::slot_selection;
use crate::app::controls::slot_selection::{Handful, piece};
use crate::app::effects::Effect;
use crate::app::playback::state::Interaction;
use crate::protocol::msg::Msg;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Group, Rule};
use crate::words::Slot;
use crate::words::order::Gather;
use slotlab_protocol::msg::handful::SlotsMsg;
use slotlab_protocol::msg::partition::PartitionMsg;

/// The menu of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OpenMenu {
    /// The node whose menu is open.
    pub node: ContainerIx,
}

/// Handles what is done on the stage.
pub(crate) struct ControlsHandler<'a> {
    pub(crate) selected: &'a mut Option<ContainerIx>,
    pub(crate) menu: &'a mut Option<OpenMenu>,
    pub(crate) drawing: &'a mut Option<PartitionDraft>,
    pub(crate) hand: &'a mut Option<Handful>,
    pub(crate) moving: &'a mut Option<Moving>,
    pub(crate) unfolded: &'a mut Option<ContainerIx>,
    pub(crate) keys: &'a mut KeysForm,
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
    /// Forgets what belonged to the previous run.
    pub(crate) fn reset_controls(&mut self) {
        (*self.selected, *self.menu, *self.drawing) = (None, None, None);
        (*self.hand, *self.moving, *self.unfolded) = (None, None, None);
    }

    pub(crate) fn isolate(&mut self, ix: ContainerIx) {
        let Some(run) = &self.cx.run else { return };
        let cut = Action::partition(Group::of([ix]), Group::all_but([ix]), true);
        // A line that slows it down, or stops one way only, is no isolation yet.
        let there = run.world().rules().find(|rule| cut == Action::Rule((*rule).clone())).cloned();
        self.cx.act(there.map_or(cut, Action::Lift));
    }

    pub(crate) fn open_menu(&mut self, ix: ContainerIx) {
        self.close_menu();
        self.put_down();
        *self.selected = Some(ix);
        *self.menu = Some(OpenMenu { node: ix });
        self.cx.playback.suspend(Interaction::Menu);
    }

    pub(crate) fn close_menu(&mut self) {
        if self.menu.take().is_some() {
            self.cx.playback.resume(Interaction::Menu);
        }
    }

    /// Returns the message that starts the migration, when slots are dropped on a master.
    pub(crate) fn handle_slots(&mut self, step: SlotsMsg) -> Option<Msg> {
        match step {
            SlotsMsg::Take { at, key, carried } => {
                self.close_menu();
                self.put_down();
                let run = self.cx.run.as_ref()?;
                self.cx.playback.suspend(Interaction::SlotSelection);
                *self.hand = Some(Handful { carried, ..Handful::take(run, at, key) });
            }
            SlotsMsg::All(all) => {
                if let Some(hand) = &mut self.hand {
                    hand.slots = if all { hand.run } else { piece(hand.run, hand.at) };
                }
            }
            SlotsMsg::Over(over) => {
                if let Some(hand) = &mut self.hand {
                    hand.over = over.filter(|ix| hand.takers.contains(ix));
                }
            }
            SlotsMsg::Drop => {
                let Handful { slots: (first, last), over, .. } = self.put_down()?;
                return over.map(|to| Msg::MoveSlots { first, last, to });
            }
            SlotsMsg::Leave => _ = self.put_down(),
        }
        None
    }

    /// Time goes on as it did.
    fn put_down(&mut self) -> Option<Handful> {
        let hand = self.hand.take()?;
        self.cx.playback.resume(Interaction::SlotSelection);
        Some(hand)
    }

    pub(crate) fn partition(&mut self, step: PartitionMsg) {
        match (step, &mut *self.drawing) {
            (PartitionMsg::Draw, None) => self.draw(PartitionDraft::default()),
            (PartitionMsg::Draw, Some(_)) => self.stop_drawing(),
            (PartitionMsg::Key, _) => {
                self.partition(PartitionMsg::Draw);
                if self.drawing.is_some() {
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
            (PartitionMsg::Scope(scope), None) => self.alter(|cut| cut.scope = scope),
            (PartitionMsg::Way(way), None) => self.alter(|cut| cut.way = way),
            (PartitionMsg::Harm(harm), None) => self.alter(|cut| cut.harm = Some(harm)),
            (PartitionMsg::Heal, _) => {
                self.heal();
                // Where the button was there is another one now, which the next Space would press.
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
        self.put_down();
        self.cx.effects.push(Effect::Top);
        *self.drawing = Some(draft);
        self.cx.playback.suspend(Interaction::PartitionDraft);
    }

    fn stop_drawing(&mut self) {
        if self.drawing.take().is_some() {
            self.cx.playback.resume(Interaction::PartitionDraft);
        }
    }

    /// The line that is there, changed.
    fn alter(&mut self, change: impl FnOnce(&mut Cut)) {
        let Some(mut cut) = self.latest_cut() else { return };
        self.heal();
        change(&mut cut);
        self.cx.act(Action::Rule(cut.rule()));
    }

    fn heal(&mut self) {
        if let Some(rule) = self.latest_line() {
            self.cx.act(Action::Lift(rule));
        }
    }

    /// The rule that the line is.
    fn latest_line(&self) -> Option<Rule> {
        let mut rules = self.cx.run.as_ref()?.world().rules();
        rules.find(|rule| Cut::of(rule).is_some()).cloned()
    }

    fn latest_cut(&self) -> Option<Cut> {
        Cut::latest(self.cx.run.as_ref()?.world().rules())
    }
}
