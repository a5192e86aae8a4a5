//! Builds the disc of each node on the stage, with the classes, marks and screen reader text for its role and state.

use super::geometry;
use super::layout::DiscPosition;
use super::scene::Scene;
use crate::simulation::run::view::server_state::{FailureFlags, Member, ProcessState};
use crate::simulation::run::view::slot_owners;
use crate::simulation::run::view::slot_owners::OwnedSlots;
use slotlab_common::i18n::{Arg, text, word};
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::disc::{Disc, DiscMark};
use slotlab_ui_protocol::view::point::Point;
use slotlab_ui_protocol::view::width::{Typeface, width};

/// The discs of all nodes, ordered by their angle on the ring.
pub fn draw(scene: &Scene<'_>, slot_ranges: &[OwnedSlots]) -> Vec<Disc> {
    let mut discs: Vec<(f64, Disc)> = Vec::new();
    for node in 0..scene.members.0.len() {
        if scene.layout.representative[node] != node {
            continue;
        }
        let sharing: Vec<usize> = (0..scene.layout.representative.len())
            .filter(|&at| scene.layout.representative[at] == node)
            .collect();
        let slots = |at: usize| -> u32 {
            slot_ranges.iter().filter(|range| range.owner == Some(at)).map(OwnedSlots::len).sum()
        };
        // A shard that is one disc is drawn as the node that serves its slots.
        let shown = sharing.iter().copied().max_by_key(|&at| (slots(at), at == node));
        let subject = Subject::new(scene, shown.unwrap_or(node), slots(shown.unwrap_or(node)));
        let position = scene.layout.positions[node];
        let count = (1 < sharing.len()).then_some(sharing.len());
        let disc = subject.draw(position);
        let aria_label = match count {
            Some(count) => {
                let args = [("is", Arg::from(disc.aria_label.as_str())), ("count", count.into())];
                let id = if scene.partition_draft.is_some() {
                    "spoken-shard-all"
                } else {
                    "spoken-shard"
                };
                text(scene.lang, id, &args)
            }
            None => disc.aria_label.clone(),
        };
        discs.push((position.angle, Disc { count, aria_label, ..disc }));
    }
    discs.arrange(|a, b| a.0.total_cmp(&b.0));
    discs.into_iter().map(|(_, disc)| disc).collect()
}

/// One member and all that its drawing depends on.
struct Subject<'a> {
    scene: &'a Scene<'a>,
    member: &'a Member<'a>,
    index: usize,
    shard: Option<usize>,
    failure_flags: FailureFlags,
    /// Whether any observer flags it as FAIL.
    is_failed: bool,
    is_master: bool,
    slots: u32,
}

impl<'a> Subject<'a> {
    fn new(scene: &'a Scene<'a>, index: usize, slots: u32) -> Subject<'a> {
        let member = &scene.members.0[index];
        let failure_flags = scene.failure_flags(index);
        let entry = scene.members.current_entry(member);
        Subject {
            scene,
            member,
            index,
            shard: scene.shards[index],
            failure_flags,
            is_failed: failure_flags.fail > 0,
            is_master: entry.is_some_and(|entry| entry.flags.has(Flags::MASTER)),
            slots,
        }
    }

    fn draw(&self, position: DiscPosition) -> Disc {
        let radius = position.radius;
        Disc {
            ix: self.member.ix,
            at: position.center,
            radius,
            class: self.class(),
            name: self.member.name.clone(),
            typeface: typeface(&self.member.name, radius),
            count: None,
            selected: self.scene.selected == Some(self.member.ix),
            pressed: match self.scene.partition_draft {
                Some(_) => self.is_behind_draft(),
                None => self.scene.selected == Some(self.member.ix),
            },
            marks: self.marks(radius),
            aria_label: self.aria_label(),
            tip_at: self.scene.tooltip_at(position.center, radius),
        }
    }

    fn class(&self) -> String {
        let role = match (self.member.state, self.is_master, self.slots) {
            (ProcessState::Off, _, 0) if self.member.id.is_none() => "none",
            (_, true, 0) => "none",
            (_, true, _) => "master",
            (_, false, _) => "replica",
        };
        let state = match (self.is_failed, self.member.state) {
            (true, _) => " fail",
            (_, ProcessState::Off) => " off",
            (_, ProcessState::Paused) => " paused",
            (_, ProcessState::Up | ProcessState::Loading) if self.scene.is_cut_off(self.index) => {
                " cutoff"
            }
            (_, ProcessState::Up | ProcessState::Loading) => "",
        };
        format!("node {role} {}{state}", slot_owners::hue(self.shard))
    }

    /// Whether the user has marked it as behind the partition line being drawn.
    fn is_behind_draft(&self) -> bool {
        self.scene.partition_draft.is_some_and(|draft| draft.marked.contains(&self.member.ix))
    }

    /// Whether it is a replica that is still synchronizing with a responding master.
    fn is_syncing(&self) -> bool {
        let master = self.scene.members.master_of(self.member);
        let is_responsive_at = |at: usize| self.scene.members.0[at].is_responsive();
        !self.member.is_link_up
            && self.member.is_responsive()
            && master.is_some_and(is_responsive_at)
    }

    fn marks(&self, radius: f64) -> Vec<DiscMark> {
        let mut marks = Vec::new();
        if self.is_failed {
            marks.push(DiscMark::Fail {
                hatch: format!("url(#hatch-{})", slot_owners::hue(self.shard)),
            });
        }
        if !self.is_failed && self.failure_flags.pfail > 0 {
            marks.push(DiscMark::Pfail);
        }
        if self.member.state == ProcessState::Paused && !self.is_failed {
            marks.push(DiscMark::Frozen);
        }
        if self.member.state == ProcessState::Loading || self.is_syncing() {
            marks.push(DiscMark::Progress(geometry::arc(
                Point::default(),
                radius + 6.0,
                0.0,
                250.0,
            )));
        }
        if self.shard.is_some_and(|shard| shard >= 8) {
            marks.push(DiscMark::SecondRing);
        }
        if self.is_behind_draft() {
            marks.push(DiscMark::BehindPartition);
        }
        if let Some(selection) = self
            .scene
            .slot_selection
            .filter(|selection| selection.targets.contains(&self.member.ix))
        {
            marks.push(DiscMark::DropTarget(selection.drop_target == Some(self.member.ix)));
        }
        if let Some(candidate) = self.member.candidate {
            let needed = candidate.needed.clamp(1, 60);
            let degrees_per_vote = 360.0 / f64::from(needed);
            for vote in 0..needed {
                let from = -90.0 + f64::from(vote) * degrees_per_vote + 4.0;
                let path = geometry::arc(
                    Point::default(),
                    radius + 8.0,
                    from,
                    from + degrees_per_vote - 8.0,
                );
                marks.push(DiscMark::Vote(path, vote < candidate.votes));
            }
        }
        marks
    }

    fn aria_label(&self) -> String {
        let lang = self.scene.lang;
        let master = self.scene.members.master_of(self.member);
        let master_name =
            master.map(|index| self.scene.members.0[index].name.clone()).unwrap_or_default();
        let args = [
            ("name", Arg::from(self.member.name.as_str())),
            ("slots", u64::from(self.slots).into()),
            ("of", master_name.into()),
        ];
        let mut parts = vec![match master {
            _ if self.is_master => text(lang, "spoken-master", &args),
            Some(_) => text(lang, "spoken-replica", &args),
            None if self.member.is_responsive() => {
                text(lang, "spoken-replica-without-master", &args)
            }
            None => self.member.name.clone(),
        }];
        if let Some(badge) =
            self.scene.observers().fail_badge(lang, self.index, &self.failure_flags)
        {
            parts.push(badge);
        } else if self.failure_flags.pfail > 0 {
            parts.push(pfail_text(self.scene, &self.failure_flags));
        }
        match self.member.state {
            ProcessState::Off => parts.push(word(lang, "tag-off")),
            ProcessState::Paused => parts.push(word(lang, "tag-paused")),
            ProcessState::Loading => parts.push(word(lang, "tag-loading")),
            ProcessState::Up if self.scene.is_cut_off(self.index) => {
                parts.push(word(lang, "cut-off"))
            }
            ProcessState::Up if self.is_syncing() => parts.push(word(lang, "copying")),
            ProcessState::Up => {}
        }
        // While a partition line is being drawn, announce only the marking, not the selection.
        if self.scene.selected == Some(self.member.ix) && self.scene.partition_draft.is_none() {
            parts.push(word(lang, "spoken-selected"));
        }
        if self.is_behind_draft() {
            parts.push(word(lang, "spoken-behind"));
        }
        parts.join(", ")
    }
}

/// The typeface in which a name fits into a disc of this radius, taking letters to be 10 px high.
fn typeface(name: &str, radius: f64) -> Option<Typeface> {
    [Typeface::MonoBold, Typeface::MonoSmall].into_iter().find(|&face| {
        let half = 5.0;
        let room = (radius - 2.0).powi(2) - half * half;
        0.0 < room && width(name, face) <= 2.0 * room.sqrt() + 1.0
    })
}

/// The text of the PFAIL badge: who suspects the node, and how many masters are needed for FAIL.
pub(crate) fn pfail_text(scene: &Scene<'_>, flags: &FailureFlags) -> String {
    let reporter = flags.sole_reporter.map(|index| scene.members.0[index].name.as_str());
    let args = [
        ("who", Arg::from(reporter.unwrap_or_default())),
        ("count", Arg::from(u64::from(flags.master_reports))),
        ("needed", u64::from(flags.quorum).into()),
    ];
    let id = match reporter {
        _ if flags.quorum <= flags.master_reports => "tag-pfail-enough",
        Some(_) => "tag-pfail-only",
        None => "tag-pfail",
    };
    text(scene.lang, id, &args)
}
