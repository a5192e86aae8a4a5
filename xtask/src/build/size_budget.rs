//! Fails CI when `slotlab.html` exceeds its size budget in `docs/page-size.txt`.
//!
//! That file's other budgets are for a browser's downloads, which `tests/browser/budgets.mjs` measures.

use std::fs;

use anyhow::{Context, Result, bail};

use super::single::NAME;
use crate::{progress, project};

const FILE: &str = "docs/page-size.txt";

/// Outside CI growth only warns, because sizes depend on the compiler.
pub(super) fn check(bytes: usize) -> Result<()> {
    let text = fs::read_to_string(project::root().join(FILE)).context(FILE)?;
    let Some(budget) = exceeded_budget(&text, bytes)? else { return Ok(()) };
    let message = format!("{NAME} has grown from {budget} to {bytes} bytes");
    if !project::is_ci() || std::env::var("SLOTLAB_SIZE_CHECK").is_ok_and(|mode| mode == "warn") {
        progress::note(format_args!("warning: {message}"));
        return Ok(());
    }
    bail!(
        "{message}\n\
         Make it smaller, or write the new figure into {FILE} and say in the commit what it buys."
    )
}

/// Allows 1% more, because builds vary a little.
fn exceeded_budget(text: &str, bytes: usize) -> Result<Option<usize>> {
    let budget = text.lines().find_map(|line| line.strip_prefix(NAME)?.trim().parse().ok());
    let budget: usize = budget.with_context(|| format!("{FILE} has no figure for {NAME}"))?;
    Ok((budget + budget / 100 < bytes).then_some(budget))
}

#[cfg(test)]
mod tests {
    use super::exceeded_budget;

    #[test]
    fn one_percent_is_noise_and_more_is_growth() {
        let text = "# bytes\nslotlab.html 1000\n";
        assert_eq!(exceeded_budget(text, 1010).expect("it reads"), None);
        assert_eq!(exceeded_budget(text, 1011).expect("it reads"), Some(1000));
        assert!(exceeded_budget("tour 1000\n", 1).is_err(), "a missing line holds nothing");
    }
}
