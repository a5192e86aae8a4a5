//! `seq`, for integers and decimal fractions.

use super::args::Args;
use super::format::Conversion;
use super::tool::{Tool, ToolResult, require, supported};
use crate::shell::budget::{check_bytes, checked_width};

pub(super) fn seq(tool: &mut Tool, words: &[String]) -> ToolResult {
    // A negative number is an operand, not an option.
    let (options, numbers) = words.split_at(operands_start(words));
    let args = Args::parse(options, "s|separator= f|format= w|equal-width")?;
    require(args.operands.is_empty() && !(args.has("f") && args.has("w")))?;
    let [first, step, last] = match numbers {
        [last] => ["1", "1", last],
        [first, last] => [first, "1", last],
        [first, step, last] => [first, step, last].map(String::as_str),
        _ => return require(false),
    };
    // The numbers are counted in units of the finest decimal place.
    let places = |text: &str| text.split_once('.').map_or(0, |(_, fraction)| fraction.len());
    let shown_places = places(first).max(places(step));
    let scale = shown_places.max(places(last));
    let scaled = |text: &str| {
        supported(
            (text.replacen('.', "", 1) + &"0".repeat(scale - places(text))).parse::<i64>().ok(),
        )
    };
    let (from, increment, to) = (scaled(first)?, scaled(step)?, scaled(last)?);
    require(increment != 0 && scale < 10)?;
    if (from < to) == (0 < increment) {
        // Each number takes at least a byte.
        check_bytes(
            usize::try_from(to.abs_diff(from) / increment.unsigned_abs()).unwrap_or(usize::MAX),
        )?;
    }
    let whole_digits = |text: &str| text.split('.').next().map_or(0, |whole| whole.len().max(1));
    let width = if args.has("w") { whole_digits(first).max(whole_digits(last)) } else { 0 };
    let unit = 10_u64.pow(scale as u32);
    let values = std::iter::successors(Some(from), |value| value.checked_add(increment));
    let mut gap = None;
    for value in values.take_while(|value| if 0 < increment { *value <= to } else { to <= *value })
    {
        tool.print(gap.replace(args.value("s").unwrap_or("\n")).unwrap_or(""))?;
        if let Some(format) = args.value("f") {
            tool.print(&supported(formatted(format, value as f64 / unit as f64))?)?;
            continue;
        }
        let sign = if value < 0 { "-" } else { "" };
        let (magnitude, width) =
            (value.unsigned_abs(), checked_width(width)?.saturating_sub(sign.len()));
        tool.print(&format!("{sign}{:0width$}", magnitude / unit))?;
        if 0 < shown_places {
            tool.print(&format!(".{:0scale$}", magnitude % unit)[..=shown_places])?;
        }
    }
    tool.print(gap.map_or("", |_| "\n"))
}

fn operands_start(words: &[String]) -> usize {
    let mut at = 0;
    while let Some(flag) = words.get(at).and_then(|word| word.strip_prefix('-'))
        && !flag.starts_with(|c: char| c.is_ascii_digit() || c == '.')
    {
        at += 1 + usize::from(["s", "f", "ws", "-separator", "-format"].contains(&flag));
    }
    at.min(words.len())
}

/// `-f`: a text with one floating-point conversion. Backslashes mean nothing in it.
fn formatted(format: &str, value: f64) -> Option<String> {
    let (before, rest) = format.split_once('%')?;
    let (conversion, after) = Conversion::parse(rest)?;
    let is_valid = "eEfgG".contains(conversion.letter) && !after.replace("%%", "").contains('%');
    let number = conversion.number(value).filter(|_| is_valid)?;
    Some([before, &number, &after.replace("%%", "%")].concat())
}
