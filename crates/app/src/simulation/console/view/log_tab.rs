//! The console's Log tab: one plain sentence for each important event in the run.

use super::{line, tail_start};
use crate::simulation::application::view::outcomes;
use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::log_importance::Importance;
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::console::ConsoleLine;

/// The maximum number of sentences. It is small because all of them are formatted again for every view.
const MAX_SENTENCES: usize = 500;

/// The tab's last lines.
pub(super) fn lines(lang: Lang, run: &Run) -> Vec<ConsoleLine> {
    let log = run.log();
    let indexes = until(run.index().at_least(Importance::Minor), log.len());
    let sentence_line = |&log_index: &usize| {
        let entry = &log[log_index];
        Some(line(run, entry.at, log_sentence::of(lang, run, entry)?, "say"))
    };
    let mut lines: Vec<ConsoleLine> = indexes[tail_start(indexes.len(), MAX_SENTENCES)..]
        .iter()
        .filter_map(sentence_line)
        .collect();
    let calls = outcomes::log_lines(lang, run, MAX_SENTENCES);
    lines.extend(calls.into_iter().map(|(at, text)| line(run, at, text, "say")));
    lines.arrange_by(|line| line.at);
    lines.split_off(tail_start(lines.len(), MAX_SENTENCES))
}
