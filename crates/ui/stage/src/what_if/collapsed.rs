//! The reduced "What if" view for lessons: all results, but only the controls that run the analysis and play a failure.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_protocol::view::what_if::WhatIfView;

/// The number of failing cases that keep their Watch button.
const MAX_WATCHED: usize = 2;

pub(super) fn view(full: &WhatIfView, lang: Lang) -> WhatIfView {
    let mut view = full.clone();
    view.fields.clear();
    view.offers_hosts = false;
    view.buttons.retain(|button| button.is_on);
    if !view.story.is_empty() {
        // A search's notes describe its link, whose button is hidden here.
        view.notes.clear();
    }
    let mut failures = 0;
    for row in view.groups.iter_mut().flat_map(|group| &mut group.rows) {
        failures += usize::from(row.fails);
        if !row.fails || MAX_WATCHED < failures {
            row.watch = None;
        }
    }
    if let Some(plot) = &mut view.plot {
        plot.title = word(lang, "picture-report-dots");
        plot.targets.iter_mut().for_each(|dot| dot.class += " static");
    }
    view
}
