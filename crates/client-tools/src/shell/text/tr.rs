//! Simulates `tr`, which translates, deletes or squeezes bytes. `[c*n]` and `[=c=]` are not supported.

use super::args::Args;
use super::tool::{Tool, ToolResult, require, supported};
use crate::shell::budget::MAX_PADDING;
use crate::shell::regex::{class, escape};

pub(super) fn tr(tool: &mut Tool, words: &[String]) -> ToolResult {
    // Options end at the first set: `tr a -`, `tr _ -d`.
    let is_option = |word: &&String| 1 < word.len() && word.starts_with('-') && *word != "--";
    let (options, sets) = words.split_at(words.iter().take_while(is_option).count());
    let sets = if sets.first().is_some_and(|word| word == "--") { &sets[1..] } else { sets };
    let args = Args::parse(options, "c|C|complement d|delete s|squeeze-repeats t|truncate-set1")?;
    let (deletes, squeezes) = (args.has("d"), args.has("s"));
    let valid_set_counts =
        if deletes == squeezes { [2, 2] } else { [1, 1 + usize::from(squeezes)] };
    require(valid_set_counts.contains(&sets.len()))?;
    let translates = !deletes && sets.len() == 2;
    if translates && sets[1].contains("[:") {
        require(sets.iter().all(|set| set == "[:lower:]" || set == "[:upper:]") && !args.has("c"))?;
    }
    let mut sets: Vec<Vec<u8>> = supported(sets.iter().map(|set| expand(set)).collect())?;
    if args.has("c") {
        sets[0] = (0..=u8::MAX).filter(|byte| !sets[0].contains(byte)).collect();
    }
    let mut table: [Option<u8>; 256] = std::array::from_fn(|byte| Some(byte as u8));
    for (at, &byte) in sets[0].iter().enumerate() {
        if deletes {
            table[usize::from(byte)] = None;
        } else if translates && (at < sets[1].len() || !args.has("t")) {
            table[usize::from(byte)] = Some(*supported(sets[1].get(at).or(sets[1].last()))?);
        }
    }
    let squeezed: [bool; 256] =
        std::array::from_fn(|byte| squeezes && sets[sets.len() - 1].contains(&(byte as u8)));
    let text = tool.read("-")?.unwrap_or_default();
    let mut out: Vec<u8> = text.bytes().filter_map(|byte| table[usize::from(byte)]).collect();
    out.dedup_by(|a, b| a == b && squeezed[usize::from(*a)]);
    tool.print_bytes(&out)
}

/// The bytes of a set such as `a-z\n[:digit:]`.
fn expand(mut set: &str) -> Option<Vec<u8>> {
    let mut all = Vec::new();
    while !set.is_empty() {
        if let Some((name, rest)) = set.strip_prefix("[:").and_then(|it| it.split_once(":]")) {
            let class = class(name)?;
            all.extend((0..128).filter(|byte| class(char::from(*byte))));
            set = rest;
            continue;
        }
        let first = take_char(&mut set)?;
        let mut after = set;
        let is_repeat = take_char(&mut after).is_some() && after.starts_with('*');
        if first == '[' && set.contains(']') && (is_repeat || set.starts_with('=')) {
            return None;
        }
        if let Some(rest) = set.strip_prefix('-').filter(|rest| !rest.is_empty()) {
            set = rest;
            let last = take_char(&mut set).filter(|last| first <= *last && last.is_ascii())?;
            all.extend(first as u8..=last as u8);
        } else {
            all.extend(first.to_string().bytes());
        }
        if MAX_PADDING < all.len() {
            return None;
        }
    }
    Some(all)
}

fn take_char(set: &mut &str) -> Option<char> {
    let rest = set.strip_prefix('\\');
    let text = rest.unwrap_or(set);
    let (letter, len) = match (text.chars().next()?, rest) {
        ('b', Some(_)) => ('\x08', 1),
        ('0'..='7' | 'a' | 'f' | 'n' | 'r' | 't' | 'v', Some(_)) => escape(text, true)?,
        (letter, _) => (letter, letter.len_utf8()),
    };
    *set = &text[len..];
    Some(letter)
}
