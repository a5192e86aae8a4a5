//! What the learner asked last, and what came of it; a refusal.

use crate::app::Session;
use crate::app::controls::client_side;
use crate::app::run::Run;
use crate::app::run::log_index::until;
use crate::app::stage::view::client_sign;
use crate::app::stage::view::client_sign::ClientSign;
use crate::app::stage::view::layout::Layout;
use crate::node::commands::keys_of;
use crate::say::text;
use crate::script;
use crate::sim::{Action, ClientId, Entry, Refusal, What, Who};
use crate::words::{Argv, Slot, Time, quote};

/// Where commands come from: what was asked last, and what came of it.
pub fn client(session: &Session, layout: &Layout) -> ClientSign {
    let Some(run) = session.run.as_ref() else { return ClientSign::default() };
    let lang = session.page.lang;
    let client = match node_of_client(session, run).and_then(|place| layout.seats.get(place)) {
        Some(seat) => client_sign::below(session.page.stage, *seat, "redis-cli"),
        None => client_sign::draw(session.page.stage, layout, "redis-cli"),
    };
    let log = run.log();
    let Some((place, who, line)) = typed(run).next() else {
        let whom = session.asked().map(|ix| run.name_of(ix)).unwrap_or_default();
        return ClientSign { says: text(lang, "client-says", &[("who", whom.into())]), ..client };
    };
    let shown = until(run.index().terminals(), log.len()).iter().rev();
    let after = shown.map(|&place| &log[place]).take_while(|entry| log[place].id < entry.id);
    let reply = after.filter_map(|entry| printed(entry, Who::Client(who))).next();
    let args = [("line", line.into()), ("reply", reply.unwrap_or_default().into())];
    ClientSign { says: text(lang, "client-asked", &args), ..client }
}

/// The index of the node beside which the client runs, if it is behind a partition.
fn node_of_client(session: &Session, run: &Run) -> Option<usize> {
    let cut = client_side::partition(run)
        .filter(|cut| client_side::is_behind(run, cut, session.foreground()))?;
    let node = client_side::entry_node(run, &cut, true)?;
    run.servers().iter().position(|ix| *ix == node)
}

/// The lines that were typed, the last first, with their places in the log.
fn typed(run: &Run) -> impl Iterator<Item = (usize, ClientId, &str)> {
    let log = run.log();
    let places = until(run.index().typed(), log.len()).iter().rev();
    places.filter_map(|&place| match &log[place].what {
        What::Action(Action::Type { client, line }) => Some((place, *client, line.as_str())),
        _ => None,
    })
}

fn printed(entry: &Entry, who: Who) -> Option<String> {
    match &entry.what {
        What::Output(output) if entry.who == who => {
            let text = String::from_utf8_lossy(&output.bytes);
            text.lines().rfind(|line| !line.trim().is_empty()).map(str::to_owned)
        }
        _ => None,
    }
}

/// So many commands are looked through for keys.
const LAST_COMMANDS: usize = 64;

/// The keys of the last commands up to a moment that a client finds, to be seen on the ring; those of a master that
/// is gone are still its own.
pub fn pinned_keys(run: &Run, until: Time) -> Vec<(String, u16)> {
    let (world, service) = (run.world(), run.world().service());
    let is_found = |key: &str| {
        let slot = Slot::of(key.as_bytes());
        let owner = service.of(slot).owner.and_then(|owner| world.node(owner));
        owner.is_none_or(|owner| {
            let leaves = owner.cluster().all_migrating().any(|(own, _)| own == slot);
            leaves || owner.keyspace().get(key.as_bytes()).is_some()
        })
    };
    // Where nobody runs who could have it, it is not known to be gone.
    let is_silent = |key: &str| {
        let owner = service.of(Slot::of(key.as_bytes())).owner;
        owner.is_some_and(|owner| world.node(owner).is_none())
    };
    keys(run, until, |key, place, who| {
        let known = is_there(run, key) || is_silent(key) && was_taken(run, place, who);
        known && is_found(key)
    })
}

/// The keys of the last commands up to a moment that were there once: a node has them, or said that it took them.
pub fn known_keys(run: &Run, until: Time) -> Vec<(String, u16)> {
    keys(run, until, |key, place, who| is_there(run, key) || was_taken(run, place, who))
}

/// Whether the learner took keys away on purpose, so that a missing one says nothing.
pub fn deletes(run: &Run) -> bool {
    const TAKE: [&str; 8] =
        ["del", "unlink", "getdel", "expire", "pexpire", "flushall", "flushdb", "rename"];
    typed(run).take(LAST_COMMANDS).any(|(_, _, line)| {
        line.split_whitespace().any(|word| TAKE.contains(&word.to_lowercase().as_str()))
    })
}

/// Whether the learner has written to one of these keys since a moment, so that it says nothing of what came before.
pub fn writes_since(run: &Run, since: Time, keys: &[String]) -> bool {
    const READ: [&str; 5] = ["get", "hget", "exists", "ttl", "type"];
    typed(run).take_while(|(place, ..)| since < run.log()[*place].at).any(|(_, _, line)| {
        let mut words = line.split_whitespace();
        let command = words.next().unwrap_or_default().to_lowercase();
        let key = words.next().unwrap_or_default();
        !READ.contains(&command.as_str()) && keys.iter().any(|own| own == key)
    })
}

fn is_there(run: &Run, key: &str) -> bool {
    run.world().nodes().any(|(_, node)| node.keyspace().get(key.as_bytes()).is_some())
}

fn was_taken(run: &Run, place: usize, who: ClientId) -> bool {
    // Where it was sent on, the answer comes after that.
    let after = run.log()[place..].iter().filter_map(|entry| printed(entry, Who::Client(who)));
    let reply = after.into_iter().find(|reply| !reply.starts_with("-> Redirected"));
    reply.is_some_and(|reply| {
        reply == "OK"
            || (reply.starts_with("(integer)") && reply != "(integer) 0" && reply != "(integer) -2")
    })
}

fn keys(run: &Run, until: Time, is: impl Fn(&str, usize, ClientId) -> bool) -> Vec<(String, u16)> {
    let mut keys: Vec<(String, u16)> = Vec::new();
    let before = |(place, ..): &(usize, ClientId, &str)| run.log()[*place].at <= until;
    for (place, who, line) in typed(run).filter(before).take(LAST_COMMANDS) {
        let Some(words) = quote::split(line.as_bytes()).filter(|words| !words.is_empty()) else {
            continue;
        };
        for key in keys_of(&Argv::new(words)).iter().filter_map(|key| str::from_utf8(key).ok()) {
            let is_new = keys.iter().all(|(known, _)| known != key) && keys.len() < 16;
            if is_new && is(key, place, who) {
                keys.push((key.to_owned(), Slot::of(key.as_bytes()).number()));
            }
        }
    }
    keys
}

/// A refusal, with the container's name.
pub fn refusal(session: &Session, refusal: &Refusal) -> String {
    let name = |ix| session.run.as_ref().map(|run| run.name_of(ix)).unwrap_or_default();
    script::refusal(session.page.lang, refusal, &name)
}
