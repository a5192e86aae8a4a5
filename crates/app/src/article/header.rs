//! Parses the line that marks an article's code block as live: `# redis-cluster`, alone or followed by options.
//!
//! The article's script finds this line with the patterns in `embed/parts/block-grammar.js`.

use slotlab_client_tools::shell::prompt::Pattern;
use std::collections::BTreeMap;

static MARKER: Pattern = Pattern::new(
    r"^\s*#\s*redis-cluster:?(?:\s*$|\s+(?:(?:output|figure)\s+)?[\w-]+=|\s+(?:output|figure)\s*$)",
);
const DOUBLE_QUOTES: [char; 3] = ['"', '“', '”'];

/// The options of a block, by name.
pub type BlockOptions = BTreeMap<String, String>;

/// The first line of a live block.
#[derive(Default, Debug)]
pub struct Header {
    /// The options. The bare words `output` and `figure` are stored with an empty value.
    pub options: BlockOptions,
    /// The first word that belongs to no option.
    pub stray_word: Option<String>,
}

impl Header {
    /// Parses the line, or returns `None` if it is not a marker.
    pub fn read(line: &str) -> Option<Header> {
        let (_, rest) = line.split_once("redis-cluster").filter(|_| MARKER.is_match(line))?;
        let (mut header, mut rest) = (Header::default(), rest.trim_start_matches(':').trim_start());
        while !rest.is_empty() {
            let (word, mut after) = split_word(rest);
            match word.split_once('=') {
                Some((name, value)) if !value.is_empty() => {
                    let (value, end) =
                        split_quoted(&rest[name.len() + 1..]).unwrap_or((value, after));
                    header.options.insert(name.to_owned(), value.to_owned());
                    after = end;
                }
                None if ["output", "figure"].contains(&word) => {
                    _ = header.options.insert(word.into(), String::new())
                }
                _ => _ = header.stray_word.get_or_insert_with(|| word.to_owned()),
            }
            rest = after.trim_start();
        }
        Some(header)
    }
}

pub(super) fn split_word(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace).unwrap_or((text, ""))
}

fn split_quoted(text: &str) -> Option<(&str, &str)> {
    match text.strip_prefix('\'') {
        Some(rest) => rest.split_once('\''),
        None => text.strip_prefix(DOUBLE_QUOTES)?.split_once(DOUBLE_QUOTES),
    }
}
