//! The real commands of the learner's last action.

use crate::app::Session;
use crate::app::console::view::so_far;
use crate::app::controls::network_commands;
use crate::app::run::Run;
use crate::app::undo::history::Transition;
use crate::internal::action::SimAction;
use crate::internal::sim::EntryExt;
use crate::say::{Lang, text};

/// A move of many slots repeats the same few commands.
const MAX_COMMANDS: usize = 6;

pub(super) fn draw(session: &Session, run: &Run) -> Vec<String> {
    let Some(Transition::Without(mark)) = session.past.way_back() else { return Vec::new() };
    let lang = session.page.lang;
    let actions = run.actions_since(mark);
    let mut commands = actions.iter().filter_map(|it| command(lang, run, it.action()?));
    let mut shown: Vec<_> =
        commands.by_ref().take(MAX_COMMANDS).map(|it| name_ids(lang, run, it)).collect();
    shown.extend(commands.next().map(|_| "…".to_owned()));
    // Without a prompt, a refusal would go unseen.
    let typed = run.index().typed().last().and_then(|index| run.log().get(*index));
    if shown.len() == 1 && typed.is_some_and(|typed| actions.iter().any(|it| it.id == typed.id)) {
        shown.extend(Some(so_far(session)).filter(|reply| reply.len() == 1).into_iter().flatten());
    }
    shown
}

fn command(lang: Lang, run: &Run, action: &SimAction) -> Option<String> {
    let signal = |name: &str, node| {
        format!("kill -{name} {}", text(lang, "play-pid", &[("who", run.name_of(node).into())]))
    };
    Some(match action {
        SimAction::Kill(node) | SimAction::KillProcess(node) => signal("9", *node),
        SimAction::Pause(node) => signal("STOP", *node),
        SimAction::Resume(node) => signal("CONT", *node),
        SimAction::Rule(rule) => network_commands::of(lang, run, rule, true),
        SimAction::Lift(rule) => network_commands::of(lang, run, rule, false),
        SimAction::Type { line, .. } | SimAction::Shell { line, .. } => line.clone(),
        SimAction::Command { argv, .. } => argv.join(" "),
        SimAction::RunJob { argv, stdin: Some(lines), .. } => {
            let mut lines = lines.lines();
            let first = lines.next()?;
            format!("{} {first}{}", argv.join(" "), lines.next().map_or("", |_| " …"))
        }
        _ => return None,
    })
}

/// Replaces each node's 40-character id with a placeholder that names the node.
fn name_ids(lang: Lang, run: &Run, command: String) -> String {
    let ids = run.shown_servers().iter().filter_map(|ix| Some((*ix, run.world().node_id(*ix)?)));
    ids.fold(command, |command, (ix, id)| {
        let name = text(lang, "play-node-id", &[("who", run.name_of(ix).into())]);
        command.replace(&id.to_string(), &name)
    })
}
