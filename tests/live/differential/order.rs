//! Sorts the replies whose order comes from a hash table, so that they can be compared. The commands are listed with
//! their reasons.
//!
//! A real server seeds its hash tables randomly, so this order cannot be reproduced. All other replies are compared
//! unsorted.

use super::value::Value;
use slotlab_common::primitives::Argv;

/// The part of a reply that is unordered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Unordered {
    /// Its elements.
    Elements,
    /// Its pairs, flat or not.
    Pairs,
    /// The elements or pairs after a cursor.
    Scanned,
    ScannedPairs,
    /// Its elements, if the key holds a hash table; else they have an order.
    OfTable,
    PairsOfTable,
}

const UNORDERED_REPLIES: &[(&str, Unordered, &str)] = &[
    ("keys", Unordered::Elements, "the keyspace is a hash table"),
    ("sinter", Unordered::Elements, "a set that is not all integers is a hash table"),
    ("sunion", Unordered::Elements, "the result is a set"),
    ("sdiff", Unordered::Elements, "the result is a set"),
    ("smembers", Unordered::OfTable, "all integers have an order"),
    ("hkeys", Unordered::OfTable, "a small hash is a list"),
    ("hvals", Unordered::OfTable, "a small hash is a list"),
    ("hgetall", Unordered::PairsOfTable, "a small hash is a list"),
    ("spop", Unordered::Elements, "which of a set come first is luck"),
    ("srandmember", Unordered::Elements, "which of a set come first is luck"),
    ("hrandfield", Unordered::Pairs, "which of a hash come first is luck"),
    ("scan", Unordered::Scanned, "the keyspace is a hash table"),
    ("sscan", Unordered::Scanned, "a set is a hash table"),
    ("hscan", Unordered::ScannedPairs, "a hash is a hash table"),
    ("zscan", Unordered::ScannedPairs, "a large sorted set is scanned through its hash table"),
    ("config|get", Unordered::Pairs, "directives are in a hash table"),
    ("command|list", Unordered::Elements, "commands are in a hash table"),
    ("pubsub|channels", Unordered::Elements, "channels are in a hash table"),
    ("pubsub|shardchannels", Unordered::Elements, "channels are in a hash table"),
    ("cluster|shards", Unordered::Elements, "nodes are in a hash table"),
    ("cluster|links", Unordered::Elements, "nodes are in a hash table"),
    ("cluster|replicas", Unordered::Elements, "nodes are in a hash table"),
    ("cluster|slaves", Unordered::Elements, "nodes are in a hash table"),
];

/// The name of a command with its subcommand as the tables of this test write it.
pub(crate) fn name_of(argv: &Argv) -> String {
    const CONTAINERS: [&str; 16] = [
        "acl", "client", "cluster", "command", "config", "debug", "function", "latency", "memory",
        "module", "object", "pubsub", "script", "slowlog", "xgroup", "xinfo",
    ];
    let name = argv.name();
    match argv.get(1) {
        Some(sub) if CONTAINERS.contains(&name.as_str()) => {
            format!("{name}|{}", String::from_utf8_lossy(sub).to_lowercase())
        }
        _ => name,
    }
}

/// Sorts the unordered parts of a reply. `is_table` is whether the command's key holds a hash table.
pub(crate) fn sort(argv: &Argv, answer: &mut Value, is_table: bool) {
    let name = name_of(argv);
    let unordered = UNORDERED_REPLIES
        .iter()
        .find(|(command, ..)| *command == name)
        .map(|(_, unordered, _)| *unordered);
    let unordered = match unordered {
        Some(Unordered::OfTable) => is_table.then_some(Unordered::Elements),
        Some(Unordered::PairsOfTable) => is_table.then_some(Unordered::Pairs),
        None if name == "sort" || name == "sort_ro" => {
            // Without an order, a set's elements come as its table has them.
            let nosort = argv.iter().any(|word| word.eq_ignore_ascii_case(b"nosort"));
            nosort.then_some(Unordered::Elements)
        }
        other => other,
    };
    match (unordered, answer) {
        (Some(Unordered::Elements), Value::Many(_, parts)) => parts.sort(),
        (Some(Unordered::Pairs), answer) => sort_pairs(answer, argv),
        (Some(Unordered::Scanned), answer) => {
            if let [_, Value::Many(_, found)] = answer.parts_mut() {
                found.sort();
            }
        }
        (Some(Unordered::ScannedPairs), answer) => {
            if let [_, found] = answer.parts_mut() {
                sort_pairs(found, argv);
            }
        }
        _ => {}
    }
}

/// Sorts a flat list as pairs, or element by element if the pairs are nested or there are no values.
fn sort_pairs(answer: &mut Value, argv: &Argv) {
    let Value::Many(_, parts) = answer else { return };
    let nested = parts.iter().any(|part| matches!(part, Value::Many(..)));
    let with_values = argv.iter().any(|word| word.eq_ignore_ascii_case(b"withvalues"));
    let single = argv.name() == "hrandfield" && !with_values;
    if nested || single || !parts.len().is_multiple_of(2) {
        parts.sort();
        return;
    }
    let mut pairs: Vec<(Value, Value)> =
        parts.as_chunks::<2>().0.iter().map(|pair| (pair[0].clone(), pair[1].clone())).collect();
    pairs.sort();
    *parts = pairs.into_iter().flat_map(|(key, value)| [key, value]).collect();
}

/// Whether only the encoding of its key says if an answer has an order.
pub(crate) fn depends_on_encoding(argv: &Argv) -> bool {
    let name = argv.name();
    let by_encoding =
        |unordered: &Unordered| matches!(unordered, Unordered::OfTable | Unordered::PairsOfTable);
    UNORDERED_REPLIES
        .iter()
        .any(|(command, unordered, _)| *command == name && by_encoding(unordered))
}

/// Sorts consecutive values that come in hash table order: the confirmations of unsubscribing from everything, and
/// messages for several patterns.
pub(crate) fn of_values(asked: &Argv, values: &mut [Value]) {
    const LEAVING: [&str; 3] = ["unsubscribe", "punsubscribe", "sunsubscribe"];
    if LEAVING.contains(&asked.name().as_str()) && asked.len() == 1 {
        sort_names(values);
    }
    let is_pattern = |value: &Value| {
        value.parts().first().and_then(Value::text).is_some_and(|word| word == b"pmessage")
    };
    values.chunk_by_mut(|one, other| is_pattern(one) && is_pattern(other)).for_each(<[_]>::sort);
}

/// Sorts only the channel names. The counts stay in place, since they decrease by one each.
fn sort_names(values: &mut [Value]) {
    let mut names: Vec<Value> =
        values.iter().filter_map(|value| value.parts().get(1).cloned()).collect();
    names.sort();
    let mut places: Vec<&mut Value> =
        values.iter_mut().filter_map(|value| value.parts_mut().get_mut(1)).collect();
    places.iter_mut().zip(names).for_each(|(place, name)| **place = name);
}
