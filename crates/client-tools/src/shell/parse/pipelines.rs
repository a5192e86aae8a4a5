//! Splits a line into commands and words without running it, for callers that only ask what it would start.

use super::is_name;
use super::lex::{Lexer, ShellToken};
use crate::shell::syntax::{ParameterOp, Word, WordPart};
use std::mem::take;

/// The commands of a line, up to its first unreadable word: a pipeline for each, and its stages from left to right.
///
/// Keywords and assignments are words like any other. Redirections and substitutions are skipped, and every variable is
/// empty.
pub fn pipelines(line: &str) -> Vec<Vec<Vec<String>>> {
    let mut lexer = Lexer::new(line);
    let (mut all, mut stages, mut words) = (Vec::new(), Vec::new(), Vec::new());
    let mut is_redirected = false;
    loop {
        match lexer.token().unwrap_or(ShellToken::End) {
            ShellToken::Word(word) => {
                let is_stream = matches!(lexer.peek(), Some('<' | '>'))
                    && word.literal().is_some_and(|text| text.parse::<u8>().is_ok());
                if !take(&mut is_redirected) && !is_stream {
                    words.extend(known_text(&word));
                }
            }
            ShellToken::Operator(operator) if operator.contains(['<', '>']) => is_redirected = true,
            ShellToken::Operator("|" | "|&") => stages.push(take(&mut words)),
            end => {
                stages.push(take(&mut words));
                all.push(take(&mut stages));
                if matches!(end, ShellToken::End) {
                    break;
                }
            }
        }
    }
    all.retain(|stages| stages.iter().any(|words| !words.is_empty()));
    all
}

/// A word's text, unless all of it is only known when the line runs.
fn known_text(word: &Word) -> Option<String> {
    let text = |part: &WordPart| match part {
        WordPart::Text { text, .. } => Some(text.clone()),
        WordPart::Variable { op: ParameterOp::Fallback { operator: '-', word, .. }, .. } => {
            Some(known_text(word).unwrap_or_default())
        }
        WordPart::Variable { name, .. } => is_name(name).then(String::new),
        WordPart::CommandSubstitution { .. }
        | WordPart::Arithmetic { .. }
        | WordPart::OutputFile(_)
        | WordPart::InputFile(_) => None,
    };
    word.0.iter().filter_map(text).reduce(|text, more| text + &more)
}

#[cfg(test)]
mod tests {
    use super::pipelines;

    #[test]
    fn operators_separate_pipelines_and_their_stages() {
        let found = pipelines("a 'b; c' | d && (e) # f");
        assert_eq!(found, [vec![vec!["a", "b; c"], vec!["d"]], vec![vec!["e"]]]);
    }

    #[test]
    fn redirections_and_substitutions_are_skipped() {
        assert_eq!(pipelines("a 1 2>&1 >b $(c; d) e"), [[["a", "1", "e"]]]);
    }

    #[test]
    fn a_variable_is_empty_or_has_its_default() {
        assert_eq!(pipelines("a $B ${C:-7001}"), [[["a", "", "7001"]]]);
    }

    #[test]
    fn the_words_before_an_open_quote_are_kept() {
        assert_eq!(pipelines("a b 'c"), [[["a", "b"]]]);
    }
}
