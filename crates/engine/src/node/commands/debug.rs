//! The `DEBUG` command, available if `enable-debug-command` allows it.
//!
//! In Redis: debug.c. Not simulated: subcommands that inspect the process's memory.

use super::cluster::require_node;
use super::{Call, Outcome};
use crate::node::Node;
use crate::node::io::Effect;
use crate::node::log::Level;
use bytes::Bytes;
use slotlab_common::model::bulk_limits::{MAX_BULK_BYTES, MAX_BULK_KEYS};
use slotlab_common::primitives::{Millis, Reply};
use slotlab_keyspace::arguments::{int, is_keyword, lower, text};
use slotlab_keyspace::{CommandError, CommandResult, Value};

/// Subcommands that a real server has but that are not simulated.
const NOT_SIMULATED: &str = "aof-flush-sleep assert client-eviction config-rewrite-force-all \
    crash-and-recover error htstats htstats-key leak listpack log mallctl mallctl-str oom pause-cron \
    protocol quicklist quicklist-packed-threshold replicate replybuffer restart sdslen \
    set-skip-checksum-validation stringmatch-test structsize";

pub(super) fn debug(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let sub = lower(&call.argv[1]);
    match (sub.as_str(), &call.argv[2..]) {
        ("sleep", [seconds]) => {
            let ms = (leading_float(&text(seconds)) * 1000.0) as u64;
            call.out.effects.push(Effect::Sleep(Millis(ms)));
            Reply::OK.into()
        }
        ("help", []) => super::help::text(node.profile, call).into(),
        ("object", [key]) => describe(node, key),
        ("digest", []) => Reply::Simple(node.keyspace.digest().to_string().into()).into(),
        ("digest-value", keys) => {
            let digest = |key| Reply::Simple(node.keyspace.digest_of(key).to_string().into());
            Reply::Array(keys.iter().map(digest).collect()).into()
        }
        ("populate", [count, rest @ ..]) if rest.len() <= 2 => populate(node, count, rest).into(),
        ("drop-cluster-packet-filter", [number]) => match int(number) {
            Ok(number) => {
                node.cluster.drop_packets(number);
                Reply::OK.into()
            }
            Err(error) => error.into(),
        },
        ("clusterlink", [kill, direction, id]) if is_keyword(kill, "kill") => {
            kill_link(node, &direction.clone(), &id.clone(), call).into()
        }
        ("set-active-expire", [on]) => {
            node.clients.active_expire = leading_float(&text(on)) != 0.0;
            Reply::OK.into()
        }
        ("change-repl-id", []) => {
            node.replication.change_id(&mut node.rng);
            Reply::OK.into()
        }
        ("segfault" | "panic", []) => {
            call.out.log.write(Level::Warning, "Redis crashed. Its bug report is not simulated.");
            call.out.effects.push(Effect::Exit { code: 139 });
            Outcome::Silent
        }
        ("reload" | "loadaof", _) => Reply::OK.into(),
        (name, _) if NOT_SIMULATED.split(' ').any(|known| known == name) => {
            CommandError::text(format!("ERR DEBUG {} is not simulated", name.to_ascii_uppercase()))
                .into()
        }
        _ => CommandError::UnknownOrArity { sub: text(&call.argv[1]), container: "DEBUG" }.into(),
    }
}

/// `DEBUG POPULATE`: creates `key:0`, `key:1` and so on, regardless of slot ownership. They are not propagated to
/// replicas.
fn populate(node: &mut Node, count: &Bytes, rest: &[Bytes]) -> CommandResult {
    let positive = |word: &Bytes| {
        let out_of_range = || CommandError::text("ERR value is out of range, must be positive");
        u64::try_from(int(word)?).map_err(|_| out_of_range())
    };
    let count = positive(count)?;
    let prefix = rest.first().map_or("key".into(), |prefix| text(prefix));
    let size = rest.get(1).map(positive).transpose()?.unwrap_or(0);
    if !fits_bulk_limit(node, count, &prefix, size) {
        return Err(CommandError::text(format!(
            "ERR DEBUG POPULATE beyond {MAX_BULK_KEYS} keys or {} MB on a node is not simulated",
            MAX_BULK_BYTES / 1_000_000
        )));
    }
    for n in 0..count {
        let key = Bytes::from(format!("{prefix}:{n}"));
        if node.keyspace.get(&key).is_some() {
            continue;
        }
        let mut value = format!("value:{n}").into_bytes();
        if size != 0 {
            value.resize(size as usize, 0);
        }
        node.keyspace.put(&key, Value::Text(Bytes::from(value).into()), None);
        node.clients.touch(&key);
    }
    Ok(Reply::OK)
}

/// Whether the node stays within the limits. Its present keys count, so that repeating the command does not evade them.
fn fits_bulk_limit(node: &Node, count: u64, prefix: &str, size: u64) -> bool {
    let value_bytes = if size == 0 { format!("value:{count}").len() as u64 } else { size };
    let bytes_per_key = value_bytes + format!("{prefix}:{count}").len() as u64;
    if MAX_BULK_KEYS < count || MAX_BULK_BYTES < count.saturating_mul(bytes_per_key) {
        return false;
    }
    let is_new = |n: &u64| node.keyspace.get(format!("{prefix}:{n}").as_bytes()).is_none();
    let new_keys = (0..count).filter(is_new).count() as u64;
    node.keyspace.len() as u64 + new_keys <= MAX_BULK_KEYS
        && node.keyspace.approximate_bytes() + new_keys * bytes_per_key <= MAX_BULK_BYTES
}

/// `DEBUG CLUSTERLINK KILL TO|FROM|ALL`. For an unknown direction Redis sends two replies. A client would take the
/// second for the next command's reply, so only one is sent here.
fn kill_link(node: &mut Node, direction: &[u8], id: &[u8], call: &mut Call<'_>) -> CommandResult {
    if !node.config.cluster_enabled {
        let text = "ERR Debug option only available for cluster mode enabled setup!";
        return Err(CommandError::text(text));
    }
    let peer = require_node(node, id)?;
    let (to, from) = (is_keyword(direction, "to"), is_keyword(direction, "from"));
    let both = is_keyword(direction, "all");
    if !(to || from || both) {
        return Err(CommandError::text(format!("ERR Unknown direction {}", text(direction))));
    }
    node.cluster.kill_links(peer, to || both, from || both, call.out);
    Ok(Reply::OK)
}

/// The number at the start of a text, 0 if there is none: C's `strtod`.
fn leading_float(text: &str) -> f64 {
    let end = text.find(|c: char| !(c.is_ascii_digit() || c == '.')).unwrap_or(text.len());
    text[..end].parse().unwrap_or(0.0)
}

fn describe(node: &Node, key: &[u8]) -> Outcome {
    let Some(entry) = node.keyspace.get(key) else { return CommandError::NoSuchKey.into() };
    let text = format!(
        "Value at:0x7f0000000000 refcount:1 encoding:{} serializedlength:{} lru:0 \
         lru_seconds_idle:0",
        entry.value.encoding(),
        entry.value.approximate_bytes(),
    );
    Reply::Simple(text.into()).into()
}
