//! The `redis-cli` commands with which the controls change a cluster's layout. They run on the host.

use crate::simulation::console::shell::{self, LineEffect};
use crate::simulation::context::Context;
use crate::simulation::run::host_access::{cli_line, login_options};
use slotlab_common::i18n::{Lang, text};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::quote::{for_shell, quoted};
use slotlab_common::primitives::{Millis, Slot, SlotSet};
use slotlab_engine::sim::{Action, ClientId, Place, World};
use slotlab_what_if::analysis::credentials;
use std::net::SocketAddrV4;

/// The number of keys in one MIGRATE, the same as `redis-cli` uses.
const KEYS_PER_BATCH: usize = 10;
/// The most slots that each get their own command line.
const MAX_LISTED_SLOTS: u16 = 16;
/// The most events that one button press simulates while it waits for a command.
const MAX_EVENTS: u64 = 200_000;

/// Formats a message as a shell comment, for a step that has no command.
pub(crate) fn comment(lang: Lang, id: &str, name: &str) -> String {
    format!("# {}", text(lang, id, &[("who", name.into())]))
}

fn auth_options(world: &World, node: ContainerIx) -> String {
    login_options(world, node).iter().map(|it| " ".to_owned() + &for_shell(it)).collect()
}

/// `redis-cli` with the options that connect it to a node.
pub(crate) fn cli(world: &World, node: ContainerIx) -> String {
    cli_line(world, node) + &auth_options(world, node)
}

/// `redis-cli` for a server at this address that has the password of `template`.
pub(crate) fn cli_at(world: &World, template: ContainerIx, at: SocketAddrV4) -> String {
    format!("redis-cli -h {} -p {}{}", at.ip(), at.port(), auth_options(world, template))
}

/// `redis-cli --cluster` for the cluster of a node.
pub(crate) fn cluster_manager(world: &World, node: ContainerIx) -> String {
    format!("redis-cli{} --cluster", auth_options(world, node))
}

pub(crate) fn replicate(
    world: &World,
    replica: ContainerIx,
    master: ContainerIx,
) -> Option<String> {
    Some(format!("{} cluster replicate {}", cli(world, replica), world.node_id(master)?))
}

/// CLUSTER SETSLOT for many slots as one shell line; None for a few. A line for each slot would soon make the run too
/// large for a link or a hand-in.
pub(crate) fn set_many_slots(
    world: &World,
    node: ContainerIx,
    slots: &SlotSet,
    state: &str,
) -> Option<String> {
    (MAX_LISTED_SLOTS < slots.len()).then(|| {
        let ranges: Vec<_> =
            slots.ranges().iter().map(|(first, last)| format!("$(seq {first} {last})")).collect();
        format!(
            "printf 'cluster setslot %s {state}\\n' {} | {} | uniq -c",
            ranges.join(" "),
            cli(world, node)
        )
    })
}

/// The MIGRATE commands for at most `limit` keys of each slot, as lines for `redis-cli`'s input.
pub(crate) fn migrate(
    world: &World,
    (from, to): (ContainerIx, ContainerIx),
    slots: impl Iterator<Item = Slot>,
    limit: usize,
) -> Option<Vec<String>> {
    let (keyspace, target) = (world.node(from)?.keyspace(), world.node(to)?.cluster().me());
    let ip = target.ip().map_or_else(|| "127.0.0.1".to_owned(), |ip| ip.to_string());
    let auth = match &credentials(world.node(to)?.config())[..] {
        [password] => format!(" auth {}", quote_word(password.as_bytes())),
        [user, password] => {
            format!(" auth2 {} {}", quote_word(user.as_bytes()), quote_word(password.as_bytes()))
        }
        _ => String::new(),
    };
    let start = format!("migrate {ip} {} \"\" 0 5000{auth} keys", target.port());
    let mut lines = Vec::new();
    for slot in slots {
        let keys: Vec<String> =
            keyspace.slot_keys(slot).take(limit).map(|it| quote_word(it)).collect();
        lines.extend(keys.chunks(KEYS_PER_BATCH).map(|keys| format!("{start} {}", keys.join(" "))));
    }
    Some(lines)
}

/// Quotes arbitrary bytes as one word of `redis-cli`'s input.
pub(crate) fn quote_word(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if !text.contains(char::is_control) => quote_argument(text),
        _ => {
            let mut escaped = Vec::new();
            quoted(bytes, &mut escaped);
            String::from_utf8_lossy(&escaped).into_owned()
        }
    }
}

/// The shell command that sends a line of `redis-cli`'s input to a node.
pub(crate) fn in_shell(world: &World, node: ContainerIx, line: &str) -> String {
    let is_literal = |it: char| it.is_alphanumeric() || " \":._-".contains(it);
    if line.chars().all(is_literal) {
        format!("{} {line}", cli(world, node))
    } else {
        format!("printf '%s\\n' {} | {}", for_shell(line), cli(world, node))
    }
}

/// Runs a command line in the console, and returns its program.
pub(crate) fn start(cx: &mut Context<'_>, line: String) -> Option<ClientId> {
    let LineEffect::Act(actions) = shell::evaluate(cx.run.as_ref()?, &line, Place::Host).effect
    else {
        return None;
    };
    cx.act(Action::Shell { at: Place::Host, line })?;
    actions.into_iter().fold(None, |_, action| cx.act(action)?.client)
}

/// Runs a command line to its end.
pub(crate) fn finish(cx: &mut Context<'_>, line: String) -> bool {
    start(cx, line).is_some_and(|client| wait_until(cx, |world| !is_running(world, client)))
}

pub(crate) fn is_running(world: &World, client: ClientId) -> bool {
    world.clients().any(|it| it.id == client)
}

/// Advances time until a condition holds; false if it never does. Call it only at the end of a branch, as after an action.
pub(crate) fn wait_until(cx: &mut Context<'_>, holds: impl Fn(&World) -> bool) -> bool {
    const TIMEOUT: Millis = Millis::from_s(30);
    let Some(run) = &mut cx.run else { return false };
    let (began, events) = (run.world().now(), run.world().events_handled());
    while !holds(run.world())
        && run.world().now() < began + TIMEOUT
        && run.world().events_handled() < events + MAX_EVENTS
    {
        let now = run.world().now();
        run.advance(now.plus_micros(500 + now.micros_since(began) / 8), cx.playback.wall_us);
    }
    cx.playback.auto_speed.mark_all_shown(0, run.narration_steps());
    holds(run.world())
}

/// Formats `text` as one `redis-cli` argument, quoting it if it is empty or contains spaces or quotes.
pub(super) fn quote_argument(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
    if !text.is_empty() && (text.bytes().all(is_plain) || text.chars().all(char::is_alphanumeric)) {
        return text.to_owned();
    }
    let escaped = text.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    format!("\"{escaped}\"")
}
