//! CLUSTER SLOT-STATS, with the one metric that is always on: `key-count`.

use super::slot;
use crate::node::Node;
use crate::node::commands::Call;
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Reply, Slot};
use slotlab_keyspace::arguments::{int, is_keyword, text};
use slotlab_keyspace::{CommandError, CommandResult};

pub(super) fn slot_stats(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let me = node.cluster.me();
    let served = me.master().map_or(me, |master| node.cluster.peer(master)).slots();
    let mut rows: Vec<(Slot, usize)> =
        served.iter().map(|slot| (slot, node.keyspace.count_in_slot(slot))).collect();
    match &call.argv[2..] {
        [word, first, last] if is_keyword(word, "slotsrange") => {
            let (first, last) = (slot(first)?, slot(last)?);
            if last < first {
                return Err(CommandError::text(format!(
                    "ERR Start slot number {first} is greater than end slot number {last}"
                )));
            }
            rows.retain(|(slot, _)| (first..=last).contains(slot));
        }
        [word, metric, options @ ..] if is_keyword(word, "orderby") => {
            if !is_keyword(metric, "key-count") {
                return Err(CommandError::text("ERR Unrecognized sort metric for ORDERBY."));
            }
            let (limit, ascending) = read_order(options)?;
            rows.arrange_by(|&(slot, keys)| {
                (if ascending { keys } else { usize::MAX - keys }, slot)
            });
            rows.truncate(limit);
        }
        _ => {
            return Err(CommandError::UnknownOrArity {
                sub: text(&call.argv[1]),
                container: "CLUSTER",
            });
        }
    }
    let row = |(slot, keys): (Slot, usize)| {
        let metrics = Reply::Map(vec![(Reply::bulk("key-count"), Reply::Int(keys as i64))]);
        Reply::Array(vec![Reply::Int(slot.number().into()), metrics])
    };
    Ok(Reply::Array(rows.into_iter().map(row).collect()))
}

/// Parses `[LIMIT n] [ASC | DESC]` into the limit and whether the order is ascending.
fn read_order(mut words: &[Bytes]) -> Result<(usize, bool), CommandError> {
    let (mut limit, mut ascending) = (None, None);
    while !words.is_empty() {
        let is_repeated;
        (is_repeated, words) = match words {
            [word, number, rest @ ..] if is_keyword(word, "limit") => {
                let number =
                    int(number).ok().filter(|number| (1..=Slot::COUNT.into()).contains(number));
                let number = number.ok_or_else(|| {
                    CommandError::text(
                        "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).",
                    )
                })?;
                (limit.replace(number as usize).is_some(), rest)
            }
            [word, rest @ ..] if is_keyword(word, "asc") || is_keyword(word, "desc") => {
                (ascending.replace(is_keyword(word, "asc")).is_some(), rest)
            }
            _ => return Err(CommandError::Syntax),
        };
        if is_repeated {
            return Err(CommandError::text(
                "ERR Multiple filters of the same type are disallowed.",
            ));
        }
    }
    Ok((limit.unwrap_or(usize::MAX), ascending.unwrap_or(false)))
}
