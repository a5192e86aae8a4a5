//! The patterns of `embed/parts/block-grammar.js`, with which the page reads code blocks too.

use regex_lite::Regex;
use std::collections::BTreeMap;
use std::sync::LazyLock;

const SOURCE: &str = include_str!(concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/",
    env!("SLOTLAB_ASSETS"),
    "/embed/parts/block-grammar.js"
));

static PATTERNS: LazyLock<BTreeMap<&str, Regex>> = LazyLock::new(|| {
    let rules = SOURCE.lines().filter_map(|line| line.trim().strip_suffix("/,")?.split_once(": /"));
    rules.map(|(name, source)| (name, Regex::new(source).expect("the grammar is valid"))).collect()
});

/// The pattern with this name.
pub(super) fn pattern(name: &str) -> &'static Regex {
    &PATTERNS[name]
}

/// Whether the pattern with this name occurs in `text`.
pub(super) fn is(name: &str, text: &str) -> bool {
    pattern(name).is_match(text)
}

/// A line with ordinary spaces, and none at its end.
pub(super) fn plain_line(line: &str) -> String {
    let line = pattern("space").replace_all(line, " ");
    pattern("invisible").replace_all(&line, "").trim_end().to_owned()
}
