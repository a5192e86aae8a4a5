//! The parts of a failure as one sees them at a glance: a symbol and a word each. Votes are one.

use crate::say::{Lang, word};
use crate::story::{Fault, Kind, Story};
use serde::{Deserialize, Serialize};

/// A part; its symbol is that of the state or packet it stands for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum Part {
    /// Nobody answers: filled red circle with a cross.
    Silence,
    /// The network keeps it from the others: a cut line.
    CutOff,
    /// A replica is asked to take over: two arrows.
    Handover,
    /// PFAIL: amber dashed ring.
    Suspected,
    /// FAIL: red octagon.
    Agreed,
    /// A request for votes, and what the masters say: diamond.
    Votes,
    /// A new master: crown.
    Promoted,
    /// Clients are answered again: circle with a tick.
    Served,
    /// The server is back: circle with an arrow.
    Returned,
}

impl Part {
    /// The part that a chapter belongs to.
    pub fn of(kind: Kind, fault: Fault) -> Part {
        match kind {
            Kind::Silence if fault == Fault::CutOff => Part::CutOff,
            Kind::Silence => Part::Silence,
            Kind::Handover => Part::Handover,
            Kind::Suspected => Part::Suspected,
            Kind::Agreed => Part::Agreed,
            Kind::Asks | Kind::Vote | Kind::Refusal(_) => Part::Votes,
            Kind::Promoted => Part::Promoted,
            Kind::ServedAgain => Part::Served,
            Kind::Returned => Part::Returned,
        }
    }
    /// Its word.
    pub fn name(self, lang: Lang) -> String {
        word(
            lang,
            match self {
                Part::Silence => "part-silence",
                Part::CutOff => "part-cut-off",
                Part::Handover => "part-handover",
                Part::Suspected => "part-suspected",
                Part::Agreed => "part-agreed",
                Part::Votes => "part-votes",
                Part::Promoted => "part-promoted",
                Part::Served => "part-served",
                Part::Returned => "part-returned",
            },
        )
    }
    /// How much it tells where there is room for one mark only; 0 is the most.
    pub(super) fn rank(self) -> u8 {
        match self {
            Part::Silence | Part::CutOff | Part::Handover => 0,
            Part::Served => 1,
            Part::Agreed => 2,
            Part::Promoted => 3,
            Part::Returned => 4,
            Part::Suspected => 5,
            Part::Votes => 6,
        }
    }
}

/// The parts that a failure has if all goes well, in order.
pub(super) fn usual(story: &Story) -> &'static [Part] {
    const MASTER: [Part; 6] =
        [Part::Silence, Part::Suspected, Part::Agreed, Part::Votes, Part::Promoted, Part::Served];
    const CUT_OFF: [Part; 6] =
        [Part::CutOff, Part::Suspected, Part::Agreed, Part::Votes, Part::Promoted, Part::Served];
    match story.fault {
        Fault::Handover => &[Part::Handover, Part::Votes, Part::Promoted, Part::Served],
        Fault::Unreached => &[],
        // Nobody has to take a replica's place.
        Fault::CutOff if story.slots.is_empty() => &CUT_OFF[..3],
        Fault::CutOff => &CUT_OFF,
        _ if story.slots.is_empty() => &MASTER[..3],
        _ => &MASTER,
    }
}
