//! Splits a line typed in the page's console into commands and words.
//!
//! It accepts malformed input and runs nothing. Scripts are executed by [`crate::shell`].

mod lex;

use super::env::Env;
use lex::ScriptToken;

/// The commands of a line: a pipeline for each, and its stages from left to right.
///
/// Redirections are skipped. Variables expand to nothing, because none are defined here.
pub fn pipelines(line: &str) -> Vec<Vec<Vec<String>>> {
    let mut all = vec![vec![Vec::new()]];
    for token in lex::tokens(line, &Env::default()).tokens {
        match (token, all.last_mut()) {
            (ScriptToken::End, _) => all.push(vec![Vec::new()]),
            (ScriptToken::Pipe, Some(stages)) => stages.push(Vec::new()),
            (ScriptToken::Word(word), Some(stages)) => {
                if let Some(words) = stages.last_mut() {
                    words.push(word);
                }
            }
            (_, None) => {}
        }
    }
    all.retain(|stages| stages.iter().any(|words| !words.is_empty()));
    all
}
