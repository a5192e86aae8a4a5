//! The votes of an election as arrows that stay on the ring, so that a lesson's result shows who decided.

use super::drawing::Stage;
use super::geometry::Chord;
use super::label_layout::{Anchor, LabelLayout, LabelSpot, LabelWords};
use super::replication_links::Stem;
use crate::app::picture::diagrams::view::canvas::arrow_path;
use crate::app::simulation::run::Run;
use crate::app::simulation::run::log_index::until;
use crate::i18n::{Lang, text, word};
use crate::model::Fact;
use crate::model::spec::ContainerIx;

/// The number of a node's latest log entries that are searched for votes.
const RECENT_ENTRIES: usize = 4096;

pub(super) struct Election {
    candidate: ContainerIx,
    voters: Vec<ContainerIx>,
}

/// The last election in which a vote arrived after the log had `since` entries.
pub(super) fn last(run: &Run, since: usize) -> Option<Election> {
    let log = run.log();
    let of = |&candidate: &ContainerIx| {
        let entries = until(run.index().of(candidate), log.len()).iter().rev().take(RECENT_ENTRIES);
        let is_later = |index: &&usize| {
            since <= **index && !matches!(log[**index].fact(), Some(Fact::ElectionStarted { .. }))
        };
        let vote = |index: &usize| match log[*index].fact()? {
            Fact::VoteReceived { from, .. } => Some((*index, run.world().had_id(*from)?)),
            _ => None,
        };
        let (indexes, voters): (Vec<usize>, _) =
            entries.take_while(is_later).filter_map(vote).unzip();
        Some((*indexes.first()?, Election { candidate, voters }))
    };
    run.shown_servers().iter().filter_map(of).max_by_key(|(index, _)| *index).map(|(_, it)| it)
}

impl Election {
    pub(super) fn draw(&self, lang: Lang, run: &Run, stage: &mut Stage, layout: &mut LabelLayout) {
        let seat = |ix| stage.seats.iter().find(|seat| seat.0 == ix).copied();
        let Some((_, to, radius)) = seat(self.candidate) else { return };
        for (voter, from, from_radius) in self.voters.iter().filter_map(|ix| seat(*ix)) {
            // They cross the ring at the candidate's angle, where its failed master is not in the way.
            let bend = stage.ring.center.toward(to, 0.25);
            let curve = Chord::through(from, bend, to)
                .around(stage.ring.center)
                .trimmed(from_radius + 6.0, radius + 10.0);
            let (at, tip) = (|share| curve.at(share), curve.at(1.0));
            let path = curve.path() + &arrow_path(tip.step_to(at(0.9), 8.0), tip);
            stage.stems.push(Stem { hue: "vote-arrow", path, ends: (from, to) });
            let args = [
                ("voter", run.name_of(voter).into()),
                ("candidate", run.name_of(self.candidate).into()),
            ];
            stage.spoken += &format!(" {}.", text(lang, "picture-voted", &args));
            let spots = [0.25, 0.35, 0.15, 0.45, 0.55].map(|it| LabelSpot {
                at: at(it),
                anchor: Anchor::Middle,
                down: 0.5,
            });
            let words = LabelWords::pill(word(lang, "picture-vote"), "plain", "");
            stage.labels.extend(layout.place(&words, &spots));
        }
    }
}
