//! Records the values that a workload pushed to each list, and compares them with the lists that are read back.
//!
//! A list must hold every acknowledged value once, in the order of the acknowledgements. A value whose write got no
//! reply may or may not be present. Anything else is reported as lost or unexpected.

use slotlab_common::primitives::Reply;
use std::collections::BTreeMap;

/// A value that was pushed, and whether the push was acknowledged.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct WrittenValue {
    value: u32,
    acknowledged: bool,
}

/// Everything that was pushed and not refused.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct WriteLedger {
    lists: BTreeMap<u32, Vec<WrittenValue>>,
}

/// An acknowledged value that is missing from its list.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Loss {
    /// The key of the list.
    pub key: String,
    /// The missing value.
    pub value: u32,
}

/// The result of reading back the lists that a [`Load`](super::Load) wrote.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Findings {
    /// The number of lists that were read.
    pub lists: u32,
    /// The number of acknowledged values that are present.
    pub present: u32,
    /// The acknowledged values that are missing.
    pub lost: Vec<Loss>,
    /// The number of values that are present although their write got no reply.
    pub unacknowledged_present: u32,
    /// The number of values that are duplicated, out of order or unexpected.
    pub unexpected: u32,
    /// The number of lists that could not be read.
    pub unreadable: u32,
}

impl WriteLedger {
    pub(super) fn record(&mut self, key: u32, value: u32, acknowledged: bool) {
        self.lists.entry(key).or_default().push(WrittenValue { value, acknowledged });
    }
    /// How many values were acknowledged, and how many may have been written.
    pub(super) fn counts(&self) -> (u32, u32) {
        let all = || self.lists.values().flatten();
        let acknowledged = all().filter(|written| written.acknowledged).count();
        (acknowledged as u32, (all().count() - acknowledged) as u32)
    }
    /// The key number and written values of the list with this index, in key order.
    pub(super) fn list(&self, index: usize) -> Option<(u32, &[WrittenValue])> {
        self.lists.iter().nth(index).map(|(key, list)| (*key, list.as_slice()))
    }
}

impl Findings {
    /// Compares the values found in a list with those that were written, and adds the results.
    pub(super) fn compare(&mut self, key: &str, written: &[WrittenValue], found: &[Reply]) {
        self.lists += 1;
        let mut next = 0;
        let mut is_present = vec![false; written.len()];
        for value in found {
            let index = written[next..].iter().position(|w| is_value(value, w.value));
            let Some(index) = index.map(|ahead| next + ahead) else {
                self.unexpected += 1;
                continue;
            };
            is_present[index] = true;
            next = index + 1;
        }
        for (written, is_present) in written.iter().zip(is_present) {
            match (written.acknowledged, is_present) {
                (true, true) => self.present += 1,
                (true, false) => {
                    self.lost.push(Loss { key: key.to_owned(), value: written.value });
                }
                (false, true) => self.unacknowledged_present += 1,
                (false, false) => {}
            }
        }
    }
}

pub(super) fn is_value(reply: &Reply, value: u32) -> bool {
    matches!(reply, Reply::Bulk(bytes) if bytes[..] == *value.to_string().as_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(written: &[(u32, bool)], found: &[&str]) -> Findings {
        let books: Vec<WrittenValue> = written
            .iter()
            .map(|&(value, acknowledged)| WrittenValue { value, acknowledged })
            .collect();
        let found: Vec<Reply> = found.iter().map(|value| Reply::bulk(value.to_string())).collect();
        let mut findings = Findings::default();
        findings.compare("k", &books, &found);
        findings
    }

    #[test]
    fn an_acknowledged_write_that_is_missing_is_lost() {
        let findings = check(&[(1, true), (2, true), (3, true)], &["1", "3"]);
        assert_eq!((findings.present, findings.unexpected), (2, 0));
        assert_eq!(findings.lost, [Loss { key: "k".into(), value: 2 }]);
    }

    #[test]
    fn an_unanswered_write_may_be_present_or_absent() {
        let findings = check(&[(1, true), (2, false), (3, false)], &["1", "3"]);
        assert_eq!(
            (findings.present, findings.unacknowledged_present, findings.unexpected),
            (1, 1, 0)
        );
        assert!(findings.lost.is_empty());
    }

    #[test]
    fn duplicated_reordered_and_unknown_writes_are_flagged() {
        assert_eq!(check(&[(1, true)], &["1", "1"]).unexpected, 1);
        assert_eq!(check(&[(1, true), (2, true)], &["2", "1"]).unexpected, 1);
        assert_eq!(check(&[(1, true)], &["1", "7"]).unexpected, 1);
    }
}
