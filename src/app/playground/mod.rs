//! Which of the playground's tools are visible.
//!
//! A tool appears when it is first needed and stays for the visit. "All tools" shows every one, and is stored.

pub(crate) mod view;

use crate::app::effects::{Effect, Effects, Kept};
use crate::app::run::Run;
use crate::app::run::action_impact::changes_cluster;
use crate::protocol::msg::Msg;
use crate::protocol::view::playground::ToolGroup;

/// `www/first.js` reads it too.
const STORAGE_KEY: &str = "tools";
const ALL: &str = "all";

#[derive(Debug, Default)]
pub(crate) struct Tools {
    shows_all: bool,
    revealed: Vec<ToolGroup>,
    /// The run and the number of its actions when it was last searched for a change.
    searched: Option<(u64, usize)>,
}

impl Tools {
    pub(crate) fn restore(kept: &Kept) -> Tools {
        let shows_all = kept.always.get(STORAGE_KEY).is_some_and(|it| it == ALL);
        Tools { shows_all, ..Tools::default() }
    }

    pub(crate) fn show_all(&mut self, shows_all: bool, effects: &mut Effects) {
        *self = Tools { shows_all, ..Tools::default() };
        if shows_all {
            effects.persist(STORAGE_KEY, ALL);
        } else {
            effects.push(Effect::Forget(STORAGE_KEY.into()));
        }
    }

    pub(crate) fn hides(&self, group: ToolGroup) -> bool {
        !self.shows_all && !self.revealed.contains(&group)
    }

    pub(crate) fn reveal(&mut self, group: ToolGroup) {
        if self.hides(group) {
            self.revealed.push(group);
        }
    }

    /// Reveals the timeline if the run has a fault, or a change to more than keys.
    pub(crate) fn follow_run(&mut self, run: &Run) {
        let actions = run.timeline().actions();
        let state = (run.life(), actions.len());
        if self.hides(ToolGroup::Timeline)
            && self.searched.replace(state) != Some(state)
            && actions
                .iter()
                .rev()
                .take(run.user_actions())
                .any(|(_, action)| changes_cluster(action))
        {
            self.reveal(ToolGroup::Timeline);
        }
    }
}

/// The tool that a shortcut or a link operates with this message.
pub(crate) fn used_by(msg: &Msg) -> Option<ToolGroup> {
    match msg {
        Msg::Prompt | Msg::Input(_) | Msg::Submit | Msg::Say(_) | Msg::OpenTerminal(_) => {
            Some(ToolGroup::Console)
        }
        Msg::TogglePlay
        | Msg::Back
        | Msg::Next
        | Msg::Event(_)
        | Msg::Start
        | Msg::Seek(_)
        | Msg::Faster(_)
        | Msg::Lane(_)
        | Msg::WatchBoot => Some(ToolGroup::Timeline),
        Msg::Server(_) => Some(ToolGroup::Version),
        _ => None,
    }
}
