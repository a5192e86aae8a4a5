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
        for (sign, or) in [("-o", true), ("-a", false)] {
            // As the first word, it is not a binary operator.
            let at = words.iter().skip(1).position(|word| word == sign).map(|at| at + 1);
            if let Some(at) = at.filter(|at| 3 < words.len() && at + 1 < words.len()) {
                let left = self.test(&words[..at])?;
                let right = self.test(&words[at + 1..])?;
                return Ok(if or { left || right } else { left && right });
            }
        }
        match words {
            [] => Ok(false),
            [only] => Ok(!only.is_empty()),
            [not, rest @ ..] if not == "!" => self.test(rest).map(|is| !is),
            [open, inside @ .., close] if open == "(" && close == ")" => self.test(inside),
            [sign, word] => self.unary_test(sign, word),
            [left, sign, right] => {
                let compares_numbers =
                    ["-eq", "-ne", "-lt", "-le", "-gt", "-ge"].contains(&sign.as_str());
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
                    None => self.binary_test(left, sign, right, false),
                }
            }
            _ => {
                self.print_error("sh: test: too many arguments\n")?;
                Ok(false)
            }
        }
    }

    fn unary_test(&mut self, sign: &str, word: &str) -> ShellFlow<bool> {
        if ["-e", "-f", "-d", "-r", "-w", "-x", "-s", "-S"].contains(&sign) && !self.is_known(word)
        {
            self.check_path(&format!("test {sign}"), word);
        }
        let state = &self.state;
        Ok(match sign {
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
                self.print_error(&format!("sh: test: {sign}: unexpected operator\n"))?;
                false
            }
        })
    }

    /// Evaluates a binary test. With `matches`, the right side may be a glob pattern.
    fn binary_test(
        &mut self,
        left: &str,
        sign: &str,
        right: &str,
        matches: bool,
    ) -> ShellFlow<bool> {
        Ok(match sign {
            "=" | "==" | "!=" if matches => {
                self.with_glob(right, |_, glob| Ok(glob.matches(left)))? == (sign != "!=")
            }
            "=" | "==" => left == right,
            "!=" => left != right,
            "<" => left < right,
            ">" => right < left,
            "=~" => self.match_regex(left, right)?,
            "-nt" | "-ot" | "-ef" => {
                self.note_unsupported(&format!("test {sign}"));
                false
            }
            _ => {
                let mut value = |text: &str| arithmetic::value(&mut self.state, text);
                let (Some(a), Some(b)) = (value(left)?, value(right)?) else {
                    self.print_error("sh: test: Illegal number\n")?;
                    return Ok(false);
                };
                match sign {
                    "-eq" => a == b,
                    "-ne" => a != b,
                    "-lt" => a < b,
                    "-le" => a <= b,
                    "-gt" => a > b,
                    "-ge" => a >= b,
                    _ => {
                        self.print_error(&format!("sh: test: {sign}: unexpected operator\n"))?;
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
        for (sign, or) in [("||", true), ("&&", false)] {
            if let Some(at) = find_top_level(words, sign) {
                let left = self.test_words(&words[..at])?;
                return if left == or { Ok(or) } else { self.test_words(&words[at + 1..]) };
            }
        }
        match words {
            [not, rest @ ..] if not.literal() == Some("!") => self.test_words(rest).map(|is| !is),
            [open, inside @ .., close]
                if open.literal() == Some("(") && close.literal() == Some(")") =>
            {
                self.test_words(inside)
            }
            [only] => Ok(!self.expand_to_string(only)?.is_empty()),
            [sign, word] => {
                let (sign, word) = (self.expand_to_string(sign)?, self.expand_to_string(word)?);
                self.unary_test(&sign, &word)
            }
            [left, sign, right] => {
                let (left, sign) = (self.expand_to_string(left)?, self.expand_to_string(sign)?);
                let is_pattern = matches!(sign.as_str(), "=" | "==" | "!=");
                let right = if is_pattern {
                    self.pattern(right)?
                } else if sign == "=~" {
                    self.regex(right)?
                } else {
                    self.expand_to_string(right)?
                };
                self.binary_test(&left, &sign, &right, is_pattern)
            }
            _ => Ok(false),
        }
    }
}

/// The index of the first `sign` outside of parentheses.
fn find_top_level(words: &[Word], sign: &str) -> Option<usize> {
    let mut open = 0;
    words.iter().position(|word| {
        match word.literal() {
            Some("(") => open += 1,
            Some(")") => open -= 1,
            _ => {}
        }
        open == 0 && word.literal() == Some(sign)
    })
}
