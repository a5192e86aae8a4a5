//! Reads and writes an API listing in the text format of `released.txt`.
//!
//! ```text
//! mod lib::shapes lib::old_shapes     all paths of one module; the first stands for all of them below
//! Point                               a definition's label
//!  at lib::shapes::Point              its paths
//!  derives Clone Debug                short for `impl Clone` and `impl Debug`
//!  field x: u8                        the rest of its declaration
//! ```

use crate::listing::{Listing, paths_in};
use std::collections::BTreeSet;
use std::fmt;

impl Listing {
    /// Reads what `Display` wrote.
    pub(crate) fn parse(text: &str) -> Result<Listing, String> {
        let (mut listing, mut label) = (Listing::default(), "");
        for (line, number) in text.lines().zip(1..) {
            if let Some(paths) = line.strip_prefix("mod ") {
                let paths: Vec<String> = paths.split(' ').map(str::to_owned).collect();
                listing.modules.insert(paths[0].clone(), paths);
            } else if let Some(line) = line.strip_prefix(' ') {
                let lines = listing.expand(line).ok_or(format!("line {number}: unknown module"))?;
                listing.definitions.entry(label.to_owned()).or_default().extend(lines);
            } else {
                label = line;
            }
        }
        if listing.modules.is_empty() { Err("no module is listed".into()) } else { Ok(listing) }
    }

    /// The lines that one line of the file stands for.
    fn expand(&self, line: &str) -> Option<Vec<String>> {
        let mut lines = Vec::new();
        match line.split_once(' ') {
            Some(("at", paths)) => {
                for path in paths.split(' ') {
                    let (module, name) = path.rsplit_once("::")?;
                    lines.extend(
                        self.modules.get(module)?.iter().map(|it| format!("at {it}::{name}")),
                    );
                }
            }
            Some(("derives", names)) => {
                lines.extend(names.split(' ').map(|it| format!("impl {it}")))
            }
            _ => lines.push(line.to_owned()),
        }
        Some(lines)
    }

    fn write_lines(&self, lines: &BTreeSet<String>, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_first = |path: &&str| {
            path.rsplit_once("::").is_some_and(|(module, _)| self.modules.contains_key(module))
        };
        let paths: Vec<&str> = paths_in(lines).filter(is_first).collect();
        let traits: Vec<&str> = lines.iter().filter_map(|line| derived_trait(line)).collect();
        for (head, list) in [("at", paths), ("derives", traits)] {
            if !list.is_empty() {
                writeln!(f, " {head} {}", list.join(" "))?;
            }
        }
        let mut rest =
            lines.iter().filter(|it| !it.starts_with("at ") && derived_trait(it).is_none());
        rest.try_for_each(|line| writeln!(f, " {line}"))
    }
}

impl fmt::Display for Listing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.modules.values().try_for_each(|paths| writeln!(f, "mod {}", paths.join(" ")))?;
        for (label, lines) in &self.definitions {
            writeln!(f, "{label}")?;
            self.write_lines(lines, f)?;
        }
        Ok(())
    }
}

fn derived_trait(line: &str) -> Option<&str> {
    line.strip_prefix("impl ").filter(|name| !name.contains(' '))
}
