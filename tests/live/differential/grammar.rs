//! Generates the random operations of the differential test: which command is sent, and on which connection.
//!
//! Commands come from the single-node test's patterns, this test's own patterns, the command table, and short fixed
//! sequences on one connection. Their keys are spread over several hash tags, usually one per command.

use super::patterns::{BURSTS, CLUSTER, DATA, OWNERS};
use super::wrong_arity;
use crate::random_commands;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, NodeId, Rng};

/// The number of masters.
pub(crate) const MASTERS: u16 = 3;
/// The index of the replica, which replicates the first master.
pub(crate) const REPLICA: usize = 3;
/// How many nodes in all.
pub(crate) const NODES: usize = 4;
/// Connections to each node.
pub(crate) const CONNECTIONS: usize = 2;

/// One operation on one connection.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Op {
    /// Which node: 0 is the first master.
    pub(crate) node: usize,
    /// Which of its connections.
    pub(crate) conn: usize,
    /// The operation.
    pub(crate) act: Act,
}

/// The kinds of operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Act {
    /// A command.
    Ask(Argv),
    /// Runs active expiry on all nodes. Otherwise an expired key is deleted only when it is accessed.
    Expire,
}

impl Op {
    /// The index among all connections.
    pub(crate) fn line(&self) -> usize {
        self.node * CONNECTIONS + self.conn
    }
}

/// The hash tags used in keys, with their slots.
const TAGS: [(&str, &str); 4] = [("b", "3300"), ("c", "7365"), ("d", "11298"), ("t", "15891")];
/// The slots of the tags and one more, each with the index of its master.
pub(crate) const SLOTS: [(u16, usize); 5] = [(5, 0), (3300, 0), (7365, 1), (11298, 2), (15891, 2)];

/// The cluster details that generated commands can refer to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TargetContext<'a> {
    /// The nodes' ids.
    pub(crate) ids: &'a [NodeId],
    /// The first node's port.
    pub(crate) first_port: u16,
    /// The index of the node that receives the command.
    pub(crate) node: usize,
}

impl TargetContext<'_> {
    /// A random connection to the target node, since client IDs are specific to a node.
    fn line(self, rng: &mut Rng) -> usize {
        self.node * CONNECTIONS + rng.below(CONNECTIONS as u64) as usize
    }
}

/// Generates at least `count` random operations.
pub(crate) fn ops(rng: &mut Rng, places: TargetContext<'_>, count: usize) -> Vec<Op> {
    let mut ops = Vec::new();
    while ops.len() < count {
        let node = rng.below(NODES as u64) as usize;
        let conn = rng.below(CONNECTIONS as u64) as usize;
        let mut say = |node, argv| ops.push(Op { node, conn, act: Act::Ask(argv) });
        let places = TargetContext { node, ..places };
        match rng.below(20) {
            0..4 => {
                let tag = tag(rng);
                say(node, of_the_cluster(rng, places, CLUSTER, tag));
            }
            4 => {
                let (tag, slot) = TAGS[rng.below(TAGS.len() as u64) as usize];
                let owner = SLOTS.iter().find(|(number, _)| number.to_string() == slot);
                let owner = owner.map_or(0, |(_, owner)| *owner);
                say(owner, of_the_cluster(rng, places, OWNERS, tag));
            }
            5 => say(node, wrong_arity::wrong_arity(rng)),
            6..8 => {
                let tag = tag(rng);
                let burst = random_commands::one(rng, BURSTS);
                for pattern in burst {
                    say(node, of_the_cluster(rng, places, &[pattern], tag));
                    if rng.below(5) == 0 {
                        say(node, of_data(rng));
                    }
                }
            }
            _ if rng.below(150) == 0 => ops.push(Op { node, conn, act: Act::Expire }),
            _ => say(node, of_data(rng)),
        }
    }
    ops
}

fn of_data(rng: &mut Rng) -> Argv {
    let argv = match rng.below(3) {
        0 => {
            let pattern = random_commands::one(rng, DATA);
            Argv::new(random_commands::expand(rng, pattern, random_commands::word))
        }
        _ => random_commands::command(rng),
    };
    without_full_listing(spread(rng, &argv))
}

/// Expands a cluster pattern. `S` is a slot, `N` a node ID, `K` a key, `P` a node's port, `C` a client ID and `A` a
/// client's address.
fn of_the_cluster(rng: &mut Rng, places: TargetContext<'_>, patterns: &[&str], tag: &str) -> Argv {
    let pattern = random_commands::one(rng, patterns);
    let words = random_commands::expand(rng, pattern, |rng, token| match token {
        "S" => slot(rng, tag).into(),
        "N" => id(rng, places.ids).into(),
        "K" => format!("{{{tag}}}{}", random_commands::one(rng, NAMES)).into(),
        "P" => (places.first_port + rng.below(NODES as u64) as u16).to_string().into(),
        "C" => format!("<id{}>", places.line(rng)).into(),
        "A" => format!("<addr{}>", places.line(rng)).into(),
        token if token.starts_with("{t}") => format!("{{{tag}}}{}", &token[3..]).into(),
        _ => {
            Bytes::from(random_commands::one(rng, &token.split('|').collect::<Vec<_>>()).to_owned())
        }
    });
    Argv::new(words)
}

/// Key names. A key named after a type holds that type, unless it was overwritten.
const NAMES: &[&str] =
    &["a", "b", "c", "d", "e", "f", "str", "list", "set", "hash", "zset", "stream"];

/// Gives a command's keys a random hash tag: usually the same one, rarely one each. Some keys are renamed after a type.
fn spread(rng: &mut Rng, argv: &Argv) -> Argv {
    let one = tag(rng);
    let apart = rng.below(12) == 0;
    let typed = rng.below(3) == 0;
    Argv::new(argv.iter().map(|word| {
        let Some(rest) = word.strip_prefix(b"{t}") else { return word.clone() };
        let tag = if apart { tag(rng) } else { one };
        let name = match rest {
            [b'a'..=b'f'] if typed => random_commands::one(rng, NAMES).as_bytes(),
            rest => rest,
        };
        Bytes::from([b"{", tag.as_bytes(), b"}", name].concat())
    }))
}

/// Replaces requests that list all commands, which another test covers.
fn without_full_listing(argv: Argv) -> Argv {
    match argv.name().as_str() {
        "command" if argv.len() < 3 => Argv::from("COMMAND COUNT"),
        _ => argv,
    }
}

/// Whether a command sets a time to live so short that the key expires before the next command.
pub(crate) fn sets_short_ttl(argv: &Argv) -> bool {
    let ms = |word: Option<&Bytes>| word.is_some_and(|word| word == "3");
    match argv.name().as_str() {
        "psetex" | "pexpire" => ms(argv.get(2)),
        "set" | "getex" => {
            argv.windows(2).any(|pair| pair[0].eq_ignore_ascii_case(b"px") && ms(pair.get(1)))
        }
        _ => false,
    }
}

fn tag(rng: &mut Rng) -> &'static str {
    TAGS[rng.below(TAGS.len() as u64) as usize].0
}

fn slot(rng: &mut Rng, tag: &str) -> &'static str {
    let of = TAGS.iter().find(|(name, _)| *name == tag).map_or("0", |(_, slot)| *slot);
    if rng.below(10) == 0 { "5" } else { of }
}

fn id(rng: &mut Rng, ids: &[NodeId]) -> String {
    match rng.below(12) {
        0 => "f".repeat(40),
        _ => ids[rng.below(ids.len() as u64) as usize].to_string(),
    }
}
