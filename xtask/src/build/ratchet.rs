//! The page may not grow unnoticed: `docs/page-size.txt` holds what it weighs, and a build that weighs more
//! fails until the line is changed, in a commit that says why.
//!
//! A line is a name, a compression and bytes: `all gzip 1500000`. Common static hosts serve gzip. A line may be
//! exceeded by 1 %, because builds vary a little. The page that tests try has a line of its own, since it grows with
//! the published one and is built by every run of them.

use std::fs;
use std::path::PathBuf;

use anyhow::{Context, Result, bail};

use super::For;
use super::bind::is_on_demand;
use super::sizes::Size;
use crate::{project, say};

const FILE: &str = "docs/page-size.txt";

/// Compares a page with the file. Growth only warns with `SLOTLAB_SIZE_CHECK=warn`, and for the test page outside CI.
pub(super) fn check(whom: For, sizes: &[(PathBuf, Size)], single: usize) -> Result<()> {
    let text = fs::read_to_string(project::root().join(FILE)).context(FILE)?;
    let measured = match whom {
        For::Readers => [measured(sizes), vec![("in one file".to_owned(), single)]].concat(),
        For::Tests => vec![("for tests, in one file".to_owned(), single)],
    };
    measured.iter().for_each(|(what, bytes)| say::note(format_args!("{what} {bytes}")));
    let grown = grown(&text, &measured)?;
    if grown.is_empty() {
        return Ok(());
    }
    let message = format!("the page has grown by more than 1 %:\n  {}", grown.join("\n  "));
    // Sizes depend on the compiler, and the tests must pass with any that is supported.
    let is_local_test = whom == For::Tests && !project::is_ci();
    if is_local_test || std::env::var("SLOTLAB_SIZE_CHECK").is_ok_and(|mode| mode == "warn") {
        say::note(format_args!("warning: {message}"));
        return Ok(());
    }
    bail!(
        "{message}\n\
         Make it smaller, or write the new figure into {FILE} and say in the commit what it buys."
    )
}

/// What the file has lines for, in the order in which a first visit loads it: what is read and pressed, what
/// makes the cluster answer (in Korean, the larger language), and everything.
fn measured(sizes: &[(PathBuf, Size)]) -> Vec<(String, usize)> {
    let sum = |counts: &dyn Fn(&str) -> bool| -> Size {
        let counts = |path: &PathBuf| counts(&path.to_string_lossy().replace('\\', "/"));
        sizes.iter().filter(|(path, _)| counts(path)).map(|(_, size)| *size).sum()
    };
    let screen = |name: &str| {
        name == "index.html"
            || (name.starts_with("www/") && (name.ends_with(".css") || name.ends_with(".js")))
    };
    let first =
        |name: &str| name.starts_with("pkg/") && !name.contains("_rest") && !is_on_demand(name);
    let lab = |name: &str| {
        screen(name)
            || first(name)
            || ["/texts/ko.", "/texts/rehearsal."].iter().any(|text| name.contains(text))
    };
    let in_two = sizes.iter().any(|(path, _)| path.to_string_lossy().contains("_rest"));
    [("first screen", sum(&screen)), ("all", sum(&|_| true))]
        .into_iter()
        .chain(in_two.then(|| ("first lab", sum(&lab))))
        .map(|(what, size)| (format!("{what} gzip"), size.gzip))
        .collect()
}

/// The lines that no longer hold.
fn grown(text: &str, measured: &[(String, usize)]) -> Result<Vec<String>> {
    let mut grown = Vec::new();
    for (what, now) in measured {
        let line = text.lines().find_map(|line| line.strip_prefix(what.as_str()));
        let most = line.with_context(|| format!("{FILE} has no line for {what:?}"))?.trim();
        let most: usize = most.parse().with_context(|| format!("{FILE}, {what}: {most:?}"))?;
        if most + most / 100 < *now {
            grown.push(format!("{what}: {now} bytes, {most} before"));
        }
    }
    Ok(grown)
}

#[cfg(test)]
mod tests {
    use super::grown;

    #[test]
    fn one_percent_is_noise_and_more_is_growth() {
        let now = |bytes| [("all gzip".to_owned(), bytes)];
        let text = "# bytes\nall gzip 1000\n";
        assert!(grown(text, &now(1010)).expect("it reads").is_empty());
        assert_eq!(
            grown(text, &now(1011)).expect("it reads"),
            ["all gzip: 1011 bytes, 1000 before"]
        );
        assert!(grown("all brotli 1000\n", &now(1)).is_err(), "a missing line holds nothing");
    }
}
