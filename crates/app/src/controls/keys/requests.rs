//! Sends a lesson's commands with `redis-cli`, without using the prompt.

use super::actions;
use crate::formats::data_line::{Request, Words};
use crate::simulation::client_side;
use crate::simulation::console::terminal::Foreground;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::login_options;
use slotlab_client_tools::key_set::display_name;
use slotlab_common::i18n::{Lang, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Millis, Slot};
use slotlab_engine::node::commands::keys_of;
use slotlab_engine::sim::history::{Operation, Outcome};
use slotlab_engine::sim::{Action, ClientId, Place};

/// How long to wait for a reply. A command that takes longer finishes during normal playback.
pub(crate) const REPLY_TIMEOUT: Millis = Millis(50);
const STEP: Millis = Millis(2);

/// Sends a request and waits for its reply. `foreground` determines the side of a partition on which the learner has put the
/// client.
pub(crate) fn send(
    run: &mut Run,
    lang: Lang,
    request: &Request,
    foreground: Option<Foreground>,
) -> Result<(), String> {
    let find = |name: &str| run.node_named(lang, name);
    let beside = match request.from.as_deref() {
        Some("host") => None,
        Some(name) => Some(find(name)?),
        None => client_side::node_beside(run, foreground),
    };
    let key = request.commands.iter().flat_map(|it| keys_of(&Argv::new(it.clone()))).next();
    let owner = key.and_then(|key| run.world().availability().of(Slot::of(&key)).owner);
    let (default_place, access) = actions::access(run);
    let node = request.node.as_deref().map(find).transpose()?.or(beside).or(owner);
    let node =
        node.or(access.seeds.first().copied()).ok_or_else(|| word(lang, "input-no-server"))?;
    let at = beside.map_or(default_place, Place::Container);
    let job = job(run, at, node, request.follows_redirects, &request.commands);
    finish(run, vec![job]).map(drop)
}

/// Sends a command to each node from its own container, so that no partition is in the way.
pub(crate) fn send_to_each(
    run: &mut Run,
    nodes: &[ContainerIx],
    command: Words,
) -> Result<(), String> {
    let commands = [command];
    let jobs =
        nodes.iter().map(|&ix| job(run, Place::Container(ix), ix, false, &commands)).collect();
    let clients = finish(run, jobs)?;
    let is_refused =
        |it: &&Operation| clients.contains(&it.client) && it.outcome == Outcome::Rejected;
    let mut refused = run.world().history().operations().filter(is_refused);
    refused.find_map(|it| it.reply()?.as_error()).map_or(Ok(()), |error| Err(error.to_owned()))
}

/// Lets time pass while a condition holds, but no longer than `limit`.
pub(crate) fn wait_while(run: &mut Run, limit: Millis, condition: impl Fn(&Run) -> bool) {
    for _ in 0..limit.0 / STEP.0 {
        if !condition(run) {
            break;
        }
        run.seek(run.world().now() + STEP);
    }
}

/// The options with which a `redis-cli` at this place connects to a node and logs in.
pub(crate) fn options(
    run: &Run,
    at: Place,
    node: ContainerIx,
    follows_redirects: bool,
) -> Vec<String> {
    let address = run.world().entry_address(at, node);
    let mut argv = Vec::from_iter(follows_redirects.then(|| "-c".to_owned()));
    argv.extend(["-h".into(), address.ip().to_string(), "-p".into(), address.port().to_string()]);
    argv.extend(login_options(run.world(), node));
    argv
}

/// A command as it is typed.
pub(crate) fn line(command: &Words) -> String {
    command.iter().map(|it| display_name(it)).collect::<Vec<_>>().join(" ")
}

fn job(
    run: &Run,
    at: Place,
    node: ContainerIx,
    follows_redirects: bool,
    commands: &[Words],
) -> Action {
    let mut argv = options(run, at, node, follows_redirects);
    let as_text = |word: &Vec<u8>| String::from_utf8(word.clone()).ok();
    if let [command] = commands
        && let Some(words) = command.iter().map(as_text).collect::<Option<Vec<_>>>()
    {
        argv.extend(words);
        return Action::RunJob { at, argv, stdin: None };
    }
    Action::RunJob { at, argv, stdin: Some(commands.iter().map(|it| line(it) + "\n").collect()) }
}

fn finish(run: &mut Run, jobs: Vec<Action>) -> Result<Vec<ClientId>, String> {
    let mut clients = Vec::new();
    for job in jobs {
        clients.extend(run.act(job).map_err(|it| it.to_string())?.client);
    }
    wait_while(run, REPLY_TIMEOUT, |run| run.world().clients().any(|it| clients.contains(&it.id)));
    Ok(clients)
}
