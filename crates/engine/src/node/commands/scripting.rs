//! `EVAL` and `SCRIPT`: a node's script cache, and execution of a small subset of Lua.
//!
//! A script's keys are routed before it runs; every call inside is routed again. The cache is not
//! replicated and ends with the process. In Redis: eval.c. Spec: redirections 6.
//! Not simulated: the rest of Lua (see [`syntax`]), and functions.

mod run;
mod syntax;

use super::table::node;
use super::unsimulated::not_simulated;
use super::{Call, Command, Outcome};
use crate::node::Node;
use bytes::Bytes;
use sha1::{Digest, Sha1};
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{int, is_keyword, lower};
use slotlab_keyspace::row::{CommandFlags, group, help};
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};
use std::collections::BTreeMap;
use std::sync::Arc;
use syntax::Statement;

/// The error for a script's key on another node. The reply adds the place in the script.
pub(crate) const NON_LOCAL_KEY: &str =
    "ERR Script attempted to access a non local key in a cluster node";

const NOT_SIMULATED: &str = "ERR this Lua script is not simulated: Slotlab runs only redis.call, \
    local, if and return, without arithmetic, loops or functions";
/// The length of a SHA-1 digest in hex.
const DIGEST_LEN: usize = 40;

/// The scripts that a node has seen, by their digests.
#[derive(Clone, Debug, Default)]
pub(in crate::node) struct Scripts(BTreeMap<String, Arc<Vec<Statement>>>);

impl Scripts {
    pub(super) fn len(&self) -> usize {
        self.0.len()
    }

    /// Parses and caches a script, and returns its digest.
    fn load(&mut self, source: &[u8]) -> Result<String, CommandError> {
        let digest = base16ct::lower::encode_string(&Sha1::digest(source));
        if !self.0.contains_key(&digest) {
            let script = syntax::parse(source).ok_or_else(|| CommandError::text(NOT_SIMULATED))?;
            self.0.insert(digest.clone(), Arc::new(script));
        }
        Ok(digest)
    }
}

/// Flags of the commands that run a script or a function.
pub(super) const SCRIPT_FLAGS: CommandFlags = CommandFlags::NOSCRIPT
    .or(CommandFlags::STALE)
    .or(CommandFlags::SKIP_MONITOR)
    .or(CommandFlags::NO_MANDATORY_KEYS)
    .or(CommandFlags::MOVABLE)
    .or(CommandFlags::RUNS_SCRIPT);
/// Key positions of those commands: argument 2 gives the number of keys that follow it.
pub(super) const COUNTED_KEYS: KeyPositions = KeyPositions::Counted { count: 2, store: 0 };

pub(super) const COMMANDS: &[Command] = &[
    node("eval", -3, SCRIPT_FLAGS.or(CommandFlags::MAY_REPLICATE), COUNTED_KEYS, eval),
    node("eval_ro", -3, SCRIPT_FLAGS.or(CommandFlags::READONLY), COUNTED_KEYS, eval),
    node("evalsha", -3, SCRIPT_FLAGS.or(CommandFlags::MAY_REPLICATE), COUNTED_KEYS, evalsha),
    node("evalsha_ro", -3, SCRIPT_FLAGS.or(CommandFlags::READONLY), COUNTED_KEYS, evalsha),
    group(
        "script",
        -2,
        &[
            node(
                "script|load",
                3,
                CommandFlags::NOSCRIPT.or(CommandFlags::STALE),
                KeyPositions::None,
                |node, call| node.scripts.load(&call.argv[2]).map(Reply::bulk).into(),
            ),
            node("script|exists", -3, CommandFlags::NOSCRIPT, KeyPositions::None, exists),
            node("script|flush", -2, CommandFlags::NOSCRIPT, KeyPositions::None, flush),
            node(
                "script|kill",
                2,
                CommandFlags::NOSCRIPT.or(CommandFlags::ALLOW_BUSY),
                KeyPositions::None,
                not_busy,
            ),
            node("script|debug", 3, CommandFlags::NOSCRIPT, KeyPositions::None, |node, call| {
                match lower(&call.argv[2]).as_str() {
                    "no" => Reply::OK.into(),
                    "yes" | "sync" => not_simulated(node, call),
                    _ => CommandError::text("ERR Use SCRIPT DEBUG YES/SYNC/NO").into(),
                }
            }),
            help("script|help"),
        ],
    ),
];

/// `SCRIPT KILL` and `FUNCTION KILL`. Scripts finish instantly, so none is ever running.
pub(super) fn not_busy(_: &mut Node, _: &mut Call<'_>) -> Outcome {
    CommandError::text("NOTBUSY No scripts in execution right now.").into()
}

fn exists(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let cached_reply =
        |digest: &Bytes| Reply::Int(node.scripts.0.contains_key(&lower(digest)).into());
    Reply::Array(call.argv[2..].iter().map(cached_reply).collect()).into()
}

fn flush(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    match &call.argv[2..] {
        [] => {}
        [how] if is_keyword(how, "async") || is_keyword(how, "sync") => {}
        _ => return CommandError::text("ERR SCRIPT FLUSH only support SYNC|ASYNC option").into(),
    }
    node.scripts = Scripts::default();
    Reply::OK.into()
}

fn eval(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    node.show_now(call);
    let digest = key_count(call).and_then(|_| node.scripts.load(&call.argv[1]));
    digest.and_then(|digest| run_cached(node, call, &digest)).into()
}

fn evalsha(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    node.show_now(call);
    let digest = lower(&call.argv[1]);
    if call.argv[1].len() != DIGEST_LEN {
        return no_script().into();
    }
    run_cached(node, call, &digest).into()
}

fn no_script() -> CommandError {
    CommandError::text("NOSCRIPT No matching script. Please use EVAL.")
}

fn run_cached(node: &mut Node, call: &mut Call<'_>, digest: &str) -> CommandResult {
    let key_count = key_count(call)?;
    let script = node.scripts.0.get(digest).cloned().ok_or_else(no_script)?;
    run::run(node, call, &script, key_count).map_err(|run::ScriptFailure { text, line }| {
        CommandError::text(format!("{text} script: {digest}, on @user_script:{line}."))
    })
}

/// The validated `numkeys` argument, such as the 1 of `EVAL script 1 key arg`.
fn key_count(call: &Call<'_>) -> Result<usize, CommandError> {
    match int(&call.argv[2])? {
        ..0 => Err(CommandError::text("ERR Number of keys can't be negative")),
        count if count <= call.argv.len() as i64 - 3 => Ok(count as usize),
        _ => Err(CommandError::text("ERR Number of keys can't be greater than number of args")),
    }
}
