//! The stage: everything on it that does not move with every frame.
//!
//! Things get their places first, then words, the most important first (`labels`). The drawing is made
//! for the stage's own box and never scaled.

use super::client::ClientSign;
use super::curve::{self, Point};
use super::disc::{self, Disc};
use super::hand::{self, Hand};
use super::labels::{Area, Label, LabelLayout};
use super::member::{Member, Members, Opinions};
use super::note;
use super::owners::{self, OwnedSlots, Trip};
use super::place::{Layout, Ring};
use super::rails::{self, ReplicationRail, Stem};
use super::ring::{self, Arc, Curved, KeyTick, OnTheWay};
use super::tool::{self, Tool};
use super::wall::{self, Cuts, Wall};
use crate::say::{Lang, text, word};
use crate::session::forecast::FutureRole;
use crate::session::handful::Handful;
use crate::session::partition::PartitionDraft;
use crate::shapes::message::Flags;
use crate::shapes::spec::ContainerIx;
use crate::sim::service::Service;
use serde::{Deserialize, Serialize};

/// What the stage is drawn from.
#[derive(Clone, Copy, Debug)]
pub struct Scene<'a> {
    /// The servers.
    pub members: &'a Members<'a>,
    /// What each of them is, by its place.
    pub parts: &'a [FutureRole],
    /// Where they stand.
    pub layout: &'a Layout,
    /// Each one's shard, which is its hue.
    pub shards: &'a [Option<usize>],
    /// What clients get.
    pub service: &'a Service,
    /// Who cannot reach whom.
    pub cuts: &'a Cuts,
    /// Pixels.
    pub size: (f64, f64),
    /// What is marked.
    pub selected: Option<ContainerIx>,
    /// The names of keys pinned to the ring, and their slots.
    pub keys: &'a [(String, u16)],
    /// Where commands come from.
    pub client: &'a ClientSign,
    /// The line between nodes that is being drawn.
    pub drawing: Option<&'a PartitionDraft>,
    /// Slots that were taken from the ring.
    pub hand: Option<&'a Handful>,
    /// Slots on their way to another master.
    pub trips: &'a [Trip],
    /// Whether an application keeps writing.
    pub writing: bool,
    /// In which language.
    pub lang: Lang,
}

impl Scene<'_> {
    /// Whether rules of the network part two servers, in one direction at least.
    pub fn is_cut(&self, one: usize, other: usize) -> bool {
        self.cuts.blocks(one, other) || self.cuts.blocks(other, one)
    }
    /// Whether rules of the network keep a server from most masters.
    pub fn is_off(&self, place: usize) -> bool {
        self.service.cut_off.contains(&self.members.0[place].ix)
    }
    /// Whether another master holds that a server failed: who was away is the last to hear how the others are.
    fn is_given_up(&self, member: &Member) -> bool {
        let masters = self.members.0.iter().enumerate().filter(|(place, other)| {
            let owns = other.myself().is_some_and(|line| !line.slots.is_empty());
            other.ix != member.ix && other.answers() && owns && !self.is_off(*place)
        });
        let line = |other: &Member| Some(other.line(member.id?)?.flags.has(Flags::FAIL));
        masters.map(|(_, other)| line(other)).next().flatten().unwrap_or(false)
    }
    /// What those who decide think of a server: nobody asks whoever is cut off, and what is thought of a
    /// server that runs behind a wall is the wall's doing.
    pub fn opinions(&self, about: usize) -> Opinions {
        let (mut found, about_ix) = (Opinions::default(), self.members.0[about].ix);
        // Nearly always there is nobody who has to be asked, one by one.
        let id = self.members.0[about].id.filter(|id| self.members.is_doubted(*id));
        let Some(id) = id else { return found };
        let masters = self.service.owners();
        let mut suspecting = Vec::new();
        found.needed = masters.len() as u32 / 2 + 1;
        if self.is_off(about) && self.members.0[about].answers() {
            return found;
        }
        for (place, observer) in self.members.0.iter().enumerate() {
            let counts = observer.answers() && !self.is_off(place) && !self.is_given_up(observer);
            if observer.ix == about_ix || !counts {
                continue;
            }
            if let Some(line) = observer.line(id) {
                found.of += 1;
                found.pfail += u32::from(line.flags.has(Flags::PFAIL));
                found.fail += u32::from(line.flags.has(Flags::FAIL));
                found.masters = found.masters.max(line.reports);
                if line.flags.has(Flags::PFAIL) && masters.contains(&observer.ix) {
                    suspecting.push(place);
                }
            }
        }
        found.only = match (&suspecting[..], found.masters) {
            ([only], 1) => Some(*only),
            _ => None,
        };
        // One replica's suspicion of somebody who answers is no news.
        if found.masters == 0 && self.members.0[about].answers() {
            found.pfail = 0;
        }
        found
    }
    /// Where the upper edge of a tip has its middle: below what it speaks of, or above it where there is
    /// no room below; never over the edge.
    pub fn tip_at(&self, at: Point, radius: f64) -> (f64, f64) {
        /// Half of the widest tip, and its height, in pixels.
        const HALF: f64 = 140.0;
        const TALL: f64 = 64.0;
        let (width, height) = self.size;
        let below = at.y + radius + 12.0;
        let y = if below + TALL <= height { below } else { at.y - radius - 12.0 - TALL };
        (at.x.min(width - HALF).max(HALF.min(width / 2.0)), y.max(0.0))
    }
}

/// A server, where it stands, and its disc's radius in pixels.
pub type Seated = (ContainerIx, Point, f64);

/// The drawing.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Stage {
    /// Pixels.
    pub width: f64,
    /// Pixels.
    pub height: f64,
    /// The ring's measures.
    pub ring: Ring,
    /// The whole ring under the arcs.
    pub band: String,
    /// The arcs.
    pub arcs: Vec<Arc>,
    /// Where arcs meet.
    pub bounds: Vec<String>,
    /// The slots of the arcs, along the ring.
    pub ranges: Vec<Curved>,
    /// Slots on their way to another master.
    pub on_the_way: Vec<OnTheWay>,
    /// Slots in hand.
    pub hand: Option<Hand>,
    /// Keys.
    pub keys: Vec<KeyTick>,
    /// Replication links.
    pub rails: Vec<ReplicationRail>,
    /// From masters outside the ring to their slots.
    pub stems: Vec<Stem>,
    /// Between the sides of a partition.
    pub walls: Vec<Wall>,
    /// The nodes, along the ring.
    pub discs: Vec<Disc>,
    /// Words.
    pub labels: Vec<Label>,
    /// Where commands come from.
    pub client: ClientSign,
    /// Where each server stands, and its disc's radius.
    pub seats: Vec<Seated>,
    /// What is taken: words that come later avoid it.
    #[serde(skip)]
    pub desk: LabelLayout,
    /// What can be done to the lab as a whole.
    pub tools: Vec<Tool>,
    /// Whether a line between nodes is being drawn.
    pub drawing: bool,
    /// The whole ring in a sentence.
    pub spoken: String,
}

impl Stage {
    /// The node that a press there means.
    pub fn disc_at(&self, at: Point) -> Option<&Disc> {
        let near = self.discs.iter().filter(|disc| disc.at.distance(at) < disc.radius + 10.0);
        near.min_by(|a, b| a.at.distance(at).total_cmp(&b.at.distance(at)))
    }
}

/// Draws the stage.
pub fn draw(scene: &Scene<'_>) -> Stage {
    let layout = scene.layout;
    let ring = layout.ring;
    let runs = owners::runs(scene.members, scene.service);
    let discs = disc::draw(scene, &runs);
    let (mut rails, stems) = (rails::rails(scene), rails::stems(scene, &runs));
    rails.extend(rails::lost_ways(scene, &runs));
    let tools = tool::draw(scene);
    let mut desk = desk(scene, &discs);
    tools.iter().for_each(|tool| desk.keep(tool.area));
    rails.iter().for_each(|rail| desk.avoid(rail.ends.0, rail.ends.1));
    stems.iter().for_each(|stem| desk.avoid(stem.ends.0, stem.ends.1));
    let walls = wall::draw(scene, &mut desk);
    let notes = note::all(scene, &runs, &discs, &walls);
    let mut labels = note::names(&discs, &ring, &mut desk);
    labels.extend(walls.iter().flat_map(|wall| wall.labels.clone()));
    // What somebody wrote is looked for again after each failure: it yields to nothing but names.
    let (keys, names) = ring::keys(scene, &runs, &mut desk);
    note::place(&notes, true, &ring, &mut desk, &mut labels);
    labels.extend(names);
    let (on_the_way, to_whom) = ring::on_the_way(scene, &mut desk);
    labels.extend(to_whom);
    let ranges = ring::ranges(scene, &runs, &mut desk);
    note::place(&notes, false, &ring, &mut desk, &mut labels);
    let calm = scene.keys.is_empty() && walls.is_empty() && runs.iter().all(|run| run.served);
    labels.extend(calm.then(|| ring::middle(scene, layout, &mut desk)).flatten());
    let members = scene.members.0.iter().zip(&layout.seats);
    Stage {
        width: scene.size.0,
        height: scene.size.1,
        ring,
        band: curve::arc(ring.center, ring.radius, 0.0, 360.0),
        arcs: ring::arcs(scene, &runs),
        bounds: ring::bounds(&ring, &runs),
        ranges,
        on_the_way,
        hand: hand::draw(scene),
        keys,
        rails,
        stems,
        walls,
        discs,
        labels,
        client: scene.client.clone(),
        seats: members.map(|(member, seat)| (member.ix, seat.at, seat.radius)).collect(),
        desk,
        tools,
        drawing: scene.drawing.is_some(),
        spoken: spoken(scene, &runs),
    }
}

/// The stage before the first word: nodes with all that is drawn around them, and the client.
fn desk(scene: &Scene<'_>, discs: &[Disc]) -> LabelLayout {
    let ring = &scene.layout.ring;
    let mut desk = LabelLayout::new(scene.size.0, scene.size.1);
    for disc in discs {
        desk.keep_disc(disc.at, disc.reach());
    }
    let [x, y, width, height] = scene.client.frame;
    desk.keep(Area { x, y, width, height });
    let half = ring.band / 2.0;
    desk.avoid_ring(ring.center, ring.radius - half, ring.radius + half);
    desk
}

fn spoken(scene: &Scene<'_>, runs: &[OwnedSlots]) -> String {
    let lost: u32 = runs.iter().filter(|run| !run.served).map(OwnedSlots::len).sum();
    match lost {
        0 => word(scene.lang, "ring-whole"),
        _ => text(scene.lang, "ring-holes", &[("count", u64::from(lost).into())]),
    }
}
