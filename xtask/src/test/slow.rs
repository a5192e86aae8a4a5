//! The list of session tests that the default tier leaves out.

use std::fs;

use anyhow::{Context, Result, ensure};

use crate::project;

pub(super) const FILE: &str = "crates/app/tests/page/slow.txt";

/// The listed tests. Each must be one of `existing`, so that a renamed test cannot slow the default tier unnoticed.
pub(super) fn read(existing: &[String]) -> Result<Vec<String>> {
    parse(&fs::read_to_string(project::root().join(FILE)).context(FILE)?, existing)
}

fn parse(text: &str, existing: &[String]) -> Result<Vec<String>> {
    let lines = text.lines().map(str::trim).zip(1..);
    (lines.filter(|(line, _)| !line.is_empty() && !line.starts_with('#')))
        .map(|(name, line)| {
            ensure!(existing.iter().any(|it| it == name), "{FILE}:{line}: there is no test {name}");
            Ok(name.to_owned())
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn a_listed_test_must_exist() {
        let existing = ["a::one".to_owned(), "a::two".to_owned()];
        assert_eq!(parse("# Slow\r\n\r\na::two \r\n", &existing).expect("it exists"), ["a::two"]);
        let error = parse("a::one\na::tw\n", &existing).expect_err("it is only a prefix");
        assert_eq!(error.to_string(), "crates/app/tests/page/slow.txt:2: there is no test a::tw");
    }
}
