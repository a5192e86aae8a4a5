//! Reads the answers in hand-ins that earlier releases judged by looser rules.

use super::AnswerKey;
use crate::formats::question::ExpectedAnswer;

impl AnswerKey<'_> {
    /// Parses an answer by the looser rule of older releases, which accept a port after any address. Such an answer
    /// uses a try, whichever node has the port.
    pub(super) fn read_legacy(&self, text: &str) -> Option<String> {
        let mut names = self.index().names().iter().map(|it| (*it).to_owned());
        names.find(|it| ExpectedAnswer::Text(it.clone()).accepts(text) == Some(true))
    }
}
