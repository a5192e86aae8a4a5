//! The arguments of `cargo xtask test`.

use std::ffi::OsString;

use anyhow::{Context, Result};
use lexopt::prelude::*;

use super::parts::{self, PARTS, Part};
use super::tier::Tier;

pub(super) struct Options {
    pub(super) tier: Tier,
    pub(super) parts: Vec<&'static Part>,
}

impl Options {
    pub(super) fn parse(arguments: Vec<OsString>, is_ci: bool) -> Result<Options> {
        let mut tier = if is_ci { Tier::All } else { Tier::Quick };
        let mut only = Vec::new();
        let mut parser = lexopt::Parser::from_args(arguments);
        while let Some(argument) = parser.next()? {
            match argument {
                Long("all" | "published") => tier = tier.max(Tier::All),
                Long("exhaustive") => tier = Tier::Exhaustive,
                Long("only") => {
                    tier = tier.max(Tier::All);
                    for name in parser.values()? {
                        let part = named(&name.string()?)?;
                        only.push(part.name);
                        only.extend(part.adds);
                    }
                }
                other => return Err(other.unexpected().into()),
            }
        }
        let is_chosen = |part: &&Part| {
            if only.is_empty() { part.tier <= tier } else { only.contains(&part.name) }
        };
        Ok(Options { tier, parts: PARTS.iter().filter(is_chosen).collect() })
    }
}

fn named(name: &str) -> Result<&'static Part> {
    PARTS.iter().find(|part| part.name == name).with_context(|| {
        format!("there is no part {name:?}; the parts are {}", parts::names().join(" "))
    })
}

#[cfg(test)]
mod tests {
    use super::{Options, Tier, parts};

    fn chosen(line: &str, is_ci: bool) -> (Tier, String) {
        let arguments = line.split_whitespace().map(Into::into).collect();
        let Options { tier, parts } = Options::parse(arguments, is_ci).expect(line);
        (tier, Vec::from_iter(parts.iter().map(|part| part.name)).join(" "))
    }

    #[test]
    fn the_default_has_no_lint_and_needs_only_rust() {
        let parts = "engine transcripts oracle compile native";
        assert_eq!(chosen("", false), (Tier::Quick, parts.into()));
    }

    #[test]
    fn ci_runs_every_part_but_the_newer_servers() {
        let every_part = parts::names().join(" ");
        let all = (Tier::All, every_part.replace(" versions", ""));
        for (line, is_ci) in [("", true), ("--all", false), ("--published", false)] {
            assert_eq!(chosen(line, is_ci), all, "{line}");
        }
        assert_eq!(chosen("--exhaustive --all", true), (Tier::Exhaustive, every_part));
    }

    #[test]
    fn a_named_part_runs_once_with_its_slow_tests() {
        let parts = "transcripts native page browser";
        assert_eq!(chosen("--only browser native native", false), (Tier::All, parts.into()));
        assert_eq!(chosen("--exhaustive --only live", false), (Tier::Exhaustive, "live".into()));
    }
}
