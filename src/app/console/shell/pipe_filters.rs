//! What a pipe leads to: `grep`, `head`, `tail`, `wc -l`, `sort`.
//!
//! Pure, on lines. Absent: regular expressions; `grep` looks for its words as they stand, and knows `|`
//! between them.

use crate::words::order::Arrange;

/// A program at the end of a pipe.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Filter {
    /// `grep [-i] [-v] WORDS`
    Grep {
        /// Any of these.
        words: Vec<String>,
        /// Whether capitals are as good as small letters.
        any_case: bool,
        /// Only lines without them.
        without: bool,
    },
    /// `head -n 5`
    Head(usize),
    /// `tail -n 5`
    Tail(usize),
    /// `wc -l`
    Count,
    /// `sort`
    Sort,
}

impl Filter {
    /// Reads a stage of a pipeline; one that is not known lets everything pass.
    pub fn read(words: &[String]) -> Option<Filter> {
        let (name, rest) = words.split_first()?;
        let flag = |letter: char| {
            rest.iter().any(|word| word.starts_with('-') && word[1..].contains(letter))
        };
        match name.as_str() {
            "grep" | "egrep" => {
                let words = rest.iter().find(|word| !word.starts_with('-'))?;
                let words = words.replace("\\|", "|");
                let words = words.split('|').map(|word| word.trim_matches(['^', '$']).to_owned());
                let (any_case, without) = (flag('i'), flag('v'));
                Some(Filter::Grep { words: words.collect(), any_case, without })
            }
            "head" => Some(Filter::Head(count(rest))),
            "tail" => Some(Filter::Tail(count(rest))),
            "wc" => Some(Filter::Count),
            "sort" => Some(Filter::Sort),
            _ => None,
        }
    }

    /// What it lets through.
    pub fn pass(&self, mut lines: Vec<String>) -> Vec<String> {
        match self {
            Filter::Grep { words, any_case, without } => {
                let folded = |text: &str| match any_case {
                    true => text.to_lowercase(),
                    false => text.to_owned(),
                };
                let has =
                    |line: &String| words.iter().any(|word| folded(line).contains(&folded(word)));
                lines.retain(|line| has(line) != *without);
            }
            Filter::Head(most) => lines.truncate(*most),
            Filter::Tail(most) => {
                lines.drain(..lines.len().saturating_sub(*most));
            }
            Filter::Count => return vec![lines.len().to_string()],
            Filter::Sort => lines.arrange(Ord::cmp),
        }
        lines
    }
}

/// `-n 5`, `-5`; 10 if nothing is said.
fn count(words: &[String]) -> usize {
    let number = |word: &String| word.trim_start_matches(['-', 'n']).parse().ok();
    words.iter().find_map(number).unwrap_or(10)
}
