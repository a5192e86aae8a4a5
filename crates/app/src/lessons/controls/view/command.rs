//! Translates the learner's last action, or a line of a lesson's script, into the commands for a real cluster.

use crate::Session;
use crate::controls::network_commands;
use crate::formats::data_line::DataLine;
use crate::formats::node_line::NodeLine;
use crate::labs::undo::history::Transition;
use crate::simulation::console::view::partial_output;
use crate::simulation::run::Run;
use slotlab_client_tools::key_set::display_name;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_engine::script::ScriptRequest;
use slotlab_engine::sim::{Action, Place};
use slotlab_ui_protocol::messages::lessons::LessonLine;

/// The maximum number of commands shown. Moving many slots only repeats the same few.
const MAX_COMMANDS: usize = 6;

/// The real commands for the last undoable action, and the reply to a typed one if it is a single line.
pub(super) fn draw(session: &Session, run: &Run) -> Vec<String> {
    let Some(Transition::RevertSince(mark)) = session.undo.history.undo_transition() else {
        return Vec::new();
    };
    let lang = session.page.lang;
    let actions = run.actions_since(mark);
    let mut commands = actions.iter().filter_map(|it| command(lang, run, it.action()?));
    let mut lines: Vec<_> =
        commands.by_ref().take(MAX_COMMANDS).map(|it| name_ids(lang, run, it)).collect();
    lines.extend(commands.next().map(|_| "…".to_owned()));
    // Show a one-line reply too: without a prompt, an error would go unnoticed.
    let typed = run.index().typed().last().and_then(|index| run.log().get(*index));
    if lines.len() == 1 && typed.is_some_and(|typed| actions.iter().any(|it| it.id == typed.id)) {
        lines.extend(
            Some(partial_output(session)).filter(|reply| reply.len() == 1).into_iter().flatten(),
        );
    }
    lines
}

/// The equivalent commands on a real cluster, or `None` if the line has none.
pub(crate) fn of_line(session: &Session, line: &LessonLine) -> Option<Vec<String>> {
    let (lang, run) = (session.page.lang, session.run.as_ref()?);
    let text = match line {
        LessonLine::Type(typed) => return Some(vec![typed.clone()]),
        LessonLine::Directive(text) => text,
        LessonLine::Wait(_) | LessonLine::Restart | LessonLine::Application => return None,
    };
    if let Some(data) = DataLine::of(line) {
        return of_data(data);
    }
    if let Ok(Some(change)) = NodeLine::parse(0, text) {
        return of_layout(lang, run, change);
    }
    let ScriptRequest::Apply(actions) = run.directive(text).ok()? else { return None };
    let commands: Option<Vec<_>> = actions.iter().map(|it| command(lang, run, it)).collect();
    commands.filter(|it| !it.is_empty())
}

/// The Redis commands for a line about keys or settings. `None` for traffic and for a form's submission.
fn of_data(line: DataLine) -> Option<Vec<String>> {
    let command_text = |words: &[Vec<u8>]| {
        let rest = words[1..].iter().map(|it| display_name(it));
        let name = display_name(&words[0]).to_uppercase();
        [name].into_iter().chain(rest).collect::<Vec<_>>().join(" ")
    };
    Some(match line {
        DataLine::Send(request) => request.commands.iter().map(|it| command_text(it)).collect(),
        DataLine::ConfigAll(words) => {
            vec![command_text(&[&[b"config".to_vec(), b"SET".to_vec()], &words[..]].concat())]
        }
        DataLine::DeleteKeys => vec!["FLUSHALL".into()],
        DataLine::AddKeys(keys) => {
            let first = keys.iter().take(2).map(|it| format!("SET {} …", display_name(&it)));
            first.chain((2 < keys.count()).then(|| "…".to_owned())).collect()
        }
        DataLine::Traffic(_) | DataLine::Submit { .. } => return None,
    })
}

/// The commands for a topology change. A new node's address is a placeholder, since the world may already have changed.
fn of_layout(lang: Lang, run: &Run, change: NodeLine) -> Option<Vec<String>> {
    let contact = run.world().entry_address(Place::Host, run.world().nodes().next()?.0);
    let id_placeholder = |name: &str| text(lang, "play-node-id", &[("who", name.into())]);
    let add = format!("redis-cli --cluster add-node {} {contact}", word(lang, "play-new-address"));
    let rebalance = format!("redis-cli --cluster rebalance {contact}");
    Some(match change {
        NodeLine::AddMaster => vec![add],
        NodeLine::AddReplica { master } => {
            vec![format!("{add} --cluster-slave --cluster-master-id {}", id_placeholder(&master))]
        }
        NodeLine::Rebalance => vec![format!("{rebalance} --cluster-use-empty-masters")],
        NodeLine::Remove { node } => vec![
            format!("{rebalance} --cluster-weight {}=0", id_placeholder(&node)),
            format!("redis-cli --cluster del-node {contact} {}", id_placeholder(&node)),
        ],
        NodeLine::Replicate { master, .. } => {
            vec![format!("CLUSTER REPLICATE {}", id_placeholder(&master))]
        }
        NodeLine::MoveSlots { first, last, to, .. } if first == last => vec![
            format!("CLUSTER SETSLOT {first} IMPORTING {}", word(lang, "play-source-id")),
            format!("CLUSTER SETSLOT {first} MIGRATING {}", id_placeholder(&to)),
            "MIGRATE …".into(),
            format!("CLUSTER SETSLOT {first} NODE {}", id_placeholder(&to)),
        ],
        NodeLine::MoveSlots { first, last, to, .. } => {
            let count = last.number() - first.number() + 1;
            let options = format!("--cluster-to {} --cluster-slots {count}", id_placeholder(&to));
            vec![format!("redis-cli --cluster reshard {contact} {options}")]
        }
        NodeLine::MoveNextKey => vec!["MIGRATE …".into()],
        NodeLine::FinishMove => vec!["CLUSTER SETSLOT … NODE …".into()],
    })
}

/// The command for one action, such as `kill -9` with a placeholder for the process ID. `None` if it has none.
fn command(lang: Lang, run: &Run, action: &Action) -> Option<String> {
    let signal = |name: &str, node| {
        format!("kill -{name} {}", text(lang, "play-pid", &[("who", run.name_of(node).into())]))
    };
    Some(match action {
        Action::Kill(node) | Action::KillProcess(node) => signal("9", *node),
        Action::Pause(node) => signal("STOP", *node),
        Action::Resume(node) => signal("CONT", *node),
        Action::Rule(rule) => network_commands::of(lang, run, rule, true),
        Action::RemoveRule(rule) => network_commands::of(lang, run, rule, false),
        Action::Heal => "iptables -F".into(),
        Action::Type { line, .. } | Action::Shell { line, .. } => line.clone(),
        Action::Command { argv, .. } => argv.join(" "),
        Action::RunJob { argv, stdin: Some(lines), .. } => {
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
