//! Names the branches of a lab's run, such as `Run 2: You killed 7001`. A name does not depend on which branch is
//! current.

use std::collections::BTreeMap;

use crate::simulation::narration::view::log_sentence;
use crate::simulation::run::Run;
use crate::simulation::run::log_importance::{Importance, importance};
use slotlab_common::i18n::{Arg, Lang, seconds, text};
use slotlab_common::primitives::Time;
use slotlab_common::primitives::order::Gather;
use slotlab_engine::sim::{Entry, EntryKind, EntrySource};
use slotlab_engine::timeline::{BranchId, BranchView};

/// The names of all runs, since one may depend on the others.
pub(super) struct Names<'a> {
    lang: Lang,
    run: &'a Run,
    /// The description and time of the action that each branch is named after.
    actions: BTreeMap<BranchId, (String, Time)>,
}

impl<'a> Names<'a> {
    pub(super) fn new(lang: Lang, run: &'a Run) -> Names<'a> {
        let actions =
            run.branch_views().filter_map(|branch| Some((branch.id, action(lang, run, &branch)?)));
        let first: BTreeMap<BranchId, (String, Time)> = actions.gather();
        // Of two branches that begin alike, the one that goes on differently is named after that.
        let distinguish = |(id, naming_action): (&BranchId, &(String, Time))| {
            let twins = first.iter().filter(|it| it.0 != id && it.1 == naming_action);
            let log = run.timeline().log_of(*id);
            let common =
                |other: &[Entry]| log.iter().zip(other).take_while(|it| it.0 == it.1).count();
            let from = twins.map(|it| common(run.timeline().log_of(*it.0))).max();
            let later = from.and_then(|from| first_action(lang, run, &log[from..]));
            (*id, later.unwrap_or_else(|| naming_action.clone()))
        };
        Names { lang, run, actions: first.iter().map(distinguish).gather() }
    }

    /// The name of a branch. It includes the time if another branch had the same action at a different time.
    pub(super) fn of_branch(&self, branch: BranchId) -> String {
        let number = ("number", Arg::from(self.run.number_of(branch)));
        let Some((action, at)) = self.actions.get(&branch) else {
            return text(self.lang, "run-number", &[number]);
        };
        let has_twin = self.actions.values().any(|(other, when)| other == action && when != at);
        let id = if has_twin { "run-began-at" } else { "run-began" };
        let at = ("at", seconds(self.run.zero(), *at).into());
        text(self.lang, id, &[number, at, ("text", action.as_str().into())])
    }
}

/// The action that names a branch: the user's first major action, or else their first. The branch's own actions come
/// before those that it shares.
fn action(lang: Lang, run: &Run, branch: &BranchView) -> Option<(String, Time)> {
    let log = run.timeline().log_of(branch.id);
    first_action(lang, run, &log[shared_entry_count(run, branch)..])
        .or_else(|| first_action(lang, run, log))
}

fn first_action(lang: Lang, run: &Run, entries: &[Entry]) -> Option<(String, Time)> {
    let is_user_action = |entry: &&Entry| {
        entry.source == EntrySource::User && matches!(entry.kind, EntryKind::Action(_))
    };
    let all = entries.iter().filter(is_user_action);
    let mut actions = all.clone().filter(|entry| Importance::Major <= importance(entry)).chain(all);
    actions.find_map(|entry| Some((log_sentence::of(lang, run, entry)?, entry.at)))
}

/// The number of log entries that a branch shares with its parent. For the root branch, the number before its first
/// child diverges.
fn shared_entry_count(run: &Run, branch: &BranchView) -> usize {
    let log = run.timeline().log_of(branch.id);
    let count_before = |at| log.partition_point(|entry| entry.at < at);
    let Some((from, at)) = branch.forked_from else {
        let first_fork = run
            .branch_views()
            .find_map(|other| other.forked_from.filter(|(from, _)| *from == branch.id));
        return first_fork.map_or(0, |(_, at)| count_before(at));
    };
    let (parent_log, log_index) = (run.timeline().log_of(from), count_before(at));
    log_index
        + (log_index..log.len())
            .take_while(|&log_index| log.get(log_index) == parent_log.get(log_index))
            .count()
}
