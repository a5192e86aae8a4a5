//! Saves and restores the options and scripts for Undo and the browser's Back.

use super::options::Options;
use super::scripts::Scripts;
use super::{WhatIf, link};
use crate::simulation::context::Context;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct WhatIfSnapshot {
    options: Options,
    scripts: Scripts,
}

impl WhatIf {
    pub(crate) fn snapshot(&self) -> WhatIfSnapshot {
        WhatIfSnapshot { options: self.options.clone(), scripts: self.scripts.clone() }
    }

    pub(crate) fn restore_snapshot(&mut self, snapshot: &WhatIfSnapshot, cx: &mut Context<'_>) {
        self.scripts.replace(&snapshot.scripts, cx.effects);
        (self.options, self.selected) = (snapshot.options.clone(), None);
        self.save_options(cx);
        self.refresh();
    }

    /// Sets the options in which an earlier URL differs. Options that URLs never contain, such as passwords, are kept.
    pub(crate) fn return_to(&mut self, pairs: &[(String, String)], cx: &mut Context<'_>) {
        let wanted = Options::of_pairs(pairs);
        if wanted.tool() != self.options.tool() {
            self.selected = None;
            self.set("tool", wanted.get("tool"), cx);
        }
        let shown = link::shareable(&self.options, &Default::default()).0;
        for (name, _) in [shown.pairs(), wanted.pairs()].concat() {
            let is_omitted = name == link::OMITTED || wanted.list(link::OMITTED).contains(&name);
            if shown.get(name) != wanted.get(name) && !is_omitted {
                self.set(name, wanted.get(name), cx);
            }
        }
        self.refresh();
    }
}
