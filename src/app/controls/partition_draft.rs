//! A line between nodes: whom the learner puts on the other side of it, and what it stops.
//!
//! While it is drawn, time stands still. What a finished line does is rules of the network and nothing
//! else, so whoever made them, a line can be changed, moved and healed.

pub use slotlab_seam::msg::partition::PartitionMsg;

use super::partition::{Cut, CutDirection, Harm, Scope};
use super::slot_selection;
use crate::app::Session;
use crate::app::effects::Wish;
use crate::app::run::Run;
use crate::seam::msg::Msg;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Rule};
use crate::words::Slot;
use crate::words::order::Gather;
use std::collections::BTreeSet;

/// A line that is being drawn.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PartitionDraft {
    /// Who is behind it.
    pub marked: BTreeSet<ContainerIx>,
    /// From whom it will part them, if they are two.
    scope: Scope,
    /// Which ways it will stop.
    pub way: CutDirection,
    /// What it will do.
    pub harm: Harm,
    /// Whether time ran before.
    played: bool,
}

impl PartitionDraft {
    /// From whom it will part them: only two can be parted from each other alone.
    pub fn scope(&self) -> Scope {
        if self.marked.len() == 2 { self.scope } else { Scope::Others }
    }
    fn cut(&self) -> Cut {
        let behind = self.marked.iter().copied().collect();
        Cut { behind, scope: self.scope(), way: self.way, harm: Some(self.harm) }
    }
    /// Puts these behind the line, or takes them back if all of them are there.
    fn mark(&mut self, nodes: &[ContainerIx]) {
        if nodes.iter().all(|ix| self.marked.contains(ix)) {
            self.marked.retain(|ix| !nodes.contains(ix));
        } else {
            self.marked.extend(nodes);
        }
    }
}

/// All servers of the shard that one of them is drawn with.
fn shard(run: &Run, of: ContainerIx) -> Vec<ContainerIx> {
    let (parts, servers) = (run.seats().parts(), run.servers());
    let host = |ix: ContainerIx| {
        let place = servers.iter().position(|&server| server == ix)?;
        parts.get(place).map(|part| part.host(place))
    };
    servers.iter().copied().filter(|&ix| host(ix) == host(of)).collect()
}

impl Session {
    /// The line that is there, the latest if there are several.
    pub fn cut(&self) -> Option<Cut> {
        Cut::latest(self.run.as_ref()?.world().rules())
    }
    /// While a line is drawn, whatever is done on the stage is about the line. Decided here and not where the
    /// key was pressed: what is on the screen may be a moment older.
    pub(crate) fn on_the_line(&self, msg: &Msg) -> Option<PartitionMsg> {
        let draft = self.drawing.as_ref()?;
        Some(match msg {
            Msg::Pick(ix) | Msg::Menu(ix) => PartitionMsg::Mark(*ix),
            Msg::Unfold(Some(ix)) => PartitionMsg::Shard(*ix),
            Msg::EnterShard(ix) if !draft.marked.contains(ix) => PartitionMsg::Shard(*ix),
            Msg::Enter(_) | Msg::EnterShard(_) => PartitionMsg::Cut,
            Msg::Slots(slot_selection::SlotsMsg::Take { at, .. }) => PartitionMsg::Slot(*at),
            _ => return None,
        })
    }
    pub(crate) fn partition(&mut self, step: PartitionMsg) {
        match (step, &mut self.drawing) {
            (PartitionMsg::Draw, None) => self.draw(PartitionDraft::default()),
            (PartitionMsg::Draw, Some(_)) => self.stop_drawing(),
            (PartitionMsg::Key, _) => {
                self.partition(PartitionMsg::Draw);
                if self.drawing.is_some() {
                    self.wish(Wish::Nodes);
                }
            }
            (PartitionMsg::Mark(ix), Some(draft)) => draft.mark(&[ix]),
            (PartitionMsg::Shard(ix), Some(draft)) => {
                draft.mark(&self.run.as_ref().map(|run| shard(run, ix)).unwrap_or_default());
            }
            (PartitionMsg::Slot(slot), Some(draft)) => {
                let owner = |run| slot_selection::owner(run, Slot::new(slot)?);
                draft.mark(self.run.as_ref().and_then(owner).as_slice());
            }
            (PartitionMsg::Around(nodes), Some(draft)) => draft.marked = nodes.into_iter().gather(),
            (PartitionMsg::Scope(scope), Some(draft)) => draft.scope = scope,
            (PartitionMsg::Way(way), Some(draft)) => draft.way = way,
            (PartitionMsg::Harm(harm), Some(draft)) => draft.harm = harm,
            (PartitionMsg::Cut, Some(draft)) => {
                let cut = draft.cut();
                if !cut.behind.is_empty() {
                    self.stop_drawing();
                    self.wish(Wish::Top);
                    self.act(Action::Rule(cut.rule()));
                }
            }
            (PartitionMsg::Scope(scope), None) => self.alter(|cut| cut.scope = scope),
            (PartitionMsg::Way(way), None) => self.alter(|cut| cut.way = way),
            (PartitionMsg::Harm(harm), None) => self.alter(|cut| cut.harm = Some(harm)),
            (PartitionMsg::Heal, _) => {
                self.heal();
                // Where the button was there is another one now, which the next Space would press.
                self.wish(Wish::Focus("stage"));
            }
            (PartitionMsg::Move, _) => {
                let Some(Cut { behind, scope, way, harm }) = self.cut() else { return };
                self.heal();
                let (marked, harm) = (behind.into_iter().gather(), harm.unwrap_or_default());
                self.draw(PartitionDraft { marked, scope, way, harm, played: false });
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
        self.wish(Wish::Top);
        self.drawing = Some(PartitionDraft { played: self.playback.playing, ..draft });
        self.playback.playing = false;
    }
    pub(crate) fn stop_drawing(&mut self) {
        if let Some(draft) = self.drawing.take() {
            self.playback.playing |= draft.played;
        }
    }
    /// The line that is there, changed.
    fn alter(&mut self, change: impl FnOnce(&mut Cut)) {
        let Some(mut cut) = self.cut() else { return };
        self.heal();
        change(&mut cut);
        self.act(Action::Rule(cut.rule()));
    }
    fn heal(&mut self) {
        if let Some(rule) = self.latest_line() {
            self.act(Action::Lift(rule));
        }
    }
    /// The rule that the line is.
    fn latest_line(&self) -> Option<Rule> {
        let mut rules = self.run.as_ref()?.world().rules();
        rules.find(|rule| Cut::of(rule).is_some()).cloned()
    }
}
