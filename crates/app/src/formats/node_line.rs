//! Parses the lines of a lesson that do what the Nodes panel does, such as `add-master` or `move-slots`. They are
//! stored as `LessonLine::Directive`.

use slotlab_common::primitives::{Slot, quote};
use slotlab_what_if::checks::error::LessonError;

/// A change of the layout. Nodes are given by name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum NodeLine {
    AddMaster,
    AddReplica { master: String },
    Rebalance,
    Remove { node: String },
    Replicate { node: String, master: String },
    MoveSlots { first: Slot, last: Slot, to: String, is_key_by_key: bool },
    MoveNextKey,
    FinishMove,
}

const USAGES: [(&str, &str); 9] = [
    ("add-master", ""),
    ("add-replica", " MASTER"),
    ("rebalance", ""),
    ("remove", " NODE"),
    ("replicate", " NODE MASTER"),
    ("move-slots", " FIRST[-LAST] to MASTER [key-by-key]"),
    ("move-slot-of", " KEY to MASTER [key-by-key]"),
    ("move-next-key", ""),
    ("finish-move", ""),
];

impl NodeLine {
    /// Returns `None` for any other line.
    #[inline(never)]
    pub(crate) fn parse(line: usize, text: &str) -> Result<Option<NodeLine>, LessonError> {
        let first = text.split(' ').next();
        let Some((name, args)) = USAGES.into_iter().find(|(name, _)| Some(*name) == first) else {
            return Ok(None);
        };
        let error = LessonError::new(line, "wrong-usage").with("name", name);
        read(text).map(Some).ok_or_else(|| error.with("usage", format!("{name}{args}")))
    }
}

fn read(text: &str) -> Option<NodeLine> {
    let bytes = quote::split(text.as_bytes())?;
    let texts: Vec<_> = bytes.iter().map(|it| String::from_utf8_lossy(it)).collect();
    let words: Vec<&str> = texts.iter().map(|it| &**it).collect();
    let slot = |text: &str| Slot::new(text.parse().ok()?);
    let transfer = |first: Slot, last: Slot| match words[2..] {
        ["to", to] | ["to", to, "key-by-key"] if first <= last => Some(NodeLine::MoveSlots {
            first,
            last,
            to: to.into(),
            is_key_by_key: words.len() == 5,
        }),
        _ => None,
    };
    Some(match words[..] {
        ["add-master"] => NodeLine::AddMaster,
        ["add-replica", master] => NodeLine::AddReplica { master: master.into() },
        ["rebalance"] => NodeLine::Rebalance,
        ["remove", node] => NodeLine::Remove { node: node.into() },
        ["replicate", node, master] => {
            NodeLine::Replicate { node: node.into(), master: master.into() }
        }
        ["move-slots", range, ..] => {
            let (first, last) = range.split_once('-').unwrap_or((range, range));
            transfer(slot(first)?, slot(last)?)?
        }
        ["move-slot-of", _, ..] => transfer(Slot::of(&bytes[1]), Slot::of(&bytes[1]))?,
        ["move-next-key"] => NodeLine::MoveNextKey,
        ["finish-move"] => NodeLine::FinishMove,
        _ => return None,
    })
}
