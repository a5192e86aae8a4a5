//! Checks the keys that the page draws: each node's count, the totals, the stacks and bars, and each dot.

use super::controls::{Control, EXPIRING_PREFIX};
use super::findings::Findings;
use super::key_probe::{FoundKeys, text};
use super::probe::{Cluster, slot_of};
use super::step::Step;
use slotlab_app::simulation::run::Run;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::World;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::key_census::status::KeyState;
use slotlab_ui_protocol::view::data::{DataRing, DataView, KeyMark, KeyScale, KeyTotals};
use std::collections::{BTreeMap, BTreeSet};

type States = BTreeMap<String, KeyState>;

/// What the earlier steps of a journey imply for its keys.
#[derive(Default)]
pub(super) struct KeyChecks {
    /// The keys that were readable since time last went back. Each must still be shown, if only as lost.
    were_readable: BTreeSet<String>,
    checked_at: Time,
    /// The keys that a step has tried to delete.
    deleted: BTreeSet<&'static str>,
    /// The classes of all marks that were drawn.
    pub(super) marks: BTreeSet<&'static str>,
}

impl KeyChecks {
    pub(super) fn begin_step(&mut self, step: Step) {
        use Step::*;
        match step {
            Use(Control::Delete(key)) => _ = self.deleted.insert(key),
            Lab(_) | Version(_) | Replay(_) | Back | Rewind(_) | Undo | Redo => {
                self.were_readable.clear()
            }
            // A button may delete keys or open another run.
            Press(_) | DoublePress(_) | Create(_) | Lesson(_) | Figure(_) => {
                self.were_readable.clear()
            }
            _ => {}
        }
    }

    pub(super) fn check(
        &mut self,
        run: &Run,
        data: &DataView,
        cluster: &Cluster,
        findings: &mut Findings,
    ) {
        let world = run.world();
        if world.now() < std::mem::replace(&mut self.checked_at, world.now()) {
            self.were_readable.clear();
        }
        let found = FoundKeys::observe(world, run.shown_servers(), cluster);
        let shown: BTreeMap<_, _> =
            data.nodes.iter().filter_map(|it| Some((it.ix, it.keys?))).collect();
        findings.require(shown == found.dbsizes, "keys: DBSIZE", shown, &found.dbsizes);
        // Bars have no names, so the drawing is checked against a list of all keys, and that list against the commands.
        let states = listed(world);
        let all = totals(states.values());
        findings.require(data.totals == all, "keys: totals", data.totals, all);
        if let Some(ring) = &data.ring {
            drawing(ring, &states, findings);
            self.marks.extend(ring.paths.iter().map(|path| path.mark.class()));
        }
        // A busy server replies late, and so describes a later moment.
        if !run.shown_servers().iter().any(|ix| cluster.is_busy(*ix)) {
            self.states(world, &states, found, findings);
        }
    }

    fn states(
        &mut self,
        world: &World,
        states: &States,
        found: FoundKeys,
        findings: &mut Findings,
    ) {
        let deadline = |name: &str| name.strip_prefix(EXPIRING_PREFIX)?.parse::<u64>().ok();
        for (name, state) in states {
            let (is_readable, is_stored) =
                (found.readable.contains(name), found.stored.contains(name));
            let (kind, holds) = match state {
                KeyState::Served => ("keys: served", is_readable),
                KeyState::Unavailable => {
                    ("keys: unavailable", !is_readable && (is_stored || !found.has_all_files))
                }
                KeyState::Lost => ("keys: lost", !is_stored),
            };
            findings.require(holds, kind, name, [("readable", is_readable), ("stored", is_stored)]);
            let is_alive = deadline(name).is_none_or(|at| world.now().unix_ms() <= at);
            findings.require(is_alive, "keys: expired", (name, state), world.now().unix_ms());
        }
        self.were_readable
            .retain(|name| deadline(name).is_none() && !self.deleted.contains(name.as_str()));
        self.were_readable.extend(found.readable);
        let missing = self.were_readable.iter().find(|name| !states.contains_key(*name));
        findings.require(missing.is_none(), "keys: missing", "nothing", missing);
    }
}

fn listed(world: &World) -> States {
    let last = Slot::all().next_back().expect("there are slots");
    let keys = KeyCensus::of(world).list(world, Slot::default(), last, usize::MAX);
    keys.iter().map(|key| (text(&key.name), key.state)).collect()
}

fn totals<'a>(states: impl Iterator<Item = &'a KeyState> + Clone) -> KeyTotals {
    let count = |state| states.clone().filter(|it| **it == state).count() as u64;
    KeyTotals {
        served: count(KeyState::Served),
        unavailable: count(KeyState::Unavailable),
        lost: count(KeyState::Lost),
    }
}

fn state_of(mark: KeyMark) -> Option<KeyState> {
    match mark {
        KeyMark::Served | KeyMark::Moved => Some(KeyState::Served),
        KeyMark::Unavailable => Some(KeyState::Unavailable),
        KeyMark::Lost => Some(KeyState::Lost),
        KeyMark::Preview => None,
    }
}

fn drawing(ring: &DataRing, states: &States, findings: &mut Findings) {
    let dots: States =
        ring.dots.iter().filter_map(|dot| Some((text(&dot.key), state_of(dot.state)?))).collect();
    for (name, state) in &dots {
        findings.require(
            states.get(name) == Some(state),
            "keys: dot",
            (name, state),
            states.get(name),
        );
    }
    let mut by_column = vec![Vec::new(); ring.columns.len()];
    for (name, state) in states {
        // A spike comes after the stack around its slot.
        let slot = slot_of(name) as u16;
        let index = ring.columns.iter().rposition(|it| (it.first..=it.last).contains(&slot));
        let is_drawn = index.is_some_and(|index| {
            by_column[index].push(*state);
            matches!(ring.scale, KeyScale::Bars(_))
                || ring.columns[index].is_spike
                || dots.contains_key(name)
        });
        findings.require(is_drawn, "keys: not drawn", ring.scale, name);
    }
    for (column, own) in ring.columns.iter().zip(by_column) {
        let own = totals(own.iter());
        findings.require(
            column.keys == own && column.moved <= own.served,
            "keys: column",
            column,
            own,
        );
    }
    for state in [KeyState::Served, KeyState::Unavailable, KeyState::Lost] {
        let paths = ring.paths.iter().filter(|path| state_of(path.mark) == Some(state));
        let shown: u64 = paths.map(|path| path.count).sum();
        let count = states.values().filter(|it| **it == state).count() as u64;
        findings.require(shown == count, "keys: paths", (state, shown), count);
    }
}
