//! The votes of an election as arrows that stay on the ring, so that the result of a lesson or a figure shows who decided.

use super::geometry::Chord;
use super::label_layout::{LabelLayout, LabelPosition, LabelText};
use super::scene::Scene;
use crate::picture::diagrams::view::canvas::arrow_path;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::{text, word};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::view::connectors::SlotConnector;
use slotlab_ui_protocol::view::labels::Anchor;
use slotlab_ui_protocol::view::stage::Stage;

/// The number of a node's latest log entries that are searched for votes.
const RECENT_ENTRIES: usize = 4096;

pub(super) struct Election {
    candidate: ContainerIx,
    voters: Vec<ContainerIx>,
}

/// The last election in which a vote arrived after the log had `since` entries.
pub(super) fn last(run: &Run, since: usize) -> Option<Election> {
    let elections = run.shown_servers().iter().filter_map(|it| last_of(run, *it, since));
    elections.max_by_key(|(index, _)| *index).map(|(_, it)| it)
}

/// The election with which this replica was promoted at that time.
pub(super) fn of_promotion(run: &Run, (replica, at): (ContainerIx, Time)) -> Option<Election> {
    let log = run.log();
    // A takeover wins no election, but may follow one that has failed.
    let mut promotion =
        log[log.partition_point(|it| it.at < at)..].iter().take_while(|it| it.at == at);
    promotion.find(|it| matches!(it.server_event(), Some(ServerEvent::ElectionWon { .. })))?;
    Some(last_of(run, replica, 0)?.1)
}

/// The last election of one candidate, with the log index of its last vote.
fn last_of(run: &Run, candidate: ContainerIx, since: usize) -> Option<(usize, Election)> {
    let log = run.log();
    let entries = until(run.index().of(candidate), log.len()).iter().rev().take(RECENT_ENTRIES);
    let is_later = |index: &&usize| {
        since <= **index
            && !matches!(log[**index].server_event(), Some(ServerEvent::ElectionStarted { .. }))
    };
    let vote = |index: &usize| match log[*index].server_event()? {
        ServerEvent::VoteReceived { from, .. } => {
            Some((*index, run.world().container_of_any_id(*from)?))
        }
        _ => None,
    };
    let (indexes, voters): (Vec<usize>, _) = entries.take_while(is_later).filter_map(vote).unzip();
    Some((*indexes.first()?, Election { candidate, voters }))
}

impl Election {
    pub(super) fn draw(
        &self,
        scene: &Scene<'_>,
        run: &Run,
        stage: &mut Stage,
        layout: &mut LabelLayout,
    ) {
        let position = |ix| stage.positions.iter().find(|position| position.0 == ix).copied();
        let Some((_, to, radius)) = position(self.candidate) else { return };
        let is_on_ring = scene.layout.positions.iter().any(|it| it.center == to && it.on_ring);
        let first_share = if is_on_ring { 0.45 } else { 0.25 };
        for (voter, from, from_radius) in self.voters.iter().filter_map(|ix| position(*ix)) {
            // To a candidate outside the ring they cross it at the candidate's angle, clear of its failed master.
            let bend = stage.ring.center.lerp(to, 0.25);
            let curve = if is_on_ring {
                Chord::new(from, to, stage.ring.center)
            } else {
                Chord::through(from, bend, to).around(stage.ring.center)
            };
            let curve = curve.trimmed(from_radius + 6.0, radius + 10.0);
            let (at, tip) = (|share| curve.at(share), curve.at(1.0));
            let path = curve.path() + &arrow_path(tip.step_to(at(0.9), 8.0), tip);
            stage.slot_connectors.push(SlotConnector { hue: "vote-arrow", path, ends: (from, to) });
            let args = [
                ("voter", run.name_of(voter).into()),
                ("candidate", run.name_of(self.candidate).into()),
            ];
            stage.aria_label += &format!(" {}.", text(scene.lang, "picture-voted", &args));
            let label_positions = [first_share, 0.35, 0.15, 0.45, 0.55].map(|it| LabelPosition {
                at: at(it),
                anchor: Anchor::Middle,
                anchor_y: 0.5,
            });
            let label_text = LabelText::pill(word(scene.lang, "picture-vote"), "plain", "");
            stage.labels.extend(layout.place(&label_text, &label_positions));
        }
    }
}
