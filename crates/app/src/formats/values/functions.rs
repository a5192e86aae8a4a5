//! The functions that formulas in a lesson's `values` block can call, such as `random`, `pick` and `slot`.

use super::{MAX_VALUE_BYTES, too_long};
use slotlab_client_tools::manager::allocate::slot_ranges;
use slotlab_common::primitives::{Rng, Slot};
use slotlab_what_if::checks::check_value::CheckValue::{self, Bool, Number, Text};
use slotlab_what_if::checks::error::LessonError;

/// Each function's name and parameters.
const FUNCTIONS: [(&str, &str); 10] = [
    ("random", "lowest, highest"),
    ("pick", "a, b, ..."),
    ("key", ""),
    ("nth", "index, a, b, ..."),
    ("if", "condition, a, b"),
    ("slot", "\"key\""),
    ("first_slot", "index, masters"),
    ("last_slot", "index, masters"),
    ("master_index", "slot, masters"),
    ("sequence", "\"prefix\", first, last"),
];
const KEY_PREFIXES: [&str; 8] =
    ["user", "cart", "order", "session", "page", "lock", "job", "score"];
const MAX_MASTERS: usize = 1_000;

pub(super) fn call(
    line: usize,
    name: &str,
    args: &[CheckValue],
    rng: &mut Rng,
) -> Result<CheckValue, LessonError> {
    let Some((_, parameters)) = FUNCTIONS.iter().find(|it| it.0 == name) else {
        return Err(LessonError::unknown(
            line,
            "wrong-values-function",
            name,
            FUNCTIONS.map(|it| it.0),
        ));
    };
    match result(name, args, rng) {
        Some(Text(text)) if MAX_VALUE_BYTES < text.len() => Err(too_long(line, MAX_VALUE_BYTES)),
        Some(value) => Ok(value),
        None => Err(LessonError::new(line, "wrong-usage")
            .with("name", name)
            .with("usage", format!("{name}({parameters})"))),
    }
}

/// Evaluates a call. `None` if the arguments have the wrong type or are out of range.
fn result(name: &str, args: &[CheckValue], rng: &mut Rng) -> Option<CheckValue> {
    Some(match (name, args) {
        ("random", [Number(lowest), Number(highest)]) if lowest <= highest => {
            let count = highest.abs_diff(*lowest).checked_add(1)?;
            Number(lowest.checked_add_unsigned(rng.below(count))?)
        }
        ("pick", [_, ..]) => pick(args, rng).clone(),
        ("key", []) => Text(format!("{}:{}", pick(&KEY_PREFIXES, rng), 1 + rng.below(9_999))),
        ("nth", [Number(index), list @ ..]) => nth(list, *index)?,
        ("if", [Bool(holds), a, b]) => if *holds { a } else { b }.clone(),
        ("slot", [Text(key)]) => Number(Slot::of(key.as_bytes()).number().into()),
        ("first_slot", [Number(index), masters]) => {
            Number(nth(&ranges(masters)?, *index)?.0.into())
        }
        ("last_slot", [Number(index), masters]) => Number(nth(&ranges(masters)?, *index)?.1.into()),
        ("master_index", [Number(slot @ 0..), masters]) => {
            Number((1..).zip(ranges(masters)?).find(|(_, it)| *slot <= i64::from(it.1))?.0)
        }
        ("sequence", [Text(prefix), Number(first), Number(last)]) => {
            // Enough words to exceed the limit, so that a longer sequence is reported and not cut.
            let numbers = (*first..=*last).take(MAX_VALUE_BYTES / (prefix.len() + 1) + 1);
            Text(numbers.map(|it| format!("{prefix}{it}")).collect::<Vec<_>>().join(" "))
        }
        _ => return None,
    })
}

fn pick<'a, T>(list: &'a [T], rng: &mut Rng) -> &'a T {
    &list[rng.below(list.len() as u64) as usize]
}

/// The item at the 1-based `index`.
fn nth<T: Clone>(list: &[T], index: i64) -> Option<T> {
    list.get(usize::try_from(index).ok()?.checked_sub(1)?).cloned()
}

/// The first and last slot of each master. `None` if `masters` is not a number up to `MAX_MASTERS`.
fn ranges(masters: &CheckValue) -> Option<Vec<(u32, u32)>> {
    let Number(masters) = masters else { return None };
    usize::try_from(*masters).ok().filter(|it| *it <= MAX_MASTERS).map(slot_ranges)
}
