//! The branches of a run that was kept: the one that was open is there first, the others follow.
//!
//! They are played apart from the cursor, a little with each frame, so that the page never stands still; until
//! then it is known of each where it parted and how far it was seen. Who wants to go to one that is not there
//! yet goes there when it is, and it is the next that is played.

use super::Run;
use super::branch_state::{Book, ClientPlaces};
use super::placement::Seats;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, Refusal};
use crate::timeline::branches::{Apart, Branch};
use crate::timeline::{BranchId, BranchView, Branches};
use crate::words::{NodeId, Time};
use std::collections::BTreeMap;

/// So many events of other branches are handled with a frame: a few milliseconds,
pub(crate) const PIECE: u64 = 1500;
/// and so many if somebody waits for them.
const HASTE: u64 = 5000;

impl Run {
    /// Does what was done, from the first that was not `played`; true when all of it is.
    pub(crate) fn repeat_all(
        &mut self,
        actions: &[(Time, Action)],
        played: &mut usize,
        events: &mut u64,
    ) -> Result<bool, Refusal> {
        /// An action counts as so many events.
        const ACTION: u64 = 10;
        while let Some((at, action)) = actions.get(*played) {
            if *events == 0 || !self.approach(*at, events) {
                return Ok(false);
            }
            *played += 1;
            self.repeat(action)?;
            *events = events.saturating_sub(ACTION);
        }
        Ok(true)
    }

    /// An older Slotlab counted the runs that one could go to.
    pub(crate) fn recall_numbers(&self, told: &[usize]) -> Vec<usize> {
        if told.len() == self.books.len() {
            return told.to_vec();
        }
        let mut next = 1;
        let mut count = |branch: BranchView| {
            let own = next;
            next += usize::from(!self.aside.contains(&branch.id));
            own
        };
        self.timeline.branch_views().map(&mut count).collect()
    }
    pub(crate) fn owe(&mut self, branches: &Branches) {
        let here = self.books.swap_remove(0);
        self.timeline.lay_out(branches);
        let blank = |_| Book::new(self.built(), Seats::new(Vec::new()));
        self.books = self.timeline.branch_views().map(blank).collect();
        *self.book_mut() = here;
        self.owed.branches = branches.others().to_vec();
        self.look();
    }
    /// How many branches are not there yet.
    pub fn owes(&self) -> usize {
        self.owed.branches.len()
    }
    /// Plays this branch next; whether it is not there yet.
    pub(crate) fn request_branch(&mut self, branch: Option<BranchId>) -> bool {
        let is_owed =
            |branch: &BranchId| self.owed.branches.iter().any(|it| it.branch_id() == *branch);
        self.owed.wanted = branch.filter(is_owed);
        self.owed.wanted.is_some()
    }

    /// Plays so many events of a branch that is not there yet.
    pub(crate) fn catch_up(&mut self, events: u64) {
        let Some(mut playing) = self.owed.playing.take().or_else(|| self.begin_next()) else {
            return;
        };
        let mut events = if self.owed.wanted.is_some() { HASTE } else { events };
        let done = self.done;
        self.exchange(&mut playing);
        let Playing { actions, played, end, .. } = &mut *playing;
        let there = self.repeat_all(actions, played, &mut events);
        let there = there.map(|there| there && self.approach(*end, &mut events));
        if there == Ok(true) {
            self.look();
        }
        self.exchange(&mut playing);
        self.done = done;
        self.look();
        match there {
            Ok(false) => self.owed.playing = Some(playing),
            // One that another Slotlab recorded may do here what it could not: it is shown as far as it goes.
            Ok(true) | Err(_) => self.take_in(*playing),
        }
    }
    fn take_in(&mut self, playing: Playing) {
        let branch_id = playing.apart.branch_id();
        self.timeline.take_in(playing.apart);
        self.books[branch_id.0] = playing.book;
        for (client, place) in playing.places {
            self.places.entry(client).or_insert(place);
        }
        self.owed.branches.retain(|branch| branch.branch_id() != branch_id);
    }
    /// Begins with the branch that somebody waits for, or the next one; before it comes what it is like.
    fn begin_next(&mut self) -> Option<Box<Playing>> {
        let find =
            |branch_id| self.owed.branches.iter().find(|branch| branch.branch_id() == branch_id);
        let wanted = self.owed.wanted.and_then(find);
        let mut next = wanted.or(self.owed.branches.first())?;
        while let Some(before) = find(next.like()) {
            next = before;
        }
        let (apart, first) = self.timeline.part_again(next);
        let (actions, end) = self.timeline.rest(next);
        let like = &self.books[next.like().0];
        let book = like.part(self.timeline.world().spec(), like.seats.part(apart.now()), first);
        let (places, ids) = (self.places.clone(), self.ids.clone());
        Some(Box::new(Playing { apart, book, places, ids, actions, played: 0, end }))
    }
    /// Goes over to the branch that is played, or back.
    fn exchange(&mut self, playing: &mut Playing) {
        self.timeline.exchange(&mut playing.apart);
        std::mem::swap(&mut self.books[playing.apart.branch_id().0], &mut playing.book);
        std::mem::swap(&mut self.places, &mut playing.places);
        std::mem::swap(&mut self.ids, &mut playing.ids);
    }
}

/// Branches that are not there yet.
#[derive(Debug, Default)]
pub(crate) struct PendingBranches {
    branches: Vec<Branch>,
    playing: Option<Box<Playing>>,
    /// The branch that somebody waits for.
    wanted: Option<BranchId>,
}

/// A branch that is played, with what is known of it alone.
#[derive(Debug)]
struct Playing {
    apart: Apart,
    book: Book,
    places: ClientPlaces,
    ids: BTreeMap<ContainerIx, NodeId>,
    actions: Vec<(Time, Action)>,
    played: usize,
    end: Time,
}
