//! Reads the node ids in an article's commands and output, and completes those that the author has shortened.

use super::step::Step;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{NodeId, Rng, Seed};
use slotlab_engine::sim::World;
use std::collections::BTreeSet;

const ID_DIGITS: usize = 40;
const MIN_DIGITS: usize = 6;

pub(super) struct KnownIds {
    /// The digits of each id in the article or in the running cluster.
    digits: BTreeSet<String>,
    /// The ids in the article's commands and output.
    pub(super) shown: BTreeSet<NodeId>,
}

impl KnownIds {
    pub(super) fn read(steps: &[Step], world: &World) -> KnownIds {
        let words = || steps.iter().flat_map(|it| it.lines.iter().flatten().chain(&it.words));
        let running = world.container_ixs().filter_map(|ix| Some(world.node_id(ix)?.to_string()));
        let written = words().filter_map(|it| Some(split(it)?.0.to_owned()));
        let mut ids = KnownIds { digits: written.chain(running).gather(), shown: BTreeSet::new() };
        ids.shown = words().filter_map(|it| ids.get(it)).gather();
        ids
    }

    /// The id that a word stands for. Digits that the article never shows are made up.
    pub(super) fn get(&self, word: &str) -> Option<NodeId> {
        let (start, end) = split(word)?;
        let longer = self.digits.range(start.to_owned()..).take_while(|it| it.starts_with(start));
        let start = longer.max_by_key(|it| it.len())?;
        let seed = Seed(u64::from_str_radix(&start[..MIN_DIGITS], 16).ok()?);
        let filler = NodeId::random(&mut Rng::new(seed, 0)).to_string() + end;
        format!("{start}{}", &filler[start.len() + end.len()..]).parse().ok()
    }
}

/// The digits of an id before and after an omission.
fn split(word: &str) -> Option<(&str, &str)> {
    let shortened = ["[..]", "...", "…"].into_iter().find_map(|mark| word.split_once(mark));
    let (start, end) = shortened.or((word.len() == ID_DIGITS).then_some((word, "")))?;
    let is_hex = |text: &str| text.bytes().all(|it| it.is_ascii_hexdigit());
    ((MIN_DIGITS..=ID_DIGITS).contains(&start.len()) && is_hex(start))
        .then_some((start, if is_hex(end) { end } else { "" }))
}
