//! Words beside nodes: what each is called, and what it is or does just now.
//!
//! What is out of the ordinary always speaks, if there is room. In a calm cluster one master and its
//! replica say what they are, and whoever is selected.

use super::label_layout::{Label, LabelLayout, LabelLine, LabelSpot, LabelWords, around};
use super::layout::{Ring, Seat};
use super::network_rules::Wall;
use super::node::{Disc, suspected};
use super::ring::WORDED;
use super::scene::Scene;
use crate::app::run::forecast::FutureRole;
use crate::app::run::view::server_state::{Belief, Member, ProcessState};
use crate::app::run::view::slot_owners::OwnedSlots;
use crate::app::view::text_width::Typeface;
use crate::say::{Arg, text, word};
use crate::sim::service::{Silence, SlotAnswer};
use crate::words::Millis;

/// Rings smaller than this have no room for sentences, in pixels.
const SPOKEN: f64 = 64.0;

/// Up to so many nodes are all labelled, on a ring of at least this radius that has no keys.
const ALL_LABELLED: (usize, f64) = (6, 200.0);
/// For so long a promoted replica is called the new master.
pub(crate) const NEW_MASTER: Millis = Millis::from_s(60);

/// What is said beside a node.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Note {
    seat: Seat,
    /// With all that is drawn around the disc, in pixels.
    reach: f64,
    /// It is out of the ordinary.
    loud: bool,
    words: LabelWords,
}

/// The names that have no room in their discs.
pub(crate) fn names(discs: &[Disc], ring: &Ring, taken: &mut LabelLayout) -> Vec<Label> {
    let outside = discs.iter().filter(|disc| disc.face.is_none());
    let label = |disc: &Disc| {
        let line = LabelLine::new(disc.name.clone(), Typeface::MonoSmall, "");
        taken.place(
            &LabelWords::new(vec![line]).beside(disc.at),
            &around(disc.at, disc.reach(), ring.center),
        )
    };
    outside.filter_map(label).collect()
}

/// Places the loud or the quiet ones; where two lines have no room, one may.
pub(crate) fn place(
    notes: &[Note],
    loud: bool,
    ring: &Ring,
    taken: &mut LabelLayout,
    labels: &mut Vec<Label>,
) {
    for note in notes.iter().filter(|note| note.loud == loud) {
        let spots = around(note.seat.at, note.reach, ring.center);
        labels.extend(place_words(&note.words, &spots, taken));
    }
}

/// One line beside the ring reads better than two on it.
pub(super) fn place_words(
    words: &LabelWords,
    spots: &[LabelSpot],
    layout: &mut LabelLayout,
) -> Option<Label> {
    let shorter = words.shorter();
    let beside = [Some(words.off_ring()), shorter.as_ref().map(LabelWords::off_ring)];
    let ways = beside.into_iter().chain([Some(words.clone()), shorter]);
    ways.flatten().find_map(|words| layout.place(&words, spots))
}

/// The radius that a node's labels stay out of, which includes a partition line around it.
pub(super) fn reach(disc: &Disc, walls: &[Wall]) -> f64 {
    let around = walls.iter().flat_map(|wall| &wall.rounds).filter(|(at, _)| *at == disc.at);
    around.map(|(_, reach)| *reach).fold(disc.reach(), f64::max)
}

/// What is unusual about the node with this index.
pub(super) fn state(scene: &Scene<'_>, runs: &[OwnedSlots], place: usize) -> Option<LabelWords> {
    Speaker { scene, runs, place, member: &scene.members.0[place] }.state()
}

/// What is to be said beside each node.
pub(crate) fn all(
    scene: &Scene<'_>,
    runs: &[OwnedSlots],
    discs: &[Disc],
    walls: &[Wall],
) -> Vec<Note> {
    let members = scene.members.0.iter().enumerate();
    let note = |(place, member): (usize, &Member)| {
        if scene.layout.host[place] != place {
            return None;
        }
        let speaker = Speaker { scene, runs, place, member };
        let (loud, words) = match speaker.state() {
            // In the smallest ones only what is wrong is said, in a word.
            Some(words) if scene.layout.ring.radius < SPOKEN && !words.is_pill() => return None,
            Some(words) => (true, words),
            // Small rings have no room for what is as it should be.
            None if scene.layout.ring.radius < WORDED => return None,
            None => {
                let role = speaker.role().filter(|_| speaker.is_example())?;
                (false, role.only_where_nothing_is())
            }
        };
        let seat = scene.layout.seats[place];
        let disc = discs.iter().find(|disc| disc.at == seat.at)?;
        Some(Note { seat, reach: reach(disc, walls), loud, words: words.beside(seat.at) })
    };
    members.filter_map(note).collect()
}

struct Speaker<'a> {
    scene: &'a Scene<'a>,
    runs: &'a [OwnedSlots],
    place: usize,
    member: &'a Member<'a>,
}

impl Speaker<'_> {
    fn two(&self, title: &str, says: &str, args: &[(&str, Arg)]) -> LabelWords {
        let lang = self.scene.lang;
        LabelWords::new(vec![
            LabelLine::new(text(lang, title, args), Typeface::Bold, ""),
            LabelLine::new(text(lang, says, args), Typeface::Small, "sec"),
        ])
    }
    fn pill(&self, id: &str, class: &'static str, tone: &'static str) -> LabelWords {
        LabelWords::pill(word(self.scene.lang, id), class, tone)
    }
    fn slots(&self) -> u32 {
        self.runs.iter().filter(|run| run.owner == Some(self.place)).map(OwnedSlots::len).sum()
    }
    fn master(&self) -> Option<&str> {
        let master = self.scene.members.master_of(self.member)?;
        Some(self.scene.members.0[master].name.as_str())
    }

    /// What is out of the ordinary.
    fn state(&self) -> Option<LabelWords> {
        let member = self.member;
        let opinions = self.scene.opinions(self.place);
        if let Some(badge) =
            self.scene.observers().fail_badge(self.scene.lang, self.place, &opinions)
        {
            return Some(LabelWords::pill(badge, "fail", "bad").or_only("FAIL"));
        }
        if 0 < opinions.pfail {
            let words = LabelWords::pill(suspected(self.scene, &opinions), "warn", "wrn");
            return Some(words.or_only("PFAIL"));
        }
        match member.state {
            ProcessState::Off if member.id.is_some() => {
                return Some(self.pill("tag-off", "plain", "sec"));
            }
            ProcessState::Off => return None,
            ProcessState::Paused => return Some(self.pill("tag-paused", "plain", "sec")),
            ProcessState::Loading => return Some(self.pill("tag-loading", "plain", "sec")),
            ProcessState::Up => {}
        }
        if let Some(candidate) = member.candidate {
            let args = [
                ("votes", Arg::from(u64::from(candidate.votes))),
                ("needed", u64::from(candidate.needed).into()),
            ];
            return Some(self.two("candidate", "candidate-votes", &args));
        }
        let answer = self.runs.iter().find(|run| run.owner == Some(self.place));
        if answer.is_some_and(|run| run.answer == SlotAnswer::Silent(Silence::NoPort)) {
            return Some(self.two("no-port", "no-port-says", &[]));
        }
        if self.scene.is_off(self.place) {
            return Some(self.cut_off());
        }
        if answer.is_some_and(|run| run.answer == SlotAnswer::HELD) {
            return Some(self.two("master", "master-holds", &[]));
        }
        let claims = member.myself().is_some_and(|line| !line.slots.is_empty());
        if claims && answer.is_none() {
            return Some(self.two("old-master", "old-master-says", &[]));
        }
        let copies = self.master().is_some() && !member.linked;
        if copies && self.scene.members.master_of(member).is_some_and(|at| self.answers(at)) {
            let args = [("master", Arg::from(self.master().unwrap_or("")))];
            return Some(self.two("copying", "copying-says", &args));
        }
        // Whoever sits where another role belongs says what it is now.
        let seated = matches!(self.scene.parts[self.place], FutureRole::Master { .. });
        match (seated, self.master().is_some(), self.slots()) {
            (true, true, _) => self.role(),
            (_, false, 1..) if self.has_replaced_master() => {
                Some(self.two("new-master", self.serves().0, &self.serves().1))
            }
            _ => None,
        }
    }
    /// What being cut off means for this one.
    fn cut_off(&self) -> LabelWords {
        let master = self.scene.members.master_of(self.member);
        let follows = master.is_some_and(|at| self.answers(at));
        let runs = master.is_some_and(|at| self.scene.members.0[at].state == ProcessState::Up);
        let says = match (self.master(), self.member.cluster_ok) {
            (Some(_), _) if follows => "cut-off-follows",
            (Some(_), _) if !runs => "cut-off-orphan",
            (Some(_), _) => "cut-off-replica",
            (None, Some(true)) => "cut-off-serves",
            (None, _) => "cut-off-master",
        };
        self.two("cut-off", says, &[("master", self.master().unwrap_or("").into())])
    }
    fn answers(&self, place: usize) -> bool {
        self.scene.members.0[place].state == ProcessState::Up
            && !self.scene.is_cut(self.place, place)
    }
    /// Whether the former master of its shard has not come back as a replica.
    fn has_replaced_master(&self) -> bool {
        let Scene { members, shards, .. } = self.scene;
        let is_former = |(place, other): (usize, &Member)| {
            let is_away = !other.answers() || self.scene.is_off(place);
            place != self.place
                && shards[place] == shards[self.place]
                && is_away
                && !self.has_failed_long_ago(other)
                && members.master_of(other).is_none()
        };
        members.0.iter().enumerate().any(is_former)
    }
    fn has_failed_long_ago(&self, other: &Member) -> bool {
        let Belief::Of(node, now) = self.member.belief else { return false };
        let peer =
            other.id.and_then(|id| node.cluster().find(&id)).map(|ix| node.cluster().peer(ix));
        peer.is_some_and(|it| it.has_failed() && it.fail_time().ms() + NEW_MASTER.0 < now.unix_ms())
    }

    /// What it is.
    fn role(&self) -> Option<LabelWords> {
        if let Some(master) = self.master() {
            let says = if self.member.linked { "replica-says" } else { "replica-alone-says" };
            return Some(self.two("replica-of", says, &[("master", master.into())]));
        }
        let (says, args) = self.serves();
        (0 < self.slots()).then(|| self.two("master", says, &args))
    }
    /// The sentence of a master's slots.
    fn serves(&self) -> (&'static str, [(&'static str, Arg); 3]) {
        let mine: Vec<&OwnedSlots> =
            self.runs.iter().filter(|run| run.owner == Some(self.place)).collect();
        let says = match mine.first().map(|run| run.answer) {
            Some(answer) if answer.is_read_only() => Some("master-read-only"),
            Some(SlotAnswer::Refused(_)) => Some("master-refuses"),
            Some(SlotAnswer::Silent(Silence::Cut)) => Some("master-unreached"),
            _ => None,
        };
        let args = |first: u16, last: u16| {
            [
                ("first", Arg::from(u64::from(first))),
                ("last", u64::from(last).into()),
                ("count", u64::from(self.slots()).into()),
            ]
        };
        match mine[..] {
            [run] => (says.unwrap_or("master-says"), args(run.first, run.last)),
            _ => (says.unwrap_or("master-says-many"), args(0, 0)),
        }
    }
    /// The selected one speaks; while none is, the first shard's master and its first replica do.
    fn is_example(&self) -> bool {
        if let Some(selected) = self.scene.selected {
            return selected == self.member.ix;
        }
        let Scene { members, keys, layout, .. } = self.scene;
        if members.0.len() <= ALL_LABELLED.0
            && ALL_LABELLED.1 <= layout.ring.radius
            && keys.is_empty()
        {
            return true;
        }
        let first = self.runs.first().and_then(|run| run.owner);
        let replica = || {
            let members = self.scene.members.0.iter();
            members.into_iter().position(|member| self.scene.members.master_of(member) == first)
        };
        first == Some(self.place) || (first.is_some() && replica() == Some(self.place))
    }
}
