//! Interned node IDs and addresses, which gossip entries refer to by number.
//!
//! [`Cards::get`] resolves a [`CardNo`] to its [`Card`]. This is an optimisation, not part of
//! Redis: in a cluster of 1,000 nodes each ping describes about 100 others, and a four-byte number
//! is cheaper to copy and look up than an ID with an address.
//!
//! Equal cards have the same number, and a number stays valid in later clones of the simulation.
//! The table does not record which nodes know each other.

use crate::primitives::{Host, NodeId};
use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::sync::Arc;

/// A node's ID and address.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Card {
    /// The node ID.
    pub node: NodeId,
    /// The node's IP address or announced name; `None` if unknown.
    pub ip: Option<Host>,
    /// Its client port; 0 if unknown.
    pub port: u16,
    /// Its bus port; 0 if unknown.
    pub bus_port: u16,
}

impl Card {
    /// A card with this ID and no address.
    pub const fn named(node: NodeId) -> Card {
        Card { node, ip: None, port: 0, bus_port: 0 }
    }
}

/// The number of a [`Card`] in a [`Cards`] table, from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CardNo(NonZeroU32);

impl CardNo {
    /// The number of the first card.
    pub const FIRST: CardNo = CardNo(NonZeroU32::MIN);

    /// The number as a zero-based index.
    #[inline]
    pub const fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

impl From<CardNo> for NonZeroU32 {
    #[inline]
    fn from(number: CardNo) -> NonZeroU32 {
        number.0
    }
}

impl From<NonZeroU32> for CardNo {
    #[inline]
    fn from(number: NonZeroU32) -> CardNo {
        CardNo(number)
    }
}

/// The table of every [`Card`] that a simulation has interned. Cheap to clone.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Cards(Option<Arc<Index>>);

#[derive(Clone, PartialEq, Debug, Default)]
struct Index {
    all: Vec<Arc<Card>>,
    numbers: BTreeMap<Arc<Card>, CardNo>,
}

impl Cards {
    /// The card with this number.
    ///
    /// # Panics
    /// If the table has no such number.
    pub fn get(&self, number: CardNo) -> &Arc<Card> {
        let index = self.0.as_ref().expect("who gives a number keeps its card");
        &index.all[number.index()]
    }
    /// The number of `card`, which is added to the table if it is new.
    pub fn number(&mut self, card: &Arc<Card>) -> CardNo {
        let known = self.0.as_ref().and_then(|index| index.numbers.get(&**card).copied());
        known.unwrap_or_else(|| self.add(card))
    }
    fn add(&mut self, card: &Arc<Card>) -> CardNo {
        let index = Arc::make_mut(self.0.get_or_insert_default());
        index.all.push(card.clone());
        let number = u32::try_from(index.all.len()).ok().and_then(NonZeroU32::new);
        let number = CardNo(number.expect("fewer cards than 2^32"));
        index.numbers.insert(card.clone(), number);
        number
    }
}
