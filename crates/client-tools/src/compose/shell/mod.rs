//! Lines of the page's console: their commands and their words.
//!
//! What a script does is found out by [`crate::shell`]; here a line is only taken apart, however broken it is.

mod lex;

use super::env::Env;
use lex::ScriptToken;

/// The commands of a line: a pipeline for each, and its stages from left to right.
///
/// Redirections are passed over, variables are empty: a line that a person types has none here.
#[doc(hidden)]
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
