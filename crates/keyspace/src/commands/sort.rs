//! `SORT` and `SORT_RO`.
//!
//! In cluster mode, `BY` and `GET` patterns are refused, because the keys that they form may be in any slot. Some
//! versions allow a pattern whose hash tag fixes the slot. In Redis: sort.c.

use super::sets::members;
use crate::arguments::{float, int, lower};
use crate::row::{CommandFlags, CommandRow, Executor, GROW, READ, data, key};
use crate::{CommandError, CommandResult, Db, KeyPositions, List, Value, Zset};
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Argv, Reply};

/// The commands of this family.
pub const fn rows<E: Executor>() -> &'static [CommandRow<E>] {
    const {
        &[
            data(
                "sort",
                -2,
                GROW.or(CommandFlags::MOVABLE).or(CommandFlags::COUNTS_LOOKUPS),
                KeyPositions::Sort,
                sort,
            ),
            data(
                "sort_ro",
                -2,
                READ.or(CommandFlags::MOVABLE).or(CommandFlags::VARIABLE_KEY_FLAGS),
                key(1),
                sort,
            ),
        ]
    }
}

/// The parsed options of `SORT`.
#[derive(Default)]
struct Options {
    descending: bool,
    by_bytes: bool,
    limit: Option<(i64, i64)>,
    store: Option<Bytes>,
    /// A pattern of keys to sort by.
    by: Option<Bytes>,
    unsorted: bool,
    /// The `GET` patterns, whose values are returned instead of the elements.
    get: Vec<Bytes>,
}

fn options(db: &Db<'_>, argv: &Argv) -> Result<Options, CommandError> {
    let mut options = Options::default();
    let may_store = lower(&argv[0]) == "sort";
    let mut words = argv[2..].iter();
    while let Some(word) = words.next() {
        let mut value = || words.next().ok_or(CommandError::Syntax);
        match lower(word).as_str() {
            "asc" => options.descending = false,
            "desc" => options.descending = true,
            "alpha" => options.by_bytes = true,
            "limit" => {
                let (offset, count) = (value()?, value()?);
                options.limit = Some((int(offset)?, int(count)?));
            }
            "store" if may_store => options.store = Some(value()?.clone()),
            "by" => {
                let pattern = value()?;
                options.unsorted |= !pattern.contains(&b'*');
                check_pattern(
                    db,
                    "BY",
                    pattern.contains(&b'*'),
                    stays_in_slot(db, pattern, &argv[1]),
                )?;
                options.by = Some(pattern.clone());
            }
            "get" => {
                let pattern = value()?;
                check_pattern(db, "GET", true, stays_in_slot(db, pattern, &argv[1]))?;
                options.get.push(pattern.clone());
            }
            _ => return Err(CommandError::Syntax),
        }
    }
    Ok(options)
}

/// Whether the version allows a pattern because all keys that it forms are in the slot of the sorted key.
fn stays_in_slot(db: &Db<'_>, pattern: &[u8], key: &[u8]) -> bool {
    let fixed = pattern.split(|byte| b"*?[\\".contains(byte)).next().unwrap_or_default();
    let after_brace = fixed.iter().position(|byte| *byte == b'{').map(|at| &fixed[at + 1..]);
    let has_tag = after_brace
        .and_then(|rest| rest.iter().position(|byte| *byte == b'}'))
        .is_some_and(|len| 0 < len);
    let slot = slotlab_common::primitives::Slot::of;
    db.rules.sort_patterns_in_slot && (pattern == b"#" || has_tag && slot(fixed) == slot(key))
}

/// The beginning of the error for a `BY` or `GET` pattern that may name keys in other slots. Its end varies by version.
pub fn denied_in_cluster(option: &str) -> String {
    format!("ERR {option} option of SORT denied in Cluster mode")
}

/// Refuses a pattern that forms keys if they may be in another slot, or if the user may not read all keys.
fn check_pattern(
    db: &Db<'_>,
    option: &str,
    names_keys: bool,
    in_slot: bool,
) -> Result<(), CommandError> {
    if db.in_cluster && names_keys && !in_slot {
        Err(CommandError::text(denied_in_cluster(option) + "."))
    } else if names_keys && !db.may_read_all_keys {
        let why = "denied due to insufficient ACL permissions.";
        Err(CommandError::text(format!("ERR {option} option of SORT {why}")))
    } else {
        Ok(())
    }
}

/// Resolves a pattern for an element. `#` is the element itself. Otherwise the element replaces the first `*`, and the
/// result is the string at that key, or the hash field named after `->`. In Redis: `lookupKeyByPattern`.
fn look_up(db: &mut Db<'_>, pattern: &[u8], element: &Bytes) -> Option<Bytes> {
    if pattern == b"#" {
        return Some(element.clone());
    }
    let star = pattern.iter().position(|&byte| byte == b'*')?;
    let (before, after) = (&pattern[..star], &pattern[star + 1..]);
    let arrow = after.windows(2).position(|two| two == b"->").filter(|at| at + 2 < after.len());
    let (after, field) = match arrow {
        Some(at) => (&after[..at], Some(&after[at + 2..])),
        None => (after, None),
    };
    match (db.value(&[before, element, after].concat().into())?, field) {
        (Value::Hash(hash), Some(field)) => hash.fields.get(field).cloned(),
        (Value::Text(text), None) => Some(text.bytes.clone()),
        _ => None,
    }
}

fn elements(db: &mut Db<'_>, key: &Bytes) -> Result<Vec<Bytes>, CommandError> {
    match db.value(key) {
        None => Ok(Vec::new()),
        Some(Value::List(list)) => Ok(list.iter().cloned().collect()),
        Some(Value::Set(_)) => db.without_counting_lookups(|db| members(db, key)),
        Some(Value::Zset(_)) => db.without_counting_lookups(|db| {
            let Some(zset) = db.get_mut::<Zset>(key)? else { return Ok(Vec::new()) };
            zset.grow();
            Ok(zset.iter().map(|(_, member)| member.clone()).collect())
        }),
        Some(_) => Err(CommandError::WrongType),
    }
}

fn sort(db: &mut Db<'_>, argv: &Argv) -> CommandResult {
    let options = options(db, argv)?;
    let mut items = elements(db, &argv[1])?;
    let is_set =
        db.without_counting_lookups(|db| matches!(db.value(&argv[1]), Some(Value::Set(_))));
    // Reversing before and after the sort keeps equal elements in their original order.
    if options.descending && !options.unsorted {
        items.reverse();
    }
    let mut sorted = match options.unsorted {
        // A set's order may differ on replicas, so it is sorted before it is stored.
        true if is_set && options.store.is_some() => by_weight(items, Bytes::clone),
        true => items,
        false if options.by_bytes => {
            by_weight(items, |element| weight_in_bytes(db, &options, element))
        }
        false => by_number(db, &options, items)?,
    };
    let has_no_order = options.unsorted && is_set && options.store.is_none();
    if options.descending && !has_no_order {
        sorted.reverse();
    }
    if let Some((offset, count)) = options.limit {
        let offset = usize::try_from(offset).unwrap_or(0).min(sorted.len());
        let count = usize::try_from(count).unwrap_or(usize::MAX);
        sorted = sorted.into_iter().skip(offset).take(count).collect();
    }
    let results: Vec<Option<Bytes>> = match &options.get[..] {
        [] => sorted.into_iter().map(Some).collect(),
        patterns => {
            let with_patterns = |element| patterns.iter().map(move |pattern| (pattern, element));
            let pairs: Vec<_> = sorted.iter().flat_map(with_patterns).collect();
            pairs.into_iter().map(|(pattern, element)| look_up(db, pattern, element)).collect()
        }
    };
    match &options.store {
        None => Ok(Reply::Array(
            results.into_iter().map(|t| t.map_or(Reply::Nil, Reply::Bulk)).collect(),
        )),
        Some(target) => Ok(store(db, target, results)),
    }
}

/// The value by which an element is compared. A missing one sorts first.
fn weight_in_bytes(db: &mut Db<'_>, options: &Options, element: &Bytes) -> Option<Bytes> {
    match &options.by {
        Some(pattern) => look_up(db, pattern, element),
        None => Some(element.clone()),
    }
}

fn by_weight<W: Ord>(items: Vec<Bytes>, mut weight: impl FnMut(&Bytes) -> W) -> Vec<Bytes> {
    let mut weighed: Vec<(W, Bytes)> = items.into_iter().map(|e| (weight(&e), e)).collect();
    weighed.arrange(|(a, _), (b, _)| a.cmp(b));
    weighed.into_iter().map(|(_, element)| element).collect()
}

/// Sorts numerically, breaking ties by the elements' bytes. A missing weight counts as 0.
fn by_number(
    db: &mut Db<'_>,
    options: &Options,
    items: Vec<Bytes>,
) -> Result<Vec<Bytes>, CommandError> {
    let mut numbered = Vec::with_capacity(items.len());
    for element in items {
        let digits = weight_in_bytes(db, options, &element).filter(|digits| !digits.is_empty());
        let number = float(digits.as_deref().unwrap_or(b"0"));
        let not_a_number = "ERR One or more scores can't be converted into double";
        // Adding 0.0 turns -0 into 0, so that they compare as equal.
        numbered.push((number.map_err(|_| CommandError::text(not_a_number))? + 0.0, element));
    }
    numbered.arrange(|(a, x), (b, y)| a.total_cmp(b).then_with(|| x.cmp(y)));
    Ok(numbered.into_iter().map(|(_, element)| element).collect())
}

fn store(db: &mut Db<'_>, target: &Bytes, results: Vec<Option<Bytes>>) -> Reply {
    let len = results.len() as i64;
    match len {
        0 => {
            db.clear(target);
        }
        _ => {
            let list = results.into_iter().map(Option::unwrap_or_default).collect::<List>();
            db.set_all(target, list, len as usize);
            db.notify("sortstore", target);
        }
    }
    Reply::Int(len)
}
