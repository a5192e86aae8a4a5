//! Evaluates the conditions of `test`, `[ ... ]` and `[[ ... ]]`.

use super::arithmetic;
use super::regex::Regex;
use super::run::Shell;
use super::state::Variable;
use super::syntax::Word;
use crate::shell::replay_log::{ShellFlow, ShellStop};
use std::sync::Arc;

impl Shell<'_> {
    /// Whether an expression of `test` is true.
    pub(super) fn test(&mut self, words: &[String]) -> ShellFlow<bool> {
        self.nested(|shell| shell.eval_brackets(words))
    }

    fn eval_brackets(&mut self, words: &[String]) -> ShellFlow<bool> {
        // Split at the operator with the lowest precedence first.
        for (operator, is_or) in [("-o", true), ("-a", false)] {
            // As the first word, it is not a binary operator.
            let at = words.iter().skip(1).position(|word| word == operator).map(|at| at + 1);
            if let Some(at) = at.filter(|at| 3 < words.len() && at + 1 < words.len()) {
                let left = self.test(&words[..at])?;
                let right = self.test(&words[at + 1..])?;
                return Ok(if is_or { left || right } else { left && right });
            }
        }
        match words {
            [] => Ok(false),
            [only] => Ok(!only.is_empty()),
            [not, rest @ ..] if not == "!" => self.test(rest).map(|holds| !holds),
            [open, inside @ .., close] if open == "(" && close == ")" => self.test(inside),
            [operator, word] => self.unary_test(operator, word),
            [left, operator, right] => {
                let compares_numbers =
                    ["-eq", "-ne", "-lt", "-le", "-gt", "-ge"].contains(&operator.as_str());
                let is_invalid = |word: &&String| {
                    word.trim_start().trim_end_matches([' ', '\t']).parse::<i64>().is_err()
                };
                // A container's script is first run with guessed answers, which need not be numbers.
                match [left, right]
                    .into_iter()
                    .find(is_invalid)
                    .filter(|_| compares_numbers && self.interactive)
                {
                    Some(word) => self
                        .print_error(&format!("bash: [: {word}: integer expression expected\n"))
                        .map(|()| false),
                    None => self.binary_test(left, operator, right, false),
                }
            }
            _ => {
                self.print_error("sh: test: too many arguments\n")?;
                Ok(false)
            }
        }
    }

    fn unary_test(&mut self, operator: &str, word: &str) -> ShellFlow<bool> {
        if ["-e", "-f", "-d", "-r", "-w", "-x", "-s", "-S"].contains(&operator)
            && !self.is_known(word)
        {
            self.check_path(&format!("test {operator}"), word);
        }
        let state = &self.state;
        Ok(match operator {
            "-n" => !word.is_empty(),
            "-z" => word.is_empty(),
            "-e" | "-r" | "-w" | "-a" => state.read(word).is_some() || state.is_folder(word),
            "-f" => state.read(word).is_some() && !word.starts_with("/dev/"),
            "-x" => state.read(word).is_some() || state.is_folder(word) || self.is_known(word),
            "-d" => state.is_folder(word),
            "-s" => state.read(word).is_some_and(|text| !text.is_empty()),
            "-v" => state.get(word).is_some(),
            "-t" | "-L" | "-h" | "-p" | "-S" | "-b" | "-c" => false,
            _ => {
                self.print_error(&format!("sh: test: {operator}: unexpected operator\n"))?;
                false
            }
        })
    }

    /// Evaluates a binary test. With `is_pattern`, the right side may be a glob pattern.
    fn binary_test(
        &mut self,
        left: &str,
        operator: &str,
        right: &str,
        is_pattern: bool,
    ) -> ShellFlow<bool> {
        Ok(match operator {
            "=" | "==" | "!=" if is_pattern => {
                self.with_glob(right, |_, glob| Ok(glob.matches(left)))? == (operator != "!=")
            }
            "=" | "==" => left == right,
            "!=" => left != right,
            "<" => left < right,
            ">" => right < left,
            "=~" => self.match_regex(left, right)?,
            "-nt" | "-ot" | "-ef" => {
                self.note_unsupported(&format!("test {operator}"));
                false
            }
            _ => {
                let mut value = |text: &str| arithmetic::value(&mut self.state, text);
                let (Some(a), Some(b)) = (value(left)?, value(right)?) else {
                    self.print_error("sh: test: Illegal number\n")?;
                    return Ok(false);
                };
                match operator {
                    "-eq" => a == b,
                    "-ne" => a != b,
                    "-lt" => a < b,
                    "-le" => a <= b,
                    "-gt" => a > b,
                    "-ge" => a >= b,
                    _ => {
                        self.print_error(&format!("sh: test: {operator}: unexpected operator\n"))?;
                        false
                    }
                }
            }
        })
    }

    /// `=~`, which sets `BASH_REMATCH`.
    fn match_regex(&mut self, text: &str, pattern: &str) -> ShellFlow<bool> {
        let Some(regex) = Regex::new(pattern, true, false) else {
            self.not_simulated(&format!("=~ {pattern}"))?;
            return Err(ShellStop::Exit(2));
        };
        let letters: Vec<char> = text.chars().collect();
        let found = regex.find(&letters, 0)?;
        let spans = found.iter().flatten().map(|span| span.unwrap_or_default());
        self.charge_steps(spans.clone().count() * text.len() / 64)?;
        let values = spans.map(|(from, to)| letters[from..to].iter().collect()).collect();
        Arc::make_mut(&mut self.state.variables)
            .insert("BASH_REMATCH".into(), Variable { values: Arc::new(values), exported: false });
        Ok(found.is_some())
    }

    /// Evaluates `[[ ... ]]`, in which words are not split and operators are passed as words.
    pub(super) fn test_words(&mut self, words: &[Word]) -> ShellFlow<bool> {
        self.nested(|shell| shell.eval_double_brackets(words))
    }

    fn eval_double_brackets(&mut self, words: &[Word]) -> ShellFlow<bool> {
        for (operator, is_or) in [("||", true), ("&&", false)] {
            if let Some(at) = find_top_level(words, operator) {
                let left = self.test_words(&words[..at])?;
                return if left == is_or { Ok(is_or) } else { self.test_words(&words[at + 1..]) };
            }
        }
        match words {
            [not, rest @ ..] if not.literal() == Some("!") => {
                self.test_words(rest).map(|holds| !holds)
            }
            [open, inside @ .., close]
                if open.literal() == Some("(") && close.literal() == Some(")") =>
            {
                self.test_words(inside)
            }
            [only] => Ok(!self.expand_to_string(only)?.is_empty()),
            [operator, word] => {
                let (operator, word) =
                    (self.expand_to_string(operator)?, self.expand_to_string(word)?);
                self.unary_test(&operator, &word)
            }
            [left, operator, right] => {
                let (left, operator) =
                    (self.expand_to_string(left)?, self.expand_to_string(operator)?);
                let is_pattern = matches!(operator.as_str(), "=" | "==" | "!=");
                let right = if is_pattern {
                    self.pattern(right)?
                } else if operator == "=~" {
                    self.regex(right)?
                } else {
                    self.expand_to_string(right)?
                };
                self.binary_test(&left, &operator, &right, is_pattern)
            }
            _ => Ok(false),
        }
    }
}

/// The index of the first `operator` outside of parentheses.
fn find_top_level(words: &[Word], operator: &str) -> Option<usize> {
    let mut depth = 0;
    words.iter().position(|word| {
        match word.literal() {
            Some("(") => depth += 1,
            Some(")") => depth -= 1,
            _ => {}
        }
        depth == 0 && word.literal() == Some(operator)
    })
}
