//! Reads the user's recent commands from the run: the last command and its reply for the client's sign on the stage,
//! and the keys that the commands used. Also formats refused actions.

use crate::Session;
use crate::picture::stage::view::client_sign;
use crate::picture::stage::view::layout::Layout;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::script;
use slotlab_engine::sim::history::{Operation, Outcome};
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource, Refusal};
use slotlab_ui_protocol::view::client::ClientSign;

/// Builds the client's sign on the stage, with the last command and its reply.
pub(crate) fn client(session: &Session, layout: &Layout) -> ClientSign {
    let Some(run) = session.run.as_ref() else { return ClientSign::default() };
    let lang = session.page.lang;
    let client = client_sign::draw(session.page.stage_size, layout, "redis-cli");
    let log = run.log();
    let Some((log_index, client_id, line)) = typed_lines(run).next() else {
        let tooltip = match session.console_target() {
            Some(ix) => text(lang, "client-says", &[("who", run.name_of(ix).into())]),
            None => word(lang, "client-unconnected-says"),
        };
        return ClientSign { tooltip, ..client };
    };
    let outputs = until(run.index().terminals(), log.len()).iter().rev();
    let after =
        outputs.map(|&log_index| &log[log_index]).take_while(|entry| log[log_index].id < entry.id);
    let reply =
        after.filter_map(|entry| last_printed_line(entry, EntrySource::Client(client_id))).next();
    let args = [("line", line.into()), ("reply", reply.unwrap_or_default().into())];
    ClientSign { tooltip: text(lang, "client-asked", &args), ..client }
}

/// The typed lines, newest first, each with its log index and its client.
fn typed_lines(run: &Run) -> impl Iterator<Item = (usize, ClientId, &str)> {
    let log = run.log();
    let log_indices = until(run.index().typed(), log.len()).iter().rev();
    log_indices.filter_map(|&log_index| match &log[log_index].kind {
        EntryKind::Action(Action::Type { client, line }) => {
            Some((log_index, *client, line.as_str()))
        }
        _ => None,
    })
}

fn last_printed_line(entry: &Entry, source: EntrySource) -> Option<String> {
    match &entry.kind {
        EntryKind::Output(output) if entry.source == source => {
            let text = String::from_utf8_lossy(&output.bytes);
            text.lines().rfind(|line| !line.trim().is_empty()).map(str::to_owned)
        }
        _ => None,
    }
}

/// The number of recent commands that are searched for keys.
const LAST_COMMANDS: usize = 64;
const MAX_KEYS: usize = 16;

/// The operations of the last commands that were typed at a prompt, the last first.
fn typed_operations(run: &Run) -> impl Iterator<Item = &Operation> {
    let lines: Vec<_> = typed_lines(run).take(LAST_COMMANDS).collect();
    let first = lines.last().map(|(log_index, ..)| run.log()[*log_index].id);
    let operations = run.world().history().operations().rev();
    operations.take_while(move |it| first.is_some_and(|first| first <= it.after)).filter(
        move |it| !it.is_auxiliary && lines.iter().any(|(_, client_id, _)| *client_id == it.client),
    )
}

/// The keys of recent commands up to `until` that a client can still find, with their slots, for display on the ring. A
/// key whose master is down is still included.
pub(crate) fn pinned_keys(run: &Run, until: Time) -> Vec<(String, u16)> {
    let (world, availability) = (run.world(), run.world().availability());
    let is_found = |key: &str| {
        let slot = Slot::of(key.as_bytes());
        let owner = availability.of(slot).owner.and_then(|owner| world.node(owner));
        owner.is_none_or(|owner| {
            let is_migrating =
                owner.cluster().all_migrating().any(|(migrating_slot, _)| migrating_slot == slot);
            is_migrating || owner.keyspace().get(key.as_bytes()).is_some()
        })
    };
    // If the slot's owner is not running, the key is not known to be lost.
    let is_silent = |key: &str| {
        let owner = availability.of(Slot::of(key.as_bytes())).owner;
        owner.is_some_and(|owner| world.node(owner).is_none())
    };
    keys(run, until, |key, operation| {
        let is_known = key_exists(run, key) || is_silent(key) && was_stored(operation);
        is_known && is_found(key)
    })
}

/// The keys of recent commands up to `until` that have existed: a node has them now, or acknowledged a write to them.
pub(crate) fn known_keys(run: &Run, until: Time) -> Vec<(String, u16)> {
    keys(run, until, |key, operation| key_exists(run, key) || was_stored(operation))
}

/// Whether the learner has written to one of these keys since `since`, so that its presence proves nothing about
/// earlier writes.
pub(crate) fn writes_since(run: &Run, since: Time, keys: &[String]) -> bool {
    let is_listed = |key: &[u8]| keys.iter().any(|own| own.as_bytes() == key);
    let mut later = typed_operations(run).take_while(|operation| since <= operation.started_at);
    later.any(|it| 0 < it.times_applied() && it.keys().iter().any(|key| is_listed(key)))
}

/// Whether a typed write to this key was lost since a moment.
pub(crate) fn lost_a_write_to(run: &Run, key: &str, since: Time) -> bool {
    typed_operations(run).any(|it| {
        Some(since) <= it.lost_at() && it.keys().iter().any(|written_key| written_key == key)
    })
}

fn key_exists(run: &Run, key: &str) -> bool {
    run.world().nodes().any(|(_, node)| node.keyspace().get(key.as_bytes()).is_some())
}

fn was_stored(operation: &Operation) -> bool {
    operation.outcome == Outcome::Acknowledged && 0 < operation.times_applied()
}

fn keys(
    run: &Run,
    until: Time,
    predicate: impl Fn(&str, &Operation) -> bool,
) -> Vec<(String, u16)> {
    let mut keys: Vec<(String, u16)> = Vec::new();
    for operation in typed_operations(run).filter(|it| it.started_at <= until).take(LAST_COMMANDS) {
        for key in operation.keys().iter().filter_map(|key| str::from_utf8(key).ok()) {
            let is_new = keys.iter().all(|(known, _)| known != key) && keys.len() < MAX_KEYS;
            if is_new && predicate(key, operation) {
                keys.push((key.to_owned(), Slot::of(key.as_bytes()).number()));
            }
        }
    }
    keys
}

/// Formats the reason why an action was refused, with the container's name.
pub(crate) fn refusal(session: &Session, refusal: &Refusal) -> String {
    let name = |ix| session.run.as_ref().map(|run| run.name_of(ix)).unwrap_or_default();
    script::refusal(session.page.lang, refusal, &name)
}
