//! The state of the ring and of the view Requests: the followed request, the selected hop and the open list.
//!
//! Selecting a hop replays a copy of the world up to it. The playhead stays where it is, so that looking back never
//! makes the next command start a branch. The drawing is in `stage::view::client` and
//! `diagrams::view::requests`.

pub(crate) mod hops;
pub(crate) mod index;
pub(crate) mod latest;
pub(crate) mod list;
mod on_ring;
pub(crate) mod text;
pub(crate) mod wording;

use crate::simulation::run::Run;
use bytes::Bytes;
use hops::{Hop, HopKind};
use index::{RequestIndex, is_typed};
use list::{List, Subject};
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::Operation;
use slotlab_engine::timeline::HistoryMark;
use slotlab_ui_protocol::messages::requests::RequestsMessage;

/// How long a hop is shown while the hops play, in wall microseconds.
const HOP_US: u64 = 800_000;
/// Commands that come faster than this are from a script, and are not played. In wall microseconds.
const TYPING_GAP_US: u64 = 300_000;

/// The page's wall clock and playback state.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Clock {
    /// The wall time, in microseconds.
    pub(crate) wall: u64,
    /// Whether simulated time runs.
    pub(crate) is_running: bool,
    /// Whether hops may begin to play by themselves.
    pub(crate) may_animate: bool,
    /// Set outside the view Requests: whether the picture shows anything of the cluster at a hop's own time.
    pub(crate) ring_needs_world: Option<bool>,
}

/// A hop, and the cluster at its time.
#[derive(Debug)]
struct Selection {
    hop: usize,
    /// `None` where the playhead's cluster will do.
    world: Option<World>,
    /// The wall time at which the next hop follows, while they play.
    next_at: Option<u64>,
}

#[derive(Debug, Default)]
pub(crate) struct Requests {
    pub(crate) index: RequestIndex,
    pub(crate) list: Option<Box<List>>,
    pub(crate) clock: Clock,
    /// Whether a lesson asks for a prediction, which the picture must not give away.
    pub(crate) is_question_open: bool,
    /// Whether a lesson leaves out the attempts that ended in MOVED, and the hops to replicas.
    pub(crate) hides_redirects: bool,
    pub(crate) hides_replication: bool,
    /// The names of the nodes that a lesson draws; empty for all.
    pub(crate) shown_nodes: Vec<String>,
    /// The number of the followed operation.
    followed: Option<u64>,
    /// Whether the user chose the followed operation, so that a newer one does not replace it.
    is_pinned: bool,
    /// The nodes that were seen to receive the followed write by replication. They may be down by now.
    copies: Vec<ContainerIx>,
    selection: Option<Box<Selection>>,
    /// The playhead at the last update; None while the view is closed.
    synced_at: Option<HistoryMark>,
    /// The wall time of the last typed command.
    typed_at: Option<u64>,
    pace: on_ring::Pace,
}

impl Requests {
    /// Starts over. With a key, only requests that name it are followed by default.
    pub(crate) fn follow_key(&mut self, key: Option<&str>) {
        let key = key.map(|key| Bytes::copy_from_slice(key.as_bytes()));
        *self = Requests { index: RequestIndex::new(key), ..Requests::default() };
    }

    /// Clears the selection and the list when another view is shown.
    pub(crate) fn close(&mut self) {
        (self.synced_at, self.list, self.selection, self.is_pinned) = (None, None, None, false);
    }

    /// The followed request, as far as it has come at the playhead.
    pub(crate) fn operation<'a>(&self, run: &'a Run) -> Option<&'a Operation> {
        run.world().history().numbered(self.followed?)
    }

    pub(crate) fn hops(&self, run: &Run) -> Vec<Hop> {
        let Some(operation) = self.operation(run) else { return Vec::new() };
        let max = if self.is_on_ring() { hops::MAX_RING_HOPS } else { hops::MAX_HOPS };
        let mut hops = hops::of(run.world(), operation, &self.copies, max);
        if self.is_on_ring() {
            hops::add_details(
                run.world(),
                operation,
                latest::wait_after(run.world(), operation),
                &mut hops,
            );
        }
        hops.retain(|hop| hop.kind != HopKind::Lost || !self.is_question_open);
        let is_shown = |node: &ContainerIx| {
            !self.hides_replication
                && (self.shown_nodes.is_empty() || self.shown_nodes.contains(&run.name_of(*node)))
        };
        hops.retain(|hop| hop.replicas.is_empty() || hop.replicas.iter().any(is_shown));
        if self.hides_redirects {
            let earlier = operation.attempts.split_last().map_or(&[][..], |(_, earlier)| earlier);
            hops.retain(|hop| {
                earlier.get(hop.attempt).is_none_or(|it| it.error_code() != Some("MOVED"))
            });
        }
        hops
    }

    /// The cluster at the selected hop, or else at the playhead.
    pub(crate) fn world<'a>(&'a self, run: &'a Run) -> &'a World {
        self.selection.as_ref().and_then(|it| it.world.as_ref()).unwrap_or(run.world())
    }

    /// The selected hop, and whether the hops play.
    pub(crate) fn position(&self) -> Option<(usize, bool)> {
        self.selection.as_ref().map(|it| (it.hop, it.next_at.is_some()))
    }

    /// The message for a keyboard shortcut in this view. Space starts and stops simulated time unless the user has
    /// selected a hop.
    pub(crate) fn shortcut(&self, key: &str) -> Option<RequestsMessage> {
        match key {
            "Escape" if self.list.is_some() => Some(RequestsMessage::CloseList),
            "Escape" if self.is_pinned => Some(RequestsMessage::ShowLatest),
            " " if self.is_pinned => Some(RequestsMessage::TogglePlay),
            "," | "." if self.followed.is_some() => Some(RequestsMessage::Step(key == ".")),
            _ => None,
        }
    }

    /// Chooses the request to follow, and advances its hops.
    pub(crate) fn sync(&mut self, run: &Run, clock: Clock) {
        if clock.ring_needs_world.is_some() != self.is_on_ring() {
            self.close();
        }
        let (mark, previous_clock) =
            (run.timeline().mark(), std::mem::replace(&mut self.clock, clock));
        let previous_mark = self.synced_at.replace(mark);
        // After an action or a seek, drop the selection so that the user sees the result.
        let has_moved = previous_mark.is_some_and(|previous_mark| {
            let has_sought =
                previous_mark.at < mark.at && !clock.is_running && !previous_clock.is_running;
            previous_mark.applied != mark.applied || mark.at < previous_mark.at || has_sought
        });
        if self.is_on_ring() {
            self.sync_ring(run, previous_mark.is_none(), has_moved);
        } else {
            self.sync_view(run, previous_mark.is_none(), has_moved);
        }
        if self.selection.is_some() {
            self.advance(run);
        }
    }

    #[inline(never)]
    fn sync_view(&mut self, run: &Run, is_first: bool, has_moved: bool) {
        let clock = self.clock;
        if self.index.rewind(run) {
            (self.followed, self.list) = (None, None);
        }
        let typed_count = self.index.read(run);
        if has_moved || self.operation(run).is_none() || 0 < typed_count && !self.is_pinned {
            (self.selection, self.is_pinned) = (None, false);
        }
        if self.selection.is_none() {
            let steady = self.operation(run).filter(|_| clock.is_running);
            self.follow(self.index.choose(run, steady).map(|it| it.id.number()));
        }
        if 0 < typed_count {
            let previous = self.typed_at.replace(clock.wall);
            let is_single =
                typed_count == 1 && previous.is_none_or(|at| at + TYPING_GAP_US <= clock.wall);
            let is_new = !is_first && self.operation(run).is_some_and(is_typed);
            if is_single && is_new && clock.may_animate && !self.is_pinned {
                self.select(run, 0, true);
            }
        }
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, msg: RequestsMessage, run: Option<&Run>) {
        let Some(run) = run else { return };
        let last = self.hops(run).len().saturating_sub(1);
        match msg {
            RequestsMessage::Follow(number) => {
                self.list = None;
                self.follow(Some(number));
                let plays = self.clock.may_animate;
                self.pin(run, if plays { 0 } else { usize::MAX }, plays);
            }
            RequestsMessage::ShowLatest => (self.selection, self.is_pinned) = (None, false),
            RequestsMessage::FollowApplication => self.index.dismiss_typed(),
            RequestsMessage::Hop(hop) => self.pin(run, hop, false),
            RequestsMessage::Step(true) => {
                self.pin(run, self.position().map_or(0, |(hop, _)| hop + 1), false);
            }
            RequestsMessage::Step(false) => {
                self.pin(
                    run,
                    self.position().map_or(last, |(hop, _)| hop).saturating_sub(1),
                    false,
                );
            }
            RequestsMessage::TogglePlay => match self.position() {
                Some((hop, true)) => self.pin(run, hop, false),
                Some((hop, false)) if hop < last => self.select(run, hop + 1, true),
                _ => self.select(run, 0, true),
            },
            RequestsMessage::ListRequests(filter) => {
                let query = self.list.take().map(|list| list.query).unwrap_or_default();
                self.list = Some(List::new(run, run.world(), Subject::Requests(filter), query));
            }
            RequestsMessage::ListKeys(node) => self.open(run, Subject::Keys(node)),
            RequestsMessage::ShowValue(node, key) => {
                self.open(run, Subject::Value(node, key.into()))
            }
            RequestsMessage::Search(query) => {
                self.list =
                    self.list.take().map(|it| List::new(run, &it.world, it.subject.clone(), query));
            }
            RequestsMessage::Page(page) => self.list.iter_mut().for_each(|list| list.turn_to(page)),
            RequestsMessage::CloseList => self.list = None,
        }
    }

    fn open(&mut self, run: &Run, subject: Subject) {
        let world = self.list.as_ref().map_or(self.world(run), |list| &list.world);
        self.list = Some(List::new(run, world, subject, String::new()));
    }

    fn follow(&mut self, number: Option<u64>) {
        self.followed = number;
        self.copies.clear();
    }

    fn pin(&mut self, run: &Run, hop: usize, plays: bool) {
        if let Some(operation) = self.operation(run).filter(|_| self.copies.is_empty()) {
            self.copies = hops::first_copies(run, operation);
        }
        self.select(run, hop, plays);
        self.is_pinned = self.selection.is_some();
    }

    /// Shows a hop, or the last one if there are fewer.
    fn select(&mut self, run: &Run, hop: usize, plays: bool) {
        let hops = self.hops(run);
        let hop = hop.min(hops.len().saturating_sub(1));
        let Some((selected, operation)) = hops.get(hop).zip(self.operation(run)) else {
            self.selection = None;
            return;
        };
        // On the ring, a replica has the write only when the copy has arrived.
        let is_copying = plays && self.is_on_ring() && selected.kind == HopKind::Replicate;
        let shown = if is_copying { &hops[hop.saturating_sub(1)] } else { selected };
        let needs_world = self.clock.ring_needs_world != Some(false) || !is_typed(operation);
        let world = needs_world.then(|| shown.world(run, operation)).flatten();
        let duration = if self.is_on_ring() { self.pace.duration_us(selected) } else { HOP_US };
        let next_at = plays.then_some(self.clock.wall + duration);
        self.selection = (world.is_some() || self.is_on_ring())
            .then(|| Box::new(Selection { hop, world, next_at }));
    }

    /// Moves to the next hop when it is due. After the last hop the present is shown again, unless the user chose the
    /// request.
    #[inline(never)]
    fn advance(&mut self, run: &Run) {
        let Some(Selection { hop, next_at: Some(at), .. }) = self.selection.as_deref() else {
            return;
        };
        let (next, is_due) = (hop + 1, *at <= self.clock.wall);
        if is_due && next < self.hops(run).len() {
            self.select(run, next, true);
        } else if is_due && self.is_pinned {
            self.selection.iter_mut().for_each(|it| it.next_at = None);
        } else if is_due {
            self.selection = None;
        }
    }
}
