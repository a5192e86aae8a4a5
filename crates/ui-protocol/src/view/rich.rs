//! Parses a sentence into plain text, code and glossary terms, for one component to render.
//!
//! A locale file marks a term like a Markdown link: `Each has a [replica](replica).` The brackets hold the displayed
//! text, and the parentheses the ID of the term in `terms.ftl`. `` `set score 42` `` marks code. Text that is inserted
//! as an argument is never parsed as markup. Text from elsewhere, such as a Redis reply or a log line, has no markup;
//! protocol words such as `MOVED` are recognised in it directly.
//!
//! Concatenating the pieces always gives the text of the sentence.

use crate::view::terms::{find, of_protocol};
use serde::{Deserialize, Serialize};
use slotlab_common::i18n;
use slotlab_common::i18n::{Arg, Lang};
use slotlab_common::primitives::token::{self, Token};

/// A sentence as a list of text, code and glossary terms.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Rich(pub Vec<RichPiece>);

/// A piece of a sentence.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RichPiece {
    /// Plain words.
    Text(String),
    /// Something to type, or that a program printed.
    Code(String),
    /// A glossary term, whose explanation the user can open.
    Term {
        /// The ID of the term.
        #[serde(with = "token")]
        id: Token,
        /// The word as the sentence has it.
        text: String,
    },
}

/// Private-use characters that replace the markup characters in an argument while the sentence is parsed.
const ESCAPED_MARKUP: [(char, char); 2] = [('[', '\u{E000}'), ('`', '\u{E001}')];

/// The sentence `id` with these arguments, in pieces.
pub fn text(lang: Lang, id: &str, args: &[(&str, Arg)]) -> Rich {
    let hide = |arg: &Arg| match arg {
        Arg::Text(text) => {
            Arg::Text(ESCAPED_MARKUP.iter().fold(text.clone(), |text, &(c, hidden)| {
                text.replace(c, hidden.encode_utf8(&mut [0; 4]))
            }))
        }
        Arg::Count(count) => Arg::Count(*count),
    };
    let hidden: Vec<(&str, Arg)> = args.iter().map(|(name, arg)| (*name, hide(arg))).collect();
    Rich::from_markup(&i18n::text(lang, id, &hidden))
}

impl Rich {
    /// Parses a sentence of a locale file or a lesson. A link to an unknown term stays plain text.
    pub fn from_markup(marked: &str) -> Rich {
        let mut rich = Rich::default();
        let mut rest = marked;
        while let Some(at) = rest.find(['[', '`']) {
            let (before, from) = rest.split_at(at);
            let Some((piece, after)) = code(from).or_else(|| term(from)) else {
                let end = at + 1;
                rich.plain(&rest[..end]);
                rest = &rest[end..];
                continue;
            };
            rich.plain(before);
            rich.0.push(piece);
            rest = after;
        }
        rich.plain(rest);
        rich
    }

    /// Parses text without markup, such as a Redis reply. The first occurrence of each protocol word becomes a term.
    pub fn of(text: &str) -> Rich {
        let mut rich = Rich::default();
        let mut rest = text;
        let mut marked_ids: Vec<&str> = Vec::new();
        let is_letter = |c: char| c.is_ascii_alphanumeric() || c == '_';
        while let Some(start) = rest.find(is_letter) {
            let word = &rest[start..];
            let word = &word[..word.find(|c| !is_letter(c)).unwrap_or(word.len())];
            let end = start + word.len();
            match of_protocol(word).filter(|id| !marked_ids.contains(id)) {
                Some(id) => {
                    marked_ids.push(id);
                    rich.plain(&rest[..start]);
                    rich.0.push(RichPiece::Term { id, text: word.to_owned() });
                }
                None => rich.plain(&rest[..end]),
            }
            rest = &rest[end..];
        }
        rich.plain(rest);
        rich
    }

    /// Like `of`, for a sentence of the narration. The first occurrences of "slot" and "epoch" also become terms.
    pub fn of_narration(lang: Lang, text: &str) -> Rich {
        ["slot", "epoch"].into_iter().fold(Rich::of(text), |rich, id| rich.with_term(lang, id))
    }

    /// Marks the first occurrence of a term's name, including a plural ending.
    fn with_term(mut self, lang: Lang, id: &'static str) -> Rich {
        let name = i18n::word(lang, &format!("term-{id}"));
        let found = self.0.iter().enumerate().find_map(|(nth, piece)| match piece {
            RichPiece::Text(text) => text.find(&name).map(|at| (nth, at)),
            RichPiece::Code(_) | RichPiece::Term { .. } => None,
        });
        let Some((nth, at)) = found else { return self };
        let RichPiece::Text(text) = self.0.remove(nth) else { return self };
        let (before, rest) = text.split_at(at);
        let suffix_len = rest[name.len()..].find(|c: char| !c.is_ascii_lowercase());
        let (word, after) =
            rest.split_at(suffix_len.map_or(rest.len(), |suffix_len| name.len() + suffix_len));
        let plain = |text: &str| (!text.is_empty()).then(|| RichPiece::Text(text.to_owned()));
        let term = RichPiece::Term { id, text: word.to_owned() };
        self.0.splice(nth..nth, [plain(before), Some(term), plain(after)].into_iter().flatten());
        self
    }

    /// The sentence as it is read aloud or copied.
    pub fn to_text(&self) -> String {
        let text = |piece: &RichPiece| match piece {
            RichPiece::Text(text) | RichPiece::Code(text) | RichPiece::Term { text, .. } => {
                text.clone()
            }
        };
        self.0.iter().map(text).collect()
    }

    /// Appends plain text, joining it to the last piece if that is plain too.
    fn plain(&mut self, text: &str) {
        if text.is_empty() {
            return;
        }
        let text = unescape_markup(text);
        match self.0.last_mut() {
            Some(RichPiece::Text(last)) => last.push_str(&text),
            _ => self.0.push(RichPiece::Text(text)),
        }
    }
}

/// Restores the markup characters that `ESCAPED_MARKUP` replaced.
fn unescape_markup(text: &str) -> String {
    ESCAPED_MARKUP.iter().fold(text.to_owned(), |text, &(c, hidden)| {
        text.replace(hidden, c.encode_utf8(&mut [0; 4]))
    })
}

/// Parses a code span at the start of `from`, and returns it with the text after it.
fn code(from: &str) -> Option<(RichPiece, &str)> {
    let (text, after) = from.strip_prefix('`')?.split_once('`')?;
    Some((RichPiece::Code(unescape_markup(text)), after))
}

/// Parses a link to a known term at the start of `from`, and returns it with the text after it.
fn term(from: &str) -> Option<(RichPiece, &str)> {
    let (text, after) = from.strip_prefix('[')?.split_once("](")?;
    let (id, after) = after.split_once(')')?;
    let id = find(id)?.id;
    Some((RichPiece::Term { id, text: unescape_markup(text) }, after))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> RichPiece {
        RichPiece::Text(text.to_owned())
    }

    #[test]
    fn a_marked_word_is_a_term_and_the_rest_is_plain() {
        let rich = Rich::from_markup("Each has a [copy](replica): type `get score` [or not].");
        let copy = RichPiece::Term { id: "replica", text: "copy".into() };
        let typed = RichPiece::Code("get score".into());
        assert_eq!(
            rich.0,
            [words("Each has a "), copy, words(": type "), typed, words(" [or not].")]
        );
        assert_eq!(rich.to_text(), "Each has a copy: type get score [or not].");
    }

    #[test]
    fn a_message_argument_is_never_parsed_as_markup() {
        let args = [("at", Arg::from("[x](slot) `y`"))];
        let rich = text(Lang::En, "term-go", &args);
        assert!(rich.to_text().contains("[x](slot) `y`"));
        assert!(rich.0.iter().all(|piece| matches!(piece, RichPiece::Text(_))));
    }

    #[test]
    fn redis_own_words_are_found_where_they_stand_first() {
        let rich = Rich::of("(error) MOVED 5176 127.0.0.1:7001, MOVED again, MOVEDX");
        let moved = RichPiece::Term { id: "moved", text: "MOVED".into() };
        let rest = " 5176 127.0.0.1:7001, MOVED again, MOVEDX";
        assert_eq!(rich.0, [words("(error) "), moved, words(rest)]);
    }
}
