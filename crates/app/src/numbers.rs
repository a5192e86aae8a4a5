//! Formats numbers for display.

use slotlab_common::i18n::Arg;

/// The arguments of a message with `$count` for its plural form and `$number` to show.
pub(crate) fn count_args(count: u32) -> [(&'static str, Arg); 2] {
    [("count", u64::from(count).into()), ("number", with_separators(count as usize).into())]
}

/// Formats a number with thousands separators, such as `16,384`.
pub(crate) fn with_separators(number: usize) -> String {
    match number / 1000 {
        0 => number.to_string(),
        thousands => format!("{},{:03}", with_separators(thousands), number % 1000),
    }
}
