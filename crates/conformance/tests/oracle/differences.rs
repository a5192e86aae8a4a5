//! Reads `differences.txt`, the list of recorded cases that are known not to match, with their reasons.

use std::collections::BTreeMap;

/// Case ids and reasons.
pub(crate) struct Differences(BTreeMap<&'static str, &'static str>);

impl Differences {
    /// Parses `differences.txt`.
    pub(crate) fn read() -> Differences {
        let lines = include_str!("../../../../tests/oracle/differences.txt").lines();
        let rows = lines.filter(|line| !line.starts_with('#') && !line.is_empty());
        let row = |line: &'static str| line.split_once('\t').expect("a case id, a tab, a reason");
        Differences(rows.map(row).collect())
    }
    /// The listed cases.
    pub(crate) fn ids(&self) -> impl Iterator<Item = &'static str> {
        self.0.keys().copied()
    }
    /// Why this case differs, if it is listed.
    pub(crate) fn reason(&self, case: &str) -> Option<&'static str> {
        self.0.get(case).copied()
    }
}
