//! The playground's state: whether the first screen is shown, and when the bar's tab follows the run.

use crate::effects::Effects;
use crate::simulation::run::Run;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::view::bar::ControlTab;

/// The storage key of the open tab. `www/first.js` reads this key and `ALL_TOOLS_KEY` too.
const TAB_KEY: &str = "tab";
/// The storage key that earlier releases set for a visitor who wanted to see every control.
const ALL_TOOLS_KEY: &str = "tools";

#[derive(Debug, Default)]
pub(crate) struct Playground {
    /// Whether a new visitor has yet to do anything. The timeline and the views wait until then.
    pub(crate) is_first_screen: bool,
    /// Whether the clock in the header has opened the timeline.
    pub(crate) shows_timeline: bool,
    /// Whether the label on the ring has opened the row of the pinned key.
    pub(crate) shows_pin_row: bool,
    stored_tab: Option<ControlTab>,
    last_counts: Option<RunCounts>,
}

/// Counts of what a run contains. An increase switches to the tab that shows it.
#[derive(Clone, Copy, Debug)]
struct RunCounts {
    run: u64,
    actions: usize,
    failures: usize,
    network_rules: usize,
    operations: usize,
    servers: usize,
}

impl Playground {
    pub(crate) fn restore(browser: &BrowserState) -> Playground {
        let stored_tab =
            browser.local_storage.get(TAB_KEY).and_then(|name| ControlTab::named(name));
        let is_first_screen =
            stored_tab.is_none() && !browser.local_storage.contains_key(ALL_TOOLS_KEY);
        Playground {
            is_first_screen,
            shows_timeline: false,
            shows_pin_row: false,
            stored_tab,
            last_counts: None,
        }
    }

    pub(crate) fn stored_tab(&self) -> ControlTab {
        self.stored_tab.unwrap_or_default()
    }

    pub(crate) fn store_tab(&mut self, tab: ControlTab, effects: &mut Effects) {
        if tab != self.stored_tab() {
            self.stored_tab = Some(tab);
            effects.persist(TAB_KEY, tab.name());
        }
    }

    /// The tab that narrates what the run has gained since the last call.
    /// In a copy from a link, a lesson or What if, everything is new at first.
    pub(crate) fn follow_run(&mut self, run: &Run, is_copy: bool) -> Option<ControlTab> {
        let now = RunCounts::of(run);
        let before = match self.last_counts.replace(now) {
            Some(before) if before.run == now.run => before,
            // Returning to one's own lab keeps the tab.
            _ if self.stored_tab.is_some() && !is_copy => now,
            _ => RunCounts { actions: 0, failures: 0, network_rules: 0, operations: 0, ..now },
        };
        // Rules and servers also come and go with the playhead.
        let has_acted = before.actions != now.actions;
        if before.failures < now.failures || has_acted && before.network_rules < now.network_rules {
            return Some(ControlTab::Failures);
        }
        (before.operations < now.operations || has_acted && before.servers < now.servers)
            .then_some(ControlTab::Nodes)
    }
}

impl RunCounts {
    fn of(run: &Run) -> RunCounts {
        RunCounts {
            run: run.instance_id(),
            actions: run.timeline().actions().len(),
            failures: run.stories().all().count(),
            network_rules: run.world().rules().count(),
            operations: run.operations().all().count(),
            servers: run.shown_servers().len(),
        }
    }
}

/// The state of the card: whether the user has opened Details or the tour. The next press of a control closes both.
#[derive(Debug, Default)]
pub(crate) struct CardState {
    pub(crate) shows_details: bool,
    pub(crate) shows_setup: bool,
    /// Whether the create steps were opened from the console, to which Back returns.
    pub(crate) left_console: bool,
    /// Whether the tour was asked for, which puts it above the last result.
    pub(crate) is_tour_requested: bool,
    /// If the last press applied a remedy: the time of its last action, and its title in each language.
    pub(crate) applied_remedy: Option<(Time, [String; Lang::ALL.len()])>,
}
